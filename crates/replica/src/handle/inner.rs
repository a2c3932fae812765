//! The state shared by all handles of a replica, and operations that span several components.

use crate::core::Core;
use crate::error::ProposeError;
use crate::histogram::DurationHistogram;
use crate::history::History;
use crate::journal;
use crate::limits::{NO_QUORUM_RETRY_DELAY, OVERLOAD_RETRY_DELAY};
use crate::maintenance::checkpoint_receiver::CheckpointReceiver;
use crate::maintenance::integrity::StoreReaders;
use crate::member::Member;
use crate::membership::MembershipManager;
use crate::membership::gossip::Gossip;
use crate::membership::leadership_transfer::LeadershipTransfer;
use crate::raft::config::Metrics;
use crate::raft::load_progress::LoadProgress;
use crate::raft::submission::{Priority, ProposalQueue, Submission, SubmissionResult};
use crate::raft::{members, writer};
use crate::read::Reader;
use crate::runtime::Instant;
use crate::settings::Settings;
use crate::status::{LogStatus, MemberStatus, Role, Status};
use crate::views::watch::WatchRegistry;
use bytes::Bytes;
use openraft::ServerState;
use std::sync::{Arc, PoisonError};
use tokio::sync::{mpsc, oneshot, watch};

/// The state shared by a replica's handles.
pub(crate) struct Inner {
    pub settings: Settings,
    pub core: Core,
    pub proposal_queue: Arc<ProposalQueue>,
    pub submissions: mpsc::UnboundedSender<Submission>,
    pub reader: Reader,
    pub watches: WatchRegistry,
    pub gossip: Gossip,
    pub membership_manager: MembershipManager,
    pub leadership_transfer: LeadershipTransfer,
    pub checkpoint_receiver: CheckpointReceiver,
    pub history: Arc<History>,
    pub readers: StoreReaders,
    pub checkpointed_index: watch::Receiver<u64>,
    pub log_writer: mpsc::Sender<writer::Request>,
    pub log_syncs: Arc<DurationHistogram>,
    pub load_progress: Arc<LoadProgress>,
    pub journal: mpsc::Sender<journal::Request>,
    pub stopping: watch::Sender<bool>,
}

impl Inner {
    /// Submits encoded commands to the proposer and waits for their outcomes.
    pub async fn submit(
        &self,
        commands: Vec<Bytes>,
        has_request_ids: bool,
        forwarded: bool,
        priority: Priority,
        deadline: Instant,
    ) -> SubmissionResult {
        self.admit(forwarded)?;
        let bytes = commands.iter().map(Bytes::len).sum();
        let count = commands.len();
        let permit = self.proposal_queue.reserve(count, bytes, priority)?;
        let (submission, stage, response) =
            Submission::new(permit, commands, has_request_ids, forwarded, deadline);
        self.core.gate.set_idle(false);
        if self.submissions.send(submission).is_err() {
            return Err(ProposeError::Stopping);
        }
        match tokio::time::timeout_at(deadline, response).await {
            Ok(Ok(response)) => response,
            _ if !stage.abandon() => Err(ProposeError::OutcomeUnknown),
            _ if self.core.gate.is_stopping() => Err(ProposeError::Stopping),
            _ if self.has_leader() => {
                Err(ProposeError::Overloaded { retry_after: OVERLOAD_RETRY_DELAY })
            }
            _ => Err(ProposeError::NoQuorum { retry_after: NO_QUORUM_RETRY_DELAY }),
        }
    }

    fn admit(&self, forwarded: bool) -> Result<(), ProposeError> {
        // While a leader with a full disk transfers leadership, do not fail forwarded commands with
        // `DiskFull`. They are returned to their senders instead, which retry on the next leader.
        let skips_disk_check = forwarded && self.core.gate.is_transferring_leadership();
        if self.core.gate.is_stopping() {
            Err(ProposeError::Stopping)
        } else if self.core.gate.is_diverged() {
            Err(ProposeError::Diverged)
        } else if self.core.gate.is_disk_full() && !skips_disk_check {
            Err(ProposeError::DiskFull)
        } else if self.core.metrics.borrow().membership_config.log_id().is_none()
            || self.core.published.is_loading()
        {
            Err(ProposeError::NotReady)
        } else {
            Ok(())
        }
    }

