//! The clinic's weekly overview, with one row per practitioner.

use super::load::{self, Row, RowKey, Rows, SlotCounts};
use super::period::{Clinic, add_days};
use super::{agenda, timetable};
use crate::components::page::Page;
use crate::components::{hours, layout};
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::Fields;
use crate::translation::capitalize;
use crate::ui::{self, Button, Card, Icon, Notice, Tag};
use crate::ward::disputes;
use api::names::NameField;
use api::v1;
use calendar::{LocalDate, Weekday};
use i18n::{Message, t};
use maud::{Html, html};
use serde::Deserialize;

#[derive(Deserialize)]
struct Query {
    date: Option<String>,
}

struct Week<'a> {
    clinic: &'a Clinic<'a>,
    monday: LocalDate,
    schedules: Vec<v1::Schedule>,
    rows: Rows,
}

/// Renders the week that contains `date`; by default this week or, once it is over, the next.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let query: Query = context.form()?;
    let clinic = &Clinic::fetch(context).await?;
    let date = clinic.parse_date(query.date.as_deref())?;
    let monday = add_days(date, -(date.weekday() as i16));
    let period = monday..=add_days(monday, 6);

    let active = clinic.active_bookings().await?;
    let disputes = disputes::render_alert(context, &active);
    let found = clinic.with_ended(active, period.clone()).await?;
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

    let views = agenda::view_switch(context, &date_fields(context, date), false);
    let body = html! {
        (disputes)
        @if found.lacks_ended { (Notice::warning(t!(context, "web-clinic-ended-unavailable"))) }
        (week.grid(context))
    };
    Page::new(t!(context, "web-clinic-week"))
        .layout("reception")
        .subtitle(ui::meta(&[&clinic.facility.display_name]))
        .actions(html! { (week.totals(context)) (views) })
        .render(context, body)
}

fn date_fields(context: &RequestContext<'_>, date: LocalDate) -> Fields {
    agenda::search_fields(context).with("date", date)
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

    fn totals(&self, context: &RequestContext<'_>) -> Html {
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
            let title = t!(context, "web-clinic-no-services");
            return Card::default().part(ui::empty_state(Icon::Time, title, ""));
        }

        let title = t!(context, "web-clinic-week-of", monday = context.format_day(self.monday));
        let card = Card::default().id("week").part(html! { div.head.row {
            (self.navigation(context, &title))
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

    /// Renders the title between the links to the neighbouring weeks.
    fn navigation(&self, context: &RequestContext<'_>, title: &str) -> Html {
        let today = self.clinic.today;
        let url = |date| date_fields(context, date).to_url("week");
        let arrow = |label, days| {
            Button::link(html! { span.sr { (label) } }, url(add_days(self.monday, days)))
        };

        html! {
            div.row.grow {
                (arrow(t!(context, "web-clinic-previous-week"), -7).icon(Icon::Back))
                h2 { (title) }
                (arrow(t!(context, "web-clinic-next-week"), 7).icon(Icon::Next))
            }
            @if !(self.monday..add_days(self.monday, 7)).contains(&today) {
                (Button::link(t!(context, "web-clinic-go-today"), url(today)).quiet())
            }
        }
    }

    fn heading(&self, context: &RequestContext<'_>, date: LocalDate) -> Html {
        let free: u32 = self.rows.values().filter_map(|row| Some(row.days.get(&date)?.free)).sum();
        let tile = hours::date_tile(context, date);

        html! { th.today[date == self.clinic.today] scope="col" {
            a.b href=(date_fields(context, date).to_url("day")) {
                @if let Some(tile) = tile { (capitalize(&tile.weekday)) " " (tile.day) }
                @if date == self.clinic.today { ", " (t!(context, "web-clinic-today-short")) }
            }
            @if let Some(holiday) = self.holiday(date) { small { (holiday) } }
            @else if free > 0 { small { (t!(context, "web-clinic-free", free)) } }
        } }
    }

    fn holiday(&self, date: LocalDate) -> Option<&str> {
        let own = self
            .schedules
            .iter()
            .flat_map(|schedule| &schedule.holidays)
            .find(|holiday| holiday.date == date.to_string());
        own.map(|holiday| &*holiday.display_name)
            .or_else(|| calendar::official_holiday_on(date).map(|holiday| holiday.name))
    }

    fn cell(&self, owner: &RowKey, row: &Row, date: LocalDate) -> Html {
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
        let day = date_fields(context, date);
        let filter = match owner {
            RowKey::Practitioner(number) => day.with("practitioner", number),
            RowKey::Service(name) => day.with("service", name.code()),
        };
        ui::day_cell(&filter.to_url("day"), &title, percent, note)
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
