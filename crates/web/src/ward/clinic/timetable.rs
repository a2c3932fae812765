//! Shifts as a weekly timetable.

use super::load::{self, Row, RowKey, Rows};
use super::period::Clinic;
use crate::components::datetime::format_time_of_day;
use crate::request::context::RequestContext;
use crate::translation::capitalize;
use crate::ui::{self, Card};
use api::Order as _;
use api::v1;
use calendar::DAY_MINUTES;
use i18n::t;
use maud::{Html, html};
use output::{Cell, tables};

/// Formats the hours of a shift as `08:00–14:00`.
fn format_hours(from: u32, until: u32) -> String {
    let until = if until == 0 { DAY_MINUTES.into() } else { until };
    format!("{}–{}", format_time_of_day(from), format_time_of_day(until))
}

/// Formats a shift's days and hours.
pub fn shift_title(context: &RequestContext<'_>, shift: &v1::Shift) -> String {
    let days = Cell::List(shift.weekdays.iter().copied().map(tables::weekday).collect());
    format!("{}, {}", context.cell_title(days), format_hours(shift.from_minute, shift.until_minute))
}

/// Renders the days and hours of a closure, an absence or an extra session.
pub fn exception_title(context: &RequestContext<'_>, entry: &v1::ScheduleException) -> Html {
    let v1::ScheduleException { first_date, last_date, from_minute, until_minute, .. } = entry;
    let last = context.format_iso_day(last_date).filter(|_| last_date != first_date);
    html! {
        @if let Some(first) = context.format_iso_day(first_date) { (capitalize(&first)) }
        @if let Some(last) = last { " – " (last) }
        @if from_minute + until_minute > 0 { ", " (format_hours(*from_minute, *until_minute)) }
    }
}

/// Renders the heading of a row: a practitioner with their services and room, or a service.
pub fn row_heading(clinic: &Clinic<'_>, owner: &RowKey, row: &Row) -> Html {
    let services: Vec<_> = row.services.iter().map(|name| clinic.service_label(name)).collect();
    let context = clinic.context;
    html! { th scope="row" { @match owner {
        RowKey::Service(name) if name.is_empty() => (t!(context, "web-clinic-past-appointments")),
        RowKey::Service(name) => (clinic.service_label(name)),
        RowKey::Practitioner(number) => {
            (clinic.practitioner_label(*number))
            small { (services.join(", ")) }
            @if let Some(name) = clinic.practitioner(*number) { small { (name.room) } }
        }
    } } }
}

/// Returns the current shifts of these schedules, with a row for each practitioner.
pub fn card(clinic: &Clinic<'_>, schedules: &[v1::Schedule]) -> Option<Card> {
    let context = clinic.context;
    let today = clinic.today.to_string();
    let mut rows = Rows::new();
    let mut current = Vec::new();
    for v1::Schedule { service, shifts, .. } in schedules {
        for shift in shifts.iter().filter(|it| it.last_date.is_empty() || it.last_date >= today) {
            load::row_for(&mut rows, shift.practitioner, service);
            current.push((RowKey::new(shift.practitioner, service), shift));
        }
    }
    current.order_by_key(|(_, shift)| shift.from_minute);

    let title = t!(context, "web-clinic-timetable");
    let headings = html! {
        th scope="col" { (t!(context, "web-clinic-practitioner-or-service")) }
        @for day in 1..=7 { th scope="col" { (context.cell_title(tables::weekday(day))) } }
    };
    let rows = html! { @for (owner, row) in &rows { tr {
        (row_heading(clinic, owner, row))
        @for day in 1..=7 { td { @for (key, shift) in &current {
            @if key == owner && shift.weekdays.contains(&day) { (cell(context, shift, &today)) }
        } } }
    } } };
    (!current.is_empty()).then(|| Card::new(title).part(ui::week_grid(title, headings, rows)))
}

fn cell(context: &RequestContext<'_>, shift: &v1::Shift, today: &str) -> Html {
    html! { span.cell.session {
        b { (format_hours(shift.from_minute, shift.until_minute)) }
        small { (t!(context, "web-clinic-slot-minutes", minutes = shift.slot_minutes)) }
        @if shift.every_weeks > 1 || !shift.month_weeks.is_empty() {
            small { (t!(context, "web-clinic-some-weeks")) }
        }
        @if *shift.first_date > *today {
            small { (t!(context, "web-clinic-from-date", date = shift.first_date)) }
        }
        @if !shift.last_date.is_empty() {
            small { (t!(context, "web-clinic-until-date", date = shift.last_date)) }
        }
    } }
}
