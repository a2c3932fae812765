//! The appointments of one day, with filters.

use super::contacts::Contacts;
use super::period::{Appointments, Clinic, Period, add_days};
use super::visits::{self, VisitList};
use super::{appointments, check_in, practitioners};
use crate::components::{forms, layout};
use crate::limits::ROWS_MAX;
use crate::referrals::worklist;
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::{Fields, with};
use crate::ward::{disputes, offers};
use calendar::LocalDate;
use i18n::{Message, t};
use input::normalize::normalize;
use maud::{Markup, html};
use wire::names::last_segment;
use wire::v1::{self, CommitmentStatus as Status};

/// The query fields that filter the list of appointments. The `name` filter is left out, because a
/// patient's name must not appear in URLs.
pub const FILTER_FIELDS: [&str; 5] = ["date", "practitioner", "service", "status", "skip"];

/// The values of the `status` filter.
const STATUS_FILTERS: [(&str, Status); 4] = [
    ("expected", Status::Booked),
    ("waiting", Status::Arrived),
    ("attended", Status::Fulfilled),
    ("absent", Status::NoShow),
];

/// Redirects the old URL of a practitioner's day to the day's list, filtered by that practitioner.
pub async fn redirect_practitioner(context: &RequestContext<'_>) -> PageResult {
    layout::redirect(&context.fields.only(&FILTER_FIELDS).to_url("day"))
}

/// Applies the submitted filters. Without a `name` filter, redirects to the list's URL, where it
/// updates live. With one, renders the list directly, to keep the name out of the URL.
pub async fn filter(context: &RequestContext<'_>) -> PageResult {
    match context.fields.text("name").trim() {
        "" => layout::redirect(&context.fields.only(&FILTER_FIELDS).to_url("day")),
        name => render(context, name).await,
    }
}

/// Lists the appointments on `date` and, for today, the earlier ones that have no outcome.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    render(context, "").await
}

async fn render(context: &RequestContext<'_>, name: &str) -> PageResult {
    let clinic = Clinic::fetch(context).await?;
    let date = clinic.requested_date(context)?;
    let schedules = clinic.schedules(context).await?;
    let Appointments { all, lacks_ended } = clinic.appointments(context, Period::day(date)).await?;
    let day_of = |booking: &v1::Commitment| clinic.date_of(booking.slot_start_time);
    let mut matching: Vec<_> =
        all.iter().filter(|entry| matches_filters(&context.fields, entry)).collect();
    matching
        .retain(|entry| day_of(entry) == date || (date == clinic.today && day_of(entry) < date));
    matching.sort_by_key(|entry| day_of(entry) < date);
    if !name.is_empty() {
        let patients = context.fetch_patients(matching.iter().map(|one| &one.name).collect()).await;
        matching.retain(|entry| {
            patients.name(&entry.name).is_some_and(|full| name_matches(full, name))
        });
    }
    let skip = context.fields.parsed("skip").filter(|skip| *skip < matching.len()).unwrap_or(0);
    let shown: Vec<_> = matching.iter().copied().skip(skip).take(ROWS_MAX).collect();
    let changed = visits::changed_booking(context, &all);
    let contacts = Contacts::fetch(context, &[&shown, changed.as_slice()].concat()).await;
    let back = context.fields.only(&FILTER_FIELDS);
    let list = VisitList { context, clinic: &clinic, contacts: &contacts, back };
    let (of_day, earlier): (Vec<_>, Vec<_>) = shown.iter().partition(|one| day_of(one) == date);
    let whole_day: Vec<_> = matching.iter().copied().filter(|one| day_of(one) == date).collect();
    let requests = Box::pin(offers::render_appointment_alert(context, &clinic.facility)).await;
    let follow_ups = Box::pin(worklist::render_links(context)).await;
    let body = html! {
        (disputes::render_alert(context, &all))
        div.screen { (requests) (follow_ups) }
        p.hint { (description(context, &clinic, date)) }
        @if date == clinic.today { div.screen { (check_in::form(context, None, false)) } }
        div id="notice" data-live { (list.notice(changed)) }
        section.panel {
            (toolbar(context, &clinic, date, &schedules))
            (filter_form(context, &clinic, date, &schedules, name))
            div id="day" data-live {
                @if lacks_ended { (forms::alert(t!(context, "web-clinic-ended-unavailable"))) }
                p.totals { (visits::totals(context, &whole_day)) }
                (list.render(&of_day, false))
                @if whole_day.is_empty() && !lacks_ended {
                    p.empty { (t!(context, "web-clinic-day-empty")) }
                }
                @if !earlier.is_empty() {
                    h2 { (t!(context, "web-clinic-earlier")) } (list.render(&earlier, true))
                }
                (pager(context, skip, matching.len(), name))
            }
        }
        p.screen { a.button href="book" { (t!(context, "web-front-book")) } }
        div.screen { (appointments::lookup_form(context)) }
    };
    let title = match date == clinic.today {
        true => t!(context, "web-ward-today-appointments").to_owned(),
        false => t!(context, "web-ward-appointments-date", date = context.format_day(date)),
    };
    // A live update refetches the page's URL, which lacks the `name` filter, so a list that is
    // filtered by name cannot update live.
    if name.is_empty() {
        context.live_page(&title, "live", body)
    } else {
        context.page(&title, body)
    }
}

