//! Drawing the acts of clinics.

use super::draft::Draft;
use ledger::Act;
use ledger::acts::{
    Attend, BookSeries, JoinWaiting, LeaveWaiting, OfferPlace, PutSchedule, RaiseLevel,
    RollSchedule,
};
use ledger::words::{
    AgendaShape, FeatureLevel, Horizon, Moment, PersonId, Place, Revision, Schedule, ServiceId,
    Status, Timetable,
};
use std::sync::Arc;

impl Draft<'_> {
    /// An act of clinics, or now and then the level that it waits for.
    pub fn scheduling(&mut self, draw: fn(&mut Self) -> Act) -> Act {
        if self.model.level < FeatureLevel::SCHEDULING && self.chance.once_in(60) {
            return Act::RaiseLevel(RaiseLevel { to: FeatureLevel::SCHEDULING });
        }
        draw(self)
    }

    pub fn put_schedule(&mut self) -> Act {
        let service = self.service(|service| service.ward.is_none());
        let (version, horizon, shapes) = self.laid_out(service);
        // Other slots come from other hours: by those a repeated request is known.
        let [horizon_days, release_minute] = [(); 2].map(|()| self.chance.bits() as u16);
        let schedule = Schedule { horizon_days, release_minute, ..Schedule::default() };
        let timetable = Arc::new(Timetable { schedule, horizon, version, ..Timetable::default() });
        Act::PutSchedule(PutSchedule {
            service,
            timetable,
            shapes,
            strands: self.chance.once_in(2),
        })
    }

    pub fn roll_schedule(&mut self) -> Act {
        let service = self.service(|service| service.timetable.is_some());
        let (version, horizon, shapes) = self.laid_out(service);
        Act::RollSchedule(RollSchedule { service, version, horizon, shapes })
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
        Act::BookSeries(BookSeries { service, person, starts, best_effort: self.chance.once_in(2) })
    }

    /// Mostly a service that has slots ahead.
    fn clinic(&mut self) -> ServiceId {
        let ahead = self.model.agendas.values().filter(|agenda| agenda.begins_last() > self.now);
        let known: Vec<_> = ahead.map(|agenda| agenda.service).collect();
        let one = self.chance.pick(&known).filter(|_| !self.chance.once_in(3));
        one.unwrap_or_else(|| self.service(|service| service.ward.is_none()))
    }

    /// Mostly somebody who waits, and where.
    fn waiter(&mut self) -> (ServiceId, PersonId) {
        let services = self.model.services.iter();
        let known: Vec<_> = services
            .flat_map(|(id, one)| one.waiters.iter().map(|waiter| (*id, waiter.person)))
            .collect();
        let one = self.chance.pick(&known).filter(|_| !self.chance.once_in(8));
        one.unwrap_or_else(|| (self.clinic(), self.somebody()))
    }

    /// Most of the slots that a service has or had, some with other room, and a few new ones.
    fn laid_out(&mut self, service: ServiceId) -> (Revision, Horizon, Vec<AgendaShape>) {
        let known = self.model.services.get(&service).and_then(|one| one.timetable.as_ref());
        let version = known.map_or(0, |known| known.version.0) + u64::from(self.chance.once_in(10));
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
        let until = if self.chance.once_in(10) { Moment::ZERO } else { until };
        let next = self.now.plus_seconds(self.chance.one_of([0, 1, 600]));
        (Revision(version), Horizon { until, next, offsets: Vec::new() }, AgendaShape::of(slots))
    }
}
