//! The nemesis: injects one seeded random fault after another.

use super::clock::{DRIFT_MAX_PARTS_PER_MILLION, FAR_SECONDS};
use super::machine::HEALTHY_SYNC;
use super::mesh::{FAIR, Weather};
use super::mutant::Mutant;
use super::tally::{Deed, Fate};
use super::world::World;
use ledger::model::{Author, FeatureLevel};
use rand::Rng;
use rand::seq::IndexedRandom;
use rand_chacha::ChaCha8Rng;
use replica::{Instant, RaiseError, Replica, Role};
use std::collections::BTreeMap;
use std::time::Duration;
use store::disk::Refusals;

/// The kinds of fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fault {
    /// A node loses power.
    PowerCut,
    /// The leader loses power.
    LeaderPowerCut,
    /// All nodes lose power at once.
    Blackout,
    /// A machine is lost with its disk, and replaced by a new one.
    Loss,
    /// A disk is rolled back to an older copy, while all other nodes are up to detect it.
    OldDisk,
    /// A process is killed.
    Kill,
    /// A node loses power while it installs a checkpoint from a peer.
    InstallPowerCut,
    /// A node stops gracefully.
    Stop,
    /// A node stops gracefully and restarts with different settings, and possibly the other binary
    /// version.
    Retune,
    /// A rolling upgrade: each node restarts with the newer binary and different settings, and then
    /// the feature level is raised.
    Roll,
    /// An operator requests a higher feature level.
    Raise,
    /// The leader transfers leadership.
    StepDown,
    /// A node is isolated.
    Isolate,
    /// The leader is isolated.
    IsolateLeader,
    /// A node can only send, or only receive.
    OneWay,
    /// Random directed links are cut.
    Tear,
    /// All links are healed.
    Mend,
    /// Messages are lost, delayed, reordered and duplicated.
    Storm,
    /// Network conditions return to normal.
    Fair,
    /// A clock jumps forwards or backwards by seconds, an hour or a year.
    ClockJump,
    /// A clock runs too fast or too slowly.
    ClockDrift,
    /// Syncs take up to 400 ms.
    SlowDisk,
    /// The disk is fast again.
    FastDisk,
    /// A disk is nearly full.
    FullDisk,
    /// The disk has free space again and is writable.
    Room,
    /// A sync fails.
    SyncFails,
    /// A disk becomes read-only.
    ReadOnly,
    /// A stored bit flips.
    Rot,
    /// A checkpoint is taken.
    Checkpoint,
}

/// Counts of one kind of fault.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Struck {
    /// Number of times it was injected.
    pub planned: u64,
    /// Number of times it had an effect, such as blocking a message, failing a sync or stopping a
    /// running node.
    pub met: u64,
}

/// The faults and their weights.
const WEIGHTS: [(Fault, u32); 29] = [
    (Fault::PowerCut, 8),
    (Fault::LeaderPowerCut, 6),
    (Fault::Blackout, 2),
    (Fault::Loss, 1),
    (Fault::OldDisk, 2),
    (Fault::Kill, 6),
    (Fault::InstallPowerCut, 4),
    (Fault::Stop, 3),
    (Fault::Retune, 3),
    (Fault::Roll, 1),
    (Fault::Raise, 2),
    (Fault::StepDown, 3),
    (Fault::Isolate, 5),
    (Fault::IsolateLeader, 5),
    (Fault::OneWay, 5),
    (Fault::Tear, 4),
    (Fault::Mend, 14),
    (Fault::Storm, 4),
    (Fault::Fair, 6),
    (Fault::ClockJump, 5),
    (Fault::ClockDrift, 3),
    (Fault::SlowDisk, 4),
    (Fault::FastDisk, 6),
    (Fault::FullDisk, 2),
    (Fault::Room, 4),
    (Fault::SyncFails, 2),
    (Fault::ReadOnly, 1),
    (Fault::Rot, 1),
    (Fault::Checkpoint, 6),
];

/// The fault injector.
pub struct Nemesis {
    chance: ChaCha8Rng,
    /// The counts of each fault.
    pub counts: BTreeMap<Fault, Struck>,
    /// Faults whose effect is known only at the end of the run.
    open: Vec<(Fault, Meets)>,
}

/// Whether a fault had an effect.
enum Meets {
    /// It had an effect.
    Something,
    /// It had no effect.
    Nothing,
    /// It had an effect if the cut or trap with this ID was triggered.
    Cut(u64),
    /// It had an effect if this machine's disk has failed more operations than these.
    Disk(u64, Refusals),
}

