//! The machines of a run, and the operations on them.

use super::checkers::{Judge, Violation};
use super::clients::operator::{Operator, member};
use super::clock::NodeClock;
use super::lookout::Lookout;
use super::machine::{HEALTHY_SYNC, Machine};
use super::mesh::{FAIR, Mesh};
use super::mutant::Mutant;
use super::seed::Seed;
use super::trace::Trace;
use ledger::model::FeatureLevel;
use rand::Rng;
use rand_chacha::ChaCha8Rng;
use replica::{Fatal, Instant, Replica, Role, StartError};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use store::StoreError;
use store::disk::MemoryDisk;

/// How long nodes use the clock readings of their peers, plus a margin.
const CLOCKS_BELIEVED: Duration = Duration::from_secs(11);

/// All machines, their network, and the violations found while supervising them.
pub struct World {
    pub machines: BTreeMap<u64, Machine>,
    pub mesh: Arc<Mesh>,
    pub trace: Trace,
    pub mutant: Option<Mutant>,
    /// Whether the newest feature level may be in force. From then on, no binary is downgraded.
    pub raised: bool,
    /// The operator who replaces lost machines.
    pub operator: Operator,
    seed: Seed,
    start: Instant,
    /// The highest machine ID used so far.
    newest: u64,
    /// The machine whose disk was corrupted, if any.
    rotten: Option<u64>,
    /// The machine whose disk was rolled back, if any.
    pub old: Option<u64>,
    lookout: Lookout,
    /// The scheduled start time of each stopped machine.
    pub starts: BTreeMap<u64, Instant>,
    /// When each machine's clock was last far ahead.
    ahead: BTreeMap<u64, Instant>,
    /// Whether so many clocks were far ahead at once that the log's time may have followed them.
    pub misled: bool,
    /// Violations found while starting and supervising nodes.
    pub complaints: Vec<Violation>,
}

impl World {
    /// Creates a world of powered-off machines.
    pub fn new(seed: Seed, nodes: u64, trace: Trace, mutant: Option<Mutant>) -> Self {
        let mesh = Arc::new(Mesh::new(seed.stream("network"), trace.clone(), mutant));
        let lookout = Lookout::new(mesh.tally.clone());
        let mut world = Self {
            machines: BTreeMap::new(),
            mesh,
            trace,
            mutant,
            raised: false,
            operator: Operator::new(seed.stream("operator")),
            seed,
            start: Instant::now(),
            newest: nodes,
            rotten: None,
            old: None,
            lookout,
            starts: BTreeMap::new(),
            ahead: BTreeMap::new(),
            misled: false,
            complaints: Vec::new(),
        };
        (1..=nodes).for_each(|id| world.place(id));
        // Most clusters start with a mix of two releases, and few of those reach the newest feature
        // level.
        world.raised = mutant.is_none() && seed.stream("level").random_ratio(1, 3);
        let mut chance = seed.stream("programs");
        (1..=nodes).for_each(|id| world.install(id, &mut chance));
        world
    }

    /// Installs one of the two binary versions on a machine, effective from its next start.
    pub fn install(&mut self, id: u64, chance: &mut ChaCha8Rng) {
        let older = chance.random_ratio(1, 2) && !self.raised;
        self.machine(id).level = if older { FeatureLevel::FIRST } else { FeatureLevel::NEWEST };
    }

    /// Adds a powered-off machine with an empty disk.
    fn place(&mut self, id: u64) {
        let machine = Machine::new(id, self.seed, NodeClock::new(self.start));
        machine.disk.set_syncs_lie(self.mutant == Some(Mutant::SyncsLie));
        self.machines.insert(id, machine);
    }

    /// Destroys a machine and schedules its replacement. Does nothing during another replacement or
    /// while another disk is corrupt, because losing a majority is unrecoverable. Returns whether
    /// it did.
    pub fn lose(&mut self, id: u64) -> bool {
        if self.operator.is_busy() || self.rotten.is_some_and(|rotten| rotten != id) {
            return false;
        }
        let mesh = self.mesh.clone();
        self.machine(id).end(&mesh);
        self.machines.remove(&id);
        self.starts.remove(&id);
        self.rotten.take_if(|rotten| *rotten == id);
        self.old.take_if(|old| *old == id);
        let new = self.newest + 1;
        self.newest = new;
        self.place(new);
        self.operator.replace(id, new);
        self.switch_on_in(new, Duration::from_millis(500));
        true
    }

