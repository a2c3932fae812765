//! Closing a day: one form for all who came and all who did not.

use super::agenda::join_long_visits;
use super::agenda::visits::{describe_status, record_unseen};
use super::contacts::Contacts;
use super::period::{Appointment, Clinic};
use crate::components::page::Page;
use crate::components::{datetime, layout};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::Fields;
use crate::translation::capitalize;
use crate::ui::{self, Button, Card, Field, Icon, Item, Notice};
use api::names::{Name, NameField};
use api::v1::CommitmentStatus as Status;
use i18n::t;
use ledger::limits::LISTED_VISITS_MAX;
use maud::{Html, html};
use std::collections::BTreeSet;

const PAGE: &str = "close-day";

/// The agenda's filters, which also limit what is closed.
const FILTERS: [&str; 3] = ["date", "practitioner", "service"];

/// The prefix of the fields `v{booking ID}`, which hold each visit's outcome.
const VISIT_PREFIX: &str = "v";
const CAME: &str = "came";
const MISSED: &str = "missed";
const LEFT: &str = "left";
const OPEN: &str = "open";

/// The field that preselects "seen" for the patients who have arrived.
const ALL_SEEN: &str = "seen";

/// Returns the URL of the page for these filters.
pub fn url(fields: &Fields) -> String {
    fields.only(&FILTERS).to_url(PAGE)
}

/// Lists the visits without an outcome.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    render(context, html! {}).await
}

/// Records the chosen outcomes, or undoes them.
pub async fn submit(context: &RequestContext<'_>) -> PageResult {
    let chosen = |outcome: &str| -> Vec<String> {
        let fields = context.fields.iter().filter(|(_, value)| *value == outcome);
        let ids = fields.filter_map(|(name, _)| name.strip_prefix(VISIT_PREFIX)?.parse().ok());
        ids.map(|id| Name::Booking(id).to_string()).collect()
    };
    let undo = context.fields.has("undo");
    let mut skipped = rpc_write!(
        context,
        Clinics.close_day(CloseDayRequest {
            parent: context.caller.facility.clone(),
            attended: chosen(CAME),
            missed: chosen(MISSED),
            undo,
        })
    )?
    .skipped;
    for (position, name) in (0..).zip(chosen(LEFT).into_iter().take(LISTED_VISITS_MAX)) {
        let id = name.number().ok_or(PageError::NotFound)?;
        match Box::pin(record_unseen(context, id, position, undo)).await {
            Err(error) if error.is_outage() => return Err(error),
            Err(_) => skipped.push(name),
            Ok(()) => {}
        }
    }
    if undo && skipped.is_empty() {
        return layout::redirect(&url(&context.fields));
    }

    let mut recorded = context.fields.only(&FILTERS).with("undo", 1);
    let [came, missed, left] = [CAME, MISSED, LEFT].map(|outcome| {
        let mut names = chosen(outcome);
        names.retain(|name| !skipped.contains(name));
        for name in &names {
            recorded = std::mem::take(&mut recorded)
                .with(&format!("{VISIT_PREFIX}{}", name.id()), outcome);
        }
        names.len()
    });
    let count = skipped.len();
    let notices = html! {
        @if undo { (Notice::warning(t!(context, "web-close-day-not-undone", count))) }
        @else {
            @if came + missed + left > 0 {
                (ui::undo(context, html! {
                    (t!(context, "web-close-day-done", came, missed))
                    @if left > 0 { " " (t!(context, "web-close-day-left-count", count = left)) }
                }, PAGE, recorded))
            }
            @if count > 0 { (Notice::warning(t!(context, "web-close-day-skipped", count))) }
        }
    };
    render(context, notices).await
}

/// Fetches the open visits of the day and, for today, of earlier days.
async fn fetch(clinic: &Clinic<'_>) -> Result<Vec<Appointment>, PageError> {
    let fields = &clinic.context.fields;
    let date = clinic.parse_date(fields.has("date").then(|| fields.text("date")))?;
    let mut all = clinic.appointments(clinic.bookings_on(date).await?).all;
    all.retain(|it| {
        it.booking.status() != Status::Held
            && (it.date == date || (date == clinic.today && it.date < date))
            && fields
                .parsed("practitioner")
                .is_none_or(|number: u32| number == it.booking.practitioner)
            && ["", it.booking.service.code()].contains(&fields.text("service"))
    });
    join_long_visits(&mut all);
    Ok(all)
}

/// Fetches the names of the closed slots on the days of these visits.
async fn fetch_closed_slots(
    clinic: &Clinic<'_>,
    visits: &[&Appointment],
) -> Result<BTreeSet<String>, PageError> {
    let (Some(first), Some(last)) = (visits.first(), visits.last()) else {
        return Ok(BTreeSet::new());
    };
    let services = visits.iter().map(|it| &it.booking.service).collect();
    let slots = clinic.slots(services, &(first.date..=last.date)).await?;
    Ok(slots.into_iter().filter(|slot| slot.blocked).map(|slot| slot.name).collect())
}

