//! Tests who may suspend a facility's intake, and how requests are validated.

use super::staff;
use crate::callers::{AuthenticatedNode, HOSPITAL};
use crate::world::{reason, request_id};
use api::v1;
use api::v1::catalogue_service_client::CatalogueServiceClient;
use ledger::model::Role;

#[tokio::test]
async fn only_own_staff_and_operators_suspend_intake() {
    let node = AuthenticatedNode::new().await;
    let name = format!("facilities/{HOSPITAL}");
    let request = |capability: &str, seconds| v1::SuspendIntakeRequest {
        name: name.clone(),
        capability: capability.into(),
        reason: v1::SuspensionReason::Saturation.into(),
        duration: Some(prost_types::Duration { seconds, nanos: 0 }),
        request_id: request_id(),
        ..Default::default()
    };
    let client = |role, clues| CatalogueServiceClient::new(staff(&node, role, 1, clues));
    for (role, clues, expected) in
        [(Role::Facility, "OCIMB000020", "NOT_YOUR_FACILITY"), (Role::Desk, HOSPITAL, "OTHER_ROLE")]
    {
        let rejected = client(role, clues).suspend_intake(request("", 600)).await;
        assert_eq!(reason(&rejected.expect_err(expected)), expected);
    }
    let mut own = client(Role::Facility, HOSPITAL);
    for (capability, seconds, field) in
        [("ecmo", 600, "capability"), ("ct", 0, "duration"), ("ct", 43_201, "duration")]
    {
        let status = own.suspend_intake(request(capability, seconds)).await.expect_err(field);
        assert!(status.message().contains(field), "{status}");
    }
    own.suspend_intake(request("ct", 600)).await.expect("suspend a capability");
    client(Role::Operator, "").suspend_intake(request("", 600)).await.expect("suspend all intake");

    let get = v1::GetFacilityRequest { name: name.clone(), consistency: None };
    let facility = own.get_facility(get).await.expect("read").into_inner().facility.expect("found");
    let suspended: Vec<_> = facility.suspensions.iter().map(|it| it.capability.as_str()).collect();
    assert_eq!(suspended, ["ct", ""]);
}
