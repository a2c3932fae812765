//! One simulated machine. Its disk and clock survive a restart, but its running tasks do not.

use super::background::run_workers;
use super::clock::NodeClock;
use super::mesh::{Link, Mesh, Node};
use super::seed::Seed;
use super::trace::Trace;
use ledger::model::FeatureLevel;
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;
use replica::history::MemoryStorage;
use replica::{
    BackgroundExecutor, CheckpointPolicy, ClusterIdentity, Dependencies, ElectionTiming,
    EventRingLimits, Fatal, Job, NodeId, Replica, Settings, StartError, TaskGroup,
};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use store::disk::{Disk, FaultCounters, MemoryDisk, Operation, read_whole};
use store::identity::{Identity, IdentityError, claim_identity};

/// The cluster identity shared by all nodes of a run.
pub const CLUSTER_IDENTITY: ClusterIdentity = ClusterIdentity { cluster: 7, fingerprint: [3; 32] };

/// A simulated machine and the node that runs on it.
pub struct Machine {
    pub id: u64,
    pub disk: MemoryDisk,
    pub clock: Arc<NodeClock>,
    /// The highest feature level that the machine's binary supports.
    pub level: FeatureLevel,
    /// The node's election timeouts.
    pub election: ElectionTiming,
    /// The node's checkpoint policy.
    pub checkpoint: CheckpointPolicy,
    segment_bytes: u64,
    ring_limits: EventRingLimits,
    /// Whether a checkpoint was requested from this node and the `Observer` has not counted it yet.
    pub checkpoint_requested: bool,
    /// Whether its disk is nearly full or read-only.
    pub disk_restricted: bool,
    /// The disk's counts of failed operations when the node last started.
    failures_at_start: FaultCounters,
    latency: Arc<DiskLatency>,
    seed: Seed,
    start_count: u64,
    running: Option<Node>,
    /// The fatal error that the running node reported, if any.
    fatal: Arc<Mutex<Option<Fatal>>>,
}

/// The simulated disk's latency model. Each disk operation adds its latency to `owed`, in
/// microseconds, and a background worker then sleeps for that total after its job.
pub struct DiskLatency {
    owed_micros: AtomicU64,
    /// Minimum and maximum sync duration.
    sync_micros: Mutex<(u64, u64)>,
    /// Number of syncs per thousand that stall, and the duration of a stall.
    stalls: Mutex<(u32, u64)>,
    rng: Mutex<ChaCha8Rng>,
}

/// Runs a node's blocking jobs as tasks of its task group, delayed by the disk's latency.
struct SimExecutor {
    task_group: TaskGroup,
    latency: Arc<DiskLatency>,
    disk: MemoryDisk,
}

/// Startup timeout. Long enough for the slowest disk, so exceeding it means a hang.
const START_TIMEOUT: Duration = Duration::from_secs(60);
/// A checkpoint policy with small limits, so that even a short run takes many checkpoints and
/// purges its log often.
const CHECKPOINT_POLICY: CheckpointPolicy = CheckpointPolicy {
    log_bytes: u64::MAX,
    log_entries: 100,
    interval_min: Duration::from_millis(500),
    retained_entries: 20,
};
/// Sync duration range of a healthy disk, in microseconds.
pub const HEALTHY_SYNC_MICROS: (u64, u64) = (300, 2_000);

impl DiskLatency {
    /// Returns a simulated scheduling delay for a worker thread, usually zero.
    fn scheduling_delay(&self) -> Duration {
        let mut rng = self.rng.lock().unwrap_or_else(PoisonError::into_inner);
        Duration::from_millis(if rng.random_ratio(1, 8) { rng.random_range(1..=5) } else { 0 })
    }

    fn add_latency(&self, operation: Operation) {
        let (shortest, longest) = *self.sync_micros.lock().unwrap_or_else(PoisonError::into_inner);
        let micros = match operation {
            // Appending takes one microsecond per 200 bytes, which is 200 MB per second.
            Operation::Append(bytes) => bytes / 200,
            Operation::Sync | Operation::SyncDirectory => {
                let (permille, stall_micros) =
                    *self.stalls.lock().unwrap_or_else(PoisonError::into_inner);
                let mut rng = self.rng.lock().unwrap_or_else(PoisonError::into_inner);
                let stall = if rng.random_ratio(permille, 1_000) { stall_micros } else { 0 };
                rng.random_range(shortest..=longest) + stall
            }
        };
        self.owed_micros.fetch_add(micros, Ordering::Relaxed);
    }

