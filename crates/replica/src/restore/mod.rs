//! Disaster recovery: rebuilds a cluster's state from its surviving data, to bootstrap a new
//! incarnation.
//!
//! Start at [`recover`], then [`Recovery::found`]. Recovery starts from the newest checkpoint, in a
//! backup or on a surviving disk. It then applies the most advanced log that continues from there,
//! as an election would choose. Beyond any log, it replays a journal (`ledger::redo`).
//!
//! Invariants: the sources are never written to. Only data that provably continues the state is
//! added: a log by its previous entry, a journal by its hash chain. Everything that is left out is
//! reported.
//!
//! Not covered here: directories, and asking the operator for confirmation.

mod found;
mod journals;
mod logs;
mod numbers;

pub use found::Founding;

use crate::checkpoint::identity_keys::Fingerprints;
use crate::checkpoint::{self, RestorationError};
use crate::codec::DecodeError;
use crate::history::note_of_nothing;
use crate::journal::Page;
use crate::raft::checkpoint_worker::{Unrestored, restore};
use crate::raft::config::LogId;
use crate::raft::snapshot::AboutWord;
use ledger::Ledger;
use ledger::model::{CommitmentId, Moment, Revision};
use std::sync::Arc;
use store::StoreError;
use store::checkpoint::{CheckpointReader, Checkpoints};
use store::disk::{Disk, OverlayDisk};
use store::journal::{Journal, JournalOptions, JournalReader};
use store::log::{Log, LogOptions, LogReader};

/// A surviving source of a lost cluster's data.
pub struct Remains {
    /// The source's name in messages.
    pub name: String,
    /// The disk that holds it, which is never written to.
    pub disk: Arc<dyn Disk>,
    /// The kind of source.
    pub kind: RemainsKind,
}

/// The kind of a recovery source.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RemainsKind {
    /// A backup, in this directory of the disk.
    Copy(&'static str),
    /// A node's data directory, from this incarnation of the cluster.
    Node(u64),
}

/// The reason why recovery failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RecoveryError {
    /// A backup is corrupt.
    #[error("{name} is corrupt: {reason}")]
    Damaged {
        /// The source's name.
        name: String,
        /// A description of the corruption.
        reason: String,
    },
    /// A newer version wrote the source.
    #[error("{name}: {reason}")]
    Newer {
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
    /// No source contains a usable state.
    #[error("there is no state to restore from: {}", problems.join("; "))]
    Nothing {
        /// The problems found in the sources.
        problems: Vec<String>,
    },
}

/// A recovered state, with a report on its sources.
pub struct Recovery {
    ledger: Ledger,
    last: Option<LogId>,
    /// The journal pages after the initial checkpoint.
    pages: Vec<Page>,
    /// A journal that leads up to that checkpoint.
    history: Option<JournalReader>,
    /// The journal's end at that checkpoint.
    base: store::journal::JournalEnd,
    /// The note for a journal that starts at the checkpoint, used if no surviving journal leads up
    /// to it.
    note: Vec<u8>,
    found: Found,
}

/// A report on what a state was recovered from, and what is known to be missing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Found {
    /// The name of the source of the initial checkpoint. Empty if there was none.
    pub source: String,
    /// The revision of the initial checkpoint.
    pub source_revision: Revision,
    /// The revision of the recovered state.
    pub revision: Revision,
    /// The timestamp of the last recovered entry.
    pub moment: Moment,
    /// The highest incarnation among the sources.
    pub incarnation: u64,
    /// The number of log entries applied after the checkpoint.
    pub log_entries: u64,
    /// How many of those entries were not known to be committed. They may still have been
    /// acknowledged.
    pub unconfirmed_entries: u64,
    /// The number of revisions recovered only from a journal.
    pub journal_revisions: u64,
    /// Bookings in the journal that could not be recovered, because it does not describe their
    /// places.
    pub lost_commitments: Vec<CommitmentId>,
    /// The number of other events that the journal has too little detail to replay: people,
    /// consents, referrals.
    pub lost_events: u64,
    /// Whether the journal before the checkpoint was recovered too.
    pub has_history: bool,
    /// The fingerprints of identity keys that the backups record; older backups record none.
    pub identity_keys: Fingerprints,
    /// The errors met while reading the sources.
    pub problems: Vec<String>,
}

/// An opened recovery source.
struct Opened {
    name: String,
    incarnation: u64,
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
    remains: Vec<Remains>,
    cluster_of: &dyn Fn(u64) -> u128,
) -> Result<Recovery, RecoveryError> {
    let mut problems = Vec::new();
    let mut opened = Vec::new();
    for one in remains {
        opened.push(open(one, cluster_of, &mut problems)?);
    }
    let mut recovery = newest(&opened, problems)?;
    recovery.replay(&opened)?;
    recovery.redo(&opened)?;
    let Recovery { ledger, found, .. } = &mut recovery;
    (found.revision, found.moment) = (ledger.revision(), ledger.moment());
    let incarnations = opened.iter().map(|one| one.incarnation);
    found.incarnation = incarnations.chain([ledger.incarnation()]).max().unwrap_or_default();
    // If backups disagree, keys were replaced between them, and the later incarnation's apply.
    opened.sort_by_key(|one| one.incarnation);
    found.identity_keys = opened.into_iter().flat_map(|one| one.identity_keys).collect();
    Ok(recovery)
}

