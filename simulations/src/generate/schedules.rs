//! Generates scheduling operations.

use super::draft::Draft;
use ledger::Act;
use ledger::limits::WEEK_SECONDS;
use ledger::model::{
    Added, AgendaShape, FacilityId, Feature, FeatureLevel, Horizon, Modality, Moment, PersonId,
    Place, Quotas, Revision, Schedule, ServiceId, ServiceKind, Session, Sessions, Status,
    Timetable,
};
use ledger::operations::{
    Attend, BookSeries, Exchange, Hold, JoinWaiting, LeaveWaiting, Leg, OfferPlace, PutSchedule,
    RaiseLevel, RollSchedule, SetModality, Terms, Transfer,
};
use std::sync::Arc;

impl Draft<'_> {
    /// Generates a scheduling operation, or occasionally raises the feature level that these need.
    pub fn scheduling(&mut self, draw: fn(&mut Self) -> Act) -> Act {
        if self.model.level < FeatureLevel::NEWEST && self.chance.once_in(60) {
            let levels = [Feature::Schedules.level(), FeatureLevel::NEWEST].map(|one| one.0.into());
            let to = FeatureLevel(self.chance.between(levels[0], levels[1]) as u16);
            return Act::RaiseLevel(RaiseLevel { to });
        }
        draw(self)
    }

    pub fn put_schedule(&mut self) -> Act {
        let service = self.service(|service| service.ward.is_none());
        let (version, horizon, mut shapes) = self.laid_out(service);
        let mut sessions = self.sessions(&shapes);
        let practitioners = self.staff(&mut shapes, &mut sessions);
        // Give different slots a different schedule, because a repeated request is recognised by
        // its schedule.
        let [horizon_days, release_minute] = [(); 2].map(|()| self.chance.bits() as u16);
        let schedule = Schedule { horizon_days, release_minute, ..Schedule::default() };
        let timetable = Arc::new(Timetable { schedule, horizon, version, ..Timetable::default() });
        Act::PutSchedule(PutSchedule {
            service,
            timetable,
            sessions,
            practitioners,
            shapes,
            strands: self.chance.once_in(2),
        })
    }

    pub fn roll_schedule(&mut self) -> Act {
        let service = self.service(|service| service.timetable.is_some());
        let (version, horizon, mut shapes) = self.laid_out(service);
        let mut sessions = self.sessions(&shapes);
        let practitioners = self.staff(&mut shapes, &mut sessions);
        Act::RollSchedule(RollSchedule {
            service,
            version,
            horizon,
            shapes,
            sessions,
            practitioners,
        })
    }

    pub fn attend(&mut self) -> Act {
        let commitment = self.commitment(|one| {
            one.status != Status::Held
                && one.status.is_live()
                && matches!(one.place, Place::Slot(_))
        });
        Act::Attend(Attend { commitment })
    }

    pub fn join_waiting(&mut self) -> Act {
        let (service, person) =
            if self.chance.once_in(4) { self.waiter() } else { (self.clinic(), self.somebody()) };
        let latest =
            self.now.plus_seconds(self.chance.one_of([7_200, 7_300, 400_000, 1 << 26, 1 << 26]));
        Act::JoinWaiting(JoinWaiting { service, person, earliest: self.now, latest })
    }

    pub fn leave_waiting(&mut self) -> Act {
        let (service, person) = self.waiter();
        Act::LeaveWaiting(LeaveWaiting { service, person })
    }

    pub fn offer_place(&mut self) -> Act {
        let (service, person) = self.waiter();
        let mut slots = self.model.slots_of(service);
        slots.retain(|(_, slot)| slot.start > self.now.plus_seconds(6_000));
        let place =
            self.chance.pick(&slots).map_or_else(|| self.place(), |(slot, _)| Place::Slot(slot));
        Act::OfferPlace(OfferPlace { place, person })
    }

    pub fn book_series(&mut self) -> Act {
        let service = self.clinic();
        let mut slots = self.model.slots_of(service);
        slots.retain(|(_, slot)| slot.end > self.now);
        let visits = 0..self.chance.below(5);
        let starts = visits
            .map(|_| self.chance.pick(&slots).map_or(self.now, |(_, slot)| slot.start))
            .collect();
        let person = (!self.chance.once_in(4)).then(|| self.somebody());
        let best_effort = self.chance.once_in(2);
        let prefers = self.model.level.supports(Feature::PractitionerResources) && best_effort;
        let practitioner = Added(prefers.then(|| self.chance.between(1, 2)));
        Act::BookSeries(BookSeries { service, person, starts, best_effort, practitioner })
    }

    pub fn set_modality(&mut self) -> Act {
        let commitment = self
            .commitment(|one| one.status == Status::Booked && matches!(one.place, Place::Slot(_)));
        Act::SetModality(SetModality { commitment, modality: self.chance.one_of(Modality::ALL) })
    }

    /// Generates an exchange, usually of two appointments of one service.
    pub fn exchange_hours(&mut self) -> Act {
        let service = self.clinic();
        let mut slots = self.model.slots_of(service);
        slots.retain(|(_, slot)| slot.end > self.now);
        let here = |place| slots.iter().any(|(slot, _)| Place::Slot(*slot) == place);
        let [one, other] = [(); 2]
            .map(|()| self.commitment(|one| one.status == Status::Booked && here(one.place)));
        Act::Exchange(Exchange { one, other })
    }

    /// Generates a booking of one slot, which may have started.
    pub fn book_in_session(&mut self) -> Act {
        let service = self.clinic();
        let slot = self.chance.pick(&self.model.slots_of(service));
        let place = slot.map_or_else(|| self.place(), |(slot, _)| Place::Slot(slot));
        Act::Hold(Hold::plain(vec![place], Terms::Book, self.person()))
    }

    /// Generates a teleconsultation together with an overlapping slot of any service.
    pub fn book_sides(&mut self) -> Act {
        let service =
            self.service(|one| matches!(one.profile.kind, ServiceKind::Teleconsultation(_)));
        let mut slots = self.model.slots_of(service);
        slots.retain(|(_, slot)| slot.start > self.now);
        let Some((first, hours)) = self.chance.pick(&slots) else { return self.book_in_session() };
        let all = self.model.services.keys().flat_map(|id| self.model.slots_of(*id));
        let then = all.filter(|(_, slot)| slot.start < hours.end && hours.start < slot.end);
        let candidates = then.map(|(slot, _)| Place::Slot(slot)).take(8).collect();
        let mut hold = Hold::plain(vec![Place::Slot(first)], Terms::Book, self.person());
        hold.legs.push(Leg { candidates });
        Act::Hold(hold)
    }

    /// Generates a transfer of one booking of a group to other slots of its service.
    pub fn move_sides(&mut self) -> Act {
        let commitment = self.commitment(|one| one.status == Status::Booked && one.joint.count > 1);
        let place = self.model.commitments.get(&commitment).map(|one| one.place);
        let Some(Place::Slot(slot)) = place else { return self.transfer() };
        let service = self.model.agendas.get(&slot.agenda).map(|agenda| agenda.service);
        let slots = service.map_or_else(Vec::new, |service| self.model.slots_of(service));
        let some = (0..4).filter_map(|_| self.chance.pick(&slots));
        let candidates = some.map(|(slot, _)| Place::Slot(slot)).collect();
        Act::Transfer(Transfer { commitment, candidates, arrival_seconds: 0 })
    }

    /// Returns the facility of the first slot that an operation requests.
    pub fn counter(&self, act: &Act) -> Option<FacilityId> {
        let Act::Hold(hold) = act else { return None };
        let Place::Slot(slot) = hold.legs.first()?.candidates.first()? else { return None };
        Some(self.model.services[&self.model.agendas.get(&slot.agenda)?.service].facility)
    }

    /// Often generates a session for each shape. The first may be at its hundredth slot, where a
    /// single no-show allows overbooking.
    fn sessions(&mut self, shapes: &[AgendaShape]) -> Added<Sessions> {
        let one_in = if !self.model.level.supports(Feature::Quotas) { 20 } else { 2 };
        if !self.chance.once_in(one_in) {
            return Added(None);
        }
        let mut counts = [0; 5];
        let session = |shape: &AgendaShape| {
            if self.chance.once_in(2) {
                counts = counts.map(|_| self.chance.one_of([0, 0, 0, 1, 2]));
            }
            let [walk_in, desk, app, first_visit, follow_up] = counts;
            let quotas = Quotas { walk_in, desk, app, first_visit, follow_up };
            let step_seconds = shape.step_seconds.max(1);
            Session {
                from: shape.start,
                until: shape.end(),
                step_seconds,
                quotas,
                weekly: Added(None),
                practitioner: Added(None),
            }
        };
        let mut list: Vec<_> = shapes.iter().map(session).collect();
        if let Some(first) = list.first_mut().filter(|_| self.chance.once_in(2)) {
            let before = 99_000_000 * u64::from(first.step_seconds);
            first.from = Moment::from_micros(first.from.micros().saturating_sub(before));
        }
        Added(Some(Sessions { list, overbooking: self.chance.one_of([0, 1, 20, 255]) }))
    }

    /// Picks a service, usually one with upcoming slots.
    pub(super) fn clinic(&mut self) -> ServiceId {
        let ahead = self.model.agendas.values().filter(|agenda| agenda.begins_last() > self.now);
        let known: Vec<_> = ahead.map(|agenda| agenda.service).collect();
        let one = self.chance.pick(&known).filter(|_| !self.chance.once_in(3));
        one.unwrap_or_else(|| self.service(|service| service.ward.is_none()))
    }

    /// Picks a service and a person, usually one who is on its waiting list.
    pub(super) fn waiter(&mut self) -> (ServiceId, PersonId) {
        let services = self.model.services.iter();
        let known: Vec<_> = services
            .flat_map(|(id, one)| one.waiters.iter().map(|waiter| (*id, waiter.person)))
            .collect();
        let one = self.chance.pick(&known).filter(|_| !self.chance.once_in(8));
        one.unwrap_or_else(|| (self.clinic(), self.somebody()))
    }

    /// Generates a slot layout: most of a service's existing slots, sometimes with a different
    /// capacity, and a few new ones.
    fn laid_out(&mut self, service: ServiceId) -> (Revision, Horizon, Vec<AgendaShape>) {
        let known = self.model.services.get(&service).and_then(|one| one.timetable.as_ref());
        let version = known.map_or(0, |known| known.version.0) + u64::from(self.chance.once_in(10));
        let kept = known.filter(|_| self.model.level.supports(Feature::WeeklyAgendas));
        let open = kept.map_or(Moment::ZERO, |known| known.horizon.until);
        let next = self.now.plus_seconds(self.chance.one_of([0, 1, 600]));
        if self.chance.once_in(2) {
            let horizon = Horizon { until: Moment::MAX, next, offsets: Vec::new() };
            return (Revision(version), horizon, self.weeks(service));
        }
        let until = self.now.plus_seconds(self.chance.one_of([3_600, 86_400, 400_000]));
        let had = self.model.slots_of(service).into_iter().map(|(_, slot)| slot);
        let mut slots: Vec<_> = had.chain(self.shape().openings()).collect();
        slots.retain(|slot| self.now < slot.start && slot.start < until && !self.chance.once_in(4));
        slots.sort_unstable();
        slots.dedup_by(|next, one| next.start < one.end);
        slots.truncate(24);
        if self.chance.once_in(4) {
            let capacity = self.chance.between(1, 3) as u8;
            slots.iter_mut().for_each(|slot| slot.capacity = capacity);
        }
        let until = if self.chance.once_in(10) { Moment::ZERO } else { until.max(open) };
        (Revision(version), Horizon { until, next, offsets: Vec::new() }, AgendaShape::of(slots))
    }

    /// Generates weekly rows from a few of a service's existing rows and a new one, each in most of
    /// the next weeks.
    fn weeks(&mut self, service: ServiceId) -> Vec<AgendaShape> {
        let had = self.model.agendas.values().filter(|one| one.service == service);
        let had = had.map(|one| one.shape).filter(|shape| shape.columns < 9).take(2);
        let mut rows = Vec::new();
        for shape in had.chain([self.shape()]) {
            let weeks = shape.rows.min(3) + self.chance.below(3) as u16;
            rows.extend(AgendaShape { row_seconds: WEEK_SECONDS, rows: weeks, ..shape }.each_row());
        }
        rows.retain(|row| row.end() > self.now && !self.chance.once_in(6));
        rows.sort_by_key(|row| row.start);
        rows.dedup_by(|next, one| next.start < one.end());
        rows
    }
}
