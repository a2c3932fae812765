//! Tests the peer transport over real sockets, including rejected peers.

use super::{PeerClient, PeerIdentity, PeerServer};
use auth::{Authority, Subject, Tls, TlsFiles};
use bytes::Bytes;
use ledger::model::{Institution, InstitutionCode, Text};
use ledger::operations::PutInstitution;
use ledger::{Command, Operation, Outcome};
use replica::history::MemoryStorage;
use replica::{
    ClusterIdentity, Dependencies, Instant, Member, Network, NodeId, PeerCall, Replica, Settings,
    Unreachable,
};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use store::disk::MemoryDisk;
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;

const FINGERPRINT: [u8; 32] = [7; 32];

fn peer_identity(node: u64) -> PeerIdentity {
    let fingerprint = hex::encode(FINGERPRINT);
    PeerIdentity { cluster: format!("{:032x}", 5), fingerprint, node }
}

/// Starts a node with its peer server on a free port. The returned member address has that port
/// minus `PEER_PORT_OFFSET`, because callers add the offset to find the peer port.
async fn start_node(number: u64) -> (Replica, Member) {
    const PEER_PORT_OFFSET: u16 = 1;
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("bind a free port");
    let port = listener.local_addr().expect("the listener is bound").port();
    let identity = ClusterIdentity { cluster: 5, fingerprint: FINGERPRINT };
    let settings = Settings::new(NodeId(number), identity, 1, u128::from(number));
    let parts = Dependencies::new(
        Arc::new(MemoryDisk::new(number)),
        Box::new(MemoryStorage),
        Arc::new(PeerClient::new(peer_identity(number), PEER_PORT_OFFSET, BTreeMap::new())),
        Arc::new(|fatal| panic!("{fatal}")),
    );
    let replica = Replica::start(settings, parts).await.expect("start on an empty disk");
    let server = PeerServer::new(peer_identity(number), replica.clone(), CancellationToken::new());
    tokio::spawn(server.serve(listener));
    let address = format!("127.0.0.1:{}", port - PEER_PORT_OFFSET);
    (replica, Member { id: NodeId(number), address })
}

