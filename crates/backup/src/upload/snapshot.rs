//! Takes and uploads snapshots, and triggers the deletion of expired objects.

use super::chunks::{self, PlannedChunk};
use super::{Schedule, UploadState, Uploader, is_within, journal};
use crate::error::ArchiveError;
use crate::limits::{
    DESTINATION_CHECK_INTERVAL, REQUEST_TIMEOUT, SNAPSHOT_ENTRIES_MAX, SNAPSHOT_SECONDS_MAX,
};
use crate::objects::{
    ChainPosition, ChunkName, ChunkReference, Manifest, ObjectName, SnapshotName,
};
use crate::retention;
use ledger::model::Moment;
use prost::Message;
use replica::checkpoint::identity_keys::Fingerprints;
use replica::limits::CLOCK_STEP_MAX;
use replica::{CheckpointBackup, Role};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

/// A snapshot that is being uploaded. It outlives a failure of the destination, because under load
/// a newer checkpoint would share few of the chunks that were already uploaded.
pub(super) struct UnfinishedSnapshot {
    checkpoint: CheckpointBackup,
    identity_keys: Fingerprints,
    taken: Moment,
}

impl UnfinishedSnapshot {
    /// Returns whether finishing this snapshot would still give the newest restorable one.
    pub fn is_resumable(&self, state: &UploadState, now: Moment) -> bool {
        let index = self.checkpoint.log_index();
        is_within(Some(self.taken), now, Duration::from_secs(SNAPSHOT_SECONDS_MAX))
            && state.log.as_ref().is_some_and(|log| log.start <= index + 1)
            && state.snapshot.is_none_or(|newest| newest.log_index < index)
    }
}

impl Uploader {
    /// Uploads a snapshot if one is due at `now`, and then deletes what has expired.
    pub(crate) fn maintain_snapshots(&self, now: Moment) -> Result<(), ArchiveError> {
        let mut state = self.state();
        let is_checked = is_within(state.checked, now, DESTINATION_CHECK_INTERVAL);
        // Take no snapshot until log uploads have started. Otherwise there could be a gap between
        // the snapshot and the uploaded log.
        if state.log.is_none() || (is_checked && !self.is_snapshot_due(&state, now)) {
            return Ok(());
        }
        let term = state.term;
        self.update_in_term(term, |shared| shared.checked = None);
        let (newest, previous) = self.newest_snapshot()?.unzip();
        let previous = previous.unwrap_or_default();
        let newest = newest.filter(|name| name.timeline() == self.timeline());
        if let Some(known) = state.snapshot.filter(|known| newest < Some(*known)) {
            state.lost = Some(known.path());
            self.update_in_term(term, |shared| shared.record_loss(known.path()));
        }
        state.snapshot = newest;
        state.snapshot_keys = previous.identity_keys.clone();
        self.update_in_term(term, |shared| {
            shared.snapshot = newest;
            shared.snapshot_keys = previous.identity_keys.clone();
        });
        if self.is_snapshot_due(&state, now) {
            let snapshot = self.resume_or_take_snapshot(now)?;
            let keys = snapshot.identity_keys.clone();
            let uploaded = self.upload_snapshot(&snapshot, &previous, now);
            if !matches!(uploaded, Err(ArchiveError::DestinationFailed(_))) {
                self.update_in_term(term, |shared| shared.unfinished = None);
            }
            let name = uploaded?;
            let revision = name.revision;
            let bytes = name.bytes;
            tracing::debug!(revision, bytes, "backup: snapshot uploaded");
            state.needs_cleanup = true;
            self.update_in_term(term, |shared| {
                shared.snapshot = Some(name);
                shared.needs_cleanup = true;
                shared.snapshot_keys = keys;
                // Clear the recorded loss only if no other object disappeared during the upload,
                // since that object may belong to this snapshot.
                if shared.lost == state.lost {
                    shared.lost = None;
                }
            });
        }
        if state.needs_cleanup {
            let Schedule { snapshot_seconds, retention_seconds } = self.schedule;
            let snapshots = self.archive.snapshots()?;
            let cutoff = retention::cutoff(&snapshots, now, snapshot_seconds, retention_seconds);
            // Compute the journal's expiry from the time in the replicated log, as the nodes do,
            // and not from the wall clock.
            let journal_cutoff = self.replica.with_latest_view(|view| view.journal_cutoff());
            retention::delete_expired(&self.archive, now, cutoff, journal_cutoff)?;
        }
        // Reading the table is costly, so do it only in a new term and after a snapshot.
        if let Some(file) = &self.road_table
            && (state.checked.is_none() || state.needs_cleanup)
        {
            let unreadable = |error| ArchiveError::local(format!("{}: {error}", file.display()));
            self.archive.put_road_table(&std::fs::read(file).map_err(unreadable)?)?;
        }
        self.update_in_term(term, |shared| {
            (shared.checked, shared.needs_cleanup) = (Some(now), false)
        });
        Ok(())
    }

    fn is_snapshot_due(&self, state: &UploadState, now: Moment) -> bool {
        // A restore can verify only the identity keys that its snapshot records.
        let keys = self.replica.agreement().identity_keys();
        let has_new_key = keys.keys().any(|version| !state.snapshot_keys.contains_key(version));
        state.restorable_snapshot().is_none_or(|newest| {
            let age = now.seconds_since(newest.taken());
            // A snapshot that is dated in the future must not postpone the next one. That one sorts
            // after it only if the log has grown.
            let is_misdated = newest.taken().seconds_since(now) > CLOCK_STEP_MAX.as_secs()
                && self.replica.applied_index() > newest.log_index;
            has_new_key
                || is_misdated
                || age >= self.schedule.snapshot_seconds
                || self.replica.applied_index() >= newest.log_index + SNAPSHOT_ENTRIES_MAX
        })
    }

