//! Collects the presence reports that this node receives, and commits them in batches.

use ledger::limits::{PRESENCE_COMMIT_SECONDS, PRESENCE_REPORTS_MAX};
use ledger::model::{FacilityId, Moment, PresenceReport, PresenceSignal};
use ledger::operations::RecordPresence;
use ledger::{Operation, View};
use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

/// The name of this worker in logs and status.
pub(crate) const TASK_NAME: &str = "presence";

/// The interval at which the worker commits the reports.
pub(crate) const COMMIT_INTERVAL: Duration = Duration::from_secs(PRESENCE_COMMIT_SECONDS);

/// A facility with the number of one of its screens, or `None` for its agent.
type Client = (FacilityId, Option<u32>);

/// Each client's latest report that is not committed yet.
#[derive(Default)]
pub(crate) struct PendingPresence(Mutex<BTreeMap<Client, PresenceReport>>);

impl PendingPresence {
    pub fn add(&self, report: PresenceReport) {
        let screen = (report.signal != PresenceSignal::Agent).then_some(report.screen);
        let mut pending = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        pending.insert((report.facility, screen), report);
    }

    /// Takes the reports as operations. A failed one must not be repeated: the ledger would give
    /// its reports a later time, and their facilities send new ones anyway.
    pub fn take(&self) -> Vec<Operation> {
        let pending = std::mem::take(&mut *self.0.lock().unwrap_or_else(PoisonError::into_inner));
        let reports: Vec<_> = pending.into_values().collect();

        let operation =
            |reports: &[_]| Operation::RecordPresence(RecordPresence { reports: reports.to_vec() });
        reports.chunks(PRESENCE_REPORTS_MAX).map(operation).collect()
    }
}

/// Whether a facility has gone silent since the view's last entry. A view measures silence with
/// its own time, so an idle cluster then needs another entry.
pub(crate) fn is_view_outdated(view: &View, now: Moment) -> bool {
    let logged = view.moment();
    now.seconds_since(logged) > 0
        && view.presences().any(|(_, it)| {
            it.offline_since(now) != it.offline_since(logged)
                || it.has_missed(now, now) != it.has_missed(now, logged)
        })
}
