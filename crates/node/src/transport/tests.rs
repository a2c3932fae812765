//! Tests the peer transport over real sockets, including rejected peers.

use super::{Passport, PeerClient, PeerServer};
use auth::{Authority, Certified, Tls, TlsFiles};
use bytes::Bytes;
use ledger::model::{Institution, InstitutionCode, Text};
use ledger::operations::PutInstitution;
use ledger::{Act, Command, Outcome};
use replica::history::MemoryRoom;
use replica::{
    Instant, Member, Network, NodeId, Pact, Parts, PeerCall, Replica, Settings, Unreachable,
};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use store::disk::MemoryDisk;
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;

const FINGERPRINT: [u8; 32] = [7; 32];

fn passport(node: u64) -> Passport {
    let fingerprint = audit::hexadecimal(&FINGERPRINT);
    Passport { cluster: format!("{:032x}", 5), fingerprint, node }
}

/// Starts a node with its peer server on a free port. Its member address is that port minus the
/// offset.
async fn node(number: u64) -> (Replica, Member) {
    const OFFSET: u16 = 1;
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("bind a free port");
    let port = listener.local_addr().expect("the listener is bound").port();
    let pact = Pact { cluster: 5, fingerprint: FINGERPRINT };
    let settings = Settings::new(NodeId(number), pact, 1, u128::from(number));
    let parts = Parts::new(
        Arc::new(MemoryDisk::new(number)),
        Box::new(MemoryRoom),
        Arc::new(PeerClient::new(passport(number), OFFSET, BTreeMap::new())),
        Arc::new(|fatal| panic!("{fatal}")),
    );
    let replica = Replica::start(settings, parts).await.expect("start on an empty disk");
    let server = PeerServer::new(passport(number), replica.clone(), CancellationToken::new());
    tokio::spawn(server.serve(listener));
    let address = format!("127.0.0.1:{}", port - OFFSET);
    (replica, Member { id: NodeId(number), address })
}

