//! Transfers of slots that were booked together.

use crate::model::schedules::agendas::span;
use crate::model::{Commitment, Model};
use ledger::model::{CommitmentId, Ending, Place, Rare, ServiceKind, Status};
use ledger::operations::Transfer;
use ledger::{Done, Granted, Refusal};

impl Model {
    pub(crate) fn move_together(&mut self, act: &Transfer) -> Result<Done, Refusal> {
        let own = self.commitments[&act.commitment].clone();
        let all = own.together(act.commitment);
        let hours = |place| {
            let Place::Slot(slot) = place else { return None };
            Some(span(&self.agendas.get(&slot.agenda)?.shape, slot.index.into()))
        };
        let is_side = |id: &CommitmentId| {
            let side = self.commitments.get(id).filter(|one| one.status == Status::Booked);
            let both = side.and_then(|one| hours(one.place)).zip(hours(own.place));
            both.is_some_and(|(one, other)| one.0 < other.1 && other.0 < one.1)
        };
        let is_booked_slot = |id: &CommitmentId| {
            let one = self.commitments.get(id);
            one.is_some_and(|one| one.status == Status::Booked && hours(one.place).is_some())
        };
        let is_remote = |id: &CommitmentId| self.is_remote(self.commitments[id].place);
        let follow = if all.iter().all(is_side) && all.iter().any(is_remote) {
            Self::following
        } else if self.level.0 >= 9 && all.iter().all(is_booked_slot) {
            Self::shifted
        } else {
            return Err(Refusal::GrantedTogether);
        };
        let tried = |to: &Place| self.moved_to(&all, &follow(self, act.commitment, &all, *to)?);
        let tried: Vec<_> = act.candidates.iter().map(tried).collect();
        let choice = tried.iter().position(Result::is_ok).unwrap_or(0);
        let new = tried[choice].clone()?;

        let first = CommitmentId(self.next_commitment);
        let left: Vec<_> = all.iter().map(|id| self.commitments[id].place).collect();
        all.iter().for_each(|id| self.end(*id, Ending::Transferred));
        for (id, new) in all.iter().zip(new) {
            let new = self.take(new);
            self.moved(*id, new);
            self.link(*id, new);
        }
        left.into_iter().for_each(|place| self.offer_freed(place));
        let choices = std::array::from_fn(|leg| if leg < all.len() { choice as u8 } else { 0 });
        Ok(Done::Granted(Granted { first, fencing: self.revision, legs: own.joint.count, choices }))
    }

    fn is_remote(&self, place: Place) -> bool {
        let kind = self.service_of(place).map(|id| self.services[&id].profile.kind);
        matches!(kind, Some(ServiceKind::Teleconsultation(_)))
    }

    /// Builds the new bookings of all participants at these places.
    fn moved_to(&self, all: &[CommitmentId], places: &[Place]) -> Result<Vec<Commitment>, Refusal> {
        let mut new = Vec::new();
        for (index, id) in all.iter().enumerate() {
            let (was, place, before) = (&self.commitments[id], places[index], &places[..index]);
            let basis = self.may_go(was, place)?;
            basis.iter().try_for_each(|basis| self.room_on(basis, all.len()))?;
            let mut overcapacity = was.rare.overcapacity.clone();
            let had = all.iter().map(|id| &self.commitments[id]).find(|one| one.place == place);
            let had = had.filter(|_| self.level.0 >= 9 && !before.contains(&place));
            if let Some(had) = had.filter(|_| place != was.place) {
                overcapacity.clone_from(&had.rare.overcapacity);
            } else if place != was.place {
                self.spares_invited(place, before, (None, was.person), (None, was.granted))?;
                self.comes_once(was.person, place, before)?;
                overcapacity = self.overbooked(place);
            }
            new.push(Commitment {
                place,
                fencing: self.revision,
                granted: self.moment,
                arrival_seconds: 0,
                person: self.patient(was.person)?.or(was.person),
                author: self.heir(was),
                rare: Rare { basis, overcapacity, transferred_from: Some(*id), ..Rare::default() },
                ..was.clone()
            });
        }
        Ok(new)
    }

    /// Returns the new places of a group that keeps its time offsets. It may reuse its own slots.
    fn shifted(
        &self,
        named: CommitmentId,
        all: &[CommitmentId],
        to: Place,
    ) -> Result<Vec<Place>, Refusal> {
        let (from, mut without) = (self.commitments[&named].place, self.clone());
        without.commitments.retain(|id, _| !all.contains(id));
        let room = without.room_for(self.booker(), to, &[], false);
        let is_known = !matches!(room, Err(Refusal::UnknownAgenda | Refusal::UnknownSlot));
        if matches!(to, Place::Bed(_)) || (is_known && self.is_remote(to) != self.is_remote(from)) {
            return Err(Refusal::WrongKind);
        }
        room?;
        let mut taken = vec![to];
        let follow = |id: &CommitmentId| {
            if *id == named {
                return Ok(to);
            }
            let was = self.commitments[id].place;
            let start =
                self.begins(was).micros() + self.begins(to).micros() - self.begins(from).micros();
            let is_alike = self.service_of(was) == self.service_of(from);
            let service = self.service_of(if is_alike { to } else { was });
            let slots = service.map_or_else(Vec::new, |id| self.slots_of(id)).into_iter();
            let found = slots.map(|(slot, _)| Place::Slot(slot)).find(|place| {
                let shared = is_alike && self.practitioner(was) == self.practitioner(from);
                self.begins(*place).micros() == start
                    && (!shared || self.practitioner(*place) == self.practitioner(to))
                    && without.room_for(self.booker(), *place, &taken, false).is_ok()
            });
            taken.extend(found);
            found.ok_or(Refusal::SideCannotFollow)
        };
        all.iter().map(follow).collect()
    }

    fn following(
        &self,
        named: CommitmentId,
        all: &[CommitmentId],
        to: Place,
    ) -> Result<Vec<Place>, Refusal> {
        let (from, room) =
            (self.commitments[&named].place, self.room_for(self.booker(), to, &[], false));
        let is_known = !matches!(room, Err(Refusal::UnknownAgenda | Refusal::UnknownSlot));
        if matches!(to, Place::Bed(_)) || (is_known && self.is_remote(to) != self.is_remote(from)) {
            return Err(Refusal::WrongKind);
        }
        room?;
        let later =
            self.begins(to).seconds().cast_signed() - self.begins(from).seconds().cast_signed();
        let mut taken = vec![to];
        let follow = |id: &CommitmentId| {
            if *id == named {
                return Ok(to);
            }
            let was = self.commitments[id].place;
            let start = self.begins(was).seconds().saturating_add_signed(later);
            let slots = self.service_of(was).map_or_else(Vec::new, |id| self.slots_of(id));
            let mut then: Vec<_> = slots.iter().map(|(slot, _)| Place::Slot(*slot)).collect();
            then.retain(|place| self.begins(*place).seconds() == start);
            then.sort_by_key(|place| (*place != was, *place));
            if let (Place::Slot(to), 8..) = (to, self.level.0) {
                let (begins, ends) = span(&self.agendas[&to.agenda].shape, to.index.into());
                let around = slots.iter().filter(|(_, one)| one.start <= begins && ends <= one.end);
                then.extend(around.map(|(slot, _)| Place::Slot(*slot)));
            }
            then.retain(|place| {
                self.room_for(self.booker(), *place, &taken, *place == was).is_ok()
            });
            taken.extend(then.first());
            then.first().copied().ok_or(Refusal::SideCannotFollow)
        };
        all.iter().map(follow).collect()
    }
}
