//! A simulated ward that follows the report reconciliation protocol.
//!
//! The ward learns of commitments late, sets beds aside for only some of them at first, and admits
//! walk-ins that cupo does not know about. Each report states which commitments it accounts for:
//! all those numbered up to a watermark, except those for which no bed is set aside yet. A bed that
//! is set aside is never reported as available, so the ledger can safely subtract the commitments
//! that the report does not account for.

use super::rng::SeededRng;
use ledger::limits::REPORT_EXCEPTIONS_MAX;
use ledger::model::BedCount;
use std::cmp::Ordering;
use std::collections::BTreeMap;
#[cfg(test)]
use std::collections::BTreeSet;

/// A simulated ward for one bed service.
#[derive(Clone, Debug)]
pub struct SimulatedWard {
    beds: u32,
    /// Number of beds occupied by walk-ins.
    walk_ins: u32,
    /// The ward's typical number of walk-in patients. The simulated number drifts back towards it.
    usual_walk_ins: u32,
    /// Vacated beds that await cleaning. Each entry is the number of the commitment that had the
    /// bed, or 0 if a walk-in patient had it.
    dirty: Vec<u64>,
    /// Commitments for which a bed is set aside, by number.
    set_aside_beds: BTreeMap<u64, ReservedBed>,
    /// Received commitments for which no bed is set aside yet, by number.
    pending: BTreeMap<u64, ReceivedCommitment>,
    /// The highest commitment number that the ward has received. Each hold or booking of a bed in
    /// this ward has such a sequence number.
    received_through: u64,
    /// The last report.
    last_report: Census,
}

/// A commitment (a hold or booking of a bed), as cupo announces it to the ward.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReceivedCommitment {
    /// The commitment's ID, used to report arrivals and discharges.
    pub id: u64,
    /// The commitment's state.
    pub state: CommitmentState,
}

/// The state of a commitment, as a ward sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CommitmentState {
    /// A hold: a bed is set aside, but no patient is expected yet.
    Held,
    /// A booking: the patient is expected.
    Booked,
    /// The patient has arrived.
    Arrived,
}

/// A bed set aside for a commitment.
#[derive(Clone, Copy, Debug)]
struct ReservedBed {
    /// The commitment's ID, used to report arrivals and discharges.
    id: u64,
    stage: BedStage,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum BedStage {
    Held,
    Expected,
    Arrived,
    /// The ward has reported the discharge, but cupo has not yet told it that the commitment ended.
    Leaving,
}

impl BedStage {
    const fn is_occupied(self) -> bool {
        matches!(self, Self::Arrived | Self::Leaving)
    }
}

/// A ward's bed report.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Census {
    /// The report's sequence number.
    pub sequence: u64,
    /// The bed counts, broken down both by physical state (such as free, occupied or dirty) and by
    /// whether the beds can be used (such as open or blocked).
    pub beds: BedCount,
    /// Number of free and usable beds.
    pub available: u32,
    /// The report's counts already reflect all commitments (holds and bookings) up to this number,
    /// other than those in `exceptions`.
    pub accounted_through: u64,
    /// The numbers of the commitments, up to `accounted_through`, that the report does not account
    /// for, because no bed is set aside for them yet.
    pub exceptions: Vec<u64>,
}

/// An event in a ward that must be sent to cupo.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WardEvent {
    /// The patient of the commitment with this ID arrived.
    Arrived(u64),
    /// The patient of the commitment with this ID was discharged.
    Discharged(u64),
    /// The commitment with this number ended after the last report, and its bed is free again.
    Returned(u64),
    /// The bed count changed.
    Counted,
}

/// The probabilities of a ward's events, in percent per round.
#[derive(Clone, Copy, Debug)]
pub struct WardRates {
    /// Probability that a bed is set aside for a received commitment.
    pub set_aside_rate: u32,
    /// Probability that an expected patient arrives.
    pub arrival_rate: u32,
    /// Probability that a patient is discharged.
    pub discharge_rate: u32,
    /// Probability that a dirty bed is cleaned.
    pub cleaning_rate: u32,
    /// Probability that a walk-in, unknown to cupo, arrives or leaves.
    pub walk_in_rate: u32,
}

