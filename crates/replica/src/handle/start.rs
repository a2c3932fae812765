//! Replica startup. Every component is opened, created and started here.

use crate::agreement::PeerCompatibility;
use crate::core::Core;
use crate::error::StartError;
use crate::gate::AdmissionGate;
use crate::handle::inner::Inner;
use crate::handle::open::{OpenedStores, open};
use crate::history::{History, IndexingRate, JournalFollower};
use crate::journal;
use crate::limits::CATCH_UP_QUEUE_MAX;
use crate::maintenance::checkpoint_receiver::CheckpointReceiver;
use crate::maintenance::housekeeper::Housekeeper;
use crate::maintenance::indexer::{self, Indexer};
use crate::maintenance::integrity::StoreReaders;
use crate::maintenance::scrubber::Scrubber;
use crate::membership::MembershipManager;
use crate::membership::gossip::{Gossip, ProcessRun};
use crate::membership::leadership_transfer::LeadershipTransfer;
use crate::membership::pre_vote::PreVote;
use crate::peers::Peers;
use crate::peers::clocks::MemberClocks;
use crate::peers::digests::Digests;
use crate::peers::health_reports::HealthReports;
use crate::propose::Proposer;
use crate::raft::config::{self, Raft};
use crate::raft::load_progress::LoadProgress;
use crate::raft::log::LogStore;
use crate::raft::network::NetworkFactory;
use crate::raft::pending::PendingProposals;
use crate::raft::state_machine::{self, LogGrowth, StateMachine, StateMachineContext};
use crate::raft::submission::ProposalQueue;
use crate::read::Reader;
use crate::runtime::background::failures::TaskFailures;
use crate::runtime::background::supervisor::{OnPanic, Supervisor};
use crate::runtime::background::worker_job;
use crate::runtime::dependencies::Dependencies;
use crate::settings::Settings;
use crate::time::ClusterClock;
use crate::views::catch_up::CatchUpWorker;
use crate::views::published::PublishedState;
use crate::views::watch::WatchRegistry;
use ledger::Ledger;
use std::sync::{Arc, Mutex};
use store::checkpoint::CheckpointReader;
use store::journal::JournalReader;
use tokio::sync::{mpsc, watch};

