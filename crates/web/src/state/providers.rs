//! The identity providers whose metadata has been fetched.

use crate::limits::PROVIDER_CALLS_MAX;
use auth::Provider;
use std::sync::{Arc, OnceLock};
use tokio::sync::Semaphore;

/// A cache of discovered providers, with a limit on concurrent calls.
pub struct ProviderCache {
    pub(crate) discovered: Arc<[OnceLock<Provider>]>,
    pub(crate) threads: Arc<Semaphore>,
}

impl ProviderCache {
    /// Creates an empty cache for this many providers.
    pub fn new(count: usize) -> Self {
        let threads = Arc::new(Semaphore::new(PROVIDER_CALLS_MAX));
        Self { discovered: (0..count).map(|_| OnceLock::new()).collect(), threads }
    }
}
