//! Hours: the slots of a service follow them, by comparing every slot with every other.

use super::{Model, Service};
use ledger::acts::{PutSchedule, RollSchedule};
use ledger::limits::{
    AGENDAS_PER_SERVICE_MAX, NAMED_COMMITMENTS_MAX, OFFSETS_MAX, SLOTS_PER_SCHEDULE_MAX,
};
use ledger::words::{
    AgendaShape, Horizon, Moment, Opening, Place, Revision, ServiceId, SlotId, Status, Timetable,
};
use ledger::{Bound, Done, Refusal};

const BEYOND: Refusal = Refusal::OutOfBounds { bound: Bound::Schedule };

impl Model {
    pub(super) fn clinic(&self, id: ServiceId) -> Result<&Service, Refusal> {
        let service = self.open_service(id)?;
        if service.ward.is_some() { Err(Refusal::WrongKind) } else { Ok(service) }
    }

    pub(super) fn put_schedule(&mut self, act: &PutSchedule) -> Result<Done, Refusal> {
        let (known, said) = (self.clinic(act.service)?.timetable.as_ref(), &*act.timetable);
        if known.map_or(Revision::ZERO, |known| known.version) != said.version {
            return Err(Refusal::ScheduleMoved);
        }
        if !said.schedule.is_bounded() {
            return Err(BEYOND);
        }
        let wanted = self.openings(&said.horizon, &act.shapes)?;
        let after = self.fitted(act.service, said.clone(), wanted, said.horizon.until)?;
        let loses = |place| after.is_blocked(place) && !self.is_blocked(place);
        let waits = |status| matches!(status, Status::Held | Status::Booked);
        let lost = self.commitments.iter().filter(|(_, one)| waits(one.status) && loses(one.place));
        let count = lost.clone().count() as u32;
        if count > 0 && !act.strands {
            let named = lost.map(|(id, _)| *id).take(NAMED_COMMITMENTS_MAX).collect();
            return Err(Refusal::WouldStrand { count, named });
        }
        *self = after;
        self.set_sessions(act.service, 0, act.sessions.0.as_ref());
        Ok(Done::Plain)
    }

    pub(super) fn roll_schedule(&mut self, act: &RollSchedule) -> Result<Done, Refusal> {
        let known = self.clinic(act.service)?.timetable.clone().ok_or(Refusal::NoSchedule)?;
        if known.version != act.version || known.horizon.next > self.moment {
            return Err(Refusal::ScheduleMoved);
        }
        let wanted = self.openings(&act.horizon, &act.shapes)?;
        let rolled = Timetable { horizon: act.horizon.clone(), ..known };
        let first = self.next_agenda;
        *self = self.fitted(act.service, rolled, wanted, Moment::ZERO)?;
        self.set_sessions(act.service, first, act.sessions.0.as_ref());
        Ok(Done::Plain)
    }

    pub(super) fn is_blocked(&self, place: Place) -> bool {
        let Place::Slot(slot) = place else { return false };
        self.agendas[&slot.agenda].blocked.contains(&slot.index)
    }

    /// Whether somebody closed a slot by hand.
    fn is_closed(&self, SlotId { agenda, index }: SlotId) -> bool {
        let known = &self.agendas[&agenda];
        let marks = if known.dropped.contains(&index) { &known.closed } else { &known.blocked };
        marks.contains(&index)
    }

    /// Every slot of a service, by its number.
    #[must_use]
    pub fn slots_of(&self, service: ServiceId) -> Vec<(SlotId, Opening)> {
        let agendas = self.agendas.iter().filter(|(_, agenda)| agenda.service == service);
        let slots = agendas.flat_map(|(&agenda, known)| {
            (0..).map(move |index| SlotId { agenda, index }).zip(known.shape.openings())
        });
        slots.collect()
    }

