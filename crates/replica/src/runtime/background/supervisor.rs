//! Starts the replica's tasks and jobs, and decides what happens when one panics.
//!
//! A panic in anything that consensus or durability depends on stops the node: its state can no
//! longer be trusted, and the other nodes take over. A job that only reads the journal continues
//! after a panic, because otherwise the entry that caused the panic would stop every node in turn.

use crate::runtime;
use crate::runtime::background::failures::TaskFailures;
use crate::runtime::background::{BackgroundExecutor, Completions, Job};
use crate::runtime::fatal::Fatal;
use futures::FutureExt;
use futures::future::BoxFuture;
use std::panic::AssertUnwindSafe;
use std::sync::Arc;
use std::time::Duration;

/// Runs the background work of one node.
#[derive(Clone)]
pub(crate) struct Supervisor(Arc<SupervisorInner>);

struct SupervisorInner {
    failures: TaskFailures,
    on_fatal: Arc<dyn Fn(Fatal) + Send + Sync>,
}

/// What happens when a job panics.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum OnPanic {
    /// The node stops.
    StopNode,
    /// The requests in progress get no response, and the job continues with the next batch.
    SkipBatch,
}

impl Supervisor {
    pub fn new(failures: TaskFailures, on_fatal: Arc<dyn Fn(Fatal) + Send + Sync>) -> Self {
        Self(Arc::new(SupervisorInner { failures, on_fatal }))
    }

    pub fn failures(&self) -> &TaskFailures {
        &self.0.failures
    }

    /// Spawns a task. A panic in it stops the node.
    pub fn spawn(&self, name: &'static str, task: impl Future<Output = ()> + Send + 'static) {
        let supervisor = self.clone();
        runtime::spawn(AssertUnwindSafe(task).catch_unwind().map(move |result| {
            if result.is_err() {
                supervisor.stop_node(name);
            }
        }));
    }

    /// Starts a job for blocking work.
    pub fn start(
        &self,
        background: &dyn BackgroundExecutor,
        name: &'static str,
        job: Box<dyn Job>,
        on_panic: OnPanic,
    ) {
        let guard = PanicGuard { supervisor: self.clone(), name, on_panic };
        background.start(name, Box::new(SupervisedJob { job, guard, stopped: false }));
    }

    fn stop_node(&self, task: &'static str) {
        tracing::error!(task, "essential task panicked; stopping the node");
        (self.0.on_fatal)(Fatal::panic_in(task));
    }
}

/// Wraps a job, catches its panics, and handles them as its [`OnPanic`] setting specifies.
#[derive(Clone)]
struct PanicGuard {
    supervisor: Supervisor,
    name: &'static str,
    on_panic: OnPanic,
}

impl PanicGuard {
    fn run<T>(&self, work: impl FnOnce() -> T) -> Option<T> {
        let result = self.supervisor.failures().catch_panic(self.name, String::new, work);
        if result.is_none() && self.on_panic == OnPanic::StopNode {
            self.supervisor.stop_node(self.name);
        }
        result
    }
}

struct SupervisedJob {
    job: Box<dyn Job>,
    guard: PanicGuard,
    /// Set after a fatal panic: the job must not touch the disk again.
    stopped: bool,
}

impl Job for SupervisedJob {
    fn wait(&mut self) -> bool {
        !self.stopped && self.job.wait()
    }

    fn ready(&mut self) -> BoxFuture<'_, bool> {
        if self.stopped { Box::pin(async { false }) } else { self.job.ready() }
    }

    fn work(&mut self) -> Completions {
        let mut guarded = Completions::default();
        match self.guard.run(|| self.job.work()) {
            Some(completions) => {
                let guard = self.guard.clone();
                guarded.push(move || guard.run(|| completions.run()).unwrap_or_default());
            }
            None => self.stopped = self.guard.on_panic == OnPanic::StopNode,
        }
        guarded
    }

    fn is_low_priority(&self) -> bool {
        self.job.is_low_priority()
    }

    fn batch_interval(&self) -> Duration {
        self.job.batch_interval()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::member::NodeId;
    use crate::runtime::background::{ThreadExecutor, Worker, worker_job};
    use crate::runtime::clock::SystemClock;
    use tokio::sync::{mpsc, oneshot};

    impl Supervisor {
        /// Creates a supervisor that sends fatal errors to a channel.
        pub fn fake() -> (Self, mpsc::UnboundedReceiver<Fatal>) {
            let (sender, receiver) = mpsc::unbounded_channel();
            let failures = TaskFailures::new(NodeId(1), Arc::new(SystemClock::default()));
            (Self::new(failures, Arc::new(move |fatal| drop(sender.send(fatal)))), receiver)
        }
    }

    /// Divides 12 by each requested number, so a request of 0 panics.
    struct Divider;

    type Division = (u32, oneshot::Sender<u32>);

    impl Worker for Divider {
        type Request = Division;

        fn work(&mut self, requests: Vec<Division>, completions: &mut Completions) {
            for (divisor, reply) in requests {
                let quotient = 12 / divisor;
                completions.push(move || reply.send(quotient).unwrap());
            }
        }
    }

    async fn divide(requests: &mpsc::Sender<Division>, divisor: u32) -> Option<u32> {
        let (reply, quotient) = oneshot::channel();
        requests.send((divisor, reply)).await.ok()?;
        quotient.await.ok()
    }

    #[tokio::test]
    async fn task_panic_stops_the_node() {
        let (supervisor, mut fatal) = Supervisor::fake();
        supervisor.spawn("finishes", async {});
        supervisor.spawn("proposer", async { panic!("injected") });
        assert_eq!(fatal.recv().await, Some(Fatal::panic_in("proposer")));
    }

    #[tokio::test]
    async fn essential_job_panic_stops_the_job_and_the_node() {
        let (supervisor, mut fatal) = Supervisor::fake();
        let (requests, job) = worker_job(Divider, 1);
        supervisor.start(&ThreadExecutor, "log", job, OnPanic::StopNode);
        assert_eq!(divide(&requests, 0).await, None);
        assert_eq!(fatal.recv().await, Some(Fatal::panic_in("log")));
        requests.closed().await;
    }

    #[tokio::test]
    async fn optional_job_panic_skips_only_its_batch() {
        let (supervisor, mut fatal) = Supervisor::fake();
        let (requests, job) = worker_job(Divider, 1);
        supervisor.start(&ThreadExecutor, "history", job, OnPanic::SkipBatch);
        assert_eq!(divide(&requests, 0).await, None);
        assert_eq!(divide(&requests, 4).await, Some(3));
        assert!(fatal.try_recv().is_err());
        let failures = supervisor.failures().recent();
        let listed: Vec<_> =
            failures.iter().map(|failure| (failure.task.as_str(), failure.count)).collect();
        assert_eq!(listed, [("history", 1)]);
    }
}
