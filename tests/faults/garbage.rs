//! Sends malformed input to the client port and the peer port.

use crate::support::client::with_deadline;
use crate::support::country::random_person;
use crate::support::desk::{book_request, booking_items};
use crate::support::http2::{self, PREFACE, SETTINGS};
use crate::support::observer::{Outcome, check_history};
use crate::support::scenario::seed;
use crate::support::{Cluster, Desk, SyntheticCountry};
use api::v1::booking_service_client::BookingServiceClient;
use bytes::Bytes;
use h2::client::SendRequest;
use rand::rngs::StdRng;
use rand::{Rng, RngExt, SeedableRng};
use std::time::{Duration, Instant};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

/// How long a client waits for a response.
const RESPONSE_TIMEOUT: Duration = Duration::from_millis(500);

/// The limit on a node's memory growth over the whole test, in bytes.
const MEMORY_GROWTH_BYTES_MAX: u64 = 96 << 20;

/// The gRPC code UNIMPLEMENTED.
const UNIMPLEMENTED: &str = "12";

/// The name of the test case whose message consists only of empty protobuf submessages. The client
/// port parses the submessages as the items of a booking request, and the peer port as the headers
/// in which a peer identifies itself.
const EMPTY_PARTS_CASE: &str = "half a million empty parts";

/// The size of the large malformed inputs, in bytes.
const LONG_GARBAGE_BYTES: usize = 1 << 20;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn node_survives_malformed_input_and_keeps_booking() {
    let seed = seed();
    eprintln!("to reproduce: CUPO_SEED={seed} cargo test -p tests garbage");
    let mut rng = StdRng::seed_from_u64(seed);
    let mut cluster = Cluster::configure().await;
    // Bookings are not retried here, so an election would fail one.
    cluster.slow_down_elections(5);
    cluster.bootstrap_without_policy().await;
    let country = SyntheticCountry::create(&cluster.client(), 2, 1).await;
    let desk = Desk::new(cluster.client(), country, Duration::from_secs(5));
    let node_index = cluster.leader().await;
    let process = cluster.nodes[node_index].pid();
    let client_address = cluster.nodes[node_index].address.clone();
    let peer_address = format!("127.0.0.1:{}", cluster.peer_port(node_index));
    let before = cluster.nodes[node_index].resident_bytes();

    for (name, bytes) in malformed_streams(&mut rng) {
        for address in [&client_address, &peer_address] {
            send_raw(address, &bytes).await;
        }
        assert_booking_succeeds(&desk, node_index, name).await;
    }
    for (name, body) in malformed_bodies(&mut rng) {
        let methods = [
            (&client_address, "/cupo.v1.BookingService/Book"),
            (&peer_address, "/cupo.internal.v1.PeerService/Converse"),
        ];
        for (address, path) in methods {
            let code = call_with_raw_body(address, path, body.clone()).await;
            eprintln!("{name}: {path} returns {code:?}");
            // UNIMPLEMENTED does not count as a rejection, since it means that the input was never
            // parsed. The peer port may return OK for the empty submessages, which it reads as an
            // anonymous handshake followed by no request.
            let is_empty_handshake = name == EMPTY_PARTS_CASE
                && address == &peer_address
                && code.as_deref() == Some("0");
            let rejected = code.is_some_and(|code| code != "0" && code != UNIMPLEMENTED);
            assert!(
                rejected || is_empty_handshake,
                "{name}: {path} did not reject it, seed {seed}"
            );
        }
        assert_booking_succeeds(&desk, node_index, name).await;
    }
    let unknown_method =
        call_with_raw_body(&client_address, "/cupo.v1.BookingService/Steal", Bytes::new()).await;
    assert_eq!(unknown_method.as_deref(), Some(UNIMPLEMENTED));

    let grown = cluster.nodes[node_index].resident_bytes().saturating_sub(before);
    eprintln!("memory grew by {} KiB in total", grown >> 10);
    assert!(grown < MEMORY_GROWTH_BYTES_MAX, "memory grew by {grown} bytes, seed {seed}");
    assert!(
        cluster.nodes[node_index].is_running() && cluster.nodes[node_index].pid() == process,
        "seed {seed}"
    );
    let history = desk.history.records().clone();
    cluster.wait_until_converged().await;
    for (node_index, node) in cluster.nodes.iter().enumerate() {
        let log = node.read_log();
        assert!(!log.contains("panicked"), "seed {seed}: {log}");
        let violations = check_history(&desk.client, node_index, &desk.country, &history).await;
        assert!(
            violations.is_empty(),
            "seed {seed}, node {}:\n{}",
            node_index + 1,
            violations.join("\n")
        );
    }
}

