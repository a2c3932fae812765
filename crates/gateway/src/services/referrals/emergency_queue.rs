//! Reads a hospital's emergency queue.

use crate::access::Resource;
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::v1::ErrorReason;
use api::{names, v1};

pub(super) async fn get(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetEmergencyQueueRequest,
) -> Result<v1::GetEmergencyQueueResponse, ApiError> {
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    let id = names::facility(&view, "parent", &input.parent)?;
    gateway.check_access(call, &view, &Resource::Facility(id))?;
    let facility = view.facility(id).ok_or(ErrorReason::UnknownFacility)?;
    let now = gateway.now(&view);
    let queue = view.emergency_queue(facility, now);
    let last_hour = queue.arrived.iter().filter(|time| now.seconds_since(**time) < 3_600);
    Ok(v1::GetEmergencyQueueResponse {
        emergencies_per_hour: queue.rate.into(),
        stated: facility.emergency_rate.is_some(),
        affects_ranking: view.queue_rule().is_some(),
        rule_unapproved: view.queue_rule().is_some_and(|rule| !rule.is_approved()),
        incoming: queue.expected.len() as u32,
        arrived_last_hour: last_hour.count() as u32,
        wait_seconds: (queue.rate > 0).then(|| queue.wait_seconds(now)),
        revision: view.revision().0,
    })
}