    /// Makes `permille` syncs per thousand take `micros` microseconds longer.
    pub fn set_stalls(&self, permille: u32, micros: u64) {
        *self.stalls.lock().unwrap_or_else(PoisonError::into_inner) = (permille, micros);
    }

    /// Sets the range of sync durations. Returns whether it changed.
    pub fn set_sync_duration(&self, micros: (u64, u64)) -> bool {
        let mut sync = self.sync_micros.lock().unwrap_or_else(PoisonError::into_inner);
        std::mem::replace(&mut *sync, micros) != micros
    }
}

impl BackgroundExecutor for SimExecutor {
    fn start(&self, _name: &'static str, mut job: Box<dyn Job>) {
        let latency = self.latency.clone();
        let disk = self.disk.clone();
        self.task_group.spawn(async move {
            while job.ready().await {
                tokio::time::sleep(latency.scheduling_delay()).await;
                let announcements = job.work();
                let owed = latency.owed_micros.swap(0, Ordering::Relaxed);
                if owed > 0 {
                    tokio::time::sleep(Duration::from_micros(owed)).await;
                }
                // Make the syncs durable only now, so that a power cut during the simulated latency
                // can still lose their data.
                disk.complete_syncs();
                announcements.run();
            }
        });
    }
}

/// Creates an empty disk with simulated latency.
fn empty_disk(seed: u64, latency: &Arc<DiskLatency>) -> MemoryDisk {
    let disk = MemoryDisk::new(seed);
    let hook = latency.clone();
    disk.set_hook(Some(Arc::new(move |operation, _: &str| hook.add_latency(operation))));
    disk.set_defer_syncs(true);
    disk
}

impl Machine {
    /// Creates a powered-off machine with an empty disk.
    pub fn new(id: u64, seed: Seed, clock: NodeClock) -> Self {
        let latency = Arc::new(DiskLatency {
            owed_micros: AtomicU64::new(0),
            sync_micros: Mutex::new(HEALTHY_SYNC_MICROS),
            stalls: Mutex::new((0, 0)),
            rng: Mutex::new(seed.stream(&format!("pace {id}"))),
        });
        let disk = empty_disk(seed.stream_seed(&format!("disk {id}")), &latency);
        let clock = Arc::new(clock);
        Self {
            id,
            disk,
            clock,
            level: FeatureLevel::NEWEST,
            election: ElectionTiming::default(),
            checkpoint: CHECKPOINT_POLICY,
            segment_bytes: 32 << 10,
            ring_limits: EventRingLimits::default(),
            checkpoint_requested: false,
            disk_restricted: false,
            failures_at_start: FaultCounters::default(),
            latency,
            seed,
            start_count: 0,
            running: None,
            fatal: Arc::default(),
        }
    }

    /// Returns the replica, if the node is running.
    pub fn replica(&self) -> Option<&Replica> {
        self.running.as_ref().map(|running| &running.replica)
    }

    /// Returns the number of checkpoints on the disk.
    pub fn checkpoint_count(&self) -> usize {
        let files = self.disk.list("checkpoints").unwrap_or_default();
        files.iter().filter(|file| file.ends_with(".manifest")).count()
    }

    /// Returns how many times the node was started.
    pub const fn start_count(&self) -> u64 {
        self.start_count
    }

    /// Returns whether a checkpoint was requested from this node since this method was last called.
    pub fn take_checkpoint_request(&mut self) -> bool {
        std::mem::take(&mut self.checkpoint_requested)
    }

    /// Returns whether an injected disk fault has made an operation fail since the node started.
    pub fn hit_disk_fault(&self) -> bool {
        self.disk.fault_counters() != self.failures_at_start
    }

