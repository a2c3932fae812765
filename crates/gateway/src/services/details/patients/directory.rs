//! Matches many entries at once: the rows of an import, or a facility's patients with each other.

use super::comparison::describe;
use super::roster::Roster;
use crate::access::Viewer;
use crate::services::details::registration::known_patient;
use crate::state::GatewayState;
use ledger::View;
use ledger::model::{FacilityId, PersonId};
use matching::{Comparison, Index, Patient, Verdict};
use std::collections::BTreeSet;

/// A facility's patients, as the caller sees them. It holds clear text, so it must not outlive its
/// request.
#[derive(Default)]
pub(in crate::services) struct Directory {
    index: Index,
    /// The patient at each position of the index.
    people: Vec<PersonId>,
    listed: BTreeSet<PersonId>,
    /// The number of patients whom the facility already had.
    stored: usize,
}

impl Directory {
    /// Decrypts the details of a facility's patients. Call it on a blocking thread.
    pub fn load(gateway: &GatewayState, viewer: &Viewer<'_>, facility: FacilityId) -> Self {
        let mut directory = Self::default();
        for person in Roster::new(facility).candidates(viewer.view) {
            if let Some((_, details)) = known_patient(gateway, viewer, person) {
                directory.insert(person, describe(viewer.view, person, &details));
            }
        }

        directory.stored = directory.people.len();
        directory
    }

    /// Adds a patient, unless they are listed.
    pub fn insert(&mut self, person: PersonId, patient: Patient) {
        if self.listed.insert(person) {
            self.index.insert(patient);
            self.people.push(person);
        }
    }

    /// Returns the only patient who is certainly this entry. If the facility has several, the
    /// entries of one request share the record that the first of them made.
    pub fn find(&self, entry: &Patient) -> Option<PersonId> {
        let found = self.index.find(entry).into_iter();
        let mut same: Vec<_> =
            found.filter(|(_, it)| it.verdict == Verdict::Same).map(|(at, _)| at).collect();
        if same.len() > 1 {
            same.retain(|at| *at >= self.stored);
        }

        if let [only] = same[..] { Some(self.people[only]) } else { None }
    }

    /// Whether an entry that is on `person`'s record may be another patient.
    pub fn has_duplicate(&self, view: &View, entry: &Patient, person: PersonId) -> bool {
        let mut others = self.index.find(entry).into_iter().map(|(at, _)| self.people[at]);
        others.any(|other| other != person && !view.are_marked_different(person, other))
    }

    /// Iterates over the pairs of patients who may be one.
    pub fn pairs(&self) -> impl Iterator<Item = ([PersonId; 2], Comparison)> {
        let pairs = self.index.pairs();
        pairs.map(|(positions, comparison)| (positions.map(|at| self.people[at]), comparison))
    }
}
