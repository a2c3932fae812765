//! Tests that no write is acknowledged without a quorum, and that the cluster recovers on its own.

use crate::support::client::within;
use crate::support::desk::{booking, legs};
use crate::support::nation::somebody;
use crate::support::observer::{Told, judge};
use crate::support::{Client, Cluster, Desk, Nation, reason_of};
use std::time::{Duration, Instant};
use tonic::{Response, Status};
use tonic_types::StatusExt;
use wire::v1::booking_service_client::BookingServiceClient;
use wire::v1::consistency::Want;
use wire::v1::{
    Consistency, ErrorReason, GrantResponse, ListBookingsRequest, ListBookingsResponse,
};

/// How long a node may take to detect that it has lost the quorum.
const NOTICE: Duration = Duration::from_secs(10);

/// How the other two nodes fail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Missing {
    /// The processes are paused, like a hung machine.
    Stopped,
    /// The processes are killed, like a machine that lost power.
    Killed,
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn quorum_loss_rejects_writes_but_allows_stale_reads() {
    let mut cluster = Cluster::start().await;
    let nation = Nation::found(&cluster.client(), 2, 1).await;
    let desk = Desk::new(cluster.client(), nation, Duration::from_secs(20));
    let leader = cluster.leader().await;
    // Isolate the leader first, then a follower.
    for (alone, missing) in [(leader, Missing::Stopped), ((leader + 1) % 3, Missing::Killed)] {
        check(&mut cluster, &desk, alone, missing).await;
    }
}

async fn check(cluster: &mut Cluster, desk: &Desk, alone: usize, missing: Missing) {
    let case = format!("node {} alone, the others {missing:?}", alone + 1);
    // The ward has enough beds for all requests in this test, acknowledged or not.
    let place = desk.nation.ward();
    let person = somebody();
    let granted = desk.book(legs([place]), &person).await.expect("booking succeeds with a quorum");
    let id = granted.grants[0].id;
    desk.notes.tell(&person, Told::Booked { id, place: granted.grants[0].place.clone() });
    // Wait until the surviving node has the booking too.
    cluster.agreed().await;

    let others = [(alone + 1) % 3, (alone + 2) % 3];
    for at in others {
        match missing {
            Missing::Stopped => cluster.nodes[at].signal("STOP"),
            Missing::Killed => cluster.nodes[at].kill(),
        }
    }
    let client = &desk.client;
    let refused = refusal(client, alone, place, desk).await;
    assert_eq!(reason_of(&refused), Some(ErrorReason::NoQuorum), "{case}: {refused:?}");
    let retry = refused.get_details_retry_info().and_then(|info| info.retry_delay);
    assert!(retry.is_some_and(|time| time > Duration::ZERO), "{case}: {refused:?}");
    let said = refused.get_details_localized_message().map(|told| told.message);
    assert!(said.is_some_and(|said| !said.is_empty()), "{case}: {refused:?}");

    let facility =
        place.split("/services/").next().expect("a ward's name starts with its facility");
    let hour = prost_types::Duration { seconds: 3_600, nanos: 0 };
    let old = list(client, alone, facility, Want::MaxStaleness(hour))
        .await
        .expect("a stale read succeeds");
    let old = old.into_inner();
    assert!(old.commitments.iter().any(|one| one.id == id), "{case}: {old:?}");
    assert!(old.revision > 0, "the response has no revision");
    let status = client.status(alone).await.expect("an isolated node still returns its status");
    let age =
        status.figures.get("age.millis").expect("the status includes the age of the node's state");
    assert!(age.parse::<u64>().is_ok_and(|millis| millis > 0), "{case}: {age}");
    let second = prost_types::Duration { seconds: 0, nanos: 1_000_000 };
    let fresh = list(client, alone, facility, Want::MaxStaleness(second)).await;
    let reason = fresh.as_ref().err().and_then(reason_of);
    assert_eq!(reason, Some(ErrorReason::TooStale), "{case}: {fresh:?}");
    let newest = list(client, alone, facility, Want::Linearizable(true)).await;
    let reason = newest.as_ref().err().and_then(reason_of);
    assert_eq!(reason, Some(ErrorReason::NoQuorum), "{case}: {newest:?}");

    for at in others {
        match missing {
            Missing::Stopped => cluster.nodes[at].signal("CONT"),
            Missing::Killed => cluster.nodes[at].start(),
        }
    }
    let began = Instant::now();
    let person = somebody();
    let granted = desk
        .book(legs([place]), &person)
        .await
        .expect("booking succeeds once the quorum is restored");
    let (id, place) = (granted.grants[0].id, granted.grants[0].place.clone());
    desk.notes.tell(&person, Told::Booked { id, place });
    eprintln!("{case}: booked {:?} after the nodes returned", began.elapsed());
    cluster.ready().await;
    cluster.agreed().await;
    let pages = desk.notes.pages().clone();
    for at in 0..3 {
        let broken = judge(client, at, &desk.nation, &pages).await;
        assert!(broken.is_empty(), "{case}: node {}:\n{}", at + 1, broken.join("\n"));
    }
}

/// Books on the isolated node until it returns `NoQuorum`, and returns that error. The outcome of
/// earlier attempts is unknown: they may still commit when the other nodes return.
async fn refusal(client: &Client, at: usize, place: &String, desk: &Desk) -> Status {
    let until = Instant::now() + NOTICE;
    loop {
        let person = somebody();
        let request = booking(legs([place]), &person);
        let answer: Result<Response<GrantResponse>, Status> =
            BookingServiceClient::new(client.channel(at))
                .book(within(Duration::from_secs(1), request))
                .await;
        let status = answer.expect_err("nothing is acknowledged without a quorum");
        if reason_of(&status) == Some(ErrorReason::NoQuorum) {
            desk.notes.tell(&person, Told::Refused);
            return status;
        }
        desk.notes.tell(&person, Told::Nothing);
        assert!(Instant::now() < until, "the node has not detected the quorum loss: {status:?}");
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
}

async fn list(
    client: &Client,
    at: usize,
    facility: &str,
    want: Want,
) -> Result<Response<ListBookingsResponse>, Status> {
    let consistency = Some(Consistency { want: Some(want) });
    let request =
        ListBookingsRequest { parent: facility.to_owned(), consistency, ..Default::default() };
    let mut bookings = BookingServiceClient::new(client.channel(at));
    bookings.list_bookings(within(Duration::from_secs(3), request)).await
}
