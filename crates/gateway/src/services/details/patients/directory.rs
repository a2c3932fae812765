//! Matches many entries, such as the rows of an import, with a facility's patients.

use super::enrolment::{NewPatient, name_key};
use super::query::differ;
use super::roster::Roster;
use crate::access::Viewer;
use crate::errors::ApiError;
use crate::services::details::encryption::decrypt_field;
use crate::services::details::registration::facility_copy;
use crate::state::GatewayState;
use ledger::View;
use ledger::model::{DetailField, FacilityId, PersonId};
use std::collections::{BTreeSet, HashMap};

/// A facility's patients by name. It holds clear text, so it must not outlive its request.
pub(in crate::services) struct Directory {
    roster: Roster,
    by_name: HashMap<String, BTreeSet<PersonId>>,
}

/// Whether an entry is one of a facility's patients.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::services) enum Lookup {
    Known(PersonId),
    /// Several patients fit equally well, or only the name fits.
    Ambiguous,
    New,
}

impl Directory {
    /// Decrypts the names of a facility's patients. Call it on a blocking thread.
    pub fn load(
        gateway: &GatewayState,
        view: &View,
        facility: FacilityId,
    ) -> Result<Self, ApiError> {
        let keys = gateway.details_keys()?;
        let roster = Roster::new(facility);

        let mut by_name = HashMap::<String, BTreeSet<PersonId>>::new();
        for person in roster.candidates(view) {
            let own = decrypt_field(&keys, view, person, DetailField::FullName);
            let copy = facility_copy(gateway, view, person, facility).map(|copy| copy.full_name);
            for name in own.into_iter().chain(copy) {
                by_name.entry(name_key(&name)).or_default().insert(person);
            }
        }
        Ok(Self { roster, by_name })
    }

    /// Finds an entry by its CURP, or else by its name with the date of birth or the phone. A name
    /// alone finds only a patient of whom nothing else is known.
    pub fn find(
        &self,
        gateway: &GatewayState,
        viewer: &Viewer<'_>,
        patient: &NewPatient,
    ) -> Lookup {
        if let Some(curp) = &patient.curp {
            let person = curp.find(viewer.view);
            let own = person.filter(|id| self.roster.get(gateway, viewer, *id).is_some());
            return own.map_or(Lookup::New, Lookup::Known);
        }

        let entry = &patient.details;
        let name = name_key(&entry.full_name);
        let mut same = Vec::new();
        let mut is_in_doubt = false;
        for &person in self.by_name.get(&name).into_iter().flatten() {
            let stored = self.roster.get(gateway, viewer, person).and_then(|it| it.patient.details);
            let Some(stored) = stored.filter(|it| name_key(&it.full_name) == name) else {
                continue;
            };
            if differ(&entry.birth_date, &stored.birth_date) {
                continue;
            }

            let same_date = entry.birth_date == stored.birth_date;
            let same_phone = entry.phone == stored.phone;
            if same_date && !entry.birth_date.is_empty()
                || same_phone && (same_date || !entry.phone.is_empty())
            {
                same.push((same_date, person));
            } else {
                is_in_doubt |= !differ(&entry.phone, &stored.phone);
            }
        }

        // The patient whom an earlier run made from this entry has its date, or also has none.
        if same.iter().any(|(same_date, _)| *same_date) {
            same.retain(|(same_date, _)| *same_date);
        }
        match same[..] {
            [(_, person)] => Lookup::Known(person),
            [] if !is_in_doubt => Lookup::New,
            _ => Lookup::Ambiguous,
        }
    }
}
