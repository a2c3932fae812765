//! Opens the data on disk: the newest checkpoint, the journal (rewound to that checkpoint), and the
//! log, whose entries after the checkpoint raft then applies again.

use crate::checkpoint;
use crate::codec::DecodeError;
use crate::error::StartError;
use crate::histogram::DurationHistogram;
use crate::journal::{self, JournalWriter};
use crate::limits::{JOURNAL_QUEUE_MAX, LOG_QUEUE_MAX};
use crate::raft::checkpoint_worker::{self, CheckpointWorker, LoadError};
use crate::raft::load_progress::LoadProgress;
use crate::raft::log::check_log_feature_levels;
use crate::raft::snapshot::{CheckpointMetaMessage, Meta};
use crate::raft::writer::{self, LogWriter};
use crate::runtime::background::supervisor::{OnPanic, Supervisor};
use crate::runtime::background::worker_job;
use crate::runtime::dependencies::Dependencies;
use crate::settings::Settings;
use ledger::Ledger;
use std::sync::Arc;
use store::StoreError;
use store::checkpoint::{CheckpointReader, Checkpoints};
use store::journal::{Journal, JournalEnd, JournalOptions, JournalReader, JournalStart};
use store::log::{LogOptions, LogReader, ScannedLog};
use tokio::sync::mpsc;

/// The opened stores, and the log position of the newest checkpoint.
pub(crate) struct OpenedStores {
    pub meta: Meta,
    pub log: mpsc::Sender<writer::Request>,
    pub log_reader: LogReader,
    pub log_syncs: Arc<DurationHistogram>,
    pub journal: mpsc::Sender<journal::Request>,
    pub journal_reader: JournalReader,
    pub checkpoint_worker: mpsc::Sender<checkpoint_worker::Request>,
    pub checkpoints: CheckpointReader,
    pub load_progress: Arc<LoadProgress>,
}

/// The capacity of the checkpoint worker's queue. Its work is slow, and few requests are ever
/// pending.
const CHECKPOINT_QUEUE_MAX: usize = 64;

/// Opens the stores and starts their writers. The ledger restored from the checkpoint is returned
/// outside `OpenedStores`, so that it has a single owner: the ledger is copy-on-write, and a second
/// reference would force a copy on every change.
pub(crate) fn open(
    settings: &Settings,
    dependencies: &Dependencies,
    tasks: &Supervisor,
    progress: &LoadProgress,
) -> Result<(Ledger, OpenedStores), StartError> {
    let segment_bytes = settings.segment_bytes;
    let log_options = LogOptions { segment_bytes, ..LogOptions::default() };
    let log = check_compatibility(settings, dependencies, &log_options)?.open()?;
    let checkpoints = Checkpoints::open(dependencies.disk.clone(), "checkpoints")?;
    let (ledger, meta) = restore(settings, &checkpoints.reader(), progress)?;
    let journal_options = JournalOptions { segment_bytes };
    let mut journal = Journal::open(dependencies.disk.clone(), "journal", &journal_options)?;
    rewind_journal(&mut journal, &ledger)?;

    let log_reader = log.reader();
    let journal_reader = journal.reader();
    let checkpoint_reader = checkpoints.reader();
    let log_syncs = Arc::new(DurationHistogram::default());
    let writer = LogWriter::new(log, dependencies.on_fatal.clone())
        .with_sync_timer(dependencies.clock.clone(), log_syncs.clone());
    let (log, job) = worker_job(writer, LOG_QUEUE_MAX);
    tasks.start(&*dependencies.background, "log", job, OnPanic::StopNode);
    let writer = JournalWriter::new(journal, dependencies.on_fatal.clone());
    let (journal, job) = worker_job(writer, JOURNAL_QUEUE_MAX);
    tasks.start(&*dependencies.background, "journal", job, OnPanic::StopNode);
    let worker = CheckpointWorker::new(checkpoints, dependencies.on_fatal.clone());
    let load_progress = worker.progress.clone();
    let (checkpoint_worker, job) = worker_job(worker, CHECKPOINT_QUEUE_MAX);
    tasks.start(&*dependencies.background, "checkpoint", job, OnPanic::StopNode);
    let checkpoints = checkpoint_reader;
    let opened = OpenedStores {
        meta,
        log,
        log_reader,
        log_syncs,
        journal,
        journal_reader,
        checkpoint_worker,
        checkpoints,
        load_progress,
    };
    Ok((ledger, opened))
}

