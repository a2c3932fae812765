//! Closing a practitioner's or a service's hours, and giving their patients new times.

use super::columns::Span;
use super::{Agenda, Panel, panel_form};
use crate::components::datetime::format_time_of_day;
use crate::request::error::PageError;
use crate::request::fields::{Fields, Flag};
use crate::ui::{self, Button, Card, Facts, Field, Icon, Item, Notice};
use crate::ward::clinic::contacts::Contacts;
use crate::ward::clinic::period::Clinic;
use crate::ward::clinic::{practitioners, stranded, timetable};
use api::v1;
use calendar::{DAY_MINUTES, LocalDate};
use i18n::t;
use input::shifts::parse_minute_of_day;
use maud::{Html, html};
use prost_types::Timestamp;
use serde::Deserialize;
use std::collections::BTreeMap;
use std::ops::Range;

#[derive(Deserialize)]
struct ClosureForm {
    /// A practitioner's staff number, or a service's name.
    absent: String,
    first_date: Option<String>,
    last_date: Option<String>,
    from: Option<String>,
    to: Option<String>,
    remove: Flag,
    /// Whether the user has seen the patients who lose their slots.
    strand: Flag,
}

fn closes_day(entry: &v1::ScheduleException, day: &String) -> bool {
    let last = (&entry.last_date).max(&entry.first_date);
    entry.slot_minutes == 0 && (&entry.first_date..=last).contains(&day)
}

/// Returns the minutes of a shift or closure, up to midnight.
fn minutes(from: u32, until: u32) -> Range<u32> {
    let end = if until > from { until } else { DAY_MINUTES.into() };
    from..end
}

/// The closed parts of the day's shifts. The ledger may leave a slot open that had begun, or whose
/// patient had arrived, when its hours were closed.
pub struct ClosedHours<'a> {
    /// Each part with its practitioner and service.
    pub spans: Vec<(u32, &'a str, Span)>,
    now: i64,
}

impl<'a> ClosedHours<'a> {
    /// Returns the closed hours that pass the agenda's filters.
    pub(super) fn new(agenda: &'a Agenda<'_>) -> Self {
        let mut closed = Self::on(&agenda.clinic, &agenda.schedules, agenda.date);
        closed.spans.retain(|(practitioner, service, _)| agenda.includes(*practitioner, service));
        closed
    }

    pub fn on(clinic: &Clinic<'_>, schedules: &'a [v1::Schedule], date: LocalDate) -> Self {
        let mut spans = Vec::new();
        for schedule in schedules {
            for (practitioner, span) in closed_spans(clinic, schedule, date) {
                spans.push((practitioner, schedule.service.as_str(), span));
            }
        }
        Self { spans, now: clinic.context.now.seconds() as i64 }
    }

    /// Returns whether the practitioner is away when a slot starts or, if it has begun, now.
    pub fn is_unattended(
        &self,
        practitioner: u32,
        service: &str,
        start: Option<Timestamp>,
    ) -> bool {
        let Some(time) = start.map(|start| start.seconds.max(self.now)) else { return false };
        let mut current = self.spans.iter().filter(|(.., span)| span.contains(&time));
        current.any(|(number, name, _)| *number == practitioner && *name == service)
    }
}

fn closed_spans(clinic: &Clinic<'_>, schedule: &v1::Schedule, date: LocalDate) -> Vec<(u32, Span)> {
    let day = date.to_string();
    let time = |minute| clinic.time_at(date, minute).map(|time| time.seconds);
    let shifts = schedule.shifts.iter().filter(|shift| {
        shift.weekdays.contains(&(date.weekday() as i32 + 1))
            && shift.first_date <= day
            && (shift.last_date.is_empty() || day <= shift.last_date)
    });

    let mut spans = Vec::new();
    for shift in shifts {
        let open = minutes(shift.from_minute, shift.until_minute);
        for entry in schedule.exceptions.iter().chain(&schedule.blocked_times) {
            let closed = minutes(entry.from_minute, entry.until_minute);
            if closes_day(entry, &day)
                && [0, shift.practitioner].contains(&entry.practitioner)
                && let Some(start) = time(open.start.max(closed.start))
                && let Some(end) = time(open.end.min(closed.end))
                && start < end
            {
                spans.push((shift.practitioner, start..end));
            }
        }
    }
    spans
}

