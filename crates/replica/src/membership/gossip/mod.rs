//! Status gossip. Twice a second, nodes exchange their clocks, digests, progress and fitness to
//! lead, and act on what they receive.

mod failover;
mod process_run;

pub(crate) use process_run::ProcessRun;

use crate::core::Core;
use crate::error::PeerError;
use crate::member::{Member, NodeId};
use crate::membership::handshake::{self, reported_level};
use crate::membership::leadership_transfer::LeadershipTransfer;
use crate::peers::digests::{DigestComparison, Digests};
use crate::peers::health_reports::HealthReports;
use crate::raft::members;
use crate::runtime::Instant;
use crate::runtime::background::failures::TaskFailure;
use crate::runtime::dependencies::PeerCall;
use crate::runtime::fatal::Fatal;
use bytes::Bytes;
use futures::future::join_all;
use ledger::Digest;
use ledger::model::{FeatureLevel, Moment, Revision};
use process_run::ProcessRunMessage;
use prost::Message;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

/// A node's status, as sent to its peers.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct GossipMessage {
    /// The sender's clock, in microseconds since 1970.
    #[prost(uint64, tag = "1")]
    pub clock: u64,
    /// The revision of the sender's last applied command.
    #[prost(uint64, tag = "2")]
    pub revision: u64,
    /// The sender's most recent ledger digests (state hashes), each with its revision.
    #[prost(message, repeated, tag = "3")]
    pub digests: Vec<DigestMessage>,
    /// Whether the sender should not lead, because its disk is nearly full or its clock is skewed.
    #[prost(bool, tag = "4")]
    pub unfit: bool,
    /// The highest feature level that the sender supports. The first release leaves it unset.
    #[prost(uint32, tag = "5")]
    pub level: u32,
    /// The sender's progress and start time. The first release leaves it unset.
    #[prost(message, optional, tag = "6")]
    pub run: Option<ProcessRunMessage>,
    /// The index of the last log entry that the receiver is known to have held before it last
    /// started. The receiver uses it to detect that its disk was rolled back.
    #[prost(uint64, tag = "7")]
    pub held_before: u64,
    /// The fingerprints of the sender's identity keys, by version.
    #[prost(btree_map = "uint32, fixed64", tag = "8")]
    pub identity_keys: BTreeMap<u32, u64>,
    /// The identity key that the sender registers people with; see [`crate::KeyReport::current`].
    #[prost(uint32, optional, tag = "20")]
    pub current_key: Option<u32>,
    /// The start time of the receiver's process, as the sender knows it. `held_before` refers to
    /// the time before that start, so the receiver ignores `held_before` if it has restarted again
    /// since. Set only in requests.
    #[prost(uint64, optional, tag = "9")]
    pub held_before_start: Option<u64>,
    /// The recent failures of the sender's background tasks.
    #[prost(message, repeated, tag = "10")]
    pub failures: Vec<TaskFailure>,
    /// The problems that the sender's health checks found, in the gateway's encoding.
    #[prost(bytes = "bytes", tag = "15")]
    pub health_report: Bytes,
}

/// The digest of the state at one revision.
#[derive(Clone, Copy, PartialEq, Message)]
pub(crate) struct DigestMessage {
    #[prost(uint64, tag = "1")]
    pub revision: u64,
    #[prost(fixed64, tag = "2")]
    pub digest: u64,
}

/// Sends and receives status gossip.
#[derive(Clone)]
pub(crate) struct Gossip {
    pub core: Core,
    pub digests: Arc<Digests>,
    pub leadership_transfer: LeadershipTransfer,
    pub interval: Duration,
    /// This node's current process run (from its last start until now), with the index of the last
    /// log entry that the node held at startup.
    pub run: ProcessRun,
    /// The latest status of each member.
    pub peers: Arc<Mutex<BTreeMap<NodeId, PeerStatus>>>,
    pub health_reports: HealthReports,
}

/// The latest status that a member reported.
#[derive(Clone, Copy, Debug)]
pub(crate) struct PeerStatus {
    /// The revision of the member's last applied command.
    pub revision: Revision,
    /// The highest feature level that the member supports.
    pub level: FeatureLevel,
    /// The member's progress through the log, in its current and earlier process runs.
    run: ProcessRun,
    /// Whether the member should not lead, because its disk is nearly full or its clock is skewed.
    unfit_to_lead: bool,
    /// The version of an identity key that differs from this node's, if any.
    mismatched_key: Option<u32>,
    received_at: Instant,
}

