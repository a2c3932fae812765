//! Undo a booking status that was entered by mistake.

use crate::events::Happening;
use crate::limits::REASON_BYTES_MAX;
use crate::model::{Commitment, CommitmentId, Deed, Ending, Feature, Status, Text};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::bookings::corrections::status_before;
use crate::state::{Step, over};
use alloc::vec::Vec;

const CANCELLED: Status = Status::Ended(Ending::Cancelled);

/// Restores a booking to its status before a mistaken arrival, discharge or no-show. The side
/// effects are undone too: its referral is reattached, and the patient's other referrals resume
/// searching. Released holds are not restored.
///
/// Undoing a cancellation also restores the bookings that were cancelled with it: its whole group,
/// and those following visits of a series whose places are still free.
///
/// An arrival can be undone while the booking is live, and an ending while the booking is
/// [retained](crate::limits::CORRECTION_SECONDS).
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Correct {
    /// The booking.
    pub commitment: CommitmentId,
    /// The ending to undo, or `None` to undo the arrival.
    pub ended: Option<Ending>,
    /// The reason for the correction.
    pub reason: Text<REASON_BYTES_MAX>,
}

impl Correct {
    /// Rejections, in order: [`Refusal::UnknownCommitment`], [`Refusal::Forgotten`],
    /// [`Refusal::NotYours`]; if the booking has a different status, [`Refusal::NotRecorded`],
    /// [`Refusal::NotBooked`], [`Refusal::NotArrived`], [`Refusal::AlreadyArrived`] or the
    /// rejection for its ending; then [`Refusal::GivenAway`] or another rejection of its place,
    /// [`Refusal::WrongStage`] if its referral has progressed, and a legal denial. For a
    /// cancellation, [`Refusal::PersonDied`] and [`Refusal::HasAnother`] come before the place.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let booking = step.owned(self.commitment)?;
        if (self.ended, booking.status) != (Some(Ending::Cancelled), CANCELLED) {
            return self.restore(step);
        }
        let went_with_it = |id: &CommitmentId| {
            let other = step.state.commitments.get(id.0).filter(|_| *id != self.commitment);
            other.is_some_and(|one| (one.status, one.deadline) == (CANCELLED, booking.deadline))
        };
        let group: Vec<_> = booking.joined(self.commitment).filter(went_with_it).collect();
        let mut following = step.state.this_and_following(self.commitment);
        following.retain(went_with_it);
        let of = |commitment| Self { commitment, ..self.clone() };
        step.atomically(|step| {
            self.restore(step)?;
            group.into_iter().try_for_each(|id| of(id).restore(step).map(drop))
        })?;
        for id in following {
            // If this visit cannot be restored, it stays cancelled.
            of(id).restore(step).ok();
        }
        Ok(Done::Plain)
    }

    fn restore(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let booking = step.owned(self.commitment)?.clone();
        let before = status_before(self.ended)?;
        match booking.status {
            status if status == before && step.state.level.supports(Feature::PatientConflicts) => {
                return Err(Refusal::NotRecorded);
            }
            status if status == before => return Ok(Done::Plain),
            status if status == self.ended.map_or(Status::Arrived, Status::Ended) => {}
            Status::Held => return Err(Refusal::NotBooked),
            Status::Booked => return Err(Refusal::NotArrived),
            Status::Arrived => return Err(Refusal::AlreadyArrived),
            Status::Ended(ending) => return Err(over(ending)),
        }
        if booking.status == CANCELLED {
            still_wanted(step, &booking)?;
        }
        let number = step.number_again(self.commitment, &booking, before)?;
        step.stage_again(self.commitment, &booking, before)?;
        let basis = match before {
            Status::Booked => step.still_permitted(self.commitment, Deed::Book)?,
            // An arrived patient stays, even without a valid basis.
            _ => step
                .still_permitted(self.commitment, Deed::Receive)
                .unwrap_or_else(|_| booking.basis().map(|basis| step.kept(Some(basis)))),
        };

        let deadline = step.deadline_again(&booking, before);
        step.take_back(self.commitment, self.ended, number, deadline);
        let facility = step.whereabouts(booking.place).1;
        let (commitment, ended, reason) = (self.commitment, self.ended, self.reason.clone());
        let corrected = Happening::Corrected { commitment, ended, number, deadline, reason };
        step.happened(Some(facility), corrected);
        step.rebase(self.commitment, basis);
        Ok(Done::Plain)
    }
}

/// Rejects a cancelled booking whose patient has died, or has since booked a conflicting place.
fn still_wanted(step: &Step<'_>, booking: &Commitment) -> Result<(), Refusal> {
    step.state.living(booking.person)?;
    let mut booked = booking.person.map_or_else(Vec::new, |person| step.state.booked_for(person));
    booked.retain(|(_, id)| {
        let other = id.and_then(|id| step.state.commitments.get(id.0));
        // The deadline of an ended booking is the time at which it ended.
        other.is_some_and(|one| one.granted >= booking.deadline && one.fencing != booking.fencing)
    });
    step.state.no_clash(booking.place, &booked)
}