    /// Rolls a machine's disk back to an older copy and restarts its node. Returns whether it did.
    /// Requires a healthy cluster, because nodes remember their peers' progress only since they
    /// started. Skips the leader, because peers know only the progress that it last announced.
    pub fn put_back(&mut self, id: u64, copy: MemoryDisk) -> bool {
        let well = self.rotten.is_none()
            && !self.operator.is_busy()
            && self.machines.values().all(|machine| machine.replica().is_some())
            && self.leader().is_some_and(|leader| leader != id);
        let Some(machine) = self.machines.get_mut(&id).filter(|_| well) else { return false };
        machine.end(&self.mesh);
        machine.disk = copy;
        self.old = Some(id);
        self.switch_on_in(id, Duration::from_millis(300));
        true
    }

    /// Flips a bit in a sealed file, and returns whether it did. Only one machine is corrupted at a
    /// time, because corruption on a majority is unrecoverable. The tail of a log is skipped,
    /// because corruption there looks like a torn write.
    pub fn rot(&mut self, id: u64, chance: u64) -> bool {
        let rots =
            self.rotten.is_none() && !self.operator.is_busy() && self.machine(id).rot(chance);
        if rots {
            self.rotten = Some(id);
        }
        rots
    }

    /// Returns whether any disk is corrupt. Its node may exit at any time.
    pub const fn rots(&self) -> bool {
        self.rotten.is_some()
    }

    /// Returns whether this machine's disk is corrupt.
    pub fn is_rotten(&self, id: u64) -> bool {
        self.rotten == Some(id)
    }

