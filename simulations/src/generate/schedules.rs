//! Generates scheduling operations.

use super::draft::CommandDraft;
use ledger::Operation;
use ledger::limits::IMPORTED_ABSENCES_MAX;
use ledger::limits::WEEK_SECONDS;
use ledger::model::{
    AbsenceImport, AbsenceImports, AgendaShape, Closure, Day, FacilityId, Feature, FeatureLevel,
    Horizon, Modality, Moment, Offset, PersonId, Place, Prehashed, Quotas, Revision, Schedule,
    ServiceId, ServiceKind, Session, Sessions, Status, Timetable, WaitingHours,
};
use ledger::operations::{
    Attend, BookSeries, Exchange, Hold, HoldItem, HoldOrBook, JoinWaiting, LeaveWaiting,
    OfferPlace, PutSchedule, RaiseLevel, RollSchedule, SetModality, Transfer,
};
use std::sync::Arc;

impl CommandDraft<'_> {
    /// Generates a scheduling operation with `generate`, or occasionally raises the feature level
    /// to one that supports schedules.
    pub fn scheduling_operation(&mut self, generate: fn(&mut Self) -> Operation) -> Operation {
        if self.model.level < FeatureLevel::NEWEST && self.rng.once_in(60) {
            let levels =
                [Feature::Schedules.level(), FeatureLevel::NEWEST].map(|item| item.0.into());
            let to = FeatureLevel(self.rng.between(levels[0], levels[1]) as u16);
            return Operation::RaiseLevel(RaiseLevel { to });
        }
        generate(self)
    }

    /// Generates imported absences, sometimes more than a schedule may have. The ledger only stores
    /// them: the command's slots already exclude them.
    fn absence_imports(&mut self) -> Prehashed<AbsenceImports> {
        let count = self.rng.one_of([1, 1, 2, IMPORTED_ABSENCES_MAX + 1]);
        let first = Day(1);
        let last = Day(2);
        let practitioner = Some(1);
        let absence = Closure { first, last, from_minute: 0, until_minute: 0, practitioner };
        let absences = vec![absence; count];
        let list = vec![AbsenceImport { practitioner: 1, absences, ..AbsenceImport::default() }];
        Prehashed::new(AbsenceImports { list })
    }

    pub fn put_schedule(&mut self) -> Operation {
        let service = self.pick_service(|service| service.ward.is_none());
        let (version, horizon, mut shapes) = self.slot_layout(service);
        let mut sessions = self.sessions(&shapes);
        let practitioners = self.assign_practitioners(&mut shapes, &mut sessions);
        // Give the schedule random field values. A retried request is recognised by comparing its
        // schedule, not its slots, so two requests with different slots must also have different
        // schedules.
        let [horizon_days, release_minute] = [(); 2].map(|()| self.rng.bits() as u16);
        let imports = self.rng.once_in(12).then(|| self.absence_imports());
        let schedule = Schedule { horizon_days, release_minute, imports, ..Schedule::default() };
        let timetable = Arc::new(Timetable { schedule, horizon, version, ..Timetable::default() });
        Operation::PutSchedule(PutSchedule {
            service,
            timetable,
            sessions,
            practitioners,
            shapes,
            allow_stranding: self.rng.once_in(2),
        })
    }

    pub fn roll_schedule(&mut self) -> Operation {
        let service = self.pick_service(|service| service.timetable.is_some());
        let (version, horizon, mut shapes) = self.slot_layout(service);
        let mut sessions = self.sessions(&shapes);
        let practitioners = self.assign_practitioners(&mut shapes, &mut sessions);
        Operation::RollSchedule(RollSchedule {
            service,
            version,
            horizon,
            shapes,
            sessions,
            practitioners,
        })
    }

    pub fn confirm_attendance(&mut self) -> Operation {
        let commitment = self.pick_commitment(|item| {
            item.status != Status::Held
                && item.status.is_live()
                && matches!(item.place, Place::Slot(_))
        });
        Operation::Attend(Attend { commitment })
    }

    pub fn join_waiting_list(&mut self) -> Operation {
        let (service, person) = if self.rng.once_in(4) {
            self.pick_waiting_entry()
        } else {
            (self.pick_clinic_service(), self.random_person())
        };
        let latest =
            self.now.plus_seconds(self.rng.one_of([7_200, 7_300, 400_000, 1 << 26, 1 << 26]));
        let has_hours = self.model.level.supports(Feature::WaitingHours) && self.rng.once_in(4);
        let hours = has_hours.then(|| Arc::new(self.waiting_hours()));
        Operation::JoinWaiting(JoinWaiting { service, person, earliest: self.now, latest, hours })
    }

    fn waiting_hours(&mut self) -> WaitingHours {
        WaitingHours {
            weekdays: self.rng.one_of([0b111_1111, 0b101_0101, 0b010_1010]),
            from_minute: self.rng.one_of([0, 480]),
            until_minute: self.rng.one_of([720, 1_440]),
            offsets: vec![Offset { from: self.now, seconds: -21_600 }],
        }
    }

    pub fn leave_waiting_list(&mut self) -> Operation {
        let (service, person) = self.pick_waiting_entry();
        Operation::LeaveWaiting(LeaveWaiting { service, person })
    }

    pub fn offer_place(&mut self) -> Operation {
        let (service, person) = self.pick_waiting_entry();
        let mut slots = self.model.slots_of(service);
        slots.retain(|(_, slot)| slot.start > self.now.plus_seconds(6_000));
        let place =
            self.rng.pick(&slots).map_or_else(|| self.pick_place(), |(slot, _)| Place::Slot(slot));
        Operation::OfferPlace(OfferPlace { place, person })
    }

    pub fn book_series(&mut self) -> Operation {
        let service = self.pick_clinic_service();
        let mut slots = self.model.slots_of(service);
        slots.retain(|(_, slot)| slot.end > self.now);
        let visits = 0..self.rng.below(5);
        let starts = visits
            .map(|_| self.rng.pick(&slots).map_or(self.now, |(_, slot)| slot.start))
            .collect();
        let person = (!self.rng.once_in(4)).then(|| self.random_person());
        let best_effort = self.rng.once_in(2);
        let prefers = self.model.level.supports(Feature::PractitionerResources) && best_effort;
        let practitioner = prefers.then(|| self.rng.between(1, 2));
        Operation::BookSeries(BookSeries {
            service,
            person,
            starts,
            best_effort,
            practitioner,
            options: None,
        })
    }

    pub fn set_modality(&mut self) -> Operation {
        let commitment = self.pick_commitment(|item| {
            item.status == Status::Booked && matches!(item.place, Place::Slot(_))
        });
        Operation::SetModality(SetModality { commitment, modality: self.rng.one_of(Modality::ALL) })
    }

    /// Generates an operation that swaps two bookings, usually two appointments of one service.
    pub fn exchange_appointments(&mut self) -> Operation {
        let service = self.pick_clinic_service();
        let mut slots = self.model.slots_of(service);
        slots.retain(|(_, slot)| slot.end > self.now);
        let here = |place| slots.iter().any(|(slot, _)| Place::Slot(*slot) == place);
        let [item, other] = [(); 2].map(|()| {
            self.pick_commitment(|item| item.status == Status::Booked && here(item.place))
        });
        Operation::Exchange(Exchange { one: item, other })
    }

    /// Generates a booking of one slot, possibly a slot that has already started.
    pub fn book_in_session(&mut self) -> Operation {
        let service = self.pick_clinic_service();
        let slot = self.rng.pick(&self.model.slots_of(service));
        let place = slot.map_or_else(|| self.pick_place(), |(slot, _)| Place::Slot(slot));
        Operation::Hold(Hold::with_defaults(vec![place], HoldOrBook::Book, self.optional_person()))
    }

    /// Generates a teleconsultation together with an overlapping slot of any service.
    pub fn book_teleconsultation(&mut self) -> Operation {
        let service =
            self.pick_service(|item| matches!(item.profile.kind, ServiceKind::Teleconsultation(_)));
        let mut slots = self.model.slots_of(service);
        slots.retain(|(_, slot)| slot.start > self.now);
        let Some((first, hours)) = self.rng.pick(&slots) else { return self.book_in_session() };
        let all = self.model.services.keys().flat_map(|id| self.model.slots_of(*id));
        let overlapping = all.filter(|(_, slot)| slot.start < hours.end && hours.start < slot.end);
        let item = HoldItem::new(overlapping.map(|(slot, _)| Place::Slot(slot)).take(8));
        let mut hold =
            Hold::with_defaults(vec![Place::Slot(first)], HoldOrBook::Book, self.optional_person());
        hold.items.push(item);
        Operation::Hold(hold)
    }

    /// Generates a transfer of one booking, from a group of bookings made together, to other slots
    /// of its service.
    pub fn transfer_group(&mut self) -> Operation {
        let commitment = self
            .pick_commitment(|item| item.status == Status::Booked && item.group_position.count > 1);
        let place = self.model.commitments.get(&commitment).map(|item| item.place);
        let Some(Place::Slot(slot)) = place else { return self.transfer() };
        let service = self.model.agendas.get(&slot.agenda).map(|agenda| agenda.service);
        let slots = service.map_or_else(Vec::new, |service| self.model.slots_of(service));
        let some = (0..4).filter_map(|_| self.rng.pick(&slots));
        let candidates = some.map(|(slot, _)| Place::Slot(slot)).collect();
        Operation::Transfer(Transfer {
            commitment,
            candidates,
            arrival_seconds: 0,
            routes: None,
            options: None,
        })
    }

    /// Returns the facility of the first slot that an operation requests.
    pub fn requested_facility(&self, operation: &Operation) -> Option<FacilityId> {
        let Operation::Hold(hold) = operation else { return None };
        let Place::Slot(slot) = hold.items.first()?.candidates.first()? else { return None };
        Some(self.model.services[&self.model.agendas.get(&slot.agenda)?.service].facility)
    }

    /// Often generates a session (a period of consultations with its quotas) for each agenda shape.
    /// Sometimes the first session starts 99 slots before its shape, so that the shape's first slot
    /// is the session's hundredth. At that position, even the smallest overbooking setting allows
    /// an extra booking.
    fn sessions(&mut self, shapes: &[AgendaShape]) -> Option<Sessions> {
        let one_in = if !self.model.level.supports(Feature::Quotas) { 20 } else { 2 };
        if !self.rng.once_in(one_in) {
            return None;
        }
        let mut counts = [0; 5];
        let session = |shape: &AgendaShape| {
            if self.rng.once_in(2) {
                counts = counts.map(|_| self.rng.one_of([0, 0, 0, 1, 2]));
            }
            let [walk_in, desk, app, first_visit, follow_up] = counts;
            let quotas = Quotas { walk_in, desk, app, first_visit, follow_up };
            let step_seconds = shape.step_seconds.max(1);
            Session {
                from: shape.start,
                until: shape.end(),
                step_seconds,
                quotas,
                weekly: None,
                practitioner: None,
            }
        };
        let mut list: Vec<_> = shapes.iter().map(session).collect();
        if let Some(first) = list.first_mut()
            && self.rng.once_in(2)
        {
            let before = 99_000_000 * u64::from(first.step_seconds);
            first.from = Moment::from_micros(first.from.micros().saturating_sub(before));
        }
        let overbooking = self.rng.one_of([0, 1, 20, 255]);
        Some(Sessions { list: list.into(), overbooking })
    }

    /// Picks a service, usually one with upcoming slots.
    pub(super) fn pick_clinic_service(&mut self) -> ServiceId {
        let ahead = self.model.agendas.values().filter(|agenda| agenda.last_start() > self.now);
        let existing: Vec<_> = ahead.map(|agenda| agenda.service).collect();
        match self.rng.pick(&existing) {
            Some(service) if !self.rng.once_in(3) => service,
            _ => self.pick_service(|service| service.ward.is_none()),
        }
    }

    /// Picks a service and a person, usually a person who is on that service's waiting list.
    pub(super) fn pick_waiting_entry(&mut self) -> (ServiceId, PersonId) {
        let services = self.model.services.iter();
        let existing: Vec<_> = services
            .flat_map(|(id, item)| item.waiting_list.iter().map(|waiter| (*id, waiter.person)))
            .collect();
        match self.rng.pick(&existing) {
            Some(pair) if !self.rng.once_in(8) => pair,
            _ => (self.pick_clinic_service(), self.random_person()),
        }
    }

    /// Generates a slot layout: most of a service's existing slots, sometimes with a different
    /// capacity, and a few new ones.
    fn slot_layout(&mut self, service: ServiceId) -> (Revision, Horizon, Vec<AgendaShape>) {
        let existing = self.model.services.get(&service).and_then(|item| item.timetable.as_ref());
        let version =
            existing.map_or(0, |existing| existing.version.0) + u64::from(self.rng.once_in(10));
        let weekly =
            if self.model.level.supports(Feature::WeeklyAgendas) { existing } else { None };
        let open = weekly.map_or(Moment::ZERO, |existing| existing.horizon.until);
        let next = self.now.plus_seconds(self.rng.one_of([0, 1, 600]));
        if self.rng.once_in(2) {
            let horizon = Horizon { until: Moment::MAX, next, offsets: Vec::new() };
            return (Revision(version), horizon, self.weekly_shapes(service));
        }
        let until = self.now.plus_seconds(self.rng.one_of([3_600, 86_400, 400_000]));
        let previous = self.model.slots_of(service).into_iter().map(|(_, slot)| slot);
        let mut slots: Vec<_> =
            previous.chain(self.random_agenda_shape().planned_slots()).collect();
        slots.retain(|slot| self.now < slot.start && slot.start < until && !self.rng.once_in(4));
        slots.sort_unstable();
        slots.dedup_by(|next, item| next.start < item.end);
        slots.truncate(24);
        if self.rng.once_in(4) {
            let capacity = self.rng.between(1, 3) as u8;
            slots.iter_mut().for_each(|slot| slot.capacity = capacity);
        }
        let until = if self.rng.once_in(10) { Moment::ZERO } else { until.max(open) };
        (
            Revision(version),
            Horizon { until, next, offsets: Vec::new() },
            AgendaShape::from_planned_slots(slots),
        )
    }

    /// Generates weekly rows of slots. Takes up to two of the service's existing agenda shapes and
    /// one new shape, repeats each for a few weeks, and drops some rows at random.
    fn weekly_shapes(&mut self, service: ServiceId) -> Vec<AgendaShape> {
        let previous = self
            .model
            .agendas
            .values()
            .filter(|item| item.service == service)
            .map(|item| item.shape)
            .filter(|shape| shape.columns < 9)
            .take(2);
        let mut rows = Vec::new();
        for shape in previous.chain([self.random_agenda_shape()]) {
            let weeks = shape.rows.min(3) + self.rng.below(3) as u16;
            rows.extend(
                AgendaShape { row_seconds: WEEK_SECONDS, rows: weeks, ..shape }.split_into_rows(),
            );
        }
        rows.retain(|row| row.end() > self.now && !self.rng.once_in(6));
        rows.sort_by_key(|row| row.start);
        rows.dedup_by(|next, item| next.start < item.end());
        rows
    }
}
