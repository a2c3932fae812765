//! Undo a recent change.

use super::restored::Restored;
use crate::digest::{Digester, Digestible};
use crate::limits::UNDO_STEPS_PER_COMMAND;
use crate::model::{
    ChangeKind, Feature, RecentChange, Revision, Role, UndoAction, UndoOrigin, UndoProgress,
    UndoStep, UndoSubject,
};
use crate::operations::PutSchedule;
use crate::state::changes::{FIRST_SUBJECT, Steps};
use crate::state::{ApplyContext, State};
use crate::{Done, Rejection};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// Restores the next [`UNDO_STEPS_PER_COMMAND`] records of a change, or the next clinic, each with
/// its usual events. The caller repeats it until the change has no cursor.
///
/// A record stays as it is if a later change wrote it, or if restoring it would leave patients
/// behind. Its step remains, so that another undo can try again.
///
/// From feature level 12, the undo is recorded as a change of its own. One step can clear the way
/// for another, so the remaining steps are tried again until a pass restores nothing.
#[derive(Clone, Debug, PartialEq, Eq, RequiredLevel)]
pub struct UndoChange {
    /// The change's ID.
    pub change: u64,
    /// The slots for [`Ledger::next_undo_schedule`](crate::Ledger::next_undo_schedule). Without
    /// them, that clinic stays as it is.
    #[added(ReversibleUndo)]
    pub schedule: Option<Arc<PutSchedule>>,
}

/// The schedule is excluded from the request's hash, because a retry carries the next clinic's.
impl Digestible for UndoChange {
    fn feed(&self, digester: &mut Digester) {
        self.change.feed(digester);
    }
}

/// One command of an undo.
struct Batch<'a> {
    id: Revision,
    change: RecentChange,
    progress: UndoProgress,
    schedule: Option<&'a PutSchedule>,
}

impl UndoChange {
    /// Creates a command that carries no slots.
    #[must_use]
    pub const fn new(change: u64) -> Self {
        Self { change, schedule: None }
    }

    /// Rejections, in order: [`Rejection::UnknownChange`], [`Rejection::RoleMissing`] for a role
    /// that cannot make such a change, [`Rejection::ScheduleMoved`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let id = Revision(self.change);
        let change = context
            .state
            .changes
            .get(id)
            .filter(|it| context.moment < it.deadline())
            .ok_or(Rejection::UnknownChange)?
            .clone();
        match (change.kind, context.author.map(|author| author.role)) {
            (_, Some(Role::Operator))
            | (ChangeKind::FeedImported { .. }, _)
            | (
                ChangeKind::ServiceClosure { .. } | ChangeKind::HoursPublished { .. },
                Some(Role::Facility),
            ) => {}
            _ => return Err(Rejection::RoleMissing),
        }
        let schedule = self.schedule.as_deref();
        if schedule.is_some_and(|put| !context.state.is_next_undo_schedule(id, put)) {
            return Err(Rejection::ScheduleMoved);
        }

        let progress = change.progress.unwrap_or(UndoProgress { undo: None, has_restored: false });
        context.undo_batch(Batch { id, change, progress, schedule });
        Ok(Done::Empty)
    }
}

impl State {
    fn is_next_undo_schedule(&self, id: Revision, put: &PutSchedule) -> bool {
        let version = self.timetable_of(put.service).map(|it| it.version);
        version == Some(put.timetable.version)
            && self.next_undo_schedule(id).is_some_and(|(service, schedule)| {
                service == put.service && schedule == put.timetable.schedule
            })
    }

    /// Returns the steps of the next command, and the subject that follows them.
    fn next_steps(&self, batch: &Batch<'_>) -> (Vec<(UndoSubject, UndoStep)>, Option<UndoSubject>) {
        let mut steps = Vec::new();
        let first = batch.change.cursor.unwrap_or(FIRST_SUBJECT);
        for (subject, step) in self.changes.steps_from(batch.id, first) {
            // Clinics sort last, so each gets a command of its own.
            if steps.len() >= if subject.is_clinic() { 1 } else { UNDO_STEPS_PER_COMMAND } {
                return (steps, Some(subject));
            }
            steps.push((subject, step.clone()));
        }
        (steps, None)
    }
}

