//! Reopen a closed service.

use crate::events::EventKind;
use crate::model::{Service, ServiceId, ServiceStatus};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::{ApplyContext, State};

/// Reopens a closed service. It cannot be booked until its ward sends a bed report or an agenda is
/// published. An open service is unchanged.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct ReopenService {
    /// The service.
    pub service: ServiceId,
}

impl ReopenService {
    /// Rejections, in order: [`Rejection::UnknownService`], [`Rejection::FacilityClosed`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let service = context
            .state
            .services
            .get(u64::from(self.service.0))
            .ok_or(Rejection::UnknownService)?;
        let facility = service.facility;
        let status = service.status;
        context.state.require_open_facility(facility)?;
        if !context.state.can_reopen(self.service, service) {
            return Err(Rejection::UnknownService);
        }

        if status == ServiceStatus::Closed {
            context.reopen_service(self.service);
            context.state.catalogue_revision = context.revision;
            context.emit(Some(facility), EventKind::ServiceReopened { service: self.service });
        }
        Ok(Done::Empty)
    }
}

impl State {
    /// Whether a service's facility is open and still lists it. An undone import withdraws it.
    pub(crate) fn can_reopen(&self, id: ServiceId, service: &Service) -> bool {
        let facility = self.require_open_facility(service.facility);
        facility.is_ok_and(|facility| facility.service(&service.code) == Some(id))
    }
}
