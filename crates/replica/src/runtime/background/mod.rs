//! Blocking work that runs outside the async tasks: a request queue, and one worker that processes
//! all queued requests as a batch.
//!
//! In production, each worker has its own thread. A simulator runs it as a task, and delays its
//! completion callbacks by the simulated disk time.

pub(crate) mod failures;
pub(crate) mod supervisor;

pub use failures::{TaskFailure, TaskFailures};

use futures::future::BoxFuture;
use std::thread;
use std::time::Duration;
use tokio::sync::mpsc;

/// An executor for background jobs.
pub trait BackgroundExecutor: Send + Sync {
    /// Runs `job` until its request queue is closed.
    fn start(&self, name: &'static str, job: Box<dyn Job>);
}

/// A worker and its queue.
pub trait Job: Send {
    /// Blocks until there are requests. Returns false once the queue is closed and empty.
    fn wait(&mut self) -> bool;

    /// The async version of `wait`.
    fn ready(&mut self) -> BoxFuture<'_, bool>;

    /// Processes all queued requests, and returns the callbacks to run afterwards.
    fn work(&mut self) -> Completions;

    /// Returns whether the job should run at low CPU priority, because no caller waits for it.
    fn is_low_priority(&self) -> bool;

    /// Returns how long the job's thread sleeps after each batch, so that requests accumulate.
    fn batch_interval(&self) -> Duration;
}

/// Callbacks that notify waiting callers, run in order once the work is complete.
#[derive(Default)]
pub struct Completions(Vec<Box<dyn FnOnce() + Send>>);

impl Completions {
    /// Appends a callback.
    pub fn push(&mut self, callback: impl FnOnce() + Send + 'static) {
        self.0.push(Box::new(callback));
    }

    /// Runs all callbacks.
    pub fn run(self) {
        for callback in self.0 {
            callback();
        }
    }
}

/// Lowers the current thread's scheduling priority, if the OS allows it.
fn lower_priority() {
    // On other systems, `nice` would affect the whole process.
    #[cfg(target_os = "linux")]
    if let Err(error) = rustix::process::nice(10) {
        tracing::debug!(%error, "failed to lower the priority of a background thread");
    }
}

/// Runs each job on its own thread.
#[derive(Clone, Copy, Debug, Default)]
pub struct ThreadExecutor;

impl BackgroundExecutor for ThreadExecutor {
    fn start(&self, name: &'static str, mut job: Box<dyn Job>) {
        let run = move || {
            if job.is_low_priority() {
                lower_priority();
            }
            while job.wait() {
                job.work().run();
                thread::sleep(job.batch_interval());
            }
        };
        let started = thread::Builder::new().name(name.to_owned()).spawn(run);
        started.expect("failed to spawn a background thread");
    }
}

/// Runs each job as an async task, for a single-threaded runtime.
#[derive(Clone, Copy, Debug, Default)]
pub struct TaskExecutor;

impl BackgroundExecutor for TaskExecutor {
    fn start(&self, _name: &'static str, mut job: Box<dyn Job>) {
        crate::runtime::spawn(async move {
            while job.ready().await {
                job.work().run();
            }
        });
    }
}

/// A worker that processes requests of one type.
pub(crate) trait Worker: Send + 'static {
    /// The request type.
    type Request: Send + 'static;

    /// Whether the worker runs at low priority, because no caller waits for it.
    const LOW_PRIORITY: bool = false;

    /// How long the worker's thread sleeps after each batch. Requests that arrive meanwhile do not
    /// have to wake it.
    const BATCH_INTERVAL: Duration = Duration::ZERO;

    /// Processes a batch of requests in order.
    fn work(&mut self, requests: Vec<Self::Request>, completions: &mut Completions);
}

/// Creates a job for `worker`, and the sender for its queue of up to `capacity` requests.
pub(crate) fn worker_job<W: Worker>(
    worker: W,
    capacity: usize,
) -> (mpsc::Sender<W::Request>, Box<WorkerJob<W>>) {
    let (sender, receiver) = mpsc::channel(capacity);
    (sender, Box::new(WorkerJob { worker, receiver, pending: Vec::new() }))
}

pub(crate) struct WorkerJob<W: Worker> {
    worker: W,
    receiver: mpsc::Receiver<W::Request>,
    pending: Vec<W::Request>,
}

impl<W: Worker> Job for WorkerJob<W> {
    fn wait(&mut self) -> bool {
        self.pending.extend(self.receiver.blocking_recv());
        !self.pending.is_empty()
    }

    fn ready(&mut self) -> BoxFuture<'_, bool> {
        Box::pin(async {
            self.pending.extend(self.receiver.recv().await);
            !self.pending.is_empty()
        })
    }

    fn work(&mut self) -> Completions {
        while let Ok(request) = self.receiver.try_recv() {
            self.pending.push(request);
        }
        let mut completions = Completions::default();
        self.worker.work(std::mem::take(&mut self.pending), &mut completions);
        completions
    }

    fn is_low_priority(&self) -> bool {
        W::LOW_PRIORITY
    }

    fn batch_interval(&self) -> Duration {
        W::BATCH_INTERVAL
    }
}
