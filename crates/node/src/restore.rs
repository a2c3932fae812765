//! Bootstraps a new incarnation of a lost cluster in a node's empty directory.
//!
//! All surviving data is inspected first and never modified. The new data is moved into place
//! atomically once complete, so an earlier failure leaves nothing behind.

use super::data::{IDENTITY, identity};
use super::error::StartError;
use super::{key_check, keys};
use configuration::{Cluster, Configuration};
use errors::Exit;
use errors::{Explain, Explanation};
use i18n::{Message, Texts, t};
use identity::Keys;
use replica::checkpoint::identity_keys::Fingerprints;
use replica::restore::{Found, Founding, Recovery, RecoveryError, Remains, RemainsKind, recover};
use replica::{Clock, NodeId, SystemClock};
use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use store::disk::{Disk, RealDisk};
use store::identity::{DirectoryLock, Identity, claim_identity, read_identity};

pub use crate::key_mismatch::KeyMismatch;
pub use key_check::{KeyOptions, KeyWarning};

/// The subdirectory that holds a backup. No node stores its own data there, so a node directory
/// given by mistake is not overwritten.
pub const COPY: &str = "copy";
/// The maximum age of surviving data, in incarnations.
const INCARNATIONS_BACK: usize = 10_000;

/// The actual or predicted result of a restore.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Restored {
    /// The recovered data, and what is known to be missing.
    pub found: Found,
    /// The first number (revision or id) that the new incarnation assigns.
    pub first_number: u64,
    /// What the operator should know about the identity keys.
    pub key_warning: Option<KeyWarning>,
}

