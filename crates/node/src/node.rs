//! A node's lifecycle: start, serve, stop.

use super::data::Data;
use super::descriptors;
use super::ending::{self, Asked};
use super::error::StartError;
use super::key_check::KeyRecord;
use super::servers::Server;
use super::{keys, rate_limits, site, ways};
use crate::limits;
use crate::notice::Notice;
use crate::transport::{Passport, PeerClient, PeerServer};
use audit::Signer;
use auth::{Certified, Tls, TlsFiles};
use configuration::Configuration;
use errors::Exit;
use gateway::{Attestation, Gateway};
use i18n::process;
use identity::Keys;
use replica::{Election, Fatal, NodeId, Pact, Parts, Replica, Residence};
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;

/// Runs the node until a stop signal or a fatal error.
///
/// # Errors
/// If the node cannot start.
pub(super) async fn live(read: &Configuration) -> Result<Exit, StartError> {
    let language = process::spoken();
    let mut asked = Asked::new().map_err(StartError::Threads)?;
    auth::supervision::on_panic(|task| ending::fatal(&Fatal::panic_in(task)));
    let identity_keys = keys::read(&read.node.identity_keys)?;
    let (measured_ways, logins) = (ways::read(&read.node.measured_ways)?, keys::logins(read)?);
    let (pages, public) = (site::settings(read)?, site::public_certificate(read)?);
    let tls = tls(read).map(|(files, node)| Tls::open(files, node)).transpose()?;
    let Data { disk, index, store, signer, lock: _lock } = Data::open(read)?;
    let address = read.node.listen;
    let peers = SocketAddr::new(address.ip(), address.port() + read.cluster.peer_port_offset);
    let (callers, peers_in) = (listen(address).await?, listen(peers).await?);

    let node = read.node.node;
    let passport = Passport::new(&read.cluster, node);
    let network = Arc::new(peer_client(read, passport.clone()).secured(tls.clone()));
    let fingerprints = identity_keys.as_deref().map(Keys::fingerprints).unwrap_or_default();
    let key_record = KeyRecord::open(disk.clone(), fingerprints.clone());
    let parts = Parts::new(disk, index, network, Arc::new(|reason| ending::fatal(&reason)));
    let settings = replica::Settings { identity_keys: fingerprints, ..settings(read, store) };
    let replica = Replica::start(settings, parts).await?;
    key_record.check(&replica, &read.node.data)?;

    let (no_peers, no_callers) = (CancellationToken::new(), CancellationToken::new());
    // A multi-machine cluster never accepts plaintext peers; a single-machine one may be migrating
    // to TLS.
    let on_one_machine = address.ip().is_loopback();
    let peer_acceptor = tls.as_ref().map(|tls| tls.for_peers(on_one_machine));
    let peer_server = PeerServer::new(passport, replica.clone(), no_peers.clone());
    let peer_server = peer_server.secured(peer_acceptor);
    let acceptor = tls.as_ref().map(|tls| tls.for_callers().with_public(public));
    let mut peer_server = Server::spawn("peer-server", peer_server.serve(peers_in), no_peers);
    if logins.as_ref().is_none_or(|logins| logins.trust_loopback()) {
        Notice::Trusting.tell(language);
    }
    let edge_settings = gateway::Settings {
        credentials: pages.verifier(),
        identity_keys,
        measured_ways,
        logins,
        acceptor,
        ..edge_settings(read, signer)
    };
    let edge = Gateway::new(replica.clone(), replica.clock(), edge_settings);
    let edge = edge.with_site(|changes| site::new(pages, replica.clock(), changes));
    let serving = edge.serve(callers, no_callers.clone().cancelled_owned());
    let mut edge = Server::spawn("gateway", serving, no_callers);
    let (address, peers) = (address.to_string(), peers.to_string());
    Notice::Listening { node, address, peers }.tell(language);
    tokio::spawn(when_ready(replica.clone(), node, key_record));

    tokio::select! {
        () = asked.wait() => {}
        failure = edge.failure() => ending::fatal(&failure),
        failure = peer_server.failure() => ending::fatal(&failure),
    }
    stop_in_time(read, &mut asked, stop(&replica, edge, peer_server)).await;
    Ok(Exit::Done)
}