/// Asks who is absent and when, and closes or reopens those hours.
pub(super) async fn panel(agenda: &Agenda<'_>) -> Result<Panel, PageError> {
    let Agenda { context, clinic, .. } = agenda;
    let date = agenda.date.max(clinic.today);
    let mut values = Fields::default().with_some("absent", agenda.query.practitioner);
    values = values.with("first_date", date);
    let mut error = None;
    if context.is_post() {
        match Box::pin(submit(agenda)).await {
            Err(failure) if !failure.is_retryable() => error = Some(failure.message(context)),
            result => return result,
        }
        values = context.fields.clone();
    }

    let mut options = vec![(String::new(), t!(context, "web-clinic-absences-choose").to_owned())];
    options.extend(practitioners::options(clinic, &practitioners::scheduled(&agenda.schedules)));
    for schedule in &agenda.schedules {
        let service = clinic.service_label(&schedule.service);
        options.push((schedule.service.clone(), t!(context, "web-agenda-whole-service", service)));
    }
    let input = |kind, name, label| Field::input(kind, name, label).value(values.text(name));

    let content = html! {
        (ui::optional(error.map(Notice::error)))
        (Field::select("absent", t!(context, "web-agenda-absent"), options)
            .value(values.text("absent")).required().autofocus(true))
        (ui::field_grid(html! {
            (input("date", "first_date", t!(context, "web-agenda-first-day")).required())
            (input("date", "last_date", t!(context, "web-agenda-last-day")))
            (input("time", "from", t!(context, "web-agenda-from")))
            (input("time", "to", t!(context, "web-agenda-to")))
        }))
        small { (t!(context, "web-agenda-absence-hint")) }
        (ui::action_bar(Button::submit(t!(context, "web-agenda-close-hours")).main()))
    };
    let form = panel_form(agenda.filters().with("panel", "absence"), content);
    Ok(Panel::Form(agenda.drawer(t!(context, "web-agenda-absence"), Facts::default(), form)))
}

fn parse_closure(
    agenda: &Agenda<'_>,
    form: &ClosureForm,
) -> Result<v1::ScheduleException, PageError> {
    let Agenda { context, clinic, .. } = agenda;
    let first = form.first_date.as_deref();
    let minute = |text: Option<&str>, label: &str| {
        text.map_or(Ok(0), parse_minute_of_day).map_err(|it| context.invalid_field(label, &it))
    };

    let closure = v1::ScheduleException {
        first_date: clinic.parse_date(first)?.to_string(),
        last_date: clinic.parse_date(form.last_date.as_deref().or(first))?.to_string(),
        from_minute: minute(form.from.as_deref(), t!(context, "web-agenda-from"))?,
        until_minute: minute(form.to.as_deref(), t!(context, "web-agenda-to"))?,
        practitioner: form.absent.parse().unwrap_or(0),
        ..Default::default()
    };
    if closure.last_date < closure.first_date {
        return Err(context.input_error(t!("web-agenda-days-reversed")));
    }
    Ok(closure)
}

async fn submit(agenda: &Agenda<'_>) -> Result<Panel, PageError> {
    let context = agenda.context;
    let form: ClosureForm = context.form()?;
    let closure = parse_closure(agenda, &form)?;

    // Preview every service first, so that a rejection closes none of them.
    let mut affected = apply(agenda, &form, &closure, true).await?;
    affected.retain(|it| it.booking.as_ref().is_some_and(|it| concerns(agenda, &closure, it)));
    if !affected.is_empty() && !form.strand.is_set() && !form.remove.is_set() {
        let confirmed = context.fields.clone().with("strand", 1);
        let back = agenda.filters().to_url("day");
        let patients = stranded::confirmation(&agenda.clinic, &affected, confirmed, &back).await;

        let name = agenda.clinic.host_label(closure.practitioner, &form.absent);
        let facts = Facts::default().with(name, timetable::exception_title(context, &closure));
        let content = html! { (Notice::warning(t!(context, "web-ward-not-cancelled"))) (patients) };
        let title = t!(context, "web-ward-appointments-lose-slot");
        return Ok(Panel::Form(agenda.drawer(title, facts, content)));
    }

    apply(agenda, &form, &closure, false).await?;
    let mut next = agenda.filters();
    if !form.remove.is_set() {
        next = next.with("date", &closure.first_date).with("panel", "stranded");
    }
    Ok(Panel::Redirect(next.to_url("day")))
}

/// Tells a closure's own bookings from those that the service had already stranded.
fn concerns(
    agenda: &Agenda<'_>,
    closure: &v1::ScheduleException,
    booking: &v1::Commitment,
) -> bool {
    let day = booking.slot_start_time.map(|start| agenda.clinic.date_of(start).to_string());
    [0, booking.practitioner].contains(&closure.practitioner)
        && day.is_some_and(|day| closes_day(closure, &day))
}

