//! Load generator: simulated booking desks that record the outcome of each request.

use super::client::{Client, reason_of, request_id};
use super::nation::{Nation, somebody};
use super::observer::{Notes, Told};
use bytes::Bytes;
use rand::rngs::StdRng;
use rand::seq::IndexedRandom;
use rand::{Rng, SeedableRng};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};
use tokio::task::JoinSet;
use tonic::Status;
use wire::v1::booking_service_client::BookingServiceClient;
use wire::v1::{
    BookRequest, CancelBookingRequest, ConfirmHoldRequest, CreateHoldRequest, ErrorReason,
    GrantResponse, Leg, Place, ReleaseHoldRequest, place,
};

/// Hold duration in seconds: the minimum allowed, so that abandoned holds expire during the test.
pub const HOLD_SECONDS: u32 = 5;

/// Pause between two patients at one desk.
const PAUSE: Duration = Duration::from_millis(5);

/// Number of contended places. They fill up quickly, and requests rejected there must never take
/// effect.
const WANTED: usize = 64;

/// A client that holds and books places at the synthetic country's facilities.
#[derive(Clone, Debug)]
pub struct Desk {
    /// The client that sends the requests.
    pub client: Arc<Client>,
    /// The facilities and places to book.
    pub nation: Arc<Nation>,
    /// The record of request outcomes.
    pub notes: Arc<Notes>,
    /// How long one request is retried.
    pub patience: Duration,
}

/// Desks that run until they are stopped.
pub struct Load {
    stop: Arc<AtomicBool>,
    desks: JoinSet<()>,
}

impl Load {
    /// Starts `desks` concurrent desks, with RNGs derived from `seed`.
    pub fn start(desk: &Desk, desks: u64, seed: u64) -> Self {
        let stop = Arc::new(AtomicBool::new(false));
        let mut load = Self { stop: Arc::clone(&stop), desks: JoinSet::new() };
        for number in 0..desks {
            let (desk, stop) = (desk.clone(), Arc::clone(&stop));
            let mut chance = StdRng::seed_from_u64(seed.wrapping_mul(1_000).wrapping_add(number));
            load.desks.spawn(async move {
                while !stop.load(Ordering::Relaxed) {
                    desk.serve(&mut chance).await;
                    tokio::time::sleep(PAUSE).await;
                }
            });
        }
        load
    }

    /// Stops the desks and waits for their current requests to finish.
    pub async fn stop(mut self) {
        self.stop.store(true, Ordering::Relaxed);
        while let Some(ended) = self.desks.join_next().await {
            ended.expect("a desk does not panic");
        }
    }
}

impl Desk {
    /// Creates a desk with an empty history.
    pub fn new(client: Client, nation: Nation, patience: Duration) -> Self {
        let (client, nation) = (Arc::new(client), Arc::new(nation));
        Self { client, nation, notes: Arc::default(), patience }
    }

    /// Runs one random booking workflow for a new person and records its outcome.
    pub async fn serve(&self, chance: &mut StdRng) {
        let (legs, person) = (self.legs(chance), somebody());
        let what = chance.random_range(0..100);
        self.notes.tell(&person, Told::Nothing);
        let began = Instant::now();
        let told = match what {
            0..60 => self.book(legs, &person).await.map(booked),
            60..70 => self.book_and_cancel(legs, &person).await,
            70..90 => self.hold_and_confirm(legs, &person).await,
            90..95 => self.hold_and_release(legs, &person).await,
            _ => self.hold(legs, &person).await.map(abandoned),
        };
        self.notes.waited(began.elapsed());
        match told {
            Ok(told) => self.notes.tell(&person, told),
            Err(status) if reason_of(&status).is_some_and(super::client::settles) => {
                self.notes.tell(&person, Told::Refused);
            }
            Err(status) => self.notes.unanswered(&status),
        }
    }

    /// Picks up to four candidate places, half of the time from the contended ones.
    fn legs(&self, chance: &mut StdRng) -> Vec<Leg> {
        let all: Vec<&String> = self.nation.room.keys().collect();
        let some = if chance.random_bool(0.5) { &all[..WANTED.min(all.len())] } else { &all };
        let count = chance.random_range(1..=4);
        legs(some.choose_multiple(chance, count).copied())
    }

