//! Clients without gRPC: JSON over HTTP/1.1 and HTTP/2, server-sent events and browsers.

use crate::tokens::{settings_trusting, token_claims};
use crate::world::{World, reason, request_id, ward};
use api::v1;
use auth::BuiltInIssuer;
use gateway::{RateLimit, Settings};
use ledger::model::Role;
use serde_json::{Value, json};
use std::net::SocketAddr;
use std::num::NonZeroU32;
use std::time::Duration;
use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::TcpStream;
use tonic::body::Body;
use tonic::codegen::http::Request;
use tower::Service;

const CLUES: &str = "OCIMB000011";

/// An HTTP response: status, raw headers and body.
struct HttpResponse {
    status: u16,
    head: String,
    body: Vec<u8>,
}

impl HttpResponse {
    fn json(&self) -> Value {
        serde_json::from_slice(&self.body).unwrap_or_else(|_| panic!("not JSON: {}", self.text()))
    }

    fn text(&self) -> String {
        String::from_utf8_lossy(&self.body).into_owned()
    }

    /// Returns the error detail of this type.
    fn detail(&self, kind: &str) -> Value {
        let reply = self.json();
        let kind = format!("type.googleapis.com/google.rpc.{kind}");
        let mut details = reply["error"]["details"].as_array().into_iter().flatten();
        details.find(|detail| detail["@type"] == *kind).cloned().unwrap_or_default()
    }
}

/// Sends an HTTP/1.1 request with this request line, extra headers and body.
async fn start_request(
    world: &World,
    line: &str,
    headers: &str,
    body: &[u8],
) -> BufReader<TcpStream> {
    start_request_at(world.nodes[0].address, line, headers, body).await
}

async fn start_request_at(
    node: SocketAddr,
    line: &str,
    headers: &str,
    body: &[u8],
) -> BufReader<TcpStream> {
    let mut stream = TcpStream::connect(node).await.expect("connect to the node");
    let length = body.len();
    let head = format!(
        "{line} HTTP/1.1\r\nhost: cupo\r\nconnection: close\r\n{headers}content-length: {length}\r\n\r\n"
    );
    stream.write_all(&[head.as_bytes(), body].concat()).await.expect("send the request");
    BufReader::new(stream)
}

async fn send_raw(world: &World, line: &str, headers: &str, body: &[u8]) -> HttpResponse {
    read_response(start_request(world, line, headers, body).await).await
}

async fn read_response(mut stream: BufReader<TcpStream>) -> HttpResponse {
    let mut all = Vec::new();
    stream.read_to_end(&mut all).await.expect("read the response");
    let end = all
        .windows(4)
        .position(|four| four == b"\r\n\r\n")
        .expect("the response has a header section");
    let head = String::from_utf8_lossy(&all[..end]).to_lowercase();
    let status = head.split(' ').nth(1).and_then(|status| status.parse().ok());
    HttpResponse {
        status: status.expect("the response has a status"),
        head,
        body: all[end + 4..].to_vec(),
    }
}

async fn send_json(world: &World, line: &str, body: &Value) -> HttpResponse {
    let body = if body.is_null() { String::new() } else { body.to_string() };
    send_raw(world, line, "accept-language: en\r\n", body.as_bytes()).await
}

async fn world_with_beds(settings: Settings) -> World {
    let world = World::with_settings(1, Settings { runs_dispatcher: false, ..settings }).await;
    world.hospital(CLUES, 2).await;
    world.report(CLUES, 1, 2).await;
    world
}

