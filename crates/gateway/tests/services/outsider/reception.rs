//! Reception's options and lists work only at its own facility.

use super::details::{put_details, read_case_patient};
use super::{PATIENT_HOSPITAL, Scenario, outcome};
use crate::callers::{Connection, HOSPITAL};
use crate::people::consent::{from_now, policy};
use crate::schedules::eventually;
use crate::tokens::token_claims;
use crate::world::{book, clock, hospital, leg, request_id};
use api::v1;
use api::v1::booking_service_client::BookingServiceClient as Bookings;
use api::v1::capacity_service_client::CapacityServiceClient as Capacities;
use auth::TokenClaims;
use ledger::limits::CORRECTION_WINDOW_SECONDS;
use ledger::model::{Clues, Role};
use std::time::Duration;

/// Another hospital of the patient's institution.
const SISTER: &str = "OCIMS000020";
const WALK_IN: v1::VisitOptions =
    v1::VisitOptions { silent: true, walk_in: true, reject_second_visit: true };

/// Publishes two slots that start in one and two hours, and returns them.
pub(super) async fn publish(reception: &Connection, clues: &str) -> Vec<v1::Slot> {
    let service = format!("facilities/{clues}/services/room");
    let shape = v1::AgendaShape {
        start_time: Some(from_now(3_600)),
        step_seconds: 3_600,
        length_seconds: 3_600,
        columns: 2,
        row_seconds: 86_400,
        rows: 1,
        capacity: 1,
    };
    let request = v1::PublishAgendaRequest {
        service: service.clone(),
        shape: Some(shape),
        request_id: request_id(),
        ..Default::default()
    };
    let mut client = Capacities::new(reception.clone());
    client.publish_agenda(request).await.expect("publish the slots");

    let request = v1::ListSlotsRequest { parent: service, ..Default::default() };
    client.list_slots(request).await.expect("list the slots").into_inner().slots
}

fn walk_in(scenario: &Scenario, slot: &v1::Slot) -> v1::BookRequest {
    v1::BookRequest { person: scenario.patient_id(), visit: Some(WALK_IN), ..book(&slot.name) }
}

#[tokio::test]
async fn only_the_facility_adds_and_overbooks_a_walk_in() {
    let scenario = Scenario::new().await;
    let reception = scenario.staff(30, Role::Facility, PATIENT_HOSPITAL);
    let slots = publish(&reception, PATIENT_HOSPITAL).await;
    let mut bookings = Bookings::new(reception);
    for slot in &slots {
        let request = v1::BookRequest { another: true, ..book(&slot.name) };
        bookings.book(request).await.expect("fill the day");
    }

    let refused = Bookings::new(scenario.outsider()).book(walk_in(&scenario, &slots[0])).await;
    assert_eq!(outcome(refused), "NOT_YOUR_FACILITY");
    let request = walk_in(&scenario, &slots[0]);
    let booked = bookings.book(request.clone()).await.expect("add the walk-in").into_inner();
    assert_eq!(bookings.book(request).await.expect("retry").into_inner().grants, booked.grants);
    assert_eq!(outcome(bookings.book(walk_in(&scenario, &slots[1])).await), "SECOND_VISIT");

    let transfer = || v1::TransferBookingRequest {
        name: booked.grants[0].name.clone(),
        candidates: leg(&slots[1].name).candidates,
        overbook: true,
        keep_arrival: true,
        request_id: request_id(),
        ..Default::default()
    };
    assert!(Bookings::new(scenario.own.clone()).transfer_booking(transfer()).await.is_err());
    bookings.transfer_booking(transfer()).await.expect("move the walk-in");

    let request = v1::ListBookingsRequest {
        parent: format!("facilities/{PATIENT_HOSPITAL}"),
        earliest_time: slots[1].start_time,
        ..Default::default()
    };
    let listed = bookings.list_bookings(request).await.expect("list").into_inner().commitments;
    let [_, moved] = &listed[..] else { panic!("{listed:?}") };
    assert!(moved.walk_in && moved.silent && moved.arrive_time.is_some(), "{moved:?}");
    assert_eq!(moved.overcapacity_reason, "sobrecupo de recepción");
}

#[tokio::test]
async fn walk_in_of_another_institution_needs_consent() {
    let scenario = Scenario::new().await;
    let reception = scenario.staff(30, Role::Facility, HOSPITAL);
    let slots = publish(&reception, HOSPITAL).await;
    let mut bookings = Bookings::new(reception);

    assert_eq!(outcome(bookings.book(walk_in(&scenario, &slots[0])).await), "NEEDS_PERMISSION");
    scenario.record_statement().await;
    assert_eq!(outcome(bookings.book(walk_in(&scenario, &slots[0])).await), "");
}

#[tokio::test]
async fn evicted_visit_gives_its_name_only_to_its_facility() {
    clock::start_at(clock::current().now());
    let scenario = Scenario::new().await;
    scenario.put_policy_from(Some(1), v1::Policy { details_days: 90, ..policy() }).await;
    let reception = scenario.staff(30, Role::Facility, PATIENT_HOSPITAL);
    let details = v1::PersonDetails { full_name: "Ana Ejemplo".into(), ..Default::default() };
    assert_eq!(put_details(&reception, details).await, "");
    let slots = publish(&reception, PATIENT_HOSPITAL).await;

    let mut bookings = Bookings::new(reception);
    let booked = bookings.book(walk_in(&scenario, &slots[0])).await.expect("add the walk-in");
    let name = booked.into_inner().grants.remove(0).name;
    let fulfil = || v1::RecordFulfilmentRequest {
        name: name.clone(),
        request_id: request_id(),
        ..Default::default()
    };
    bookings.record_fulfilment(fulfil()).await.expect("end the visit");

    let sister = v1::FacilityRecord { institution_code: "IMS".into(), ..hospital(SISTER, 1) };
    scenario.node.world.import(vec![sister]).await;
    let staff_at = |clues| {
        scenario.node.connect_with_claims(&TokenClaims {
            facility: Clues::parse(clues).ok(),
            lifetime: Duration::from_secs(2 * CORRECTION_WINDOW_SECONDS),
            ..token_claims(31, Role::Facility)
        })
    };
    let reception = staff_at(PATIENT_HOSPITAL);

    clock::advance(CORRECTION_WINDOW_SECONDS + 60);
    eventually(async || {
        let repeated = Bookings::new(reception.clone()).record_fulfilment(fulfil()).await;
        (outcome(repeated) == "FORGOTTEN").then_some(())
    })
    .await;

    let shown = eventually(async || read_case_patient(&reception, &name).await.0).await;
    assert_eq!(shown, "Ana Ejemplo");
    assert_eq!(read_case_patient(&staff_at(SISTER), &name).await, (None, None));
}
