//! Founding another incarnation of a lost cluster in a node's empty directory.
//!
//! Everything that is left is looked at first and stays as it is. The new data take their place in
//! one step once they are whole, so whatever goes wrong before leaves nothing behind.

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

/// Where in a directory a copy of the state lies: no node has its own there, so that a node's
/// directory named by mistake stays as it is.
pub const COPY: &str = "copy";
/// How many incarnations back data may be.
const INCARNATIONS_BACK: usize = 10_000;

/// What a restoration comes to, or would.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Restored {
    /// What it is made of, and what is known to be missing.
    pub found: Found,
    /// The first number that the new incarnation gives.
    pub first_number: u64,
    /// What the operator should know about the identity keys.
    pub key_warning: Option<KeyWarning>,
}

/// Why nothing is restored.
#[derive(Debug, thiserror::Error)]
pub enum RestoreError {
    /// The node's directory has data.
    #[error("{directory} is not empty")]
    NotEmpty {
        /// Which.
        directory: String,
    },
    /// A directory has neither a copy nor a node's data.
    #[error("{directory} has neither a copy nor a node's data")]
    NothingThere {
        /// Which.
        directory: String,
    },
    /// Data are another cluster's.
    #[error("{directory} belongs to another cluster than {name}")]
    OtherCluster {
        /// Which.
        directory: String,
        /// The cluster's name.
        name: String,
    },
    /// The configuration still names an incarnation that was.
    #[error("cluster.toml says incarnation {given}, and the lost data are of {found}")]
    SameIncarnation {
        /// What it says.
        given: u64,
        /// The newest that was lost.
        found: u64,
    },
    /// The node's identity keys are not those of the lost cluster.
    #[error(transparent)]
    OtherIdentityKeys(#[from] KeyMismatch),
    /// What is left does not make a state.
    #[error(transparent)]
    Recovery(#[from] RecoveryError),
    /// The directories cannot be used.
    #[error(transparent)]
    Data(#[from] StartError),
}

/// What is left of a lost cluster, put together, and not written yet.
pub struct Restoration {
    recovery: Recovery,
    incarnation: u64,
    /// The fingerprints of the node's identity keys.
    identity_keys: Fingerprints,
    key_warning: Option<KeyWarning>,
    /// What is read stays as it is until this is over.
    _locks: Vec<DirectoryLock>,
}

/// Puts together what these directories hold of a lost cluster: copies, nodes' data, and folders
/// with some of them.
///
/// # Errors
/// The node has data already; or something is in use, damaged, another cluster's or of a newer
/// program; or there is no state in it; or it was written with other identity keys.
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
    /// What it comes to.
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

    /// Writes the data with which the node starts, as the only one.
    ///
    /// # Errors
    /// The disk's; then there are none.
    pub fn carry_out(self, read: &Configuration) -> Result<Restored, RestoreError> {
        let target = &read.node.data;
        let unfinished = target.with_extension("restoring");
        let fails = |directory: &Path, error: io::Error| {
            let directory = directory.display().to_string();
            RestoreError::Data(StartError::Directory { directory, error })
        };
        if unfinished.exists() {
            // An earlier attempt was cut short.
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
            // What was written so far is of no use, and the next attempt would remove it as well.
            let _ = fs::remove_dir_all(&unfinished);
        })
    }
}

/// Writes everything into a directory that is not the node's yet.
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

/// A directory with a copy or a node's data; or those in it that have one.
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

/// Of which incarnation a node's data are: only its hash stands in them.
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
