//! Backups: checkpoints stored in their own directory, separate from any node.

use crate::commands::{CommandError, Context};
use crate::limits::CHUNK_MESSAGE_BYTES_MAX;
use api::v1::cluster_service_client::ClusterServiceClient;
use api::v1::copy_snapshot_response::Part;
use api::v1::{CopySnapshotRequest, VerifySnapshotResponse};
use audit::Jurisdiction;
use client::{Attempt, ClientError};
use errors::{Exit, Explain, Explanation};
use i18n::{Texts, t};
use node::restore::BACKUP_DIR;
use output::progress;
use replica::IntegrityReport;
use std::path::Path;
use std::sync::Arc;
use store::StoreError;
use store::checkpoint::{Checkpoint, Checkpoints};
use store::disk::RealDisk;
use store::identity::DirectoryLock;

/// An error in reading or writing a backup.
#[derive(Debug, thiserror::Error)]
pub enum BackupError {
    /// The directory cannot be used.
    #[error("{directory}: {reason}")]
    UnusableDirectory {
        /// The directory's path.
        directory: String,
        /// The cause.
        reason: String,
    },
    /// The backup is corrupt.
    #[error("{directory}: {corruption}")]
    Corrupt {
        /// The directory's path.
        directory: String,
        /// The description and location of the corruption.
        corruption: String,
    },
    /// The directory has no backup.
    #[error("there is no copy in {directory}")]
    NotFound {
        /// The directory's path.
        directory: String,
    },
}

/// A backup directory that this process has locked.
pub(crate) struct BackupDirectory {
    path: String,
    checkpoints: Checkpoints,
    _lock: DirectoryLock,
}

impl BackupDirectory {
    /// Opens a backup directory, creating it if needed.
    ///
    /// # Errors
    /// Fails if it cannot be used or contains a corrupt backup.
    pub fn open(directory: &Path) -> Result<Self, BackupError> {
        std::fs::create_dir_all(directory).map_err(|error| directory_error(directory, &error))?;
        Self::open_existing(directory)
    }

    fn open_existing(directory: &Path) -> Result<Self, BackupError> {
        let lock = DirectoryLock::acquire(directory)
            .map_err(|error| directory_error(directory, &error))?;
        let disk = RealDisk::open(directory).map_err(|error| directory_error(directory, &error))?;
        let path = directory.display().to_string();
        let checkpoints = Checkpoints::open(Arc::new(disk), BACKUP_DIR)
            .map_err(|error| store_error(&path, &error))?;
        Ok(Self { path, checkpoints, _lock: lock })
    }

    /// Verifies a new backup by reading back every chunk: the chunks that it shares with an earlier
    /// backup were not rewritten, so they may have been corrupted in the meantime. Then deletes all
    /// backups except this one and the previous one.
    fn verify_and_prune(&mut self, backup: &Checkpoint) -> Result<(), StoreError> {
        let reader = self.checkpoints.reader();
        for chunk in &backup.chunks {
            reader.chunk(&chunk.hash)?;
        }
        self.checkpoints.collect_garbage()?;
        Ok(())
    }
}

/// Backs up a server's newest checkpoint incrementally: chunks that an earlier backup has are not
/// rewritten. The previous backup is retained.
///
/// # Errors
/// Fails if the server has no checkpoint or may not send it to the country `jurisdiction`, if the
/// directory cannot be used, or if the backup is corrupt.
pub(crate) async fn download(
    context: &Context,
    address: &str,
    mut destination: BackupDirectory,
    jurisdiction: Jurisdiction,
) -> Result<(), CommandError> {
    let directory = destination.path.clone();
    let to_error = |error: StoreError| store_error(&directory, &error);
    let session = context.session.with_servers(vec![address.to_owned()])?;
    let open = |attempt: Attempt| {
        let request = attempt
            .streaming_request(CopySnapshotRequest { jurisdiction: jurisdiction.to_string() });
        let mut client = ClusterServiceClient::new(attempt.channel)
            .max_decoding_message_size(CHUNK_MESSAGE_BYTES_MAX);
        async move { client.copy_snapshot(request).await }
    };
    let mut parts = session.open_stream(open).await?;
    let mut writer = destination.checkpoints.begin_checkpoint().map_err(to_error)?;
    let bar = progress(0);
    let mut bytes = 0;
    loop {
        let part = parts.message().await.map_err(|status| session.stream_error(status))?;
        match part.and_then(|part| part.part) {
            Some(Part::Chunk(chunk)) => {
                bar.inc(1);
                bar.set_length(bar.position() + chunk.remaining_count);
                bytes += chunk.content.len() as u64;
                writer.add(&chunk.name, &chunk.content).map_err(to_error)?;
            }
            Some(Part::End(end)) => {
                let backup = writer.finish(&end.meta).map_err(to_error)?;
                destination.verify_and_prune(&backup).map_err(to_error)?;
                bar.finish_and_clear();
                let revision = end.revision;
                let notice = t!("notice-backup-copied", address, directory, revision, bytes);
                context.print_notice(notice);
                return Ok(());
            }
            None => return Err(ClientError::IncompleteResponse { what: "snapshot" }.into()),
        }
    }
}

/// Verifies a backup by reading all of it and rebuilding the state.
///
/// # Errors
/// Fails if there is no backup or the directory cannot be used.
pub(crate) fn verify(directory: &Path) -> Result<VerifySnapshotResponse, BackupError> {
    let not_found = || BackupError::NotFound { directory: directory.display().to_string() };
    if !directory.join(BACKUP_DIR).exists() {
        return Err(not_found());
    }
    let backups = BackupDirectory::open_existing(directory)?;
    let report = IntegrityReport::check_newest_checkpoint(&backups.checkpoints.reader())
        .ok_or_else(not_found)?;
    Ok(VerifySnapshotResponse {
        revision: report.revision.0,
        digest: format!("{:016x}", report.digest.0),
        recomputed_digest: format!("{:016x}", report.recomputed_digest.0),
        equal: report.digest == report.recomputed_digest,
        checkpoint_bytes: report.checkpoint_bytes,
        journal_revision: report.journal_revision.0,
        damage: report.corruption.unwrap_or_default(),
    })
}

fn directory_error(directory: &Path, error: &dyn std::error::Error) -> BackupError {
    BackupError::UnusableDirectory {
        directory: directory.display().to_string(),
        reason: error.to_string(),
    }
}

/// Converts a storage error to a backup error.
fn store_error(directory: &str, error: &StoreError) -> BackupError {
    let directory = directory.to_owned();
    match error {
        StoreError::Corrupt { .. } => {
            BackupError::Corrupt { directory, corruption: error.describe() }
        }
        other => BackupError::UnusableDirectory { directory, reason: other.to_string() },
    }
}

impl Explain for BackupError {
    fn explain(&self) -> Explanation {
        match self {
            Self::UnusableDirectory { directory, reason } => Explanation::new(
                Exit::Other,
                "COPY_DIRECTORY",
                t!("cli-directory-unusable", directory),
                Texts::untranslated(reason),
                t!("cli-backup-unwritable-remedy"),
            ),
            Self::Corrupt { directory, corruption } => Explanation::new(
                Exit::Other,
                "COPY_DAMAGED",
                t!("cli-backup-corrupt", directory),
                Texts::untranslated(corruption),
                t!("cli-backup-corrupt-remedy"),
            ),
            Self::NotFound { directory } => Explanation::new(
                Exit::NotFound,
                "NO_COPY",
                t!("cli-no-backup", directory),
                Texts::default(),
                t!("cli-no-backup-remedy", directory),
            ),
        }
    }
}
