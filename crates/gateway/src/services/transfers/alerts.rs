//! The page behind an on-call text, and its button.

use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::messaging::acknowledgements;
use crate::messaging::transfer_links::resolve_alert;
use crate::state::GatewayState;
use api::convert::{coordination, request, service};
use api::v1::get_alert_response::State;
use api::{FieldError, Problem, time, v1};
use ledger::model::{BookedBed, Referral, ReferralId, Stage, TransferText};
use ledger::{Command, Outcome, Rejection, View};
use replica::Consistency;

/// An alert as it stands now.
struct Alert<'a> {
    id: ReferralId,
    referral: &'a Referral,
    bed: BookedBed,
    /// The patients whom it covers, and whom nobody has acknowledged.
    awaited: Vec<(ReferralId, &'a Referral, &'a TransferText)>,
}

impl<'a> Alert<'a> {
    fn resolve(gateway: &GatewayState, view: &'a View, token: &str) -> Result<Self, ApiError> {
        let (id, referral, text) = resolve_alert(gateway, view, token)?;
        let bed = text.topic.bed.ok_or(Rejection::UnknownTransferLink)?;
        let awaited = view.unacknowledged_patients(id, text);
        Ok(Self { id, referral, bed, awaited })
    }

    fn state(&self) -> State {
        let is_this_ward = self.referral.acceptance().is_some_and(|it| it.service == self.bed.ward);
        match self.referral.stage {
            _ if !self.awaited.is_empty() => State::Pending,
            Stage::Arrived | Stage::Admitted if is_this_ward => State::Arrived,
            stage if !is_this_ward || !stage.is_on_the_way() => State::NotComing,
            _ if self.referral.awaits_acknowledgement() => State::Replaced,
            _ if self.referral.acknowledgement.is_some() => State::Acknowledged,
            _ => State::NotEmergency,
        }
    }
}

pub(super) async fn get(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetAlertRequest,
) -> Result<v1::GetAlertResponse, ApiError> {
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let alert = Alert::resolve(gateway, &view, &input.token)?;
    let response = v1::GetAlertResponse {
        state: alert.state().into(),
        referral_id: alert.id.0,
        facility: coordination::hospital_contact(&view, alert.bed.ward),
        revision: view.revision().0,
        ..Default::default()
    };
    if matches!(alert.state(), State::NotComing | State::Replaced) {
        return Ok(response);
    }

    let most_urgent = alert.awaited.iter().min_by_key(|(_, it, _)| it.urgency());
    let (id, shown) = most_urgent.map_or((alert.id, alert.referral), |(id, it, _)| (*id, *it));
    let ward = shown.expected_bed().unwrap_or(alert.bed).ward;
    Ok(v1::GetAlertResponse {
        referral_id: id.0,
        referral_ids: alert.awaited.iter().map(|(id, ..)| id.0).collect(),
        urgency: shown.urgency().map_or(0, |triage| triage as i32),
        pathway: shown.need.pathway.map_or(0, |pathway| pathway as i32),
        pathway_assumed: shown.need.has_assumed_pathway(),
        ward_kind: view.service(ward).map(|it| service::kind_message(it.profile.kind)),
        origin: shown.managing_facility().and_then(|id| coordination::facility_contact(&view, id)),
        announced_time: time::timestamp(shown.announced_arrival),
        patient_count: alert.awaited.len() as u32,
        at_door: shown.journey().at_door_since().is_some(),
        from_incident: shown.incident().is_some(),
        ..response
    })
}

pub(super) async fn acknowledge(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::AcknowledgeAlertRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    request::parse_uuid("request_id", &input.request_id)?;
    let seen = request::parse_triage("urgency", input.urgency)?
        .ok_or_else(|| FieldError::new("urgency", Problem::Missing))?;
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let alert = Alert::resolve(gateway, &view, &input.token)?;

    let is_worse = alert.awaited.len() > input.patient_count as usize
        || alert.awaited.iter().any(|(_, it, _)| it.urgency() < Some(seen));
    if is_worse || matches!(alert.state(), State::NotComing | State::Replaced) {
        return Err(Rejection::ReferralMoved { round: alert.referral.round }.into());
    }
    if alert.awaited.is_empty() {
        return Ok(v1::ChangeResponse { revision: view.revision().0, ..Default::default() });
    }

    let commands = alert
        .awaited
        .iter()
        .filter_map(|(id, _, text)| acknowledgements::command(&view, *id, text, Some(seen)))
        .map(|command| Command { not_after: call.not_after, ..command });

    let mut revision = view.revision();
    for applied in gateway.replica.propose(commands.collect(), call.deadline).await? {
        if let Outcome::Rejected(rejection) = applied.outcome {
            return Err(rejection.into());
        }
        revision = applied.revision;
    }
    Ok(v1::ChangeResponse { revision: revision.0, ..Default::default() })
}