impl ApplyContext<'_> {
    fn undo_batch(&mut self, mut batch: Batch<'_>) {
        let id = batch.id;
        let is_reversible = self.state.level.supports(Feature::ReversibleUndo);
        let (steps, next) = self.state.next_steps(&batch);

        let mut count = 0;
        let mut outdated = Vec::new();
        for (subject, UndoStep { revision, action }) in steps {
            let Some(restored) = self.undo_step(&batch, subject, &UndoStep { revision, action })
            else {
                continue;
            };
            match restored.rest {
                Some(action) => {
                    self.state.changes.put_step(id, subject, UndoStep { revision, action })
                }
                None => self.state.changes.remove_step(id, subject),
            }
            if is_reversible {
                self.record_inverse(&mut batch, revision, restored.inverse);
            }
            outdated.extend(restored.outdated);
            count += 1;
        }
        if batch.change.kind == ChangeKind::MedicinesReplaced && count > 0 {
            self.on_medicines_changed(count);
        }

        self.state.changes.update(id, |change| {
            change.restored += batch.change.remaining - change.remaining;
        });
        for service in outdated {
            let step = UndoStep { revision: self.revision, action: UndoAction::RecomputeSlots };
            self.state.changes.add_step(id, UndoSubject::ClinicSlots { service }, step);
        }

        let has_restored = is_reversible && (batch.progress.has_restored || count > 0);
        let progress =
            UndoProgress { has_restored: has_restored && next.is_some(), ..batch.progress };
        self.state.changes.update(id, |change| {
            let next_pass = (has_restored && change.remaining > 0).then_some(FIRST_SUBJECT);
            change.is_open = false;
            change.cursor = next.or(next_pass);
            change.progress = (is_reversible && change.cursor.is_some()).then_some(progress);
        });
    }

    /// Adds steps to the change that records this undo.
    fn record_inverse(&mut self, batch: &mut Batch<'_>, revision: Revision, steps: Steps) {
        if steps.is_empty() {
            return;
        }
        let origin = UndoOrigin { change: batch.id, is_reversal: !batch.change.is_reversal() };
        let started = batch.progress.undo.filter(|id| self.state.changes.get(*id).is_some());
        let undo = started.unwrap_or_else(|| self.add_change(batch.change.kind, Some(origin)));
        batch.progress.undo = Some(undo);

        self.state.changes.update(undo, |change| change.ended = self.moment);
        for (subject, action) in steps {
            self.state.changes.add_step(undo, subject, UndoStep { revision, action });
        }
    }

    /// Restores one record, or some of its fields. Returns `None` if it stays as it is.
    fn undo_step(
        &mut self,
        batch: &Batch<'_>,
        subject: UndoSubject,
        step: &UndoStep,
    ) -> Option<Restored> {
        use {UndoAction as Action, UndoSubject as Subject};
        if !self.state.level.supports(Feature::ReversibleUndo) {
            return self.undo_record(batch, subject, step);
        }

        match (subject, &step.action) {
            (_, Action::KeepValue) => Some(Restored::undone_by(subject, Action::KeepValue)),
            (_, Action::RestorePolicy { .. }) => self.restore_policy(step),
            (Subject::FacilityData { facility }, Action::RestoreProfile { before, after }) => {
                self.restore_profile(facility, step, [before, after])
            }
            (
                Subject::InstitutionRecord { institution },
                Action::RestoreInstitution { before, after },
            ) => self.restore_institution(institution, step, before, after.as_deref()),
            (Subject::MedicineRecord { medicine }, Action::RestoreMedicine { before, after }) => {
                self.restore_medicine(medicine, step, before, after.as_deref())
            }
            (_, Action::RestoreHours { before, .. }) => {
                self.restore_hours(subject, step, before, batch.schedule)
            }
            (Subject::ClinicSlots { service }, _) => self.recompute_slots(service, batch.schedule),
            _ => self.undo_record(batch, subject, step),
        }
    }

    /// Restores a record as a whole, unless a later change wrote it.
    fn undo_record(
        &mut self,
        batch: &Batch<'_>,
        subject: UndoSubject,
        step: &UndoStep,
    ) -> Option<Restored> {
        use {UndoAction as Action, UndoSubject as Subject};
        if self.state.holder(subject, step, None).is_some() {
            return None;
        }

        match (subject, &step.action) {
            (_, Action::KeepValue) => Some(Restored::default()),
            (_, Action::RestorePolicy { before, .. }) => self.overwrite_policy(*before),
            (Subject::FacilityCodes { facility }, Action::RestoreCodes { before, after }) => {
                self.restore_codes(facility, before, after)
            }
            (Subject::WardBeds { service }, Action::RestoreBeds { before, after }) => {
                self.restore_beds(service, *before, *after)
            }
            (Subject::NewFacility { facility }, Action::RemoveFacility { aliases, services }) => {
                self.remove_facility(facility, *aliases, *services)
            }
            (Subject::NewFacility { facility }, Action::ReturnFacility { closed }) => {
                self.return_facility(facility, closed)
            }
            (Subject::NewService { service }, Action::RemoveService) => {
                self.remove_service(service)
            }
            (Subject::NewService { service }, Action::ReturnService { is_open }) => {
                self.return_service(service, *is_open)
            }
            (Subject::ClosedFacility { facility }, Action::RestoreFacility { closure }) => {
                self.restore_facility(facility, closure)
            }
            (Subject::ClosedFacility { facility }, Action::RepeatFacilityClosure { into }) => {
                self.repeat_facility_closure(facility, *into)
            }
            (Subject::ClosedService { service }, Action::RestoreService { timetable }) => {
                let undo = batch.progress.undo;
                let restored =
                    self.restore_service(batch.id, undo, service, timetable.as_deref())?;
                let is_outdated = self.state.has_missed_holidays(service, step.revision);
                Some(Restored {
                    outdated: Vec::from_iter(is_outdated.then_some(service)),
                    ..restored
                })
            }
            (Subject::ClosedService { service }, Action::RepeatServiceClosure { stays_open }) => {
                self.repeat_service_closure(service, *stays_open)
            }
            (Subject::PersonCoverage { person, .. }, Action::RestoreCoverage { before, after }) => {
                self.restore_coverage(person, *before, *after)
            }
            (Subject::PersonCoverage { person, .. }, Action::ReturnCoverage { before }) => {
                self.return_coverage(person, *before)
            }
            // An agenda returns only with its service.
            (Subject::ClosedAgenda { .. }, _) => None,
            (_, action) => self.overwrite_record(subject, action),
        }
    }
}
