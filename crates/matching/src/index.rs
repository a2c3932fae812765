//! Finds the patients who are worth comparing, without comparing every pair. Record linkage calls
//! this blocking.

use crate::Patient;
use crate::compare::{Comparison, Verdict, compare, may_match};
use std::collections::HashMap;
use std::hash::{DefaultHasher, Hash, Hasher};

/// A value that more patients share is a placeholder, such as the clinic's own phone, or a very
/// common part of a name. It would only make the search quadratic.
const BLOCK_MAX: usize = 200;

/// Patients by the values that a duplicate would share with them.
#[derive(Default)]
pub struct Index {
    patients: Vec<Patient>,
    blocks: HashMap<u64, Vec<usize>>,
}

impl Index {
    /// Adds a patient. Their position is the number of earlier ones.
    pub fn insert(&mut self, patient: Patient) {
        for key in keys(&patient) {
            self.blocks.entry(key).or_default().push(self.patients.len());
        }
        self.patients.push(patient);
    }

    /// Returns the patient at a position.
    #[must_use]
    pub fn get(&self, position: usize) -> Option<&Patient> {
        self.patients.get(position)
    }

    /// Returns the positions of those who may be this patient, the likeliest first.
    #[must_use]
    pub fn find(&self, patient: &Patient) -> Vec<(usize, Comparison)> {
        self.find_before(patient, self.patients.len())
    }

    /// Iterates over the pairs of positions that may be one patient.
    pub fn pairs(&self) -> impl Iterator<Item = ([usize; 2], Comparison)> {
        self.patients.iter().enumerate().flat_map(|(later, patient)| {
            let found = self.find_before(patient, later).into_iter();
            found.map(move |(earlier, comparison)| ([earlier, later], comparison))
        })
    }

    fn find_before(&self, patient: &Patient, end: usize) -> Vec<(usize, Comparison)> {
        let blocks = keys(patient).into_iter().filter_map(|key| self.blocks.get(&key));
        let mut positions: Vec<usize> = blocks
            .filter(|block| block.len() <= BLOCK_MAX)
            .flat_map(|block| block.iter().copied().take_while(|at| *at < end))
            .filter(|at| may_match(patient, &self.patients[*at]))
            .collect();
        positions.sort_unstable();
        positions.dedup();

        let mut found: Vec<_> = positions
            .into_iter()
            .map(|at| (at, compare(patient, &self.patients[at])))
            .filter(|(_, comparison)| comparison.verdict != Verdict::Different)
            .collect();
        found.sort_by_key(|(_, comparison)| -comparison.bits);
        found
    }
}

fn keys(patient: &Patient) -> Vec<u64> {
    let birth = patient.birth_date.map(|date| {
        let (year, month, day) = date.year_month_day();
        (year, month.min(day), month.max(day))
    });
    let mut keys = Vec::from_iter(birth.map(|birth| key("birth", birth)));
    keys.extend(patient.phone.iter().map(|phone| key("phone", phone)));
    keys.extend(patient.chart_numbers.iter().map(|number| key("chart", number)));
    keys.extend(patient.nss.iter().map(|nss| key("nss", nss)));
    keys.extend(patient.curp.map(|curp| key("curp", curp)));

    // Two names that differ in one word, or by one word, share one of these keys.
    let mut words: Vec<_> = patient.name.words.iter().map(|word| word.sound.as_str()).collect();
    words.sort_unstable();
    keys.push(key("name", &words));
    for left_out in 0..words.len() {
        keys.push(key("name", [&words[..left_out], &words[left_out + 1..]].concat()));
    }
    // These find a patient even if each of the other values is too common.
    keys.push(key("whole name", &words));
    keys.push(key("name and birth", (&words, birth)));

    keys.sort_unstable();
    keys.dedup();
    keys
}

fn key(kind: &str, value: impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    (kind, value).hash(&mut hasher);
    hasher.finish()
}
