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
    /// The number of changes, oldest first, that belong to an in-flight sync.
    under_way: usize,
}

#[derive(Debug, Clone)]
enum Change {
    Write { offset: usize, bytes: Vec<u8>, doomed: bool },
    Truncate { size: usize, doomed: bool },
}

impl Inode {
    pub(super) fn write_at(&mut self, offset: usize, bytes: &[u8]) {
        overlay(&mut self.current, offset, bytes);
        self.changes.push(Change::Write { offset, bytes: bytes.to_vec(), doomed: false });
    }

    pub(super) fn truncate(&mut self, size: usize) {
        self.current.resize(size, 0);
        self.changes.push(Change::Truncate { size, doomed: false });
    }

    /// Starts syncing all pending changes. They become durable in [`Inode::settle`].
    pub(super) fn begin_sync(&mut self) {
        self.under_way = self.changes.len();
    }

    /// Returns whether a sync is in flight.
    pub(super) fn is_syncing(&self) -> bool {
        self.under_way > 0
    }

    /// Makes the in-flight changes durable, except those lost to a failed sync.
    pub(super) fn settle(&mut self) {
        for change in self.changes.drain(..std::mem::take(&mut self.under_way)) {
            match change {
                Change::Write { offset, bytes, doomed: false } => {
                    overlay(&mut self.durable, offset, &bytes);
                }
                Change::Truncate { size, doomed: false } => self.durable.resize(size, 0),
                Change::Write { .. } | Change::Truncate { .. } => {}
            }
        }
    }

    /// Simulates a failed sync. The OS marks the pages clean, so no later sync writes them,
    /// although reads still return them.
    pub(super) fn doom(&mut self) {
        for change in &mut self.changes {
            match change {
                Change::Write { doomed, .. } | Change::Truncate { doomed, .. } => *doomed = true,
            }
        }
    }

    /// Simulates a power cut. All synced data survives. Of each later change, a random subset of
    /// blocks survives, and the others are missing, zeroed or garbled.
    pub(super) fn power_cut(&mut self, random: &mut Random) {
        self.under_way = 0;
        // The new length may have become durable before the data.
        let keeps_length = random.chance(50) && !self.changes.is_empty();
        let piece = if random.chance(50) { 512 } else { 4096 };
        let kept_percent = [0, 20, 50, 80, 100][random.below(5) as usize];
        let garbled_percent = if random.chance(25) { 20 } else { 0 };
        for change in std::mem::take(&mut self.changes) {
            match change {
                Change::Truncate { size, .. } => {
                    if random.chance(kept_percent) {
                        self.durable.resize(size, 0);
                    }
                }
                Change::Write { offset, bytes, .. } => {
                    // Blocks are aligned to the disk, not to the start of the write.
                    let mut start = 0;
                    while start < bytes.len() {
                        let end = (piece - (offset + start) % piece + start).min(bytes.len());
                        if random.chance(kept_percent) {
                            overlay(&mut self.durable, offset + start, &bytes[start..end]);
                        } else if random.chance(garbled_percent) {
                            let noise: Vec<u8> =
                                (start..end).map(|_| random.next() as u8).collect();
                            overlay(&mut self.durable, offset + start, &noise);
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
fn overlay(content: &mut Vec<u8>, offset: usize, bytes: &[u8]) {
    let end = offset + bytes.len();
    if content.len() < end {
        content.resize(end, 0);
    }
    content[offset..end].copy_from_slice(bytes);
}
