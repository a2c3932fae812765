//! The clinic's weekly overview, with one row per practitioner, next to today's upcoming
//! appointments.

use super::load::{self, Row, RowKey, Rows, SlotCounts};
use super::period::{Clinic, add_days};
use super::visits::{self, RowStyle, VisitList};
use super::{check_in, day, services, timetable};
use crate::components::page::Page;
use crate::components::{hours, layout};
use crate::limits::NEXT_APPOINTMENTS_SHOWN;
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::with;
use crate::translation::capitalize;
use crate::ui::{self, Button, Card, Icon, Tag};
use crate::ward::disputes;
use calendar::{LocalDate, Weekday};
use i18n::{Message, t};
use maud::{Markup, html};
use wire::names::last_segment;
use wire::v1::{self, CommitmentStatus as Status};

struct Week<'a> {
    clinic: &'a Clinic<'a>,
    monday: LocalDate,
    schedules: Vec<v1::Schedule>,
    rows: Rows,
}

/// Renders the week that contains `date`; by default this week or, once it is over, the next. The
/// page does not update itself, because each update would be an audited read of all its patients.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let query: day::Query = context.form()?;
    let clinic = &Clinic::fetch(context).await?;
    let date = clinic.parse_date(query.date.as_deref())?;
    let monday = add_days(date, -(date.weekday() as i16));
    let period = monday..=add_days(monday, 6);

    let active = clinic.active_bookings().await?;
    let disputes = disputes::render_alert(context, &active);
    let mut found = clinic.with_ended(active.clone(), period.clone()).await?;
    let schedules = clinic.schedules().await?;
    let mut slots = clinic.slots(clinic.services().map(|it| &it.name).collect(), &period).await?;
    // A schedule lists its own closures. Its other blocked slots are left over from removed shifts.
    slots.retain(|slot| !slot.blocked || schedules.iter().all(|it| it.service != slot.service));

    let of_week = found.all.iter().filter(|it| period.contains(&it.date));
    let rows = load::build_rows(&slots, of_week, context.now, |time| clinic.date_of(time))?;
    let week = Week { clinic, monday, schedules, rows }.with_idle_rows();
    if query.date.is_none() && week.days().all(|day| day < date || week.is_idle_weekend(day)) {
        let next = context.fields.clone().with("date", add_days(monday, 7));
        return layout::redirect(&next.to_url("week"));
    }

    if !period.contains(&clinic.today) {
        let current = clinic.with_ended(active, clinic.today..=clinic.today).await?;
        found.all = current.all;
        found.lacks_ended |= current.lacks_ended;
    }
    found.all.retain(|it| it.date == clinic.today && it.booking.status() != Status::Held);
    let mut next: Vec<_> = found.all.iter().collect();
    let totals = visits::totals(context, &next);
    next.retain(|it| it.booking.end_time.is_none());
    next.truncate(NEXT_APPOINTMENTS_SHOWN);
    let list = VisitList::fetch(clinic, &found, next, query.changed).await;

    let cards = html! { (week.grid(context)) (today_card(context, &list, &totals)) };
    Page::new(t!(context, "web-clinic-week"))
        .layout("reception weekly")
        .subtitle(ui::meta(&[&clinic.facility.display_name]))
        .actions(week.totals(context))
        .render(context, html! { (disputes) (list.notices()) div.split { (cards) } })
}

/// Returns the check-in box, the patients who are waiting, and those expected next.
fn today_card(context: &RequestContext<'_>, list: &VisitList<'_>, totals: &str) -> Card {
    let nobody = ui::empty_state(Icon::Ok, t!(context, "web-clinic-nobody-expected"), "");
    Card::new(t!(context, "web-ward-today-appointments"))
        .aside(html! { small { (totals) } })
        .body(check_in::form(context, None, true))
        .list(list.shown.iter().map(|it| list.row(it, RowStyle::Brief)))
        .part(ui::optional(list.shown.is_empty().then_some(nobody)))
        .foot(html! { a href="day" { (t!(context, "web-clinic-see-today")) } })
}

