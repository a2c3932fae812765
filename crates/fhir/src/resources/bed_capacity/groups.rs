//! Reads the groups of a MeasureReport as counts of wards.
//!
//! A count goes to a ward only if it can belong to no other. A sum over several wards is never
//! divided, because any division could put a free bed in a ward that has none.

use super::categories::{ALL, Category, PARTS};
use crate::error::{Error, Result};
use crate::ids;
use crate::terminology::{LOINC, code_in, items};
use api::v1::BedType;
use i18n::t;
use ledger::limits::BEDS_PER_SERVICE_MAX;
use serde_json::Value;

const GROUP: &str = "MeasureReport.group";

const POPULATIONS: &str = "http://terminology.hl7.org/CodeSystem/measure-population";

/// A ward that a report may concern.
pub struct Ward<'a> {
    /// The resource name.
    pub name: &'a str,
    /// The type of its beds.
    pub bed: BedType,
    /// Whether it is open. A facility's sums may still include the beds of a closed ward.
    pub is_open: bool,
}

/// The beds of one category.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Count {
    /// The occupied beds.
    pub occupied: u32,
    /// The beds that are free, staffed and not blocked.
    pub unoccupied: u32,
}

/// Returns the count in a report about one ward.
pub fn for_ward(report: &Value, bed: &BedType) -> Result<Count> {
    let own = PARTS.iter().find(|part| part.covers(bed));
    match (count(report, &ALL)?, own.map(|part| count(report, part)).transpose()?.flatten()) {
        (Some(all), Some(own)) if all != own => Err(contradictory()),
        (Some(_), _) if has_free_beds_of_other_kind(report, bed)? => Err(contradictory()),
        (all, own) => all.or(own).ok_or_else(no_match),
    }
}

/// Returns whether a ward's total includes free beds of a category that is not the ward's.
fn has_free_beds_of_other_kind(report: &Value, bed: &BedType) -> Result<bool> {
    for part in PARTS.iter().filter(|part| !part.covers(bed)) {
        if count(report, part)?.is_some_and(|count| count.unoccupied > 0) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Returns whether a report has more than its totals and a pair of groups for each recorded ward.
pub fn has_unrecorded(report: &Value, wards: usize) -> bool {
    let codes = items(&report["group"]).iter().map(|group| code_in(&group["code"], LOINC));
    let parts = codes.filter(|code| ![Some(ALL.occupied), Some(ALL.unoccupied)].contains(code));
    parts.count() > 2 * wards
}

/// Returns the counts in a report about a facility with these wards.
pub fn for_facility<'a>(report: &Value, wards: &[Ward<'a>]) -> Result<Vec<(&'a str, Count)>> {
    let mut counts = Vec::new();
    let mut unoccupied = 0;
    for part in &PARTS {
        let Some(count) = count(report, part)? else { continue };
        unoccupied += count.unoccupied;
        let covered = wards.iter().filter(|ward| part.covers(&ward.bed));
        match covered.collect::<Vec<_>>()[..] {
            [] | [Ward { is_open: false, .. }] => {}
            [ward] => counts.push((ward.name, count)),
            ref several => {
                let wards: Vec<String> =
                    several.iter().map(|it| ids::service_id(it.name)).collect();
                let text =
                    t!("fhir-count-ambiguous", code = part.unoccupied, wards = wards.join(", "));
                return Err(Error::unprocessable(GROUP, text));
            }
        }
    }
    if count(report, &ALL)?.is_some_and(|all| all.unoccupied < unoccupied) {
        return Err(contradictory());
    }
    if counts.is_empty() { Err(no_match()) } else { Ok(counts) }
}

fn contradictory() -> Error {
    Error::unprocessable(GROUP, t!("fhir-count-contradictory", code = ALL.unoccupied))
}

fn no_match() -> Error {
    Error::unprocessable(GROUP, t!("fhir-count-missing"))
}

/// Returns a category's beds; `None` if the report has neither of its groups.
fn count(report: &Value, category: &Category) -> Result<Option<Count>> {
    let unpaired = |code: &str| Err(Error::unprocessable(GROUP, t!("fhir-count-unpaired", code)));
    match (group_count(report, category.occupied)?, group_count(report, category.unoccupied)?) {
        (Some(occupied), Some(unoccupied)) => Ok(Some(Count { occupied, unoccupied })),
        (Some(_), None) => unpaired(category.unoccupied),
        (None, Some(_)) => unpaired(category.occupied),
        (None, None) => Ok(None),
    }
}

fn group_count(report: &Value, code: &str) -> Result<Option<u32>> {
    let mut groups = items(&report["group"])
        .iter()
        .enumerate()
        .filter(|(_, group)| code_in(&group["code"], LOINC) == Some(code));
    let Some((index, group)) = groups.next() else { return Ok(None) };
    if groups.next().is_some() {
        return Err(Error::unprocessable(GROUP, t!("fhir-count-repeated", code)));
    }
    let field = format!("{GROUP}[{index}].population");
    if items(&group["population"]).len() > 1 {
        return Err(Error::too_many_values(&field, 1));
    }
    let population = code_in(&group["population"][0]["code"], POPULATIONS);
    if population.is_some_and(|code| code != "initial-population") {
        return Err(Error::invalid(&format!("{field}[0].code"), "initial-population"));
    }
    let count = group["population"][0]["count"].as_u64().and_then(|count| count.try_into().ok());
    let invalid =
        || Error::invalid(&format!("{field}[0].count"), &format!("0…{BEDS_PER_SERVICE_MAX}"));
    count.filter(|count| *count <= BEDS_PER_SERVICE_MAX).map(Some).ok_or_else(invalid)
}
