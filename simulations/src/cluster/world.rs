//! The machines of a run, and the operations on them.

use super::checkers::restore::DiskImage;
use super::checkers::{Checker, Violation};
use super::clients::operator::{Operator, member};
use super::clock::NodeClock;
use super::machine::{HEALTHY_SYNC_MICROS, Machine};
use super::mesh::{HEALTHY_NETWORK, Mesh};
use super::mutant::Mutant;
use super::observer::Observer;
use super::seed::Seed;
use super::trace::Trace;
use ledger::model::FeatureLevel;
use rand::RngExt;
use rand_chacha::ChaCha8Rng;
use replica::{Fatal, Instant, Replica, Role, StartError};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use store::StoreError;
use store::disk::MemoryDisk;

/// How long a node keeps using a clock reading that it received from a peer, plus a margin.
const CLOCK_READING_LIFETIME: Duration = Duration::from_secs(11);

/// All machines, their network, and the violations found while supervising them.
pub struct World {
    pub machines: BTreeMap<u64, Machine>,
    pub mesh: Arc<Mesh>,
    pub trace: Trace,
    pub mutant: Option<Mutant>,
    /// Whether the cluster's feature level may have been raised to the newest. Once this is set, no
    /// machine gets the older binary.
    pub level_raised: bool,
    /// The operator who replaces lost machines.
    pub operator: Operator,
    seed: Seed,
    start: Instant,
    /// The highest machine ID used so far.
    highest_id: u64,
    /// The machine whose disk was corrupted, if any.
    corrupted_machine: Option<u64>,
    /// The machine whose disk was rolled back, if any.
    pub rolled_back_machine: Option<u64>,
    observer: Observer,
    /// The scheduled start time of each stopped machine.
    pub scheduled_starts: BTreeMap<u64, Instant>,
    /// When each machine's clock was last far ahead.
    clock_ahead_at: BTreeMap<u64, Instant>,
    /// Whether any clock has been ahead by a time that a restarted cluster may follow.
    had_plausible_jump: bool,
    /// Whether so many clocks were far ahead at once that the log's timestamps may have followed
    /// them instead of the true time.
    pub clocks_skewed: bool,
    /// Violations found while starting and supervising nodes.
    pub violations: Vec<Violation>,
    /// A disk from the middle of the run, which the restore checker goes back to.
    pub restore_point: Option<DiskImage>,
}

impl World {
    /// Creates a world of powered-off machines.
    pub fn new(seed: Seed, nodes: u64, trace: Trace, mutant: Option<Mutant>) -> Self {
        let mesh = Arc::new(Mesh::new(seed.stream("network"), trace.clone(), mutant));
        let observer = Observer::new(mesh.counters.clone());
        let mut world = Self {
            machines: BTreeMap::new(),
            mesh,
            trace,
            mutant,
            level_raised: false,
            operator: Operator::new(seed.stream("operator")),
            seed,
            start: Instant::now(),
            highest_id: nodes,
            corrupted_machine: None,
            rolled_back_machine: None,
            observer,
            scheduled_starts: BTreeMap::new(),
            clock_ahead_at: BTreeMap::new(),
            had_plausible_jump: false,
            clocks_skewed: false,
            violations: Vec::new(),
            restore_point: None,
        };
        (1..=nodes).for_each(|id| world.add_machine(id));
        // A quarter of the runs cross the last upgrade, and start with a mix of both releases.
        let is_upgrade =
            mutant == Some(Mutant::LevelsLie) || seed.stream("level").random_ratio(1, 4);
        world.level_raised = !is_upgrade;
        let mut rng = seed.stream("programs");
        (1..=nodes).for_each(|id| world.install_binary(id, &mut rng));
        world
    }

    /// Installs one of the two binary versions on a machine, effective from its next start.
    pub fn install_binary(&mut self, id: u64, rng: &mut ChaCha8Rng) {
        let older = rng.random_ratio(1, 2) && !self.level_raised;
        self.machine(id).level =
            if older { FeatureLevel::OLDEST_SERVED } else { FeatureLevel::NEWEST };
    }

    /// Adds a powered-off machine with an empty disk.
    fn add_machine(&mut self, id: u64) {
        let machine = Machine::new(id, self.seed, NodeClock::new(self.start));
        machine.disk.set_fake_syncs(self.mutant == Some(Mutant::SyncsLie));
        self.machines.insert(id, machine);
    }