impl Week<'_> {
    /// Adds the practitioners who are away all week, and the services that have no slots.
    fn with_idle_rows(mut self) -> Self {
        for schedule in &self.schedules {
            for shift in &schedule.shifts {
                load::row_for(&mut self.rows, shift.practitioner, &schedule.service);
            }
        }
        for service in self.clinic.services() {
            if !self.rows.values().any(|row| row.services.contains(&service.name)) {
                load::row_for(&mut self.rows, 0, &service.name);
            }
        }
        self
    }

    /// Iterates over the days to show.
    fn days(&self) -> impl Iterator<Item = LocalDate> {
        let all = (0..7).map(|days| add_days(self.monday, days));
        all.filter(|date| *date == self.clinic.today || !self.is_idle_weekend(*date))
    }

    fn is_idle_weekend(&self, date: LocalDate) -> bool {
        matches!(date.weekday(), Weekday::Saturday | Weekday::Sunday)
            && !self.rows.values().any(|row| row.days.contains_key(&date))
    }

    fn totals(&self, context: &RequestContext<'_>) -> Markup {
        let loads = self.rows.values().flat_map(|row| row.days.values()).filter(|it| it.places > 0);
        let sum = |count: fn(&SlotCounts) -> u32| loads.clone().map(count).sum::<u32>();
        let free = sum(|it| it.free);

        html! { @if let Some(percent) = ui::percent(sum(|it| it.booked), sum(|it| it.places)) {
            p { span.big.own { (free) } " " (t!(context, "web-clinic-free-places", free)) }
            p.stat { span.big { (percent) " %" } " " (t!(context, "web-clinic-booked")) }
        } }
    }

    fn grid(&self, context: &RequestContext<'_>) -> Card {
        if self.rows.is_empty() {
            return services::links(self.clinic, "schedule");
        }

        let title = t!(context, "web-clinic-week-of", monday = context.format_day(self.monday));
        let card = Card::default().id("week").part(html! { div.head.row {
            (day::navigation(self.clinic, &title, self.monday, 7))
            (Button::link(t!(context, "web-clinic-close-or-open"), "services"))
        } });
        let headings = html! {
            th scope="col" { (t!(context, "web-clinic-practitioner-or-service")) }
            @for date in self.days() { (self.heading(context, date)) }
        };
        let rows = html! { @for (owner, row) in &self.rows { tr {
            (timetable::row_heading(self.clinic, owner, row))
            @for date in self.days() {
                td.today[date == self.clinic.today] { (self.cell(owner, row, date)) }
            }
        } } };
        card.part(ui::week_grid(&title, headings, rows)).foot(html! {
            small { (t!(context, "web-clinic-week-hint")) }
            div.row.wrap.end {
                small { (t!(context, "web-clinic-percent-booked")) }
                (ui::legend_entry("o1", format!("< {}", ui::OCCUPANCY_THRESHOLDS[0])))
                @for step in ui::OCCUPANCY_THRESHOLDS {
                    (ui::legend_entry(ui::occupancy_class(step), format!("≥ {step}")))
                }
            }
        })
    }

    fn heading(&self, context: &RequestContext<'_>, date: LocalDate) -> Markup {
        let free: u32 = self.rows.values().filter_map(|row| Some(row.days.get(&date)?.free)).sum();
        let tile = hours::date_tile(context, date);

        html! { th.today[date == self.clinic.today] scope="col" {
            a.b href=(with("date", date).to_url("day")) {
                @if let Some(tile) = tile { (capitalize(&tile.weekday)) " " (tile.day) }
                @if date == self.clinic.today { ", " (t!(context, "web-clinic-today-short")) }
            }
            @if let Some(holiday) = self.holiday(date) { small { (holiday) } }
            @else if free > 0 { small { (t!(context, "web-clinic-free", free)) } }
        } }
    }

    fn holiday(&self, date: LocalDate) -> Option<&str> {
        let mut own = self.schedules.iter().flat_map(|schedule| &schedule.holidays);
        let own = own.find(|holiday| holiday.date == date.to_string());
        own.map(|holiday| &*holiday.display_name)
            .or_else(|| calendar::official_holiday_on(date).map(|holiday| holiday.name))
    }

    fn cell(&self, owner: &RowKey, row: &Row, date: LocalDate) -> Markup {
        let Clinic { context, today, .. } = *self.clinic;
        let load = row.days.get(&date).filter(|it| it.places + it.booked + it.stranded > 0);
        let Some(&SlotCounts { places, booked, free, stranded, .. }) = load else {
            return html! { @match self.closure_reason(owner, row, date) {
                Some(reason) => b.cell.off { (context.translate(reason)) },
                None if date < today => small.cell { (t!(context, "web-clinic-none-booked")) },
                None => small.cell { (t!(context, "web-clinic-no-session")) },
            } };
        };

        let percent = ui::percent(booked, places);
        let title = match percent {
            Some(_) if free > 0 => t!(context, "web-clinic-free", free),
            Some(_) if booked >= places => t!(context, "web-clinic-full").to_owned(),
            Some(percent) => format!("{percent} %"),
            None if booked > 0 => t!(context, "web-clinic-booked-count", booked),
            None => t!(context, "web-ward-closed").to_owned(),
        };
        let note = html! {
            @if places > 0 { small { (t!(context, "web-clinic-booked-of", booked, places)) } }
            @if stranded > 0 { (Tag::warning(t!(context, "web-clinic-to-reschedule", stranded))) }
        };
        let filter = match owner {
            RowKey::Practitioner(number) => with("practitioner", number),
            RowKey::Service(name) => with("service", last_segment(name)),
        };
        ui::day_cell(&filter.with("date", date).to_url("day"), &title, percent, note)
    }

    /// Returns why a practitioner or service has no places on `date`, if there is a special reason.
    fn closure_reason(&self, owner: &RowKey, row: &Row, date: LocalDate) -> Option<Message> {
        let day = date.to_string();
        let schedules = self.schedules.iter().filter(|one| row.services.contains(&one.service));
        let entries =
            schedules.clone().flat_map(|one| one.exceptions.iter().chain(&one.blocked_times));
        let mut closures = entries.filter(|entry| {
            let last = (&entry.last_date).max(&entry.first_date);
            entry.slot_minutes == 0 && (&entry.first_date..=last).contains(&&day)
        });
        if closures.clone().any(|entry| *owner == RowKey::Practitioner(entry.practitioner)) {
            Some(t!("web-clinic-absent"))
        } else if self.holiday(date).is_some() {
            Some(t!("web-clinic-holiday"))
        } else if closures.any(|entry| entry.practitioner == 0)
            || row.days.get(&date).is_some_and(|load| load.has_closed_slots)
        {
            Some(t!("web-ward-closed"))
        } else {
            let open_date = schedules.map(|schedule| &schedule.open_date).max();
            open_date.is_some_and(|last| day > *last).then_some(t!("web-clinic-not-open-yet"))
        }
    }
}
