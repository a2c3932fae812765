//! The links between bookings: the visits of a series, and the successor of a moved booking.

use crate::model::{Commitment, CommitmentId, Feature, Status};
use crate::state::{State, Step};
use crate::{Refusal, Scheduled};
use alloc::vec::Vec;

impl State {
    /// Returns the retained visits of a series, including those that ended recently.
    pub fn visits_of(
        &self,
        series: CommitmentId,
    ) -> impl Iterator<Item = (CommitmentId, &Commitment)> {
        let all = self.series.range((series, CommitmentId(0))..=(series, CommitmentId(u64::MAX)));
        all.filter_map(|(_, id)| Some((*id, self.commitments.get(id.0)?)))
    }

    /// A visit and the later visits of its series that have the same status, by time. Empty if it
    /// is not part of a series.
    pub fn this_and_following(&self, id: CommitmentId) -> Vec<CommitmentId> {
        let Some(own) = self.commitments.get(id.0) else { return Vec::new() };
        let visits = own.series().into_iter().flat_map(|series| self.visits_of(series));
        let alike = visits.filter(|(_, visit)| visit.status == own.status);
        let mut times: Vec<_> = alike.map(|(id, one)| (self.start_of(one.place), id)).collect();
        times.retain(|time| *time >= (self.start_of(own.place), id));
        times.sort_unstable();
        times.into_iter().map(|(_, id)| id).collect()
    }

    pub(crate) fn join_series(&mut self, id: CommitmentId, series: CommitmentId) {
        if self.commitments.update(id.0, |visit| visit.rare_mut().series.0 = Some(series)).is_some()
        {
            self.series.insert((series, id));
        }
    }

    /// Links a moved booking and its successor, if both still exist.
    pub(crate) fn link_successor(&mut self, old: CommitmentId, new: CommitmentId) {
        let (Ok(before), Ok(after)) = (self.known(old), self.known(new)) else { return };
        let series = before.series();
        if after.rare.as_ref().is_none_or(|rare| rare.transferred_from.is_none()) {
            self.commitments.update(new.0, |one| one.rare_mut().transferred_from = Some(old));
        }
        self.commitments.update(old.0, |one| one.rare_mut().successor.0 = Some(new));
        if let Some(series) = series {
            self.join_series(new, series);
        }
    }
}

impl Step<'_> {
    /// Records that a booking ended because another one replaced it.
    pub fn replaced(&mut self, commitment: CommitmentId, successor: CommitmentId) {
        if self.state.level.supports(Feature::GroupMoves) {
            self.scheduled(Scheduled::Replaced { commitment, successor });
        }
    }

    /// Returns a booked visit and the following booked visits of its series, by time.
    ///
    /// Rejections, in order: those of a [booking](Step::booking), [`Refusal::NotInSeries`],
    /// [`Refusal::AlreadyArrived`], and [`Refusal::NotYours`] for any of the following visits.
    pub fn rest_of_series(&self, id: CommitmentId) -> Result<Vec<CommitmentId>, Refusal> {
        let booking = self.booking(id)?;
        booking.series().ok_or(Refusal::NotInSeries)?;
        if booking.status == Status::Arrived {
            return Err(Refusal::AlreadyArrived);
        }
        let visits = self.state.this_and_following(id);
        visits.iter().try_for_each(|visit| self.owned(*visit).map(drop))?;
        Ok(visits)
    }

    /// Runs a change that writes as it goes, and rolls it back if it is rejected.
    pub fn atomically<T>(
        &mut self,
        change: impl FnOnce(&mut Self) -> Result<T, Refusal>,
    ) -> Result<T, Refusal> {
        let (before, events) = (self.state.clone(), self.events.len());
        change(self).inspect_err(|_| {
            *self.state = before;
            self.events.truncate(events);
        })
    }
}
