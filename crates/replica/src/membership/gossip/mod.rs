//! Status gossip. Twice a second, nodes exchange their clocks, digests, progress and fitness to
//! lead, and act on what they receive.

mod election_timer;
mod eligibility;
mod failover;
mod preference;
mod process_run;

pub(crate) use process_run::ProcessRun;

use crate::core::Core;
use crate::error::PeerError;
use crate::member::{Member, NodeId};
use crate::membership::handshake::{self, reported_level};
use crate::membership::leadership_transfer::LeadershipTransfer;
use crate::membership::pre_vote::PreVote;
use crate::peers::digests::{DigestComparison, Digests};
use crate::peers::health_reports::HealthReports;
use crate::raft::members;
use crate::runtime::Instant;
use crate::runtime::background::failures::TaskFailure;
use crate::runtime::dependencies::PeerCall;
use crate::runtime::fatal::Fatal;
use crate::time::TimeMessage;
use bytes::Bytes;
use futures::future::join_all;
use ledger::Digest;
use ledger::model::{FeatureLevel, Moment, Revision};
use preference::Handovers;
use process_run::ProcessRunMessage;
use prost::Message;
use std::collections::BTreeMap;
use std::sync::atomic::AtomicBool;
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
    /// Whether the sender should not lead, because of its disk, its clock or its network.
    #[prost(bool, tag = "4")]
    pub unfit: bool,
    /// The highest feature level that the sender supports.
    #[prost(uint32, tag = "5")]
    pub level: u32,
    /// The sender's progress and start time.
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
    /// What the sender knows of the cluster's time. Releases before level 10 leave it unset.
    #[prost(message, optional, tag = "21")]
    pub time: Option<TimeMessage>,
    /// The nodes to which the sender's last gossip call failed.
    #[prost(uint64, repeated, tag = "22")]
    pub cannot_call: Vec<u64>,
    /// Whether the sender is a preferred leader and is ready to lead.
    #[prost(bool, tag = "23")]
    pub asks_to_lead: bool,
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
    pub pre_vote: PreVote,
    pub interval: Duration,
    /// This node's current process run (from its last start until now), with the index of the last
    /// log entry that the node held at startup.
    pub run: ProcessRun,
    /// The latest status of each member.
    pub peers: Arc<Mutex<BTreeMap<NodeId, PeerStatus>>>,
    pub health_reports: HealthReports,
    /// Whether this node should lead rather than a node that is not preferred.
    pub is_preferred: Arc<AtomicBool>,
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
    /// Whether the member should not lead.
    unfit_to_lead: bool,
    /// Since when the member has been reporting, without a pause, that it cannot call this node.
    cannot_call_since: Option<Instant>,
    /// Since when the member has been asking to lead and fit to do so, without a pause.
    asks_to_lead_since: Option<Instant>,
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
        self.core.tasks.spawn("election", self.clone().run_election_timer());
        let mut leader = None;
        let mut handovers = Handovers::default();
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
            self.hand_over_to_preferred(&mut handovers);
            // Read the time even while idle, so that this node knows it before the clocks jump.
            self.core.time.read();
            let next = tokio::time::sleep(self.interval);
            tokio::pin!(next);
            loop {
                tokio::select! {
                    () = &mut next => break,
                    changed = self.core.metrics.changed() => {
                        if changed.is_err() || self.core.gate.is_stopping() {
                            return;
                        }
                        let now = members::leader(&self.core.metrics.borrow());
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
        let cannot_call = self.core.peers.reachability.failing_for(Duration::ZERO);
        let asks_to_lead = self.asks_to_lead();
        GossipMessage {
            clock: self.core.clocks.local_time().micros(),
            revision: self.core.published.position().revision.0,
            digests: digests
                .map(|(revision, digest)| DigestMessage { revision: revision.0, digest: digest.0 })
                .collect(),
            unfit: self.is_unfit_to_lead(),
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
            time: Some(self.core.time.to_message()),
            cannot_call: cannot_call.into_iter().map(|id| id.0).collect(),
            asks_to_lead,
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
        if self.exchange_with_all().await {
            self.core.gate.set_startup_checked();
        }
    }

    /// Exchanges gossip with every other member at once. Returns false if this node must stop.
    pub async fn exchange_with_all(&self) -> bool {
        let mut members = members::members(&self.core.metrics.borrow());
        members.retain(|member| member.id != self.core.node);
        let exchanges = members.iter().map(|member| self.exchange(member));
        join_all(exchanges).await.into_iter().all(|may_continue| may_continue)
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
        let supported = reported_level(message.level);
        let current_level = self.core.published.position().level;
        if supported < current_level {
            return Err(PeerError::VersionTooOld { known: supported, in_force: current_level });
        }
        Ok(GossipMessage { held_before, ..self.local_status() })
    }

    /// Records a peer's status. Returns the index of the last log entry that the peer is known to
    /// have held before it last started.
    fn record_status(&self, from: NodeId, message: &GossipMessage) -> u64 {
        if let Some(time) = message.time {
            self.core.time.merge(from, time);
        }
        self.core.clocks.record_sample(from, Moment::from_micros(message.clock));
        self.core.tasks.failures().set_remote(from, &message.failures);
        // Copy the report, so that it does not keep the whole receive buffer alive.
        self.health_reports.set(from, Bytes::copy_from_slice(&message.health_report));
        let revision = Revision(message.revision);
        let unfit_to_lead = message.unfit;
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
        let agreement = &self.core.agreement;
        let keys = &message.identity_keys;
        agreement.record_key_report(from, keys.clone(), message.current_key);
        let mismatched_key = handshake::mismatched_key_version(&agreement.identity_keys(), keys);
        let recent = previous.filter(|previous| self.is_recent(previous));
        let cannot_call_since = message.cannot_call.contains(&self.core.node.0).then(|| {
            recent.and_then(|recent| recent.cannot_call_since).unwrap_or_else(Instant::now)
        });
        let asks_to_lead_since = (message.asks_to_lead && !unfit_to_lead).then(|| {
            recent.and_then(|recent| recent.asks_to_lead_since).unwrap_or_else(Instant::now)
        });
        all.insert(
            from,
            PeerStatus {
                revision,
                unfit_to_lead,
                cannot_call_since,
                asks_to_lead_since,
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
        self.check_divergence(from, message);
        run.previous_last_entry
    }

    /// Compares a peer's digests and identity keys with this node's, and acts on a difference.
    fn check_divergence(&self, from: NodeId, message: &GossipMessage) {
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
        let held_before = run.map_or(0, |entry| entry.previous_last_entry);
        let held_before_start = run.map(|entry| entry.started);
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
        let node = self.core.node;
        let actual_last_entry = self.run.last_entry;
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
}
