//! An in-process test cluster with a simulated network, disks and clocks.

use bytes::Bytes;
use ledger::model::{Institution, InstitutionCode, Moment, RequestId, Text};
use ledger::operations::PutInstitution;
use ledger::{Applied, Command, Operation};
use replica::history::MemoryStorage;
use replica::{
    BackgroundExecutor, CheckpointPolicy, Clock, ClusterIdentity, Dependencies, ElectionTiming,
    Fatal, Instant, Job, Member, Network, NodeId, PeerCall, ProposeError, Replica, Role, Settings,
    StartError, Unreachable,
};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicI64, AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use store::disk::MemoryDisk;
use store::identity::{Identity, claim_identity};
use tokio::sync::watch;

pub const CLUSTER_IDENTITY: ClusterIdentity = ClusterIdentity { cluster: 7, fingerprint: [3; 32] };

/// The time at which the simulated clocks start, in Unix seconds (a date in 2027).
const START_SECONDS: u64 = 1_800_000_000;

/// The in-memory network and its partitions.
#[derive(Default)]
pub struct Mesh {
    nodes: Mutex<BTreeMap<u64, (u64, Replica)>>,
    epochs: AtomicU64,
    isolated: Mutex<BTreeSet<u64>>,
    /// The node that can call its peers but cannot be called, or 0.
    pub firewalled: AtomicU64,
    /// The node whose calls, in both directions, get no response, or 0.
    pub frozen: AtomicU64,
    /// The calls that are refused, as (caller, callee).
    pub refused_links: Mutex<BTreeSet<(u64, u64)>>,
    /// The number of peer calls made so far, by kind.
    pub calls: Mutex<BTreeMap<PeerCall, u64>>,
}

struct Link {
    mesh: Arc<Mesh>,
    from: u64,
    epoch: u64,
}

impl Mesh {
    /// Isolates a node from all others, or reconnects it.
    pub fn set_isolated(&self, node: u64, cut: bool) {
        let mut cuts = self.isolated.lock().unwrap();
        if cut {
            cuts.insert(node)
        } else {
            cuts.remove(&node)
        };
    }

    pub fn count(&self, call: PeerCall) -> u64 {
        self.calls.lock().unwrap().get(&call).copied().unwrap_or(0)
    }

    fn is_isolated(&self, node: u64) -> bool {
        self.isolated.lock().unwrap().contains(&node)
    }
}

#[async_trait::async_trait]
impl Network for Link {
    async fn call(
        &self,
        to: &Member,
        call: PeerCall,
        body: Bytes,
        deadline: Instant,
    ) -> Result<Bytes, Unreachable> {
        let not_sent = |reason: &str| Unreachable::NotSent { reason: reason.to_owned() };
        tokio::time::sleep(Duration::from_micros(200)).await;
        let peer = self.mesh.nodes.lock().unwrap().get(&to.id.0).cloned();
        let current_epoch =
            self.mesh.nodes.lock().unwrap().get(&self.from).map(|(epoch, _)| *epoch);
        let Some((_, peer)) = peer else {
            return Err(not_sent("the peer is down"));
        };
        let dead = current_epoch.is_some_and(|epoch| epoch != self.epoch);
        if dead || self.mesh.is_isolated(self.from) || self.mesh.is_isolated(to.id.0) {
            return Err(not_sent("the link is cut"));
        }
        if [self.from, to.id.0].contains(&self.mesh.frozen.load(Ordering::Relaxed)) {
            tokio::time::sleep_until(deadline).await;
            return Err(Unreachable::OutcomeUnknown { reason: String::from("timed out") });
        }
        if self.mesh.firewalled.load(Ordering::Relaxed) == to.id.0 {
            return std::future::pending().await;
        }
        if self.mesh.refused_links.lock().unwrap().contains(&(self.from, to.id.0)) {
            return Err(not_sent("the connection is refused"));
        }
        *self.mesh.calls.lock().unwrap().entry(call).or_default() += 1;
        let response = tokio::time::timeout_at(deadline, peer.handle_peer_call(call, body)).await;
        tokio::time::sleep(Duration::from_micros(200)).await;
        if self.mesh.is_isolated(self.from) || self.mesh.is_isolated(to.id.0) {
            return Err(Unreachable::OutcomeUnknown { reason: String::from("the link was cut") });
        }
        match response {
            Ok(Ok(response)) => Ok(response),
            Ok(Err(error)) => Err(not_sent(&error.to_string())),
            Err(_) => Err(Unreachable::OutcomeUnknown { reason: String::from("timed out") }),
        }
    }
}

/// A node's clock: simulated time plus a configurable skew.
pub struct SimulatedClock {
    start: Instant,
    pub skew_millis: AtomicI64,
}

