//! The only module that names the async runtime: tokio, and the task groups in which a simulator
//! runs its nodes.
//!
//! A task group holds all tasks of one simulated node. They share a seeded RNG and are aborted
//! together. The production binary does not need one.

pub(crate) mod background;
pub(crate) mod clock;
pub(crate) mod dependencies;
pub(crate) mod fatal;
mod watch;

use openraft::AsyncRuntime;
use openraft_rt_tokio::{TokioInstant, TokioMpsc, TokioMutex, TokioOneshot, TokioRuntime};
use rand::rngs::{StdRng, ThreadRng};
use rand::{Rng, SeedableRng, TryRng};
use std::convert::Infallible;
use std::fmt;
use std::future::Future;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::task::{AbortHandle, JoinError, JoinHandle};
use tokio::time::error::Elapsed;
use tokio::time::{Sleep, Timeout};

/// A point on the runtime's monotonic clock, used for deadlines. A `std::time::Instant` converts
/// into it.
pub type Instant = tokio::time::Instant;

/// Runs a task without supervision. Tasks of a replica start through its `Supervisor` instead.
pub(crate) fn spawn(task: impl Future<Output = ()> + Send + 'static) {
    drop(Runtime::spawn(task));
}

tokio::task_local! {
    static TASK_GROUP: TaskGroup;
}

/// The tasks of one simulated node. Clones share the same group.
#[derive(Clone)]
pub struct TaskGroup(Arc<Mutex<TaskGroupState>>);

struct TaskGroupState {
    tasks: Vec<AbortHandle>,
    rng: StdRng,
    /// When the task list grows to this length, finished tasks are removed from it.
    sweep_threshold: usize,
}

/// The minimum length that the task list must reach before finished tasks are removed from it.
const SWEEP_THRESHOLD_MIN: usize = 256;

impl TaskGroup {
    /// Creates an empty group whose RNG is seeded with `seed`.
    #[must_use]
    pub fn new(seed: u64) -> Self {
        let rng = StdRng::seed_from_u64(seed);
        Self(Arc::new(Mutex::new(TaskGroupState {
            tasks: Vec::new(),
            rng,
            sweep_threshold: SWEEP_THRESHOLD_MIN,
        })))
    }

    /// Spawns a task in this group. The tasks that it spawns belong to the group too.
    pub fn spawn<T: Send + 'static>(
        &self,
        task: impl Future<Output = T> + Send + 'static,
    ) -> JoinHandle<T> {
        let handle = tokio::spawn(TASK_GROUP.scope(self.clone(), task));
        let mut state = self.state();
        if state.tasks.len() >= state.sweep_threshold {
            state.tasks.retain(|task| !task.is_finished());
            state.sweep_threshold = SWEEP_THRESHOLD_MIN.max(2 * state.tasks.len());
        }
        state.tasks.push(handle.abort_handle());
        handle
    }

    /// Aborts every task of the group immediately, as a power cut would.
    pub fn abort_all(&self) {
        for task in std::mem::take(&mut self.state().tasks) {
            task.abort();
        }
    }

    fn state(&self) -> MutexGuard<'_, TaskGroupState> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl fmt::Debug for TaskGroup {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "a group of {} tasks", self.state().tasks.len())
    }
}

/// The runtime for openraft: tokio, spawning into the current task group if there is one.
#[derive(Debug)]
pub(crate) struct Runtime(TokioRuntime);

/// The RNG of the current task group, or else of the thread.
pub(crate) enum RuntimeRng {
    TaskGroup(TaskGroup),
    Thread(ThreadRng),
}

impl AsyncRuntime for Runtime {
    type JoinError = JoinError;
    type JoinHandle<T: Send + 'static> = JoinHandle<T>;
    type Sleep = Sleep;
    type Instant = TokioInstant;
    type TimeoutError = Elapsed;
    type Timeout<R, T: Future<Output = R> + Send> = Timeout<T>;
    type ThreadLocalRng = RuntimeRng;
    type Mpsc = TokioMpsc;
    type Watch = watch::Watch;
    type Oneshot = TokioOneshot;
    type Mutex<T: Send + 'static> = TokioMutex<T>;

    fn new(threads: usize) -> Self {
        Self(TokioRuntime::new(threads))
    }

    fn block_on<F: Future<Output = T>, T>(&mut self, future: F) -> T {
        self.0.block_on(future)
    }

    fn spawn<T>(future: T) -> JoinHandle<T::Output>
    where
        T: Future + Send + 'static,
        T::Output: Send + 'static,
    {
        match TASK_GROUP.try_with(TaskGroup::clone) {
            Ok(group) => group.spawn(future),
            Err(_) => tokio::spawn(future),
        }
    }

    fn sleep(duration: Duration) -> Sleep {
        tokio::time::sleep(duration)
    }

    fn sleep_until(deadline: TokioInstant) -> Sleep {
        TokioRuntime::sleep_until(deadline)
    }

    fn timeout<R, F: Future<Output = R> + Send>(duration: Duration, future: F) -> Timeout<F> {
        tokio::time::timeout(duration, future)
    }

    fn timeout_at<R, F: Future<Output = R> + Send>(
        deadline: TokioInstant,
        future: F,
    ) -> Timeout<F> {
        TokioRuntime::timeout_at(deadline, future)
    }

    fn is_panic(join_error: &JoinError) -> bool {
        join_error.is_panic()
    }

    fn thread_rng() -> RuntimeRng {
        match TASK_GROUP.try_with(TaskGroup::clone) {
            Ok(group) => RuntimeRng::TaskGroup(group),
            Err(_) => RuntimeRng::Thread(rand::rng()),
        }
    }
}

impl RuntimeRng {
    fn generate<T>(&mut self, generate: impl FnOnce(&mut dyn Rng) -> T) -> T {
        match self {
            Self::TaskGroup(group) => generate(&mut group.state().rng),
            Self::Thread(thread) => generate(thread),
        }
    }
}

impl TryRng for RuntimeRng {
    type Error = Infallible;

    fn try_next_u32(&mut self) -> Result<u32, Infallible> {
        Ok(self.generate(|rng| rng.next_u32()))
    }

    fn try_next_u64(&mut self) -> Result<u64, Infallible> {
        Ok(self.generate(|rng| rng.next_u64()))
    }

    fn try_fill_bytes(&mut self, bytes: &mut [u8]) -> Result<(), Infallible> {
        self.generate(|rng| rng.try_fill_bytes(bytes))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::atomic::{AtomicU64, Ordering};

    #[tokio::test(start_paused = true)]
    async fn aborting_a_task_group_aborts_nested_tasks() {
        let group = TaskGroup::new(1);
        let steps = Arc::new(AtomicU64::new(0));
        let counted = steps.clone();
        group.spawn(async move {
            spawn(async move {
                loop {
                    counted.fetch_add(1, Ordering::Relaxed);
                    tokio::time::sleep(Duration::from_millis(1)).await;
                }
            });
        });
        tokio::time::sleep(Duration::from_millis(10)).await;
        let before = steps.load(Ordering::Relaxed);
        assert!(before >= 5);
        group.abort_all();
        tokio::time::sleep(Duration::from_millis(10)).await;
        assert_eq!(steps.load(Ordering::Relaxed), before);
    }

    #[tokio::test]
    async fn same_seed_gives_the_same_random_numbers() {
        let generate = |seed| async move {
            let task = TaskGroup::new(seed).spawn(async { Runtime::thread_rng().next_u64() });
            task.await.unwrap_or_default()
        };
        assert_eq!(generate(7).await, generate(7).await);
        assert_ne!(generate(7).await, generate(8).await);
    }
}
