//! Counts panics on this thread. Nothing in a run may panic, but the runtime silently ends a task
//! that does.

use std::cell::Cell;
use std::panic;
use std::sync::Once;

thread_local! {
    static PANIC_COUNT: Cell<u64> = const { Cell::new(0) };
}

static INSTALL_HOOK: Once = Once::new();

/// Installs the panic hook and resets the count.
pub fn start_counting() {
    INSTALL_HOOK.call_once(|| {
        let former = panic::take_hook();
        panic::set_hook(Box::new(move |panic| {
            PANIC_COUNT.set(PANIC_COUNT.get() + 1);
            former(panic);
        }));
    });
    PANIC_COUNT.set(0);
}

/// Returns the number of panics since the last reset.
pub fn count() -> u64 {
    PANIC_COUNT.get()
}
