//! The nemesis: injects one seeded random fault after another.

use super::clock::{DRIFT_MAX_PARTS_PER_MILLION, FAR_AHEAD_SECONDS, HOUR_SECONDS, YEAR_SECONDS};
use super::counters::{Activity, CallResult};
use super::fault::{FAULT_WEIGHTS, Fault, FaultCounts};
use super::machine::{HEALTHY_SYNC_MICROS, Machine};
use super::mesh::{HEALTHY_NETWORK, NetworkConditions};
use super::mutant::Mutant;
use super::world::World;
use ledger::model::{Author, FeatureLevel};
use rand::RngExt;
use rand::seq::IndexedRandom;
use rand_chacha::ChaCha8Rng;
use replica::{Instant, RaiseLevelError, Replica, Role};
use std::collections::BTreeMap;
use std::time::Duration;
use store::disk::FaultCounters;

/// The fault injector.
pub struct Nemesis {
    rng: ChaCha8Rng,
    /// The counts of each fault.
    pub counts: BTreeMap<Fault, FaultCounts>,
    /// Faults whose effect is known only at the end of the run.
    pending: Vec<(Fault, FaultEffect)>,
}

/// Whether a fault had an effect.
enum FaultEffect {
    /// The fault had an effect.
    Hit,
    /// The fault had no effect.
    Missed,
    /// The fault had an effect if the link cut with this ID blocked a message, or the `InstallTrap`
    /// with this ID cut a node's power.
    Cut(u64),
    /// The fault had an effect if this machine's disk has failed an operation since the fault was
    /// injected. Holds the machine's ID and the disk's failure counts at the time of injection.
    Disk(u64, FaultCounters),
}

/// The operator who raises the feature level.
const OPERATOR: Author = Author { principal: 1, role: ledger::model::Role::Operator };
/// Timeout for raising the feature level.
const FEATURE_LEVEL_TIMEOUT: Duration = Duration::from_secs(3);
/// How long to wait so that all healthy nodes learn who the leader is and how far each other's logs
/// have got.
const GOSSIP_SETTLE_TIME: Duration = Duration::from_millis(1_500);
/// How long to wait for the cluster to detect and replace a node whose disk was rolled back.
const DETECTION_TIMEOUT: Duration = Duration::from_secs(5);
/// How long a graceful stop may take before the node is killed.
const STOP_TIMEOUT: Duration = Duration::from_secs(2);

impl From<bool> for FaultEffect {
    fn from(hit: bool) -> Self {
        if hit { Self::Hit } else { Self::Missed }
    }
}

impl Nemesis {
    /// Creates a nemesis that has injected nothing yet.
    pub const fn new(rng: ChaCha8Rng) -> Self {
        Self { rng, counts: BTreeMap::new(), pending: Vec::new() }
    }

    /// Injects faults until `until`.
    pub async fn run(&mut self, world: &mut World, until: Instant) {
        if world.mutant == Some(Mutant::LevelsLie) {
            // Raise the feature level first: it needs all nodes to be reachable, which is rare once
            // faults begin.
            self.raise_level(world).await;
        }
        let middle = Instant::now() + until.saturating_duration_since(Instant::now()) / 2;
        while Instant::now() < until {
            if Instant::now() >= middle && world.restore_point.is_none() {
                world.restore_point = world.disk_image();
            }
            if Instant::now() >= middle && !world.level_raised {
                self.finish_upgrade(world).await;
            }
            let pause = Duration::from_millis(self.rng.random_range(100..=1_200));
            sleep_and_supervise(world, pause).await;
            let chosen = FAULT_WEIGHTS.choose_weighted(&mut self.rng, |(_, weight)| *weight);
            let (fault, _) = *chosen.expect("weights are above zero");
            self.counts.entry(fault).or_default().planned += 1;
            match self.inject(fault, world).await {
                FaultEffect::Hit => self.counts.entry(fault).or_default().effective += 1,
                FaultEffect::Missed => {}
                later => self.pending.push((fault, later)),
            }
        }
        for (fault, effect) in std::mem::take(&mut self.pending) {
            let effective = match effect {
                FaultEffect::Cut(number) => world.mesh.has_cut_blocked_message(number),
                FaultEffect::Disk(id, before) => {
                    world.machines.get(&id).is_some_and(|m| m.disk.fault_counters() != before)
                }
                FaultEffect::Hit => true,
                FaultEffect::Missed => false,
            };
            self.counts.entry(fault).or_default().effective += u64::from(effective);
        }
    }