/// Waits for graceful shutdown, until its timeout or a second signal.
async fn stop_in_time(read: &Configuration, asked: &mut Asked, stopped: impl Future<Output = ()>) {
    let (node, seconds, language) = (read.node.node, read.node.stop_seconds, process::spoken());
    Notice::Stopping { node, seconds }.tell(language);
    tokio::select! {
        () = stopped => {}
        () = tokio::time::sleep(Duration::from_secs(seconds)) => {
            tracing::warn!(seconds, "graceful shutdown timed out; exiting");
        }
        () = asked.wait() => tracing::warn!("second stop signal received; exiting without waiting"),
    }
    Notice::Stopped { node }.tell(language);
}

/// Transfers leadership first, so that remaining requests are forwarded instead of rejected. Then
/// drains the clients, and finally applies the pending commands.
async fn stop(replica: &Replica, edge: Server, peer_server: Server) {
    let another_leads = replica.step_down().await;
    tracing::debug!(another_leads, "shutdown: leadership transfer finished");
    edge.stop().await;
    tracing::debug!("shutdown: client connections drained");
    replica.stop().await;
    tracing::debug!("shutdown: all commands applied and synced");
    peer_server.stop().await;
}

/// Returns the node's TLS files and the identity that they must certify; `None` without TLS.
pub(super) fn tls(read: &Configuration) -> Option<(TlsFiles, Certified)> {
    let configuration::Tls { certificate, key, authorities, revoked, .. } = read.node.tls.clone();
    let node = Certified::Node { cluster: read.cluster.name.clone(), node: read.node.node };
    read.node.has_tls().then_some((TlsFiles { certificate, key, authorities, revoked }, node))
}

fn peer_client(read: &Configuration, passport: Passport) -> PeerClient {
    let members = read.cluster.members.iter();
    let addresses = members.map(|one| (NodeId(one.node), one.address.to_string())).collect();
    PeerClient::new(passport, read.cluster.peer_port_offset, addresses)
}

async fn listen(address: SocketAddr) -> Result<TcpListener, StartError> {
    let bind = |error| StartError::Bind { address: address.to_string(), error };
    TcpListener::bind(address).await.map_err(bind)
}

fn settings(read: &Configuration, store: u128) -> replica::Settings {
    let Configuration { cluster, node, .. } = read;
    let pact = Pact { cluster: cluster.id(), fingerprint: cluster.fingerprint() };
    let mut settings = replica::Settings::new(NodeId(node.node), pact, cluster.incarnation, store);
    settings.residence = Residence { here: node.residence(), allowed: cluster.allowed() };
    settings.election = Election {
        heartbeat: Duration::from_millis(cluster.consensus.heartbeat_milliseconds),
        wait_min: Duration::from_millis(cluster.consensus.election_minimum_milliseconds),
        wait_max: Duration::from_millis(cluster.consensus.election_maximum_milliseconds),
    };
    settings.checkpoint.log_bytes = node.checkpoints.log_mebibytes << 20;
    settings
}

fn edge_settings(read: &Configuration, signer: Signer) -> gateway::Settings {
    let admission = &read.node.admission;
    gateway::Settings {
        citizen_places_max: usize::try_from(admission.citizen_places).unwrap_or(usize::MAX),
        caller_holds_max: usize::try_from(admission.caller_holds).unwrap_or(usize::MAX),
        proxies: admission.proxies.clone(),
        connections_max: descriptors::connections_max(),
        calls_max: usize::try_from(admission.in_flight).unwrap_or(usize::MAX),
        origins: read.node.sites().map(str::to_owned).collect(),
        attestation: Some(Attestation {
            cluster: read.cluster.name.clone(),
            node: read.node.node,
            jurisdiction: read.node.residence(),
            allowed: read.cluster.allowed(),
            signer,
        }),
        ..rate_limits::settings(admission)
    }
}

/// Waits until the node knows a leader and agrees with its peers. Then records its identity keys,
/// which the peers have accepted, and prints that it is ready.
async fn when_ready(replica: Replica, node: u64, key_record: KeyRecord) {
    let leader = loop {
        let status = replica.status();
        if let Some(leader) = status.leader.filter(|_| !status.diverged) {
            break leader.id.0;
        }
        tokio::time::sleep(limits::READY_INTERVAL).await;
    };
    if let Err(error) = key_record.save() {
        replica.failures().record("identity-key-record", "", &error);
    }
    Notice::Ready { node, leader }.tell(process::spoken());
}
