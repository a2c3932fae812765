//! Matches many entries at once: the rows of an import, or a facility's patients with each other.

use super::comparison::describe;
use super::roster::Roster;
use crate::access::Viewer;
use crate::details::registration::{former_details, known_patient};
use crate::state::GatewayState;
use ledger::View;
use ledger::model::{FacilityId, PersonId};
use matching::{Comparison, Index, Patient, Verdict};
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

/// A facility's patients, as the caller sees them. It holds clear text, so it must not outlive its
/// request.
#[derive(Default)]
pub(crate) struct Directory {
    index: Index,
    /// The patient at each position of the index.
    people: Vec<PersonId>,
    /// The position of each patient's current details.
    positions: BTreeMap<PersonId, usize>,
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

    /// Also lists the patients of recent merges as their duplicates were written, because a
    /// clinic's book still has those.
    pub fn add_merged(
        &mut self,
        gateway: &GatewayState,
        viewer: &Viewer<'_>,
        facility: FacilityId,
    ) {
        let view = viewer.view;
        for merge in view.recent_merges(facility, viewer.now).filter_map(|id| view.merge_of(id)) {
            if self.positions.contains_key(&merge.into)
                && let Some(details) = former_details(gateway, viewer, merge.into, &merge.duplicate)
            {
                self.index.insert(describe(view, merge.into, &details));
                self.people.push(merge.into);
            }
        }
        self.stored = self.people.len();
    }

    /// Adds a patient, unless they are listed.
    pub fn insert(&mut self, person: PersonId, patient: Patient) {
        if let Entry::Vacant(entry) = self.positions.entry(person) {
            entry.insert(self.people.len());
            self.index.insert(patient);
            self.people.push(person);
        }
    }

    /// Returns the only patient who is certainly this entry. If the facility has several, the
    /// entries of one request share the record that the first of them made.
    pub fn find(&self, entry: &Patient) -> Option<PersonId> {
        let mut same = self.index.find(entry);
        same.retain(|(_, comparison)| comparison.verdict == Verdict::Same);

        let only_from = |first: usize| {
            let positions = same.iter().map(|(at, _)| *at).filter(|at| *at >= first);
            let people: BTreeSet<_> = positions.map(|at| self.people[at]).collect();
            people.first().copied().filter(|_| people.len() == 1)
        };
        only_from(0).or_else(|| only_from(self.stored))
    }

    /// Whether the queue of duplicates has a pair with this patient.
    pub fn has_duplicate(&self, view: &View, person: PersonId) -> bool {
        let own = self.positions.get(&person).and_then(|at| self.index.get(*at));
        let mut others =
            own.into_iter().flat_map(|it| self.index.find(it)).map(|(at, _)| self.people[at]);
        others.any(|other| other != person && !view.are_marked_different(person, other))
    }

    /// Iterates over the pairs of patients who may be one.
    pub fn pairs(&self) -> impl Iterator<Item = ([PersonId; 2], Comparison)> {
        let pairs = self.index.pairs();
        pairs.map(|(positions, comparison)| (positions.map(|at| self.people[at]), comparison))
    }
}
