//! Which facilities list a person as their patient. Registrations are part of the person's details,
//! so they are merged, erased and destroyed with them.

use super::details::Details;
use crate::events::EventKind;
use crate::events::details::DetailsEvent;
use crate::model::{
    Action, ConsentId, Ending, FacilityId, Feature, InstitutionCode, PersonId, Purpose,
    Registration,
};
use crate::state::{ApplyContext, State};
use alloc::vec::Vec;

impl Details {
    pub fn registration(&self, person: PersonId, facility: FacilityId) -> Option<Registration> {
        self.get(person)?.registrations().find(|registration| registration.facility == facility)
    }

    /// Adds or replaces a registration, if the person has details.
    fn register(&mut self, person: PersonId, registration: Registration) {
        self.update_record(person, |details| details.register(registration));
    }

    pub fn unregister(&mut self, person: PersonId, facility: FacilityId) {
        self.update_record(person, |details| details.unregister(facility));
    }
}

impl ApplyContext<'_> {
    /// Registers the patient of a booking that ends. Until then the booking itself lists them, so
    /// that making one costs nothing more.
    pub fn register_past_patient(
        &mut self,
        person: Option<PersonId>,
        facility: FacilityId,
        ending: Ending,
    ) {
        let Some(person) = person else { return };
        if matches!(ending, Ending::Released | Ending::Expired | Ending::Withdrawn)
            || !self.state.level.supports(Feature::FacilityPatients)
        {
            return;
        }

        let Some(details) = self.state.details.get(person) else { return };
        if details.registrations().last().is_none_or(|latest| latest.facility != facility) {
            let copy = self.state.details.registration(person, facility).and_then(|it| it.copy);
            self.state.details.register(person, Registration { facility, copy });
        }
    }

    /// Removes a person's registration at a facility, if there is one.
    pub fn remove_registration(&mut self, person: PersonId, facility: FacilityId) {
        if self.state.details.registration(person, facility).is_some() {
            self.state.details.unregister(person, facility);
            self.state.forget_merged_copies(person, facility);
            let event = DetailsEvent::RegistrationChanged { person, facility, removed: true };
            self.emit(None, EventKind::Details(event));
        }
    }

    /// Whether an institution has a legal basis to start its own copy of a person's details.
    pub fn may_copy_details(&self, person: PersonId, institution: InstitutionCode) -> bool {
        self.state
            .legal_basis(person, institution, Action::Disclose, Purpose::Booking, self.moment)
            .is_ok()
    }

    /// Removes the registrations that a withdrawn consent covered, unless another basis remains.
    pub fn withdraw_registrations(&mut self, id: ConsentId) {
        let Some(consent) = self.state.legal_bases.consents.get(id.0) else { return };
        let person = consent.person;
        let Some(details) = self.state.details.get(person) else { return };

        let is_withdrawn = |id: &FacilityId| {
            let facility = self.state.facilities.get(self.state.surviving_facility(*id).0.into());
            facility.map(|it| it.profile.institution).is_some_and(|institution| {
                consent.scope.covers(institution, Purpose::Booking)
                    && !self.may_copy_details(person, institution)
            })
        };
        let facilities = details.registrations().map(|it| it.facility);
        for facility in facilities.filter(is_withdrawn).collect::<Vec<_>>() {
            self.remove_registration(person, facility);
        }
    }

    /// After a restore to an earlier time, repeats a registration's later correction or removal.
    pub fn copy_registration(&mut self, person: PersonId, facility: FacilityId, latest: &State) {
        self.copy_link_revocations(person, latest);

        // A duplicate that was merged since is a separate record again.
        for id in latest.people.ids_of(person) {
            let Some(restored) = self.state.details.registration(id, facility) else { continue };
            match latest.details.registration(id, facility) {
                Some(newest) if newest == restored => {}
                Some(newest) => self.state.details.register(id, newest),
                None => self.state.details.unregister(id, facility),
            }
        }
    }
}
