//! Drawing the acts of clinics.

use super::draft::Draft;
use ledger::Act;
use ledger::acts::{PutSchedule, RaiseLevel, RollSchedule};
use ledger::words::{
    AgendaShape, FeatureLevel, Horizon, Moment, Revision, Schedule, ServiceId, Timetable,
};
use std::sync::Arc;

impl Draft<'_> {
    /// An act of clinics, or now and then the level that it waits for.
    pub fn scheduling(&mut self, draw: fn(&mut Self) -> Act) -> Act {
        if self.model.level < FeatureLevel::SCHEDULING && self.chance.once_in(24) {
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