/// An error that prevents a restore.
#[derive(Debug, thiserror::Error)]
pub enum RestoreError {
    /// The node's directory already contains data.
    #[error("{directory} is not empty")]
    NotEmpty {
        /// The directory's path.
        directory: String,
    },
    /// A directory contains neither a backup nor node data.
    #[error("{directory} contains neither a backup nor node data")]
    NothingThere {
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
        "cluster.toml specifies incarnation {given}, but the recovered data is from \
         incarnation {found}"
    )]
    SameIncarnation {
        /// The configured incarnation.
        given: u64,
        /// The newest incarnation in the recovered data.
        found: u64,
    },
    /// The node's identity keys are not those of the lost cluster.
    #[error(transparent)]
    OtherIdentityKeys(#[from] KeyMismatch),
    /// No state can be recovered from the surviving data.
    #[error(transparent)]
    Recovery(#[from] RecoveryError),
    /// The directories cannot be used.
    #[error(transparent)]
    Data(#[from] StartError),
}

/// A state recovered from a lost cluster but not yet written.
pub struct Restoration {
    recovery: Recovery,
    incarnation: u64,
    /// The fingerprints of the node's identity keys.
    identity_keys: Fingerprints,
    key_warning: Option<KeyWarning>,
    /// Keep the source directories unchanged until the restore ends.
    _locks: Vec<DirectoryLock>,
}

/// Recovers a lost cluster's state from these directories: backups, node data, or folders that
/// contain them.
///
/// # Errors
/// If the node already has data; a source is locked, corrupt, from another cluster or from a newer
/// version; there is no complete state; or the identity keys differ.
pub fn look(
    read: &Configuration,
    from: &[PathBuf],
    options: &KeyOptions,
) -> Result<Restoration, RestoreError> {
    let target = &read.node.data;
    if fs::read_dir(target).is_ok_and(|mut entries| entries.next().is_some()) {
        return Err(RestoreError::NotEmpty { directory: target.display().to_string() });
    }
    let (mut remains, mut locks) = (Vec::new(), Vec::new());
    for directory in from {
        for one in parts(directory)? {
            locks.extend(DirectoryLock::acquire_existing(&one).map_err(StartError::from)?);
            remains.extend(remains_in(read, &one)?);
        }
    }
    let node_keys = keys::read(&read.node.identity_keys)?;
    let on_disks = remains.iter().flat_map(|one| key_check::recorded(&*one.disk));
    let on_disks: Fingerprints = on_disks.collect();
    let incarnation_of = |incarnation| Cluster { incarnation, ..read.cluster.clone() }.id();
    let recovery = recover(remains, &incarnation_of)?;
    let (given, found) = (read.cluster.incarnation, recovery.found_in().incarnation);
    if given <= found {
        return Err(RestoreError::SameIncarnation { given, found });
    }
    let mut recorded = recovery.found_in().identity_keys.clone();
    recorded.extend(on_disks);
    let key_warning = key_check::restore(&recovery, &recorded, node_keys.as_deref(), options)?;
    let identity_keys = node_keys.as_deref().map(Keys::fingerprints).unwrap_or_default();
    Ok(Restoration { recovery, incarnation: given, identity_keys, key_warning, _locks: locks })
}

impl Restoration {
    /// Returns the result that the restore would have.
    #[must_use]
    pub fn outcome(&self) -> Restored {
        let first_number =
            self.recovery.first_number(self.incarnation, SystemClock::default().now());
        Restored {
            found: self.recovery.found_in().clone(),
            first_number,
            key_warning: self.key_warning,
        }
    }

    /// Writes the data from which the node starts as the only member.
    ///
    /// # Errors
    /// If a disk operation fails; no data is then left behind.
    pub fn carry_out(self, read: &Configuration) -> Result<Restored, RestoreError> {
        let target = &read.node.data;
        let unfinished = target.with_extension("restoring");
        let fails = |directory: &Path, error: io::Error| {
            let directory = directory.display().to_string();
            RestoreError::Data(StartError::Directory { directory, error })
        };
        if unfinished.exists() {
            // An earlier attempt was interrupted.
            fs::remove_dir_all(&unfinished).map_err(|error| fails(&unfinished, error))?;
        }
        let found = self.recovery.found_in().clone();
        let written = write(self.recovery, &self.identity_keys, read, &unfinished);
        let placed = written.and_then(|first_number| {
            if target.exists() {
                fs::remove_dir(target).map_err(|error| fails(target, error))?;
            }
            fs::rename(&unfinished, target).map_err(|error| fails(target, error))?;
            let parent = target.parent().filter(|parent| !parent.as_os_str().is_empty());
            let parent = parent.unwrap_or(Path::new("."));
            let synced = fs::File::open(parent).and_then(|parent| parent.sync_all());
            synced.map_err(|error| fails(parent, error))?;
            Ok(Restored { found, first_number, key_warning: self.key_warning })
        });
        placed.inspect_err(|_| {
            // Best effort: the partial data is useless, and the next attempt removes it anyway.
            let _ = fs::remove_dir_all(&unfinished);
        })
    }
}

/// Writes the restored data into a staging directory.
fn write(
    recovery: Recovery,
    identity_keys: &Fingerprints,
    read: &Configuration,
    to: &Path,
) -> Result<u64, RestoreError> {
    let disk: Arc<dyn Disk> = Arc::new(RealDisk::open(to).map_err(StartError::from)?);
    let Identity { incarnation: store, .. } =
        claim_identity(disk.as_ref(), IDENTITY, &identity(read)).map_err(StartError::from)?;
    key_check::record(&*disk, identity_keys).map_err(StartError::from)?;
    let founding = Founding {
        node: NodeId(read.node.node),
        address: read.node.listen.to_string(),
        store,
        incarnation: read.cluster.incarnation,
        now: SystemClock::default().now(),
    };
    Ok(recovery.found(&disk, &founding).map_err(StartError::from)?.first)
}

/// Returns the directory if it holds a backup or node data, and otherwise its subdirectories that
/// do.
fn parts(directory: &Path) -> Result<Vec<PathBuf>, RestoreError> {
    let has_some = |path: &Path| path.join(COPY).is_dir() || path.join(IDENTITY).is_dir();
    if has_some(directory) {
        return Ok(vec![directory.to_owned()]);
    }
    let entries = fs::read_dir(directory).into_iter().flatten().flatten();
    let mut inside: Vec<_> = entries.map(|entry| entry.path()).filter(|p| has_some(p)).collect();
    inside.sort();
    if inside.is_empty() {
        return Err(RestoreError::NothingThere { directory: directory.display().to_string() });
    }
    Ok(inside)
}

fn remains_in(read: &Configuration, directory: &Path) -> Result<Vec<Remains>, RestoreError> {
    let disk: Arc<dyn Disk> = Arc::new(RealDisk::open(directory).map_err(StartError::from)?);
    let name = directory.display().to_string();
    let mut remains = Vec::new();
    if let Some(known) = read_identity(&*disk, IDENTITY).map_err(StartError::from)? {
        let incarnation = incarnation_of(&read.cluster, &known, &name)?;
        let (name, disk) = (name.clone(), disk.clone());
        remains.push(Remains { name, disk, kind: RemainsKind::Node(incarnation) });
    }
    if directory.join(COPY).is_dir() {
        remains.push(Remains { name, disk, kind: RemainsKind::Copy(COPY) });
    }
    Ok(remains)
}

/// Finds the incarnation of a node's data by trial, because the data stores only a hash of it.
fn incarnation_of(
    cluster: &Cluster,
    known: &Identity,
    directory: &str,
) -> Result<u64, RestoreError> {
    let given = cluster.incarnation;
    let former = (1..=given).rev().take(INCARNATIONS_BACK);
    let mut clusters = former.map(|incarnation| Cluster { incarnation, ..cluster.clone() });
    match clusters.find(|one| one.id() == known.cluster) {
        Some(one) if one.incarnation == given => {
            Err(RestoreError::SameIncarnation { given, found: given })
        }
        Some(one) => Ok(one.incarnation),
        None => {
            let (directory, name) = (directory.to_owned(), cluster.name.clone());
            Err(RestoreError::OtherCluster { directory, name })
        }
    }
}

impl Explain for RestoreError {
    fn explain(&self) -> Explanation {
        let why = self.to_string();
        let said = |exit, reason, what: Message, remedy: Texts<String>| {
            Explanation::new(exit, reason, what, Texts::same(&why), remedy)
        };
        match self {
            Self::NotEmpty { directory } => said(
                Exit::Conflict,
                "DATA_NOT_EMPTY",
                t!("node-node-data-stay-untouched"),
                t!("node-put-aside-mv-other", directory),
            ),
            Self::NothingThere { .. } => said(
                Exit::NotFound,
                "NOTHING_TO_RESTORE",
                t!("node-nothing-restore"),
                t!("node-name-directory-copy-cupo").into(),
            ),
            Self::OtherCluster { .. } => other_cluster(&why),
            Self::SameIncarnation { found, .. } => said(
                Exit::Conflict,
                "SAME_INCARNATION",
                t!("node-restored-cluster-another"),
                t!("node-set-incarnation-cluster", found = found + 1),
            ),
            Self::OtherIdentityKeys(mismatch) => mismatch.explain_at_restore(),
            Self::Recovery(error) => recovery(error),
            Self::Data(error) => error.explain(),
        }
    }
}

fn other_cluster(why: &str) -> Explanation {
    Explanation::new(
        Exit::Conflict,
        "OTHER_CLUSTER",
        t!("node-belongs-another-cluster"),
        Texts::same(why),
        t!("node-leave-out-use-cluster"),
    )
}

fn recovery(error: &RecoveryError) -> Explanation {
    let (reason, what, remedy) = match error {
        RecoveryError::OtherCluster { .. } => return other_cluster(&error.to_string()),
        RecoveryError::Damaged { .. } => {
            ("COPY_DAMAGED", t!("node-copy-damaged"), t!("node-use-another-copy-leave"))
        }
        RecoveryError::Newer { .. } => {
            ("NEWER_PROGRAM", t!("node-newer-program-wrote"), t!("node-use-program-later"))
        }
        RecoveryError::Nothing { .. } => {
            ("NOTHING_TO_RESTORE", t!("node-no-whole-state"), t!("node-add-copy-cupo-snapshot"))
        }
    };
    let why = error.to_string();
    Explanation::new(Exit::Other, reason, what, Texts::same(why), remedy)
}
