//! A node's data directory: its identity, its exclusive lock and the stores in it.

use super::error::StartError;
use super::shared_record::{SettingsRecord, fingerprint, with_shared_settings};
use super::signing_key;
use audit::Signer;
use configuration::Configuration;
use replica::history::{DirectoryStorage, IndexStorage};
use std::sync::Arc;
use store::disk::{Disk, RealDisk};
use store::identity::{
    DirectoryLock, Identity, IdentityError, adopt_fingerprint, claim_identity, read_identity,
};

/// The subdirectory that holds the node's identity.
pub(super) const IDENTITY_DIR: &str = "node";
/// The subdirectory that holds the index. It can be deleted and is then rebuilt.
const INDEX_DIR: &str = "index";

/// A node's data directory, locked by this process.
pub(super) struct DataDirectory {
    /// The disk that holds the raft log, the journal and the checkpoints.
    pub disk: Arc<dyn Disk>,
    /// The journal index by person, facility and day.
    pub index: Box<dyn IndexStorage>,
    /// The random id of this data store.
    pub store_id: u128,
    /// The node's signing key.
    pub signer: Signer,
    /// The cluster-wide settings that this node has accepted.
    pub shared: SettingsRecord,
    /// The exclusive lock on the directory, held until the process ends.
    pub lock: DirectoryLock,
}

impl DataDirectory {
    /// Opens the directory, initializing it if it is empty.
    ///
    /// # Errors
    /// If it belongs to another node, is locked or corrupt, or an I/O operation fails.
    pub fn open(config: &Configuration) -> Result<Self, StartError> {
        let directory = &config.node.data;
        std::fs::create_dir_all(directory).map_err(|error| StartError::UnusableDirectory {
            directory: directory.display().to_string(),
            error,
        })?;
        let lock = DirectoryLock::acquire(directory)?;
        let disk: Arc<dyn Disk> = Arc::new(RealDisk::open(directory)?);
        let shared = accepted_settings(disk.as_ref(), config)?;
        let identity =
            Identity { fingerprint: fingerprint(&shared.settings), ..expected_identity(config) };
        let Identity { incarnation: store_id, .. } =
            claim_identity(disk.as_ref(), IDENTITY_DIR, &identity)?;
        let signer = signing_key::open(directory, &config.node.signing_key)?;
        let index = Box::new(DirectoryStorage { path: directory.join(INDEX_DIR) });
        Ok(Self { disk, index, store_id, signer, shared, lock })
    }

    /// Returns `config` with its cluster-wide settings replaced by those that this node has
    /// accepted.
    pub fn config_in_force(&self, config: &Configuration) -> Configuration {
        let mut in_force = config.clone();
        in_force.cluster = with_shared_settings(&config.cluster, &self.shared.settings);
        in_force
    }
}

/// Returns the node's stored record of cluster-wide settings, if it lists the fingerprints of both
/// the data directory and cluster.toml. Otherwise returns the settings in cluster.toml, whose
/// fingerprint must then match the data directory's.
fn accepted_settings(
    disk: &dyn Disk,
    config: &Configuration,
) -> Result<SettingsRecord, StartError> {
    let stored = read_identity(disk, IDENTITY_DIR)?;
    let record = SettingsRecord::read(disk, IDENTITY_DIR)?.filter(|record| {
        record.has_accepted(&config.cluster.fingerprint())
            && stored.is_some_and(|stored| record.has_accepted(&stored.fingerprint))
    });
    let Some(record) = record else { return Ok(SettingsRecord::new(&config.cluster)) };
    adopt_settings(disk, config, &record)?;
    Ok(record)
}

/// Updates the configuration fingerprint stored in the data directory to match the settings in
/// `record`.
pub(super) fn adopt_settings(
    disk: &dyn Disk,
    config: &Configuration,
    record: &SettingsRecord,
) -> Result<(), IdentityError> {
    let identity =
        Identity { fingerprint: fingerprint(&record.settings), ..expected_identity(config) };
    adopt_fingerprint(disk, IDENTITY_DIR, &identity).map(drop)
}

/// Returns the identity that the data must have according to the configuration.
pub(super) fn expected_identity(config: &Configuration) -> Identity {
    Identity {
        cluster: config.cluster.id(),
        node: config.node.node,
        // The `incarnation` field holds the random ID of this data directory. It is never 0,
        // because peers use 0 to mean an unknown store.
        incarnation: rand::random::<u128>().max(1),
        fingerprint: config.cluster.fingerprint(),
    }
}

/// Makes a stopped node's data accept a changed cluster.toml, and forget any values from `cupo
/// settings apply`. Returns false if there is no data or its fingerprint already matches.
///
/// # Errors
/// If the data belongs to another node, is locked or corrupt, or an I/O operation fails.
pub fn adopt_cluster_config(config: &Configuration) -> Result<bool, StartError> {
    let directory = &config.node.data;
    if !directory.join(IDENTITY_DIR).is_dir() {
        return Ok(false);
    }
    let _lock = DirectoryLock::acquire(directory)?;
    let configured = expected_identity(config);
    let disk = RealDisk::open(directory)?;
    let stored = adopt_fingerprint(&disk, IDENTITY_DIR, &configured)?;
    SettingsRecord::remove(&disk, IDENTITY_DIR)?;
    Ok(stored.is_some_and(|stored| stored.fingerprint != configured.fingerprint))
}
