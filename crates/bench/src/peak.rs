//! The 8:00 peak benchmark: patients search at every server at a steady rate, as the web UI does,
//! and one in ten books the result. A single client searches first, to measure latency without CPU
//! contention.

use super::command::{SEED, TestBed, print_line};
use super::echo::unregistered_person;
use super::measurement::Measurement;
use super::refer::fetch_hospital_positions;
use super::search::run_on_one_thread;
use super::unary::book_request;
use crate::arguments::AppointmentArgs;
use demo::{Connections, DemoError};
use futures::stream::{FuturesUnordered, StreamExt};
use ledger::model::Moment;
use serde_json::json;
use std::cell::RefCell;
use std::time::{Duration, Instant};
use synthetic::SeededRng;
use wire::v1::booking_service_client::BookingServiceClient;
use wire::v1::{self, Specialty};

/// Number of searches per booking.
const SEARCHES_PER_BOOKING: u32 = 10;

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

impl TestBed {
    /// Benchmarks the 8:00 peak of searches and bookings. `booked` is the number of bookings that
    /// the cluster already has.
    pub(super) async fn measure_morning_peak(
        &self,
        args: AppointmentArgs,
        now: Moment,
        booked: u64,
    ) -> Result<(), DemoError> {
        let places = fetch_hospital_positions(&self.server_connections()?).await?;
        self.wait_until_idle().await;
        let alone = self.measure_search_only(args.seconds, &places, now).await?;
        print_line(&alone.to_json("search-alone", &json!({ "booked_before": booked })));
        let (addresses, before) = (self.addresses.clone(), self.cpu_seconds());
        let [searches, bookings] = run_on_one_thread(async move || {
            let mut rng = SeededRng::new(SEED, booked);
            let connections = Connections::new(&addresses, 1)?;
            // Warm up: connect to each server and let it build its search index before timing.
            for channel in (0..addresses.len()).map(|index| connections.channel(index)) {
                let first = random_search_request(&mut rng, &places, now);
                BookingServiceClient::new(channel).search_places(first).await?;
            }
            Ok(run_open_loop(&connections, args, booked, || {
                random_search_request(&mut rng, &places, now)
            })
            .await)
        })
        .await?;
        let used = self.cpu_seconds().into_iter().zip(before).map(|(after, before)| {
            ((after - before) / searches.elapsed.as_secs_f64() * 100.0).round() / 100.0
        });
        let parameters =
            json!({ "booked_before": booked, "cores_by_server": used.collect::<Vec<_>>() });
        print_line(&searches.to_json("rush-search", &parameters));
        print_line(&bookings.to_json("rush-booking", &parameters));
        Ok(())
    }

    /// Waits up to a minute for the servers' CPU use to drop. They may still be indexing and
    /// checkpointing, because the setup wrote days' worth of events within seconds.
    async fn wait_until_idle(&self) {
        for _ in 0..12 {
            let before = self.cpu_seconds();
            tokio::time::sleep(Duration::from_secs(5)).await;
            let mut used = self.cpu_seconds().into_iter().zip(before);
            if used.all(|(after, before)| after - before < 0.25) {
                return;
            }
        }
    }

    async fn measure_search_only(
        &self,
        seconds: Duration,
        places: &[v1::Position],
        now: Moment,
    ) -> Result<Measurement, DemoError> {
        let (addresses, places) = (self.addresses.clone(), places.to_vec());
        run_on_one_thread(async move || {
            let mut client = BookingServiceClient::new(Connections::new(&addresses, 1)?.channel(0));
            let mut rng = SeededRng::new(SEED, 1);
            client.search_places(random_search_request(&mut rng, &places, now)).await?;
            let (mut measurement, started) = (Measurement::new(), Instant::now());
            while started.elapsed() < seconds {
                let (request, sent_at) =
                    (random_search_request(&mut rng, &places, now), Instant::now());
                measurement.record_call(sent_at, client.search_places(request).await);
            }
            measurement.elapsed = started.elapsed();
            Ok(measurement)
        })
        .await
    }

    /// Returns the CPU time that each server has used, in seconds. Empty if the OS does not report
    /// it.
    fn cpu_seconds(&self) -> Vec<f64> {
        let cpu_of = |process: u32| {
            let stat = std::fs::read_to_string(format!("/proc/{process}/stat")).ok()?;
            // proc_pid_stat(5): utime and stime, in hundredths of a second.
            let ticks = stat.rsplit_once(')')?.1.split_whitespace().skip(11).take(2);
            ticks.map(|ticks| Some(ticks.parse::<f64>().ok()? / 100.0)).sum::<Option<f64>>()
        };
        self.servers.states().into_iter().filter_map(|(_, state)| cpu_of(state.pid?)).collect()
    }
}

/// Sends searches and bookings at a fixed rate (open loop).
async fn run_open_loop(
    connections: &Connections,
    args: AppointmentArgs,
    round: u64,
    mut search: impl FnMut() -> v1::SearchPlacesRequest,
) -> [Measurement; 2] {
    let measurements = RefCell::new([Measurement::new(), Measurement::new()]);
    let visit = async |number: u32, search| {
        let mut client = BookingServiceClient::new(connections.channel(number as usize));
        let (sent_at, response) = (Instant::now(), client.search_places(search).await);
        let response =
            measurements.borrow_mut()[0].record_call(sent_at, response).unwrap_or_default();
        if let Some(best) =
            response.candidates.first().filter(|_| number.is_multiple_of(SEARCHES_PER_BOOKING))
        {
            let request =
                book_request(best.place_number, unregistered_person(!round - 1, number.into()));
            let (sent_at, booked) = (Instant::now(), client.book(request).await);
            measurements.borrow_mut()[1].record_call(sent_at, booked);
        }
    };
    let mut timer =
        tokio::time::interval(Duration::from_secs(1) / (args.rate * SEARCHES_PER_BOOKING));
    let (started, mut in_flight, mut number) = (Instant::now(), FuturesUnordered::new(), 0);
    while started.elapsed() < args.seconds {
        tokio::select! {
            Some(()) = in_flight.next() => {}
            _ = timer.tick() => if in_flight.len() < IN_FLIGHT_MAX {
                number += 1;
                in_flight.push(visit(number, search()));
            } else {
                measurements.borrow_mut()[0].failed += 1;
            },
        }
    }
    in_flight.collect::<()>().await;
    measurements.into_inner().map(|mut measurement| {
        measurement.elapsed = started.elapsed();
        measurement
    })
}

/// Builds a slot search near a random one of `places`. It asks for six candidates with three days
/// of slots each, within the next half year. Half of the searches ask for mornings only.
fn random_search_request(
    rng: &mut SeededRng,
    places: &[v1::Position],
    now: Moment,
) -> v1::SearchPlacesRequest {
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
