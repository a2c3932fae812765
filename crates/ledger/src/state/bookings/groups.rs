//! Slots that were booked together, such as the two halves of a long visit.

use crate::model::{BookedSlot, Booker, CommitmentId, Feature, Moment, Place, SlotId, Status};
use crate::rejection::Rejection;
use crate::state::State;
use alloc::vec::Vec;

impl State {
    /// Returns the bookings of the [visit](BookedSlot::visit_in) that `id` belongs to, in time
    /// order. Returns only `id` for a bed, or if its slot is no longer known.
    pub(crate) fn visit_bookings(&self, id: CommitmentId) -> Vec<CommitmentId> {
        let Some(own) = self.booked_slot(id) else { return alloc::vec![id] };
        let members = self.commitments.get(id.0).into_iter().flat_map(|it| it.group_ids(id));
        let group: Vec<_> = members.filter_map(|member| self.booked_slot(member)).collect();
        own.visit_in(&group).into_iter().map(|slot| slot.booking).collect()
    }

    /// Returns those bookings of a visit that are in the same service as `id`, in time order.
    pub(crate) fn visit_bookings_in_service(&self, id: CommitmentId) -> Vec<CommitmentId> {
        let service = |id| self.booked_slot(id).map(|slot| slot.service);
        let mut bookings = self.visit_bookings(id);
        bookings.retain(|other| service(*other) == service(id));
        bookings
    }

    fn booked_slot(&self, booking: CommitmentId) -> Option<BookedSlot> {
        let Place::Slot(slot) = self.commitments.get(booking.0)?.place else { return None };
        let agenda = self.agenda_of(slot).ok()?;
        Some(BookedSlot {
            booking,
            service: agenda.service,
            start: agenda.shape.slot_start(slot.index),
            length_seconds: agenda.shape.length_seconds,
        })
    }

    /// Returns the members of a booking's group that must move with it, including itself.
    pub(crate) fn moving_members(&self, id: CommitmentId) -> impl Iterator<Item = CommitmentId> {
        let skips_ended = self.level.supports(Feature::SingleVisitAnswers);
        let group = self.commitments.get(id.0).into_iter().flat_map(move |it| it.group_ids(id));
        group.filter(move |member| !skips_ended || self.live_commitment(*member).is_some())
    }

    /// Returns the new slot of each booking of a group when the booking `id` moves to `to`. All
    /// bookings keep their relative times. Those in the same service as `id` move to the new
    /// service, and those with the same practitioner move to the new practitioner. The group's own
    /// slots count as free.
    ///
    /// Rejections, in order: [`Rejection::GrantedTogether`] unless all members are booked slots,
    /// [`Rejection::WrongKind`], any rejection from checking the capacity of `to`,
    /// [`Rejection::SideCannotFollow`].
    pub(crate) fn plan_group_move(
        &self,
        booker: Booker,
        id: CommitmentId,
        to: Place,
        now: Moment,
    ) -> Result<Vec<(CommitmentId, Place)>, Rejection> {
        let commitment = self.find_commitment(id)?;
        let booked_slot = |id: CommitmentId| match self.commitments.get(id.0)? {
            member if member.status != Status::Booked => None,
            member if let Place::Slot(slot) = member.place => Some((id, slot)),
            _ => None,
        };
        let group = self
            .moving_members(id)
            .map(booked_slot)
            .collect::<Option<Vec<_>>>()
            .ok_or(Rejection::GrantedTogether)?;
        if matches!(to, Place::Bed(_)) || self.is_remote(to)? != self.is_remote(commitment.place)? {
            return Err(Rejection::WrongKind);
        }
        let vacated = self.clone_without_bookings(&group, now);
        vacated.check_capacity_for(booker, to, now, 0, false)?;
        let [from, until] = [commitment.place, to].map(|place| self.slot_start_of(place).micros());
        let mut places = alloc::vec![(id, to)];
        for &(other, slot) in group.iter().filter(|(other, _)| *other != id) {
            let place = Place::Slot(slot);
            let start = (self.slot_start_of(place).micros() + until).saturating_sub(from);
            let same_service = self.service_id_of(place) == self.service_id_of(commitment.place);
            let same_practitioner =
                same_service && self.practitioner(place) == self.practitioner(commitment.place);
            let fits = |new: &Place| {
                let taken = places.iter().filter(|(_, other)| other == new).count();
                (!same_practitioner || self.practitioner(*new) == self.practitioner(to))
                    && vacated.check_capacity_for(booker, *new, now, taken, false).is_ok()
            };
            let service = if same_service { to } else { place };
            let new_place = self.slots_starting_at(service, Moment::from_micros(start)).find(fits);
            places.push((other, new_place.ok_or(Rejection::SideCannotFollow)?));
        }
        places.sort_unstable();
        Ok(places)
    }

    /// Returns the staff number of a slot's practitioner, or `None` for a bed or a slot without
    /// one.
    pub fn practitioner(&self, place: Place) -> Option<u32> {
        let Place::Slot(slot) = place else { return None };
        self.agenda_of(slot).ok()?.practitioner(slot.index)
    }

    /// Returns a scratch copy of the state in which these bookings use no capacity.
    fn clone_without_bookings(&self, group: &[(CommitmentId, SlotId)], now: Moment) -> Self {
        let mut copy = self.clone();
        for &(id, slot) in group {
            let agenda = u64::from(slot.agenda.0);
            copy.agendas.update_derived(agenda, |agenda| agenda.taken.remove(id, slot.index));
            copy.update_practitioner_busy(slot, now);
        }
        copy
    }
}
