//! Unary benchmark: one booking per call.

use super::echo::unregistered_person;
use super::json;
use super::measurement::Measurement;
use super::people::pick_person;
use super::pool::PlacePool;
use crate::limits::CALL_TIMEOUT;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::place::Place as PlaceName;
use api::v1::{BookRequest, CancelBookingRequest, Leg, Place};
use bytes::Bytes;
use demo::Connections;
use demo::people::DESK_AUTHOR;
use std::collections::VecDeque;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::sync::Semaphore;
use tokio::task::JoinSet;
use tokio::time::MissedTickBehavior;
use tonic::transport::Channel;
use tonic::{Request, Response};
use uuid::Uuid;

/// Number of live bookings per worker in steady-state mode, beyond which the oldest is cancelled.
const LIVE_BOOKINGS_PER_WORKER: usize = 16;

/// Timer ticks per second in an open loop.
const TICKS_PER_SECOND: u32 = 500;

/// Parameters of a unary run.
#[derive(Clone, Copy, Debug)]
pub struct CallOptions {
    /// Number of concurrent calls.
    pub in_flight: u32,
    /// Duration of the run.
    pub duration: Duration,
    /// Whether each booking is cancelled later. Cancellations then count as operations too.
    pub steady: bool,
    /// Whether to book through the JSON API, as apps without gRPC do.
    pub json: bool,
}

/// Runs a closed loop: each worker sends its next call when the previous one returns. Every booking
/// is for a different, unregistered person.
pub async fn closed_loop(
    connections: &Connections,
    pool: &Arc<PlacePool>,
    calls: CallOptions,
) -> (Measurement, Vec<u64>) {
    closed_loop_for_people(connections, pool, calls, &Arc::default()).await
}

/// Runs a closed loop for the registered people with these person numbers.
pub async fn closed_loop_for_people(
    connections: &Connections,
    pool: &Arc<PlacePool>,
    calls: CallOptions,
    registered: &Arc<[Bytes]>,
) -> (Measurement, Vec<u64>) {
    let mut workers = JoinSet::new();
    for worker in 0..calls.in_flight {
        let connections = connections.clone();
        let registered = Arc::clone(registered);
        workers.spawn(run_worker(connections, Arc::clone(pool), worker, calls, registered));
    }
    let mut total = Measurement::new();
    let mut booked = Vec::new();
    while let Some(Ok((measurement, live))) = workers.join_next().await {
        total.merge(&measurement);
        booked.extend(live);
    }
    (total, booked)
}

async fn run_worker(
    connections: Connections,
    pool: Arc<PlacePool>,
    worker: u32,
    calls: CallOptions,
    registered: Arc<[Bytes]>,
) -> (Measurement, Vec<u64>) {
    let channel = connections.channel(worker as usize);
    let mut client = BookingServiceClient::new(channel.clone());
    let mut measurement = Measurement::new();
    let mut live = VecDeque::new();
    let started = Instant::now();
    for number in 0.. {
        if started.elapsed() >= calls.duration {
            break;
        }
        let place = if calls.steady { pool.take_wrapping() } else { pool.take() };
        let Some(place) = place else { break };
        let patient = next_person(&registered, worker.into(), number);
        let sent_at = Instant::now();
        let response = if calls.json {
            json::book(&channel, place, &patient).await
        } else {
            let response =
                client.book(connections.authenticated(book_request(place, patient))).await;
            response.map(|granted| granted.into_inner().grants.first().map(|grant| grant.id))
        };
        live.extend(measurement.record_call(sent_at, response.map(Response::new)).flatten());
        if calls.steady && live.len() > LIVE_BOOKINGS_PER_WORKER {
            let oldest = live.pop_front().unwrap_or_default();
            match client.cancel_booking(connections.authenticated(cancel_request(oldest))).await {
                Ok(_) => measurement.operations += 1,
                Err(status) => measurement.count_error(&status),
            }
        }
    }
    measurement.elapsed = started.elapsed();
    (measurement, live.into())
}

