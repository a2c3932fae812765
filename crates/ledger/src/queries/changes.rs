//! Queries about recent changes, and about what a change would destroy.

use crate::ledger::Ledger;
use crate::model::{
    Action, ChangeRecord, CommitmentId, InstitutionCode, KeptRecord, Moment, PersonId,
    RecentChange, Revision, Schedule, ServiceId, Status, UndoSubject,
};
use crate::state::changes::FIRST_SUBJECT;
use alloc::vec::Vec;

impl Ledger {
    /// Returns a change, if it can still be undone.
    #[must_use]
    pub fn recent_change(&self, id: Revision) -> Option<&RecentChange> {
        self.state().changes.get(id).filter(|change| self.moment() < change.deadline())
    }

    /// Iterates over the changes up to `last` that can be undone at `now`, newest first.
    pub fn recent_changes(
        &self,
        last: Revision,
        now: Moment,
    ) -> impl Iterator<Item = (Revision, &RecentChange)> {
        self.state().changes.newest_first(last).filter(move |(_, change)| now < change.deadline())
    }

    /// Returns the clinic whose slots the next command of an undo replaces, and its schedule then.
    #[must_use]
    pub fn next_undo_schedule(&self, id: Revision) -> Option<(ServiceId, Schedule)> {
        self.state().next_undo_schedule(id)
    }

    /// Like [`Self::next_undo_schedule`], for any record of the change.
    #[must_use]
    pub fn undo_schedule(
        &self,
        id: Revision,
        subject: UndoSubject,
    ) -> Option<(ServiceId, Schedule)> {
        self.state().undo_schedule(subject, self.state().changes.step(id, subject)?)
    }

    /// Returns the change that finished undoing this one, then the one that finished undoing that,
    /// and so on.
    #[must_use]
    pub fn finished_undos(&self, id: Revision) -> Vec<Revision> {
        let changes = &self.state().changes;
        let undo_of = |id: &Revision| {
            changes.get(*id).filter(|it| it.remaining == 0 && it.cursor.is_none())?;
            let mut all = changes.newest_first(self.revision());
            let undo = all.find(|(_, it)| it.origin.is_some_and(|origin| origin.change == *id));
            undo.map(|(undo, _)| undo)
        };
        core::iter::successors(undo_of(&id), undo_of).collect()
    }

    /// Iterates over the clinics whose hours an undo of this change has yet to restore.
    pub fn clinics_of_change(&self, id: Revision) -> impl Iterator<Item = ServiceId> {
        let first = UndoSubject::ClinicHours { service: ServiceId(0) };
        self.state().changes.steps_from(id, first).filter_map(|(subject, _)| match subject {
            UndoSubject::ClinicHours { service } => Some(service),
            _ => None,
        })
    }

    /// Iterates over what a finished undo of this change left as it was.
    pub fn kept_records(&self, id: Revision) -> impl Iterator<Item = KeptRecord> {
        let steps = self.state().changes.steps_from(id, FIRST_SUBJECT);
        steps.flat_map(move |(subject, step)| self.state().explain_step(id, subject, step))
    }

    /// Iterates over the records of recent changes, for a checkpoint.
    pub fn change_records(&self) -> impl Iterator<Item = ChangeRecord> {
        self.state().changes.records()
    }

    /// Returns the time before which the journal may be pruned, or `None` if nothing may be. It
    /// follows the log's time, so that a jump of a clock deletes nothing early.
    #[must_use]
    pub fn journal_cutoff(&self) -> Option<Moment> {
        let policies = self.state().retaining_policies(self.moment());
        policies.map(|policy| policy.journal_days.retention_cutoff(self.moment())).min()?
    }

    /// Counts the people whose details were last used before a time. It scans their index.
    #[must_use]
    pub fn details_unused_since(&self, time: Moment) -> u64 {
        self.state().details.count_unused_since(time)
    }

    /// Whether a booking awaits its patient's decision although they are covered again.
    #[must_use]
    pub fn coverage_returned(&self, id: CommitmentId) -> bool {
        self.state().coverage_returned(id)
    }

    /// Iterates over a person's bookings that their institution will not cover, and that have no
    /// other legal basis. Each comes with that institution.
    pub fn uncovered_bookings(
        &self,
        person: PersonId,
    ) -> impl Iterator<Item = (CommitmentId, InstitutionCode)> {
        let state = self.state();
        state.live_commitments_of_person(person).filter_map(move |id| {
            let booking = state.commitments.get(id.0)?;
            let visit =
                state.access_request(booking.place, Action::Receive, state.moment, 0).ok()?;
            let patient = state.patient(Some(person), visit.starts_at).ok()??;
            let is_pending = booking.status == Status::Booked && booking.basis().is_none();
            (is_pending && patient.authorise(&visit).is_err()).then_some((id, visit.institution))
        })
    }
}
