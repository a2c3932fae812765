//! The soak test's bed reports and searches, and the check that every kind of load makes progress.

use crate::support::client::request_id;
use crate::support::country::BEDS_PER_HOSPITAL;
use crate::support::{Desk, wait_until};
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::capacity_service_client::CapacityServiceClient;
use api::v1::need::Kind;
use api::v1::{
    BedCount, ErrorReason, Need, Position, ReportCapacityRequest, SearchPlacesRequest, SlotNeed,
    Specialty, WardCount,
};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::Duration;
use tokio::task::JoinSet;
use tonic::Status;

/// The number of searches for each bed report.
const SEARCHES_PER_REPORT: u32 = 4;

/// Wards that keep reporting their beds, and a desk that keeps searching.
pub struct Traffic {
    shared: Arc<TrafficState>,
    tasks: JoinSet<()>,
}

struct TrafficState {
    desk: Desk,
    stopped: AtomicBool,
    accepted_reports: AtomicUsize,
    successful_searches: AtomicUsize,
}

impl Traffic {
    /// Starts the reports and the searches, with this pause between two searches.
    pub fn start(desk: &Desk, pause: Duration) -> Self {
        let shared = Arc::new(TrafficState {
            desk: desk.clone(),
            stopped: AtomicBool::new(false),
            accepted_reports: AtomicUsize::new(0),
            successful_searches: AtomicUsize::new(0),
        });
        let mut tasks = JoinSet::new();
        tasks.spawn(Arc::clone(&shared).report_beds(pause * SEARCHES_PER_REPORT));
        tasks.spawn(Arc::clone(&shared).search(pause));
        Self { shared, tasks }
    }

    /// Waits until a booking, a report and a search have each succeeded.
    pub async fn wait_for_progress(&self) {
        let TrafficState { desk, accepted_reports, successful_searches, .. } = &*self.shared;
        let counts = || {
            let load = |counter: &AtomicUsize| counter.load(Ordering::Relaxed);
            [desk.history.granted_count(), load(accepted_reports), load(successful_searches)]
        };
        let before = counts();
        for (index, kind) in ["booking", "bed report", "search"].into_iter().enumerate() {
            wait_until(&format!("a {kind} succeeds"), async || counts()[index] > before[index])
                .await;
        }
    }

    /// Stops the traffic and waits for its current requests to finish.
    pub async fn stop(self) {
        self.shared.stopped.store(true, Ordering::Relaxed);
        self.tasks.join_all().await;
    }
}

impl TrafficState {
    async fn report_beds(self: Arc<Self>, pause: Duration) {
        let Desk { client, country, history, retry_timeout, .. } = &self.desk;
        let wards = country.capacities.keys().filter(|name| name.contains("/services/"));
        for (number, ward) in (0..).zip(wards.collect::<Vec<_>>().into_iter().cycle()) {
            if self.stopped.load(Ordering::Relaxed) {
                return;
            }
            let dirty = number % 3;
            let free = BEDS_PER_HOSPITAL - dirty;
            let beds =
                Some(BedCount { free, dirty, open: BEDS_PER_HOSPITAL, ..Default::default() });
            let counts = vec![WardCount { name: ward.clone(), beds, ..Default::default() }];
            let request =
                ReportCapacityRequest { counts, request_id: request_id(), ..Default::default() };
            let report = |channel, request| async move {
                CapacityServiceClient::new(channel).report_capacity(request).await
            };
            let on_error = |status: &Status| history.record_transient_error(status);
            let response = client.call_with_retry(request, *retry_timeout, on_error, report).await;
            let outcome = response.ok().and_then(|mut response| response.wards.pop()?.outcome);
            if outcome.is_some_and(|outcome| outcome.reason() == ErrorReason::Unspecified) {
                self.accepted_reports.fetch_add(1, Ordering::Relaxed);
            }
            tokio::time::sleep(pause).await;
        }
    }

    async fn search(self: Arc<Self>, pause: Duration) {
        let Desk { client, history, retry_timeout, .. } = &self.desk;
        let slot = SlotNeed { specialty: Specialty::GeneralPractice.into(), ..Default::default() };
        let need = Need {
            kind: Some(Kind::Outpatient(slot)),
            near: Some(Position { latitude: 17.0, longitude: -96.7 }),
            ..Default::default()
        };
        let request = SearchPlacesRequest { need: Some(need), limit: 3, ..Default::default() };
        while !self.stopped.load(Ordering::Relaxed) {
            let search = |channel, request| async move {
                BookingServiceClient::new(channel).search_places(request).await
            };
            let on_error = |status: &Status| history.record_transient_error(status);
            let found = client.call_with_retry(request.clone(), *retry_timeout, on_error, search);
            if found.await.is_ok_and(|found| !found.candidates.is_empty()) {
                self.successful_searches.fetch_add(1, Ordering::Relaxed);
            }
            tokio::time::sleep(pause).await;
        }
    }
}
