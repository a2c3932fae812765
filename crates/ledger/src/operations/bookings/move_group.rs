//! Move slots that were booked together: a long visit, or a teleconsultation with its room.

use crate::limits::HOLD_ITEMS_MAX;
use crate::model::{
    Commitment, CommitmentExtras, CommitmentId, Ending, Feature, GroupPosition, Place,
    QueuePriority, Triage,
};
use crate::outcome::{Done, Granted};
use crate::rejection::Rejection;
use crate::state::ApplyContext;
use alloc::vec::Vec;

impl ApplyContext<'_> {
    /// Moves the booking `id` to the first of `candidates` for which the other bookings of its
    /// group can be moved too: see [`State::plan_move`](crate::state::State::plan_move). All
    /// bookings get new IDs, in their original order.
    ///
    /// If no slot works, returns the first candidate's rejection. That rejection comes from
    /// planning the move, or else from checking each participant's new place as a
    /// [`Transfer`](super::Transfer) does.
    pub(crate) fn move_group(
        &mut self,
        id: CommitmentId,
        candidates: &[Place],
    ) -> Result<Done, Rejection> {
        let mut tried =
            (0..).zip(candidates).map(|(at, to)| Ok((at, self.plan_replacements(id, *to)?)));
        let best = tried.next().unwrap_or(Err(Rejection::Taken));
        let (choice, participants) =
            best.or_else(|rejection: Rejection| tried.flatten().next().ok_or(rejection))?;

        // End all old bookings before granting the new ones, because a new booking may need a slot
        // that an old one still occupies.
        participants.iter().for_each(|(id, ..)| self.end_commitment(*id, Ending::Transferred));
        let first = CommitmentId(self.state.next_commitment);
        let items = participants.len() as u8;
        for (id, _, new) in &participants {
            let new = self.grant(new.clone(), true);
            self.on_booking_moved(*id, new);
            self.record_replacement(*id, new);
        }
        for (_, vacated, new) in &participants {
            self.offer_vacated_slot(new.person, *vacated);
        }
        let mut choices = [0; HOLD_ITEMS_MAX];
        choices[..participants.len()].fill(choice);
        Ok(Done::Granted(Granted { first, fencing: self.revision, items, choices }))
    }

    /// Plans moving the booking `id` to `to`. For each booking of its group, returns its ID, its
    /// current place, and the new booking that would replace it.
    fn plan_replacements(
        &self,
        id: CommitmentId,
        to: Place,
    ) -> Result<Vec<(CommitmentId, Place, Commitment)>, Rejection> {
        let places = self.state.plan_move(self.booker(), id, to, self.moment)?;
        let mut participants = Vec::new();
        for (index, &(id, place)) in places.iter().enumerate() {
            let participant = self.state.find_commitment(id)?;
            let basis = self.basis_at_new_place(participant, place)?;
            if let Some(basis) = &basis {
                self.state.check_dependent_limit(basis, places.len())?;
            }
            let patient = self.state.patient(participant.person, self.moment)?;
            let person = patient.map(|patient| patient.id).or(participant.person);
            let taken = places[..index].iter().filter(|(_, other)| *other == place).count();
            // If an old booking of this group already occupies the new slot, the new booking takes
            // that place over: it skips the checks below and inherits the old booking's
            // overcapacity reason.
            let hands_over = taken == 0 && self.state.level.supports(Feature::GroupMoves);
            let mut group =
                places.iter().filter_map(|(id, _)| self.state.find_commitment(*id).ok());
            let holder = Some(participant)
                .filter(|participant| participant.place == place)
                .or_else(|| group.find(|member| hands_over && member.place == place));
            let mut overcapacity = holder.and_then(|member| member.extras().overcapacity.clone());
            if holder.is_none() {
                if let Some(requester) = self.queued_requester(
                    None,
                    person,
                    QueuePriority::new(Triage::Blue, participant.granted),
                ) {
                    self.state.check_invitation_reserve(place, self.moment, taken, &requester)?;
                }
                self.state.check_slot_not_duplicated(place, person, taken > 0, self.moment)?;
                overcapacity = self.state.overbooking_reason(place);
            }
            let extras = CommitmentExtras { basis, overcapacity, ..CommitmentExtras::default() };
            let new = self.build_replacement((id, participant), place, 0, extras);
            let group = GroupPosition { index: index as u8, count: places.len() as u8 };
            participants.push((id, participant.place, Commitment { group, person, ..new }));
        }
        Ok(participants)
    }
}
