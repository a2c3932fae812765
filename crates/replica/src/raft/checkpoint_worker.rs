//! The single checkpoint worker: writes and verifies checkpoints, installs those from peers, and
//! restores ledgers from them.

use crate::checkpoint::patch::{self, StoredChunk};
use crate::checkpoint::values::{self, CheckpointValues};
use crate::checkpoint::{self, CheckpointRestorer, RestorationError, SaveError};
use crate::limits::{PARALLEL_LOAD_BYTES_MIN, SCRUB_STEP_BYTES};
use crate::raft::config::LogId;
use crate::raft::load_progress::LoadProgress;
use crate::raft::messages::LogPositionMessage;
use crate::raft::snapshot::CheckpointMetaMessage;
use crate::runtime::background::{Completions, Worker};
use crate::runtime::fatal::Fatal;
use bytes::Bytes;
use ledger::model::Day;
use ledger::{Ledger, View};
use prost::Message;
use std::sync::Arc;
use store::StoreError;
use store::checkpoint::{Checkpoint, CheckpointReader, Checkpoints, Chunk, Hash};
use tokio::sync::oneshot;

/// A request to the checkpoint worker.
pub(crate) enum Request {
    /// Write a checkpoint of this ledger at this log position.
    Write(Arc<View>, LogPositionMessage, Reply<Written>),
    /// Drop this ledger, which takes long if it is the last holder of many values.
    Free(Arc<View>),
    /// List the people whose details this ledger cannot read from disk.
    FindLost(Arc<View>, Reply<Vec<values::ValueId>>),
    /// Start or resume installing the checkpoint with this manifest. The reply lists the missing
    /// chunks.
    Begin(Bytes, Reply<Vec<Hash>>),
    /// Store one chunk.
    Accept(Hash, Bytes, Reply<()>),
    /// Read the ledger's metadata from the checkpoint with this manifest. All its chunks must be
    /// present.
    Inspect(Bytes, Reply<ledger::Meta>),
    /// Free the old ledger, load the one of the checkpoint with this manifest, and make that
    /// checkpoint the newest. All its chunks must be present.
    Install(Bytes, Arc<View>, Reply<Box<Ledger>>),
    /// Verify some chunks of the newest checkpoint, from this position on. The reply is the next
    /// position, or `None` at the end.
    Scrub(usize, Reply<Option<usize>>),
}

/// The result of [`Request::Write`].
pub(crate) struct Written {
    /// The newest checkpoint. It is an earlier one if the ledger has lost values, and can be one at
    /// a later position.
    pub checkpoint: Arc<Checkpoint>,
    /// Its values, if it is the ledger's checkpoint and has them apart.
    pub values: Option<CheckpointValues>,
}

/// The channel for a request's result.
pub(crate) type Reply<T> = oneshot::Sender<Result<T, WorkerError>>;

/// The reason why a request failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum WorkerError {
    /// The disk is full. The request can be retried.
    #[error("the disk is full")]
    DiskFull,
    /// Any other error.
    #[error("{0}")]
    Other(String),
}

pub(crate) struct CheckpointWorker {
    checkpoints: Checkpoints,
    on_fatal: Arc<dyn Fn(Fatal) + Send + Sync>,
    /// Whether a failed sync has been reported to `on_fatal`.
    failure_reported: bool,
    /// The ledger's day at the last garbage collection.
    last_collection: Option<Day>,
    pub progress: Arc<LoadProgress>,
}

impl CheckpointWorker {
    pub fn new(checkpoints: Checkpoints, on_fatal: Arc<dyn Fn(Fatal) + Send + Sync>) -> Self {
        let last_collection = checkpoints.reader().latest().and_then(|latest| {
            let metadata = CheckpointMetaMessage::from_checkpoint(&latest).ok()?;
            Some(Day::from_moment(checkpoint::read_checkpoint_meta(&metadata.ledger).ok()?.moment))
        });
        let progress = Arc::default();
        Self { checkpoints, on_fatal, failure_reported: false, last_collection, progress }
    }

