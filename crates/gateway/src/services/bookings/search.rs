//! Searches for the need that a request describes.

use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::needs;
use crate::needs::{PendingReferral, Record, Requester, Stated};
use crate::referrals::treatment_plan;
use crate::state::GatewayState;
use api::convert::need;
use api::v1::{self, need::Kind};
use ledger::View;
use ledger::model::TreatmentTier;

pub(super) async fn places(
    gateway: &GatewayState,
    call: &CallContext,
    input: v1::SearchPlacesRequest,
) -> Result<v1::SearchPlacesResponse, ApiError> {
    gateway.admit_search(call, &input).await?;
    let view = gateway.read(call, input.consistency.as_ref()).await?;

    let author = input.author.as_ref();
    let requester = Requester::of(call, author)?;
    let stated = Stated::new(input.need.as_ref(), input.triage, requester, gateway.now(&view));
    let person = call.caller.patient(input.person.clone());
    let record = Record::read(gateway, call, &view, author, &person, &stated)?;
    let needs::Assessment { need, triage, .. } = needs::assess(&view, &stated, &record)?;

    let adult_assumed = need.as_ref().is_some_and(need::lacks_age);
    let own_booking =
        record.pending.as_ref().and_then(|it| view.referral(it.id)?.pending_booking());
    let booked =
        record.pending.filter(|it| need.as_ref().is_some_and(|need| serves(&view, it, need)));
    let input = v1::SearchPlacesRequest { need, triage, ..input };
    let mut response = gateway.search_for_caller(call, &view, input, own_booking).await?;

    // The search omits the booked ward if the patient took its last bed, and would plan without it.
    if let (Some(referral), Some(remedies)) = (booked, &mut response.remedies) {
        remedies.plan = treatment_plan(gateway, &view, referral.id).await;
    }
    Ok(v1::SearchPlacesResponse { adult_assumed, ..response })
}

/// Whether a referral has a bed for this need, which still provides the preferred treatment.
fn serves(view: &View, pending: &PendingReferral, need: &v1::Need) -> bool {
    let area = |need: &v1::Need| match need.kind {
        Some(Kind::Bed(bed)) => Some(bed.area),
        _ => None,
    };
    let has_preferred_bed = view.referral(pending.id).is_some_and(|referral| {
        referral.pending_booking().is_some()
            && referral.treatment().is_some_and(|it| it.tier == TreatmentTier::Primary)
    });

    has_preferred_bed
        && area(&pending.need) == area(need)
        && pending.need.pathway == need.pathway
        && pending.need.onset_time == need.onset_time
        && view.referral_alert(pending.id).is_none()
}
