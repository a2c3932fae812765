//! Entries made without internet stay within their facility, and name a patient only while the
//! facility may see them.

use super::reception::publish;
use super::{ANA_CURP_PREFIX, PATIENT_HOSPITAL, Scenario, outcome};
use crate::callers::{Connection, HOSPITAL};
use crate::people::consent::from_now;
use crate::people::registry::{by_curp, curp};
use crate::world::{book, request_id};
use api::v1::booking_service_client::BookingServiceClient as Bookings;
use api::v1::capacity_service_client::CapacityServiceClient as Capacities;
use api::v1::offline_service_client::OfflineServiceClient as Offline;
use api::v1::people_service_client::PeopleServiceClient as People;
use api::v1::{self, OfflineEntryKind as Kind, OfflineProblem as Problem};
use ledger::model::Role;

const DEVICE: u64 = 7;

fn enabling(clues: &str) -> v1::PutOfflineDeviceRequest {
    v1::PutOfflineDeviceRequest {
        parent: format!("facilities/{clues}"),
        device: DEVICE,
        display_name: "Ventanilla".into(),
        request_id: request_id(),
        ..Default::default()
    }
}

fn entry(clues: &str, entry: u64, kind: Kind) -> v1::SendOfflineEntryRequest {
    v1::SendOfflineEntryRequest {
        parent: format!("facilities/{clues}"),
        device: DEVICE,
        entry,
        kind: kind.into(),
        time: Some(from_now(-10)),
        last_contact_time: Some(from_now(-20)),
        ..Default::default()
    }
}

fn walk_in(number: u64, name: &str, birth_date: &str) -> v1::SendOfflineEntryRequest {
    let full_name = name.into();
    let birth_date = birth_date.into();
    v1::SendOfflineEntryRequest {
        service: format!("facilities/{HOSPITAL}/services/room"),
        details: Some(v1::PersonDetails { full_name, birth_date, ..Default::default() }),
        ..entry(HOSPITAL, number, Kind::WalkIn)
    }
}

async fn send(caller: &Connection, entry: &v1::SendOfflineEntryRequest) -> Problem {
    let request = v1::SendOfflineEntryRequest { request_id: request_id(), ..entry.clone() };
    let response = Offline::new(caller.clone()).send_offline_entry(request).await;
    response.expect("send the entry").into_inner().problem()
}

fn worklist(clues: &str) -> v1::GetOfflineConflictsRequest {
    v1::GetOfflineConflictsRequest { parent: format!("facilities/{clues}") }
}

async fn conflicts(caller: &Connection, clues: &str) -> Vec<v1::OfflineConflict> {
    let response = Offline::new(caller.clone()).get_offline_conflicts(worklist(clues)).await;
    response.expect("list the conflicts").into_inner().conflicts
}

#[tokio::test]
async fn conflict_names_its_patient_to_their_facility_until_erasure() {
    let scenario = Scenario::with_name().await;
    let reception = scenario.staff(30, Role::Facility, PATIENT_HOSPITAL);
    let outsider = scenario.staff(31, Role::Facility, HOSPITAL);
    let slots = publish(&reception, PATIENT_HOSPITAL).await;
    let request = v1::BookRequest { person: scenario.patient_id(), ..book(&slots[0].name) };
    let mut bookings = Bookings::new(reception.clone());
    let booking = bookings.book(request).await.expect("book").into_inner().grants.remove(0).name;
    let name = booking.clone();
    let cancel = v1::CancelBookingRequest { name, request_id: request_id(), ..Default::default() };
    bookings.cancel_booking(cancel).await.expect("cancel");
    for (caller, clues) in [(&reception, PATIENT_HOSPITAL), (&outsider, HOSPITAL)] {
        Offline::new(caller.clone()).put_offline_device(enabling(clues)).await.expect("enable");
    }

    let own = entry(PATIENT_HOSPITAL, 1, Kind::Arrival);
    let own = v1::SendOfflineEntryRequest { booking: booking.clone(), ..own };
    assert_eq!(send(&reception, &own).await, Problem::Cancelled);
    let listed = conflicts(&reception, PATIENT_HOSPITAL).await;
    assert_eq!(listed[0].patient.as_ref().expect("the patient").person, scenario.patient_id());

    let foreign = v1::SendOfflineEntryRequest { booking, ..entry(HOSPITAL, 2, Kind::Arrival) };
    assert_eq!(send(&outsider, &foreign).await, Problem::Rejected);
    assert_eq!(conflicts(&outsider, HOSPITAL).await[0].patient, None);
    let mut client = Offline::new(outsider);
    let outcomes = [
        outcome(client.get_offline_conflicts(worklist(PATIENT_HOSPITAL)).await),
        outcome(client.put_offline_device(enabling(PATIENT_HOSPITAL)).await),
        outcome(client.send_offline_entry(own).await),
    ];
    assert_eq!(outcomes, ["NOT_YOUR_FACILITY"; 3]);

    let person = by_curp(&curp(ANA_CURP_PREFIX));
    let erase = v1::ErasePersonRequest { person, request_id: request_id(), ..Default::default() };

    People::new(scenario.own.clone()).erase_person(erase).await.expect("erase");
    assert_eq!(conflicts(&reception, PATIENT_HOSPITAL).await[0].patient, None);
}