#[tokio::test]
async fn place_is_found_and_booked_over_json() {
    let world = world_with_beds(Settings::default()).await;
    let search = "GET /v1/places:search?need.bed.area=BED_AREA_GENERAL\
                  &need.near.latitude=17.06&need.near.longitude=-96.72";
    let search_response = send_json(&world, search, &Value::Null).await;
    assert_eq!(search_response.status, 200, "{}", search_response.text());
    let place = search_response.json()["candidates"][0]["place"].clone();
    assert_eq!(place, ward(CLUES));
    let book = json!({ "legs": [{ "candidates": [{ "name": place }] }] });
    let key = format!("accept-language: en\r\nidempotency-key: {}\r\n", request_id());
    let text = book.to_string();
    let first = send_raw(&world, "POST /v1/bookings", &key, text.as_bytes()).await;
    let again = send_raw(&world, "POST /v1/bookings", &key, text.as_bytes()).await;
    assert_eq!((first.status, first.text()), (200, again.text()), "one request, one booking");
    let name = first.json()["grants"][0]["name"]
        .as_str()
        .expect("the response has a booking name")
        .to_owned();
    let request = v1::GetBookingRequest { name: name.clone(), ..Default::default() };
    world.booking().await.get_booking(request).await.expect("the booking is visible over gRPC");
    let other = send_json(&world, "POST /v1/bookings", &book).await;
    assert_ne!(
        other.json()["grants"][0]["name"],
        name,
        "a request without a key makes a new booking"
    );
    let full = send_json(&world, "POST /v1/bookings", &book).await;
    assert_eq!((full.status, full.detail("ErrorInfo")["reason"].clone()), (409, "TAKEN".into()));
    let cancelled = send_json(&world, &format!("POST /v1/{name}:cancel"), &Value::Null).await;
    assert_eq!(cancelled.status, 200, "{}", cancelled.text());
}

#[tokio::test]
async fn errors_have_a_status_reason_and_localized_message() {
    let world = world_with_beds(Settings::default()).await;
    let rows = [
        ("GET /v1/facilities/OCIMB999999", json!(null), 404, "UNKNOWN_FACILITY"),
        ("GET /v1/facilities?colour=red", json!(null), 400, "INVALID_ARGUMENT"),
        ("GET /v1/nothing", json!(null), 404, "UNKNOWN_PATH"),
        ("DELETE /v1/bookings", json!(null), 405, "UNKNOWN_PATH"),
        ("POST /livez", json!(null), 405, "UNKNOWN_PATH"),
        ("POST /v1/bookings", json!({ "legs": 1 }), 400, "INVALID_ARGUMENT"),
        ("POST /v1/bookings", json!({}), 400, "INVALID_ARGUMENT"),
        ("POST /v1/bookings", json!({ "requestId": "x" }), 400, "INVALID_ARGUMENT"),
    ];
    for (line, body, status, reason) in rows {
        let rejected = send_json(&world, line, &body).await;
        let actual = (rejected.status, rejected.detail("ErrorInfo")["reason"].clone());
        assert_eq!(actual, (status, reason.into()), "{line}: {}", rejected.text());
        assert_eq!(rejected.detail("LocalizedMessage")["locale"], "en");
    }
    let invalid =
        send_json(&world, "POST /v1/bookings", &json!({ "legs": [{ "place": 1 }] })).await;
    assert_eq!(invalid.detail("BadRequest")["fieldViolations"][0]["field"], "legs[0].place");
    let truncated = send_raw(&world, "POST /v1/bookings", "", b"{").await;
    assert!(
        truncated.detail("LocalizedMessage")["message"]
            .as_str()
            .expect("a text")
            .contains("línea 1")
    );
    let large = vec![b' '; (4 << 20) + 1];
    let large = send_raw(&world, "POST /v1/bookings", "", &large).await;
    assert_eq!(large.detail("ErrorInfo")["reason"], "MESSAGE_TOO_LARGE");
    let late = send_raw(&world, "GET /v1/facilities", "grpc-timeout: 121S\r\n", b"").await;
    assert_eq!(late.detail("ErrorInfo")["reason"], "DEADLINE_TOO_LONG");
}

