//! Tests incidents: previews, retries, validation, and who sees and changes them.

use super::staff;
use crate::callers::{AuthenticatedNode, HOSPITAL};
use crate::world::{reason, request_id};
use api::v1;
use api::v1::incident_service_client::IncidentServiceClient;
use ledger::model::Role;

const NEIGHBOUR: &str = "OCIMB000020";

fn crash(green: u32, red: u32) -> v1::CreateIncidentRequest {
    let bed = v1::BedNeed { area: v1::BedArea::General.into(), ..Default::default() };
    let need = v1::Need { kind: Some(v1::need::Kind::Bed(bed)), ..Default::default() };
    let group = |count, triage: v1::Triage| v1::PatientGroup {
        count,
        triage: triage.into(),
        need: Some(need.clone()),
        ..Default::default()
    };
    v1::CreateIncidentRequest {
        title: "Choque".into(),
        site: Some(v1::Position { latitude: 17.06, longitude: -96.72 }),
        justification: v1::JustificationReason::LifeInDanger.into(),
        groups: vec![group(green, v1::Triage::Green), group(red, v1::Triage::Red)],
        request_id: request_id(),
        ..Default::default()
    }
}

fn destinations(response: &v1::IncidentResponse) -> Vec<&str> {
    response.patients.iter().map(|patient| patient.facility.as_str()).collect()
}

#[tokio::test]
async fn booking_matches_the_preview_and_happens_once() {
    let node = AuthenticatedNode::new().await;
    let mut desk = IncidentServiceClient::new(staff(&node, Role::Desk, 1, HOSPITAL));
    let request = crash(7, 2);
    let preview = v1::CreateIncidentRequest { preview: true, ..request.clone() };
    let preview = desk.create_incident(preview).await.expect("preview").into_inner();
    let listed = desk.list_incidents(v1::ListIncidentsRequest::default()).await.expect("list");
    assert!(listed.into_inner().incidents.is_empty());

    let booked = desk.create_incident(request.clone()).await.expect("open").into_inner();
    assert_eq!(destinations(&booked), destinations(&preview));
    assert_eq!(booked.patients[0].wristband, "0-001");
    assert_eq!(booked.patients[0].triage(), v1::Triage::Red);
    assert_eq!(destinations(&booked).iter().position(|it| it.is_empty()), Some(8));
    let retried = desk.create_incident(request).await.expect("retry").into_inner();
    assert_eq!(retried.patients, booked.patients);
}

#[tokio::test]
async fn receiving_hospital_sees_its_patients_and_cannot_coordinate() {
    let node = AuthenticatedNode::new().await;
    let client = |role, id, clues| IncidentServiceClient::new(staff(&node, role, id, clues));
    client(Role::Desk, 1, HOSPITAL).create_incident(crash(6, 2)).await.expect("open");
    let name = "incidents/0";
    let mut ward = client(Role::Facility, 2, NEIGHBOUR);
    let get = v1::GetIncidentRequest { name: name.into(), ..Default::default() };
    let board = ward.get_incident(get).await.expect("read").into_inner();
    assert_eq!(destinations(&board), vec![format!("facilities/{NEIGHBOUR}"); 4]);

    let add = v1::AddIncidentPatientsRequest {
        name: name.into(),
        groups: crash(1, 0).groups,
        preview: true,
        request_id: request_id(),
        ..Default::default()
    };
    assert_eq!(reason(&ward.add_incident_patients(add).await.expect_err("add")), "NOT_YOURS");
    let cancel = v1::CancelIncidentRequest {
        name: name.into(),
        request_id: request_id(),
        ..Default::default()
    };
    let error = ward.cancel_incident(cancel.clone()).await.expect_err("cancel");
    assert_eq!(reason(&error), "NOT_YOURS");
    let cancelled = client(Role::Desk, 3, HOSPITAL).cancel_incident(cancel).await.expect("cancel");
    assert_eq!(cancelled.into_inner().incident.expect("the incident").pending_count, 0);
}

#[tokio::test]
async fn labour_and_newborns_go_first_within_their_level() {
    use v1::BedArea::{General, Labour, Newborn};
    let node = AuthenticatedNode::new().await;
    let mut desk = IncidentServiceClient::new(staff(&node, Role::Desk, 1, HOSPITAL));
    let mut request = crash(1, 1);
    for area in [Labour, Newborn] {
        let bed = v1::BedNeed { area: area.into(), ..Default::default() };
        let need = Some(v1::Need { kind: Some(v1::need::Kind::Bed(bed)), ..Default::default() });
        request.groups.push(v1::PatientGroup {
            count: 1,
            triage: v1::Triage::Green.into(),
            need,
            ..Default::default()
        });
    }
    let opened = desk.create_incident(request).await.expect("open").into_inner();
    let areas = opened.patients.into_iter().filter_map(|patient| {
        let v1::need::Kind::Bed(bed) = patient.need?.kind? else { return None };
        Some(bed.area())
    });
    assert_eq!(areas.collect::<Vec<_>>(), [General, Labour, Newborn, General]);
}

#[tokio::test]
async fn operator_evacuates_from_the_ward_counts() {
    let node = AuthenticatedNode::new().await;
    let client = |role, clues| IncidentServiceClient::new(staff(&node, role, 1, clues));
    let request = v1::CreateIncidentRequest {
        site: None,
        evacuated_facility: format!("facilities/{HOSPITAL}"),
        groups: Vec::new(),
        ..crash(0, 0)
    };
    // This reports one occupied bed.
    node.world.report(HOSPITAL, 2, 0).await;
    let foreign = client(Role::Facility, NEIGHBOUR).create_incident(request.clone()).await;
    assert_eq!(reason(&foreign.expect_err("another hospital")), "NOT_YOUR_FACILITY");
    let mut operator = client(Role::Operator, "");
    let opened = operator.create_incident(request.clone()).await.expect("evacuate").into_inner();
    assert_eq!(destinations(&opened), [format!("facilities/{NEIGHBOUR}")]);

    node.world.report(HOSPITAL, 3, 4).await;
    let retried = operator.create_incident(request).await.expect("retry").into_inner();
    assert_eq!(retried.patients, opened.patients);
}

#[tokio::test]
async fn invalid_request_names_its_field() {
    let node = AuthenticatedNode::new().await;
    let mut desk = IncidentServiceClient::new(staff(&node, Role::Desk, 1, HOSPITAL));
    let mut undefined = crash(1, 1);
    undefined.groups[1].need.as_mut().expect("the need").set_pathway(v1::Pathway::Trauma);
    for (field, request) in [
        ("pathway", undefined),
        ("groups", crash(0, 0)),
        ("groups", crash(999, 1)),
        ("groups", crash(u32::MAX, 2)),
        ("site", v1::CreateIncidentRequest { site: None, ..crash(1, 1) }),
        ("title", v1::CreateIncidentRequest { title: " ".into(), ..crash(1, 1) }),
        ("justification", v1::CreateIncidentRequest { justification: 0, ..crash(1, 1) }),
    ] {
        let status = desk.create_incident(request).await.expect_err(field);
        assert!(status.message().contains(field), "{status}");
    }
}