    /// Writes a checkpoint, unless one at the same or a later log position exists. A peer's later
    /// checkpoint may have been installed while this request waited for the journal or for disk
    /// space. Writing an older state after it would be unsafe: a restart uses the most recently
    /// written checkpoint, and the log may already have been purged up to the peer's.
    ///
    /// Damaged checkpoints are replaced, even at the same position, once their lost values have
    /// been repaired.
    fn write(
        &mut self,
        ledger: &Ledger,
        position: LogPositionMessage,
    ) -> Result<Written, WorkerError> {
        let reader = self.checkpoints.reader();
        let is_damaged = reader.damage().is_some();
        let latest = reader.latest();
        if let Some(latest) = &latest {
            let latest_log_id = CheckpointMetaMessage::from_checkpoint(latest)
                .map_err(WorkerError::Other)?
                .last_log_id();
            let log_id = position.last.map(LogId::from);
            if latest_log_id > log_id || (latest_log_id == log_id && !is_damaged) {
                return Ok(Written { checkpoint: latest.clone(), values: None });
            }
        }
        // Cross-check the incrementally maintained digest by recomputing it from scratch.
        let revision = ledger.revision().0;
        if ledger.recomputed_digest() != ledger.digest() {
            (self.on_fatal)(Fatal::Diverged { revision });
            return Err(WorkerError::Other(String::from(
                "the ledger's digest does not match its records",
            )));
        }
        let mut writer = if is_damaged {
            self.checkpoints.begin_replacement()?
        } else {
            self.checkpoints.begin_checkpoint()?
        };
        let ledger_meta = match (checkpoint::save(ledger, &mut writer), latest) {
            (Err(SaveError::LostValues), Some(checkpoint)) => {
                // The store records the damage that it finds, and the scrubber then repairs it.
                let damage = reader.damage().or_else(|| Some(reader.verify().err()?.describe()));
                tracing::warn!(damage, "checkpoint: postponed, because details cannot be read");
                return Ok(Written { checkpoint, values: None });
            }
            (saved, _) => saved.map_err(StoreError::from)?,
        };
        let metadata = CheckpointMetaMessage {
            position: Some(position),
            ledger: ledger_meta.into(),
            ..CheckpointMetaMessage::default()
        };
        let checkpoint = writer.finish(&metadata.encode_to_vec())?;

        // If the new checkpoint is damaged already, the ledger goes on reading the previous one.
        let values = CheckpointValues::open(&reader, checkpoint.clone()).ok().flatten();
        Ok(Written { checkpoint, values })
    }

    /// Deletes old checkpoints and the chunks that only they need. If there is no disk space to
    /// copy the chunks that must be kept, this is retried after the next checkpoint.
    ///
    /// Once a day it leaves no dead chunk, because those hold erased details.
    fn collect_garbage(&mut self, today: Day) {
        // The usual collection comes first, because it needs less free space.
        let mut result = self.checkpoints.collect_garbage();
        if result.is_ok() && self.last_collection.is_some_and(|day| day < today) {
            result = self.checkpoints.collect_all_garbage();
        }

        match result {
            Ok(_) => self.last_collection = Some(today),
            Err(error) => {
                tracing::warn!(%error, "checkpoint: failed to remove old checkpoints; will retry");
            }
        }
    }

    fn scrub(&self, first: usize) -> Result<Option<usize>, StoreError> {
        let reader = self.checkpoints.reader();
        let Some(latest) = reader.latest() else { return Ok(None) };
        if first == 0 {
            reader.verify_structure()?;
        }

        let mut bytes = 0;
        for (position, chunk) in latest.chunks.iter().enumerate().skip(first) {
            if bytes >= SCRUB_STEP_BYTES {
                return Ok(Some(position));
            }
            bytes += reader.verify_chunks(std::slice::from_ref(chunk))?;
        }
        Ok(None)
    }

