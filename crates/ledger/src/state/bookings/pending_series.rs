//! The visits of a series that wait for their days to open.

use crate::ScheduleEvent;
use crate::limits::{CORRECTION_WINDOW_SECONDS, PENDING_SERIES_MAX, PENDING_SERIES_PER_PERSON_MAX};
use crate::model::{CommitmentId, FacilityId, Moment, PendingSeries, PersonId};
use crate::state::{ApplyContext, Row, State};
use alloc::sync::Arc;

impl Row for PendingSeries {
    type Id = u64;

    fn person(&self) -> PersonId {
        self.person
    }

    fn deadline(&self) -> Moment {
        match self.cancelled {
            Some(time) => time.plus_seconds(CORRECTION_WINDOW_SECONDS),
            None => {
                self.starts.iter().chain(&self.unbooked).copied().fold(Moment::ZERO, Moment::max)
            }
        }
    }

    fn facilities(&self) -> impl Iterator<Item = FacilityId> {
        core::iter::once(self.facility)
    }
}

impl State {
    /// Returns the pending visits of a booking's series, even if they were just cancelled.
    pub fn pending_series_of(&self, id: CommitmentId) -> Option<PendingSeries> {
        let series = self.commitments.get(id.0)?.series()?;
        self.care.pending_series.get(series.0).cloned()
    }

    /// Whether the limits allow a person another series with pending visits.
    pub fn has_room_for_pending_series(&self, person: PersonId) -> bool {
        let table = &self.care.pending_series;
        table.count() < PENDING_SERIES_MAX
            && self.rows_of(table, person).len() < PENDING_SERIES_PER_PERSON_MAX
    }

    /// Whether a series' pending visits are still wanted. A death only suspends them, so that
    /// undoing it brings them back.
    pub fn is_pending_series_active(&self, series: &PendingSeries) -> bool {
        series.cancelled.is_none() && self.check_alive(Some(series.person)).is_ok()
    }

    /// Replaces a record, or removes it if it has no visits left. Its ID is that of its series.
    pub fn put_pending_series(&mut self, series: &PendingSeries) {
        let id = series.series.0;
        let is_empty = series.starts.is_empty() && series.unbooked.is_empty();
        let table = &mut self.care_mut().pending_series;
        table.last_id = table.last_id.max(id);
        table.put(id, (!is_empty).then(|| series.clone()));
    }
}

impl ApplyContext<'_> {
    /// Stores a series' pending visits, and journals them.
    pub fn store_pending_series(&mut self, series: PendingSeries) {
        self.apply_schedule_event(ScheduleEvent::SeriesPending { series: Arc::new(series) });
    }

    /// Cancels the pending visits of a booking's series.
    pub fn cancel_pending_visits_after(&mut self, booking: CommitmentId) {
        let pending = self.state.pending_series_of(booking);
        if let Some(series) = pending.filter(|it| it.cancelled.is_none()) {
            self.store_pending_series(PendingSeries { cancelled: Some(self.moment), ..series });
        }
    }
}