/// JSON shares gRPC's rate limit, and reports the retry delay.
#[tokio::test]
async fn json_shares_the_grpc_rate_limit() {
    let one = RateLimit { per_second: NonZeroU32::MIN, burst: NonZeroU32::MIN };
    let settings = Settings { loopback_limit_per_caller: one, ..Settings::default() };
    let world = World::uninitialized(1, settings).await;
    let request = v1::GetStatusRequest {};
    world.cluster().await.get_status(request).await.expect("the first call is within the limit");
    let rejected = send_json(&world, "GET /v1/cluster", &Value::Null).await;
    assert_eq!(rejected.status, 429, "{}", rejected.text());
    assert!(rejected.head.contains("retry-after: 1"), "{}", rejected.head);
}

#[tokio::test]
async fn server_endpoints_respond_before_bootstrap() {
    let world = World::uninitialized(1, Settings::default()).await;
    for (path, status) in [("/", 200), ("/livez", 200), ("/readyz", 503), ("/openapi.json", 200)] {
        let reply = send_json(&world, &format!("GET {path}"), &Value::Null).await;
        assert_eq!(reply.status, status, "{path}");
    }
    let head = send_json(&world, "HEAD /livez", &Value::Null).await;
    assert_eq!((head.status, head.body.len()), (200, 0));
    let world = World::new(1).await;
    assert_eq!(send_json(&world, "GET /readyz", &Value::Null).await.status, 200);
}

/// Returns the id and data of a stream's next event.
async fn read_next_event(stream: &mut BufReader<TcpStream>) -> (String, Value) {
    let mut id = String::new();
    let mut data = Value::Null;
    loop {
        let mut line = String::new();
        let read = tokio::time::timeout(Duration::from_secs(15), stream.read_line(&mut line));
        assert!(
            read.await.expect("an event arrives in time").expect("the stream has no error") > 0,
            "the stream ended"
        );
        match line.trim_end().split_once(": ") {
            Some(("id", value)) => id = value.to_owned(),
            Some(("data", value)) => {
                data = serde_json::from_str(value).expect("the event data is JSON")
            }
            _ if line.trim().is_empty() && !data.is_null() => return (id, data),
            _ => {}
        }
    }
}

#[tokio::test]
async fn watch_streams_resumable_server_sent_events() {
    let mut world = world_with_beds(Settings::default()).await;
    let line = "GET /v1/capacities:watch";
    let mut watch = start_request(&world, line, "", b"").await;
    let (last_id, first) = read_next_event(&mut watch).await;
    assert_eq!(first["current"]["complete"], true, "{first}");
    drop(watch);
    let outcome = world.report(CLUES, 2, 1).await;
    assert_eq!(outcome.reason(), v1::ErrorReason::Unspecified);
    let mut resumed =
        start_request(&world, line, &format!("last-event-id: {last_id}\r\n"), b"").await;
    let (next, missed) = read_next_event(&mut resumed).await;
    assert!(!missed["events"]["events"].as_array().expect("events").is_empty(), "{missed}");
    assert!(next.parse::<u64>().expect("a revision") > last_id.parse::<u64>().expect("a revision"));
    world.stop(0).await;
    let mut rest = String::new();
    resumed.read_to_string(&mut rest).await.expect("the stream ends cleanly");
    assert!(rest.contains("event: error") && rest.contains("STOPPING"), "{rest}");
}

