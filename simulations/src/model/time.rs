//! Timers: what happens as time passes.

use super::{Model, ModelMutant};
use ledger::limits::{
    COMMITMENT_RETENTION_SECONDS, CORRECTION_WINDOW_SECONDS, ENDED_COMMITMENTS_MAX,
    EXPIRIES_PER_ENTRY_MAX, HOLD_ITEMS_MAX,
};
use ledger::model::{
    AgendaId, CallerContext, Case, CommitmentId, ConsentRequestId, Ending, FacilityId,
    JustificationId, Moment, Place, ReferralId, Status,
};

/// A timer. Timers with the same deadline fire in the order of these variants.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Timer {
    Commitment(CommitmentId),
    Agenda(AgendaId),
    Undecided(CommitmentId),
    ConsentRequest(ConsentRequestId),
    Justification(JustificationId),
    Referral(ReferralId),
    Suspension(FacilityId),
}

impl Model {
    /// Fires due timers, up to a limit per entry, and evicts commitments that ended long ago. The
    /// eviction limit exceeds the number of commitments that one entry can end, so eviction keeps
    /// up.
    pub(super) fn fire_timers(&mut self, commands: usize) {
        self.caller = CallerContext::NONE;
        for _ in 0..EXPIRIES_PER_ENTRY_MAX {
            match self.earliest_timer().filter(|(moment, _)| self.is_due(*moment)) {
                Some((_, Timer::Commitment(id))) => self.on_commitment_due(id),
                Some((_, Timer::Agenda(id))) => self.on_agenda_due(id),
                Some((_, Timer::Undecided(id))) => self.on_decision_timer(id),
                Some((_, Timer::ConsentRequest(id))) => {
                    self.consent_requests.remove(&id);
                }
                Some((_, Timer::Justification(id))) => {
                    if let Some(pending) = self.justifications.get_mut(&id) {
                        pending.overdue = true;
                    }
                }
                Some((_, Timer::Referral(id))) => self.on_referral_timer(id),
                Some((due, Timer::Suspension(id))) => {
                    self.retain_suspensions(id, |it| it.until > due)
                }
                None if self.set_overdue_deadline() => {}
                None => break,
            }
        }
        self.changes.expire(self.moment);
        self.expire_details();
        self.fire_care_timers();
        self.evict_offline_records();
        for _ in 0..EXPIRIES_PER_ENTRY_MAX + 2 * HOLD_ITEMS_MAX * commands {
            let Some(oldest) = self.ended_commitments.first().copied() else { break };
            let seconds =
                self.retention_seconds() + u64::from(self.has_mutant(ModelMutant::EvictedTooLate));
            let ended_at = self.commitments[&oldest].deadline;
            let old = ended_at.plus_seconds(seconds) <= self.moment;
            if !old && self.ended_commitments.len() as u64 <= ENDED_COMMITMENTS_MAX.at(self.level) {
                break;
            }
            self.ended_commitments.remove(0);
            self.evict_unless_untold(oldest);
            self.envelopes.remove(&oldest);
            self.summaries.remove(&Case::OfCommitment { commitment: oldest });
        }
        for _ in 0..EXPIRIES_PER_ENTRY_MAX {
            let past = self.first_untold_cancellation().filter(|(start, _)| *start <= self.moment);
            let Some((_, commitment)) = past else { break };
            self.commitments.remove(&commitment);
            self.summaries.remove(&Case::OfCommitment { commitment });
        }
    }

    /// Returns how long ended commitments are retained, in seconds. From feature level 3 they are
    /// kept longer, so that a mistaken ending can be corrected.
    fn retention_seconds(&self) -> u64 {
        if self.level.0 < 3 { COMMITMENT_RETENTION_SECONDS } else { CORRECTION_WINDOW_SECONDS }
    }

    fn is_due(&self, moment: Moment) -> bool {
        moment < self.moment
            || moment == self.moment && !self.has_mutant(ModelMutant::HoldOutlivesDeadline)
    }

