//! Detects rolled-back disks. A node whose disk was restored from an older copy does not know what
//! it had acknowledged, and might vote for a leader that lacks it. Its peers remember this across
//! its restarts, for as long as they keep running.

use crate::raft::words::{store_bytes, store_number};
use bytes::Bytes;
use prost::Message;

/// A node's progress and start time.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct LifeWord {
    /// The node's store ID, 16 bytes.
    #[prost(bytes = "bytes", tag = "1")]
    pub store: Bytes,
    /// The node's clock at startup, in microseconds since 1970.
    #[prost(uint64, tag = "2")]
    pub started: u64,
    /// The node's last applied entry, which is durable there.
    #[prost(uint64, tag = "3")]
    pub applied: u64,
    /// The node's current term.
    #[prost(uint64, tag = "4")]
    pub term: u64,
    /// Whether the node already takes part in consensus, in which case it may have acknowledged new
    /// entries.
    #[prost(bool, tag = "5")]
    pub introduced: bool,
}

/// A node's process run, as its peers remember it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Life {
    /// The node's store ID.
    pub store: u128,
    /// The node's clock at startup.
    pub started: u64,
    /// The last entry that the node is known to hold.
    pub held: u64,
    /// The last entry that it is known to have held in earlier runs with the same store.
    pub before: u64,
    /// The start time of the previous run, whose late messages are ignored.
    pub earlier: u64,
}

impl Life {
    /// Returns the message that describes this run.
    pub fn word(&self, applied: u64, term: u64, introduced: bool) -> LifeWord {
        let (store, started) = (store_bytes(self.store), self.started);
        LifeWord { store, started, applied, term, introduced }
    }

    /// Returns the state after receiving a node's message. `acknowledged` is the last entry that
    /// the node acknowledged to this one, if this one is still its leader.
    pub fn next(self, word: &LifeWord, acknowledged: u64) -> Self {
        let LifeWord { started, applied, .. } = *word;
        let store = store_number(&word.store);
        if store != self.store {
            Self { store, started, held: applied, before: 0, earlier: 0 }
        } else if started == self.started {
            Self { held: self.held.max(applied), ..self }
        } else if started == self.earlier {
            self
        } else {
            let before = self.before.max(self.held).max(acknowledged);
            Self { store, started, held: applied, before, earlier: self.started }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn held_entries_are_remembered_while_store_is_the_same() {
        let life = |store, started, held, before| {
            let earlier = if before > 5 { 1 } else { 0 };
            Life { store, started, held, before, earlier }
        };
        let rows = [
            // The same run continues.
            (life(7, 1, 20, 5), (7, 1, 30), 99, life(7, 1, 30, 5)),
            // It restarts with fewer entries than it had applied or acknowledged.
            (life(7, 1, 20, 5), (7, 2, 10), 0, life(7, 2, 10, 20)),
            (life(7, 1, 20, 5), (7, 2, 10), 25, life(7, 2, 10, 25)),
            // Its store was replaced.
            (life(7, 1, 20, 5), (8, 2, 0), 25, life(8, 2, 0, 0)),
            (Life::default(), (7, 1, 30), 0, life(7, 1, 30, 0)),
            // A message from the previous run arrives late.
            (life(7, 2, 10, 20), (7, 1, 19), 0, life(7, 2, 10, 20)),
        ];
        for (former, (store, started, applied), acknowledged, expected) in rows {
            let word = life(store, started, 0, 0).word(applied, 0, false);
            assert_eq!(former.next(&word, acknowledged), expected);
        }
    }
}