#[tokio::test]
async fn cors_allows_only_configured_origins() {
    let site = "https://citas.example.mx";
    let settings = Settings { allowed_origins: vec![site.to_owned()], ..Settings::default() };
    let world = World::with_settings(1, Settings { runs_dispatcher: false, ..settings }).await;
    let origin_header = format!("origin: {site}\r\n");
    let preflight_headers = format!(
        "{origin_header}access-control-request-method: POST\r\naccess-control-request-headers: x-grpc-web\r\n"
    );
    let allowed = send_raw(&world, "OPTIONS /v1/bookings", &preflight_headers, b"").await;
    assert_eq!(allowed.status, 204);
    assert!(allowed.head.contains("access-control-allow-headers: x-grpc-web"), "{}", allowed.head);
    let reply = send_raw(&world, "GET /v1/institutions", &origin_header, b"").await;
    assert!(reply.head.contains(&format!("access-control-allow-origin: {site}")), "{}", reply.head);
    for line in ["OPTIONS /v1/bookings", "POST /v1/bookings", "GET /livez"] {
        let other = preflight_headers.replace("citas", "otras");
        let rejected = send_raw(&world, line, &other, b"").await;
        assert_eq!(rejected.status, 403, "{line}");
        assert!(!rejected.head.contains("access-control"), "{}", rejected.head);
    }
    // Send an empty gRPC-Web message: five zero bytes, for the flag and the length. The response
    // carries its trailers as a separate frame in the body.
    let frames =
        format!("{origin_header}content-type: application/grpc-web+proto\r\nx-grpc-web: 1\r\n");
    let path = "POST /cupo.v1.CatalogueService/ListInstitutions";
    let reply = send_raw(&world, path, &frames, &[0; 5]).await;
    assert_eq!(reply.status, 200, "{}", reply.head);
    assert!(
        reply.text().contains("IMB") && reply.text().contains("grpc-status:0"),
        "{}",
        reply.text()
    );
    assert!(reply.head.contains("access-control-expose-headers: grpc-status"), "{}", reply.head);
}

#[tokio::test]
async fn json_is_served_over_http_2() {
    let world = World::new(1).await;
    let uri = format!("http://{}/v1/institutions", world.nodes[0].address);
    let request = Request::get(uri).body(Body::empty()).expect("build the request");
    let mut channel = world.channel(0).await;
    std::future::poll_fn(|context| channel.poll_ready(context))
        .await
        .expect("the channel is ready");
    let reply = channel.call(request).await.expect("the node responds");
    assert_eq!(
        (reply.status().as_u16(), reply.headers()["content-type"].as_bytes()),
        (200, &b"application/json"[..])
    );
}

#[tokio::test]
async fn head_response_has_no_body_over_http_2() {
    let world = World::new(1).await;
    let mut channel = world.channel(0).await;
    for (path, status) in [("/readyz", 200), ("/v1/institutions", 200), ("/v1/nothing", 404)] {
        let uri = format!("http://{}{path}", world.nodes[0].address);
        let request = Request::head(uri).body(Body::empty()).expect("build the request");
        std::future::poll_fn(|context| channel.poll_ready(context))
            .await
            .expect("the channel is ready");

        let response = channel.call(request).await.expect("the node responds");
        assert_eq!(response.status(), status, "{path}");

        let body = axum::body::Body::new(response.into_body());
        let bytes = axum::body::to_bytes(body, usize::MAX).await.expect("the stream ends cleanly");
        assert!(bytes.is_empty(), "{path}");
    }
}

/// Books `beds` beds at a node with an idempotency key and extra headers.
async fn book_with_key(node: SocketAddr, key: &str, headers: &str, beds: usize) -> HttpResponse {
    let legs = vec![json!({ "candidates": [{ "name": ward(CLUES) }] }); beds];
    let body = json!({ "legs": legs }).to_string();
    let headers = format!("{headers}idempotency-key: {key}\r\n");
    read_response(start_request_at(node, "POST /v1/bookings", &headers, body.as_bytes()).await)
        .await
}

fn booking_name(booked: &HttpResponse) -> String {
    assert_eq!(booked.status, 200, "{}", booked.text());
    booked.json()["grants"][0]["name"].as_str().expect("a name").to_owned()
}

