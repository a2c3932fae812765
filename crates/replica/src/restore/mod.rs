//! Disaster recovery: rebuilds a cluster's state from its surviving data, to bootstrap a new
//! incarnation.
//!
//! Start at [`recover`], then [`Recovery::bootstrap`]. Recovery starts from the newest checkpoint,
//! in a backup or on a surviving disk. It then applies the most advanced log that continues from
//! there, as an election would choose. Beyond any log, it replays a journal (`Ledger::replay`).
//! [`recover_at`] recovers the state only up to a given time, but still recovers the whole journal.
//!
//! Invariants: the sources are never written to. Only data that provably continues the state is
//! added: a log by its previous entry, a journal by its hash chain. Everything that is left out is
//! reported.
//!
//! Not covered here: directories, and asking the operator for confirmation.

mod bootstrap;
mod journals;
mod logs;
mod numbers;
mod rollback;

pub use bootstrap::Bootstrap;

use crate::checkpoint::identity_keys::Fingerprints;
use crate::checkpoint::values::is_values_chunk;
use crate::checkpoint::{self, RestorationError};
use crate::codec::DecodeError;
use crate::history::empty_tree_summary;
use crate::journal::Page;
use crate::raft::checkpoint_worker::{LoadError, restore};
use crate::raft::config::LogId;
use crate::raft::snapshot::CheckpointMetaMessage;
use ledger::model::{ChangeTopic, CommitmentId, Moment, Policy, RecoveryItem, Revision};
use ledger::{Event, Ledger, Reconciliation, Withdrawal};
use rollback::Rollback;
use std::collections::BTreeMap;
use std::sync::Arc;
use store::StoreError;
use store::checkpoint::{Checkpoint, CheckpointReader, Checkpoints};
use store::disk::{Disk, OverlayDisk};
use store::journal::{Journal, JournalOptions, JournalReader};
use store::log::{Log, LogOptions, LogReader};

/// A backup or data directory that survives from a lost cluster.
pub struct RecoverySource {
    /// The source's name in messages.
    pub name: String,
    /// The disk that holds it, which is never written to.
    pub disk: Arc<dyn Disk>,
    /// The kind of source.
    pub kind: SourceKind,
}

/// The kind of a recovery source.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SourceKind {
    /// A backup, in this directory of the disk.
    Backup(&'static str),
    /// A node's data directory. The value is the incarnation of the cluster that the node belonged
    /// to.
    Node(u64),
    /// A part of a continuous backup, laid out as a node's data directory. All entries of its log
    /// are known to be committed.
    Continuous {
        /// The cluster's incarnation number when the snapshot was taken.
        incarnation: u64,
        /// When the snapshot was taken.
        taken: Moment,
    },
}

/// The reason why recovery failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RecoveryError {
    /// A backup is corrupt.
    #[error("{name} is corrupt: {reason}")]
    Corrupt {
        /// The source's name.
        name: String,
        /// A description of the corruption.
        reason: String,
    },
    /// A newer version wrote the source.
    #[error("{name}: {reason}")]
    NeedsNewerVersion {
        /// The source's name.
        name: String,
        /// The format or feature that this version does not support.
        reason: String,
    },
    /// A backup belongs to another cluster.
    #[error("{name} belongs to another cluster")]
    OtherCluster {
        /// The backup's name.
        name: String,
    },
    /// None of the backups and data directories contains a usable state.
    #[error("there is no state to restore from: {}", problems.join("; "))]
    NoState {
        /// The problems found while reading the backups and data directories.
        problems: Vec<String>,
    },
    /// No source has a state from the requested time or earlier.
    #[error("no source has a state from before that time")]
    NothingThatOld,
    /// The withdrawals (such as revoked consents) made after the requested time are unknown, so
    /// they cannot be reapplied to the restored state.
    #[error("the journal after that time is incomplete or cannot be applied")]
    WithdrawalsUnknown,
}

/// A recovered state, with a report on its sources.
pub struct Recovery {
    ledger: Ledger,
    last_log_id: Option<LogId>,
    /// The journal batches that recovery produced while it replayed the changes made after its
    /// starting checkpoint.
    pages: Vec<Page>,
    /// A surviving journal that leads up to the checkpoint that recovery started from, if there is
    /// one.
    history: Option<JournalReader>,
    /// The journal's revision and chain head at the checkpoint that recovery started from.
    journal_base: store::journal::JournalEnd,
    /// The summary of earlier batches (`JournalStart::note`) for a new journal that starts at the
    /// checkpoint. It is used if no surviving journal leads up to the checkpoint.
    journal_note: Vec<u8>,
    /// Set only in a restore to an earlier time: the data from after that time that the restore
    /// still needs.
    rollback: Option<Rollback>,
    /// The events about bookings and referrals that the state may not reflect, in order.
    booking_events: Vec<Event>,
    /// The changes that the journal has too little detail to replay.
    unreplayed: Vec<Event>,
    report: RecoveryReport,
}

