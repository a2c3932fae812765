//! Holds the newest entries in memory until the log writer has synced them.
//!
//! A leader replicates them meanwhile, because an entry is committed once any majority has synced
//! it (Ongaro, "Consensus: Bridging Theory and Practice", 10.2.1). A leader that loses power before
//! its own sync must not lead again in the same term, or it would write other entries at the same
//! indices. Guard G1 prevents that.

use crate::raft::config::{Entry, entry_bytes};
use std::collections::VecDeque;
use tokio::sync::watch;

/// The end of the log that is not yet durable, in order. All earlier entries are in the store.
#[derive(Clone, Default)]
pub(crate) struct UnsyncedEntries(watch::Sender<VecDeque<Entry>>);

impl UnsyncedEntries {
    pub fn push(&self, entries: Vec<Entry>) {
        self.0.send_if_modified(|unsynced| {
            unsynced.extend(entries);
            // No reader waits for more entries.
            false
        });
    }

    /// Removes the oldest entries, once the log writer has finished with them.
    pub fn remove_first(&self, count: usize) {
        self.0.send_modify(|unsynced| drop(unsynced.drain(..count)));
    }

    /// Returns entries from `start` to before `end`, up to about `bytes_max` bytes. Returns `None`
    /// if `start` is not among them.
    pub fn read(&self, start: u64, end: u64, bytes_max: u64) -> Option<Vec<Entry>> {
        let unsynced = self.0.borrow();
        let first = unsynced.iter().position(|entry| entry.log_id.index == start)?;

        let mut entries = Vec::new();
        let mut bytes = 0;
        for entry in unsynced.range(first..) {
            if entry.log_id.index >= end || bytes >= bytes_max {
                break;
            }
            bytes += entry_bytes(entry);
            entries.push(entry.clone());
        }
        Some(entries)
    }

    /// Waits until the log writer has finished with the entries that are unsynced now.
    pub async fn wait_for_current(&self) {
        let last = self.0.borrow().back().map(|last| last.log_id.index);
        if let Some(last) = last {
            self.wait_until_synced(last + 1).await;
        }
    }

    /// Waits until the log writer has finished with every entry before `end`.
    pub async fn wait_until_synced(&self, end: u64) {
        let is_synced = |unsynced: &VecDeque<Entry>| {
            unsynced.front().is_none_or(|first| first.log_id.index >= end)
        };
        self.0.subscribe().wait_for(is_synced).await.expect("`self` keeps the channel open");
    }
}