    async fn inject(&mut self, fault: Fault, world: &mut World) -> FaultEffect {
        let ids = world.ids();
        let any = *ids.choose(&mut self.rng).expect("there are nodes");
        let leader = world.leader().unwrap_or(any);
        world.trace.add_line(format_args!("nemesis {fault:?} {any} leader {leader}"));
        match fault {
            Fault::PowerCut | Fault::LeaderPowerCut => {
                let id = if fault == Fault::PowerCut { any } else { leader };
                self.wait_for_a_sync(world, id).await;
                self.power_cut(world, id).into()
            }
            Fault::Blackout => {
                let was_running = ids.iter().filter(|id| self.power_cut(world, **id)).count();
                (was_running > 0).into()
            }
            Fault::InstallPowerCut => self.set_install_trap(world),
            Fault::MachineLoss => world.lose_machine(any).into(),
            Fault::DiskRollback => self.roll_back_disk(world, any).await.into(),
            Fault::BitFlip => {
                let seed = self.rng.random();
                world.corrupt(any, |machine| machine.corrupt(seed)).into()
            }
            Fault::DetailsBitFlip => world.corrupt(any, Machine::corrupt_details).into(),
            Fault::Kill => {
                let mesh = world.mesh.clone();
                let was_running = world.machine(any).kill(&mesh);
                self.schedule_restart(world, any);
                was_running.into()
            }
            Fault::Stop => self.stop(world, any).await.into(),
            Fault::Reconfigure => {
                world.machine(any).randomize_settings(&mut self.rng);
                world.install_binary(any, &mut self.rng);
                self.stop(world, any).await.into()
            }
            Fault::RollingUpgrade => self.rolling_upgrade(world, &ids).await.into(),
            Fault::RaiseLevel => self.raise_level(world).await.into(),
            Fault::StepDown => self.step_down(world, leader).await.into(),
            Fault::AllClocksJump => self.jump_all_clocks(world).await.into(),
            Fault::BlockCallsToLeader => FaultEffect::Cut(world.mesh.block_calls_to(leader)),
            Fault::Isolate => self.isolate(world, any),
            Fault::IsolateLeader => self.isolate(world, leader),
            Fault::OneWay => {
                let block_outbound = self.rng.random_ratio(1, 2);
                let others = ids.into_iter().filter(|id| *id != any);
                let directions =
                    others.map(|other| if block_outbound { (any, other) } else { (other, any) });
                FaultEffect::Cut(world.mesh.cut_links(directions))
            }
            Fault::CutRandomLinks => {
                let mut links = directed_pairs(&ids);
                links.retain(|_| self.rng.random_ratio(1, 3));
                FaultEffect::Cut(world.mesh.cut_links(links))
            }
            Fault::HealLinks => world.mesh.heal().into(),
            Fault::UnreliableNetwork => {
                world.mesh.set_conditions(self.unreliable_conditions()).into()
            }
            Fault::HealthyNetwork => world.mesh.set_conditions(HEALTHY_NETWORK).into(),
            Fault::Checkpoint => request_checkpoint(world, any).await.into(),
            _ => self.inject_hardware_fault(fault, world, any),
        }
    }

    /// Moves every clock by a year, as a bad time server would, and changes the leader. Half of the
    /// time, the clocks stay wrong during later faults. Returns whether there was a leader.
    async fn jump_all_clocks(&mut self, world: &mut World) -> bool {
        let seconds = if self.rng.random_ratio(3, 4) { YEAR_SECONDS } else { -YEAR_SECONDS };
        for machine in world.machines.values() {
            machine.clock.set_offset(seconds * 1_000_000);
        }
        sleep_and_supervise(world, GOSSIP_SETTLE_TIME).await;
        let Some(leader) = world.leader() else { return false };
        let was_leading = self.step_down(world, leader).await;
        if self.rng.random_ratio(1, 2) {
            for machine in world.machines.values() {
                machine.clock.set_offset(0);
            }
        }
        was_leading
    }

