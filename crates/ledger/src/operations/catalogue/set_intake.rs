//! Set a service's admission rules.

use crate::bound::Bound;
use crate::events::Happening;
use crate::limits::BEDS_PER_SERVICE_MAX;
use crate::model::{Intake, ServiceId};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Sets a service's admission rules: a sex restriction, the beds reserved for its own affiliates,
/// and automatic acceptance.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct SetIntake {
    /// The service.
    pub service: ServiceId,
    /// The new rules.
    pub intake: Intake,
}

impl SetIntake {
    /// Rejections, in order: [`Refusal::RoleMissing`], [`Refusal::UnknownService`],
    /// [`Refusal::FacilityClosed`], [`Refusal::ServiceClosed`], [`Refusal::WrongKind`] for
    /// reserving beds in a service without any, [`Refusal::OutOfBounds`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let service = step.state.open_service(self.service)?;
        let (facility, before) = (service.facility, service.intake);
        if self.intake.reserved > 0 && service.ward.is_none() {
            return Err(Refusal::WrongKind);
        }
        if u32::from(self.intake.reserved) > BEDS_PER_SERVICE_MAX {
            return Err(Refusal::OutOfBounds { bound: Bound::Beds });
        }

        let (service, intake) = (self.service, self.intake);
        if before != intake {
            step.state.services.update(u64::from(service.0), |service| service.intake = intake);
            step.state.catalogue_revision = step.revision;
            step.happened(Some(facility), Happening::IntakeSet { service, intake });
        }
        Ok(Done::Plain)
    }
}
