//! Tests of endpoint selection, retries, request IDs and error explanations.

pub(crate) mod compatibility;
#[path = "../../../../tests/compatibility/permitted.rs"]
mod permitted;

use super::endpoints::{DEFAULT_ENDPOINTS, parse_endpoints};
use super::{CallKind, ClientError, Session};
use api::v1::GetStatusRequest;
use api::v1::cluster_service_client::ClusterServiceClient;
use errors::{Exit, Explain};
use std::collections::HashMap;
use std::path::Path;
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};
use tonic::codegen::http::{HeaderMap, Response};
use tonic::{Code, Status};
use tonic_types::{ErrorDetails, StatusExt};
use uuid::Uuid;

fn three_node_config() -> std::path::PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../cluster/three/cluster.toml")
}

#[test]
fn endpoints_parse_from_addresses_or_file() {
    let parse = |setting: &str| parse_endpoints(setting).ok();
    assert_eq!(parse("a:1"), Some(vec!["a:1".into()]));
    assert_eq!(parse(" a:1 ,, b:2"), Some(vec!["a:1".into(), "b:2".into()]));
    assert_eq!(parse("[::1]:7401"), Some(vec!["[::1]:7401".into()]));
    assert_eq!(parse("https://a:1, b:2"), Some(vec!["a:1".into(), "b:2".into()]));
    assert_eq!(parse(&three_node_config().display().to_string()), parse(DEFAULT_ENDPOINTS));
    for invalid in ["", ",", "host", "host:port", "host:99999", "a:1/x", "/nowhere/cluster.toml"] {
        assert_eq!(parse(invalid), None, "{invalid}");
    }
}

#[test]
fn default_endpoints_match_three_node_cluster() {
    let cluster = configuration::read_cluster(&three_node_config())
        .expect("the checked-in cluster file is valid");
    let members: Vec<String> =
        cluster.members.iter().map(|member| member.address.to_string()).collect();
    assert_eq!(members.join(","), DEFAULT_ENDPOINTS);
}

/// The addresses in this test are never contacted: it makes no calls, and a session only connects
/// on its first call.
#[tokio::test]
async fn token_is_not_sent_over_remote_plaintext() {
    let session = |address: &str| {
        let servers = vec!["127.0.0.1:1".to_owned(), address.to_owned()];
        Session::from_addresses(servers, Duration::ZERO, Uuid::now_v7()).expect("valid addresses")
    };
    for local in ["127.0.0.2:1", "[::1]:1", "localhost:1"] {
        let signed_in = session(local).with_token("a.b.c").expect(local);
        assert!(signed_in.is_signed_in() && !format!("{signed_in:?}").contains("a.b.c"), "{local}");
        let elsewhere = signed_in.with_servers(vec!["cupo.example:1".to_owned()]);
        assert!(matches!(elsewhere, Err(ClientError::TokenOverPlaintext { .. })), "{local}");
    }
    for remote in ["cupo.example:1", "10.0.0.1:1", "127.0.0.1.cupo.example:1"] {
        let rejected = session(remote).with_token("a.b.c").expect_err(remote);
        assert_eq!(rejected.explain().reason, "TOKEN_IN_THE_OPEN", "{remote}");
    }
    assert!(matches!(session("[::1]:1").with_token("a\nb"), Err(ClientError::BadToken)));
}

fn rejection(code: Code, reason: &str) -> Status {
    let mut details = ErrorDetails::with_error_info(reason, "cupo.mx", HashMap::new());
    details.set_localized_message("es-MX", "ya lo tomaron").set_resource_info(
        "cupo.v1.Place",
        "facilities/OCIMB000123/slots/1-2",
        "",
        "",
    );
    Status::with_error_details(code, "taken", details)
}

#[test]
fn rejection_explains_reason_hint_and_request_id() {
    let request = Uuid::now_v7();
    let explanation =
        ClientError::Rejected { status: Box::new(rejection(Code::Aborted, "TAKEN")), request }
            .explain();
    assert_eq!((explanation.exit, explanation.reason.as_str()), (Exit::NoCapacity, "TAKEN"));
    assert_eq!(explanation.description.es, "ya lo tomaron");
    assert_eq!(explanation.cause.es, "facilities/OCIMB000123/slots/1-2");
    assert_eq!(explanation.request, Some(request));
    assert!(explanation.hint.es.contains("cupo place find"));
}

#[test]
fn unknown_reason_falls_back_to_status_code() {
    let request = Uuid::now_v7();
    let explanation =
        |status: Status| ClientError::Rejected { status: Box::new(status), request }.explain();
    let unknown = explanation(rejection(Code::PermissionDenied, "NOT_INVENTED_YET"));
    assert_eq!((unknown.exit, unknown.reason.as_str()), (Exit::Denied, "NOT_INVENTED_YET"));
    let bare = explanation(Status::not_found("no such thing"));
    assert_eq!((bare.exit, bare.reason.as_str()), (Exit::NotFound, "NOTFOUND"));
}

