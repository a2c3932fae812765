//! The day as a list, with a button for each visit's next step. It is also the printed agenda.

use super::Agenda;
use super::visits::Visits;
use crate::components::patients::reason_start;
use crate::limits::ROWS_MAX;
use crate::ui::{self, Button, Icon};
use crate::ward::clinic::contacts::Contacts;
use crate::ward::clinic::period::Appointment;
use api::Order as _;
use api::v1::CommitmentStatus as Status;
use i18n::t;
use input::normalize::normalize;
use maud::{Html, html};

/// Lists the day's appointments and, for today, the earlier ones that have no outcome.
pub(super) async fn render(agenda: &Agenda<'_>, all: &[Appointment]) -> Html {
    let Agenda { context, clinic, query, date, .. } = agenda;
    let mut matching: Vec<_> =
        all.iter().filter(|it| it.booking.status() != Status::Held).collect();
    matching.retain(|it| query.status().is_none_or(|status| status == it.booking.status()));
    matching.retain(|it| it.date == *date || (*date == clinic.today && it.date < *date));
    matching.order_by_key(|it| it.date < *date);
    if let Some(typed) = &query.name {
        let cases = matching.iter().map(|it| &it.booking.name).collect();
        let patients = context.fetch_patients(cases).await;
        let is_match = |name| name_matches(name, typed);
        matching.retain(|it| patients.name(&it.booking.name).is_some_and(is_match));
    }

    let skip = query.skip.filter(|skip| *skip < matching.len()).unwrap_or(0);
    let shown = &matching[skip..matching.len().min(skip + ROWS_MAX)];
    let bookings = shown.iter().map(|it| &it.booking).collect();
    let visits = Visits::fetch(agenda, bookings).await;

    let is_of_day = |it: &&Appointment| it.date == *date;
    let whole_day = &matching[..matching.partition_point(is_of_day)];
    let (of_day, earlier) = shown.split_at(shown.partition_point(is_of_day));
    let rows = |all: &[&Appointment]| {
        html! { ul.list { @for visit in all {
            @let printed = printed_details(&visits.contacts, &visit.booking.name);
            @let row = visits.row(visit, visit.date != *date).detail(printed);
            (row.id(format!("visit-{}", visit.booking.id)))
        } } }
    };

    html! {
        div.head { (ui::meta(&[&clinic.facility.display_name, &totals(agenda, whole_day)])) }
        @if whole_day.is_empty() {
            (ui::empty_state(Icon::Calendar, t!(context, "web-clinic-day-empty"), ""))
        }
        @if !of_day.is_empty() { (rows(of_day)) }
        @if !earlier.is_empty() {
            h2.head id="earlier" { (t!(context, "web-clinic-earlier")) }
            (rows(earlier))
        }
        @if matching.len() > ROWS_MAX { (pager(agenda, skip, matching.len())) }
    }
}

/// Renders a patient's phone and reason for paper only, because other patients may see the screen.
fn printed_details(contacts: &Contacts<'_>, booking: &str) -> Html {
    let summary = contacts.patients.summary(booking);
    let reason =
        ui::optional(summary.map(|it| reason_start(&contacts.clinic.context.reason_for_care(it))));
    html! { div.printed { (ui::meta(&[&contacts.phone(booking), &reason])) } }
}

/// Summarises a day as `24 citas, 9 atendidas, 2 en sala`.
fn totals(agenda: &Agenda<'_>, day: &[&Appointment]) -> String {
    let count = |status| day.iter().filter(|it| it.booking.status() == status).count();
    let attended = count(Status::Fulfilled);
    let waiting = count(Status::Arrived);
    t!(agenda.context, "web-clinic-totals", total = day.len(), attended, waiting)
}

/// Returns whether each word of `query` begins a word of `name`, ignoring case and accents.
fn name_matches(name: &str, query: &str) -> bool {
    let words: Vec<_> = name.split_whitespace().map(normalize).collect();
    let mut parts = query.split_whitespace().map(normalize);
    parts.all(|part| words.iter().any(|word| word.starts_with(&part)))
}

fn pager(agenda: &Agenda<'_>, skip: usize, total: usize) -> Html {
    let context = agenda.context;
    let last = total.min(skip + ROWS_MAX);
    let filters = agenda.filters().with("name", context.fields.text("name"));
    let go = |label, to| Button::submit(label).post("day", filters.clone().with("skip", to));

    html! { div.foot.row.wrap {
        (t!(context, "web-clinic-rows-shown", first = skip + 1, last, total))
        @if skip > 0 {
            (go(t!(context, "web-clinic-rows-previous"), skip.saturating_sub(ROWS_MAX)))
        }
        @if last < total { (go(t!(context, "web-clinic-rows-next"), last)) }
    } }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_matches_by_word_prefixes_in_any_order() {
        let matches = |query| name_matches("José Ejemplo Peña", query);
        assert_eq!(["jose", "PEÑA jo", "pena"].map(matches), [true; 3]);
        assert_eq!(["ose", "josé ruiz"].map(matches), [false; 2]);
    }
}
