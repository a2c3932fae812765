//! The election timer. It replaces openraft's, which would campaign without a pre-vote.

use super::Gossip;
use crate::raft::members;
use crate::runtime::{Instant, Runtime};
use openraft::{Instant as _, ServerState};
use std::time::Duration;
use tokio::time::{sleep, sleep_until};

impl Gossip {
    /// Campaigns whenever the election timeout passes without a leader, until this node stops.
    pub(super) async fn run_election_timer(self) {
        let timing = self.pre_vote.timing;
        let mut timeout = self.random_election_timeout();
        while !self.core.gate.is_stopping() {
            let voters = members::voters(&self.core.metrics.borrow());
            if self.core.is_leader() || !voters.contains(&self.core.node) {
                sleep(timing.heartbeat).await;
                continue;
            }
            let Some(current) = self.pre_vote.current_vote().await else { return };
            let lease = if current.vote.is_committed() { timing.wait_max } else { Duration::ZERO };
            let remaining = (lease + timeout).saturating_sub(current.renewed_at.elapsed());
            let now = Instant::now();
            let is_sole_follower =
                voters.len() == 1 && self.core.metrics.borrow().state == ServerState::Follower;
            if !remaining.is_zero() && !is_sole_follower {
                sleep(remaining).await;
                continue;
            }
            // The vote also ages while a slow disk delays this node's own append.
            let contact = self.leadership_transfer.last_leader_contact();
            if current.vote.is_committed() && contact.is_none_or(|at| at.elapsed() > lease) {
                self.core.gate.set_silent_term(Some(current.vote.leader_id().term));
            }
            if self.may_campaign(&voters) && self.pre_vote.campaign(current).await {
                tracing::info!("election timeout passed; starting an election");
                timeout = self.random_election_timeout();
            }
            sleep_until(now + timing.heartbeat).await;
        }
    }

    fn random_election_timeout(&self) -> Duration {
        Duration::from_millis(self.core.raft.config().new_rand_election_timeout::<Runtime>())
    }
}
