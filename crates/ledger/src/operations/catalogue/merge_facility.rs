//! Merge a duplicate facility into another.

use crate::bound::Bound;
use crate::events::Happening;
use crate::limits::ALIASES_PER_FACILITY_MAX;
use crate::model::FacilityId;
use crate::model::{Alias, FacilityStatus};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;
use alloc::vec::Vec;

/// Merges two records of the same facility. The duplicate's codes then resolve to the surviving
/// record. Rejected while the duplicate has live commitments.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct MergeFacility {
    /// The duplicate record.
    pub duplicate: FacilityId,
    /// The surviving record.
    pub into: FacilityId,
}

impl MergeFacility {
    /// Rejections, in order: [`Refusal::UnknownFacility`], [`Refusal::FacilityClosed`],
    /// [`Refusal::SameFacility`], [`Refusal::CatalogueFull`], [`Refusal::HasCommitments`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let duplicate = step.state.open_facility(self.duplicate)?;
        let survivor = step.state.open_facility(self.into)?;
        if self.duplicate == self.into {
            return Err(Refusal::SameFacility);
        }
        let since = step.moment;
        let mut codes = duplicate.aliases.clone();
        codes.push(Alias { clues: duplicate.clues, since });
        if survivor.aliases.len() + codes.len() > ALIASES_PER_FACILITY_MAX {
            return Err(Refusal::CatalogueFull { bound: Bound::Aliases });
        }
        let clues = duplicate.clues;
        let services: Vec<_> = duplicate.services.iter().map(|(_, id)| *id).collect();
        step.state.nothing_stranded(services.iter().copied())?;

        services.into_iter().for_each(|service| step.close(service));
        for alias in &codes {
            step.state.directory.insert(alias.clues, self.into);
        }
        step.state.facilities.update(u64::from(self.duplicate.0), |facility| {
            facility.status = FacilityStatus::Merged;
        });
        step.state.facilities.update(u64::from(self.into.0), |facility| {
            facility.aliases.extend(codes);
        });
        step.state.catalogue_revision = step.revision;
        let into = self.into;
        step.happened(Some(self.duplicate), Happening::FacilityMerged { clues, into });
        Ok(Done::Facility(into))
    }
}