/// Adds or removes the closure in each service that it is about. Returns the affected bookings.
async fn apply(
    agenda: &Agenda<'_>,
    form: &ClosureForm,
    closure: &v1::ScheduleException,
    preview: bool,
) -> Result<Vec<v1::AffectedBooking>, PageError> {
    let context = agenda.context;
    let remove = form.remove.is_set();
    let mut affected = Vec::new();
    for (step, schedule) in (0..).zip(&agenda.schedules) {
        let staff = practitioners::scheduled(std::slice::from_ref(schedule));
        let is_concerned = schedule.service == form.absent || staff.contains(&closure.practitioner);
        let exists = schedule.exceptions.iter().any(|entry| {
            let last_date = (&entry.last_date).max(&entry.first_date).clone();
            *closure == v1::ScheduleException { last_date, ..entry.clone() }
        });
        if !is_concerned || (remove && !exists) {
            continue;
        }

        let response = rpc!(
            context,
            Capacities.except_schedule(ExceptScheduleRequest {
                service: schedule.service.clone(),
                exception: Some(closure.clone()),
                strand: !remove,
                request_id: context.request_id(step)?,
                remove,
                preview,
            })
        )?;
        affected.extend(response.affected);
    }
    Ok(affected)
}

/// Proposes a new time for each patient who has lost theirs, and makes the chosen moves.
pub(super) async fn stranded_panel(agenda: &Agenda<'_>) -> Result<Panel, PageError> {
    let Agenda { context, clinic, .. } = agenda;
    let mut moved = None;
    if context.is_post() {
        moved = Some(Box::pin(stranded::apply_moves(clinic)).await?);
    }
    let fields = agenda.filters().with("panel", "stranded");
    let proposals = Box::pin(stranded::proposals(clinic, &fields.to_url("day"), &fields)).await?;
    let unattended = Box::pin(unattended_visits(agenda)).await?;

    let content = html! {
        (ui::optional(moved))
        div.stack id="stranded" data-live {
            (closures(agenda))
            @if proposals.is_none() && unattended.is_none() {
                (Notice::success(t!(context, "web-agenda-none-stranded")))
            }
            (ui::optional(unattended))
            (ui::optional(proposals))
        }
    };
    Ok(Panel::Form(agenda.drawer(t!(context, "web-agenda-closures"), Facts::default(), content)))
}

/// Lists the patients who are waiting or late for a practitioner who has left.
async fn unattended_visits(agenda: &Agenda<'_>) -> Result<Option<Card>, PageError> {
    let Agenda { context, clinic, .. } = agenda;
    let closed = ClosedHours::new(agenda);
    let mut all = clinic.appointments(clinic.bookings_on(agenda.date).await?).all;
    all.retain(|it| {
        let v1::Commitment { practitioner, service, stranded, .. } = &it.booking;
        it.date == agenda.date
            && !stranded
            && closed.is_unattended(*practitioner, service, Some(it.start))
    });
    let names = all.iter().map(|it| &it.booking.name).collect();
    let contacts = Contacts::fetch_names(clinic, names).await;

    let rows = all.iter().map(|it| {
        let link = Button::link(t!(context, "web-agenda-other-time"), agenda.move_url(&it.booking));
        contacts.call_item(&it.booking).end(link)
    });
    Ok((!all.is_empty())
        .then(|| Card::new(t!(context, "web-agenda-unattended")).counted_list(rows)))
}

/// Lists the day's closures, each with the button that reopens its hours.
fn closures(agenda: &Agenda<'_>) -> Html {
    let Agenda { context, clinic, date, .. } = agenda;
    // A practitioner's absence is the same in all their services.
    let mut rows = BTreeMap::new();
    for v1::Schedule { service, exceptions, .. } in &agenda.schedules {
        for entry in exceptions.iter().filter(|entry| closes_day(entry, &date.to_string())) {
            let fields = (agenda.filters().with("panel", "absence").with("remove", 1))
                .with("absent", service)
                .with_some("absent", Some(entry.practitioner).filter(|number| *number > 0))
                .with("first_date", &entry.first_date)
                .with("last_date", &entry.last_date)
                .with("from", format_time_of_day(entry.from_minute))
                .with("to", format_time_of_day(entry.until_minute));
            let reopen = Button::submit(t!(context, "web-ward-reopen")).icon(Icon::Undo).quiet();
            let action = html! {
                @if entry.imported { (t!(context, "web-clinic-from-calendar")) }
                @else { (reopen.post("day", fields.clone())) }
            };

            let row = Item::new(clinic.host_label(entry.practitioner, service))
                .meta(&[&timetable::exception_title(context, entry)]);
            rows.insert(fields.to_string(), row.status(action));
        }
    }
    html! { @if !rows.is_empty() { (Card::default().list(rows.into_values())) } }
}
