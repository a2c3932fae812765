//! Close a facility.

use crate::events::Happening;
use crate::model::FacilityId;
use crate::model::FacilityStatus;
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;
use alloc::vec::Vec;

/// Closes a facility and its services. Rejected while it has live commitments.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct CloseFacility {
    /// The facility.
    pub facility: FacilityId,
}

impl CloseFacility {
    /// Rejections, in order: [`Refusal::UnknownFacility`], [`Refusal::FacilityClosed`],
    /// [`Refusal::HasCommitments`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let facility = step.state.open_facility(self.facility)?;
        let clues = facility.clues;
        let services: Vec<_> = facility.services.iter().map(|(_, id)| *id).collect();
        step.state.nothing_stranded(services.iter().copied())?;

        services.into_iter().for_each(|service| step.close(service));
        step.state.facilities.update(u64::from(self.facility.0), |facility| {
            facility.status = FacilityStatus::Closed;
        });
        step.state.catalogue_revision = step.revision;
        step.happened(Some(self.facility), Happening::FacilityClosed { clues });
        Ok(Done::Plain)
    }
}