fn within(seconds: u64) -> Instant {
    Instant::now() + Duration::from_secs(seconds)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn three_nodes_reach_consensus_over_sockets() {
    let mut nodes = Vec::new();
    for number in 1..=3 {
        nodes.push(node(number).await);
    }
    let members = nodes.iter().map(|(_, member)| member.clone()).collect();
    nodes[0].0.initialize(members).await.expect("bootstrap the cluster");
    let act = Act::PutInstitution(PutInstitution {
        code: InstitutionCode::parse("IMB").expect("three letters"),
        institution: Institution::named(
            Text::new("IMSS-Bienestar").expect("the text fits the limit"),
        ),
    });
    for (replica, member) in &nodes {
        let command = Command::natural(act.clone());
        let applied = replica.propose(vec![command], within(10)).await;
        let applied = applied.unwrap_or_else(|error| panic!("{}: {error}", member.id));
        assert!(matches!(applied[0].outcome, Outcome::Done(_)), "{applied:?}");
    }
    for (replica, _) in &nodes {
        replica.stop().await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn mismatched_peer_is_rejected_before_dispatch() {
    let (replica, member) = node(1).await;
    let call = |passport: Passport, to: u64, call: PeerCall| {
        let to = Member { id: NodeId(to), address: member.address.clone() };
        async move {
            let client = PeerClient::new(passport, 1, BTreeMap::new());
            client.call(&to, call, Bytes::new(), within(5)).await
        }
    };
    let refused = |answer: Result<Bytes, Unreachable>, says: &str| match answer {
        Err(Unreachable::NotSent { reason }) => assert!(reason.contains(says), "{reason}"),
        other => panic!("{other:?} instead of {says}"),
    };
    let stranger = Passport { cluster: format!("{:032x}", 6), ..passport(2) };
    refused(call(stranger.clone(), 1, PeerCall::Pulse).await, "another cluster");
    let changed = Passport { fingerprint: "0".repeat(64), ..passport(2) };
    refused(call(changed, 1, PeerCall::Pulse).await, "configuration");
    refused(call(passport(2), 3, PeerCall::Pulse).await, "node 1 is at this address");
    refused(call(passport(1), 1, PeerCall::Pulse).await, "own id");
    refused(call(passport(2), 1, PeerCall::Pulse).await, "cannot be read");
    call(stranger, 1, PeerCall::Hello)
        .await
        .expect("a rejected peer still gets a handshake response");
    replica.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn tls_peer_must_match_its_certificate() {
    let folder = tempfile::tempdir().expect("create a temporary directory");
    let authority = Authority::make(folder.path(), "three").expect("create the CA");
    let tls = |node| {
        let certified = Certified::Node { cluster: "three".to_owned(), node };
        let certificate =
            authority.issue(certified.clone(), &[], 30).expect("issue a certificate").file;
        let (key, authorities) = (certificate.with_extension("key"), authority.file());
        let files = TlsFiles { certificate, key, authorities, revoked: authority.revoked_file() };
        Tls::open(files, certified).expect("load the TLS files")
    };
    let (replica, _) = node(1).await;
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("bind a free port");
    let port = listener.local_addr().expect("the listener is bound").port();
    let server = PeerServer::new(passport(1), replica.clone(), CancellationToken::new());
    tokio::spawn(server.secured(Some(tls(1).for_peers(false))).serve(listener));
    let call = async |says: u64, is: u64, to: u64| {
        let client = PeerClient::new(passport(says), 1, BTreeMap::new()).secured(Some(tls(is)));
        let to = Member { id: NodeId(to), address: format!("127.0.0.1:{}", port - 1) };
        match client.call(&to, PeerCall::Hello, Bytes::new(), within(5)).await {
            Ok(_) => String::new(),
            Err(Unreachable::NotSent { reason }) => reason,
            Err(other) => panic!("{other:?}"),
        }
    };
    assert_eq!(call(2, 2, 1).await, "");
    let refused = call(2, 3, 1).await;
    assert_eq!(refused, "the certificate belongs to cupo://three/node/3, not to node 2");
    let elsewhere = call(2, 2, 3).await;
    assert_eq!(elsewhere, "cupo://three/node/1 is there, not node 3");
    replica.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn moved_peer_is_reached_at_its_configured_address() {
    let (_replica, there) = node(2).await;
    let known = Member { address: String::from("127.0.0.1:9"), ..there.clone() };
    let client = PeerClient::new(passport(1), 1, [(there.id, there.address)].into());
    let missed = async |call| {
        let answer = client.call(&known, call, Bytes::new(), within(5)).await;
        matches!(answer, Err(Unreachable::NotSent { reason }) if reason.contains("connect"))
    };
    assert!(missed(PeerCall::Pulse).await);
    for _ in 0..2 {
        assert!(!missed(PeerCall::Pulse).await);
        assert!(
            missed(PeerCall::Hello).await,
            "a handshake never falls back to the configured address"
        );
    }
}

#[tokio::test]
async fn call_to_a_down_or_silent_peer_fails_by_its_deadline() {
    let client = PeerClient::new(passport(1), 1, BTreeMap::new());
    let gone = Member { id: NodeId(2), address: "127.0.0.1:8".into() };
    let answer = client.call(&gone, PeerCall::Vote, Bytes::new(), within(5)).await;
    assert!(matches!(answer, Err(Unreachable::NotSent { .. })), "{answer:?}");

    let listener = TcpListener::bind("127.0.0.1:0").await.expect("bind a free port");
    let port = listener.local_addr().expect("the listener is bound").port();
    let mute = Member { id: NodeId(2), address: format!("127.0.0.1:{}", port - 1) };
    let start = Instant::now();
    let until = start + Duration::from_millis(200);
    let answer = client.call(&mute, PeerCall::Vote, Bytes::new(), until).await;
    assert!(matches!(answer, Err(Unreachable::Unknown { .. })), "{answer:?}");
    assert!(start.elapsed() < Duration::from_secs(2), "{:?}", start.elapsed());

    let nowhere = Member { id: NodeId(2), address: "nowhere".into() };
    let answer = client.call(&nowhere, PeerCall::Vote, Bytes::new(), within(5)).await;
    assert!(matches!(answer, Err(Unreachable::NotSent { .. })), "{answer:?}");
}