    /// Randomises the node's settings, effective from its next start.
    pub fn randomize_settings(&mut self, rng: &mut ChaCha8Rng) {
        let millis = Duration::from_millis;
        self.checkpoint = CheckpointPolicy {
            log_entries: rng.random_range(40..=160),
            interval_min: millis(rng.random_range(200..=1_000)),
            retained_entries: rng.random_range(5..=40),
            ..CHECKPOINT_POLICY
        };
        self.election = ElectionTiming {
            heartbeat: millis(rng.random_range(70..=110)),
            wait_min: millis(rng.random_range(300..=350)),
            wait_max: millis(rng.random_range(400..=450)),
        };
        self.segment_bytes = rng.random_range(16..=64) << 10;
        self.ring_limits =
            EventRingLimits { events: rng.random_range(64..=4_096), ..self.ring_limits };
    }

    /// Returns the disk's latency model.
    pub fn latency(&self) -> &DiskLatency {
        &self.latency
    }

    /// Returns the fatal error that the node reported, if any.
    pub fn fatal_error(&self) -> Option<Fatal> {
        self.fatal.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Starts the node from its disk.
    ///
    /// # Errors
    /// Fails if the stored data cannot be used.
    pub async fn start(&mut self, mesh: &Arc<Mesh>, trace: &Trace) -> Result<(), StartError> {
        self.start_count += 1;
        self.failures_at_start = self.disk.fault_counters();
        let id = self.id;
        let start_number = self.start_count;
        *self.fatal.lock().unwrap_or_else(PoisonError::into_inner) = None;
        let settings = self.settings()?;
        let task_group =
            TaskGroup::new(self.seed.stream_seed(&format!("raft {id} {start_number}")));
        let fatal = self.fatal.clone();
        let fatal_trace = trace.clone();
        let dependencies = Dependencies {
            disk: Arc::new(self.disk.clone()),
            index: Box::new(MemoryStorage),
            network: Arc::new(Link { mesh: mesh.clone(), from: id }),
            clock: self.clock.clone(),
            background: Arc::new(SimExecutor {
                task_group: task_group.clone(),
                latency: self.latency.clone(),
                disk: self.disk.clone(),
            }),
            on_fatal: Arc::new(move |reason| {
                fatal_trace.add_line(format_args!("node {id} fatal {reason}"));
                let mut fatal = fatal.lock().unwrap_or_else(PoisonError::into_inner);
                fatal.get_or_insert(reason);
            }),
        };
        let starting = task_group.spawn(Replica::start(settings, dependencies));
        let started = match tokio::time::timeout(START_TIMEOUT, starting).await {
            Ok(Ok(started)) => started,
            Ok(Err(error)) => Err(StartError::Raft { reason: error.to_string() }),
            Err(_) => {
                let reason = format!("the node did not start within {START_TIMEOUT:?}");
                Err(StartError::Raft { reason })
            }
        };
        let replica = match started {
            Ok(replica) => replica,
            Err(error) => {
                task_group.abort_all();
                return Err(error);
            }
        };
        task_group.spawn(run_workers(
            replica.clone(),
            trace.clone(),
            mesh.counters.clone(),
            Arc::clone(&mesh.inbox),
            Arc::clone(&mesh.carriers),
        ));
        let node = Node { task_group, replica };
        mesh.attach(id, node.clone());
        self.running = Some(node);
        Ok(())
    }

    fn settings(&self) -> Result<Settings, StartError> {
        let identity = Identity {
            cluster: CLUSTER_IDENTITY.cluster,
            node: self.id,
            incarnation: u128::from(self.seed.stream_seed(&format!("store {}", self.id))),
            fingerprint: CLUSTER_IDENTITY.fingerprint,
        };
        let claimed =
            claim_identity(&self.disk, "node", &identity).map_err(|error| match error {
                IdentityError::Store(error) => StartError::Store(error),
                error => StartError::InvalidSettings { reason: error.to_string() },
            })?;
        let mut settings = Settings::new(NodeId(self.id), CLUSTER_IDENTITY, 1, claimed.incarnation);
        settings.supported_level = self.level;
        settings.checkpoint = self.checkpoint;
        settings.election = self.election;
        settings.segment_bytes = self.segment_bytes;
        settings.event_buffer = self.ring_limits;
        settings.free_bytes_min = 16 << 10;
        Ok(settings)
    }

    /// Scans every file on the disk for canaries: fixed parts of the simulated names and CURPs that
    /// must never be stored.
    pub fn scan_for_leaks(&self, mesh: &Mesh) {
        for directory in ["", "log", "journal", "checkpoints", "node"] {
            for name in self.disk.list(directory).unwrap_or_default() {
                let file = if directory.is_empty() { name } else { format!("{directory}/{name}") };
                let size = self.disk.size(&file).unwrap_or(0);
                let mut bytes = vec![0; usize::try_from(size).unwrap_or(0)];
                let read = self.disk.read_at(&file, 0, &mut bytes).unwrap_or(0);
                mesh.scan_for_leaks(&bytes[..read], || format!("{file} of node {}", self.id));
            }
        }
    }

    /// Stops the node and aborts all its tasks. Returns whether it was running.
    pub fn abort(&mut self, mesh: &Mesh) -> bool {
        self.scan_for_leaks(mesh);
        mesh.detach(self.id);
        let Some(running) = self.running.take() else {
            return false;
        };
        running.task_group.abort_all();
        true
    }

    /// Cuts the power, which loses part of the unsynced data. Returns whether the node was running.
    pub fn power_cut(&mut self, mesh: &Mesh) -> bool {
        let was_running = self.abort(mesh);
        self.disk.power_cut();
        was_running
    }

    /// Returns a copy of the disk as a power cut would leave it.
    pub fn copy_disk(&self, seed: u64) -> MemoryDisk {
        let copy = self.disk.fork(seed);
        copy.power_cut();
        copy
    }

    /// Flips a bit in a random file that is no longer written to: a checkpoint file, or any segment
    /// but the newest. Returns false if there is no such file.
    pub fn corrupt(&mut self, seed: u64) -> bool {
        let mut files = Vec::new();
        for directory in ["log", "journal", "checkpoints"] {
            let names = self.disk.list(directory).unwrap_or_default();
            let mut segments: Vec<_> = names.iter().filter(|n| n.ends_with(".seg")).collect();
            segments.pop();
            let sealed = [".manifest", ".pack"];
            let others = names.iter().filter(|name| sealed.iter().any(|end| name.ends_with(end)));
            files.extend(segments.into_iter().chain(others).map(|n| format!("{directory}/{n}")));
        }
        let mut seed = ChaCha8Rng::seed_from_u64(seed);
        let Some(file) = files.choose(&mut seed) else { return false };
        let size = self.disk.size(file).unwrap_or(0).max(1);
        let offset = seed.random_range(0..size);
        let bit = seed.random_range(0..8);
        self.disk.corrupt(file, offset, 1 << bit).is_ok()
    }

    /// Flips a bit in the last value of the newest checkpoint's first chunk of patients' details.
    /// Returns false if the node is not running, or has no such chunk.
    pub fn corrupt_details(&mut self) -> bool {
        let find = || {
            let checkpoint = self.replica()?.newest_checkpoint().ok()??;
            let index = checkpoint.chunks().iter().position(|chunk| chunk.name == "values-0")?;
            let (_, chunk) = checkpoint.chunk(index)?.ok()?;

            self.disk.list("checkpoints").ok()?.into_iter().rev().find_map(|name| {
                let file = format!("checkpoints/{name}");
                let bytes = read_whole(&self.disk, &file, u64::MAX).ok()?;
                let start = bytes.windows(chunk.len()).position(|window| window == chunk)?;
                Some((file, (start + chunk.len() - 1) as u64))
            })
        };
        find().is_some_and(|(file, offset)| self.disk.corrupt(&file, offset, 1).is_ok())
    }

    /// Silently replaces the disk with an empty one, keeping the node's identity.
    pub fn lose_disk(&mut self, mesh: &Mesh) -> bool {
        let was_running = self.abort(mesh);
        let number = self.seed.stream_seed(&format!("disk {} {}", self.id, self.start_count));
        self.disk = empty_disk(number, &self.latency);
        was_running
    }

    /// Kills the process. Written data remains but may not be durable. Returns whether the node was
    /// running.
    pub fn kill(&mut self, mesh: &Mesh) -> bool {
        let was_running = self.abort(mesh);
        self.disk.process_restart();
        was_running
    }
}
