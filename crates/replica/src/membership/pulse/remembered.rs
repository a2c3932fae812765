//! What nodes remember of each other beyond a restart. A node whose disk was put back to an older
//! copy does not know what it had acknowledged, and might vote for a leader that lacks it; the
//! others know. They remember it as long as they run.

use crate::raft::words::{store_bytes, store_number};
use bytes::Bytes;
use prost::Message;

/// How far a node is, and since when it runs.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct LifeWord {
    /// Its data, 16 bytes.
    #[prost(bytes = "bytes", tag = "1")]
    pub store: Bytes,
    /// What its clock said when it started, in microseconds since 1970.
    #[prost(uint64, tag = "2")]
    pub started: u64,
    /// The last entry it has applied, which is durable there.
    #[prost(uint64, tag = "3")]
    pub applied: u64,
    /// The term it is in.
    #[prost(uint64, tag = "4")]
    pub term: u64,
    /// Whether it takes part in agreement already: then it may have acknowledged entries anew.
    #[prost(bool, tag = "5")]
    pub introduced: bool,
}

/// A node's life as others remember it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Life {
    /// Its data.
    pub store: u128,
    /// What its clock said when it started.
    pub started: u64,
    /// The last entry it is known to hold.
    pub held: u64,
    /// The last entry it is known to have held in earlier lives with the same data.
    pub before: u64,
    /// What its clock said when the life before this one started, whose late words are ignored.
    pub earlier: u64,
}

impl Life {
    /// What a node says of itself.
    pub fn word(&self, applied: u64, term: u64, introduced: bool) -> LifeWord {
        let (store, started) = (store_bytes(self.store), self.started);
        LifeWord { store, started, applied, term, introduced }
    }

    /// What is remembered of a node once it has said this. Up to `acknowledged` it told this one,
    /// which leads it still, that it holds everything.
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
    fn what_was_held_is_remembered_as_long_as_the_data_are_the_same() {
        let life = |store, started, held, before| {
            let earlier = if before > 5 { 1 } else { 0 };
            Life { store, started, held, before, earlier }
        };
        let rows = [
            // It runs on.
            (life(7, 1, 20, 5), (7, 1, 30), 99, life(7, 1, 30, 5)),
            // It starts again with less than it had applied, or acknowledged.
            (life(7, 1, 20, 5), (7, 2, 10), 0, life(7, 2, 10, 20)),
            (life(7, 1, 20, 5), (7, 2, 10), 25, life(7, 2, 10, 25)),
            // Others took its place.
            (life(7, 1, 20, 5), (8, 2, 0), 25, life(8, 2, 0, 0)),
            (Life::default(), (7, 1, 30), 0, life(7, 1, 30, 0)),
            // A word of the life before comes late.
            (life(7, 2, 10, 20), (7, 1, 19), 0, life(7, 2, 10, 20)),
        ];
        for (former, (store, started, applied), acknowledged, expected) in rows {
            let word = life(store, started, 0, 0).word(applied, 0, false);
            assert_eq!(former.next(&word, acknowledged), expected);
        }
    }
}
