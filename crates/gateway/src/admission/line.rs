//! Queues calls when the concurrency limit is reached.
//!
//! Calls wait in arrival order; if they were rejected, the fastest retrier would win. Each caller
//! has its own queue in front of the shared one, so that a burst from one client does not delay all
//! others.

use super::budget::Counted;
use crate::errors::Complaint;
use crate::limits::{CITIZEN_CALLS_MAX, LANE_CALLS_MIN, LANES_MIN};
use ledger::model::{Author, Role};
use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::{Instant, timeout_at};
use wire::v1::ErrorReason;

/// The running and waiting calls.
pub(super) struct Line {
    calls_max: usize,
    served: Arc<Semaphore>,
    waiting: Semaphore,
    lanes: Mutex<HashMap<Counted, Lane>>,
}

/// One caller's queue. It exists only while the caller has calls.
struct Lane {
    ahead: Arc<Semaphore>,
    calls: usize,
}

/// A call's concurrency permit, held until the call completes or is cancelled.
pub(super) struct Turn<'a> {
    line: &'a Line,
    caller: Option<Counted>,
    permits: [Option<OwnedSemaphorePermit>; 2],
}

impl Line {
    /// Creates a queue that runs at most `calls_max` calls at once.
    pub fn new(calls_max: usize) -> Self {
        let calls_max = calls_max.min(Semaphore::MAX_PERMITS / LANES_MIN);
        Self {
            calls_max,
            served: Arc::new(Semaphore::new(calls_max)),
            waiting: Semaphore::new(calls_max * LANES_MIN),
            lanes: Mutex::default(),
        }
    }

    /// Waits until a call may run. Callers without a distinct identity skip the per-caller queue.
    pub async fn turn(
        &self,
        caller: Option<Counted>,
        patience: Duration,
    ) -> Result<Turn<'_>, Complaint> {
        let until = Instant::now() + patience;
        let lane = caller.map(|caller| self.enter(caller)).transpose()?;
        let mut turn = Turn { line: self, caller, permits: [None, None] };
        if let Some(lane) = lane {
            turn.permits[0] = Some(self.wait(&lane, until).await?);
        }
        turn.permits[1] = Some(self.wait(&self.served, until).await?);
        Ok(turn)
    }

    fn enter(&self, caller: Counted) -> Result<Arc<Semaphore>, Complaint> {
        let width = match caller {
            Counted::Caller(Author { role: Role::Citizen, .. }) => CITIZEN_CALLS_MAX,
            _ => self.calls_max.div_ceil(LANES_MIN),
        };
        let mut lanes = self.lanes();
        let empty = || Lane { ahead: Arc::new(Semaphore::new(width)), calls: 0 };
        let lane = lanes.entry(caller).or_insert_with(empty);
        if lane.calls >= LANE_CALLS_MIN.max(width * LANES_MIN) {
            return Err(ErrorReason::RateLimited.into());
        }
        lane.calls += 1;
        Ok(Arc::clone(&lane.ahead))
    }

    /// Waits for a permit. Semaphores are FIFO, so no call overtakes another.
    async fn wait(
        &self,
        room: &Arc<Semaphore>,
        until: Instant,
    ) -> Result<OwnedSemaphorePermit, ErrorReason> {
        if let Ok(permit) = Arc::clone(room).try_acquire_owned() {
            return Ok(permit);
        }
        let _waiting = self.waiting.try_acquire().map_err(|_| ErrorReason::Overloaded)?;
        let given = timeout_at(until, Arc::clone(room).acquire_owned()).await;
        given.ok().and_then(Result::ok).ok_or(ErrorReason::Overloaded)
    }

    fn lanes(&self) -> MutexGuard<'_, HashMap<Counted, Lane>> {
        self.lanes.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Drop for Turn<'_> {
    fn drop(&mut self) {
        let Some(caller) = self.caller else { return };
        let mut lanes = self.line.lanes();
        match lanes.get_mut(&caller) {
            Some(lane) if lane.calls > 1 => lane.calls -= 1,
            _ => drop(lanes.remove(&caller)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use tokio::time::sleep;

    const SERVICE: Duration = Duration::from_secs(10);

    /// Simulates citizens' calls that all arrive before the first completes. Returns each call's
    /// start time in units of the service time, or its error.
    async fn rush(room: usize, callers: &[u64], patience: u32) -> Vec<Result<u64, ErrorReason>> {
        let (line, began) = (Arc::new(Line::new(room)), Instant::now());
        let mut calls = Vec::new();
        for &principal in callers {
            let line = Arc::clone(&line);
            calls.push(tokio::spawn(async move {
                let caller = Counted::Caller(Author { principal, role: Role::Citizen });
                let turn = line.turn(Some(caller), SERVICE * patience + SERVICE / 2).await;
                let _turn = turn.map_err(|refused| refused.reason())?;
                let round = began.elapsed().as_secs() / SERVICE.as_secs();
                sleep(SERVICE).await;
                Ok(round)
            }));
            sleep(Duration::from_millis(1)).await;
        }
        let served = futures::future::try_join_all(calls).await.expect("no task panics");
        assert!(line.lanes().is_empty(), "finished callers leave no state behind");
        served
    }

    #[tokio::test(start_paused = true)]
    async fn burst_from_one_app_does_not_delay_later_callers() {
        let callers: Vec<u64> = [0; 100].into_iter().chain(1..=1_000).collect();
        let served = rush(250, &callers, 100).await;
        let (app, people) = served.split_at(100);
        let rounds: Vec<u64> =
            people.iter().map(|one| one.expect("every citizen is served")).collect();
        assert!(rounds.is_sorted());
        let before_the_last = app.iter().flatten().filter(|round| **round < rounds[999]);
        assert_eq!(before_the_last.count(), CITIZEN_CALLS_MAX);
        assert!(app[..LANE_CALLS_MIN].iter().all(Result::is_ok));
        assert!(app[LANE_CALLS_MIN..].iter().all(|one| *one == Err(ErrorReason::RateLimited)));
    }

    #[tokio::test(start_paused = true)]
    async fn queue_is_bounded_in_length_and_wait_time() {
        let shed = Err(ErrorReason::Overloaded);
        let long = rush(1, &[1, 2, 3, 4, 5, 6], 100).await;
        assert_eq!(long, [Ok(0), Ok(1), Ok(2), Ok(3), Ok(4), shed]);
        assert_eq!(rush(1, &[1, 2, 3], 1).await, [Ok(0), Ok(1), shed]);
    }
}
