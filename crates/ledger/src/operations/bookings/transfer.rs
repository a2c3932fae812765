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

/// Atomically moves a booking to the first available candidate: the new place is taken and the old
/// one released in one commit.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Transfer {
    /// The booking.
    pub commitment: CommitmentId,
    /// The candidate places, best first.
    pub candidates: Vec<Place>,
    /// How long a bed waits for the patient there, in seconds; 0 for the default.
    pub arrival_seconds: u32,
}

impl Transfer {
    /// Rejections, in order: [`Refusal::OutOfBounds`]; those of a [booking](Step::booking); those
    /// of [moving the group](Step::move_sides) if it has other live members and the patient has
    /// arrived at none, else those of a [`Hold`](super::Hold)'s candidates;
    /// [`Refusal::RoleMissing`] for an anonymous cross-institution move; [`Refusal::OutOfBounds`]
    /// for too many dependents of one basis.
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
        // A group moves together until the patient has arrived. After that, each booking is
        // independent.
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
        // Keeping the same basis does not add a dependent.
        let same = |basis: &Basis| (basis.kind, basis.reference);
        if let Some(other) = basis.filter(|basis| booking.basis().map(same) != Some(same(basis))) {
            step.state.room_on(&other, 1)?;
        }

        let place = self.candidates[usize::from(choice)];
        let booking = Commitment { person, ..booking };
        let rare = Rare { basis, overcapacity: step.state.overbooked(place), ..Rare::default() };
        // The new place is taken before the old one is released, so a transfer within a full ward
        // is rejected.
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
    /// Builds the booking that replaces another at this place.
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
