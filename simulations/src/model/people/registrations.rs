//! The facilities that list a person as their patient.

use super::details::STAFF_ROLES;
use crate::model::Model;
use ledger::limits::REGISTRATIONS_PER_PERSON_MAX;
use ledger::model::{
    Action, ConsentId, Encrypted, Ending, FacilityId, InstitutionCode, PersonId, Place, Purpose,
    Registration,
};
use ledger::operations::PutRegistration;
use ledger::{Done, Rejection};

fn copy_at(all: &[Registration], facility: FacilityId) -> Option<Encrypted> {
    all.iter().find(|it| it.facility == facility)?.copy.clone()
}

fn append(all: &mut Vec<Registration>, facility: FacilityId, copy: Option<Encrypted>) {
    all.retain(|it| it.facility != facility);
    all.push(Registration { facility, copy });
    if all.len() > REGISTRATIONS_PER_PERSON_MAX {
        all.remove(0);
    }
}

impl Model {
    fn registrations_of(&self, person: PersonId) -> Vec<Registration> {
        self.details.get(&person).map_or_else(Vec::new, |it| it.registrations().to_vec())
    }

    fn store_registrations(&mut self, person: PersonId, all: Vec<Registration>) {
        let mut details = self.details.entry(person).or_default().clone();
        details.set_registrations(&all);
        self.store_details(person, details);
    }

    fn may_copy_details(&self, person: PersonId, institution: InstitutionCode) -> bool {
        self.permitting_basis(person, institution, Action::Disclose, Purpose::Booking).is_ok()
    }

    pub(crate) fn put_registration(
        &mut self,
        operation: &PutRegistration,
    ) -> Result<Done, Rejection> {
        self.check_role(STAFF_ROLES)?;
        self.retention_days()?;
        let person = self.resolve_person(operation.person)?;
        let facility = self.facilities.get(&operation.facility);
        let institution = facility.ok_or(Rejection::UnknownFacility)?.profile.institution;

        let mut all = self.registrations_of(person);
        if operation.remove {
            all.retain(|it| it.facility != operation.facility);
            self.store_registrations(person, all);
        } else if operation.copy.is_none()
            || copy_at(&all, operation.facility).is_some()
            || self.may_copy_details(person, institution)
        {
            append(&mut all, operation.facility, operation.copy.clone());
            self.store_registrations(person, all);
            self.touch_details(Some(person));
        } else {
            return Err(Rejection::NeedsPermission { institution, purpose: Purpose::Booking });
        }

        if operation.revoke_links {
            self.revoke_links_about(person);
        }
        Ok(Done::Person(person))
    }

    pub(crate) fn register_past_patient(
        &mut self,
        person: Option<PersonId>,
        place: Place,
        ending: Ending,
    ) {
        if self.level.0 >= 11
            && !matches!(ending, Ending::Released | Ending::Expired | Ending::Withdrawn)
            && let Some(person) = person
            && let Some(service) = self.service_of(place)
        {
            let facility = self.services[&service].facility;
            let mut all = self.registrations_of(person);
            let copy = copy_at(&all, facility);
            append(&mut all, facility, copy);
            self.store_registrations(person, all);
        }
    }

    pub(crate) fn withdraw_registrations(&mut self, id: ConsentId) {
        let consent = &self.consents[&id];
        let person = consent.person;
        let mut all = self.registrations_of(person);
        all.retain(|it| {
            let facility = &self.facilities[&self.surviving_facility(it.facility)];
            !consent.scope.covers(facility.profile.institution, Purpose::Booking)
                || self.may_copy_details(person, facility.profile.institution)
        });
        self.store_registrations(person, all);
    }

    pub(super) fn merge_registrations(&mut self, duplicates: &[Registration], into: PersonId) {
        let mut all = self.registrations_of(into);
        for duplicate in duplicates {
            if copy_at(&all, duplicate.facility).is_none() {
                append(&mut all, duplicate.facility, duplicate.copy.clone());
            }
        }
        self.store_registrations(into, all);
        self.touch_details(Some(into));
    }
}
