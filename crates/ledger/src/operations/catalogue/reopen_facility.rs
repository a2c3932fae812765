//! Open a closed facility again.

use crate::events::Happening;
use crate::model::{FacilityId, FacilityStatus};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;
use alloc::vec::Vec;

/// Opens a closed facility again, with all its services: it was closed by mistake, or operates
/// again. Nothing is granted there until its wards report and its agendas are published. One that
/// is open stays as it is.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct ReopenFacility {
    /// Which.
    pub facility: FacilityId,
}

impl ReopenFacility {
    /// Refusals, in order: [`Refusal::UnknownFacility`]; [`Refusal::FacilityClosed`] for a
    /// duplicate, whose codes are another's now.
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
