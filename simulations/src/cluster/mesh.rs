//! The simulated network: messages are delayed, lost and duplicated, and links are cut in one or
//! both directions.

use super::clients::forwarded::may_come_twice;
use super::edge::planted;
use super::mutant::Mutant;
use super::tally::{Deed, Fate, Tally};
use super::trace::Trace;
use bytes::Bytes;
use rand::Rng;
use rand::seq::IndexedRandom;
use rand_chacha::ChaCha8Rng;
use replica::{House, Instant, Member, Network, PeerCall, PeerError, Replica, Unreachable};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use store::disk::MemoryDisk;

/// The current network conditions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Weather {
    /// Minimum and maximum message latency, in microseconds.
    pub micros: (u64, u64),
    /// Messages lost, per thousand.
    pub lost: u32,
    /// Messages duplicated, per thousand.
    pub twice: u32,
}

/// Healthy conditions: a network within one city.
pub const FAIR: Weather = Weather { micros: (200, 900), lost: 0, twice: 0 };

/// All nodes and the links between them.
pub struct Mesh {
    state: Mutex<State>,
    trace: Trace,
    /// Counters of message outcomes and other activity.
    pub tally: Tally,
    mutant: Option<Mutant>,
}

struct State {
    chance: ChaCha8Rng,
    weather: Weather,
    /// The running nodes, by ID.
    nodes: BTreeMap<u64, Node>,
    /// Blocked directions, each with the ID of its cut.
    cut: BTreeMap<(u64, u64), u64>,
    /// Number of cuts and install traps so far, used as the next ID.
    cuts: u64,
    /// IDs of the cuts that blocked a message and of the traps that fired.
    met: BTreeSet<u64>,
    ambush: Option<Ambush>,
    /// Nodes whose power was cut by a trap, not yet handled by the supervisor.
    ambushed: Vec<u64>,
    /// Number of install calls that each node has received for the last offered checkpoint.
    installs: BTreeMap<u64, u32>,
    /// The places where a canary was found.
    leaks: Vec<String>,
    /// Number of checkpoints that each node has installed.
    installed: BTreeMap<u64, u64>,
}

/// A running node.
#[derive(Clone)]
pub struct Node {
    /// The task group that runs its tasks.
    pub house: House,
    /// The replica that handles its calls.
    pub replica: Replica,
}

/// A trap that cuts the power of the first node to install a checkpoint, during the installation.
struct Ambush {
    number: u64,
    /// Delay between the final install call and the power cut.
    late: Duration,
    disks: BTreeMap<u64, MemoryDisk>,
}

/// One node's connection to the network.
pub struct Link {
    pub mesh: Arc<Mesh>,
    pub from: u64,
}

