//! One simulation run, fully determined by its seed.

use super::checkers::{Evidence, Judge, Violation, judge};
use super::clients::citizens::CITIZENS;
use super::clients::clinic::CLINIC;
use super::clients::desk::{Counter, Desk};
use super::clients::referrals::REFERRERS;
use super::clients::registry::{make_room, register};
use super::clients::visitor::visit;
use super::clients::ward::Ward;
use super::clients::watcher::{Diary, watch};
use super::clock::right;
use super::mutant::Mutant;
use super::nation::{FACILITIES, founding, operator};
use super::nemesis::{Fault, Nemesis, Struck};
use super::panics;
use super::record::Record;
use super::seed::Seed;
use super::tally::Deed;
use super::trace::Trace;
use super::trial::try_everything;
use super::world::World;
use ledger::model::{Moment, ReferralId, Revision, Stage};
use ledger::{Event, View};
use rand::Rng;
use replica::{CheckpointPolicy, Consistency, Instant, LogStatus, Replica, Soundness};
use router::Atlas;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;
use tokio::runtime::{Builder, RngSeed};

/// The parameters of a run.
#[derive(Clone, Copy, Debug)]
pub struct Plan {
    /// The RNG seed.
    pub seed: u64,
    /// Number of machines.
    pub nodes: u64,
    /// Duration of fault injection, in simulated seconds.
    pub seconds: u64,
    /// The injected bug, if any.
    pub mutant: Option<Mutant>,
    /// Whether the trace is printed.
    pub show: bool,
}

/// The results of a run.
#[derive(Clone, Debug, Default)]
pub struct Verdict {
    /// The hash of the trace.
    pub hash: String,
    /// Number of client requests.
    pub asked: usize,
    /// Number of committed commands.
    pub revisions: u64,
    /// Simulated time, in seconds.
    pub seconds: u64,
    /// How often each fault was injected and had an effect.
    pub faults: BTreeMap<Fault, Struck>,
    /// How often each kind of activity occurred.
    pub deeds: BTreeMap<Deed, u64>,
    /// The violations found.
    pub violations: Vec<Violation>,
}

/// Handles of spawned client tasks.
type Tasks = Vec<tokio::task::JoinHandle<()>>;

/// Number of desks.
const DESKS: u32 = 5;
/// Number of watchers.
const WATCHERS: u32 = 2;
/// Time limit after healing for all requests to finish and all nodes to converge.
const HEALING: Duration = Duration::from_secs(40);

/// Duration of the final idle phase: longer than any desk's hold.
const REST: Duration = Duration::from_secs(15);
/// Time for a new leader to plan every searching referral.
const SEEN: Duration = Duration::from_millis(500);
/// Time for a healthy cluster to offer a free place to a searching referral. The dispatcher replans
/// each one every five seconds.
const FOUND: Duration = Duration::from_secs(7);
/// Time limit for a checkpoint and the following purge in an idle cluster.
const PURGE: Duration = Duration::from_secs(1);
/// How late a timer may fire, in microseconds. A follower learns of it after its leader.
const LATE_MICROS: u64 = 2_000_000;

/// Runs one simulation.
///
/// # Panics
/// Panics if the runtime cannot be created.
#[must_use]
pub fn run(plan: Plan) -> Verdict {
    let seed = Seed(plan.seed);
    panics::begin();
    let runtime = Builder::new_current_thread()
        .enable_time()
        .start_paused(true)
        .rng_seed(RngSeed::from_bytes(&seed.number("runtime").to_be_bytes()))
        .build()
        .expect("a runtime without I/O can always be built");
    let mut verdict = runtime.block_on(live(plan, seed));
    let panicked = panics::count();
    if panicked > 0 {
        verdict.violations.push(Judge::Panics.finds(format!("{panicked} panics occurred")));
    }
    verdict
}

