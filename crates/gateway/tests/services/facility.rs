//! A facility's stream.

use crate::world::{World, book, reason, report, request_id, ward};
use api::v1;
use api::v1::capacity_item::Item;
use api::v1::stream_capacity_response::Message as Down;
use std::collections::VecDeque;
use tokio::sync::mpsc;
use tokio_stream::wrappers::ReceiverStream;
use tonic::Streaming;

pub const HOSPITAL: &str = "OCIMB000010";
const OTHER_HOSPITAL: &str = "OCIMB000022";

pub struct FacilityClient {
    sender: mpsc::Sender<v1::StreamCapacityRequest>,
    incoming: Streaming<v1::StreamCapacityResponse>,
    /// Changes received but not yet consumed.
    received: VecDeque<Change>,
}

/// A commitment change, with the revision from which the stream can resume.
type Change = (v1::commitment_change::Kind, v1::CommitmentChange, u64);

impl FacilityClient {
    pub async fn open(world: &World, resume_after_revision: Option<u64>) -> Self {
        let (sender, messages) = mpsc::channel(8);
        let first = v1::StreamCapacityRequest {
            facility: format!("facilities/{HOSPITAL}"),
            stream_id: request_id(),
            resume_after_revision,
            ..Default::default()
        };
        sender.send(first).await.expect("the receiver is alive");
        let mut capacity = world.capacity().await;
        let incoming = capacity.stream_capacity(ReceiverStream::new(messages)).await;
        Self {
            sender,
            incoming: incoming.expect("open the stream").into_inner(),
            received: VecDeque::new(),
        }
    }

    pub async fn send(&self, items: Vec<v1::CapacityItem>) {
        let message = v1::StreamCapacityRequest { items, ..Default::default() };
        self.sender.send(message).await.expect("the stream is open");
    }

    async fn receive(&mut self) -> Down {
        let message = self.incoming.message().await.expect("the stream has no error");
        message.expect("the stream is still open").message.expect("the response has a message")
    }

    /// Returns the next commitment change, skipping other messages.
    async fn next_change(&mut self) -> Change {
        loop {
            if let Some(change) = self.received.pop_front() {
                return change;
            }
            if let Down::Events(events) = self.receive().await {
                for event in events.events {
                    if let Some(v1::event::Happening::Commitment(change)) = event.happening {
                        self.received.push_back((change.kind(), change, events.revision));
                    }
                }
            }
        }
    }

    pub async fn next_outcomes(&mut self) -> Vec<v1::Outcome> {
        loop {
            if let Down::Outcomes(outcomes) = self.receive().await {
                return outcomes.outcomes;
            }
        }
    }
}

async fn set_up() -> World {
    let world = World::new(1).await;
    world.hospital(HOSPITAL, 4).await;
    world.hospital(OTHER_HOSPITAL, 4).await;
    world
}

#[tokio::test]
async fn stream_accepts_reports_and_delivers_commitments() {
    let world = set_up().await;
    let mut facility = FacilityClient::open(&world, None).await;
    let Down::Opened(opened) = facility.receive().await else {
        panic!("expected the opening message")
    };
    assert_eq!((opened.incarnation, opened.capacities.len()), (1, 1));
    let Down::Live(live) = facility.receive().await else {
        panic!("expected the live commitments")
    };
    assert!(live.complete && live.commitments.is_empty());

    facility.send(vec![report(HOSPITAL, 1, 3)]).await;
    let outcomes = facility.next_outcomes().await;
    assert_eq!((outcomes[0].sequence, outcomes[0].reason()), (1, v1::ErrorReason::Unspecified));

    let mut desk = world.booking().await;
    let booked = desk.book(book(&ward(HOSPITAL))).await.expect("book a bed").into_inner();
    let (kind, change, _) = facility.next_change().await;
    assert_eq!(kind, v1::commitment_change::Kind::Granted);
    assert_eq!((change.id, change.number), (booked.grants[0].id, 1));
    assert_eq!(change.place, ward(HOSPITAL));

    let item = |sequence, item| v1::CapacityItem { sequence, item: Some(item) };
    facility
        .send(vec![item(2, Item::Arrived(change.id)), item(3, Item::Discharged(change.id))])
        .await;
    let mut kinds = Vec::new();
    while kinds.len() < 2 {
        kinds.push(facility.next_change().await.0);
    }
    use v1::commitment_change::Kind::{Arrived, Ended};
    assert_eq!(kinds, [Arrived, Ended]);

    // A facility that was disconnected before the outcomes arrived can resend the same item on a
    // new stream.
    let mut again = FacilityClient::open(&world, None).await;
    again.send(vec![item(1, Item::Discharged(change.id))]).await;
    assert_eq!(again.next_outcomes().await[0].reason(), v1::ErrorReason::Unspecified);
}

#[tokio::test]
async fn disconnected_stream_resumes_at_its_revision() {
    let world = set_up().await;
    world.report(HOSPITAL, 1, 3).await;
    let mut desk = world.booking().await;
    let mut facility = FacilityClient::open(&world, None).await;
    let first = desk.book(book(&ward(HOSPITAL))).await.expect("book a bed").into_inner();
    let (_, change, seen) = facility.next_change().await;
    assert_eq!(change.id, first.grants[0].id);
    drop(facility);
    let second = desk.book(book(&ward(HOSPITAL))).await.expect("book a bed").into_inner();
    let mut facility = FacilityClient::open(&world, Some(seen)).await;
    let (_, change, _) = facility.next_change().await;
    assert_eq!(change.id, second.grants[0].id, "no change is lost or repeated");

    let mut facility = FacilityClient::open(&world, None).await;
    facility.receive().await;
    let Down::Live(live) = facility.receive().await else {
        panic!("expected the live commitments")
    };
    assert_eq!(live.commitments.len(), 2);
}

