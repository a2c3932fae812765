//! Unary benchmark: one booking per call.

use super::echo::person;
use super::json;
use super::measure::Measure;
use super::people::turn;
use super::pool::Pool;
use crate::limits::TIMEOUT;
use bytes::Bytes;
use demo::Connections;
use demo::people::DESK;
use std::collections::VecDeque;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::sync::Semaphore;
use tokio::task::JoinSet;
use tokio::time::MissedTickBehavior;
use tonic::{Request, Response};
use uuid::Uuid;
use wire::v1::booking_service_client::BookingServiceClient;
use wire::v1::place::Place as PlaceName;
use wire::v1::{BookRequest, CancelBookingRequest, Leg, Place};

/// Number of live bookings per worker in steady-state mode, beyond which the oldest is cancelled.
const KEPT: usize = 16;

/// Timer ticks per second in an open loop.
const TICKS_PER_SECOND: u32 = 500;

/// Parameters of a unary run.
#[derive(Clone, Copy, Debug)]
pub struct Calls {
    /// Number of concurrent calls.
    pub in_flight: u32,
    /// Duration of the run.
    pub seconds: Duration,
    /// Whether each booking is cancelled later. Cancellations then count as operations too.
    pub steady: bool,
    /// Whether to book through the JSON API, as apps without gRPC do.
    pub json: bool,
}

/// Runs a closed loop: each worker sends its next call when the previous one returns. Every booking
/// is for a different, unregistered person.
pub async fn closed_loop(
    connections: &Connections,
    pool: &Arc<Pool>,
    calls: Calls,
) -> (Measure, Vec<u64>) {
    closed_loop_for(connections, pool, calls, &Arc::default()).await
}

/// Runs a closed loop for the registered people with these person numbers.
pub async fn closed_loop_for(
    connections: &Connections,
    pool: &Arc<Pool>,
    calls: Calls,
    registered: &Arc<[Bytes]>,
) -> (Measure, Vec<u64>) {
    let mut workers = JoinSet::new();
    for worker in 0..calls.in_flight {
        let (connections, registered) = (connections.clone(), Arc::clone(registered));
        workers.spawn(work(connections, Arc::clone(pool), worker, calls, registered));
    }
    let (mut all, mut booked) = (Measure::new(), Vec::new());
    while let Some(Ok((measure, live))) = workers.join_next().await {
        all.add(&measure);
        booked.extend(live);
    }
    (all, booked)
}

async fn work(
    connections: Connections,
    pool: Arc<Pool>,
    worker: u32,
    calls: Calls,
    registered: Arc<[Bytes]>,
) -> (Measure, Vec<u64>) {
    let channel = connections.channel(worker as usize);
    let mut client = BookingServiceClient::new(channel.clone());
    let mut measure = Measure::new();
    let mut live = VecDeque::new();
    let began = Instant::now();
    for number in 0.. {
        if began.elapsed() >= calls.seconds {
            break;
        }
        let place = if calls.steady { pool.cycle() } else { pool.take() };
        let Some(place) = place else { break };
        let whom = whom(&registered, worker.into(), number);
        let asked = Instant::now();
        let answer = if calls.json {
            json::book(&channel, place, &whom).await
        } else {
            let answer = client.book(connections.signed(book(place, whom))).await;
            answer.map(|granted| granted.into_inner().grants.first().map(|grant| grant.id))
        };
        live.extend(measure.count(asked, answer.map(Response::new)).flatten());
        if calls.steady && live.len() > KEPT {
            let oldest = live.pop_front().unwrap_or_default();
            match client.cancel_booking(connections.signed(cancel(oldest))).await {
                Ok(_) => measure.operations += 1,
                Err(status) => measure.count_error(&status),
            }
        }
    }
    measure.took = began.elapsed();
    (measure, live.into())
}

/// Runs an open loop at `rate` calls per second. Latency is measured from when a call was due,
/// which avoids coordinated omission when the server stalls.
pub async fn open_loop(
    connections: &Connections,
    pool: &Arc<Pool>,
    calls: Calls,
    rate: u32,
) -> (Measure, Vec<u64>) {
    let ticks = rate.min(TICKS_PER_SECOND);
    let mut timer = tokio::time::interval(Duration::from_secs(1) / ticks);
    timer.set_missed_tick_behavior(MissedTickBehavior::Burst);
    let room = Arc::new(Semaphore::new(calls.in_flight as usize));
    let mut under_way = JoinSet::new();
    let (mut all, mut booked) = (Measure::new(), Vec::new());
    let began = Instant::now();
    let (mut owed, mut number) = (0, 0_u64);
    while began.elapsed() < calls.seconds {
        let due = timer.tick().await.into_std();
        owed += rate;
        while owed >= ticks {
            owed -= ticks;
            number += 1;
            let Some(place) = pool.take() else { break };
            let mut client = BookingServiceClient::new(connections.channel(number as usize));
            let room = Arc::clone(&room);
            under_way.spawn(async move {
                let mut measure = Measure::new();
                let Ok(_permit) = room.acquire_owned().await else { return (measure, None) };
                let answer = client.book(book(place, person(u64::MAX - 1, number))).await;
                let granted = measure.count(due, answer).unwrap_or_default();
                (measure, granted.grants.first().map(|grant| grant.id))
            });
        }
        while let Some(Ok((measure, live))) = under_way.try_join_next() {
            all.add(&measure);
            booked.extend(live);
        }
    }
    while let Some(Ok((measure, live))) = under_way.join_next().await {
        all.add(&measure);
        booked.extend(live);
    }
    all.took = began.elapsed();
    (all, booked)
}

/// Returns the person for a worker's next booking.
fn whom(registered: &[Bytes], worker: u64, number: u64) -> Bytes {
    let known = turn(registered, worker as usize, number as usize).cloned();
    known.unwrap_or_else(|| person(worker, number))
}

/// Builds a desk's request to book one place for `person`.
#[must_use]
pub fn book(place: u64, person: Bytes) -> Request<BookRequest> {
    let candidate = Place { place: Some(PlaceName::Number(place)) };
    let mut request = Request::new(BookRequest {
        legs: vec![Leg { candidates: vec![candidate] }],
        person,
        author: Some(DESK),
        request_id: Uuid::now_v7().to_string(),
        ..BookRequest::default()
    });
    request.set_timeout(TIMEOUT);
    request
}

fn cancel(id: u64) -> Request<CancelBookingRequest> {
    let mut request = Request::new(CancelBookingRequest {
        name: format!("bookings/{id}"),
        author: Some(DESK),
        request_id: Uuid::now_v7().to_string(),
        ..CancelBookingRequest::default()
    });
    request.set_timeout(TIMEOUT);
    request
}
