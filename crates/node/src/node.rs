//! A node's lifecycle: start, serve, stop.

use super::data::DataDirectory;
use super::error::StartError;
use super::key_check::KeyFingerprints;
use super::servers::Server;
use super::settings::{self, Controller};
use super::shared_record::{self, SettingsRecord};
use super::shutdown::{self, ShutdownSignal};
use super::{
    backups, descriptors, keys, messages, rate_limits, travel_times, video, vocabulary, web_ui,
};
use crate::diagnostics::ProcessDiagnostics;
use crate::limits;
use crate::notice::Notice;
use crate::transport::{PeerClient, PeerIdentity, PeerServer};
use audit::Signer;
use auth::{Acceptor, Authenticator, Tls};
use configuration::Configuration;
use errors::Exit;
use futures::FutureExt;
use gateway::{Gateway, KeyRing, LoadingResponder, SigningIdentity};
use i18n::process;
use replica::{
    ClusterIdentity, Dependencies, ElectionTiming, Fatal, LoadProgress, NodeId, Replica, Residency,
};
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::TcpListener;
use tokio::signal::unix::Signal;
use tokio::sync::watch;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;

/// Runs the node until a stop signal or a fatal error.
///
/// # Errors
/// If the node cannot start.
pub(super) async fn serve(loaded: &Configuration) -> Result<Exit, StartError> {
    let mut signal = ShutdownSignal::new().map_err(StartError::ThreadSpawnFailed)?;
    let reload_signal = shutdown::reload_signal().map_err(StartError::ThreadSpawnFailed)?;
    auth::supervision::on_panic(|task| shutdown::exit_with_fatal_error(&Fatal::panic_in(task)));
    let identity_keys = KeyRing::new(keys::read(&loaded.node.identity_keys)?);
    let messenger = watch::Sender::new(messages::load(loaded)?);
    let jitsi = video::load(loaded)?;
    let archive = backups::open(loaded)?;
    let travel_times = travel_times::read(&loaded.node.measured_ways)?;
    vocabulary::install(&loaded.node.vocabulary)?;
    let authenticator = keys::load_authenticator(loaded)?;
    let web_settings = web_ui::load_settings(loaded)?;
    let public = web_ui::public_certificate(loaded)?;
    let tls = keys::tls_files_and_subject(loaded)
        .map(|(files, node)| Tls::open(files, node))
        .transpose()?;
    let data = DataDirectory::open(loaded)?;
    let config = &data.config_in_force(loaded);
    let documents = crate::documents::open(config)?;
    let DataDirectory { disk, index, store_id, signer, shared, lock: _lock } = data;
    let peers = settings::peer_address(config, config.cluster.peer_port_offset);
    let client_listener = listen(config.node.listen).await?;
    let peer_listener = listen(peers).await?;
    let metrics_listener = listen_if_configured(config.node.metrics_address()).await?;

    let network = Arc::new(peer_client(config).with_tls(tls.clone()));
    let dependencies =
        Dependencies::new(disk.clone(), index, network.clone(), Arc::new(on_fatal_error));
    let acceptor = tls.as_ref().map(|tls| tls.caller_acceptor().with_public_certificate(public));
    let (progress, responder) = report_progress(config, &client_listener, acceptor.clone())?;
    let (replica, key_record) =
        start_replica(config, store_id, &shared, &identity_keys, dependencies, &progress).await?;
    let key_switching = identity_keys.follow_cluster(replica.clone()).await;

    let stop_peers = CancellationToken::new();
    let stop_clients = CancellationToken::new();
    tokio::spawn(crate::cluster_events::log_changes(replica.clone(), stop_clients.clone()).boxed());
    let peer_server = peer_server(config, &replica, tls.as_ref(), stop_peers.clone());
    let reload_status = settings::initial_status();
    let deployment = watch::Sender::default();
    let gateway_settings = gateway::Settings {
        credential_verifier: web_settings.verifier(),
        identity_keys: identity_keys.clone(),
        messenger: messenger.subscribe(),
        reload: Some(reload_status.subscribe()),
        deployment: deployment.subscribe(),
        travel_times,
        jitsi,
        documents,
        authenticator: authenticator.clone(),
        acceptor,
        ..backups::start(config, archive, &replica, gateway_settings(config, signer))?
    };
    let gateway = Gateway::new(replica.clone(), replica.clock(), gateway_settings)
        .with_metrics_listener(metrics_listener)
        .with_facade(crate::fhir_api::new(config, replica.clock()))
        .with_site(|changes| web_ui::new(web_settings, replica.clock(), changes));
    let parts = settings::NodeComponents {
        config: config.clone(),
        disk,
        replica: replica.clone(),
        network,
        peer_server: peer_server.clone(),
        tls,
        authenticator: authenticator.clone(),
        identity_keys,
        rate_limiters: gateway.rate_limiters(),
        messenger,
        reload_status,
        deployment,
    };
    let controller = Controller::start(parts, loaded, shared).await;
    gateway.set_control(controller.clone());
    let peer_server = Server::spawn("peer-server", peer_server.serve(peer_listener), stop_peers);
    drop(responder);
    let serving = gateway.serve(client_listener, stop_clients.clone().cancelled_owned());
    let gateway = Server::spawn("gateway", serving, stop_clients);
    announce_listening(config, peers, authenticator.as_deref());
    tokio::spawn(announce_when_ready(replica.clone(), config.node.node, key_record).boxed());
    tokio::spawn(reload_on_signal(reload_signal, controller.clone()).boxed());
    let servers =
        Servers { gateway, peer_server, key_switching: tokio::spawn(key_switching.boxed()) };
    run_until_stopped(config, &mut signal, &controller, &replica, servers).await
}