/// A report on what a state was recovered from, and what is known to be missing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RecoveryReport {
    /// The name of the backup or data directory whose checkpoint recovery started from. Empty if
    /// recovery started without a checkpoint.
    pub source: String,
    /// The revision of the checkpoint that recovery started from.
    pub source_revision: Revision,
    /// The revision of the recovered state.
    pub revision: Revision,
    /// The timestamp of the last recovered entry.
    pub moment: Moment,
    /// The highest incarnation in the backups and data directories being restored from.
    pub incarnation: u64,
    /// The number of log entries applied after the checkpoint.
    pub log_entries: u64,
    /// How many of the `log_entries` were not known to be committed. They may still have been
    /// acknowledged to clients.
    pub unconfirmed_entries: u64,
    /// The number of revisions recovered only from a journal.
    pub journal_revisions: u64,
    /// The known bookings that could not be entered again, and are on the worklist.
    pub lost_commitments: Vec<CommitmentId>,
    /// How many later bookings are entered or ended again.
    pub bookings: Reconciliation,
    /// The number of open items on the worklist.
    pub open_items: u64,
    /// The number of journal events, other than bookings, that could not be replayed because the
    /// journal has too little detail about them: events about people, consents and referrals. In
    /// a restore to an earlier time, it is the sum of `dropped` instead.
    pub lost_events: u64,
    /// The number of commands of each topic that are dropped and listed.
    pub dropped: BTreeMap<ChangeTopic, u64>,
    /// The open items about dropped changes.
    pub dropped_items: Vec<RecoveryItem>,
    /// In a restore to an earlier time: what becomes of the policy, if there is one.
    pub policies: Option<RestoredPolicies>,
    /// Whether the journal before the checkpoint was recovered too.
    pub has_history: bool,
    /// Whether the nodes download the older part of that journal after they start.
    pub is_history_deferred: bool,
    /// In a restore to an earlier time: the timestamp of the last change that is undone.
    pub undone_until: Option<Moment>,
    /// In a restore to an earlier time: the number of later withdrawals (such as revoked consents)
    /// that are reapplied, by kind.
    pub reapplied: BTreeMap<Withdrawal, u64>,
    /// The fingerprints of identity keys that the backups record; older backups record none.
    pub identity_keys: Fingerprints,
    /// The errors that occurred while reading the backups and data directories.
    pub problems: Vec<String>,
}

/// The policies around a restore to an earlier time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RestoredPolicies {
    /// The policy at the restore point.
    pub earlier: Policy,
    /// The policy of the newest state, which the restore replaces.
    pub latest: Policy,
    /// The policy after the restore.
    pub restored: Policy,
    /// For each retention of [`Policy::retention`], when a shorter one of `restored` starts to
    /// destroy data, if its grace period has not ended.
    pub retention_cuts: [Option<Moment>; 3],
}

/// An opened recovery source.
struct OpenedSource {
    name: String,
    incarnation: u64,
    /// When the snapshot was taken, if the source is part of a continuous backup.
    taken: Option<Moment>,
    identity_keys: Fingerprints,
    checkpoints: Option<CheckpointReader>,
    log: Option<LogReader>,
    journal: Option<JournalReader>,
}

/// Recovers a cluster's state. `cluster_of` returns the cluster ID of an incarnation, against which
/// backups are checked. Backups from older versions have no cluster ID.
///
/// # Errors
/// Fails if a backup is invalid, a newer version wrote a source, or there is no state.
pub fn recover(
    sources: Vec<RecoverySource>,
    cluster_of: &dyn Fn(u64) -> u128,
) -> Result<Recovery, RecoveryError> {
    recover_at(sources, cluster_of, None)
}

