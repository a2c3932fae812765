//! The desk's pages for a hold or booking, and for justifying an emergency.

use crate::components::booking::{self, Booking};
use crate::components::{consent, forms, frame, hours, remote, when};
use crate::request::calls::{facility_of, numbered};
use crate::request::cases::Case;
use crate::request::failure::{Answer, Failure, if_permitted};
use crate::request::fields::{Fields, with};
use crate::request::visit::Visit;
use crate::request::workplace::HOME;
use i18n::t;
use maud::{Markup, html};
use wire::v1::{self, CommitmentStatus as Status, JustificationReason as Reason};

/// Renders the booking in the `id` field. The page updates live when the patient answers on their
/// phone.
pub async fn page(visit: &Visit<'_>) -> Answer {
    let booking = Booking::named(visit).await?;
    let status = booking.it.status();
    let case = Case::all(visit).into_iter().find(|case| case.person() == booking.it.person);
    let referral = wire::names::code(&booking.it.referral);
    let remote = remote::shown(visit, &booking).await?;
    let body = html! {
        (whose(visit, &booking.it.person))
        @if let Some(other) = visit.fields.parsed::<u64>("other") {
            p.alarm {
                a href=(booking::address(other)) {
                    (t!(visit, "web-desk-person-also-number", other))
                }
            }
        }
        div id="booking" data-live {
            @if booking.it.undecided_time.is_some() {
                @let deadline = visit.when(booking.it.undecided_time, booking.zone());
                (forms::alarm(&t!(visit, "web-desk-booking-lost-permission", deadline)))
            }
            (booking.slip(visit))
            (consent::question(visit, &booking))
            @if status == Status::Held { (booking.decide(visit)) } @else { div.actions {
                a.button.main href=(HOME) autofocus { (t!(visit, "web-desk-next-person")) }
                @if status == Status::Booked && booking.it.slot_start_time.is_some() {
                    @let asked = with("service", &booking.it.service).with("move", booking.it.id);
                    a.button href=(asked.to("hours")) { (t!(visit, "web-desk-change-day-time")) }
                }
                @if status == Status::Booked { (booking.print_or_cancel(visit)) }
            } }
        }
        (remote)
        (remote::fall_backs(visit, &booking))
        p.screen { @if !referral.is_empty() {
            a href=(with("id", referral).to("referral")) { (t!(visit, "web-desk-back-referral")) }
        } @else if let Some(case) = case {
            a href=(case.0.only(&["case", "need"]).to("case")) {
                (t!(visit, "web-desk-find-another-place-person"))
            }
        } }
        // Let the clerk scan the next credential right away.
        @if status != Status::Held { div.screen {
            (forms::form(HOME, Fields::default(), super::card_line(visit, None).shown(false)))
        } }
    };
    let stream = with("of", "booking").with("id", booking.it.id).to("live");
    // Every read goes into the patient's access log, so refresh live only while a consent request
    // is pending.
    let stream = booking.question().map(|_| stream);
    Ok(visit.framed(&booking.title(visit), stream.as_deref(), &body))
}

/// Renders the patient's label: the one saved in their case, or else the last digits of their ID.
pub fn whose(visit: &Visit<'_>, person: &[u8]) -> Markup {
    let case = Case::all(visit).into_iter().find(|case| case.person() == person);
    html! { @if !person.is_empty() { p { strong {
        @if let Some(case) = case { (case.0.text("mark")) }
        @else { (t!(visit, "web-desk-person-mark", mark = crate::components::card::mark(person))) }
    } } } }
}

/// Moves the appointment in the `move` field to the chosen slot.
pub async fn move_to(visit: &Visit<'_>) -> Answer {
    let slot = hours::chosen(visit).await?;
    frame::see(&booking::move_to(visit, &slot.name).await?)
}

/// Lists the bookings of the patient at the desk. They can be opened while the patient is present.
pub async fn of_person(visit: &Visit<'_>) -> Answer {
    let case = Case::named(visit).ok_or(Failure::NoPage)?;
    let person = numbered(&case.person());
    let found = ask!(visit, Consents.get_permissions(GetPermissionsRequest { person }));
    let Some(found) = if_permitted(found)? else {
        return super::consents::form(visit, &case, Some(t!(visit, "web-desk-see-bookings-need")));
    };
    let mut all = found.commitments;
    all.sort_by_key(|one| when::moment(one.slot_start_time));
    let rows = Booking::visits(visit, all).await?.into_iter().map(|one| {
        html! { div {
            @let to = format!("for-{}/{}", case.0.text("case"), booking::address(one.it.id));
            @let is_here = facility_of(&one.it.service) == visit.caller.facility;
            @if case.0.has("covered") || is_here || one.it.author == visit.caller.author {
                a href=(to) { (one.title(visit)) }
            } @else { strong { (one.title(visit)) } }
            (one.slip(visit))
        } }
    });
    let mut recorded = found.consents;
    recorded.retain(|one| case.0.has("covered") && consent::is_staff_recorded(one));
    let links = recorded.iter().rev().map(|one| super::consents::link(visit, one.id));
    let body = html! {
        (forms::counted(t!(visit, "web-desk-bookings"), rows))
        @if !recorded.is_empty() {
            (forms::counted(t!(visit, "web-desk-permissions-staff-recorded"), links))
        }
    };
    visit.page(case.0.text("mark"), body)
}

/// Renders a pending justification as a row.
pub fn owed(visit: &Visit<'_>, one: &v1::Justification, zone: &str) -> Markup {
    let to = with("id", one.id).with("booking", one.commitment_id).to("justify");
    html! {
        a href=(to) {
            (t!(visit, "web-desk-number-justify", id = one.commitment_id,
                deadline = visit.when(one.due_time, zone)))
        }
        @if one.overdue { span.late { (t!(visit, "web-desk-overdue")) } }
    }
}

/// Renders the choice of justification reasons.
pub async fn ask_why(visit: &Visit<'_>) -> Answer {
    let reasons = [
        (Reason::LifeInDanger, t!("web-desk-life-danger")),
        (Reason::UnableToConsent, t!("web-desk-person-could-not-answer")),
        (Reason::NoneNearer, t!("web-desk-no-place-nearer")),
        (Reason::OwnInstitutionFull, t!("web-desk-own-institution-full")),
        (Reason::DeclaredInError, t!("web-desk-declared-emergency-error")),
    ];
    let reasons = reasons.map(|(reason, text)| (reason.into(), visit.say(text).to_owned()));
    let body = forms::one_of("justify", visit.fields.only(&["id"]), "reason", reasons);
    visit.page(&t!(visit, "web-desk-number-why-no", id = visit.needs::<u64>("booking")?), body)
}

/// Records the justification.
pub async fn justify(visit: &Visit<'_>) -> Answer {
    let (id, reason) = (visit.needs("id")?, visit.needs("reason")?);
    change!(visit, Policies.justify(JustifyRequest { id, reason }))?;
    frame::see(HOME)
}
