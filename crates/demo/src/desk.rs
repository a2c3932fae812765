//! Simulated desks that search for places and book them at a steady rate.
//!
//! Retries reuse the request ID, so a response lost in a crash never leads to a second booking.

use super::figures::Figures;
use super::notebook::{Notebook, Person, Told};
use super::people::{DESK, admit};
use bytes::Bytes;
use client::{ClientError, Session, call, settles};
use geography::STATES;
use std::collections::VecDeque;
use std::sync::Arc;
use std::time::{Duration, Instant};
use synthetic::Chance;
use tokio::sync::{Mutex, Semaphore};
use tokio::task::JoinSet;
use tokio::time::MissedTickBehavior;
use tokio_util::sync::CancellationToken;
use uuid::Uuid;
use wire::v1::booking_service_client::BookingServiceClient;
use wire::v1::need::Kind;
use wire::v1::place::Place as PlaceName;
use wire::v1::{
    AgeGroup, BedArea, BedNeed, BookRequest, CancelBookingRequest, CandidateView,
    ConfirmHoldRequest, CreateHoldRequest, GrantResponse, Leg, Need, Place, Position,
    SearchPlacesRequest, SlotNeed, Specialty,
};

/// Maximum number of requests in flight. Beyond it, new requests are skipped and the rate drops.
const IN_FLIGHT_MAX: usize = 512;

/// Number of candidates requested from a search and passed to the booking, in order.
const CANDIDATES: i32 = 8;

/// Maximum number of attempts before a request counts as failed.
const TRIES_MAX: usize = 6;

/// Maximum timer ticks per second. Very short intervals are not accurate.
const TICKS_PER_SECOND: u32 = 100;

/// The oldest bookings are cancelled once more are live than are made in this many seconds.
const KEPT_SECONDS: u32 = 60;

/// The load generator: all simulated desks.
#[derive(Debug)]
pub struct Desks {
    session: Arc<Session>,
    figures: Arc<Figures>,
    notebook: Arc<Notebook>,
    kept: Arc<Mutex<VecDeque<Kept>>>,
    kept_max: usize,
}

/// A live booking that will be cancelled later.
#[derive(Clone, Copy, Debug)]
struct Kept {
    id: u64,
    person: Person,
}

impl Desks {
    /// Creates desks that send their requests through `session`.
    #[must_use]
    pub fn new(
        session: Arc<Session>,
        figures: Arc<Figures>,
        notebook: Arc<Notebook>,
        rate: u32,
    ) -> Self {
        let kept_max = usize::try_from(rate * KEPT_SECONDS).unwrap_or(usize::MAX);
        let kept = Arc::new(Mutex::new(VecDeque::new()));
        Self { session, figures, notebook, kept, kept_max }
    }

    /// Sends `rate` requests per second until `stop` is cancelled, then waits for those in flight.
    /// Failures are counted, not returned.
    pub async fn run(&self, rate: u32, seed: u64, stop: CancellationToken) {
        let ticks = rate.clamp(1, TICKS_PER_SECOND);
        let mut timer = tokio::time::interval(Duration::from_secs(1) / ticks);
        timer.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let room = Arc::new(Semaphore::new(IN_FLIGHT_MAX));
        let mut chance = Chance::new(seed, 1 << 41);
        let mut under_way = JoinSet::new();
        let mut owed = 0;
        loop {
            tokio::select! {
                () = stop.cancelled() => break,
                _ = timer.tick() => owed += rate,
                Some(_) = under_way.join_next() => continue,
            }
            while owed >= ticks {
                owed -= ticks;
                let Ok(permit) = Arc::clone(&room).try_acquire_owned() else { break };
                let wish = Wish::draw(&mut chance);
                let desk = self.desk();
                under_way.spawn(async move {
                    desk.serve(wish).await;
                    drop(permit);
                });
            }
        }
        while under_way.join_next().await.is_some() {}
    }

    fn desk(&self) -> Desk {
        Desk {
            session: Arc::clone(&self.session),
            figures: Arc::clone(&self.figures),
            notebook: Arc::clone(&self.notebook),
            kept: Arc::clone(&self.kept),
            kept_max: self.kept_max,
        }
    }
}

/// A generated patient request.
#[derive(Clone, Debug)]
struct Wish {
    need: Need,
    /// Whether the desk holds the place first and then confirms it.
    in_two_steps: bool,
}

