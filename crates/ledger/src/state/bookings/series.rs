//! The links between bookings: the visits of a series, and the successor of a moved booking.

use crate::model::{Commitment, CommitmentId, Feature, Status};
use crate::state::{ApplyContext, State};
use crate::{Rejection, ScheduleEvent};
use alloc::vec::Vec;

impl State {
    /// Returns the retained visits of a series, including those that ended recently.
    pub fn series_visits(
        &self,
        series: CommitmentId,
    ) -> impl Iterator<Item = (CommitmentId, &Commitment)> {
        let all = self.series.range((series, CommitmentId(0))..=(series, CommitmentId(u64::MAX)));
        all.filter_map(|(_, id)| Some((*id, self.commitments.get(id.0)?)))
    }

    /// Returns a visit and the later visits of its series that have the same status, in time order.
    /// Empty if the visit is not part of a series.
    pub fn this_and_later_visits(&self, id: CommitmentId) -> Vec<CommitmentId> {
        let Some(anchor) = self.commitments.get(id.0) else { return Vec::new() };
        let visits = anchor.series().into_iter().flat_map(|series| self.series_visits(series));
        let same_status = visits.filter(|(_, visit)| visit.status == anchor.status);
        let mut times: Vec<_> = same_status
            .map(|(id, commitment)| (self.slot_start_of(commitment.place), id))
            .collect();
        times.retain(|time| *time >= (self.slot_start_of(anchor.place), id));
        times.sort_unstable();
        times.into_iter().map(|(_, id)| id).collect()
    }

    pub(crate) fn join_series(&mut self, id: CommitmentId, series: CommitmentId) {
        if self.commitments.update(id.0, |visit| visit.extras_mut().series = Some(series)).is_some()
        {
            self.series.insert((series, id));
        }
    }

    /// Links a moved booking and its successor, if both still exist.
    pub(crate) fn link_successor(&mut self, old: CommitmentId, new: CommitmentId) {
        let (Ok(before), Ok(after)) = (self.find_commitment(old), self.find_commitment(new)) else {
            return;
        };
        let series = before.series();
        if after.extras().transferred_from.is_none() {
            self.commitments
                .update(new.0, |commitment| commitment.extras_mut().transferred_from = Some(old));
        }
        self.commitments.update(old.0, |commitment| commitment.extras_mut().successor = Some(new));
        if let Some(series) = series {
            self.join_series(new, series);
        }
    }
}

impl ApplyContext<'_> {
    /// Records that a booking ended because another one replaced it.
    pub fn record_replacement(&mut self, commitment: CommitmentId, successor: CommitmentId) {
        if self.state.level.supports(Feature::GroupMoves) {
            self.apply_schedule_event(ScheduleEvent::Replaced { commitment, successor });
        }
    }

    /// Returns a booked visit and the following booked visits of its series, by time.
    ///
    /// Rejections, in order: those of [`ApplyContext::active_booking`], [`Rejection::NotInSeries`],
    /// [`Rejection::AlreadyArrived`], and [`Rejection::NotYours`] for any of the following visits.
    pub fn rest_of_series(&self, id: CommitmentId) -> Result<Vec<CommitmentId>, Rejection> {
        let booking = self.active_booking(id)?;
        booking.series().ok_or(Rejection::NotInSeries)?;
        if booking.status == Status::Arrived {
            return Err(Rejection::AlreadyArrived);
        }
        let visits = self.state.this_and_later_visits(id);
        visits.iter().try_for_each(|visit| self.accessible_commitment(*visit).map(drop))?;
        Ok(visits)
    }

    /// Runs `change`, which may modify the state before it is rejected. On a rejection, restores
    /// the state and discards the new events.
    pub fn atomically<T>(
        &mut self,
        change: impl FnOnce(&mut Self) -> Result<T, Rejection>,
    ) -> Result<T, Rejection> {
        let before = self.state.clone();
        let events = self.events.len();
        change(self).inspect_err(|_| {
            *self.state = before;
            self.events.truncate(events);
        })
    }
}
