//! Reads incidents. Coordinators and their state's regulators see every patient. A hospital sees
//! those who are sent to it, and another state's regulators those who are their cases.

use crate::access::{CareParties, Resource};
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::limits::PAGE_SIZE_MAX;
use crate::pagination;
use crate::pagination::encode_page_token;
use crate::referrals::{alternative_row, is_visible};
use crate::state::GatewayState;
use api::convert::incident;
use api::{names, v1};
use ledger::model::{Incident, IncidentId, Purpose, Referral, ReferralId};
use ledger::{Rejection, View};
use std::ops::RangeBounds;

/// Returns an incident and the referrals that the caller may see, if there are any.
fn visible_part<'a>(
    gateway: &GatewayState,
    call: &CallContext,
    view: &'a View,
    record: &Incident,
) -> Option<(v1::Incident, Vec<(ReferralId, &'a Referral)>)> {
    let coordinators = Resource::CareParties(CareParties::for_incident(record));
    let sees_all = gateway.check_access(call, view, &coordinators).is_ok();
    let mut referrals: Vec<_> = view.incident_referrals(record.id).collect();
    let is_case = |id| gateway.check_access(call, view, &Resource::Regulation(id)).is_ok();
    referrals.retain(|(id, referral)| {
        sees_all || is_visible(gateway, call, view, referral) || is_case(*id)
    });
    if referrals.is_empty() {
        return None;
    }
    Some((incident::message(view, record, &referrals, sees_all, gateway.now(view)), referrals))
}

/// Returns an incident with its visible patients among the `selected` referrals.
pub(super) fn response(
    gateway: &GatewayState,
    call: &CallContext,
    view: &View,
    id: IncidentId,
    selected: impl RangeBounds<ReferralId>,
) -> Result<v1::IncidentResponse, ApiError> {
    let record = view.incident(id).ok_or(Rejection::UnknownIncident)?;
    let (message, referrals) =
        visible_part(gateway, call, view, record).ok_or(Rejection::NotYours)?;
    let referrals = referrals.into_iter().filter(|(id, _)| selected.contains(id));
    Ok(v1::IncidentResponse {
        incident: Some(message),
        patients: referrals.map(|(id, it)| incident::patient_message(view, id, it)).collect(),
        revision: view.revision().0,
        ..Default::default()
    })
}

pub(super) async fn get(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetIncidentRequest,
) -> Result<v1::IncidentResponse, ApiError> {
    let id = names::numbered("name", &input.name)?;
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    if input.referral.is_empty() {
        return response(gateway, call, &view, id, ..);
    }
    let referral = names::referral("referral", &input.referral)?;
    let mut board = response(gateway, call, &view, id, referral..=referral)?;
    let record = match view.referral(referral) {
        Some(record) if !board.patients.is_empty() => record,
        _ => return Err(Rejection::UnknownReferral.into()),
    };
    if record.awaits_bed() && !view.is_wristband_patient(record) {
        // The alternatives depend on a known person's coverage.
        gateway.record_disclosure_async(call, record.person, None, Purpose::Booking);
    }
    let index = gateway.service_index.get(&view).await;
    let now = gateway.now(&view);
    let rows = router::find_other_destinations(&index, &view, record, now);
    board.alternatives = rows.iter().map(|row| alternative_row(&view, record, row, now)).collect();
    Ok(board)
}

pub(super) async fn list(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ListIncidentsRequest,
) -> Result<v1::ListIncidentsResponse, ApiError> {
    let size = pagination::page_size(input.page_size, PAGE_SIZE_MAX)?;
    let filter = pagination::filter_fingerprint(&v1::ListIncidentsRequest::default());
    let (view, from) = gateway
        .page_view_and_start::<[u64; 4]>(call, &input.page_token, filter, input.consistency)
        .await?;
    let key = |record: &Incident| [u64::MAX - record.id.0, 0, 0, 0];
    let mut visible = view
        .incidents()
        .skip_while(|record| key(record) < from)
        .filter_map(|record| Some((key(record), visible_part(gateway, call, &view, record)?.0)));
    let incidents = visible.by_ref().take(size).map(|(_, message)| message).collect();
    let next_page_token = encode_page_token(&view, visible.next().map(|(key, _)| key), filter);
    Ok(v1::ListIncidentsResponse { incidents, next_page_token, revision: view.revision().0 })
}