    /// Injects a clock or disk fault.
    fn inject_hardware_fault(&mut self, fault: Fault, world: &mut World, id: u64) -> FaultEffect {
        let machine = world.machine(id);
        let disk_effect = FaultEffect::Disk(id, machine.disk.fault_counters());
        match fault {
            Fault::ClockJump => {
                let far = [0, FAR_AHEAD_SECONDS.cast_signed(), HOUR_SECONDS, YEAR_SECONDS]
                    .choose(&mut self.rng)
                    .copied();
                let seconds = far.unwrap_or(0) * if self.rng.random_ratio(1, 2) { 1 } else { -1 };
                machine.clock.set_offset(seconds * 1_000_000).into()
            }
            Fault::ClockDrift => {
                let max_drift = DRIFT_MAX_PARTS_PER_MILLION.cast_signed();
                machine.clock.set_drift(self.rng.random_range(-max_drift..=max_drift)).into()
            }
            Fault::SlowDisk => machine.latency().set_sync_duration((1_000, 400_000)).into(),
            Fault::FastDisk => machine.latency().set_sync_duration(HEALTHY_SYNC_MICROS).into(),
            Fault::FullDisk => {
                let left = self.rng.random_range(0..=40_000);
                machine.disk.set_capacity(Some(machine.disk.used_bytes() + left));
                machine.disk_restricted = true;
                disk_effect
            }
            Fault::RestoreDisk => {
                machine.disk.set_capacity(None);
                machine.disk.set_read_only(false);
                std::mem::take(&mut machine.disk_restricted).into()
            }
            Fault::ReadOnly => {
                machine.disk.set_read_only(true);
                machine.disk_restricted = true;
                disk_effect
            }
            _ => {
                machine.disk.fail_sync_after(self.rng.random_range(0..=20));
                disk_effect
            }
        }
    }

    /// Half of the time, waits up to 30 ms until the node's disk is syncing, because that is when a
    /// power cut does the most harm.
    async fn wait_for_a_sync(&mut self, world: &mut World, id: u64) {
        if self.rng.random_ratio(1, 2) {
            for _ in 0..100 {
                if world.machine(id).disk.is_syncing() {
                    return;
                }
                tokio::time::sleep(Duration::from_micros(300)).await;
            }
        }
    }

    /// Makes the next node that installs a checkpoint lose power during the installation.
    fn set_install_trap(&mut self, world: &World) -> FaultEffect {
        let delay = Duration::from_millis(self.rng.random_range(0..=4));
        let disks = world.machines.iter().map(|(id, machine)| (*id, machine.disk.clone()));
        FaultEffect::Cut(world.mesh.set_install_trap(delay, disks.collect()))
    }

    /// Cuts a node's power and schedules its restart. Returns whether it was running.
    fn power_cut(&mut self, world: &mut World, id: u64) -> bool {
        let mesh = world.mesh.clone();
        let lost = world.mutant == Some(Mutant::DiskLossHidden);
        let was_running = if lost {
            world.machine(id).lose_disk(&mesh)
        } else {
            world.machine(id).power_cut(&mesh)
        };
        self.schedule_restart(world, id);
        was_running
    }

    /// Schedules a restart after a random delay. Half of the delays are short enough for the node
    /// to be back before an election starts.
    fn schedule_restart(&mut self, world: &mut World, id: u64) {
        let millis = if self.rng.random_ratio(1, 2) {
            self.rng.random_range(20..=400)
        } else {
            self.rng.random_range(400..=3_000)
        };
        world.schedule_start(id, Duration::from_millis(millis));
    }

    /// Copies a machine's disk and later rolls it back to that copy. Returns whether the rollback
    /// was detected and the node replaced.
    async fn roll_back_disk(&mut self, world: &mut World, id: u64) -> bool {
        world.mesh.heal();
        world.mesh.set_conditions(HEALTHY_NETWORK);
        sleep_and_supervise(world, GOSSIP_SETTLE_TIME).await;
        let seed = self.rng.random();
        let Some(machine) = world.machines.get(&id) else { return false };
        let copy = machine.copy_disk(seed);
        sleep_and_supervise(world, Duration::from_millis(self.rng.random_range(300..=2_000))).await;
        if !world.roll_back_disk(id, copy) {
            return false;
        }
        let until = Instant::now() + DETECTION_TIMEOUT;
        while world.rolled_back_machine == Some(id) && Instant::now() < until {
            sleep_and_supervise(world, Duration::from_millis(100)).await;
        }
        // Return `false` if the rollback is still undetected. That happens if the node cannot start
        // yet, and the rollback is then detected later.
        world.rolled_back_machine != Some(id)
    }

    /// Asks the leader to transfer leadership. Returns whether it was running and still the leader.
    async fn step_down(&self, world: &mut World, leader: u64) -> bool {
        let Some(replica) = world.machine(leader).replica().cloned() else { return false };
        if replica.status().role != Role::Leader {
            return false;
        }
        let transferred = replica.step_down().await;
        let result = if transferred { CallResult::Done } else { CallResult::Rejected };
        world.mesh.counters.count(Activity::LeadershipTransfer(result));
        true
    }