/// A mock server that rejects every request in the same way and records the request headers.
struct MockServer {
    address: String,
    requests: Arc<Mutex<Vec<HeaderMap>>>,
}

impl MockServer {
    async fn new(response: impl Fn() -> Status + Clone + Send + Sync + 'static) -> Self {
        let requests: Arc<Mutex<Vec<HeaderMap>>> = Arc::default();
        let seen = requests.clone();
        let reject = move |headers: HeaderMap| {
            seen.lock().expect("the lock is not poisoned").push(headers);
            let rejected: Response<axum::body::Body> = response().into_http();
            std::future::ready(rejected)
        };
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0")
            .await
            .expect("failed to bind a local port");
        let address = listener.local_addr().expect("the listener is bound").to_string();
        let router = axum::Router::new().fallback(reject);
        tokio::spawn(axum::serve(listener, router).into_future());
        Self { address, requests }
    }

    fn request_ids(&self) -> Vec<String> {
        let requests = self.requests.lock().expect("the lock is not poisoned");
        let request_id = |headers: &HeaderMap| {
            headers["x-request-id"].to_str().expect("the header is ASCII").to_owned()
        };
        requests.iter().map(request_id).collect()
    }
}

async fn send(servers: &[&MockServer], timeout: Duration) -> (Uuid, ClientError) {
    send_with_kind(CallKind::Change, servers, timeout).await
}

async fn send_with_kind(
    purpose: CallKind,
    servers: &[&MockServer],
    timeout: Duration,
) -> (Uuid, ClientError) {
    let id = Uuid::now_v7();
    let addresses = servers.iter().map(|server| server.address.clone()).collect();
    let session = Session::from_addresses(addresses, timeout, id).expect("valid addresses");
    let call = crate::call!(ClusterServiceClient::get_status, GetStatusRequest {});
    let response = session.send_with_kind(purpose, call).await;
    (id, response.expect_err("the mock servers never succeed"))
}

#[tokio::test]
async fn failover_keeps_the_request_id() {
    let no_quorum = MockServer::new(|| rejection(Code::Unavailable, "NO_QUORUM")).await;
    let full = MockServer::new(|| rejection(Code::Aborted, "TAKEN")).await;
    let (id, error) = send(&[&no_quorum, &full], Duration::from_secs(10)).await;
    assert_eq!(error.explain().reason, "TAKEN");
    assert_eq!(no_quorum.request_ids(), [id.to_string()]);
    assert_eq!(full.request_ids(), [id.to_string()]);
}

#[tokio::test]
async fn final_rejection_is_not_retried() {
    let full = MockServer::new(|| rejection(Code::Aborted, "TAKEN")).await;
    let second = MockServer::new(|| rejection(Code::Aborted, "TAKEN")).await;
    send(&[&full, &second], Duration::from_secs(10)).await;
    assert_eq!((full.request_ids().len(), second.request_ids().len()), (1, 0));
}

#[tokio::test]
async fn retries_continue_until_the_deadline() {
    let no_quorum = MockServer::new(|| rejection(Code::Unavailable, "NO_QUORUM")).await;
    let start = Instant::now();
    let (id, error) = send(&[&no_quorum], Duration::from_millis(400)).await;
    assert_eq!(error.explain().exit, Exit::NoQuorum);
    assert!(start.elapsed() < Duration::from_secs(5), "{:?}", start.elapsed());
    let request_ids = no_quorum.request_ids();
    assert!(request_ids.len() > 2, "only {} attempts", request_ids.len());
    assert!(request_ids.iter().all(|seen| *seen == id.to_string()));
}

#[tokio::test]
async fn unavailable_history_is_not_reported_as_a_timeout() {
    let (_listener, server) = unresponsive_server().await;
    let timeout = Duration::from_secs(1);
    let session = Session::from_addresses(vec![server.address], timeout, Uuid::now_v7()).unwrap();
    let responses = Mutex::new(vec![rejection(Code::Unavailable, "HISTORY_UNAVAILABLE")]);
    let read = session.open_stream(|_| {
        let response = responses.lock().unwrap().pop();
        async move {
            match response {
                Some(status) => Err::<tonic::Response<()>, _>(status),
                None => std::future::pending().await,
            }
        }
    });
    assert_eq!(read.await.unwrap_err().explain().reason, "HISTORY_UNAVAILABLE");
}

