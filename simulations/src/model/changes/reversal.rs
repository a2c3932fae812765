//! Records an undo as a change of its own.

use super::{Step, Value};
use crate::model::Model;
use ledger::model::{Revision, ServiceId, UndoOrigin, UndoProgress, UndoSubject};

/// The records that an undo wrote, each with its values before and after.
pub(super) type Writes = Vec<(UndoSubject, Option<(Value, Value)>)>;

impl Model {
    /// Undoes one step, and adds its inverse to the undo's change.
    pub(super) fn undo_reversibly(
        &mut self,
        id: Revision,
        subject: UndoSubject,
        step: &Step,
        progress: &mut UndoProgress,
        outdated: &mut Vec<ServiceId>,
    ) {
        let writes = match (subject, &step.values) {
            (_, None) => {
                self.set_step(id, subject, None);
                Some(vec![(subject, None)])
            }
            (UndoSubject::ClinicSlots { service }, _) => {
                // The generated commands carry no slots, so a clinic with a schedule stays.
                let is_done = self.services[&service].timetable.is_none();
                is_done.then(|| self.set_step(id, subject, None)).map(|()| Vec::new())
            }
            (UndoSubject::ActivePolicy, _) => self.undo_policy(id, step),
            (_, Some((before, _))) if before.has_fields() => {
                self.undo_fields(id, subject, step, outdated)
            }
            (_, Some((before, after))) => {
                let writes = self.plan_writes(subject, before, after, progress.undo);
                self.undo_record(id, subject, step).then(|| self.confirm_writes(writes))
            }
        };
        let Some(writes) = writes else { return };

        if let UndoSubject::ClosedService { service } = subject {
            let record = &self.services[&service];
            let institution = self.facilities[&record.facility].profile.institution;
            let is_changed = self.institutions[&institution].changed > Some(step.revision);
            outdated.extend((record.timetable.is_some() && is_changed).then_some(service));
        }
        progress.has_restored = true;
        if !writes.is_empty() {
            let change = &self.changes.all[&id].record;
            let origin = UndoOrigin { change: id, is_reversal: !change.is_reversal() };
            let kind = change.kind;
            let started = progress.undo.filter(|it| self.changes.all.contains_key(it));
            let undo = *progress.undo.insert(started.unwrap_or(self.revision));
            let steps = writes.into_iter().map(|(subject, values)| {
                (subject, Step { revision: step.revision, values, knows_after: true })
            });
            self.add_steps(undo, kind, Some(origin), steps.collect());
        }
    }

    /// Replaces or removes a step.
    pub(super) fn set_step(&mut self, id: Revision, subject: UndoSubject, step: Option<Step>) {
        let steps = &mut self.changes.all.get_mut(&id).expect("the change was found").steps;
        steps.remove(&subject);
        steps.extend(step.map(|step| (subject, step)));
    }

    /// Returns what restoring a whole record would write.
    fn plan_writes(
        &self,
        subject: UndoSubject,
        before: &Value,
        after: &Value,
        undo: Option<Revision>,
    ) -> Writes {
        use UndoSubject as Subject;
        let removals = |records: Vec<(UndoSubject, Value)>| -> Writes {
            records.into_iter().map(|(it, value)| (it, Some((value, Value::Absent)))).collect()
        };
        let values = match (subject, before) {
            (Subject::NewFacility { facility }, Value::Absent) => {
                let services = self.facilities[&facility].services.values().copied();
                let closed = services.filter(|id| !self.services[id].open).collect();
                (Value::WithdrawnFacility(closed), Value::Absent)
            }
            (Subject::NewFacility { facility }, _) => {
                (Value::Absent, Value::Present(self.sizes_of(facility)))
            }
            (Subject::NewService { service }, Value::Absent) => {
                (Value::WithdrawnService(self.services[&service].open), Value::Absent)
            }
            (Subject::NewService { .. }, _) => (Value::Absent, Value::Present([0; 2])),
            (Subject::ClosedFacility { facility }, Value::ClosedFacility(into)) => {
                return removals(self.observe_facility(facility, *into));
            }
            (Subject::ClosedFacility { facility }, Value::OpenFacility(closure)) => {
                if self.require_open_facility(facility).is_ok() {
                    return Vec::new();
                }
                (Value::ClosedFacility(closure.into), Value::Absent)
            }
            (Subject::ClosedService { service }, Value::EmptyService(_)) => {
                return removals(self.observe_service(service));
            }
            (Subject::ClosedService { service }, _) => {
                let service = &self.services[&service];
                let facility = Subject::ClosedFacility { facility: service.facility };
                let undo = undo.and_then(|id| self.changes.all.get(&id));
                if undo.is_some_and(|change| change.steps.contains_key(&facility)) {
                    return Vec::new();
                }
                (Value::EmptyService(service.open), Value::Absent)
            }
            _ => (after.clone(), before.clone()),
        };
        vec![(subject, Some(values))]
    }

    /// Drops the planned write of a service that was open already and got no slots.
    fn confirm_writes(&self, mut writes: Writes) -> Writes {
        writes.retain(|write| match write {
            (UndoSubject::ClosedService { service }, Some((Value::EmptyService(true), _))) => {
                self.has_slots(*service)
            }
            _ => true,
        });
        writes
    }
}
