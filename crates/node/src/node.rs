//! A node's lifecycle: start, serve, stop.

use super::data::DataDirectory;
use super::error::StartError;
use super::key_check::KeyFingerprints;
use super::servers::Server;
use super::shutdown::{self, ShutdownSignal};
use super::{backups, descriptors, keys, messages, rate_limits, travel_times, web_ui};
use crate::limits;
use crate::notice::Notice;
use crate::transport::{PeerClient, PeerIdentity, PeerServer};
use audit::Signer;
use auth::{Subject, Tls, TlsFiles};
use configuration::Configuration;
use errors::Exit;
use gateway::{Gateway, SigningIdentity};
use i18n::process;
use identity::Keys;
use replica::{ClusterIdentity, Dependencies, ElectionTiming, Fatal, NodeId, Replica, Residency};
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;

/// Runs the node until a stop signal or a fatal error.
///
/// # Errors
/// If the node cannot start.
pub(super) async fn serve(config: &Configuration) -> Result<Exit, StartError> {
    let language = process::current();
    let mut signal = ShutdownSignal::new().map_err(StartError::ThreadSpawnFailed)?;
    auth::supervision::on_panic(|task| shutdown::exit_with_fatal_error(&Fatal::panic_in(task)));
    let identity_keys = keys::read(&config.node.identity_keys)?;
    let (messenger, archive) = (messages::load(config)?, backups::open(config)?);
    let (travel_times, authenticator) =
        (travel_times::read(&config.node.measured_ways)?, keys::load_authenticator(config)?);
    let (web_settings, public) =
        (web_ui::load_settings(config)?, web_ui::public_certificate(config)?);
    let tls =
        tls_files_and_subject(config).map(|(files, node)| Tls::open(files, node)).transpose()?;
    let DataDirectory { disk, index, store_id, signer, lock: _lock } = DataDirectory::open(config)?;
    let address = config.node.listen;
    let peers = SocketAddr::new(address.ip(), address.port() + config.cluster.peer_port_offset);
    let (client_listener, peer_listener) = (listen(address).await?, listen(peers).await?);

    let node = config.node.node;
    let peer_identity = PeerIdentity::new(&config.cluster, node);
    let network = Arc::new(peer_client(config, peer_identity.clone()).with_tls(tls.clone()));
    let fingerprints = identity_keys.as_deref().map(Keys::fingerprints).unwrap_or_default();
    let key_record = KeyFingerprints::open(disk.clone(), fingerprints.clone());
    let dependencies = Dependencies::new(disk, index, network, Arc::new(on_fatal_error));
    let settings =
        replica::Settings { identity_keys: fingerprints, ..replica_settings(config, store_id) };
    let replica = Replica::start(settings, dependencies).await?;
    key_record.check(&replica, &config.node.data)?;

    let (stop_peers, stop_clients) = (CancellationToken::new(), CancellationToken::new());
    // A cluster on several machines never accepts plaintext peers. A cluster on one machine does,
    // because it may be in the middle of migrating to TLS.
    let on_one_machine = address.ip().is_loopback();
    let peer_acceptor = tls.as_ref().map(|tls| tls.peer_acceptor(on_one_machine));
    let peer_server = PeerServer::new(peer_identity, replica.clone(), stop_peers.clone());
    let peer_server = peer_server.with_acceptor(peer_acceptor);
    let acceptor = tls.as_ref().map(|tls| tls.caller_acceptor().with_public_certificate(public));
    let mut peer_server =
        Server::spawn("peer-server", peer_server.serve(peer_listener), stop_peers);
    if authenticator.as_ref().is_none_or(|authenticator| authenticator.trust_loopback()) {
        Notice::UnauthenticatedLoopback.print(language);
    }
    let gateway_settings = gateway::Settings {
        credential_verifier: web_settings.verifier(),
        identity_keys,
        messenger,
        travel_times,
        authenticator,
        acceptor,
        ..backups::start(config, archive, &replica, gateway_settings(config, signer))?
    };
    let gateway = Gateway::new(replica.clone(), replica.clock(), gateway_settings);
    let gateway = gateway.with_site(|changes| web_ui::new(web_settings, replica.clock(), changes));
    let serving = gateway.serve(client_listener, stop_clients.clone().cancelled_owned());
    let mut gateway = Server::spawn("gateway", serving, stop_clients);
    let (address, peers) = (address.to_string(), peers.to_string());
    Notice::Listening { node, address, peers }.print(language);
    tokio::spawn(announce_when_ready(replica.clone(), node, key_record));

    tokio::select! {
        () = signal.wait() => {}
        failure = gateway.wait_for_failure() => shutdown::exit_with_fatal_error(&failure),
        failure = peer_server.wait_for_failure() => shutdown::exit_with_fatal_error(&failure),
    }
    stop_with_timeout(config, &mut signal, stop(&replica, gateway, peer_server)).await;
    Ok(Exit::Success)
}

fn on_fatal_error(reason: Fatal) {
    shutdown::exit_with_fatal_error(&reason)
}

