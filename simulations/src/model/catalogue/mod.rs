//! Catalogue operations other than registering facilities: institutions, closing, reopening and
//! merging.

mod edits;
pub(crate) mod facilities;
pub(crate) mod intakes;
mod presence;
mod suspensions;

use super::{Facility, Model, ModelMutant, Service};
use ledger::limits::{
    ALIASES_PER_FACILITY_MAX, HOLIDAYS_MAX, INSTITUTIONS_MAX, LISTED_CONFLICTS_MAX,
};
use ledger::model::{
    Alias, CommitmentId, ExpectedRevision, FacilityId, FacilityStatus, Moment, OfferAnswer, Place,
    Revision, ServiceId,
};
use ledger::operations::{
    CloseFacility, CloseService, MergeFacility, PutInstitution, ReopenFacility, ReopenService,
};
use ledger::{Done, Limit, Rejection};

impl Model {
    pub(super) fn require_open_facility(&self, id: FacilityId) -> Result<&Facility, Rejection> {
        let facility = self.facilities.get(&id).ok_or(Rejection::UnknownFacility)?;
        match facility.status {
            FacilityStatus::Open => Ok(facility),
            FacilityStatus::Closed | FacilityStatus::Merged => Err(Rejection::FacilityClosed),
        }
    }

    pub(super) fn require_open_service(&self, id: ServiceId) -> Result<&Service, Rejection> {
        let service = self.services.get(&id).ok_or(Rejection::UnknownService)?;
        self.require_open_facility(service.facility)?;
        if service.open { Ok(service) } else { Err(Rejection::ServiceClosed) }
    }

    /// Returns the service that a place belongs to.
    #[must_use]
    pub fn service_of(&self, place: Place) -> Option<ServiceId> {
        match place {
            Place::Bed(service) => Some(service),
            Place::Slot(slot) => self.agendas.get(&slot.agenda).map(|agenda| agenda.service),
        }
    }

    /// Returns the live commitments of a service. Beds are ordered by their commitment number in
    /// the ward; slots by agenda, and then oldest first.
    #[must_use]
    pub fn live_commitments_at(&self, service: ServiceId) -> Vec<CommitmentId> {
        let mut found: Vec<_> = self
            .commitments
            .iter()
            .filter(|(_, c)| c.status.is_live() && self.service_of(c.place) == Some(service))
            .map(|(id, c)| match c.place {
                Place::Bed(_) => (c.number, *id),
                Place::Slot(slot) => (u64::from(slot.agenda.0), *id),
            })
            .collect();
        found.sort_unstable();
        found.into_iter().map(|(_, id)| id).collect()
    }

    fn check_closable(&self, services: &[ServiceId]) -> Result<(), Rejection> {
        let live: Vec<_> = services.iter().flat_map(|id| self.live_commitments_at(*id)).collect();
        reject_if_live(&live)?;
        let has_waiting = services.iter().any(|id| !self.services[id].waiting_list.is_empty());
        if has_waiting && self.level.0 >= 10 { Err(Rejection::HasWaitingPatients) } else { Ok(()) }
    }

    /// Returns the facility that is responsible for a record that names `id`.
    pub(super) fn responsible_facility(&self, id: FacilityId) -> FacilityId {
        match self.facilities.get(&id) {
            Some(facility) if self.level.0 >= 10 => {
                self.facility_by_clues.get(&facility.clues).copied().unwrap_or(id)
            }
            _ => id,
        }
    }

    pub(super) fn mark_service_closed(&mut self, id: ServiceId) {
        if self.level.0 >= 10 {
            for (referral, record) in self.referrals.clone() {
                for offer in record.open_offers().filter(|offer| offer.service == id) {
                    self.end_offer(referral, offer.number, OfferAnswer::Ended);
                }
            }
        }
        if let Some(service) = self.services.get_mut(&id) {
            service.open = false;
            service.timetable = None;
            if let Some(ward) = &mut service.ward {
                ward.reported_at = Moment::ZERO;
                ward.board = None;
            }
        }
        self.agendas.retain(|_, agenda| agenda.service != id);
    }

    fn check_edit(
        &self,
        expected: Option<ExpectedRevision>,
        changed: Option<Revision>,
    ) -> Result<(), Rejection> {
        let unchanged = changed.unwrap_or(Revision::ZERO)..self.revision;
        match expected {
            Some(expected) if !unchanged.contains(&expected.read) => Err(Rejection::EditConflict),
            _ => Ok(()),
        }
    }

