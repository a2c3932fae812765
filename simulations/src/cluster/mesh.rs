//! The simulated network: messages are delayed, lost and duplicated, and links are cut in one or
//! both directions.

use super::clients::forwarded::may_be_duplicated;
use super::counters::{Activity, CallResult, Counters};
use super::gateway::find_canary;
use super::inbox::Inbox;
use super::mutant::Mutant;
use super::night::Carriers;
use super::trace::Trace;
use bytes::Bytes;
use rand::RngExt;
use rand::seq::IndexedRandom;
use rand_chacha::ChaCha8Rng;
use replica::{Instant, Member, Network, PeerCall, PeerError, Replica, TaskGroup, Unreachable};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use store::disk::MemoryDisk;

/// The current network conditions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NetworkConditions {
    /// Minimum and maximum message latency, in microseconds.
    pub latency_micros: (u64, u64),
    /// Messages lost, per thousand.
    pub lost_permille: u32,
    /// Messages duplicated, per thousand.
    pub duplicated_permille: u32,
}

/// The conditions of a healthy network, modelled on links within one city.
pub const HEALTHY_NETWORK: NetworkConditions =
    NetworkConditions { latency_micros: (200, 900), lost_permille: 0, duplicated_permille: 0 };

/// All nodes and the links between them.
pub struct Mesh {
    state: Mutex<NetworkState>,
    trace: Trace,
    /// Counters of message outcomes and other activity.
    pub counters: Counters,
    /// The receiver of the messages to patients.
    pub inbox: Arc<Inbox>,
    /// The providers of the texts to staff and crews.
    pub carriers: Arc<Carriers>,
    mutant: Option<Mutant>,
}

struct NetworkState {
    rng: ChaCha8Rng,
    conditions: NetworkConditions,
    /// The running nodes, by ID.
    nodes: BTreeMap<u64, Node>,
    /// The blocked directions as (from, to) node IDs, each mapped to the ID of the cut that blocks
    /// it.
    blocked_links: BTreeMap<(u64, u64), u64>,
    /// The nodes that receive no calls, each mapped to the ID of its cut.
    blocked_callees: BTreeMap<u64, u64>,
    /// The number of link cuts and `InstallTrap`s created so far. Both take their IDs from this
    /// counter.
    next_cut_id: u64,
    /// The IDs of the link cuts that have blocked a message, and of the `InstallTrap`s that have
    /// cut a node's power.
    triggered_ids: BTreeSet<u64>,
    trap: Option<InstallTrap>,
    /// The nodes that lost power while installing a checkpoint (see `InstallTrap`) and that
    /// `World::supervise` has not handled yet.
    trapped_nodes: Vec<u64>,
    nodes_with_lost_details: Vec<u64>,
    /// For each node, the number of `PeerCall::Install` calls that it has received since a peer
    /// last offered it a checkpoint.
    install_calls: BTreeMap<u64, u32>,
    /// Descriptions of the files and messages in which a canary (a planted personal identifier) was
    /// found.
    leaks: Vec<String>,
    /// Number of checkpoints that each node has installed.
    install_counts: BTreeMap<u64, u64>,
}

/// A running node.
#[derive(Clone)]
pub struct Node {
    /// The task group that runs its tasks.
    pub task_group: TaskGroup,
    /// The replica that handles its calls.
    pub replica: Replica,
}

/// A pending fault that cuts the power of the next node to install a checkpoint, in the middle of
/// the installation.
struct InstallTrap {
    number: u64,
    /// Delay between the final install call and the power cut.
    delay: Duration,
    disks: BTreeMap<u64, MemoryDisk>,
}

/// One node's connection to the network.
pub struct Link {
    pub mesh: Arc<Mesh>,
    pub from: u64,
}

impl Mesh {
    /// Creates a healthy network without nodes.
    pub fn new(rng: ChaCha8Rng, trace: Trace, mutant: Option<Mutant>) -> Self {
        let state = NetworkState {
            rng,
            conditions: HEALTHY_NETWORK,
            nodes: BTreeMap::new(),
            blocked_links: BTreeMap::new(),
            blocked_callees: BTreeMap::new(),
            next_cut_id: 0,
            triggered_ids: BTreeSet::new(),
            trap: None,
            trapped_nodes: Vec::new(),
            nodes_with_lost_details: Vec::new(),
            install_calls: BTreeMap::new(),
            leaks: Vec::new(),
            install_counts: BTreeMap::new(),
        };
        Self {
            state: Mutex::new(state),
            trace,
            counters: Counters::default(),
            inbox: Arc::default(),
            carriers: Arc::default(),
            mutant,
        }
    }

    /// Connects a node.
    pub fn attach(&self, id: u64, node: Node) {
        self.state().nodes.insert(id, node);
    }

    /// Disconnects a node.
    pub fn detach(&self, id: u64) {
        self.state().nodes.remove(&id);
    }

    /// Sets the network conditions. Returns whether they changed.
    pub fn set_conditions(&self, conditions: NetworkConditions) -> bool {
        std::mem::replace(&mut self.state().conditions, conditions) != conditions
    }

