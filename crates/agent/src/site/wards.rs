//! The mapping of the hospital's beds to cupo's services.

use super::file;
use crate::event::{Location, code};
use api::limits::{BED_LABEL_BYTES_MAX, BOARD_BEDS_MAX};
use i18n::{Texts, t};
use std::collections::{BTreeMap, BTreeSet};

/// A bed service that the agent reports. It can span several of the hospital's wards.
#[derive(Debug)]
pub struct Ward {
    /// The service's code.
    pub service: String,
    /// The hospital's code for the first of its wards, as the site file spells it.
    pub first_code: String,
    /// The codes of all its wards.
    pub codes: BTreeSet<String>,
    /// Its beds with their labels, in the order of the site file.
    pub beds: Vec<(Location, String)>,
}

#[derive(Debug, Default)]
pub struct Wards {
    wards: Vec<Ward>,
    /// The index of each listed bed's ward.
    by_bed: BTreeMap<Location, usize>,
}

impl Wards {
    pub(super) fn new(entries: &[file::Ward]) -> Result<Self, Texts<String>> {
        let mut by_service: BTreeMap<&str, Vec<&file::Ward>> = BTreeMap::new();
        for entry in entries {
            by_service.entry(&entry.service).or_default().push(entry);
        }
        let mut wards = Self::default();
        by_service.values().try_for_each(|entries| wards.add(entries))?;
        Ok(wards)
    }

    /// Adds the service of these entries, of which there is at least one.
    fn add(&mut self, entries: &[&file::Ward]) -> Result<(), Texts<String>> {
        let file::Ward { service, code: first_code, .. } = entries[0];
        let codes: BTreeSet<_> = entries.iter().map(|entry| code(&entry.code)).collect();
        let mut beds = Vec::new();
        for entry in entries {
            let ward = &entry.code;
            super::check_codes("ward", ward, service)?;
            if entry.beds.is_empty() {
                return Err(t!("agent-site-no-beds", ward));
            }
            for bed in &entry.beds {
                let location = Location::new(ward, "", bed);
                // Two of the hospital's wards can use the same bed numbers.
                let label = match codes.len() {
                    1 => code(bed),
                    _ => format!("{} {}", location.ward, code(bed)),
                };
                if location.bed.is_empty() || label.len() > BED_LABEL_BYTES_MAX {
                    return Err(t!("agent-site-bad-bed", ward, label, max = BED_LABEL_BYTES_MAX));
                }
                if self.by_bed.insert(location.clone(), self.wards.len()).is_some() {
                    return Err(t!("agent-site-bed-twice", ward, bed));
                }
                beds.push((location, label));
            }
        }
        if beds.len() > BOARD_BEDS_MAX {
            return Err(t!("agent-site-too-many-beds", service, max = BOARD_BEDS_MAX));
        }
        let service = service.clone();
        let first_code = first_code.clone();
        self.wards.push(Ward { service, first_code, codes, beds });
        Ok(())
    }

    pub fn iter(&self) -> impl Iterator<Item = &Ward> {
        self.wards.iter()
    }

    pub fn by_service(&self, service: &str) -> Option<&Ward> {
        self.wards.iter().find(|ward| ward.service == service)
    }

    pub fn is_listed(&self, location: &Location) -> bool {
        self.by_bed.contains_key(location)
    }

    /// Returns whether a patient at this location needs one of the ward's beds. If the site does
    /// not list the bed, the patient counts against every service of the hospital's ward.
    pub fn includes(&self, ward: &Ward, location: &Location) -> bool {
        match self.by_bed.get(location) {
            Some(index) => self.wards[*index].service == ward.service,
            None => ward.codes.contains(&location.ward),
        }
    }
}