impl SimulatedWard {
    /// Creates a ward with `beds` beds, some of which are already occupied.
    #[must_use]
    pub fn new(beds: u32, rng: &mut SeededRng) -> Self {
        Self::with_occupancy(beds, 65, rng)
    }

    /// Creates a ward whose usual occupancy is within ten percentage points of `percent`.
    #[must_use]
    pub fn with_occupancy(beds: u32, percent: u32, rng: &mut SeededRng) -> Self {
        let percent = percent.saturating_add_signed(rng.random_offset(10));
        // Round at random, so that small wards have the right occupancy on average.
        let walk_ins = ((beds * percent + rng.below(100)) / 100).min(beds);
        Self {
            beds,
            walk_ins,
            usual_walk_ins: walk_ins,
            dirty: Vec::new(),
            set_aside_beds: BTreeMap::new(),
            pending: BTreeMap::new(),
            received_through: 0,
            last_report: Census::default(),
        }
    }

    /// Continues from the last report that cupo has stored for this ward, given that report's
    /// sequence number and the highest commitment number that it accounts for.
    pub fn resume(&mut self, sequence: u64, accounted_through: u64) {
        self.last_report.sequence = self.last_report.sequence.max(sequence);
        self.received_through = self.received_through.max(accounted_through);
    }

    /// Handles a new commitment, or a change of its state.
    pub fn on_commitment(&mut self, number: u64, commitment: ReceivedCommitment) {
        self.received_through = self.received_through.max(number);
        match (self.set_aside_beds.get_mut(&number), commitment.state) {
            (None, CommitmentState::Arrived) => {
                // A patient who has arrived already occupies a bed.
                self.pending.remove(&number);
                self.set_aside_beds
                    .insert(number, ReservedBed { id: commitment.id, stage: BedStage::Arrived });
            }
            (None, _) => {
                self.pending.insert(number, commitment);
            }
            (Some(bed), CommitmentState::Arrived) if bed.stage != BedStage::Leaving => {
                bed.stage = BedStage::Arrived;
            }
            (Some(bed), CommitmentState::Booked) if bed.stage == BedStage::Held => {
                bed.stage = BedStage::Expected;
            }
            (Some(_), _) => {}
        }
    }

    /// Handles the end of a commitment, whatever the cause.
    pub fn on_commitment_ended(&mut self, number: u64) {
        self.received_through = self.received_through.max(number);
        self.pending.remove(&number);
        if self.set_aside_beds.remove(&number).is_some() {
            // Treat the bed as dirty even if the patient never came, because staff check a bed
            // before it becomes available again.
            self.dirty.push(number);
        }
    }

    /// Catches up after the ward may have missed notifications. `live` holds all active commitments
    /// (holds and bookings), keyed by number.
    pub fn resync(&mut self, live: &BTreeMap<u64, ReceivedCommitment>) {
        let known = self.set_aside_beds.keys().chain(self.pending.keys());
        let gone: Vec<u64> = known.filter(|number| !live.contains_key(number)).copied().collect();
        gone.into_iter().for_each(|number| self.on_commitment_ended(number));
        live.iter().for_each(|(number, commitment)| self.on_commitment(*number, *commitment));
    }

