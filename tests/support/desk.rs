//! Load generator: simulated booking desks that record the outcome of each request.

use super::client::{Client, error_reason, request_id};
use super::country::{SyntheticCountry, random_person};
use super::machine::unique_number;
use super::observer::{History, Outcome, live_commitments};
use super::wait::{WAIT_TIMEOUT, wait_until};
use api::names::last_segment;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::people_service_client::PeopleServiceClient;
use api::v1::{
    Author, BookRequest, CancelBookingRequest, CommitmentStatus, ConfirmHoldRequest,
    CreateHoldRequest, ErrorReason, GrantResponse, Leg, PersonReference, Place,
    RegisterPersonRequest, ReleaseHoldRequest, Role, Standing, TemporaryIdentifier,
    person_reference, place,
};
use bytes::Bytes;
use rand::rngs::StdRng;
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};
use tokio::task::JoinSet;
use tonic::Status;

/// Hold duration in seconds: the minimum allowed, so that abandoned holds expire during the test.
const HOLD_SECONDS: u32 = 5;

/// How late a hold may expire: enough for several elections.
const EXPIRY_DELAY_MAX: Duration = Duration::from_secs(10);

/// Pause between two patients at one desk.
const PAUSE_BETWEEN_PATIENTS: Duration = Duration::from_millis(5);

/// Half of all requests pick their candidates from only this many places. Those places fill up
/// quickly, so the test also checks that rejected requests have no effect.
const CONTENDED_PLACES: usize = 64;

/// A client that holds and books places at the synthetic country's facilities.
#[derive(Clone, Debug)]
pub struct Desk {
    /// The client that sends the requests.
    pub client: Arc<Client>,
    /// The facilities and places to book.
    pub country: Arc<SyntheticCountry>,
    /// The record of request outcomes.
    pub history: Arc<History>,
    /// How long one request is retried.
    pub retry_timeout: Duration,
    /// Whether the desk registers each person before it books for them.
    pub registers_people: bool,
}

/// Background load: simulated desks that keep booking until they are stopped.
pub struct Load {
    stop: Arc<AtomicBool>,
    desks: JoinSet<()>,
}

impl Load {
    /// Starts `desks` concurrent desks, with RNGs derived from `seed`.
    pub fn start(desk: &Desk, desks: u64, seed: u64) -> Self {
        Self::with_pause(desk, desks, seed, PAUSE_BETWEEN_PATIENTS)
    }

    /// Like [`Self::start`], but each desk pauses this long between two patients.
    pub fn with_pause(desk: &Desk, desks: u64, seed: u64, pause: Duration) -> Self {
        let stop = Arc::new(AtomicBool::new(false));
        let mut load = Self { stop: Arc::clone(&stop), desks: JoinSet::new() };
        for number in 0..desks {
            let desk = desk.clone();
            let stop = Arc::clone(&stop);
            let mut rng = StdRng::seed_from_u64(seed.wrapping_mul(1_000).wrapping_add(number));
            load.desks.spawn(async move {
                while !stop.load(Ordering::Relaxed) {
                    desk.serve_patient(&mut rng).await;
                    tokio::time::sleep(pause).await;
                }
            });
        }
        load
    }

    /// Stops the desks and waits for their current requests to finish.
    pub async fn stop(mut self) {
        self.stop.store(true, Ordering::Relaxed);
        while let Some(joined) = self.desks.join_next().await {
            joined.expect("a desk does not panic");
        }
    }
}

impl Desk {
    /// Creates a desk with an empty history.
    pub fn new(client: Client, country: SyntheticCountry, retry_timeout: Duration) -> Self {
        let client = Arc::new(client);
        let country = Arc::new(country);
        Self { client, country, history: Arc::default(), retry_timeout, registers_people: false }
    }

    /// Makes the desk register each person before it books for them, as a policy requires.
    pub fn with_registration(self) -> Self {
        Self { registers_people: true, ..self }
    }

