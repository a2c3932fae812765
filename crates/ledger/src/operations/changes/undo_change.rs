//! Undo a recent change.

use crate::limits::{POLICIES_MAX, UNDO_STEPS_PER_COMMAND};
use crate::model::{
    Affiliation, ChangeKind, Institution, InstitutionCode, PersonId, PolicyVersion, Revision, Role,
    UndoAction, UndoStep, UndoSubject,
};
use crate::state::ApplyContext;
use crate::state::changes::FIRST_SUBJECT;
use crate::{Done, EventKind, Rejection};
use alloc::vec::Vec;

/// Restores the next [`UNDO_STEPS_PER_COMMAND`] records of a change, each with its usual events.
/// The caller repeats it until the change has no cursor.
///
/// A record stays as it is if a later change wrote it, or if restoring it would leave patients
/// behind. Its step remains, so that another undo can try again.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct UndoChange {
    /// The change's ID.
    pub change: u64,
}

impl UndoChange {
    /// Rejections, in order: [`Rejection::UnknownChange`], [`Rejection::RoleMissing`] for a role
    /// that cannot make such a change.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let id = Revision(self.change);
        let change = context
            .state
            .changes
            .get(id)
            .filter(|it| context.moment < it.deadline())
            .ok_or(Rejection::UnknownChange)?;
        match (change.kind, context.author.map(|author| author.role)) {
            (_, Some(Role::Operator))
            | (ChangeKind::FeedImported { .. }, _)
            | (ChangeKind::ServiceClosure { .. }, Some(Role::Facility)) => {}
            _ => return Err(Rejection::RoleMissing),
        }

        let kind = change.kind;
        let before = change.remaining;
        let mut steps: Vec<_> = context
            .state
            .changes
            .steps_from(id, change.cursor.unwrap_or(FIRST_SUBJECT))
            .take(UNDO_STEPS_PER_COMMAND + 1)
            .map(|(subject, step)| (subject, step.clone()))
            .collect();
        let next = if steps.len() > UNDO_STEPS_PER_COMMAND { steps.pop() } else { None };
        let mut count = 0;
        for (subject, step) in steps {
            if context.undo_step(id, subject, &step) {
                context.state.changes.remove_step(id, subject);
                count += 1;
            }
        }
        if kind == ChangeKind::MedicinesReplaced && count > 0 {
            context.on_medicines_changed(count);
        }

        context.state.changes.update(id, |change| {
            change.is_open = false;
            change.restored += before - change.remaining;
            change.cursor = next.map(|(subject, _)| subject);
        });
        Ok(Done::Empty)
    }
}

impl ApplyContext<'_> {
    /// Restores one record. Returns whether the step is done.
    fn undo_step(&mut self, id: Revision, subject: UndoSubject, step: &UndoStep) -> bool {
        use {UndoAction as Action, UndoSubject as Subject};
        if self.state.changes.steps_about(subject).any(|other| other.revision > step.revision) {
            return false;
        }

        match (subject, &step.action) {
            (_, Action::KeepValue) => true,
            (_, Action::RestorePolicy { before }) => self.restore_policy(*before),
            (Subject::InstitutionRecord { institution }, Action::RestoreInstitution { before }) => {
                self.restore_institution(institution, before);
                true
            }
            (Subject::MedicineRecord { medicine }, Action::RestoreMedicine { before }) => {
                self.state.care_mut().put_medicine(medicine, (**before).clone());
                true
            }
            (Subject::FacilityCodes { facility }, Action::RestoreCodes { before, after }) => {
                self.restore_codes(facility, before, after)
            }
            (Subject::FacilityData { facility }, Action::RestoreProfile { before, after }) => {
                self.restore_profile(facility, before, after)
            }
            (Subject::WardBeds { service }, Action::RestoreBeds { before, after }) => {
                self.restore_beds(service, *before, *after)
            }
            (Subject::NewFacility { facility }, Action::RemoveFacility { aliases, services }) => {
                self.remove_facility(facility, *aliases, *services)
            }
            (Subject::NewService { service }, _) => self.remove_service(service),
            (Subject::ClosedFacility { facility }, Action::RestoreFacility { closure }) => {
                self.restore_facility(facility, closure)
            }
            (Subject::ClosedService { service }, Action::RestoreService { timetable }) => {
                self.restore_service(id, service, timetable.as_deref())
            }
            (Subject::PersonCoverage { person, .. }, Action::RestoreCoverage { before, after }) => {
                self.restore_coverage(person, *before, *after)
            }
            // An agenda returns only with its service.
            _ => false,
        }
    }

    fn restore_policy(&mut self, version: PolicyVersion) -> bool {
        let policies = &self.state.legal_bases.policies;
        let Some(policy) =
            policies.get(version.0.into()).filter(|_| policies.len() < POLICIES_MAX).cloned()
        else {
            return false;
        };

        self.install_policy(policy);
        true
    }

    fn restore_institution(&mut self, code: InstitutionCode, before: &Institution) {
        // A replay of the event would keep the current holidays if it had none.
        let mut institution = before.clone();
        institution.holidays.0.get_or_insert_default();
        self.write_institution(code, institution);
    }

    fn restore_coverage(
        &mut self,
        person: PersonId,
        before: Option<Affiliation>,
        after: Affiliation,
    ) -> bool {
        // An erased or merged record has no affiliations.
        let record = self.state.people.record(person);
        if !record.is_some_and(|record| record.affiliations().any(|it| *it == after)) {
            return false;
        }

        self.state.people.update(person, |record| match before {
            Some(before) => record.put_affiliation(before),
            None => record.remove_affiliation(after.institution),
        });
        let affiliation = before.unwrap_or(Affiliation { until: after.from, ..after });
        self.emit(None, EventKind::AffiliationChanged { person, affiliation });
        self.settle_covered_bookings(person);
        true
    }
}
