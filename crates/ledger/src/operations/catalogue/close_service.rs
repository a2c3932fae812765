//! Close one service of a facility.

use crate::events::EventKind;
use crate::model::{ChangeKind, ServiceId};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;
use crate::state::changes::Steps;

/// Closes a service. Rejected while it has live commitments or waiting patients.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct CloseService {
    /// The service.
    pub service: ServiceId,
}

impl CloseService {
    /// Rejections, in order: [`Rejection::UnknownService`], [`Rejection::FacilityClosed`],
    /// [`Rejection::ServiceClosed`], [`Rejection::HasCommitments`],
    /// [`Rejection::HasWaitingPatients`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let steps = self.close(context)?;
        context.record_change(ChangeKind::ServiceClosure { service: self.service }, steps);
        Ok(Done::Empty)
    }

    /// Closes the service, and returns the steps that undo it.
    pub(crate) fn close(&self, context: &mut ApplyContext<'_>) -> Result<Steps, Rejection> {
        let facility = context.state.require_open_service(self.service)?.facility;
        context.state.check_closable(&[self.service])?;

        let steps = context.state.steps_to_reopen_service(self.service);
        context.close_service(self.service);
        context.state.catalogue_revision = context.revision;
        context.emit(Some(facility), EventKind::ServiceClosed { service: self.service });
        Ok(steps)
    }
}
