//! The single checkpoint worker: writes checkpoints, installs those from peers, and restores
//! ledgers from them.

use crate::checkpoint::{self, Restoration, RestorationError};
use crate::raft::snapshot::{AboutWord, Meta};
use crate::raft::words::PlaceWord;
use crate::runtime::background::{Announcements, Worker};
use crate::runtime::fatal::Fatal;
use bytes::Bytes;
use ledger::{Ledger, View};
use prost::Message;
use std::sync::Arc;
use store::StoreError;
use store::checkpoint::{Checkpoint, CheckpointReader, Checkpoints, Chunk, Hash};
use tokio::sync::oneshot;

/// A request to the checkpoint worker.
pub(crate) enum Order {
    /// Write a checkpoint of this ledger at this log position. The reply is the newest checkpoint:
    /// this one, or one at a later position.
    Write(Arc<View>, PlaceWord, Reply<Arc<Checkpoint>>),
    /// Start or resume installing the checkpoint with this manifest. The reply lists the missing
    /// chunks.
    Begin(Bytes, Reply<Vec<Hash>>),
    /// Store one chunk.
    Accept(Hash, Bytes, Reply<()>),
    /// Restore the ledger from the checkpoint with this manifest. All its chunks must be present.
    Restore(Bytes, Reply<Box<Ledger>>),
    /// Make the checkpoint with this manifest the newest. All its chunks must be present.
    Finish(Bytes, Reply<Arc<Checkpoint>>),
}

/// The channel for a request's result.
pub(crate) type Reply<T> = oneshot::Sender<Result<T, Failure>>;

/// The reason why a request failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum Failure {
    /// The disk is full. The request can be retried.
    #[error("the disk is full")]
    Full,
    /// Any other error.
    #[error("{0}")]
    Other(String),
}

pub(crate) struct CheckpointWorker {
    checkpoints: Checkpoints,
    fatal: Arc<dyn Fn(Fatal) + Send + Sync>,
    /// Whether a failed sync has been reported to `fatal`.
    ended: bool,
}

impl CheckpointWorker {
    pub fn new(checkpoints: Checkpoints, fatal: Arc<dyn Fn(Fatal) + Send + Sync>) -> Self {
        Self { checkpoints, fatal, ended: false }
    }

    /// Writes a checkpoint, unless one at the same or a later position exists. A peer's may have
    /// been installed while this request waited for the journal or for disk space. A restart uses
    /// the highest-numbered checkpoint, and the log may have been purged up to the peer's.
    fn write(&mut self, ledger: &Ledger, place: PlaceWord) -> Result<Arc<Checkpoint>, Failure> {
        if let Some(latest) = self.checkpoints.reader().latest() {
            let stands = AboutWord::of(&latest).map_err(Failure::Other)?.meta().last_log_id;
            if stands >= Meta::from(place.clone()).last_log_id {
                return Ok(latest);
            }
        }
        // Cross-check the incrementally maintained digest by recomputing it from scratch.
        let revision = ledger.revision().0;
        if ledger.recomputed_digest() != ledger.digest() {
            (self.fatal)(Fatal::Diverged { revision });
            return Err(Failure::Other(String::from(
                "the ledger's digest does not match its records",
            )));
        }
        let mut writer = self.checkpoints.write()?;
        let add = |name: &str, bytes: &[u8]| writer.add(name, bytes).map(drop);
        let numbers = checkpoint::write(ledger, add)?;
        let about =
            AboutWord { place: Some(place), ledger: numbers.into(), ..AboutWord::default() };
        Ok(writer.finish(&about.encode_to_vec())?)
    }

    /// Garbage-collects old checkpoints. If there is no space to move their live chunks, the next
    /// checkpoint retries.
    fn tidy(&mut self) {
        if let Err(error) = self.checkpoints.collect() {
            tracing::warn!(%error, "checkpoint: failed to remove old checkpoints; will retry");
            if let Some(fatal) = Fatal::of_reading(&error) {
                (self.fatal)(fatal);
            }
        }
    }

