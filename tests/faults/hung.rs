//! Tests a cluster with a hung node, whose connections stay open but which never responds.

use crate::support::client::with_deadline;
use crate::support::desk::{book_request, booking_items};
use crate::support::observer::Outcome;
use crate::support::{Cluster, Desk, Load, SyntheticCountry, check_final_state};
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::consistency::Want;
use api::v1::{Consistency, GrantResponse, ListBookingsRequest, ListBookingsResponse};
use bytes::Bytes;
use rustix::process::Signal;
use std::time::{Duration, Instant};
use tokio::task::JoinSet;
use tonic::transport::{Channel, Endpoint};
use tonic::{Response, Status};

/// How long one request is retried.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(20);

/// The time allowed for electing a new leader: the old leader's lease plus an election, doubled for
/// a busy machine.
const FAILOVER_TIMEOUT: Duration = Duration::from_secs(5);

/// The `--timeout` passed to a CLI command, in seconds. With one hung server, the command must
/// still finish within `COMMAND_DELAY_MAX`.
const COMMAND_TIMEOUT_SECONDS: u64 = 16;
const COMMAND_DELAY_MAX: Duration = Duration::from_secs(6);

/// The number of reads, and of bookings, queued in a hung node's sockets until it resumes.
const QUEUED_REQUESTS: usize = 16;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn hung_node_barely_delays_clients_and_serves_no_stale_reads() {
    let mut cluster = Cluster::start_alone().await;
    let country = SyntheticCountry::create(&cluster.client(), 12, 4).await;
    let desk = Desk::new(cluster.client(), country, REQUEST_TIMEOUT).with_registration();
    let load = Load::start(&desk, 8, 11);
    desk.wait_for_grants_above(10).await;
    let leader = cluster.leader().await;
    check_hung_node(&mut cluster, &desk, leader, "the leader").await;
    let follower = (cluster.leader().await + 1) % 3;
    check_hung_node(&mut cluster, &desk, follower, "a follower").await;
    check_final_state(&mut cluster, &desk, load, "two nodes that hung").await;
}

/// Suspends a node for a few seconds under load, and checks its responses after it resumes.
async fn check_hung_node(cluster: &mut Cluster, desk: &Desk, hung: usize, label: &str) {
    let mut people = Vec::new();
    for _ in 0..QUEUED_REQUESTS {
        people.push(desk.new_person().await);
    }

    // Connect before the node hangs, and without keep-alive pings that would close the connection,
    // so that later requests reach its socket.
    let address = format!("http://{}", cluster.nodes[hung].address);
    let endpoint = Endpoint::from_shared(address).expect("an address");
    let channel = endpoint.connect().await.expect("a running node accepts connections");
    cluster.nodes[hung].signal(Signal::STOP);
    let began = Instant::now();
    let before = desk.history.granted_count();
    wait_for_new_leader(desk, hung).await;
    let failover = began.elapsed();
    assert!(failover < FAILOVER_TIMEOUT, "{label}: a new leader took {failover:?}");

    let command = book_at_the_command_line(cluster, desk, hung).await;
    desk.wait_for_grants_above(before).await;
    let granted_count = desk.history.granted_count() - before;

    // The running nodes acknowledge this booking before any read is sent to the hung node, so every
    // linearizable read that it serves after resuming must include the booking.
    let place = desk.country.ward();
    let (id, person) = book_one(desk, place).await;
    desk.history.record(&person, Outcome::Booked { id, place: place.clone() });
    let mut bookings = queue_bookings(&channel, desk, place, people);
    let mut reads = queue_reads(&channel, place);
    // Let the bookings with a short deadline expire.
    tokio::time::sleep(Duration::from_millis(500)).await;
    cluster.nodes[hung].signal(Signal::CONT);

    let mut served = 0;
    let mut rejected = 0;
    while let Some(response) = reads.join_next().await {
        match response.expect("the read task does not panic") {
            Ok(list) => {
                let found =
                    list.into_inner().commitments.iter().any(|commitment| commitment.id == id);
                assert!(
                    found,
                    "{label} resumed and did not return {id}, which was acknowledged before \
                     the read"
                );
                served += 1;
            }
            Err(_) => rejected += 1,
        }
    }
    let mut late = 0;
    while let Some(response) = bookings.join_next().await {
        let (person, response) = response.expect("the booking task does not panic");
        if let Ok(granted) = response {
            let granted = granted.into_inner().grants;
            let outcome = Outcome::Booked { id: granted[0].id, place: granted[0].place.clone() };
            desk.history.record(&person, outcome);
            late += 1;
        }
    }
    eprintln!(
        "{label}: node {} hung, new leader after {failover:?}, {granted_count} granted meanwhile, a \
         command took {command:?}; after resuming it served {served} and rejected {rejected} \
         reads, and booked {late} of {QUEUED_REQUESTS}",
        hung + 1
    );
    cluster.wait_until_ready().await;
}