/// The tasks without which a node cannot work.
struct Servers {
    gateway: Server,
    peer_server: Server,
    key_switching: JoinHandle<()>,
}

/// Serves until a stop signal, or until a change of the shared settings restarts the process.
async fn run_until_stopped(
    config: &Configuration,
    signal: &mut ShutdownSignal,
    controller: &Controller,
    replica: &Replica,
    servers: Servers,
) -> Result<Exit, StartError> {
    let Servers { mut gateway, mut peer_server, key_switching } = servers;
    let mut restarts = false;
    tokio::select! {
        () = signal.wait() => {}
        () = controller.restart_requested() => restarts = true,
        failure = gateway.wait_for_failure() => shutdown::exit_with_fatal_error(&failure),
        failure = peer_server.wait_for_failure() => shutdown::exit_with_fatal_error(&failure),
        _ = key_switching => shutdown::exit_with_fatal_error(&Fatal::panic_in("key-switching")),
    }
    let stopped = stop(replica, gateway, peer_server);
    let was_signalled = stop_with_timeout(config, signal, stopped).await;
    if restarts && !was_signalled {
        crate::logging::flush();
        let reason = shutdown::restart_process().to_string();
        shutdown::exit_with_fatal_error(&Fatal::TaskFailed { task: "restart", reason });
    }
    Ok(Exit::Success)
}

/// Answers callers with the progress of the start, until the responder is dropped.
fn report_progress(
    config: &Configuration,
    listener: &TcpListener,
    acceptor: Option<Acceptor>,
) -> Result<(Arc<LoadProgress>, LoadingResponder), StartError> {
    let progress = Arc::new(LoadProgress::default());
    let shared = Arc::clone(&progress);
    let responder =
        LoadingResponder::spawn(listener, acceptor, move || shared.start_percent()).map_err(
            |error| StartError::BindFailed { address: config.node.listen.to_string(), error },
        )?;
    Ok((progress, responder))
}

/// Starts the replica, and checks that the identity keys fit its data.
async fn start_replica(
    config: &Configuration,
    store_id: u128,
    shared: &SettingsRecord,
    keys: &KeyRing,
    dependencies: Dependencies,
    progress: &LoadProgress,
) -> Result<(Replica, KeyFingerprints), StartError> {
    let identity_keys = keys.get().map(|keys| keys.fingerprints()).unwrap_or_default();
    let key_record = KeyFingerprints::open(dependencies.disk.clone(), identity_keys.clone());
    let settings = replica::Settings {
        identity_keys,
        transition_fingerprint: shared.transition_settings().map(shared_record::fingerprint),
        ..replica_settings(config, store_id)
    };
    let replica = Replica::start_with_progress(settings, dependencies, progress).await?;
    key_record.check(&replica, &config.node.data)?;
    Ok((replica, key_record))
}

/// Reloads on every `SIGHUP`, including one that arrived while the node was starting.
async fn reload_on_signal(mut signal: Signal, controller: Arc<Controller>) {
    while signal.recv().await.is_some() {
        controller.reload_on_signal().await;
    }
}

