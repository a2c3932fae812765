//! Tests that no write is acknowledged without a quorum, and that the cluster recovers on its own.

use crate::support::client::with_deadline;
use crate::support::desk::{book_request, booking_items};
use crate::support::observer::{Outcome, check_history};
use crate::support::{Client, Cluster, Desk, SyntheticCountry, error_reason};
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::consistency::Want;
use api::v1::{Consistency, ErrorReason, GrantResponse, ListBookingsRequest, ListBookingsResponse};
use bytes::Bytes;
use rustix::process::Signal;
use std::time::{Duration, Instant};
use tonic::{Response, Status};
use tonic_types::StatusExt;

/// The attempts to book, and their interval, within which a node must detect a lost quorum.
const DETECTION_ATTEMPTS: usize = 10;
const ATTEMPT_INTERVAL: Duration = Duration::from_secs(1);

/// How the other two nodes fail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Failure {
    /// The processes are paused, like a hung machine.
    Stopped,
    /// The processes are killed, like a machine that lost power.
    Killed,
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn quorum_loss_rejects_writes_but_allows_stale_reads() {
    let mut cluster = Cluster::start().await;
    let country = SyntheticCountry::create(&cluster.client(), 2, 1).await;
    let desk = Desk::new(cluster.client(), country, Duration::from_secs(20)).with_registration();
    let leader = cluster.leader().await;
    // Isolate the leader first, then a follower.
    for (survivor, failure) in [(leader, Failure::Stopped), ((leader + 1) % 3, Failure::Killed)] {
        check_quorum_loss(&mut cluster, &desk, survivor, failure).await;
    }
}

async fn check_quorum_loss(cluster: &mut Cluster, desk: &Desk, survivor: usize, failure: Failure) {
    let case = format!("node {} alone, the others {failure:?}", survivor + 1);
    // The ward has enough beds for all requests in this test, acknowledged or not.
    let place = desk.country.ward();
    let person = desk.new_person().await;
    let granted =
        desk.book(booking_items([place]), &person).await.expect("booking succeeds with a quorum");
    let id = granted.grants[0].id;
    desk.history.record(&person, Outcome::Booked { id, place: granted.grants[0].place.clone() });

    // Nobody can be registered without a quorum.
    let mut people = Vec::new();
    for _ in 0..DETECTION_ATTEMPTS {
        people.push(desk.new_person().await);
    }
    // Wait until the surviving node has the booking too.
    cluster.wait_until_converged().await;

    let others = [(survivor + 1) % 3, (survivor + 2) % 3];
    for index in others {
        match failure {
            Failure::Stopped => cluster.nodes[index].signal(Signal::STOP),
            Failure::Killed => cluster.nodes[index].kill(),
        }
    }
    let client = &desk.client;
    let rejection = wait_for_no_quorum(client, survivor, place, desk, people).await;
    assert_eq!(error_reason(&rejection), Some(ErrorReason::NoQuorum), "{case}: {rejection:?}");
    let retry = rejection.get_details_retry_info().and_then(|info| info.retry_delay);
    assert!(retry.is_some_and(|time| time > Duration::ZERO), "{case}: {rejection:?}");
    let localized = rejection.get_details_localized_message().map(|detail| detail.message);
    assert!(localized.is_some_and(|localized| !localized.is_empty()), "{case}: {rejection:?}");

    let facility =
        place.split("/services/").next().expect("a ward's name starts with its facility");
    let hour = prost_types::Duration { seconds: 3_600, nanos: 0 };
    let stale = list_bookings(client, survivor, facility, Want::MaxStaleness(hour))
        .await
        .expect("a stale read succeeds")
        .into_inner();
    assert!(stale.commitments.iter().any(|commitment| commitment.id == id), "{case}: {stale:?}");
    assert!(stale.revision > 0, "the response has no revision");
    let status = client.status(survivor).await.expect("an isolated node still returns its status");
    let age =
        status.figures.get("age.millis").expect("the status includes the age of the node's state");
    assert!(age.parse::<u64>().is_ok_and(|millis| millis > 0), "{case}: {age}");
    let millisecond = prost_types::Duration { seconds: 0, nanos: 1_000_000 };
    let fresh = list_bookings(client, survivor, facility, Want::MaxStaleness(millisecond)).await;
    let reason = fresh.as_ref().err().and_then(error_reason);
    assert_eq!(reason, Some(ErrorReason::TooStale), "{case}: {fresh:?}");
    let newest = list_bookings(client, survivor, facility, Want::Linearizable(true)).await;
    let reason = newest.as_ref().err().and_then(error_reason);
    assert_eq!(reason, Some(ErrorReason::NoQuorum), "{case}: {newest:?}");

    for index in others {
        match failure {
            Failure::Stopped => cluster.nodes[index].signal(Signal::CONT),
            Failure::Killed => cluster.nodes[index].start(),
        }
    }
    let started = Instant::now();
    let person = desk.new_person().await;
    let granted = desk
        .book(booking_items([place]), &person)
        .await
        .expect("booking succeeds once the quorum is restored");
    let id = granted.grants[0].id;
    let place = granted.grants[0].place.clone();
    desk.history.record(&person, Outcome::Booked { id, place });
    eprintln!("{case}: booked {:?} after the nodes returned", started.elapsed());
    cluster.wait_until_ready().await;
    cluster.wait_until_converged().await;
    let records = desk.history.records().clone();
    for index in 0..3 {
        let violations = check_history(client, index, &desk.country, &records).await;
        assert!(violations.is_empty(), "{case}: node {}:\n{}", index + 1, violations.join("\n"));
    }
}

/// Books on the isolated node until it returns `NoQuorum`, and returns that error. The outcome of
/// earlier attempts is unknown: they may still commit when the other nodes return.
async fn wait_for_no_quorum(
    client: &Client,
    index: usize,
    place: &String,
    desk: &Desk,
    people: Vec<Bytes>,
) -> Status {
    for person in people {
        let started = Instant::now();
        let request = book_request(booking_items([place]), &person);
        let response: Result<Response<GrantResponse>, Status> =
            BookingServiceClient::new(client.channel(index))
                .book(with_deadline(ATTEMPT_INTERVAL, request))
                .await;
        let status = response.expect_err("nothing is acknowledged without a quorum");
        if error_reason(&status) == Some(ErrorReason::NoQuorum) {
            desk.history.record(&person, Outcome::Rejected);
            return status;
        }
        desk.history.record(&person, Outcome::Unknown);
        tokio::time::sleep_until((started + ATTEMPT_INTERVAL).into()).await;
    }
    panic!("the node has not detected the quorum loss");
}

async fn list_bookings(
    client: &Client,
    index: usize,
    facility: &str,
    want: Want,
) -> Result<Response<ListBookingsResponse>, Status> {
    let consistency = Some(Consistency { want: Some(want) });
    let request =
        ListBookingsRequest { parent: facility.to_owned(), consistency, ..Default::default() };
    let mut bookings = BookingServiceClient::new(client.channel(index));
    bookings.list_bookings(with_deadline(Duration::from_secs(3), request)).await
}
