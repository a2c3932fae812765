//! Move a booking to another place in one commit.

use super::hold::Search;
use crate::bound::Bound;
use crate::limits::{ARRIVAL_SECONDS_MAX, CANDIDATES_MAX, LEGS_MAX};
use crate::model::{
    Basis, BasisKind, Booker, Commitment, CommitmentId, Deed, Ending, Joint, Place, Rare, Status,
    Triage, Turn,
};
use crate::outcome::{Done, Granted};
use crate::refusal::Refusal;
use crate::state::{Step, Wish};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// Moves a booking to the first of these candidates that has room: the new place is taken and the
/// old one given up in one commit, or neither.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Transfer {
    /// Which.
    pub commitment: CommitmentId,
    /// Where to, best first.
    pub candidates: Vec<Place>,
    /// How long a bed waits for the patient there, in seconds; 0 for the default.
    pub arrival_seconds: u32,
}

impl Transfer {
    /// Refusals: [`Refusal::OutOfBounds`], then those of a [booking](Step::booking) in its order,
    /// those of [moving all sides](Step::move_sides) while others granted with it stand and their
    /// patient has come to none of them, else those of a [`Hold`](super::Hold)'s candidates,
    /// [`Refusal::RoleMissing`] for a crossing of institutions by nobody in particular, and
    /// [`Refusal::OutOfBounds`] for too many on one right.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let bound = if !(1..=CANDIDATES_MAX).contains(&self.candidates.len()) {
            Some(Bound::Candidates)
        } else {
            (self.arrival_seconds > ARRIVAL_SECONDS_MAX).then_some(Bound::ArrivalSeconds)
        };
        if let Some(bound) = bound {
            return Err(Refusal::OutOfBounds { bound });
        }
        let booking = step.booking(self.commitment)?;
        // Until somebody has arrived those granted together are cancelled together; from then on
        // each stands for itself.
        let joined = booking.joined(self.commitment);
        let known = joined.filter_map(|one| Some(step.state.known(one).ok()?.status));
        let standing: Vec<Status> = known.filter(|status| status.is_live()).collect();
        if standing.len() > 1 && !standing.contains(&Status::Arrived) {
            return step.move_sides(self.commitment, &self.candidates);
        }
        let (left, is_single) = (booking.place, booking.series().is_none());
        let granted = self.move_alone(step, booking, step.booker())?;
        if is_single {
            step.booked_directly(granted.first);
        }
        step.pass_on(left);
        Ok(Done::Granted(granted))
    }

    /// Moves one booking. The caller offers the freed place to the waiting list.
    pub(crate) fn move_alone(
        &self,
        step: &mut Step<'_>,
        booking: Commitment,
        booker: Booker,
    ) -> Result<Granted, Refusal> {
        let current = booking.basis_for_move();
        let patient = step.state.patient(booking.person, step.moment)?;
        step.state.living(booking.person)?;
        let person = patient.map_or(booking.person, |patient| Some(patient.id));
        let is_emergency = current.is_some_and(|basis| basis.kind == BasisKind::Emergency);
        let triage = if is_emergency { Triage::Red } else { Triage::Blue };
        let comer = step.comer(None, person, Turn::of(triage, booking.granted));
        let search = Search {
            state: step.state,
            now: step.moment,
            booker,
            beyond: false,
            person,
            patient,
            comer,
            kept: &[],
            booked: &[],
            leaving: Some(self.commitment),
            wish: |place| {
                let waits = self.arrival_seconds;
                let wish = step.state.wish(place, Deed::Book, step.moment, waits)?;
                Ok(Wish { current, ..wish })
            },
            taken: |_: &Place| 0,
        };
        let (choice, basis) = search.first(&self.candidates)?;
        if basis.is_some() && step.author.is_none() {
            return Err(Refusal::RoleMissing);
        }
        // What rested on the same right goes on to rest on it, so that there are no more.
        let same = |basis: &Basis| (basis.kind, basis.reference);
        if let Some(other) = basis.filter(|basis| booking.basis().map(same) != Some(same(basis))) {
            step.state.room_on(&other, 1)?;
        }

        let place = self.candidates[usize::from(choice)];
        let booking = Commitment { person, ..booking };
        let rare = Rare { basis, overcapacity: step.state.overbooked(place), ..Rare::default() };
        // The new place is taken before the old one is given up, so a transfer within one full ward
        // is refused rather than left to the order of two steps.
        let new = step.successor((self.commitment, &booking), place, self.arrival_seconds, rare);
        let first = step.take(new, false);
        step.moved(self.commitment, first);
        step.end(self.commitment, Ending::Transferred);
        step.replaced(self.commitment, first);
        if booking.status == Status::Arrived {
            step.bedded(first);
        }
        let mut choices = [0; LEGS_MAX];
        choices[0] = choice;
        Ok(Granted { first, fencing: step.revision, legs: 1, choices })
    }
}

impl Step<'_> {
    /// The booking that replaces another, at this place.
    pub(crate) fn successor(
        &self,
        (id, booking): (CommitmentId, &Commitment),
        place: Place,
        arrival_seconds: u32,
        rare: Rare,
    ) -> Commitment {
        Commitment {
            place,
            number: 0,
            status: Status::Booked,
            joint: Joint { index: 0, count: 1 },
            overdue: false,
            fencing: self.revision,
            deadline: self.state.booking_deadline(place, self.moment, arrival_seconds),
            granted: self.moment,
            arrival_seconds,
            person: booking.person,
            author: self.heir(booking),
            rare: Some(Arc::new(Rare { transferred_from: Some(id), ..rare })),
        }
    }
}
