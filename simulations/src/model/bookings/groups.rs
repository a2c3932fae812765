//! Transfers of slots that were booked together.

use crate::model::schedules::agendas::slot_span;
use crate::model::{Commitment, Model};
use ledger::model::{
    CommitmentExtras, CommitmentId, Ending, GroupPosition, Place, ServiceKind, Status,
};
use ledger::operations::Transfer;
use ledger::{Done, Granted, Rejection};

impl Model {
    /// Returns the members of a booking's group that its patient attends in one sitting.
    pub(crate) fn visit_of(&self, id: CommitmentId) -> Vec<CommitmentId> {
        let mut group = self.commitments[&id].group(id);
        group.retain(|member| self.commitments.contains_key(member));
        let span = |place| {
            let Place::Slot(slot) = place else { return None };
            Some(slot_span(&self.agendas.get(&slot.agenda)?.shape, slot.index.into()))
        };
        let leads_to = |first, second| {
            let both = span(first).zip(span(second));
            self.service_of(first) == self.service_of(second)
                && both.is_some_and(|((from, until), (next, _))| {
                    until <= next && next.seconds_since(until) < until.seconds_since(from)
                })
        };
        let touches = |one: &CommitmentId, other: &CommitmentId| {
            let first = self.commitments[one].place;
            let second = self.commitments[other].place;
            one == other
                || self.conflicts(first, second)
                || leads_to(first, second)
                || leads_to(second, first)
        };

        let mut visit = vec![id];
        for _ in &group {
            let joined = group.iter().filter(|one| visit.iter().any(|other| touches(one, other)));
            visit = joined.copied().collect();
        }
        visit
    }

    pub(crate) fn move_booking_group(&mut self, operation: &Transfer) -> Result<Done, Rejection> {
        let own = self.commitments[&operation.commitment].clone();
        self.check_doctors_order(&operation.candidates, Some(own.place))?;
        let mut all = own.group(operation.commitment);
        all.retain(|id| {
            self.level.0 < 11 || self.commitments.get(id).is_some_and(|it| it.status.is_live())
        });
        let time_span = |place| {
            let Place::Slot(slot) = place else { return None };
            Some(slot_span(&self.agendas.get(&slot.agenda)?.shape, slot.index.into()))
        };
        let is_simultaneous = |id: &CommitmentId| {
            let participant = self.commitments.get(id).filter(|item| item.status == Status::Booked);
            let both = participant.and_then(|item| time_span(item.place)).zip(time_span(own.place));
            both.is_some_and(|(item, other)| item.0 < other.1 && other.0 < item.1)
        };
        let is_booked_slot = |id: &CommitmentId| {
            let item = self.commitments.get(id);
            item.is_some_and(|item| {
                item.status == Status::Booked && time_span(item.place).is_some()
            })
        };
        let is_remote = |id: &CommitmentId| self.is_teleconsultation(self.commitments[id].place);
        let follow = if all.iter().all(is_simultaneous) && all.iter().any(is_remote) {
            Self::group_places_after_move
        } else if self.level.0 >= 9 && all.iter().all(is_booked_slot) {
            Self::shifted_places
        } else {
            return Err(Rejection::GrantedTogether);
        };
        let tried = |to: &Place| {
            self.build_moved_bookings(&all, &follow(self, operation.commitment, &all, *to)?)
        };
        let tried: Vec<_> = operation.candidates.iter().map(tried).collect();
        let choice = tried.iter().position(Result::is_ok).unwrap_or(0);
        let new = tried[choice].clone()?;

        let first = CommitmentId(self.next_commitment);
        let freed: Vec<_> = all
            .iter()
            .map(|id| (self.commitments[id].person, self.commitments[id].place))
            .collect();
        all.iter().for_each(|id| self.end_commitment(*id, Ending::Transferred));
        for (id, new) in all.iter().zip(new) {
            let new = self.insert_commitment(new);
            self.on_transferred(*id, new);
            self.link_successor(*id, new);
        }
        freed.into_iter().for_each(|(person, place)| self.offer_vacated_slot(person, place));
        let choices =
            std::array::from_fn(|position| if position < all.len() { choice as u8 } else { 0 });
        Ok(Done::Granted(Granted {
            first,
            fencing: self.revision,
            items: all.len() as u8,
            choices,
        }))
    }

    fn is_teleconsultation(&self, place: Place) -> bool {
        let kind = self.service_of(place).map(|id| self.services[&id].profile.kind);
        matches!(kind, Some(ServiceKind::Teleconsultation(_)))
    }

