//! Runs the CPU-bound part of a worker.

/// Where a worker scans and plans.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Executor {
    /// On tokio's blocking pool, so that requests are not delayed.
    BlockingPool,
    /// In the calling task, which keeps a simulation deterministic.
    Inline,
}

impl Executor {
    /// Runs `work`. A panic in it continues in the calling task.
    pub(crate) async fn run<T: Send + 'static>(
        self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> T {
        if self == Self::Inline {
            return work();
        }
        match tokio::task::spawn_blocking(work).await.map_err(|error| error.try_into_panic()) {
            Ok(result) => result,
            Err(Ok(panic)) => std::panic::resume_unwind(panic),
            // The runtime is shutting down, and drops the calling task too.
            Err(Err(_)) => std::future::pending().await,
        }
    }
}
