//! Simulated desks that search for places and book them at a steady rate.
//!
//! Retries reuse the request ID, so a response lost in a crash never leads to a second booking.

use super::counters::Counters;
use super::history::{History, Outcome, Person};
use super::people::{DESK_AUTHOR, register_with_consent};
use super::samples::OTHER_HOSPITALS_DESK;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::need::Kind;
use api::v1::place::Place as PlaceName;
use api::v1::{
    AgeGroup, Author, BedArea, BedNeed, BookRequest, CancelBookingRequest, CandidateView,
    ConfirmHoldRequest, CreateHoldRequest, GrantResponse, Leg, Need, Place, Position,
    SearchPlacesRequest, SlotNeed, Specialty,
};
use bytes::Bytes;
use client::{ClientError, Session, call, is_final};
use geography::STATES;
use std::collections::VecDeque;
use std::sync::Arc;
use std::time::{Duration, Instant};
use synthetic::SeededRng;
use tokio::sync::{Mutex, Semaphore};
use tokio::task::JoinSet;
use tokio::time::MissedTickBehavior;
use tokio_util::sync::CancellationToken;
use uuid::Uuid;

/// Maximum number of requests in flight. Beyond it, new requests are skipped and the rate drops.
const IN_FLIGHT_MAX: usize = 512;

/// Number of candidates requested from a search and passed to the booking, in order.
const CANDIDATES_PER_SEARCH: i32 = 8;

/// Maximum number of attempts before a request counts as failed.
const ATTEMPTS_MAX: usize = 6;

/// Maximum number of timer ticks per second, because very short timer intervals are inaccurate. At
/// higher request rates, each tick sends several requests.
const TICKS_PER_SECOND: u32 = 100;

/// Limits the number of live bookings to `rate * BOOKING_LIFETIME_SECONDS`. Beyond that, each new
/// booking cancels the oldest one.
const BOOKING_LIFETIME_SECONDS: u32 = 60;

/// The load generator: all simulated desks.
#[derive(Clone, Debug)]
pub struct LoadGenerator {
    session: Arc<Session>,
    counters: Arc<Counters>,
    history: Arc<History>,
    live_bookings: Arc<Mutex<VecDeque<LiveBooking>>>,
    live_max: usize,
    author: Author,
    /// The facility whose patients get sample names.
    named_facility: Option<Arc<str>>,
    /// The facilities at which the desks never book.
    spared_facilities: Arc<[String]>,
}

/// A live booking that will be cancelled later.
#[derive(Clone, Copy, Debug)]
struct LiveBooking {
    id: u64,
    person: Person,
}

impl LoadGenerator {
    /// Creates desks that send their requests through `session`.
    #[must_use]
    pub fn new(
        session: Arc<Session>,
        counters: Arc<Counters>,
        history: Arc<History>,
        rate: u32,
    ) -> Self {
        let live_max = usize::try_from(rate * BOOKING_LIFETIME_SECONDS).unwrap_or(usize::MAX);
        let live_bookings = Arc::new(Mutex::new(VecDeque::new()));
        Self {
            session,
            counters,
            history,
            live_bookings,
            live_max,
            author: DESK_AUTHOR,
            named_facility: None,
            spared_facilities: Arc::default(),
        }
    }

    /// Keeps the desks' short-lived bookings off these facilities and the visitor's worklists.
    #[must_use]
    pub fn sparing(self, facilities: Vec<String>) -> Self {
        Self { spared_facilities: facilities.into(), author: OTHER_HOSPITALS_DESK, ..self }
    }

    /// Gives sample names to the patients who are booked at this facility.
    #[must_use]
    pub fn with_sample_names_at(self, facility: &str) -> Self {
        Self { named_facility: Some(facility.into()), ..self }
    }

