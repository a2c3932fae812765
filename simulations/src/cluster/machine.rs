//! One simulated machine. Its disk and clock survive restarts; its task group does not.

use super::background::run_workers;
use super::clock::NodeClock;
use super::mesh::{Link, Mesh, Node};
use super::seed::Seed;
use super::trace::Trace;
use ledger::model::FeatureLevel;
use rand::seq::IndexedRandom;
use rand::{Rng, SeedableRng};
use rand_chacha::ChaCha8Rng;
use replica::history::MemoryRoom;
use replica::{
    Background, CheckpointPolicy, Election, Fatal, House, Job, NodeId, Pact, Parts, Replica,
    RingBounds, Settings, StartError,
};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use store::disk::{Disk, MemoryDisk, Operation, Refusals};
use store::identity::{Identity, IdentityError, claim_identity};

/// The cluster identity shared by all nodes of a run.
pub const PACT: Pact = Pact { cluster: 7, fingerprint: [3; 32] };

/// A simulated machine and the node that runs on it.
pub struct Machine {
    pub id: u64,
    pub disk: MemoryDisk,
    pub clock: Arc<NodeClock>,
    /// The highest feature level that its binary supports.
    pub level: FeatureLevel,
    /// The node's election timeouts.
    pub election: Election,
    /// The node's checkpoint policy.
    pub checkpoint: CheckpointPolicy,
    segment_bytes: u64,
    ring: RingBounds,
    /// Whether a requested checkpoint has not been observed yet.
    pub asked_for_checkpoint: bool,
    /// Whether its disk is nearly full or read-only.
    pub choked: bool,
    /// The disk's counts of failed operations when the node last started.
    refused: Refusals,
    pace: Arc<DiskPace>,
    seed: Seed,
    lives: u64,
    alive: Option<Node>,
    /// The fatal error that the running node reported, if any.
    fatal: Arc<Mutex<Option<Fatal>>>,
}

/// The disk's latency model. `owed` is the accumulated latency, in microseconds, that has not been
/// slept yet.
pub struct DiskPace {
    owed: AtomicU64,
    /// Minimum and maximum sync duration.
    sync: Mutex<(u64, u64)>,
    /// Number of syncs per thousand that stall, and the duration of a stall.
    stalls: Mutex<(u32, u64)>,
    chance: Mutex<ChaCha8Rng>,
}

/// Runs a node's blocking jobs as tasks of its task group, delayed by the disk's latency.
struct Workers {
    house: House,
    pace: Arc<DiskPace>,
    disk: MemoryDisk,
}

/// Startup timeout. Long enough for the slowest disk, so exceeding it means a hang.
const START: Duration = Duration::from_secs(60);
/// Small limits, so that a run has many checkpoints, purges and segment rotations.
const CHECKPOINTS: CheckpointPolicy = CheckpointPolicy {
    log_bytes: u64::MAX,
    log_entries: 100,
    interval_min: Duration::from_millis(500),
    entries_kept: 20,
};
/// Sync duration range of a healthy disk, in microseconds.
pub const HEALTHY_SYNC: (u64, u64) = (300, 2_000);

impl DiskPace {
    /// Returns a simulated scheduling delay for a worker thread, usually zero.
    fn late(&self) -> Duration {
        let mut chance = self.chance.lock().unwrap_or_else(PoisonError::into_inner);
        Duration::from_millis(if chance.random_ratio(1, 8) {
            chance.random_range(1..=5)
        } else {
            0
        })
    }

    fn operate(&self, operation: Operation) {
        let (shortest, longest) = *self.sync.lock().unwrap_or_else(PoisonError::into_inner);
        let micros = match operation {
            // 200 MB per second.
            Operation::Append(bytes) => bytes / 200,
            Operation::Sync | Operation::SyncDirectory => {
                let (often, long) = *self.stalls.lock().unwrap_or_else(PoisonError::into_inner);
                let mut chance = self.chance.lock().unwrap_or_else(PoisonError::into_inner);
                let stall = if chance.random_ratio(often, 1_000) { long } else { 0 };
                chance.random_range(shortest..=longest) + stall
            }
        };
        self.owed.fetch_add(micros, Ordering::Relaxed);
    }

    /// Makes `permille` syncs per thousand take `micros` microseconds longer.
    pub fn set_stalls(&self, permille: u32, micros: u64) {
        *self.stalls.lock().unwrap_or_else(PoisonError::into_inner) = (permille, micros);
    }

    /// Sets the range of sync durations. Returns whether it changed.
    pub fn set_sync(&self, micros: (u64, u64)) -> bool {
        let mut sync = self.sync.lock().unwrap_or_else(PoisonError::into_inner);
        std::mem::replace(&mut *sync, micros) != micros
    }
}