    /// Starts all machines and bootstraps the cluster.
    pub async fn found(&mut self) {
        for id in self.ids() {
            self.start(id).await;
        }
        let members = self.ids().into_iter().map(member).collect();
        if let Some(first) = self.machines[&1].replica().cloned()
            && let Err(error) = first.initialize(members).await
        {
            let what = format!("the cluster could not be bootstrapped: {error}");
            self.complaints.push(Judge::Founding.finds(what));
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
        self.starts.remove(&id);
        let (mesh, trace) = (self.mesh.clone(), self.trace.clone());
        let started = self.machine(id).start(&mesh, &trace).await;
        self.trace.line(format_args!("node {id} start {}", started.is_ok()));
        let Err(error) = started else { return };
        self.trace.line(format_args!("node {id} {error}"));
        let refused = matches!(&error, StartError::Store(error) if is_of_the_disk(error));
        if refused && !self.machine(id).met_a_fault() {
            let what =
                format!("node {id} cannot start although no disk fault was injected: {error}");
            self.complaints.push(Judge::Starts.finds(what));
        }
        match error {
            // An injected fault hit the node during startup, so failing is correct.
            StartError::Store(StoreError::SyncFailed { .. }) => {
                self.machine(id).power_cut(&mesh);
            }
            // openraft can write to the log while it starts, and reports a disk fault only as text.
            StartError::Agreement { ref reason }
                if reason.starts_with("when Write Logs") && self.machine(id).met_a_fault() =>
            {
                self.machine(id).power_cut(&mesh);
            }
            StartError::Store(StoreError::Full { .. } | StoreError::ReadOnly { .. }) => {
                self.machine(id).kill(&mesh);
            }
            // The node correctly reports corruption, so the operator replaces it.
            StartError::Store(StoreError::Damaged { .. }) | StartError::Checkpoint { .. }
                if self.rotten == Some(id) =>
            {
                self.starts.insert(id, Instant::now() + Duration::from_secs(1));
                let _ = self.lose(id);
                return;
            }
            error => {
                let what = format!("node {id} cannot start: {error}");
                self.complaints.push(Judge::Starts.finds(what));
            }
        }
        self.switch_on_in(id, Duration::from_secs(1));
    }

    /// Starts machines that are due, and stops nodes that reported a fatal error.
    pub async fn supervise(&mut self) {
        self.look_at_clocks();
        let mesh = self.mesh.clone();
        for id in mesh.take_ambushed() {
            if self.machines.get_mut(&id).is_some_and(|machine| machine.power_cut(&mesh)) {
                self.switch_on_in(id, Duration::from_millis(300));
            }
        }
        for id in self.ids() {
            let installed = self.mesh.installed(id);
            let machine = self.machines.get_mut(&id).expect("the machine exists");
            self.lookout.look(machine, installed);
            if self.machine(id).replica().is_some()
                && let Some(fatal) = self.machine(id).fatal()
            {
                self.bury(id, &fatal);
            }
        }
        self.operator.work(&mesh).await;
        let due: Vec<_> = self.starts.iter().filter(|(_, at)| **at <= Instant::now()).collect();
        for id in due.into_iter().map(|(id, _)| *id).collect::<Vec<_>>() {
            self.start(id).await;
        }
    }

    /// Records whether at least half of the clocks are far ahead, or were so recently that nodes
    /// may still use those readings.
    fn look_at_clocks(&mut self) {
        let far = self.machines.values().filter(|machine| machine.clock.is_far_ahead());
        let now = Instant::now();
        self.ahead.extend(far.map(|machine| (machine.id, now)));
        self.ahead.retain(|_, at| at.elapsed() < CLOCKS_BELIEVED);
        self.misled |= 2 * self.ahead.len() >= self.machines.len();
    }

    /// Stops a node that reported a fatal error, and records a violation if the error had no
    /// injected cause.
    fn bury(&mut self, id: u64, fatal: &Fatal) {
        if matches!(fatal, Fatal::WentBack { .. }) && self.old == Some(id) && self.lose(id) {
            return;
        }
        let unsound = match fatal {
            Fatal::WentBack { .. } => self.old != Some(id),
            Fatal::Diverged { .. }
            | Fatal::Apply { .. }
            | Fatal::Lost { .. }
            | Fatal::Task { .. }
            | Fatal::OtherIdentityKeys { .. } => true,
            // An assertion in the consensus library failed, which ends its task without further
            // detail.
            Fatal::Agreement { reason } => reason.contains("its task has ended"),
            Fatal::Disk { .. } | Fatal::Damaged { .. } => false,
        };
        if unsound {
            self.complaints.push(Judge::Soundness.finds(format!("node {id}: {fatal}")));
        }
        let well = match fatal {
            Fatal::Disk { .. } => !self.machine(id).met_a_fault(),
            Fatal::Damaged { .. } => self.rotten != Some(id),
            _ => false,
        };
        if well {
            let what = format!("node {id} failed although its disk is healthy: {fatal}");
            self.complaints.push(Judge::Endings.finds(what));
        }
        let replaceable = self.rotten == Some(id) && !self.operator.is_busy();
        if matches!(fatal, Fatal::Damaged { .. }) && replaceable {
            let _ = self.lose(id);
            return;
        }
        let mesh = self.mesh.clone();
        // The data of a failed sync is lost. A power cut makes that visible.
        match fatal {
            Fatal::Disk { .. } => self.machine(id).power_cut(&mesh),
            _ => self.machine(id).kill(&mesh),
        };
        self.switch_on_in(id, Duration::from_millis(300));
    }

    /// Schedules a machine to start after `pause`.
    pub fn switch_on_in(&mut self, id: u64, pause: Duration) {
        self.starts.insert(id, Instant::now() + pause);
    }

    /// Stops all nodes. Replicas and the mesh reference each other, so they would otherwise leak.
    pub fn end(&mut self) {
        let mesh = self.mesh.clone();
        for machine in self.machines.values_mut() {
            machine.end(&mesh);
        }
    }

    /// Ends all faults. Lost and corrupted data stays as it is.
    pub fn heal(&mut self) {
        self.mesh.mend();
        self.mesh.set_weather(FAIR);
        self.mesh.lift_ambush();
        for machine in self.machines.values() {
            machine.clock.jump(0);
            machine.clock.drift(0);
            machine.disk.set_capacity(None);
            machine.disk.set_read_only(false);
            // Cancel any pending sync failure.
            machine.disk.fail_sync_after(u64::MAX);
            machine.pace().set_sync(HEALTHY_SYNC);
        }
        for id in self.ids() {
            if self.machine(id).replica().is_none() {
                self.switch_on_in(id, Duration::ZERO);
            }
        }
    }
}

/// Returns whether the error comes from the disk itself rather than from its contents.
const fn is_of_the_disk(error: &StoreError) -> bool {
    matches!(
        error,
        StoreError::SyncFailed { .. } | StoreError::Full { .. } | StoreError::ReadOnly { .. }
    )
}
