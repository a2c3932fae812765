//! Tests of endpoint selection, retries, request IDs and error explanations.

pub(crate) mod released;

use super::endpoints::{DEFAULT_ENDPOINTS, endpoints};
use super::{ClientError, Purpose, Session};
use errors::Exit;
use errors::Explain;
use std::collections::HashMap;
use std::path::Path;
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};
use tonic::codegen::http::{HeaderMap, Response};
use tonic::{Code, Status};
use tonic_types::{ErrorDetails, StatusExt};
use uuid::Uuid;
use wire::v1::GetStatusRequest;
use wire::v1::cluster_service_client::ClusterServiceClient;

fn three() -> std::path::PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../cluster/three/cluster.toml")
}

#[test]
fn endpoints_parse_from_addresses_or_file() {
    let named = |setting: &str| endpoints(setting).ok();
    assert_eq!(named("a:1"), Some(vec!["a:1".into()]));
    assert_eq!(named(" a:1 ,, b:2"), Some(vec!["a:1".into(), "b:2".into()]));
    assert_eq!(named("[::1]:7401"), Some(vec!["[::1]:7401".into()]));
    assert_eq!(named("https://a:1, b:2"), Some(vec!["a:1".into(), "b:2".into()]));
    assert_eq!(named(&three().display().to_string()), named(DEFAULT_ENDPOINTS));
    for wrong in ["", ",", "host", "host:port", "host:99999", "a:1/x", "/nowhere/cluster.toml"] {
        assert_eq!(named(wrong), None, "{wrong}");
    }
}

#[test]
fn default_endpoints_match_three_node_cluster() {
    let cluster =
        configuration::read_cluster(&three()).expect("the checked-in cluster file is valid");
    let members: Vec<String> =
        cluster.members.iter().map(|member| member.address.to_string()).collect();
    assert_eq!(members.join(","), DEFAULT_ENDPOINTS);
}

/// This test makes no calls, and connections are only opened by the first call.
#[tokio::test]
async fn token_is_not_sent_over_remote_plaintext() {
    let session = |address: &str| {
        let servers = vec!["127.0.0.1:1".to_owned(), address.to_owned()];
        Session::with(servers, Duration::ZERO, Uuid::now_v7()).expect("valid addresses")
    };
    for here in ["127.0.0.2:1", "[::1]:1", "localhost:1"] {
        let signed_in = session(here).signed_in("a.b.c").expect(here);
        assert!(signed_in.is_signed_in() && !format!("{signed_in:?}").contains("a.b.c"), "{here}");
        let elsewhere = signed_in.with_servers(vec!["cupo.example:1".to_owned()]);
        assert!(matches!(elsewhere, Err(ClientError::InTheOpen { .. })), "{here}");
    }
    for there in ["cupo.example:1", "10.0.0.1:1", "127.0.0.1.cupo.example:1"] {
        let refused = session(there).signed_in("a.b.c").expect_err(there);
        assert_eq!(refused.explain().reason, "TOKEN_IN_THE_OPEN", "{there}");
    }
    assert!(matches!(session("[::1]:1").signed_in("a\nb"), Err(ClientError::BadToken)));
}

fn refusal(code: Code, reason: &str) -> Status {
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
    let told = ClientError::Refused { status: Box::new(refusal(Code::Aborted, "TAKEN")), request }
        .explain();
    assert_eq!((told.exit, told.reason.as_str()), (Exit::NoCapacity, "TAKEN"));
    assert_eq!(told.what.es, "ya lo tomaron");
    assert_eq!(told.why.es, "facilities/OCIMB000123/slots/1-2");
    assert_eq!(told.request, Some(request));
    assert!(told.remedy.es.contains("cupo place find"));
}

