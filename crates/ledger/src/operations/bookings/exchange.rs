//! Exchange the beds or appointments of two patients.

use crate::limits::LEGS_MAX;
use crate::model::{
    Basis, Commitment, CommitmentId, Deed, Ending, Feature, Place, Rare, ServiceId, Status,
};
use crate::outcome::{Done, Granted};
use crate::refusal::Refusal;
use crate::state::{Step, Wish};

/// Atomically swaps the beds of two admitted patients. It works in full wards, because no bed is
/// free in between, and needs no new report. Each patient keeps their booking.
///
/// Two appointments at one service are each moved to the other's slot, and get new IDs as after any
/// move.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Exchange {
    /// The first booking.
    pub one: CommitmentId,
    /// The second booking.
    pub other: CommitmentId,
}

impl Exchange {
    /// Rejections, for each booking in turn: those of a [booking](Step::booking),
    /// [`Refusal::WrongKind`] for a bed and a slot, [`Refusal::NotArrived`]. Then
    /// [`Refusal::SameWard`]. Then for each: a legal denial at the new place,
    /// [`Refusal::PersonDied`], [`Refusal::RoleMissing`] for an anonymous cross-institution move,
    /// and [`Refusal::OutOfBounds`] for too many dependents of one basis.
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

    /// Rejections: those of an [appointment that can move](Step::movable) for each,
    /// [`Refusal::NotExchangeable`], then for each a legal denial and [`Refusal::SlotTwice`].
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

        // End both first, so that no event shows a slot with more patients than before.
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
    /// Returns an [upcoming](Step::upcoming) appointment, or [`Refusal::GrantedTogether`] if it is
    /// part of a group.
    fn movable(&self, id: CommitmentId) -> Result<Commitment, Refusal> {
        let booking = self.upcoming(id)?;
        if booking.joint.count > 1 { Err(Refusal::GrantedTogether) } else { Ok(booking) }
    }

    /// Returns the booking and service of a patient who occupies a bed.
    fn lying(&self, id: CommitmentId) -> Result<(Commitment, ServiceId), Refusal> {
        let booking = self.booking(id)?;
        match (booking.place, booking.status) {
            (Place::Slot(_), _) => Err(Refusal::WrongKind),
            (Place::Bed(service), Status::Arrived) => Ok((booking, service)),
            _ => Err(Refusal::NotArrived),
        }
    }

    /// Returns the legal basis for moving a patient to this place. A consent is checked again for
    /// the new place; an emergency carries over.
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