/// Starts a replica.
///
/// # Errors
/// Fails if the data on disk cannot be used, or the settings are inconsistent.
pub(crate) async fn start(
    settings: Settings,
    dependencies: Dependencies,
    progress: &LoadProgress,
) -> Result<Inner, StartError> {
    let tasks = new_supervisor(&settings, &dependencies);
    let (ledger, opened) = open(&settings, &dependencies, &tasks, progress)?;
    let (pending, requeued) = PendingProposals::new();
    let context = state_machine_context(&settings, &dependencies, &opened, ledger, pending);
    let checkpointed_index = context.checkpointed_index.subscribe();
    let run = new_process_run(&settings, &dependencies, &opened);
    let core = start_raft(&settings, &dependencies, &opened, &context, &tasks).await?;
    let stopping = watch::Sender::new(false);

    let (submissions, incoming) = mpsc::unbounded_channel();
    let proposer =
        Proposer { core: core.clone(), pending_proposals: context.pending, incoming, requeued };
    tasks.spawn("proposer", proposer.run());
    let (reader, rounds) = Reader::new(core.clone(), settings.election.heartbeat);
    tasks.spawn("read-index", rounds.run());
    let lease = settings.election.wait_max;
    let last_leader_contact = Arc::default();
    let attempts = Arc::default();
    let leadership_transfer =
        LeadershipTransfer { core: core.clone(), lease, last_leader_contact, attempts };
    let gossip = Gossip {
        core: core.clone(),
        digests: context.digests,
        leadership_transfer: leadership_transfer.clone(),
        pre_vote: PreVote { core: core.clone(), timing: settings.election },
        interval: settings.gossip_interval,
        run,
        peers: Arc::new(Mutex::default()),
        health_reports: HealthReports::default(),
        is_preferred: Arc::default(),
    };
    tasks.spawn("pulse", gossip.clone().run());
    start_housekeeper(&settings, &dependencies, &opened, &core, context.log_growth, &stopping);
    let journal = opened.journal_reader;
    let checkpoints = opened.checkpoints.clone();
    let log = opened.log_reader;
    let readers = StoreReaders::new(checkpoints, journal.clone(), log);
    let (catch_up, job) = worker_job(CatchUpWorker(journal.clone()), CATCH_UP_QUEUE_MAX);
    tasks.start(&*dependencies.background, "recall", job, OnPanic::SkipBatch);
    let watches =
        WatchRegistry::new(context.published, journal.clone(), catch_up, stopping.subscribe());
    let checkpoint_receiver = CheckpointReceiver::new(
        opened.checkpoint_worker,
        opened.journal.clone(),
        journal.clone(),
        core.peers.clone(),
    );
    let journal = (journal, opened.journal.clone());
    let state = (core.published.clone(), opened.checkpoints);
    let history = start_history(&settings, dependencies, journal, state, &stopping, &tasks);
    Ok(Inner {
        settings,
        proposal_queue: Arc::new(ProposalQueue::default()),
        submissions,
        reader,
        watches,
        membership_manager: MembershipManager::new(gossip.clone()),
        gossip,
        core,
        leadership_transfer,
        checkpoint_receiver,
        history,
        readers,
        checkpointed_index,
        log_writer: opened.log,
        log_syncs: opened.log_syncs,
        load_progress: opened.load_progress,
        journal: opened.journal,
        stopping,
    })
}

fn start_housekeeper(
    settings: &Settings,
    dependencies: &Dependencies,
    opened: &OpenedStores,
    core: &Core,
    log_growth: Arc<LogGrowth>,
    stopping: &watch::Sender<bool>,
) {
    let scrubber = Scrubber {
        core: core.clone(),
        checkpoints: opened.checkpoints.clone(),
        worker: opened.checkpoint_worker.clone(),
        failures: core.tasks.failures().clone(),
        retry_interval: settings.checkpoint.interval_min,
    };
    let housekeeper = Housekeeper {
        core: core.clone(),
        log_growth,
        policy: settings.checkpoint,
        scrubber,
        journal: opened.journal.clone(),
        disk: dependencies.disk.clone(),
        free_bytes_min: settings.free_bytes_min,
        stopping: stopping.subscribe(),
    };
    housekeeper.start();
}

fn new_process_run(
    settings: &Settings,
    dependencies: &Dependencies,
    opened: &OpenedStores,
) -> ProcessRun {
    let store = settings.store_id;
    let started = dependencies.clock.now().micros();
    ProcessRun { store, started, last_entry: last_stored_index(opened), ..ProcessRun::default() }
}

fn new_supervisor(settings: &Settings, dependencies: &Dependencies) -> Supervisor {
    Supervisor::new(
        TaskFailures::new(settings.node, dependencies.clock.clone()),
        dependencies.on_fatal.clone(),
    )
}

/// Creates the components that the state machine uses.
fn state_machine_context(
    settings: &Settings,
    dependencies: &Dependencies,
    opened: &OpenedStores,
    ledger: Ledger,
    pending: PendingProposals,
) -> StateMachineContext {
    let digests = Digests::default();
    digests.reset(ledger.revision());
    let last = state_machine::to_last_applied(opened.meta.last_log_id);
    let published = PublishedState::new(ledger, last, settings.event_buffer);
    StateMachineContext {
        level: settings.supported_level,
        published: Arc::new(published),
        digests: Arc::new(digests),
        pending: Arc::new(pending),
        journal: opened.journal.clone(),
        checkpoint_worker: opened.checkpoint_worker.clone(),
        checkpoints: opened.checkpoints.clone(),
        checkpointed_index: Arc::new(watch::Sender::new(last.index)),
        log_growth: Arc::new(LogGrowth::default()),
        on_fatal: dependencies.on_fatal.clone(),
    }
}

