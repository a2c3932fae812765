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
use tokio::sync::mpsc;

/// An executor for background jobs.
pub trait Background: Send + Sync {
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
    fn work(&mut self) -> Announcements;

    /// Returns whether the job should run at low CPU priority, because no caller waits for it.
    fn is_patient(&self) -> bool;
}

/// Callbacks that notify waiting callers, run in order once the work is complete.
#[derive(Default)]
pub struct Announcements(Vec<Box<dyn FnOnce() + Send>>);

impl Announcements {
    /// Appends a callback.
    pub fn push(&mut self, announcement: impl FnOnce() + Send + 'static) {
        self.0.push(Box::new(announcement));
    }

    /// Runs all callbacks.
    pub fn announce(self) {
        for announcement in self.0 {
            announcement();
        }
    }
}

/// Lowers the current thread's scheduling priority, if the OS allows it.
fn give_way() {
    // On other systems, `nice` would affect the whole process.
    #[cfg(target_os = "linux")]
    if let Err(error) = rustix::process::nice(10) {
        tracing::debug!(%error, "failed to lower the priority of a background thread");
    }
}

/// Runs each job on its own thread.
#[derive(Clone, Copy, Debug, Default)]
pub struct Threads;

impl Background for Threads {
    fn start(&self, name: &'static str, mut job: Box<dyn Job>) {
        let run = move || {
            if job.is_patient() {
                give_way();
            }
            while job.wait() {
                job.work().announce();
            }
        };
        let started = thread::Builder::new().name(name.to_owned()).spawn(run);
        started.expect("failed to spawn a background thread");
    }
}

/// Runs each job as an async task, for a single-threaded runtime.
#[derive(Clone, Copy, Debug, Default)]
pub struct Tasks;

impl Background for Tasks {
    fn start(&self, _name: &'static str, mut job: Box<dyn Job>) {
        crate::runtime::spawn(async move {
            while job.ready().await {
                job.work().announce();
            }
        });
    }
}

/// A worker that processes requests of one type.
pub(crate) trait Worker: Send + 'static {
    /// The request type.
    type Order: Send + 'static;

    /// Whether the worker runs at low priority, because no caller waits for it.
    const PATIENT: bool = false;

    /// Processes a batch of requests in order.
    fn work(&mut self, orders: Vec<Self::Order>, announcements: &mut Announcements);
}

/// Creates a job for `worker`, and the sender for its queue of up to `capacity` requests.
pub(crate) fn desk<W: Worker>(
    worker: W,
    capacity: usize,
) -> (mpsc::Sender<W::Order>, Box<Desk<W>>) {
    let (sender, receiver) = mpsc::channel(capacity);
    (sender, Box::new(Desk { worker, receiver, waiting: Vec::new() }))
}

pub(crate) struct Desk<W: Worker> {
    worker: W,
    receiver: mpsc::Receiver<W::Order>,
    waiting: Vec<W::Order>,
}

impl<W: Worker> Job for Desk<W> {
    fn wait(&mut self) -> bool {
        self.waiting.extend(self.receiver.blocking_recv());
        !self.waiting.is_empty()
    }

    fn ready(&mut self) -> BoxFuture<'_, bool> {
        Box::pin(async {
            self.waiting.extend(self.receiver.recv().await);
            !self.waiting.is_empty()
        })
    }

    fn work(&mut self) -> Announcements {
        while let Ok(order) = self.receiver.try_recv() {
            self.waiting.push(order);
        }
        let mut announcements = Announcements::default();
        self.worker.work(std::mem::take(&mut self.waiting), &mut announcements);
        announcements
    }

    fn is_patient(&self) -> bool {
        W::PATIENT
    }
}
