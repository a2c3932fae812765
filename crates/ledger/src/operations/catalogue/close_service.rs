//! Close one service of a facility.

use crate::events::Happening;
use crate::model::ServiceId;
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Closes a service. Rejected while it has live commitments, which the rejection lists.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct CloseService {
    /// The service.
    pub service: ServiceId,
}

impl CloseService {
    /// Rejections, in order: [`Refusal::UnknownService`], [`Refusal::FacilityClosed`],
    /// [`Refusal::ServiceClosed`], [`Refusal::HasCommitments`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let facility = step.state.open_service(self.service)?.facility;
        step.state.nothing_stranded([self.service].into_iter())?;

        step.close(self.service);
        step.state.catalogue_revision = step.revision;
        step.happened(Some(facility), Happening::ServiceClosed { service: self.service });
        Ok(Done::Plain)
    }
}