/// Waits until a running node reports a leader other than the hung one.
async fn wait_for_new_leader(desk: &Desk, hung: usize) {
    let observer = (hung + 1) % 3;
    let until = Instant::now() + FAILOVER_TIMEOUT;
    loop {
        let leader = desk.client.status(observer).await.ok().and_then(|status| status.leader_id);
        let is_other = leader.is_some_and(|leader| leader != hung as u64 + 1);
        if is_other || Instant::now() > until {
            return;
        }
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
}

/// Books with the CLI, which tries the hung server first. Returns the time taken.
async fn book_at_the_command_line(cluster: &Cluster, desk: &Desk, hung: usize) -> Duration {
    let order = [hung, (hung + 1) % 3, (hung + 2) % 3];
    let servers = order.map(|at| cluster.nodes[at].address.clone()).join(",");
    let place = desk
        .country
        .capacities
        .keys()
        .rfind(|name| name.contains("/services/"))
        .expect("the country has wards");
    let person = uuid::Uuid::from_slice(&desk.new_person().await).expect("a person ID is a UUID");
    let timeout = format!("{COMMAND_TIMEOUT_SECONDS}s");
    desk.history.record(person.as_bytes(), Outcome::Unknown);
    let began = Instant::now();
    let args = ["booking", "create", place, "--person", &person.to_string(), "-o", "json"];
    let common = ["--cluster", &servers, "--timeout", &timeout];
    let output = cluster.cli(&[&common[..], &args[..]].concat()).await.json();
    let row = output.get(0).unwrap_or(&output);
    let id = row["id"].as_u64().expect("a booking has a number");
    let place = row["place"].as_str().expect("a booking has a place").to_owned();
    desk.history.record(person.as_bytes(), Outcome::Booked { id, place });
    let took = began.elapsed();
    assert!(took < COMMAND_DELAY_MAX, "a hung server delayed a command by {took:?}");
    took
}

async fn book_one(desk: &Desk, place: &String) -> (u64, Bytes) {
    let person = desk.new_person().await;
    desk.history.record(&person, Outcome::Unknown);
    let granted = desk.book(booking_items([place]), &person).await.expect("there is a quorum");
    (granted.grants[0].id, person)
}

/// Sends linearizable reads that queue in the hung node's sockets.
fn queue_reads(
    channel: &Channel,
    place: &str,
) -> JoinSet<Result<Response<ListBookingsResponse>, Status>> {
    let facility = place.split("/services/").next().expect("a ward name includes its facility");
    let mut reads = JoinSet::new();
    for _ in 0..QUEUED_REQUESTS {
        let consistency = Some(Consistency { want: Some(Want::Linearizable(true)) });
        let parent = facility.to_owned();
        let page_size = 1_000;
        let request = ListBookingsRequest { parent, page_size, consistency, ..Default::default() };
        let mut bookings = BookingServiceClient::new(channel.clone());
        reads.spawn(async move {
            bookings.list_bookings(with_deadline(REQUEST_TIMEOUT, request)).await
        });
    }
    reads
}

/// Sends bookings that queue in the hung node's sockets. Half of them time out before the node
/// resumes.
fn queue_bookings(
    channel: &Channel,
    desk: &Desk,
    place: &String,
    people: Vec<Bytes>,
) -> JoinSet<(Bytes, Result<Response<GrantResponse>, Status>)> {
    let mut bookings = JoinSet::new();
    for (nth, person) in people.into_iter().enumerate() {
        desk.history.record(&person, Outcome::Unknown);
        let request = book_request(booking_items([place]), &person);
        let timeout = if nth % 2 == 0 { Duration::from_millis(200) } else { REQUEST_TIMEOUT };
        let mut service = BookingServiceClient::new(channel.clone());
        bookings.spawn(async move {
            let response = service.book(with_deadline(timeout, request)).await;
            (person, response)
        });
    }
    bookings
}