    /// Simulates one round, and returns its events in the order in which to send them.
    pub fn simulate_round(&mut self, rates: WardRates, rng: &mut SeededRng) -> Vec<WardEvent> {
        let mut events = Vec::new();
        let pending: Vec<u64> = self.pending.keys().copied().collect();
        let noticed: Vec<u64> =
            pending.into_iter().filter(|_| rng.percent_chance(rates.set_aside_rate)).collect();
        let mut count_changed = !noticed.is_empty();
        noticed.into_iter().for_each(|number| self.reserve_bed(number));
        self.clean_beds(rates, rng, &mut events, &mut count_changed);
        for bed in self.set_aside_beds.values_mut() {
            match bed.stage {
                BedStage::Expected if rng.percent_chance(rates.arrival_rate) => {
                    bed.stage = BedStage::Arrived;
                    events.push(WardEvent::Arrived(bed.id));
                    count_changed = true;
                }
                BedStage::Arrived if rng.percent_chance(rates.discharge_rate) => {
                    bed.stage = BedStage::Leaving;
                    events.push(WardEvent::Discharged(bed.id));
                }
                _ => {}
            }
        }
        count_changed |= rng.percent_chance(rates.walk_in_rate) && self.simulate_walk_in(rng);
        if count_changed {
            events.push(WardEvent::Counted);
        }
        events
    }

    /// Counts the beds and returns a new report.
    pub fn take_census(&mut self) -> Census {
        while self.pending.len() > REPORT_EXCEPTIONS_MAX {
            let oldest = self.pending.keys().next().copied();
            oldest.into_iter().for_each(|number| self.reserve_bed(number));
        }
        let dirty = u32::try_from(self.dirty.len()).unwrap_or(u32::MAX).min(self.beds);
        let occupied = self.occupied().min(self.beds - dirty);
        let free = self.beds - dirty - occupied;
        let beds = BedCount { free, occupied, dirty, open: self.beds, ..BedCount::default() };
        self.last_report = Census {
            sequence: self.last_report.sequence + 1,
            beds,
            available: self.available(),
            accounted_through: self.received_through,
            exceptions: self.pending.keys().copied().collect(),
        };
        self.last_report.clone()
    }

    /// Returns the last report.
    #[must_use]
    pub const fn last_report(&self) -> &Census {
        &self.last_report
    }

    /// Returns the number of beds that are free, clean and not set aside.
    #[must_use]
    pub fn available(&self) -> u32 {
        let dirty = u32::try_from(self.dirty.len()).unwrap_or(u32::MAX);
        let set_aside = self.set_aside_beds.values().filter(|bed| !bed.stage.is_occupied()).count();
        let set_aside = u32::try_from(set_aside).unwrap_or(u32::MAX);
        self.beds.saturating_sub(self.occupied()).saturating_sub(dirty).saturating_sub(set_aside)
    }

    fn occupied(&self) -> u32 {
        let inside = self.set_aside_beds.values().filter(|bed| bed.stage.is_occupied()).count();
        self.walk_ins + u32::try_from(inside).unwrap_or(u32::MAX)
    }

    fn reserve_bed(&mut self, number: u64) {
        if let Some(commitment) = self.pending.remove(&number) {
            let stage = match commitment.state {
                CommitmentState::Held => BedStage::Held,
                CommitmentState::Booked => BedStage::Expected,
                CommitmentState::Arrived => BedStage::Arrived,
            };
            self.set_aside_beds.insert(number, ReservedBed { id: commitment.id, stage });
        }
    }

    /// Cleans each dirty bed with probability `rates.cleaning_rate`. If the last report accounted
    /// for the bed's commitment and listed no dirty beds, the ward announces the free bed with a
    /// `Returned` event. Otherwise it sets `count_changed`, so that a new report includes the bed.
    fn clean_beds(
        &mut self,
        rates: WardRates,
        rng: &mut SeededRng,
        events: &mut Vec<WardEvent>,
        count_changed: &mut bool,
    ) {
        let census = &self.last_report;
        self.dirty.retain(|number| {
            let clean = rng.percent_chance(rates.cleaning_rate);
            if clean {
                let accounted_for = (1..=census.accounted_through).contains(number)
                    && !census.exceptions.contains(number)
                    && census.beds.dirty == 0;
                if accounted_for {
                    events.push(WardEvent::Returned(*number))
                } else {
                    *count_changed = true
                }
            }
            !clean
        });
    }

