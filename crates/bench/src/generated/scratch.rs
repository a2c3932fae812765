//! Keeps the details of a large country on disk while it is generated, as a node would.

use ledger::Ledger;
use std::io;
use std::sync::Arc;
use store::checkpoint::Checkpoints;
use store::disk::RealDisk;
use tempfile::TempDir;

/// The most people whose details stay in memory, about 6 GB. Each move writes all details again.
const IN_MEMORY_PEOPLE_MAX: u64 = 16_000_000;

/// A temporary store, which must outlive the ledger that reads from it.
#[derive(Default)]
pub(super) struct Scratch(Option<(Checkpoints, TempDir)>);

impl Scratch {
    /// Moves the ledger's details to disk if they are too many.
    pub fn limit_memory(&mut self, ledger: &mut Ledger) -> io::Result<()> {
        if ledger.unsaved_details_count() < IN_MEMORY_PEOPLE_MAX {
            return Ok(());
        }

        if self.0.is_none() {
            let directory = TempDir::new()?;
            let disk = RealDisk::open(directory.path()).map_err(io::Error::other)?;
            let store = Checkpoints::open(Arc::new(disk), "details").map_err(io::Error::other)?;
            self.0 = Some((store, directory));
        }
        self.flush(ledger)
    }

    /// Moves the remaining details to disk, if any are there already.
    pub fn flush(&mut self, ledger: &mut Ledger) -> io::Result<()> {
        let Some((store, _)) = &mut self.0 else { return Ok(()) };
        replica::checkpoint::move_details_to_disk(ledger, store).map_err(io::Error::other)?;
        store.collect_garbage().map(drop).map_err(io::Error::other)
    }
}
