//! Confirm how many beds a service has.

use crate::events::EventKind;
use crate::limit_kind::Limit;
use crate::limits::BEDS_PER_SERVICE_MAX;
use crate::model::{ChangeKind, Registered, ServiceId, UndoAction, UndoSubject};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;

/// Sets a service's confirmed number of beds. If the ward reports more beds than this, the extra
/// ones cannot be booked.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct ConfirmCapacity {
    /// The bed service.
    pub service: ServiceId,
    /// The number of beds.
    pub beds: u32,
}

impl ConfirmCapacity {
    /// Rejections, in order: [`Rejection::UnknownService`], [`Rejection::FacilityClosed`],
    /// [`Rejection::ServiceClosed`], [`Rejection::WrongKind`], [`Rejection::OutOfBounds`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let service = context.state.require_open_service(self.service)?;
        let facility = service.facility;
        let before = service.ward.as_ref().ok_or(Rejection::WrongKind)?.registered;
        if self.beds == 0 || self.beds > BEDS_PER_SERVICE_MAX {
            return Err(Rejection::OutOfBounds { bound: Limit::Beds });
        }

        context.state.services.update(u64::from(self.service.0), |service| {
            let Some(ward) = &mut service.ward else {
                unreachable!("the service was checked to have a ward")
            };
            ward.confirm_capacity(self.beds);
        });
        context.state.refresh_availability(self.service);
        let service = self.service;
        let beds = self.beds;
        context.emit(Some(facility), EventKind::CapacityConfirmed { service, beds });

        let after = Registered::Confirmed(beds);
        let restore = UndoAction::RestoreBeds { before, after };
        let action = if before == after { UndoAction::KeepValue } else { restore };
        let steps = [(UndoSubject::WardBeds { service }, action)].into();
        context.record_change(ChangeKind::BedsConfirmed, steps);
        Ok(Done::Empty)
    }
}