#[test]
fn unknown_reason_falls_back_to_status_code() {
    let request = Uuid::now_v7();
    let told =
        |status: Status| ClientError::Refused { status: Box::new(status), request }.explain();
    let unknown = told(refusal(Code::PermissionDenied, "NOT_INVENTED_YET"));
    assert_eq!((unknown.exit, unknown.reason.as_str()), (Exit::Denied, "NOT_INVENTED_YET"));
    let bare = told(Status::not_found("no such thing"));
    assert_eq!((bare.exit, bare.reason.as_str()), (Exit::NotFound, "NOTFOUND"));
}

/// A mock server that rejects every request in the same way and records the request headers.
struct Refuser {
    address: String,
    asked: Arc<Mutex<Vec<HeaderMap>>>,
}

impl Refuser {
    async fn new(answer: impl Fn() -> Status + Clone + Send + Sync + 'static) -> Self {
        let asked: Arc<Mutex<Vec<HeaderMap>>> = Arc::default();
        let seen = asked.clone();
        let refuse = move |headers: HeaderMap| {
            seen.lock().expect("the lock is not poisoned").push(headers);
            let refused: Response<axum::body::Body> = answer().into_http();
            std::future::ready(refused)
        };
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0")
            .await
            .expect("failed to bind a local port");
        let address = listener.local_addr().expect("the listener is bound").to_string();
        let router = axum::Router::new().fallback(refuse);
        tokio::spawn(axum::serve(listener, router).into_future());
        Self { address, asked }
    }

    fn identities(&self) -> Vec<String> {
        let asked = self.asked.lock().expect("the lock is not poisoned");
        let identity = |headers: &HeaderMap| {
            headers["x-request-id"].to_str().expect("the header is ASCII").to_owned()
        };
        asked.iter().map(identity).collect()
    }
}

async fn ask(servers: &[&Refuser], timeout: Duration) -> (Uuid, ClientError) {
    ask_for(Purpose::Change, servers, timeout).await
}

async fn ask_for(purpose: Purpose, servers: &[&Refuser], timeout: Duration) -> (Uuid, ClientError) {
    let id = Uuid::now_v7();
    let addresses = servers.iter().map(|server| server.address.clone()).collect();
    let session = Session::with(addresses, timeout, id).expect("valid addresses");
    let answer = session
        .ask_for(purpose, |asked| async move {
            let request = asked.request(GetStatusRequest {});
            ClusterServiceClient::new(asked.channel).get_status(request).await
        })
        .await;
    (id, answer.expect_err("the mock servers never succeed"))
}

#[tokio::test]
async fn failover_keeps_the_request_id() {
    let away = Refuser::new(|| refusal(Code::Unavailable, "NO_QUORUM")).await;
    let full = Refuser::new(|| refusal(Code::Aborted, "TAKEN")).await;
    let (id, error) = ask(&[&away, &full], Duration::from_secs(10)).await;
    assert_eq!(error.explain().reason, "TAKEN");
    assert_eq!(away.identities(), [id.to_string()]);
    assert_eq!(full.identities(), [id.to_string()]);
}

#[tokio::test]
async fn final_rejection_is_not_retried() {
    let full = Refuser::new(|| refusal(Code::Aborted, "TAKEN")).await;
    let other = Refuser::new(|| refusal(Code::Aborted, "TAKEN")).await;
    ask(&[&full, &other], Duration::from_secs(10)).await;
    assert_eq!((full.identities().len(), other.identities().len()), (1, 0));
}

#[tokio::test]
async fn retries_continue_until_the_deadline() {
    let away = Refuser::new(|| refusal(Code::Unavailable, "NO_QUORUM")).await;
    let start = Instant::now();
    let (id, error) = ask(&[&away], Duration::from_millis(400)).await;
    assert_eq!(error.explain().exit, Exit::NoQuorum);
    assert!(start.elapsed() < Duration::from_secs(5), "{:?}", start.elapsed());
    let identities = away.identities();
    assert!(identities.len() > 2, "only {} attempts", identities.len());
    assert!(identities.iter().all(|seen| *seen == id.to_string()));
}