/// Waits for graceful shutdown, until its timeout or a second signal.
async fn stop_with_timeout(
    config: &Configuration,
    signal: &mut ShutdownSignal,
    stopped: impl Future<Output = ()>,
) {
    let (node, seconds, language) =
        (config.node.node, config.node.stop_seconds, process::current());
    Notice::Stopping { node, seconds }.print(language);
    tokio::select! {
        () = stopped => {}
        () = tokio::time::sleep(Duration::from_secs(seconds)) => {
            tracing::warn!(seconds, "graceful shutdown timed out; exiting");
        }
        () = signal.wait() => {
            tracing::warn!("second stop signal received; exiting without waiting")
        }
    }
    Notice::Stopped { node }.print(language);
}

/// Transfers leadership first, so that remaining requests are forwarded instead of rejected. Then
/// drains the clients, and finally applies the pending commands.
async fn stop(replica: &Replica, gateway: Server, peer_server: Server) {
    let transferred = replica.step_down().await;
    tracing::debug!(transferred, "shutdown: leadership transfer finished");
    gateway.stop().await;
    tracing::debug!("shutdown: client connections drained");
    replica.stop().await;
    tracing::debug!("shutdown: all commands applied and synced");
    peer_server.stop().await;
}

/// Returns the node's TLS files and the identity that they must certify; `None` without TLS.
pub(super) fn tls_files_and_subject(config: &Configuration) -> Option<(TlsFiles, Subject)> {
    let configuration::Tls { certificate, key, authorities, revoked, .. } = config.node.tls.clone();
    let node = Subject::Node { cluster: config.cluster.name.clone(), node: config.node.node };
    config.node.has_tls().then_some((TlsFiles { certificate, key, authorities, revoked }, node))
}

fn peer_client(config: &Configuration, peer_identity: PeerIdentity) -> PeerClient {
    let members = config.cluster.members.iter();
    let addresses =
        members.map(|member| (NodeId(member.node), member.address.to_string())).collect();
    PeerClient::new(peer_identity, config.cluster.peer_port_offset, addresses)
}

async fn listen(address: SocketAddr) -> Result<TcpListener, StartError> {
    let bind = |error| StartError::BindFailed { address: address.to_string(), error };
    TcpListener::bind(address).await.map_err(bind)
}

fn replica_settings(config: &Configuration, store: u128) -> replica::Settings {
    let Configuration { cluster, node, .. } = config;
    let identity = ClusterIdentity { cluster: cluster.id(), fingerprint: cluster.fingerprint() };
    let mut settings =
        replica::Settings::new(NodeId(node.node), identity, cluster.incarnation, store);
    settings.residency =
        Residency { local: node.parsed_jurisdiction(), allowed: cluster.allowed_jurisdictions() };
    settings.election = ElectionTiming {
        heartbeat: Duration::from_millis(cluster.consensus.heartbeat_milliseconds),
        wait_min: Duration::from_millis(cluster.consensus.election_minimum_milliseconds),
        wait_max: Duration::from_millis(cluster.consensus.election_maximum_milliseconds),
    };
    settings.checkpoint.log_bytes = node.checkpoints.log_mebibytes << 20;
    settings
}

fn gateway_settings(config: &Configuration, signer: Signer) -> gateway::Settings {
    let admission = &config.node.admission;
    gateway::Settings {
        citizen_places_max: usize::try_from(admission.citizen_places).unwrap_or(usize::MAX),
        caller_holds_max: usize::try_from(admission.caller_holds).unwrap_or(usize::MAX),
        proxies: admission.proxies.clone(),
        connections_max: descriptors::raise_descriptor_limit(),
        calls_max: usize::try_from(admission.in_flight).unwrap_or(usize::MAX),
        allowed_origins: config.node.allowed_origins().map(str::to_owned).collect(),
        occupancy_directory: Some(config.node.data.clone()),
        occupancy_thresholds: config.node.occupancy.thresholds(),
        attestation: Some(SigningIdentity {
            cluster: config.cluster.name.clone(),
            node: config.node.node,
            jurisdiction: config.node.parsed_jurisdiction(),
            allowed_jurisdictions: config.cluster.allowed_jurisdictions(),
            signer,
        }),
        ..rate_limits::settings(admission)
    }
}

/// Waits until the node knows a leader and has not diverged from its peers, which shows that the
/// peers accept the node's identity keys. Then records the fingerprints of those keys, and prints
/// that the node is ready.
async fn announce_when_ready(replica: Replica, node: u64, key_record: KeyFingerprints) {
    let leader = loop {
        let status = replica.status();
        if let Some(leader) = status.leader.filter(|_| !status.diverged) {
            break leader.id.0;
        }
        tokio::time::sleep(limits::READY_POLL_INTERVAL).await;
    };
    if let Err(error) = key_record.save() {
        replica.failures().record("identity-key-record", "", &error);
    }
    Notice::Ready { node, leader }.print(process::current());
}