impl Mesh {
    /// Creates a healthy network without nodes.
    pub fn new(chance: ChaCha8Rng, trace: Trace, mutant: Option<Mutant>) -> Self {
        let state = State {
            chance,
            weather: FAIR,
            nodes: BTreeMap::new(),
            cut: BTreeMap::new(),
            cuts: 0,
            met: BTreeSet::new(),
            ambush: None,
            ambushed: Vec::new(),
            installs: BTreeMap::new(),
            leaks: Vec::new(),
            installed: BTreeMap::new(),
        };
        Self { state: Mutex::new(state), trace, tally: Tally::default(), mutant }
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
    pub fn set_weather(&self, weather: Weather) -> bool {
        std::mem::replace(&mut self.state().weather, weather) != weather
    }

    /// Blocks these directions and returns the cut's ID.
    pub fn cut(&self, directions: impl IntoIterator<Item = (u64, u64)>) -> u64 {
        let mut state = self.state();
        state.cuts += 1;
        let number = state.cuts;
        state.cut.extend(directions.into_iter().map(|direction| (direction, number)));
        number
    }

    /// Returns whether the cut with this ID blocked a message, or the trap with this ID fired.
    pub fn was_met(&self, cut: u64) -> bool {
        self.state().met.contains(&cut)
    }

    /// Heals all links. Returns whether any was cut.
    pub fn mend(&self) -> bool {
        !std::mem::take(&mut self.state().cut).is_empty()
    }

    /// Sets a trap that cuts the power of the next node to install a checkpoint, `late` after it
    /// starts. Returns the trap's ID for `was_met`.
    pub fn lie_in_ambush(&self, late: Duration, disks: BTreeMap<u64, MemoryDisk>) -> u64 {
        let mut state = self.state();
        state.cuts += 1;
        let number = state.cuts;
        state.ambush = Some(Ambush { number, late, disks });
        number
    }

    /// Removes the trap.
    pub fn lift_ambush(&self) {
        self.state().ambush = None;
    }

    /// Returns the nodes whose power was cut by a trap since the last call.
    pub fn take_ambushed(&self) -> Vec<u64> {
        std::mem::take(&mut self.state().ambushed)
    }

    /// Returns the number of checkpoints that a node has installed from peers.
    pub fn installed(&self, id: u64) -> u64 {
        self.state().installed.get(&id).copied().unwrap_or(0)
    }

    /// Scans bytes for canaries and records where one was found.
    pub fn search(&self, bytes: &[u8], place: impl FnOnce() -> String) {
        if let Some(text) = planted(bytes) {
            self.state().leaks.push(format!("{text} is in {}", place()));
        }
    }

    /// Returns the places where a canary was found.
    pub fn leaks(&self) -> Vec<String> {
        self.state().leaks.clone()
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns a message's latency, or `None` if it is lost.
    fn carry(&self, from: u64, to: u64) -> Option<Duration> {
        let mut state = self.state();
        let weather = state.weather;
        let micros = state.chance.random_range(weather.micros.0..=weather.micros.1);
        let lost = state.chance.random_ratio(weather.lost, 1_000);
        if let Some(cut) = state.cut.get(&(from, to)).copied() {
            state.met.insert(cut);
            self.tally.count(Deed::Cut);
            return None;
        }
        (!lost).then(|| Duration::from_micros(micros))
    }

    fn comes_twice(&self, call: PeerCall, body: &[u8]) -> bool {
        let mut state = self.state();
        let twice = state.weather.twice;
        let comes = state.chance.random_ratio(twice, 1_000)
            && (call != PeerCall::Forward || may_come_twice(body));
        if comes {
            self.tally.count(Deed::Call(call, Fate::Twice));
        }
        comes
    }

    /// Tracks a node's progress with an offered checkpoint, and fires the trap. On the first
    /// install call, a node only prepares and responds that it is not ready.
    fn note(self: &Arc<Self>, to: u64, call: PeerCall) {
        let mut state = self.state();
        let times = match call {
            PeerCall::Offer => 0,
            PeerCall::Install => state.installs.get(&to).copied().unwrap_or(0) + 1,
            _ => return,
        };
        state.installs.insert(to, times);
        let there = |ambush: &mut Ambush| times > 1 && ambush.disks.contains_key(&to);
        let Some(mut ambush) = state.ambush.take_if(there) else { return };
        let (Some(disk), Some(node)) = (ambush.disks.remove(&to), state.nodes.get(&to).cloned())
        else {
            return;
        };
        let mesh = self.clone();
        tokio::spawn(async move {
            tokio::time::sleep(ambush.late).await;
            node.house.raze();
            disk.power_cut();
            let mut state = mesh.state();
            state.met.insert(ambush.number);
            state.ambushed.push(to);
        });
    }

    /// Picks a random running node, as a client would.
    pub fn somebody(&self, chance: &mut ChaCha8Rng) -> Option<(u64, Replica)> {
        let state = self.state();
        let up: Vec<_> = state.nodes.iter().collect();
        let (id, node) = up.choose(chance)?;
        Some((**id, node.replica.clone()))
    }

    fn at(&self, id: u64) -> Option<Node> {
        self.state().nodes.get(&id).cloned()
    }

    /// Returns the response that the active mutant forges for this call, if any.
    fn forged(&self, call: PeerCall) -> Option<Bytes> {
        self.mutant?.forged(call, self.trace.micros())
    }

    /// Delivers a call to the target node, if it is still running, and returns its response.
    async fn deliver(
        self: &Arc<Self>,
        to: u64,
        call: PeerCall,
        body: Bytes,
    ) -> Option<Result<Bytes, PeerError>> {
        let Node { house, replica } = self.at(to)?;
        self.note(to, call);
        if let Some(forged) = self.forged(call) {
            return Some(Ok(forged));
        }
        // Run the handler in the target's task group, so that its work ends with the target and not
        // with the caller. If the target stops meanwhile, no response is sent.
        let answer = house.spawn(async move { replica.answer(call, body).await }).await.ok()?;
        let answer = answer.map(|own| match self.mutant {
            Some(mutant) => mutant.garbled(call, own),
            None => own,
        });
        // The response is empty until the node has installed the checkpoint.
        if call == PeerCall::Install && answer.as_ref().is_ok_and(|answer| !answer.is_empty()) {
            *self.state().installed.entry(to).or_default() += 1;
        }
        Some(answer)
    }

    async fn exchange(
        self: &Arc<Self>,
        (from, to): (u64, u64),
        call: PeerCall,
        body: Bytes,
    ) -> Result<Bytes, Unreachable> {
        self.search(&body, || format!("a message from {from} to {to}: {call:?}"));
        let silence = || std::future::pending::<Result<Bytes, Unreachable>>();
        let Some(there) = self.carry(from, to) else {
            return silence().await;
        };
        tokio::time::sleep(there).await;
        if self.at(to).is_none() {
            // The machine refuses the connection while its process is down.
            return Err(Unreachable::NotSent { reason: String::from("the node is down") });
        }
        let answer = if self.comes_twice(call, &body) {
            let once = self.deliver(to, call, body.clone());
            tokio::join!(once, self.deliver(to, call, body)).1
        } else {
            self.deliver(to, call, body).await
        };
        let (Some(answer), Some(back)) = (answer, self.carry(to, from)) else {
            return silence().await;
        };
        tokio::time::sleep(back).await;
        if let Ok(answer) = &answer {
            self.search(answer, || format!("a response from {to} to {from}: {call:?}"));
        }
        answer.map_err(|error| Unreachable::NotSent { reason: error.to_string() })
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
        let exchange = self.mesh.exchange((self.from, to.id.0), call, body);
        let answer = match tokio::time::timeout_at(until, exchange).await {
            Ok(answer) => answer,
            Err(_) => Err(Unreachable::Unknown { reason: String::from("the deadline passed") }),
        };
        let heard = answer.as_ref().map_or(0, Bytes::len);
        self.mesh.tally.count(Deed::Call(
            call,
            match &answer {
                Ok(_) => Fate::Done,
                Err(Unreachable::NotSent { .. }) => Fate::Refused,
                Err(Unreachable::Unknown { .. }) => Fate::Unknown,
            },
        ));
        self.mesh.trace.line(format_args!("net {}>{} {call:?} {heard}", self.from, to.id.0));
        answer
    }
}