    /// Returns the ID of a person who has no bookings.
    pub async fn new_person(&self) -> Bytes {
        if !self.registers_people {
            return random_person();
        }

        let identifier = TemporaryIdentifier {
            kind: Standing::Foreigner.into(),
            clues: last_segment(&self.country.facilities[0]).to_owned(),
            label: format!("SAMPLE-{}", unique_number()),
        };
        let person = Some(person_reference::Person::Temporary(identifier));
        let request = RegisterPersonRequest {
            person: Some(PersonReference { person, ..Default::default() }),
            author: Some(Author { principal: 1, role: Role::Operator.into() }),
            ..Default::default()
        };

        let on_transient_error = |status: &Status| self.history.record_transient_error(status);
        let register = |channel, request| async move {
            PeopleServiceClient::new(channel).register_person(request).await
        };
        let started = Instant::now();
        loop {
            let request = RegisterPersonRequest { request_id: request_id(), ..request.clone() };
            let call = self.client.call_with_retry(
                request,
                self.retry_timeout,
                on_transient_error,
                register,
            );
            match call.await {
                // A fault delayed the request past its deadline, so it needs a new request ID.
                Err(status) if error_reason(&status) == Some(ErrorReason::TooLate) => {
                    assert!(started.elapsed() < WAIT_TIMEOUT, "{status:?}");
                }
                response => return response.expect("the person is registered").number,
            }
        }
    }

    /// Waits until the background load has been granted more than `count` places in total.
    pub async fn wait_for_grants_above(&self, count: usize) {
        let expectation = format!("more than {count} places are granted");
        wait_until(&expectation, async || self.history.granted_count() > count).await;
    }

    /// Waits until the node at `index` lists no hold. Call it after the load has stopped.
    pub async fn wait_until_holds_expire(&self, index: usize) {
        // Listing is expensive, so start only when the last hold is due.
        tokio::time::sleep(Duration::from_secs(HOLD_SECONDS.into())).await;
        let deadline = Instant::now() + EXPIRY_DELAY_MAX;
        wait_until("the abandoned holds expire", async || {
            let live = live_commitments(&self.client, index, &self.country).await;
            let hold = live.iter().find(|commitment| commitment.status() == CommitmentStatus::Held);
            assert!(hold.is_none() || Instant::now() < deadline, "a hold did not expire: {hold:?}");
            hold.is_none()
        })
        .await;
    }

    /// Runs one random booking workflow for a new person and records its outcome.
    pub async fn serve_patient(&self, rng: &mut StdRng) {
        let items = self.random_items(rng);
        let person = self.new_person().await;
        let roll = rng.random_range(0..100);
        self.history.record(&person, Outcome::Unknown);
        let started = Instant::now();
        let outcome = match roll {
            0..60 => self.book(items, &person).await.map(booked_outcome),
            60..70 => self.book_and_cancel(items, &person).await,
            70..90 => self.hold_and_confirm(items, &person).await,
            90..95 => self.hold_and_release(items, &person).await,
            _ => self.hold(items, &person).await.map(abandoned_outcome),
        };
        self.history.record_latency(started.elapsed());
        match outcome {
            Ok(outcome) => self.history.record(&person, outcome),
            Err(status) if error_reason(&status).is_some_and(super::client::is_final) => {
                self.history.record(&person, Outcome::Rejected);
            }
            Err(status) => self.history.record_timeout(&status),
        }
    }

    /// Builds one booking item with one to four random candidate places. Half of the time they are
    /// picked from only the first `CONTENDED_PLACES` places.
    fn random_items(&self, rng: &mut StdRng) -> Vec<Leg> {
        let all: Vec<&String> = self.country.capacities.keys().collect();
        let pool =
            if rng.random_bool(0.5) { &all[..CONTENDED_PLACES.min(all.len())] } else { &all };
        let count = rng.random_range(1..=4);
        booking_items(pool.sample(rng, count).copied())
    }

    /// Books the first candidate that has free capacity.
    pub async fn book(&self, items: Vec<Leg>, person: &Bytes) -> Result<GrantResponse, Status> {
        let request = book_request(items, person);
        let on_transient_error = |status: &Status| self.history.record_transient_error(status);
        let book = |channel, request| async move {
            BookingServiceClient::new(channel).book(request).await
        };
        self.client.call_with_retry(request, self.retry_timeout, on_transient_error, book).await
    }

