//! Cuts every resumable stream after each of its messages, and resumes it from the last revision
//! that it gave. The client must end up knowing all that there is to know.

use crate::authorization::by_auditor;
use crate::world::{World, book, hospital, request_id, ward};
use api::v1::audit_service_client::AuditServiceClient;
use api::v1::event::Happening;
use api::v1::{self, stream_capacity_response, watch_capacity_response, watch_response};
use futures::stream::BoxStream;
use futures::{StreamExt, stream};
use std::collections::BTreeSet;
use std::time::Duration;
use tonic::{Response, Status, Streaming};

const HOSPITAL: &str = "OCIMB000010";

/// More than fit in one message of an initial list.
const LISTED: usize = 520;

#[derive(Clone, Copy, Debug)]
enum Rpc {
    StreamCapacity,
    WatchCapacity,
    Watch,
    TailEvents,
}

/// What one message says.
#[derive(Default)]
struct Received {
    /// The names of the wards and bookings in it.
    names: Vec<String>,
    /// Its `revision` field, whatever kind of message it is.
    revision: u64,
}

impl Received {
    fn events(events: Vec<v1::Event>, revision: u64) -> Self {
        let name = |event: v1::Event| match event.happening? {
            Happening::Commitment(change) => Some(change.name),
            _ => None,
        };
        Self { names: events.into_iter().filter_map(name).collect(), revision }
    }

    fn only(revision: u64) -> Self {
        Self { names: Vec::new(), revision }
    }
}

fn read<T: Send + 'static>(
    opened: Result<Response<Streaming<T>>, Status>,
    convert: fn(T) -> Received,
) -> BoxStream<'static, Received> {
    let messages = opened.expect("open the stream").into_inner();
    messages.map(move |message| convert(message.expect("the stream has no error"))).boxed()
}

async fn open(world: &World, rpc: Rpc, after: Option<u64>) -> BoxStream<'static, Received> {
    match rpc {
        Rpc::StreamCapacity => {
            use stream_capacity_response::Message;
            let first = v1::StreamCapacityRequest {
                facility: format!("facilities/{HOSPITAL}"),
                stream_id: request_id(),
                resume_after_revision: after,
                ..Default::default()
            };
            let requests = stream::iter([first]).chain(stream::pending());
            let opened = world.capacity().await.stream_capacity(requests).await;
            read(opened, |response| match response.message.expect("a message") {
                Message::Opened(opened) => Received::only(opened.revision),
                Message::Live(live) => Received {
                    names: live.commitments.into_iter().map(|it| it.name).collect(),
                    revision: live.revision,
                },
                Message::Events(batch) => Received::events(batch.events, batch.revision),
                Message::Bookmark(bookmark) => Received::only(bookmark.revision),
                Message::Outcomes(_) => panic!("no item was sent"),
            })
        }
        Rpc::WatchCapacity => {
            use watch_capacity_response::Message;
            let resume_after_revision = after.filter(|revision| *revision > 0);
            let request = v1::WatchCapacityRequest { resume_after_revision, ..Default::default() };
            let opened = world.capacity().await.watch_capacity(request).await;
            read(opened, |response| match response.message.expect("a message") {
                Message::Current(current) => Received {
                    names: current.capacities.into_iter().map(|it| it.name).collect(),
                    revision: current.revision,
                },
                Message::Events(batch) => Received::events(batch.events, batch.revision),
                Message::Bookmark(bookmark) => Received::only(bookmark.revision),
            })
        }
        Rpc::Watch => {
            use watch_response::Message;
            let request = v1::WatchRequest { resume_after_revision: after, ..Default::default() };
            let opened = world.cluster().await.watch(request).await;
            read(opened, |response| match response.message.expect("a message") {
                Message::Events(batch) => Received::events(batch.events, batch.revision),
                Message::Bookmark(bookmark) => Received::only(bookmark.revision),
            })
        }
        Rpc::TailEvents => {
            let first = after.map_or(0, |revision| revision + 1);
            let request = v1::TailEventsRequest { first, follow: true, ..Default::default() };
            let opened = AuditServiceClient::new(world.channel(0).await)
                .tail_events(by_auditor(request))
                .await;
            read(opened, |response| Received::events(response.events, response.revision))
        }
    }
}

/// A client that takes the documentation at its simplest, and resumes from any revision it sees.
#[derive(Clone)]
struct Client {
    known: BTreeSet<String>,
    revision: Option<u64>,
}

