//! A cluster's state put together from what is left of it, to found another incarnation.
//!
//! Enter at [`recover`], then [`Recovery::found`]. The newest checkpoint of all comes first, be it
//! a copy or on a disk that is left; then the log that leads on from there and goes furthest, as in
//! an election; and where no log does, what a journal tells (`ledger::redo`).
//!
//! Invariants: nothing is written to what is left; only what provably continues the state is added
//! to it (a log by the entry before, a journal by its chain); whatever is not taken is told.
//!
//! Absent: directories, and who may be asked to agree.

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

/// Something that is left of a lost cluster.
pub struct Remains {
    /// What it is called when it is spoken of.
    pub name: String,
    /// Where it lies; nothing is written there.
    pub disk: Arc<dyn Disk>,
    /// What it is.
    pub kind: RemainsKind,
}

/// What something is that is left of a lost cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RemainsKind {
    /// A copy that was saved apart from any node, in this directory of the disk.
    Copy(&'static str),
    /// A node's data, of this incarnation of the cluster.
    Node(u64),
}

/// Why nothing is put together.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RecoveryError {
    /// A copy is not what was written.
    #[error("{name} is damaged: {reason}")]
    Damaged {
        /// Which.
        name: String,
        /// What is wrong with it.
        reason: String,
    },
    /// A newer program wrote it.
    #[error("{name}: {reason}")]
    Newer {
        /// What.
        name: String,
        /// What is not known here.
        reason: String,
    },
    /// It is another cluster's.
    #[error("{name} belongs to another cluster")]
    OtherCluster {
        /// Which copy.
        name: String,
    },
    /// There is no state in any of it.
    #[error("there is no state to begin with: {}", problems.join("; "))]
    Nothing {
        /// What is wrong with what there is.
        problems: Vec<String>,
    },
}

/// A state put together, and what it is made of.
pub struct Recovery {
    ledger: Ledger,
    last: Option<LogId>,
    /// What happened after the checkpoint that it began with.
    pages: Vec<Page>,
    /// A journal that leads to that checkpoint.
    history: Option<JournalReader>,
    /// Where that checkpoint stands.
    base: store::journal::JournalEnd,
    /// What a journal notes that begins there, where no other one leads there.
    note: Vec<u8>,
    found: Found,
}

/// What a state was put together from, and what is known to be missing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Found {
    /// Whose checkpoint it began with; empty for none.
    pub source: String,
    /// Where that stands.
    pub source_revision: Revision,
    /// Up to where the state goes.
    pub revision: Revision,
    /// The moment of its last entry.
    pub moment: Moment,
    /// The newest incarnation of all that is left.
    pub incarnation: u64,
    /// Entries of a log that were applied on top.
    pub log_entries: u64,
    /// Those of them that were not known to be agreed on. They may have been acknowledged.
    pub unconfirmed_entries: u64,
    /// Revisions that only a journal told of.
    pub journal_revisions: u64,
    /// Bookings of which the journal tells, at places that it does not describe.
    pub lost_commitments: Vec<CommitmentId>,
    /// What else the journal tells of without saying all: people, permissions, referrals.
    pub lost_events: u64,
    /// Whether the journal of what happened before comes along.
    pub has_history: bool,
    /// The fingerprints of identity keys that the backups record; older backups record none.
    pub identity_keys: Fingerprints,
    /// What could not be read, and where.
    pub problems: Vec<String>,
}

/// What is left, opened.
struct Opened {
    name: String,
    incarnation: u64,
    identity_keys: Fingerprints,
    checkpoints: Option<CheckpointReader>,
    log: Option<LogReader>,
    journal: Option<JournalReader>,
}

/// Puts a cluster's state together. `cluster_of` gives the cluster's number at an incarnation, by
/// which a copy is known; copies that older programs made do not say whose they are.
///
/// # Errors
/// A copy is not to be relied upon, something was written by a newer program, or there is no state.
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

/// A copy has to be whole: whoever saved it relies on it.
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
    let newest = reader.latest().ok_or_else(|| damaged(String::from("there is no copy in it")))?;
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

/// Why bytes were not understood.
fn unread(name: &str, error: &DecodeError) -> RecoveryError {
    let (name, reason) = (name.to_owned(), error.to_string());
    match error {
        DecodeError::Newer { .. } => RecoveryError::Newer { name, reason },
        _ => RecoveryError::Damaged { name, reason },
    }
}

/// The state of the checkpoint that goes furthest. One that cannot be read gives way to the next.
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
    // A young cluster may have a log from its beginning, and no checkpoint yet.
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

    /// What it was put together from, and what is known to be missing.
    #[must_use]
    pub const fn found_in(&self) -> &Found {
        &self.found
    }

    /// The state.
    #[must_use]
    pub const fn ledger(&self) -> &Ledger {
        &self.ledger
    }
}
