//! Set a ward's number of beds, or request it from an operator.

use crate::limits::BEDS_PER_SERVICE_MAX;
use crate::model::{Registered, ServiceId};
use crate::state::ApplyContext;
use crate::{Done, Limit, Rejection};

/// Sets a ward's number of beds. A decrease or a plausible increase applies at once. Any other
/// number awaits an operator's confirmation, and the ward keeps its beds meanwhile.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct SetBeds {
    /// The bed service.
    pub service: ServiceId,
    /// The number of beds.
    pub beds: u32,
    /// The number that the editor read: the requested one, or else the registered one.
    pub expected: Option<u32>,
}

impl SetBeds {
    /// Rejections, in order: [`Rejection::RoleMissing`], [`Rejection::UnknownService`],
    /// [`Rejection::FacilityClosed`], [`Rejection::ServiceClosed`], [`Rejection::WrongKind`],
    /// [`Rejection::OutOfBounds`], [`Rejection::EditConflict`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let service = context.state.require_open_service(self.service)?;
        let ward = service.ward.as_ref().ok_or(Rejection::WrongKind)?;
        if !(1..=BEDS_PER_SERVICE_MAX).contains(&self.beds) {
            return Err(Rejection::OutOfBounds { bound: Limit::Beds });
        }
        let current = ward.requested_beds().unwrap_or(match ward.registered {
            Registered::Unknown => 0,
            Registered::Proposed(beds) | Registered::Confirmed(beds) => beds,
        });
        if current != self.beds && self.expected.is_some_and(|expected| expected != current) {
            return Err(Rejection::EditConflict);
        }

        context.state_beds(self.service, self.beds);
        Ok(Done::Empty)
    }
}