fn deadline_in(seconds: u64) -> Instant {
    Instant::now() + Duration::from_secs(seconds)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn three_nodes_reach_consensus_over_sockets() {
    let mut nodes = Vec::new();
    for number in 1..=3 {
        nodes.push(start_node(number).await);
    }
    let members = nodes.iter().map(|(_, member)| member.clone()).collect();
    nodes[0].0.initialize(members).await.expect("bootstrap the cluster");
    let operation = Operation::PutInstitution(PutInstitution {
        code: InstitutionCode::parse("IMB").expect("three letters"),
        institution: Institution::with_name(
            Text::new("IMSS-Bienestar").expect("the text fits the limit"),
        ),
        expected: None,
    });
    for (replica, member) in &nodes {
        let command = Command::without_request_id(operation.clone());
        let applied = replica
            .propose(vec![command], deadline_in(10))
            .await
            .unwrap_or_else(|error| panic!("{}: {error}", member.id));
        assert!(matches!(applied[0].outcome, Outcome::Done(_)), "{applied:?}");
    }
    for (replica, _) in &nodes {
        replica.stop().await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn mismatched_peer_is_rejected_before_dispatch() {
    let (replica, member) = start_node(1).await;
    let call = |peer_identity: PeerIdentity, to: u64, call: PeerCall| {
        let to = Member { id: NodeId(to), address: member.address.clone() };
        async move {
            let client = PeerClient::new(peer_identity, 1, BTreeMap::new());
            client.call(&to, call, Bytes::new(), deadline_in(5)).await
        }
    };
    let refused = |response: Result<Bytes, Unreachable>, says: &str| match response {
        Err(Unreachable::NotSent { reason }) => assert!(reason.contains(says), "{reason}"),
        other => panic!("{other:?} instead of {says}"),
    };
    let foreign = PeerIdentity { cluster: format!("{:032x}", 6), ..peer_identity(2) };
    refused(call(foreign.clone(), 1, PeerCall::Gossip).await, "another cluster");
    let changed = PeerIdentity { fingerprint: "0".repeat(64), ..peer_identity(2) };
    refused(call(changed, 1, PeerCall::Gossip).await, "configuration");
    refused(call(peer_identity(2), 3, PeerCall::Gossip).await, "node 1 is at this address");
    refused(call(peer_identity(1), 1, PeerCall::Gossip).await, "own id");
    refused(call(peer_identity(2), 1, PeerCall::Gossip).await, "malformed peer call");
    call(foreign, 1, PeerCall::Handshake)
        .await
        .expect("a rejected peer still gets a handshake response");
    replica.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn tls_peer_must_match_its_certificate() {
    let folder = tempfile::tempdir().expect("create a temporary directory");
    let authority = Authority::create(folder.path(), "three").expect("create the CA");
    let tls = |node| {
        let certified = Subject::Node { cluster: "three".to_owned(), node };
        let certificate =
            authority.issue(certified.clone(), &[], 30).expect("issue a certificate").file;
        let key = certificate.with_extension("key");
        let authorities = authority.certificate_file();
        let files =
            TlsFiles { certificate, key, authorities, revoked: authority.revocation_file() };
        Tls::open(files, certified).expect("load the TLS files")
    };
    let (replica, _) = start_node(1).await;
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("bind a free port");
    let port = listener.local_addr().expect("the listener is bound").port();
    let server = PeerServer::new(peer_identity(1), replica.clone(), CancellationToken::new());
    tokio::spawn(server.with_acceptor(Some(tls(1).peer_acceptor(false))).serve(listener));
    let call = async |says: u64, certified_as: u64, to: u64| {
        let client = PeerClient::new(peer_identity(says), 1, BTreeMap::new())
            .with_tls(Some(tls(certified_as)));
        let to = Member { id: NodeId(to), address: format!("127.0.0.1:{}", port - 1) };
        match client.call(&to, PeerCall::Handshake, Bytes::new(), deadline_in(5)).await {
            Ok(_) => String::new(),
            Err(Unreachable::NotSent { reason }) => reason,
            Err(other) => panic!("{other:?}"),
        }
    };
    assert_eq!(call(2, 2, 1).await, "");
    let refused = call(2, 3, 1).await;
    assert_eq!(refused, "the certificate belongs to cupo://three/node/3, not to node 2");
    let elsewhere = call(2, 2, 3).await;
    assert_eq!(elsewhere, "the peer is cupo://three/node/1, not node 3");
    replica.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn moved_peer_is_reached_at_its_configured_address() {
    let (_replica, current) = start_node(2).await;
    let stale = Member { address: String::from("127.0.0.1:9"), ..current.clone() };
    let client = PeerClient::new(peer_identity(1), 1, [(current.id, current.address)].into());
    let is_unreachable = async |call| {
        let response = client.call(&stale, call, Bytes::new(), deadline_in(5)).await;
        matches!(response, Err(Unreachable::NotSent { reason }) if reason.contains("connect"))
    };
    assert!(is_unreachable(PeerCall::Gossip).await);
    for _ in 0..2 {
        assert!(!is_unreachable(PeerCall::Gossip).await);
        assert!(
            is_unreachable(PeerCall::Handshake).await,
            "a handshake never falls back to the configured address"
        );
    }
}

#[tokio::test]
async fn call_to_a_down_or_silent_peer_fails_by_its_deadline() {
    let client = PeerClient::new(peer_identity(1), 1, BTreeMap::new());
    let down = Member { id: NodeId(2), address: "127.0.0.1:8".into() };
    let response = client.call(&down, PeerCall::Vote, Bytes::new(), deadline_in(5)).await;
    assert!(matches!(response, Err(Unreachable::NotSent { .. })), "{response:?}");

    let listener = TcpListener::bind("127.0.0.1:0").await.expect("bind a free port");
    let port = listener.local_addr().expect("the listener is bound").port();
    let silent = Member { id: NodeId(2), address: format!("127.0.0.1:{}", port - 1) };
    let start = Instant::now();
    let deadline = start + Duration::from_millis(200);
    let response = client.call(&silent, PeerCall::Vote, Bytes::new(), deadline).await;
    assert!(matches!(response, Err(Unreachable::OutcomeUnknown { .. })), "{response:?}");
    assert!(start.elapsed() < Duration::from_secs(2), "{:?}", start.elapsed());

    let nowhere = Member { id: NodeId(2), address: "nowhere".into() };
    let response = client.call(&nowhere, PeerCall::Vote, Bytes::new(), deadline_in(5)).await;
    assert!(matches!(response, Err(Unreachable::NotSent { .. })), "{response:?}");
}