/// Returns whether a confirmed appointment passes the filters other than its day and name.
fn matches_filters(filters: &Fields, booking: &v1::Commitment) -> bool {
    let status = STATUS_FILTERS.iter().find(|(code, _)| *code == filters.text("status"));
    booking.status() != Status::Held
        && status.is_none_or(|(_, status)| *status == booking.status())
        && filters.parsed("practitioner").is_none_or(|number: u32| number == booking.practitioner)
        && ["", last_segment(&booking.service)].contains(&filters.text("service"))
}

/// Returns whether each word of `query` begins a word of `name`, ignoring case and accents.
fn name_matches(name: &str, query: &str) -> bool {
    let words: Vec<_> = name.split_whitespace().map(normalize).collect();
    let mut parts = query.split_whitespace().map(normalize);
    parts.all(|part| words.iter().any(|word| word.starts_with(&part)))
}

/// Describes the list, so that a printed copy says what it covers.
fn description(context: &RequestContext<'_>, clinic: &Clinic, date: LocalDate) -> String {
    let fields = &context.fields;
    let mut parts = vec![clinic.facility.display_name.clone()];
    parts.extend((date == clinic.today).then(|| context.format_day(date)));
    parts.extend(fields.parsed("practitioner").map(|one| clinic.practitioner_label(context, one)));
    parts.extend(
        fields.has("service").then(|| clinic.service_label(context, fields.text("service"))),
    );
    let status = STATUS_FILTERS.iter().find(|(code, _)| *code == fields.text("status"));
    let status = status.and_then(|(_, status)| visits::status_label(*status));
    parts.extend(status.map(|label| context.translate(label).to_owned()));
    parts.retain(|part| !part.is_empty());
    parts.join(" · ")
}

/// Renders the links to the previous and the next day or week.
pub fn prev_next_links(context: &RequestContext<'_>, links: [(Message, String); 2]) -> Markup {
    html! { @for ((label, url), arrow) in links.into_iter().zip(["‹", "›"]) {
        a.button.arrow href=(url) {
            span aria-hidden="true" { (arrow) } span.unseen { (context.translate(label)) }
        }
    } }
}

