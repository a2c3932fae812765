//! Move slots that were booked together: a long visit, or a teleconsultation with its room.

use crate::limits::LEGS_MAX;
use crate::model::{Commitment, CommitmentId, Ending, Feature, Place, Rare, Triage, Turn};
use crate::outcome::{Done, Granted};
use crate::refusal::Refusal;
use crate::state::Step;
use alloc::vec::Vec;

impl Step<'_> {
    /// Moves one participant to the first of these slots at which all others can follow: see
    /// [`State::followed`](crate::state::State::followed). All get new IDs, in their original
    /// order.
    ///
    /// Rejections are those of the first candidate: from planning the move, then for each
    /// participant those of a [`Transfer`](super::Transfer)'s place.
    pub(crate) fn move_sides(
        &mut self,
        id: CommitmentId,
        candidates: &[Place],
    ) -> Result<Done, Refusal> {
        let mut tried = (0..).zip(candidates).map(|(at, to)| Ok((at, self.successors(id, *to)?)));
        let best = tried.next().unwrap_or(Err(Refusal::Taken));
        let (choice, sides) = best.or_else(|why: Refusal| tried.flatten().next().ok_or(why))?;

        // End all bookings first, because a participant may keep its slot.
        sides.iter().for_each(|(id, ..)| self.end(*id, Ending::Transferred));
        let (first, legs) = (CommitmentId(self.state.next_commitment), sides.len() as u8);
        for (id, _, new) in &sides {
            let new = self.take(new.clone(), true);
            self.moved(*id, new);
            self.replaced(*id, new);
        }
        sides.iter().for_each(|(_, left, _)| self.pass_on(*left));
        let mut choices = [0; LEGS_MAX];
        choices[..sides.len()].fill(choice);
        Ok(Done::Granted(Granted { first, fencing: self.revision, legs, choices }))
    }

    /// Returns each participant, its current place, and the booking that would replace it.
    fn successors(
        &self,
        id: CommitmentId,
        to: Place,
    ) -> Result<Vec<(CommitmentId, Place, Commitment)>, Refusal> {
        let places = self.state.followed(self.booker(), id, to, self.moment)?;
        let mut sides = Vec::new();
        for (index, &(id, place)) in places.iter().enumerate() {
            let side = self.state.known(id)?;
            let basis = self.right_elsewhere(side, place)?;
            if let Some(basis) = &basis {
                self.state.room_on(basis, places.len())?;
            }
            let patient = self.state.patient(side.person, self.moment)?;
            let person = patient.map(|patient| patient.id).or(side.person);
            let taken = places[..index].iter().filter(|(_, other)| *other == place).count();
            // A slot that the group already has is handed over as it is.
            let hands_over = taken == 0 && self.state.level.supports(Feature::GroupMoves);
            let mut group = places.iter().filter_map(|(id, _)| self.state.known(*id).ok());
            let holder = Some(side).filter(|side| side.place == place);
            let holder = holder.or_else(|| group.find(|one| hands_over && one.place == place));
            let mut overcapacity = holder.and_then(|one| one.rare.as_ref()?.overcapacity.clone());
            if holder.is_none() {
                if let Some(comer) = self.comer(None, person, Turn::of(Triage::Blue, side.granted))
                {
                    self.state.beyond_invited(place, self.moment, taken, &comer)?;
                }
                self.state.no_second_visit(place, person, taken > 0, self.moment)?;
                overcapacity = self.state.overbooked(place);
            }
            let rare = Rare { basis, overcapacity, ..Rare::default() };
            let new = self.successor((id, side), place, 0, rare);
            sides.push((id, side.place, Commitment { joint: side.joint, person, ..new }));
        }
        Ok(sides)
    }
}
