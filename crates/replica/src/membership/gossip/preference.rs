//! Moves the leadership to a preferred node, such as one in the site nearest to most callers.
//!
//! Each node says for itself whether it is preferred, and a preferred leader never hands over. So
//! nodes whose settings or releases differ cannot pass the leadership around. The preference plays
//! no part in elections: any voter may win one.
//!
//! Sites are configuration rather than replicated state, so a reload can change them.

use super::Gossip;
use crate::limits::{
    PREFERRED_LEADER_DELAY, PREFERRED_LEADER_DELAY_MAX, QUORUM_CONFIRMATION_AGE_MAX,
};
use crate::raft::members;
use crate::runtime::Instant;
use std::sync::PoisonError;
use std::sync::atomic::Ordering;
use std::time::Duration;

/// The timing of this node's handovers to preferred nodes.
#[derive(Default)]
pub(super) struct Handovers {
    /// When this node became the leader, if it is.
    leading_since: Option<Instant>,
    /// When the last handover started, and the delay that the next one needs.
    last: Option<(Instant, Duration)>,
}

impl Handovers {
    /// Returns how long a preferred node must have been ready. The delay doubles with each recent
    /// handover, so that a site whose link keeps failing interrupts bookings ever more rarely.
    fn delay(&self) -> Duration {
        let recent = self.last.filter(|(at, _)| at.elapsed() < PREFERRED_LEADER_DELAY_MAX * 2);
        recent.map_or(PREFERRED_LEADER_DELAY, |(_, delay)| delay)
    }

    fn record(&mut self) {
        let delay = (self.delay() * 2).min(PREFERRED_LEADER_DELAY_MAX);
        self.last = Some((Instant::now(), delay));
        // If the handover fails, the next attempt waits as long as it would for a new leader.
        self.leading_since = None;
    }
}

impl Gossip {
    /// Returns whether this node is preferred, is up to date, and can call a majority.
    pub(super) fn asks_to_lead(&self) -> bool {
        if !self.is_preferred.load(Ordering::Relaxed) {
            return false;
        }

        let voters = members::voters(&self.core.metrics.borrow());
        let reachable = voters.iter().filter(|id| self.core.peers.reachability.is_responding(**id));
        let staleness_max = QUORUM_CONFIRMATION_AGE_MAX.max(self.leadership_transfer.lease);
        let staleness = self.core.published.staleness(Instant::now());

        reachable.count() > voters.len() / 2
            && staleness.is_some_and(|staleness| staleness <= staleness_max)
            && !self.core.gate.is_drained()
            && !self.core.gate.is_stopping()
    }

    /// Hands the leadership to a voter that has been asking for it for long enough.
    pub(super) fn hand_over_to_preferred(&self, handovers: &mut Handovers) {
        if !self.core.is_leader() || self.is_preferred.load(Ordering::Relaxed) {
            handovers.leading_since = None;
            return;
        }

        let delay = handovers.delay();
        let leading_since = *handovers.leading_since.get_or_insert_with(Instant::now);
        if leading_since.elapsed() < delay || self.core.gate.is_transferring_leadership() {
            return;
        }

        let mut successors = self.preferred_successors();
        let peers = self.peers.lock().unwrap_or_else(PoisonError::into_inner);
        successors.retain(|id| {
            let since = peers.get(id).and_then(|status| status.asks_to_lead_since);
            since.is_some_and(|since| since.elapsed() >= delay)
        });
        drop(peers);
        if successors.is_empty() {
            return;
        }

        tracing::info!("leadership: handing over to the preferred site");
        handovers.record();
        let transfer = self.leadership_transfer.clone();
        self.core.tasks.spawn("leadership-transfer", async move {
            transfer.transfer_to(&successors).await;
        });
    }
}