    /// Stops the node after a failed sync, including during the install of a peer's checkpoint. No
    /// install could succeed until a restart, and the leader would retry forever.
    fn look_at_disk(&mut self) {
        if let Err(error) = self.checkpoints.check_usable()
            && !self.ended
        {
            self.ended = true;
            (self.fatal)(Fatal::Disk { reason: error.to_string() });
        }
    }

    /// Reopens the install of a checkpoint whose chunks are all present, which makes them readable.
    fn resume(&mut self, manifest: &[u8]) -> Result<(), Failure> {
        let missing = self.checkpoints.begin_install(manifest).map_err(Failure::other)?;
        match missing.len() {
            0 => Ok(()),
            many => Err(Failure::Other(format!("{many} chunks are missing"))),
        }
    }

    /// Finishes the install of this manifest. It is reopened first, because another leader may have
    /// started sending its own checkpoint, which the journal does not match yet.
    fn finish(&mut self, manifest: &[u8]) -> Result<Arc<Checkpoint>, Failure> {
        self.resume(manifest)?;
        self.checkpoints.finish_install().map_err(Failure::other)
    }

    fn restore(&mut self, manifest: &[u8]) -> Result<Box<Ledger>, Failure> {
        self.resume(manifest)?;
        let (meta, chunks) = self
            .checkpoints
            .installing()
            .ok_or_else(|| Failure::Other(String::from("no install is in progress")))?;
        let about = AboutWord::decode(meta).map_err(Failure::other)?;
        let reader = self.checkpoints.reader();
        restore(&reader, &about, chunks).map(Box::new).map_err(|error| {
            // Chunks that were already on disk are corrupt, and would never be requested again.
            if let Unrestored::Unread(error) = &error
                && let Some(fatal) = Fatal::of_reading(error)
            {
                (self.fatal)(fatal);
            }
            Failure::other(error)
        })
    }
}