/// Returns byte streams that are not HTTP/2, or that start as HTTP/2 and become invalid.
fn malformed_streams(rng: &mut StdRng) -> Vec<(&'static str, Vec<u8>)> {
    let greeting = [PREFACE, SETTINGS].concat();
    let after = |rest: &[u8]| [&greeting, rest].concat();
    let frame = |kind: u8, flags: u8, stream: u32, payload: &[u8]| {
        let length = u32::try_from(payload.len()).expect("a frame is short").to_be_bytes();
        [&length[1..], &[kind, flags], &stream.to_be_bytes(), payload].concat()
    };
    let mut noise = |length| {
        let mut bytes = vec![0; length];
        rng.fill_bytes(&mut bytes);
        bytes
    };
    // An endless sequence of CONTINUATION frames.
    let mut endless = after(&frame(1, 0, 1, &[0x82]));
    for _ in 0..2_000 {
        endless.extend(frame(9, 0, 1, &[0, 1, b'a', 1, b'b']));
    }
    // Streams that are opened and reset at once.
    let mut reset_streams = greeting.clone();
    for nth in 0..2_000 {
        let stream = 2 * nth + 1;
        reset_streams.extend(frame(1, 4, stream, &[0x83, 0x86, 0x84, 0x41, 1, b'x']));
        reset_streams.extend(frame(3, 0, stream, &[0, 0, 0, 8]));
    }
    let settings = frame(4, 0, 0, &[0, 4, 0xff, 0xff, 0xff, 0xff]);
    let window = frame(8, 0, 0, &[0x7f, 0xff, 0xff, 0xff]);
    let mut pings = greeting.clone();
    for _ in 0..10_000 {
        pings.extend(frame(6, 0, 0, &[0; 8]));
    }
    vec![
        ("nothing", Vec::new()),
        ("one byte", vec![b'P']),
        ("noise", noise(LONG_GARBAGE_BYTES)),
        ("an older protocol", b"GET / HTTP/1.1\r\nHost: x\r\n\r\n".to_vec()),
        ("a TLS ClientHello", [&[22, 3, 1, 2, 0, 1, 0, 1, 0xfc, 3, 3][..], &noise(507)].concat()),
        ("half a preface", PREFACE[..12].to_vec()),
        ("a preface and noise", [PREFACE, &noise(LONG_GARBAGE_BYTES)].concat()),
        ("settings and noise", after(&noise(LONG_GARBAGE_BYTES))),
        ("the longest frame", after(&[0xff, 0xff, 0xff, 0, 0, 0, 0, 0, 1])),
        ("half a frame", after(&[0, 0, 100, 1, 4, 0, 0, 0, 1, 0x82])),
        ("data on no stream", after(&frame(0, 0, 1, &[1; 100]))),
        ("random headers", after(&frame(1, 4, 1, &noise(4_000)))),
        ("endless headers", endless),
        ("rapidly reset streams", reset_streams),
        ("invalid settings", after(&settings)),
        ("window overflow", after(&[&window[..], &window].concat())),
        ("a ping flood", pings),
    ]
}

