//! The content of one simulated file: the visible bytes, the durable bytes, and the pending
//! changes.

use crate::random::Random;

/// A file's current bytes, its bytes as of the last sync, and the changes since.
#[derive(Debug, Clone, Default)]
pub(super) struct Inode {
    /// The bytes that reads return.
    pub(super) current: Vec<u8>,
    durable: Vec<u8>,
    changes: Vec<Change>,
    /// How many of the oldest pending changes the sync in progress will make durable.
    in_flight: usize,
}

#[derive(Debug, Clone)]
enum Change {
    Write { offset: usize, bytes: Vec<u8>, lost: bool },
    Truncate { size: usize, lost: bool },
}

impl Inode {
    pub(super) fn write_at(&mut self, offset: usize, bytes: &[u8]) {
        write_padded(&mut self.current, offset, bytes);
        self.changes.push(Change::Write { offset, bytes: bytes.to_vec(), lost: false });
    }

    pub(super) fn truncate(&mut self, size: usize) {
        self.current.resize(size, 0);
        self.changes.push(Change::Truncate { size, lost: false });
    }

    /// Starts syncing all pending changes. They become durable in [`Inode::complete_sync`].
    pub(super) fn begin_sync(&mut self) {
        self.in_flight = self.changes.len();
    }

    /// Returns whether a sync is in flight.
    pub(super) fn is_syncing(&self) -> bool {
        self.in_flight > 0
    }

    /// Makes the in-flight changes durable, except those lost to a failed sync.
    pub(super) fn complete_sync(&mut self) {
        for change in self.changes.drain(..std::mem::take(&mut self.in_flight)) {
            match change {
                Change::Write { offset, bytes, lost: false } => {
                    write_padded(&mut self.durable, offset, &bytes);
                }
                Change::Truncate { size, lost: false } => self.durable.resize(size, 0),
                Change::Write { .. } | Change::Truncate { .. } => {}
            }
        }
    }

    /// Simulates a failed sync. The OS marks the pages clean, so no later sync writes them,
    /// although reads still return them.
    pub(super) fn fail_sync(&mut self) {
        for change in &mut self.changes {
            match change {
                Change::Write { lost, .. } | Change::Truncate { lost, .. } => *lost = true,
            }
        }
    }

    /// Simulates a power cut. All synced data survives. Of each unsynced change, a random subset of
    /// blocks survives, and the others are missing, zeroed or garbled.
    pub(super) fn power_cut(&mut self, rng: &mut Random) {
        self.in_flight = 0;
        // Half of the time, the file keeps its new length even if the data is lost, because a real
        // disk can store the length first.
        let keeps_length = rng.percent_chance(50) && !self.changes.is_empty();
        let block_size = if rng.percent_chance(50) { 512 } else { 4096 };
        let survival_percent = [0, 20, 50, 80, 100][rng.below(5) as usize];
        let garbled_percent = if rng.percent_chance(25) { 20 } else { 0 };
        for change in std::mem::take(&mut self.changes) {
            match change {
                Change::Truncate { size, .. } => {
                    if rng.percent_chance(survival_percent) {
                        self.durable.resize(size, 0);
                    }
                }
                Change::Write { offset, bytes, .. } => {
                    // Blocks are aligned to the disk, not to the start of the write.
                    let mut start = 0;
                    while start < bytes.len() {
                        let end =
                            (block_size - (offset + start) % block_size + start).min(bytes.len());
                        if rng.percent_chance(survival_percent) {
                            write_padded(&mut self.durable, offset + start, &bytes[start..end]);
                        } else if rng.percent_chance(garbled_percent) {
                            let noise: Vec<u8> = (start..end).map(|_| rng.next() as u8).collect();
                            write_padded(&mut self.durable, offset + start, &noise);
                        }
                        start = end;
                    }
                }
            }
        }
        if keeps_length && self.durable.len() < self.current.len() {
            self.durable.resize(self.current.len(), 0);
        }
        self.current = self.durable.clone();
    }

    /// Flips the bits of `mask` at `offset`, in both the visible and the durable bytes.
    pub(super) fn corrupt(&mut self, offset: usize, mask: u8) {
        for content in [&mut self.current, &mut self.durable] {
            if let Some(byte) = content.get_mut(offset) {
                *byte ^= mask;
            }
        }
    }
}

/// Writes `bytes` into `content` at `offset`, filling any gap with zeros.
fn write_padded(content: &mut Vec<u8>, offset: usize, bytes: &[u8]) {
    let end = offset + bytes.len();
    if content.len() < end {
        content.resize(end, 0);
    }
    content[offset..end].copy_from_slice(bytes);
}
