//! The participants of a visit: places granted together for the same time, such as a
//! teleconsultation's specialist, room and station.

use crate::model::{
    Booker, Commitment, CommitmentId, Feature, Modality, Moment, Place, ServiceClass, SlotId,
    Status,
};
use crate::refusal::Refusal;
use crate::state::State;
use alloc::vec::Vec;

impl State {
    /// Returns the commitments of a group that are at the same time as this one, including itself.
    pub fn sides(&self, id: CommitmentId) -> impl Iterator<Item = (CommitmentId, &Commitment)> {
        self.commitments.get(id.0).into_iter().flat_map(move |own| {
            let all = own.joined(id).filter_map(|one| Some((one, self.commitments.get(one.0)?)));
            all.filter(|(_, one)| self.is_in_the_way(one.place, own.place))
        })
    }

    /// Returns the first participant that is a teleconsultation.
    pub fn specialist(&self, id: CommitmentId) -> Option<CommitmentId> {
        self.sides(id).find_map(|(id, one)| (self.is_remote(one.place) == Ok(true)).then_some(id))
    }

    /// Whether a slot that a visit needs was blocked before it ended. By telephone or in person, a
    /// teleconsultation needs only its specialist.
    pub fn is_stranded(&self, id: CommitmentId) -> bool {
        let specialist = self.specialist(id);
        let modality = specialist.and_then(|one| self.commitments.get(one.0)?.modality());
        let needs_all = modality.is_none_or(|modality| modality == Modality::Video);
        let waits = |one: &Commitment| matches!(one.status, Status::Held | Status::Booked);
        let is_closed = |one: &Commitment| {
            let Place::Slot(slot) = one.place else { return false };
            self.agenda_of(slot).is_ok_and(|agenda| {
                agenda.blocked.contains(&slot.index)
                    && self.moment < agenda.shape.slot_end(slot.index)
            })
        };
        let mut needed = self.sides(id).filter(|(one, _)| needs_all || Some(*one) == specialist);
        self.commitments.get(id.0).is_some_and(waits)
            && needed.any(|(_, one)| waits(one) && is_closed(one))
    }

    /// Returns the new slot of each participant of a teleconsultation when one moves to `to`. Each
    /// of the others shifts by the same amount within its own service, or else takes a slot that
    /// spans the new one. If the time is unchanged, they keep their slots. Other groups move as
    /// described at [`State::group_moved`], if the feature level allows it.
    ///
    /// Rejections, in order: [`Refusal::GrantedTogether`] for a group that cannot move,
    /// [`Refusal::WrongKind`] for a bed or a slot that would change which participant is the
    /// specialist, those of the new slot, [`Refusal::SideCannotFollow`].
    pub fn followed(
        &self,
        booker: Booker,
        id: CommitmentId,
        to: Place,
        now: Moment,
    ) -> Result<Vec<(CommitmentId, Place)>, Refusal> {
        let own = self.known(id)?;
        let booked = self.sides(id).filter(|(_, one)| one.status == Status::Booked);
        if !self.level.supports(Feature::TeleconsultationMoves)
            || booked.count() != usize::from(own.joint.count)
            || self.specialist(id).is_none()
        {
            if self.level.supports(Feature::GroupMoves) {
                return self.group_moved(booker, id, to, now);
            }
            return Err(Refusal::GrantedTogether);
        }
        if matches!(to, Place::Bed(_)) || self.is_remote(to)? != self.is_remote(own.place)? {
            return Err(Refusal::WrongKind);
        }
        self.room_for(booker, to, now, 0, false)?;
        let [from, until] = [own.place, to].map(|place| self.start_of(place).micros());
        let mut places = alloc::vec![(id, to)];
        for (one, side) in self.sides(id).filter(|(one, _)| *one != id) {
            let start = (self.start_of(side.place).micros() + until).saturating_sub(from);
            let has_room = |place: &Place| {
                let taken = places.iter().filter(|(_, other)| other == place).count();
                self.room_for(booker, *place, now, taken, *place == side.place).is_ok()
            };
            let then = self.slots_beside(side.place, Moment::from_micros(start));
            let kept = (from == until).then_some(side.place);
            let around = self
                .slots_around(side.place, to)
                .filter(|_| self.level.supports(Feature::MoveIntoLongerSlot));
            let found = kept.into_iter().chain(then).chain(around).find(has_room);
            places.push((one, found.ok_or(Refusal::SideCannotFollow)?));
        }
        places.sort_unstable();
        Ok(places)
    }

    pub(crate) fn is_remote(&self, place: Place) -> Result<bool, Refusal> {
        let class = self.service_of(place)?.1.profile.kind.class();
        Ok(matches!(class, ServiceClass::Teleconsultation(_)))
    }

    /// Returns the slots of a place's service that span the whole of another slot.
    fn slots_around(&self, place: Place, inner: Place) -> impl Iterator<Item = Place> {
        let inner = match inner {
            Place::Slot(slot) => self.agenda_of(slot).ok().map(|of| of.shape.opening(slot.index)),
            Place::Bed(_) => None,
        };
        let agendas = self.service_of(place).into_iter().flat_map(|(_, one)| one.agendas.iter());
        agendas.filter_map(move |&agenda| {
            let (known, inner) = (self.agendas.get(u64::from(agenda.0))?, inner?);
            let length = u64::from(known.shape.length_seconds) * 1_000_000;
            let earliest = Moment::from_micros(inner.end.micros().saturating_sub(length));
            let index = known.between(earliest, Moment::MAX).next()?;
            (known.shape.slot_start(index) <= inner.start)
                .then_some(Place::Slot(SlotId { agenda, index }))
        })
    }

    /// Returns the slots of a place's service that start at `start`.
    pub(crate) fn slots_beside(&self, place: Place, start: Moment) -> impl Iterator<Item = Place> {
        let agendas = self.service_of(place).into_iter().flat_map(|(_, one)| one.agendas.iter());
        agendas.filter_map(move |&agenda| {
            let known = self.agendas.get(u64::from(agenda.0))?;
            let index = known.between(start, Moment::MAX).next()?;
            (known.shape.slot_start(index) == start)
                .then_some(Place::Slot(SlotId { agenda, index }))
        })
    }
}
