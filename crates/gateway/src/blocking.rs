//! Blocking work of async tasks.

use std::any::Any;
use tokio::task::{JoinError, JoinHandle};

type Output = Box<dyn Any + Send>;

/// Starts `work` on the blocking thread pool. Tokio's own function would compile a task of its own
/// for each closure.
pub(crate) fn spawn_blocking<T: Send + 'static, F: FnOnce() -> T + Send + 'static>(
    work: F,
) -> impl Future<Output = Result<T, JoinError>> + use<T, F> {
    let task = spawn_boxed(Box::new(|| Box::new(work())));
    async { Ok(*task.await?.downcast().expect("the task returns the work's output")) }
}

fn spawn_boxed(work: Box<dyn FnOnce() -> Output + Send>) -> JoinHandle<Output> {
    tokio::task::spawn_blocking(work)
}

/// Runs `work` on the blocking thread pool. A panic is resumed in the calling task, so that the
/// task's supervisor reports it.
pub(crate) async fn run_blocking<T: Send + 'static>(
    work: impl FnOnce() -> T + Send + 'static,
) -> T {
    match spawn_blocking(work).await.map_err(JoinError::try_into_panic) {
        Ok(result) => result,
        Err(Ok(panic)) => std::panic::resume_unwind(panic),
        // The work was cancelled because the runtime is shutting down, so never return.
        Err(Err(_)) => std::future::pending().await,
    }
}
