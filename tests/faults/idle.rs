//! Tests with thousands of idle connections, and with a node that runs out of file descriptors.

use crate::support::client::within;
use crate::support::desk::{booking, legs};
use crate::support::greeting::{PREFACE, SETTINGS};
use crate::support::nation::somebody;
use crate::support::observer::Told;
use crate::support::story::said;
use crate::support::{Cluster, Desk, Load, Nation, reason_of, verdict};
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use std::time::{Duration, Instant};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tonic::Status;
use tonic::transport::Endpoint;
use wire::v1::ErrorReason;
use wire::v1::booking_service_client::BookingServiceClient;

/// Default number of idle connections. Set `CUPO_IDLE` for more.
const IDLE: usize = 1_000;

/// Maximum server memory per idle connection, in bytes: a few times the measured value.
const BYTES_PER_CONNECTION_MAX: u64 = 64 << 10;

/// File descriptor limit of the constrained node. A quarter of them are for client connections.
const FEW: u32 = 256;

/// How long one request is retried.
const PATIENCE: Duration = Duration::from_secs(20);

/// An HTTP/2 SETTINGS frame with the ACK flag.
const ACKNOWLEDGED: &[u8] = b"\0\0\0\x04\x01\0\0\0\0";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn idle_connections_are_cheap_and_do_not_block_bookings() {
    let wanted: usize = said("CUPO_IDLE").unwrap_or(IDLE);
    let allowed = raise_descriptors();
    assert!(
        allowed > wanted as u64 + 256,
        "the limit of {allowed} file descriptors is too low for {wanted} connections: raise \
         ulimit -n"
    );
    let cluster = Cluster::start().await;
    let nation = Nation::found(&cluster.client(), 6, 2).await;
    let desk = Desk::new(cluster.client(), nation, PATIENCE);
    let load = Load::start(&desk, 4, 5);
    let busy = cluster.leader().await;
    // Let the booking load reach its steady memory use before taking the baseline.
    tokio::time::sleep(Duration::from_secs(1)).await;
    let before = cluster.nodes[busy].memory();
    let began = Instant::now();
    let mut idle = Vec::with_capacity(wanted);
    for _ in 0..wanted {
        idle.push(
            greet(&cluster.nodes[busy].address).await.expect("the server accepts the connection"),
        );
    }
    let (opened, given) = (began.elapsed(), desk.notes.given());
    tokio::time::sleep(Duration::from_secs(1)).await;
    assert!(desk.notes.given() > given, "no booking succeeded with {wanted} idle connections open");
    let each = cluster.nodes[busy].memory().saturating_sub(before) / wanted as u64;
    eprintln!("{wanted} idle connections opened in {opened:?}, {each} bytes of memory each");
    assert!(each < BYTES_PER_CONNECTION_MAX, "an idle connection uses {each} bytes");
    drop(idle);
    load.stop().await;
    let pages = desk.notes.pages().clone();
    assert_eq!(pages.unanswered, [""; 0]);
    assert!(pages.longest < Duration::from_secs(5), "the slowest request took {:?}", pages.longest);
    assert!(!cluster.nodes[busy].words().contains("panicked"), "{}", cluster.nodes[busy].words());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn node_out_of_descriptors_rejects_clients_and_recovers() {
    raise_descriptors();
    let mut cluster = Cluster::files().await;
    let few = 1;
    let bounded = format!("ulimit -n {FEW} && exec \"$@\"");
    cluster.nodes[few].run_by = ["sh", "-c", &bounded, "sh"].map(str::to_owned).into();
    cluster.begin().await;
    let nation = Nation::found(&cluster.client(), 2, 1).await;
    let desk = Desk::new(cluster.client(), nation, PATIENCE);
    let load = Load::start(&desk, 2, 9);
    let address = cluster.nodes[few].address.clone();
    // The load clients connect first, so they keep their connections.
    tokio::time::sleep(Duration::from_millis(300)).await;
    let (mut seated, mut turned_away) = (Vec::new(), 0);
    for _ in 0..2 * FEW {
        match greet(&address).await {
            Ok(connection) => seated.push(connection),
            Err(_) => turned_away += 1,
        }
    }
    eprintln!("{} connections accepted, {turned_away} rejected", seated.len());
    assert!(
        turned_away > 0,
        "no connection was rejected with {FEW} descriptors; {} were accepted",
        seated.len()
    );
    // Retry until the connections that were accepted only to receive an error have been closed.
    let told = loop {
        let told = book_once(&desk, &address).await.expect_err("the connection limit is reached");
        if told.code() == tonic::Code::Unavailable && reason_of(&told).is_some() {
            break told;
        }
        tokio::time::sleep(Duration::from_millis(200)).await;
    };
    assert_eq!(reason_of(&told), Some(ErrorReason::TooManyConnections), "{told:?}");
    let given = desk.notes.given();
    tokio::time::sleep(Duration::from_secs(1)).await;
    assert!(desk.notes.given() > given, "existing connections are not served");
    assert!(cluster.nodes[few].lives(), "{}", cluster.nodes[few].last_words());

    drop(seated);
    let began = Instant::now();
    while let Err(status) = book_once(&desk, &address).await {
        assert!(
            began.elapsed() < Duration::from_secs(5),
            "new connections are still rejected: {status:?}"
        );
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    verdict(&mut cluster, &desk, load, "out of file descriptors").await;
    let words = cluster.nodes[few].words();
    assert!(words.contains("others are turned away"), "{words}");
}

/// Opens an HTTP/2 connection and waits for the server's first frame.
async fn greet(address: &str) -> std::io::Result<TcpStream> {
    let mut stream = TcpStream::connect(address).await?;
    stream.write_all(&[PREFACE, SETTINGS].concat()).await?;
    let mut frame = [0; 9];
    stream.read_exact(&mut frame).await?;
    stream.write_all(ACKNOWLEDGED).await?;
    Ok(stream)
}

/// Books over a new connection, without retries.
async fn book_once(desk: &Desk, address: &str) -> Result<(), Status> {
    let person = somebody();
    let request = booking(legs([desk.nation.ward()]), &person);
    desk.notes.tell(&person, Told::Nothing);
    let endpoint = Endpoint::from_shared(format!("http://{address}")).expect("a valid address");
    let connected = endpoint.connect_timeout(Duration::from_secs(1)).connect().await;
    let channel = connected.map_err(|error| Status::unknown(error.to_string()))?;
    let mut service = BookingServiceClient::new(channel);
    service.book(within(Duration::from_secs(3), request)).await.map(drop)
}

/// Raises this process's file descriptor limit to the hard limit and returns the resulting limit.
fn raise_descriptors() -> u64 {
    let Rlimit { current, maximum } = getrlimit(Resource::Nofile);
    let raised = setrlimit(Resource::Nofile, Rlimit { current: maximum, maximum }).is_ok();
    if raised { maximum } else { current }.unwrap_or(u64::MAX)
}
