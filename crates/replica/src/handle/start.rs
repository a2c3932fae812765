//! Replica startup. Every component is opened, created and started here.

use crate::core::Core;
use crate::error::StartError;
use crate::gate::Gate;
use crate::handle::inner::Inner;
use crate::handle::open::{Opened, open};
use crate::history::{Follower, History, Pace};
use crate::journal;
use crate::limits::RECALL_QUEUE_MAX;
use crate::maintenance::history_driver::{self, Historian};
use crate::maintenance::incoming::Incoming;
use crate::maintenance::keeper::Keeper;
use crate::maintenance::soundness::Kept;
use crate::membership::Registrar;
use crate::membership::handover::Handover;
use crate::membership::pulse::{Life, Pulse};
use crate::peers::Peers;
use crate::peers::clocks::Clocks;
use crate::peers::digests::Digests;
use crate::propose::Proposer;
use crate::raft::config::{self, Raft};
use crate::raft::early_send::EarlySend;
use crate::raft::log::LogStore;
use crate::raft::machine::{self, Growth, Machine, Surroundings};
use crate::raft::network::NetworkFactory;
use crate::raft::submission::Waitroom;
use crate::raft::waiting::Waiting;
use crate::read::Reader;
use crate::runtime::background::desk;
use crate::runtime::background::failures::TaskFailures;
use crate::runtime::background::supervisor::{OnPanic, Supervisor};
use crate::runtime::parts::Parts;
use crate::settings::Settings;
use crate::views::published::Published;
use crate::views::recall::Recaller;
use crate::views::watch::Watchtower;
use ledger::Ledger;
use std::sync::{Arc, Mutex};
use store::checkpoint::CheckpointReader;
use store::journal::JournalReader;
use tokio::sync::{mpsc, watch};

/// Starts a replica.
///
/// # Errors
/// Fails if the data on disk cannot be used, or the settings are inconsistent.
pub(crate) async fn start(settings: Settings, parts: Parts) -> Result<Inner, StartError> {
    let tasks = supervisor(&settings, &parts);
    let (ledger, opened) = open(&settings, &parts, &tasks)?;
    let (waiting, back) = Waiting::new();
    let around = surroundings(&settings, &parts, &opened, ledger, waiting);
    let covered = around.covered.subscribe();
    let (store, started) = (settings.store, parts.clock.now().micros());
    let life = Life { store, started, held: held(&opened), ..Life::default() };
    let core = agree(&settings, &parts, &opened, &around, &tasks).await?;
    let stopping = watch::Sender::new(false);

    let (submissions, incoming) = mpsc::unbounded_channel();
    let proposer = Proposer { core: core.clone(), waiting: around.waiting, incoming, back };
    tasks.spawn("proposer", proposer.run());
    let (reader, rounds) = Reader::new(core.clone(), settings.election.heartbeat);
    tasks.spawn("read-index", rounds.run());
    let (lease, heard, attempts) = (settings.election.wait_max, Arc::default(), Arc::default());
    let handover = Handover { core: core.clone(), lease, heard, attempts };
    let pulse = Pulse {
        core: core.clone(),
        digests: around.digests,
        handover: handover.clone(),
        interval: settings.pulse_interval,
        life,
        heard: Arc::new(Mutex::default()),
    };
    tasks.spawn("pulse", pulse.clone().run());
    let keeper = Keeper {
        core: core.clone(),
        growth: around.growth,
        policy: settings.checkpoint,
        journal: opened.journal.clone(),
        disk: parts.disk.clone(),
        free_bytes_min: settings.free_bytes_min,
        stopping: stopping.subscribe(),
    };
    keeper.start();
    let journal = opened.journal_reader;
    let kept = Kept { checkpoints: opened.checkpoints.clone(), journal: journal.clone() };
    let (recall, job) = desk(Recaller(journal.clone()), RECALL_QUEUE_MAX);
    tasks.start(&*parts.background, "recall", job, OnPanic::SkipBatch);
    let tower = Watchtower::new(around.published, journal.clone(), recall, stopping.subscribe());
    let incoming = Incoming::new(
        opened.checkpoint_worker,
        opened.journal.clone(),
        journal.clone(),
        core.peers.clone(),
    );
    let journal = (journal, opened.journal.clone());
    let shown = (core.published.clone(), opened.checkpoints);
    let history = remember(&settings, parts, journal, shown, &stopping, &tasks);
    Ok(Inner {
        settings,
        waitroom: Arc::new(Waitroom::default()),
        submissions,
        reader,
        tower,
        pulse,
        registrar: Registrar { core: core.clone() },
        core,
        handover,
        incoming,
        history,
        kept,
        covered,
        log: opened.log,
        journal: opened.journal,
        stopping,
    })
}

