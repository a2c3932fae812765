//! Undo a booking status that was entered by mistake.

use crate::events::EventKind;
use crate::limits::{CORRECTION_WINDOW_SECONDS, REASON_BYTES_MAX};
use crate::model::{Action, Commitment, CommitmentId, Ending, Feature, Place, Status, Text};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::bookings::corrections::status_before_ending;
use crate::state::{ApplyContext, State, rejection_for_ending};
use alloc::vec::Vec;

const CANCELLED: Status = Status::Ended(Ending::Cancelled);

/// Restores a booking to its status before a mistaken arrival, discharge or no-show. The side
/// effects are undone too: its referral is reattached, and the patient's other referrals get their
/// beds back or resume searching. Released holds are not restored.
///
/// Undoing a cancellation also restores the bookings that were cancelled with it: its whole group,
/// and those following visits of a series whose places are still free. If closing a referral
/// cancelled the booking, that referral is reopened.
///
/// An arrival can be undone while the booking is live, and an ending while the booking is
/// [retained](crate::limits::CORRECTION_WINDOW_SECONDS).
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Correct {
    /// The booking.
    pub commitment: CommitmentId,
    /// The ending (such as a cancellation or no-show) to undo, or `None` to undo the patient's
    /// arrival.
    pub ended: Option<Ending>,
    /// The reason for the correction.
    pub reason: Text<REASON_BYTES_MAX>,
}

impl Correct {
    /// Rejections, in order: [`Rejection::UnknownCommitment`], [`Rejection::Forgotten`],
    /// [`Rejection::NotYours`]; if the booking has a different status, [`Rejection::NotRecorded`],
    /// [`Rejection::NotBooked`], [`Rejection::NotArrived`], [`Rejection::AlreadyArrived`] or the
    /// rejection for its ending; then [`Rejection::GivenAway`] or another rejection of its place,
    /// [`Rejection::WrongStage`] if its referral has progressed, and a rejection for lack of a
    /// legal basis. For a cancellation, [`Rejection::PersonDied`], [`Rejection::HasAnother`] and
    /// [`Rejection::Rebooked`] come before the place.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let booking = context.accessible_commitment(self.commitment)?;
        if (self.ended, booking.status) != (Some(Ending::Cancelled), CANCELLED) {
            return self.restore(context);
        }
        if booking.cancelled_visit().is_some_and(|visit| visit.retained) {
            return Err(Rejection::Forgotten);
        }
        let cancelled_with_it = |id: &CommitmentId| {
            let other = context.state.commitments.get(id.0);
            *id != self.commitment
                && other.is_some_and(|candidate| {
                    (candidate.status, candidate.deadline) == (CANCELLED, booking.deadline)
                })
        };
        let group: Vec<_> = booking.group_ids(self.commitment).filter(cancelled_with_it).collect();
        let mut following = context.state.this_and_later_visits(self.commitment);
        following.retain(cancelled_with_it);
        let cancelled_at = booking.deadline;
        let correction_for = |commitment| Self { commitment, ..self.clone() };
        context.atomically(|context| {
            self.restore(context)?;
            group.into_iter().try_for_each(|id| correction_for(id).restore(context).map(drop))
        })?;
        for id in following {
            // If this visit cannot be restored, it stays cancelled.
            correction_for(id).restore(context).ok();
        }
        context.restore_pending_visits(self.commitment, cancelled_at);
        Ok(Done::Empty)
    }

    fn restore(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        context.accessible_commitment(self.commitment)?;
        self.reinstate(context)
    }

    /// Corrects this one booking, without checking the caller's access to it.
    pub(crate) fn reinstate(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let booking = context.state.find_commitment(self.commitment)?.clone();
        let before = status_before_ending(self.ended)?;
        match booking.status {
            status
                if status == before && context.state.level.supports(Feature::PatientConflicts) =>
            {
                return Err(Rejection::NotRecorded);
            }
            status if status == before => return Ok(Done::Empty),
            status if status == self.ended.map_or(Status::Arrived, Status::Ended) => {}
            Status::Held => return Err(Rejection::NotBooked),
            Status::Booked => return Err(Rejection::NotArrived),
            Status::Arrived => return Err(Rejection::AlreadyArrived),
            Status::Ended(ending) => return Err(rejection_for_ending(ending)),
        }
        if booking.status == CANCELLED {
            check_can_uncancel(context, &booking)?;
        }
        let number = context.restored_commitment_number(self.commitment, &booking, before)?;
        context.restored_stage(self.commitment, &booking, before)?;
        let basis = match before {
            Status::Booked => context.legal_basis_for(self.commitment, Action::Book)?,
            // A patient who had already arrived gets the booking back even if no legal basis is
            // valid any more; the lost basis is replaced with `Kept`.
            _ => context.legal_basis_for(self.commitment, Action::Receive).unwrap_or_else(|_| {
                booking.basis().map(|basis| context.basis_for_kept_booking(Some(basis)))
            }),
        };

        if self.ended.is_none() {
            for commitment in context.bookings_cancelled_by_arrival(self.commitment) {
                // If the bed is gone, its referral searches again and alerts its sender. The
                // reason is free text, so it is not copied to another facility's booking.
                let ended = Some(Ending::Cancelled);
                Self { commitment, ended, reason: Text::default() }.reinstate(context).ok();
            }
        }
        let closed = context.state.referral_closed_with(self.commitment);
        let mut deadline = context.restored_deadline(&booking, before);
        if let (Place::Bed(_), Some((_, announced))) = (booking.place, closed) {
            deadline = deadline.max(announced);
        }
        context.undo_status_change(self.commitment, self.ended, number, deadline);
        let facility = context.locate_place(booking.place).1;
        let commitment = self.commitment;
        let ended = self.ended;
        let reason = self.reason.clone();
        let corrected = EventKind::Corrected { commitment, ended, number, deadline, reason };
        context.emit(Some(facility), corrected);
        context.set_basis(self.commitment, basis);
        context.review_alerts_of_booking(commitment);
        Ok(Done::Empty)
    }
}

