//! Bootstraps a new incarnation of a lost cluster in a node's empty directory.
//!
//! All surviving data is inspected first and never modified. The new data is moved into place
//! atomically once complete, so an earlier failure leaves nothing behind.

use super::data::{IDENTITY_DIR, expected_identity};
use super::error::StartError;
use super::{backups, key_check, keys};
use api::time;
use backup::{ArchiveError, JournalScope};
use configuration::{Cluster, Configuration};
use errors::{Exit, Explain, Explanation};
use i18n::{Message, Texts, t};
use identity::Keys;
use ledger::model::Moment;
use ledger::{Ledger, UndoneChanges};
use replica::checkpoint::identity_keys::Fingerprints;
use replica::limits::{DOWNTIME_MAX, RESTORED_CLOCK_MARGIN_SECONDS};
use replica::restore::{
    Bootstrap, Recovery, RecoveryError, RecoveryReport, RecoverySource, SourceKind, recover_at,
};
use replica::{Clock, NodeId, SystemClock};
use std::os::unix::fs::DirBuilderExt;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::{fs, io};
use store::disk::{Disk, RealDisk};
use store::identity::{DirectoryLock, Identity, claim_identity, read_identity};

pub use crate::key_mismatch::KeyMismatch;
pub use key_check::{KeyCheckOptions, KeyWarning};
pub use replica::restore::RestoredPolicies;

/// The subdirectory that holds a backup. No node stores its own data there, so writing a backup
/// into a node's directory by mistake overwrites nothing.
pub const BACKUP_DIR: &str = "copy";
/// How many incarnations back to search when identifying the incarnation of surviving data.
const INCARNATIONS_SEARCHED_MAX: usize = 10_000;

/// What to restore from.
#[derive(Clone, Debug, Default)]
pub struct RestoreSources {
    /// Manual backups, node data, or folders that contain them.
    pub directories: Vec<PathBuf>,
    /// Whether to ignore the configured continuous backup.
    pub skip_continuous: bool,
    /// Whether to go on without the continuous backup's missing or corrupt objects.
    pub accept_damage: bool,
    /// Whether to download the old journal while the cluster serves, instead of now.
    pub defer_history: bool,
    /// The point in time to restore to; `None` for the latest state.
    pub at: Option<Moment>,
    /// The changes after `at` to list instead of repeating them.
    pub undo: UndoneChanges,
}

/// The actual or predicted result of a restore.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RestoreSummary {
    /// The recovered data, and what is known to be missing.
    pub recovered: RecoveryReport,
    /// The first number (revision or id) that the new incarnation assigns.
    pub first_number: u64,
    /// What the operator should know about the identity keys.
    pub key_warning: Option<KeyWarning>,
}

impl RestoreSummary {
    /// Returns this machine's time if it is so far past the data that an operator must confirm it.
    #[must_use]
    pub fn unconfirmed_time(&self) -> Option<Moment> {
        let now = SystemClock::default().now();
        (now.seconds_since(self.recovered.moment) > DOWNTIME_MAX.as_secs()).then_some(now)
    }
}

