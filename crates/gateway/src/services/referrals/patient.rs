//! Completes a need with what is known of its patient.

use super::{ReferralHandler, list, state_response};
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::services::details;
use crate::state::GatewayState;
use api::convert::{need, request};
use api::limits::ADULT_YEARS;
use api::v1::{self, ErrorReason, Sex};
use ledger::View;
use ledger::model::{NeedKind, ReferralId, TreatmentTier};
use replica::Consistency;

impl ReferralHandler {
    /// Creates a referral for a bed that suits what is known of the patient.
    pub(super) async fn create_for_patient(
        &self,
        call: &CallContext,
        input: &v1::CreateReferralRequest,
    ) -> Result<v1::ReferralChangeResponse, ApiError> {
        let Some(stated) = input.need.as_ref().filter(|it| need::lacks_age_or_sex(it)) else {
            return state_response(&self.create(call, input).await?);
        };

        let assessed_age = input.findings.as_ref().and_then(|it| Some(it.age_months? / 12));
        let summary = input.summary.as_ref();
        let assessed_age = assessed_age.or_else(|| summary?.age_years);
        let lacks_age = need::lacks_age(stated) && assessed_age.is_none();
        let (stored_age, sex) = self.stored_age_and_sex(call, input, lacks_age).await?;
        let stated_sex = summary.map(v1::CaseSummary::sex).filter(|it| *it != Sex::Unspecified);
        let sex = stated_sex.unwrap_or(sex);
        let mut result =
            self.create(call, &completed(input, assessed_age.or(stored_age), sex)).await;

        // The details, or the caller's access to them, may have changed since the first attempt.
        // The ledger returns that attempt's outcome only for an identical operation.
        for sex in [Sex::Unspecified, Sex::Female, Sex::Male] {
            for age in [None, Some(0)] {
                if result.as_ref().is_err_and(|it| it.reason() == ErrorReason::RequestReused) {
                    result = self.create(call, &completed(input, age, sex)).await;
                }
            }
        }

        let adult_assumed = lacks_age && stored_age.is_none();
        Ok(v1::ReferralChangeResponse { adult_assumed, ..state_response(&result?)? })
    }

    async fn stored_age_and_sex(
        &self,
        call: &CallContext,
        input: &v1::CreateReferralRequest,
        lacks_age: bool,
    ) -> Result<(Option<u32>, Sex), ApiError> {
        const UNKNOWN: (Option<u32>, Sex) = (None, Sex::Unspecified);
        if input.person.is_empty() {
            return Ok(UNKNOWN);
        }

        // The details may have just been stored through another node. Only the age is worth a round
        // trip: an unknown sex never selects a wrong ward.
        let view = if lacks_age {
            self.0.replica.read(Consistency::Linearizable, call.deadline).await?
        } else {
            self.0.replica.view()
        };
        let author = input.author.as_ref();
        let triage = request::parse_triage("triage", input.triage)?;
        let person = &input.person;
        let stored = details::stored_age_and_sex(&self.0, call, &view, author, person, triage);
        Ok(stored.unwrap_or(UNKNOWN))
    }
}

/// Fills the gaps in a request's need. An adult's age is left out, because a need without an age
/// already selects adult beds.
fn completed(
    input: &v1::CreateReferralRequest,
    age_years: Option<u32>,
    sex: Sex,
) -> v1::CreateReferralRequest {
    let mut input = input.clone();
    if let Some(stated) = &mut input.need {
        need::complete(stated, age_years.filter(|years| *years < ADULT_YEARS), sex);
    }
    input
}

/// Gives a search the pathway and onset of the patient's booked referral for that kind of bed, as a
/// repeated request would keep them. Returns the referral if its bed still provides the preferred
/// treatment: the search omits that ward if the patient took its last bed.
pub(in crate::services) fn continue_pathway(
    gateway: &GatewayState,
    call: &CallContext,
    view: &View,
    input: &mut v1::SearchPlacesRequest,
) -> Option<ReferralId> {
    let stated = input.need.as_mut()?;
    let Some(v1::need::Kind::Bed(bed)) = stated.kind else { return None };
    let person = request::parse_person_id("person", &input.person).ok()??;

    // Staff may search for any patient, but may read only their own referrals.
    let reader = || call.with_caller(call.caller.restricted());
    let (id, referral) = view.referrals_of(person).find(|(_, it)| {
        matches!(it.need.kind, NeedKind::Bed { area, .. } if area as i32 == bed.area)
            && it.pending_booking().is_some()
            && view.pathway_rule(&it.need).is_some()
            && list::is_visible(gateway, &reader(), view, it)
    })?;

    let booked = need::message(&referral.need);
    if ![0, booked.pathway].contains(&stated.pathway) {
        return None;
    }
    stated.pathway = booked.pathway;
    stated.onset_time = stated.onset_time.or(booked.onset_time);

    let is_primary = referral.treatment().is_some_and(|it| it.tier == TreatmentTier::Primary);
    let is_current = stated.onset_time == booked.onset_time && view.referral_alert(id).is_none();
    (is_primary && is_current).then_some(id)
}
