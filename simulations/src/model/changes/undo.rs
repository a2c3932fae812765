//! Undoing a recent change.

use super::{Step, Value};
use crate::model::{Agenda, Model};
use ledger::limits::{
    AFFILIATIONS_PER_PERSON_MAX, SERVICES_PER_FACILITY_MAX, UNDO_STEPS_PER_COMMAND,
};
use ledger::model::{
    Affiliation, ChangeKind, CodeSet, FacilityClosing, FacilityId, FacilityProfile, FacilityStatus,
    PersonId, Registered, Revision, Role, ServiceId, Timetable, UndoProgress, UndoSubject,
};
use ledger::operations::{CloseFacility, CloseService, MergeFacility, UndoChange};
use ledger::{Done, Rejection};

impl Model {
    pub(crate) fn undo_change(&mut self, operation: &UndoChange) -> Result<Done, Rejection> {
        self.check_role(&[Role::Desk, Role::Facility, Role::Operator])?;
        let id = Revision(operation.change);
        let change = self
            .changes
            .all
            .get(&id)
            .filter(|it| self.moment < it.record.deadline())
            .ok_or(Rejection::UnknownChange)?
            .clone();
        match change.record.kind {
            ChangeKind::FeedImported { .. } => {}
            ChangeKind::ServiceClosure { .. } | ChangeKind::HoursPublished { .. } => {
                self.check_role(&[Role::Facility, Role::Operator])?
            }
            _ => self.check_role(&[Role::Operator])?,
        }

        let is_reversible = self.level.0 >= 12;
        let mut progress =
            change.record.progress.unwrap_or(UndoProgress { undo: None, has_restored: false });
        let rest: Vec<_> =
            change.steps.iter().filter(|(it, _)| Some(**it) >= change.record.cursor).collect();
        let records = rest.iter().take_while(|(subject, _)| !subject.is_clinic()).count();
        let size = records.clamp(1, UNDO_STEPS_PER_COMMAND);
        let mut outdated = Vec::new();
        for &(&subject, step) in rest.iter().take(size) {
            if is_reversible {
                self.undo_reversibly(id, subject, step, &mut progress, &mut outdated);
            } else {
                self.undo_record(id, subject, step);
            }
        }
        if change.record.kind == ChangeKind::MedicinesReplaced {
            self.release_controlled();
        }

        let values = Some((Value::OutdatedSlots, Value::Absent));
        let recompute = Step { revision: self.revision, values, knows_after: true };
        let stored = self.changes.all.get_mut(&id).expect("the change was found");
        stored.record.is_open = false;
        stored.record.restored += (change.steps.len() - stored.steps.len()) as u32;
        for service in outdated {
            stored.steps.insert(UndoSubject::ClinicSlots { service }, recompute.clone());
        }
        stored.record.cursor = rest.get(size).map(|(subject, _)| **subject);
        if stored.record.cursor.is_none() && progress.has_restored && !stored.steps.is_empty() {
            stored.record.cursor = Some(UndoSubject::ActivePolicy);
            progress.has_restored = false;
        }
        stored.record.progress = stored.record.cursor.filter(|_| is_reversible).map(|_| progress);
        Ok(Done::Empty)
    }

    /// Restores a record as a whole and removes its steps. Returns whether it did.
    pub(super) fn undo_record(&mut self, id: Revision, subject: UndoSubject, step: &Step) -> bool {
        let is_latest = self.changes.steps_in_force(subject).all(|it| it.revision <= step.revision);
        if !is_latest || !self.undo_step(subject, step) {
            return false;
        }

        let mut done = vec![subject];
        for (other, step) in &self.changes.all[&id].steps.clone() {
            if let Some((Value::Agenda(agenda), _)) = &step.values
                && subject == (UndoSubject::ClosedService { service: agenda.service })
            {
                self.republish(agenda);
                done.push(*other);
            }
        }
        self.changes.all.entry(id).and_modify(|it| it.steps.retain(|it, _| !done.contains(it)));
        true
    }

