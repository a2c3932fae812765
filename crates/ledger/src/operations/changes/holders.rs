//! Decides which records and fields an undo must leave alone, and explains why.

use crate::model::{
    FacilityId, Fields, KeptRecord, Obstacle, RecordField, Revision, ServiceId, UndoAction,
    UndoStep, UndoSubject,
};
use crate::state::State;
use alloc::vec::Vec;

/// How much of a record an undo can restore.
pub(super) struct FieldPlan<T> {
    /// The record now.
    pub current: T,
    /// The record afterwards.
    pub restored: T,
    /// The fields that stay.
    pub kept: Vec<RecordField>,
    /// The step's new `after`, which differs from its `before` only in those fields.
    pub rest: T,
    /// Whether every field of the step stays.
    pub is_stuck: bool,
}

impl<T: Fields> FieldPlan<T> {
    /// Whether the undo changes the record.
    pub fn writes(&self) -> bool {
        self.restored != self.current
    }
}

/// Whether a step decided the value of a field.
fn decides(subject: UndoSubject, step: &UndoStep, field: RecordField) -> bool {
    match &step.action {
        // A sheet's empty cells are filled from the cluster, so repeating them confirms nothing.
        UndoAction::KeepValue => !matches!(subject, UndoSubject::FacilityData { .. }),
        action => action.fields().is_none_or(|fields| fields.contains(&field)),
    }
}

impl State {
    /// Returns the newest change that wrote a record, or one of its fields, after `step` did.
    pub(super) fn holder(
        &self,
        subject: UndoSubject,
        step: &UndoStep,
        field: Option<RecordField>,
    ) -> Option<Revision> {
        self.changes
            .steps_in_force(subject)
            .filter(|(_, other)| other.revision > step.revision)
            .find(|(_, other)| field.is_none_or(|field| decides(subject, other, field)))
            .map(|(id, _)| id)
    }

    /// Plans to restore each field that a step changed, unless something has written it since.
    pub(super) fn plan_fields<T: Fields>(
        &self,
        subject: UndoSubject,
        step: &UndoStep,
        [before, after, current]: [&T; 3],
    ) -> FieldPlan<T> {
        let changed = before.differences(after);
        let wrong = before.differences(current);
        let rewritten = after.differences(current);
        let mut plan = FieldPlan {
            current: current.clone(),
            restored: current.clone(),
            kept: Vec::new(),
            rest: before.clone(),
            is_stuck: false,
        };

        for field in changed.iter().copied().filter(|it| wrong.contains(it)) {
            if rewritten.contains(&field) || self.holder(subject, step, Some(field)).is_some() {
                plan.kept.push(field);
                plan.rest.copy_field(after, field);
            } else {
                plan.restored.copy_field(before, field);
            }
        }
        plan.is_stuck = !changed.is_empty() && plan.kept == changed;
        plan
    }

    /// Explains a step that an undo left, with one entry per obstacle.
    pub(crate) fn explain_step(
        &self,
        id: Revision,
        subject: UndoSubject,
        step: &UndoStep,
    ) -> Vec<KeptRecord> {
        let obstacle = |field| self.obstacle(id, subject, step, field);
        let mut all: Vec<KeptRecord> = Vec::new();
        let mut add = |obstacle, field: Option<RecordField>, setting: Option<&'static str>| {
            let index = all.iter().position(|it| it.obstacle == obstacle).unwrap_or_else(|| {
                all.push(KeptRecord {
                    subject,
                    fields: Vec::new(),
                    settings: Vec::new(),
                    obstacle,
                });
                all.len() - 1
            });
            all[index].fields.extend(field);
            all[index].settings.extend(setting);
        };

        let settings = self.kept_settings(step);
        match step.action.fields() {
            Some(fields) => {
                fields.into_iter().for_each(|it| add(obstacle(Some(it)), Some(it), None))
            }
            // An agenda stays with its service, and a repeated value has nothing to restore.
            None if matches!(
                step.action,
                UndoAction::KeepValue | UndoAction::RestoreAgenda { .. }
            ) => {}
            None if settings.is_empty() => add(obstacle(None), None, None),
            None => {
                for (key, holder) in settings {
                    add(holder.map_or_else(|| obstacle(None), Obstacle::Change), None, Some(key));
                }
            }
        }
        all
    }

    fn obstacle(
        &self,
        id: Revision,
        subject: UndoSubject,
        step: &UndoStep,
        field: Option<RecordField>,
    ) -> Obstacle {
        if step.action == UndoAction::RecomputeSlots {
            return Obstacle::Bookings;
        }
        if let Some(holder) = self.holder(subject, step, field) {
            return Obstacle::Change(holder);
        }
        if self
            .plan_hours(subject, step)
            .zip(field)
            .is_some_and(|(it, own)| !it.kept.contains(&own))
        {
            return Obstacle::Bookings;
        }

        // An earlier change was undone or made again after this one.
        let overtaking = self.changes.steps_about(subject).find(|(other_id, other)| {
            *other_id > id
                && other.revision < step.revision
                && other.action != UndoAction::KeepValue
                && field.is_none_or(|field| decides(subject, other, field))
        });
        let related = || self.related_subjects(subject).find_map(|it| self.holder(it, step, None));
        match (overtaking.map(|(id, _)| id).or_else(related), &step.action) {
            (Some(holder), _) => Obstacle::Change(holder),
            (
                None,
                UndoAction::RemoveFacility { .. }
                | UndoAction::RemoveService
                | UndoAction::ReturnFacility { .. }
                | UndoAction::ReturnService { .. }
                | UndoAction::RepeatFacilityClosure { .. }
                | UndoAction::RepeatServiceClosure { .. },
            ) => Obstacle::Use,
            (None, _) => Obstacle::Edit,
        }
    }

    /// Returns the other records whose changes can hold this one: closures and confirmed beds.
    fn related_subjects(&self, subject: UndoSubject) -> impl Iterator<Item = UndoSubject> {
        let closed_facility = |facility: FacilityId| {
            self.require_open_facility(facility)
                .err()
                .map(|_| UndoSubject::ClosedFacility { facility })
        };
        let closed_service = |service: ServiceId| {
            self.require_open_service(service).err().map(|_| UndoSubject::ClosedService { service })
        };

        let mut all = Vec::new();
        match subject {
            UndoSubject::FacilityCodes { facility } | UndoSubject::FacilityData { facility } => {
                all.extend(closed_facility(facility));
            }
            UndoSubject::NewFacility { facility } => {
                let record = self.facilities.get(facility.0.into());
                let services = record.into_iter().flat_map(|it| &it.services);
                all.extend(closed_facility(facility));
                all.extend(services.map(|&(_, service)| UndoSubject::WardBeds { service }));
            }
            UndoSubject::NewService { service } => all.push(UndoSubject::WardBeds { service }),
            UndoSubject::WardBeds { service } | UndoSubject::ClinicHours { service } => {
                all.extend(closed_service(service));
            }
            UndoSubject::ClosedService { service } => {
                let record = self.services.get(service.0.into());
                all.extend(record.and_then(|it| closed_facility(it.facility)));
            }
            _ => {}
        }
        all.into_iter()
    }
}
