//! The trace of a run, as a hash and optionally as printed lines.

use replica::Instant;
use sha2::{Digest, Sha256};
use std::fmt;
use std::sync::{Arc, Mutex, PoisonError};

/// The trace of a run. Clones share it.
#[derive(Clone)]
pub struct Trace {
    start: Instant,
    show: bool,
    hash_state: Arc<Mutex<(Sha256, u64)>>,
}

impl Trace {
    /// Creates an empty trace that starts now. If `show` is set, lines are printed to stderr.
    pub fn new(show: bool) -> Self {
        Self { start: Instant::now(), show, hash_state: Arc::default() }
    }

    /// Adds a line.
    pub fn add_line(&self, text: fmt::Arguments<'_>) {
        let at = self.start.elapsed();
        let line = format!("{:>10.6} {text}\n", at.as_secs_f64());
        if self.show {
            eprint!("{line}");
        }
        let mut written = self.hash_state.lock().unwrap_or_else(PoisonError::into_inner);
        written.0.update(line.as_bytes());
        written.1 += 1;
    }

    /// Returns the microseconds since the start of the run.
    pub fn elapsed_micros(&self) -> u64 {
        u64::try_from(self.start.elapsed().as_micros()).unwrap_or(u64::MAX)
    }

    /// Returns the hash of all lines so far.
    pub fn hash(&self) -> String {
        let written = self.hash_state.lock().unwrap_or_else(PoisonError::into_inner);
        let hash = written.0.clone().finalize();
        hex::encode(&hash[..8])
    }
}