    /// Destroys a machine and schedules its replacement. Does nothing during another replacement or
    /// while another disk is corrupt, because losing a majority is unrecoverable. Returns whether
    /// the machine was destroyed.
    pub fn lose_machine(&mut self, id: u64) -> bool {
        if self.operator.is_busy()
            || self.corrupted_machine.is_some_and(|corrupted| corrupted != id)
        {
            return false;
        }
        let mesh = self.mesh.clone();
        self.machine(id).abort(&mesh);
        self.machines.remove(&id);
        self.scheduled_starts.remove(&id);
        self.corrupted_machine.take_if(|corrupted| *corrupted == id);
        self.rolled_back_machine.take_if(|rolled_back| *rolled_back == id);
        let new = self.highest_id + 1;
        self.highest_id = new;
        self.add_machine(new);
        self.operator.replace(id, new);
        self.schedule_start(new, Duration::from_millis(500));
        true
    }

    /// Rolls a machine's disk back to an older copy and restarts its node. Returns whether the disk
    /// was rolled back.
    ///
    /// Peers detect a rollback by remembering how far the node's log had got. So this does nothing
    /// unless all nodes are up, because a peer forgets that position when it restarts. It also does
    /// nothing for the leader, because peers know only the position that the leader last announced.
    pub fn roll_back_disk(&mut self, id: u64, copy: MemoryDisk) -> bool {
        let healthy = self.corrupted_machine.is_none()
            && !self.operator.is_busy()
            && self.machines.values().all(|machine| machine.replica().is_some())
            && self.leader().is_some_and(|leader| leader != id);
        if !healthy {
            return false;
        }
        let Some(machine) = self.machines.get_mut(&id) else { return false };
        machine.abort(&self.mesh);
        machine.disk = copy;
        self.rolled_back_machine = Some(id);
        self.schedule_start(id, Duration::from_millis(300));
        true
    }

    /// Flips a bit in a file that is no longer written to, and returns whether a bit was flipped.
    /// Only one machine is corrupted at a time, because corruption on a majority is unrecoverable.
    /// The tail of a log is skipped, because corruption there looks like a torn write.
    pub fn corrupt(&mut self, id: u64, flip: impl FnOnce(&mut Machine) -> bool) -> bool {
        let flipped =
            self.corrupted_machine.is_none() && !self.operator.is_busy() && flip(self.machine(id));
        if flipped {
            self.corrupted_machine = Some(id);
        }
        flipped
    }

    /// Copies the leader's disk, unless any disk is corrupt or loses what it has synced.
    pub fn disk_image(&self) -> Option<DiskImage> {
        let leader = self.leader().filter(|_| !self.has_corruption() && self.mutant.is_none())?;
        let machine = self.machines.get(&leader)?;
        Some(DiskImage { disk: machine.disk.fork(0), moment: machine.replica()?.view().moment() })
    }

    /// Returns whether any disk is corrupt. Its node may exit at any time.
    pub const fn has_corruption(&self) -> bool {
        self.corrupted_machine.is_some()
    }

    /// Returns whether this machine's disk is corrupt.
    pub fn is_corrupted(&self, id: u64) -> bool {
        self.corrupted_machine == Some(id)
    }

    /// Starts all machines and bootstraps the cluster.
    pub async fn bootstrap(&mut self) {
        for id in self.ids() {
            self.start(id).await;
        }
        let members = self.ids().into_iter().map(member).collect();
        if let Some(first) = self.machines[&1].replica().cloned()
            && let Err(error) = first.initialize(members).await
        {
            let message = format!("the cluster could not be bootstrapped: {error}");
            self.violations.push(Checker::Founding.violation(message));
        }
    }

    /// Returns the IDs of all machines.
    pub fn ids(&self) -> Vec<u64> {
        self.machines.keys().copied().collect()
    }

    /// Returns the machine with this ID.
    pub fn machine(&mut self, id: u64) -> &mut Machine {
        self.machines.get_mut(&id).expect("the machine exists")
    }

    /// Returns the running replicas.
    pub fn replicas(&self) -> Vec<Replica> {
        self.machines.values().filter_map(|machine| machine.replica().cloned()).collect()
    }

