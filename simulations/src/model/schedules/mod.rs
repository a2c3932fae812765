//! Schedules: fits a service's slots to its schedule by comparing every slot with every other.

pub(crate) mod agendas;
pub(crate) mod appointments;
pub(crate) mod practitioners;
pub(crate) mod quotas;
pub(crate) mod waiting;

use super::{Mistake, Model, Service};
use ledger::limits::{
    AGENDAS_PER_SERVICE_MAX, NAMED_COMMITMENTS_MAX, OFFSETS_MAX, SLOTS_PER_AGENDA_MAX,
    SLOTS_PER_SCHEDULE_MAX,
};
use ledger::model::{
    AgendaId, AgendaShape, Ending, Horizon, Moment, Opening, Place, Practitioners, Revision,
    ServiceId, SlotId, Status, Timetable,
};
use ledger::operations::{PutSchedule, RollSchedule};
use ledger::{Bound, Done, Refusal};
use std::collections::{BTreeMap, BTreeSet};

/// The slots and rows that a schedule requires, by practitioner.
type Lanes = BTreeMap<Option<u32>, (Vec<Opening>, Vec<AgendaShape>)>;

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
        self.goes_forward(known, &said.horizon)?;
        let wanted = self.lanes(&said.horizon, &act.shapes, act.practitioners.0.as_ref())?;
        let after = self.fitted(act.service, said.clone(), wanted, said.horizon.until)?;
        let loses = |place| after.is_blocked(place) && !self.is_blocked(place);
        let waits = |status| matches!(status, Status::Held | Status::Booked);
        let lost = self.commitments.iter().filter(|(_, one)| waits(one.status) && loses(one.place));
        let lost = lost.filter(|(id, _)| !self.is_offer(act.service, **id));
        let count = lost.clone().count() as u32;
        if count > 0 && !act.strands {
            let named = lost.map(|(id, _)| *id).take(NAMED_COMMITMENTS_MAX).collect();
            return Err(Refusal::WouldStrand { count, named });
        }
        let before = std::mem::replace(self, after);
        let is_dropped =
            |model: &Self, slot: SlotId| model.agendas[&slot.agenda].dropped.contains(&slot.index);
        let now = self.clone();
        self.withdraw_offers(act.service, |slot| {
            is_dropped(&now, slot) && !is_dropped(&before, slot)
        });
        self.set_sessions(act.service, 0, act.sessions.0.as_ref());
        Ok(Done::Plain)
    }

    pub(super) fn roll_schedule(&mut self, act: &RollSchedule) -> Result<Done, Refusal> {
        let known = self.clinic(act.service)?.timetable.clone().ok_or(Refusal::NoSchedule)?;
        if known.version != act.version || known.horizon.next > self.moment {
            return Err(Refusal::ScheduleMoved);
        }
        self.goes_forward(Some(&known), &act.horizon)?;
        let wanted = self.lanes(&act.horizon, &act.shapes, act.practitioners.0.as_ref())?;
        let rolled = Timetable { horizon: act.horizon.clone(), ..known };
        let first = self.next_agenda;
        *self = self.fitted(act.service, rolled, wanted, Moment::ZERO)?;
        self.set_sessions(act.service, first, act.sessions.0.as_ref());
        Ok(Done::Plain)
    }

    /// Rejects a horizon that is earlier than the current one.
    fn goes_forward(&self, known: Option<&Timetable>, horizon: &Horizon) -> Result<(), Refusal> {
        let goes_back = known.is_some_and(|known| horizon.until < known.horizon.until);
        if goes_back && self.level.0 >= 8 { Err(BEYOND) } else { Ok(()) }
    }

    pub(super) fn is_blocked(&self, place: Place) -> bool {
        let Place::Slot(slot) = place else { return false };
        self.agendas.get(&slot.agenda).is_some_and(|one| one.blocked.contains(&slot.index))
    }

    /// Returns whether a slot was closed manually.
    fn is_closed(&self, SlotId { agenda, index }: SlotId) -> bool {
        let known = &self.agendas[&agenda];
        let marks = if known.dropped.contains(&index) { &known.closed } else { &known.blocked };
        marks.contains(&index)
    }

    /// Returns every slot of a service with its ID.
    #[must_use]
    pub fn slots_of(&self, service: ServiceId) -> Vec<(SlotId, Opening)> {
        let agendas = self.agendas.iter().filter(|(_, agenda)| agenda.service == service);
        let slots = agendas.flat_map(|(&agenda, known)| {
            (0..).map(move |index| SlotId { agenda, index }).zip(known.shape.openings())
        });
        let slots = slots.filter(|(id, _)| self.agendas[&id.agenda].has(id.index));
        slots.collect()
    }

    fn lanes(
        &self,
        horizon: &Horizon,
        shapes: &[AgendaShape],
        staff: Option<&Practitioners>,
    ) -> Result<Lanes, Refusal> {
        let count: u64 = shapes.iter().map(|shape| u64::from(shape.slots())).sum();
        if count > SLOTS_PER_SCHEDULE_MAX
            || horizon.offsets.len() > OFFSETS_MAX
            || staff.is_some_and(|all| all.numbers.len() != shapes.len())
        {
            return Err(BEYOND);
        }
        if let Some(bound) = shapes.iter().find_map(|shape| self.ill_shaped(shape)) {
            return Err(Refusal::OutOfBounds { bound });
        }
        let mut lanes = Lanes::new();
        for (at, shape) in shapes.iter().enumerate() {
            let practitioner = staff.map(|all| all.numbers[at]).filter(|number| *number != 0);
            let (slots, rows) = lanes.entry(practitioner).or_default();
            slots.extend(shape.openings().filter(|slot| slot.start > self.moment));
            rows.push(*shape);
        }
        let wrong = lanes.values().any(|(slots, _)| {
            slots.windows(2).any(|pair| pair[1].start < pair[0].end)
                || slots.iter().any(|slot| slot.start >= horizon.until)
        });
        if wrong { Err(BEYOND) } else { Ok(lanes) }
    }

    /// Returns a copy of the model in which the service has this schedule, and these slots instead
    /// of those that start before `replaced`.
    fn fitted(
        &self,
        service: ServiceId,
        hours: Timetable,
        mut lanes: Lanes,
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
        let closed = |one| slots.iter().any(|(id, slot)| meet(one, *slot) && self.is_closed(*id));
        for (id, slot) in slots.iter().filter(|one| stays(one) && !dropped(&one.0)) {
            let own = self.practitioner(Place::Slot(*id));
            let rivals =
                lanes.iter_mut().filter(|(of, _)| own.is_none() || of.is_none() || **of == own);
            let wanted = rivals.flat_map(|(_, (wanted, _))| wanted);
            wanted.filter(|one| meet(**one, *slot)).for_each(|one| one.capacity = 0);
        }
        let mut open: Vec<_> = slots.iter().filter(|one| !stays(one)).copied().collect();
        open.sort_by_cached_key(|(id, _)| (!booked(id), dropped(id)));
        let claims = self.claims(&open, &mut lanes);
        for (id, slot) in &open {
            let agenda = after.agendas.get_mut(&id.agenda).expect("the slot's agenda exists");
            agenda.closed.remove(&id.index);
            let mut wanted = lanes.values().flat_map(|(wanted, _)| wanted);
            let left = self.level.0 >= 6 && !wanted.any(|one| meet(*one, *slot));
            agenda.closed.extend((left && self.is_closed(*id)).then_some(id.index));
            if let Some(practitioner) = claims.get(id) {
                agenda.practitioners.remove(&id.index);
                agenda.practitioners.extend(practitioner.map(|number| (id.index, number)));
                if agenda.dropped.remove(&id.index) && !closed(*slot) {
                    agenda.blocked.remove(&id.index);
                }
            } else {
                agenda.dropped.insert(id.index);
                agenda.blocked.insert(id.index);
            }
        }
        for id in open.iter().map(|(slot, _)| slot.agenda).collect::<BTreeSet<_>>() {
            after.shorten(id);
        }
        after.add_slots(service, lanes, closed);
        if after.agendas.values().filter(|one| one.service == service).count()
            > AGENDAS_PER_SERVICE_MAX
        {
            return Err(Refusal::CatalogueFull { bound: Bound::Agendas });
        }
        let known = after.services.get_mut(&service).expect("the service exists");
        known.timetable = Some(Timetable { version: self.revision, ..hours });
        Ok(after)
    }

    /// Returns the existing slots to keep, each with its practitioner: its own if possible, or else
    /// another who still needs that slot and has no patient elsewhere.
    fn claims(
        &self,
        open: &[(SlotId, Opening)],
        lanes: &mut Lanes,
    ) -> BTreeMap<SlotId, Option<u32>> {
        let mut claims = BTreeMap::new();
        for is_own in [true, false] {
            for (id, slot) in open {
                let (own, booked) =
                    (self.practitioner(Place::Slot(*id)), self.live_count_at(Place::Slot(*id)) > 0);
                for (of, (wanted, _)) in lanes.iter_mut().filter(|(of, _)| (**of == own) == is_own)
                {
                    let same = wanted
                        .iter_mut()
                        .find(|one| (one.start, one.end) == (slot.start, slot.end));
                    let Some(one) = same.filter(|_| !claims.contains_key(id)) else { continue };
                    let is_free =
                        one.capacity > 0 && !(booked && self.works_elsewhere(*of, *id, &[]));
                    if (booked || one.capacity == slot.capacity) && (is_own || is_free) {
                        one.capacity = one.capacity.saturating_sub(slot.capacity);
                        claims.insert(*id, *of);
                    }
                }
            }
        }
        claims
    }

    /// Publishes the required slots that do not exist yet.
    fn add_slots(&mut self, service: ServiceId, lanes: Lanes, closed: impl Fn(Opening) -> bool) {
        let weekly = self.level.0 >= 8;
        for (practitioner, (mut wanted, shapes)) in lanes {
            wanted.retain(|one| one.capacity > 0);
            for row in if weekly { rows(&shapes, &wanted) } else { AgendaShape::of(wanted) } {
                let id = if weekly {
                    self.add_week(service, row, practitioner)
                } else {
                    self.add_agenda(service, row, None)
                };
                let agenda = self.agendas.get_mut(&id).expect("the agenda was just added");
                for (index, slot) in ((agenda.shape.rows - 1) * row.columns..).zip(row.openings()) {
                    agenda.blocked.extend(closed(slot).then_some(index));
                    agenda.practitioners.extend(practitioner.map(|number| (index, number)));
                }
            }
        }
    }

    /// Removes an agenda if none of its slots is needed, or drops the unneeded last rows of a
    /// weekly one.
    fn shorten(&mut self, id: AgendaId) {
        let mut agenda = self.agendas[&id].clone();
        let is_needed = |index: &u16| {
            let booked = self.live_count_at(Place::Slot(SlotId { agenda: id, index: *index })) > 0;
            let marked = !agenda.dropped.contains(index) || agenda.closed.contains(index);
            let is_correctable = self.commitments.values().any(|one| {
                let ends =
                    [Ending::Fulfilled, Ending::NoShow, Ending::Cancelled].map(Status::Ended);
                one.place == Place::Slot(SlotId { agenda: id, index: *index })
                    && ends.contains(&one.status)
            });
            agenda.has(*index) && (booked || marked || (is_correctable && self.level.0 >= 9))
        };
        match (0..agenda.slots() as u16).filter(is_needed).max() {
            None => drop(self.agendas.remove(&id)),
            Some(last) if agenda.weeks_over.is_some() && !self.errs(Mistake::WeeksNotCut) => {
                agenda.shape.rows = last / agenda.shape.columns + 1;
                agenda.trim();
                self.agendas.insert(id, agenda);
            }
            Some(_) => {}
        }
    }

    /// Appends a row to the newest weekly agenda that it continues, or starts a new agenda.
    fn add_week(
        &mut self,
        service: ServiceId,
        row: AgendaShape,
        practitioner: Option<u32>,
    ) -> AgendaId {
        let (week, may) = (7 * 86_400, !self.errs(Mistake::WeekNotContinued));
        let continues = self.agendas.iter_mut().rfind(|(_, one)| {
            let longer = AgendaShape { rows: one.shape.rows + 1, ..one.shape };
            (may && one.service == service && one.weeks_over.is_some())
                && one.practitioners.get(&(one.slots() as u16 - 1)).copied() == practitioner
                && longer.each_row().last() == Some(row)
                && longer.slots() <= SLOTS_PER_AGENDA_MAX
                && u64::from(row.columns) * u64::from(row.step_seconds) <= week
        });
        let Some((id, agenda)) = continues else {
            let shape = AgendaShape { row_seconds: week as u32, ..row };
            return self.add_agenda(service, shape, Some(0));
        };
        agenda.shape.rows += 1;
        *id
    }
}

/// Groups slots into rows. Adjacent slots of one row of the command stay together while their
/// capacity is equal.
fn rows(shapes: &[AgendaShape], slots: &[Opening]) -> Vec<AgendaShape> {
    let mut rows: Vec<AgendaShape> = Vec::new();
    for given in shapes.iter().flat_map(|shape| shape.each_row()) {
        let mut before = None;
        for Opening { start, end, .. } in given.openings() {
            let slot = slots.iter().find(|one| (one.start, one.end) == (start, end));
            let room = slot.map(|one| one.capacity);
            match (room, rows.last_mut()) {
                (None, _) => {}
                (_, Some(last)) if room == before => last.columns += 1,
                (Some(capacity), _) => {
                    rows.push(AgendaShape { start, columns: 1, capacity, ..given })
                }
            }
            before = room;
        }
    }
    rows
}

fn meet(one: Opening, other: Opening) -> bool {
    one.start < other.end && other.start < one.end
}
