//! Measures the time from killing or freezing the leader to the next acknowledged booking, and
//! checks that no booking was lost or duplicated.

use super::echo;
use super::measurement::Measurement;
use super::pool::PlacePool;
use super::processes::{process_id, send_signal};
use super::unary::book_request;
use crate::arguments::FailoverArgs;
use api::v1::booking_service_client::BookingServiceClient;
use client::{is_final, reason_of};
use demo::bootstrap::{LoadedCountry, fetch_status, wait_for_server};
use demo::check::{Capacities, Violation, find_violations, read_commitments};
use demo::history::{History, Outcome};
use demo::{Connections, DemoError, Servers};
use rustix::process::Signal;
use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};
use tokio::task::JoinSet;
use tokio_util::sync::CancellationToken;

/// Number of clients that book continuously.
const CONCURRENT_CLIENTS: u64 = 32;

/// Pause between two bookings of one client. This gives about a thousand bookings per second, which
/// leaves CPU for the election.
const BOOKING_PAUSE: Duration = Duration::from_millis(25);

/// The pause before a caller tries the next server.
const RETRY_PAUSE: Duration = Duration::from_millis(10);

/// Timeout of one attempt.
const ATTEMPT_TIMEOUT: Duration = Duration::from_secs(5);

/// How long the cluster runs undisturbed before each kill.
const SETTLE_TIME: Duration = Duration::from_secs(2);

/// Maximum time to wait for the next booking.
const RECOVERY_TIMEOUT: Duration = Duration::from_secs(60);

/// The results of the failover benchmark.
#[derive(Clone, Debug)]
pub struct FailoverResults {
    /// Time from each kill to the first acknowledged booking that was sent after it.
    pub recovery_times: Vec<Duration>,
    /// Bookings acknowledged.
    pub booked: usize,
    /// Requests that never got a response.
    pub unanswered: usize,
    /// Violations found by the final check.
    pub violations: BTreeSet<Violation>,
}

/// The time of a kill, and of the first acknowledged booking that was sent after it.
#[derive(Clone, Copy, Debug)]
struct LeaderKill {
    at: Instant,
    next_booking: Option<Instant>,
}

type LastKill = Arc<Mutex<Option<LeaderKill>>>;

/// Kills the leader repeatedly under load, then checks every node against the outcomes that clients
/// observed.
///
/// # Errors
/// Fails if the cluster does not recover.
pub async fn measure_failover(
    servers: &Servers,
    connections: &Connections,
    country: &LoadedCountry,
    args: FailoverArgs,
) -> Result<(FailoverResults, Measurement), DemoError> {
    let pool = Arc::new(PlacePool::from_agendas(&country.agendas));
    let history = Arc::new(History::default());
    let last_kill: LastKill = Arc::default();
    let stop = CancellationToken::new();
    let mut callers = JoinSet::new();
    for caller in 0..CONCURRENT_CLIENTS {
        let caller = BookingClient {
            connections: connections.clone(),
            pool: Arc::clone(&pool),
            history: Arc::clone(&history),
            last_kill: Arc::clone(&last_kill),
            stop: stop.clone(),
            number: caller,
        };
        callers.spawn(caller.run());
    }
    let mut gaps = Vec::new();
    for _ in 0..args.kills {
        tokio::time::sleep(SETTLE_TIME).await;
        gaps.push(kill_leader(servers, connections, &last_kill, args.freeze).await?);
        let nodes = servers.states().len();
        for node in 0..nodes {
            wait_for_server(&connections.channel(node), true).await?;
        }
    }
    tokio::time::sleep(SETTLE_TIME).await;
    stop.cancel();
    let mut measurement = Measurement::new();
    while let Some(Ok(counted)) = callers.join_next().await {
        measurement.merge(&counted);
    }
    let results = check_against_history(servers, connections, country, &history, gaps).await?;
    Ok((results, measurement))
}

