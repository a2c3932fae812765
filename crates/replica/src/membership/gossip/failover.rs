//! Replaces a crashed or frozen leader before the election timer would.
//!
//! After the lease, a voter waits for a random election timeout too, because a leader without
//! heartbeats may only be waiting for its disk. Such a leader still responds to gossip. If it does
//! not, its followers skip that wait. This changes only when an election starts, not who may win.

use super::{Gossip, GossipMessage};
use crate::member::{Member, NodeId};
use crate::membership::leadership_transfer::LEASE_EXPIRY_MARGIN;
use crate::raft::members;
use crate::runtime::Instant;
use crate::runtime::dependencies::{PeerCall, Unreachable};
use tokio::time::{sleep, sleep_until, timeout};

/// The number of turns to campaign that fit in one lease. A turn is long enough for an election on
/// a local network: 50 ms at the default settings.
const TURNS_PER_LEASE: u32 = 8;

impl Gossip {
    /// Checks on the leader whenever it has been silent for half a lease, until this node stops.
    pub(super) async fn watch_leader(self) {
        let transfer = &self.leadership_transfer;
        // The start of the last silence that was checked. Each silence is checked only once.
        let mut checked = None;
        while !self.core.gate.is_stopping() {
            let Some(contact) = transfer.last_leader_contact().filter(|at| checked != Some(*at))
            else {
                sleep(transfer.lease / 2).await;
                continue;
            };
            sleep_until(contact + transfer.lease / 2).await;
            if transfer.last_leader_contact() == Some(contact) {
                checked = Some(contact);
                self.replace_leader_if_down(contact).await;
            }
        }
    }

    /// Campaigns once if the leader, last heard at `contact`, has crashed or frozen.
    ///
    /// The voters take turns by ascending ID, so that they do not split the vote.
    async fn replace_leader_if_down(&self, contact: Instant) {
        let metrics = self.core.metrics.borrow().clone();
        let Some(leader) = members::leader(&metrics).map(NodeId) else { return };
        let voters = members::voters(&metrics);
        let mut successors = voters.iter().filter(|id| **id != leader).zip(0..);
        let Some((_, turn)) = successors.find(|(id, _)| **id == self.core.node) else { return };

        let Some(member) = members::member(&metrics, leader.0) else { return };
        if !self.is_down(&member).await {
            return;
        }

        let transfer = &self.leadership_transfer;
        let lease_end = contact + transfer.lease + LEASE_EXPIRY_MARGIN;
        let first_turn = lease_end.max(Instant::now());
        sleep_until(first_turn + transfer.lease / TURNS_PER_LEASE * turn).await;
        let Some(current) = self.pre_vote.current_vote().await else { return };
        let is_unchanged =
            transfer.last_leader_contact() == Some(contact) && current.vote == metrics.vote;
        if is_unchanged && self.may_campaign(&voters) && self.pre_vote.campaign(current).await {
            tracing::info!(leader = leader.0, "leader does not respond; starting an election");
        }
    }

    /// Returns whether a member refuses connections, or is silent for the shortest election wait.
    async fn is_down(&self, member: &Member) -> bool {
        let wait = self.pre_vote.timing.wait_min;
        let status = self.local_status();

        // The call's own deadline must not pass first, because its error is not a timeout.
        let call =
            self.core.peers.call::<GossipMessage>(member, PeerCall::Gossip, &status, 2 * wait);
        matches!(timeout(wait, call).await, Err(_) | Ok(Err(Unreachable::NotSent { .. })))
    }
}
