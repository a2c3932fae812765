//! Authorization as callers see it: identity headers, and what is journalled.

use crate::auditing::signing_settings;
use crate::world::{World, book, reason, request_id, ward};
use api::v1;
use api::v1::audit_service_client::AuditServiceClient;
use api::v1::event::Happening;
use gateway::Settings;
use std::time::Duration;
use tonic::Request;
use tonic::metadata::MetadataValue;
use uuid::Uuid;

const HOSPITAL: &str = "OCIMB000010";
const OPERATOR: v1::Author = v1::Author { principal: 1, role: v1::Role::Operator as i32 };
const DESK: v1::Author = v1::Author { principal: 5, role: v1::Role::Desk as i32 };
const CITIZEN: v1::Author = v1::Author { principal: 9, role: v1::Role::Citizen as i32 };

/// Wraps a message in a request with these identity headers.
pub fn with_headers<T>(headers: &[(&'static str, &str)], message: T) -> Request<T> {
    let mut request = Request::new(message);
    for (key, value) in headers {
        let value = MetadataValue::try_from(*value).expect("a valid header value");
        request.metadata_mut().insert(*key, value);
    }
    request
}

/// Wraps a message in a request from an auditor.
pub fn by_auditor<T>(message: T) -> Request<T> {
    with_headers(&[("x-cupo-author", "auditor:1")], message)
}

/// Starts a node with a hospital and one registered person.
async fn set_up() -> (World, Uuid) {
    let keys = crate::people::registry::keys(1);
    let settings = Settings { identity_keys: keys.identity_keys, ..signing_settings() };
    let world = World::with_settings(1, settings).await;
    world.hospital(HOSPITAL, 4).await;
    world.report(HOSPITAL, 1, 4).await;
    let curp = crate::people::registry::curp("XEXA400413MOCXXXA");
    let person = crate::people::registry::register(&curp);
    let person = world.people().await.register_person(person).await.expect("register the person");
    let number = Uuid::from_slice(&person.into_inner().number).expect("16 bytes");
    (world, number)
}

/// Waits for a disclosure to this role in a person's access log, and returns it.
pub async fn wait_for_disclosure(world: &World, person: Uuid, role: v1::Role) -> v1::Event {
    let mut auditor = AuditServiceClient::new(world.channel(0).await);
    for _ in 0..100 {
        let request = v1::WhoSawRequest {
            person: person.as_bytes().to_vec().into(),
            author: Some(CITIZEN),
            ..Default::default()
        };
        let events = auditor.who_saw(request).await.map(|response| response.into_inner().events);
        let is_disclosure = |event: &v1::Event| match &event.happening {
            Some(Happening::Person(change)) => {
                change.kind() == v1::person_change::Kind::Disclosed
                    && event.author.is_some_and(|author| author.role() == role)
            }
            _ => false,
        };
        if let Some(found) = events.ok().and_then(|events| events.into_iter().find(is_disclosure)) {
            return found;
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    panic!("the read did not appear in the access log")
}

#[tokio::test]
async fn patient_sees_reads_and_cancels_a_desks_booking() {
    let (world, ana) = set_up().await;
    let number = ana.to_string();
    let person = ana.as_bytes().to_vec().into();
    let request = v1::BookRequest { person, author: Some(DESK), ..book(&ward(HOSPITAL)) };
    let mut bookings = world.booking().await;
    let booked = bookings.book(request).await.expect("book a bed").into_inner();
    let name = booked.grants[0].name.clone();

    let here = [("x-cupo-author", "desk:7"), ("x-cupo-facility", HOSPITAL)];
    let get = v1::GetBookingRequest { name: name.clone(), ..Default::default() };
    bookings.get_booking(with_headers(&here, get)).await.expect("get the booking");
    let disclosure = wait_for_disclosure(&world, ana, v1::Role::Desk).await;
    assert_eq!(disclosure.author_facility, format!("facilities/{HOSPITAL}"));
    assert_eq!(disclosure.author.map(|author| author.principal), Some(7));

    let cancel = || v1::CancelBookingRequest {
        name: name.clone(),
        author: Some(CITIZEN),
        request_id: request_id(),
        ..Default::default()
    };
    let error = bookings
        .cancel_booking(cancel())
        .await
        .expect_err("the call does not identify the patient");
    assert_eq!(reason(&error), "NOT_YOURS");
    assert!(!error.message().contains("--"), "only the CLI names its flags: {error}");
    let other = Uuid::from_u128(ana.as_u128() ^ 1).to_string();
    let error = bookings.cancel_booking(with_headers(&[("x-cupo-person", &other)], cancel())).await;
    assert_eq!(reason(&error.expect_err("the booking is another person's")), "OTHER_PERSON");
    let invalid =
        bookings.cancel_booking(with_headers(&[("x-cupo-person", "Ana")], cancel())).await;
    assert_eq!(reason(&invalid.expect_err("the header is not a person id")), "INVALID_ARGUMENT");
    bookings
        .cancel_booking(with_headers(&[("x-cupo-person", &number)], cancel()))
        .await
        .expect("hers");
}

#[tokio::test]
async fn export_needs_an_auditor_and_is_journalled() {
    let (world, _) = set_up().await;
    let mut auditor = AuditServiceClient::new(world.channel(0).await);
    let export = || v1::ExportRequest { jurisdiction: "MX".into(), ..Default::default() };
    let mut first_chunk = None;
    for _ in 0..100 {
        // Retry, because the export fails until the history index has caught up.
        match auditor.export(with_headers(&[("x-cupo-author", "auditor:3")], export())).await {
            Ok(response) => {
                first_chunk = response.into_inner().message().await.expect("the export starts");
                break;
            }
            Err(_) => tokio::time::sleep(Duration::from_millis(100)).await,
        }
    }
    assert!(first_chunk.is_some(), "an auditor may export");
    for headers in [&[][..], &[("x-cupo-author", "desk:7")]] {
        let error = auditor
            .export(with_headers(headers, export()))
            .await
            .expect_err("the role may not export");
        assert_eq!(reason(&error), "ROLE_MISSING");
    }
    let tail = v1::TailEventsRequest { asked_by: Some(OPERATOR), ..Default::default() };
    let mut events =
        auditor.tail_events(tail).await.expect("an operator may read events").into_inner();
    let mut exported = 0;
    while let Some(message) = events.message().await.expect("the stream has no error") {
        exported += message
            .events
            .iter()
            .filter(|event| match &event.happening {
                Some(Happening::Cluster(change)) => {
                    change.kind() == v1::cluster_change::Kind::JournalExported
                        && change.jurisdiction == "MX"
                }
                _ => false,
            })
            .count();
    }
    assert_eq!(exported, 1);
    let remove = v1::RemoveRequest { id: 1 };
    let error =
        world.cluster().await.remove(with_headers(&[("x-cupo-author", "desk:7")], remove)).await;
    assert_eq!(reason(&error.expect_err("only operators may remove nodes")), "ROLE_MISSING");
}