/// Returns the index of the last log entry that this node holds, in its log or its newest
/// checkpoint.
fn last_stored_index(opened: &OpenedStores) -> u64 {
    let state = opened.log_reader.state();
    let purged = state.purge.map_or(0, |(index, _)| index);
    let covered = opened.meta.last_log_id.map_or(0, |last| last.index);
    state.last.unwrap_or(0).max(purged).max(covered)
}

/// Starts raft. openraft applies the log's committed entries before this returns.
async fn start_raft(
    settings: &Settings,
    dependencies: &Dependencies,
    opened: &OpenedStores,
    context: &StateMachineContext,
    tasks: &Supervisor,
) -> Result<Core, StartError> {
    let config =
        config::config(settings).map_err(|reason| StartError::InvalidSettings { reason })?;
    let node = settings.node;
    let clocks = Arc::new(MemberClocks::new(node, dependencies.clock.clone()));
    let peers =
        Peers::new(dependencies.network.clone(), settings.cluster_identity, node, tasks.clone());
    let log = LogStore::new(
        opened.log_reader.clone(),
        opened.log.clone(),
        context.pending.clone(),
        context.checkpointed_index.subscribe(),
    );
    let machine = StateMachine::new(context.clone(), &opened.meta);
    let network = NetworkFactory {
        peers: peers.clone(),
        clocks: clocks.clone(),
        checkpoints: opened.checkpoints.clone(),
        heartbeat: settings.election.heartbeat,
        unsynced: log.unsynced_entries(),
        metrics: Arc::default(),
    };
    let metrics_cell = network.metrics.clone();
    let raft = Raft::new(node.0, config, network, log, machine)
        .await
        .map_err(|error| StartError::Raft { reason: error.to_string() })?;
    let metrics = raft.metrics().into_inner();
    metrics_cell.set(metrics.clone()).expect("raft starts only once");
    let gate = Arc::new(AdmissionGate::new());
    let published = context.published.clone();
    let time = ClusterClock::new(clocks.clone(), metrics.clone(), published.clone(), gate.clone());
    Ok(Core {
        node,
        cluster_identity: settings.cluster_identity,
        store_id: settings.store_id,
        supported_level: settings.supported_level,
        residency: settings.residency.clone(),
        agreement: Arc::new(PeerCompatibility::new(settings)),
        metrics,
        raft,
        peers,
        clocks,
        time: Arc::new(time),
        published,
        gate,
        tasks: tasks.clone(),
        on_fatal: dependencies.on_fatal.clone(),
    })
}

/// Starts the history indexer.
fn start_history(
    settings: &Settings,
    dependencies: Dependencies,
    (reader, journal): (JournalReader, mpsc::Sender<journal::Request>),
    (published, checkpoints): (Arc<PublishedState>, CheckpointReader),
    stopping: &watch::Sender<bool>,
    tasks: &Supervisor,
) -> Arc<History> {
    let history = Arc::new(History::new(dependencies.index));
    let events_per_second = settings.history_events_per_second;
    let rate = IndexingRate { events_per_second, ..IndexingRate::default() };
    let indexer = Indexer::new(JournalFollower::new(history.clone(), rate), reader);
    let (indexer, job) = worker_job(indexer, 1);
    tasks.start(&*dependencies.background, indexer::TASK_NAME, job, OnPanic::SkipBatch);
    let failures = tasks.failures().clone();
    let driver = indexer::IndexScheduler {
        indexer,
        journal,
        published,
        checkpoints,
        rate,
        failures,
        history: history.clone(),
    };
    tasks.spawn("history-driver", driver.drive(stopping.subscribe()));
    history
}