    pub(super) fn put_institution(
        &mut self,
        operation: &PutInstitution,
    ) -> Result<Done, Rejection> {
        if operation.institution.holidays().len() > HOLIDAYS_MAX {
            return Err(Rejection::OutOfBounds { bound: Limit::Schedule });
        }
        let existing = self.institutions.get(&operation.code);
        let mut updated = operation.institution.clone();
        updated.changed = existing.and_then(|existing| existing.changed);
        self.check_edit(operation.expected, updated.changed)?;
        if updated.holidays.is_none() {
            updated.holidays = existing.and_then(|existing| existing.holidays.clone());
        }
        if existing.is_none() && self.institutions.len() == INSTITUTIONS_MAX {
            return Err(Rejection::CatalogueFull { bound: Limit::Institutions });
        }
        if existing != Some(&updated) {
            updated.changed = (self.level.0 >= 11).then_some(self.revision);
            self.institutions.insert(operation.code, updated);
            self.catalogue_revision = self.revision;
        }
        Ok(Done::Empty)
    }

    pub(super) fn close_facility(&mut self, operation: &CloseFacility) -> Result<Done, Rejection> {
        let facility = self.require_open_facility(operation.facility)?;
        let services: Vec<_> = facility.services.values().copied().collect();
        self.check_closable(&services)?;

        services.into_iter().for_each(|service| self.mark_service_closed(service));
        self.change_facility(operation.facility, |facility| {
            facility.status = FacilityStatus::Closed
        });
        self.close_care(operation.facility, None);
        Ok(Done::Empty)
    }

    pub(super) fn close_service(&mut self, operation: &CloseService) -> Result<Done, Rejection> {
        self.require_open_service(operation.service)?;
        self.check_closable(&[operation.service])?;

        self.mark_service_closed(operation.service);
        self.catalogue_revision = self.revision;
        Ok(Done::Empty)
    }

    pub(super) fn reopen_facility(
        &mut self,
        operation: &ReopenFacility,
    ) -> Result<Done, Rejection> {
        let facility =
            self.facilities.get(&operation.facility).ok_or(Rejection::UnknownFacility)?;
        if facility.status == FacilityStatus::Merged {
            return Err(Rejection::FacilityClosed);
        }
        if facility.status == FacilityStatus::Closed {
            for service in facility.services.clone().into_values() {
                self.services.get_mut(&service).expect("a facility's services exist").open = true;
                self.review_stated_beds(service);
            }
            self.change_facility(operation.facility, |facility| {
                facility.status = FacilityStatus::Open
            });
        }
        Ok(Done::Empty)
    }

    pub(super) fn reopen_service(&mut self, operation: &ReopenService) -> Result<Done, Rejection> {
        let service = self.services.get(&operation.service).ok_or(Rejection::UnknownService)?;
        let listed = &self.require_open_facility(service.facility)?.services;
        if listed.get(&service.code) != Some(&operation.service) {
            return Err(Rejection::UnknownService);
        }
        if let Some(service) = self.services.get_mut(&operation.service).filter(|found| !found.open)
        {
            service.open = true;
            self.review_stated_beds(operation.service);
            self.catalogue_revision = self.revision;
        }
        Ok(Done::Empty)
    }

    pub(super) fn merge_facility(&mut self, operation: &MergeFacility) -> Result<Done, Rejection> {
        let duplicate = self.require_open_facility(operation.duplicate)?.clone();
        let survivor = self.require_open_facility(operation.into)?;
        if operation.duplicate == operation.into {
            return Err(Rejection::SameFacility);
        }
        let mut codes = duplicate.aliases;
        codes.push(Alias { clues: duplicate.clues, since: self.moment });
        if survivor.aliases.len() + codes.len() > ALIASES_PER_FACILITY_MAX {
            return Err(Rejection::CatalogueFull { bound: Limit::Aliases });
        }
        let services: Vec<_> = duplicate.services.into_values().collect();
        self.check_closable(&services)?;

        services.into_iter().for_each(|service| self.mark_service_closed(service));
        if !self.has_mutant(ModelMutant::MergedCodesStay) {
            codes.iter().for_each(|alias| {
                self.facility_by_clues.insert(alias.clues, operation.into);
            });
        }
        self.change_facility(operation.duplicate, |facility| {
            facility.status = FacilityStatus::Merged
        });
        self.change_facility(operation.into, |facility| facility.aliases.extend(codes));
        self.close_care(operation.duplicate, Some(operation.into));
        Ok(Done::Facility(operation.into))
    }

    pub(super) fn change_facility(&mut self, id: FacilityId, change: impl FnOnce(&mut Facility)) {
        if let Some(facility) = self.facilities.get_mut(&id) {
            change(facility);
        }
        self.catalogue_revision = self.revision;
    }
}

/// Fails with `HasCommitments` if `live` is not empty. The rejection gives the number of
/// commitments and the first few IDs.
pub(super) fn reject_if_live(live: &[CommitmentId]) -> Result<(), Rejection> {
    if live.is_empty() {
        return Ok(());
    }
    let count = u32::try_from(live.len()).unwrap_or(u32::MAX);
    let named = live.iter().take(LISTED_CONFLICTS_MAX).copied().collect();
    Err(Rejection::HasCommitments { count, named })
}