#[tokio::test]
async fn items_about_another_facility_are_rejected() {
    let world = set_up().await;
    let mut facility = FacilityClient::open(&world, None).await;
    let heartbeat =
        v1::Heartbeat { facility: format!("facilities/{OTHER_HOSPITAL}"), incarnation: 1 };
    let heartbeat = v1::CapacityItem { sequence: 3, item: Some(Item::Heartbeat(heartbeat)) };
    let none = v1::CapacityItem { sequence: 4, item: None };
    let back = report(HOSPITAL, 2, 1);
    facility
        .send(vec![report(HOSPITAL, 1, 1), report(OTHER_HOSPITAL, 2, 1), heartbeat, none, back])
        .await;
    let outcomes = facility.next_outcomes().await;
    use v1::ErrorReason::{InvalidArgument, Unspecified};
    let reasons: Vec<_> = outcomes.iter().map(v1::Outcome::reason).collect();
    assert_eq!(
        reasons,
        [Unspecified, InvalidArgument, InvalidArgument, InvalidArgument, InvalidArgument]
    );
    let fields: Vec<_> = outcomes[1..].iter().map(|o| o.metadata["field"].as_str()).collect();
    assert_eq!(fields, ["report.service", "heartbeat.facility", "item", "sequence"]);
    assert!(outcomes.iter().map(|o| o.sequence).eq([1, 2, 3, 4, 2]));
}

#[tokio::test]
async fn multi_facility_stream_gets_no_commitments() {
    let world = set_up().await;
    let items = vec![report(HOSPITAL, 1, 3), report(OTHER_HOSPITAL, 2, 3)];
    let message =
        v1::StreamCapacityRequest { stream_id: request_id(), items, ..Default::default() };
    let mut capacity = world.capacity().await;
    let mut incoming = capacity
        .stream_capacity(tokio_stream::once(message))
        .await
        .expect("open the stream")
        .into_inner();
    let mut received = Vec::new();
    while let Some(message) = incoming.message().await.expect("the stream has no error") {
        received.push(message.message.expect("the response has a message"));
    }
    assert!(
        matches!(&received[..], [Down::Opened(_), Down::Outcomes(result)] if result.outcomes.len() == 2)
    );
}

#[tokio::test]
async fn stream_for_an_unknown_facility_is_rejected() {
    let world = set_up().await;
    let message = v1::StreamCapacityRequest {
        facility: "facilities/OCIMB999990".to_owned(),
        stream_id: request_id(),
        ..Default::default()
    };
    let mut capacity = world.capacity().await;
    let incoming =
        capacity.stream_capacity(tokio_stream::once(message)).await.expect("open the stream");
    let error = incoming.into_inner().message().await.expect_err("the facility does not exist");
    assert_eq!(reason(&error), "UNKNOWN_FACILITY");
}

#[tokio::test]
async fn bed_counts_need_no_sequence_numbers() {
    let world = set_up().await;
    world.report(HOSPITAL, 7, 2).await;
    let mut desk = world.booking().await;
    desk.book(book(&ward(HOSPITAL))).await.expect("book a bed");
    let mut capacity = world.capacity().await;
    let mut count = async |counts: Vec<v1::WardCount>| {
        let request = v1::ReportCapacityRequest { counts, ..Default::default() };
        capacity.report_capacity(request).await.map(|response| response.into_inner().wards)
    };
    let beds = |free, occupied| v1::WardCount {
        name: ward(HOSPITAL),
        beds: Some(v1::BedCount { free, occupied, ..Default::default() }),
        ..Default::default()
    };

    let [nowhere, all] = ["facilities/OCIMB000099/services/ward", HOSPITAL]
        .map(|name| v1::WardCount { name: name.into(), as_before: true, ..Default::default() });
    let all = v1::WardCount { name: format!("facilities/{}", all.name), ..all };
    let wards = count(vec![beds(3, 1), nowhere, beds(5, 1), all]).await.expect("report the counts");
    let summary = |ward: &v1::CountedWard| {
        let free = ward.capacity.as_ref().map(|beds| beds.available);
        (ward.outcome.as_ref().map(v1::Outcome::reason), free)
    };
    use v1::ErrorReason::{UnknownFacility, Unspecified};
    // The count of six beds exceeds the four registered, so the extra two await confirmation. Of
    // the remaining three free beds, one is booked for the expected patient, which leaves two
    // available.
    let [known, unknown] = [(Some(Unspecified), Some(2)), (Some(UnknownFacility), None)];
    assert_eq!(wards.iter().map(summary).collect::<Vec<_>>(), [known, unknown, known, known]);
    assert_eq!(wards[2].outcome.as_ref().and_then(|result| result.claim_held_above), Some(4));
    assert_eq!(wards[3].name, ward(HOSPITAL));
    // The manual bed counts above used no report sequence number, so the hospital's own system can
    // continue with sequence number 8, after its earlier 7.
    assert_eq!(world.report(HOSPITAL, 8, 2).await.newest_sequence, None);
}
