//! Asks a patient for consent to be served by another institution, in their own account or at a
//! desk.

use crate::components::booking::{self, Booking};
use crate::components::when::{self, DAY_SECONDS};
use crate::components::{events, forms, frame, places};
use crate::request::calls::Directory;
use crate::request::failure::Answer;
use crate::request::fields::with;
use crate::request::visit::Visit;
use crate::request::workplace::Workplace;
use i18n::t;
use ledger::model::Moment;
use maud::{Markup, html};
use output::tables::NO_PLACE;
use std::collections::BTreeSet;
use wire::time::timestamp;
use wire::v1::{self, Channel};

/// The number of days past its visit that a requested consent covers, since a visit may be moved or
/// a stay extended.
const AFTER_DAYS: u64 = 30;

/// Returns how the patient's statement is given: in their own account, or at the counter with the
/// user as witness.
pub fn given(visit: &Visit<'_>) -> Option<v1::Utterance> {
    let clerk = visit.caller.author.filter(|_| visit.workplace != Some(Workplace::Citizen));
    let channel = if clerk.is_some() { Channel::Counter } else { Channel::App };
    Some(v1::Utterance { channel: channel.into(), witness: clerk.map(|clerk| clerk.principal) })
}

/// Whether staff recorded the consent, rather than the person in their own account.
pub fn is_staff_recorded(consent: &v1::Consent) -> bool {
    match consent.evidence() {
        v1::Evidence::Unspecified => consent.given.is_some_and(|given| given.witness.is_some()),
        evidence => evidence != v1::Evidence::Account,
    }
}

/// Whether one staff member's statement is its only evidence.
pub fn is_lone_statement(consent: &v1::Consent) -> bool {
    consent.evidence() == v1::Evidence::StaffStatement && consent.countersigned_by.is_none()
}

/// Whether it has neither expired nor been withdrawn.
pub fn is_in_force(visit: &Visit<'_>, consent: &v1::Consent) -> bool {
    let until = when::moment(consent.scope.as_ref().and_then(|scope| scope.until_time));
    consent.revoke_time.is_none() && visit.now < until
}

/// The institutions, purposes and end of a consent or an order.
pub fn scope(visit: &Visit<'_>, scope: Option<&v1::Scope>) -> Markup {
    let scope = scope.cloned().unwrap_or_default();
    // The end is exclusive: a scope that ends at midnight lasts through the day before.
    let last = Moment::from_micros(when::moment(scope.until_time).micros().saturating_sub(1));
    let until = visit.day_of(timestamp(last), NO_PLACE);
    html! {
        h2 {
            (places::institutions(&scope.institution_codes))
            @if scope.institution_codes.is_empty() { (t!(visit, "web-consent-all-institutions")) }
        }
        p {
            (t!(visit, "web-consent-purposes-until",
                purposes = events::purposes(visit, &scope.purposes), until))
        }
    }
}

/// A consent's scope, evidence and status. `directory` has the facility that recorded it.
pub fn summary(visit: &Visit<'_>, consent: &v1::Consent, directory: &Directory) -> Markup {
    let day = |time| visit.day_of(time, NO_PLACE);
    let (granted, facility) = (day(consent.grant_time), directory.of(&consent.recorded_at));
    html! {
        (scope(visit, consent.scope.as_ref()))
        @if is_staff_recorded(consent) { p {
            @if facility.name.is_empty() { (t!(visit, "web-consent-staff-recorded", granted)) }
            @else {
                (t!(visit, "web-consent-staff-recorded-2", display_name = facility.display_name,
                    granted))
            }
            " "
            @if consent.evidence() == v1::Evidence::Credential {
                (t!(visit, "web-consent-credential-presented"))
            }
            @if consent.countersigned_by.is_some() {
                (t!(visit, "web-consent-second-staff-member"))
            }
            @if is_lone_statement(consent) { (t!(visit, "web-consent-covers-booking-only")) }
        } }
        @if consent.dispute_time.is_some() {
            p {
                strong { (t!(visit, "web-consent-disputed-day", day = day(consent.dispute_time))) }
            }
        } @else if consent.revoke_time.is_some() {
            p { (t!(visit, "web-consent-withdrawn-day", day = day(consent.revoke_time))) }
        } @else if consent.used || !is_in_force(visit, consent) {
            p { (t!(visit, "web-consent-ended")) }
        }
    }
}

/// Renders a hold's consent request, if it has one. Focus is on the question, not on a button, so
/// that a stray key press cannot give consent.
pub fn question(visit: &Visit<'_>, hold: &Booking) -> Markup {
    let Some(number) = hold.question() else { return html! {} };
    let ends = when::moment(hold.it.slot_end_time.or(hold.it.grant_time));
    let last = visit.acting.as_ref().and_then(|one| wire::time::day("", &one.until_date).ok());
    let last = last.map_or(Moment::MAX, |day| day.begins());
    let until = ends.plus_seconds(AFTER_DAYS * DAY_SECONDS).min(last);
    let day = visit.day_of(timestamp(until), &hold.it.time_zone);
    let all: BTreeSet<_> =
        hold.asked().map(|one| places::institution(&one.at.institution)).collect();
    let institutions = Vec::from_iter(all).join(", ");
    let asked = with("id", hold.it.id).with("question", number);
    let is_own = visit.workplace == Some(Workplace::Citizen);
    let [title, yes, no] = match is_own {
        true => [
            t!("web-consent-permission-needed"),
            t!("web-consent-yes-i-permit"),
            t!("web-consent-i-not-permit"),
        ],
        false => {
            [t!("web-consent-ask-person"), t!("web-consent-say-yes"), t!("web-consent-say-no")]
        }
    };
    html! {
        div.card tabindex="-1" autofocus {
            h2 { (visit.say(title)) }
            p { (t!(visit, "web-consent-place-belongs", institutions, day)) }
            div.actions {
                @let permitted = asked.clone().with("until", until.seconds());
                (forms::main_button("answer", permitted, visit.say(yes)))
                (forms::button("answer", asked, visit.say(no)))
            }
            p.hint { (t!(visit, "web-consent-without-permission-place")) }
            @if !is_own { p.hint { (t!(visit, "web-consent-witness-permission-covers")) } }
        }
    }
}

/// Records the patient's answer. On consent, also confirms the hold if the user created it.
pub async fn answer(visit: &Visit<'_>) -> Answer {
    let until_time = visit.fields.parsed("until").map(Moment::from_seconds).and_then(timestamp);
    let granted = until_time.is_some();
    // The witness may not be the clerk who created the hold.
    let person = uuid::Uuid::from_slice(&Booking::named(visit).await?.it.person);
    visit.present.get_or_init(|| person.unwrap_or_default());
    change!(
        visit,
        Consents.answer_consent_request(AnswerConsentRequestRequest {
            id: visit.needs("question")?,
            given: given(visit),
            granted,
            until_time,
        })
    )?;
    let hold = Booking::named(visit).await?.it;
    let is_theirs = hold.author == visit.caller.author && hold.referral.is_empty();
    if granted && is_theirs && hold.status() == v1::CommitmentStatus::Held {
        let (name, fencing, request_id) = (hold.name, hold.fencing, visit.request_id(1)?);
        ask!(visit, Bookings.confirm_hold(ConfirmHoldRequest { name, fencing, request_id }))?;
    }
    frame::see(&booking::address(hold.id))
}
