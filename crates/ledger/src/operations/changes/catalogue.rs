//! Undoes what an import did to facilities and services.

use super::restored::Restored;
use crate::EventKind;
use crate::limits::SERVICES_PER_FACILITY_MAX;
use crate::model::{
    AccountId, CodeSet, Facility, FacilityId, FacilityStatus, Feature, Registered, ServiceId,
    ServiceStatus, UndoAction, UndoSubject,
};
use crate::state::{ApplyContext, State};
use alloc::sync::Arc;
use alloc::vec::Vec;

impl State {
    /// Whether no staff have configured a service, reported its beds or given it slots or patients.
    fn is_service_unused(&self, id: ServiceId) -> bool {
        let confirmation =
            self.changes.steps_in_force(UndoSubject::WardBeds { service: id }).next();
        self.services.get(id.0.into()).is_some_and(|service| {
            confirmation.is_none()
                && service.intake_changed.is_none()
                && service.profile.preparation.is_none()
                && service.timetable.is_none()
                && service.agendas.is_empty()
                && service.waiting_entries().is_empty()
                && service.ward.as_ref().is_none_or(|it| it.report.is_none() && it.stated.is_none())
        })
    }

    /// Whether one of these codes belongs to a facility other than `id`.
    fn is_any_code_taken(&self, id: FacilityId, codes: &CodeSet) -> bool {
        codes.all().any(|code| self.directory.get(&code).is_some_and(|owner| *owner != id))
    }

    /// Whether no staff have started to work with a facility.
    fn is_facility_unused(&self, id: FacilityId, facility: &Facility) -> bool {
        let account = self.accounts.iter_from((id, AccountId(0))).next();
        facility.edited.is_none()
            && facility.emergency_rate.is_none()
            && facility.on_call.is_none()
            && facility.regulation.is_none()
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
        before: &Arc<CodeSet>,
        after: &Arc<CodeSet>,
    ) -> Option<Restored> {
        let is_taken = self.state.level.supports(Feature::ReversibleUndo)
            && self.state.is_any_code_taken(id, before);
        if is_taken || CodeSet::of(self.state.require_open_facility(id).ok()?) != **after {
            return None;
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
        let inverse =
            UndoAction::RestoreCodes { before: Arc::clone(after), after: Arc::clone(before) };
        Some(Restored::undone_by(UndoSubject::FacilityCodes { facility: id }, inverse))
    }

    pub(super) fn restore_beds(
        &mut self,
        id: ServiceId,
        before: Registered,
        after: Registered,
    ) -> Option<Restored> {
        let service = self.state.require_open_service(id).ok()?;
        let ward = service.ward.as_ref()?;
        let facility = service.facility;
        let keeps_patients = matches!(before, Registered::Confirmed(_)) || ward.live.is_empty();
        if ward.registered != after || ward.stated.is_some() || !keeps_patients {
            return None;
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
        let inverse = UndoAction::RestoreBeds { before: after, after: before };
        Some(Restored::undone_by(UndoSubject::WardBeds { service: id }, inverse))
    }

    /// Withdraws an unused facility. Like a merged one, it gives up its codes, so that a corrected
    /// catalogue can use them.
    pub(super) fn remove_facility(
        &mut self,
        id: FacilityId,
        aliases: u32,
        services: u32,
    ) -> Option<Restored> {
        let facility = self.state.require_open_facility(id).ok()?;
        let has_grown = facility.aliases.len() != aliases as usize
            || facility.services.len() != services as usize;
        if has_grown || !self.state.is_facility_unused(id, facility) {
            return None;
        }
        let codes = CodeSet::of(facility);
        let services: Vec<_> = facility.services.iter().map(|(_, service)| *service).collect();
        let closed = self.state.closed_among(&services);

        services.into_iter().for_each(|service| self.close_service(service));
        for code in codes.all() {
            self.state.directory.remove(&code);
        }
        self.state.set_merged(id);
        self.state.catalogue_revision = self.revision;
        self.emit(Some(id), EventKind::FacilityClosed { clues: codes.clues });
        let inverse = UndoAction::ReturnFacility { closed };
        Some(Restored::undone_by(UndoSubject::NewFacility { facility: id }, inverse))
    }

    /// Brings back a withdrawn facility under its own ID, unless another one has taken its codes.
    pub(super) fn return_facility(
        &mut self,
        id: FacilityId,
        closed: &[ServiceId],
    ) -> Option<Restored> {
        let facility = self.state.facilities.get(id.0.into())?;
        let codes = CodeSet::of(facility);
        if facility.status != FacilityStatus::Merged || self.state.is_any_code_taken(id, &codes) {
            return None;
        }
        let aliases = facility.aliases.len() as u32;
        let services = facility.services.len() as u32;

        self.state.directory.extend(codes.all().map(|code| (code, id)));
        self.reopen_facility_except(id, closed);
        self.publish_facility(id);
        let inverse = UndoAction::RemoveFacility { aliases, services };
        Some(Restored::undone_by(UndoSubject::NewFacility { facility: id }, inverse))
    }

    /// Withdraws an unused service. It gives up its code, so that a corrected catalogue can use it
    /// for a service of any kind.
    pub(super) fn remove_service(&mut self, id: ServiceId) -> Option<Restored> {
        let service =
            self.state.services.get(id.0.into()).filter(|_| self.state.is_service_unused(id))?;
        let facility = service.facility;
        let is_open = service.status == ServiceStatus::Open;

        self.close_service(id);
        self.state.facilities.update(facility.0.into(), |facility| {
            facility.services.retain(|(_, service)| *service != id);
        });
        self.state.catalogue_revision = self.revision;
        self.emit(Some(facility), EventKind::ServiceClosed { service: id });
        let inverse = UndoAction::ReturnService { is_open };
        Some(Restored::undone_by(UndoSubject::NewService { service: id }, inverse))
    }

    /// Brings back a withdrawn service, unless another one has taken its code.
    pub(super) fn return_service(&mut self, id: ServiceId, is_open: bool) -> Option<Restored> {
        let service = self.state.services.get(id.0.into())?;
        let (facility, code) = (service.facility, service.code.clone());
        let record = self.state.facilities.get(facility.0.into())?;
        let at = record.services.binary_search_by(|(other, _)| other.cmp(&code)).err()?;
        if record.services.len() >= SERVICES_PER_FACILITY_MAX
            || (is_open && record.status != FacilityStatus::Open)
        {
            return None;
        }

        self.state.facilities.update(facility.0.into(), |it| it.services.insert(at, (code, id)));
        self.state.catalogue_revision = self.revision;
        if is_open {
            self.reopen_service(id);
            self.emit(Some(facility), EventKind::ServiceReopened { service: id });
        } else {
            self.emit(Some(facility), EventKind::ServiceClosed { service: id });
        }
        Some(Restored::undone_by(
            UndoSubject::NewService { service: id },
            UndoAction::RemoveService,
        ))
    }
}
