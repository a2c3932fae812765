//! One simulation run, fully determined by its seed.

use super::checkers::{Checker, RunEvidence, Violation, check, restore};
use super::clients::citizens::CITIZENS;
use super::clients::clinic::CLINIC_STAFF;
use super::clients::desk::{ClientContext, Desk};
use super::clients::details::{CLERKS, read_details};
use super::clients::pharmacies::PHARMACIES;
use super::clients::referrals::REFERRERS;
use super::clients::registry::{add_capacity, vary_capacity};
use super::clients::visitor::run_visitors;
use super::clients::ward::Ward;
use super::clients::watcher::{WatchLog, watch};
use super::clock::true_time;
use super::counters::Activity;
use super::country::{FACILITY_COUNT, bootstrap_commands, operator};
use super::fault::{Fault, FaultCounts};
use super::liveness::check_liveness;
use super::mutant::Mutant;
use super::nemesis::{Nemesis, sleep_and_supervise};
use super::panics;
use super::record::Recorder;
use super::seed::Seed;
use super::stability::check_stability;
use super::trace::Trace;
use super::world::World;
use ledger::model::{Moment, ReferralId, Revision, Stage};
use ledger::{Event, View};
use replica::limits::CLOCK_SAMPLE_WINDOW;
use replica::{CheckpointPolicy, Consistency, Instant, IntegrityReport, LogStatus, Replica};
use router::ServiceIndex;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

/// The parameters of a run.
#[derive(Clone, Copy, Debug)]
pub struct RunConfig {
    /// The RNG seed.
    pub seed: u64,
    /// Number of machines.
    pub nodes: u64,
    /// Duration of fault injection, in simulated seconds.
    pub seconds: u64,
    /// The injected bug, if any.
    pub mutant: Option<Mutant>,
    /// Whether the trace is printed.
    pub show_trace: bool,
}

/// The results of a run.
#[derive(Clone, Debug, Default)]
pub struct RunResult {
    /// The hash of the trace.
    pub hash: String,
    /// Number of client requests.
    pub requests: usize,
    /// Number of committed commands.
    pub revisions: u64,
    /// Simulated time, in seconds.
    pub seconds: u64,
    /// How often each fault was injected and had an effect.
    pub faults: BTreeMap<Fault, FaultCounts>,
    /// How often each kind of activity occurred.
    pub activity: BTreeMap<Activity, u64>,
    /// The violations found.
    pub violations: Vec<Violation>,
}

/// Handles of spawned client tasks.
type Tasks = Vec<tokio::task::JoinHandle<()>>;

/// Number of desks.
const DESK_COUNT: u32 = 5;
/// Number of watchers.
const WATCHER_COUNT: u32 = 2;
/// How long the cluster has, once all faults have ended, to finish all requests and bring all nodes
/// to the same revision.
const RECOVERY_TIMEOUT: Duration = Duration::from_secs(40);
/// How long nodes take to believe that their peers' clocks were set back. Until then, they may
/// reject changes or give up the leadership.
const CLOCK_SETTLE_TIME: Duration = CLOCK_SAMPLE_WINDOW.saturating_add(Duration::from_secs(1));

/// Duration of the final phase without client requests. It is longer than any desk's hold, so that
/// all holds expire.
const IDLE_DURATION: Duration = Duration::from_secs(15);
/// How long to allow a new leader to run a search for every referral that still needs a place.
const PLANNING_TIME: Duration = Duration::from_millis(500);
/// How long a healthy cluster may take to offer a free place to a referral that needs one. The
/// dispatcher searches again for each such referral every five seconds.
const OFFER_TIMEOUT: Duration = Duration::from_secs(7);
/// Time limit for a checkpoint and the following purge in an idle cluster.
const PURGE_TIMEOUT: Duration = Duration::from_secs(1);
/// How late a ledger timer may fire, in microseconds. It allows for a follower learning of the
/// timer's effect after the leader does.
const TIMER_SLACK_MICROS: u64 = 2_000_000;

/// Runs one simulation.
///
/// # Panics
/// Panics if the runtime cannot be created.
#[must_use]
pub fn run(config: RunConfig) -> RunResult {
    let seed = Seed(config.seed);
    panics::start_counting();
    let runtime = seed.runtime();
    let mut result = runtime.block_on(simulate(config, seed));
    let panicked = panics::count();
    if panicked > 0 {
        result.violations.push(Checker::Panics.violation(format!("{panicked} panics occurred")));
    }
    result
}