fn supervisor(settings: &Settings, parts: &Parts) -> Supervisor {
    Supervisor::new(TaskFailures::new(settings.node, parts.clock.clone()), parts.fatal.clone())
}

/// Creates the components that the state machine uses.
fn surroundings(
    settings: &Settings,
    parts: &Parts,
    opened: &Opened,
    ledger: Ledger,
    waiting: Waiting,
) -> Surroundings {
    let digests = Digests::default();
    digests.reset(ledger.revision());
    let last = machine::last(opened.meta.last_log_id);
    let published = Published::new(ledger, last, settings.ring);
    Surroundings {
        level: settings.level,
        published: Arc::new(published),
        digests: Arc::new(digests),
        waiting: Arc::new(waiting),
        journal: opened.journal.clone(),
        checkpoint_worker: opened.checkpoint_worker.clone(),
        checkpoints: opened.checkpoints.clone(),
        covered: Arc::new(watch::Sender::new(last.index)),
        growth: Arc::new(Growth::default()),
        fatal: parts.fatal.clone(),
    }
}

/// Returns the last entry that this node holds, in its log or its newest checkpoint.
fn held(opened: &Opened) -> u64 {
    let state = opened.log_reader.state();
    let purged = state.purge.map_or(0, |(index, _)| index);
    let covered = opened.meta.last_log_id.map_or(0, |last| last.index);
    state.last.unwrap_or(0).max(purged).max(covered)
}

/// Starts raft. openraft applies the log's committed entries before this returns.
async fn agree(
    settings: &Settings,
    parts: &Parts,
    opened: &Opened,
    around: &Surroundings,
    tasks: &Supervisor,
) -> Result<Core, StartError> {
    let config = config::config(settings).map_err(|reason| StartError::Settings { reason })?;
    let node = settings.node;
    let clocks = Arc::new(Clocks::new(node, parts.clock.clone()));
    let peers = Peers::new(parts.network.clone(), settings.pact, node, tasks.clone());
    let early = Arc::new(EarlySend::default());
    let log = LogStore::new(
        node.0,
        opened.log_reader.clone(),
        opened.log.clone(),
        around.waiting.clone(),
        early.clone(),
        around.covered.subscribe(),
    );
    let machine = Machine::new(around.clone(), &opened.meta);
    let network = NetworkFactory {
        peers: peers.clone(),
        clocks: clocks.clone(),
        checkpoints: opened.checkpoints.clone(),
        heartbeat: settings.election.heartbeat,
        early,
        metrics: Arc::default(),
        fatal: parts.fatal.clone(),
    };
    let known = network.metrics.clone();
    let raft = Raft::new(node.0, config, network, log, machine).await;
    let raft = raft.map_err(|error| StartError::Agreement { reason: error.to_string() })?;
    known.set(raft.metrics()).expect("raft starts only once");
    // Elections stay disabled until the peers have reported their last known state of this node.
    raft.runtime_config().elect(false);
    Ok(Core {
        node,
        pact: settings.pact,
        store: settings.store,
        level: settings.level,
        residence: settings.residence.clone(),
        identity_keys: Arc::new(settings.identity_keys.clone()),
        metrics: raft.metrics(),
        raft,
        peers,
        clocks,
        published: around.published.clone(),
        gate: Arc::new(Gate::new()),
        tasks: tasks.clone(),
        fatal: parts.fatal.clone(),
    })
}

/// Starts the history indexer.
fn remember(
    settings: &Settings,
    parts: Parts,
    (reader, journal): (JournalReader, mpsc::Sender<journal::Order>),
    (published, checkpoints): (Arc<Published>, CheckpointReader),
    stopping: &watch::Sender<bool>,
    tasks: &Supervisor,
) -> Arc<History> {
    let history = Arc::new(History::new(parts.index));
    let events_per_second = settings.history_events_per_second;
    let pace = Pace { events_per_second, ..Pace::default() };
    let historian = Historian::new(Follower::new(history.clone(), pace), reader);
    let (historian, job) = desk(historian, 1);
    tasks.start(&*parts.background, history_driver::TASK, job, OnPanic::SkipBatch);
    let failures = tasks.failures().clone();
    let driver =
        history_driver::Driver { historian, journal, published, checkpoints, pace, failures };
    tasks.spawn("history-driver", driver.drive(stopping.subscribe()));
    history
}