    /// Books the first candidate that has free capacity.
    pub async fn book(&self, legs: Vec<Leg>, person: &Bytes) -> Result<GrantResponse, Status> {
        let request = booking(legs, person);
        let passing = |status: &Status| self.notes.passing(status);
        let book = |channel, request| async move {
            BookingServiceClient::new(channel).book(request).await
        };
        self.client.insist(request, self.patience, passing, book).await
    }

    async fn book_and_cancel(&self, legs: Vec<Leg>, person: &Bytes) -> Result<Told, Status> {
        let granted = self.book(legs, person).await?;
        let name = format!("bookings/{}", id(&granted));
        let request = CancelBookingRequest { name, request_id: request_id(), ..Default::default() };
        let passing = |status: &Status| self.notes.passing(status);
        let cancel = |channel, request| async move {
            BookingServiceClient::new(channel).cancel_booking(request).await
        };
        match self.client.insist(request, self.patience, passing, cancel).await {
            Ok(_) => Ok(Told::Ended { id: id(&granted) }),
            // The cancellation missed its deadline and was not applied, so the booking remains.
            Err(status) if reason_of(&status) == Some(ErrorReason::TooLate) => Ok(booked(granted)),
            Err(status) => Err(status),
        }
    }

    async fn hold(&self, legs: Vec<Leg>, person: &Bytes) -> Result<GrantResponse, Status> {
        let request = CreateHoldRequest {
            legs,
            hold_seconds: HOLD_SECONDS,
            person: person.clone(),
            request_id: request_id(),
            ..Default::default()
        };
        let passing = |status: &Status| self.notes.passing(status);
        let hold = |channel, request| async move {
            BookingServiceClient::new(channel).create_hold(request).await
        };
        self.client.insist(request, self.patience, passing, hold).await
    }

    async fn hold_and_confirm(&self, legs: Vec<Leg>, person: &Bytes) -> Result<Told, Status> {
        let held = self.hold(legs, person).await?;
        let (name, fencing) = (held.grants[0].name.clone(), held.fencing);
        let request =
            ConfirmHoldRequest { name, fencing, request_id: request_id(), ..Default::default() };
        let passing = |status: &Status| self.notes.passing(status);
        let confirm = |channel, request| async move {
            BookingServiceClient::new(channel).confirm_hold(request).await
        };
        // If the hold expires during an outage, the confirmation is rejected and nothing remains.
        self.client.insist(request, self.patience, passing, confirm).await?;
        Ok(booked(held))
    }

    async fn hold_and_release(&self, legs: Vec<Leg>, person: &Bytes) -> Result<Told, Status> {
        let held = self.hold(legs, person).await?;
        let (name, fencing) = (held.grants[0].name.clone(), held.fencing);
        let request =
            ReleaseHoldRequest { name, fencing, request_id: request_id(), ..Default::default() };
        let passing = |status: &Status| self.notes.passing(status);
        let release = |channel, request| async move {
            BookingServiceClient::new(channel).release_hold(request).await
        };
        self.client.insist(request, self.patience, passing, release).await?;
        Ok(Told::Ended { id: id(&held) })
    }
}

/// Builds one booking item with these places as candidates.
pub fn legs<'a>(places: impl IntoIterator<Item = &'a String>) -> Vec<Leg> {
    let place = |name: &String| Place { place: Some(place::Place::Name(name.clone())) };
    vec![Leg { candidates: places.into_iter().map(place).collect() }]
}

/// Builds a booking request for `person` with a new request ID.
pub fn booking(legs: Vec<Leg>, person: &Bytes) -> BookRequest {
    let (person, request_id) = (person.clone(), request_id());
    BookRequest { legs, person, request_id, ..Default::default() }
}

fn id(granted: &GrantResponse) -> u64 {
    granted.grants[0].id
}

fn abandoned(held: GrantResponse) -> Told {
    Told::Abandoned { id: id(&held), since: Instant::now() }
}

fn booked(granted: GrantResponse) -> Told {
    Told::Booked { id: id(&granted), place: granted.grants[0].place.clone() }
}
