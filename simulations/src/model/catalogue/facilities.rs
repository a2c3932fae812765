//! Registering facilities and their services.

use crate::model::{Facility, Model, Service, Ward};
use ledger::limits::{
    ALIASES_PER_FACILITY_MAX, BEDS_PER_SERVICE_MAX, FACILITIES_MAX, SERVICES_PER_FACILITY_MAX,
};
use ledger::model::{
    Added, Alias, Clues, FacilityId, FacilityProfile, FacilityStatus, Intake, Moment, Registered,
    ServiceId, ServiceKind, Trust,
};
use ledger::operations::{PutFacility, PutService};
use ledger::{Bound, Done, Refusal};
use std::collections::BTreeMap;

impl Model {
    pub(crate) fn put_facility(&mut self, act: &PutFacility) -> Result<Done, Refusal> {
        if let Some(bound) = exceeded(act) {
            return Err(Refusal::OutOfBounds { bound });
        }
        if !self.institutions.contains_key(&act.profile.institution) {
            return Err(Refusal::UnknownInstitution);
        }
        let known = self.named(act)?;
        if let Some(id) = known {
            let facility = self.open_facility(id)?;
            let was_its = facility.aliases.iter().any(|alias| alias.clues == act.clues);
            let is_again = act.aliases.iter().any(|alias| alias.clues == facility.clues);
            if was_its && !is_again {
                return Ok(Done::Facility(id));
            }
        }
        let mut record = match known {
            Some(id) => self.open_facility(id)?.clone(),
            None => Facility {
                clues: act.clues,
                profile: act.profile.clone(),
                status: FacilityStatus::Open,
                aliases: Vec::new(),
                services: BTreeMap::new(),
                envelope_keys: Vec::new(),
            },
        };
        self.judge_services(act, &record)?;
        if known.is_none() && self.facilities.len() as u64 == FACILITIES_MAX {
            return Err(Refusal::CatalogueFull { bound: Bound::Facilities });
        }
        self.rename(&mut record, act);
        if record.aliases.len() > ALIASES_PER_FACILITY_MAX {
            return Err(Refusal::CatalogueFull { bound: Bound::Aliases });
        }

        let next = u32::try_from(self.facilities.len()).unwrap_or(u32::MAX);
        let id = known.unwrap_or(FacilityId(next));
        self.directory.insert(record.clues, id);
        for alias in &record.aliases {
            self.directory.insert(alias.clues, id);
        }
        self.facilities.insert(id, record);
        self.catalogue_revision = self.revision;
        act.services.iter().for_each(|put| self.put_service(id, put));
        Ok(Done::Facility(id))
    }

    /// Returns the one facility that the operation's codes refer to, if any.
    fn named(&self, act: &PutFacility) -> Result<Option<FacilityId>, Refusal> {
        let mut codes = vec![act.clues];
        codes.extend(act.aliases.iter().map(|alias| alias.clues));
        let leading: Vec<(Clues, FacilityId)> = codes
            .into_iter()
            .filter_map(|clues| self.directory.get(&clues).map(|id| (clues, *id)))
            .collect();
        for pair in leading.windows(2) {
            let ((one, here), (other, there)) = (pair[0], pair[1]);
            if here != there {
                return Err(Refusal::CodesDisagree { one, other });
            }
        }
        Ok(leading.first().map(|(_, id)| *id))
    }

    /// Checks that no service changes its kind, whether it was registered before or earlier in this
    /// command, and that there are not too many.
    fn judge_services(&self, act: &PutFacility, facility: &Facility) -> Result<(), Refusal> {
        let mut kinds: BTreeMap<_, ServiceKind> = facility
            .services
            .iter()
            .map(|(code, id)| (code, self.services[id].profile.kind))
            .collect();
        for put in &act.services {
            if *kinds.entry(&put.code).or_insert(put.profile.kind) != put.profile.kind {
                return Err(Refusal::KindFixed);
            }
        }
        if kinds.len() > SERVICES_PER_FACILITY_MAX {
            return Err(Refusal::CatalogueFull { bound: Bound::Services });
        }
        Ok(())
    }

    /// Updates the record's profile, CLUES and aliases. A replaced CLUES becomes an alias.
    fn rename(&self, record: &mut Facility, act: &PutFacility) {
        let before = record.clues;
        let telephone = act.profile.telephone.0.clone().or(record.profile.telephone.0.take());
        let address = Added(act.profile.address.0.clone().or(record.profile.address.0.take()));
        record.profile =
            FacilityProfile { telephone: Added(telephone), address, ..act.profile.clone() };
        record.clues = act.clues;
        if before != act.clues {
            record.aliases.retain(|alias| alias.clues != act.clues);
            record.aliases.push(Alias { clues: before, since: self.moment });
        }
        for given in &act.aliases {
            if let Some(known) = record.aliases.iter_mut().find(|a| a.clues == given.clues) {
                let said = [known.since, given.since].into_iter().filter(|day| *day > Moment::ZERO);
                known.since = said.min().unwrap_or_default();
            } else if given.clues != act.clues {
                record.aliases.push(*given);
            }
        }
    }

    fn put_service(&mut self, facility: FacilityId, put: &PutService) {
        let next = ServiceId(u32::try_from(self.services.len()).unwrap_or(u32::MAX));
        let Some(record) = self.facilities.get_mut(&facility) else { return };
        let id = *record.services.entry(put.code.clone()).or_insert(next);
        let service = self.services.entry(id).or_insert_with(|| Service {
            facility,
            code: put.code.clone(),
            profile: put.profile.clone(),
            open: true,
            intake: Intake::default(),
            trust: Trust::default(),
            timetable: None,
            waiters: Vec::new(),
            attendance: Default::default(),
            ward: put.profile.kind.is_bed().then(Ward::default),
        });
        let (Some(ward), Some(beds)) = (&mut service.ward, put.beds) else { return };
        // An operator's confirmed bed count takes precedence over the catalogue.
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

fn exceeded(act: &PutFacility) -> Option<Bound> {
    let profile = &act.profile;
    let beds_fit = |put: &PutService| match put.beds {
        None => true,
        Some(beds) => put.profile.kind.is_bed() && (1..=BEDS_PER_SERVICE_MAX).contains(&beds),
    };
    if !(-90_000_000..=90_000_000).contains(&profile.position.latitude_e6)
        || !(-180_000_000..=180_000_000).contains(&profile.position.longitude_e6)
    {
        Some(Bound::Position)
    } else if !(1_001..=32_999).contains(&profile.municipality) {
        Some(Bound::Municipality)
    } else if act.aliases.len() > ALIASES_PER_FACILITY_MAX {
        Some(Bound::Aliases)
    } else if act.services.len() > SERVICES_PER_FACILITY_MAX {
        Some(Bound::Services)
    } else if !act.services.iter().all(beds_fit) {
        Some(Bound::Beds)
    } else {
        None
    }
}
