//! Queues calls when the concurrency limit is reached.
//!
//! Calls wait in arrival order. If they were rejected instead, the client that retries fastest
//! would be served first. Each caller has its own queue in front of the shared one, so that a burst
//! from one client does not delay all others.

use super::rate_limiter::CallerKey;
use crate::errors::ApiError;
use crate::limits::{CALLER_QUEUE_MIN, CALLER_SHARE_DIVISOR, CITIZEN_CALLS_MAX};
use api::v1::ErrorReason;
use ledger::model::{Author, Role};
use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::{Instant, timeout_at};

/// The running and waiting calls.
pub(super) struct CallQueue {
    calls_max: usize,
    running: Arc<Semaphore>,
    waiting: Semaphore,
    caller_queues: Mutex<HashMap<CallerKey, CallerQueue>>,
}

/// One caller's queue. It exists only while the caller has calls.
struct CallerQueue {
    permits: Arc<Semaphore>,
    calls: usize,
}

/// A call's concurrency permit, held until the call completes or is cancelled.
pub(super) struct CallPermit<'a> {
    queue: &'a CallQueue,
    caller: Option<CallerKey>,
    permits: [Option<OwnedSemaphorePermit>; 2],
}

impl CallQueue {
    /// Creates a queue that runs at most `calls_max` calls at once.
    pub fn new(calls_max: usize) -> Self {
        let calls_max = calls_max.min(Semaphore::MAX_PERMITS / CALLER_SHARE_DIVISOR);
        Self {
            calls_max,
            running: Arc::new(Semaphore::new(calls_max)),
            waiting: Semaphore::new(calls_max * CALLER_SHARE_DIVISOR),
            caller_queues: Mutex::default(),
        }
    }

    /// Waits until a call may run. If `caller` is `None`, the call skips the per-caller queue and
    /// waits only in the shared one.
    pub async fn acquire(
        &self,
        caller: Option<CallerKey>,
        max_wait: Duration,
    ) -> Result<CallPermit<'_>, ApiError> {
        let deadline = Instant::now() + max_wait;
        let caller_queue = caller.map(|caller| self.join_caller_queue(caller)).transpose()?;
        let mut permit = CallPermit { queue: self, caller, permits: [None, None] };
        if let Some(caller_queue) = caller_queue {
            permit.permits[0] = Some(self.wait(&caller_queue, deadline).await?);
        }
        permit.permits[1] = Some(self.wait(&self.running, deadline).await?);
        Ok(permit)
    }

    /// Returns the number of calls that are running.
    pub fn running_count(&self) -> usize {
        self.calls_max - self.running.available_permits()
    }

    /// Returns the number of calls that are waiting.
    pub fn waiting_count(&self) -> usize {
        self.calls_max * CALLER_SHARE_DIVISOR - self.waiting.available_permits()
    }

    fn join_caller_queue(&self, caller: CallerKey) -> Result<Arc<Semaphore>, ApiError> {
        let width = match caller {
            CallerKey::Caller(Author { role: Role::Citizen, .. }) => CITIZEN_CALLS_MAX,
            _ => self.calls_max.div_ceil(CALLER_SHARE_DIVISOR),
        };
        let mut caller_queues = self.caller_queues();
        let empty = || CallerQueue { permits: Arc::new(Semaphore::new(width)), calls: 0 };
        let caller_queue = caller_queues.entry(caller).or_insert_with(empty);
        if caller_queue.calls >= CALLER_QUEUE_MIN.max(width * CALLER_SHARE_DIVISOR) {
            return Err(ErrorReason::RateLimited.into());
        }
        caller_queue.calls += 1;
        Ok(Arc::clone(&caller_queue.permits))
    }

    /// Waits for a permit. Semaphores are FIFO, so no call overtakes another.
    async fn wait(
        &self,
        semaphore: &Arc<Semaphore>,
        deadline: Instant,
    ) -> Result<OwnedSemaphorePermit, ErrorReason> {
        if let Ok(permit) = Arc::clone(semaphore).try_acquire_owned() {
            return Ok(permit);
        }
        let _waiting = self.waiting.try_acquire().map_err(|_| ErrorReason::Overloaded)?;
        let acquired = timeout_at(deadline, Arc::clone(semaphore).acquire_owned()).await;
        acquired.ok().and_then(Result::ok).ok_or(ErrorReason::Overloaded)
    }

    fn caller_queues(&self) -> MutexGuard<'_, HashMap<CallerKey, CallerQueue>> {
        self.caller_queues.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Drop for CallPermit<'_> {
    fn drop(&mut self) {
        let Some(caller) = self.caller else { return };
        let mut caller_queues = self.queue.caller_queues();
        match caller_queues.get_mut(&caller) {
            Some(caller_queue) if caller_queue.calls > 1 => caller_queue.calls -= 1,
            _ => drop(caller_queues.remove(&caller)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use tokio::time::sleep;

    const CALL_DURATION: Duration = Duration::from_secs(10);

    /// Simulates citizens' calls that all arrive before the first completes. Returns each call's
    /// start time in units of the service time, or its error.
    async fn simulate_burst(
        capacity: usize,
        callers: &[u64],
        max_wait: u32,
    ) -> Vec<Result<u64, ErrorReason>> {
        let queue = Arc::new(CallQueue::new(capacity));
        let started = Instant::now();
        let mut calls = Vec::new();
        for &principal in callers {
            let queue = Arc::clone(&queue);
            calls.push(tokio::spawn(async move {
                let caller = CallerKey::Caller(Author { principal, role: Role::Citizen });
                let permit =
                    queue.acquire(Some(caller), CALL_DURATION * max_wait + CALL_DURATION / 2).await;
                let _permit = permit.map_err(|error| error.reason())?;
                let round = started.elapsed().as_secs() / CALL_DURATION.as_secs();
                sleep(CALL_DURATION).await;
                Ok(round)
            }));
            sleep(Duration::from_millis(1)).await;
        }
        let running = futures::future::try_join_all(calls).await.expect("no task panics");
        assert!(queue.caller_queues().is_empty(), "finished callers leave no state behind");
        running
    }

    #[tokio::test(start_paused = true)]
    async fn burst_from_one_app_does_not_delay_later_callers() {
        let callers: Vec<u64> = [0; 100].into_iter().chain(1..=1_000).collect();
        let running = simulate_burst(250, &callers, 100).await;
        let (app, people) = running.split_at(100);
        let rounds: Vec<u64> =
            people.iter().map(|result| result.expect("every citizen is served")).collect();
        assert!(rounds.is_sorted());
        let before_the_last = app.iter().flatten().filter(|round| **round < rounds[999]);
        assert_eq!(before_the_last.count(), CITIZEN_CALLS_MAX);
        assert!(app[..CALLER_QUEUE_MIN].iter().all(Result::is_ok));
        assert!(
            app[CALLER_QUEUE_MIN..].iter().all(|result| *result == Err(ErrorReason::RateLimited))
        );
    }

    #[tokio::test(start_paused = true)]
    async fn queue_is_bounded_in_length_and_wait_time() {
        let shed = Err(ErrorReason::Overloaded);
        let long = simulate_burst(1, &[1, 2, 3, 4, 5, 6], 100).await;
        assert_eq!(long, [Ok(0), Ok(1), Ok(2), Ok(3), Ok(4), shed]);
        assert_eq!(simulate_burst(1, &[1, 2, 3], 1).await, [Ok(0), Ok(1), shed]);
    }
}
