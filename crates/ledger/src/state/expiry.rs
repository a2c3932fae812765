//! Timers, which fire in deadline order.

use super::{ApplyContext, State};
use crate::events::EventKind;
use crate::limits::{
    COMMITMENT_RETENTION_SECONDS, CORRECTION_WINDOW_SECONDS, ENDED_COMMITMENTS_MAX,
    EXPIRIES_PER_ENTRY_MAX, HOLD_ITEMS_MAX,
};
use crate::model::{
    Action, AgendaId, Case, CommitmentId, ConsentRequestId, Disposition, Ending, FacilityId,
    Feature, JustificationId, Moment, Place, ReferralId, Status,
};

/// Identifies a timer by its kind and the record that it belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
pub(crate) enum Timer {
    /// A commitment's deadline.
    Commitment(CommitmentId),
    /// The time to remove a past agenda, or one of its weeks, from memory, once the period for
    /// reporting its visits' outcomes is over.
    Agenda(AgendaId),
    /// The patient's deadline to keep or release a booking that lost its legal basis.
    Undecided(CommitmentId),
    /// The deadline to answer a consent request.
    ConsentRequest(ConsentRequestId),
    /// The deadline to justify an emergency.
    Justification(JustificationId),
    /// A referral's timer. It sorts after holds, so that when a referral and its hold have the
    /// same deadline, the hold expires first and updates the referral.
    Referral(ReferralId),
    /// The earliest end of a facility's suspensions.
    Suspension(FacilityId),
}

impl State {
    /// Returns the time at which the next timer fires.
    pub fn next_timer_due(&self) -> Option<Moment> {
        let deadline = self
            .deadlines
            .get_min()
            .map(|(moment, _)| *moment)
            .filter(|moment| *moment < Moment::MAX);
        // If an overdue booking has not been given a deadline yet, report a timer as due now. The
        // leader then proposes a log entry, and applying that entry assigns the deadline.
        let needs_deadline = self.overdue_booking_to_expire().map(|_| self.moment);
        let evicted = self
            .oldest_ended_commitment()
            .map(|(_, at)| at.plus_seconds(self.commitment_retention_seconds()));
        let details = self.next_details_due();
        let care = self.next_care_due();
        let untold = self.cancelled_visits.retained.get_min().map(|(start, _)| *start);
        let due = [deadline, needs_deadline, evicted, untold, details, care];
        due.into_iter().flatten().chain(self.worklist.next_expiry()).min()
    }

    /// Returns a booking that became overdue before the policy set a time limit, and that limit in
    /// seconds. Such bookings sort last in the deadline index.
    fn overdue_booking_to_expire(&self) -> Option<(CommitmentId, u32)> {
        let Some((Moment::MAX, Timer::Commitment(id))) = self.deadlines.get_max() else {
            return None;
        };
        Some((*id, self.legal_bases.policy()?.1.overdue_seconds?))
    }

    /// Returns the retention of an ended commitment, in seconds.
    fn commitment_retention_seconds(&self) -> u64 {
        let corrections_enabled = self.level.supports(Feature::Corrections);
        if corrections_enabled { CORRECTION_WINDOW_SECONDS } else { COMMITMENT_RETENTION_SECONDS }
    }

    /// Returns the queue position and end time of the oldest retained ended commitment.
    fn oldest_ended_commitment(&self) -> Option<(u64, Moment)> {
        let (number, id) = self.ended.iter_from(0).next()?;
        // An ended commitment's deadline holds its end time.
        self.commitments.get(id.0).map(|ended| (number, ended.deadline))
    }
}