impl Background for Workers {
    fn start(&self, _name: &'static str, mut job: Box<dyn Job>) {
        let (pace, disk) = (self.pace.clone(), self.disk.clone());
        self.house.spawn(async move {
            while job.ready().await {
                tokio::time::sleep(pace.late()).await;
                let announcements = job.work();
                let owed = pace.owed.swap(0, Ordering::Relaxed);
                if owed > 0 {
                    tokio::time::sleep(Duration::from_micros(owed)).await;
                }
                // Until this point, a power cut could still lose what the last sync was writing.
                disk.settle();
                announcements.announce();
            }
        });
    }
}

/// Creates an empty disk with simulated latency.
fn empty_disk(seed: u64, pace: &Arc<DiskPace>) -> MemoryDisk {
    let disk = MemoryDisk::new(seed);
    let hook = pace.clone();
    disk.set_hook(Some(Arc::new(move |operation, _: &str| hook.operate(operation))));
    disk.set_syncs_linger(true);
    disk
}

impl Machine {
    /// Creates a powered-off machine with an empty disk.
    pub fn new(id: u64, seed: Seed, clock: NodeClock) -> Self {
        let pace = Arc::new(DiskPace {
            owed: AtomicU64::new(0),
            sync: Mutex::new(HEALTHY_SYNC),
            stalls: Mutex::new((0, 0)),
            chance: Mutex::new(seed.stream(&format!("pace {id}"))),
        });
        let disk = empty_disk(seed.number(&format!("disk {id}")), &pace);
        let clock = Arc::new(clock);
        Self {
            id,
            disk,
            clock,
            level: FeatureLevel::NEWEST,
            election: Election::default(),
            checkpoint: CHECKPOINTS,
            segment_bytes: 32 << 10,
            ring: RingBounds::default(),
            asked_for_checkpoint: false,
            choked: false,
            refused: Refusals::default(),
            pace,
            seed,
            lives: 0,
            alive: None,
            fatal: Arc::default(),
        }
    }

    /// Returns the replica, if the node is running.
    pub fn replica(&self) -> Option<&Replica> {
        self.alive.as_ref().map(|alive| &alive.replica)
    }

    /// Returns the number of checkpoints on the disk.
    pub fn checkpoints_kept(&self) -> usize {
        let files = self.disk.list("checkpoints").unwrap_or_default();
        files.iter().filter(|file| file.ends_with(".manifest")).count()
    }

    /// Returns how many times the node was started.
    pub const fn lives(&self) -> u64 {
        self.lives
    }

    /// Returns whether a checkpoint was requested since the last call.
    pub fn take_request(&mut self) -> bool {
        std::mem::take(&mut self.asked_for_checkpoint)
    }

    /// Returns whether an injected disk fault has made an operation fail since the node started.
    pub fn met_a_fault(&self) -> bool {
        self.disk.refusals() != self.refused
    }

    /// Randomises the node's settings, effective from its next start.
    pub fn retune(&mut self, chance: &mut ChaCha8Rng) {
        let millis = Duration::from_millis;
        self.checkpoint = CheckpointPolicy {
            log_entries: chance.random_range(40..=160),
            interval_min: millis(chance.random_range(200..=1_000)),
            entries_kept: chance.random_range(5..=40),
            ..CHECKPOINTS
        };
        self.election = Election {
            heartbeat: millis(chance.random_range(70..=110)),
            wait_min: millis(chance.random_range(300..=350)),
            wait_max: millis(chance.random_range(400..=450)),
        };
        self.segment_bytes = chance.random_range(16..=64) << 10;
        self.ring = RingBounds { events: chance.random_range(64..=4_096), ..self.ring };
    }

    /// Returns the disk's latency model.
    pub fn pace(&self) -> &DiskPace {
        &self.pace
    }