fn toolbar(
    context: &RequestContext<'_>,
    clinic: &Clinic,
    date: LocalDate,
    schedules: &[v1::Schedule],
) -> Markup {
    let filters = context.fields.only(&FILTER_FIELDS).with("skip", "");
    let on = |days| filters.clone().with("date", add_days(date, days)).to_url("day");
    let practitioner = filters.parsed::<u32>("practitioner");
    let selected = schedules.iter().filter(|schedule| match filters.text("service") {
        "" => schedule.shifts.iter().any(|shift| Some(shift.practitioner) == practitioner),
        code => code == last_segment(&schedule.service),
    });
    let closure = filters.only(&["practitioner"]).with("set", "closure").with("first_date", date);
    let links = [(t!("web-clinic-previous-day"), on(-1)), (t!("web-clinic-next-day"), on(1))];
    html! { div.row.toolbar.screen {
        (prev_next_links(context, links))
        @if date != clinic.today {
            a href=(filters.clone().with("date", "").to_url("day")) {
                (t!(context, "web-clinic-go-today"))
            }
        }
        a href=(with("date", date).to_url("week")) { (t!(context, "web-clinic-see-week")) }
        div.row.end {
            @if date >= clinic.today {
                @for schedule in selected {
                    @let url =
                        closure.clone().with("service", &schedule.service).to_url("schedule");
                    @let service = clinic.service_label(context, &schedule.service);
                    a.button href={ (url) "#closure" } {
                        (t!(context, "web-clinic-close-day", service))
                    }
                }
            }
            button type="button" data-print { (t!(context, "web-clinic-print")) }
        }
    } }
}

fn filter_form(
    context: &RequestContext<'_>,
    clinic: &Clinic,
    date: LocalDate,
    schedules: &[v1::Schedule],
    name: &str,
) -> Markup {
    let select = |field: &str, label: Message, options: Vec<(String, String)>| {
        html! { @if !options.is_empty() { label {
            (context.translate(label))
            select name=(field) {
                option value="" { (t!(context, "web-clinic-all")) }
                @for (value, text) in &options {
                    option value=(value) selected[value == context.fields.text(field)] { (text) }
                }
            }
        } } }
    };
    let mut numbers = practitioners::scheduled_practitioners(schedules);
    numbers.extend(context.fields.parsed::<u32>("practitioner"));
    let people =
        numbers.iter().map(|one| (one.to_string(), clinic.practitioner_label(context, *one)));
    let services = clinic.services().map(|service| {
        (last_segment(&service.name).to_owned(), clinic.service_label(context, &service.name))
    });
    let statuses = STATUS_FILTERS.iter().filter_map(|(code, status)| {
        Some(((*code).to_owned(), context.translate(visits::status_label(*status)?).to_owned()))
    });
    let content = html! { div.filters.screen {
        label { (t!(context, "web-ward-day")) input type="date" name="date" value=(date); }
        (select("practitioner", t!("web-clinic-practitioner"), people.collect()))
        (select("service", t!("web-clinic-service"), services.collect()))
        (select("status", t!("web-clinic-status"), statuses.collect()))
        label {
            (t!(context, "web-clinic-name")) input name="name" value=(name) autocomplete="off";
        }
        button { (t!(context, "web-clinic-filter")) }
    } };
    forms::form("day", Fields::default(), content)
}

/// Renders the buttons that page through a list of more than [`ROWS_MAX`] appointments.
fn pager(context: &RequestContext<'_>, skip: usize, total: usize, name: &str) -> Markup {
    let last = total.min(skip + ROWS_MAX);
    let from = |skip| context.fields.only(&FILTER_FIELDS).with("name", name).with("skip", skip);
    html! { @if total > ROWS_MAX { div.row.toolbar {
        (t!(context, "web-clinic-rows-shown", first = skip + 1, last, total))
        @if skip > 0 {
            @let label = t!(context, "web-clinic-rows-previous");
            (forms::button("day", from(skip.saturating_sub(ROWS_MAX)), label))
        }
        @if last < total { (forms::button("day", from(last), t!(context, "web-clinic-rows-next"))) }
    } } }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_matches_by_word_prefixes_in_any_order() {
        for (query, expected) in [
            ("jose", true),
            ("PEÑA jo", true),
            ("pena", true),
            ("ose", false),
            ("josé ruiz", false),
        ] {
            assert_eq!(name_matches("José Ejemplo Peña", query), expected, "{query}");
        }
    }
}
