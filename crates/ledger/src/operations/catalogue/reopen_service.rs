//! Open a closed service again.

use crate::events::Happening;
use crate::model::{ServiceId, ServiceStatus};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Opens a closed service again. Nothing is granted there until its ward reports or its agendas are
/// published. One that is open stays as it is.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct ReopenService {
    /// Which.
    pub service: ServiceId,
}

impl ReopenService {
    /// Refusals, in order: [`Refusal::UnknownService`], [`Refusal::FacilityClosed`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let service = step.state.services.get(u64::from(self.service.0));
        let service = service.ok_or(Refusal::UnknownService)?;
        let (facility, status) = (service.facility, service.status);
        step.state.open_facility(facility)?;

        if status == ServiceStatus::Closed {
            step.open(self.service);
            step.state.catalogue_revision = step.revision;
            step.happened(Some(facility), Happening::ServiceReopened { service: self.service });
        }
        Ok(Done::Plain)
    }
}