async fn kill_leader(
    servers: &Servers,
    connections: &Connections,
    last_kill: &LastKill,
    freeze: bool,
) -> Result<Duration, DemoError> {
    let leader = fetch_status(&connections.channel(0)).await?.leader_id.unwrap_or(1);
    let at = Instant::now();
    *last_kill.lock().unwrap_or_else(PoisonError::into_inner) =
        Some(LeaderKill { at, next_booking: None });
    if !freeze {
        servers.kill(leader).await;
        return wait_for_booking(last_kill, at).await;
    }

    let process = process_id(servers, leader)?;
    send_signal(process, Signal::STOP)?;
    let recovery_time = wait_for_booking(last_kill, at).await;
    send_signal(process, Signal::CONT)?;
    recovery_time
}

async fn wait_for_booking(last_kill: &LastKill, at: Instant) -> Result<Duration, DemoError> {
    while at.elapsed() < RECOVERY_TIMEOUT {
        tokio::time::sleep(Duration::from_millis(5)).await;
        let kill = *last_kill.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(next) = kill.and_then(|kill| kill.next_booking) {
            return Ok(next - at);
        }
    }
    Err(DemoError::NoLeader { timeout: RECOVERY_TIMEOUT })
}

async fn check_against_history(
    servers: &Servers,
    connections: &Connections,
    country: &LoadedCountry,
    history: &History,
    recovery_times: Vec<Duration>,
) -> Result<FailoverResults, DemoError> {
    let outcomes = history.outcomes();
    let capacities = Capacities::from_country(country);
    let facilities: BTreeSet<String> = country.facilities.iter().cloned().collect();
    let mut violations = BTreeSet::new();
    for node in 0..servers.states().len() {
        let commitments = read_commitments(connections, node, &facilities).await?;
        violations.extend(find_violations(&outcomes, &commitments, &capacities));
    }
    let count = |predicate: fn(&Outcome) -> bool| {
        outcomes.values().filter(|outcome| predicate(outcome)).count()
    };
    Ok(FailoverResults {
        recovery_times,
        booked: count(|outcome| matches!(outcome, Outcome::Booked { .. })),
        unanswered: count(|outcome| matches!(outcome, Outcome::Unknown)),
        violations,
    })
}

/// A client that books continuously and retries each request with the same ID until it gets a final
/// response.
struct BookingClient {
    connections: Connections,
    pool: Arc<PlacePool>,
    history: Arc<History>,
    last_kill: LastKill,
    stop: CancellationToken,
    number: u64,
}

impl BookingClient {
    async fn run(self) -> Measurement {
        let mut measurement = Measurement::new();
        let started = Instant::now();
        for nth in 0.. {
            if self.stop.is_cancelled() {
                break;
            }
            let Some(place) = self.pool.take() else { break };
            self.book_one(place, nth, &mut measurement).await;
            tokio::time::sleep(BOOKING_PAUSE).await;
        }
        measurement.elapsed = started.elapsed();
        measurement
    }

    async fn book_one(&self, place: u64, nth: u64, measurement: &mut Measurement) {
        let message = book_request(place, echo::unregistered_person(self.number, nth)).into_inner();
        let mut person = [0; 16];
        person.copy_from_slice(&message.person);
        self.history.record_sent(person);
        let sent_at = Instant::now();
        for attempt in 0.. {
            if sent_at.elapsed() > RECOVERY_TIMEOUT {
                measurement.failed += 1;
                return;
            }
            let channel = self.connections.channel(self.number as usize + attempt);
            let mut request = tonic::Request::new(message.clone());
            request.set_timeout(ATTEMPT_TIMEOUT);
            match BookingServiceClient::new(channel).book(request).await {
                Ok(response) => {
                    let response = response.into_inner();
                    let Some(grant) = response.grants.first() else { return };
                    let outcome = Outcome::Booked { id: grant.id, place: grant.place_number };
                    self.history.record(person, outcome);
                    self.record_acknowledgement(sent_at);
                    measurement.record_success(sent_at);
                    return;
                }
                Err(status) if reason_of(&status).is_some_and(is_final) => {
                    self.history.record(person, Outcome::Rejected);
                    measurement.rejected += 1;
                    return;
                }
                Err(_) => tokio::time::sleep(RETRY_PAUSE).await,
            }
        }
    }

    fn record_acknowledgement(&self, sent_at: Instant) {
        let mut last_kill = self.last_kill.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(kill) = last_kill.as_mut()
            && sent_at >= kill.at
            && kill.next_booking.is_none()
        {
            kill.next_booking = Some(Instant::now());
        }
    }
}
