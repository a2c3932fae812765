//! Runs searches and pages only when the node has nothing more important to do.
//!
//! tokio has no task priorities, but a task that yields resumes only after the ready tasks have run
//! and the sockets have been polled. So each search yields before it starts, and only a few may
//! yield at a time. Raft and the bookings then wait for those few searches, not for all of them.

use crate::errors::ApiError;
use crate::limits::{LOW_PRIORITY_BATCH, OVERLOADED_BATCH, SEARCHES_WAITING_MAX};
use api::v1::ErrorReason;
use tokio::runtime::Handle;
use tokio::sync::Semaphore;

/// What a search looks for. Each kind has its own queue limit, so that the morning's searches for
/// appointments cannot get a search for a bed rejected.
#[derive(Clone, Copy, Debug)]
pub(crate) enum SearchKind {
    Bed,
    Appointment,
}

/// The queue of searches and pages that wait for the CPU.
pub(crate) struct LowPriorityQueue {
    /// One permit for each call that may start before the sockets are polled again.
    batch: Semaphore,
    /// For each [`SearchKind`], one permit for each search that may wait.
    waiting: [Semaphore; 2],
}

impl LowPriorityQueue {
    /// Creates a queue that is sized for the worker threads of the current runtime.
    pub fn new() -> Self {
        let threads = Handle::try_current().map_or(1, |runtime| runtime.metrics().num_workers());
        Self {
            batch: Semaphore::new(LOW_PRIORITY_BATCH * threads),
            waiting: std::array::from_fn(|_| Semaphore::new(SEARCHES_WAITING_MAX * threads)),
        }
    }

    /// Waits until the caller may use the CPU. It holds nothing afterwards, so a call that then
    /// waits for the network does not delay the others.
    pub async fn wait(&self) {
        let is_nearly_full =
            |queue: &Semaphore| queue.available_permits() < SEARCHES_WAITING_MAX / 4;
        let is_overloaded = self.waiting.iter().any(is_nearly_full);
        // Each call takes more permits under overload, so that fewer calls fit in a batch.
        let permits = if is_overloaded { LOW_PRIORITY_BATCH / OVERLOADED_BATCH } else { 1 };
        let _permit = self.batch.acquire_many(permits as u32).await;
        tokio::task::yield_now().await;
    }

    /// Like [`Self::wait`], but fails at once if too many searches of this kind are waiting.
    pub async fn admit_search(&self, kind: SearchKind) -> Result<(), ApiError> {
        let permit = self.waiting[kind as usize].try_acquire();
        let _permit = permit.map_err(|_| ErrorReason::Overloaded)?;
        self.wait().await;
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::Arc;
    use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};
    use tokio::task::JoinSet;

    /// Starts a burst of searches that each count themselves in `finished`.
    fn spawn_searches(
        queue: &Arc<LowPriorityQueue>,
        count: usize,
        finished: &Arc<AtomicUsize>,
    ) -> JoinSet<Result<(), ApiError>> {
        let search = |_| {
            let queue = Arc::clone(queue);
            let finished = Arc::clone(finished);
            async move {
                queue.admit_search(SearchKind::Appointment).await?;
                finished.fetch_add(1, Relaxed);
                Ok(())
            }
        };
        (0..count).map(search).collect()
    }

    #[tokio::test]
    async fn other_work_overtakes_a_burst_of_searches() {
        let queue = Arc::new(LowPriorityQueue::new());
        let finished = Arc::default();
        let searches = spawn_searches(&queue, 3 * LOW_PRIORITY_BATCH, &finished);
        let finished_first = tokio::spawn(async move { finished.load(Relaxed) }).await.unwrap();
        assert_eq!(finished_first, 0);
        assert!(searches.join_all().await.iter().all(Result::is_ok));
    }

    #[tokio::test]
    async fn batches_are_smaller_while_the_queue_is_nearly_full() {
        for (waiting, batch) in [(0, LOW_PRIORITY_BATCH), (SEARCHES_WAITING_MAX, OVERLOADED_BATCH)]
        {
            let queue = LowPriorityQueue::new();
            let _waiting = queue.waiting[0].acquire_many(waiting as u32).await.unwrap();
            let mut calls: Vec<_> = (0..batch).map(|_| Box::pin(queue.wait())).collect();
            for call in &mut calls {
                assert!(queue.batch.available_permits() > 0);
                assert!(futures::FutureExt::now_or_never(call).is_none());
            }
            assert_eq!(queue.batch.available_permits(), 0);
        }
    }

    #[tokio::test]
    async fn excess_searches_are_rejected_with_a_retry_delay_and_spare_the_other_kind() {
        let queue = Arc::new(LowPriorityQueue::new());
        let finished = Arc::default();
        // Stall the queue, as a saturated CPU would.
        let stall = queue.batch.acquire_many(LOW_PRIORITY_BATCH as u32).await.unwrap();
        let mut searches = spawn_searches(&queue, SEARCHES_WAITING_MAX + 1, &finished);
        let rejected = searches.join_next().await.unwrap().unwrap().unwrap_err();
        assert_eq!(rejected.reason(), ErrorReason::Overloaded);
        assert!(rejected.retry_after().is_some());
        assert_eq!(finished.load(Relaxed), 0);
        let (bed, ()) = tokio::join!(queue.admit_search(SearchKind::Bed), async { drop(stall) });
        assert!(bed.is_ok());
        assert!(searches.join_all().await.iter().all(Result::is_ok));
        assert_eq!(finished.load(Relaxed), SEARCHES_WAITING_MAX);
    }
}