async fn render(context: &RequestContext<'_>, notices: Html) -> PageResult {
    let clinic = &Clinic::fetch(context).await?;
    let mut open = fetch(clinic).await?;
    let is_expected = |it: &Appointment| it.booking.status() == Status::Booked;
    let stranded = open.extract_if(.., |it| is_expected(it) && it.booking.stranded).count();
    let later = open
        .extract_if(.., |it| is_expected(it) && datetime::moment(it.start) > context.now)
        .count();
    open.truncate(LISTED_VISITS_MAX);

    let contacts =
        Contacts::fetch_names(clinic, open.iter().map(|it| &it.booking.name).collect()).await;
    let (missed, came): (Vec<_>, Vec<_>) = open.iter().partition(|it| is_expected(it));
    let closed = fetch_closed_slots(clinic, &missed).await?;
    let (unseen, missed): (Vec<_>, Vec<_>) =
        missed.into_iter().partition(|it| closed.contains(&it.booking.place));

    let card = |title, visits: &[&Appointment], outcome| {
        let rows = visits.iter().map(|it| row(&contacts, it, outcome));
        ui::optional((!visits.is_empty()).then(|| Card::new(title).counted_list(rows)))
    };
    let filters = context.fields.only(&FILTERS);
    let content = html! {
        @if came.iter().any(|it| has_begun(context, it)) && !context.fields.has(ALL_SEEN) {
            @let url = filters.clone().with(ALL_SEEN, 1).to_url(PAGE);
            (Notice::warning(t!(context, "web-close-day-unfinished"))
                .action(Button::link(t!(context, "web-close-day-all-seen"), url)))
        }
        (card(t!(context, "web-close-day-came"), &came, OPEN))
        (card(t!(context, "web-close-day-missed"), &missed, MISSED))
        (card(t!(context, "web-close-day-slot-closed"), &unseen, OPEN))
        (ui::action_bar(Button::submit(t!(context, "web-close-day-title")).icon(Icon::Ok).main()))
    };

    let body = html! {
        (notices)
        @if stranded > 0 {
            @let url = filters.clone().with("panel", "stranded").to_url("day");
            (Notice::warning(t!(context, "web-close-day-stranded", count = stranded))
                .action(Button::link(t!(context, "web-ward-appointments-reschedule"), url)))
        }
        @if later > 0 { p.soft { (t!(context, "web-close-day-later", count = later)) } }
        @if open.is_empty() {
            (ui::panel(ui::empty_state(Icon::Ok, t!(context, "web-close-day-nothing"), "")))
        } @else { (ui::form(PAGE, filters.clone(), content)) }
    };
    let date = clinic.parse_date(filters.has("date").then(|| filters.text("date")))?;
    let practitioner = filters.parsed("practitioner").map(|it| clinic.practitioner_label(it));
    let service = filters.has("service").then(|| clinic.service_label(filters.text("service")));
    let day = capitalize(&context.format_day(date));
    Page::new(t!(context, "web-close-day-title"))
        .subtitle(ui::meta(&[&day, &ui::optional(practitioner), &ui::optional(service)]))
        .back(filters.to_url("day"))
        .render(context, body)
}

/// Whether a patient has been called in, or their slot has begun.
fn has_begun(context: &RequestContext<'_>, visit: &Appointment) -> bool {
    visit.booking.consultation_time.is_some() || datetime::moment(visit.start) <= context.now
}

fn row(contacts: &Contacts<'_>, visit: &Appointment, outcome: &str) -> Item {
    let Clinic { context, today, .. } = *contacts.clinic;
    let booking = &visit.booking;
    let name = contacts.title(&booking.name);
    let mut options = vec![(CAME, t!(context, "web-ward-seen"))];
    if outcome == MISSED {
        options.push((MISSED, t!(context, "web-ward-no-show")));
    }
    let has_arrived = booking.status() == Status::Arrived;
    if has_arrived && booking.consultation_time.is_none() {
        options.push((LEFT, t!(context, "web-close-day-left")));
    }
    options.push((OPEN, t!(context, "web-close-day-leave-open")));

    let day = ui::optional((visit.date != today).then(|| context.format_day(visit.date)));
    let host = contacts.clinic.host_label(booking.practitioner, &booking.service);
    let status = ui::optional(has_arrived.then(|| describe_status(context, visit)));
    let is_seen = has_arrived && context.fields.has(ALL_SEEN) && has_begun(context, visit);
    let field = Field::select(&format!("{VISIT_PREFIX}{}", booking.id), &name, options);
    Item::new(&name)
        .lead(html! { time { (datetime::format_hour(visit.start, &booking.time_zone)) } })
        .meta(&[&day, &host, &status])
        .end(field.value(if is_seen { CAME } else { outcome }).hide_label())
}