    /// Returns whether the record was restored.
    fn undo_step(&mut self, subject: UndoSubject, step: &Step) -> bool {
        use UndoSubject as Subject;
        let Some((before, after)) = step.values.clone() else { return true };
        match (subject, before, after) {
            (_, Value::Policy(old), Value::Policy(new))
                if self.policies.last() == Some(&self.policies[new]) =>
            {
                self.install_policy(self.policies[old].clone());
            }
            (Subject::InstitutionRecord { institution }, Value::Institution(mut record), _) => {
                record.holidays.get_or_insert_default();
                record.changed = Some(self.revision);
                self.institutions.insert(institution, record);
                self.catalogue_revision = self.revision;
            }
            (Subject::MedicineRecord { medicine }, Value::Medicine(record), _) => {
                self.care.medicines[usize::from(medicine.0)] = record;
            }
            (Subject::FacilityCodes { facility }, Value::Codes(before), Value::Codes(after)) => {
                return self.restore_codes(facility, &before, &after);
            }
            (Subject::FacilityData { facility }, Value::Profile(old), Value::Profile(new)) => {
                return self.restore_profile(facility, old, &new);
            }
            (Subject::WardBeds { service }, Value::Beds(before), Value::Beds(after)) => {
                return self.restore_beds(service, before, after);
            }
            (Subject::NewFacility { facility }, _, Value::Present(sizes)) => {
                return self.remove_facility(facility, sizes);
            }
            (Subject::NewFacility { facility }, Value::WithdrawnFacility(closed), _) => {
                return self.return_facility(facility, &closed);
            }
            (Subject::NewService { service }, Value::WithdrawnService(is_open), _) => {
                return self.return_service(service, is_open);
            }
            (Subject::ClosedFacility { facility }, Value::ClosedFacility(None), _) => {
                return self.close_facility(&CloseFacility { facility }).is_ok();
            }
            (Subject::ClosedFacility { facility }, Value::ClosedFacility(Some(into)), _) => {
                return self.merge_facility(&MergeFacility { duplicate: facility, into }).is_ok();
            }
            (Subject::ClosedService { service }, Value::EmptyService(was_open), _) => {
                let is_closed = self.close_service(&CloseService { service }).is_ok();
                if is_closed && was_open {
                    self.open_service(service);
                }
                return is_closed;
            }
            (Subject::PersonCoverage { person, .. }, Value::Coverage(before), Value::Absent) => {
                return self.return_coverage(person, before);
            }
            (Subject::NewService { service }, ..) if self.is_service_unused(service) => {
                self.mark_service_closed(service);
                self.change_facility(self.services[&service].facility, |facility| {
                    facility.services.retain(|_, id| *id != service);
                });
            }
            (Subject::ClosedFacility { facility }, Value::OpenFacility(closure), _) => {
                return self.restore_facility(facility, &closure);
            }
            (Subject::ClosedService { service }, Value::OpenService(timetable), _) => {
                return self.restore_service(service, timetable);
            }
            (Subject::PersonCoverage { person, .. }, before, Value::Coverage(after)) => {
                return self.restore_coverage(person, &before, after);
            }
            _ => return false,
        }
        true
    }

    fn restore_coverage(&mut self, id: PersonId, before: &Value, after: Affiliation) -> bool {
        let is_current = self.resolve_person(id) == Ok(id);
        if !is_current || self.people[&id].affiliations.get(&after.institution) != Some(&after) {
            return false;
        }

        self.change_person(id, |person| {
            person.affiliations.remove(&after.institution);
            if let Value::Coverage(before) = before {
                person.affiliations.insert(before.institution, *before);
            }
        });
        self.settle_covered_bookings(id);
        true
    }