    /// Sends `rate` requests per second until `stop` is cancelled, then waits for those in flight.
    /// Failures are counted, not returned.
    pub async fn run(&self, rate: u32, seed: u64, stop: CancellationToken) {
        let ticks = rate.clamp(1, TICKS_PER_SECOND);
        let mut timer = tokio::time::interval(Duration::from_secs(1) / ticks);
        timer.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let permits = Arc::new(Semaphore::new(IN_FLIGHT_MAX));
        let mut rng = SeededRng::new(seed, 1 << 41);
        let mut in_flight = JoinSet::new();
        let mut credit = 0;
        loop {
            tokio::select! {
                () = stop.cancelled() => break,
                _ = timer.tick() => credit += rate,
                Some(_) = in_flight.join_next() => continue,
            }
            while credit >= ticks {
                credit -= ticks;
                let Ok(permit) = Arc::clone(&permits).try_acquire_owned() else { break };
                let patient_request = PatientRequest::generate(&mut rng);
                let desk = self.clone();
                in_flight.spawn(async move {
                    desk.serve(patient_request).await;
                    drop(permit);
                });
            }
        }
        while in_flight.join_next().await.is_some() {}
    }

    /// Serves one patient, from the search to the booking.
    async fn serve(&self, patient_request: PatientRequest) {
        let Some(items) = self.search(patient_request.need).await else { return };
        let Ok(person) = register_with_consent(&self.session).await else {
            return self.counters.record_failure();
        };
        self.history.record_sent(person);
        let started = Instant::now();
        let response = if patient_request.hold_first {
            self.hold_and_confirm(items, person).await
        } else {
            self.book(items, person).await
        };
        match response {
            Ok(granted) => {
                let Some(grant) = granted.grants.first() else {
                    return self.counters.record_failure();
                };
                self.counters.record_booking(started.elapsed());
                let outcome = Outcome::Booked { id: grant.id, place: grant.place_number };
                self.history.record(person, outcome);
                if self.named_facility.as_deref().is_some_and(|name| grant.place.starts_with(name))
                {
                    // The booking stands even if the patient stays without a name.
                    drop(super::samples::put_sample_details(&self.session, person).await);
                }
                self.track(LiveBooking { id: grant.id, person }).await;
            }
            Err(error) if is_final_error(&error) => {
                self.counters.record_rejection();
                self.history.record(person, Outcome::Rejected);
            }
            Err(_) => self.counters.record_failure(),
        }
    }

    /// Searches for the nearest free places. Returns `None` if there are none or the search fails.
    async fn search(&self, need: Need) -> Option<Vec<Leg>> {
        let request = SearchPlacesRequest {
            need: Some(need),
            limit: CANDIDATES_PER_SEARCH,
            view: CandidateView::Basic.into(),
            ..SearchPlacesRequest::default()
        };
        let result = self.session.read(call!(BookingServiceClient::search_places, request)).await;
        let Ok(mut result) = result else {
            self.counters.record_failure();
            return None;
        };
        result.candidates.retain(|found| !self.spared_facilities.contains(&found.facility));
        let by_number = |number| Place { place: Some(PlaceName::Number(number)) };
        let candidates: Vec<Place> =
            result.candidates.iter().map(|result| by_number(result.place_number)).collect();
        if candidates.is_empty() {
            self.counters.record_rejection();
            return None;
        }
        Some(vec![Leg { candidates }])
    }

    async fn book(&self, items: Vec<Leg>, person: Person) -> Result<GrantResponse, ClientError> {
        let request = BookRequest {
            legs: items,
            person: Bytes::copy_from_slice(&person),
            author: Some(self.author),
            request_id: Uuid::now_v7().to_string(),
            ..BookRequest::default()
        };
        with_retry(|| self.session.send(call!(BookingServiceClient::book, request))).await
    }

