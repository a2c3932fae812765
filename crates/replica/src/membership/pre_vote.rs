//! Pre-vote: a node raises its term only if a quorum would vote for it (Ongaro, "Consensus:
//! Bridging Theory and Practice", 9.6). Otherwise a node that was cut off would return with a
//! higher term, and unseat a healthy leader.
//!
//! A pre-vote is a vote request for term 0. It changes no node's vote, and every release responds
//! with its vote and its last log ID. It decides only when an election starts, not who may win.
//! openraft's own pre-vote needs a call that the nodes of release 1.2.0 do not answer.

use crate::core::Core;
use crate::member::NodeId;
use crate::raft::config::{LogId, Metrics, RaftTypes, Vote};
use crate::raft::members;
use crate::raft::messages::{VoteRequestMessage, VoteResponseMessage};
use crate::runtime::dependencies::PeerCall;
use crate::settings::ElectionTiming;
use futures::stream::{FuturesUnordered, StreamExt};
use openraft::Instant;
use openraft::raft::VoteRequest;
use openraft_rt_tokio::TokioInstant;
use std::collections::BTreeSet;

/// Sends pre-votes, and responds to them.
#[derive(Clone)]
pub(crate) struct PreVote {
    pub core: Core,
    pub timing: ElectionTiming,
}

/// This node's raft vote, with the time at which it was cast or its leader was last heard.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct TimedVote {
    pub vote: Vote,
    pub renewed_at: TokioInstant,
}

impl PreVote {
    /// Returns the request that stands for a pre-vote.
    pub fn request() -> VoteRequest<RaftTypes> {
        VoteRequest::new(Vote::new(0, 0), None)
    }

    /// Returns this node's vote, or `None` if raft has stopped.
    pub async fn current_vote(&self) -> Option<TimedVote> {
        let read = self.core.raft.with_raft_state(|state| TimedVote {
            vote: *state.vote_ref(),
            renewed_at: state.vote_last_modified().unwrap_or_else(TokioInstant::now),
        });
        read.await.ok()
    }

    /// Returns whether this node has heard from its leader within the lease or, if it leads, from a
    /// quorum. It then rejects pre-votes.
    pub async fn has_live_leader(&self) -> bool {
        let lease = self.timing.wait_max;
        let Some(current) = self.current_vote().await else { return false };
        let quorum_silence = members::quorum_silence(&self.core.metrics.borrow());
        let has_quorum = quorum_silence.is_some_and(|silence| silence <= lease);
        current.vote.is_committed() && (current.renewed_at.elapsed() <= lease || has_quorum)
    }

    /// Starts an election if a quorum would vote for this node, and no leader or candidate has
    /// renewed the `expired` vote meanwhile. Returns whether it started one.
    pub async fn campaign(&self, expired: TimedVote) -> bool {
        self.would_win().await
            && self.current_vote().await == Some(expired)
            && self.core.raft.trigger().elect(false).await.is_ok()
    }

    /// Asks all voters, and returns as soon as a quorum agrees, so a silent one causes no delay.
    async fn would_win(&self) -> bool {
        // openraft has no other way to read its last log ID.
        let Ok(own) = self.core.raft.vote(Self::request()).await else { return false };
        let metrics = self.core.metrics.borrow().clone();
        let mut responses = FuturesUnordered::new();
        for id in members::voters(&metrics) {
            if id != self.core.node {
                responses.push(self.ask(&metrics, id, own.last_log_id));
            }
        }
        let voter_sets = metrics.membership_config.membership().get_joint_config();
        let mut granted = BTreeSet::from([self.core.node.0]);
        while !is_quorum(voter_sets, &granted) {
            let Some(voter) = responses.next().await else { return false };
            granted.extend(voter);
        }
        true
    }

    /// Returns the voter's ID if it would vote for a candidate whose log ends at `last`.
    async fn ask(&self, metrics: &Metrics, id: NodeId, last: Option<LogId>) -> Option<u64> {
        let voter = members::member(metrics, id.0)?;
        let peers = self.core.peers.with_target_store(members::record(metrics, id)?.store_id);
        let request = VoteRequestMessage::from(Self::request());
        let response: VoteResponseMessage =
            peers.call(&voter, PeerCall::Vote, &request, self.timing.wait_min).await.ok()?;
        if response.last.map(LogId::from) > last {
            return None;
        }
        (!response.has_live_leader?).then_some(id.0)
    }
}

/// Returns whether `granted` is a majority of each set. There are two during a membership change.
fn is_quorum(voter_sets: &[BTreeSet<u64>], granted: &BTreeSet<u64>) -> bool {
    voter_sets.iter().all(|voters| voters.intersection(granted).count() > voters.len() / 2)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn joint_membership_needs_a_majority_of_both_sets() {
        let joint = [BTreeSet::from([1, 2, 3]), BTreeSet::from([1, 2, 4])];
        for (granted, expected) in [([1, 2], true), ([1, 3], false), ([1, 4], false)] {
            assert_eq!(is_quorum(&joint, &BTreeSet::from(granted)), expected, "{granted:?}");
        }
    }
}
