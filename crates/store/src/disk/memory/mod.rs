//! An in-memory disk that simulates power cuts, a full disk, failed syncs and bit rot,
//! deterministically from a seed.

mod file;
mod inode;
mod names;

use super::{Disk, DiskFile};
use crate::error::StoreError;
use crate::random::Random;
use file::MemoryFile;
use inode::Inode;
use names::{DirectoryEntries, parent};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// An operation about to be performed, passed to the hook of [`MemoryDisk::set_hook`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Operation {
    /// A write of this many bytes, appending or overwriting.
    Append(u64),
    /// A file is synced.
    Sync,
    /// A directory is synced.
    SyncDirectory,
}

/// A callback that runs before an operation, with the file's name. Simulators use it to account for
/// I/O time.
pub type OperationHook = Arc<dyn Fn(Operation, &str) + Send + Sync>;

/// A deterministic in-memory disk. Clones share the same disk, like processes on one machine.
#[derive(Clone)]
pub struct MemoryDisk {
    shared: Arc<Mutex<DiskState>>,
}

#[derive(Clone)]
struct DiskState {
    inodes: BTreeMap<u64, Inode>,
    next_inode: u64,
    names: DirectoryEntries,
    directories: BTreeSet<String>,
    /// The number of restarts. Handles opened before the latest restart are invalid.
    generation: u64,
    rng: Random,
    faults: Faults,
    fault_counters: FaultCounters,
}

/// Counts of the operations that failed because of injected faults.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FaultCounters {
    /// Syncs that failed.
    pub failed_syncs: u64,
    /// Writes that failed because the disk was full.
    pub disk_full_errors: u64,
    /// Modifications that failed because the disk was read-only.
    pub read_only_errors: u64,
}

#[derive(Clone, Default)]
struct Faults {
    capacity_bytes: Option<u64>,
    read_only: bool,
    fake_syncs: bool,
    /// Whether a sync stays in flight after it returns, until [`MemoryDisk::complete_syncs`].
    defer_syncs: bool,
    /// The number of syncs that succeed before one fails.
    sync_fails_after: Option<u64>,
    hook: Option<OperationHook>,
}

impl MemoryDisk {
    /// Creates an empty disk whose random choices derive from `seed`.
    pub fn new(seed: u64) -> Self {
        let state = DiskState {
            inodes: BTreeMap::new(),
            next_inode: 1,
            names: DirectoryEntries::default(),
            directories: BTreeSet::from([String::new()]),
            generation: 0,
            rng: Random::new(seed),
            faults: Faults::default(),
            fault_counters: FaultCounters::default(),
        };
        Self { shared: Arc::new(Mutex::new(state)) }
    }

    /// Returns an independent copy with the same content and faults, whose random choices derive
    /// from `seed`.
    pub fn fork(&self, seed: u64) -> Self {
        let mut state = self.state().clone();
        state.rng = Random::new(seed);
        Self { shared: Arc::new(Mutex::new(state)) }
    }

    /// Simulates a power cut. Synced data survives, along with a random subset of the rest. All
    /// open handles become invalid.
    pub fn power_cut(&self) {
        let mut state = self.state();
        let DiskState { inodes, names, rng, generation, .. } = &mut *state;
        names.power_cut(rng);
        for inode in inodes.values_mut() {
            inode.power_cut(rng);
        }
        *generation += 1;
        state.drop_unreachable_inodes();
    }

    /// Simulates a process restart without a reboot. No written data is lost, but all open handles
    /// become invalid.
    pub fn process_restart(&self) {
        self.state().generation += 1;
    }

    /// Limits the total size of all files. A write past the limit writes what fits and then fails.
    pub fn set_capacity(&self, bytes: Option<u64>) {
        self.state().faults.capacity_bytes = bytes;
    }

    /// Sets whether the disk is read-only. While it is, every modification fails.
    pub fn set_read_only(&self, read_only: bool) {
        self.state().faults.read_only = read_only;
    }

    /// Makes one sync fail after `successes` more have succeeded. The data of that sync never
    /// becomes durable, even if a later sync succeeds.
    pub fn fail_sync_after(&self, successes: u64) {
        self.state().faults.sync_fails_after = Some(successes);
    }

    /// Makes syncs report success without doing anything. Power-cut tests use this to confirm that
    /// they do detect lost data.
    pub fn set_fake_syncs(&self, fake: bool) {
        self.state().faults.fake_syncs = fake;
    }

    /// While `defer` is set, the last sync stays unfinished after its call returns, until
    /// [`MemoryDisk::complete_syncs`] is called, so that a power cut can still interrupt it.
    /// Simulators need this because code runs in zero simulated time: they let the sync's duration
    /// pass after the call has returned, and only then report the result.
    pub fn set_defer_syncs(&self, defer: bool) {
        self.state().faults.defer_syncs = defer;
    }

    /// Completes all in-flight syncs.
    pub fn complete_syncs(&self) {
        self.state().complete_syncs();
    }

    /// Returns whether a sync is in flight.
    pub fn is_syncing(&self) -> bool {
        self.state().inodes.values().any(Inode::is_syncing)
    }

    /// Sets a `hook` that is called before each write and sync, so that a simulator can account for
    /// the time that these operations take.
    pub fn set_hook(&self, hook: Option<OperationHook>) {
        self.state().faults.hook = hook;
    }

    /// Simulates bit rot: flips the bits of `mask` in the byte at `offset` of `file`.
    pub fn corrupt(&self, file: &str, offset: u64, mask: u8) -> Result<(), StoreError> {
        let offset = usize::try_from(offset).unwrap_or(usize::MAX);
        self.state().inode(file)?.corrupt(offset, mask);
        Ok(())
    }

