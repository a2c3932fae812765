//! The summary of a referral request that repeats an emergency.

use super::summary::decrypt_summary;
use crate::admission::CallContext;
use crate::state::GatewayState;
use api::convert::request;
use api::v1;
use ledger::View;
use ledger::model::{Case, Referral};

/// Returns a request's summary, with its gaps filled from the sender's pending emergency. The
/// request updates or replaces that referral, so a shorter summary would erase what the ward knows.
pub(crate) fn completed_summary(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::CreateReferralRequest,
) -> Option<v1::CaseSummary> {
    let mut summary = input.summary.clone()?;
    if let Some(earlier) = pending_summary(gateway, call, input) {
        summary.age_years = summary.age_years.or(earlier.age_years);
        if summary.sex == 0 {
            summary.sex = earlier.sex;
        }
        if summary.reason.trim().is_empty() {
            summary.reason = earlier.reason;
        }
    }
    Some(summary)
}

fn pending_summary(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::CreateReferralRequest,
) -> Option<v1::CaseSummary> {
    let view = gateway.replica.view();
    let triage = request::parse_triage("triage", input.triage).ok()??;
    let is_bed = matches!(input.need.as_ref()?.kind, Some(v1::need::Kind::Bed(_)));
    if !is_bed || !view.is_emergency(triage) {
        return None;
    }

    let author = call.caller.resolve_author(input.author.as_ref()).ok()??;
    let person = request::parse_person_id("person", &input.person).ok()??;
    let (person, _) = view.person(person).ok()?;
    let is_own = |referral: &Referral| {
        referral.author == author
            || referral.origin.is_some_and(|origin| call.caller.works_at(&view, origin))
    };
    let (referral, _) = view.referrals_of(person).find(|(_, it)| {
        it.awaits_bed()
            && it.incident().is_none()
            && it.urgency().is_some_and(|urgency| view.is_emergency(urgency))
            && is_own(it)
    })?;

    stored_summary(gateway, &view, Case::OfReferral { referral })
}

/// Returns a case's summary for the cluster's own use. It checks no access.
pub(crate) fn stored_summary(
    gateway: &GatewayState,
    view: &View,
    case: Case,
) -> Option<v1::CaseSummary> {
    let keys = gateway.details_keys().ok()?;
    decrypt_summary(&keys, view, view.case_summary(case)?)
}
