//! Shares this machine's cores and ports among the tests that run servers.

use std::net::{Ipv4Addr, TcpListener};
use std::num::NonZero;
use std::ops::Range;
use std::sync::LazyLock;
use std::sync::atomic::{AtomicU32, Ordering};
use tokio::sync::{Semaphore, SemaphorePermit};

/// Offset from a node's client port to its peer port, as in `cluster/three`.
pub const PEER_PORT_OFFSET: u16 = 100;

/// The number of client ports that one test gets.
pub const PORTS_PER_TEST: u16 = 10;

/// The ports of test servers: above those of demos, and below the ephemeral range.
const PORTS: Range<u16> = 20_000..31_000;

/// A cluster under light load waits for about half of the time.
const CLUSTERS_PER_CORE: usize = 2;

static CLUSTERS_MAX: LazyLock<usize> = LazyLock::new(|| {
    CLUSTERS_PER_CORE * std::thread::available_parallelism().map_or(1, NonZero::get)
});

static PERMITS: LazyLock<Semaphore> = LazyLock::new(|| Semaphore::new(*CLUSTERS_MAX));

/// A test's share of the cores. Dropping it lets other tests start.
pub type CorePermit = SemaphorePermit<'static>;

/// Waits for a share of a core, which is enough for a cluster under light load.
pub async fn reserve_core() -> CorePermit {
    PERMITS.acquire().await.expect("the semaphore is never closed")
}

/// Waits for all cores, for a test that saturates them or that asserts a latency.
pub async fn reserve_all_cores() -> CorePermit {
    PERMITS.acquire_many(*CLUSTERS_MAX as u32).await.expect("the semaphore is never closed")
}

/// Returns a new number on each call. The sequence starts at a value derived from the process ID,
/// so that concurrent test runs are unlikely to collide.
pub fn unique_number() -> u32 {
    static CALLS: AtomicU32 = AtomicU32::new(0);
    std::process::id() * 131 + CALLS.fetch_add(1, Ordering::Relaxed)
}

/// Returns the first of [`PORTS_PER_TEST`] consecutive free ports whose peer ports are free too.
/// Later calls return other ports, so a test keeps its own while its servers are down.
pub fn first_free_port() -> u16 {
    let is_free = |port: u16| TcpListener::bind((Ipv4Addr::LOCALHOST, port)).is_ok();
    let is_client_port = |port: &u16| (port / PEER_PORT_OFFSET).is_multiple_of(2);
    let blocks: Vec<u16> = PORTS.step_by(PORTS_PER_TEST.into()).filter(is_client_port).collect();
    for _ in &blocks {
        let first = blocks[unique_number() as usize % blocks.len()];
        let mut ports = first..first + PORTS_PER_TEST;
        if ports.all(|port| is_free(port) && is_free(port + PEER_PORT_OFFSET)) {
            return first;
        }
    }
    panic!("no ports are free in {PORTS:?}");
}