    async fn hold_and_confirm(
        &self,
        items: Vec<Leg>,
        person: Person,
    ) -> Result<GrantResponse, ClientError> {
        let request = CreateHoldRequest {
            legs: items,
            person: Bytes::copy_from_slice(&person),
            author: Some(self.author),
            request_id: Uuid::now_v7().to_string(),
            ..CreateHoldRequest::default()
        };
        let granted =
            with_retry(|| self.session.send(call!(BookingServiceClient::create_hold, request)))
                .await?;
        let name = granted.grants.first().map(|grant| grant.name.clone()).unwrap_or_default();
        let request = ConfirmHoldRequest {
            name,
            fencing: granted.fencing,
            author: Some(self.author),
            request_id: Uuid::now_v7().to_string(),
            ..ConfirmHoldRequest::default()
        };
        with_retry(|| self.session.send(call!(BookingServiceClient::confirm_hold, request)))
            .await?;
        Ok(granted)
    }

    /// Records a live booking, and cancels the oldest one if there are too many.
    async fn track(&self, booking: LiveBooking) {
        let oldest = {
            let mut live = self.live_bookings.lock().await;
            live.push_back(booking);
            if live.len() > self.live_max { live.pop_front() } else { None }
        };
        let Some(LiveBooking { id, person }) = oldest else { return };
        self.history.record(person, Outcome::Cancelled { id, confirmed: false });
        let request = CancelBookingRequest {
            name: format!("bookings/{id}"),
            author: Some(self.author),
            request_id: Uuid::now_v7().to_string(),
            ..CancelBookingRequest::default()
        };
        let response =
            with_retry(|| self.session.send(call!(BookingServiceClient::cancel_booking, request)))
                .await;
        if response.is_ok() {
            self.history.record(person, Outcome::Cancelled { id, confirmed: true });
        }
    }
}

/// A generated patient request.
#[derive(Clone, Debug)]
struct PatientRequest {
    need: Need,
    /// Whether the desk holds the place first and then confirms it.
    hold_first: bool,
}

impl PatientRequest {
    fn generate(rng: &mut SeededRng) -> Self {
        let state = rng.weighted_index(STATES.iter().map(|state| state.population_thousands));
        let town =
            rng.weighted_index(STATES[state].towns.iter().map(|town| town.population_thousands));
        let town = &STATES[state].towns[town];
        let near = Position {
            latitude: f64::from(town.north_centidegrees) / 100.0,
            longitude: -f64::from(town.west_centidegrees) / 100.0,
        };
        let slot =
            |specialty: Specialty| SlotNeed { specialty: specialty.into(), ..SlotNeed::default() };
        let bed = |area: BedArea, age: AgeGroup| {
            let area = area.into();
            let age_group = age.into();
            Kind::Bed(BedNeed { area, age_group, ..BedNeed::default() })
        };
        let kind = match rng.below(100) {
            0..10 => bed(BedArea::General, AgeGroup::Adult),
            10..14 => bed(BedArea::Intensive, AgeGroup::Adult),
            14..18 => bed(BedArea::Emergency, AgeGroup::Adult),
            18..20 => bed(BedArea::General, AgeGroup::Paediatric),
            20..55 => Kind::Outpatient(slot(Specialty::FamilyMedicine)),
            55..75 => Kind::Outpatient(slot(Specialty::GeneralPractice)),
            75..85 => Kind::Outpatient(slot(Specialty::InternalMedicine)),
            85..92 => Kind::Outpatient(slot(Specialty::GynaecologyObstetrics)),
            _ => Kind::Teleconsultation(slot(Specialty::FamilyMedicine)),
        };
        let need = Need { kind: Some(kind), near: Some(near), ..Need::default() };
        Self { need, hold_first: rng.percent_chance(40) }
    }
}

/// Retries the same request until it gets a final response, up to `ATTEMPTS_MAX` attempts.
pub(super) async fn with_retry<T, A>(attempt: impl Fn() -> A) -> Result<T, ClientError>
where
    A: Future<Output = Result<T, ClientError>>,
{
    let mut response = attempt().await;
    for _ in 1..ATTEMPTS_MAX {
        match &response {
            Err(error) if !is_final_error(error) => response = attempt().await,
            _ => break,
        }
    }
    response
}

/// Returns whether the error is final, so that a retry would give the same result.
fn is_final_error(error: &ClientError) -> bool {
    error.reason().is_some_and(is_final)
}
