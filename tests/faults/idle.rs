//! Tests with thousands of idle connections, and with a node that runs out of file descriptors.

use crate::support::client::with_deadline;
use crate::support::country::random_person;
use crate::support::desk::{book_request, booking_items};
use crate::support::http2::{PREFACE, SETTINGS};
use crate::support::observer::Outcome;
use crate::support::scenario::env_number;
use crate::support::{
    Cluster, Desk, Load, SyntheticCountry, check_final_state, error_reason, wait_until,
};
use api::v1::ErrorReason;
use api::v1::booking_service_client::BookingServiceClient;
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use std::time::{Duration, Instant};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tonic::Status;
use tonic::transport::Endpoint;

/// Default number of idle connections. Set `CUPO_IDLE` for more.
const IDLE_CONNECTIONS: usize = 1_000;

/// Maximum server memory per idle connection, in bytes: a few times the measured value.
const BYTES_PER_CONNECTION_MAX: u64 = 64 << 10;

/// The file descriptor limit of the node that is made to run out of them. A node uses a quarter of
/// its descriptors for client connections.
const LOW_DESCRIPTOR_LIMIT: u32 = 256;

/// How long one request is retried.
const RETRY_TIMEOUT: Duration = Duration::from_secs(20);

/// An HTTP/2 SETTINGS frame with the ACK flag.
const SETTINGS_ACK: &[u8] = b"\0\0\0\x04\x01\0\0\0\0";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: idle"]
async fn idle_connections_are_cheap_and_do_not_block_bookings() {
    let wanted: usize = env_number("CUPO_IDLE").unwrap_or(IDLE_CONNECTIONS);
    let allowed = raise_descriptor_limit();
    assert!(
        allowed > wanted as u64 + 256,
        "the limit of {allowed} file descriptors is too low for {wanted} connections: raise \
         ulimit -n"
    );
    let mut cluster = Cluster::configure_alone().await;
    cluster.bootstrap_without_policy().await;
    let country = SyntheticCountry::create(&cluster.client(), 6, 2).await;
    let desk = Desk::new(cluster.client(), country, RETRY_TIMEOUT);
    let load = Load::start(&desk, 4, 5);
    let leader = cluster.leader().await;
    // Let the booking load reach its steady memory use before taking the baseline.
    tokio::time::sleep(Duration::from_secs(1)).await;
    let before = cluster.nodes[leader].resident_bytes();
    let started = Instant::now();
    let mut idle = Vec::with_capacity(wanted);
    for _ in 0..wanted {
        idle.push(
            open_http2(&cluster.nodes[leader].address)
                .await
                .expect("the server accepts the connection"),
        );
    }
    let opened = started.elapsed();
    let granted = desk.history.granted_count();
    desk.wait_for_grants_above(granted + 10).await;
    let bytes_each = cluster.nodes[leader].resident_bytes().saturating_sub(before) / wanted as u64;
    eprintln!("{wanted} idle connections opened in {opened:?}, {bytes_each} bytes of memory each");
    assert!(bytes_each < BYTES_PER_CONNECTION_MAX, "an idle connection uses {bytes_each} bytes");
    drop(idle);
    load.stop().await;
    let records = desk.history.records().clone();
    assert_eq!(records.timed_out, [""; 0]);
    assert!(
        records.max_latency < Duration::from_secs(5),
        "the slowest request took {:?}",
        records.max_latency
    );
    assert!(
        !cluster.nodes[leader].read_log().contains("panicked"),
        "{}",
        cluster.nodes[leader].read_log()
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: idle"]
async fn node_out_of_descriptors_rejects_clients_and_recovers() {
    raise_descriptor_limit();
    let mut cluster = Cluster::configure_alone().await;
    let limited_node = 1;
    let ulimit_script = format!("ulimit -n {LOW_DESCRIPTOR_LIMIT} && exec \"$@\"");
    cluster.nodes[limited_node].wrapper =
        ["sh", "-c", &ulimit_script, "sh"].map(str::to_owned).into();
    cluster.bootstrap_without_policy().await;
    let country = SyntheticCountry::create(&cluster.client(), 2, 1).await;
    let desk = Desk::new(cluster.client(), country, RETRY_TIMEOUT);
    let load = Load::start(&desk, 2, 9);
    let address = cluster.nodes[limited_node].address.clone();
    // Let the clients of the background load connect before the node reaches its connection limit,
    // so that they are not rejected.
    wait_until("the desks connect", async || desk.client.status(limited_node).await.is_ok()).await;
    let mut accepted = Vec::new();
    let mut rejected = 0;
    for _ in 0..2 * LOW_DESCRIPTOR_LIMIT {
        match open_http2(&address).await {
            Ok(connection) => accepted.push(connection),
            Err(_) => rejected += 1,
        }
    }
    eprintln!("{} connections accepted, {rejected} rejected", accepted.len());
    assert!(
        rejected > 0,
        "no connection was rejected with {LOW_DESCRIPTOR_LIMIT} descriptors; {} were accepted",
        accepted.len()
    );
    // Beyond its connection limit, the node accepts a few extra connections only to send them an
    // error. Retry until the extra connections opened above have closed and this call receives that
    // error.
    let status = loop {
        let status = book_once(&desk, &address).await.expect_err("the connection limit is reached");
        if status.code() == tonic::Code::Unavailable && error_reason(&status).is_some() {
            break status;
        }
        tokio::time::sleep(Duration::from_millis(200)).await;
    };
    assert_eq!(error_reason(&status), Some(ErrorReason::TooManyConnections), "{status:?}");
    let granted = desk.history.granted_count();
    // The existing connections are still served.
    desk.wait_for_grants_above(granted).await;
    assert!(cluster.nodes[limited_node].is_running(), "{}", cluster.nodes[limited_node].log_tail());

    drop(accepted);
    let started = Instant::now();
    while let Err(status) = book_once(&desk, &address).await {
        assert!(
            started.elapsed() < Duration::from_secs(5),
            "new connections are still rejected: {status:?}"
        );
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    check_final_state(&mut cluster, &desk, load, "out of file descriptors").await;
    let log = cluster.nodes[limited_node].read_log();
    assert!(log.contains("rejecting new connections"), "{log}");
}

/// Opens an HTTP/2 connection and waits for the server's first frame.
async fn open_http2(address: &str) -> std::io::Result<TcpStream> {
    let mut stream = TcpStream::connect(address).await?;
    stream.write_all(&[PREFACE, SETTINGS].concat()).await?;
    let mut frame = [0; 9];
    stream.read_exact(&mut frame).await?;
    stream.write_all(SETTINGS_ACK).await?;
    Ok(stream)
}

/// Books over a new connection, without retries.
async fn book_once(desk: &Desk, address: &str) -> Result<(), Status> {
    let person = random_person();
    let request = book_request(booking_items([desk.country.ward()]), &person);
    desk.history.record(&person, Outcome::Unknown);
    let endpoint = Endpoint::from_shared(format!("http://{address}")).expect("a valid address");
    let connected = endpoint.connect_timeout(Duration::from_secs(1)).connect().await;
    let channel = connected.map_err(|error| Status::unknown(error.to_string()))?;
    let mut service = BookingServiceClient::new(channel);
    service.book(with_deadline(Duration::from_secs(3), request)).await.map(drop)
}

/// Raises this process's file descriptor limit to the hard limit and returns the resulting limit.
fn raise_descriptor_limit() -> u64 {
    let Rlimit { current, maximum } = getrlimit(Resource::Nofile);
    let raised = setrlimit(Resource::Nofile, Rlimit { current: maximum, maximum }).is_ok();
    if raised { maximum } else { current }.unwrap_or(u64::MAX)
}
