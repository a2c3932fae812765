//! The identity of a node's data directory: written once, and checked at every start.

use crate::disk::{Disk, join, read_whole, write_atomically};
use crate::error::StoreError;
use crate::limits::IDENTITY_BYTES_MAX;
use std::fs::{File, OpenOptions, TryLockError};
use std::path::Path;

/// The version of this crate's on-disk layout.
pub const FORMAT: u32 = 1;

const IDENTITY_FILE: &str = "identity";

/// The lock file held by the process that uses a directory.
const LOCK_FILE: &str = "lock";

/// The cluster and node that a data directory belongs to.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Identity {
    /// The cluster's random ID.
    pub cluster: u128,
    /// The node's ID in the cluster. A node that has lost its data rejoins under a new ID.
    pub node: u64,
    /// A random ID of this data directory, generated when it was initialised.
    pub incarnation: u128,
    /// A hash of all settings that must be equal on every node.
    pub fingerprint: [u8; 32],
}

/// The reason why a data directory cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum IdentityError {
    /// The data belongs to another cluster.
    #[error(
        "the data belongs to cluster {found:032x}, not {configured:032x}: \
         use another data directory, or join the cluster they belong to"
    )]
    OtherCluster {
        /// The cluster ID on disk.
        found: u128,
        /// The configured cluster ID.
        configured: u128,
    },
    /// The data belongs to another node.
    #[error(
        "the data belongs to node {found}, not {configured}: each node needs its own directory"
    )]
    OtherNode {
        /// The node ID on disk.
        found: u64,
        /// The configured node ID.
        configured: u64,
    },
    /// The cluster-wide settings differ from those that the data was initialised with.
    #[error(
        "the cluster's shared settings have the fingerprint {configured}, but the data were \
         initialised with {found}: use the same cluster settings on every node"
    )]
    OtherFingerprint {
        /// The fingerprint on disk, in hexadecimal.
        found: String,
        /// The fingerprint of the settings, in hexadecimal.
        configured: String,
    },
    /// The data was written in another format version.
    #[error(
        "the data has format {found}, but this version supports {FORMAT}: use a matching version"
    )]
    OtherFormat {
        /// The format version on disk.
        found: u32,
    },
    /// Another process has the directory open.
    #[error("another process is using {directory}: stop it, or use another data directory")]
    Locked {
        /// The locked directory.
        directory: String,
    },
    /// A storage operation failed, or the identity file is corrupt.
    #[error(transparent)]
    Store(#[from] StoreError),
}

/// Reads the identity of `directory`. Returns `None` if it has not been initialised.
pub fn read_identity(disk: &dyn Disk, directory: &str) -> Result<Option<Identity>, IdentityError> {
    let file = join(directory, IDENTITY_FILE);
    match read_whole(disk, &file, IDENTITY_BYTES_MAX) {
        Ok(bytes) => decode(&bytes, &file).map(Some),
        Err(StoreError::FileNotFound { .. }) => Ok(None),
        Err(error) => Err(error.into()),
    }
}

/// Writes `expected` as the identity of an uninitialised `directory`, or checks it against the
/// stored identity. Returns the stored identity. Its `incarnation` (the directory's random ID) is
/// not compared, and may differ from that of `expected`.
///
/// # Errors
/// Each mismatch has its own variant. The cluster is checked first.
pub fn claim_identity(
    disk: &dyn Disk,
    directory: &str,
    expected: &Identity,
) -> Result<Identity, IdentityError> {
    disk.create_directory(directory)?;
    let Some(stored) = read_identity(disk, directory)? else {
        write(disk, directory, expected)?;
        return Ok(expected.clone());
    };
    check_owner(&stored, expected)?;
    if stored.fingerprint != expected.fingerprint {
        let stored = hex::encode(stored.fingerprint);
        let expected = hex::encode(expected.fingerprint);
        return Err(IdentityError::OtherFingerprint { found: stored, configured: expected });
    }
    Ok(stored)
}

/// Replaces the stored settings fingerprint with that of `expected`, keeping the cluster and node.
/// Returns the previous identity, or `None` if the directory has not been initialised.
///
/// # Errors
/// Fails if the data belongs to another cluster or node.
pub fn adopt_fingerprint(
    disk: &dyn Disk,
    directory: &str,
    expected: &Identity,
) -> Result<Option<Identity>, IdentityError> {
    let Some(stored) = read_identity(disk, directory)? else { return Ok(None) };
    check_owner(&stored, expected)?;
    if stored.fingerprint != expected.fingerprint {
        write(disk, directory, &Identity { fingerprint: expected.fingerprint, ..stored.clone() })?;
    }
    Ok(Some(stored))
}

