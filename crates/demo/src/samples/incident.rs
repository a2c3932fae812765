//! A road crash with twelve casualties.

use super::request_id;
use crate::people::OPERATOR;
use api::convert::place::position_message;
use api::v1::incident_service_client::IncidentServiceClient;
use api::v1::{self, Triage};
use client::{ClientError, Session, call};
use synthetic::Establishment;

/// Opens an incident about five kilometres north of a hospital.
pub(super) async fn open_road_crash(
    session: &Session,
    hospital: &Establishment,
) -> Result<(), ClientError> {
    let mut site = position_message(hospital.record.profile.position);
    site.latitude += 0.05;
    let group = |count, triage: Triage| v1::PatientGroup {
        count,
        triage: triage.into(),
        ..Default::default()
    };
    let request = v1::CreateIncidentRequest {
        title: "Choque múltiple en la autopista".into(),
        site: Some(site),
        justification: v1::JustificationReason::LifeInDanger.into(),
        groups: vec![group(2, Triage::Red), group(4, Triage::Yellow), group(6, Triage::Green)],
        author: Some(OPERATOR),
        request_id: request_id(),
        ..Default::default()
    };
    session.send(call!(IncidentServiceClient::create_incident, request)).await?;
    Ok(())
}
