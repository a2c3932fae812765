//! A node's bed totals: a cached snapshot of all wards, and the history that is sampled from it.

mod locations;
pub(crate) mod snapshot;

use crate::blocking::run_blocking;
use crate::limits::{
    OCCUPANCY_CACHE_AGE, OCCUPANCY_IDLE_POLL_INTERVAL, OCCUPANCY_POLL_INTERVAL,
    OCCUPANCY_STALENESS_MAX,
};
use ledger::View;
use ledger::model::Moment;
use occupancy::History;
use replica::{Clock, Instant, Replica};
use snapshot::Snapshot;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

/// The sampling task's name in logs and failure reports.
pub(crate) const TASK_NAME: &str = "occupancy-history";

/// One node's cached bed counts for all wards, and its history of bed occupancy.
#[derive(Default)]
pub(crate) struct BedMonitor {
    latest: tokio::sync::Mutex<Option<(Instant, Arc<Snapshot>)>>,
    history: Mutex<Arc<History>>,
}

impl BedMonitor {
    /// Returns a recent snapshot of all wards' beds. Concurrent callers share one scan of the
    /// wards. The snapshot is at least as new as `view`, or lacks only changes that are younger
    /// than `age_max`.
    pub async fn snapshot(&self, view: &View, now: Moment, age_max: Duration) -> Arc<Snapshot> {
        let age = |time: Moment| Duration::from_micros(now.micros().saturating_sub(time.micros()));
        let mut latest = self.latest.lock().await;
        if let Some((taken_at, snapshot)) = &*latest
            && taken_at.elapsed() < OCCUPANCY_CACHE_AGE
            && (snapshot.revision >= view.revision() || age(snapshot.revision_time) < age_max)
        {
            return Arc::clone(snapshot);
        }
        let snapshot = Arc::new(Snapshot::take(view, now));
        *latest = Some((Instant::now(), Arc::clone(&snapshot)));
        snapshot
    }

    /// Returns the occupancy history sampled so far.
    pub fn history(&self) -> Arc<History> {
        Arc::clone(&self.history.lock().unwrap_or_else(PoisonError::into_inner))
    }

    fn publish(&self, history: Arc<History>) {
        *self.history.lock().unwrap_or_else(PoisonError::into_inner) = history;
    }

    /// Loads the history, and then extends and saves it once in each sampling interval. A node that
    /// has lost contact with the cluster skips samples instead of repeating old figures.
    pub async fn sample_forever(&self, replica: &Replica, clock: &dyn Clock, data: Option<&Path>) {
        if let Some(directory) = data.map(PathBuf::from) {
            self.publish(Arc::new(run_blocking(move || load(&directory)).await));
        }
        let mut time_without_reports = Duration::ZERO;
        loop {
            let is_idle = time_without_reports >= OCCUPANCY_IDLE_POLL_INTERVAL;
            let wait = if is_idle { OCCUPANCY_IDLE_POLL_INTERVAL } else { OCCUPANCY_POLL_INTERVAL };
            tokio::time::sleep(wait).await;
            // A sample expires older ones, so it needs a time that the cluster trusts.
            if replica.time().trusted.is_none() {
                continue;
            }
            let now = clock.now();
            let mut history = self.history();
            let is_current = replica.staleness().is_some_and(|age| age < OCCUPANCY_STALENESS_MAX);
            if !is_current || !history.is_due(now.seconds()) {
                continue;
            }
            let snapshot = self.snapshot(&replica.view(), now, Duration::ZERO).await;
            if snapshot.wards.iter().all(|ward| ward.totals.beds.reporting == 0) {
                time_without_reports += wait;
                continue;
            }
            time_without_reports = Duration::ZERO;
            let directory = data.map(PathBuf::from);
            let (history, saved) = run_blocking(move || {
                let wards = snapshot
                    .wards
                    .iter()
                    .map(|ward| (ward.clues.as_str(), ward.area, ward.totals.beds));
                Arc::make_mut(&mut history).record(now.seconds(), wards);
                let saved = directory.map(|directory| occupancy::file::save(&directory, &history));
                (history, saved)
            })
            .await;
            self.publish(history);
            if let Some(Err(error)) = saved {
                replica.failures().record(TASK_NAME, occupancy::file::NAME, &error);
            }
        }
    }
}

fn load(directory: &Path) -> History {
    occupancy::file::load(directory).unwrap_or_else(|error| {
        let file = directory.join(occupancy::file::NAME);
        tracing::warn!(?file, %error, "occupancy history is unreadable; starting a new one");
        History::default()
    })
}
