//! Status gossip. Twice a second, nodes exchange their clocks, digests, progress and fitness to
//! lead, and act on what they receive.

mod remembered;

pub(crate) use remembered::Life;

use crate::core::Core;
use crate::error::PeerError;
use crate::member::{Member, NodeId};
use crate::membership::handover::Handover;
use crate::membership::hello::{self, heard};
use crate::peers::digests::{Digests, Verdict};
use crate::raft::members;
use crate::runtime::Instant;
use crate::runtime::background::failures::TaskFailure;
use crate::runtime::fatal::Fatal;
use crate::runtime::parts::PeerCall;
use futures::future::join_all;
use ledger::Digest;
use ledger::model::{FeatureLevel, Moment, Revision};
use prost::Message;
use remembered::LifeWord;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

/// A node's status, as sent to its peers.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct PulseWord {
    /// The sender's clock, in microseconds since 1970.
    #[prost(uint64, tag = "1")]
    pub clock: u64,
    /// The revision of the sender's last applied command.
    #[prost(uint64, tag = "2")]
    pub revision: u64,
    /// The digests of the sender's newest states.
    #[prost(message, repeated, tag = "3")]
    pub digests: Vec<DigestWord>,
    /// Whether the sender should not lead, because its disk is nearly full or its clock is skewed.
    #[prost(bool, tag = "4")]
    pub unfit: bool,
    /// The highest feature level that the sender supports. The first release leaves it unset.
    #[prost(uint32, tag = "5")]
    pub level: u32,
    /// The sender's progress and start time. The first release leaves it unset.
    #[prost(message, optional, tag = "6")]
    pub life: Option<LifeWord>,
    /// The last entry that the receiver is known to have held before it last started.
    #[prost(uint64, tag = "7")]
    pub had: u64,
    /// The fingerprints of the sender's identity keys, by version.
    #[prost(btree_map = "uint32, fixed64", tag = "8")]
    pub identity_keys: BTreeMap<u32, u64>,
    /// In a request: the receiver's start time that `had` refers to. The receiver may have
    /// restarted since.
    #[prost(uint64, optional, tag = "9")]
    pub had_before: Option<u64>,
    /// The recent failures of the sender's background tasks.
    #[prost(message, repeated, tag = "10")]
    pub failures: Vec<TaskFailure>,
}

/// The digest of the state at one revision.
#[derive(Clone, Copy, PartialEq, Message)]
pub(crate) struct DigestWord {
    #[prost(uint64, tag = "1")]
    pub revision: u64,
    #[prost(fixed64, tag = "2")]
    pub digest: u64,
}

/// Sends and receives status gossip.
#[derive(Clone)]
pub(crate) struct Pulse {
    pub core: Core,
    pub digests: Arc<Digests>,
    pub handover: Handover,
    pub interval: Duration,
    /// This process run, with the last entry that it held at startup.
    pub life: Life,
    /// The latest status of each member.
    pub heard: Arc<Mutex<BTreeMap<NodeId, Heard>>>,
}

/// The latest status that a member reported.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Heard {
    /// The revision of its last applied command.
    pub revision: Revision,
    /// The highest feature level that it supports.
    pub level: FeatureLevel,
    /// Its progress in the current and earlier process runs.
    life: Life,
    /// Whether it should not lead.
    unfit: bool,
    /// The version of an identity key that differs from this node's, if any.
    other_key: Option<u32>,
    at: Instant,
}

/// The number of gossip intervals after which a silent member is no longer considered as a
/// successor.
const SILENT_PULSES: u32 = 4;

