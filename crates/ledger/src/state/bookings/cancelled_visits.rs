//! Appointments that were cancelled in their patients' absence. Unless staff have spoken to the
//! patient, the booking is retained until its start, for the call list and for repeated messages.

use crate::limits::{EXPIRIES_PER_ENTRY_MAX, UNTOLD_CANCELLATIONS_MAX};
use crate::model::{
    CancelledVisit, Commitment, CommitmentId, Ending, Feature, Moment, ServiceId, Status, Topic,
};
use crate::state::{ApplyContext, State};
use imbl::OrdSet;

/// The indexes of the bookings that have a [`CancelledVisit`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct CancelledVisits {
    pub by_service: OrdSet<(ServiceId, CommitmentId)>,
    /// The bookings that have left the eviction queue, by start.
    pub retained: OrdSet<(Moment, CommitmentId)>,
}

impl CancelledVisits {
    pub fn insert(&mut self, id: CommitmentId, visit: Option<CancelledVisit>) {
        let Some(visit) = visit else { return };
        self.by_service.insert((visit.service, id));
        if visit.retained {
            self.retained.insert((visit.start, id));
        }
    }
}

impl State {
    /// Sets or clears a booking's [`CancelledVisit`].
    pub fn set_cancelled_visit(&mut self, id: CommitmentId, visit: Option<CancelledVisit>) {
        let old = self.commitments.get(id.0).and_then(Commitment::cancelled_visit);
        if old == visit {
            return;
        }
        if let Some(old) = old {
            self.cancelled_visits.by_service.remove(&(old.service, id));
            self.cancelled_visits.retained.remove(&(old.start, id));
        }
        self.cancelled_visits.insert(id, visit);
        self.commitments.update(id.0, |booking| booking.extras_mut().cancelled_visit = visit);
    }

    /// Returns the number of ended commitments that have not been evicted.
    pub fn ended_count(&self) -> u64 {
        self.ended.len() + self.cancelled_visits.retained.len() as u64
    }

    /// Returns a commitment's service, even if it was cancelled and its agenda is gone.
    pub fn service_of_commitment(&self, commitment: &Commitment) -> Option<ServiceId> {
        let cancelled = commitment.cancelled_visit().map(|visit| visit.service);
        cancelled.or_else(|| self.service_id_of(commitment.place).ok())
    }
}

impl ApplyContext<'_> {
    /// Before a commitment ends, records whether its patient must be told not to come.
    pub fn track_cancellation(&mut self, id: CommitmentId, ending: Ending) {
        if !matches!(ending, Ending::Cancelled | Ending::Withdrawn)
            || !self.state.level.supports(Feature::CancellationCalls)
        {
            return;
        }
        let Some(booking) = self.state.commitments.get(id.0) else { return };
        if booking.status != Status::Booked || booking.person.is_none() {
            return;
        }
        let (service, _, start) = self.locate_place(booking.place);
        let is_present =
            self.caller_acts_for(booking.person) && self.state.check_alive(booking.person).is_ok();
        if start > self.moment && !is_present {
            let visit = CancelledVisit { service, start, retained: false };
            self.state.set_cancelled_visit(id, Some(visit));
        }
    }

    /// Retains a booking that left the eviction queue, if its patient may not know. Returns
    /// whether it did.
    pub fn retain_for_call_list(&mut self, id: CommitmentId) -> bool {
        let Some(booking) = self.state.commitments.get(id.0) else { return false };
        let Some(visit) = booking.cancelled_visit() else { return false };
        // A visit of several slots has its message on the first, which is evicted first.
        let mut earlier = booking.group_ids(id).take_while(|member| *member < id);
        let has_lost_first = earlier.any(|member| self.state.commitments.get(member.0).is_none());
        let is_told_with_first = has_lost_first && booking.delivery().is_none();
        // A message may have gone to a wrong number. Such bookings get only half of the room, so
        // that they cannot displace those of patients who received no message.
        let is_crowded = self.state.cancelled_visits.retained.len() >= UNTOLD_CANCELLATIONS_MAX / 2;
        let is_told = was_called(booking) || (is_crowded && was_messaged(booking));
        if visit.start <= self.moment || is_told || is_told_with_first {
            return false;
        }
        self.state.set_cancelled_visit(id, Some(CancelledVisit { retained: true, ..visit }));
        // Over the limit, give up the latest appointment, which leaves the most time to notice.
        let retained = &self.state.cancelled_visits.retained;
        if retained.len() > UNTOLD_CANCELLATIONS_MAX
            && let Some(&(_, latest)) = retained.get_max()
        {
            self.evict_commitment(latest);
        }
        true
    }

    /// Evicts at most [`EXPIRIES_PER_ENTRY_MAX`] retained bookings whose start has passed.
    pub fn evict_past_cancellations(&mut self) {
        for _ in 0..EXPIRIES_PER_ENTRY_MAX {
            match self.state.cancelled_visits.retained.get_min() {
                Some(&(start, id)) if start <= self.moment => self.evict_commitment(id),
                _ => return,
            }
        }
    }
}

/// Whether a call has announced the cancellation.
fn was_called(booking: &Commitment) -> bool {
    let called = booking.extras().called;
    called.is_some_and(|at| at >= booking.deadline)
}

/// Whether a message has announced the cancellation.
fn was_messaged(booking: &Commitment) -> bool {
    booking.delivery().is_some_and(|it| it.accepted && it.message.topic == Topic::Cancelled)
}
