//! Uses checkpoints as openraft's snapshots. They are built while log entries continue to be
//! applied, and can be sent to peers and received from them.

use crate::checkpoint::identity_keys::Fingerprints;
use crate::checkpoint::values::CheckpointValues;
use crate::journal;
use crate::raft::checkpoint_worker::{self, Written};
use crate::raft::config::{
    LeaderId, LogId, Membership, RaftTypes, StoredMembership, storage_error,
};
use crate::raft::messages::LogPositionMessage;
use crate::views::published::PublishedState;
use bytes::Bytes;
use ledger::View;
use openraft::RaftSnapshotBuilder;
use prost::Message;
use std::io;
use std::sync::Arc;
use std::time::Duration;
use store::checkpoint::Checkpoint;
use tokio::sync::{mpsc, oneshot, watch};

pub(crate) type Meta = openraft::SnapshotMeta<LeaderId, Membership>;
pub(crate) type Snapshot = openraft::Snapshot<LeaderId, Membership, SnapshotHandle>;

/// A checkpoint, as passed through openraft.
#[derive(Debug)]
pub(crate) enum SnapshotHandle {
    /// A checkpoint on this node's disk.
    Stored(Arc<Checkpoint>),
    /// The manifest of a checkpoint received from a peer. This node has every chunk of it, and the
    /// journal up to its revision.
    Received(Bytes),
}

/// A checkpoint's metadata.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct CheckpointMetaMessage {
    /// The checkpoint's log position.
    #[prost(message, optional, tag = "1")]
    pub position: Option<LogPositionMessage>,
    /// The encoded counters of the ledger, which are not stored in any of the checkpoint's records.
    #[prost(bytes = "bytes", tag = "2")]
    pub ledger: Bytes,
    /// In a backup: the cluster ID, 16 bytes.
    #[prost(bytes = "bytes", tag = "3")]
    pub cluster: Bytes,
    /// Set only in a backup: the summary of the journal up to this checkpoint
    /// (`JournalStart::note`). A restore stores it in the new journal that starts after the
    /// checkpoint.
    #[prost(bytes = "bytes", tag = "4")]
    pub note: Bytes,
    /// In a backup: the fingerprints of the node's identity keys, by version.
    #[prost(btree_map = "uint32, fixed64", tag = "5")]
    pub identity_keys: Fingerprints,
}

impl CheckpointMetaMessage {
    /// Decodes a checkpoint's metadata.
    pub fn from_checkpoint(checkpoint: &Checkpoint) -> Result<Self, String> {
        Self::decode(&checkpoint.meta[..]).map_err(|error| error.to_string())
    }

    /// Returns the checkpoint's log position as openraft metadata.
    pub fn meta(&self) -> Result<Meta, String> {
        self.position.clone().ok_or("the checkpoint has no log position")?.try_into()
    }

    /// Returns the last log entry that the checkpoint includes.
    pub fn last_log_id(&self) -> Option<LogId> {
        self.position.as_ref()?.last.map(LogId::from)
    }
}

/// Builds one checkpoint from an immutable view of the ledger.
pub(crate) struct CheckpointBuilder {
    pub view: Arc<View>,
    pub published: Arc<PublishedState>,
    pub last_applied: Option<LogId>,
    pub membership: StoredMembership,
    pub journal: mpsc::Sender<journal::Request>,
    pub checkpoint_worker: mpsc::Sender<checkpoint_worker::Request>,
    pub checkpointed_index: Arc<watch::Sender<u64>>,
}

/// The delay before a checkpoint is retried when the disk is full.
const DISK_FULL_RETRY_DELAY: Duration = Duration::from_secs(2);

impl RaftSnapshotBuilder<RaftTypes> for CheckpointBuilder {
    type SnapshotData = SnapshotHandle;

    async fn build_snapshot(&mut self) -> io::Result<Snapshot> {
        self.sync_journal().await?;
        let meta =
            Meta { last_log_id: self.last_applied, last_membership: self.membership.clone() };
        let Written { checkpoint, values } = loop {
            let (done, response) = oneshot::channel();
            let request =
                checkpoint_worker::Request::Write(self.view.clone(), (&meta).into(), done);
            self.checkpoint_worker.send(request).await.map_err(storage_error)?;
            match response.await.map_err(storage_error)? {
                Ok(written) => break written,
                Err(checkpoint_worker::WorkerError::DiskFull) => {
                    tokio::time::sleep(DISK_FULL_RETRY_DELAY).await
                }
                Err(checkpoint_worker::WorkerError::Other(reason)) => {
                    return Err(storage_error(reason));
                }
            }
        };
        if let Some(values) = values {
            self.free_values(values).await?;
        }

        let meta = CheckpointMetaMessage::from_checkpoint(&checkpoint)
            .and_then(|metadata| metadata.meta())
            .map_err(storage_error)?;
        // The checkpoint is now durable, so allow the log to be purged up to the checkpoint's last
        // entry. This must not be allowed any earlier (guard G2 in `raft::log`).
        let index = meta.last_log_id.map_or(0, |id| id.index);
        self.checkpointed_index.send_if_modified(|covered| {
            let advanced = index > *covered;
            *covered = (*covered).max(index);
            advanced
        });
        let snapshot = SnapshotHandle::Stored(checkpoint);
        Ok(Snapshot { meta, snapshot })
    }
}

impl CheckpointBuilder {
    /// Makes the ledger read the values that were written from the new checkpoint, and frees them.
    async fn free_values(&mut self, values: CheckpointValues) -> io::Result<()> {
        let written = std::mem::take(&mut self.view);
        self.published.modify(|ledger| ledger.adopt_saved_values(&written, Arc::new(values)));

        let request = checkpoint_worker::Request::Free(written);
        self.checkpoint_worker.send(request).await.map_err(storage_error)
    }

    /// Makes the journal durable up to the checkpoint before the checkpoint is written. Afterwards
    /// the log may be purged, and the journal could no longer be rebuilt.
    async fn sync_journal(&self) -> io::Result<()> {
        let (done, response) = oneshot::channel();
        self.journal.send(journal::Request::Sync(done)).await.map_err(storage_error)?;
        let (revision, head) = response.await.map_err(storage_error)?.map_err(storage_error)?;
        let expected = self.view.revision().0;
        assert!(revision >= expected, "the journal holds every entry that was applied");
        if revision == expected {
            assert!(head == self.view.journal().head, "the journal's head matches the ledger's");
        }
        Ok(())
    }
}
