//! Models schedules: updates a service's slots to match its schedule, by brute-force comparison of
//! all pairs of slots.

pub(crate) mod agendas;
pub(crate) mod appointments;
pub(crate) mod practitioners;
pub(crate) mod quotas;
pub(crate) mod waiting;

use super::{Model, ModelMutant, Service};
use ledger::limits::{
    AGENDAS_PER_SERVICE_MAX, LISTED_CONFLICTS_MAX, SLOTS_PER_AGENDA_MAX, SLOTS_PER_SCHEDULE_MAX,
    UTC_OFFSETS_MAX,
};
use ledger::model::{
    AgendaId, AgendaShape, Ending, Horizon, Moment, Place, PlannedSlot, Practitioners, Revision,
    ServiceId, SlotId, Status, Timetable,
};
use ledger::operations::{PutSchedule, RollSchedule};
use ledger::{Done, Limit, Rejection};
use std::collections::{BTreeMap, BTreeSet};

/// For each practitioner, the slots that a schedule requires and the agenda shapes that those slots
/// come from.
type SlotsByPractitioner = BTreeMap<Option<u32>, (Vec<PlannedSlot>, Vec<AgendaShape>)>;

const SCHEDULE_OUT_OF_BOUNDS: Rejection = Rejection::OutOfBounds { bound: Limit::Schedule };

impl Model {
    pub(super) fn appointment_service(&self, id: ServiceId) -> Result<&Service, Rejection> {
        let service = self.require_open_service(id)?;
        if service.ward.is_some() { Err(Rejection::WrongKind) } else { Ok(service) }
    }

    pub(super) fn put_schedule(&mut self, operation: &PutSchedule) -> Result<Done, Rejection> {
        let existing = self.appointment_service(operation.service)?.timetable.as_ref();
        let given = &*operation.timetable;
        if existing.map_or(Revision::ZERO, |existing| existing.version) != given.version {
            return Err(Rejection::ScheduleMoved);
        }
        if !given.schedule.is_within_limits() {
            return Err(SCHEDULE_OUT_OF_BOUNDS);
        }
        let wanted = self.required_slots(
            &given.horizon,
            &operation.shapes,
            operation.practitioners.as_ref(),
        )?;
        self.check_horizon(existing, &given.horizon)?;
        let after =
            self.with_schedule(operation.service, given.clone(), wanted, given.horizon.until)?;
        let loses = |place| after.has_own_block(place) && !self.has_own_block(place);
        let waits = |status| matches!(status, Status::Held | Status::Booked);
        let lost = self
            .commitments
            .iter()
            .filter(|(_, item)| waits(item.status) && loses(item.place))
            .filter(|(id, _)| !self.is_waitlist_offer(operation.service, **id));
        let count = lost.clone().count() as u32;
        if count > 0 && !operation.allow_stranding {
            let named = lost.map(|(id, _)| *id).take(LISTED_CONFLICTS_MAX).collect();
            return Err(Rejection::WouldStrand { count, named });
        }
        let before = std::mem::replace(self, after);
        let is_dropped =
            |model: &Self, slot: SlotId| model.agendas[&slot.agenda].dropped.contains(&slot.index);
        let now = self.clone();
        self.withdraw_offers(operation.service, |slot| {
            is_dropped(&now, slot) && !is_dropped(&before, slot)
        });
        self.set_sessions(operation.service, 0, operation.sessions.as_ref());
        Ok(Done::Empty)
    }

    pub(super) fn roll_schedule(&mut self, operation: &RollSchedule) -> Result<Done, Rejection> {
        let existing = self
            .appointment_service(operation.service)?
            .timetable
            .clone()
            .ok_or(Rejection::NoSchedule)?;
        if existing.version != operation.version || existing.horizon.next > self.moment {
            return Err(Rejection::ScheduleMoved);
        }
        let wanted = self.required_slots(
            &operation.horizon,
            &operation.shapes,
            operation.practitioners.as_ref(),
        )?;
        self.check_horizon(Some(&existing), &operation.horizon)?;
        let rolled = Timetable { horizon: operation.horizon.clone(), ..existing };
        let first = self.next_agenda;
        *self = self.with_schedule(operation.service, rolled, wanted, Moment::ZERO)?;
        self.set_sessions(operation.service, first, operation.sessions.as_ref());
        Ok(Done::Empty)
    }

