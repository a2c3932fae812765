//! Registering facilities and their services.

use crate::model::{Facility, Model, Service, Ward};
use ledger::limits::{
    ALIASES_PER_FACILITY_MAX, BEDS_PER_SERVICE_MAX, FACILITIES_MAX, SERVICES_PER_FACILITY_MAX,
};
use ledger::model::{
    Alias, Clues, EditedFields, FacilityId, FacilityProfile, FacilityStatus, Intake, Moment,
    Registered, ServiceId, ServiceKind, Unreliability,
};
use ledger::operations::{PutFacility, PutService};
use ledger::{Done, Limit, Rejection};
use std::collections::BTreeMap;

impl Model {
    pub(crate) fn put_facility(&mut self, operation: &PutFacility) -> Result<Done, Rejection> {
        if let Some(limit) = exceeded_limit(operation) {
            return Err(Rejection::OutOfBounds { bound: limit });
        }
        if !self.institutions.contains_key(&operation.profile.institution) {
            return Err(Rejection::UnknownInstitution);
        }
        let existing = self.facility_by_codes(operation)?;
        if let Some(id) = existing {
            let facility = self.require_open_facility(id)?;
            let is_former_code =
                facility.aliases.iter().any(|alias| alias.clues == operation.clues);
            let restores_code = operation.aliases.iter().any(|alias| alias.clues == facility.clues);
            if is_former_code && !restores_code {
                return Ok(Done::Facility(id));
            }
        }
        let mut record = match existing {
            Some(id) => self.require_open_facility(id)?.clone(),
            None => Facility {
                clues: operation.clues,
                profile: operation.profile.clone(),
                status: FacilityStatus::Open,
                aliases: Vec::new(),
                services: BTreeMap::new(),
                envelope_keys: Vec::new(),
                suspensions: Vec::new(),
                emergency_rate: None,
                edited: EditedFields::NONE,
            },
        };
        self.check_services(operation, &record)?;
        if existing.is_none() && self.facilities.len() as u64 == FACILITIES_MAX {
            return Err(Rejection::CatalogueFull { bound: Limit::Facilities });
        }
        self.update_record(&mut record, operation);
        if record.aliases.len() > ALIASES_PER_FACILITY_MAX {
            return Err(Rejection::CatalogueFull { bound: Limit::Aliases });
        }

        let next = u32::try_from(self.facilities.len()).unwrap_or(u32::MAX);
        let id = existing.unwrap_or(FacilityId(next));
        self.facility_by_clues.insert(record.clues, id);
        for alias in &record.aliases {
            self.facility_by_clues.insert(alias.clues, id);
        }
        self.facilities.insert(id, record);
        self.catalogue_revision = self.revision;
        operation.services.iter().for_each(|put| self.put_service(id, put));
        if self.level.0 >= 11 {
            self.update_escalations_at(id);
        }
        Ok(Done::Facility(id))
    }

    /// Returns the registered facility that the operation's CLUES or aliases identify, if any.
    /// Fails if they identify different facilities.
    fn facility_by_codes(&self, operation: &PutFacility) -> Result<Option<FacilityId>, Rejection> {
        let mut codes = vec![operation.clues];
        codes.extend(operation.aliases.iter().map(|alias| alias.clues));
        let matches: Vec<(Clues, FacilityId)> = codes
            .into_iter()
            .filter_map(|clues| self.facility_by_clues.get(&clues).map(|id| (clues, *id)))
            .collect();
        for pair in matches.windows(2) {
            let (one, here) = pair[0];
            let (other, there) = pair[1];
            if here != there {
                return Err(Rejection::CodesDisagree { one, other });
            }
        }
        Ok(matches.first().map(|(_, id)| *id))
    }

