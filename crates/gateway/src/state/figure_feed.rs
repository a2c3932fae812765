//! Feeds this node's journal to its figures.

use crate::blocking::run_blocking;
use crate::limits::{
    FIGURES_POLL_INTERVAL, FIGURES_SLEEP_RATIO, FIGURES_STEP, REGIONAL_REPORTS_MIN,
};
use calendar::Zone;
use figures::{Recorder, Scope};
use ledger::View;
use ledger::model::{Day, Moment, Revision};
use replica::Replica;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Instant;
use tokio::sync::{Mutex, OwnedSemaphorePermit, Semaphore};

/// The task's name in failure reports, and its folder in the data directory.
pub(crate) const TASK_NAME: &str = "figures";

/// One node's figures. A report holds the recorder only while it copies what has no file yet.
pub(crate) struct FigureFeed {
    /// `None` before the first use and after a panic.
    recorder: Arc<Mutex<Option<Recorder>>>,
    /// Limits the cores that reports about whole regions use.
    regional_reports: Arc<Semaphore>,
}

impl Default for FigureFeed {
    fn default() -> Self {
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        let permits = (cores / 2).max(REGIONAL_REPORTS_MIN);
        Self { recorder: Arc::default(), regional_reports: Arc::new(Semaphore::new(permits)) }
    }
}

impl FigureFeed {
    /// Records new events for one step and then calls `read`, both on a blocking thread.
    pub async fn step<T: Send + 'static>(
        &self,
        replica: &Replica,
        data: Option<&Path>,
        read: impl FnOnce(&mut Recorder, &View) -> io::Result<T> + Send + 'static,
    ) -> io::Result<T> {
        let mut slot = Arc::clone(&self.recorder).lock_owned().await;
        let directory: Option<PathBuf> = data.map(|data| data.join(TASK_NAME));
        let replica = replica.clone();
        let view = replica.view();
        run_blocking(move || -> io::Result<T> {
            let mut recorder =
                slot.take().map_or_else(|| Recorder::open(directory, local_day), Ok)?;
            recorder.reset_if_damaged();
            let recorded = record_batches(&mut recorder, &replica, &view);
            let result = recorded.and_then(|()| read(&mut recorder, &view));
            *slot = Some(recorder);
            result
        })
        .await
    }

    /// Waits until a report with this scope may start. A facility's never waits.
    pub async fn admit(&self, scope: &Scope) -> Option<OwnedSemaphorePermit> {
        match scope {
            Scope::Facilities(_) => None,
            Scope::Region { .. } => Arc::clone(&self.regional_reports).acquire_owned().await.ok(),
        }
    }

    /// Follows the journal, so that a report has little to catch up on.
    pub async fn follow_forever(&self, replica: &Replica, data: Option<&Path>) {
        let mut delay = FIGURES_POLL_INTERVAL;
        loop {
            tokio::time::sleep(delay).await;
            let started = Instant::now();
            let result = self.step(replica, data, |_, _| Ok(())).await;
            delay = match result {
                Ok(()) if started.elapsed() >= FIGURES_STEP => FIGURES_STEP * FIGURES_SLEEP_RATIO,
                Ok(()) => FIGURES_POLL_INTERVAL,
                Err(error) => {
                    replica.failures().record(TASK_NAME, "", &error);
                    FIGURES_POLL_INTERVAL
                }
            };
        }
    }
}

fn record_batches(recorder: &mut Recorder, replica: &Replica, view: &View) -> io::Result<()> {
    if view.is_unloaded()
        || replica.pending_history().is_some()
        || recorder.revision() >= view.revision()
    {
        return Ok(());
    }
    let started = Instant::now();
    for batch in replica.journal_leaves(recorder.revision()) {
        let batch = batch.map_err(io::Error::other)?;
        let recorded = recorder.revision();
        if batch.last() > view.revision() {
            break;
        }
        if batch.last() == recorded && batch.head().as_slice() == recorder.head() {
            continue;
        }
        if recorded != Revision::ZERO && batch.first().0 != recorded.0 + 1 {
            tracing::warn!("figures: the counts do not match the journal; recounting it");
            recorder.reset();
            break;
        }
        let events = batch.events().map_err(io::Error::other)?;
        recorder.record(view, batch.last(), batch.head(), &events)?;
        if started.elapsed() >= FIGURES_STEP {
            break;
        }
    }
    recorder.prune(replica.first_retained())
}

fn local_day(zone: &str, time: Moment) -> Option<Day> {
    Some(Zone::parse(zone).ok()?.to_local(time).date.day_number())
}