fn on_fatal_error(reason: Fatal) {
    shutdown::exit_with_fatal_error(&reason)
}

/// Waits for graceful shutdown, until its timeout or a signal. Returns whether a signal arrived.
async fn stop_with_timeout(
    config: &Configuration,
    signal: &mut ShutdownSignal,
    stopped: impl Future<Output = ()>,
) -> bool {
    let node = config.node.node;
    let seconds = config.node.stop_seconds;
    let language = process::current();
    Notice::Stopping { node, seconds }.print(language);
    let was_signalled = tokio::select! {
        () = stopped => false,
        () = tokio::time::sleep(Duration::from_secs(seconds)) => {
            tracing::warn!(seconds, "graceful shutdown timed out; exiting");
            false
        }
        () = signal.wait() => {
            tracing::warn!("second stop signal received; exiting without waiting");
            true
        }
    };
    Notice::Stopped { node }.print(language);
    was_signalled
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

fn peer_server(
    config: &Configuration,
    replica: &Replica,
    tls: Option<&Tls>,
    stop: CancellationToken,
) -> PeerServer {
    // A cluster on several machines never accepts plaintext peers. A cluster on one machine does,
    // because it may be in the middle of migrating to TLS.
    let on_one_machine = config.node.listen.ip().is_loopback();
    PeerServer::new(PeerIdentity::new(&config.cluster, config.node.node), replica.clone(), stop)
        .with_acceptor(tls.map(|tls| tls.peer_acceptor(on_one_machine)))
}

fn peer_client(config: &Configuration) -> PeerClient {
    let peer_identity = PeerIdentity::new(&config.cluster, config.node.node);
    let members = config.cluster.members.iter();
    let addresses =
        members.map(|member| (NodeId(member.node), member.address.to_string())).collect();
    PeerClient::new(peer_identity, config.cluster.peer_port_offset, addresses)
}

async fn listen(address: SocketAddr) -> Result<TcpListener, StartError> {
    let bind = |error| StartError::BindFailed { address: address.to_string(), error };
    TcpListener::bind(address).await.map_err(bind)
}

async fn listen_if_configured(
    address: Option<SocketAddr>,
) -> Result<Option<TcpListener>, StartError> {
    match address {
        Some(address) => listen(address).await.map(Some),
        None => Ok(None),
    }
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
        data_directory: Some(config.node.data.clone()),
        occupancy_thresholds: config.node.occupancy.thresholds(),
        diagnostics: Some(Arc::new(ProcessDiagnostics)),
        requires_policy: std::env::var_os(configuration::WITHOUT_POLICY_VARIABLE).is_none(),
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

fn announce_listening(config: &Configuration, peers: SocketAddr, callers: Option<&Authenticator>) {
    if callers.is_none_or(Authenticator::trust_loopback) {
        Notice::UnauthenticatedLoopback.print(process::current());
    }
    let node = config.node.node;
    let address = config.node.listen.to_string();
    Notice::Listening { node, address, peers: peers.to_string() }.print(process::current());
}

/// Waits until the node knows a leader and has not diverged from its peers, which shows that the
/// peers accept the node's identity keys. Then records the fingerprints of those keys, and prints
/// that the node is ready once it has caught up and serves clients.
async fn announce_when_ready(replica: Replica, node: u64, key_record: KeyFingerprints) {
    wait_for_leader(&replica, |status| !status.diverged).await;
    if let Err(error) = key_record.save(&replica.agreement().identity_keys()) {
        replica.failures().record("identity-key-record", "", &error);
    }

    // A node that is still behind may have to load a checkpoint, during which it does not vote.
    let is_ready =
        |status: &replica::Status| status.staleness.is_some() && replica.is_level_served();
    let leader = wait_for_leader(&replica, is_ready).await;
    Notice::Ready { node, leader }.print(process::current());
}

/// Returns the leader's ID, once the node knows one and its status meets the condition.
async fn wait_for_leader(replica: &Replica, condition: impl Fn(&replica::Status) -> bool) -> u64 {
    loop {
        let status = replica.status();
        if let Some(leader) = &status.leader
            && condition(&status)
        {
            return leader.id.0;
        }
        tokio::time::sleep(limits::READY_POLL_INTERVAL).await;
    }
}
