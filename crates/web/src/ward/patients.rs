//! Incoming, admitted and discharged patients.

use super::beds;
use super::count::is_counted;
use crate::components::booking::{self, Booking};
use crate::components::{forms, frame, places, when};
use crate::request::failure::{Answer, Failure};
use crate::request::fields::with;
use crate::request::visit::Visit;
use crate::request::workplace::HOME;
use i18n::{Message, t};
use maud::{Markup, html};
use output::tables::{schedules, words};
use wire::v1::{self, CommitmentStatus as Status};

/// Renders a booking's number and service.
pub fn named(visit: &Visit<'_>, one: &v1::Commitment, here: &v1::Facility) -> Markup {
    html! {
        strong { (t!(visit, "web-booking-number")) " " (one.id) }
        " · " (visit.kind(places::kind_at(here, &one.service)))
    }
}

fn button(visit: &Visit<'_>, one: &v1::Commitment, what: &str, label: Message) -> Markup {
    let fields = with("id", one.id).with("what", what).with("page", &visit.page);
    forms::button("record", fields, visit.say(label))
}

/// Renders an incoming patient, with the urgency and origin if they were referred.
pub fn coming(
    visit: &Visit<'_>,
    one: &v1::Commitment,
    here: &v1::Facility,
    sent: Option<(i32, &v1::Facility)>,
) -> Markup {
    let is_held = one.status() == Status::Held;
    html! {
        p {
            @if let Some((urgency, _)) = sent { (visit.triage(urgency)) " " }
            @else if one.basis.unwrap_or_default().kind() == v1::BasisKind::Emergency {
                span.late { (t!(visit, "web-ward-emergency")) } " "
            }
            (named(visit, one, here)) br;
            (visit.since(|age| t!(visit, "web-ward-booked-ago", age), one.grant_time)) " · "
            @if is_held { (t!(visit, "web-ward-not-confirmed-yet")) }
            @else if one.overdue { span.late { (t!(visit, "web-ward-should-arrived")) } }
            @else {
                (t!(visit, "web-ward-expected-soon",
                    time = visit.soon(one.deadline_time, &one.time_zone)))
            }
            @if let Some((_, origin)) = sent { (super::sender(visit, origin)) }
        }
        @if one.overdue { (button(visit, one, "absent", t!("web-ward-not-come"))) }
        @if !is_held { (button(visit, one, "arrived", t!("web-ward-arrived"))) }
    }
}

/// Lists the admitted patients who have a booking.
pub async fn in_beds(visit: &Visit<'_>) -> Answer {
    let here = visit.facility(&visit.caller.facility).await?;
    let mut all = super::bookings(visit, visit.fresh()).await?;
    all.retain(|one| one.number > 0 && one.status() == Status::Arrived);
    let rows = all.iter().map(|one| {
        html! {
            p { (named(visit, one, &here)) }
            details { summary { (t!(visit, "web-ward-discharge-correction")) } div.actions {
                (button(visit, one, "discharged", t!("web-ward-discharged-bed-dirty")))
                (button(visit, one, "mistake", t!("web-ward-arrival-recorded-mistake")))
            } }
        }
    });
    visit.page(&here.display_name, forms::counted(t!(visit, "web-ward-patients-booking-2"), rows))
}

/// Lists today's appointments, and earlier ones with no recorded outcome.
pub async fn of_today(visit: &Visit<'_>) -> Answer {
    let here = visit.facility(&visit.caller.facility).await?;
    let day = |moment| when::zone(&here.time_zone).local(moment).date;
    let start = |one: &v1::Commitment| when::moment(one.slot_start_time);
    let mut all = super::bookings(visit, visit.fresh()).await?;
    all.retain(|one| one.number == 0 && one.status() != Status::Held);
    all.retain(|one| day(start(one)) <= day(visit.now));
    all.sort_by_key(|one| (day(start(one)) < day(visit.now), start(one)));
    let rows = all.iter().map(|one| {
        html! {
            p {
                strong { (visit.soon(one.slot_start_time, &one.time_zone)) } " · "
                (named(visit, one, &here)) " · " (visit.word(words::commitment_status(one.status)))
                @if one.attending_time.is_some() { " · " (t!(visit, "web-ward-confirmed-come")) }
                @if !one.overcapacity_reason.is_empty() { " · " (t!(visit, "web-ward-overbooked")) }
                @if one.modality != 0 {
                    " · " a href=(booking::address(one.id)) {
                        (visit.word(schedules::modality(one.modality)))
                    }
                }
            }
            @if one.status() == Status::Arrived {
                (button(visit, one, "seen", t!("web-ward-seen")))
            } @else {
                @if start(one) < visit.now {
                    (button(visit, one, "absent", t!("web-ward-not-come")))
                }
                (button(visit, one, "arrived", t!("web-ward-arrived")))
            }
        }
    });
    let body = html! {
        div id="day" data-live { (forms::counted(t!(visit, "web-ward-today-appointments"), rows)) }
        (super::appointments::finder(visit))
        p { a href="practitioner" { (t!(visit, "web-ward-practitioner-day")) } }
    };
    visit.live_page(&here.display_name, "live", body)
}

/// Records the outcome in the `what` field for the booking `id`.
pub async fn record(visit: &Visit<'_>) -> Answer {
    let name = booking::name(visit)?;
    let done = match visit.fields.text("what") {
        "arrived" => change!(visit, Bookings.record_arrival(RecordArrivalRequest { name })),
        "absent" => change!(visit, Bookings.record_no_show(RecordNoShowRequest { name })),
        "seen" => change!(visit, Bookings.record_fulfilment(RecordFulfilmentRequest { name })),
        "discharged" => Box::pin(discharge(visit)).await,
        "mistake" => return Box::pin(never_arrived(visit)).await,
        _ => Err(Failure::NoPage),
    };
    frame::see(&with("at", done?.revision).to(&format!("{HOME}{}", visit.fields.text("page"))))
}

/// Undoes a mistaken arrival. If a count already includes the patient, asks for a recount, since
/// only a check of the bed shows whether it is empty.
async fn never_arrived(visit: &Visit<'_>) -> Answer {
    let it = Booking::named(visit).await?.it;
    let (name, recorded) = (it.name.clone(), Status::Arrived.into());
    let reason = t!(visit, "web-ward-arrival-recorded-mistake").to_owned();
    let done =
        change!(visit, Bookings.correct_booking(CorrectBookingRequest { name, recorded, reason }))?;
    match is_counted(&beds::standing(visit, &it.service).await?.0, &it) {
        true => frame::see(&with("ward", it.service).to("count")),
        false => frame::see(&with("at", done.revision).to(HOME)),
    }
}

/// Discharges a patient. The bed is first reported as occupied, so that it is never briefly free,
/// and last as dirty, so that resubmitting the form does not vacate a second bed.
async fn discharge(visit: &Visit<'_>) -> Result<v1::ChangeResponse, Failure> {
    let it = Booking::named(visit).await?.it;
    let (ward, count) = beds::standing(visit, &it.service).await?;
    // Do not report for a ward whose reports are stale: that would make it look up to date.
    let counts = it.status() == Status::Arrived && ward.freshness() != v1::Freshness::Silent;
    let after = count.vacated().filter(|_| counts);
    if after.is_some() {
        beds::report(visit, &it.service, Some(count)).await?;
    }
    let mut done =
        change!(visit, Bookings.record_discharge(RecordDischargeRequest { name: it.name }))?;
    if after.is_some() {
        done.revision = beds::report(visit, &it.service, after).await?;
    }
    Ok(done)
}