impl Clock for SimulatedClock {
    fn now(&self) -> Moment {
        let true_micros = START_SECONDS * 1_000_000 + self.start.elapsed().as_micros() as u64;
        let skew_micros = self.skew_millis.load(Ordering::Relaxed) * 1_000;
        Moment::from_micros(true_micros.saturating_add_signed(skew_micros))
    }

    fn monotonic(&self) -> Duration {
        self.start.elapsed()
    }
}

/// Runs a node's background jobs as tasks, and can stall its log writer.
struct Executor {
    node: u64,
    stalled_log: watch::Receiver<Option<u64>>,
}

impl BackgroundExecutor for Executor {
    fn start(&self, name: &'static str, mut job: Box<dyn Job>) {
        let node = self.node;
        let mut stalled_log = self.stalled_log.clone();
        tokio::spawn(async move {
            while job.ready().await {
                if name == "log" {
                    drop(stalled_log.wait_for(|stalled| *stalled != Some(node)).await);
                }
                job.work().run();
            }
        });
    }
}

/// A test cluster.
pub struct World {
    /// The node whose log writes do not complete.
    pub stalled_log: watch::Sender<Option<u64>>,
    pub mesh: Arc<Mesh>,
    pub disks: BTreeMap<u64, MemoryDisk>,
    pub clocks: BTreeMap<u64, Arc<SimulatedClock>>,
    pub fatal: Arc<Mutex<Vec<(u64, Fatal)>>>,
    pub tune: fn(&mut Settings),
    start: Instant,
    seeds: u64,
    requests: u64,
}

impl World {
    /// Starts and bootstraps a cluster of `nodes` nodes.
    pub async fn new(nodes: u64) -> Self {
        Self::with_settings(nodes, |_| {}).await
    }

    /// Like `new`, with `tune` applied to each node's settings.
    pub async fn with_settings(nodes: u64, tune: fn(&mut Settings)) -> Self {
        let mut world = Self {
            stalled_log: watch::Sender::new(None),
            mesh: Arc::default(),
            disks: BTreeMap::new(),
            clocks: BTreeMap::new(),
            fatal: Arc::default(),
            tune,
            start: Instant::now(),
            seeds: 0,
            requests: 0,
        };
        for id in 1..=nodes {
            world.start(id).await;
        }
        let members = (1..=nodes).map(member).collect();
        world.node(1).initialize(members).await.unwrap();
        world.leader().await;
        world
    }

    /// Returns the settings for a node.
    pub fn settings(&self, id: u64) -> Settings {
        let mut settings = Settings::new(NodeId(id), CLUSTER_IDENTITY, 1, 0);
        settings.election = ElectionTiming {
            heartbeat: Duration::from_millis(100),
            wait_min: Duration::from_millis(300),
            wait_max: Duration::from_millis(500),
        };
        settings.checkpoint = CheckpointPolicy {
            log_bytes: u64::MAX,
            log_entries: u64::MAX,
            interval_min: Duration::from_millis(100),
            retained_entries: 10,
        };
        settings.segment_bytes = 64 << 10;
        settings.free_bytes_min = 0;
        (self.tune)(&mut settings);
        settings
    }

    /// Starts a node from its disk.
    pub async fn start(&mut self, id: u64) -> Replica {
        let settings = self.settings(id);
        self.start_with(id, settings).await
    }

    /// Starts a node from its disk with the given settings.
    pub async fn start_with(&mut self, id: u64, settings: Settings) -> Replica {
        self.try_start_with(id, settings).await.unwrap()
    }

    /// Like `start_with`, but returns the start error.
    pub async fn try_start_with(
        &mut self,
        id: u64,
        mut settings: Settings,
    ) -> Result<Replica, StartError> {
        self.seeds += 1;
        let disk = self.disks.entry(id).or_insert_with(|| MemoryDisk::new(id)).clone();
        let identity = Identity {
            cluster: settings.cluster_identity.cluster,
            node: id,
            incarnation: u128::from(self.seeds),
            fingerprint: settings.cluster_identity.fingerprint,
        };
        settings.store_id = claim_identity(&disk, "node", &identity).unwrap().incarnation;
        let clock = SimulatedClock { start: self.start, skew_millis: AtomicI64::new(0) };
        let clock = self.clocks.entry(id).or_insert_with(|| Arc::new(clock)).clone();
        let epoch = self.mesh.epochs.fetch_add(1, Ordering::Relaxed);
        let link = Link { mesh: self.mesh.clone(), from: id, epoch };
        let fatal = self.fatal.clone();
        let parts = Dependencies {
            disk: Arc::new(disk),
            index: Box::new(MemoryStorage),
            network: Arc::new(link),
            clock,
            background: Arc::new(Executor { node: id, stalled_log: self.stalled_log.subscribe() }),
            on_fatal: Arc::new(move |reason| fatal.lock().unwrap().push((id, reason))),
        };
        let replica = Replica::start(settings, parts).await?;
        self.mesh.nodes.lock().unwrap().insert(id, (epoch, replica.clone()));
        Ok(replica)
    }