impl Client {
    async fn receive(&mut self, messages: &mut BoxStream<'static, Received>) {
        let next = tokio::time::timeout(Duration::from_secs(30), messages.next()).await;
        let received = next.expect("a message arrives").expect("the stream is open");
        self.known.extend(received.names);
        self.revision = Some(received.revision);
    }
}

/// Books a bed, and returns the booking's name.
async fn book_bed(world: &World) -> String {
    let granted = world.booking().await.book(book(&ward(HOSPITAL))).await.expect("book a bed");
    granted.into_inner().grants.remove(0).name
}

/// Reads a stream up to a new booking, and returns the client's state after each message.
async fn cuts(world: &World, rpc: Rpc, mut client: Client) -> (Vec<Client>, Vec<String>) {
    let mut messages = open(world, rpc, client.revision).await;
    let mut cuts = Vec::new();
    if client.revision.is_none() {
        // The bookings must follow the state that the stream lists.
        client.receive(&mut messages).await;
        cuts.push(client.clone());
    }

    let booked = vec![book_bed(world).await, book_bed(world).await];
    while !client.known.contains(&booked[1]) {
        client.receive(&mut messages).await;
        cuts.push(client.clone());
    }
    (cuts, booked)
}

/// Checks every cut of a new stream and of a resumed one. `expected` is what exists beforehand.
async fn check_every_cut(world: &World, rpc: Rpc, after: Option<u64>, mut expected: Vec<String>) {
    let mut start = Client { known: BTreeSet::new(), revision: after };
    for _ in ["new", "resumed"] {
        let (cuts, booked) = cuts(world, rpc, start).await;
        expected.extend(booked);
        // Every cut misses this one, and so does the stream that is resumed in the next round.
        let last = book_bed(world).await;
        expected.push(last.clone());
        start = cuts.last().expect("the stream had messages").clone();

        for (index, mut client) in cuts.into_iter().enumerate() {
            let mut messages = open(world, rpc, client.revision).await;
            // A client that starts over gets the bookings so far only as part of the capacities.
            let is_relisted = matches!(rpc, Rpc::WatchCapacity) && client.revision == Some(0);
            let is_due = |name: &&String| !is_relisted || !name.starts_with("bookings/");
            let due: Vec<_> = expected.iter().filter(is_due).collect();
            while !client.known.contains(*due.last().expect("something is due")) {
                client.receive(&mut messages).await;
            }

            let missed = due.into_iter().find(|name| !client.known.contains(*name));
            assert_eq!(missed, None, "{rpc:?} was cut after message {index}");
        }
    }
}

async fn set_up() -> World {
    let world = World::new(1).await;
    world.hospital(HOSPITAL, 600).await;
    world.report(HOSPITAL, 1, 600).await;
    world
}

#[tokio::test]
async fn facility_stream_loses_no_booking_at_any_cut() {
    let world = set_up().await;
    let bookings = stream::iter(0..LISTED).map(|_| book_bed(&world)).buffered(16);
    check_every_cut(&world, Rpc::StreamCapacity, None, bookings.collect().await).await;
}

#[tokio::test]
async fn capacity_watch_loses_no_ward_or_booking_at_any_cut() {
    let world = set_up().await;
    let mut large = hospital("OCIMB000022", 1);
    let bed_service = large.services.remove(0);
    let service = |n| v1::ServiceRecord { code: format!("ward-{n}"), ..bed_service.clone() };
    large.services = (0..LISTED / 10).map(service).collect();

    let mut wards = vec![ward(HOSPITAL)];
    for number in 1..=10 {
        let clues = format!("OCIMB1{number:04}0");
        wards.extend(large.services.iter().map(|it| ward(&clues).replace("ward", &it.code)));
        let outcomes = world.import(vec![v1::FacilityRecord { clues, ..large.clone() }]).await;
        assert_eq!(outcomes[0].reason(), v1::ErrorReason::Unspecified, "{outcomes:?}");
    }
    check_every_cut(&world, Rpc::WatchCapacity, None, wards).await;
}

#[tokio::test]
async fn event_streams_lose_no_booking_at_any_cut() {
    for rpc in [Rpc::Watch, Rpc::TailEvents] {
        let world = set_up().await;
        let start = world.nodes[0].replica.view().revision().0;
        let earlier = vec![book_bed(&world).await, book_bed(&world).await];
        check_every_cut(&world, rpc, Some(start), earlier).await;
    }
}