    async fn book_and_cancel(&self, items: Vec<Leg>, person: &Bytes) -> Result<Outcome, Status> {
        let granted = self.book(items, person).await?;
        let name = format!("bookings/{}", commitment_id(&granted));
        let request = CancelBookingRequest { name, request_id: request_id(), ..Default::default() };
        let on_transient_error = |status: &Status| self.history.record_transient_error(status);
        let cancel = |channel, request| async move {
            BookingServiceClient::new(channel).cancel_booking(request).await
        };
        match self
            .client
            .call_with_retry(request, self.retry_timeout, on_transient_error, cancel)
            .await
        {
            Ok(_) => Ok(Outcome::Ended { id: commitment_id(&granted) }),
            // The cancellation missed its deadline and was not applied, so the booking remains.
            Err(status) if error_reason(&status) == Some(ErrorReason::TooLate) => {
                Ok(booked_outcome(granted))
            }
            Err(status) => Err(status),
        }
    }

    async fn hold(&self, items: Vec<Leg>, person: &Bytes) -> Result<GrantResponse, Status> {
        let request = CreateHoldRequest {
            legs: items,
            hold_seconds: HOLD_SECONDS,
            person: person.clone(),
            request_id: request_id(),
            ..Default::default()
        };
        let on_transient_error = |status: &Status| self.history.record_transient_error(status);
        let hold = |channel, request| async move {
            BookingServiceClient::new(channel).create_hold(request).await
        };
        self.client.call_with_retry(request, self.retry_timeout, on_transient_error, hold).await
    }

    async fn hold_and_confirm(&self, items: Vec<Leg>, person: &Bytes) -> Result<Outcome, Status> {
        let held = self.hold(items, person).await?;
        let name = held.grants[0].name.clone();
        let fencing = held.fencing;
        let request =
            ConfirmHoldRequest { name, fencing, request_id: request_id(), ..Default::default() };
        let on_transient_error = |status: &Status| self.history.record_transient_error(status);
        let confirm = |channel, request| async move {
            BookingServiceClient::new(channel).confirm_hold(request).await
        };
        // If the hold expires during an outage, the confirmation is rejected, and the person is
        // left with neither a hold nor a booking.
        self.client
            .call_with_retry(request, self.retry_timeout, on_transient_error, confirm)
            .await?;
        Ok(booked_outcome(held))
    }

    async fn hold_and_release(&self, items: Vec<Leg>, person: &Bytes) -> Result<Outcome, Status> {
        let held = self.hold(items, person).await?;
        let name = held.grants[0].name.clone();
        let fencing = held.fencing;
        let request =
            ReleaseHoldRequest { name, fencing, request_id: request_id(), ..Default::default() };
        let on_transient_error = |status: &Status| self.history.record_transient_error(status);
        let release = |channel, request| async move {
            BookingServiceClient::new(channel).release_hold(request).await
        };
        self.client
            .call_with_retry(request, self.retry_timeout, on_transient_error, release)
            .await?;
        Ok(Outcome::Ended { id: commitment_id(&held) })
    }
}

/// Builds one booking item with these places as candidates.
pub fn booking_items<'a>(places: impl IntoIterator<Item = &'a String>) -> Vec<Leg> {
    let place = |name: &String| Place { place: Some(place::Place::Name(name.clone())) };
    vec![Leg { candidates: places.into_iter().map(place).collect() }]
}

/// Builds a booking request for `person` with a new request ID.
pub fn book_request(items: Vec<Leg>, person: &Bytes) -> BookRequest {
    let person = person.clone();
    let request_id = request_id();
    BookRequest { legs: items, person, request_id, ..Default::default() }
}

fn commitment_id(granted: &GrantResponse) -> u64 {
    granted.grants[0].id
}

fn abandoned_outcome(held: GrantResponse) -> Outcome {
    Outcome::Abandoned { id: commitment_id(&held), since: Instant::now() }
}

fn booked_outcome(granted: GrantResponse) -> Outcome {
    Outcome::Booked { id: commitment_id(&granted), place: granted.grants[0].place.clone() }
}