async fn live(plan: Plan, seed: Seed) -> Verdict {
    let trace = Trace::new(plan.show);
    let mut world = World::new(seed, plan.nodes, trace.clone(), plan.mutant);
    world.found().await;
    let mut verdict = Verdict::default();
    if !lay_the_ground(&world, seed).await {
        let what = String::from("the initial data could not be loaded");
        verdict.violations.push(Judge::Founding.finds(what));
        verdict.hash = trace.hash();
        world.end();
        return verdict;
    }
    let record = Record::default();
    let (mesh, mutant) = (world.mesh.clone(), plan.mutant);
    let counter = Counter { mesh, record: record.clone(), trace: trace.clone(), mutant };
    let until = Instant::now() + Duration::from_secs(plan.seconds);
    let (desks, wards) = serve(&counter, seed, until);
    let diaries: Vec<_> = (0..WATCHERS).map(|_| Diary::default()).collect();
    for (number, diary) in diaries.iter().enumerate() {
        let chance = seed.stream(&format!("watcher {number}"));
        tokio::spawn(watch(counter.clone(), chance, diary.clone()));
    }
    let mut nemesis = Nemesis::new(seed.stream("nemesis"));
    nemesis.work(&mut world, until).await;

    trace.line(format_args!("healing"));
    world.heal();
    let mut healed = heal(&mut world, &desks).await;
    if healed.is_none() {
        wards.iter().for_each(tokio::task::JoinHandle::abort);
        if !world.rots() {
            let chance = seed.stream("trial");
            let found = try_everything(&mut world, counter.clone(), chance).await;
            verdict.violations.extend(found);
        }
        healed = rest(&mut world, &trace).await;
    }
    let mut rested = BTreeMap::new();
    if healed.is_none() {
        rested = cover(&mut world).await;
        // The checkpoints may have revealed corruption, so wait for recovery again.
        healed = heal(&mut world, &desks).await;
    }
    let histories = histories(&world).await;
    world.machines.values().for_each(|machine| machine.search(&world.mesh));
    let evidence = Evidence {
        histories,
        leaks: world.mesh.leaks(),
        diaries: diaries.iter().map(Diary::read).collect(),
        machines: world.ids(),
        rested,
        healed: healed.is_none(),
        misled: world.misled,
    };
    verdict.violations.append(&mut world.complaints);
    verdict.violations.extend(healed.map(|what| Judge::Healing.finds(what)));
    verdict.violations.extend(judge(&evidence, &record.notes()));
    verdict.hash = trace.hash();
    verdict.asked = record.notes().asked.len();
    verdict.revisions = evidence.histories.first().map_or(0, |history| history.revision);
    verdict.seconds = trace.micros() / 1_000_000;
    verdict.faults = nemesis.counts;
    if let Some(history) = evidence.histories.first() {
        counter.mesh.tally.rested(&history.events);
    }
    verdict.deeds = counter.mesh.tally.counts();
    world.end();
    verdict
}

/// Spawns the clients. Returns the tasks of the desks, which are awaited, and of the wards.
fn serve(counter: &Counter, seed: Seed, until: Instant) -> (Tasks, Tasks) {
    let mut desks = Tasks::new();
    for number in 0..DESKS {
        let desk = Desk::new(number, counter.clone(), seed.stream(&format!("desk {number}")));
        desks.push(tokio::spawn(desk.work(until)));
    }
    desks.push(tokio::spawn(visit(counter.clone(), seed.stream("visitors"), until)));
    tokio::spawn(CITIZENS.call(counter.clone(), seed.stream("citizens"), until));
    tokio::spawn(register(counter.clone(), seed.stream("registry"), until));
    tokio::spawn(CLINIC.call(counter.clone(), seed.stream("clinic"), until));
    tokio::spawn(REFERRERS.call(counter.clone(), seed.stream("referrals"), until));
    let mut wards = Tasks::new();
    for facility in 0..FACILITIES {
        let chance = seed.stream(&format!("ward {facility}"));
        wards.push(tokio::spawn(Ward::new(facility, counter.clone(), chance).work()));
    }
    (desks, wards)
}

/// Loads the initial data, and returns whether that succeeded. Most clusters that run only the
/// newest binary start at its feature level, as with `cupo cluster init`.
async fn lay_the_ground(world: &World, seed: Seed) -> bool {
    let is_newest = world.raised && seed.stream("first level").random_ratio(3, 4);
    for _ in 0..50 {
        tokio::time::sleep(Duration::from_millis(200)).await;
        let Some(replica) = world.replicas().first().cloned() else {
            return false;
        };
        let until = Instant::now() + Duration::from_secs(2);
        if is_newest && replica.raise_level(Some(operator()), until).await.is_err() {
            continue;
        }
        if replica.propose(founding(), until).await.is_ok() {
            return true;
        }
    }
    false
}

/// Waits until every desk has finished and all nodes have converged. Returns a description if that
/// times out.
async fn heal(world: &mut World, desks: &[tokio::task::JoinHandle<()>]) -> Option<String> {
    let until = Instant::now() + HEALING;
    while Instant::now() < until {
        tokio::time::sleep(Duration::from_millis(100)).await;
        world.supervise().await;
        if desks.iter().all(tokio::task::JoinHandle::is_finished) && converged(world).await {
            return None;
        }
    }
    let open = desks.iter().filter(|desk| !desk.is_finished()).count();
    let statuses: Vec<_> = world.replicas().iter().map(Replica::status).collect();
    let nodes: Vec<_> = statuses.iter().map(|s| (s.node.0, s.role, s.revision.0)).collect();
    Some(format!("{HEALING:?} after healing, {open} desks are still waiting; nodes {nodes:?}"))
}