/// Like [`recover`], but with the state as it was at the time `at`, if one is given.
///
/// # Errors
/// As [`recover`]. Also fails if no state is that old, or the journal after it is incomplete.
pub fn recover_at(
    sources: Vec<RecoverySource>,
    cluster_of: &dyn Fn(u64) -> u128,
    at: Option<Moment>,
) -> Result<Recovery, RecoveryError> {
    let mut problems = Vec::new();
    let mut opened = Vec::new();
    for source in sources {
        opened.push(open(source, cluster_of, &mut problems)?);
    }
    let mut recovery = recover_until(&opened, Moment::MAX, problems)?;
    if let Some(at) = at {
        let earlier = recover_until(&opened, at, Vec::new()).map_err(|error| match error {
            RecoveryError::NoState { .. } => RecoveryError::NothingThatOld,
            other => other,
        })?;
        recovery = recovery.roll_back_to(earlier)?;
    }
    recovery.rehearse()?;
    let Recovery { ledger, report, .. } = &mut recovery;
    let incarnations = opened.iter().map(|source| source.incarnation);
    report.incarnation = incarnations.chain([ledger.incarnation()]).max().unwrap_or_default();
    // If backups record different fingerprints, the keys were replaced between them. Sort so that
    // the fingerprints of the later incarnation win.
    opened.sort_by_key(|source| source.incarnation);
    report.identity_keys = opened.into_iter().flat_map(|source| source.identity_keys).collect();
    Ok(recovery)
}

fn open(
    source: RecoverySource,
    cluster_of: &dyn Fn(u64) -> u128,
    problems: &mut Vec<String>,
) -> Result<OpenedSource, RecoveryError> {
    let RecoverySource { name, disk, kind } = source;
    let disk: Arc<dyn Disk> = Arc::new(OverlayDisk::new(disk));
    let (incarnation, taken) = match kind {
        SourceKind::Backup(folder) => return open_backup(name, disk, folder, cluster_of),
        SourceKind::Node(incarnation) => (incarnation, None),
        SourceKind::Continuous { incarnation, taken } => (incarnation, Some(taken)),
    };
    let mut report_problem = |part: &str, error: &StoreError| {
        problems.push(format!("{name}/{part}: {}", error.describe()));
    };
    let checkpoints = Checkpoints::open(disk.clone(), "checkpoints")
        .inspect_err(|error| report_problem("checkpoints", error))
        .ok();
    let log = Log::open(disk.clone(), "log", &LogOptions::default())
        .inspect_err(|error| report_problem("log", error))
        .ok();
    let journal = Journal::open_salvaged(&disk, "journal", &JournalOptions::default())
        .inspect_err(|error| report_problem("journal", error))
        .ok()
        .flatten();
    let checkpoints = checkpoints.map(|checkpoints| checkpoints.reader());
    let newest = checkpoints.as_ref().and_then(CheckpointReader::latest);
    let metadata = newest.and_then(|newest| CheckpointMetaMessage::from_checkpoint(&newest).ok());
    Ok(OpenedSource {
        name,
        incarnation,
        taken,
        identity_keys: metadata.map(|metadata| metadata.identity_keys).unwrap_or_default(),
        checkpoints,
        log: log.map(|log| log.reader()),
        journal: journal.map(|journal| journal.reader()),
    })
}

/// Opens a backup. It must be fully intact, because the operator relies on it.
fn open_backup(
    name: String,
    disk: Arc<dyn Disk>,
    folder: &str,
    cluster_of: &dyn Fn(u64) -> u128,
) -> Result<OpenedSource, RecoveryError> {
    let corrupt = |reason| RecoveryError::Corrupt { name: name.clone(), reason };
    let checkpoints = Checkpoints::open(disk, folder).map_err(|error| corrupt(error.describe()))?;
    let reader = checkpoints.reader();
    reader.verify().map_err(|error| corrupt(error.describe()))?;
    let newest = reader.latest().ok_or_else(|| corrupt(String::from("it contains no backup")))?;
    let metadata = CheckpointMetaMessage::from_checkpoint(&newest).map_err(corrupt)?;
    let ledger_meta = checkpoint::read_checkpoint_meta(&metadata.ledger)
        .map_err(|error| decode_error(&name, &error))?;
    let expected = cluster_of(ledger_meta.incarnation).to_be_bytes();
    if !metadata.cluster.is_empty() && metadata.cluster[..] != expected {
        return Err(RecoveryError::OtherCluster { name });
    }
    let incarnation = ledger_meta.incarnation;
    let identity_keys = metadata.identity_keys;
    Ok(OpenedSource {
        name,
        incarnation,
        taken: None,
        identity_keys,
        checkpoints: Some(reader),
        log: None,
        journal: None,
    })
}

/// Converts a decoding error to a recovery error.
fn decode_error(name: &str, error: &DecodeError) -> RecoveryError {
    let name = name.to_owned();
    let reason = error.to_string();
    match error {
        DecodeError::Newer { .. } => RecoveryError::NeedsNewerVersion { name, reason },
        _ => RecoveryError::Corrupt { name, reason },
    }
}