/// Returns request bodies that are valid HTTP/2 but not valid gRPC messages.
fn malformed_bodies(rng: &mut StdRng) -> Vec<(&'static str, Bytes)> {
    let framed = |flag: u8, declared: u32, payload: &[u8]| {
        Bytes::from([&[flag], &declared.to_be_bytes()[..], payload].concat())
    };
    let whole = |payload: &[u8]| {
        framed(0, u32::try_from(payload.len()).expect("a message is short"), payload)
    };
    let mut noise = vec![0; 4_096];
    rng.fill_bytes(&mut noise);
    let cut = rng.random_range(1..5);
    // Deeply nested submessages, each with a correct length.
    let nested = (0..2_000).fold(Vec::new(), |inner: Vec<u8>, _| {
        let low = (inner.len() & 0x7f) as u8 | 0x80;
        let high = (inner.len() >> 7) as u8 & 0x7f;
        if inner.len() > 16_000 { inner } else { [&[0x0a, low, high][..], &inner].concat() }
    });
    // Half a million empty items take one megabyte on the wire, but many megabytes once decoded.
    let many = [0x0a, 0].repeat(500_000);
    vec![
        ("an empty body", Bytes::new()),
        ("a truncated message header", Bytes::copy_from_slice(&[0; 5][..cut])),
        ("less than declared", framed(0, 1_000, &[1, 2, 3])),
        ("more than declared", framed(0, 2, &[0xff; 64])),
        ("four gigabytes declared", framed(0, u32::MAX, &[0; 64])),
        ("a megabyte more than allowed", framed(0, 3 << 20, &noise)),
        ("compressed without an encoding", framed(1, 3, &[1, 2, 3])),
        ("an unknown flag", framed(7, 3, &[1, 2, 3])),
        ("a truncated message", whole(&[0x0a, 0x7f, 1, 2])),
        ("an unterminated varint", whole(&[0xff; 32])),
        ("a random message", whole(&noise)),
        ("deeply nested messages", whole(&nested)),
        (EMPTY_PARTS_CASE, whole(&many)),
    ]
}

/// Sends raw bytes and briefly drains the response.
async fn send_raw(address: &str, bytes: &[u8]) {
    let mut stream = TcpStream::connect(address).await.expect("the node accepts connections");
    let until = Instant::now() + RESPONSE_TIMEOUT;
    let exchange = async {
        // The server may close the connection before all bytes are sent.
        drop(stream.write_all(bytes).await);
        let mut response = vec![0; 16 << 10];
        while let Ok(1..) = stream.read(&mut response).await {}
    };
    drop(tokio::time::timeout_at(until.into(), exchange).await);
}

/// Calls a method with an arbitrary body. Returns the gRPC status code, or `None` if the connection
/// was closed.
async fn call_with_raw_body(address: &str, path: &str, body: Bytes) -> Option<String> {
    let stream = TcpStream::connect(address).await.expect("the node accepts connections");
    let (sender, connection) = h2::client::handshake(stream).await.ok()?;
    let running = tokio::spawn(connection);
    let response =
        tokio::time::timeout(Duration::from_secs(5), send_request(sender, address, path, body))
            .await
            .expect("the node responds to garbage in time");
    running.abort();
    response
}

async fn send_request(
    sender: SendRequest<Bytes>,
    address: &str,
    path: &str,
    body: Bytes,
) -> Option<String> {
    let mut sender = sender.ready().await.ok()?;
    let request = http2::grpc_request(address, path);
    let (response, mut request_body) = sender.send_request(request, false).ok()?;
    // The server may reject the request before the whole body is sent.
    drop(request_body.send_data(body, true));
    let response = response.await.ok()?;
    let text = |headers: &tonic::codegen::http::HeaderMap| {
        Some(headers.get("grpc-status")?.to_str().ok()?.to_owned())
    };
    if let Some(code) = text(response.headers()) {
        return Some(code);
    }
    let mut rest = response.into_body();
    while let Some(Ok(part)) = rest.data().await {
        drop(rest.flow_control().release_capacity(part.len()));
    }
    text(&rest.trailers().await.ok()??)
}

/// Checks that a booking at this node succeeds on the first attempt.
async fn assert_booking_succeeds(desk: &Desk, node_index: usize, after: &str) {
    let taken = |place: &str| {
        let history = desk.history.records();
        history
            .outcomes
            .values()
            .any(|outcome| matches!(outcome, Outcome::Booked { place: booked_place, .. } if booked_place == place))
    };
    let slot = desk.country.slots().find(|place| !taken(place)).expect("a free slot");
    let person = random_person();
    let request = book_request(booking_items([slot]), &person);
    let mut service = BookingServiceClient::new(desk.client.channel(node_index));
    let response = service.book(with_deadline(Duration::from_secs(5), request)).await;
    let granted =
        response.unwrap_or_else(|status| panic!("after {after}: {status:?}")).into_inner();
    let grant = &granted.grants[0];
    desk.history.record(&person, Outcome::Booked { id: grant.id, place: grant.place.clone() });
}
