//! Reopen a closed service.

use crate::events::Happening;
use crate::model::{ServiceId, ServiceStatus};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Reopens a closed service. Nothing is granted there until its ward reports or its agendas are
/// published. An open service is unchanged.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct ReopenService {
    /// The service.
    pub service: ServiceId,
}

impl ReopenService {
    /// Rejections, in order: [`Refusal::UnknownService`], [`Refusal::FacilityClosed`].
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