/// The number of gossip intervals without a status after which a member counts as silent, and is no
/// longer considered for taking over leadership.
const MISSED_GOSSIPS_MAX: u32 = 4;

impl Gossip {
    /// Gossips with all members until this node stops. Also gossips immediately when the leader
    /// changes, because a new leader cannot timestamp entries until it has clock samples from a
    /// majority of the voters.
    pub async fn run(mut self) {
        self.update_drained();
        self.check_at_startup().await;
        if !self.core.gate.is_startup_checked() {
            // The startup check failed, so this node must stop and must not campaign.
            return;
        }
        self.core.tasks.spawn("election", self.clone().watch_leader());
        let mut leader = None;
        loop {
            for member in members::members(&self.core.metrics.borrow()) {
                if member.id != self.core.node {
                    let gossip = self.clone();
                    self.core.tasks.spawn("pulse", async move {
                        gossip.exchange(&member).await;
                    });
                }
            }
            self.enforce_leader_eligibility();
            let next = tokio::time::sleep(self.interval);
            tokio::pin!(next);
            loop {
                tokio::select! {
                    () = &mut next => break,
                    changed = self.core.metrics.changed() => {
                        if changed.is_err() || self.core.gate.is_stopping() {
                            return;
                        }
                        let now = self.core.metrics.borrow().current_leader;
                        if self.update_drained() || now != leader {
                            leader = now;
                            break;
                        }
                    }
                }
            }
        }
    }

    /// Copies this node's drain state from the raft membership to the `AdmissionGate`. Returns
    /// whether it changed.
    fn update_drained(&self) -> bool {
        let drained = members::is_drained(&self.core.metrics.borrow(), self.core.node);
        let changed = drained != self.core.gate.is_drained();
        if changed {
            self.core.gate.set_drained(drained);
        }
        changed
    }

    /// Returns whether this status was received recently.
    pub fn is_recent(&self, status: &PeerStatus) -> bool {
        status.received_at.elapsed() < self.interval * MISSED_GOSSIPS_MAX
    }

    /// Returns this node's status.
    pub fn local_status(&self) -> GossipMessage {
        let digests = self.digests.newest().into_iter();
        GossipMessage {
            clock: self.core.clocks.local_time().micros(),
            revision: self.core.published.position().revision.0,
            digests: digests
                .map(|(revision, digest)| DigestMessage { revision: revision.0, digest: digest.0 })
                .collect(),
            unfit: self.core.gate.is_disk_full() || self.core.gate.is_clock_skewed(),
            level: self.core.supported_level.0.into(),
            run: Some(self.run.to_message(
                self.core.published.position().index,
                self.core.metrics.borrow().current_term,
                self.core.gate.is_startup_checked(),
            )),
            held_before: 0,
            held_before_start: None,
            identity_keys: self.core.agreement.identity_keys(),
            current_key: self.core.agreement.current_key(),
            failures: self.core.tasks.failures().local(),
            health_report: self.health_reports.get(self.core.node),
        }
    }

    /// Detects whether this node's disk was restored from an older copy, before the node takes part
    /// in consensus. To do so, asks all peers for the last log entry that they know this node held.
    /// Peers that do not respond in time are skipped.
    async fn check_at_startup(&self) {
        // Raft does not report its membership until it has started.
        if self.core.raft.with_raft_state(|_| ()).await.is_err() {
            return;
        }
        let mut members = members::members(&self.core.metrics.borrow());
        members.retain(|member| member.id != self.core.node);
        let exchanges = members.iter().map(|member| self.exchange(member));
        if join_all(exchanges).await.into_iter().all(|may_continue| may_continue) {
            self.core.gate.set_startup_checked();
        }
    }

    /// Handles a peer's gossip and returns this node's status.
    ///
    /// # Errors
    /// [`PeerError::VersionTooOld`] if the peer does not support the cluster's feature level.
    pub fn handle(
        &self,
        from: NodeId,
        message: &GossipMessage,
    ) -> Result<GossipMessage, PeerError> {
        let held_before = self.record_status(from, message);
        // Check for a rolled-back disk here too, not only at startup. A disk restored from a copy
        // made before this node joined the cluster lists no peers, so the startup check had no peer
        // to ask.
        if message.held_before_start == Some(self.run.started) {
            self.check_not_rolled_back(message.held_before);
        }
        let (supported, current_level) =
            (reported_level(message.level), self.core.published.position().level);
        if supported < current_level {
            return Err(PeerError::VersionTooOld { known: supported, in_force: current_level });
        }
        Ok(GossipMessage { held_before, ..self.local_status() })
    }