    fn resume_or_take_snapshot(
        &self,
        now: Moment,
    ) -> Result<Arc<UnfinishedSnapshot>, ArchiveError> {
        let state = self.state();
        if let Some(snapshot) = &state.unfinished
            && snapshot.is_resumable(&state, now)
        {
            return Ok(Arc::clone(snapshot));
        }
        let identity_keys = self.replica.agreement().identity_keys();
        let checkpoint = self.take_checkpoint()?;
        let snapshot = Arc::new(UnfinishedSnapshot { checkpoint, identity_keys, taken: now });
        self.update_in_term(state.term, |shared| shared.unfinished = Some(Arc::clone(&snapshot)));
        Ok(snapshot)
    }

    fn upload_snapshot(
        &self,
        snapshot: &UnfinishedSnapshot,
        previous: &Manifest,
        now: Moment,
    ) -> Result<SnapshotName, ArchiveError> {
        let started = Instant::now();
        let checkpoint = &snapshot.checkpoint;
        journal::upload(&self.archive, &self.replica.journal_reader(), checkpoint.journal_end())?;
        let manifest = Manifest {
            meta: checkpoint.meta().to_vec(),
            log_mark: checkpoint.log_mark(),
            journal_head: ChainPosition::from(checkpoint.journal_end()).head,
            chunks: self.upload_chunks(checkpoint, previous, now)?,
            identity_keys: snapshot.identity_keys.clone(),
            sequence: previous.sequence + 1,
        };
        // The next leader resumes after the newest snapshot, and would never fill a gap before it.
        self.upload_log_through(checkpoint.log_index())?;
        if started.elapsed().as_secs() > SNAPSHOT_SECONDS_MAX {
            return Err(ArchiveError::local("the snapshot took too long, and is taken again"));
        }
        let [incarnation, first_number] = self.timeline();
        let name = SnapshotName {
            incarnation,
            first_number,
            log_index: checkpoint.log_index(),
            taken_micros: snapshot.taken.max(checkpoint.moment()).micros(),
            revision: checkpoint.revision().0,
            bytes: checkpoint.chunks().iter().map(|chunk| u64::from(chunk.length)).sum(),
        };
        self.archive.put(&name, manifest.encode_to_vec())?;
        Ok(name)
    }

    /// Returns a checkpoint of everything that was applied before the call.
    fn take_checkpoint(&self) -> Result<CheckpointBackup, ArchiveError> {
        let wanted = self.replica.applied_index();
        loop {
            let status = self.replica.status();
            if status.log.checkpointed >= wanted || status.role == Role::Stopped {
                break;
            }
            // Ask again after a timeout: a request is ignored while another checkpoint is written.
            let request = |replica: replica::Replica| async move { replica.checkpoint_now().await };
            if let Ok(Err(error)) = self.call_replica(REQUEST_TIMEOUT, request) {
                return Err(ArchiveError::local(error));
            }
        }
        let export = |replica: replica::Replica| async move { replica.backup_checkpoint().await };
        let checkpoint =
            self.call_replica(4 * REQUEST_TIMEOUT, export)?.map_err(ArchiveError::Local)?;
        checkpoint.ok_or_else(|| ArchiveError::local("this node has no checkpoint yet"))
    }

    /// Uploads and verifies the chunks of a checkpoint, and returns where each is stored.
    fn upload_chunks(
        &self,
        checkpoint: &CheckpointBackup,
        previous: &Manifest,
        now: Moment,
    ) -> Result<Vec<ChunkReference>, ArchiveError> {
        // Reuse only recent chunks and those of the previous snapshot. Any other chunk could expire
        // while this snapshot is being uploaded.
        let recent = Moment::from_seconds(now.seconds().saturating_sub(SNAPSHOT_SECONDS_MAX));
        let until = now.plus_seconds(SNAPSHOT_SECONDS_MAX).micros();
        let recent: Vec<ChunkName> = self.archive.list_range(&[recent.micros()], &[until])?;
        let reusable: BTreeMap<_, _> = recent
            .into_iter()
            .chain(previous.chunks.iter().map(ChunkReference::object))
            .map(|name| ([name.id_high, name.id_low], name.created_micros))
            .collect();

        let mut references = Vec::new();
        let mut planned = Vec::new();
        for (index, chunk) in checkpoint.chunks().iter().enumerate() {
            let id @ [id_high, id_low] = self.archive.cipher().chunk_id(&chunk.hash);
            let existing = reusable.get(&id).copied();
            let name = chunk.name.clone();
            let created_micros = existing.unwrap_or(now.micros());
            let reference = ChunkReference { name, created_micros, id_high, id_low };
            planned.push(PlannedChunk {
                index,
                name: reference.object(),
                bytes: u64::from(chunk.length),
                is_reused: existing.is_some(),
            });
            references.push(reference);
        }
        chunks::upload(&self.archive, &planned, previous.sequence, |index| {
            let (_, bytes) = checkpoint.chunk(index).expect("the index is in range")?;
            Ok(bytes)
        })?;
        Ok(references)
    }
}