#[tokio::test]
async fn any_idempotency_key_books_once_across_nodes() {
    let world = World::new(3).await;
    world.hospital(CLUES, 20).await;
    world.report(CLUES, 1, 20).await;
    let first = world.nodes[0].address;
    let longest = "k".repeat(255);
    let mut names = std::collections::BTreeSet::new();
    for key in ["3f2c1a5e-0b7d-4c1e-9a55-2f6d8c3b1a90", "1", "cita número 17", &longest] {
        let racing = world.nodes.iter().map(|node| book_with_key(node.address, key, "", 1));
        let mut responses = futures::future::join_all(racing).await;
        responses.push(book_with_key(first, &format!("\"{key}\""), "", 1).await);
        names.extend(responses.iter().map(booking_name));
        let other = book_with_key(first, key, "", 2).await;
        assert_eq!(other.detail("ErrorInfo")["reason"], "REQUEST_REUSED", "{key}");
    }
    assert_eq!(names.len(), 4, "one booking for each key: {names:?}");
    for key in ["", "\"\"", &"k".repeat(256)] {
        let rejected = book_with_key(first, key, "", 1).await;
        assert_eq!(rejected.detail("BadRequest")["fieldViolations"][0]["field"], "Idempotency-Key");
    }
}

#[tokio::test]
async fn idempotency_keys_are_scoped_to_their_caller() {
    let issuer = BuiltInIssuer::generate("three").expect("an issuer");
    let world = world_with_beds(settings_trusting(&issuer)).await;
    let node = world.nodes[0].address;
    let mut names = Vec::new();
    for desk in [1, 2, 1] {
        let token = issuer.issue(&token_claims(desk, Role::Desk)).expect("a token");
        let header = format!("authorization: Bearer {token}\r\n");
        names.push(booking_name(&book_with_key(node, "1", &header, 1).await));
    }
    assert!(names[0] != names[1] && names[0] == names[2], "{names:?}");

    // A forwarded request is not trusted as a loopback one, so it is anonymous.
    let anonymous = "x-forwarded-for: 192.0.2.7\r\nidempotency-key: 2\r\n";
    let requests = || world.nodes[0].replica.view().request_counts();
    let before = requests();
    for line in ["POST /v1/bookings", "POST /v1/caller:signIn"] {
        assert_ne!(send_raw(&world, line, anonymous, b"{}").await.status, 200);
    }
    assert_eq!(requests(), before, "an anonymous key is not written to the log");
}

/// Like most HTTP libraries, this client sends its whole request before it reads the response.
#[tokio::test]
async fn oversized_requests_get_a_readable_response() {
    let world = World::new(1).await;
    let body = vec![b' '; 32 << 20];
    let large = send_raw(&world, "POST /v1/bookings", "", &body).await;
    assert_eq!(large.status, 413);
    assert_eq!(large.detail("ErrorInfo")["metadata"]["maxBytes"], "4194304");
    assert_eq!(send_raw(&world, "POST /v1/nothing", "", &body).await.status, 404);

    let cookie = |bytes| format!("cookie: {}\r\n", "x".repeat(bytes));
    let large = send_raw(&world, "GET /v1/facilities", &cookie(20_000), b"").await;
    assert_eq!((large.status, &large.json()["error"]["code"]), (431, &json!(431)));
    assert!(large.text().contains("the headers exceed 16384 bytes"), "{}", large.text());
    assert_eq!(send_raw(&world, "GET /v1/facilities", &cookie(32 << 20), b"").await.status, 431);
}

#[tokio::test]
async fn oversized_headers_are_explained_over_http_2() {
    let world = World::new(1).await;
    let uri = format!("http://{}/livez", world.nodes[0].address);
    let large = "x".repeat(100_000);
    let request = Request::get(uri).header("cookie", &large).body(Body::empty());
    let mut channel = world.channel(0).await;
    std::future::poll_fn(|context| channel.poll_ready(context))
        .await
        .expect("the channel is ready");
    let rejected = channel.call(request.expect("a request")).await.expect("a response");
    assert_eq!(rejected.status(), 431);
    assert_eq!(rejected.headers()["content-type"], "application/json");

    let mut request = tonic::Request::new(v1::GetStatusRequest {});
    request.metadata_mut().insert("x-large", large.parse().expect("ASCII"));
    let rejected = world.cluster().await.get_status(request).await.expect_err("too large");
    assert_eq!(reason(&rejected), "MESSAGE_TOO_LARGE");
}
