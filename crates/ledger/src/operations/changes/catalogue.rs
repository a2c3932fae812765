//! Undoes what an import did to facilities and services.

use crate::EventKind;
use crate::model::{
    AccountId, AddedField, CodeSet, Facility, FacilityId, FacilityProfile, FacilityStatus,
    Registered, ServiceId, UndoSubject,
};
use crate::state::{ApplyContext, State};
use alloc::vec::Vec;

impl State {
    /// Whether no staff have configured a service, reported its beds or given it slots or patients.
    fn is_service_unused(&self, id: ServiceId) -> bool {
        let confirmation = self.changes.steps_about(UndoSubject::WardBeds { service: id }).next();
        self.services.get(id.0.into()).is_some_and(|service| {
            confirmation.is_none()
                && service.intake_changed.0.is_none()
                && service.profile.preparation.0.is_none()
                && service.timetable.0.is_none()
                && service.agendas.is_empty()
                && service.waiting_entries().is_empty()
                && service
                    .ward
                    .as_ref()
                    .is_none_or(|it| it.report.is_none() && it.stated.0.is_none())
        })
    }

    /// Whether no staff have started to work with a facility.
    fn is_facility_unused(&self, id: FacilityId, facility: &Facility) -> bool {
        let account = self.accounts.iter_from((id, AccountId(0))).next();
        facility.edited.0.is_none()
            && facility.emergency_rate.0.is_none()
            && facility.on_call.0.is_none()
            && facility.regulation.0.is_none()
            && facility.envelope_keys().is_empty()
            && facility.services.iter().all(|(_, service)| self.is_service_unused(*service))
            && account.is_none_or(|(_, account)| account.profile.facility != id)
            && self.care.pharmacies.get(id.0.into()).is_none()
            && self.details.by_facility.get(&id).is_none_or(|patients| patients.is_empty())
    }
}

impl ApplyContext<'_> {
    /// Announces that a facility's record changed.
    pub(super) fn publish_facility(&mut self, id: FacilityId) {
        let Some(facility) = self.state.facilities.get(id.0.into()) else { return };
        let clues = facility.clues;
        let services: Vec<_> = facility.services.iter().map(|(_, service)| *service).collect();

        self.state.catalogue_revision = self.revision;
        self.emit(Some(id), EventKind::FacilityPut { clues });
        services.into_iter().for_each(|service| self.state.list_service(service));
        self.on_facility_changed(id);
    }

    pub(super) fn restore_codes(
        &mut self,
        id: FacilityId,
        before: &CodeSet,
        after: &CodeSet,
    ) -> bool {
        if !self.state.require_open_facility(id).is_ok_and(|it| CodeSet::of(it) == *after) {
            return false;
        }

        for code in after.all() {
            self.state.directory.remove(&code);
        }
        self.state.directory.extend(before.all().map(|code| (code, id)));
        self.state.facilities.update(id.0.into(), |facility| {
            facility.clues = before.clues;
            facility.aliases.clone_from(&before.aliases);
        });
        self.publish_facility(id);
        true
    }

    /// Restores a profile, except the fields that staff have edited since.
    pub(super) fn restore_profile(
        &mut self,
        id: FacilityId,
        before: &FacilityProfile,
        after: &FacilityProfile,
    ) -> bool {
        fn pick<T: Clone + PartialEq>([before, after, now]: [&AddedField<T>; 3]) -> AddedField<T> {
            if now == after { before.clone() } else { now.clone() }
        }
        let Ok(facility) = self.state.require_open_facility(id) else { return false };
        let now = &facility.profile;
        let profile = FacilityProfile {
            telephone: pick([&before.telephone, &after.telephone, &now.telephone]),
            address: pick([&before.address, &after.address, &now.address]),
            capabilities: pick([&before.capabilities, &after.capabilities, &now.capabilities]),
            ..before.clone()
        };

        self.state.facilities.update(id.0.into(), |facility| facility.profile = profile);
        self.publish_facility(id);
        true
    }

    pub(super) fn restore_beds(
        &mut self,
        id: ServiceId,
        before: Registered,
        after: Registered,
    ) -> bool {
        let Ok(service) = self.state.require_open_service(id) else { return false };
        let Some(ward) = &service.ward else { return false };
        let facility = service.facility;
        let keeps_patients = matches!(before, Registered::Confirmed(_)) || ward.live.is_empty();
        if ward.registered != after || ward.stated.0.is_some() || !keeps_patients {
            return false;
        }

        self.state.services.update(id.0.into(), |service| match (&mut service.ward, before) {
            (Some(ward), Registered::Confirmed(beds)) => ward.confirm_capacity(beds),
            (Some(ward), _) => ward.registered = before,
            (None, _) => {}
        });
        self.state.refresh_availability(id);
        let event = match before {
            Registered::Confirmed(beds) => EventKind::CapacityConfirmed { service: id, beds },
            Registered::Proposed(beds) => EventKind::CapacityProposed { service: id, beds },
            Registered::Unknown => EventKind::CapacityProposed { service: id, beds: 0 },
        };
        self.emit(Some(facility), event);
        true
    }

    /// Withdraws an unused facility. Like a merged one, it gives up its codes, so that a corrected
    /// catalogue can use them.
    pub(super) fn remove_facility(&mut self, id: FacilityId, aliases: u32, services: u32) -> bool {
        let Ok(facility) = self.state.require_open_facility(id) else { return false };
        let has_grown = facility.aliases.len() != aliases as usize
            || facility.services.len() != services as usize;
        if has_grown || !self.state.is_facility_unused(id, facility) {
            return false;
        }
        let codes = CodeSet::of(facility);
        let services: Vec<_> = facility.services.iter().map(|(_, service)| *service).collect();

        services.into_iter().for_each(|service| self.close_service(service));
        for code in codes.all() {
            self.state.directory.remove(&code);
        }
        self.state.facilities.update(id.0.into(), |it| it.status = FacilityStatus::Merged);
        self.state.catalogue_revision = self.revision;
        self.emit(Some(id), EventKind::FacilityClosed { clues: codes.clues });
        true
    }

    /// Withdraws an unused service. It gives up its code, so that a corrected catalogue can use it
    /// for a service of any kind.
    pub(super) fn remove_service(&mut self, id: ServiceId) -> bool {
        let Some(service) =
            self.state.services.get(id.0.into()).filter(|_| self.state.is_service_unused(id))
        else {
            return false;
        };
        let facility = service.facility;

        self.close_service(id);
        self.state.facilities.update(facility.0.into(), |facility| {
            facility.services.retain(|(_, service)| *service != id);
        });
        self.state.catalogue_revision = self.revision;
        self.emit(Some(facility), EventKind::ServiceClosed { service: id });
        true
    }
}