    /// Simulates a walk-in arriving or leaving. Returns whether the count changed.
    fn simulate_walk_in(&mut self, rng: &mut SeededRng) -> bool {
        let arrival_percent = match self.walk_ins.cmp(&self.usual_walk_ins) {
            Ordering::Less => 90,
            Ordering::Equal => 50,
            Ordering::Greater => 10,
        };
        if rng.percent_chance(arrival_percent) {
            if self.available() == 0 {
                return false;
            }
            self.walk_ins += 1;
        } else if self.walk_ins > 0 {
            self.walk_ins -= 1;
            self.dirty.push(0);
        } else {
            return false;
        }
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    const BUSY_RATES: WardRates = WardRates {
        set_aside_rate: 40,
        arrival_rate: 30,
        discharge_rate: 20,
        cleaning_rate: 50,
        walk_in_rate: 0,
    };

    /// An independent model of the ledger's arithmetic for ward reports.
    #[derive(Default)]
    struct LedgerModel {
        last_report: Census,
        returned: u32,
        last: u64,
        live: BTreeSet<u64>,
        awaiting: BTreeSet<u64>,
    }

    impl LedgerModel {
        fn accounts_for(&self, number: u64) -> bool {
            number <= self.last_report.accounted_through
                && !self.last_report.exceptions.contains(&number)
        }

        fn available(&self) -> u32 {
            let unaccounted = self.live.iter().filter(|n| !self.accounts_for(**n)).count();
            (self.last_report.available + self.returned)
                .saturating_sub(u32::try_from(unaccounted).expect("small"))
        }

        fn report(&mut self, census: Census) {
            assert!(census.sequence > self.last_report.sequence);
            assert!(census.accounted_through >= self.last_report.accounted_through);
            assert!(census.accounted_through <= self.last);
            assert!(census.exceptions.iter().all(|number| *number <= census.accounted_through));
            assert_eq!(census.beds.physical_total(), census.beds.usable_total());
            assert!(census.available <= census.beds.free.min(census.beds.open));
            self.last_report = census;
            self.returned = 0;
            self.awaiting.clear();
        }

        fn end(&mut self, number: u64) {
            if self.live.remove(&number) && self.accounts_for(number) {
                self.awaiting.insert(number);
            }
        }

        fn return_bed(&mut self, number: u64) {
            if self.awaiting.remove(&number) {
                self.returned += 1;
            }
        }
    }

    /// An event in transit from cupo to the ward.
    #[derive(Clone, Copy, Debug)]
    enum Notification {
        Granted(u64),
        Ended(u64),
    }

    proptest! {
        /// No matter how late the ward learns that commitments started or ended, the live
        /// commitments never outnumber the beds, and every bed becomes available again once
        /// activity stops.
        #[test]
        fn no_bed_is_double_booked_or_lost(seed in 0..u64::MAX, beds in 1..40_u32) {
            let mut rng = SeededRng::new(seed, 0);
            let mut ward = SimulatedWard::new(beds, &mut rng);
            let capacity = beds - ward.walk_ins;
            let mut model = LedgerModel::default();
            let mut notifications: Vec<Notification> = Vec::new();
            for _ in 0..400 {
                match rng.below(6) {
                    0 | 1 if model.available() > 0 => {
                        model.last += 1;
                        model.live.insert(model.last);
                        notifications.push(Notification::Granted(model.last));
                    }
                    2 => {
                        if let Some(number) = model.live.iter().next().copied() {
                            model.end(number);
                            notifications.push(Notification::Ended(number));
                        }
                    }
                    3 => model.report(ward.take_census()),
                    4 if !notifications.is_empty() => deliver(&mut ward, notifications.remove(0)),
                    _ => run_round(&mut ward, &mut model, &mut notifications, BUSY_RATES, &mut rng),
                }
                prop_assert!(model.live.len() <= capacity as usize);
            }
            for number in model.live.clone() {
                model.end(number);
                notifications.push(Notification::Ended(number));
            }
            notifications.into_iter().for_each(|notifications| deliver(&mut ward, notifications));
            let spotless =
                WardRates { cleaning_rate: 100, arrival_rate: 0, discharge_rate: 0, ..BUSY_RATES };
            run_round(&mut ward, &mut model, &mut Vec::new(), spotless, &mut rng);
            model.report(ward.take_census());
            prop_assert_eq!(model.available(), capacity);
        }

        /// The ward's bed counts stay consistent while walk-in patients arrive and leave.
        #[test]
        fn counts_stay_consistent_with_walk_ins(seed in 0..u64::MAX, beds in 1..40_u32) {
            let mut rng = SeededRng::new(seed, 1);
            let mut ward = SimulatedWard::new(beds, &mut rng);
            let mut model = LedgerModel::default();
            for number in 1..200 {
                if rng.percent_chance(30) {
                    model.last = number;
                    ward.on_commitment(number, booked_commitment(number));
                }
                if rng.percent_chance(20) {
                    ward.on_commitment_ended(number.saturating_sub(u64::from(rng.below(9))));
                    model.last = model.last.max(number);
                }
                ward.simulate_round(WardRates { walk_in_rate: 60, ..BUSY_RATES }, &mut rng);
                model.report(ward.take_census());
                prop_assert_eq!(model.last_report.beds.physical_total(), u64::from(beds));
            }
        }
    }

    fn deliver(ward: &mut SimulatedWard, notification: Notification) {
        match notification {
            Notification::Granted(number) => ward.on_commitment(number, booked_commitment(number)),
            Notification::Ended(number) => ward.on_commitment_ended(number),
        }
    }

    fn run_round(
        ward: &mut SimulatedWard,
        model: &mut LedgerModel,
        notifications: &mut Vec<Notification>,
        rates: WardRates,
        rng: &mut SeededRng,
    ) {
        for event in ward.simulate_round(rates, rng) {
            match event {
                WardEvent::Discharged(id) => {
                    model.end(id);
                    notifications.push(Notification::Ended(id));
                }
                WardEvent::Returned(number) => model.return_bed(number),
                WardEvent::Arrived(_) | WardEvent::Counted => {}
            }
        }
    }

    #[test]
    fn resync_recovers_missed_events() {
        let mut ward = SimulatedWard::new(10, &mut SeededRng::new(1, 1));
        ward.resume(7, 3);
        ward.on_commitment(4, booked_commitment(104));
        ward.on_commitment(5, booked_commitment(105));
        ward.on_commitment(5, ReceivedCommitment { id: 105, state: CommitmentState::Arrived });
        ward.resync(&BTreeMap::from([(5, booked_commitment(105)), (6, booked_commitment(106))]));
        let census = ward.take_census();
        assert_eq!((census.sequence, census.accounted_through), (8, 6));
        assert_eq!(census.exceptions, [6]);
    }

    #[test]
    fn patient_does_not_arrive_on_a_hold() {
        let eager = WardRates {
            set_aside_rate: 100,
            arrival_rate: 100,
            discharge_rate: 0,
            cleaning_rate: 0,
            walk_in_rate: 0,
        };
        let mut rng = SeededRng::new(1, 1);
        let mut ward = SimulatedWard::new(10, &mut rng);
        let free = ward.available();
        ward.on_commitment(1, ReceivedCommitment { id: 101, state: CommitmentState::Held });
        assert_eq!(ward.simulate_round(eager, &mut rng), [WardEvent::Counted]);
        assert_eq!(ward.available(), free - 1);
        assert_eq!(ward.simulate_round(eager, &mut rng), []);
        ward.on_commitment(1, booked_commitment(101));
        assert_eq!(
            ward.simulate_round(eager, &mut rng),
            [WardEvent::Arrived(101), WardEvent::Counted]
        );
        assert_eq!(ward.available(), free - 1);
    }

    const fn booked_commitment(id: u64) -> ReceivedCommitment {
        ReceivedCommitment { id, state: CommitmentState::Booked }
    }
}
