//! Backups: checkpoints stored in their own directory, separate from any node.

use crate::commands::{Context, Failure};
use crate::limits::CHUNK_MESSAGE_BYTES_MAX;
use crate::messages::Notice;
use audit::Jurisdiction;
use client::{Asked, ClientError};
use errors::Exit;
use errors::{Explain, Explanation};
use i18n::{Texts, t};
use node::restore::COPY;
use output::progress;
use replica::Soundness;
use std::path::Path;
use std::sync::Arc;
use store::StoreError;
use store::checkpoint::{Checkpoint, Checkpoints};
use store::disk::RealDisk;
use store::identity::DirectoryLock;
use wire::v1::cluster_service_client::ClusterServiceClient;
use wire::v1::copy_snapshot_response::Part;
use wire::v1::{CopySnapshotRequest, VerifySnapshotResponse};

/// An error in reading or writing a backup.
#[derive(Debug, thiserror::Error)]
pub enum CopyError {
    /// The directory cannot be used.
    #[error("{directory}: {reason}")]
    Directory {
        /// The directory's path.
        directory: String,
        /// The cause.
        reason: String,
    },
    /// The backup is corrupt.
    #[error("{directory}: {damage}")]
    Damaged {
        /// The directory's path.
        directory: String,
        /// The description and location of the corruption.
        damage: String,
    },
    /// The directory has no backup.
    #[error("there is no copy in {directory}")]
    Nothing {
        /// The directory's path.
        directory: String,
    },
}

/// A backup directory that this process has locked.
pub(crate) struct Destination {
    shown: String,
    checkpoints: Checkpoints,
    _lock: DirectoryLock,
}

impl Destination {
    /// Opens a backup directory, creating it if needed.
    ///
    /// # Errors
    /// Fails if it cannot be used or contains a corrupt backup.
    pub fn open(directory: &Path) -> Result<Self, CopyError> {
        std::fs::create_dir_all(directory).map_err(|error| unusable(directory, &error))?;
        Self::of(directory)
    }

    fn of(directory: &Path) -> Result<Self, CopyError> {
        let lock =
            DirectoryLock::acquire(directory).map_err(|error| unusable(directory, &error))?;
        let disk = RealDisk::open(directory).map_err(|error| unusable(directory, &error))?;
        let shown = directory.display().to_string();
        let checkpoints = Checkpoints::open(Arc::new(disk), COPY);
        let checkpoints = checkpoints.map_err(|error| broken(&shown, &error))?;
        Ok(Self { shown, checkpoints, _lock: lock })
    }

    /// Reads back every chunk of a backup, since chunks shared with an earlier one were not
    /// rewritten. Then deletes all backups but this one and the previous one.
    fn settle(&mut self, copy: &Checkpoint) -> Result<(), StoreError> {
        let reader = self.checkpoints.reader();
        for chunk in &copy.chunks {
            reader.chunk(&chunk.hash)?;
        }
        self.checkpoints.collect()?;
        Ok(())
    }
}

/// Backs up a server's newest checkpoint incrementally: chunks that an earlier backup has are not
/// rewritten. The previous backup is retained.
///
/// # Errors
/// Fails if the server has no checkpoint or denies it for this jurisdiction, the directory cannot
/// be used, or the backup is corrupt.
pub(crate) async fn take(
    context: &Context,
    address: &str,
    mut destination: Destination,
    jurisdiction: Jurisdiction,
) -> Result<(), Failure> {
    let directory = destination.shown.clone();
    let fails = |error: StoreError| broken(&directory, &error);
    let session = context.session.with_servers(vec![address.to_owned()])?;
    let asking = |asked: Asked| {
        let request = asked.endless(CopySnapshotRequest { jurisdiction: jurisdiction.to_string() });
        let client = ClusterServiceClient::new(asked.channel);
        let mut client = client.max_decoding_message_size(CHUNK_MESSAGE_BYTES_MAX);
        async move { client.copy_snapshot(request).await }
    };
    let mut parts = session.read(asking).await?;
    let mut writer = destination.checkpoints.write().map_err(fails)?;
    let (bar, mut bytes) = (progress(0), 0);
    loop {
        let part = parts.message().await.map_err(|status| session.cut(status))?;
        match part.and_then(|part| part.part) {
            Some(Part::Chunk(chunk)) => {
                bar.inc(1);
                bar.set_length(bar.position() + chunk.remaining_count);
                bytes += chunk.content.len() as u64;
                writer.add(&chunk.name, &chunk.content).map_err(fails)?;
            }
            Some(Part::End(end)) => {
                let copy = writer.finish(&end.meta).map_err(fails)?;
                destination.settle(&copy).map_err(fails)?;
                bar.finish_and_clear();
                let (address, revision) = (address.to_owned(), end.revision);
                Notice::Copied { address, directory, revision, bytes }.tell(context.language);
                return Ok(());
            }
            None => return Err(ClientError::Incomplete { what: "snapshot" }.into()),
        }
    }
}

/// Verifies a backup by reading all of it and rebuilding the state.
///
/// # Errors
/// Fails if there is no backup or the directory cannot be used.
pub(crate) fn look(directory: &Path) -> Result<VerifySnapshotResponse, CopyError> {
    let nothing = || CopyError::Nothing { directory: directory.display().to_string() };
    if !directory.join(COPY).exists() {
        return Err(nothing());
    }
    let place = Destination::of(directory)?;
    let found = Soundness::of_checkpoints(&place.checkpoints.reader()).ok_or_else(nothing)?;
    Ok(VerifySnapshotResponse {
        revision: found.revision.0,
        digest: format!("{:016x}", found.digest.0),
        recomputed_digest: format!("{:016x}", found.recomputed.0),
        equal: found.digest == found.recomputed,
        checkpoint_bytes: found.checkpoint_bytes,
        journal_revision: found.journal_revision.0,
        damage: found.damage.unwrap_or_default(),
    })
}

fn unusable(directory: &Path, error: &dyn std::error::Error) -> CopyError {
    CopyError::Directory { directory: directory.display().to_string(), reason: error.to_string() }
}

/// Converts a storage error to a backup error.
fn broken(directory: &str, error: &StoreError) -> CopyError {
    let directory = directory.to_owned();
    match error {
        StoreError::Damaged { .. } => CopyError::Damaged { directory, damage: error.finding() },
        other => CopyError::Directory { directory, reason: other.to_string() },
    }
}

impl Explain for CopyError {
    fn explain(&self) -> Explanation {
        match self {
            Self::Directory { directory, reason } => Explanation::new(
                Exit::Other,
                "COPY_DIRECTORY",
                t!("cli-cannot-use-2", directory),
                Texts::same(reason),
                t!("cli-check-permissions-space"),
            ),
            Self::Damaged { directory, damage } => Explanation::new(
                Exit::Other,
                "COPY_DAMAGED",
                t!("cli-copy-damaged", directory),
                Texts::same(damage),
                t!("cli-make-another-empty"),
            ),
            Self::Nothing { directory } => Explanation::new(
                Exit::NotFound,
                "NO_COPY",
                t!("cli-no-copy", directory),
                Texts::default(),
                t!("cli-make-cupo-snapshot", directory),
            ),
        }
    }
}
