//! The identity providers whose metadata has been fetched.

use crate::limits::PROVIDER_CALLS_MAX;
use auth::Provider;
use std::sync::{Arc, OnceLock};
use tokio::sync::Semaphore;

/// The providers that have answered once.
pub struct Known {
    pub(crate) found: Arc<[OnceLock<Provider>]>,
    pub(crate) threads: Arc<Semaphore>,
}

impl Known {
    /// None of so many.
    pub fn new(count: usize) -> Self {
        let threads = Arc::new(Semaphore::new(PROVIDER_CALLS_MAX));
        Self { found: (0..count).map(|_| OnceLock::new()).collect(), threads }
    }
}
