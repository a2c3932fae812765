//! Searches again for the wards to which a regulator could redirect a patient.

use crate::access::Resource;
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::referrals::referral_not_found;
use crate::state::GatewayState;
use api::convert::{coordination, pathway, service, ward_table};
use api::{names, v1};
use ledger::model::{OfferAnswer, Referral};
use ledger::{Rejection, View};
use replica::Consistency;
use router::Candidate;

pub(super) async fn search(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::SearchDestinationsRequest,
) -> Result<v1::SearchDestinationsResponse, ApiError> {
    let id = names::referral("name", &input.name)?;
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    gateway.check_read(call, &view, &Resource::Regulation(id))?;
    let referral = view.referral(id).ok_or_else(|| referral_not_found(&view, id, &input.name))?;
    if !referral.awaits_bed() || referral.urgency().is_none() {
        return Err(Rejection::WrongStage { stage: referral.stage }.into());
    }

    let index = gateway.service_index.get(&view).await;
    let options = router::find_redirect_options(&index, &view, referral, gateway.now(&view));
    Ok(v1::SearchDestinationsResponse {
        destinations: options.iter().map(|option| message(&view, referral, option)).collect(),
        revision: view.revision().0,
    })
}

fn message(view: &View, referral: &Referral, option: &Candidate) -> v1::Destination {
    let Candidate { service: ward, assessment, .. } = *option;
    let has_refused = referral
        .offers
        .iter()
        .any(|offer| offer.service == ward && matches!(offer.answer, OfferAnswer::Refused(_)));

    v1::Destination {
        ward: names::service_name(view, ward),
        kind: view.service(ward).map(|it| service::kind_message(it.profile.kind)),
        facility: coordination::facility_contact(view, option.facility),
        travel_seconds: option.cost_inputs.travel_seconds,
        free_beds: option.free_places,
        over_capacity: assessment.is_over_capacity,
        treatment: assessment.treatment.map(pathway::treatment_message),
        fit: ward_table::fit_message(assessment.fit()).into(),
        declined: has_refused
            || referral.skipped_services.contains(&ward)
            || referral.was_unable(ward),
        saturated: assessment.caveats.saturated,
        capability_unknown: assessment.caveats.capability_unknown,
        outdated: option.is_report_stale || view.offline_since(option.facility).is_some(),
    }
}