    /// Returns a node that considers itself the leader.
    pub fn leader(&self) -> Option<u64> {
        let leads = |machine: &&Machine| {
            machine.replica().is_some_and(|replica| replica.status().role == Role::Leader)
        };
        self.machines.values().find(leads).map(|machine| machine.id)
    }

    /// Starts a machine. Records a violation if the node cannot start from what a fault left on
    /// disk.
    pub async fn start(&mut self, id: u64) {
        self.scheduled_starts.remove(&id);
        let mesh = self.mesh.clone();
        let trace = self.trace.clone();
        let started = self.machine(id).start(&mesh, &trace).await;
        self.trace.add_line(format_args!("node {id} start {}", started.is_ok()));
        let Err(error) = started else { return };
        self.trace.add_line(format_args!("node {id} {error}"));
        let disk_error = matches!(&error, StartError::Store(error) if is_disk_fault(error));
        if disk_error && !self.machine(id).hit_disk_fault() {
            let message =
                format!("node {id} cannot start although no disk fault was injected: {error}");
            self.violations.push(Checker::Starts.violation(message));
        }
        match error {
            // An injected fault hit the node during startup, so failing is correct.
            StartError::Store(StoreError::SyncFailed { .. }) => {
                self.machine(id).power_cut(&mesh);
            }
            // openraft can write to the log while it starts, and reports a failed write only as
            // text. If an injected disk fault caused the failure, it is not a violation.
            StartError::Raft { ref reason }
                if reason.starts_with("when Write Logs") && self.machine(id).hit_disk_fault() =>
            {
                self.machine(id).power_cut(&mesh);
            }
            StartError::Store(StoreError::DiskFull { .. } | StoreError::ReadOnly { .. }) => {
                self.machine(id).kill(&mesh);
            }
            // The node correctly reports the corruption that was injected, so have the simulated
            // operator replace it.
            StartError::Store(StoreError::Corrupt { .. })
            | StartError::UnusableCheckpoint { .. }
                if self.corrupted_machine == Some(id) =>
            {
                self.scheduled_starts.insert(id, Instant::now() + Duration::from_secs(1));
                let _ = self.lose_machine(id);
                return;
            }
            // An entry of the log needs a patient's details, and the injected corruption hit them.
            StartError::Raft { .. }
                if self.corrupted_machine == Some(id)
                    && matches!(self.machine(id).fatal_error(), Some(Fatal::Corrupt { .. })) =>
            {
                self.scheduled_starts.insert(id, Instant::now() + Duration::from_secs(1));
                let _ = self.lose_machine(id);
                return;
            }
            error => {
                let message = format!("node {id} cannot start: {error}");
                self.violations.push(Checker::Starts.violation(message));
            }
        }
        self.schedule_start(id, Duration::from_secs(1));
    }

    /// Starts machines that are due, and stops nodes that reported a fatal error.
    pub async fn supervise(&mut self) {
        self.track_clock_skew();
        let mesh = self.mesh.clone();
        for id in mesh.take_nodes_with_lost_details() {
            if self.corrupted_machine != Some(id) && self.machines.contains_key(&id) {
                let message = format!("node {id} lost details although its disk is healthy");
                self.violations.push(Checker::Soundness.violation(message));
            }
        }
        for id in mesh.take_power_cut_nodes() {
            if self.machines.get_mut(&id).is_some_and(|machine| machine.power_cut(&mesh)) {
                self.schedule_start(id, Duration::from_millis(300));
            }
        }
        for id in self.ids() {
            let installed = self.mesh.install_count(id);
            let machine = self.machines.get_mut(&id).expect("the machine exists");
            self.observer.poll(machine, installed);
            if self.machine(id).replica().is_some()
                && let Some(fatal) = self.machine(id).fatal_error()
            {
                self.handle_fatal(id, &fatal);
            }
        }
        self.operator.poll(&mesh).await;
        let due: Vec<_> =
            self.scheduled_starts.iter().filter(|(_, at)| **at <= Instant::now()).collect();
        for id in due.into_iter().map(|(id, _)| *id).collect::<Vec<_>>() {
            self.start(id).await;
        }
    }

