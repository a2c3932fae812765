//! Invariant of the directory that maps CLUES codes to facilities: each of a facility's codes
//! resolves to that facility, and each entry points to a facility that has the code. The indexes of
//! regulation centres and of merged facilities also match the facilities.

use super::Violation;
use crate::model::{FacilityId, FacilityStatus};
use crate::state::State;

pub(super) fn check(state: &State) -> Option<Violation> {
    let mut codes = 0;
    for (number, facility) in state.facilities.iter_from(0) {
        let id = FacilityId(u32::try_from(number).unwrap_or(u32::MAX));
        if facility.regulation.is_some() != state.regulation_centres.contains(&id) {
            return Some(Violation::DirectoryMismatch(facility.clues));
        }
        if facility.status == FacilityStatus::Merged {
            if !state.merged_facilities.contains(&(facility.clues, id)) {
                return Some(Violation::DirectoryMismatch(facility.clues));
            }
            continue;
        }
        for clues in facility.aliases.iter().map(|a| a.clues).chain([facility.clues]) {
            codes += 1;
            if state.directory.get(&clues) != Some(&id) {
                return Some(Violation::DirectoryMismatch(clues));
            }
        }
    }
    let stray = state.directory.iter().next().map(|(clues, _)| *clues);
    (codes != state.directory.len()).then_some(Violation::DirectoryMismatch(stray?))
}