    /// Cuts a node's power. Its disk retains all synced data and some unsynced data.
    pub async fn crash(&mut self, id: u64) {
        let (_, old) = self.mesh.nodes.lock().unwrap().remove(&id).unwrap();
        self.seeds += 1;
        let disk = self.disks[&id].fork(self.seeds);
        disk.power_cut();
        self.disks.insert(id, disk);
        // The old replica's tasks keep running on the discarded disk until they are stopped.
        old.stop().await;
    }

    /// Moves every node's clock.
    pub fn shift_clocks(&self, days: i64) {
        for clock in self.clocks.values() {
            clock.skew_millis.fetch_add(days * 86_400_000, Ordering::Relaxed);
        }
    }

    /// Cuts the power of all running nodes, and starts them with their clocks moved.
    pub async fn restart_after(&mut self, days: i64) {
        let nodes = self.nodes();
        for id in &nodes {
            self.crash(*id).await;
        }
        self.shift_clocks(days);
        for id in nodes {
            self.start(id).await;
        }
        self.leader().await;
    }

    /// Confirms, at a follower, the time that its clock shows.
    pub async fn confirm_time(&self) {
        let id = self.follower().await;
        self.node(id).confirm_time(self.clocks[&id].now(), deadline_in(10)).await.unwrap();
    }

    /// Stops a node gracefully.
    pub async fn stop(&mut self, id: u64) {
        let node = self.node(id);
        node.stop().await;
        self.mesh.nodes.lock().unwrap().remove(&id);
    }

    pub fn node(&self, id: u64) -> Replica {
        self.mesh.nodes.lock().unwrap()[&id].1.clone()
    }

    pub fn nodes(&self) -> Vec<u64> {
        self.mesh.nodes.lock().unwrap().keys().copied().collect()
    }

    /// Waits until a node that is not isolated is the leader, and returns its ID.
    pub async fn leader(&self) -> u64 {
        for _ in 0..2_000 {
            for id in self.nodes() {
                let status = self.node(id).status();
                if status.role == Role::Leader && !self.mesh.is_isolated(id) {
                    return id;
                }
            }
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
        panic!("no leader in 20 s");
    }

    /// Returns the ID of a follower that is not isolated from the network.
    pub async fn follower(&self) -> u64 {
        let leader = self.leader().await;
        self.nodes().into_iter().find(|id| *id != leader && !self.mesh.is_isolated(*id)).unwrap()
    }

    /// A new request id.
    pub fn request(&mut self) -> RequestId {
        self.requests += 1;
        let millis = u128::from(START_SECONDS * 1_000 + self.start.elapsed().as_millis() as u64);
        let uuid = millis << 80 | 0x7 << 76 | 0b10 << 62 | u128::from(self.requests);
        RequestId::Unique(uuid)
    }

    /// Returns a command that succeeds in any state.
    pub fn command(&mut self) -> Command {
        command(self.request(), self.requests)
    }

    /// Proposes one command at a node and returns its outcome.
    pub async fn put(&mut self, id: u64) -> Applied {
        let command = self.command();
        propose(&self.node(id), vec![command]).await.unwrap().remove(0)
    }

    /// Waits until all nodes have applied as much as the leader, and compares their states.
    pub async fn converge(&self) {
        let leader = self.leader().await;
        let expected = self.node(leader).status();
        for id in self.nodes() {
            let read = replica::Consistency::AtLeast(expected.revision);
            self.node(id).read(read, deadline_in(20)).await.unwrap();
        }
        let statuses: Vec<_> = self.nodes().iter().map(|id| self.node(*id).status()).collect();
        for status in &statuses {
            assert_eq!(status.revision, statuses[0].revision, "{statuses:#?}");
            assert_eq!(status.digest, statuses[0].digest, "{statuses:#?}");
        }
    }

    pub fn assert_nothing_fatal(&self) {
        assert_eq!(*self.fatal.lock().unwrap(), []);
    }
}

pub fn member(id: u64) -> Member {
    Member { id: NodeId(id), address: format!("node-{id}") }
}

pub fn command(request: RequestId, number: u64) -> Command {
    let code = InstitutionCode::parse("IMS").unwrap();
    let name = Text::new(&format!("number {number}")).unwrap();
    let operation = Operation::PutInstitution(PutInstitution {
        code,
        institution: Institution::with_name(name),
        expected: None,
    });
    Command { request, ..Command::without_request_id(operation) }
}

pub async fn propose(
    replica: &Replica,
    commands: Vec<Command>,
) -> Result<Vec<Applied>, ProposeError> {
    replica.propose(commands, deadline_in(10)).await
}

pub fn deadline_in(seconds: u64) -> Instant {
    Instant::now() + Duration::from_secs(seconds)
}

pub async fn pause(millis: u64) {
    tokio::time::sleep(Duration::from_millis(millis)).await;
}
