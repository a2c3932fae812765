//! Generates ward reports: correct, early, late, duplicate, regressing and invalid ones.

use super::INCARNATION;
use super::draft::CommandDraft;
use crate::model::Ward;
use ledger::Operation;
use ledger::limits::{
    BED_COUNT_SKEW_SECONDS, BEDS_PER_SERVICE_MAX, BOARD_BEDS_MAX, REPORT_EXCEPTIONS_MAX,
};
use ledger::model::{
    Bed, BedCount, BedState, Board, Moment, Prehashed, Registered, ServiceId, Text,
};
use ledger::operations::{Acknowledge, CountBeds, Heartbeat, Report};

impl CommandDraft<'_> {
    pub fn heartbeat(&mut self) -> Operation {
        Operation::Heartbeat(Heartbeat {
            facility: self.pick_facility(),
            incarnation: self.incarnation(),
        })
    }

    /// Generates a ward's acknowledgement that a bed is free again. It usually names an ended
    /// commitment whose bed the ward has not acknowledged yet.
    pub fn acknowledge_freed_bed(&mut self) -> Operation {
        let waits = |ward: &Ward| !ward.awaiting_return().is_empty();
        let service = self.pick_service(|service| service.ward.as_ref().is_some_and(waits));
        let ward = self.model.services.get(&service).and_then(|s| s.ward.clone());
        let waiting: Vec<_> = ward.iter().flat_map(Ward::awaiting_return).collect();
        let last = ward.map_or(0, |ward| ward.last_number);
        let any = u64::from(self.rng.below(u32::try_from(last + 2).unwrap_or(u32::MAX)));
        let pick_any = self.rng.once_in(5);
        let number = match self.rng.pick(&waiting) {
            Some(number) if !pick_any => number,
            _ => any,
        };
        Operation::Acknowledge(Acknowledge { service, incarnation: self.incarnation(), number })
    }

    pub fn report(&mut self) -> Operation {
        let service = self.pick_service(|service| service.profile.kind.is_bed());
        let mut report = self.valid_report(service);
        report.incarnation = self.incarnation();
        let ward = self.model.services.get(&service).and_then(|s| s.ward.clone());
        let previous = ward.and_then(|ward| ward.last_report);
        if let (Some(previous), true) = (previous, self.rng.once_in(3)) {
            match self.rng.below(6) {
                // Repeat the same counts with a new sequence number.
                0..3 => {
                    report.beds = previous.beds;
                    report.available = previous.available;
                    report.accounted_through = previous.accounted_through;
                    report.exceptions = previous.exceptions.into_iter().collect();
                }
                3 => report.sequence = previous.sequence,
                4 => report.sequence = previous.sequence.saturating_sub(1),
                _ => {
                    report.accounted_through = previous.accounted_through.saturating_sub(1);
                    report.exceptions.clear();
                }
            }
        }
        if self.rng.once_in(10) {
            self.invalidate_report(&mut report);
        }
        if self.rng.once_in(3) {
            report.counted = Some(self.census_time(service));
        }
        if self.rng.once_in(3) {
            report.board = Some(Prehashed::new(self.board()));
        }
        Operation::Report(report)
    }

    /// Generates a bed board that is unrelated to the counts, and sometimes at or above the limit.
    fn board(&mut self) -> Board {
        let count = if self.rng.once_in(20) {
            self.rng.one_of([BOARD_BEDS_MAX, BOARD_BEDS_MAX + 1])
        } else {
            self.rng.one_of([1, 2, 5])
        };
        let bed = |index: usize| Bed {
            label: Text::new(&index.to_string()).unwrap_or_default(),
            state: self.rng.one_of(BedState::ALL),
            number: self.rng.below(3).into(),
        };
        Board { beds: (0..count).map(bed).collect() }
    }

    /// Generates the time at which the beds were counted: now, recently, or at or just beyond the
    /// allowed clock skew.
    fn census_time(&mut self, service: ServiceId) -> Moment {
        let ward = self.model.services.get(&service).and_then(|s| s.ward.as_ref());
        let last = ward.map_or(Moment::ZERO, |ward| ward.counted_at.unwrap_or(ward.reported_at));
        let now = self.model.moment;
        let skew = BED_COUNT_SKEW_SECONDS;
        let earlier = |at: Moment, seconds: u64| {
            Moment::from_micros(at.micros().saturating_sub(seconds * 1_000_000))
        };
        match self.rng.below(10) {
            0 => now.plus_seconds(skew),
            1 => now.plus_seconds(skew + 1),
            2 => earlier(last, skew),
            3 => earlier(last, skew + 1),
            4 => last,
            5 => earlier(now, self.rng.between(1, 900).into()),
            6 => now.plus_seconds(self.rng.between(1, 60).into()),
            7 => ward.and_then(|ward| ward.dated_ahead).unwrap_or(last),
            _ => now,
        }
    }

    /// Generates a manual bed count, or a confirmation that nothing has changed.
    pub fn count_beds(&mut self) -> Operation {
        let service = self.pick_service(|service| service.profile.kind.is_bed());
        let mut report = self.valid_report(service);
        if self.rng.once_in(10) {
            self.invalidate_report(&mut report);
        }
        let counted = self.rng.once_in(2).then(|| self.census_time(service));
        let as_before = self.rng.once_in(4);
        let available = if as_before { 0 } else { report.available };
        let beds = (!as_before).then_some(report.beds);
        Operation::CountBeds(CountBeds { service, beds, available, counted })
    }

    /// Generates a consistent report.
    pub fn valid_report(&mut self, service: ServiceId) -> Report {
        let blank = Ward::default();
        let ward =
            self.model.services.get(&service).and_then(|s| s.ward.as_ref()).unwrap_or(&blank);
        let mut total = match ward.registered {
            Registered::Confirmed(beds) | Registered::Proposed(beds) => beds,
            Registered::Unknown => self.rng.between(0, 6),
        };
        match self.rng.below(12) {
            0 => total += self.rng.between(1, 2),
            1 => total = total.saturating_sub(1),
            _ => {}
        }
        let free = self.rng.between(0, total).max(self.rng.between(0, total));
        let closed = self.rng.between(0, total).min(self.rng.between(0, total)) / 2;
        let beds = BedCount {
            free,
            occupied: (total - free) / 2,
            dirty: total - free - (total - free) / 2,
            open: total - closed,
            closed,
            ..BedCount::default()
        };
        let most = free.min(beds.open);
        let available = if self.rng.once_in(3) { self.rng.between(0, most) } else { most };
        let before = ward.last_report.as_ref().map_or(0, |previous| previous.accounted_through);
        let behind = if self.rng.once_in(3) { self.rng.below(4) } else { 0 };
        let accounted_through = ward.last_number.saturating_sub(behind.into()).max(before);
        let sequence = ward.last_report.as_ref().map_or(0, |previous| previous.sequence) + 1;
        let exceptions = self.pick_exceptions(accounted_through);
        Report {
            service,
            sequence: sequence + u64::from(self.rng.once_in(6)),
            incarnation: INCARNATION,
            beds,
            available,
            accounted_through,
            exceptions,
            counted: None,
            board: None,
        }
    }

    /// Picks the commitments that a ward report lists as `exceptions`, meaning that its bed counts
    /// do not include them. They are chosen from the five highest commitment numbers up to
    /// `accounted_through`.
    fn pick_exceptions(&mut self, accounted_through: u64) -> Vec<u64> {
        if !self.rng.once_in(2) {
            return Vec::new();
        }
        let newest = accounted_through.saturating_sub(5) + 1..=accounted_through;
        newest.filter(|_| self.rng.once_in(3)).collect()
    }

    fn invalidate_report(&mut self, report: &mut Report) {
        match self.rng.below(9) {
            0 => report.beds.occupied += 1,
            1 => {
                report.beds.occupied += BEDS_PER_SERVICE_MAX + 1;
                report.beds.open += BEDS_PER_SERVICE_MAX + 1;
            }
            2 => report.available = report.beds.free + 1,
            3 => report.available = report.beds.open + 1,
            4 => report.exceptions.push(report.accounted_through + 1),
            5 => report.exceptions.push(0),
            6 if report.accounted_through > 0 => {
                report.exceptions = vec![1; REPORT_EXCEPTIONS_MAX + 1]
            }
            7 => report.sequence = u64::MAX,
            _ => report.accounted_through += 1_000,
        }
    }
}
