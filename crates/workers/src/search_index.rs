//! The cached spatial index of services, used by searches.

use crate::executor::Executor;
use crate::limits::MAP_AGE_MAX;
use ledger::View;
use replica::Instant;
use replica::TaskFailures;
use router::{Atlas, MeasuredWays};
use std::panic::resume_unwind;
use std::sync::{Arc, PoisonError, RwLock};
use tokio::sync::Mutex;

/// The spatial index of services, rebuilt when the catalogue changes.
pub struct Map {
    /// The measured travel times, if any.
    ways: Arc<MeasuredWays>,
    drawn: RwLock<Option<(Instant, Arc<Atlas>)>>,
    drawing: Mutex<()>,
    failures: TaskFailures,
    executor: Executor,
}

impl Map {
    /// Creates a cache whose index is built on first use.
    pub fn new(ways: Arc<MeasuredWays>, failures: TaskFailures, executor: Executor) -> Self {
        Self { ways, drawn: RwLock::default(), drawing: Mutex::default(), failures, executor }
    }

    /// Returns the index for a view. During an import it may lag briefly; closures are still seen
    /// through the view.
    ///
    /// # Panics
    /// If building the first index panics, because an empty one would report that no place is free.
    /// Later failures keep the previous index in use.
    pub async fn of(&self, view: &Arc<View>) -> Arc<Atlas> {
        if let Some(atlas) = self.fresh(view) {
            return atlas;
        }
        let _one_at_a_time = self.drawing.lock().await;
        if let Some(atlas) = self.fresh(view) {
            return atlas;
        }
        let (seen, ways) = (Arc::clone(view), Arc::clone(&self.ways));
        let draw = move || Atlas::draw(&seen).with_measured(ways);
        let drawn = self.failures.catch_future("search-index", self.executor.run(draw)).await;
        let mut slot = self.drawn.write().unwrap_or_else(PoisonError::into_inner);
        let previous = || slot.as_ref().map(|(_, atlas)| Arc::clone(atlas));
        let Some(atlas) = drawn.map(Arc::new).or_else(previous) else {
            resume_unwind(Box::new("the search index could not be built"))
        };
        *slot = Some((Instant::now(), Arc::clone(&atlas)));
        atlas
    }

    fn fresh(&self, view: &View) -> Option<Arc<Atlas>> {
        let drawn = self.drawn.read().unwrap_or_else(PoisonError::into_inner);
        let (at, atlas) = drawn.as_ref()?;
        let current = atlas.revision() == view.catalogue_revision();
        (current || at.elapsed() < MAP_AGE_MAX).then(|| Arc::clone(atlas))
    }
}
