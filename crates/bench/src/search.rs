//! Search benchmark: one search for the nearest suitable places per call.

use super::measurement::Measurement;
use super::refer::fetch_hospital_positions;
use super::results::report;
use super::test_bed::TestBed;
use super::unary::{run_workers, with_timeout};
use crate::arguments::UnaryArgs;
use api::v1;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::need::Kind;
use demo::{Connections, DemoError};
use serde_json::json;
use std::io;
use std::sync::Arc;
use std::time::{Duration, Instant};
use synthetic::SeededRng;
use tokio::runtime::Builder;
use tonic::transport::Channel;

/// Number of results requested per search. It equals the row limit of the equivalent SQL query in
/// the other systems that cupo is benchmarked against.
const RESULTS_PER_SEARCH: i32 = 8;

impl TestBed {
    /// Measures searches for a common bed, a rare bed and an appointment, near hospitals across the
    /// country.
    pub(super) async fn measure_searches(&self, args: &UnaryArgs) -> Result<(), DemoError> {
        let places: Arc<[v1::Position]> =
            fetch_hospital_positions(&self.server_connections()?).await?.into();
        let bed =
            |area: v1::BedArea| Kind::Bed(v1::BedNeed { area: area.into(), ..Default::default() });
        let specialty = v1::Specialty::GeneralPractice.into();
        let visit = Kind::Outpatient(v1::SlotNeed { specialty, ..Default::default() });
        let needs = [
            ("common", bed(v1::BedArea::General)),
            ("rare", bed(v1::BedArea::Burns)),
            ("appointment", visit),
        ];
        for in_flight in args.in_flight.iter().copied() {
            for (name, need) in needs {
                let duration = args.scale.size.seconds;
                let addresses = self.addresses.clone();
                let places = Arc::clone(&places);
                let measured = run_on_one_thread(async move || {
                    let connections = Connections::new(&addresses, 1)?;
                    let work = |worker: usize, channel| {
                        run_worker(channel, Arc::clone(&places), need, worker as u64, duration)
                    };
                    Ok(run_workers(&connections, in_flight, work).await)
                })
                .await?;
                report(&measured.to_json(
                    "search",
                    &json!({
                        "in_flight": in_flight, "need": name,
                        "facilities": args.scale.size.facilities,
                        "operation": "one search for the eight best places",
                    }),
                ));
            }
        }
        Ok(())
    }
}

/// Runs a measurement on one thread, which leaves the other cores to the servers. This keeps
/// results comparable with the other benchmarked systems, whose load generator `pgbench` also runs
/// on one thread.
pub(super) async fn run_on_one_thread<T: Send + 'static>(
    measure: impl AsyncFnOnce() -> Result<T, DemoError> + Send + 'static,
) -> Result<T, DemoError> {
    let measured = tokio::task::spawn_blocking(|| {
        let runtime = Builder::new_current_thread().enable_all().build()?;
        runtime.block_on(measure())
    });
    measured.await.map_err(io::Error::other)?
}

/// Sends one search after another. A search without results counts as rejected.
async fn run_worker(
    channel: Channel,
    places: Arc<[v1::Position]>,
    need: Kind,
    worker: u64,
    seconds: Duration,
) -> Measurement {
    let mut client = BookingServiceClient::new(channel);
    let mut measure = Measurement::new();
    let mut rng = SeededRng::new(worker, 6);
    let started = Instant::now();
    while started.elapsed() < seconds && !places.is_empty() {
        let request = with_timeout(search_request(*rng.pick(&places), need));
        let sent_at = Instant::now();
        let response = measure.record_call(sent_at, client.search_places(request).await);
        measure.rejected +=
            u64::from(response.is_some_and(|response| response.candidates.is_empty()));
    }
    measure.elapsed = started.elapsed();
    measure
}

fn search_request(near: v1::Position, kind: Kind) -> v1::SearchPlacesRequest {
    v1::SearchPlacesRequest {
        need: Some(v1::Need { kind: Some(kind), near: Some(near), ..Default::default() }),
        limit: RESULTS_PER_SEARCH,
        // Request only the basic fields, to match the columns of the equivalent SQL query in the
        // other systems that cupo is benchmarked against.
        view: v1::CandidateView::Basic.into(),
        ..Default::default()
    }
}