    /// Rejects a new horizon (the time until which slots are open) that is earlier than the one in
    /// the `existing` schedule. Applies from feature level 8.
    fn check_horizon(
        &self,
        existing: Option<&Timetable>,
        horizon: &Horizon,
    ) -> Result<(), Rejection> {
        let goes_back = existing.is_some_and(|existing| horizon.until < existing.horizon.until);
        if goes_back && self.level.0 >= 8 { Err(SCHEDULE_OUT_OF_BOUNDS) } else { Ok(()) }
    }

    pub(super) fn is_blocked(&self, place: Place) -> bool {
        let Place::Slot(slot) = place else { return false };
        let agenda = self.agendas.get(&slot.agenda);
        self.has_own_block(place) || agenda.is_some_and(|it| self.is_slot_suspended(it, slot.index))
    }

    /// Whether a slot is blocked even while its building is open.
    fn has_own_block(&self, place: Place) -> bool {
        let Place::Slot(slot) = place else { return false };
        self.agendas.get(&slot.agenda).is_some_and(|item| item.blocked.contains(&slot.index))
    }

    /// Returns whether a slot was closed manually.
    fn is_slot_closed(&self, SlotId { agenda, index }: SlotId) -> bool {
        let existing = &self.agendas[&agenda];
        let marks =
            if existing.dropped.contains(&index) { &existing.closed } else { &existing.blocked };
        marks.contains(&index)
    }

    /// Returns every slot of a service with its ID.
    #[must_use]
    pub fn slots_of(&self, service: ServiceId) -> Vec<(SlotId, PlannedSlot)> {
        let agendas = self.agendas.iter().filter(|(_, agenda)| agenda.service == service);
        let slots = agendas
            .flat_map(|(&agenda, existing)| {
                (0..).map(move |index| SlotId { agenda, index }).zip(existing.shape.planned_slots())
            })
            .filter(|(id, _)| self.agendas[&id.agenda].has_slot(id.index));
        slots.collect()
    }

    fn required_slots(
        &self,
        horizon: &Horizon,
        shapes: &[AgendaShape],
        staff: Option<&Practitioners>,
    ) -> Result<SlotsByPractitioner, Rejection> {
        let count: u64 = shapes.iter().map(|shape| u64::from(shape.slot_count())).sum();
        if count > SLOTS_PER_SCHEDULE_MAX
            || horizon.offsets.len() > UTC_OFFSETS_MAX
            || staff.is_some_and(|all| all.numbers.len() != shapes.len())
        {
            return Err(SCHEDULE_OUT_OF_BOUNDS);
        }
        if let Some(limit) = shapes.iter().find_map(|shape| self.shape_violation(shape)) {
            return Err(Rejection::OutOfBounds { bound: limit });
        }
        let mut required = SlotsByPractitioner::new();
        for (at, shape) in shapes.iter().enumerate() {
            let practitioner = staff.map(|all| all.numbers[at]).filter(|number| *number != 0);
            let (slots, rows) = required.entry(practitioner).or_default();
            slots.extend(shape.planned_slots().filter(|slot| slot.start > self.moment));
            rows.push(*shape);
        }
        let wrong = required.values().any(|(slots, _)| {
            slots.windows(2).any(|pair| pair[1].start < pair[0].end)
                || slots.iter().any(|slot| slot.start >= horizon.until)
        });
        if wrong { Err(SCHEDULE_OUT_OF_BOUNDS) } else { Ok(required) }
    }

