//! The cached spatial index of services, used by searches.

use crate::executor::Executor;
use crate::limits::{SERVICE_INDEX_AGE_IN_BUILDS, SERVICE_INDEX_AGE_MAX};
use ledger::View;
use ledger::model::Revision;
use replica::{Instant, TaskFailures};
use router::{MeasuredTravelTimes, ServiceIndex};
use std::panic::resume_unwind;
use std::sync::{Arc, PoisonError, RwLock};
use tokio::sync::Mutex;

/// The spatial index of services, rebuilt when the catalogue changes.
pub struct ServiceIndexCache {
    /// The measured travel times, if any.
    travel_times: Arc<MeasuredTravelTimes>,
    /// The index, and the time until which it may be used even if it is outdated.
    cached_index: RwLock<Option<(Instant, Arc<ServiceIndex>)>>,
    build_lock: Mutex<()>,
    failures: TaskFailures,
    executor: Executor,
}

impl ServiceIndexCache {
    /// Creates a cache whose index is built on first use.
    pub fn new(
        travel_times: Arc<MeasuredTravelTimes>,
        failures: TaskFailures,
        executor: Executor,
    ) -> Self {
        Self {
            travel_times,
            cached_index: RwLock::default(),
            build_lock: Mutex::default(),
            failures,
            executor,
        }
    }

    /// Returns the search index for a view of the ledger. During a catalogue import the index may
    /// be briefly out of date, but searches still skip closed services, because they read that
    /// status from the view.
    pub async fn get(&self, view: &Arc<View>) -> Arc<ServiceIndex> {
        self.get_at_least(view, Revision::default()).await
    }

    /// Like [`Self::get`], but the index has every catalogue change up to `revision`.
    ///
    /// # Panics
    /// Panics if the first build of the index panics, because falling back to an empty index would
    /// report that no place is free. If a later build fails, the previous index stays in use.
    pub async fn get_at_least(&self, view: &Arc<View>, revision: Revision) -> Arc<ServiceIndex> {
        if let Some(index) = self.cached_if_fresh(view, revision) {
            return index;
        }
        let _one_at_a_time = self.build_lock.lock().await;
        if let Some(index) = self.cached_if_fresh(view, revision) {
            return index;
        }
        let snapshot = Arc::clone(view);
        let travel_times = Arc::clone(&self.travel_times);
        let build = move || ServiceIndex::build(&snapshot).with_travel_times(travel_times);
        let started = Instant::now();
        let built = self.failures.catch_panic_async("search-index", self.executor.run(build)).await;
        let mut slot = self.cached_index.write().unwrap_or_else(PoisonError::into_inner);
        let previous = || slot.as_ref().map(|(_, index)| Arc::clone(index));
        let Some(index) = built.map(Arc::new).or_else(previous) else {
            resume_unwind(Box::new("the search index could not be built"))
        };
        let age_max = (started.elapsed() * SERVICE_INDEX_AGE_IN_BUILDS).min(SERVICE_INDEX_AGE_MAX);
        *slot = Some((Instant::now() + age_max, Arc::clone(&index)));
        index
    }

    fn cached_if_fresh(&self, view: &View, revision: Revision) -> Option<Arc<ServiceIndex>> {
        let built = self.cached_index.read().unwrap_or_else(PoisonError::into_inner);
        let (usable_until, index) = built.as_ref()?;
        let current = index.revision() == view.catalogue_revision();
        let recent = Instant::now() < *usable_until
            && index.revision() >= revision.min(view.catalogue_revision());
        (current || recent).then(|| Arc::clone(index))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::model::{Institution, InstitutionCode, Moment, Text};
    use ledger::operations::PutInstitution;
    use ledger::{Command, Ledger, Operation};
    use replica::{NodeId, SystemClock};

    /// Returns a cache with an index of an empty ledger, and a view whose catalogue is newer.
    async fn outdated_cache() -> (ServiceIndexCache, Arc<View>) {
        let failures = TaskFailures::new(NodeId(1), Arc::new(SystemClock::default()));
        let cache = ServiceIndexCache::new(Arc::default(), failures, Executor::Inline);
        let mut ledger = Ledger::new(1);
        cache.get(&Arc::new(ledger.clone())).await;
        let put = Operation::PutInstitution(PutInstitution {
            code: InstitutionCode::parse("IMS").unwrap(),
            institution: Institution::with_name(Text::new("Sample").unwrap()),
            expected: None,
        });
        let now = Moment::from_seconds(1_800_000_000);
        ledger.apply(now, &[Command::without_request_id(put)], &mut Vec::new());
        assert_eq!(ledger.catalogue_revision(), Revision(1));
        (cache, Arc::new(ledger))
    }

    #[tokio::test(start_paused = true)]
    async fn index_that_was_quick_to_build_is_rebuilt_at_once() {
        let (cache, view) = outdated_cache().await;
        assert_eq!(cache.get(&view).await.revision(), Revision(1));
    }

    #[tokio::test(start_paused = true)]
    async fn index_that_was_slow_to_build_is_rebuilt_for_a_required_revision() {
        let (cache, view) = outdated_cache().await;
        cache.cached_index.write().unwrap().as_mut().unwrap().0 += SERVICE_INDEX_AGE_MAX;
        assert_eq!(cache.get(&view).await.revision(), Revision(0));
        assert_eq!(cache.get_at_least(&view, Revision(1)).await.revision(), Revision(1));
    }
}