    fn earliest_timer(&self) -> Option<(Moment, Timer)> {
        let live = || self.commitments.iter().filter(|(_, c)| c.status.is_live());
        let commitments = live().map(|(id, c)| (c.deadline, Timer::Commitment(*id)));
        let decides = !self.has_mutant(ModelMutant::UndecidedNeverDue);
        let undecided = decides
            .then(live)
            .into_iter()
            .flatten()
            .filter_map(|(id, c)| Some((c.extras.decision_deadline?, *id)))
            .map(|(until, id)| (until, Timer::Undecided(id)));
        let requests = self
            .consent_requests
            .iter()
            .map(|(id, requests)| (requests.deadline, Timer::ConsentRequest(*id)));
        let pending = self
            .justifications
            .iter()
            .filter(|(_, pending)| !pending.overdue)
            .map(|(id, pending)| (pending.due, Timer::Justification(*id)));
        let agendas = self.agendas.iter().map(|(id, a)| (a.eviction_time(), Timer::Agenda(*id)));
        let referrals = self.referrals.iter().map(|(id, r)| (r.deadline, Timer::Referral(*id)));
        let due = commitments.chain(agendas).chain(undecided).chain(requests).chain(pending);
        let suspensions = self.facilities.iter().flat_map(|(id, facility)| {
            facility.suspensions.iter().map(move |it| (it.until, Timer::Suspension(*id)))
        });
        let due = due.chain(referrals).chain(suspensions);
        due.filter(|(moment, _)| *moment < Moment::MAX).min()
    }

    /// Returns the time of the next timer.
    #[must_use]
    pub fn next_timer_deadline(&self) -> Option<Moment> {
        let oldest = self.ended_commitments.first().map(|id| self.commitments[id].deadline);
        let eviction = oldest.map(|at| at.plus_seconds(self.retention_seconds()));
        let first = self.earliest_timer().map(|(moment, _)| moment);
        let unlimited = self.overdue_without_deadline().map(|_| self.moment);
        let others = [unlimited, eviction, self.next_details_expiry(), self.care.next_deadline()];
        let untold = self.first_untold_cancellation().map(|(start, _)| start);
        first.into_iter().chain(untold).chain(others.into_iter().flatten()).min()
    }

    /// Finds the newest overdue booking that has no deadline, and returns it with the deadline that
    /// it should now get. A booking has no deadline if it became overdue before the policy set
    /// `overdue_seconds`.
    fn overdue_without_deadline(&self) -> Option<(CommitmentId, Moment)> {
        let seconds = self.policies.last()?.overdue_seconds?;
        let late = self
            .commitments
            .iter()
            .filter(|(_, c)| c.status == Status::Booked && c.overdue && c.deadline == Moment::MAX);
        Some((*late.map(|(id, _)| id).max()?, self.moment.plus_seconds(seconds.into())))
    }

    fn set_overdue_deadline(&mut self) -> bool {
        let unlimited = if self.has_mutant(ModelMutant::OverdueForEver) {
            None
        } else {
            self.overdue_without_deadline()
        };
        if let Some((id, until)) = unlimited {
            self.change_commitment(id, |booking| booking.deadline = until);
        }
        unlimited.is_some()
    }

    /// Handles a commitment's deadline. A hold expires with its group. A bed booking becomes
    /// overdue and keeps its bed until the policy's `overdue_seconds` have passed, when it ends as
    /// a no-show.
    fn on_commitment_due(&mut self, id: CommitmentId) {
        let Some(commitment) = self.commitments.get_mut(&id) else { return };
        if commitment.status == Status::Held {
            return self.expire(id);
        }
        if commitment.overdue {
            return self.end_commitment(id, Ending::NoShow);
        }
        let overdue_seconds = self.policies.last().and_then(|policy| policy.overdue_seconds);
        commitment.overdue = true;
        commitment.deadline =
            overdue_seconds.map_or(Moment::MAX, |seconds| self.moment.plus_seconds(seconds.into()));
    }

    fn expire(&mut self, id: CommitmentId) {
        let together = self.commitments[&id].group(id);
        together.into_iter().for_each(|member| self.end_commitment(member, Ending::Expired));
    }

    /// Cleans up an agenda, or one week of a weekly agenda, whose slots ended long ago. Each call
    /// ends the newest of its live bookings with the outcome "unreported". When no booking is left,
    /// evicts the agenda or the week.
    fn on_agenda_due(&mut self, id: AgendaId) {
        let row = self.agendas[&id].next_evicted_row();
        let shape = self.agendas[&id].shape;
        let is_past =
            |place| matches!(place, Place::Slot(slot) if slot.index / shape.columns <= row);
        if let Some(live) =
            self.live_commitments_in(id).iter().rfind(|id| is_past(self.commitments[id].place))
        {
            self.end_commitment(*live, Ending::Unreported);
        } else if row + 1 == shape.rows
            || (self.has_mutant(ModelMutant::AllWeeksEvicted)
                && self.live_commitments_in(id).is_empty())
        {
            self.agendas.remove(&id);
        } else if let Some(agenda) = self.agendas.get_mut(&id) {
            agenda.evicted_weeks = Some(row + 1);
            agenda.trim();
        }
    }
}