    /// Returns a copy of the model in which `service` has the new `timetable`. The service's
    /// upcoming slots that start before the time `replaced` are replaced by the `required` slots.
    fn with_schedule(
        &self,
        service: ServiceId,
        timetable: Timetable,
        mut required: SlotsByPractitioner,
        replaced: Moment,
    ) -> Result<Self, Rejection> {
        let mut after = self.clone();
        let slots = self.slots_of(service);
        let dropped = |id: &SlotId| self.agendas[&id.agenda].dropped.contains(&id.index);
        let booked = |id: &SlotId| {
            self.commitments
                .values()
                .any(|item| item.status.is_live() && item.place == Place::Slot(*id))
        };
        let mut arrived: Vec<Place> = self
            .commitments
            .values()
            .filter(|item| item.status == Status::Arrived)
            .map(|item| item.place)
            .collect();
        if self.level.0 >= 11 {
            for (id, slot) in &slots {
                let place = Place::Slot(*id);
                if arrived.contains(&place)
                    && !has_hours(&required, self.practitioner(place), *slot)
                {
                    arrived.retain(|other| *other != place);
                }
            }
        }
        let stays = |(id, slot): &(SlotId, PlannedSlot)| {
            let attended = arrived.contains(&Place::Slot(*id)) && !dropped(id);
            slot.start <= self.moment || slot.start >= replaced || attended
        };
        let closed = |item| {
            slots.iter().any(|(id, slot)| slots_overlap(item, *slot) && self.is_slot_closed(*id))
        };
        for (id, slot) in slots.iter().filter(|item| stays(item) && !dropped(&item.0)) {
            let own = self.practitioner(Place::Slot(*id));
            let competing = required
                .iter_mut()
                .filter(|(owner, _)| own.is_none() || owner.is_none() || **owner == own);
            let wanted = competing.flat_map(|(_, (wanted, _))| wanted);
            wanted.filter(|item| slots_overlap(**item, *slot)).for_each(|item| item.capacity = 0);
        }
        let mut open: Vec<_> = slots.iter().filter(|item| !stays(item)).copied().collect();
        open.sort_by_cached_key(|(id, _)| (!booked(id), dropped(id)));
        let retained = self.slots_to_keep(&open, &mut required);
        for (id, slot) in &open {
            let agenda = after.agendas.get_mut(&id.agenda).expect("the slot's agenda exists");
            agenda.closed.remove(&id.index);
            let mut wanted = required.values().flat_map(|(wanted, _)| wanted);
            let left = self.level.0 >= 6 && !wanted.any(|item| slots_overlap(*item, *slot));
            agenda.closed.extend((left && self.is_slot_closed(*id)).then_some(id.index));
            if let Some(practitioner) = retained.get(id) {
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
            after.shorten_agenda(id);
        }
        after.add_slots(service, required, closed);
        if after.agendas.values().filter(|item| item.service == service).count()
            > AGENDAS_PER_SERVICE_MAX
        {
            return Err(Rejection::CatalogueFull { bound: Limit::Agendas });
        }
        let existing = after.services.get_mut(&service).expect("the service exists");
        existing.timetable = Some(Timetable { version: self.revision, ..timetable });
        Ok(after)
    }

    /// Returns which of the existing `open` slots the new schedule keeps, each with its
    /// practitioner. A slot keeps its current practitioner if possible. Otherwise it goes to
    /// another practitioner whose schedule needs a slot at that time. A booked slot goes only to a
    /// practitioner who has no patient elsewhere at that time.
    fn slots_to_keep(
        &self,
        open: &[(SlotId, PlannedSlot)],
        required: &mut SlotsByPractitioner,
    ) -> BTreeMap<SlotId, Option<u32>> {
        let mut retained = BTreeMap::new();
        for is_own in [true, false] {
            for (id, slot) in open {
                let own = self.practitioner(Place::Slot(*id));
                let booked = self.live_count_at(Place::Slot(*id)) > 0;
                for (owner, (wanted, _)) in
                    required.iter_mut().filter(|(owner, _)| (**owner == own) == is_own)
                {
                    let same = wanted
                        .iter_mut()
                        .find(|item| (item.start, item.end) == (slot.start, slot.end));
                    if retained.contains_key(id) {
                        continue;
                    }
                    let Some(item) = same else { continue };
                    let is_free =
                        item.capacity > 0 && !(booked && self.is_busy_elsewhere(*owner, *id, &[]));
                    if (booked || item.capacity == slot.capacity) && (is_own || is_free) {
                        item.capacity = item.capacity.saturating_sub(slot.capacity);
                        retained.insert(*id, *owner);
                    }
                }
            }
        }
        retained
    }

    /// Publishes the required slots that do not exist yet.
    fn add_slots(
        &mut self,
        service: ServiceId,
        required: SlotsByPractitioner,
        closed: impl Fn(PlannedSlot) -> bool,
    ) {
        let weekly = self.level.0 >= 8;
        for (practitioner, (mut wanted, shapes)) in required {
            wanted.retain(|item| item.capacity > 0);
            for row in if weekly {
                group_into_rows(&shapes, &wanted)
            } else {
                AgendaShape::from_planned_slots(wanted)
            } {
                let id = if weekly {
                    self.add_week(service, row, practitioner)
                } else {
                    self.add_agenda(service, row, None)
                };
                let agenda = self.agendas.get_mut(&id).expect("the agenda was just added");
                for (index, slot) in
                    ((agenda.shape.rows - 1) * row.columns..).zip(row.planned_slots())
                {
                    agenda.blocked.extend(closed(slot).then_some(index));
                    agenda.practitioners.extend(practitioner.map(|number| (index, number)));
                }
            }
        }
    }

    /// Removes an agenda if none of its slots is needed. For a weekly agenda, drops the last weeks
    /// if none of their slots is needed.
    fn shorten_agenda(&mut self, id: AgendaId) {
        let mut agenda = self.agendas[&id].clone();
        let is_needed = |index: &u16| {
            let booked = self.live_count_at(Place::Slot(SlotId { agenda: id, index: *index })) > 0;
            let marked = !agenda.dropped.contains(index) || agenda.closed.contains(index);
            let is_correctable = self.commitments.values().any(|item| {
                let ends =
                    [Ending::Fulfilled, Ending::NoShow, Ending::Cancelled].map(Status::Ended);
                item.place == Place::Slot(SlotId { agenda: id, index: *index })
                    && ends.contains(&item.status)
                    && item.extras.cancelled_visit.is_none_or(|visit| !visit.retained)
            });
            agenda.has_slot(*index) && (booked || marked || (is_correctable && self.level.0 >= 9))
        };
        match (0..agenda.slot_count() as u16).filter(is_needed).max() {
            None => drop(self.agendas.remove(&id)),
            Some(last)
                if agenda.evicted_weeks.is_some() && !self.has_mutant(ModelMutant::WeeksNotCut) =>
            {
                agenda.shape.rows = last / agenda.shape.columns + 1;
                agenda.trim();
                self.agendas.insert(id, agenda);
            }
            Some(_) => {}
        }
    }

    /// Adds `row`, one week's slots, to the newest weekly agenda that ends with the same slots one
    /// week earlier. If there is no such agenda, starts a new weekly agenda. Returns the agenda's
    /// ID.
    fn add_week(
        &mut self,
        service: ServiceId,
        row: AgendaShape,
        practitioner: Option<u32>,
    ) -> AgendaId {
        let week = 7 * 86_400;
        let may_continue = !self.has_mutant(ModelMutant::WeekNotContinued);
        let continues = self.agendas.iter_mut().rfind(|(_, item)| {
            let longer = AgendaShape { rows: item.shape.rows + 1, ..item.shape };
            (may_continue && item.service == service && item.evicted_weeks.is_some())
                && item.practitioners.get(&(item.slot_count() as u16 - 1)).copied() == practitioner
                && longer.split_into_rows().last() == Some(row)
                && longer.slot_count() <= SLOTS_PER_AGENDA_MAX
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

/// Groups the `slots` to publish into rows. Slots that are adjacent in one row of `shapes` stay in
/// one row as long as their capacity is equal.
fn group_into_rows(shapes: &[AgendaShape], slots: &[PlannedSlot]) -> Vec<AgendaShape> {
    let mut rows: Vec<AgendaShape> = Vec::new();
    for given in shapes.iter().flat_map(|shape| shape.split_into_rows()) {
        let mut before = None;
        for PlannedSlot { start, end, .. } in given.planned_slots() {
            let slot = slots.iter().find(|item| (item.start, item.end) == (start, end));
            let slot_capacity = slot.map(|item| item.capacity);
            match (slot_capacity, rows.last_mut()) {
                (None, _) => {}
                (_, Some(last)) if slot_capacity == before => last.columns += 1,
                (Some(capacity), _) => {
                    rows.push(AgendaShape { start, columns: 1, capacity, ..given })
                }
            }
            before = slot_capacity;
        }
    }
    rows
}

fn slots_overlap(item: PlannedSlot, other: PlannedSlot) -> bool {
    item.start < other.end && other.start < item.end
}

/// Whether a practitioner's required slots overlap `slot`.
fn has_hours(required: &SlotsByPractitioner, own: Option<u32>, slot: PlannedSlot) -> bool {
    let lanes =
        required.iter().filter(|(owner, _)| own.is_none() || owner.is_none() || **owner == own);
    lanes.flat_map(|(_, (wanted, _))| wanted).any(|wanted| slots_overlap(*wanted, slot))
}