    /// Returns the fatal error that the node reported, if any.
    pub fn fatal(&self) -> Option<Fatal> {
        self.fatal.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Starts the node from its disk.
    ///
    /// # Errors
    /// Fails if the stored data cannot be used.
    pub async fn start(&mut self, mesh: &Arc<Mesh>, trace: &Trace) -> Result<(), StartError> {
        self.lives += 1;
        self.refused = self.disk.refusals();
        let (id, life) = (self.id, self.lives);
        *self.fatal.lock().unwrap_or_else(PoisonError::into_inner) = None;
        let settings = self.settings()?;
        let house = House::new(self.seed.number(&format!("raft {id} {life}")));
        let fatal = self.fatal.clone();
        let told = trace.clone();
        let parts = Parts {
            disk: Arc::new(self.disk.clone()),
            index: Box::new(MemoryRoom),
            network: Arc::new(Link { mesh: mesh.clone(), from: id }),
            clock: self.clock.clone(),
            background: Arc::new(Workers {
                house: house.clone(),
                pace: self.pace.clone(),
                disk: self.disk.clone(),
            }),
            fatal: Arc::new(move |reason| {
                told.line(format_args!("node {id} fatal {reason}"));
                let mut fatal = fatal.lock().unwrap_or_else(PoisonError::into_inner);
                fatal.get_or_insert(reason);
            }),
        };
        let starting = house.spawn(Replica::start(settings, parts));
        let started = match tokio::time::timeout(START, starting).await {
            Ok(Ok(started)) => started,
            Ok(Err(error)) => Err(StartError::Agreement { reason: error.to_string() }),
            Err(_) => {
                let reason = format!("the node did not start within {START:?}");
                Err(StartError::Agreement { reason })
            }
        };
        let replica = match started {
            Ok(replica) => replica,
            Err(error) => {
                house.raze();
                return Err(error);
            }
        };
        house.spawn(run_workers(replica.clone(), trace.clone(), mesh.tally.clone()));
        let node = Node { house, replica };
        mesh.attach(id, node.clone());
        self.alive = Some(node);
        Ok(())
    }

    fn settings(&self) -> Result<Settings, StartError> {
        let identity = Identity {
            cluster: PACT.cluster,
            node: self.id,
            incarnation: u128::from(self.seed.number(&format!("store {}", self.id))),
            fingerprint: PACT.fingerprint,
        };
        let claimed = claim_identity(&self.disk, "node", &identity);
        let claimed = claimed.map_err(|error| match error {
            IdentityError::Store(error) => StartError::Store(error),
            error => StartError::Settings { reason: error.to_string() },
        })?;
        let mut settings = Settings::new(NodeId(self.id), PACT, 1, claimed.incarnation);
        settings.level = self.level;
        settings.checkpoint = self.checkpoint;
        settings.election = self.election;
        settings.segment_bytes = self.segment_bytes;
        settings.ring = self.ring;
        settings.free_bytes_min = 16 << 10;
        Ok(settings)
    }

    /// Scans every file on the disk for canaries.
    pub fn search(&self, mesh: &Mesh) {
        for directory in ["", "log", "journal", "checkpoints", "node"] {
            for name in self.disk.list(directory).unwrap_or_default() {
                let file = if directory.is_empty() { name } else { format!("{directory}/{name}") };
                let size = self.disk.size(&file).unwrap_or(0);
                let mut bytes = vec![0; usize::try_from(size).unwrap_or(0)];
                let read = self.disk.read_at(&file, 0, &mut bytes).unwrap_or(0);
                mesh.search(&bytes[..read], || format!("{file} of node {}", self.id));
            }
        }
    }

    /// Stops the node and aborts all its tasks. Returns whether it was running.
    pub fn end(&mut self, mesh: &Mesh) -> bool {
        self.search(mesh);
        mesh.detach(self.id);
        let Some(alive) = self.alive.take() else {
            return false;
        };
        alive.house.raze();
        true
    }

    /// Cuts the power, which loses part of the unsynced data. Returns whether the node was running.
    pub fn power_cut(&mut self, mesh: &Mesh) -> bool {
        let lived = self.end(mesh);
        self.disk.power_cut();
        lived
    }

    /// Returns a copy of the disk as a power cut would leave it.
    pub fn copy_disk(&self, seed: u64) -> MemoryDisk {
        let copy = self.disk.fork(seed);
        copy.power_cut();
        copy
    }

    /// Flips a bit in one of the sealed files. Returns false if there is none.
    pub fn rot(&mut self, chance: u64) -> bool {
        let mut files = Vec::new();
        for directory in ["log", "journal", "checkpoints"] {
            let names = self.disk.list(directory).unwrap_or_default();
            let mut segments: Vec<_> = names.iter().filter(|n| n.ends_with(".seg")).collect();
            segments.pop();
            let sealed = [".manifest", ".pack"];
            let others = names.iter().filter(|name| sealed.iter().any(|end| name.ends_with(end)));
            files.extend(segments.into_iter().chain(others).map(|n| format!("{directory}/{n}")));
        }
        let mut chance = ChaCha8Rng::seed_from_u64(chance);
        let Some(file) = files.choose(&mut chance) else { return false };
        let size = self.disk.size(file).unwrap_or(0).max(1);
        let (offset, bit) = (chance.random_range(0..size), chance.random_range(0..8));
        self.disk.corrupt(file, offset, 1 << bit).is_ok()
    }

    /// Silently replaces the disk with an empty one, keeping the node's identity.
    pub fn lose_disk(&mut self, mesh: &Mesh) -> bool {
        let lived = self.end(mesh);
        let number = self.seed.number(&format!("disk {} {}", self.id, self.lives));
        self.disk = empty_disk(number, &self.pace);
        lived
    }

    /// Kills the process. Written data remains but may not be durable. Returns whether the node was
    /// running.
    pub fn kill(&mut self, mesh: &Mesh) -> bool {
        let lived = self.end(mesh);
        self.disk.process_restart();
        lived
    }
}