/// Sends `rate` calls per second without waiting for responses (an open loop). Latency is measured
/// from when a call was due, not from when it was sent, so that a stalled server's delay to later
/// calls is counted too (avoiding coordinated omission).
pub async fn open_loop(
    connections: &Connections,
    pool: &Arc<PlacePool>,
    calls: CallOptions,
    rate: u32,
) -> (Measurement, Vec<u64>) {
    let ticks = rate.min(TICKS_PER_SECOND);
    let mut timer = tokio::time::interval(Duration::from_secs(1) / ticks);
    timer.set_missed_tick_behavior(MissedTickBehavior::Burst);
    let permits = Arc::new(Semaphore::new(calls.in_flight as usize));
    let mut in_flight = JoinSet::new();
    let mut total = Measurement::new();
    let mut booked = Vec::new();
    let started = Instant::now();
    let mut credit = 0;
    let mut number = 0_u64;
    while started.elapsed() < calls.duration {
        let due = timer.tick().await.into_std();
        credit += rate;
        while credit >= ticks {
            credit -= ticks;
            number += 1;
            let Some(place) = pool.take() else { break };
            let mut client = BookingServiceClient::new(connections.channel(number as usize));
            let permits = Arc::clone(&permits);
            in_flight.spawn(async move {
                let mut measurement = Measurement::new();
                let Ok(_permit) = permits.acquire_owned().await else { return (measurement, None) };
                let response = client
                    .book(book_request(place, unregistered_person(u64::MAX - 1, number)))
                    .await;
                let granted = measurement.record_call(due, response).unwrap_or_default();
                (measurement, granted.grants.first().map(|grant| grant.id))
            });
        }
        while let Some(Ok((measurement, live))) = in_flight.try_join_next() {
            total.merge(&measurement);
            booked.extend(live);
        }
    }
    while let Some(Ok((measurement, live))) = in_flight.join_next().await {
        total.merge(&measurement);
        booked.extend(live);
    }
    total.elapsed = started.elapsed();
    (total, booked)
}

/// Returns the person for a worker's next booking.
fn next_person(registered: &[Bytes], worker: u64, number: u64) -> Bytes {
    let picked = pick_person(registered, worker as usize, number as usize).cloned();
    picked.unwrap_or_else(|| unregistered_person(worker, number))
}

/// Builds a desk's request to book one place for `person`.
#[must_use]
pub fn book_request(place: u64, person: Bytes) -> Request<BookRequest> {
    let candidate = Place { place: Some(PlaceName::Number(place)) };
    with_timeout(BookRequest {
        legs: vec![Leg { candidates: vec![candidate] }],
        person,
        author: Some(DESK_AUTHOR),
        request_id: Uuid::now_v7().to_string(),
        ..BookRequest::default()
    })
}

fn cancel_request(id: u64) -> Request<CancelBookingRequest> {
    with_timeout(CancelBookingRequest {
        name: format!("bookings/{id}"),
        author: Some(DESK_AUTHOR),
        request_id: Uuid::now_v7().to_string(),
        ..CancelBookingRequest::default()
    })
}

/// Wraps a message in a request that has the benchmarks' call timeout.
pub fn with_timeout<T>(message: T) -> Request<T> {
    let mut request = Request::new(message);
    request.set_timeout(CALL_TIMEOUT);
    request
}

/// Spawns `count` workers, each with its number and a connection, and merges their measurements.
pub async fn run_workers<F: Future<Output = Measurement> + Send + 'static>(
    connections: &Connections,
    count: u32,
    work: impl Fn(usize, Channel) -> F,
) -> Measurement {
    let mut workers = JoinSet::new();
    for worker in 0..count as usize {
        workers.spawn(work(worker, connections.channel(worker)));
    }
    let mut total = Measurement::new();
    while let Some(Ok(measurement)) = workers.join_next().await {
        total.merge(&measurement);
    }
    total
}