/// An error that prevents a restore.
#[derive(Debug, thiserror::Error)]
pub enum RestoreError {
    /// The node's directory already contains data.
    #[error("{directory} is not empty")]
    DirectoryNotEmpty {
        /// The directory's path.
        directory: String,
    },
    /// A directory contains neither a backup nor node data.
    #[error("{directory} contains neither a backup nor node data")]
    NoSource {
        /// The directory's path.
        directory: String,
    },
    /// The data belongs to another cluster.
    #[error("{directory} belongs to a cluster other than {name}")]
    OtherCluster {
        /// The directory's path.
        directory: String,
        /// The cluster's name.
        name: String,
    },
    /// The configured incarnation is not newer than the lost one.
    #[error(
        "cluster.toml specifies incarnation {configured}, but the recovered data is from \
         incarnation {found}"
    )]
    SameIncarnation {
        /// The configured incarnation.
        configured: u64,
        /// The newest incarnation in the recovered data.
        found: u64,
    },
    /// The recovered state is later than this machine's clock, so one of the two is wrong.
    #[error("the data ends at {}, but the clock shows {}", time::text(*last), time::text(*now))]
    ClockBehind {
        /// The timestamp of the last recovered entry.
        last: Moment,
        /// This machine's time.
        now: Moment,
    },
    /// The node's identity keys are not those of the lost cluster.
    #[error(transparent)]
    IdentityKeyMismatch(#[from] KeyMismatch),
    /// No state can be recovered from the surviving data.
    #[error(transparent)]
    RecoveryFailed(#[from] RecoveryError),
    /// The continuous backup cannot be used.
    #[error(transparent)]
    UnusableBackup(#[from] ArchiveError),
    /// The directories cannot be used.
    #[error(transparent)]
    UnusableDirectory(#[from] StartError),
}

/// A state recovered from a lost cluster but not yet written.
pub struct RestorePlan {
    recovery: Recovery,
    incarnation: u64,
    /// The fingerprints of the node's identity keys.
    identity_keys: Fingerprints,
    key_warning: Option<KeyWarning>,
    /// Locks that keep the source directories unchanged until the restore ends.
    _locks: Vec<DirectoryLock>,
    /// The objects of the continuous backup that were left out.
    damage: Vec<ArchiveError>,
    _download: Option<DownloadFolder>,
}

/// The folder with the decrypted parts of a continuous backup. It is deleted when dropped.
struct DownloadFolder {
    path: PathBuf,
    _lock: DirectoryLock,
}

impl DownloadFolder {
    /// Creates the folder next to a node's data directory.
    fn create(data: &Path) -> Result<Self, RestoreError> {
        let path = data.with_extension("downloading");
        let created = fs::DirBuilder::new().recursive(true).mode(0o700).create(&path);
        created.map_err(|error| directory_error(&path, error))?;
        let folder = Self { _lock: DirectoryLock::acquire(&path).map_err(StartError::from)?, path };
        if folder.parts().exists() {
            // Remove what an interrupted earlier attempt left behind.
            fs::remove_dir_all(folder.parts())
                .map_err(|error| directory_error(&folder.path, error))?;
        }
        Ok(folder)
    }

    fn parts(&self) -> PathBuf {
        self.path.join("parts")
    }
}

impl Drop for DownloadFolder {
    fn drop(&mut self) {
        // Best effort: the next attempt removes what is left.
        let _ = fs::remove_dir_all(&self.path);
    }
}

/// Recovers a lost cluster's state from its continuous backup and the other sources.
///
/// # Errors
/// If the node already has data; a source is locked, corrupt, from another cluster or from a newer
/// version; there is no complete state; or the identity keys differ.
pub fn plan(
    config: &Configuration,
    from: &RestoreSources,
    options: &KeyCheckOptions,
) -> Result<RestorePlan, RestoreError> {
    let target = &config.node.data;
    if fs::read_dir(target).is_ok_and(|mut entries| entries.next().is_some()) {
        return Err(RestoreError::DirectoryNotEmpty { directory: target.display().to_string() });
    }
    let mut sources = Vec::new();
    let mut locks = Vec::new();
    for directory in &from.directories {
        for candidate in source_directories(directory)? {
            locks.extend(DirectoryLock::acquire_existing(&candidate).map_err(StartError::from)?);
            sources.extend(find_sources(config, &candidate)?);
        }
    }
    let node_keys = keys::read(&config.node.identity_keys)?;
    let on_disks: Fingerprints = sources
        .iter()
        .flat_map(|candidate| key_check::read_fingerprints(&*candidate.disk))
        .collect();
    let (download, folder) = download_continuous(config, from)?.unzip();
    let backup::Download { sources: downloaded, damage } = download.unwrap_or_default();
    sources.extend(downloaded);
    let incarnation_of = |incarnation| Cluster { incarnation, ..config.cluster.clone() }.id();
    let mut recovery = recover_at(sources, &incarnation_of, from.at)?;
    let now = SystemClock::default().now();
    let last = recovery.report().moment;
    if from.at.is_none() && last.seconds_since(now) > RESTORED_CLOCK_MARGIN_SECONDS {
        return Err(RestoreError::ClockBehind { last, now });
    }
    recovery.discard_time_after(now)?;
    if from.undo != UndoneChanges::default() {
        recovery.undo(from.undo)?;
    }
    let configured = config.cluster.incarnation;
    let found = recovery.report().incarnation;
    if configured <= found {
        return Err(RestoreError::SameIncarnation { configured, found });
    }
    let mut recorded = recovery.report().identity_keys.clone();
    recorded.extend(on_disks);
    let key_warning =
        key_check::check_for_restore(&recovery, &recorded, node_keys.as_deref(), options)?;
    let identity_keys = node_keys.as_deref().map(Keys::fingerprints).unwrap_or_default();
    Ok(RestorePlan {
        recovery,
        incarnation: configured,
        identity_keys,
        key_warning,
        _locks: locks,
        damage,
        _download: folder,
    })
}

/// Downloads the continuous backup. Returns `None` if there is none and other sources were given.
fn download_continuous(
    config: &Configuration,
    from: &RestoreSources,
) -> Result<Option<(backup::Download, DownloadFolder)>, RestoreError> {
    let has_other_sources = !from.directories.is_empty();
    if from.skip_continuous || (has_other_sources && !config.cluster.backup.is_enabled()) {
        return Ok(None);
    }
    let archive = backups::open_required(config)?;
    // Check the incarnation before the download, which can take long.
    let configured = config.cluster.incarnation;
    match archive.snapshots()?.last().map(|newest| newest.incarnation) {
        None if has_other_sources => return Ok(None),
        Some(found) if configured <= found => {
            return Err(RestoreError::SameIncarnation { configured, found });
        }
        _ => {}
    }
    let folder = DownloadFolder::create(&config.node.data)?;
    // A leftover `abandon_history` must not discard the history of this restore.
    let is_whole = !from.defer_history || config.cluster.backup.abandon_history;
    let scope = if is_whole { JournalScope::Whole } else { JournalScope::Recent };
    let download = backup::download(&archive, from.at, scope, &folder.parts())?;
    match download.damage.first() {
        Some(damage) if !from.accept_damage => Err(damage.clone().into()),
        _ => Ok(Some((download, folder))),
    }
}

pub(crate) fn directory_error(directory: &Path, error: io::Error) -> RestoreError {
    let directory = directory.display().to_string();
    RestoreError::UnusableDirectory(StartError::UnusableDirectory { directory, error })
}

impl RestorePlan {
    /// Returns the recovered state.
    pub(crate) const fn ledger(&self) -> &Ledger {
        self.recovery.ledger()
    }

    fn report(&self) -> RecoveryReport {
        let mut report = self.recovery.report().clone();
        report.problems.extend(self.damage.iter().map(ArchiveError::to_string));
        report
    }

    /// Returns the result that the restore would have.
    #[must_use]
    pub fn predicted_summary(&self) -> RestoreSummary {
        let first_number =
            self.recovery.first_number(self.incarnation, SystemClock::default().now());
        RestoreSummary { recovered: self.report(), first_number, key_warning: self.key_warning }
    }

    /// Writes the data from which the node starts as the only member.
    ///
    /// # Errors
    /// If a disk operation fails; no data is then left behind.
    pub fn execute(self, config: &Configuration) -> Result<RestoreSummary, RestoreError> {
        let target = &config.node.data;
        let staging = target.with_extension("restoring");
        if staging.exists() {
            // Remove what an interrupted earlier attempt left behind.
            fs::remove_dir_all(&staging).map_err(|error| directory_error(&staging, error))?;
        }
        let recovered = self.report();
        let written = write(self.recovery, &self.identity_keys, config, &staging);
        let result = written.and_then(|first_number| {
            if target.exists() {
                fs::remove_dir(target).map_err(|error| directory_error(target, error))?;
            }
            fs::rename(&staging, target).map_err(|error| directory_error(target, error))?;
            let parent = target
                .parent()
                .filter(|parent| !parent.as_os_str().is_empty())
                .unwrap_or(Path::new("."));
            let synced = fs::File::open(parent).and_then(|parent| parent.sync_all());
            synced.map_err(|error| directory_error(parent, error))?;
            Ok(RestoreSummary { recovered, first_number, key_warning: self.key_warning })
        });
        result.inspect_err(|_| {
            // Best effort: the partial data is useless, and the next attempt removes it anyway.
            let _ = fs::remove_dir_all(&staging);
        })
    }
}

/// Writes the data with which a node starts as the only member, from a generated ledger of an
/// earlier incarnation. Benchmarks use it to reach a size that would take hours to load.
///
/// # Errors
/// If the identity keys cannot be read, or a disk operation fails.
pub fn seed(config: &Configuration, ledger: Ledger) -> Result<(), RestoreError> {
    let keys = keys::read(&config.node.identity_keys)?;
    let fingerprints = keys.as_deref().map(Keys::fingerprints).unwrap_or_default();
    write(Recovery::from_ledger(ledger), &fingerprints, config, &config.node.data).map(drop)
}

/// Writes the restored data into a staging directory.
fn write(
    recovery: Recovery,
    identity_keys: &Fingerprints,
    config: &Configuration,
    to: &Path,
) -> Result<u64, RestoreError> {
    let disk: Arc<dyn Disk> = Arc::new(RealDisk::open(to).map_err(StartError::from)?);
    let Identity { incarnation: store_id, .. } =
        claim_identity(disk.as_ref(), IDENTITY_DIR, &expected_identity(config))
            .map_err(StartError::from)?;
    key_check::save_fingerprints(&*disk, identity_keys).map_err(StartError::from)?;
    let bootstrap = Bootstrap {
        node: NodeId(config.node.node),
        address: config.node.listen.to_string(),
        store_id,
        incarnation: config.cluster.incarnation,
        now: SystemClock::default().now(),
    };
    Ok(recovery.bootstrap(&disk, &bootstrap).map_err(StartError::from)?.first)
}

/// Returns the directory if it holds a backup or node data, and otherwise its subdirectories that
/// do.
fn source_directories(directory: &Path) -> Result<Vec<PathBuf>, RestoreError> {
    let is_source =
        |path: &Path| path.join(BACKUP_DIR).is_dir() || path.join(IDENTITY_DIR).is_dir();
    if is_source(directory) {
        return Ok(vec![directory.to_owned()]);
    }
    let entries = fs::read_dir(directory).into_iter().flatten().flatten();
    let mut children: Vec<_> = entries.map(|entry| entry.path()).filter(|p| is_source(p)).collect();
    children.sort();
    if children.is_empty() {
        return Err(RestoreError::NoSource { directory: directory.display().to_string() });
    }
    Ok(children)
}

fn find_sources(
    config: &Configuration,
    directory: &Path,
) -> Result<Vec<RecoverySource>, RestoreError> {
    let disk: Arc<dyn Disk> = Arc::new(RealDisk::open(directory).map_err(StartError::from)?);
    let name = directory.display().to_string();
    let mut sources = Vec::new();
    if let Some(stored) = read_identity(&*disk, IDENTITY_DIR).map_err(StartError::from)? {
        let incarnation = incarnation_of(&config.cluster, &stored, &name)?;
        let name = name.clone();
        let disk = disk.clone();
        sources.push(RecoverySource { name, disk, kind: SourceKind::Node(incarnation) });
    }
    if directory.join(BACKUP_DIR).is_dir() {
        sources.push(RecoverySource { name, disk, kind: SourceKind::Backup(BACKUP_DIR) });
    }
    Ok(sources)
}

/// Finds the incarnation of a node's data by trying each candidate, because the data stores only
/// the cluster ID, which is a hash that includes the incarnation.
fn incarnation_of(
    cluster: &Cluster,
    stored: &Identity,
    directory: &str,
) -> Result<u64, RestoreError> {
    let configured = cluster.incarnation;
    let former = (1..=configured).rev().take(INCARNATIONS_SEARCHED_MAX);
    let mut clusters = former.map(|incarnation| Cluster { incarnation, ..cluster.clone() });
    match clusters.find(|candidate| candidate.id() == stored.cluster) {
        Some(candidate) if candidate.incarnation == configured => {
            Err(RestoreError::SameIncarnation { configured, found: configured })
        }
        Some(candidate) => Ok(candidate.incarnation),
        None => {
            let directory = directory.to_owned();
            Err(RestoreError::OtherCluster { directory, name: cluster.name.clone() })
        }
    }
}

impl Explain for RestoreError {
    fn explain(&self) -> Explanation {
        let detail = self.to_string();
        let explanation = |exit, reason, summary: Message, hint: Texts<String>| {
            Explanation::new(exit, reason, summary, Texts::untranslated(&detail), hint)
        };
        match self {
            Self::DirectoryNotEmpty { directory } => explanation(
                Exit::Conflict,
                "DATA_NOT_EMPTY",
                t!("node-restore-has-data"),
                t!("node-restore-has-data-hint", directory),
            ),
            Self::NoSource { .. } => explanation(
                Exit::NotFound,
                "NOTHING_TO_RESTORE",
                t!("node-restore-source-empty"),
                t!("node-restore-source-empty-hint").into(),
            ),
            Self::OtherCluster { .. } => explain_other_cluster(&detail),
            Self::SameIncarnation { found, .. } => explanation(
                Exit::Conflict,
                "SAME_INCARNATION",
                t!("node-restore-incarnation"),
                t!("node-restore-incarnation-hint", found = found + 1),
            ),
            Self::ClockBehind { .. } => explanation(
                Exit::Conflict,
                "CLOCK_BEHIND",
                t!("backup-clock-behind"),
                t!("backup-clock-behind-hint").into(),
            ),
            Self::IdentityKeyMismatch(mismatch) => mismatch.explain_at_restore(),
            Self::RecoveryFailed(error) => explain_recovery(error),
            Self::UnusableBackup(error) => error.explain(),
            Self::UnusableDirectory(error) => error.explain(),
        }
    }
}

fn explain_other_cluster(detail: &str) -> Explanation {
    Explanation::new(
        Exit::Conflict,
        "OTHER_CLUSTER",
        t!("node-restore-other-cluster"),
        Texts::untranslated(detail),
        t!("node-restore-other-cluster-hint"),
    )
}

fn explain_recovery(error: &RecoveryError) -> Explanation {
    let (reason, summary, hint) = match error {
        RecoveryError::OtherCluster { .. } => return explain_other_cluster(&error.to_string()),
        RecoveryError::Corrupt { .. } => {
            ("COPY_DAMAGED", t!("node-backup-corrupt"), t!("node-backup-corrupt-hint"))
        }
        RecoveryError::NeedsNewerVersion { .. } => (
            "NEWER_PROGRAM",
            t!("node-restore-newer-version"),
            t!("node-restore-newer-version-hint"),
        ),
        RecoveryError::NoState { .. } => (
            "NOTHING_TO_RESTORE",
            t!("node-restore-incomplete"),
            t!("node-restore-incomplete-hint"),
        ),
        RecoveryError::NothingThatOld => (
            "NOTHING_TO_RESTORE",
            t!("backup-nothing-that-old"),
            t!("backup-nothing-that-old-hint"),
        ),
        RecoveryError::WithdrawalsUnknown => (
            "JOURNAL_INCOMPLETE",
            t!("backup-withdrawals-unknown"),
            t!("backup-withdrawals-unknown-hint"),
        ),
    };
    let detail = error.to_string();
    Explanation::new(Exit::Other, reason, summary, Texts::untranslated(detail), hint)
}