    /// Checks that no service changes its kind, whether that service was registered before or
    /// appears earlier in this command, and that the facility does not get too many services.
    fn check_services(
        &self,
        operation: &PutFacility,
        facility: &Facility,
    ) -> Result<(), Rejection> {
        let mut kinds: BTreeMap<_, ServiceKind> = facility
            .services
            .iter()
            .map(|(code, id)| (code, self.services[id].profile.kind))
            .collect();
        for put in &operation.services {
            if *kinds.entry(&put.code).or_insert(put.profile.kind) != put.profile.kind {
                return Err(Rejection::KindFixed);
            }
        }
        if kinds.len() > SERVICES_PER_FACILITY_MAX {
            return Err(Rejection::CatalogueFull { bound: Limit::Services });
        }
        Ok(())
    }

    /// Updates the record's profile, CLUES and aliases. A replaced CLUES becomes an alias.
    fn update_record(&self, record: &mut Facility, operation: &PutFacility) {
        let before = record.clues;
        let stored = record.profile.clone();
        let telephone = operation.profile.telephone.clone().or(record.profile.telephone.take());
        let address = operation.profile.address.clone().or(record.profile.address.take());
        record.profile = FacilityProfile {
            telephone,
            address,
            capabilities: operation
                .profile
                .capabilities
                .clone()
                .or_else(|| record.profile.capabilities.clone()),
            ..operation.profile.clone()
        };
        if record.edited.telephone.is_some() {
            record.profile.telephone = stored.telephone;
        }
        if record.edited.address.is_some() {
            record.profile.address = stored.address;
        }
        if record.edited.capabilities.is_some() {
            record.profile.capabilities = stored.capabilities;
        }

        record.clues = operation.clues;
        if before != operation.clues {
            record.aliases.retain(|alias| alias.clues != operation.clues);
            record.aliases.push(Alias { clues: before, since: self.moment });
        }
        for new_alias in &operation.aliases {
            if let Some(existing) = record.aliases.iter_mut().find(|a| a.clues == new_alias.clues) {
                let dates =
                    [existing.since, new_alias.since].into_iter().filter(|day| *day > Moment::ZERO);
                existing.since = dates.min().unwrap_or_default();
            } else if new_alias.clues != operation.clues {
                record.aliases.push(*new_alias);
            }
        }
    }

    pub(crate) fn put_service(&mut self, facility: FacilityId, put: &PutService) {
        let next = ServiceId(u32::try_from(self.services.len()).unwrap_or(u32::MAX));
        let Some(record) = self.facilities.get_mut(&facility) else { return };
        let id = *record.services.entry(put.code.clone()).or_insert(next);
        let service = self.services.entry(id).or_insert_with(|| Service {
            facility,
            code: put.code.clone(),
            profile: put.profile.clone(),
            open: true,
            intake: Intake::default(),
            unreliability: Unreliability::default(),
            intake_changed: None,
            timetable: None,
            waiting_list: Vec::new(),
            attendance: Default::default(),
            ward: put.profile.kind.is_bed().then(Ward::default),
        });
        let (Some(ward), Some(beds)) = (&mut service.ward, put.beds) else { return };
        // Keep a bed count that is already confirmed, instead of overwriting it with the imported
        // one.
        if matches!(ward.registered, Registered::Confirmed(_)) {
            return;
        }
        if put.confirmed {
            ward.confirm(beds);
        } else {
            ward.registered = Registered::Proposed(beds);
        }
    }
}

fn exceeded_limit(operation: &PutFacility) -> Option<Limit> {
    let profile = &operation.profile;
    let beds_fit = |put: &PutService| match put.beds {
        None => true,
        Some(beds) => put.profile.kind.is_bed() && (1..=BEDS_PER_SERVICE_MAX).contains(&beds),
    };
    if !(-90_000_000..=90_000_000).contains(&profile.position.latitude_e6)
        || !(-180_000_000..=180_000_000).contains(&profile.position.longitude_e6)
    {
        Some(Limit::Position)
    } else if !(1_001..=32_999).contains(&profile.municipality) {
        Some(Limit::Municipality)
    } else if operation.aliases.len() > ALIASES_PER_FACILITY_MAX {
        Some(Limit::Aliases)
    } else if operation.services.len() > SERVICES_PER_FACILITY_MAX {
        Some(Limit::Services)
    } else if !operation.services.iter().all(beds_fit) {
        Some(Limit::Beds)
    } else {
        None
    }
}
