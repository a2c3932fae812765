//! The load of the morning peak: patients search for appointments, and one in ten books the result.

mod client;

use super::echo::unregistered_person;
use super::generated::patients::consenting_person;
use super::measurement::Measurement;
use super::test_bed::SEED;
use super::unary::book_request;
use api::convert::request::person_bytes;
use api::v1::{self, Specialty};
use client::Client;
use demo::DemoError;
use futures::future::{join_all, try_join_all};
use futures::stream::{FuturesUnordered, StreamExt};
use ledger::model::Moment;
use std::cell::{Cell, RefCell};
use std::sync::Arc;
use std::time::{Duration, Instant};
use synthetic::SeededRng;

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

const SEARCH_PATH: &str = "/cupo.v1.BookingService/SearchPlaces";
const BOOK_PATH: &str = "/cupo.v1.BookingService/Book";

/// The part of a [`v1::SearchPlacesResponse`] that a visitor reads. The rest is not decoded.
#[derive(Clone, PartialEq, prost::Message)]
struct FoundPlaces {
    #[prost(message, repeated, tag = "1")]
    candidates: Vec<FoundPlace>,
}

/// The part of a [`v1::Candidate`] that a visitor reads.
#[derive(Clone, PartialEq, prost::Message)]
struct FoundPlace {
    #[prost(uint64, tag = "2")]
    place_number: u64,
}

/// One run of simulated patients. It uses a single task, which keeps the load generator cheap.
pub struct Visitors {
    places: Arc<[v1::Position]>,
    now: Moment,
    /// Distinguishes this run's patients and searches from those of other runs.
    round: u64,
    books: bool,
    /// The number of people in the generated country; `None` to book for unregistered people.
    population: Option<u32>,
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
            population: None,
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

    /// Books for the consenting people of a generated country with this many people.
    pub fn with_population(self, people: u32) -> Self {
        Self { population: Some(people), ..self }
    }

    /// Keeps `in_flight` visits in progress, over one connection to each of `addresses`. Returns
    /// the searches and the bookings.
    pub async fn run_closed_loop(
        self,
        addresses: &[String],
        in_flight: u32,
        duration: Duration,
    ) -> Result<[Measurement; 2], DemoError> {
        let clients = &self.connect(addresses).await?;
        let started = Instant::now();
        let visit_repeatedly = async |_| {
            while started.elapsed() < duration {
                self.visit(clients).await;
            }
        };
        join_all((0..in_flight).map(visit_repeatedly)).await;
        Ok(self.finish(started))
    }

    /// Starts visits at a fixed rate, without waiting for responses. Returns the searches and the
    /// bookings.
    pub async fn run_open_loop(
        self,
        addresses: &[String],
        per_second: u32,
        duration: Duration,
    ) -> Result<[Measurement; 2], DemoError> {
        let clients = &self.connect(addresses).await?;
        let started = Instant::now();
        let mut timer = tokio::time::interval(Duration::from_secs(1) / per_second.max(1));
        let mut in_flight = FuturesUnordered::new();
        while started.elapsed() < duration {
            tokio::select! {
                Some(()) = in_flight.next() => {}
                _ = timer.tick() => if in_flight.len() < IN_FLIGHT_MAX {
                    in_flight.push(self.visit(clients));
                } else {
                    self.searches.borrow_mut().failed += 1;
                },
            }
        }
        in_flight.collect::<()>().await;
        Ok(self.finish(started))
    }

    /// Opens the connections, and lets each server build its search index.
    async fn connect(&self, addresses: &[String]) -> Result<Vec<Client>, DemoError> {
        let connect = async |address: &String| {
            let client = Client::connect(address).await?;
            client.call::<()>(SEARCH_PATH, self.next_search()).await?;
            Ok(client)
        };
        try_join_all(addresses.iter().map(connect)).await
    }

    async fn visit(&self, clients: &[Client]) {
        let number = self.visits.replace(self.visits.get() + 1);
        let client = &clients[number as usize % clients.len()];
        let search = self.next_search();
        let sent_at = Instant::now();
        let response = client.call::<FoundPlaces>(SEARCH_PATH, search).await;
        let found = self.searches.borrow_mut().record_call(sent_at, response);
        let best = found.and_then(|found| Some(found.candidates.first()?.place_number));
        if let Some(place) = best
            && self.books
            && number.is_multiple_of(SEARCHES_PER_BOOKING)
        {
            let person = match self.population {
                Some(people) => {
                    person_bytes(Some(consenting_person(&mut self.rng.borrow_mut(), people)))
                }
                None => unregistered_person(!self.round - 1, number.into()),
            };
            let request = book_request(place, person);
            let sent_at = Instant::now();
            let response = client.call::<()>(BOOK_PATH, request.into_inner()).await;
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
        let mut rng = self.rng.borrow_mut();
        let places = &self.places;
        let now = self.now;
        let slot = v1::SlotNeed {
            specialty: (*rng.pick(&SPECIALTIES)).into(),
            latest_time: api::time::timestamp(now.plus_seconds(180 * 86_400)),
            ..Default::default()
        };
        let kind = Some(v1::need::Kind::Outpatient(slot));
        let near = Some(*rng.pick(places));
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

#[cfg(test)]
mod tests {
    use super::*;
    use prost::Message;

    #[test]
    fn visitor_reads_the_place_numbers_of_a_full_response() {
        let candidate = |place_number| v1::Candidate {
            place: "facilities/OCIMB000011/slots/1-2".to_owned(),
            place_number,
            free: 3,
            ..Default::default()
        };
        let candidates = vec![candidate(7), candidate(9)];
        let response = v1::SearchPlacesResponse { candidates, revision: 5, ..Default::default() };
        let found = FoundPlaces::decode(&response.encode_to_vec()[..]).unwrap();
        assert_eq!(found.candidates, [7, 9].map(|place_number| FoundPlace { place_number }));
    }
}
