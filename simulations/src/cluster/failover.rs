//! Measures failover time: cuts the leader's power under load and waits for the next booking.

use super::clock::START_SECONDS;
use super::country::places;
use super::mesh::Mesh;
use super::run::load_initial_data;
use super::seed::Seed;
use super::trace::Trace;
use super::world::World;
use ledger::model::{Author, Place, RequestId, Role};
use ledger::operations::{Cancel, Hold, HoldItem, HoldOrBook};
use ledger::{Command, Done, Operation, Outcome};
use rand::RngExt;
use rand::seq::IndexedRandom;
use rand_chacha::ChaCha8Rng;
use replica::{ElectionTiming, Instant};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

/// Parameters of a failover run.
#[derive(Clone, Copy, Debug)]
pub struct FailoverConfig {
    /// The RNG seed.
    pub seed: u64,
    /// The election timeouts.
    pub election: ElectionTiming,
    /// How many of every thousand disk syncs stall, on each machine.
    pub stall_permille: u32,
    /// How long a stalled disk sync takes.
    pub stall_duration: Duration,
}

/// Results of a failover run.
#[derive(Clone, Copy, Debug)]
pub struct FailoverResult {
    /// Time from the power cut to the first acknowledged booking sent after it. `None` if there was
    /// none within [`FAILOVER_TIMEOUT`].
    pub gap: Option<Duration>,
    /// Number of elections before the power cut, while all nodes were up.
    pub spurious_elections: u64,
    /// Duration of the run before the power cut.
    pub time_before_cut: Duration,
}

/// Number of desks that book and cancel.
const DESK_COUNT: u32 = 8;
/// How long to wait for a booking to succeed after the leader loses power.
pub const FAILOVER_TIMEOUT: Duration = Duration::from_secs(20);
/// Timeout of one attempt, the same as in the CLI.
const ATTEMPT_TIMEOUT: Duration = Duration::from_secs(5);

/// Tracks the first acknowledged booking that was sent after a given time.
#[derive(Clone, Default)]
struct DowntimeTracker(Arc<Mutex<Option<DowntimeWindow>>>);

#[derive(Clone, Copy)]
struct DowntimeWindow {
    begin: Instant,
    first_booked_at: Option<Instant>,
}

impl DowntimeTracker {
    /// Starts tracking now.
    fn begin(&self) {
        let since = DowntimeWindow { begin: Instant::now(), first_booked_at: None };
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = Some(since);
    }

    fn record_booking(&self, sent_at: Instant) {
        let mut tracker = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(since) = tracker.as_mut().filter(|since| sent_at >= since.begin) {
            since.first_booked_at.get_or_insert_with(Instant::now);
        }
    }

    fn downtime(&self) -> Option<Duration> {
        let tracker = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        tracker.and_then(|since| Some(since.first_booked_at? - since.begin))
    }
}

/// Bootstraps a cluster of three, lets desks book for a while, and cuts the leader's power.
///
/// # Panics
/// Panics if the runtime cannot be created.
#[must_use]
pub fn run_failover(config: FailoverConfig) -> FailoverResult {
    let seed = Seed(config.seed);
    let runtime = seed.runtime();
    runtime.block_on(simulate(config, seed))
}

async fn simulate(config: FailoverConfig, seed: Seed) -> FailoverResult {
    let mut world = World::new(seed, 3, Trace::new(false), None);
    for machine in world.machines.values_mut() {
        machine.election = config.election;
    }
    world.bootstrap().await;
    assert!(load_initial_data(&world).await, "the initial data must load without faults");
    let micros = u64::try_from(config.stall_duration.as_micros()).unwrap_or(u64::MAX);
    world
        .machines
        .values()
        .for_each(|machine| machine.latency().set_stalls(config.stall_permille, micros));
    let tracker = DowntimeTracker::default();
    for number in 0..DESK_COUNT {
        let mesh = world.mesh.clone();
        let tracker = tracker.clone();
        tokio::spawn(run_desk(number, mesh, tracker, seed.stream(&format!("desk {number}"))));
    }
    let term = newest_term(&world);
    let time_before_cut = Duration::from_millis(seed.stream("loss").random_range(4_000..=6_000));
    tokio::time::sleep(time_before_cut).await;
    while world.leader().is_none() {
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    let spurious_elections = newest_term(&world) - term;
    let leader = world.leader().unwrap_or(1);
    let mesh = world.mesh.clone();
    tracker.begin();
    // A machine without power is silent. It does not refuse connections.
    mesh.cut_links((1..=3).map(|peer| (peer, leader)));
    world.machine(leader).power_cut(&mesh);
    let until = Instant::now() + FAILOVER_TIMEOUT;
    while tracker.downtime().is_none() && Instant::now() < until {
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    world.shut_down();
    FailoverResult { gap: tracker.downtime(), spurious_elections, time_before_cut }
}

fn newest_term(world: &World) -> u64 {
    world.replicas().iter().map(|replica| replica.status().term).max().unwrap_or(0)
}

/// Repeatedly books and cancels a slot, at any running node.
async fn run_desk(number: u32, mesh: Arc<Mesh>, tracker: DowntimeTracker, mut rng: ChaCha8Rng) {
    let slots: Vec<_> = places().into_iter().filter(|p| matches!(p, Place::Slot(_))).collect();
    let started = Instant::now();
    let mut request_count = 0_u128;
    let mut granted = None;
    loop {
        let operation = match granted.take() {
            Some(commitment) => Operation::Cancel(Cancel { commitment }),
            None => Operation::Hold(Hold {
                items: [HoldItem::new(slots.sample(&mut rng, 4).copied())].into(),
                terms: HoldOrBook::Book,
                arrival_seconds: 0,
                person: None,
                triage: None,
                request_consent: false,
                allow_conflict: None,
                overcapacity: None,
                agreed: None,
                visit: None,
                summary: None,
            }),
        };
        request_count += 1;
        let millis = u128::from(START_SECONDS * 1_000) + started.elapsed().as_millis();
        let unique = u128::from(number) << 32 | request_count;
        let request = RequestId::Unique(millis << 80 | 0x7 << 76 | 0b10 << 62 | unique);
        let author = Some(Author { principal: u64::from(number) + 1, role: Role::Desk });
        let command = Command { request, author, ..Command::without_request_id(operation) };
        let pause = rng.random_range(1..=40);
        tokio::time::sleep(Duration::from_millis(pause)).await;
        let since = Instant::now();
        let Some((_, replica)) = mesh.random_node(&mut rng) else { continue };
        match replica.propose(vec![command], Instant::now() + ATTEMPT_TIMEOUT).await {
            Ok(applied) => {
                if let Some(Outcome::Done(Done::Granted(grant))) =
                    applied.first().map(|a| &a.outcome)
                {
                    granted = Some(grant.first);
                    tracker.record_booking(since);
                }
            }
            Err(_) => tokio::time::sleep(Duration::from_millis(20)).await,
        }
    }
}
