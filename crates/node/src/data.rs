//! A node's data directory: its identity, its exclusive lock and the stores in it.

use super::error::StartError;
use super::key;
use audit::Signer;
use configuration::Configuration;
use replica::history::{DirectoryRoom, IndexRoom};
use std::sync::Arc;
use store::disk::{Disk, RealDisk};
use store::identity::{DirectoryLock, Identity, adopt_fingerprint, claim_identity};

/// The subdirectory that holds the node's identity.
pub(super) const IDENTITY: &str = "node";
/// The subdirectory that holds the index. It can be deleted and is then rebuilt.
const INDEX: &str = "index";

/// A node's data directory, locked by this process.
pub(super) struct Data {
    /// Log, journal and checkpoints.
    pub disk: Arc<dyn Disk>,
    /// The journal index by person, facility and day.
    pub index: Box<dyn IndexRoom>,
    /// The random id of this data store.
    pub store: u128,
    /// The node's signing key.
    pub signer: Signer,
    /// Held until the process ends.
    pub lock: DirectoryLock,
}

impl Data {
    /// Opens the directory, initializing it if it is empty.
    ///
    /// # Errors
    /// If it belongs to another node, is locked or corrupt, or an I/O operation fails.
    pub fn open(read: &Configuration) -> Result<Self, StartError> {
        let directory = &read.node.data;
        std::fs::create_dir_all(directory).map_err(|error| StartError::Directory {
            directory: directory.display().to_string(),
            error,
        })?;
        let lock = DirectoryLock::acquire(directory)?;
        let disk: Arc<dyn Disk> = Arc::new(RealDisk::open(directory)?);
        let identity = identity(read);
        let Identity { incarnation: store, .. } =
            claim_identity(disk.as_ref(), IDENTITY, &identity)?;
        let signer = key::open(directory, &read.node.signing_key)?;
        let index = Box::new(DirectoryRoom { path: directory.join(INDEX) });
        Ok(Self { disk, index, store, signer, lock })
    }
}

/// Returns the identity that the data must have according to the configuration.
pub(super) fn identity(read: &Configuration) -> Identity {
    Identity {
        cluster: read.cluster.id(),
        node: read.node.node,
        // Never 0, which means an unknown store.
        incarnation: rand::random::<u128>().max(1),
        fingerprint: read.cluster.fingerprint(),
    }
}

/// Makes a stopped node's data accept a changed cluster.toml. Returns false if there is no data or
/// its fingerprint already matches.
///
/// # Errors
/// If the data belongs to another node, is locked or corrupt, or an I/O operation fails.
pub fn adopt(read: &Configuration) -> Result<bool, StartError> {
    let directory = &read.node.data;
    if !directory.join(IDENTITY).is_dir() {
        return Ok(false);
    }
    let _lock = DirectoryLock::acquire(directory)?;
    let given = identity(read);
    let found = adopt_fingerprint(&RealDisk::open(directory)?, IDENTITY, &given)?;
    Ok(found.is_some_and(|found| found.fingerprint != given.fingerprint))
}
