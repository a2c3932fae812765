//! The 8:00 peak benchmark: patients search at every server at a steady rate, as the web UI does,
//! and one in ten books the result. A single client searches first, to measure latency without CPU
//! contention.

use super::command::{Field, SEED, say};
use super::echo::person;
use super::measure::Measure;
use super::refer::positions;
use super::search::on_one_thread;
use super::unary::book;
use crate::arguments::BenchAppointments;
use demo::{Connections, DemoError};
use futures::stream::{FuturesUnordered, StreamExt};
use ledger::model::Moment;
use serde_json::json;
use std::cell::RefCell;
use std::time::{Duration, Instant};
use synthetic::Chance;
use wire::v1::booking_service_client::BookingServiceClient;
use wire::v1::{self, Specialty};

/// Number of searches per booking.
const SEARCHES: u32 = 10;

/// Maximum number of calls in flight. Calls that are due beyond it count as failed.
const IN_FLIGHT_MAX: usize = 2_048;

/// The specialties searched for, with equal probability.
const SOUGHT: [Specialty; 4] = [
    Specialty::GeneralPractice,
    Specialty::FamilyMedicine,
    Specialty::Dentistry,
    Specialty::Cardiology,
];

impl Field {
    /// Measures the peak on a cluster that already has `booked` bookings.
    pub(super) async fn rush(
        &self,
        wanted: BenchAppointments,
        now: Moment,
        booked: u64,
    ) -> Result<(), DemoError> {
        let places = positions(&self.everybody()?).await?;
        self.settle().await;
        let alone = self.search_alone(wanted.seconds, &places, now).await?;
        say(&alone.line("search-alone", &json!({ "booked_before": booked })));
        let (addresses, before) = (self.addresses.clone(), self.processor_seconds());
        let [searches, bookings] = on_one_thread(async move || {
            let mut chance = Chance::new(SEED, booked);
            let connections = Connections::new(&addresses, 1)?;
            // Warm up: connect to each server and let it build its search index before timing.
            for channel in (0..addresses.len()).map(|turn| connections.channel(turn)) {
                let first = search(&mut chance, &places, now);
                BookingServiceClient::new(channel).search_places(first).await?;
            }
            Ok(ask(&connections, wanted, booked, || search(&mut chance, &places, now)).await)
        })
        .await?;
        let used = self.processor_seconds().into_iter().zip(before).map(|(after, before)| {
            ((after - before) / searches.took.as_secs_f64() * 100.0).round() / 100.0
        });
        let what = json!({ "booked_before": booked, "cores_by_server": used.collect::<Vec<_>>() });
        say(&searches.line("rush-search", &what));
        say(&bookings.line("rush-booking", &what));
        Ok(())
    }

    /// Waits up to a minute for the servers to finish indexing and checkpointing. The setup wrote
    /// days' worth of events in seconds.
    async fn settle(&self) {
        for _ in 0..12 {
            let before = self.processor_seconds();
            tokio::time::sleep(Duration::from_secs(5)).await;
            let mut used = self.processor_seconds().into_iter().zip(before);
            if used.all(|(after, before)| after - before < 0.25) {
                return;
            }
        }
    }

    async fn search_alone(
        &self,
        seconds: Duration,
        places: &[v1::Position],
        now: Moment,
    ) -> Result<Measure, DemoError> {
        let (addresses, places) = (self.addresses.clone(), places.to_vec());
        on_one_thread(async move || {
            let mut client = BookingServiceClient::new(Connections::new(&addresses, 1)?.channel(0));
            let mut chance = Chance::new(SEED, 1);
            client.search_places(search(&mut chance, &places, now)).await?;
            let (mut measure, began) = (Measure::new(), Instant::now());
            while began.elapsed() < seconds {
                let (request, asked) = (search(&mut chance, &places, now), Instant::now());
                measure.count(asked, client.search_places(request).await);
            }
            measure.took = began.elapsed();
            Ok(measure)
        })
        .await
    }

    /// Returns the CPU time that each server has used, in seconds. Empty if the OS does not report
    /// it.
    fn processor_seconds(&self) -> Vec<f64> {
        let of = |process: u32| {
            let told = std::fs::read_to_string(format!("/proc/{process}/stat")).ok()?;
            // proc_pid_stat(5): utime and stime, in hundredths of a second.
            let ticks = told.rsplit_once(')')?.1.split_whitespace().skip(11).take(2);
            ticks.map(|ticks| Some(ticks.parse::<f64>().ok()? / 100.0)).sum::<Option<f64>>()
        };
        self.servers.lives().into_iter().filter_map(|(_, life)| of(life.process?)).collect()
    }
}

/// Sends searches and bookings at a fixed rate (open loop).
async fn ask(
    connections: &Connections,
    wanted: BenchAppointments,
    round: u64,
    mut search: impl FnMut() -> v1::SearchPlacesRequest,
) -> [Measure; 2] {
    let measures = RefCell::new([Measure::new(), Measure::new()]);
    let visit = async |number: u32, search| {
        let mut client = BookingServiceClient::new(connections.channel(number as usize));
        let (asked, found) = (Instant::now(), client.search_places(search).await);
        let found = measures.borrow_mut()[0].count(asked, found).unwrap_or_default();
        if let Some(best) = found.candidates.first().filter(|_| number.is_multiple_of(SEARCHES)) {
            let request = book(best.place_number, person(!round - 1, number.into()));
            let (asked, booked) = (Instant::now(), client.book(request).await);
            measures.borrow_mut()[1].count(asked, booked);
        }
    };
    let mut timer = tokio::time::interval(Duration::from_secs(1) / (wanted.rate * SEARCHES));
    let (began, mut under_way, mut number) = (Instant::now(), FuturesUnordered::new(), 0);
    while began.elapsed() < wanted.seconds {
        tokio::select! {
            Some(()) = under_way.next() => {}
            _ = timer.tick() => if under_way.len() < IN_FLIGHT_MAX {
                number += 1;
                under_way.push(visit(number, search()));
            } else {
                measures.borrow_mut()[0].failed += 1;
            },
        }
    }
    under_way.collect::<()>().await;
    measures.into_inner().map(|mut measure| {
        measure.took = began.elapsed();
        measure
    })
}

/// Builds a search for six places with three days each, within half a year. Half of the searches
/// ask for mornings only.
fn search(chance: &mut Chance, places: &[v1::Position], now: Moment) -> v1::SearchPlacesRequest {
    let slot = v1::SlotNeed {
        specialty: (*chance.pick(&SOUGHT)).into(),
        latest_time: wire::time::timestamp(now.plus_seconds(180 * 86_400)),
        ..Default::default()
    };
    let (kind, near) = (Some(v1::need::Kind::Outpatient(slot)), Some(*chance.pick(places)));
    let morning = v1::Hours { until_minute: 14 * 60, ..Default::default() };
    v1::SearchPlacesRequest {
        need: Some(v1::Need { kind, near, ..Default::default() }),
        hours: chance.pick(&[None, Some(morning)]).clone(),
        limit: 6,
        days: 3,
        ..Default::default()
    }
}