fn open(
    remains: Remains,
    cluster_of: &dyn Fn(u64) -> u128,
    problems: &mut Vec<String>,
) -> Result<Opened, RecoveryError> {
    let Remains { name, disk, kind } = remains;
    let disk: Arc<dyn Disk> = Arc::new(OverlayDisk::new(disk));
    let incarnation = match kind {
        RemainsKind::Copy(folder) => return open_copy(name, disk, folder, cluster_of),
        RemainsKind::Node(incarnation) => incarnation,
    };
    let mut told = |part: &str, error: &StoreError| {
        problems.push(format!("{name}/{part}: {}", error.finding()));
    };
    let checkpoints = Checkpoints::open(disk.clone(), "checkpoints");
    let checkpoints = checkpoints.inspect_err(|error| told("checkpoints", error)).ok();
    let log = Log::open(disk.clone(), "log", &LogOptions::default());
    let log = log.inspect_err(|error| told("log", error)).ok();
    let journal = Journal::open_remains(&disk, "journal", &JournalOptions::default());
    let journal = journal.inspect_err(|error| told("journal", error)).ok().flatten();
    Ok(Opened {
        name,
        incarnation,
        identity_keys: Fingerprints::new(),
        checkpoints: checkpoints.map(|checkpoints| checkpoints.reader()),
        log: log.map(|log| log.reader()),
        journal: journal.map(|journal| journal.reader()),
    })
}

/// Opens a backup. It must be fully intact, because the operator relies on it.
fn open_copy(
    name: String,
    disk: Arc<dyn Disk>,
    folder: &str,
    cluster_of: &dyn Fn(u64) -> u128,
) -> Result<Opened, RecoveryError> {
    let damaged = |reason| RecoveryError::Damaged { name: name.clone(), reason };
    let checkpoints = Checkpoints::open(disk, folder).map_err(|error| damaged(error.finding()))?;
    let reader = checkpoints.reader();
    reader.verify().map_err(|error| damaged(error.finding()))?;
    let newest = reader.latest().ok_or_else(|| damaged(String::from("it contains no backup")))?;
    let about = AboutWord::of(&newest).map_err(damaged)?;
    let numbers = checkpoint::meta(&about.ledger).map_err(|error| unread(&name, &error))?;
    let expected = cluster_of(numbers.incarnation).to_be_bytes();
    if !about.cluster.is_empty() && about.cluster[..] != expected {
        return Err(RecoveryError::OtherCluster { name });
    }
    let (incarnation, identity_keys) = (numbers.incarnation, about.identity_keys);
    Ok(Opened {
        name,
        incarnation,
        identity_keys,
        checkpoints: Some(reader),
        log: None,
        journal: None,
    })
}

/// Converts a decoding error to a recovery error.
fn unread(name: &str, error: &DecodeError) -> RecoveryError {
    let (name, reason) = (name.to_owned(), error.to_string());
    match error {
        DecodeError::Newer { .. } => RecoveryError::Newer { name, reason },
        _ => RecoveryError::Damaged { name, reason },
    }
}

/// Restores the most advanced checkpoint, falling back to the next if it cannot be read.
fn newest(opened: &[Opened], mut problems: Vec<String>) -> Result<Recovery, RecoveryError> {
    let mut candidates = Vec::new();
    for one in opened {
        let Some(reader) = &one.checkpoints else { continue };
        let Some(checkpoint) = reader.latest() else { continue };
        let about = AboutWord::of(&checkpoint);
        let about =
            about.map_err(|reason| RecoveryError::Damaged { name: one.name.clone(), reason })?;
        let numbers = checkpoint::meta(&about.ledger).map_err(|error| unread(&one.name, &error))?;
        candidates.push((numbers.revision, &one.name, reader, checkpoint, about));
    }
    candidates.sort_by_key(|(revision, ..)| std::cmp::Reverse(*revision));
    for (_, name, reader, checkpoint, about) in candidates {
        match restore(reader, &about, &checkpoint.chunks) {
            Ok(ledger) => {
                let last = about.meta().last_log_id;
                let note = about.note.to_vec();
                return Ok(Recovery::of(ledger, last, note, name, problems));
            }
            Err(Unrestored::Unfit(RestorationError::Unreadable(
                error @ DecodeError::Newer { .. },
            ))) => {
                return Err(unread(name, &error));
            }
            Err(error) => problems.push(format!("{name}: {error}")),
        }
    }
    // A young cluster may have a complete log and no checkpoint yet.
    let young = opened.iter().find(|one| one.log.as_ref().is_some_and(logs::is_whole));
    match young {
        Some(one) => {
            let ledger = Ledger::new(one.incarnation);
            Ok(Recovery::of(ledger, None, Vec::new(), "", problems))
        }
        None => Err(RecoveryError::Nothing { problems }),
    }
}

impl Recovery {
    fn of(
        ledger: Ledger,
        last: Option<LogId>,
        note: Vec<u8>,
        source: &str,
        problems: Vec<String>,
    ) -> Self {
        let (source, source_revision) = (source.to_owned(), ledger.revision());
        let base = journals::end_of(&ledger);
        let note = if note.is_empty() {
            note_of_nothing(base, ledger.journal().events, ledger.moment())
        } else {
            note
        };
        let found = Found { source, source_revision, problems, ..Found::default() };
        Self { ledger, last, pages: Vec::new(), history: None, base, note, found }
    }

    /// Returns the report on what was recovered and what is known to be missing.
    #[must_use]
    pub const fn found_in(&self) -> &Found {
        &self.found
    }

    /// Returns the recovered state.
    #[must_use]
    pub const fn ledger(&self) -> &Ledger {
        &self.ledger
    }
}