/// The operator who raises the feature level.
const OPERATOR: Author = Author { principal: 1, role: ledger::model::Role::Operator };
/// Timeout for raising the feature level.
const RAISE: Duration = Duration::from_secs(3);
/// Time for all healthy nodes to learn the leader and each other's progress.
const ACQUAINTED: Duration = Duration::from_millis(1_500);
/// Time for a node with a rolled-back disk to be detected and replaced.
const NOTICED: Duration = Duration::from_secs(5);
/// How long a graceful stop may take before the node is killed.
const STOP: Duration = Duration::from_secs(2);

impl From<bool> for Meets {
    fn from(something: bool) -> Self {
        if something { Self::Something } else { Self::Nothing }
    }
}

impl Fault {
    /// Returns all kinds of fault.
    pub fn all() -> impl Iterator<Item = Self> {
        WEIGHTS.into_iter().map(|(fault, _)| fault)
    }
}

impl Nemesis {
    /// Creates a nemesis that has injected nothing yet.
    pub const fn new(chance: ChaCha8Rng) -> Self {
        Self { chance, counts: BTreeMap::new(), open: Vec::new() }
    }

    /// Injects faults until `until`.
    pub async fn work(&mut self, world: &mut World, until: Instant) {
        if world.raised || world.mutant == Some(Mutant::LevelsLie) {
            // Raise the level first, because all nodes are rarely reachable once faults begin.
            self.raise(world).await;
        }
        while Instant::now() < until {
            let pause = Duration::from_millis(self.chance.random_range(100..=1_200));
            wait(world, pause).await;
            let chosen = WEIGHTS.choose_weighted(&mut self.chance, |(_, weight)| *weight);
            let (fault, _) = *chosen.expect("weights are above zero");
            self.counts.entry(fault).or_default().planned += 1;
            match self.strike(fault, world).await {
                Meets::Something => self.counts.entry(fault).or_default().met += 1,
                Meets::Nothing => {}
                later => self.open.push((fault, later)),
            }
        }
        for (fault, meets) in std::mem::take(&mut self.open) {
            let met = match meets {
                Meets::Cut(number) => world.mesh.was_met(number),
                Meets::Disk(id, before) => {
                    world.machines.get(&id).is_some_and(|m| m.disk.refusals() != before)
                }
                Meets::Something => true,
                Meets::Nothing => false,
            };
            self.counts.entry(fault).or_default().met += u64::from(met);
        }
    }

    async fn strike(&mut self, fault: Fault, world: &mut World) -> Meets {
        let ids = world.ids();
        let any = *ids.choose(&mut self.chance).expect("there are nodes");
        let leader = world.leader().unwrap_or(any);
        world.trace.line(format_args!("nemesis {fault:?} {any} leader {leader}"));
        match fault {
            Fault::PowerCut | Fault::LeaderPowerCut => {
                let id = if fault == Fault::PowerCut { any } else { leader };
                self.wait_for_a_sync(world, id).await;
                self.power_cut(world, id).into()
            }
            Fault::Blackout => {
                let lived = ids.iter().filter(|id| self.power_cut(world, **id)).count();
                (lived > 0).into()
            }
            Fault::InstallPowerCut => self.lie_in_ambush(world),
            Fault::Loss => world.lose(any).into(),
            Fault::OldDisk => self.put_back(world, any).await.into(),
            Fault::Rot => {
                let chance = self.chance.random();
                world.rot(any, chance).into()
            }
            Fault::Kill => {
                let mesh = world.mesh.clone();
                let lived = world.machine(any).kill(&mesh);
                self.switch_on(world, any);
                lived.into()
            }
            Fault::Stop => self.stop(world, any).await.into(),
            Fault::Retune => {
                world.machine(any).retune(&mut self.chance);
                world.install(any, &mut self.chance);
                self.stop(world, any).await.into()
            }
            Fault::Roll => self.roll(world, &ids).await.into(),
            Fault::Raise => self.raise(world).await.into(),
            Fault::StepDown => self.step_down(world, leader).await.into(),
            Fault::Isolate => self.isolate(world, any),
            Fault::IsolateLeader => self.isolate(world, leader),
            Fault::OneWay => {
                let hears = self.chance.random_ratio(1, 2);
                let others = ids.into_iter().filter(|id| *id != any);
                let ways = others.map(|other| if hears { (any, other) } else { (other, any) });
                Meets::Cut(world.mesh.cut(ways))
            }
            Fault::Tear => {
                let mut torn = pairs(&ids);
                torn.retain(|_| self.chance.random_ratio(1, 3));
                Meets::Cut(world.mesh.cut(torn))
            }
            Fault::Mend => world.mesh.mend().into(),
            Fault::Storm => world.mesh.set_weather(self.storm()).into(),
            Fault::Fair => world.mesh.set_weather(FAIR).into(),
            Fault::Checkpoint => ask_for_checkpoint(world, any).await.into(),
            _ => self.wear(fault, world, any),
        }
    }