/// Recovers the state up to the time `until`, from the most advanced checkpoint. Uses an older
/// checkpoint instead if the newer one cannot be read, or if the older one leads to the same
/// revision and also preserves the earlier journal.
fn recover_until(
    opened: &[OpenedSource],
    until: Moment,
    mut problems: Vec<String>,
) -> Result<Recovery, RecoveryError> {
    let mut candidates = Vec::new();
    for source in opened {
        let Some(reader) = &source.checkpoints else { continue };
        let Some(checkpoint) = reader.latest() else { continue };
        let metadata = CheckpointMetaMessage::from_checkpoint(&checkpoint)
            .map_err(|reason| RecoveryError::Corrupt { name: source.name.clone(), reason })?;
        let ledger_meta = checkpoint::read_checkpoint_meta(&metadata.ledger)
            .map_err(|error| decode_error(&source.name, &error))?;
        if source.taken.unwrap_or(ledger_meta.moment) <= until {
            candidates.push((ledger_meta.revision, &source.name, reader, checkpoint, metadata));
        }
    }
    candidates.sort_by_key(|(revision, ..)| std::cmp::Reverse(*revision));
    let mut without_history: Option<Recovery> = None;
    for (_, name, reader, checkpoint, metadata) in candidates {
        match restore_verified(reader, &metadata, &checkpoint) {
            Ok(ledger) => {
                let last = metadata.last_log_id();
                let note = metadata.note.to_vec();
                let recovery = Recovery::new(ledger, last, note, name, problems.clone())
                    .replay(opened, until)?;
                let reached = without_history.as_ref().map(|newer| newer.report.revision);
                if recovery.report.has_history && reached <= Some(recovery.report.revision) {
                    return Ok(recovery);
                }
                without_history.get_or_insert(recovery);
            }
            Err(LoadError::Invalid(RestorationError::Unreadable(
                error @ DecodeError::Newer { .. },
            ))) => {
                return Err(decode_error(name, &error));
            }
            Err(error) => problems.push(format!("{name}: {error}")),
        }
    }
    if let Some(recovery) = without_history {
        return Ok(recovery);
    }
    // A young cluster may have a complete log and no checkpoint yet.
    let young = opened.iter().find(|source| source.log.as_ref().is_some_and(logs::is_complete));
    match young {
        Some(source) => {
            let ledger = Ledger::new(source.incarnation);
            Recovery::new(ledger, None, Vec::new(), "", problems).replay(opened, until)
        }
        None => Err(RecoveryError::NoState { problems }),
    }
}

/// Restores a ledger, unless the values of its details are damaged. A restored cluster has no peer
/// to repair them from.
fn restore_verified(
    reader: &CheckpointReader,
    metadata: &CheckpointMetaMessage,
    checkpoint: &Arc<Checkpoint>,
) -> Result<Ledger, LoadError> {
    for chunk in checkpoint.chunks.iter().filter(|chunk| is_values_chunk(chunk)) {
        reader.chunk(&chunk.hash)?;
    }
    restore(reader, metadata, checkpoint)
}

impl Recovery {
    fn new(
        ledger: Ledger,
        last_log_id: Option<LogId>,
        note: Vec<u8>,
        source: &str,
        problems: Vec<String>,
    ) -> Self {
        let source = source.to_owned();
        let source_revision = ledger.revision();
        let journal_base = journals::journal_end_of(&ledger);
        let journal_note = if note.is_empty() {
            empty_tree_summary(journal_base, ledger.journal().events, ledger.moment())
        } else {
            note
        };
        let report =
            RecoveryReport { source, source_revision, problems, ..RecoveryReport::default() };
        Self {
            ledger,
            last_log_id,
            pages: Vec::new(),
            history: None,
            journal_base,
            journal_note,
            rollback: None,
            booking_events: Vec::new(),
            unreplayed: Vec::new(),
            report,
        }
    }

    /// Replays the log entries and journal batches that follow the checkpoint, up to the time
    /// `until`.
    fn replay(mut self, opened: &[OpenedSource], until: Moment) -> Result<Self, RecoveryError> {
        self.select_longest_journal(opened);
        if self.replay_log(opened, until)?.is_continue() {
            self.replay_journal(opened, until)?;
        }
        self.report.revision = self.ledger.revision();
        self.report.moment = self.ledger.moment();
        Ok(self)
    }

    /// Returns the report on what was recovered and what is known to be missing.
    #[must_use]
    pub const fn report(&self) -> &RecoveryReport {
        &self.report
    }

    /// Returns the recovered state.
    #[must_use]
    pub const fn ledger(&self) -> &Ledger {
        &self.ledger
    }
}
