//! Undoes a change to a facility's data, an institution or a medicine, field by field.

use super::holders::FieldPlan;
use super::restored::Restored;
use crate::model::{
    FacilityId, FacilityProfile, Fields, Institution, InstitutionCode, Medicine, MedicineId,
    UndoAction, UndoStep, UndoSubject,
};
use crate::state::ApplyContext;
use alloc::sync::Arc;
use alloc::vec::Vec;

impl<T: Fields> FieldPlan<T> {
    /// Describes the plan's result, given the action for a record's values before and after a
    /// change. Returns `None` if the whole step stays.
    pub(super) fn into_restored(
        self,
        subject: UndoSubject,
        before: &T,
        action: impl Fn(T, T) -> UndoAction,
    ) -> Option<Restored> {
        if self.is_stuck {
            return None;
        }

        let writes = self.writes();
        let rest = (!self.kept.is_empty()).then(|| action(before.clone(), self.rest));
        let inverse = writes.then(|| (subject, action(self.current, self.restored)));
        Some(Restored { inverse: Vec::from_iter(inverse), rest, outdated: Vec::new() })
    }
}

impl ApplyContext<'_> {
    pub(super) fn restore_profile(
        &mut self,
        facility: FacilityId,
        step: &UndoStep,
        [before, after]: [&FacilityProfile; 2],
    ) -> Option<Restored> {
        let subject = UndoSubject::FacilityData { facility };
        let current = &self.state.require_open_facility(facility).ok()?.profile;
        let plan = self.state.plan_fields(subject, step, [before, after, current]);
        let outdated = self.state.clinics_outdated_by_profile(facility, &plan, step.revision);

        if plan.writes() {
            self.write_profile(facility, plan.restored.clone());
        }
        let restored = plan.into_restored(subject, before, |before, after| {
            UndoAction::RestoreProfile { before: Arc::new(before), after: Arc::new(after) }
        })?;
        Some(Restored { outdated, ..restored })
    }

    /// A step from before feature level 12 has no `after`, and takes the current value for it.
    pub(super) fn restore_institution(
        &mut self,
        institution: InstitutionCode,
        step: &UndoStep,
        before: &Institution,
        after: Option<&Institution>,
    ) -> Option<Restored> {
        let subject = UndoSubject::InstitutionRecord { institution };
        let current = self.state.institutions.get(&institution)?;
        let values = [before, after.unwrap_or(current), current].map(with_holidays);
        let plan = self.state.plan_fields(subject, step, values.each_ref());
        let outdated = self.state.clinics_outdated_by_holidays(institution, &plan, step.revision);

        if plan.writes() {
            self.write_institution(institution, plan.restored.clone());
        }
        let restored = plan.into_restored(subject, &values[0], |before, after| {
            let after = Some(Arc::new(after));
            UndoAction::RestoreInstitution { before: Arc::new(before), after }
        })?;
        Some(Restored { outdated, ..restored })
    }

    /// Treats a missing `after` like [`Self::restore_institution`].
    pub(super) fn restore_medicine(
        &mut self,
        medicine: MedicineId,
        step: &UndoStep,
        before: &Medicine,
        after: Option<&Medicine>,
    ) -> Option<Restored> {
        let subject = UndoSubject::MedicineRecord { medicine };
        let current = self.state.care.medicines.get(medicine.0.into())?;
        let plan =
            self.state.plan_fields(subject, step, [before, after.unwrap_or(current), current]);

        if plan.writes() {
            self.state.care_mut().put_medicine(medicine, plan.restored.clone());
        }
        plan.into_restored(subject, before, |before, after| {
            let after = Some(Arc::new(after));
            UndoAction::RestoreMedicine { before: Arc::new(before), after }
        })
    }

    /// Restores a whole record, as an undo does below feature level 12. Only the fields of a
    /// profile that staff have edited since stay.
    pub(super) fn overwrite_record(
        &mut self,
        subject: UndoSubject,
        action: &UndoAction,
    ) -> Option<Restored> {
        use {UndoAction as Action, UndoSubject as Subject};
        fn pick<T: Clone + PartialEq>([before, after, now]: [&Option<T>; 3]) -> Option<T> {
            if now == after { before.clone() } else { now.clone() }
        }

        match (subject, action) {
            (
                Subject::InstitutionRecord { institution },
                Action::RestoreInstitution { before, .. },
            ) => {
                self.write_institution(institution, with_holidays(before));
            }
            (Subject::MedicineRecord { medicine }, Action::RestoreMedicine { before, .. }) => {
                self.state.care_mut().put_medicine(medicine, (**before).clone());
            }
            (Subject::FacilityData { facility }, Action::RestoreProfile { before, after }) => {
                let now = &self.state.require_open_facility(facility).ok()?.profile;
                let profile = FacilityProfile {
                    telephone: pick([&before.telephone, &after.telephone, &now.telephone]),
                    address: pick([&before.address, &after.address, &now.address]),
                    capabilities: pick([
                        &before.capabilities,
                        &after.capabilities,
                        &now.capabilities,
                    ]),
                    ..(**before).clone()
                };
                self.write_profile(facility, profile);
            }
            _ => return None,
        }
        Some(Restored::default())
    }

    fn write_profile(&mut self, id: FacilityId, profile: FacilityProfile) {
        self.state.facilities.update(id.0.into(), |facility| facility.profile = profile);
        self.publish_facility(id);
    }
}

/// Makes an absent list of holidays an empty one. A replay of an institution's event would keep the
/// current holidays if it had none.
fn with_holidays(institution: &Institution) -> Institution {
    let mut institution = institution.clone();
    institution.holidays.get_or_insert_default();
    institution
}
