//! Operations of a clinic's working day.

mod close_day;
mod set_consultation;
mod set_visit_messages;

pub use close_day::CloseDay;
pub use set_consultation::{ConsultationStep, SetConsultation};
pub use set_visit_messages::SetVisitMessages;

use crate::limits::LISTED_VISITS_MAX;
use crate::model::{CommitmentId, FacilityId, Place};
use crate::state::ApplyContext;
use crate::{Limit, Rejection};

impl ApplyContext<'_> {
    /// Checks the visits that a facility names. One that has been evicted passes, because a list
    /// can be hours old. Rejections, in order: [`Rejection::OutOfBounds`],
    /// [`Rejection::UnknownCommitment`], [`Rejection::NotYours`], [`Rejection::WrongKind`].
    fn check_own_visits<'a>(
        &self,
        facility: FacilityId,
        visits: impl Iterator<Item = &'a CommitmentId> + Clone,
    ) -> Result<(), Rejection> {
        if visits.clone().count() > LISTED_VISITS_MAX {
            return Err(Rejection::OutOfBounds { bound: Limit::Visits });
        }
        for id in visits {
            let booking = match self.state.find_commitment(*id) {
                Err(Rejection::Forgotten) => continue,
                booking => booking?,
            };
            let service = self.state.service_of_commitment(booking);
            let service = service.and_then(|id| self.state.services.get(id.0.into()));
            if service.is_some_and(|service| service.facility != facility) {
                return Err(Rejection::NotYours);
            }
            if matches!(booking.place, Place::Bed(_)) {
                return Err(Rejection::WrongKind);
            }
        }
        Ok(())
    }
}
