//! Matches many entries, such as the rows of an import, with a facility's patients.

use super::enrolment::{NewPatient, name_key};
use super::roster::Roster;
use crate::access::Viewer;
use crate::errors::ApiError;
use crate::services::details::encryption::{decrypt_field, differ};
use crate::services::details::registration::facility_copy;
use crate::state::GatewayState;
use api::v1;
use ledger::View;
use ledger::model::{DetailField, FacilityId, PersonId};
use std::collections::{BTreeSet, HashMap};

/// A facility's patients by name. It holds clear text, so it must not outlive its request.
pub(in crate::services) struct Directory {
    roster: Roster,
    by_name: HashMap<String, BTreeSet<PersonId>>,
}

impl Directory {
    /// Decrypts the names of a facility's patients. Call it on a blocking thread.
    pub fn load(
        gateway: &GatewayState,
        view: &View,
        facility: FacilityId,
    ) -> Result<Self, ApiError> {
        let keys = gateway.details_keys()?;
        let mut directory = Self { roster: Roster::new(facility), by_name: HashMap::new() };

        for person in directory.roster.candidates(view) {
            let own = decrypt_field(&keys, view, person, DetailField::FullName);
            let copy = facility_copy(gateway, view, person, facility).map(|copy| copy.full_name);
            for name in own.into_iter().chain(copy) {
                directory.insert(&name, person);
            }
        }
        Ok(directory)
    }

    pub fn insert(&mut self, name: &str, person: PersonId) {
        self.by_name.entry(name_key(name)).or_default().insert(person);
    }

    /// For an entry without a CURP, returns the only patient with its name and date of birth and
    /// no other phone. A name and a phone are not enough, because relatives share both.
    pub fn find(
        &self,
        gateway: &GatewayState,
        viewer: &Viewer<'_>,
        patient: &NewPatient,
    ) -> Option<PersonId> {
        let entry = &patient.details;
        if patient.curp.is_some() || entry.birth_date.is_empty() {
            return None;
        }

        let name = name_key(&entry.full_name);
        let mut same = self.by_name.get(&name)?.iter().copied().filter(|person| {
            self.details(gateway, viewer, *person, &name).is_some_and(|stored| {
                stored.birth_date == entry.birth_date && !differ(&stored.phone, &entry.phone)
            })
        });
        let first = same.next()?;
        same.next().is_none().then_some(first)
    }

    /// Whether a patient other than `person` has an entry's name, and no other date of birth.
    pub fn has_namesake(
        &self,
        gateway: &GatewayState,
        viewer: &Viewer<'_>,
        patient: &NewPatient,
        person: PersonId,
    ) -> bool {
        let name = name_key(&patient.details.full_name);
        let others = self.by_name.get(&name).into_iter().flatten().filter(|it| **it != person);
        let mut stored = others.filter_map(|other| self.details(gateway, viewer, *other, &name));
        stored.any(|it| !differ(&it.birth_date, &patient.details.birth_date))
    }

    /// Returns a patient's details, if the caller sees them under this name.
    fn details(
        &self,
        gateway: &GatewayState,
        viewer: &Viewer<'_>,
        person: PersonId,
        name: &str,
    ) -> Option<v1::PersonDetails> {
        let stored = self.roster.get(gateway, viewer, person)?.patient.details;
        stored.filter(|it| name_key(&it.full_name) == name)
    }
}
