//! Book the pending visits of series when their days open, or give them up.

use super::book_series::SeriesVisit;
use crate::model::{CallerContext, CommitmentId, Moment, PendingSeries, ServiceId};
use crate::state::ApplyContext;
use crate::{Done, Rejection, ScheduleEvent};
use alloc::vec::Vec;

/// Gives up visits of a series that have no slot. Its bookings stand.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct CancelPendingVisits {
    /// The series.
    pub series: CommitmentId,
    /// The start of the only visit to give up; `None` for all.
    pub start: Option<Moment>,
}

impl CancelPendingVisits {
    /// Rejections: [`Rejection::NoPendingVisit`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let old = context.state.care.pending_series.get(self.series.0);
        let old = old.ok_or(Rejection::NoPendingVisit)?;
        let mut series = old.clone();
        for starts in [&mut series.starts, &mut series.unbooked] {
            starts.retain(|start| self.start.is_some_and(|cancelled| cancelled != *start));
        }
        if series == *old {
            return Err(Rejection::NoPendingVisit);
        }

        context.store_pending_series(series);
        Ok(Done::Empty)
    }
}

impl ApplyContext<'_> {
    /// Books a service's pending visits whose days are open, oldest series first, before another
    /// caller can take their slots. Those that cannot be booked are left for reception.
    pub(crate) fn book_pending_visits(&mut self, service: ServiceId) {
        let state = &*self.state;
        let table = &state.care.pending_series;
        let Some(record) = state.services.get(service.0.into()).filter(|_| table.count() > 0)
        else {
            return;
        };
        let due: Vec<_> = state
            .rows_at(table, record.facility, 0)
            .filter(|(_, it)| it.service == service && state.is_pending_series_active(it))
            .filter(|(_, it)| {
                it.starts.first().is_some_and(|at| !state.is_beyond_horizon(service, *at))
            })
            .map(|(_, series)| series.clone())
            .collect();

        let own = (self.author, self.caller);
        for series in due {
            self.author = Some(series.author);
            self.caller = CallerContext { facility: series.origin, ..CallerContext::NONE };
            self.book_open_days(series);
        }
        (self.author, self.caller) = own;
    }

    fn book_open_days(&mut self, mut series: PendingSeries) {
        let visit = SeriesVisit {
            service: series.service,
            person: Some(series.person),
            practitioner: series.practitioner,
            is_follow_up: true,
            silent: series.silent,
        };
        for start in core::mem::take(&mut series.starts) {
            if self.state.is_beyond_horizon(series.service, start) {
                series.starts.push(start);
            } else if let Ok(commitment) = visit.book(self, start) {
                let series = series.series;
                self.apply_schedule_event(ScheduleEvent::SeriesContinued { commitment, series });
            } else {
                series.unbooked.push(start);
            }
        }
        self.store_pending_series(series);
    }

    /// Restores the pending visits that were cancelled together with a booking, at `cancelled`.
    pub(super) fn restore_pending_visits(&mut self, booking: CommitmentId, cancelled: Moment) {
        let pending = self.state.pending_series_of(booking);
        if let Some(series) = pending.filter(|it| it.cancelled == Some(cancelled)) {
            let service = series.service;
            self.store_pending_series(PendingSeries { cancelled: None, ..series });
            self.book_pending_visits(service);
        }
    }
}