async fn simulate(config: RunConfig, seed: Seed) -> RunResult {
    let trace = Trace::new(config.show_trace);
    let mut world = World::new(seed, config.nodes, trace.clone(), config.mutant);
    // Messages are optional, so half of the clusters run without them.
    world.mesh.inbox.set_open(seed.0.is_multiple_of(2));
    world.bootstrap().await;
    let mut result = RunResult::default();
    if !load_initial_data(&world).await {
        let message = String::from("the initial data could not be loaded");
        result.violations.push(Checker::Founding.violation(message));
        result.hash = trace.hash();
        world.shut_down();
        return result;
    }
    let record = Recorder::default();
    let mesh = world.mesh.clone();
    let mutant = config.mutant;
    let context = ClientContext { mesh, recorder: record.clone(), trace: trace.clone(), mutant };
    let until = Instant::now() + Duration::from_secs(config.seconds);
    let (desks, wards) = spawn_clients(&context, seed, until);
    let watch_logs = spawn_watchers(&context, seed);
    let mut nemesis = Nemesis::new(seed.stream("nemesis"));
    nemesis.run(&mut world, until).await;

    trace.add_line(format_args!("healing"));
    world.heal();
    sleep_and_supervise(&mut world, CLOCK_SETTLE_TIME).await;
    let mut recovery_error = wait_for_recovery(&mut world, &desks).await;
    if recovery_error.is_none() {
        wards.iter().for_each(tokio::task::JoinHandle::abort);
        if !world.has_corruption() {
            let rng = seed.stream("trial");
            let violations = check_liveness(&mut world, context.clone(), rng).await;
            result.violations.extend(violations);
        }
        // A late retry would keep the cluster from becoming idle.
        world.mesh.inbox.set_open(false);
        recovery_error = run_idle_phase(&mut world, &trace).await;
    }
    if recovery_error.is_none() && !world.has_corruption() {
        // An idle cluster is the harder case: the follower's log stays long enough to win.
        result.violations.extend(check_stability(&mut world, seed.stream("stability")).await);
    }
    let mut idle_logs = BTreeMap::new();
    if recovery_error.is_none() {
        idle_logs = checkpoint_all(&mut world).await;
        // Taking the checkpoints may have made a node find corruption and exit, so wait for
        // recovery again.
        recovery_error = wait_for_recovery(&mut world, &desks).await;
    }
    let histories = read_histories(&world).await;
    if recovery_error.is_none() {
        result.violations.extend(check_restore(&world, &histories));
    }
    world.machines.values().for_each(|machine| machine.scan_for_leaks(&world.mesh));
    let evidence = RunEvidence {
        histories,
        leaks: world.mesh.leaks(),
        watch_logs: watch_logs.iter().map(WatchLog::read).collect(),
        messages: world.mesh.inbox.received(),
        machines: world.ids(),
        idle_logs,
        healed: recovery_error.is_none(),
        clocks_skewed: world.clocks_skewed,
    };
    result.violations.append(&mut world.violations);
    result.violations.extend(recovery_error.map(|message| Checker::Healing.violation(message)));
    result.violations.extend(check(&evidence, &record.history()));
    result.hash = trace.hash();
    result.requests = record.history().requests.len();
    result.revisions = evidence.histories.first().map_or(0, |history| history.revision);
    result.seconds = trace.elapsed_micros() / 1_000_000;
    result.faults = nemesis.counts;
    if let Some(history) = evidence.histories.first() {
        context.mesh.counters.count_events(&history.events);
    }
    for _ in &evidence.messages {
        context.mesh.counters.count(Activity::MessageReceived);
    }
    result.activity = context.mesh.counters.counts();
    world.shut_down();
    result
}

fn check_restore(world: &World, histories: &[NodeHistory]) -> Vec<Violation> {
    let run_checker = || {
        let history = histories.iter().find(|history| Some(history.node) == world.leader())?;
        let last = world.disk_image()?.disk;
        restore::check(world.restore_point.as_ref()?, &last, &history.view, &history.events)
    };
    let Some(problems) = run_checker() else { return Vec::new() };

    world.mesh.counters.count(Activity::Restored);
    problems.into_iter().map(|message| Checker::Restore.violation(message)).collect()
}

fn spawn_watchers(context: &ClientContext, seed: Seed) -> Vec<WatchLog> {
    let watch_logs: Vec<_> = (0..WATCHER_COUNT).map(|_| WatchLog::default()).collect();
    for (number, watch_log) in watch_logs.iter().enumerate() {
        let rng = seed.stream(&format!("watcher {number}"));
        tokio::spawn(watch(context.clone(), rng, watch_log.clone()));
    }
    watch_logs
}