    /// Injects a clock or disk fault.
    fn wear(&mut self, fault: Fault, world: &mut World, id: u64) -> Meets {
        let machine = world.machine(id);
        let refused = Meets::Disk(id, machine.disk.refusals());
        match fault {
            Fault::ClockJump => {
                let far = [0, FAR_SECONDS.cast_signed(), 3_600, 31_536_000]
                    .choose(&mut self.chance)
                    .copied();
                let seconds =
                    far.unwrap_or(0) * if self.chance.random_ratio(1, 2) { 1 } else { -1 };
                machine.clock.jump(seconds * 1_000_000).into()
            }
            Fault::ClockDrift => {
                let most = DRIFT_MAX_PARTS_PER_MILLION.cast_signed();
                machine.clock.drift(self.chance.random_range(-most..=most)).into()
            }
            Fault::SlowDisk => machine.pace().set_sync((1_000, 400_000)).into(),
            Fault::FastDisk => machine.pace().set_sync(HEALTHY_SYNC).into(),
            Fault::FullDisk => {
                let left = self.chance.random_range(0..=40_000);
                machine.disk.set_capacity(Some(machine.disk.used_bytes() + left));
                machine.choked = true;
                refused
            }
            Fault::Room => {
                machine.disk.set_capacity(None);
                machine.disk.set_read_only(false);
                std::mem::take(&mut machine.choked).into()
            }
            Fault::ReadOnly => {
                machine.disk.set_read_only(true);
                machine.choked = true;
                refused
            }
            _ => {
                machine.disk.fail_sync_after(self.chance.random_range(0..=20));
                refused
            }
        }
    }

    /// Times half of the power cuts to occur during a sync, when they do the most harm.
    async fn wait_for_a_sync(&mut self, world: &mut World, id: u64) {
        if self.chance.random_ratio(1, 2) {
            for _ in 0..100 {
                if world.machine(id).disk.is_syncing() {
                    return;
                }
                tokio::time::sleep(Duration::from_micros(300)).await;
            }
        }
    }

    /// Makes the next node that installs a checkpoint lose power during the installation.
    fn lie_in_ambush(&mut self, world: &World) -> Meets {
        let late = Duration::from_millis(self.chance.random_range(0..=4));
        let disks = world.machines.iter().map(|(id, machine)| (*id, machine.disk.clone()));
        Meets::Cut(world.mesh.lie_in_ambush(late, disks.collect()))
    }

    /// Cuts a node's power and schedules its restart. Returns whether it was running.
    fn power_cut(&mut self, world: &mut World, id: u64) -> bool {
        let mesh = world.mesh.clone();
        let lost = world.mutant == Some(Mutant::DiskLossHidden);
        let lived = match lost {
            true => world.machine(id).lose_disk(&mesh),
            false => world.machine(id).power_cut(&mesh),
        };
        self.switch_on(world, id);
        lived
    }

    /// Schedules a restart. Half of the restarts come before an election starts.
    fn switch_on(&mut self, world: &mut World, id: u64) {
        let millis = match self.chance.random_ratio(1, 2) {
            true => self.chance.random_range(20..=400),
            false => self.chance.random_range(400..=3_000),
        };
        world.switch_on_in(id, Duration::from_millis(millis));
    }

    /// Copies a machine's disk and later rolls it back to that copy. Returns whether the rollback
    /// was detected and the node replaced.
    async fn put_back(&mut self, world: &mut World, id: u64) -> bool {
        world.mesh.mend();
        world.mesh.set_weather(FAIR);
        wait(world, ACQUAINTED).await;
        let chance = self.chance.random();
        let Some(machine) = world.machines.get(&id) else { return false };
        let copy = machine.copy_disk(chance);
        wait(world, Duration::from_millis(self.chance.random_range(300..=2_000))).await;
        if !world.put_back(id, copy) {
            return false;
        }
        let until = Instant::now() + NOTICED;
        while world.old == Some(id) && Instant::now() < until {
            wait(world, Duration::from_millis(100)).await;
        }
        // A node that cannot start yet is detected later.
        world.old != Some(id)
    }