/// The reason why a ledger could not be restored from a checkpoint.
#[derive(Debug, thiserror::Error)]
pub(crate) enum Unrestored {
    /// A chunk could not be read.
    #[error(transparent)]
    Unread(#[from] StoreError),
    /// The chunks do not form a valid ledger.
    #[error(transparent)]
    Unfit(#[from] RestorationError),
}

/// Restores the ledger from a checkpoint whose chunks are all present.
///
/// # Errors
/// Fails if a chunk cannot be read or the checkpoint is invalid.
pub(crate) fn restore(
    reader: &CheckpointReader,
    about: &AboutWord,
    chunks: &[Chunk],
) -> Result<Ledger, Unrestored> {
    let mut restoration = Restoration::begin(&about.ledger)?;
    for chunk in chunks {
        restoration.take(&reader.chunk(&chunk.hash)?)?;
    }
    Ok(restoration.finish()?)
}

impl Failure {
    fn other(error: impl std::fmt::Display) -> Self {
        Self::Other(error.to_string())
    }
}

impl From<StoreError> for Failure {
    fn from(error: StoreError) -> Self {
        match error {
            StoreError::Full { .. } => Self::Full,
            other => Self::other(other),
        }
    }
}

impl Worker for CheckpointWorker {
    type Order = Order;

    fn work(&mut self, orders: Vec<Order>, announcements: &mut Announcements) {
        for order in orders {
            match order {
                Order::Write(ledger, place, reply) => {
                    let result = self.write(&ledger, place);
                    if result.is_ok() {
                        self.tidy();
                    }
                    announcements.push(move || drop(reply.send(result)));
                }
                Order::Begin(manifest, reply) => {
                    let result = self.checkpoints.begin_install(&manifest).map_err(Failure::other);
                    announcements.push(move || drop(reply.send(result)));
                }
                Order::Accept(hash, bytes, reply) => {
                    let result = self.checkpoints.accept_chunk(&hash, &bytes);
                    let result = result.map_err(Failure::other);
                    announcements.push(move || drop(reply.send(result)));
                }
                Order::Restore(manifest, reply) => {
                    let result = self.restore(&manifest);
                    announcements.push(move || drop(reply.send(result)));
                }
                Order::Finish(manifest, reply) => {
                    let result = self.finish(&manifest);
                    if result.is_ok() {
                        self.tidy();
                    }
                    announcements.push(move || drop(reply.send(result)));
                }
            }
        }
        self.look_at_disk();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::Nation;
    use crate::raft::words::LogIdWord;
    use store::disk::{Disk, MemoryDisk};
    use store::limits::CHECKPOINTS_KEPT;

    fn worker(disk: &MemoryDisk) -> CheckpointWorker {
        let shared: Arc<dyn Disk> = Arc::new(disk.clone());
        let checkpoints = Checkpoints::open(shared, "checkpoints").unwrap();
        CheckpointWorker::new(checkpoints, Arc::new(|_| panic!("unexpected fatal error")))
    }

    fn ask<T>(
        worker: &mut CheckpointWorker,
        order: impl FnOnce(Reply<T>) -> Order,
    ) -> Result<T, Failure> {
        let (reply, answer) = oneshot::channel();
        let mut announcements = Announcements::default();
        worker.work(vec![order(reply)], &mut announcements);
        announcements.announce();
        answer.blocking_recv().unwrap()
    }

    fn write(worker: &mut CheckpointWorker, nation: &Nation, index: u64) -> Arc<Checkpoint> {
        let last = Some(LogIdWord { term: 1, node: 1, index });
        let place = PlaceWord { last, ..PlaceWord::default() };
        let ledger = Arc::new(nation.ledger.clone());
        ask(worker, |reply| Order::Write(ledger, place, reply)).unwrap()
    }

    /// Checkpoints that newer ones replace are deleted, whichever node wrote them.
    #[test]
    fn old_checkpoints_are_deleted() {
        let disk = MemoryDisk::new(1);
        let mut worker = worker(&disk);
        let mut nation = Nation::new(8);
        for index in 1..=12 {
            nation.book(50);
            let newest = write(&mut worker, &nation, index);
            let files = disk.list("checkpoints").unwrap();
            let manifests = files.iter().filter(|name| name.ends_with(".manifest")).count();
            assert!(manifests <= CHECKPOINTS_KEPT, "{files:?}");
            // Two checkpoints, in packs that are at least half live.
            let size: u64 = newest.chunks.iter().map(|chunk| u64::from(chunk.length)).sum();
            assert!(disk.used_bytes() < 4 * size, "{} for {size}", disk.used_bytes());
        }
    }

    /// A previous leader may start sending its checkpoint while another one is being restored. The
    /// journal matches the restored one, so that one must become the newest.
    #[test]
    fn interleaved_offer_does_not_change_which_is_installed() {
        let mut nation = Nation::new(8);
        let senders = [1, 2].map(|number| {
            nation.book(50);
            let mut sender = worker(&MemoryDisk::new(number));
            (write(&mut sender, &nation, number), sender)
        });
        let mut target = worker(&MemoryDisk::new(3));
        let manifests = senders.map(|(checkpoint, sender)| {
            let manifest = Bytes::copy_from_slice(&checkpoint.manifest);
            let begun = ask(&mut target, |reply| Order::Begin(manifest.clone(), reply));
            for hash in begun.unwrap() {
                let bytes = sender.checkpoints.reader().chunk(&hash).unwrap().into();
                ask(&mut target, |reply| Order::Accept(hash, bytes, reply)).unwrap();
            }
            manifest
        });
        let [other, restored] = manifests;
        ask(&mut target, |reply| Order::Restore(restored.clone(), reply)).unwrap();
        ask(&mut target, |reply| Order::Begin(other, reply)).unwrap();
        let newest = ask(&mut target, |reply| Order::Finish(restored.clone(), reply)).unwrap();
        assert_eq!(newest.manifest[..], restored[..]);
    }
}