    /// Sets `clocks_skewed` if at least half of the machines' clocks are far ahead, counting clocks
    /// that were far ahead so recently that other nodes may still use a reading from them.
    fn track_clock_skew(&mut self) {
        let far = self.machines.values().filter(|machine| machine.clock.is_far_ahead());
        let now = Instant::now();
        self.clock_ahead_at.extend(far.map(|machine| (machine.id, now)));
        self.clock_ahead_at.retain(|_, at| at.elapsed() < CLOCK_READING_LIFETIME);
        self.had_plausible_jump |=
            self.machines.values().any(|machine| machine.clock.is_plausibly_ahead());
        self.clocks_skewed |=
            self.had_plausible_jump && 2 * self.clock_ahead_at.len() >= self.machines.len();
    }

    /// Stops a node that reported a fatal error, and records a violation if the error had no
    /// injected cause.
    fn handle_fatal(&mut self, id: u64, fatal: &Fatal) {
        if matches!(fatal, Fatal::DiskRolledBack { .. })
            && self.rolled_back_machine == Some(id)
            && self.lose_machine(id)
        {
            return;
        }
        let is_bug = match fatal {
            Fatal::DiskRolledBack { .. } => self.rolled_back_machine != Some(id),
            Fatal::Diverged { .. }
            | Fatal::ApplyFailed { .. }
            | Fatal::DiskLost { .. }
            | Fatal::TaskFailed { .. }
            | Fatal::OtherIdentityKeys { .. } => true,
            // An assertion in the consensus library failed, which ends its task without further
            // detail.
            Fatal::RaftStopped { reason } => reason.contains("the raft task has ended"),
            Fatal::DiskFailed { .. } | Fatal::Corrupt { .. } => false,
        };
        if is_bug {
            self.violations.push(Checker::Soundness.violation(format!("node {id}: {fatal}")));
        }
        let healthy = match fatal {
            Fatal::DiskFailed { .. } => !self.machine(id).hit_disk_fault(),
            Fatal::Corrupt { .. } => self.corrupted_machine != Some(id),
            _ => false,
        };
        if healthy {
            let message = format!("node {id} failed although its disk is healthy: {fatal}");
            self.violations.push(Checker::Endings.violation(message));
        }
        let replaceable = self.corrupted_machine == Some(id) && !self.operator.is_busy();
        if matches!(fatal, Fatal::Corrupt { .. }) && replaceable {
            let _ = self.lose_machine(id);
            return;
        }
        let mesh = self.mesh.clone();
        // After a disk error, cut the power instead of only killing the process, so that the data
        // of a failed sync is really lost.
        match fatal {
            Fatal::DiskFailed { .. } => self.machine(id).power_cut(&mesh),
            _ => self.machine(id).kill(&mesh),
        };
        self.schedule_start(id, Duration::from_millis(300));
    }

    /// Schedules a machine to start after `pause`.
    pub fn schedule_start(&mut self, id: u64, pause: Duration) {
        self.scheduled_starts.insert(id, Instant::now() + pause);
    }

    /// Stops all nodes. Replicas and the mesh reference each other, so they would otherwise leak.
    pub fn shut_down(&mut self) {
        let mesh = self.mesh.clone();
        for machine in self.machines.values_mut() {
            machine.abort(&mesh);
        }
    }

    /// Ends all faults. Lost and corrupted data stays as it is.
    pub fn heal(&mut self) {
        self.mesh.heal();
        self.mesh.set_conditions(HEALTHY_NETWORK);
        self.mesh.clear_install_trap();
        for machine in self.machines.values() {
            machine.clock.set_offset(0);
            machine.clock.set_drift(0);
            machine.disk.set_capacity(None);
            machine.disk.set_read_only(false);
            // Cancel any pending sync failure.
            machine.disk.fail_sync_after(u64::MAX);
            machine.latency().set_sync_duration(HEALTHY_SYNC_MICROS);
        }
        for id in self.ids() {
            if self.machine(id).replica().is_none() {
                self.schedule_start(id, Duration::ZERO);
            }
        }
    }
}

/// Returns whether the error comes from the disk itself rather than from its contents.
const fn is_disk_fault(error: &StoreError) -> bool {
    matches!(
        error,
        StoreError::SyncFailed { .. } | StoreError::DiskFull { .. } | StoreError::ReadOnly { .. }
    )
}