    /// Stops a node gracefully and schedules its restart. Returns whether it was running.
    async fn stop(&mut self, world: &mut World, id: u64) -> bool {
        let Some(replica) = world.machine(id).replica().cloned() else { return false };
        stop_gracefully(world, id, &replica).await;
        self.schedule_restart(world, id);
        true
    }

    /// Upgrades the nodes that still run the last release, and requests the higher level.
    async fn finish_upgrade(&mut self, world: &mut World) {
        let outdated = world.machines.iter().filter(|(_, it)| it.level < FeatureLevel::NEWEST);
        let outdated: Vec<u64> = outdated.map(|(id, _)| *id).collect();
        self.rolling_upgrade(world, &outdated).await;
    }

    /// Performs a rolling upgrade. Returns whether any node was running.
    async fn rolling_upgrade(&mut self, world: &mut World, ids: &[u64]) -> bool {
        let mut rolled = 0;
        for id in ids {
            let Some(machine) = world.machines.get_mut(id) else { continue };
            machine.randomize_settings(&mut self.rng);
            machine.level = FeatureLevel::NEWEST;
            if let Some(replica) = machine.replica().cloned() {
                stop_gracefully(world, *id, &replica).await;
                rolled += 1;
            }
            world.start(*id).await;
            sleep_and_supervise(world, Duration::from_millis(self.rng.random_range(200..=800)))
                .await;
        }
        self.raise_level(world).await;
        rolled > 0
    }

    /// Requests a higher feature level. Returns whether any node was running.
    async fn raise_level(&mut self, world: &mut World) -> bool {
        let Some((_, replica)) = world.mesh.random_node(&mut self.rng) else { return false };
        let before = std::mem::replace(&mut world.level_raised, true);
        let until = Instant::now() + FEATURE_LEVEL_TIMEOUT;
        let raising = tokio::spawn(async move {
            let raised = replica.raise_level(Some(OPERATOR), until);
            tokio::time::timeout_at(until, raised).await
        });
        while !raising.is_finished() {
            sleep_and_supervise(world, Duration::from_millis(50)).await;
        }
        let result = match raising.await {
            Ok(Ok(Ok(_))) => CallResult::Done,
            Ok(Ok(Err(RaiseLevelError::MembersBehind { .. }))) => {
                world.level_raised = before;
                CallResult::Rejected
            }
            _ => CallResult::Unknown,
        };
        world.mesh.counters.count(Activity::LevelRaise(result));
        true
    }

    fn isolate(&self, world: &World, id: u64) -> FaultEffect {
        let others = world.ids().into_iter().filter(|other| *other != id);
        FaultEffect::Cut(world.mesh.cut_links(others.flat_map(|other| [(id, other), (other, id)])))
    }

    fn unreliable_conditions(&mut self) -> NetworkConditions {
        let longest = self.rng.random_range(5_000..=120_000);
        let lost_permille = self.rng.random_range(0..=150);
        NetworkConditions {
            latency_micros: (200, longest),
            lost_permille,
            duplicated_permille: self.rng.random_range(0..=100),
        }
    }
}

/// Sleeps for `pause`, calling `World::supervise` every 50 ms to restart machines and handle their
/// fatal errors.
pub(super) async fn sleep_and_supervise(world: &mut World, pause: Duration) {
    let until = Instant::now() + pause;
    while Instant::now() < until {
        let left = until.saturating_duration_since(Instant::now());
        tokio::time::sleep(left.min(Duration::from_millis(50))).await;
        world.supervise().await;
    }
}

/// Stops a node gracefully, and kills it if that takes too long.
async fn stop_gracefully(world: &mut World, id: u64, replica: &Replica) {
    drop(tokio::time::timeout(STOP_TIMEOUT, replica.stop()).await);
    let mesh = world.mesh.clone();
    world.machine(id).kill(&mesh);
}

/// Requests a checkpoint. Returns whether the node was running.
async fn request_checkpoint(world: &mut World, id: u64) -> bool {
    let machine = world.machine(id);
    let Some(replica) = machine.replica().cloned() else { return false };
    machine.checkpoint_requested = true;
    let within = Duration::from_millis(500);
    drop(tokio::time::timeout(within, replica.checkpoint_now()).await);
    true
}

fn directed_pairs(ids: &[u64]) -> Vec<(u64, u64)> {
    let all = ids.iter().flat_map(|from| ids.iter().map(move |to| (*from, *to)));
    all.filter(|(from, to)| from != to).collect()
}