/// Checks that this version can read the data before anything is modified, so that a newer
/// version's data stays untouched.
fn check_compatibility(
    settings: &Settings,
    dependencies: &Dependencies,
    options: &LogOptions,
) -> Result<ScannedLog, StartError> {
    for directory in ["checkpoints", "journal", "log"] {
        store::reject_newer_format(&*dependencies.disk, directory)?;
    }
    let mut covered = 0;
    if let Some(newest) = Checkpoints::newest(&*dependencies.disk, "checkpoints")? {
        let number = newest.number;
        let newer = |reason| StartError::NeedsNewerVersion {
            place: format!("checkpoint {number}"),
            reason,
        };
        let metadata = CheckpointMetaMessage::from_checkpoint(&newest)
            .map_err(|reason| StartError::UnusableCheckpoint { number, reason })?;
        match checkpoint::read_checkpoint_meta(&metadata.ledger) {
            Ok(meta) => crate::raft::level_check::check_level(meta.level, settings.supported_level)
                .map_err(newer)?,
            Err(error @ DecodeError::Newer { .. }) => return Err(newer(error.to_string())),
            // Other errors are reported when the checkpoint is restored.
            Err(_) => {}
        }
        covered = metadata.last_log_id().map_or(0, |last| last.index);
    }
    let log = ScannedLog::read(dependencies.disk.clone(), "log", options)?;
    check_log_feature_levels(&log.reader(), covered, settings.supported_level)?;
    Ok(log)
}

/// Returns the newest checkpoint's ledger and log position, or an empty ledger.
fn restore(
    settings: &Settings,
    checkpoints: &CheckpointReader,
    progress: &LoadProgress,
) -> Result<(Ledger, Meta), StartError> {
    let Some(newest) = checkpoints.latest() else {
        return Ok((Ledger::new(settings.incarnation), Meta::default()));
    };
    let to_error = |reason| StartError::UnusableCheckpoint { number: newest.number, reason };
    let metadata = CheckpointMetaMessage::from_checkpoint(&newest).map_err(to_error)?;
    let index = metadata.last_log_id().map_or(0, |last| last.index);
    progress.begin_own(index, newest.chunks.len());

    let ledger =
        checkpoint_worker::restore_with_progress(checkpoints, &metadata, &newest, progress)
            .map_err(|error| match error {
                LoadError::Read(error) => StartError::Store(error),
                LoadError::Invalid(error) => to_error(error.to_string()),
            })?;
    Ok((ledger, metadata.meta().map_err(to_error)?))
}

/// Rewinds the journal to the checkpoint's revision. The later batches are written again when the
/// raft log is replayed.
///
/// The journal can start after the checkpoint, if power was lost while this node was fetching a
/// peer's pruned journal. In that case the journal is reset to the checkpoint, with an empty note
/// (the summary of earlier batches). The real note arrives when the journal is fetched again.
fn rewind_journal(journal: &mut Journal, ledger: &Ledger) -> Result<(), StartError> {
    let base = JournalEnd { revision: ledger.revision().0, head: ledger.journal().head };
    if journal.beginning().base.revision > base.revision {
        let segment = journal.beginning().segment;
        let previous_digest = [0; 32];
        let note = Vec::new();
        journal.reset_to(JournalStart { segment, base, previous_digest, note })?;
        return Ok(());
    }
    let end = journal.truncate_after(ledger.revision().0)?;
    if end.revision == ledger.revision().0 && end.head == ledger.journal().head {
        return Ok(());
    }
    Err(StartError::Store(StoreError::Corrupt {
        file: String::from("journal"),
        offset: 0,
        reason: "the journal does not match the checkpoint",
    }))
}
