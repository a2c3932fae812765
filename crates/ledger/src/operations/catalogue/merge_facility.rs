//! Merge a duplicate facility into another.

use crate::events::EventKind;
use crate::limit_kind::Limit;
use crate::limits::ALIASES_PER_FACILITY_MAX;
use crate::model::{Alias, ChangeKind, FacilityId};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;
use crate::state::changes::Steps;
use alloc::vec::Vec;

/// Merges two records of the same facility. The duplicate's codes then resolve to the surviving
/// record. Rejected while the duplicate has live commitments or waiting patients.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct MergeFacility {
    /// The duplicate record.
    pub duplicate: FacilityId,
    /// The surviving record.
    pub into: FacilityId,
}

impl MergeFacility {
    /// Rejections, in order: [`Rejection::UnknownFacility`], [`Rejection::FacilityClosed`],
    /// [`Rejection::SameFacility`], [`Rejection::CatalogueFull`], [`Rejection::HasCommitments`],
    /// [`Rejection::HasWaitingPatients`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let steps = self.merge(context)?;
        context.record_change(ChangeKind::FacilityMerger { facility: self.duplicate }, steps);
        Ok(Done::Facility(self.into))
    }

    /// Merges the facilities, and returns the steps that undo it.
    pub(crate) fn merge(&self, context: &mut ApplyContext<'_>) -> Result<Steps, Rejection> {
        let duplicate = context.state.require_open_facility(self.duplicate)?;
        let survivor = context.state.require_open_facility(self.into)?;
        if self.duplicate == self.into {
            return Err(Rejection::SameFacility);
        }
        let since = context.moment;
        let mut codes = duplicate.aliases.clone();
        codes.push(Alias { clues: duplicate.clues, since });
        if survivor.aliases.len() + codes.len() > ALIASES_PER_FACILITY_MAX {
            return Err(Rejection::CatalogueFull { bound: Limit::Aliases });
        }
        let clues = duplicate.clues;
        let services: Vec<_> = duplicate.services.iter().map(|(_, id)| *id).collect();
        context.state.check_closable(&services)?;

        let facility = self.duplicate;
        let steps = context.state.steps_to_reopen_facility(facility, &services, Some(self.into));
        services.into_iter().for_each(|service| context.close_service(service));
        for alias in &codes {
            context.state.directory.insert(alias.clues, self.into);
        }
        context.state.set_merged(self.duplicate);
        context.state.facilities.update(u64::from(self.into.0), |facility| {
            facility.aliases.extend(codes);
        });
        context.merge_pharmacy(self.duplicate, self.into);
        context.state.catalogue_revision = context.revision;
        let into = self.into;
        context.emit(Some(self.duplicate), EventKind::FacilityMerged { clues, into });
        Ok(steps)
    }
}
