//! Moving slots that were booked together, such as the two halves of a long visit.

use crate::model::{Booker, CommitmentId, Moment, Place, SlotId, Status};
use crate::refusal::Refusal;
use crate::state::State;
use alloc::vec::Vec;

impl State {
    /// Returns the new slot of each booking of a group when the booking `id` moves to `to`. All
    /// keep their relative times. Those in its service follow it to the new service, and those with
    /// its practitioner to the new practitioner. The group's own slots count as free.
    ///
    /// Rejections, in order: [`Refusal::GrantedTogether`] unless all are booked slots,
    /// [`Refusal::WrongKind`], those of the new slot, [`Refusal::SideCannotFollow`].
    pub(crate) fn group_moved(
        &self,
        booker: Booker,
        id: CommitmentId,
        to: Place,
        now: Moment,
    ) -> Result<Vec<(CommitmentId, Place)>, Refusal> {
        let own = self.known(id)?;
        let booked_slot = |id: CommitmentId| match self.commitments.get(id.0)? {
            one if one.status != Status::Booked => None,
            one if let Place::Slot(slot) = one.place => Some((id, slot)),
            _ => None,
        };
        let group: Option<Vec<_>> = own.joined(id).map(booked_slot).collect();
        let group = group.ok_or(Refusal::GrantedTogether)?;
        if matches!(to, Place::Bed(_)) || self.is_remote(to)? != self.is_remote(own.place)? {
            return Err(Refusal::WrongKind);
        }
        let vacated = self.without(&group, now);
        vacated.room_for(booker, to, now, 0, false)?;
        let [from, until] = [own.place, to].map(|place| self.start_of(place).micros());
        let mut places = alloc::vec![(id, to)];
        for &(other, slot) in group.iter().filter(|(other, _)| *other != id) {
            let place = Place::Slot(slot);
            let start = (self.start_of(place).micros() + until).saturating_sub(from);
            let follows = self.service_at(place) == self.service_at(own.place);
            let shares = follows && self.practitioner(place) == self.practitioner(own.place);
            let fits = |new: &Place| {
                let taken = places.iter().filter(|(_, other)| other == new).count();
                (!shares || self.practitioner(*new) == self.practitioner(to))
                    && vacated.room_for(booker, *new, now, taken, false).is_ok()
            };
            let service = if follows { to } else { place };
            let found = self.slots_beside(service, Moment::from_micros(start)).find(fits);
            places.push((other, found.ok_or(Refusal::SideCannotFollow)?));
        }
        places.sort_unstable();
        Ok(places)
    }

    /// The practitioner of a slot; none for a bed.
    pub fn practitioner(&self, place: Place) -> Option<u32> {
        let Place::Slot(slot) = place else { return None };
        self.agenda_of(slot).ok()?.practitioner(slot.index)
    }

    /// Returns a scratch copy of the state in which these bookings use no capacity.
    fn without(&self, group: &[(CommitmentId, SlotId)], now: Moment) -> Self {
        let mut copy = self.clone();
        for &(id, slot) in group {
            let agenda = u64::from(slot.agenda.0);
            copy.agendas.derive(agenda, |agenda| agenda.taken.remove(id, slot.index));
            copy.note_practitioner(slot, now);
        }
        copy
    }
}
