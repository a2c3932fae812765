//! Garbage collection of chunks that no checkpoint needs.

use super::Checkpoints;
use super::manifest::{Hash, manifest_name};
use super::pack::{pack_file, unfinished_pack_file};
use crate::disk::join;
use crate::error::StoreError;
use crate::limits::CHECKPOINTS_RETAINED;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

impl Checkpoints {
    /// Removes all but the newest two checkpoints, deletes pack files without live chunks, and
    /// rewrites pack files in which less than half of the bytes are live. A chunk is live if it
    /// belongs to a remaining checkpoint, a checkpoint that a reader holds, or an install in
    /// progress. Returns the number of bytes freed.
    pub fn collect_garbage(&mut self) -> Result<u64, StoreError> {
        self.collect(|live, total| live * 2 < total)
    }

    /// As [`Self::collect_garbage`], but leaves no byte of a dead chunk on disk.
    pub fn collect_all_garbage(&mut self) -> Result<u64, StoreError> {
        self.collect(|live, total| live < total)
    }

    /// `is_sparse` decides from a pack's live and total bytes whether to rewrite it.
    fn collect(&mut self, is_sparse: fn(u64, u64) -> bool) -> Result<u64, StoreError> {
        self.check_usable()?;
        let before = self.packed_bytes();
        self.prune_manifests(CHECKPOINTS_RETAINED)?;
        let live = self.live_bytes();
        let packs = self.shared.read().pack_sizes.clone();
        let live_of = |pack: &u64| live.get(pack).copied().unwrap_or(0);
        let sparse: BTreeSet<u64> = packs
            .iter()
            .filter(|(pack, total)| is_sparse(live_of(pack), **total))
            .map(|(p, _)| *p)
            .collect();
        self.move_chunks(self.live_chunks_in(&sparse))?;
        // Delete a pack only if no live chunk is in it. Counting live bytes is not enough: a pack
        // with only empty chunks has no live bytes, but may still be needed.
        let referenced = self.referenced_packs();
        let dead: Vec<u64> = self
            .shared
            .read()
            .pack_sizes
            .keys()
            .copied()
            .filter(|p| !referenced.contains(p))
            .collect();
        self.remove_packs(&dead)?;
        Ok(before.saturating_sub(self.packed_bytes()))
    }

    /// Removes every checkpoint but the newest, and the packs that preceded it. A reader or an
    /// install that still needs their chunks keeps the intact ones.
    pub(super) fn remove_damaged(&mut self, packs: &BTreeSet<u64>) -> Result<(), StoreError> {
        self.prune_manifests(1)?;
        let mut intact = self.live_chunks_in(packs);
        intact.retain(|hash| self.shared.chunk(hash).is_ok());
        self.move_chunks(intact)?;

        self.remove_packs(&Vec::from_iter(packs.iter().copied()))?;
        self.shared.write().damage = None;
        Ok(())
    }

    /// Removes a file, unless it is missing, which is one kind of damage.
    fn remove_file(&self, file: &str) -> Result<(), StoreError> {
        match self.disk.remove(file) {
            Err(StoreError::FileNotFound { .. }) => Ok(()),
            removed => removed,
        }
    }

    pub(super) fn packed_bytes(&self) -> u64 {
        self.shared.read().pack_sizes.values().sum()
    }

    /// Durably removes all but the newest `retained` manifests.
    fn prune_manifests(&mut self, retained: usize) -> Result<(), StoreError> {
        let checkpoints = self.shared.read().checkpoints.clone();
        let surplus = checkpoints.len().saturating_sub(retained);
        for checkpoint in &checkpoints[..surplus] {
            let name = manifest_name(checkpoint.number);
            // Hold the lock, so that a verification never misses the file of a listed checkpoint.
            let mut state = self.shared.write();
            self.remove_file(&join(&self.directory, &name))?;
            state.checkpoints.remove(0);
            drop(state);
            self.retired.push(Arc::downgrade(checkpoint));
        }
        drop(checkpoints);
        self.retired.retain(|retired| retired.strong_count() > 0);
        // A pack may be deleted only after the manifests that refer to it are durably removed.
        let synced = self.disk.sync_directory(&self.directory);
        self.record_sync_failure(synced)
    }

    /// Returns the hashes of the chunks that must be retained.
    fn live_chunks(&self) -> BTreeSet<Hash> {
        let retired = self.retired.iter().filter_map(|retired| retired.upgrade());
        let retained = self.shared.read().checkpoints.clone();
        let held = retained.into_iter().chain(retired);
        let mut live: BTreeSet<Hash> = BTreeSet::new();
        for checkpoint in held {
            live.extend(checkpoint.chunks.iter().map(|chunk| chunk.hash));
        }
        let wanted = self.install.iter().flat_map(|install| &install.manifest.chunks);
        live.extend(wanted.map(|chunk| chunk.hash));
        live
    }

    /// Returns, for each pack file, the total size in bytes of the chunks in it that must be
    /// retained.
    fn live_bytes(&self) -> BTreeMap<u64, u64> {
        let live = self.live_chunks();
        let mut bytes: BTreeMap<u64, u64> = BTreeMap::new();
        for (hash, location) in &self.shared.read().locations {
            if live.contains(hash) {
                *bytes.entry(location.pack).or_default() += u64::from(location.frame.length);
            }
        }
        bytes
    }

    fn referenced_packs(&self) -> BTreeSet<u64> {
        let live = self.live_chunks();
        let state = self.shared.read();
        let locations = state.locations.iter().filter(|(hash, _)| live.contains(*hash));
        locations.map(|(_, location)| location.pack).collect()
    }

    /// Returns the chunks in these pack files that must be retained.
    fn live_chunks_in(&self, packs: &BTreeSet<u64>) -> Vec<Hash> {
        let live = self.live_chunks();
        let state = self.shared.read();
        let inside = state.locations.iter().filter(|(_, location)| packs.contains(&location.pack));
        inside.map(|(hash, _)| *hash).filter(|hash| live.contains(hash)).collect()
    }

    /// Durably copies chunks into a new pack file.
    fn move_chunks(&mut self, moving: Vec<Hash>) -> Result<(), StoreError> {
        if moving.is_empty() {
            return Ok(());
        }
        let mut pack = self.new_pack()?;
        let copy = |hash| pack.add(hash, &self.shared.chunk(&hash)?);
        let moved = moving.into_iter().try_for_each(copy).and_then(|()| self.seal(&mut pack));

        // The copy may have filled the disk.
        if moved.is_err() && self.failed_sync_file.is_none() {
            self.remove_file(&unfinished_pack_file(&self.directory, pack.number()))?;
        }
        moved
    }

    fn remove_packs(&mut self, packs: &[u64]) -> Result<(), StoreError> {
        for pack in packs {
            let mut state = self.shared.write();
            state.pack_sizes.remove(pack);
            state.locations.retain(|_, location| location.pack != *pack);
            drop(state);
            self.remove_file(&pack_file(&self.directory, *pack))?;
        }
        let synced = self.disk.sync_directory(&self.directory);
        self.record_sync_failure(synced)
    }
}
