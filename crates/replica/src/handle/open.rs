//! Opens the data on disk: the newest checkpoint, the journal rewound to it, and the log, which
//! raft then applies from there.

use crate::checkpoint;
use crate::codec::DecodeError;
use crate::error::StartError;
use crate::journal::{self, JournalWriter};
use crate::limits::{JOURNAL_QUEUE_MAX, LOG_QUEUE_MAX};
use crate::raft::checkpoint_worker::{self, CheckpointWorker};
use crate::raft::log::check_tail;
use crate::raft::snapshot::{AboutWord, Meta};
use crate::raft::writer::{self, Writer};
use crate::runtime::background::desk;
use crate::runtime::background::supervisor::{OnPanic, Supervisor};
use crate::runtime::parts::Parts;
use crate::settings::Settings;
use ledger::Ledger;
use store::StoreError;
use store::checkpoint::{CheckpointReader, Checkpoints};
use store::journal::{Beginning, Journal, JournalEnd, JournalOptions, JournalReader};
use store::log::{FoundLog, LogOptions, LogReader};
use tokio::sync::mpsc;

/// The opened stores, and the log position of the newest checkpoint.
pub(crate) struct Opened {
    pub meta: Meta,
    pub log: mpsc::Sender<writer::Order>,
    pub log_reader: LogReader,
    pub journal: mpsc::Sender<journal::Order>,
    pub journal_reader: JournalReader,
    pub checkpoint_worker: mpsc::Sender<checkpoint_worker::Order>,
    pub checkpoints: CheckpointReader,
}

/// The capacity of the checkpoint worker's queue. Its work is slow, and few requests are ever
/// pending.
const CHECKPOINT_QUEUE_MAX: usize = 64;

/// Opens the stores and starts their writers. The checkpoint's ledger is returned separately, so
/// that it has one owner: a second reference would force a copy on every change.
pub(crate) fn open(
    settings: &Settings,
    parts: &Parts,
    tasks: &Supervisor,
) -> Result<(Ledger, Opened), StartError> {
    let segment_bytes = settings.segment_bytes;
    let log_options = LogOptions { segment_bytes, ..LogOptions::default() };
    let log = understand(settings, parts, &log_options)?.open()?;
    let checkpoints = Checkpoints::open(parts.disk.clone(), "checkpoints")?;
    let (ledger, meta) = restore(settings, &checkpoints.reader())?;
    let journal_options = JournalOptions { segment_bytes };
    let mut journal = Journal::open(parts.disk.clone(), "journal", &journal_options)?;
    rewind(&mut journal, &ledger)?;

    let (log_reader, journal_reader) = (log.reader(), journal.reader());
    let checkpoint_reader = checkpoints.reader();
    let (log, job) = desk(Writer::new(log, parts.fatal.clone()), LOG_QUEUE_MAX);
    tasks.start(&*parts.background, "log", job, OnPanic::StopNode);
    let writer = JournalWriter::new(journal, parts.fatal.clone());
    let (journal, job) = desk(writer, JOURNAL_QUEUE_MAX);
    tasks.start(&*parts.background, "journal", job, OnPanic::StopNode);
    let (checkpoint_worker, job) =
        desk(CheckpointWorker::new(checkpoints, parts.fatal.clone()), CHECKPOINT_QUEUE_MAX);
    tasks.start(&*parts.background, "checkpoint", job, OnPanic::StopNode);
    let checkpoints = checkpoint_reader;
    let opened =
        Opened { meta, log, log_reader, journal, journal_reader, checkpoint_worker, checkpoints };
    Ok((ledger, opened))
}

/// Checks that this version can read the data before anything is modified, so that a newer
/// version's data stays untouched.
fn understand(
    settings: &Settings,
    parts: &Parts,
    options: &LogOptions,
) -> Result<FoundLog, StartError> {
    for directory in ["checkpoints", "journal", "log"] {
        store::refuse_newer(&*parts.disk, directory)?;
    }
    let mut covered = 0;
    if let Some(newest) = Checkpoints::newest(&*parts.disk, "checkpoints")? {
        let number = newest.number;
        let newer = |reason| StartError::Newer { place: format!("checkpoint {number}"), reason };
        let about = AboutWord::of(&newest);
        let about = about.map_err(|reason| StartError::Checkpoint { number, reason })?;
        match checkpoint::meta(&about.ledger) {
            Ok(meta) => {
                crate::raft::level_check::check_one(meta.level, settings.level).map_err(newer)?
            }
            Err(error @ DecodeError::Newer { .. }) => return Err(newer(error.to_string())),
            // Other errors are reported when the checkpoint is restored.
            Err(_) => {}
        }
        covered = about.meta().last_log_id.map_or(0, |last| last.index);
    }
    let log = FoundLog::read(parts.disk.clone(), "log", options)?;
    check_tail(&log.reader(), covered, settings.level)?;
    Ok(log)
}

/// Returns the newest checkpoint's ledger and log position, or an empty ledger.
fn restore(
    settings: &Settings,
    checkpoints: &CheckpointReader,
) -> Result<(Ledger, Meta), StartError> {
    let Some(newest) = checkpoints.latest() else {
        return Ok((Ledger::new(settings.incarnation), Meta::default()));
    };
    let refused = |reason| StartError::Checkpoint { number: newest.number, reason };
    let about = AboutWord::of(&newest).map_err(refused)?;
    let ledger = checkpoint_worker::restore(checkpoints, &about, &newest.chunks);
    let ledger = ledger.map_err(|error| refused(error.to_string()))?;
    Ok((ledger, about.meta()))
}

/// Rewinds the journal to the checkpoint. Applying the log rewrites the rest.
///
/// A journal can start after the checkpoint if power was lost while it was being fetched from a
/// peer with a pruned journal. It is then reset to the checkpoint. The note on the earlier batches
/// is received when the journal is fetched again.
fn rewind(journal: &mut Journal, ledger: &Ledger) -> Result<(), StartError> {
    let base = JournalEnd { revision: ledger.revision().0, head: ledger.journal().head };
    if journal.beginning().base.revision > base.revision {
        let segment = journal.beginning().segment;
        let (former_digest, note) = ([0; 32], Vec::new());
        journal.begin_anew(Beginning { segment, base, former_digest, note })?;
        return Ok(());
    }
    let end = journal.truncate_after(ledger.revision().0)?;
    if end.revision == ledger.revision().0 && end.head == ledger.journal().head {
        return Ok(());
    }
    Err(StartError::Store(StoreError::Damaged {
        file: String::from("journal"),
        offset: 0,
        reason: "the journal does not match the checkpoint",
    }))
}