    fn openings(&self, horizon: &Horizon, shapes: &[AgendaShape]) -> Result<Vec<Opening>, Refusal> {
        let count: u64 = shapes.iter().map(|shape| u64::from(shape.slots())).sum();
        if count > SLOTS_PER_SCHEDULE_MAX || horizon.offsets.len() > OFFSETS_MAX {
            return Err(BEYOND);
        }
        if let Some(bound) = shapes.iter().find_map(|shape| self.ill_shaped(shape)) {
            return Err(Refusal::OutOfBounds { bound });
        }
        let mut slots: Vec<_> = shapes.iter().flat_map(|shape| shape.openings()).collect();
        slots.retain(|slot| slot.start > self.moment);
        let wrong = slots.windows(2).any(|pair| pair[1].start < pair[0].end)
            || slots.iter().any(|slot| slot.start >= horizon.until);
        if wrong { Err(BEYOND) } else { Ok(slots) }
    }

    /// A copy in which a service has these hours and slots, instead of those before `replaced`.
    fn fitted(
        &self,
        service: ServiceId,
        hours: Timetable,
        mut wanted: Vec<Opening>,
        replaced: Moment,
    ) -> Result<Self, Refusal> {
        let (mut after, slots) = (self.clone(), self.slots_of(service));
        let dropped = |id: &SlotId| self.agendas[&id.agenda].dropped.contains(&id.index);
        let booked = |id: &SlotId| {
            self.commitments
                .values()
                .any(|one| one.status.is_live() && one.place == Place::Slot(*id))
        };
        let arrived = self.commitments.values().filter(|one| one.status == Status::Arrived);
        let arrived: Vec<Place> = arrived.map(|one| one.place).collect();
        let stays = |(id, slot): &(SlotId, Opening)| {
            let attended = arrived.contains(&Place::Slot(*id)) && !dropped(id);
            slot.start <= self.moment || slot.start >= replaced || attended
        };
        let meeting =
            |one: Opening| slots.iter().filter(move |(id, slot)| meet(one, *slot) && !dropped(id));
        let closed = |one| slots.iter().any(|(id, slot)| meet(one, *slot) && self.is_closed(*id));
        for one in wanted.iter_mut().filter(|one| meeting(**one).any(stays)) {
            one.capacity = 0;
        }
        let mut open: Vec<_> = slots.iter().filter(|one| !stays(one)).collect();
        open.sort_by_cached_key(|(id, _)| (!booked(id), dropped(id)));
        for (id, slot) in &open {
            let agenda = after.agendas.get_mut(&id.agenda).expect("its slots were listed");
            agenda.closed.remove(&id.index);
            let left = self.level.0 >= 6 && !wanted.iter().any(|one| meet(*one, *slot));
            agenda.closed.extend((left && self.is_closed(*id)).then_some(id.index));
            let same = wanted.iter_mut().find(|one| (one.start, one.end) == (slot.start, slot.end));
            if let Some(one) = same.filter(|one| one.capacity == slot.capacity || booked(id)) {
                one.capacity = one.capacity.saturating_sub(slot.capacity);
                if agenda.dropped.remove(&id.index) && !closed(*slot) {
                    agenda.blocked.remove(&id.index);
                }
            } else {
                agenda.dropped.insert(id.index);
                agenda.blocked.insert(id.index);
            }
        }
        after.agendas.retain(|id, agenda| {
            let empty =
                agenda.dropped.len() as u64 == agenda.slots() && self.live_in(*id).is_empty();
            !(empty && agenda.closed.is_empty() && open.iter().any(|(slot, _)| slot.agenda == *id))
        });
        for shape in AgendaShape::of(wanted.into_iter().filter(|one| one.capacity > 0)) {
            let blocked = (0..).zip(shape.openings()).filter(|(_, slot)| closed(*slot));
            after.add_agenda(service, shape, blocked.map(|(index, _)| index).collect());
        }
        if after.agendas.values().filter(|one| one.service == service).count()
            > AGENDAS_PER_SERVICE_MAX
        {
            return Err(Refusal::CatalogueFull { bound: Bound::Agendas });
        }
        let known = after.services.get_mut(&service).expect("it was found to be open");
        known.timetable = Some(Timetable { version: self.revision, ..hours });
        Ok(after)
    }
}

fn meet(one: Opening, other: Opening) -> bool {
    one.start < other.end && other.start < one.end
}