#[tokio::test]
async fn unreachable_server_is_reported_with_address() {
    let gone = Refuser { address: "127.0.0.1:9".into(), asked: Arc::default() };
    let start = Instant::now();
    let (_, error) = ask(&[&gone], Duration::from_secs(20)).await;
    assert!(start.elapsed() < Duration::from_secs(2), "{:?}", start.elapsed());
    let told = error.explain();
    assert_eq!((told.exit, told.reason.as_str()), (Exit::NoQuorum, "UNREACHABLE"));
    assert!(told.why.es.contains("127.0.0.1:9"), "{}", told.why.es);
}

/// A mock server that accepts connections but never responds, like a stopped process.
async fn mute() -> (tokio::net::TcpListener, Refuser) {
    let listener =
        tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("failed to bind a local port");
    let address = listener.local_addr().expect("the listener is bound").to_string();
    (listener, Refuser { address, asked: Arc::default() })
}

#[tokio::test]
async fn unresponsive_server_times_out_at_deadline() {
    let (_held, mute) = mute().await;
    let (id, error) = ask(&[&mute], Duration::from_millis(200)).await;
    let told = error.explain();
    assert_eq!(told.reason, "OUTCOME_UNKNOWN");
    assert!(
        told.remedy.en.contains(&id.to_string()),
        "the hint must contain the request ID to retry with"
    );

    let (_, error) = ask_for(Purpose::Read, &[&mute], Duration::from_millis(200)).await;
    let told = error.explain();
    assert_eq!((told.exit, told.reason.as_str()), (Exit::NoQuorum, "NO_ANSWER"));
    assert!(!told.why.en.contains("whether it was done"), "{}", told.why.en);
}

/// The unresponsive server may have applied the request before the quorum was lost.
#[tokio::test]
async fn lost_quorum_is_reported_with_unknown_outcome() {
    let (_held, mute) = mute().await;
    let away = Refuser::new(|| refusal(Code::Unavailable, "NO_QUORUM")).await;
    let (_, error) = ask(&[&mute, &away], Duration::from_secs(1)).await;
    let told = error.explain();
    assert_eq!((told.exit, told.reason.as_str()), (Exit::NoQuorum, "OUTCOME_UNKNOWN"));
    assert!(told.what.en.contains("no majority"), "{}", told.what.en);
}

#[tokio::test]
async fn hung_server_uses_only_part_of_the_deadline() {
    for purpose in [Purpose::Read, Purpose::Change] {
        let (_held, mute) = mute().await;
        let full = Refuser::new(|| refusal(Code::Aborted, "TAKEN")).await;
        let start = Instant::now();
        let (id, error) = ask_for(purpose, &[&mute, &full], Duration::from_secs(20)).await;
        assert_eq!(error.explain().reason, "TAKEN", "{purpose:?}");
        assert!(start.elapsed() < Duration::from_secs(10), "{:?}", start.elapsed());
        assert_eq!(full.identities(), [id.to_string()]);
    }
}

#[tokio::test]
async fn rejected_membership_change_is_not_retried() {
    let refused = || refusal(Code::Unavailable, "MEMBERSHIP_REFUSED");
    let (one, other) = (Refuser::new(refused).await, Refuser::new(refused).await);
    let start = Instant::now();
    let (_, error) = ask_for(Purpose::Membership, &[&one, &other], Duration::from_secs(20)).await;
    assert_eq!(error.explain().reason, "MEMBERSHIP_REFUSED");
    assert!(start.elapsed() < Duration::from_secs(2), "{:?}", start.elapsed());
}

#[tokio::test]
async fn timeout_then_unreachable_gives_unknown_outcome() {
    let (_held, mute) = mute().await;
    let gone = Refuser { address: "127.0.0.1:9".into(), asked: Arc::default() };
    let (_, error) = ask(&[&mute, &gone], Duration::from_secs(1)).await;
    assert_eq!(error.explain().reason, "OUTCOME_UNKNOWN");
}