impl ApplyContext<'_> {
    /// Fires at most [`EXPIRIES_PER_ENTRY_MAX`] due timers. The rest wait for the next log entry,
    /// which is safe because operations compare deadlines with the current time instead of relying
    /// on timers. Then evicts old ended commitments. The eviction budget grows with `commands`, the
    /// number of commands in the entry, and exceeds what those commands can end, so memory stays
    /// bounded under any load.
    pub fn fire_due_timers(&mut self, commands: usize) {
        for _ in 0..EXPIRIES_PER_ENTRY_MAX {
            let first = self.state.deadlines.get_min().copied();
            let Some((due_at, due)) = first.filter(|(due_at, _)| *due_at <= self.moment) else {
                // No timer is due, so give a deadline to a booking that became overdue before the
                // policy set a time limit. It is unknown when it became overdue, so the limit
                // starts now.
                let Some((id, seconds)) = self.state.overdue_booking_to_expire() else { break };
                self.state.set_deadline(id, self.moment.plus_seconds(u64::from(seconds)));
                continue;
            };
            match due {
                Timer::Commitment(id) => self.on_commitment_timer(id),
                Timer::Agenda(id) => self.on_agenda_timer(id),
                Timer::Undecided(id) => self.on_decision_timer(id),
                Timer::ConsentRequest(id) => self.expire_consent_request(id),
                Timer::Justification(id) => self.on_justification_timer(id, due_at),
                Timer::Referral(id) => self.on_referral_timer(id),
                Timer::Suspension(id) => self.end_suspensions(id, |it| it.until <= due_at),
            }
        }
        self.state.changes.evict(self.moment);
        self.expire_details();
        self.state.evict_final_merges();
        self.fire_care_timers();
        self.evict_ended_commitments(EXPIRIES_PER_ENTRY_MAX + 2 * HOLD_ITEMS_MAX * commands);
        self.evict_past_cancellations();
        self.state.offline.evict(self.moment);
        self.state.device_sessions.evict(self.moment);
        self.evict_recovery_items();
    }

    fn on_commitment_timer(&mut self, id: CommitmentId) {
        let Some(commitment) = self.state.commitments.get(id.0) else {
            unreachable!("a commitment with a timer must exist")
        };
        match (commitment.status, commitment.place) {
            (Status::Held, _) => self.expire_hold(id),
            (Status::Booked, Place::Bed(_)) if commitment.overdue => {
                self.end_commitment(id, Ending::NoShow)
            }
            (Status::Booked, Place::Bed(service)) => {
                let policy = self.state.legal_bases.policy();
                let grace = policy.and_then(|(_, policy)| policy.overdue_seconds);
                let until = grace.map(|seconds| self.moment.plus_seconds(u64::from(seconds)));
                self.state.set_deadline(id, until.unwrap_or(Moment::MAX));
                if until.is_none() {
                    self.state.deadlines.insert((Moment::MAX, Timer::Commitment(id)));
                }
                self.state.commitments.update(id.0, |c| c.overdue = true);
                let facility = self.state.services.get(u64::from(service.0)).map(|s| s.facility);
                self.emit(facility, EventKind::Overdue { commitment: id });
            }
            (Status::Arrived | Status::Ended(_), _) | (Status::Booked, Place::Slot(_)) => {
                unreachable!("booked slots, arrived patients and ended commitments have no timer")
            }
        }
    }

    /// Expires a hold and the rest of its group, which is always confirmed or ended together.
    fn expire_hold(&mut self, id: CommitmentId) {
        let group = self.state.commitments.get(id.0).map(|hold| hold.group_ids(id));
        group.into_iter().flatten().for_each(|member| self.end_commitment(member, Ending::Expired));
    }

    /// Handles a booking whose patient did not decide in time whether to keep it. The booking moves
    /// to another legal basis if one exists; otherwise the policy's default applies.
    ///
    /// If the patient was asked only because their coverage is expected to end before the visit,
    /// the booking is never released here: the patient may be asked again, and the legal basis is
    /// checked on the day of the visit.
    fn on_decision_timer(&mut self, id: CommitmentId) {
        let Some(booking) = self.state.commitments.get(id.0) else {
            unreachable!("a booking with a decision timer must exist")
        };
        let Some(lost) = booking.basis().copied() else {
            let basis = self.state.basis_at_visit_start(booking).unwrap_or(None);
            return self.set_basis(id, basis);
        };
        match (self.legal_basis_for(id, Action::Book), self.default_disposition()) {
            (Ok(other), _) => self.set_basis(id, other),
            (Err(_), Disposition::Keep) => {
                let kept_basis = self.basis_for_kept_booking(Some(&lost));
                self.set_basis(id, Some(kept_basis));
            }
            (Err(_), Disposition::Release) => {
                self.withdraw_group(id);
            }
        }
    }

    fn on_justification_timer(&mut self, id: JustificationId, due_at: Moment) {
        self.state.deadlines.remove(&(due_at, Timer::Justification(id)));
        let person = self.state.legal_bases.justifications.update(id.0, |justification| {
            justification.overdue = true;
            justification.person
        });
        if let Some(person) = person {
            self.emit(None, EventKind::JustificationOverdue { justification: id, person });
        }
    }

    /// Evicts ended commitments that are past their retention or over the limit.
    fn evict_ended_commitments(&mut self, commitments_max: usize) {
        for _ in 0..commitments_max {
            let Some((number, ended_at)) = self.state.oldest_ended_commitment() else {
                break;
            };
            let old =
                self.moment.seconds_since(ended_at) >= self.state.commitment_retention_seconds();
            if !old && self.state.ended.len() <= ENDED_COMMITMENTS_MAX.at(self.state.level) {
                break;
            }
            let Some(id) = self.state.ended.remove(number) else { continue };
            if self.retain_for_call_list(id) {
                self.destroy_attachments(id);
            } else {
                self.evict_commitment(id);
            }
        }
    }

    /// Removes an ended commitment that is no longer in the eviction queue.
    pub fn evict_commitment(&mut self, id: CommitmentId) {
        self.destroy_attachments(id);
        self.state.set_cancelled_visit(id, None);
        let evicted = self.state.commitments.remove(id.0);
        if let Some(Place::Bed(ward)) = evicted.as_ref().map(|it| it.place) {
            self.state.called_off_beds.remove(&(ward, id));
        }
        if let Some(series) = evicted.and_then(|visit| visit.series()) {
            self.state.series.remove(&(series, id));
        }
    }

    fn destroy_attachments(&mut self, id: CommitmentId) {
        self.destroy_envelope(id);
        self.state.details.put_summary(Case::OfCommitment { commitment: id }, None);
    }
}
