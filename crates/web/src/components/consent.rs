//! Asks a patient for consent to be served by another institution, in their own account or at a
//! desk.

use crate::components::booking::{self, BookingView};
use crate::components::{datetime, events, layout, places};
use crate::request::calls::FacilityDirectory;
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::with;
use crate::request::portal::Portal;
use crate::ui::{Button, NextStep, Tag};
use api::convert::consent_term;
use api::time::timestamp;
use api::v1::{self, Channel};
use i18n::t;
use ledger::model::Moment;
use maud::{Html, html};
use output::tables::NO_FACILITY;
use serde::Deserialize;
use std::collections::BTreeSet;

/// Returns how the patient gives a consent statement: through their own account in the citizen
/// portal, or else at the counter with the signed-in staff member as witness.
pub fn consent_statement(context: &RequestContext<'_>) -> Option<v1::Utterance> {
    let clerk = if context.portal == Some(Portal::Citizen) { None } else { context.caller.author };
    let channel = if clerk.is_some() { Channel::Counter } else { Channel::App };
    Some(v1::Utterance { channel: channel.into(), witness: clerk.map(|clerk| clerk.principal) })
}

/// Returns the one-time code that the patient read out, without spaces.
pub fn one_time_code(context: &RequestContext<'_>) -> String {
    context.fields.text("otp").split_whitespace().collect()
}

/// Whether staff recorded the consent, rather than the person in their own account.
pub fn is_staff_recorded(consent: &v1::Consent) -> bool {
    match consent.evidence() {
        v1::Evidence::Unspecified => {
            consent.given.is_some_and(|statement| statement.witness.is_some())
        }
        evidence => evidence != v1::Evidence::Account,
    }
}

/// Whether the consent's only evidence is the statement of a single staff member, with no
/// countersignature.
pub fn has_single_witness(consent: &v1::Consent) -> bool {
    consent.evidence() == v1::Evidence::StaffStatement && consent.countersigned_by.is_none()
}

/// Whether the consent has neither expired nor been withdrawn.
pub fn is_in_force(context: &RequestContext<'_>, consent: &v1::Consent) -> bool {
    let until = consent.scope.as_ref().and_then(|scope| scope.until_time);
    consent.revoke_time.is_none() && until.is_some_and(|end| context.now < datetime::moment(end))
}

/// Whether the consent is in force and has not been used up.
pub fn is_usable(context: &RequestContext<'_>, consent: &v1::Consent) -> bool {
    is_in_force(context, consent) && !consent.used
}

/// Renders the institutions, purposes and end date of a consent or a judicial order.
pub fn render_scope(context: &RequestContext<'_>, scope: Option<&v1::Scope>) -> Html {
    let Some(scope) = scope else { return html! {} };
    html! {
        h2 { (grantees(context, scope)) }
        @if let Some(terms) = terms(context, scope) { p { (terms) } }
    }
}

/// Names the institutions that a scope covers.
pub fn grantees(context: &RequestContext<'_>, scope: &v1::Scope) -> String {
    match scope.institution_codes.as_slice() {
        [] => t!(context, "web-consent-all-institutions").to_owned(),
        codes => places::institution_labels(codes),
    }
}

/// Describes a scope's purposes and end date.
pub fn terms(context: &RequestContext<'_>, scope: &v1::Scope) -> Option<String> {
    // The end time is exclusive, so step back one microsecond: a consent that ends at midnight is
    // shown as valid through the day before.
    let last = datetime::moment(scope.until_time?).micros().saturating_sub(1);
    let until = context.format_date(timestamp(Moment::from_micros(last))?, NO_FACILITY);
    let purposes = events::format_purposes(context, &scope.purposes);

    Some(t!(context, "web-consent-purposes-until", purposes, until))
}

/// Renders a consent's scope, evidence and status. `directory` must contain the facility that
/// recorded the consent.
pub fn summary(
    context: &RequestContext<'_>,
    consent: &v1::Consent,
    directory: &FacilityDirectory,
) -> Html {
    let day = |time| context.format_date(time, NO_FACILITY);
    let granted = consent.grant_time.filter(|_| is_staff_recorded(consent)).map(day);
    let display_name = &directory.get(&consent.recorded_at).display_name;

    html! {
        (render_scope(context, consent.scope.as_ref()))
        @if let Some(granted) = granted { small {
            @if display_name.is_empty() { (t!(context, "web-consent-staff-recorded", granted)) }
            @else { (t!(context, "web-consent-staff-recorded-2", display_name, granted)) }
            " "
            @if consent.evidence() == v1::Evidence::Credential {
                (t!(context, "web-consent-credential-presented"))
            }
            @if consent.evidence() == v1::Evidence::OneTimeCode {
                (t!(context, "web-desk-consent-code-given"))
            }
            @if consent.countersigned_by.is_some() {
                (t!(context, "web-consent-second-staff-member"))
            }
            @if has_single_witness(consent) { (t!(context, "web-consent-covers-booking-only")) }
        } }
        @if let Some(day) = consent.dispute_time.map(day) {
            p { (Tag::warning(t!(context, "web-consent-disputed-day", day))) }
        } @else if let Some(day) = consent.revoke_time.map(day) {
            p { (Tag::plain(t!(context, "web-consent-withdrawn-day", day))) }
        } @else if !is_usable(context, consent) {
            p { (Tag::plain(t!(context, "web-consent-no-longer-valid"))) }
        }
    }
}