    /// Blocks messages in these `(from, to)` directions between nodes. Returns an ID for this cut,
    /// for use with `has_cut_blocked_message`.
    pub fn cut_links(&self, directions: impl IntoIterator<Item = (u64, u64)>) -> u64 {
        let mut state = self.state();
        state.next_cut_id += 1;
        let number = state.next_cut_id;
        state.blocked_links.extend(directions.into_iter().map(|direction| (direction, number)));
        number
    }

    /// Drops the calls to a node, as a firewall would, but not the responses to its own calls.
    /// Returns an ID for this cut.
    pub fn block_calls_to(&self, id: u64) -> u64 {
        let mut state = self.state();
        state.next_cut_id += 1;
        let number = state.next_cut_id;
        state.blocked_callees.insert(id, number);
        number
    }

    /// Returns whether a call to this node is dropped, and records that its cut had an effect.
    fn drops_call_to(&self, id: u64) -> bool {
        let mut state = self.state();
        let cut = state.blocked_callees.get(&id).copied();
        state.triggered_ids.extend(cut);
        cut.is_some()
    }

    /// Returns whether the link cut with this ID has blocked a message, or the `InstallTrap` with
    /// this ID has cut a node's power.
    pub fn has_cut_blocked_message(&self, cut: u64) -> bool {
        self.state().triggered_ids.contains(&cut)
    }

    /// Heals all links. Returns whether any was cut.
    pub fn heal(&self) -> bool {
        let links = std::mem::take(&mut self.state().blocked_links);
        let callees = std::mem::take(&mut self.state().blocked_callees);
        !links.is_empty() || !callees.is_empty()
    }

    /// Sets a trap that cuts the power of the next node to install a checkpoint, `delay` after it
    /// starts. Returns the trap's ID for `has_cut_blocked_message`.
    pub fn set_install_trap(&self, delay: Duration, disks: BTreeMap<u64, MemoryDisk>) -> u64 {
        let mut state = self.state();
        state.next_cut_id += 1;
        let number = state.next_cut_id;
        state.trap = Some(InstallTrap { number, delay, disks });
        number
    }

    /// Removes the pending `InstallTrap`, so that installing a checkpoint no longer cuts a node's
    /// power.
    pub fn clear_install_trap(&self) {
        self.state().trap = None;
    }

    /// Returns the nodes that lost power while installing a checkpoint, through an `InstallTrap`,
    /// since the last call.
    pub fn take_power_cut_nodes(&self) -> Vec<u64> {
        std::mem::take(&mut self.state().trapped_nodes)
    }

    /// Records that a node failed to read a patient's details.
    pub fn record_lost_details(&self, id: u64) {
        self.state().nodes_with_lost_details.push(id);
    }

    /// Returns the nodes that failed to read a patient's details since the last call.
    pub fn take_nodes_with_lost_details(&self) -> Vec<u64> {
        std::mem::take(&mut self.state().nodes_with_lost_details)
    }

    /// Returns the number of checkpoints that a node has installed from peers.
    pub fn install_count(&self, id: u64) -> u64 {
        self.state().install_counts.get(&id).copied().unwrap_or(0)
    }

    /// Scans `bytes` for canaries (fixed parts of the simulated names and CURPs). If one is found,
    /// records a leak at `location`.
    pub fn scan_for_leaks(&self, bytes: &[u8], location: impl FnOnce() -> String) {
        if let Some(text) = find_canary(bytes) {
            self.state().leaks.push(format!("{text} is in {}", location()));
        }
    }

    /// Returns descriptions of the files and messages in which a canary (a planted personal
    /// identifier) was found.
    pub fn leaks(&self) -> Vec<String> {
        self.state().leaks.clone()
    }

    fn state(&self) -> MutexGuard<'_, NetworkState> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns a message's latency, or `None` if it is lost.
    fn latency(&self, from: u64, to: u64) -> Option<Duration> {
        let mut state = self.state();
        let conditions = state.conditions;
        let micros =
            state.rng.random_range(conditions.latency_micros.0..=conditions.latency_micros.1);
        let lost = state.rng.random_ratio(conditions.lost_permille, 1_000);
        if let Some(cut) = state.blocked_links.get(&(from, to)).copied() {
            state.triggered_ids.insert(cut);
            self.counters.count(Activity::Cut);
            return None;
        }
        (!lost).then(|| Duration::from_micros(micros))
    }

    fn should_duplicate(&self, call: PeerCall, body: &[u8]) -> bool {
        let mut state = self.state();
        let duplicated = state.conditions.duplicated_permille;
        let duplicate = state.rng.random_ratio(duplicated, 1_000)
            && (call != PeerCall::Forward || may_be_duplicated(body));
        if duplicate {
            self.counters.count(Activity::Call(call, CallResult::Duplicated));
        }
        duplicate
    }

