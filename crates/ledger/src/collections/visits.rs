//! Counts the records that a thread reads, so that a test can check how work grows without
//! measuring time. Only builds with debug assertions count, and nothing here reaches the state.

extern crate std;

use alloc::sync::Arc;
use core::cell::OnceCell;
use core::sync::atomic::{AtomicU64, Ordering};

std::thread_local! {
    static COUNTER: OnceCell<Arc<AtomicU64>> = const { OnceCell::new() };
}

/// Adds every record that this thread reads from now on to `counter`.
///
/// # Panics
/// If the thread already has a counter.
pub fn count_visits(counter: Arc<AtomicU64>) {
    COUNTER.with(|own| own.set(counter)).expect("a thread has one counter");
}

/// Counts the read of one record.
#[inline]
pub(super) fn record() {
    if cfg!(debug_assertions) {
        COUNTER.with(|own| own.get().map(|counter| counter.fetch_add(1, Ordering::Relaxed)));
    }
}