#[tokio::test]
async fn unreachable_server_is_reported_with_address() {
    let unreachable = MockServer { address: "127.0.0.1:9".into(), requests: Arc::default() };
    let start = Instant::now();
    let (_, error) = send(&[&unreachable], Duration::from_secs(20)).await;
    assert!(start.elapsed() < Duration::from_secs(2), "{:?}", start.elapsed());
    let explanation = error.explain();
    assert_eq!((explanation.exit, explanation.reason.as_str()), (Exit::NoQuorum, "UNREACHABLE"));
    assert!(explanation.cause.es.contains("127.0.0.1:9"), "{}", explanation.cause.es);
}

/// A mock server that accepts connections but never responds, like a stopped process.
async fn unresponsive_server() -> (tokio::net::TcpListener, MockServer) {
    let listener =
        tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("failed to bind a local port");
    let address = listener.local_addr().expect("the listener is bound").to_string();
    (listener, MockServer { address, requests: Arc::default() })
}

#[tokio::test]
async fn unresponsive_server_times_out_at_deadline() {
    let (_held, unresponsive) = unresponsive_server().await;
    let (id, error) = send(&[&unresponsive], Duration::from_millis(200)).await;
    let explanation = error.explain();
    assert_eq!(explanation.reason, "OUTCOME_UNKNOWN");
    assert!(
        explanation.hint.en.contains(&id.to_string()),
        "the hint must contain the request ID to retry with"
    );

    let (_, error) =
        send_with_kind(CallKind::Read, &[&unresponsive], Duration::from_millis(200)).await;
    let explanation = error.explain();
    assert_eq!((explanation.exit, explanation.reason.as_str()), (Exit::NoQuorum, "NO_ANSWER"));
    assert!(!explanation.cause.en.contains("outcome is unknown"), "{}", explanation.cause.en);
}

/// The outcome is reported as unknown because the unresponsive server may have applied the request
/// before the quorum was lost.
#[tokio::test]
async fn lost_quorum_is_reported_with_unknown_outcome() {
    let (_held, unresponsive) = unresponsive_server().await;
    let no_quorum = MockServer::new(|| rejection(Code::Unavailable, "NO_QUORUM")).await;
    let (_, error) = send(&[&unresponsive, &no_quorum], Duration::from_secs(1)).await;
    let explanation = error.explain();
    assert_eq!(
        (explanation.exit, explanation.reason.as_str()),
        (Exit::NoQuorum, "OUTCOME_UNKNOWN")
    );
    assert!(explanation.description.en.contains("no quorum"), "{}", explanation.description.en);
}

#[tokio::test]
async fn hung_server_uses_only_part_of_the_deadline() {
    for purpose in [CallKind::Read, CallKind::Change] {
        let (_held, unresponsive) = unresponsive_server().await;
        let full = MockServer::new(|| rejection(Code::Aborted, "TAKEN")).await;
        let start = Instant::now();
        let (id, error) =
            send_with_kind(purpose, &[&unresponsive, &full], Duration::from_secs(20)).await;
        assert_eq!(error.explain().reason, "TAKEN", "{purpose:?}");
        assert!(start.elapsed() < Duration::from_secs(10), "{:?}", start.elapsed());
        assert_eq!(full.request_ids(), [id.to_string()]);
    }
}

#[tokio::test]
async fn rejected_membership_change_is_not_retried() {
    let rejected = || rejection(Code::Unavailable, "MEMBERSHIP_REFUSED");
    let first = MockServer::new(rejected).await;
    let second = MockServer::new(rejected).await;
    let start = Instant::now();
    let (_, error) =
        send_with_kind(CallKind::Membership, &[&first, &second], Duration::from_secs(20)).await;
    assert_eq!(error.explain().reason, "MEMBERSHIP_REFUSED");
    assert!(start.elapsed() < Duration::from_secs(2), "{:?}", start.elapsed());
}

#[tokio::test]
async fn node_that_has_not_joined_does_not_hide_a_rejected_membership_change() {
    let leader = MockServer::new(|| rejection(Code::Unavailable, "MEMBERSHIP_REFUSED")).await;
    let new = MockServer::new(|| rejection(Code::Unavailable, "NO_QUORUM")).await;
    for servers in [[&leader, &new], [&new, &leader]] {
        let start = Instant::now();
        let (_, error) =
            send_with_kind(CallKind::Membership, &servers, Duration::from_secs(20)).await;
        assert_eq!(error.explain().reason, "MEMBERSHIP_REFUSED");
        assert!(start.elapsed() < Duration::from_secs(10), "{:?}", start.elapsed());
    }
}

#[tokio::test]
async fn timeout_then_unreachable_gives_unknown_outcome() {
    let (_held, unresponsive) = unresponsive_server().await;
    let unreachable = MockServer { address: "127.0.0.1:9".into(), requests: Arc::default() };
    let (_, error) = send(&[&unresponsive, &unreachable], Duration::from_secs(1)).await;
    assert_eq!(error.explain().reason, "OUTCOME_UNKNOWN");
}