/// Returns when the consent that a hold requests would end.
pub fn requested_expiry(context: &RequestContext<'_>, hold: &BookingView) -> Moment {
    let ends = hold
        .commitment
        .slot_end_time
        .or(hold.commitment.grant_time)
        .map_or(context.now, datetime::moment);
    let acting_for = context.acting_for.as_ref();
    let last = acting_for.and_then(|entry| api::time::parse_day("", &entry.until_date).ok());
    consent_term::within_representation(consent_term::after_visit(ends), last)
}

/// Renders a hold's consent request, if it has one. Focus is on the question, not on a button, so
/// that a stray key press cannot give consent.
pub fn request_card(context: &RequestContext<'_>, hold: &BookingView) -> Html {
    let Some(number) = hold.pending_consent_request() else { return html! {} };
    let until = requested_expiry(context, hold);
    let day = context.format_day(datetime::zone(&hold.commitment.time_zone).to_local(until).date);
    let all: BTreeSet<_> = hold
        .holds_awaiting_consent()
        .map(|entry| places::institution_label(&entry.facility.institution))
        .collect();
    let institutions = Vec::from_iter(all).join(", ");
    let fields = with("id", hold.commitment.id).with("question", number);

    let is_own = context.portal == Some(Portal::Citizen);
    let (title, no) = if is_own {
        (t!("web-consent-consent-needed"), t!("web-consent-i-not-consent"))
    } else {
        (t!("web-consent-ask-patient"), t!("web-consent-patient-declines"))
    };
    let yes = match (is_own, hold.offers_hold_changes(context)) {
        (true, _) => t!(context, "web-consent-yes-i-consent"),
        (false, true) => t!(context, "web-consent-patient-consents"),
        (false, false) => t!(context, "web-consent-record-only"),
    };

    let detail = html! { div.stack.tight {
        p { (t!(context, "web-consent-place-belongs", institutions, day)) }
        div.chips {
            (Button::submit(yes).main()
                .post("answer", fields.clone().with("until", until.seconds())))
            (Button::submit(context.translate(no)).post("answer", fields))
        }
        small { (t!(context, "web-consent-without-consent-place")) }
        @if !is_own { small { (t!(context, "web-consent-witness-consent-covers")) } }
    } };
    let question = NextStep { turn: "", title: context.translate(title), detail, action: html! {} };
    html! { div tabindex="-1" autofocus { (question) } }
}

#[derive(Deserialize)]
struct Answer {
    question: u64,
    /// When the consent ends, in seconds; absent if the patient declines.
    until: Option<u64>,
}

/// Records the patient's answer to a consent request. If the patient consents, also confirms the
/// hold, provided that the signed-in user created it, or is a clerk who may change it.
pub async fn answer(context: &RequestContext<'_>) -> PageResult {
    let Answer { question, until } = context.form()?;
    // Send the end that the page showed, not a term, so that the patient gets exactly the date that
    // they agreed to.
    let until_time = until.map(Moment::from_seconds).and_then(timestamp);
    let granted = until_time.is_some();
    // Take the patient from the hold, because the clerk who witnesses the answer may not be the one
    // who created the hold.
    context.mark_present(&BookingView::from_id_field(context).await?.commitment.person);
    rpc_write!(
        context,
        Consents.answer_consent_request(AnswerConsentRequestRequest {
            id: question,
            given: consent_statement(context),
            granted,
            until_time,
            one_time_code: one_time_code(context),
        })
    )?;
    let view = BookingView::from_id_field(context).await?;
    let confirms = match context.portal {
        Some(Portal::Desk) => view.offers_hold_changes(context),
        _ => view.commitment.author == context.caller.author,
    };
    let hold = view.commitment;
    let is_held = hold.status() == v1::CommitmentStatus::Held;
    if granted && confirms && is_held && hold.referral.is_empty() {
        let v1::Commitment { name, fencing, .. } = hold;
        let request_id = context.request_id(1)?;
        rpc!(context, Bookings.confirm_hold(ConfirmHoldRequest { name, fencing, request_id }))?;
    }
    layout::redirect(&booking::url(hold.id))
}