impl Wish {
    fn draw(chance: &mut Chance) -> Self {
        let state = chance.weighted(STATES.iter().map(|state| state.thousands));
        let town = chance.weighted(STATES[state].towns.iter().map(|town| town.thousands));
        let town = &STATES[state].towns[town];
        let near = Position {
            latitude: f64::from(town.north_e2) / 100.0,
            longitude: -f64::from(town.west_e2) / 100.0,
        };
        let slot =
            |specialty: Specialty| SlotNeed { specialty: specialty.into(), ..SlotNeed::default() };
        let bed = |area: BedArea, age: AgeGroup| {
            let (area, age_group) = (area.into(), age.into());
            Kind::Bed(BedNeed { area, age_group, ..BedNeed::default() })
        };
        let kind = match chance.below(100) {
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
        Self { need, in_two_steps: chance.percent(40) }
    }
}

/// One desk that serves one patient.
#[derive(Debug)]
struct Desk {
    session: Arc<Session>,
    figures: Arc<Figures>,
    notebook: Arc<Notebook>,
    kept: Arc<Mutex<VecDeque<Kept>>>,
    kept_max: usize,
}

impl Desk {
    async fn serve(&self, wish: Wish) {
        let Some(legs) = self.search(wish.need).await else { return };
        let Ok(person) = admit(&self.session).await else { return self.figures.failed() };
        self.notebook.asking(person);
        let began = Instant::now();
        let answer = match wish.in_two_steps {
            true => self.hold_and_confirm(legs, person).await,
            false => self.book(legs, person).await,
        };
        match answer {
            Ok(granted) => {
                let Some(grant) = granted.grants.first() else { return self.figures.failed() };
                self.figures.booked(began.elapsed());
                let told = Told::Booked { id: grant.id, place: grant.place_number };
                self.notebook.told(person, told);
                self.keep(Kept { id: grant.id, person }).await;
            }
            Err(error) if is_settled(&error) => {
                self.figures.refused();
                self.notebook.told(person, Told::Refused);
            }
            Err(_) => self.figures.failed(),
        }
    }

    /// Searches for the nearest free places. Returns `None` if there are none or the search fails.
    async fn search(&self, need: Need) -> Option<Vec<Leg>> {
        let request = SearchPlacesRequest {
            need: Some(need),
            limit: CANDIDATES,
            view: CandidateView::Basic.into(),
            ..SearchPlacesRequest::default()
        };
        let found = self.session.read(call!(BookingServiceClient::search_places, request)).await;
        let Ok(found) = found else {
            self.figures.failed();
            return None;
        };
        let by_number = |number| Place { place: Some(PlaceName::Number(number)) };
        let candidates: Vec<Place> =
            found.candidates.iter().map(|found| by_number(found.place_number)).collect();
        if candidates.is_empty() {
            self.figures.refused();
            return None;
        }
        Some(vec![Leg { candidates }])
    }

    async fn book(&self, legs: Vec<Leg>, person: Person) -> Result<GrantResponse, ClientError> {
        let request = BookRequest {
            legs,
            person: Bytes::copy_from_slice(&person),
            author: Some(DESK),
            request_id: Uuid::now_v7().to_string(),
            ..BookRequest::default()
        };
        insist(|| self.session.ask(call!(BookingServiceClient::book, request))).await
    }

    async fn hold_and_confirm(
        &self,
        legs: Vec<Leg>,
        person: Person,
    ) -> Result<GrantResponse, ClientError> {
        let request = CreateHoldRequest {
            legs,
            person: Bytes::copy_from_slice(&person),
            author: Some(DESK),
            request_id: Uuid::now_v7().to_string(),
            ..CreateHoldRequest::default()
        };
        let granted =
            insist(|| self.session.ask(call!(BookingServiceClient::create_hold, request))).await?;
        let name = granted.grants.first().map(|grant| grant.name.clone()).unwrap_or_default();
        let request = ConfirmHoldRequest {
            name,
            fencing: granted.fencing,
            author: Some(DESK),
            request_id: Uuid::now_v7().to_string(),
            ..ConfirmHoldRequest::default()
        };
        insist(|| self.session.ask(call!(BookingServiceClient::confirm_hold, request))).await?;
        Ok(granted)
    }

    /// Records a live booking, and cancels the oldest one if there are too many.
    async fn keep(&self, booking: Kept) {
        let oldest = {
            let mut kept = self.kept.lock().await;
            kept.push_back(booking);
            if kept.len() > self.kept_max { kept.pop_front() } else { None }
        };
        let Some(Kept { id, person }) = oldest else { return };
        self.notebook.told(person, Told::Cancelled { id, surely: false });
        let request = CancelBookingRequest {
            name: format!("bookings/{id}"),
            author: Some(DESK),
            request_id: Uuid::now_v7().to_string(),
            ..CancelBookingRequest::default()
        };
        let answer =
            insist(|| self.session.ask(call!(BookingServiceClient::cancel_booking, request))).await;
        if answer.is_ok() {
            self.notebook.told(person, Told::Cancelled { id, surely: true });
        }
    }
}

/// Retries the same request until it gets a final response, up to `TRIES_MAX` attempts.
pub(super) async fn insist<T, A>(ask: impl Fn() -> A) -> Result<T, ClientError>
where
    A: Future<Output = Result<T, ClientError>>,
{
    let mut answer = ask().await;
    for _ in 1..TRIES_MAX {
        match &answer {
            Err(error) if !is_settled(error) => answer = ask().await,
            _ => break,
        }
    }
    answer
}

/// Returns whether the error is final, so that a retry would give the same result.
fn is_settled(error: &ClientError) -> bool {
    error.reason().is_some_and(settles)
}