/// Runs the idle phase, in which timers must fire without client requests. Returns a description if
/// one did not.
async fn rest(world: &mut World, trace: &Trace) -> Option<String> {
    // Let the current leader see that there is no capacity before adding some.
    tokio::time::sleep(SEEN).await;
    if let Some(replica) = world.replicas().first() {
        make_room(replica).await;
    }
    let (until, mut waited) = (Instant::now() + REST, None);
    while Instant::now() < until {
        tokio::time::sleep(Duration::from_millis(100)).await;
        world.supervise().await;
        if waited.is_none() && until - Instant::now() < FOUND {
            let wait = still_wait(world);
            trace.line(format_args!("{wait:?} are waiting for a place"));
            waited = Some(wait);
        }
    }
    let waited = waited.unwrap_or_default();
    let wait: Vec<_> = still_wait(world).intersection(&waited).copied().collect();
    if !wait.is_empty() {
        let what = format!("{wait:?} got no offer within {FOUND:?} although a place is free");
        world.complaints.push(Judge::Referral.finds(what));
    }
    let late = right(trace.micros()).micros().saturating_sub(LATE_MICROS);
    for replica in world.replicas() {
        let view = replica.view();
        if let Some(due) = view.next_due().filter(|due| due.micros() < late) {
            let node = replica.status().node.0;
            return Some(format!("node {node} did not fire the timer due at {due:?}"));
        }
    }
    None
}

/// Returns the referrals that are still searching although a place is free, with their rounds.
fn still_wait(world: &World) -> BTreeSet<(ReferralId, u32)> {
    let replicas = world.replicas();
    let Some(view) = replicas.first().map(Replica::view) else { return BTreeSet::new() };
    let (atlas, now) = (Atlas::draw(&view), view.moment());
    let found = |id| {
        router::plan(&atlas, &view, id, now).filter(|made| !made.offering.candidates.is_empty())
    };
    let waiting = view.referrals_at(Stage::Searching).filter(|(id, _)| found(*id).is_some());
    waiting.map(|(id, referral)| (id, referral.round)).collect()
}

/// Requests a checkpoint from every node and waits for the purge. Returns each log's status before
/// that.
async fn cover(world: &mut World) -> BTreeMap<u64, LogStatus> {
    let mut rested = BTreeMap::new();
    for replica in world.replicas() {
        let status = replica.status();
        rested.insert(status.node.0, status.log);
        drop(tokio::time::timeout(PURGE, replica.checkpoint_now()).await);
    }
    tokio::time::sleep(PURGE).await;
    world.supervise().await;
    rested
}

/// Returns whether all nodes are up and have reached the revision of a linearizable read.
async fn converged(world: &World) -> bool {
    let replicas = world.replicas();
    if replicas.len() < world.machines.len() || world.operator.is_busy() {
        return false;
    }
    let Some(first) = replicas.first() else {
        return false;
    };
    let soon = Instant::now() + Duration::from_secs(2);
    let Ok(view) = first.read(Consistency::Linearizable, soon).await else {
        return false;
    };
    for replica in &replicas {
        let want = Consistency::AtLeast(view.revision());
        if replica.read(want, soon).await.is_err() {
            return false;
        }
    }
    true
}

/// One node's complete history and final state.
pub struct History {
    /// The node's ID.
    pub node: u64,
    /// All events up to `revision`.
    pub events: Vec<Event>,
    /// The last revision read from the journal.
    pub revision: u64,
    /// The log's time when the history was read.
    pub moment: Moment,
    /// The state, which may be slightly ahead of the events.
    pub view: Arc<View>,
    /// The state's digest.
    pub digest: ledger::Digest,
    /// The raft log's status.
    pub log: LogStatus,
    /// The node's checkpoint policy.
    pub checkpoint: CheckpointPolicy,
    /// Number of checkpoints on its disk.
    pub checkpoints: usize,
    /// The voters, according to this node.
    pub voters: Vec<u64>,
    /// The ledger invariant that the state violates, if any.
    pub violation: Option<String>,
    /// Integrity errors found on a disk without injected corruption.
    pub unsound: Option<Soundness>,
}

/// Reads every running node's journal up to its current revision.
async fn histories(world: &World) -> Vec<History> {
    let mut histories = Vec::new();
    for machine in world.machines.values() {
        let Some(replica) = machine.replica() else { continue };
        let (view, status) = (replica.view(), replica.status());
        let voters = status.members.iter().filter(|member| member.votes);
        let found = replica.look_through();
        let unsound = !found.is_sound() && !world.is_rotten(status.node.0);
        let mut history = History {
            node: status.node.0,
            voters: voters.map(|voter| voter.member.id.0).collect(),
            events: Vec::new(),
            revision: 0,
            moment: view.moment(),
            view: view.clone(),
            digest: view.digest(),
            log: status.log,
            checkpoint: machine.checkpoint,
            checkpoints: machine.checkpoints_kept(),
            violation: view.violation().map(|violation| format!("{violation:?}")),
            unsound: unsound.then_some(found),
        };
        if let Ok(mut watch) = replica.watch(Revision(0)) {
            while history.revision < view.revision().0 {
                match tokio::time::timeout(Duration::from_secs(2), watch.next()).await {
                    Ok(Ok(happenings)) => {
                        history.events.extend_from_slice(&happenings.events);
                        history.revision = happenings.through.0;
                    }
                    _ => break,
                }
            }
        }
        histories.push(history);
    }
    histories
}
