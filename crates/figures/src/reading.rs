//! Adds up a period without the recorder, so that reading many day files delays neither
//! the recording nor another report.

use crate::catalogue::Scope;
use crate::comparison::Comparison;
use crate::counts::Key;
use crate::day_file;
use crate::storage::{Storage, corrupt};
use crate::totals::Totals;
use ledger::model::Day;
use std::collections::VecDeque;
use std::io;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// The comparisons that are kept. A national one takes tens of megabytes.
const COMPARISONS_KEPT: usize = 4;

/// A day that has a file.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct StoredDay {
    pub day: Day,
    /// Its last revision.
    pub revision: u64,
    /// Whether it ends the period, so that those who still waited count.
    pub is_last: bool,
}

/// What a recorder shares with its readings.
#[derive(Clone, Default)]
pub(crate) struct Shared(Arc<Mutex<Findings>>);

#[derive(Default)]
pub(crate) struct Findings {
    /// A day whose file is missing or corrupt.
    pub damaged: Option<Day>,
    /// The latest comparisons of stored days, which never change, oldest first.
    comparisons: VecDeque<(Vec<StoredDay>, Arc<Comparison>)>,
}

impl Shared {
    pub fn lock(&self) -> MutexGuard<'_, Findings> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// The counts of some facilities in a period, as of one revision.
pub struct Reading {
    pub(crate) storage: Storage,
    pub(crate) shared: Shared,
    pub(crate) scope: Scope,
    pub(crate) days: Vec<StoredDay>,
    /// The counts that have no file yet.
    pub(crate) recent: Vec<(Key, i64)>,
}

impl Reading {
    /// Adds up the period.
    ///
    /// # Errors
    /// Fails if a day cannot be read. If its file is missing or corrupt, the next
    /// [`Recorder::reset_if_damaged`](crate::Recorder::reset_if_damaged) resets the recorder.
    pub fn totals(&self) -> io::Result<Totals> {
        let mut totals = Totals::default();
        self.visit_stored(|key, count| totals.add(key, count))?;
        self.recent.iter().for_each(|(key, count)| totals.add(*key, *count));
        Ok(totals)
    }

    /// Fills an empty comparison, whose scope this reading must have.
    ///
    /// # Errors
    /// Fails like [`Self::totals`].
    pub fn compare(&self, empty: Comparison) -> io::Result<Comparison> {
        let mut comparison = Arc::unwrap_or_clone(self.compare_stored(empty)?);
        self.recent.iter().for_each(|(key, count)| comparison.add(*key, *count));
        Ok(comparison)
    }

    fn compare_stored(&self, mut comparison: Comparison) -> io::Result<Arc<Comparison>> {
        let kept = self.shared.lock().comparisons.iter().find_map(|(days, kept)| {
            (*days == self.days && kept.has_same_subject(&comparison)).then(|| Arc::clone(kept))
        });
        if let Some(kept) = kept {
            return Ok(kept);
        }

        self.visit_stored(|key, count| comparison.add(key, count))?;
        let comparison = Arc::new(comparison);

        let comparisons = &mut self.shared.lock().comparisons;
        if comparisons.len() == COMPARISONS_KEPT {
            comparisons.pop_front();
        }
        comparisons.push_back((self.days.clone(), Arc::clone(&comparison)));
        Ok(comparison)
    }

    fn visit_stored(&self, mut visit: impl FnMut(Key, i64)) -> io::Result<()> {
        let sections = day_file::sections_of(&self.scope);
        for &StoredDay { day, is_last, .. } in &self.days {
            let name = day_file::name(day);
            let mut visit = |key: Key, count| {
                if is_last || !key.measure.is_snapshot() {
                    visit(key, count);
                }
            };
            for section in &sections {
                let bytes = self.storage.read(&name, *section)?;
                if bytes.and_then(|it| day_file::decode(&it, &self.scope, &mut visit)).is_none() {
                    self.shared.lock().damaged = Some(day);
                    return Err(corrupt(&name));
                }
            }
        }
        Ok(())
    }
}