    fn return_coverage(&mut self, id: PersonId, coverage: Affiliation) -> bool {
        if self.resolve_person(id) != Ok(id) {
            return false;
        }
        let own = &self.people[&id].affiliations;
        if own.contains_key(&coverage.institution) || own.len() == AFFILIATIONS_PER_PERSON_MAX {
            return false;
        }

        self.change_person(id, |person| {
            person.affiliations.insert(coverage.institution, coverage);
        });
        self.settle_covered_bookings(id);
        true
    }

    fn is_any_code_taken(&self, id: FacilityId, codes: &CodeSet) -> bool {
        codes.all().any(|code| self.facility_by_clues.get(&code).is_some_and(|it| *it != id))
    }

    fn return_facility(&mut self, id: FacilityId, closed: &[ServiceId]) -> bool {
        let codes = self.codes_of(id);
        if self.is_any_code_taken(id, &codes) {
            return false;
        }

        self.facility_by_clues.extend(codes.all().map(|code| (code, id)));
        self.open_facility(id, closed);
        self.update_escalations_at(id);
        true
    }

    fn return_service(&mut self, id: ServiceId, is_open: bool) -> bool {
        let (facility, code) = (self.services[&id].facility, self.services[&id].code.clone());
        let own = &self.facilities[&facility].services;
        if own.contains_key(&code)
            || own.len() == SERVICES_PER_FACILITY_MAX
            || (is_open && self.require_open_facility(facility).is_err())
        {
            return false;
        }

        self.change_facility(facility, |facility| {
            facility.services.insert(code, id);
        });
        if is_open {
            self.open_service(id);
        }
        true
    }

    fn restore_codes(&mut self, id: FacilityId, before: &CodeSet, after: &CodeSet) -> bool {
        let is_taken = self.level.0 >= 12 && self.is_any_code_taken(id, before);
        if is_taken || self.require_open_facility(id).is_err() || self.codes_of(id) != *after {
            return false;
        }

        self.facility_by_clues.retain(|_, facility| *facility != id);
        self.facility_by_clues.extend(before.all().map(|code| (code, id)));
        self.change_facility(id, |facility| {
            facility.clues = before.clues;
            facility.aliases.clone_from(&before.aliases);
        });
        self.update_escalations_at(id);
        true
    }

    fn restore_profile(
        &mut self,
        id: FacilityId,
        mut old: FacilityProfile,
        new: &FacilityProfile,
    ) -> bool {
        let Ok(facility) = self.require_open_facility(id) else { return false };
        let now = facility.profile.clone();
        if now.telephone != new.telephone {
            old.telephone = now.telephone;
        }
        if now.address != new.address {
            old.address = now.address;
        }
        if now.capabilities != new.capabilities {
            old.capabilities = now.capabilities;
        }

        self.change_facility(id, |facility| facility.profile = old);
        self.update_escalations_at(id);
        true
    }

    fn restore_beds(&mut self, id: ServiceId, before: Registered, after: Registered) -> bool {
        let ward = self.require_open_service(id).ok().and_then(|service| service.ward.as_ref());
        if !ward.is_some_and(|ward| ward.registered == after && ward.stated.is_none()) {
            return false;
        }

        match before {
            Registered::Confirmed(beds) => self.change_ward(id, |ward| ward.confirm(beds)),
            _ if self.live_commitments_at(id).is_empty() => {
                self.change_ward(id, |ward| ward.registered = before)
            }
            _ => return false,
        }
        true
    }

    pub(super) fn has_slots(&self, id: ServiceId) -> bool {
        self.services[&id].timetable.is_some() || self.agendas.values().any(|it| it.service == id)
    }

    fn is_service_unused(&self, id: ServiceId) -> bool {
        let service = &self.services[&id];
        let is_configured = service.intake_changed.is_some()
            || service.profile.preparation.is_some()
            || service
                .ward
                .as_ref()
                .is_some_and(|it| it.last_report.is_some() || it.stated.is_some())
            || self.changes.steps_in_force(UndoSubject::WardBeds { service: id }).next().is_some();
        !self.has_slots(id) && service.waiting_list.is_empty() && !is_configured
    }