/// Spawns all simulated clients. Returns two lists of tasks: the desks and visitors, which finish
/// on their own, and the wards, which run until aborted.
fn spawn_clients(context: &ClientContext, seed: Seed, until: Instant) -> (Tasks, Tasks) {
    let mut desks = Tasks::new();
    for number in 0..DESK_COUNT {
        let desk = Desk::new(number, context.clone(), seed.stream(&format!("desk {number}")));
        desks.push(tokio::spawn(desk.run(until)));
    }
    desks.push(tokio::spawn(run_visitors(context.clone(), seed.stream("visitors"), until)));
    tokio::spawn(CITIZENS.run(context.clone(), seed.stream("citizens"), until));
    tokio::spawn(vary_capacity(context.clone(), seed.stream("registry"), until));
    tokio::spawn(CLINIC_STAFF.run(context.clone(), seed.stream("clinic"), until));
    tokio::spawn(REFERRERS.run(context.clone(), seed.stream("referrals"), until));
    tokio::spawn(PHARMACIES.run(context.clone(), seed.stream("pharmacies"), until));
    tokio::spawn(CLERKS.run(context.clone(), seed.stream("clerks"), until));
    tokio::spawn(read_details(context.clone(), seed.stream("details"), until));
    let mut wards = Tasks::new();
    for facility in 0..FACILITY_COUNT {
        let rng = seed.stream(&format!("ward {facility}"));
        wards.push(tokio::spawn(Ward::new(facility, context.clone(), rng).run()));
    }
    (desks, wards)
}

/// Sets the cluster's feature level and loads the initial data. Returns whether that succeeded.
pub(super) async fn load_initial_data(world: &World) -> bool {
    for _ in 0..50 {
        tokio::time::sleep(Duration::from_millis(200)).await;
        let Some(replica) = world.replicas().first().cloned() else {
            return false;
        };
        let until = Instant::now() + Duration::from_secs(2);
        let raised = if world.level_raised {
            replica.raise_level(Some(operator()), until).await.map(drop)
        } else {
            replica.raise_to_oldest_served(until).await
        };
        if raised.is_ok() && replica.propose(bootstrap_commands(), until).await.is_ok() {
            return true;
        }
    }
    false
}

/// Waits until every desk has finished and all nodes have converged. Returns a description if that
/// times out.
async fn wait_for_recovery(
    world: &mut World,
    desks: &[tokio::task::JoinHandle<()>],
) -> Option<String> {
    let until = Instant::now() + RECOVERY_TIMEOUT;
    while Instant::now() < until {
        tokio::time::sleep(Duration::from_millis(100)).await;
        world.supervise().await;
        if desks.iter().all(tokio::task::JoinHandle::is_finished) && has_converged(world).await {
            return None;
        }
    }
    let open = desks.iter().filter(|desk| !desk.is_finished()).count();
    let statuses: Vec<_> = world.replicas().iter().map(Replica::status).collect();
    let nodes: Vec<_> = statuses.iter().map(|s| (s.node.0, s.role, s.revision.0)).collect();
    Some(format!(
        "{RECOVERY_TIMEOUT:?} after healing, {open} desks are still waiting; nodes {nodes:?}"
    ))
}

/// Runs the idle phase, in which timers must fire without client requests. Returns a description if
/// one did not.
async fn run_idle_phase(world: &mut World, trace: &Trace) -> Option<String> {
    // Before adding beds, let the leader search once, without success, for the referrals that need
    // a place. This tests that it searches again once beds are free.
    tokio::time::sleep(PLANNING_TIME).await;
    if let Some(replica) = world.replicas().first() {
        add_capacity(replica).await;
    }
    let until = Instant::now() + IDLE_DURATION;
    let mut waited = None;
    while Instant::now() < until {
        tokio::time::sleep(Duration::from_millis(100)).await;
        world.supervise().await;
        if waited.is_none() && until - Instant::now() < OFFER_TIMEOUT {
            let wait = starved_referrals(world);
            trace.add_line(format_args!("{wait:?} are waiting for a place"));
            waited = Some(wait);
        }
    }
    let waited = waited.unwrap_or_default();
    let wait: Vec<_> = starved_referrals(world).intersection(&waited).copied().collect();
    if !wait.is_empty() {
        let message =
            format!("{wait:?} got no offer within {OFFER_TIMEOUT:?} although a place is free");
        world.violations.push(Checker::Referral.violation(message));
    }
    let late = true_time(trace.elapsed_micros()).micros().saturating_sub(TIMER_SLACK_MICROS);
    for replica in world.replicas() {
        let view = replica.view();
        if let Some(due) = view.next_timer_deadline().filter(|due| due.micros() < late) {
            let node = replica.status().node.0;
            return Some(format!("node {node} did not fire the timer due at {due:?}"));
        }
    }
    None
}