    /// Starts or resumes an install, and returns the missing chunks.
    fn begin(&mut self, manifest: &[u8]) -> Result<Vec<Hash>, WorkerError> {
        let missing = self.checkpoints.begin_install(manifest).map_err(WorkerError::other)?;
        if let Some((meta, chunks)) = self.checkpoints.pending_install() {
            let metadata = CheckpointMetaMessage::decode(meta).map_err(WorkerError::other)?;
            let index = metadata.last_log_id().map_or(0, |last| last.index);
            self.progress.begin(index, chunks.len(), missing.len());
        }
        Ok(missing)
    }

    /// Stops the node if a sync of the checkpoint store has failed, including during the install of
    /// a peer's checkpoint. The store rejects all writes after such a failure, so no install could
    /// succeed until a restart, and the leader would retry forever.
    fn check_disk(&mut self) {
        if let Err(error) = self.checkpoints.check_usable()
            && !self.failure_reported
        {
            self.failure_reported = true;
            (self.on_fatal)(Fatal::DiskFailed { reason: error.to_string() });
        }
    }

    /// Resumes the install of the checkpoint with this manifest, because another leader may
    /// meanwhile have started sending a different one. Returns its metadata and its chunks, which
    /// must all have been received.
    fn resume(
        &mut self,
        manifest: &[u8],
    ) -> Result<(CheckpointMetaMessage, &[Chunk]), WorkerError> {
        let missing = self.checkpoints.begin_install(manifest).map_err(WorkerError::other)?;
        if !missing.is_empty() {
            return Err(WorkerError::Other(format!("{} chunks are missing", missing.len())));
        }

        let pending = self.checkpoints.pending_install();
        let (meta, chunks) =
            pending.ok_or_else(|| WorkerError::other("no install is in progress"))?;
        Ok((CheckpointMetaMessage::decode(meta).map_err(WorkerError::other)?, chunks))
    }

    fn inspect(&mut self, manifest: &[u8]) -> Result<ledger::Meta, WorkerError> {
        let (metadata, _) = self.resume(manifest)?;
        checkpoint::read_checkpoint_meta(&metadata.ledger).map_err(WorkerError::other)
    }

    /// The checkpoint becomes the newest only after it has loaded. After an earlier crash or
    /// failure, the node starts from its own checkpoint and log.
    fn install(&mut self, manifest: &[u8]) -> Result<Box<Ledger>, WorkerError> {
        let mut ledger = self.restore(manifest)?;
        let checkpoint = self.checkpoints.finish_install().map_err(WorkerError::other)?;
        CheckpointValues::attach(&mut ledger, &self.checkpoints.reader(), checkpoint)
            .inspect_err(|error| self.stop_if_corrupt(error))?;

        self.collect_garbage(Day::from_moment(ledger.moment()));
        Ok(ledger)
    }

    fn restore(&mut self, manifest: &[u8]) -> Result<Box<Ledger>, WorkerError> {
        let reader = self.checkpoints.reader();
        let progress = self.progress.clone();
        let (metadata, chunks) = self.resume(manifest)?;
        let restored = load_records(&reader, &metadata, chunks, &progress);

        if let Err(LoadError::Read(error)) = &restored {
            self.stop_if_corrupt(error);
        }
        restored.map(Box::new).map_err(WorkerError::other)
    }

    /// Stops the node if an install finds that chunks that were already on disk are corrupt: it has
    /// freed its ledger, from which it would replace them.
    fn stop_if_corrupt(&self, error: &StoreError) {
        if let Some(fatal) = Fatal::from_read_error(error) {
            (self.on_fatal)(fatal);
        }
    }
}