    fn remove_facility(&mut self, id: FacilityId, sizes: [usize; 2]) -> bool {
        let Ok(facility) = self.require_open_facility(id).cloned() else { return false };
        let mut registrations = self.details.values().flat_map(|details| details.registrations());
        let is_used = self.sizes_of(id) != sizes
            || facility.emergency_rate.is_some()
            || facility.edited != ledger::model::EditedFields::NONE
            || !facility.envelope_keys.is_empty()
            || !facility.services.values().all(|service| self.is_service_unused(*service))
            || self.accounts.values().any(|account| account.profile.facility == id)
            || self.care.pharmacies.contains_key(&id)
            || registrations.any(|registration| registration.facility == id);
        if is_used {
            return false;
        }

        facility.services.into_values().for_each(|service| self.mark_service_closed(service));
        self.facility_by_clues.retain(|_, facility| *facility != id);
        self.change_facility(id, |facility| facility.status = FacilityStatus::Merged);
        true
    }

    fn restore_facility(&mut self, id: FacilityId, closure: &FacilityClosing) -> bool {
        match (self.facilities[&id].status, closure.into) {
            (FacilityStatus::Open, _) => return true,
            (FacilityStatus::Closed, None) => {}
            (FacilityStatus::Merged, Some(into)) if self.unmerge(id, into) => {
                let stock = self.care.pharmacies.get_mut(&into);
                if let Some(stock) = stock.filter(|it| Some(it.reported) == closure.copied_stock) {
                    stock.shelf.clear();
                    self.release_packs_at(into);
                }
            }
            _ => return false,
        }

        self.open_facility(id, &closure.closed);
        true
    }

    fn open_facility(&mut self, id: FacilityId, closed: &[ServiceId]) {
        self.change_facility(id, |facility| facility.status = FacilityStatus::Open);
        for service in self.facilities[&id].services.clone().into_values() {
            if !closed.contains(&service) {
                self.open_service(service);
            }
        }
    }

    fn unmerge(&mut self, duplicate: FacilityId, into: FacilityId) -> bool {
        let codes: Vec<_> = self.codes_of(duplicate).all().collect();
        let Ok(survivor) = self.require_open_facility(into) else { return false };
        if survivor.aliases.iter().filter(|it| codes.contains(&it.clues)).count() < codes.len() {
            return false;
        }

        self.change_facility(into, |it| it.aliases.retain(|alias| !codes.contains(&alias.clues)));
        self.facility_by_clues.extend(codes.into_iter().map(|code| (code, duplicate)));
        self.update_escalations_at(into);
        true
    }

    fn open_service(&mut self, id: ServiceId) {
        self.services.entry(id).and_modify(|service| service.open = true);
        self.review_stated_beds(id);
        self.catalogue_revision = self.revision;
    }

    fn restore_service(&mut self, id: ServiceId, timetable: Option<Timetable>) -> bool {
        let facility = self.require_open_facility(self.services[&id].facility);
        if self.has_slots(id)
            || !facility.is_ok_and(|it| it.services.values().any(|own| *own == id))
        {
            return false;
        }

        if !self.services[&id].open {
            self.open_service(id);
        }
        let timetable = timetable.map(|it| Timetable { version: self.revision, ..it });
        self.services.entry(id).and_modify(|service| service.timetable = timetable);
        true
    }

    fn republish(&mut self, old: &Agenda) {
        if old.shape.end() > self.moment {
            let evicted_weeks = old.evicted_weeks.map(|_| 0);
            let id = self.add_agenda(old.service, old.shape, evicted_weeks);
            self.agendas.insert(id, Agenda { evicted_weeks, ..old.clone() });
        }
    }
}
