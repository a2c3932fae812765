//! Confirm how many beds a service has.

use crate::bound::Bound;
use crate::events::Happening;
use crate::limits::BEDS_PER_SERVICE_MAX;
use crate::model::ServiceId;
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Sets a service's confirmed number of beds. Reports are trusted up to that number.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct ConfirmCapacity {
    /// The bed service.
    pub service: ServiceId,
    /// The number of beds.
    pub beds: u32,
}

impl ConfirmCapacity {
    /// Rejections, in order: [`Refusal::UnknownService`], [`Refusal::FacilityClosed`],
    /// [`Refusal::ServiceClosed`], [`Refusal::WrongKind`], [`Refusal::OutOfBounds`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let service = step.state.open_service(self.service)?;
        let facility = service.facility;
        if service.ward.is_none() {
            return Err(Refusal::WrongKind);
        }
        if self.beds == 0 || self.beds > BEDS_PER_SERVICE_MAX {
            return Err(Refusal::OutOfBounds { bound: Bound::Beds });
        }

        step.state.services.update(u64::from(self.service.0), |service| {
            let Some(ward) = &mut service.ward else {
                unreachable!("the service was checked to have a ward")
            };
            ward.confirm(self.beds);
        });
        step.state.note_vacancy(self.service);
        let (service, beds) = (self.service, self.beds);
        step.happened(Some(facility), Happening::CapacityConfirmed { service, beds });
        Ok(Done::Plain)
    }
}
