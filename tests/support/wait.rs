//! Waits for a condition, long enough for a heavily loaded machine.

use std::time::{Duration, Instant};

/// How long to wait for a condition. The limit is generous because it only has to distinguish a
/// slow cluster from a stuck one.
pub const WAIT_TIMEOUT: Duration = Duration::from_secs(180);

/// Polls the condition until it holds. Panics with `expectation` after [`WAIT_TIMEOUT`].
pub async fn wait_until(expectation: &str, mut condition: impl AsyncFnMut() -> bool) {
    let started = Instant::now();
    while !condition().await {
        assert!(started.elapsed() < WAIT_TIMEOUT, "timed out waiting until {expectation}");
        // Poll less often as time passes, to leave the CPU to the servers.
        tokio::time::sleep(Duration::from_millis(50) + started.elapsed() / 10).await;
    }
}
