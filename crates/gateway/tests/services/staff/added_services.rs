//! Tests how a facility's staff add services to their own facility, and edit it.

use super::staff;
use crate::callers::{AuthenticatedNode, HOSPITAL};
use crate::world::{hospital, reason, request_id};
use api::v1;
use api::v1::capacity_service_client::CapacityServiceClient;
use api::v1::catalogue_service_client::CatalogueServiceClient;
use ledger::model::{Registered, Role, ServiceStatus};

#[tokio::test]
async fn ward_added_by_staff_stays_open_after_an_import() {
    let node = AuthenticatedNode::new().await;
    let request = |code: &str, beds| v1::AddFacilityServiceRequest {
        parent: format!("facilities/{HOSPITAL}"),
        service: Some(v1::ServiceRecord {
            code: code.into(),
            beds: Some(beds),
            ..hospital(HOSPITAL, 1).services.remove(0)
        }),
        request_id: request_id(),
        ..Default::default()
    };
    let client = |role, clues| CatalogueServiceClient::new(staff(&node, role, 1, clues));
    for (role, clues, code, beds, expected) in [
        (Role::Facility, "OCIMB000020", "annex", 6, "NOT_YOUR_FACILITY"),
        (Role::Desk, HOSPITAL, "annex", 6, "OTHER_ROLE"),
        (Role::Facility, HOSPITAL, "ward", 6, "SERVICE_EXISTS"),
        (Role::Facility, HOSPITAL, "annex", 0, "OUT_OF_BOUNDS"),
    ] {
        let rejected = client(role, clues).add_facility_service(request(code, beds)).await;
        assert_eq!(reason(&rejected.expect_err(expected)), expected);
    }
    let mut own = client(Role::Facility, HOSPITAL);
    let annex = request("annex", 60);
    own.add_facility_service(annex.clone()).await.expect("add a ward");
    own.add_facility_service(annex).await.expect("a retry gets the same response");
    let by_operator = client(Role::Operator, "").add_facility_service(request("new", 2)).await;
    by_operator.expect("add a ward as an operator");

    node.world.hospital(HOSPITAL, 4).await;
    let view = node.world.nodes[0].replica.view();
    for (code, registered) in
        [("annex", Registered::Proposed(60)), ("new", Registered::Confirmed(2))]
    {
        let id = api::names::service(&view, "", &format!("facilities/{HOSPITAL}/services/{code}"));
        let service = view.service(id.expect("the service exists")).expect("its record exists");
        let beds = service.ward.as_ref().map(|ward| ward.registered);
        assert_eq!((service.status, beds), (ServiceStatus::Open, Some(registered)));
    }
}

#[tokio::test]
async fn only_its_own_staff_change_a_facility() {
    let node = AuthenticatedNode::new().await;
    let name = format!("facilities/{HOSPITAL}");
    let ward = format!("{name}/services/ward");
    let edit = |telephone: &str| v1::EditFacilityRequest {
        name: name.clone(),
        telephone: Some(telephone.into()),
        request_id: request_id(),
        ..Default::default()
    };

    for (role, clues, expected) in [
        (Role::Facility, "OCIMB000020", Some("NOT_YOUR_FACILITY")),
        (Role::Desk, HOSPITAL, Some("OTHER_ROLE")),
        (Role::Facility, HOSPITAL, None),
    ] {
        let mut client = CatalogueServiceClient::new(staff(&node, role, 1, clues));
        let beds = v1::SetBedsRequest {
            name: ward.clone(),
            beds: 900,
            request_id: request_id(),
            ..Default::default()
        };
        let close = v1::CloseFacilityServiceRequest {
            name: ward.clone(),
            request_id: request_id(),
            ..Default::default()
        };
        let reopen = v1::ReopenFacilityServiceRequest {
            name: ward.clone(),
            request_id: request_id(),
            ..Default::default()
        };
        for result in [
            client.edit_facility(edit("951 000 0103")).await,
            client.set_beds(beds).await,
            client.close_facility_service(close).await,
            client.reopen_facility_service(reopen).await,
        ] {
            assert_eq!(result.err().map(|status| reason(&status)).as_deref(), expected);
        }
    }

    let mut own = CatalogueServiceClient::new(staff(&node, Role::Facility, 1, HOSPITAL));
    let error = own.edit_facility(edit("000 0103 ext. 123")).await.expect_err("no area code");
    assert!(error.message().contains("telephone"), "{error}");
    let read = own.get_facility(v1::GetFacilityRequest { name, consistency: None }).await;
    let facility = read.expect("read the facility").into_inner().facility.expect("it exists");
    assert_eq!(facility.telephone, "951 000 0103");
    assert_eq!(facility.edited_fields, ["telephone"]);

    let request = v1::ListCapacitiesRequest {
        parent: "facilities/-".into(),
        only_requested: true,
        ..Default::default()
    };
    let mut operator = CapacityServiceClient::new(staff(&node, Role::Operator, 1, ""));
    let page = operator.list_capacities(request).await.expect("list the requests").into_inner();
    let found: Vec<_> = page.capacities.iter().map(|it| (&it.name, it.requested_beds)).collect();
    assert_eq!(found, [(&ward, Some(900))]);
}