/// Returns the referrals that are still searching although a suitable place is free, each with the
/// number of its current search round.
fn starved_referrals(world: &World) -> BTreeSet<(ReferralId, u32)> {
    let replicas = world.replicas();
    let Some(view) = replicas.first().map(Replica::view) else { return BTreeSet::new() };
    let atlas = ServiceIndex::build(&view);
    let now = view.moment();
    let proposal_for = |id| {
        router::plan(&atlas, &view, id, now)
            .filter(|proposal| !proposal.offering.candidates.is_empty())
    };
    let waiting =
        view.referrals_at_stage(Stage::Searching).filter(|(id, _)| proposal_for(*id).is_some());
    waiting.map(|(id, referral)| (id, referral.round)).collect()
}

/// Requests a checkpoint from every node and waits for the logs to be purged. Returns each node's
/// log status from before its checkpoint.
async fn checkpoint_all(world: &mut World) -> BTreeMap<u64, LogStatus> {
    let mut idle_logs = BTreeMap::new();
    for replica in world.replicas() {
        let status = replica.status();
        idle_logs.insert(status.node.0, status.log);
        drop(tokio::time::timeout(PURGE_TIMEOUT, replica.checkpoint_now()).await);
    }
    tokio::time::sleep(PURGE_TIMEOUT).await;
    world.supervise().await;
    idle_logs
}

/// Returns whether all nodes are up and have reached the revision of a linearizable read.
async fn has_converged(world: &World) -> bool {
    let replicas = world.replicas();
    if replicas.len() < world.machines.len() || world.operator.is_busy() {
        return false;
    }
    let Some(first) = replicas.first() else {
        return false;
    };
    let deadline = Instant::now() + Duration::from_secs(2);
    let Ok(view) = first.read(Consistency::Linearizable, deadline).await else {
        return false;
    };
    for replica in &replicas {
        let consistency = Consistency::AtLeast(view.revision());
        if replica.read(consistency, deadline).await.is_err() {
            return false;
        }
    }
    true
}

/// One node's complete history and final state.
pub struct NodeHistory {
    /// The node's ID.
    pub node: u64,
    /// All events up to `revision`.
    pub events: Vec<Event>,
    /// The last revision read from the journal.
    pub revision: u64,
    /// The log's time when the history was read.
    pub moment: Moment,
    /// The node's ledger state, which may be a few revisions newer than `events`.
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
    /// The errors that the integrity check found on the node's disk. Not set for a disk that the
    /// simulation corrupted on purpose.
    pub corruption: Option<IntegrityReport>,
}

/// Reads every running node's journal up to its current revision.
async fn read_histories(world: &World) -> Vec<NodeHistory> {
    let mut histories = Vec::new();
    for machine in world.machines.values() {
        let Some(replica) = machine.replica() else { continue };
        let view = replica.view();
        let status = replica.status();
        let voters = status.members.iter().filter(|member| member.is_voter);
        let integrity = replica.check_integrity();
        let corruption = !integrity.is_intact() && !world.is_corrupted(status.node.0);
        let mut history = NodeHistory {
            node: status.node.0,
            voters: voters.map(|voter| voter.member.id.0).collect(),
            events: Vec::new(),
            revision: 0,
            moment: view.moment(),
            view: view.clone(),
            digest: view.digest(),
            log: status.log,
            checkpoint: machine.checkpoint,
            checkpoints: machine.checkpoint_count(),
            violation: view.find_violation().map(|violation| format!("{violation:?}")),
            corruption: corruption.then_some(integrity),
        };
        if let Ok(mut watch) = replica.watch(Revision(0)) {
            while history.revision < view.revision().0 {
                match tokio::time::timeout(Duration::from_secs(2), watch.next()).await {
                    Ok(Ok(batch)) => {
                        history.events.extend_from_slice(&batch.events);
                        history.revision = batch.last_revision.0;
                    }
                    _ => break,
                }
            }
        }
        histories.push(history);
    }
    histories
}
