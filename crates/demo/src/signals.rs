//! The signals that stop a demo or a benchmark.

use futures::future::select_all;
use std::io;
use tokio::signal::unix::{Signal, SignalKind, signal};

/// Listens for Ctrl-C, SIGTERM and SIGHUP. SIGHUP arrives when the terminal is closed.
#[derive(Debug)]
pub struct StopSignals(Vec<Signal>);

impl StopSignals {
    /// Installs the handlers. Call it before creating anything that needs cleaning up.
    ///
    /// # Errors
    /// Fails if a handler cannot be installed.
    pub fn install() -> io::Result<Self> {
        let hang_up = (!is_hang_up_ignored()).then(SignalKind::hangup);
        let kinds = [SignalKind::interrupt(), SignalKind::terminate()].into_iter().chain(hang_up);
        kinds.map(signal).collect::<io::Result<_>>().map(Self)
    }

    /// Waits for a stop signal. Returns at once if one has arrived since the handlers were
    /// installed.
    pub async fn wait(&mut self) {
        select_all(self.0.iter_mut().map(|signal| Box::pin(signal.recv()))).await;
    }
}

/// Returns whether the process was started with `nohup`. Only Linux reports this.
fn is_hang_up_ignored() -> bool {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let ignored = status.lines().find_map(|line| line.strip_prefix("SigIgn:"));
    // The lowest bit of the mask stands for signal 1, SIGHUP.
    ignored.and_then(|mask| u64::from_str_radix(mask.trim(), 16).ok()).unwrap_or(0) & 1 == 1
}
