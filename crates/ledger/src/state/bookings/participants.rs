//! The participants of a visit: places granted together for the same time, such as a
//! teleconsultation's specialist, room and station.

use crate::model::{
    Booker, Commitment, CommitmentId, Feature, Modality, Moment, Place, ServiceClass, SlotId,
    Status,
};
use crate::rejection::Rejection;
use crate::state::State;
use alloc::vec::Vec;

impl State {
    /// Returns a commitment and the others of its group that are at the same time, such as a
    /// teleconsultation's specialist and room.
    pub fn participants(
        &self,
        id: CommitmentId,
    ) -> impl Iterator<Item = (CommitmentId, &Commitment)> {
        self.commitments.get(id.0).into_iter().flat_map(move |commitment| {
            let all = commitment
                .group_ids(id)
                .filter_map(|member| Some((member, self.commitments.get(member.0)?)));
            all.filter(|(_, member)| self.places_conflict(member.place, commitment.place))
        })
    }

    /// Returns the specialist's commitment: the first of the visit's participants whose service is
    /// a teleconsultation service.
    pub fn specialist_commitment(&self, id: CommitmentId) -> Option<CommitmentId> {
        self.participants(id)
            .find_map(|(id, member)| (self.is_remote(member.place) == Ok(true)).then_some(id))
    }

    /// Whether a slot that the visit needs is blocked and has not ended yet. A teleconsultation
    /// held by telephone or in person needs only the specialist's slot.
    pub fn is_stranded(&self, id: CommitmentId) -> bool {
        let specialist = self.specialist_commitment(id);
        let modality = specialist.and_then(|member| self.commitments.get(member.0)?.modality());
        let needs_all = modality.is_none_or(|modality| modality == Modality::Video);
        let is_pending =
            |member: &Commitment| matches!(member.status, Status::Held | Status::Booked);
        let is_closed = |member: &Commitment| {
            let Place::Slot(slot) = member.place else { return false };
            self.agenda_of(slot).is_ok_and(|agenda| {
                agenda.is_blocked(slot.index) && self.moment < agenda.shape.slot_end(slot.index)
            })
        };
        let mut needed =
            self.participants(id).filter(|(member, _)| needs_all || Some(*member) == specialist);
        self.commitments.get(id.0).is_some_and(is_pending)
            && needed.any(|(_, member)| is_pending(member) && is_closed(member))
    }

    /// Plans moving a teleconsultation: returns the new slot of each participant (specialist, room
    /// or station) when the booking `id` moves to `to`. Each other participant shifts by the same
    /// amount of time within its own service, or else takes a slot that spans the whole of `to`. If
    /// the time is unchanged, the other participants keep their slots. Groups that are not
    /// teleconsultations move as described at [`State::plan_group_move`], if the feature level
    /// allows it.
    ///
    /// Rejections, in order: [`Rejection::GrantedTogether`] for a group that cannot move,
    /// [`Rejection::WrongKind`] for a bed or a slot that would change which participant is the
    /// specialist, any rejection from checking the capacity of `to`,
    /// [`Rejection::SideCannotFollow`].
    pub fn plan_move(
        &self,
        booker: Booker,
        id: CommitmentId,
        to: Place,
        now: Moment,
    ) -> Result<Vec<(CommitmentId, Place)>, Rejection> {
        let commitment = self.find_commitment(id)?;
        let booked = self.participants(id).filter(|(_, member)| member.status == Status::Booked);
        if !self.level.supports(Feature::TeleconsultationMoves)
            || booked.count() != self.moving_members(id).count()
            || self.specialist_commitment(id).is_none()
        {
            if self.level.supports(Feature::GroupMoves) {
                return self.plan_group_move(booker, id, to, now);
            }
            return Err(Rejection::GrantedTogether);
        }
        if matches!(to, Place::Bed(_)) || self.is_remote(to)? != self.is_remote(commitment.place)? {
            return Err(Rejection::WrongKind);
        }
        self.check_capacity_for(booker, to, now, 0, false)?;
        let [from, until] = [commitment.place, to].map(|place| self.slot_start_of(place).micros());
        let mut places = alloc::vec![(id, to)];
        for (member, participant) in self.participants(id).filter(|(member, _)| *member != id) {
            let start =
                (self.slot_start_of(participant.place).micros() + until).saturating_sub(from);
            let has_capacity = |place: &Place| {
                let taken = places.iter().filter(|(_, other)| other == place).count();
                self.check_capacity_for(booker, *place, now, taken, *place == participant.place)
                    .is_ok()
            };
            let shifted = self.slots_starting_at(participant.place, Moment::from_micros(start));
            let unchanged = (from == until).then_some(participant.place);
            let allows_longer = self.level.supports(Feature::MoveIntoLongerSlot);
            let around = allows_longer
                .then(|| self.slots_spanning(participant.place, to))
                .into_iter()
                .flatten();
            let new_place = unchanged.into_iter().chain(shifted).chain(around).find(has_capacity);
            places.push((member, new_place.ok_or(Rejection::SideCannotFollow)?));
        }
        places.sort_unstable();
        Ok(places)
    }

    pub(crate) fn is_remote(&self, place: Place) -> Result<bool, Rejection> {
        let class = self.service_of(place)?.1.profile.kind.class();
        Ok(matches!(class, ServiceClass::Teleconsultation(_)))
    }

    /// Returns the slots of the service of `place` that cover the whole duration of the slot
    /// `inner`.
    fn slots_spanning(&self, place: Place, inner: Place) -> impl Iterator<Item = Place> {
        let inner = match inner {
            Place::Slot(slot) => {
                self.agenda_of(slot).ok().map(|of| of.shape.planned_slot(slot.index))
            }
            Place::Bed(_) => None,
        };
        let agendas =
            self.service_of(place).into_iter().flat_map(|(_, member)| member.agendas.iter());
        agendas.filter_map(move |&agenda| {
            let record = self.agendas.get(u64::from(agenda.0))?;
            let inner = inner?;
            let length = u64::from(record.shape.length_seconds) * 1_000_000;
            let earliest = Moment::from_micros(inner.end.micros().saturating_sub(length));
            let index = record.slots_between(earliest, Moment::MAX).next()?;
            (record.shape.slot_start(index) <= inner.start)
                .then_some(Place::Slot(SlotId { agenda, index }))
        })
    }

    /// Returns the slots of a place's service that start at `start`.
    pub(crate) fn slots_starting_at(
        &self,
        place: Place,
        start: Moment,
    ) -> impl Iterator<Item = Place> {
        let agendas =
            self.service_of(place).into_iter().flat_map(|(_, member)| member.agendas.iter());
        agendas.filter_map(move |&agenda| {
            let record = self.agendas.get(u64::from(agenda.0))?;
            let index = record.slots_between(start, Moment::MAX).next()?;
            (record.shape.slot_start(index) == start)
                .then_some(Place::Slot(SlotId { agenda, index }))
        })
    }
}