fn check_owner(stored: &Identity, expected: &Identity) -> Result<(), IdentityError> {
    if stored.cluster != expected.cluster {
        let stored = stored.cluster;
        let expected = expected.cluster;
        return Err(IdentityError::OtherCluster { found: stored, configured: expected });
    }
    if stored.node != expected.node {
        return Err(IdentityError::OtherNode { found: stored.node, configured: expected.node });
    }
    Ok(())
}

fn write(disk: &dyn Disk, directory: &str, identity: &Identity) -> Result<(), IdentityError> {
    write_atomically(disk, directory, IDENTITY_FILE, &encode(identity))?;
    let written = read_identity(disk, directory)?;
    assert_eq!(written.as_ref(), Some(identity), "an identity reads back as it was written");
    Ok(())
}

/// An exclusive lock on a directory, released on drop.
#[derive(Debug)]
pub struct DirectoryLock {
    /// The open lock file. The operating system releases the lock when it is closed, including when
    /// the process dies.
    _file: File,
}

impl DirectoryLock {
    /// Locks a directory without writing to it. Returns `None` if it has no lock file.
    pub fn acquire_existing(directory: &Path) -> Result<Option<Self>, IdentityError> {
        let path = directory.join(LOCK_FILE);
        match File::open(&path) {
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => Ok(None),
            Err(error) => {
                Err(StoreError::from_io(&path.display().to_string(), "open", error).into())
            }
            Ok(file) => Self::lock(file, directory).map(Some),
        }
    }

    /// Locks `directory`, which must exist.
    pub fn acquire(directory: &Path) -> Result<Self, IdentityError> {
        let path = directory.join(LOCK_FILE);
        let opened = OpenOptions::new().create(true).truncate(false).write(true).open(&path);
        let file = opened
            .map_err(|error| StoreError::from_io(&path.display().to_string(), "open", error))?;
        Self::lock(file, directory)
    }

    fn lock(file: File, directory: &Path) -> Result<Self, IdentityError> {
        match file.try_lock() {
            Ok(()) => Ok(Self { _file: file }),
            Err(TryLockError::WouldBlock) => {
                Err(IdentityError::Locked { directory: directory.display().to_string() })
            }
            Err(TryLockError::Error(error)) => {
                let display_path = directory.join(LOCK_FILE).display().to_string();
                Err(StoreError::from_io(&display_path, "lock", error).into())
            }
        }
    }
}

/// Encodes an identity as text, so that an operator can read it, with a checksum to detect
/// corruption.
fn encode(identity: &Identity) -> Vec<u8> {
    let Identity { cluster, node, incarnation, fingerprint } = identity;
    let fingerprint = hex::encode(fingerprint);
    let body = format!(
        "cupo identity\nformat {FORMAT}\ncluster {cluster:032x}\nnode {node}\n\
         incarnation {incarnation:032x}\nfingerprint {fingerprint}\n"
    );
    format!("{body}checksum {:08x}\n", crc32fast::hash(body.as_bytes())).into_bytes()
}

fn decode(bytes: &[u8], file: &str) -> Result<Identity, IdentityError> {
    let corrupt = || StoreError::corrupt(file, 0, "the identity file is invalid");
    let text = std::str::from_utf8(bytes).map_err(|_| corrupt())?;
    let (body, checksum) =
        text.split_at_checked(text.len().saturating_sub(18)).ok_or_else(corrupt)?;
    if checksum != format!("checksum {:08x}\n", crc32fast::hash(body.as_bytes())) {
        return Err(corrupt().into());
    }
    let field = |name: &str| body.lines().find_map(|line| line.strip_prefix(name));
    let format = field("format ").and_then(|text| text.parse().ok()).ok_or_else(corrupt)?;
    if format != FORMAT {
        return Err(IdentityError::OtherFormat { found: format });
    }
    let hex_field = |name| field(name).and_then(|text| u128::from_str_radix(text, 16).ok());
    let node = field("node ").and_then(|text| text.parse().ok());
    Ok(Identity {
        cluster: hex_field("cluster ").ok_or_else(corrupt)?,
        node: node.ok_or_else(corrupt)?,
        incarnation: hex_field("incarnation ").ok_or_else(corrupt)?,
        fingerprint: field("fingerprint ")
            .and_then(|text| hex::FromHex::from_hex(text).ok())
            .ok_or_else(corrupt)?,
    })
}

#[cfg(test)]
mod tests;