    /// Records a peer's status. Returns the index of the last log entry that the peer is known to
    /// have held before it last started.
    fn record_status(&self, from: NodeId, message: &GossipMessage) -> u64 {
        self.core.clocks.record_sample(from, Moment::from_micros(message.clock));
        self.core.tasks.failures().set_remote(from, &message.failures);
        // Copy the report, so that it does not keep the whole receive buffer alive.
        self.health_reports.set(from, Bytes::copy_from_slice(&message.health_report));
        let (revision, unfit_to_lead) = (Revision(message.revision), message.unfit);
        let level = reported_level(message.level);
        // Count the peer's acknowledgements only while it is still starting up. Entries that it
        // acknowledges after its startup check say nothing about what it held before the restart.
        let starting = message.run.as_ref().filter(|run| !run.startup_checked);
        let acknowledged = starting.map_or(0, |run| self.acknowledged_index(from, run.term));
        let mut all = self.peers.lock().unwrap_or_else(PoisonError::into_inner);
        let previous = all.get(&from).copied();
        let run = previous.map_or_else(ProcessRun::default, |previous| previous.run);
        let run =
            message.run.as_ref().map_or(run, |message| run.with_message(message, acknowledged));
        let (agreement, keys) = (&self.core.agreement, &message.identity_keys);
        agreement.record_key_report(from, keys.clone(), message.current_key);
        let mismatched_key = handshake::mismatched_key_version(&agreement.identity_keys(), keys);
        all.insert(
            from,
            PeerStatus {
                revision,
                unfit_to_lead,
                level,
                run,
                mismatched_key,
                received_at: Instant::now(),
            },
        );
        drop(all);
        let current_level = self.core.published.position().level;
        if level < current_level && previous.is_none_or(|previous| previous.level != level) {
            tracing::error!(
                %from,
                known = %level,
                %current_level,
                "gossip: a peer's version does not support the cluster's feature level"
            );
        }
        let voters = members::voters(&self.core.metrics.borrow());
        let peer_digests = message.digests.iter().map(|d| (Revision(d.revision), Digest(d.digest)));
        let keys_in_doubt = self.check_identity_keys(&voters);
        match self.digests.compare(self.core.node, from, peer_digests, &voters) {
            DigestComparison::Equal => self.core.gate.set_diverged(keys_in_doubt),
            DigestComparison::Majority => {
                tracing::error!(
                    %from, "gossip: a peer's state has diverged; the majority agrees with this node"
                );
                self.core.gate.set_diverged(keys_in_doubt);
            }
            DigestComparison::Undecided(revision) => {
                tracing::error!(
                    %from, %revision, "gossip: nodes have diverged and no majority is known"
                );
                self.core.gate.set_diverged(true);
            }
            DigestComparison::Minority(revision) => {
                tracing::error!(
                    %from, %revision, "gossip: this node's state has diverged from the majority"
                );
                (self.core.on_fatal)(Fatal::Diverged { revision: revision.0 });
            }
        }
        run.previous_last_entry
    }

    /// Stops this node if its identity keys differ from those of a majority of the voters, because
    /// one CURP (national person ID) would then map to two people. Returns true if some nodes' keys
    /// differ and this node is not known to be in the majority.
    fn check_identity_keys(&self, voters: &[NodeId]) -> bool {
        let peers = self.peers.lock().unwrap_or_else(PoisonError::into_inner);
        let reported = voters.iter().filter_map(|id| Some((*id, peers.get(id)?.mismatched_key)));
        let (same, others): (Vec<_>, Vec<_>) = reported.partition(|(_, key)| key.is_none());
        drop(peers);
        let Some(&(other, Some(version))) = others.first() else { return false };
        if others.len() > voters.len() / 2 {
            (self.core.on_fatal)(Fatal::OtherIdentityKeys { version, other });
        }
        let in_doubt =
            same.len() + usize::from(voters.contains(&self.core.node)) <= voters.len() / 2;
        if in_doubt {
            tracing::error!(
                %other,
                version,
                "gossip: nodes have different identity keys and no majority is known"
            );
        }
        in_doubt
    }