impl Pulse {
    /// Gossips with all members until this node stops. Sends immediately when the leader changes,
    /// because a new leader cannot timestamp entries until it knows the time of a quorum.
    pub async fn run(mut self) {
        self.introduce().await;
        if !self.core.gate.is_introduced() {
            // The startup check failed, so this node must stop and must not campaign.
            return;
        }
        let mut leader = None;
        loop {
            for member in members::members(&self.core.metrics.borrow()) {
                if member.id != self.core.node {
                    let pulse = self.clone();
                    self.core.tasks.spawn("pulse", async move {
                        pulse.tell(&member).await;
                    });
                }
            }
            self.judge_fitness();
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
                        if now != leader {
                            leader = now;
                            break;
                        }
                    }
                }
            }
        }
    }

    /// Returns whether this status was received recently.
    pub fn is_recent(&self, heard: &Heard) -> bool {
        heard.at.elapsed() < self.interval * SILENT_PULSES
    }

    /// Returns this node's status.
    pub fn own(&self) -> PulseWord {
        let digests = self.digests.newest().into_iter();
        PulseWord {
            clock: self.core.clocks.own().micros(),
            revision: self.core.published.position().revision.0,
            digests: digests
                .map(|(revision, digest)| DigestWord { revision: revision.0, digest: digest.0 })
                .collect(),
            unfit: self.core.gate.is_full() || self.core.gate.is_clock_off(),
            level: self.core.level.0.into(),
            life: Some(self.life.word(
                self.core.published.position().index,
                self.core.metrics.borrow().current_term,
                self.core.gate.is_introduced(),
            )),
            had: 0,
            had_before: None,
            identity_keys: (*self.core.identity_keys).clone(),
            failures: self.core.tasks.failures().local(),
        }
    }

    /// Asks all peers for their last known state of this node, before it takes part in consensus.
    /// Peers that do not respond in time are skipped.
    async fn introduce(&self) {
        // Raft does not report its membership until it has started.
        if self.core.raft.with_raft_state(|_| ()).await.is_err() {
            return;
        }
        let mut members = members::members(&self.core.metrics.borrow());
        members.retain(|member| member.id != self.core.node);
        let met = members.iter().map(|member| self.tell(member));
        if join_all(met).await.into_iter().all(|goes_on| goes_on) {
            self.core.gate.set_introduced();
        }
    }

    /// Handles a peer's gossip and returns this node's status.
    ///
    /// # Errors
    /// [`PeerError::TooOld`] if the peer does not support the cluster's feature level.
    pub fn answer(&self, from: NodeId, word: &PulseWord) -> Result<PulseWord, PeerError> {
        let had = self.hear(from, word);
        // Check here too, because a disk from before this node joined lists no peers to ask.
        if word.had_before == Some(self.life.started) {
            self.goes_on(word.had);
        }
        let (known, in_force) = (heard(word.level), self.core.published.position().level);
        if known < in_force {
            return Err(PeerError::TooOld { known, in_force });
        }
        Ok(PulseWord { had, ..self.own() })
    }

    /// Records a peer's status. Returns the last entry that the peer is known to have held before
    /// it last started.
    fn hear(&self, from: NodeId, word: &PulseWord) -> u64 {
        self.core.clocks.heard(from, Moment::from_micros(word.clock));
        self.core.tasks.failures().set_remote(from, &word.failures);
        let (revision, unfit) = (Revision(word.revision), word.unfit);
        let level = heard(word.level);
        // Entries that it acknowledges after its startup check say nothing about its earlier state.
        let begins = word.life.as_ref().filter(|life| !life.introduced);
        let acknowledged = begins.map_or(0, |life| self.acknowledged(from, life.term));
        let mut all = self.heard.lock().unwrap_or_else(PoisonError::into_inner);
        let former = all.get(&from).copied();
        let life = former.map_or_else(Life::default, |former| former.life);
        let life = word.life.as_ref().map_or(life, |word| life.next(word, acknowledged));
        let other_key = hello::other_key(&self.core.identity_keys, &word.identity_keys);
        all.insert(from, Heard { revision, unfit, level, life, other_key, at: Instant::now() });
        drop(all);
        let in_force = self.core.published.position().level;
        if level < in_force && former.is_none_or(|former| former.level != level) {
            tracing::error!(%from, known = %level, %in_force, "gossip: a peer's version does not support the cluster's feature level");
        }
        let voters = members::voters(&self.core.metrics.borrow());
        let theirs = word.digests.iter().map(|d| (Revision(d.revision), Digest(d.digest)));
        let keys_in_doubt = self.judge_keys(&voters);
        match self.digests.compare(from, theirs, &voters) {
            Verdict::Equal => self.core.gate.set_diverged(keys_in_doubt),
            Verdict::Majority => {
                tracing::error!(%from, "gossip: a peer's state has diverged; the majority agrees with this node");
                self.core.gate.set_diverged(keys_in_doubt);
            }
            Verdict::Undecided(revision) => {
                tracing::error!(%from, %revision, "gossip: nodes have diverged and no majority is known");
                self.core.gate.set_diverged(true);
            }
            Verdict::Minority(revision) => {
                tracing::error!(%from, %revision, "gossip: this node's state has diverged from the majority");
                (self.core.fatal)(Fatal::Diverged { revision: revision.0 });
            }
        }
        life.before
    }

    /// Stops this node if a majority has different identity keys, because one CURP would map to two
    /// people. Returns whether some keys differ and this node is not known to be in the majority.
    fn judge_keys(&self, voters: &[NodeId]) -> bool {
        let heard = self.heard.lock().unwrap_or_else(PoisonError::into_inner);
        let said = voters.iter().filter_map(|id| Some((*id, heard.get(id)?.other_key)));
        let (same, others): (Vec<_>, Vec<_>) = said.partition(|(_, key)| key.is_none());
        drop(heard);
        let Some(&(other, Some(version))) = others.first() else { return false };
        if others.len() > voters.len() / 2 {
            (self.core.fatal)(Fatal::OtherIdentityKeys { version, other });
        }
        let in_doubt =
            same.len() + usize::from(voters.contains(&self.core.node)) <= voters.len() / 2;
        if in_doubt {
            tracing::error!(%other, version, "gossip: nodes have different identity keys and no majority is known");
        }
        in_doubt
    }

    /// Returns the last entry that a node has acknowledged to this leader. Returns 0 if this node
    /// does not lead or is in an older term, because a later leader may have truncated that node's
    /// log.
    fn acknowledged(&self, id: NodeId, term: u64) -> u64 {
        let metrics = self.core.metrics.borrow();
        if metrics.current_term < term {
            return 0;
        }
        let replication = metrics.replication.as_ref();
        let log = replication.and_then(|all| all.get(&id.0).copied().flatten());
        log.map_or(0, |log| log.index)
    }

    /// Returns what this node remembers of a member's process runs.
    fn life_of(&self, id: NodeId) -> Option<Life> {
        self.heard.lock().unwrap_or_else(PoisonError::into_inner).get(&id).map(|heard| heard.life)
    }

    /// Exchanges gossip with a member. Returns false if this node must stop.
    async fn tell(&self, member: &Member) -> bool {
        let life = self.life_of(member.id);
        let (had, had_before) = (life.map_or(0, |it| it.before), life.map(|it| it.started));
        let own = PulseWord { had, had_before, ..self.own() };
        let answer = self.core.peers.call(member, PeerCall::Pulse, &own, self.interval).await;
        let answer: Result<PulseWord, _> = answer;
        let Ok(answer) = answer else { return true };
        self.hear(member.id, &answer);
        self.goes_on(answer.had)
    }

    /// Stops this node if it started with fewer entries than it `had` before. Returns false in that
    /// case.
    fn goes_on(&self, had: u64) -> bool {
        let (node, holds) = (self.core.node, self.life.held);
        let goes_on = had <= holds;
        if !goes_on {
            (self.core.fatal)(Fatal::WentBack { node, had, holds });
        }
        goes_on
    }

    /// Keeps an unfit node from leading. A node with a skewed clock neither campaigns nor stays
    /// leader. One with a nearly full disk defers to nodes with free space, if there are any.
    fn judge_fitness(&self) {
        let voters = members::voters(&self.core.metrics.borrow());
        let (off, full) = (self.core.clocks.is_off(&voters), self.core.gate.is_full());
        let yields = off || self.core.gate.is_stopping() || (full && self.handover.is_led());
        self.core.raft.runtime_config().elect(!yields);
        self.core.gate.set_clock_off(off);
        let successors = if off { voters } else { self.fit(voters) };
        let goes = off || full && !successors.is_empty();
        if goes && self.core.leads() && !self.core.gate.is_handing_over() {
            let handover = self.handover.clone();
            self.core.tasks.spawn("leadership-transfer", async move {
                handover.give_to(&successors).await;
            });
        }
    }

    /// Returns the nodes that recently reported being fit to lead.
    fn fit(&self, mut nodes: Vec<NodeId>) -> Vec<NodeId> {
        let heard = self.heard.lock().unwrap_or_else(PoisonError::into_inner);
        nodes.retain(|id| heard.get(id).is_some_and(|it| !it.unfit && self.is_recent(it)));
        nodes
    }
}
