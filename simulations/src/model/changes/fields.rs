//! Undoing a change field by field.

use super::reversal::Writes;
use super::{Step, Value};
use crate::model::Model;
use ledger::model::{Day, FacilityId, InstitutionCode, Revision, ServiceId, UndoSubject};
use std::collections::{BTreeMap, BTreeSet};

/// The most fields that a record has.
const FIELDS_MAX: usize = 9;

/// Each facility's time zone and holidays.
type Calendars = BTreeMap<FacilityId, (String, BTreeSet<Day>)>;

impl Value {
    pub(super) const fn has_fields(&self) -> bool {
        matches!(self, Self::Profile(_) | Self::Institution(_) | Self::Medicine(_) | Self::Hours(_))
    }

    /// Returns this record with the field at `index` taken from another.
    fn with_field(&self, index: usize, source: &Self) -> Self {
        let mut result = self.clone();
        macro_rules! copy {
            ($to:ident, $from:ident: $($field:ident),*) => {{
                let mut indices = 0..;
                $(if indices.next() == Some(index) {
                    $to.$field.clone_from(&$from.$field);
                })*
            }};
        }
        match (&mut result, source) {
            (Self::Profile(to), Self::Profile(from)) => copy!(to, from: name, institution, level,
                position, municipality, zone, telephone, address, capabilities),
            (Self::Institution(to), Self::Institution(from)) => copy!(to, from: name, holidays),
            (Self::Medicine(to), Self::Medicine(from)) => copy!(to, from: name, group),
            (Self::Hours(to), Self::Hours(from)) => {
                copy!(to, from: shifts, horizon_days, release_minute, overbooking, contact);
            }
            _ => unreachable!("both values are records of one kind"),
        }
        result
    }

    fn differs_in(&self, index: usize, other: &Self) -> bool {
        self.with_field(index, other) != *self
    }

    fn normalized(&self) -> Self {
        let mut value = self.clone();
        if let Self::Institution(institution) = &mut value {
            institution.holidays.get_or_insert_default();
        }
        value
    }
}

impl Model {
    /// Restores the fields that nothing has written since. Returns `None` if the step stays whole.
    pub(super) fn undo_fields(
        &mut self,
        id: Revision,
        subject: UndoSubject,
        step: &Step,
        outdated: &mut Vec<ServiceId>,
    ) -> Option<Writes> {
        let (before, after) = step.values.as_ref()?;
        let current = self.current_value(subject)?.normalized();
        let before = before.normalized();
        let after = if step.knows_after { after.normalized() } else { current.clone() };

        let changed: Vec<_> = (0..FIELDS_MAX).filter(|it| before.differs_in(*it, &after)).collect();
        let (kept, freed): (Vec<usize>, Vec<usize>) = changed
            .iter()
            .filter(|it| before.differs_in(**it, &current))
            .partition(|it| after.differs_in(**it, &current) || self.is_held(subject, step, **it));
        // The generated commands carry no slots, so no hours can be written.
        let lacks_slots = subject.is_clinic() && !freed.is_empty();
        if lacks_slots || (!changed.is_empty() && kept == changed) {
            return None;
        }

        let rest = kept.iter().fold(before.clone(), |rest, it| rest.with_field(*it, &after));
        let restored = freed.iter().fold(current.clone(), |all, it| all.with_field(*it, &before));
        let rest =
            Step { revision: step.revision, values: Some((before, rest)), knows_after: true };
        self.set_step(id, subject, (!kept.is_empty()).then_some(rest));
        if freed.is_empty() {
            return Some(Vec::new());
        }

        let calendars = self.calendars();
        self.write_value(subject, restored.clone());
        outdated.extend(self.outdated_clinics(&calendars, step.revision));
        Some(vec![(subject, Some((current, restored)))])
    }

    fn is_held(&self, subject: UndoSubject, step: &Step, field: usize) -> bool {
        let mut later =
            self.changes.steps_in_force(subject).filter(|it| it.revision > step.revision);
        later.any(|other| match &other.values {
            None => !matches!(subject, UndoSubject::FacilityData { .. }),
            Some((before, after)) => !other.knows_after || before.differs_in(field, after),
        })
    }

    fn current_value(&self, subject: UndoSubject) -> Option<Value> {
        Some(match subject {
            UndoSubject::FacilityData { facility } => {
                Value::Profile(self.require_open_facility(facility).ok()?.profile.clone())
            }
            UndoSubject::InstitutionRecord { institution } => {
                Value::Institution(self.institutions[&institution].clone())
            }
            UndoSubject::MedicineRecord { medicine } => {
                Value::Medicine(self.care.medicines[usize::from(medicine.0)].clone())
            }
            UndoSubject::ClinicHours { service } => {
                Value::Hours(self.services[&service].timetable.as_ref()?.schedule.hours())
            }
            _ => unreachable!("{subject:?} has no fields"),
        })
    }

    fn write_value(&mut self, subject: UndoSubject, value: Value) {
        match (subject, value) {
            (UndoSubject::FacilityData { facility }, Value::Profile(profile)) => {
                self.change_facility(facility, |facility| facility.profile = profile);
                self.update_escalations_at(facility);
            }
            (UndoSubject::InstitutionRecord { institution }, Value::Institution(mut record)) => {
                record.changed = Some(self.revision);
                self.institutions.insert(institution, record);
                self.catalogue_revision = self.revision;
            }
            (UndoSubject::MedicineRecord { medicine }, Value::Medicine(record)) => {
                self.care.medicines[usize::from(medicine.0)] = record;
            }
            _ => unreachable!("{subject:?} cannot be written"),
        }
    }

    fn calendars(&self) -> Calendars {
        let holidays = |code: InstitutionCode| {
            self.institutions[&code].holidays().iter().map(|holiday| holiday.day).collect()
        };
        let all = self.facilities.iter().map(|(id, facility)| (*id, &facility.profile));
        all.map(|(id, it)| (id, (it.zone.to_string(), holidays(it.institution)))).collect()
    }

    /// Returns the clinics that generated slots after `since` for days whose calendar has changed.
    fn outdated_clinics(&self, before: &Calendars, since: Revision) -> Vec<ServiceId> {
        let after = self.calendars();
        let today = Day::from_moment(self.moment);
        let outdated = self.services.iter().filter(|(_, service)| {
            let (old, new) = (&before[&service.facility], &after[&service.facility]);
            service.timetable.as_ref().filter(|it| it.version > since).is_some_and(|timetable| {
                let last = Day::from_moment(timetable.horizon.until);
                let mut days = old.1.symmetric_difference(&new.1);
                old.0 != new.0 || days.any(|day| today.0 <= day.0.saturating_add(1) && *day <= last)
            })
        });
        outdated.map(|(id, _)| *id).collect()
    }
}
