//! Looking up, closing and reopening facilities and services.

use super::{ApplyContext, State};
use crate::limits::LISTED_CONFLICTS_MAX;
use crate::model::{
    CommitmentId, Facility, FacilityId, FacilityStatus, Feature, Service, ServiceId, ServiceStatus,
};
use crate::rejection::Rejection;
use alloc::boxed::Box;
use alloc::vec::Vec;

impl State {
    /// Returns a facility if it is open.
    pub fn require_open_facility(&self, id: FacilityId) -> Result<&Facility, Rejection> {
        let facility = self.facilities.get(u64::from(id.0)).ok_or(Rejection::UnknownFacility)?;
        if facility.status == FacilityStatus::Open {
            Ok(facility)
        } else {
            Err(Rejection::FacilityClosed)
        }
    }

    /// Returns the facility that `id` was merged into, or `id` itself.
    pub fn surviving_facility(&self, id: FacilityId) -> FacilityId {
        let code = self.facilities.get(u64::from(id.0)).map(|facility| facility.clues);
        code.and_then(|code| self.directory.get(&code)).copied().unwrap_or(id)
    }

    /// Returns a facility's ID, and those of the duplicates that were merged into it.
    pub fn facility_and_duplicates(&self, id: FacilityId) -> Vec<FacilityId> {
        // A merge leaves the duplicate's code as an alias.
        let aliases = self.facilities.get(id.0.into()).into_iter().flat_map(|it| &it.aliases);
        let merged = aliases.flat_map(|alias| {
            let range = (alias.clues, FacilityId(0))..=(alias.clues, FacilityId(u32::MAX));
            self.merged_facilities.range(range).map(|(_, other)| *other)
        });

        let mut ids: Vec<_> =
            merged.filter(|other| *other != id && self.surviving_facility(*other) == id).collect();
        ids.sort_unstable();
        ids.dedup();
        ids.insert(0, id);
        ids
    }

    /// Marks a facility as merged or withdrawn.
    pub fn set_merged(&mut self, id: FacilityId) {
        let clues = self.facilities.update(id.0.into(), |facility| {
            facility.status = FacilityStatus::Merged;
            facility.clues
        });
        self.merged_facilities.extend(clues.map(|clues| (clues, id)));
    }

    /// Returns the facility that is responsible for a record that names `id`.
    pub fn responsible_facility(&self, id: FacilityId) -> FacilityId {
        let follows_merges = self.level.supports(Feature::DependentRecords);
        if follows_merges { self.surviving_facility(id) } else { id }
    }

    /// Returns a service if both it and its facility are open.
    pub fn require_open_service(&self, id: ServiceId) -> Result<&Service, Rejection> {
        let service = self.services.get(u64::from(id.0)).ok_or(Rejection::UnknownService)?;
        self.require_open_facility(service.facility)?;
        if service.status == ServiceStatus::Open {
            Ok(service)
        } else {
            Err(Rejection::ServiceClosed)
        }
    }

    /// Returns the live commitments of a service: beds in the order of their numbers in the ward,
    /// and slots in the order of their agendas.
    pub fn live_commitments_of(
        &self,
        service: &Service,
    ) -> Box<dyn Iterator<Item = CommitmentId> + '_> {
        let beds: Vec<_> =
            service.ward.iter().flat_map(|ward| ward.live.values().copied()).collect();
        let agendas: Vec<_> = service.agendas.iter().copied().collect();
        let agendas = agendas.into_iter().filter_map(|id| self.agendas.get(u64::from(id.0)));
        Box::new(beds.into_iter().chain(agendas.flat_map(|agenda| agenda.taken.ids())))
    }

    /// Rejects if closing these services would leave patients behind.
    pub fn check_closable(&self, services: &[ServiceId]) -> Result<(), Rejection> {
        self.check_no_commitments(services.iter().copied())?;
        let mut records = services.iter().filter_map(|id| self.services.get(id.0.into()));
        if self.level.supports(Feature::DependentRecords)
            && records.any(|service| !service.waiting_entries().is_empty())
        {
            return Err(Rejection::HasWaitingPatients);
        }
        Ok(())
    }

    /// Rejects if any of these services has live commitments, listing the first few.
    fn check_no_commitments(
        &self,
        services: impl Iterator<Item = ServiceId>,
    ) -> Result<(), Rejection> {
        let mut count = 0_u32;
        let mut named = Vec::new();
        for id in services {
            let Some(service) = self.services.get(u64::from(id.0)) else {
                continue;
            };
            for commitment in self.live_commitments_of(service) {
                count = count.saturating_add(1);
                if named.len() < LISTED_CONFLICTS_MAX {
                    named.push(commitment);
                }
            }
        }
        if count == 0 { Ok(()) } else { Err(Rejection::HasCommitments { count, named }) }
    }
}

impl ApplyContext<'_> {
    /// Closes a service and removes its schedule and agendas. It must have no live commitments.
    pub fn close_service(&mut self, id: ServiceId) {
        if self.state.level.supports(Feature::DependentRecords) {
            self.end_offers_to(id);
        }
        let agendas = self.state.services.update(u64::from(id.0), |service| {
            service.status = ServiceStatus::Closed;
            service.timetable = None;
            if let Some(ward) = &mut service.ward {
                ward.invalidate_report();
            }
            service.agendas.iter().copied().collect::<Vec<_>>()
        });
        for agenda in agendas.unwrap_or_default() {
            self.state.withdraw_agenda(agenda);
        }
        self.state.index_clinic_work(id);
        self.state.refresh_availability(id);
    }

    /// Reopens a service. It has no availability until its ward sends a report or it publishes
    /// slots. A report from before the service was closed stays invalid, even if heartbeats have
    /// arrived since.
    pub fn reopen_service(&mut self, id: ServiceId) {
        self.state.services.update(u64::from(id.0), |service| {
            service.status = ServiceStatus::Open;
            if let Some(ward) = &mut service.ward {
                ward.invalidate_report();
            }
        });
        self.state.review_stated_beds(id);
        self.state.refresh_availability(id);
    }
}