    /// Asks the leader to transfer leadership. Returns whether it was running and still the leader.
    async fn step_down(&self, world: &mut World, leader: u64) -> bool {
        let Some(replica) = world.machine(leader).replica().cloned() else { return false };
        if replica.status().role != Role::Leader {
            return false;
        }
        let gone = replica.step_down().await;
        let fate = if gone { Fate::Done } else { Fate::Refused };
        world.mesh.tally.count(Deed::HandOver(fate));
        true
    }

    /// Stops a node gracefully and schedules its restart. Returns whether it was running.
    async fn stop(&mut self, world: &mut World, id: u64) -> bool {
        let Some(replica) = world.machine(id).replica().cloned() else { return false };
        end(world, id, &replica).await;
        self.switch_on(world, id);
        true
    }

    /// Performs a rolling upgrade. Returns whether any node was running.
    async fn roll(&mut self, world: &mut World, ids: &[u64]) -> bool {
        let mut rolled = 0;
        for id in ids {
            let Some(machine) = world.machines.get_mut(id) else { continue };
            machine.retune(&mut self.chance);
            machine.level = FeatureLevel::NEWEST;
            if let Some(replica) = machine.replica().cloned() {
                end(world, *id, &replica).await;
                rolled += 1;
            }
            world.start(*id).await;
            wait(world, Duration::from_millis(self.chance.random_range(200..=800))).await;
        }
        self.raise(world).await;
        rolled > 0
    }

    /// Requests a higher feature level. Returns whether any node was running.
    async fn raise(&mut self, world: &mut World) -> bool {
        let Some((_, replica)) = world.mesh.somebody(&mut self.chance) else { return false };
        let before = std::mem::replace(&mut world.raised, true);
        let until = Instant::now() + RAISE;
        let raising = tokio::spawn(async move {
            let raised = replica.raise_level(Some(OPERATOR), until);
            tokio::time::timeout_at(until, raised).await
        });
        while !raising.is_finished() {
            wait(world, Duration::from_millis(50)).await;
        }
        let fate = match raising.await {
            Ok(Ok(Ok(_))) => Fate::Done,
            Ok(Ok(Err(RaiseError::Behind { .. }))) => {
                world.raised = before;
                Fate::Refused
            }
            _ => Fate::Unknown,
        };
        world.mesh.tally.count(Deed::Raised(fate));
        true
    }

    fn isolate(&self, world: &World, id: u64) -> Meets {
        let others = world.ids().into_iter().filter(|other| *other != id);
        Meets::Cut(world.mesh.cut(others.flat_map(|other| [(id, other), (other, id)])))
    }

    fn storm(&mut self) -> Weather {
        let longest = self.chance.random_range(5_000..=120_000);
        let lost = self.chance.random_range(0..=150);
        Weather { micros: (200, longest), lost, twice: self.chance.random_range(0..=100) }
    }
}

/// Sleeps while supervising the machines.
async fn wait(world: &mut World, pause: Duration) {
    let until = Instant::now() + pause;
    while Instant::now() < until {
        let left = until.saturating_duration_since(Instant::now());
        tokio::time::sleep(left.min(Duration::from_millis(50))).await;
        world.supervise().await;
    }
}

/// Stops a node gracefully, and kills it if that takes too long.
async fn end(world: &mut World, id: u64, replica: &Replica) {
    drop(tokio::time::timeout(STOP, replica.stop()).await);
    let mesh = world.mesh.clone();
    world.machine(id).kill(&mesh);
}

/// Requests a checkpoint. Returns whether the node was running.
async fn ask_for_checkpoint(world: &mut World, id: u64) -> bool {
    let machine = world.machine(id);
    let Some(replica) = machine.replica().cloned() else { return false };
    machine.asked_for_checkpoint = true;
    let within = Duration::from_millis(500);
    drop(tokio::time::timeout(within, replica.checkpoint_now()).await);
    true
}

fn pairs(ids: &[u64]) -> Vec<(u64, u64)> {
    let all = ids.iter().flat_map(|from| ids.iter().map(move |to| (*from, *to)));
    all.filter(|(from, to)| from != to).collect()
}
