//! Checks that the destination holds this cluster's own history before anything is added to it. A
//! new cluster that was not restored from these backups must not overwrite or expire them.

use super::Uploader;
use crate::archive::none_if_damaged;
use crate::error::ArchiveError;
use crate::limits::REQUEST_TIMEOUT;
use crate::objects::{ChainPosition, Manifest, ObjectName, SnapshotName, Timeline};
use replica::{Consistency, Instant};
use store::journal::JournalEnd;

impl Uploader {
    pub(super) fn timeline(&self) -> Timeline {
        self.replica.with_latest_view(|view| {
            [view.incarnation(), view.restorations().last().map_or(0, |last| last.first)]
        })
    }

    /// Returns the newest readable snapshot, which may be from before a restore.
    ///
    /// # Errors
    /// If the snapshot is not part of this cluster's history.
    pub(super) fn newest_snapshot(&self) -> Result<Option<(SnapshotName, Manifest)>, ArchiveError> {
        for name in self.archive.snapshots()?.into_iter().rev() {
            let manifest: Option<Manifest> = none_if_damaged(self.archive.get(&name))?;
            let Some(manifest) = manifest else { continue };
            let timeline @ [_, first_number] = self.timeline();
            if name.timeline() > timeline {
                return Err(ArchiveError::Superseded(name.path()));
            } else if name.timeline() == timeline {
                self.check_same_chain(manifest.journal_end(&name), &name)?;
            } else if first_number == 0 {
                return Err(ArchiveError::OtherHistory(name.path()));
            }
            return Ok(Some((name, manifest)));
        }
        Ok(None)
    }

    /// Checks that this cluster's journal contains `position`, which was read from the backup
    /// object `object`.
    pub(super) fn check_same_chain(
        &self,
        position: ChainPosition,
        object: &impl ObjectName,
    ) -> Result<(), ArchiveError> {
        let revision = position.revision;
        self.call_replica(2 * REQUEST_TIMEOUT, |replica| async move {
            // A new leader may not have applied what its predecessor uploaded yet.
            let read = replica.read(Consistency::Linearizable, Instant::now() + REQUEST_TIMEOUT);
            read.await.map_err(ArchiveError::local)?;
            let is_synced = replica.sync_journal().await;
            is_synced.then_some(()).ok_or_else(|| ArchiveError::local("the node is stopping"))
        })??;
        let head = self.replica.journal_reader().head_at(revision);
        let own = head.map(|head| ChainPosition::from(JournalEnd { revision, head }));
        let is_pruned = revision + 1 < self.replica.first_retained().0;
        if is_pruned || own == Some(position) {
            return Ok(());
        }
        Err(ArchiveError::OtherHistory(object.path()))
    }
}
