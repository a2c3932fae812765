//! Report a booking on which a hospital's own system and the restored cluster disagree.

use crate::limits::{COMMITMENTS_MAX, RECOVERY_ITEMS_PER_FACILITY_MAX};
use crate::model::{CommitmentId, Ending, Moment, RecoveryItem, RecoveryReason, ServiceId, Status};
use crate::state::ApplyContext;
use crate::{Done, Rejection};

/// Reports a booking that the hospital knows and a restore lost, or one whose ending was lost.
///
/// A lost booking is entered without its patient, whom only the hospital knows, or else listed. If
/// the restore has already accounted for it, nothing changes.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct ReportLostBooking {
    /// The booking.
    pub commitment: CommitmentId,
    /// Its ward or clinic.
    pub service: ServiceId,
    /// The start of its slot; `None` for a bed.
    pub start: Option<Moment>,
    /// The staff number of its practitioner, if known.
    pub practitioner: Option<u32>,
    /// Whether the hospital knows that the booking had ended before the restore.
    pub ended: bool,
}

impl ReportLostBooking {
    /// Rejections, in order: [`Rejection::NotOnWorklist`] unless the booking predates a restore,
    /// [`Rejection::UnknownService`], [`Rejection::TooManyCommitments`], [`Rejection::NotYours`]
    /// for another service's booking, [`Rejection::WrongKind`], [`Rejection::Forgotten`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let state = &*context.state;
        let id = self.commitment;
        if state.restorations.last().is_none_or(|last| id.0 >= last.first) {
            return Err(Rejection::NotOnWorklist);
        }
        let service = state.services.get(self.service.0.into()).ok_or(Rejection::UnknownService)?;
        let is_full = state.worklist.len() >= COMMITMENTS_MAX
            || state.commitments.len() >= COMMITMENTS_MAX
            || state.recovery_items_at(service.facility).len() >= RECOVERY_ITEMS_PER_FACILITY_MAX;
        if is_full {
            return Err(Rejection::TooManyCommitments);
        }
        let booking = state.commitments.get(id.0).filter(|booking| booking.status.is_live());
        if booking.is_some_and(|booking| state.service_id_of(booking.place) != Ok(self.service)) {
            return Err(Rejection::NotYours);
        }

        if self.ended {
            self.list_revived(context);
            return Ok(Done::Empty);
        }
        if service.profile.kind.is_bed() != self.start.is_none() {
            return Err(Rejection::WrongKind);
        }
        match state.find_commitment(id) {
            Err(Rejection::UnknownCommitment) => {}
            result => return result.map(|_| Done::Empty),
        }

        let item = state.booking_item(id, self.service, self.start, context.moment);
        if state.worklist.booking(id).is_none() && item.until > context.moment {
            let item = RecoveryItem { practitioner: self.practitioner, ..item };
            context.enter_or_list(alloc::vec![item]);
        }
        Ok(Done::Empty)
    }

    fn list_revived(&self, context: &mut ApplyContext<'_>) {
        let id = self.commitment;
        let booked = context.state.commitments.get(id.0).filter(|it| it.status == Status::Booked);
        let Some(booking) = booked else { return };

        // No patient relies on a place that the caller took for its own appointment.
        if booking.person.is_none() && booking.author == context.author {
            return context.end_commitment(id, Ending::Cancelled);
        }
        if context.state.worklist.booking(id).is_none_or(|item| item.reason.is_none()) {
            let item = context.state.item_for(id, booking, context.moment);
            let reason = Some(RecoveryReason::Revived);
            context.state.worklist.put(RecoveryItem { reason, ..item });
        }
    }
}
