//! Watches the tasks that serve callers and peers. A node cannot work without either.

use replica::Fatal;
use std::fmt::Display;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;

/// A task that serves a listener until it is cancelled.
pub(crate) struct Server {
    name: &'static str,
    /// The server's task; `None` once the task's result has been taken.
    task: Option<JoinHandle<Result<(), String>>>,
    cancel: CancellationToken,
}

impl Server {
    /// Spawns `serve`, which must return when `cancel` is cancelled.
    pub fn spawn<E: Display>(
        name: &'static str,
        serve: impl Future<Output = Result<(), E>> + Send + 'static,
        cancel: CancellationToken,
    ) -> Self {
        let task = tokio::spawn(async { serve.await.map_err(|error| error.to_string()) });
        Self { name, task: Some(task), cancel }
    }

    /// Waits until the server ends without having been asked to stop, and returns the fatal error.
    /// Cancel safe.
    pub async fn wait_for_failure(&mut self) -> Fatal {
        let reason = String::from("it ended unexpectedly");
        self.join().await.err().unwrap_or(Fatal::TaskFailed { task: self.name, reason })
    }

    /// Stops the server and waits for it. A failure is logged, and the shutdown continues.
    pub async fn stop(mut self) {
        self.cancel.cancel();
        if let Err(error) = self.join().await {
            tracing::error!(%error, "server failed during shutdown");
        }
    }

    async fn join(&mut self) -> Result<(), Fatal> {
        let Some(task) = &mut self.task else { return Ok(()) };
        let result = task.await;
        self.task = None;
        let result = result.map_err(|_| Fatal::panic_in(self.name))?;
        result.map_err(|reason| Fatal::TaskFailed { task: self.name, reason })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use futures::FutureExt;

    async fn failure_message(
        serve: impl Future<Output = Result<(), &'static str>> + Send + 'static,
    ) -> String {
        Server::spawn("gateway", serve, CancellationToken::new())
            .wait_for_failure()
            .await
            .to_string()
    }

    #[tokio::test]
    async fn error_panic_and_early_return_are_fatal() {
        let failed = |reason: &str| format!("background task gateway failed: {reason}");
        assert_eq!(failure_message(async { Err("no TLS") }).await, failed("no TLS"));
        assert_eq!(failure_message(async { Ok(()) }).await, failed("it ended unexpectedly"));
        let panicked = failure_message(async { panic!("injected") }).await;
        assert!(panicked.starts_with(&failed("it panicked")), "{panicked}");
    }

    #[tokio::test]
    async fn running_server_has_no_failure_and_stops_on_request() {
        let cancel = CancellationToken::new();
        let serve = cancel.clone().cancelled_owned().map(Ok::<(), String>);
        let mut server = Server::spawn("gateway", serve, cancel.clone());
        tokio::task::yield_now().await;
        assert_eq!(server.wait_for_failure().now_or_never(), None);
        server.stop().await;
        assert!(cancel.is_cancelled());
    }
}
