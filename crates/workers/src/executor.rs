//! Runs the CPU-bound part of a worker.

/// Selects where a worker runs its CPU-bound scanning and planning.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Executor {
    /// On tokio's blocking pool, so that requests are not delayed.
    BlockingPool,
    /// In the calling task, which keeps a simulation deterministic.
    Inline,
}

impl Executor {
    /// Runs `work`. A panic in it continues in the calling task.
    pub async fn run<T: Send + 'static>(self, work: impl FnOnce() -> T + Send + 'static) -> T {
        if self == Self::Inline {
            return work();
        }
        match tokio::task::spawn_blocking(work).await.map_err(|error| error.try_into_panic()) {
            Ok(result) => result,
            Err(Ok(panic)) => std::panic::resume_unwind(panic),
            // The blocking task was cancelled because the runtime is shutting down. The runtime
            // will drop the calling task too, so just wait.
            Err(Err(_)) => std::future::pending().await,
        }
    }
}
