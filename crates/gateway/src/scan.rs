//! One shared integrity check of a node's data. It outlives its callers, because checking years of
//! journal takes longer than any deadline.

use crate::errors::Complaint;
use replica::{Instant, Soundness};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::sync::watch;
use wire::v1::ErrorReason;

/// How long a result is retained if no caller has received it yet.
const KEPT: Duration = Duration::from_secs(600);

/// A check's result and completion time; `None` while it is running.
type Found = Option<(Soundness, Instant)>;

/// The running check, or the finished one whose result is not yet delivered.
#[derive(Default)]
pub(crate) struct Scan(Mutex<Option<watch::Receiver<Found>>>);

impl Scan {
    /// Returns the result of the running check, starting one if necessary. The check continues
    /// without waiters, and the next caller joins it.
    ///
    /// # Errors
    /// `Verifying` if it does not finish by the deadline.
    pub async fn join(
        &self,
        look: impl FnOnce() -> Soundness + Send + 'static,
        until: Instant,
    ) -> Result<Soundness, Complaint> {
        let mut current = self.current(look);
        let over = tokio::time::timeout_at(until, current.wait_for(Option::is_some)).await;
        let over = over.map_err(|_| ErrorReason::Verifying)?;
        // `None` if the check was aborted; the next caller starts a new one.
        let found = over.ok().and_then(|found| found.as_ref().map(|(found, _)| found.clone()));
        let mut known = self.lock();
        if known.as_ref().is_some_and(|known| known.same_channel(&current)) {
            *known = None;
        }
        found.ok_or_else(|| ErrorReason::Stopping.into())
    }

    fn current(&self, look: impl FnOnce() -> Soundness + Send + 'static) -> watch::Receiver<Found> {
        let mut known = self.lock();
        let stands = |known: &&watch::Receiver<Found>| {
            known.borrow().as_ref().is_none_or(|(_, at)| at.elapsed() <= KEPT)
        };
        if let Some(current) = known.as_ref().filter(stands) {
            return current.clone();
        }
        let (tell, current) = watch::channel(None);
        tokio::task::spawn_blocking(move || {
            let found = look();
            tell.send_replace(Some((found, Instant::now())));
        });
        *known = Some(current.clone());
        current
    }

    fn lock(&self) -> MutexGuard<'_, Option<watch::Receiver<Found>>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::model::Revision;
    use std::sync::mpsc;

    fn at(revision: u64) -> Soundness {
        Soundness { revision: Revision(revision), ..Soundness::default() }
    }

    #[tokio::test]
    async fn retry_joins_the_running_check() {
        let scan = Scan::default();
        let (release, held) = mpsc::channel::<()>();
        let long = move || {
            held.recv().expect_err("nothing is ever sent");
            at(1)
        };
        let soon = || Instant::now() + Duration::from_millis(5);
        let late = || Instant::now() + Duration::from_secs(60);
        assert_eq!(scan.join(long, soon()).await, Err(ErrorReason::Verifying.into()));
        assert_eq!(scan.join(|| at(2), soon()).await, Err(ErrorReason::Verifying.into()));
        drop(release);
        assert_eq!(scan.join(|| at(3), late()).await, Ok(at(1)), "the check outlives its callers");
        assert_eq!(scan.join(|| at(4), late()).await, Ok(at(4)), "a delivered result is discarded");
        let broken = scan.join(|| std::panic::resume_unwind(Box::new(())), late()).await;
        assert_eq!(broken, Err(ErrorReason::Stopping.into()));
        assert_eq!(scan.join(|| at(5), late()).await, Ok(at(5)));
    }
}