    /// Counts the `Install` calls that node `to` has received since it was offered a checkpoint.
    /// From the second call on, fires the `InstallTrap`, if one is set, which cuts the node's
    /// power. The first call is skipped because the node then only prepares and responds that it is
    /// not ready.
    fn track_install(self: &Arc<Self>, to: u64, call: PeerCall) {
        let mut state = self.state();
        let times = match call {
            PeerCall::Offer => 0,
            PeerCall::Install => state.install_calls.get(&to).copied().unwrap_or(0) + 1,
            _ => return,
        };
        state.install_calls.insert(to, times);
        let should_fire = |trap: &mut InstallTrap| times > 1 && trap.disks.contains_key(&to);
        let Some(mut trap) = state.trap.take_if(should_fire) else { return };
        let (Some(disk), Some(node)) = (trap.disks.remove(&to), state.nodes.get(&to).cloned())
        else {
            return;
        };
        let mesh = self.clone();
        tokio::spawn(async move {
            tokio::time::sleep(trap.delay).await;
            node.task_group.abort_all();
            disk.power_cut();
            let mut state = mesh.state();
            state.triggered_ids.insert(trap.number);
            state.trapped_nodes.push(to);
        });
    }

    /// Picks a random running node, as a client would.
    pub fn random_node(&self, rng: &mut ChaCha8Rng) -> Option<(u64, Replica)> {
        let state = self.state();
        let up: Vec<_> = state.nodes.iter().collect();
        let (id, node) = up.choose(rng)?;
        Some((**id, node.replica.clone()))
    }

    fn node(&self, id: u64) -> Option<Node> {
        self.state().nodes.get(&id).cloned()
    }

    /// Returns the response that the active injected bug (`Mutant`) forges for this call, if any.
    fn forged_response(&self, call: PeerCall) -> Option<Bytes> {
        self.mutant?.forged_response(call, self.trace.elapsed_micros())
    }

    /// Delivers a call to the target node, if it is still running, and returns its response.
    async fn deliver(
        self: &Arc<Self>,
        to: u64,
        call: PeerCall,
        body: Bytes,
    ) -> Option<Result<Bytes, PeerError>> {
        let Node { task_group, replica } = self.node(to)?;
        self.track_install(to, call);
        if let Some(forged) = self.forged_response(call) {
            return Some(Ok(forged));
        }
        // Run the handler in the target's task group, so that its work ends with the target and not
        // with the caller. If the target stops meanwhile, no response is sent.
        let response = task_group
            .spawn(async move { replica.handle_peer_call(call, body).await })
            .await
            .ok()?;
        let response = response.map(|original| match self.mutant {
            Some(mutant) => mutant.tamper(call, original),
            None => original,
        });
        // Count a completed installation. A node's response to `Install` is empty until it has
        // installed the checkpoint.
        if call == PeerCall::Install && response.as_ref().is_ok_and(|response| !response.is_empty())
        {
            *self.state().install_counts.entry(to).or_default() += 1;
        }
        Some(response)
    }

    async fn round_trip(
        self: &Arc<Self>,
        (from, to): (u64, u64),
        call: PeerCall,
        body: Bytes,
    ) -> Result<Bytes, Unreachable> {
        self.scan_for_leaks(&body, || format!("a message from {from} to {to}: {call:?}"));
        let silence = || std::future::pending::<Result<Bytes, Unreachable>>();
        if self.drops_call_to(to) {
            return silence().await;
        }
        let Some(outbound) = self.latency(from, to) else {
            return silence().await;
        };
        tokio::time::sleep(outbound).await;
        if self.node(to).is_none() {
            // The machine refuses the connection while its process is down.
            return Err(Unreachable::NotSent { reason: String::from("the node is down") });
        }
        let response = if self.should_duplicate(call, &body) {
            let once = self.deliver(to, call, body.clone());
            tokio::join!(once, self.deliver(to, call, body)).1
        } else {
            self.deliver(to, call, body).await
        };
        let (Some(response), Some(back)) = (response, self.latency(to, from)) else {
            return silence().await;
        };
        tokio::time::sleep(back).await;
        if let Ok(response) = &response {
            self.scan_for_leaks(response, || format!("a response from {to} to {from}: {call:?}"));
        }
        response.map_err(|error| Unreachable::NotSent { reason: error.to_string() })
    }
}

#[async_trait::async_trait]
impl Network for Link {
    async fn call(
        &self,
        to: &Member,
        call: PeerCall,
        body: Bytes,
        until: Instant,
    ) -> Result<Bytes, Unreachable> {
        let exchange = self.mesh.round_trip((self.from, to.id.0), call, body);
        let response = match tokio::time::timeout_at(until, exchange).await {
            Ok(response) => response,
            Err(_) => {
                Err(Unreachable::OutcomeUnknown { reason: String::from("the deadline passed") })
            }
        };
        let response_bytes = response.as_ref().map_or(0, Bytes::len);
        self.mesh.counters.count(Activity::Call(
            call,
            match &response {
                Ok(_) => CallResult::Done,
                Err(Unreachable::NotSent { .. }) => CallResult::Rejected,
                Err(Unreachable::OutcomeUnknown { .. }) => CallResult::Unknown,
            },
        ));
        self.mesh
            .trace
            .add_line(format_args!("net {}>{} {call:?} {response_bytes}", self.from, to.id.0));
        response
    }
}
