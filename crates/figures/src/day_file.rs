//! The sections of a day's file: the country and each state, added up by institution, and then the
//! facilities in shards. A report therefore reads one small section per day.

use crate::catalogue::{Catalogue, Scope};
use crate::counts::{Counts, Key, Measure, NO_FACILITY};
use geography::STATES;
use ledger::model::{Day, FacilityId, InstitutionCode};
use prost::Message;
use std::collections::{BTreeMap, BTreeSet};

const REGIONS: usize = 1 + STATES.len();
const SHARDS: usize = 256;

/// Institution, facility, measure, detail, bucket and count.
const COLUMNS: usize = 6;

#[derive(Message)]
struct Section {
    /// Sorted rows, each as its differences from the previous one.
    #[prost(sint64, repeated, tag = "1")]
    differences: Vec<i64>,
}

pub fn name(day: Day) -> String {
    format!("{day}.day")
}

fn region_section(state: Option<usize>) -> usize {
    state.map_or(0, |index| 1 + index)
}

const fn facility_section(facility: u32) -> usize {
    REGIONS + facility as usize % SHARDS
}

fn institution_number(code: InstitutionCode) -> i64 {
    code.as_str().bytes().fold(0, |number, byte| number * 256 + i64::from(byte))
}

/// Returns the sections that hold a scope's counts.
pub fn sections_of(scope: &Scope) -> BTreeSet<usize> {
    match scope {
        Scope::Region { state, .. } => BTreeSet::from([region_section(*state)]),
        Scope::Facilities(ids) => ids.iter().map(|id| facility_section(id.0)).collect(),
    }
}

/// Encodes all the sections of a day.
pub fn encode(catalogue: &dyn Catalogue, counts: &Counts) -> Vec<Vec<u8>> {
    let mut sections = vec![BTreeMap::<(i64, Key), i64>::new(); REGIONS + SHARDS];
    for (key, count) in counts.iter() {
        sections[facility_section(key.facility)].insert((0, key), count);
        let site = catalogue.site(FacilityId(key.facility));
        let institution = site.map_or(0, |site| institution_number(site.institution));
        let facility = if key.measure.is_per_hospital() { key.facility } else { NO_FACILITY };
        let row = (institution, Key { facility, ..key });
        *sections[region_section(None)].entry(row).or_default() += count;
        if let Some(state) = site.and_then(|site| site.state) {
            *sections[region_section(Some(state))].entry(row).or_default() += count;
        }
    }
    sections.into_iter().map(encode_section).collect()
}

/// Encodes an unfinished day as one section, which keeps each count's facility.
pub fn encode_unfinished(counts: &Counts) -> Vec<u8> {
    encode_section(counts.iter().map(|(key, count)| ((0, key), count)).collect())
}

/// Reverses [`encode_unfinished`].
pub fn decode_unfinished(bytes: &[u8]) -> Option<Counts> {
    let mut counts = Counts::default();
    let country = Scope::Region { state: None, institution: None };
    decode(bytes, &country, |key, count| counts.add(key, count))?;
    Some(counts)
}

fn encode_section(rows: BTreeMap<(i64, Key), i64>) -> Vec<u8> {
    let mut differences = Vec::with_capacity(rows.len() * COLUMNS);
    let mut previous = [0; COLUMNS];
    for ((institution, Key { facility, measure, detail, bucket }), count) in rows {
        let measure = measure.index() as i64;
        let row = [institution, facility.into(), measure, detail.into(), bucket.into(), count];
        differences.extend((0..COLUMNS).map(|column| row[column] - previous[column]));
        previous = row;
    }
    Section { differences }.encode_to_vec()
}

/// Visits a section's counts that are in `scope`. Returns `None` if the section is malformed.
pub fn decode(bytes: &[u8], scope: &Scope, mut visit: impl FnMut(Key, i64)) -> Option<()> {
    let section = Section::decode(bytes).ok()?;
    let (wanted_institution, wanted_facilities) = match scope {
        Scope::Region { institution, .. } => (institution.map(institution_number), None),
        Scope::Facilities(ids) => (None, Some(ids)),
    };
    let mut row = [0_i64; COLUMNS];
    for differences in section.differences.as_chunks::<COLUMNS>().0 {
        row = std::array::from_fn(|column| row[column].wrapping_add(differences[column]));
        let [institution, facility, measure, detail, bucket, count] = row;
        let key = Key {
            facility: facility.try_into().ok()?,
            measure: *Measure::ALL.get(usize::try_from(measure).ok()?)?,
            detail: detail.try_into().ok()?,
            bucket: bucket.try_into().ok()?,
        };
        if wanted_institution.is_none_or(|wanted| wanted == institution)
            && wanted_facilities.is_none_or(|ids| ids.contains(&FacilityId(key.facility)))
        {
            visit(key, count);
        }
    }
    Some(())
}
