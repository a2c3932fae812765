//! The load of the morning peak: patients search for appointments, and one in ten books the result.

use super::echo::unregistered_person;
use super::measurement::Measurement;
use super::test_bed::SEED;
use super::unary::book_request;
use demo::{Connections, DemoError};
use futures::future::join_all;
use futures::stream::{FuturesUnordered, StreamExt};
use ledger::model::Moment;
use std::cell::{Cell, RefCell};
use std::sync::Arc;
use std::time::{Duration, Instant};
use synthetic::SeededRng;
use wire::v1::booking_service_client::BookingServiceClient;
use wire::v1::{self, Specialty};

/// Number of searches per booking.
pub const SEARCHES_PER_BOOKING: u32 = 10;

/// Maximum number of calls in flight. While the limit is reached, each further scheduled call is
/// skipped and counted as failed.
const IN_FLIGHT_MAX: usize = 2_048;

/// The specialties searched for, with equal probability.
const SPECIALTIES: [Specialty; 4] = [
    Specialty::GeneralPractice,
    Specialty::FamilyMedicine,
    Specialty::Dentistry,
    Specialty::Cardiology,
];

/// One run of simulated patients. It uses a single task, which keeps the load generator cheap.
pub struct Visitors {
    places: Arc<[v1::Position]>,
    now: Moment,
    /// Distinguishes this run's patients and searches from those of other runs.
    round: u64,
    books: bool,
    rng: RefCell<SeededRng>,
    visits: Cell<u32>,
    searches: RefCell<Measurement>,
    bookings: RefCell<Measurement>,
}

impl Visitors {
    /// Creates patients who live near these places.
    pub fn new(places: &Arc<[v1::Position]>, now: Moment, round: u64) -> Self {
        Self {
            places: Arc::clone(places),
            now,
            round,
            books: true,
            rng: RefCell::new(SeededRng::new(SEED, round)),
            visits: Cell::new(0),
            searches: RefCell::new(Measurement::new()),
            bookings: RefCell::new(Measurement::new()),
        }
    }

    /// Makes the patients only search.
    pub fn without_bookings(self) -> Self {
        Self { books: false, ..self }
    }

    /// Keeps `in_flight` visits in progress. Returns the searches and the bookings.
    pub async fn run_closed_loop(
        self,
        connections: &Connections,
        in_flight: u32,
        duration: Duration,
    ) -> Result<[Measurement; 2], DemoError> {
        let started = self.warm_up(connections).await?;
        let visit_repeatedly = async |_| {
            while started.elapsed() < duration {
                self.visit(connections).await;
            }
        };
        join_all((0..in_flight).map(visit_repeatedly)).await;
        Ok(self.finish(started))
    }

    /// Starts visits at a fixed rate, without waiting for responses. Returns the searches and the
    /// bookings.
    pub async fn run_open_loop(
        self,
        connections: &Connections,
        per_second: u32,
        duration: Duration,
    ) -> Result<[Measurement; 2], DemoError> {
        let started = self.warm_up(connections).await?;
        let mut timer = tokio::time::interval(Duration::from_secs(1) / per_second.max(1));
        let mut in_flight = FuturesUnordered::new();
        while started.elapsed() < duration {
            tokio::select! {
                Some(()) = in_flight.next() => {}
                _ = timer.tick() => if in_flight.len() < IN_FLIGHT_MAX {
                    in_flight.push(self.visit(connections));
                } else {
                    self.searches.borrow_mut().failed += 1;
                },
            }
        }
        in_flight.collect::<()>().await;
        Ok(self.finish(started))
    }

    /// Opens each connection and lets its server build the search index. Returns when that ended.
    async fn warm_up(&self, connections: &Connections) -> Result<Instant, DemoError> {
        for channel in connections.channels() {
            BookingServiceClient::new(channel).search_places(self.next_search()).await?;
        }
        Ok(Instant::now())
    }

    async fn visit(&self, connections: &Connections) {
        let number = self.visits.replace(self.visits.get() + 1);
        let mut client = BookingServiceClient::new(connections.channel(number as usize));
        let (search, sent_at) = (self.next_search(), Instant::now());
        let response = client.search_places(search).await;
        let found = self.searches.borrow_mut().record_call(sent_at, response);
        let best = found.and_then(|found| Some(found.candidates.first()?.place_number));
        if let Some(place) =
            best.filter(|_| self.books && number.is_multiple_of(SEARCHES_PER_BOOKING))
        {
            let request = book_request(place, unregistered_person(!self.round - 1, number.into()));
            let (sent_at, response) = (Instant::now(), client.book(request).await);
            self.bookings.borrow_mut().record_call(sent_at, response);
        }
    }

    fn finish(self, started: Instant) -> [Measurement; 2] {
        [self.searches.into_inner(), self.bookings.into_inner()].map(|mut measurement| {
            measurement.elapsed = started.elapsed();
            measurement
        })
    }

    /// Builds a slot search near a random place. It asks for six candidates with three days of
    /// slots each, within the next half year. Half of the searches ask for mornings only.
    fn next_search(&self) -> v1::SearchPlacesRequest {
        let (mut rng, places, now) = (self.rng.borrow_mut(), &self.places, self.now);
        let slot = v1::SlotNeed {
            specialty: (*rng.pick(&SPECIALTIES)).into(),
            latest_time: wire::time::timestamp(now.plus_seconds(180 * 86_400)),
            ..Default::default()
        };
        let (kind, near) = (Some(v1::need::Kind::Outpatient(slot)), Some(*rng.pick(places)));
        let morning = v1::Hours { until_minute: 14 * 60, ..Default::default() };
        v1::SearchPlacesRequest {
            need: Some(v1::Need { kind, near, ..Default::default() }),
            hours: rng.pick(&[None, Some(morning)]).clone(),
            limit: 6,
            days: 3,
            ..Default::default()
        }
    }
}
