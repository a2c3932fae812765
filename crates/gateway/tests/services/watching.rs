//! Watches: initial state, changes and resumption.

use crate::world::{World, book, reason, ward};
use api::v1;
use api::v1::watch_capacity_response::Message as Capacity;
use api::v1::watch_response::Message as Anything;

const HOSPITAL: &str = "OCIMB000010";
const OTHER_HOSPITAL: &str = "OCIMB000022";

async fn set_up() -> World {
    let world = World::new(1).await;
    for clues in [HOSPITAL, OTHER_HOSPITAL] {
        world.hospital(clues, 4).await;
        world.report(clues, 1, 4).await;
    }
    world
}

fn event_kinds(events: &v1::Events) -> Vec<String> {
    let kind = |event: &v1::Event| match event.happening.as_ref().expect("the event has a kind") {
        v1::event::Happening::Catalogue(change) => change.kind().as_str_name(),
        v1::event::Happening::Capacity(change) => change.kind().as_str_name(),
        v1::event::Happening::Agenda(change) => change.kind().as_str_name(),
        v1::event::Happening::Commitment(change) => change.kind().as_str_name(),
        v1::event::Happening::Person(change) => change.kind().as_str_name(),
        v1::event::Happening::Care(change) => change.kind().as_str_name(),
        v1::event::Happening::Referral(change) => change.kind().as_str_name(),
        v1::event::Happening::Cluster(change) => change.kind().as_str_name(),
    };
    events.events.iter().map(|event| kind(event).to_owned()).collect()
}

#[tokio::test]
async fn capacity_watch_starts_with_the_current_state() {
    let world = set_up().await;
    let mut capacity = world.capacity().await;
    let request = v1::WatchCapacityRequest {
        facility: format!("facilities/{OTHER_HOSPITAL}"),
        ..Default::default()
    };
    let mut incoming = capacity.watch_capacity(request).await.expect("open the watch").into_inner();
    let mut next = async || {
        incoming
            .message()
            .await
            .expect("the stream has no error")
            .expect("the stream is still open")
            .message
            .expect("said")
    };
    let Capacity::Current(current) = next().await else { panic!("expected the current state") };
    assert!(current.complete);
    assert_eq!(current.capacities.len(), 1);
    let mut desk = world.booking().await;
    desk.book(book(&ward(HOSPITAL))).await.expect("book a bed");
    let person = v1::BookRequest { person: vec![7; 16].into(), ..book(&ward(OTHER_HOSPITAL)) };
    desk.book(person).await.expect("book a bed");
    let Capacity::Events(events) = next().await else { panic!("expected events") };
    assert_eq!(event_kinds(&events), ["KIND_GRANTED"], "only the requested facility's events");
    let Some(v1::event::Happening::Commitment(change)) = &events.events[0].happening else {
        panic!("expected a commitment event")
    };
    assert!(change.person.is_empty(), "the patient is not disclosed");
}

#[tokio::test]
async fn watch_resumes_without_gaps_and_rejects_future_revisions() {
    let world = set_up().await;
    let mut cluster = world.cluster().await;
    let mut desk = world.booking().await;
    let first = desk.book(book(&ward(HOSPITAL))).await.expect("book a bed").into_inner();
    let second = desk.book(book(&ward(HOSPITAL))).await.expect("book a bed").into_inner();
    let after =
        |revision| v1::WatchRequest { resume_after_revision: Some(revision), ..Default::default() };
    let mut incoming =
        cluster.watch(after(first.revision - 1)).await.expect("open the watch").into_inner();
    let mut revisions = Vec::new();
    while revisions.last() != Some(&second.revision) {
        let message = incoming
            .message()
            .await
            .expect("the stream has no error")
            .expect("the stream is still open")
            .message;
        if let Some(Anything::Events(events)) = message {
            assert_eq!(event_kinds(&events), ["KIND_GRANTED"]);
            revisions.push(events.revision);
        }
    }
    assert_eq!(revisions, [first.revision, second.revision]);
    let mut request = tonic::Request::new(after(u64::MAX));
    request.set_timeout(std::time::Duration::from_millis(500));
    let ahead = cluster.watch(request).await.expect_err("the revision is in the future");
    assert_eq!(
        (ahead.code(), reason(&ahead).as_str()),
        (tonic::Code::OutOfRange, "REVISION_AHEAD")
    );
    let from = v1::WatchRequest { resume_after_revision: Some(0), ..Default::default() };
    let mut incoming =
        cluster.watch(from).await.expect("the journal covers revision 0").into_inner();
    let message = incoming
        .message()
        .await
        .expect("the stream has no error")
        .expect("the stream is still open")
        .message;
    let Some(Anything::Events(events)) = message else { panic!("expected events") };
    assert_eq!(event_kinds(&events), ["KIND_LEVEL_RAISED"]);
}
