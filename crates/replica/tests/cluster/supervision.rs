//! Panics injected into a running replica's own tasks.

use crate::world::{World, pause};
use replica::history::{IndexStorage, MemoryStorage};
use replica::{
    Dependencies, Fatal, Instant, Member, Network, PeerCall, Replica, SystemClock, TaskExecutor,
    Unreachable,
};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use store::disk::MemoryDisk;
use store::index::{Index, IndexError};

/// A network that panics on every call.
struct FaultyNetwork;

#[async_trait::async_trait]
impl Network for FaultyNetwork {
    async fn call(
        &self,
        _: &Member,
        _: PeerCall,
        _: bytes::Bytes,
        _: Instant,
    ) -> Result<bytes::Bytes, Unreachable> {
        panic!("injected")
    }
}

/// An index that panics the first time it is opened.
#[derive(Default)]
struct FaultyIndex(AtomicBool);

impl IndexStorage for FaultyIndex {
    fn open(&self) -> Result<Box<dyn Index>, IndexError> {
        assert!(self.0.swap(true, Ordering::Relaxed), "injected");
        MemoryStorage.open()
    }

    fn recreate(&self) -> Result<Box<dyn Index>, IndexError> {
        MemoryStorage.recreate()
    }
}

/// Starts node 1 from `disk`, using `FaultyNetwork`. Returns the replica and the list that collects
/// its fatal errors.
async fn start(
    world: &World,
    disk: MemoryDisk,
    index: Box<dyn IndexStorage>,
) -> (Replica, Arc<Mutex<Vec<Fatal>>>) {
    let fatal = Arc::new(Mutex::new(Vec::new()));
    let errors = fatal.clone();
    let parts = Dependencies {
        disk: Arc::new(disk),
        index,
        network: Arc::new(FaultyNetwork),
        clock: Arc::new(SystemClock::default()),
        background: Arc::new(TaskExecutor),
        on_fatal: Arc::new(move |error| errors.lock().unwrap().push(error)),
    };
    (Replica::start(world.settings(1), parts).await.unwrap(), fatal)
}

#[tokio::test(start_paused = true)]
async fn panic_in_the_gossip_task_stops_the_node() {
    let mut world = World::new(3).await;
    world.put(1).await;
    world.stop(1).await;
    let (_replica, fatal) = start(&world, world.disks[&1].fork(1), Box::new(MemoryStorage)).await;
    pause(1_000).await;
    let fatal = fatal.lock().unwrap();
    assert!(fatal.contains(&Fatal::panic_in("pulse")), "{fatal:?}");
}

#[tokio::test(start_paused = true)]
async fn panic_in_the_history_job_is_listed_and_retried() {
    let world = World::new(1).await;
    let (replica, fatal) = start(&world, MemoryDisk::new(9), Box::<FaultyIndex>::default()).await;
    pause(1_000).await;
    let failures = replica.failures().recent();
    let listed: Vec<_> =
        failures.iter().map(|failure| (failure.task.as_str(), failure.count)).collect();
    assert_eq!(listed, [("history", 1)]);
    assert_eq!(replica.history_revision(), None);
    pause(10_000).await;
    assert!(replica.history_revision().is_some());
    assert_eq!(*fatal.lock().unwrap(), []);
}