    /// Returns the index of the last log entry that node `id` has acknowledged to this leader.
    /// `term` is that node's current term. Returns 0 if this node does not lead, or if this node's
    /// term is older than `term`, because a later leader may then have truncated the other node's
    /// log.
    fn acknowledged_index(&self, id: NodeId, term: u64) -> u64 {
        let metrics = self.core.metrics.borrow();
        if metrics.current_term < term {
            return 0;
        }
        let replication = metrics.replication.as_ref();
        let log = replication.and_then(|all| all.get(&id.0).copied().flatten());
        log.map_or(0, |log| log.index)
    }

    /// Returns this node's record of a member: when the member last started, and how much of the
    /// log the member held before and after that start.
    fn process_run(&self, id: NodeId) -> Option<ProcessRun> {
        self.peers.lock().unwrap_or_else(PoisonError::into_inner).get(&id).map(|status| status.run)
    }

    /// Exchanges gossip with a member. Returns false if this node must stop.
    async fn exchange(&self, member: &Member) -> bool {
        let run = self.process_run(member.id);
        let (held_before, held_before_start) =
            (run.map_or(0, |entry| entry.previous_last_entry), run.map(|entry| entry.started));
        let request = GossipMessage { held_before, held_before_start, ..self.local_status() };
        let response =
            self.core.peers.call(member, PeerCall::Gossip, &request, self.interval).await;
        let response: Result<GossipMessage, _> = response;
        let Ok(response) = response else { return true };
        self.record_status(member.id, &response);
        self.check_not_rolled_back(response.held_before)
    }

    /// Stops this node and returns false if its disk was rolled back. `held_before` is the index of
    /// the last log entry that a peer knows this node held before it restarted, so the disk was
    /// rolled back if the log ended before that index at startup.
    fn check_not_rolled_back(&self, held_before: u64) -> bool {
        let (node, actual_last_entry) = (self.core.node, self.run.last_entry);
        let may_continue = held_before <= actual_last_entry;
        if !may_continue {
            (self.core.on_fatal)(Fatal::DiskRolledBack {
                node,
                expected_last_entry: held_before,
                actual_last_entry,
            });
        }
        may_continue
    }

    /// Keeps an unfit node from leading. A node with a skewed clock neither campaigns nor stays
    /// leader. A node that is drained or has a nearly full disk leaves the leadership to a better
    /// node, if there is one.
    fn enforce_leader_eligibility(&self) {
        let voters = members::voters(&self.core.metrics.borrow());
        let (skewed, full) = (self.core.clocks.is_skewed(&voters), self.core.gate.is_disk_full());
        let drained = self.core.gate.is_drained();
        self.core.raft.runtime_config().elect(self.may_campaign(&voters));
        self.core.gate.set_clock_skewed(skewed);
        let mut successors = self.preferred_successors();
        if skewed {
            successors = voters;
        } else if full && successors.is_empty() {
            // This node's disk is full and no preferred successor exists, so allow a drained voter
            // to take over: it can still accept commands, which this node cannot.
            successors = self.eligible_leaders(voters);
        }
        let steps_down = (skewed || full || drained) && !successors.is_empty();
        if steps_down && self.core.is_leader() && !self.core.gate.is_transferring_leadership() {
            let leadership_transfer = self.leadership_transfer.clone();
            self.core.tasks.spawn("leadership-transfer", async move {
                leadership_transfer.transfer_to(&successors).await;
            });
        }
    }

    /// Returns whether this node may start an election now.
    fn may_campaign(&self, voters: &[NodeId]) -> bool {
        let gate = &self.core.gate;
        let defers = (gate.is_disk_full() || gate.is_drained())
            && self.leadership_transfer.has_recent_leader();
        !defers && !gate.is_stopping() && !self.core.clocks.is_skewed(voters)
    }

    /// Returns the other voters that are fit to lead and are not drained.
    pub fn preferred_successors(&self) -> Vec<NodeId> {
        let mut voters = members::voters(&self.core.metrics.borrow());
        voters.retain(|id| {
            *id != self.core.node && !members::is_drained(&self.core.metrics.borrow(), *id)
        });
        self.eligible_leaders(voters)
    }

    /// Returns the nodes that recently reported being fit to lead.
    fn eligible_leaders(&self, mut nodes: Vec<NodeId>) -> Vec<NodeId> {
        let peers = self.peers.lock().unwrap_or_else(PoisonError::into_inner);
        nodes.retain(|id| {
            peers.get(id).is_some_and(|entry| !entry.unfit_to_lead && self.is_recent(entry))
        });
        nodes
    }
}