/// The reason why a ledger could not be restored from a checkpoint.
#[derive(Debug, thiserror::Error)]
pub(crate) enum LoadError {
    /// A chunk could not be read.
    #[error(transparent)]
    Read(#[from] StoreError),
    /// The chunks do not form a valid ledger.
    #[error(transparent)]
    Invalid(#[from] RestorationError),
}

/// Restores the ledger from a checkpoint. The values of details stay on disk, unread.
///
/// # Errors
/// Fails if a chunk cannot be read or the checkpoint is invalid.
pub(crate) fn restore(
    reader: &CheckpointReader,
    metadata: &CheckpointMetaMessage,
    checkpoint: &Arc<Checkpoint>,
) -> Result<Ledger, LoadError> {
    restore_with_progress(reader, metadata, checkpoint, &LoadProgress::default())
}

/// As [`restore`], and counts each chunk.
pub(crate) fn restore_with_progress(
    reader: &CheckpointReader,
    metadata: &CheckpointMetaMessage,
    checkpoint: &Arc<Checkpoint>,
    progress: &LoadProgress,
) -> Result<Ledger, LoadError> {
    let mut ledger = load_records(reader, metadata, &checkpoint.chunks, progress)?;
    CheckpointValues::attach(&mut ledger, reader, checkpoint.clone())?;
    Ok(ledger)
}

/// Loads a ledger that cannot read its details until their values are attached.
fn load_records(
    reader: &CheckpointReader,
    metadata: &CheckpointMetaMessage,
    chunks: &[Chunk],
    progress: &LoadProgress,
) -> Result<Ledger, LoadError> {
    let mut restoration = CheckpointRestorer::begin(&metadata.ledger)?;
    let (skipped, chunks): (Vec<_>, Vec<_>) =
        patch::pair(chunks).partition(|chunk| values::is_values_chunk(chunk.base));
    skipped.iter().for_each(|_| progress.advance());

    let read_stored = |chunk: &Chunk| {
        progress.advance();
        reader.chunk(&chunk.hash)
    };
    let read = |chunk: &StoredChunk<'_>| {
        let base = read_stored(chunk.base)?;
        match chunk.patch {
            Some(changes) => Ok(patch::apply(&base, &read_stored(changes)?)?),
            None => Ok::<_, LoadError>(base),
        }
    };

    let size: u64 = chunks.iter().map(|chunk| u64::from(chunk.base.length)).sum();
    if size >= PARALLEL_LOAD_BYTES_MIN {
        return restoration.load_in_parallel(&chunks, read);
    }

    for chunk in &chunks {
        restoration.add_chunk(&read(chunk)?)?;
    }
    Ok(restoration.finish()?)
}

impl WorkerError {
    fn other(error: impl std::fmt::Display) -> Self {
        Self::Other(error.to_string())
    }
}

impl From<StoreError> for WorkerError {
    fn from(error: StoreError) -> Self {
        match error {
            StoreError::DiskFull { .. } => Self::DiskFull,
            other => Self::other(other),
        }
    }
}

impl Worker for CheckpointWorker {
    type Request = Request;

