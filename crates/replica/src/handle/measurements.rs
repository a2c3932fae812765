//! The part of the replica's API that only monitoring uses.

use super::Replica;
use crate::limits::PEER_UNREACHABLE_AFTER;
use crate::member::NodeId;
use crate::raft::members;
use crate::status::Measurements;
use bytes::Bytes;

impl Replica {
    /// Returns this node's measurements of its log, disk and clock.
    #[must_use]
    pub fn measurements(&self) -> Measurements {
        let core = &self.inner.core;
        let voters = members::voters(&core.metrics.borrow());
        let checkpoint_bytes =
            self.inner.readers.checkpoints.latest().map(|checkpoint| {
                checkpoint.chunks.iter().map(|chunk| u64::from(chunk.length)).sum()
            });
        Measurements {
            committed_index: core.published.committed_index(),
            log_syncs: self.inner.log_syncs.counts(),
            free_bytes: core.gate.free_bytes(),
            checkpoint_bytes,
            checkpoint_damage: self.inner.readers.checkpoints.damage(),
            journal_damage: self.inner.readers.journal_damage(),
            clock_skew: core.clocks.skew(&voters),
            unreachable_peers: core.peers.reachability.failing_for(PEER_UNREACHABLE_AFTER),
        }
    }

    /// Returns the percentage of the leader's checkpoint that this node has received and loaded, or
    /// `None` if it needs none.
    #[must_use]
    pub fn load_percent(&self) -> Option<u8> {
        self.inner.load_progress.percent(self.inner.core.published.position().index)
    }

    /// Returns whether this node has found damage in its checkpoint, and not yet replaced it.
    #[must_use]
    pub fn is_checkpoint_damaged(&self) -> bool {
        self.inner.readers.checkpoints.damage().is_some()
    }

    /// Sets the health report that gossip carries to the peers. The replica treats the report as
    /// opaque bytes.
    pub fn set_health_report(&self, report: Bytes) {
        self.inner.gossip.health_reports.set(self.inner.core.node, report);
    }

    /// Returns the last health report of a peer, however old. It is empty if there is none.
    #[must_use]
    pub fn health_report(&self, peer: NodeId) -> Bytes {
        self.inner.gossip.health_reports.get(peer)
    }
}
