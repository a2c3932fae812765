//! Rate limits that a reload can replace.

use super::rate_limiter::RateLimiters;
use crate::settings::Settings;
use std::sync::{Arc, PoisonError, RwLock};

/// A node's rate limiters. All clones share them.
#[derive(Clone)]
pub struct ReloadableLimiters(Arc<RwLock<Arc<RateLimiters>>>);

impl ReloadableLimiters {
    pub(super) fn new(settings: &Settings) -> Self {
        Self(Arc::new(RwLock::new(Arc::new(RateLimiters::new(settings)))))
    }

    /// Returns the limiters in force.
    pub(crate) fn current(&self) -> Arc<RateLimiters> {
        Arc::clone(&self.0.read().unwrap_or_else(PoisonError::into_inner))
    }

    /// Applies the rate limits of `settings`. Every caller starts with a full bucket.
    pub fn replace(&self, settings: &Settings) {
        let limiters = Arc::new(RateLimiters::new(settings));
        *self.0.write().unwrap_or_else(PoisonError::into_inner) = limiters;
    }
}