    fn has_leader(&self) -> bool {
        let metrics = self.core.metrics.borrow();
        let lost_quorum = members::quorum_silence(&metrics)
            .is_some_and(|silence| silence > self.settings.election.wait_max * 2);
        self.core.leader(&metrics).is_some() && !(metrics.state.is_leader() && lost_quorum)
    }

    pub async fn drain(&self) {
        self.leadership_transfer.transfer().await;
        self.core.gate.wait_until_idle().await;
    }

    /// Stops all tasks, and syncs the log and the journal.
    pub async fn shutdown(&self) {
        self.stopping.send_replace(true);
        if self.core.raft.shutdown().await.is_err() {
            tracing::error!("raft had already stopped before shutdown");
        }
        let (done, synced) = oneshot::channel();
        if self.log_writer.send(writer::Request::Finish(done)).await.is_err()
            || synced.await.is_err()
        {
            tracing::error!("failed to sync the raft log during shutdown");
        }
        let (done, synced) = oneshot::channel();
        let sent = self.journal.send(journal::Request::Sync(done)).await.is_ok();
        if !sent || !matches!(synced.await, Ok(Ok(_))) {
            tracing::error!("failed to sync the journal during shutdown");
        }
    }

    pub fn status(&self) -> Status {
        let metrics = self.core.metrics.borrow().clone();
        let (revision, moment, digest) = self
            .core
            .published
            .with_ledger(|ledger| (ledger.revision(), ledger.moment(), ledger.digest()));
        let position = self.core.published.position();
        let role = match metrics.state {
            ServerState::Leader => Role::Leader,
            ServerState::Follower => Role::Follower,
            ServerState::Candidate => Role::Candidate,
            ServerState::Learner => Role::Learner,
            ServerState::Shutdown => Role::Stopped,
        };
        Status {
            node: self.settings.node,
            role,
            // If this node leads but has not heard from a quorum recently, report no leader.
            leader: match members::leader(&metrics) {
                Some(id) if self.has_leader() => members::member(&metrics, id),
                _ => None,
            },
            term: metrics.current_term,
            members: self.member_statuses(&metrics),
            revision,
            moment,
            digest,
            level: position.level,
            log: LogStatus {
                last: metrics.last_log_index.unwrap_or(0),
                applied: position.index,
                checkpointed: *self.checkpointed_index.borrow(),
                purged: metrics.purged.map_or(0, |id| id.index),
            },
            indexed_revision: self.history.revision(),
            staleness: self.core.published.staleness(Instant::now()),
            queued_commands: self.proposal_queue.commands(),
            disk_full: self.core.gate.is_disk_full(),
            clock_skewed: self.core.gate.is_clock_skewed(),
            diverged: self.core.gate.is_diverged(),
        }
    }

    fn member_statuses(&self, metrics: &Metrics) -> Vec<MemberStatus> {
        let voters = members::voters(metrics);
        let peer_status = self.gossip.peers.lock().unwrap_or_else(PoisonError::into_inner);
        let own = self.settings.node;
        let status = |member: Member| {
            let (revision, level) = if member.id == own {
                (Some(self.core.published.position().revision), Some(self.core.supported_level))
            } else {
                let peer_status = peer_status.get(&member.id);
                (
                    peer_status.map(|peer_status| peer_status.revision),
                    peer_status.map(|peer_status| peer_status.level),
                )
            };
            MemberStatus {
                is_voter: voters.contains(&member.id),
                is_read_replica: members::is_read_replica(metrics, member.id),
                is_drained: members::is_drained(metrics, member.id),
                revision,
                level,
                is_silent: member.id != own
                    && !peer_status.get(&member.id).is_some_and(|it| self.gossip.is_recent(it)),
                member,
            }
        };
        members::members(metrics).into_iter().map(status).collect()
    }
}