    /// Builds the new bookings for a group, moving each commitment in `all` to the place at the
    /// same index of `places`.
    fn build_moved_bookings(
        &self,
        all: &[CommitmentId],
        places: &[Place],
    ) -> Result<Vec<Commitment>, Rejection> {
        let mut new = Vec::new();
        for (index, id) in all.iter().enumerate() {
            let old = &self.commitments[id];
            let place = places[index];
            let before = &places[..index];
            let basis = self.basis_for_move(old, place)?;
            basis.iter().try_for_each(|basis| self.check_basis_limit(basis, all.len()))?;
            let mut overcapacity = old.extras.overcapacity.clone();
            let previous =
                all.iter().map(|id| &self.commitments[id]).find(|item| item.place == place);
            if let Some(previous) = previous
                && self.level.0 >= 9
                && !before.contains(&place)
                && place != old.place
            {
                overcapacity.clone_from(&previous.extras.overcapacity);
            } else if place != old.place {
                self.check_invitations(place, before, (None, old.person), (None, old.granted_at))?;
                self.check_not_in_slot(old.person, place, before)?;
                overcapacity = self.overbooking_reason(place);
            }
            new.push(Commitment {
                group_position: GroupPosition { index: index as u8, count: all.len() as u8 },
                place,
                fencing: self.revision,
                granted_at: self.moment,
                arrival_seconds: 0,
                person: self.patient_to_check(old.person)?.or(old.person),
                author: self.transfer_author(old),
                extras: CommitmentExtras {
                    basis,
                    overcapacity,
                    transferred_from: Some(*id),
                    ..CommitmentExtras::default()
                },
                ..old.clone()
            });
        }
        Ok(new)
    }

    /// Returns the new places of a group of bookings when `named` moves to `to` and the others move
    /// by the same amount of time. The group may reuse the slots that it currently holds.
    fn shifted_places(
        &self,
        named: CommitmentId,
        all: &[CommitmentId],
        to: Place,
    ) -> Result<Vec<Place>, Rejection> {
        let from = self.commitments[&named].place;
        let mut without = self.clone();
        without.commitments.retain(|id, _| !all.contains(id));
        let capacity = without.check_capacity_for(self.booker(), to, &[], false);
        let is_known = !matches!(capacity, Err(Rejection::UnknownAgenda | Rejection::UnknownSlot));
        if matches!(to, Place::Bed(_))
            || (is_known && self.is_teleconsultation(to) != self.is_teleconsultation(from))
        {
            return Err(Rejection::WrongKind);
        }
        capacity?;
        let mut taken = vec![to];
        let follow = |id: &CommitmentId| {
            if *id == named {
                return Ok(to);
            }
            let old = self.commitments[id].place;
            let start = self.start_time(old).micros() + self.start_time(to).micros()
                - self.start_time(from).micros();
            let is_alike = self.service_of(old) == self.service_of(from);
            let service = self.service_of(if is_alike { to } else { old });
            let slots = service.map_or_else(Vec::new, |id| self.slots_of(id)).into_iter();
            let found = slots.map(|(slot, _)| Place::Slot(slot)).find(|place| {
                let shared = is_alike && self.practitioner(old) == self.practitioner(from);
                self.start_time(*place).micros() == start
                    && (!shared || self.practitioner(*place) == self.practitioner(to))
                    && without.check_capacity_for(self.booker(), *place, &taken, false).is_ok()
            });
            taken.extend(found);
            found.ok_or(Rejection::SideCannotFollow)
        };
        all.iter().map(follow).collect()
    }

    fn group_places_after_move(
        &self,
        named: CommitmentId,
        all: &[CommitmentId],
        to: Place,
    ) -> Result<Vec<Place>, Rejection> {
        let from = self.commitments[&named].place;
        let capacity = self.check_capacity_for(self.booker(), to, &[], false);
        let is_known = !matches!(capacity, Err(Rejection::UnknownAgenda | Rejection::UnknownSlot));
        if matches!(to, Place::Bed(_))
            || (is_known && self.is_teleconsultation(to) != self.is_teleconsultation(from))
        {
            return Err(Rejection::WrongKind);
        }
        capacity?;
        let later = self.start_time(to).seconds().cast_signed()
            - self.start_time(from).seconds().cast_signed();
        let mut taken = vec![to];
        let follow = |id: &CommitmentId| {
            if *id == named {
                return Ok(to);
            }
            let old = self.commitments[id].place;
            let start = self.start_time(old).seconds().saturating_add_signed(later);
            let slots = self.service_of(old).map_or_else(Vec::new, |id| self.slots_of(id));
            let mut options: Vec<_> = slots.iter().map(|(slot, _)| Place::Slot(*slot)).collect();
            options.retain(|place| self.start_time(*place).seconds() == start);
            options.sort_by_key(|place| (*place != old, *place));
            if let (Place::Slot(to), 8..) = (to, self.level.0) {
                let (begins, ends) = slot_span(&self.agendas[&to.agenda].shape, to.index.into());
                let around =
                    slots.iter().filter(|(_, item)| item.start <= begins && ends <= item.end);
                options.extend(around.map(|(slot, _)| Place::Slot(*slot)));
            }
            options.retain(|place| {
                self.check_capacity_for(self.booker(), *place, &taken, *place == old).is_ok()
            });
            taken.extend(options.first());
            options.first().copied().ok_or(Rejection::SideCannotFollow)
        };
        all.iter().map(follow).collect()
    }
}
