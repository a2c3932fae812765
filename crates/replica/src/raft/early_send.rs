//! Sends a leader's entries to its peers while its own disk is still writing them.
//!
//! openraft 0.9 replicates entries only after they are synced locally. Both can happen in parallel,
//! because an entry is committed once any majority has synced it (Ongaro, "Consensus: Bridging
//! Theory and Practice", 10.2.1). A leader that loses power before it has synced its entries must
//! not lead again in the same term, or it would write other entries at the same indices. Guard G1
//! in `raft::log` prevents that.

use crate::raft::appends::AppendStream;
use crate::raft::config::{Entry, LogId};
use std::sync::{Arc, PoisonError, RwLock, Weak};
use tokio::sync::Mutex;

/// The leader's replication streams, one per peer, through which it sends new entries before its
/// own disk has synced them. Streams from this node's earlier terms as leader may still be listed.
#[derive(Default)]
pub(crate) struct EarlyAppendStreams(RwLock<Vec<Weak<Mutex<AppendStream>>>>);

impl EarlyAppendStreams {
    /// Registers a stream to a peer.
    pub fn register(&self, stream: &Arc<Mutex<AppendStream>>) {
        let mut streams = self.0.write().unwrap_or_else(PoisonError::into_inner);
        streams.retain(|stream| stream.strong_count() > 0);
        streams.push(Arc::downgrade(stream));
    }

    /// Sends the leader's new entries to every peer whose log ends right before them. Never blocks,
    /// and skips busy streams, because openraft later sends any entries that a peer still lacks.
    pub fn send(&self, entries: &[Entry], committed: Option<LogId>) {
        let streams = self.0.read().unwrap_or_else(PoisonError::into_inner);
        for stream in streams.iter().filter_map(Weak::upgrade) {
            if let Ok(mut stream) = stream.try_lock() {
                stream.send_early(entries, committed);
            }
        }
    }
}
