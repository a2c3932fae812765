//! Runs one integrity check of a node's data at a time, shared by all callers. The check continues
//! after its callers time out, because checking years of journal takes longer than any call's
//! deadline.

use crate::errors::ApiError;
use api::v1::ErrorReason;
use replica::{Instant, IntegrityReport};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::sync::watch;

/// How long a result is retained if no caller has received it yet.
const RESULT_RETENTION: Duration = Duration::from_secs(600);

/// A check's result and completion time; `None` while it is running.
type ScanResult = Option<(IntegrityReport, Instant)>;

/// The running check, or the finished one whose result is not yet delivered.
#[derive(Default)]
pub(crate) struct IntegrityScan(Mutex<Option<watch::Receiver<ScanResult>>>);

impl IntegrityScan {
    /// Returns the result of the running check, starting one if necessary. The check continues
    /// without waiters, and the next caller joins it.
    ///
    /// # Errors
    /// `Verifying` if it does not finish by the deadline.
    pub async fn join(
        &self,
        check: impl FnOnce() -> IntegrityReport + Send + 'static,
        deadline: Instant,
    ) -> Result<IntegrityReport, ApiError> {
        let mut current = self.current_or_start(check);
        let finished = tokio::time::timeout_at(deadline, current.wait_for(Option::is_some))
            .await
            .map_err(|_| ErrorReason::Verifying)?;
        // `report` is `None` if the check was aborted. The slot is cleared below, so the next
        // caller starts a new check.
        let report =
            finished.ok().and_then(|report| report.as_ref().map(|(report, _)| report.clone()));
        let mut slot = self.lock();
        if slot.as_ref().is_some_and(|slot| slot.same_channel(&current)) {
            *slot = None;
        }
        report.ok_or_else(|| ErrorReason::Stopping.into())
    }

    fn current_or_start(
        &self,
        check: impl FnOnce() -> IntegrityReport + Send + 'static,
    ) -> watch::Receiver<ScanResult> {
        let mut slot = self.lock();
        let is_usable = |slot: &&watch::Receiver<ScanResult>| {
            slot.borrow()
                .as_ref()
                .is_none_or(|(_, finished_at)| finished_at.elapsed() <= RESULT_RETENTION)
        };
        if let Some(current) = slot.as_ref().filter(is_usable) {
            return current.clone();
        }
        let (sender, current) = watch::channel(None);
        tokio::task::spawn_blocking(move || {
            let report = check();
            sender.send_replace(Some((report, Instant::now())));
        });
        *slot = Some(current.clone());
        current
    }

    fn lock(&self) -> MutexGuard<'_, Option<watch::Receiver<ScanResult>>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::model::Revision;
    use std::sync::mpsc;

    fn report_at(revision: u64) -> IntegrityReport {
        IntegrityReport { revision: Revision(revision), ..IntegrityReport::default() }
    }

    #[tokio::test]
    async fn retry_joins_the_running_check() {
        let scan = IntegrityScan::default();
        let (release, held) = mpsc::channel::<()>();
        let long = move || {
            held.recv().expect_err("nothing is ever sent");
            report_at(1)
        };
        let soon = || Instant::now() + Duration::from_millis(5);
        let late = || Instant::now() + Duration::from_secs(60);
        assert_eq!(scan.join(long, soon()).await, Err(ErrorReason::Verifying.into()));
        assert_eq!(scan.join(|| report_at(2), soon()).await, Err(ErrorReason::Verifying.into()));
        drop(release);
        assert_eq!(
            scan.join(|| report_at(3), late()).await,
            Ok(report_at(1)),
            "the check outlives its callers"
        );
        assert_eq!(
            scan.join(|| report_at(4), late()).await,
            Ok(report_at(4)),
            "a delivered result is discarded"
        );
        let aborted = scan.join(|| std::panic::resume_unwind(Box::new(())), late()).await;
        assert_eq!(aborted, Err(ErrorReason::Stopping.into()));
        assert_eq!(scan.join(|| report_at(5), late()).await, Ok(report_at(5)));
    }
}
