//! Let two patients change places: beds, or appointments.

use crate::limits::LEGS_MAX;
use crate::model::{
    Basis, Commitment, CommitmentId, Deed, Ending, Feature, Place, Rare, ServiceId, Status,
};
use crate::outcome::{Done, Granted};
use crate::refusal::Refusal;
use crate::state::{Step, Wish};

/// Two patients lie in each other's beds from now on, both or neither. Their wards may be full: no
/// bed is free in between, and none of them has to count anew. Each keeps their booking.
///
/// Two appointments at one service are each moved to the other's slot, and get new numbers as after
/// any move.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Exchange {
    /// One.
    pub one: CommitmentId,
    /// The other.
    pub other: CommitmentId,
}

impl Exchange {
    /// Refusals, for the one and then for the other: those of a [booking](Step::booking) in its
    /// order, [`Refusal::WrongKind`] for a bed and a slot, [`Refusal::NotArrived`]; then
    /// [`Refusal::SameWard`]; and for each what the law has against a booking where they go,
    /// [`Refusal::PersonDied`], [`Refusal::RoleMissing`] for a crossing of institutions by nobody
    /// in particular, and [`Refusal::OutOfBounds`] for too many on one right.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        if step.state.level.supports(Feature::Quotas)
            && matches!(step.booking(self.one)?.place, Place::Slot(_))
        {
            return self.appointments(step);
        }
        let (one, from) = step.lying(self.one)?;
        let (other, to) = step.lying(self.other)?;
        if from == to {
            return Err(Refusal::SameWard);
        }
        let mut right = |booking: &Commitment, place| {
            let right = step.right_elsewhere(booking, place);
            right.inspect_err(|refusal| step.tried(booking.person, Deed::Book, refusal))
        };
        let bases = [right(&one, other.place)?, right(&other, one.place)?];

        step.change_places((self.one, &one), (self.other, &other));
        for (id, basis) in [self.one, self.other].into_iter().zip(bases) {
            step.rebase(id, basis);
            step.accepted_by_exchange(id);
            step.bedded(id);
        }
        Ok(Done::Plain)
    }

    /// Refusals: those of an [appointment that can move](Step::movable) for each,
    /// [`Refusal::NotExchangeable`], then for each those of the law and [`Refusal::SlotTwice`].
    fn appointments(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let (one, other) = (step.movable(self.one)?, step.movable(self.other)?);
        let [(here, _, start), (there, _, other_start)] =
            [one.place, other.place].map(|place| step.whereabouts(place));
        if here != there || start == other_start {
            return Err(Refusal::NotExchangeable);
        }
        let mut moving = |id, booking: &Commitment, to: &Commitment| {
            let right = step.right_elsewhere(booking, to.place);
            let basis = right.inspect_err(|why| step.tried(booking.person, Deed::Book, why))?;
            step.state.no_second_visit(to.place, booking.person, false, step.moment)?;
            let overcapacity = to.rare.as_ref().and_then(|rare| rare.overcapacity.clone());
            let rare = Rare { basis, overcapacity, ..Rare::default() };
            let mut new = step.successor((id, booking), to.place, 0, rare);
            let patient = step.state.patient(booking.person, step.moment)?;
            new.person = patient.map(|patient| patient.id).or(booking.person);
            Ok::<_, Refusal>((id, booking.referral(), new))
        };
        let moves = [moving(self.one, &one, &other)?, moving(self.other, &other, &one)?];

        // Both leave first, so that no event shows a slot with more than it had.
        for id in [self.one, self.other] {
            step.attach(id, None);
            step.end(id, Ending::Transferred);
        }
        let first = CommitmentId(step.state.next_commitment);
        for (id, referral, new) in moves {
            let new = step.take(new, true);
            step.attach(id, referral);
            step.moved(id, new);
            step.replaced(id, new);
        }
        Ok(Done::Granted(Granted {
            first,
            fencing: step.revision,
            legs: 2,
            choices: [0; LEGS_MAX],
        }))
    }
}

impl Step<'_> {
    /// An [upcoming](Step::upcoming) appointment, unless [`Refusal::GrantedTogether`].
    fn movable(&self, id: CommitmentId) -> Result<Commitment, Refusal> {
        let booking = self.upcoming(id)?;
        if booking.joint.count > 1 { Err(Refusal::GrantedTogether) } else { Ok(booking) }
    }

    /// A booking whose patient lies in a bed, and in which ward.
    fn lying(&self, id: CommitmentId) -> Result<(Commitment, ServiceId), Refusal> {
        let booking = self.booking(id)?;
        match (booking.place, booking.status) {
            (Place::Slot(_), _) => Err(Refusal::WrongKind),
            (Place::Bed(service), Status::Arrived) => Ok((booking, service)),
            _ => Err(Refusal::NotArrived),
        }
    }

    /// By what right a patient may go on to this place. What they permitted for the one where they
    /// are says nothing of another; an emergency goes on.
    pub(crate) fn right_elsewhere(
        &self,
        booking: &Commitment,
        place: Place,
    ) -> Result<Option<Basis>, Refusal> {
        let current = booking.basis_for_move();
        let patient = self.state.patient(booking.person, self.moment)?;
        self.state.living(booking.person)?;
        let Some(patient) = patient else { return Ok(None) };
        let wish = self.state.wish(place, Deed::Book, self.moment, 0)?;
        let basis = patient.permit(&Wish { current, ..wish })?;
        if basis.is_some() && self.author.is_none() {
            return Err(Refusal::RoleMissing);
        }
        let same = |basis: &Basis| (basis.kind, basis.reference);
        if let Some(other) = basis.filter(|basis| booking.basis().map(same) != Some(same(basis))) {
            self.state.room_on(&other, 1)?;
        }
        Ok(basis)
    }
}