/// Publishes a slot, and enables the device.
async fn open_reception(reception: &Connection) {
    // A walk-in needs a slot on the entry's own day, at any hour at which the test runs.
    let shape = v1::AgendaShape {
        start_time: Some(from_now(5)),
        step_seconds: 600,
        length_seconds: 600,
        columns: 1,
        row_seconds: 86_400,
        rows: 1,
        capacity: 1,
    };
    let request = v1::PublishAgendaRequest {
        service: format!("facilities/{HOSPITAL}/services/room"),
        shape: Some(shape),
        request_id: request_id(),
        ..Default::default()
    };
    Capacities::new(reception.clone()).publish_agenda(request).await.expect("publish a slot");
    Offline::new(reception.clone()).put_offline_device(enabling(HOSPITAL)).await.expect("enable");
}

#[tokio::test]
async fn walk_in_is_registered_and_booked_once() {
    let scenario = Scenario::with_name().await;
    let reception = scenario.staff(30, Role::Facility, HOSPITAL);
    let colleague = scenario.staff(31, Role::Facility, HOSPITAL);
    open_reception(&reception).await;

    let first = walk_in(1, "Olga Prueba Salas", "1990-05-06");
    for caller in [&reception, &colleague] {
        assert_eq!(send(caller, &first).await, Problem::Unspecified);
    }
    for (entry, expected) in [
        (walk_in(2, "olga prueba salas", "1990-05-06"), Problem::OtherVisit),
        (walk_in(3, "Olga Prueba", "1990-05-06"), Problem::PatientUnclear),
        (walk_in(4, "Noé Modelo", "1990-13-45"), Problem::PatientUnclear),
    ] {
        assert_eq!(send(&reception, &entry).await, expected, "{}", entry.entry);
    }

    assert_eq!(active_bookings(&reception).await.len(), 1);
    let mut typed: Vec<_> =
        conflicts(&colleague, HOSPITAL).await.into_iter().map(|it| it.typed_details).collect();
    typed.sort();
    assert_eq!(typed, ["", "Noé Modelo, 1990-13-45", "Olga Prueba, 1990-05-06"]);
}

async fn active_bookings(reception: &Connection) -> Vec<v1::Commitment> {
    let parent = format!("facilities/{HOSPITAL}");
    let request = v1::ListBookingsRequest { parent, ..Default::default() };
    let listed = Bookings::new(reception.clone()).list_bookings(request).await;
    listed.expect("list").into_inner().commitments
}

#[tokio::test]
async fn walk_in_who_was_seen_meanwhile_is_not_booked_again() {
    let scenario = Scenario::with_name().await;
    let reception = scenario.staff(30, Role::Facility, HOSPITAL);
    open_reception(&reception).await;
    let [first, second] = [1, 2].map(|number| walk_in(number, "Olga Prueba Salas", "1990-05-06"));
    assert_eq!(send(&reception, &first).await, Problem::Unspecified);

    let name = active_bookings(&reception).await.remove(0).name;
    let seen = v1::RecordFulfilmentRequest { name, request_id: request_id(), ..Default::default() };
    Bookings::new(reception.clone()).record_fulfilment(seen).await.expect("finish the visit");

    assert_eq!(send(&reception, &second).await, Problem::OtherVisit);
    assert_eq!(active_bookings(&reception).await, []);
}

#[tokio::test]
async fn walk_in_that_two_counters_send_at_once_is_booked_at_most_once() {
    let scenario = Scenario::with_name().await;
    let reception = scenario.staff(30, Role::Facility, HOSPITAL);
    let colleague = scenario.staff(31, Role::Facility, HOSPITAL);
    open_reception(&reception).await;

    // The counters spell the name differently, so they register two IDs.
    let first = walk_in(1, "Olga Prueba Salas", "1990-05-06");
    let second = walk_in(2, "Olga Prueba", "1990-05-06");
    let problems: [_; 2] = tokio::join!(send(&reception, &first), send(&colleague, &second)).into();

    assert!(problems.contains(&Problem::PatientUnclear), "{problems:?}");
    assert!(active_bookings(&reception).await.len() <= 1);
}