    /// Returns how many operations have failed so far, which shows whether an injected fault was
    /// hit.
    pub fn fault_counters(&self) -> FaultCounters {
        self.state().fault_counters
    }

    /// Returns the total size of all files, in bytes.
    pub fn used_bytes(&self) -> u64 {
        self.state().used_bytes()
    }

    fn state(&self) -> MutexGuard<'_, DiskState> {
        self.shared.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn call_hook(&self, operation: Operation, file: &str) {
        // The hook runs outside the lock, so that it can access the disk.
        let hook = self.state().faults.hook.clone();
        if let Some(hook) = hook {
            hook(operation, file);
        }
    }
}

impl DiskState {
    fn inode(&mut self, file: &str) -> Result<&mut Inode, StoreError> {
        let missing = || StoreError::FileNotFound { file: file.to_owned() };
        let number = self.names.find(file).ok_or_else(missing)?;
        self.inodes.get_mut(&number).ok_or_else(missing)
    }

    fn used_bytes(&self) -> u64 {
        self.inodes.values().map(|inode| inode.current.len() as u64).sum()
    }

    fn check_writable(&mut self, file: &str) -> Result<(), StoreError> {
        if self.faults.read_only {
            self.fault_counters.read_only_errors += 1;
            return Err(StoreError::ReadOnly { file: file.to_owned() });
        }
        Ok(())
    }

    fn next_sync_fails(&mut self) -> bool {
        let Some(left) = self.faults.sync_fails_after else {
            return false;
        };
        self.faults.sync_fails_after = left.checked_sub(1);
        self.fault_counters.failed_syncs += u64::from(left == 0);
        left == 0
    }

    /// Completes in-flight syncs. The next sync, rename or removal calls this, because code that
    /// continues after a sync relies on that sync having finished.
    fn complete_syncs(&mut self) {
        self.inodes.values_mut().for_each(Inode::complete_sync);
    }

    fn drop_unreachable_inodes(&mut self) {
        let names = &self.names;
        self.inodes.retain(|number, _| names.refers_to(*number));
    }
}

impl Disk for MemoryDisk {
    fn create_directory(&self, directory: &str) -> Result<(), StoreError> {
        let mut state = self.state();
        if state.directories.contains(directory) {
            return Ok(());
        }
        state.check_writable(directory)?;
        let mut path = directory;
        while !path.is_empty() {
            state.directories.insert(path.to_owned());
            path = parent(path);
        }
        Ok(())
    }

    fn list(&self, directory: &str) -> Result<Vec<String>, StoreError> {
        let state = self.state();
        if !state.directories.contains(directory) {
            return Err(StoreError::FileNotFound { file: directory.to_owned() });
        }
        Ok(state.names.list(directory))
    }

    fn create(&self, file: &str) -> Result<Box<dyn DiskFile>, StoreError> {
        let mut state = self.state();
        state.check_writable(file)?;
        if !state.directories.contains(parent(file)) {
            return Err(StoreError::FileNotFound { file: parent(file).to_owned() });
        }
        let inode = state.next_inode;
        state.next_inode += 1;
        state.inodes.insert(inode, Inode::default());
        state.names.link(file, inode);
        let generation = state.generation;
        drop(state);
        Ok(Box::new(MemoryFile { disk: self.clone(), file: file.to_owned(), inode, generation }))
    }

    fn open(&self, file: &str) -> Result<Box<dyn DiskFile>, StoreError> {
        let mut state = self.state();
        state.inode(file)?;
        let inode = state.names.find(file).expect("the file was just looked up");
        let generation = state.generation;
        drop(state);
        Ok(Box::new(MemoryFile { disk: self.clone(), file: file.to_owned(), inode, generation }))
    }

    fn read_at(&self, file: &str, offset: u64, buffer: &mut [u8]) -> Result<usize, StoreError> {
        let mut state = self.state();
        let content = &state.inode(file)?.current;
        let start = usize::try_from(offset).unwrap_or(usize::MAX).min(content.len());
        let count = buffer.len().min(content.len() - start);
        buffer[..count].copy_from_slice(&content[start..start + count]);
        Ok(count)
    }

    fn size(&self, file: &str) -> Result<u64, StoreError> {
        Ok(self.state().inode(file)?.current.len() as u64)
    }

    fn rename(&self, from: &str, to: &str) -> Result<(), StoreError> {
        let mut state = self.state();
        state.check_writable(from)?;
        state.complete_syncs();
        let missing = || StoreError::FileNotFound { file: from.to_owned() };
        let inode = state.names.find(from).ok_or_else(missing)?;
        state.names.rename(from, to, inode);
        Ok(())
    }

    fn remove(&self, file: &str) -> Result<(), StoreError> {
        let mut state = self.state();
        state.check_writable(file)?;
        state.complete_syncs();
        state.inode(file)?;
        state.names.unlink(file);
        Ok(())
    }

    fn sync_directory(&self, directory: &str) -> Result<(), StoreError> {
        self.call_hook(Operation::SyncDirectory, directory);
        let mut state = self.state();
        if state.next_sync_fails() {
            return Err(StoreError::SyncFailed { file: directory.to_owned() });
        }
        state.complete_syncs();
        if !state.faults.fake_syncs {
            state.names.sync(directory);
            state.drop_unreachable_inodes();
        }
        Ok(())
    }

    fn free_bytes(&self) -> Result<u64, StoreError> {
        let state = self.state();
        let capacity = state.faults.capacity_bytes.unwrap_or(u64::MAX);
        Ok(capacity.saturating_sub(state.used_bytes()))
    }
}
