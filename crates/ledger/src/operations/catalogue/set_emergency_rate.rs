//! Set how many emergencies a hospital can start per hour.

use crate::events::EventKind;
use crate::model::FacilityId;
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;

/// Sets the number of emergencies that a facility can start treating per hour, in all its wards.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct SetEmergencyRate {
    /// The facility.
    pub facility: FacilityId,
    /// Emergencies per hour; 0 to use the policy's default.
    pub rate: u8,
}

impl SetEmergencyRate {
    /// Rejections, in order: [`Rejection::RoleMissing`], [`Rejection::UnknownFacility`],
    /// [`Rejection::FacilityClosed`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let facility = context.state.require_open_facility(self.facility)?;
        let clues = facility.clues;
        let rate = self.rate;
        let stated = (rate > 0).then_some(rate);
        if facility.emergency_rate != stated {
            let id = u64::from(self.facility.0);
            context.state.facilities.update(id, |facility| facility.emergency_rate = stated);
            context.state.catalogue_revision = context.revision;
            context.emit(Some(self.facility), EventKind::EmergencyRateSet { clues, rate });
        }
        Ok(Done::Empty)
    }
}
