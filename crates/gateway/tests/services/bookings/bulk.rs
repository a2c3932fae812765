//! Bulk operations.

use crate::world::{World, reason, request_id};
use api::v1;
use api::v1::operation::Operation as Asked;
use tokio_stream::wrappers::ReceiverStream;

const HOSPITAL: &str = "OCIMB000010";
/// The place number of the hospital's beds. The first service registered gets ID 0, and its beds
/// are place 0.
const WARD_PLACE_NUMBER: u64 = 0;

async fn set_up(beds: u32) -> World {
    let world = World::new(1).await;
    world.hospital(HOSPITAL, beds).await;
    world.report(HOSPITAL, 1, beds).await;
    world
}

fn book_operation(place: u64) -> v1::Operation {
    let take = v1::BulkTake { candidates: vec![place], ..Default::default() };
    v1::Operation { operation: Some(Asked::Book(take)) }
}

fn message(stream: &str, first: u64, operations: Vec<v1::Operation>) -> v1::StreamBookingsRequest {
    v1::StreamBookingsRequest {
        stream_id: stream.to_owned(),
        first_sequence: first,
        operations,
        ..Default::default()
    }
}

/// Sends messages on one stream and collects the responses.
async fn send_on_stream(
    world: &World,
    messages: Vec<v1::StreamBookingsRequest>,
) -> Result<Vec<v1::StreamBookingsResponse>, tonic::Status> {
    let mut desk = world.booking().await;
    let mut incoming = desk.stream_bookings(tokio_stream::iter(messages)).await?.into_inner();
    let mut responses = Vec::new();
    while let Some(response) = incoming.message().await? {
        responses.push(response);
    }
    Ok(responses)
}

#[tokio::test]
async fn emergency_gets_a_bed_but_no_slot() {
    let world = set_up(1).await;
    let slot = ledger::model::SlotId { agenda: ledger::model::AgendaId(0), index: 0 };
    let book_red = |place| {
        let triage = v1::Triage::Red.into();
        let take = v1::BulkTake { candidates: vec![place], triage, ..Default::default() };
        v1::Operation { operation: Some(Asked::Book(take)) }
    };
    let places = [api::convert::place::number(ledger::model::Place::Slot(slot)), WARD_PLACE_NUMBER];

    let messages = vec![message(&request_id(), 1, places.map(book_red).into())];
    let responses = send_on_stream(&world, messages).await.expect("the stream has no error");

    let [slot, bed] = &responses[0].outcomes[..] else { panic!("{responses:?}") };
    assert_eq!(slot.metadata["field"], "triage");
    assert!(bed.commitment.is_some(), "{bed:?}");
}

#[tokio::test]
async fn messages_are_answered_in_order_and_applied_once() {
    let world = set_up(100).await;
    let stream = request_id();
    let messages: Vec<_> = (0..40)
        .map(|n| message(&stream, 1 + 3 * n, vec![book_operation(WARD_PLACE_NUMBER); 3]))
        .collect();
    let responses =
        send_on_stream(&world, messages.clone()).await.expect("the stream has no error");
    assert_eq!(responses.len(), 40);
    let outcomes: Vec<_> = responses.iter().flat_map(|response| &response.outcomes).collect();
    let granted: Vec<_> = outcomes.iter().filter_map(|outcome| outcome.commitment).collect();
    assert_eq!(granted, (granted[0]..granted[0] + 100).collect::<Vec<_>>());
    let taken = outcomes.iter().filter(|o| o.reason() == v1::ErrorReason::Taken).count();
    assert_eq!(taken, 20);
    let firsts: Vec<_> = responses.iter().map(|response| response.first_sequence).collect();
    assert!(firsts.is_sorted());

    let again = send_on_stream(&world, messages).await.expect("the repeated stream has no error");
    assert_eq!(again, responses);
}

#[tokio::test]
async fn invalid_operation_gets_its_own_outcome() {
    let world = set_up(10).await;
    let operations = vec![
        book_operation(WARD_PLACE_NUMBER),
        v1::Operation { operation: None },
        book_operation(1 << 60),
        v1::Operation { operation: Some(Asked::Cancel(999)) },
        book_operation(WARD_PLACE_NUMBER),
    ];
    let responses = send_on_stream(&world, vec![message(&request_id(), 1, operations)]).await;
    let outcomes = &responses.expect("the stream has no error")[0].outcomes;
    let reasons: Vec<_> = outcomes.iter().map(v1::Outcome::reason).collect();
    use v1::ErrorReason::{InvalidArgument, UnknownCommitment, Unspecified};
    assert_eq!(
        reasons,
        [Unspecified, InvalidArgument, InvalidArgument, UnknownCommitment, Unspecified]
    );
    assert_eq!(outcomes[1].metadata["field"], "operation");
    assert_eq!(outcomes[2].metadata["field"], "book.candidates");
}

#[tokio::test]
async fn invalid_message_ends_the_stream() {
    let world = set_up(1).await;
    let check = async |message, expected: &str| {
        let ended =
            send_on_stream(&world, vec![message]).await.expect_err("the message is invalid");
        assert_eq!(reason(&ended), expected);
    };
    check(message("", 1, vec![book_operation(WARD_PLACE_NUMBER)]), "INVALID_ARGUMENT").await;
    check(message("no uuid", 1, vec![book_operation(WARD_PLACE_NUMBER)]), "INVALID_ARGUMENT").await;
    check(message(&request_id(), 0, vec![book_operation(WARD_PLACE_NUMBER)]), "INVALID_ARGUMENT")
        .await;
    check(
        message(&request_id(), 1, vec![book_operation(WARD_PLACE_NUMBER); 8_193]),
        "BATCH_TOO_LARGE",
    )
    .await;
    let slow = v1::StreamBookingsRequest {
        timeout_millis: 60_001,
        ..message(&request_id(), 1, vec![book_operation(WARD_PLACE_NUMBER)])
    };
    check(slow, "INVALID_ARGUMENT").await;
    let long = v1::StreamBookingsRequest {
        stream_id: "x".repeat(3 << 20),
        ..message("", 1, vec![book_operation(WARD_PLACE_NUMBER)])
    };
    check(long, "MESSAGE_TOO_LARGE").await;
}

#[tokio::test]
async fn streams_end_first_when_the_node_stops() {
    let mut world = set_up(1).await;
    let (sender, messages) = tokio::sync::mpsc::channel(1);
    let mut desk = world.booking().await;
    let stream = request_id();
    sender
        .send(message(&stream, 1, vec![book_operation(WARD_PLACE_NUMBER)]))
        .await
        .expect("the stream is open");
    let mut incoming = desk
        .stream_bookings(ReceiverStream::new(messages))
        .await
        .expect("open the stream")
        .into_inner();
    let first = incoming
        .message()
        .await
        .expect("the stream has no error")
        .expect("the message gets a response");
    assert_eq!(first.outcomes.len(), 1);
    let started = std::time::Instant::now();
    world.stop(0).await;
    let ended = incoming.message().await.expect_err("the stream ends");
    assert_eq!(reason(&ended), "STOPPING");
    assert!(
        started.elapsed() < std::time::Duration::from_secs(4),
        "shutdown waited for the stream"
    );
}
