//! The overload benchmark: a desk books emergency beds while the leader gets several times the
//! morning load that it can serve. All load goes to the leader, because that is the worst case for
//! raft, and because a load generator on the same machine could not overload three servers.

use super::echo::unregistered_person;
use super::measurement::Measurement;
use super::refer::fetch_hospital_positions;
use super::results::report;
use super::search::run_on_one_thread;
use super::test_bed::{SEED, TestBed};
use super::unary::book_request;
use super::visitors::Visitors;
use crate::arguments::OverloadArgs;
use api::v1;
use api::v1::booking_service_client::BookingServiceClient;
use demo::bootstrap::fetch_status;
use demo::people::DESK_AUTHOR;
use demo::{Connections, DemoError};
use ledger::model::Moment;
use serde_json::json;
use std::sync::Arc;
use std::time::{Duration, Instant};
use synthetic::SeededRng;

/// The number of concurrent visits with which the leader's capacity is measured.
const CAPACITY_IN_FLIGHT: u32 = 128;

/// The number of connections that carry the load.
const LOAD_CONNECTIONS: usize = 4;

/// The pause between two emergencies.
const EMERGENCY_PAUSE: Duration = Duration::from_millis(10);

impl TestBed {
    /// Measures the leader's capacity, and then emergencies under a multiple of that load.
    pub(super) async fn measure_overload(
        &self,
        args: OverloadArgs,
        now: Moment,
    ) -> Result<(), DemoError> {
        let desk = self.leader_connections().await?;
        let duration = args.size.seconds;
        let places: Arc<[_]> = fetch_hospital_positions(&desk).await?.into();
        let leader = vec![self.leader_address().await?; LOAD_CONNECTIONS];
        let term = fetch_status(&desk.channel(0)).await?.term;

        let visitors = Visitors::new(&places, now, 0);
        let addresses = leader.clone();
        let [capacity, _] = run_on_one_thread(async move || {
            visitors.run_closed_loop(&addresses, CAPACITY_IN_FLIGHT, duration).await
        })
        .await?;
        report(&capacity.to_json("capacity-search", &json!({})));

        let visitors = Visitors::new(&places, now, 1);
        let rate = capacity.rate() as u32 * args.factor;
        let load =
            run_on_one_thread(async move || visitors.run_open_loop(&leader, rate, duration).await);
        let (load, emergencies) = tokio::join!(load, book_emergencies(&desk, &places, duration));
        let [searches, bookings] = load?;
        let sent = searches.sent_per_second() / capacity.rate();
        let parameters = json!({
            "requested_per_second": rate,
            "sent_to_capacity": (sent * 100.0).round() / 100.0,
            "elections": fetch_status(&desk.channel(0)).await?.term - term,
        });
        report(&searches.to_json("overload-search", &parameters));
        report(&bookings.to_json("overload-booking", &json!({})));
        report(&emergencies[0].to_json("emergency-search", &json!({})));
        report(&emergencies[1].to_json("emergency-booking", &json!({})));
        Ok(())
    }
}

/// Searches for a bed and books it with red triage, for one patient after another. Returns the
/// searches and the bookings.
async fn book_emergencies(
    connections: &Connections,
    places: &[v1::Position],
    duration: Duration,
) -> [Measurement; 2] {
    let mut client = BookingServiceClient::new(connections.channel(0));
    let mut searches = Measurement::new();
    let mut bookings = Measurement::new();
    let mut rng = SeededRng::new(SEED, 2);
    let started = Instant::now();
    while started.elapsed() < duration {
        tokio::time::sleep(EMERGENCY_PAUSE).await;
        let bed = v1::BedNeed { area: v1::BedArea::General.into(), ..Default::default() };
        let kind = Some(v1::need::Kind::Bed(bed));
        let near = Some(*rng.pick(places));
        let search = v1::SearchPlacesRequest {
            need: Some(v1::Need { kind, near, ..Default::default() }),
            triage: v1::Triage::Red.into(),
            author: Some(DESK_AUTHOR),
            ..Default::default()
        };
        let sent_at = Instant::now();
        let response = client.search_places(search).await;
        let found = searches.record_call(sent_at, response).unwrap_or_default();
        let Some(best) = found.candidates.first() else { continue };
        let mut request =
            book_request(best.place_number, unregistered_person(0, searches.operations));
        request.get_mut().triage = v1::Triage::Red.into();
        let sent_at = Instant::now();
        let response = client.book(request).await;
        bookings.record_call(sent_at, response);
    }
    searches.elapsed = started.elapsed();
    bookings.elapsed = started.elapsed();
    [searches, bookings]
}
