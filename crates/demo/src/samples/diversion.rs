//! A hospital whose scanner is broken.

use super::{facility_name, request_id};
use crate::people::OPERATOR;
use api::v1;
use api::v1::catalogue_service_client::CatalogueServiceClient;
use client::{ClientError, Session, call};
use ledger::model::Capability;
use synthetic::Establishment;

/// Suspends a hospital's CT for eight hours.
pub(super) async fn suspend_scanner(
    session: &Session,
    hospital: &Establishment,
) -> Result<(), ClientError> {
    let request = v1::SuspendIntakeRequest {
        name: facility_name(hospital),
        capability: Capability::CT.to_string(),
        reason: v1::SuspensionReason::Equipment.into(),
        duration: Some(prost_types::Duration { seconds: 8 * 3_600, nanos: 0 }),
        author: Some(OPERATOR),
        request_id: request_id(),
        ..Default::default()
    };
    session.send(call!(CatalogueServiceClient::suspend_intake, request)).await?;
    Ok(())
}