    fn work(&mut self, requests: Vec<Request>, completions: &mut Completions) {
        for request in requests {
            match request {
                Request::Write(ledger, position, reply) => {
                    let result = self.write(&ledger, position);
                    if result.is_ok() {
                        self.collect_garbage(Day::from_moment(ledger.moment()));
                    }
                    completions.push(move || drop(reply.send(result)));
                }
                Request::Free(ledger) => drop(ledger),
                Request::FindLost(ledger, reply) => {
                    let lost = values::find_lost(&ledger);
                    completions.push(move || drop(reply.send(Ok(lost))));
                }
                Request::Begin(manifest, reply) => {
                    let result = self.begin(&manifest);
                    completions.push(move || drop(reply.send(result)));
                }
                Request::Accept(hash, bytes, reply) => {
                    let result =
                        self.checkpoints.accept_chunk(&hash, &bytes).map_err(WorkerError::other);
                    if result.is_ok() {
                        self.progress.advance();
                    }
                    completions.push(move || drop(reply.send(result)));
                }
                Request::Scrub(first, reply) => {
                    let result = self.scrub(first).map_err(WorkerError::other);
                    completions.push(move || drop(reply.send(result)));
                }
                Request::Inspect(manifest, reply) => {
                    let result = self.inspect(&manifest);
                    completions.push(move || drop(reply.send(result)));
                }
                Request::Install(manifest, old_ledger, reply) => {
                    drop(old_ledger);
                    let result = self.install(&manifest);
                    completions.push(move || drop(reply.send(result)));
                }
            }
        }
        self.check_disk();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::SyntheticCountry;
    use crate::raft::messages::LogIdMessage;
    use store::disk::{Disk, MemoryDisk};
    use store::limits::CHECKPOINTS_RETAINED;

    fn worker(disk: &MemoryDisk) -> CheckpointWorker {
        let shared: Arc<dyn Disk> = Arc::new(disk.clone());
        let checkpoints = Checkpoints::open(shared, "checkpoints").unwrap();
        CheckpointWorker::new(checkpoints, Arc::new(|_| panic!("unexpected fatal error")))
    }

    fn call<T>(
        worker: &mut CheckpointWorker,
        request: impl FnOnce(Reply<T>) -> Request,
    ) -> Result<T, WorkerError> {
        let (reply, response) = oneshot::channel();
        let mut completions = Completions::default();
        worker.work(vec![request(reply)], &mut completions);
        completions.run();
        response.blocking_recv().unwrap()
    }

    fn write(
        worker: &mut CheckpointWorker,
        country: &SyntheticCountry,
        index: u64,
    ) -> Arc<Checkpoint> {
        let last = Some(LogIdMessage { term: 1, node: 1, index });
        let position = LogPositionMessage { last, ..LogPositionMessage::default() };
        let ledger = Arc::new(country.ledger.clone());
        call(worker, |reply| Request::Write(ledger, position, reply)).unwrap().checkpoint
    }

    /// A checkpoint is deleted once newer ones replace it, whichever node wrote it.
    #[test]
    fn old_checkpoints_are_deleted() {
        let disk = MemoryDisk::new(1);
        let mut worker = worker(&disk);
        let mut country = SyntheticCountry::new(8);
        for index in 1..=12 {
            country.book(50);
            let newest = write(&mut worker, &country, index);
            let files = disk.list("checkpoints").unwrap();
            let manifests = files.iter().filter(|name| name.ends_with(".manifest")).count();
            assert!(manifests <= CHECKPOINTS_RETAINED, "{files:?}");
            // At most two checkpoints remain, and at least half of each pack file is still in use,
            // so the disk usage is less than four times the size of one checkpoint.
            let size: u64 = newest.chunks.iter().map(|chunk| u64::from(chunk.length)).sum();
            assert!(disk.used_bytes() < 4 * size, "{} for {size}", disk.used_bytes());
        }
    }

    /// A previous leader may start sending its checkpoint while the current leader's is being
    /// prepared. The journal matches the prepared checkpoint, so that is the one that must become
    /// the newest.
    #[test]
    fn second_checkpoint_offer_does_not_hijack_an_install() {
        let mut country = SyntheticCountry::new(8);
        let senders = [1, 2].map(|number| {
            country.book(50);
            let mut sender = worker(&MemoryDisk::new(number));
            (write(&mut sender, &country, number), sender)
        });
        let mut target = worker(&MemoryDisk::new(3));
        let manifests = senders.map(|(checkpoint, sender)| {
            let manifest = Bytes::copy_from_slice(&checkpoint.manifest);
            let missing = call(&mut target, |reply| Request::Begin(manifest.clone(), reply));
            for hash in missing.unwrap() {
                let bytes = sender.checkpoints.reader().chunk(&hash).unwrap().into();
                call(&mut target, |reply| Request::Accept(hash, bytes, reply)).unwrap();
            }
            manifest
        });
        let [other, prepared] = manifests;
        call(&mut target, |reply| Request::Inspect(prepared.clone(), reply)).unwrap();
        call(&mut target, |reply| Request::Begin(other, reply)).unwrap();
        call(&mut target, |reply| Request::Install(prepared.clone(), Arc::default(), reply))
            .unwrap();
        let newest = target.checkpoints.reader().latest().unwrap();
        assert_eq!(newest.manifest[..], prepared[..]);
    }
}
