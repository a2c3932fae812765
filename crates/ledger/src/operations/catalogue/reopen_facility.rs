//! Reopen a closed facility.

use crate::events::Happening;
use crate::model::{FacilityId, FacilityStatus};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;
use alloc::vec::Vec;

/// Reopens a closed facility and all its services. Nothing is granted there until its wards report
/// and its agendas are published. An open facility is unchanged.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct ReopenFacility {
    /// The facility.
    pub facility: FacilityId,
}

impl ReopenFacility {
    /// Rejections, in order: [`Refusal::UnknownFacility`]; [`Refusal::FacilityClosed`] for a merged
    /// duplicate.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let number = u64::from(self.facility.0);
        let facility = step.state.facilities.get(number).ok_or(Refusal::UnknownFacility)?;
        match facility.status {
            FacilityStatus::Open => return Ok(Done::Plain),
            FacilityStatus::Merged => return Err(Refusal::FacilityClosed),
            FacilityStatus::Closed => {}
        }
        let clues = facility.clues;
        let services: Vec<_> = facility.services.iter().map(|(_, id)| *id).collect();

        step.state.facilities.update(number, |facility| facility.status = FacilityStatus::Open);
        services.into_iter().for_each(|service| step.open(service));
        step.state.catalogue_revision = step.revision;
        step.happened(Some(self.facility), Happening::FacilityReopened { clues });
        Ok(Done::Plain)
    }
}