/// Refuses to undo a cancellation if the patient has died, or has since booked a conflicting place
/// or the same care.
fn check_can_uncancel(context: &ApplyContext<'_>, booking: &Commitment) -> Result<(), Rejection> {
    // After the correction window, a new schedule may have removed the slot.
    let start = context.state.slot_start_of(booking.place);
    if booking.cancelled_visit().is_some_and(|visit| visit.retained && visit.start != start) {
        return Err(Rejection::Forgotten);
    }
    context.state.check_alive(booking.person)?;
    let mut booked =
        booking.person.map_or_else(Vec::new, |person| context.state.booked_places_of(person));
    let is_rebooked = context.state.level.supports(Feature::NoDuplicateVisits)
        && booked
            .iter()
            .filter_map(|(_, id)| context.state.commitments.get((*id)?.0))
            .any(|other| is_rebooking(context.state, booking, other));
    booked.retain(|(_, id)| {
        let other = id.and_then(|id| context.state.commitments.get(id.0));
        // Consider only bookings made since the cancellation. The `deadline` of an ended booking
        // holds the time at which it ended.
        other.is_some_and(|candidate| {
            candidate.granted >= booking.deadline && candidate.fencing != booking.fencing
        })
    });
    context.state.check_no_conflict(booking.place, &booked)?;
    if is_rebooked {
        return Err(Rejection::Rebooked);
    }
    Ok(())
}

/// Whether `other` is a visit of the same kind that was first booked after the cancellation, or
/// shortly before it: careful staff secure the replacement first.
fn is_rebooking(state: &State, cancelled: &Commitment, other: &Commitment) -> bool {
    let class = |place| state.service_of(place).ok().map(|(_, it)| it.profile.kind.class());
    let mut moves = core::iter::successors(Some(other), |moved| {
        state.commitments.get(moved.extras().transferred_from?.0)
    });
    matches!(cancelled.place, Place::Slot(_))
        && class(cancelled.place) == class(other.place)
        && other.fencing != cancelled.fencing
        && moves.all(|booking| {
            booking.granted >= cancelled.deadline
                || (booking.granted >= cancelled.granted.plus_seconds(1)
                    && booking.granted.plus_seconds(CORRECTION_WINDOW_SECONDS)
                        >= cancelled.deadline)
        })
}
