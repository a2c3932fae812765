//! A simulated ward that follows the report reconciliation protocol.
//!
//! It learns of commitments late, counts only some of them, and admits walk-ins that cupo does not
//! know about. Each report states which commitments it accounts for: all up to a watermark, except
//! those for which no bed is set aside yet. A bed that is set aside is never reported as available,
//! so the ledger can safely subtract the commitments that the report does not account for.

use super::chance::Chance;
use ledger::limits::EXCEPTIONS_MAX;
use ledger::model::BedCount;
use std::collections::BTreeMap;
#[cfg(test)]
use std::collections::BTreeSet;

/// A simulated ward for one bed service.
#[derive(Clone, Debug)]
pub struct SimulatedWard {
    beds: u32,
    /// Number of beds occupied by walk-ins.
    walk_ins: u32,
    /// Vacated beds that await cleaning, each with the number of its commitment, or 0 for none.
    dirty: Vec<u64>,
    /// Commitments for which a bed is set aside, by number.
    counted: BTreeMap<u64, Bed>,
    /// Received commitments for which no bed is set aside yet, by number.
    unseen: BTreeMap<u64, Heard>,
    /// The highest commitment number received.
    heard_through: u64,
    /// The last report.
    said: Statement,
}

/// A commitment as a ward receives it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Heard {
    /// The commitment's ID, used to report arrivals and discharges.
    pub id: u64,
    /// The commitment's state.
    pub standing: Standing,
}

/// The state of a commitment, as a ward sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    /// A hold: a bed is set aside, but no patient is expected yet.
    Held,
    /// A booking: the patient is expected.
    Booked,
    /// The patient has arrived.
    Arrived,
}

/// A bed set aside for a commitment.
#[derive(Clone, Copy, Debug)]
struct Bed {
    /// The commitment's ID, used to report arrivals and discharges.
    id: u64,
    stage: Stage,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    Held,
    Expected,
    Arrived,
    /// The discharge was reported but is not confirmed yet.
    Leaving,
}

impl Stage {
    const fn is_inside(self) -> bool {
        matches!(self, Self::Arrived | Self::Leaving)
    }
}

/// A ward's bed report.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Statement {
    /// The report's sequence number.
    pub sequence: u64,
    /// The beds, counted by physical state and by usability.
    pub beds: BedCount,
    /// Number of free and usable beds.
    pub available: u32,
    /// The watermark: the report accounts for all commitments up to this number.
    pub accounted_through: u64,
    /// Commitments up to the watermark that the report does not account for.
    pub exceptions: Vec<u64>,
}

/// An event in a ward that must be sent to cupo.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Doing {
    /// The patient of the commitment with this ID arrived.
    Arrived(u64),
    /// The patient of the commitment with this ID was discharged.
    Discharged(u64),
    /// The bed of the commitment with this number, which ended since the last report, is free
    /// again.
    Returned(u64),
    /// The bed count changed.
    Counted,
}

/// The probabilities of a ward's events, in percent per round.
#[derive(Clone, Copy, Debug)]
pub struct Habits {
    /// Probability that a bed is set aside for a received commitment.
    pub notice: u32,
    /// Probability that an expected patient arrives.
    pub arrive: u32,
    /// Probability that a patient is discharged.
    pub leave: u32,
    /// Probability that a dirty bed is cleaned.
    pub clean: u32,
    /// Probability that a walk-in, unknown to cupo, arrives or leaves.
    pub walk_in: u32,
}

impl SimulatedWard {
    /// Creates a ward with `beds` beds, some of which are already occupied.
    #[must_use]
    pub fn new(beds: u32, chance: &mut Chance) -> Self {
        let walk_ins = beds * chance.between(45, 85) / 100;
        Self {
            beds,
            walk_ins,
            dirty: Vec::new(),
            counted: BTreeMap::new(),
            unseen: BTreeMap::new(),
            heard_through: 0,
            said: Statement::default(),
        }
    }

    /// Resumes from the sequence number and watermark of the last report that cupo has.
    pub fn resume(&mut self, sequence: u64, accounted_through: u64) {
        self.said.sequence = self.said.sequence.max(sequence);
        self.heard_through = self.heard_through.max(accounted_through);
    }

    /// Handles a new commitment, or a change of its state.
    pub fn heard(&mut self, number: u64, heard: Heard) {
        self.heard_through = self.heard_through.max(number);
        match (self.counted.get_mut(&number), heard.standing) {
            (None, Standing::Arrived) => {
                // A patient who has arrived already occupies a bed.
                self.unseen.remove(&number);
                self.counted.insert(number, Bed { id: heard.id, stage: Stage::Arrived });
            }
            (None, _) => {
                self.unseen.insert(number, heard);
            }
            (Some(bed), Standing::Arrived) if bed.stage != Stage::Leaving => {
                bed.stage = Stage::Arrived;
            }
            (Some(bed), Standing::Booked) if bed.stage == Stage::Held => {
                bed.stage = Stage::Expected;
            }
            (Some(_), _) => {}
        }
    }

    /// Handles the end of a commitment, whatever the cause.
    pub fn ended(&mut self, number: u64) {
        self.heard_through = self.heard_through.max(number);
        self.unseen.remove(&number);
        if self.counted.remove(&number).is_some() {
            // Used or not, the bed is checked before it becomes available again.
            self.dirty.push(number);
        }
    }

    /// Resynchronises with the full set of live commitments, by number, after events may have been
    /// missed.
    pub fn live(&mut self, live: &BTreeMap<u64, Heard>) {
        let known = self.counted.keys().chain(self.unseen.keys());
        let gone: Vec<u64> = known.filter(|number| !live.contains_key(number)).copied().collect();
        gone.into_iter().for_each(|number| self.ended(number));
        live.iter().for_each(|(number, heard)| self.heard(*number, *heard));
    }

    /// Simulates one round, and returns its events in the order in which to send them.
    pub fn round(&mut self, habits: Habits, chance: &mut Chance) -> Vec<Doing> {
        let mut doings = Vec::new();
        let unseen: Vec<u64> = self.unseen.keys().copied().collect();
        let noticed: Vec<u64> =
            unseen.into_iter().filter(|_| chance.percent(habits.notice)).collect();
        let mut counted = !noticed.is_empty();
        noticed.into_iter().for_each(|number| self.make_room(number));
        self.cleaned(habits, chance, &mut doings, &mut counted);
        for bed in self.counted.values_mut() {
            match bed.stage {
                Stage::Expected if chance.percent(habits.arrive) => {
                    bed.stage = Stage::Arrived;
                    doings.push(Doing::Arrived(bed.id));
                    counted = true;
                }
                Stage::Arrived if chance.percent(habits.leave) => {
                    bed.stage = Stage::Leaving;
                    doings.push(Doing::Discharged(bed.id));
                }
                _ => {}
            }
        }
        counted |= chance.percent(habits.walk_in) && self.walk(chance);
        if counted {
            doings.push(Doing::Counted);
        }
        doings
    }

    /// Counts the beds and returns a new report.
    pub fn count(&mut self) -> Statement {
        while self.unseen.len() > EXCEPTIONS_MAX {
            let oldest = self.unseen.keys().next().copied();
            oldest.into_iter().for_each(|number| self.make_room(number));
        }
        let dirty = u32::try_from(self.dirty.len()).unwrap_or(u32::MAX).min(self.beds);
        let occupied = self.occupied().min(self.beds - dirty);
        let free = self.beds - dirty - occupied;
        let beds = BedCount { free, occupied, dirty, open: self.beds, ..BedCount::default() };
        self.said = Statement {
            sequence: self.said.sequence + 1,
            beds,
            available: self.available(),
            accounted_through: self.heard_through,
            exceptions: self.unseen.keys().copied().collect(),
        };
        self.said.clone()
    }

    /// Returns the last report.
    #[must_use]
    pub const fn said(&self) -> &Statement {
        &self.said
    }

    /// Returns the number of beds that are free, clean and not set aside.
    #[must_use]
    pub fn available(&self) -> u32 {
        let dirty = u32::try_from(self.dirty.len()).unwrap_or(u32::MAX);
        let set_aside = self.counted.values().filter(|bed| !bed.stage.is_inside()).count();
        let set_aside = u32::try_from(set_aside).unwrap_or(u32::MAX);
        self.beds.saturating_sub(self.occupied()).saturating_sub(dirty).saturating_sub(set_aside)
    }

    fn occupied(&self) -> u32 {
        let inside = self.counted.values().filter(|bed| bed.stage.is_inside()).count();
        self.walk_ins + u32::try_from(inside).unwrap_or(u32::MAX)
    }

    fn make_room(&mut self, number: u64) {
        if let Some(heard) = self.unseen.remove(&number) {
            let stage = match heard.standing {
                Standing::Held => Stage::Held,
                Standing::Booked => Stage::Expected,
                Standing::Arrived => Stage::Arrived,
            };
            self.counted.insert(number, Bed { id: heard.id, stage });
        }
    }

    /// Cleans beds. A bed is returned by its commitment number if the last report accounted for
    /// that commitment and had no dirty beds. Any other is returned with the next count.
    fn cleaned(
        &mut self,
        habits: Habits,
        chance: &mut Chance,
        doings: &mut Vec<Doing>,
        counted: &mut bool,
    ) {
        let said = &self.said;
        self.dirty.retain(|number| {
            let clean = chance.percent(habits.clean);
            if clean {
                let had_in_mind = (1..=said.accounted_through).contains(number)
                    && !said.exceptions.contains(number)
                    && said.beds.dirty == 0;
                match had_in_mind {
                    true => doings.push(Doing::Returned(*number)),
                    false => *counted = true,
                }
            }
            !clean
        });
    }

    /// Simulates a walk-in arriving or leaving. Returns whether the count changed.
    fn walk(&mut self, chance: &mut Chance) -> bool {
        if chance.percent(50) && self.available() > 0 {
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

    const BUSY: Habits = Habits { notice: 40, arrive: 30, leave: 20, clean: 50, walk_in: 0 };

    /// An independent model of the ledger's arithmetic for ward reports.
    #[derive(Default)]
    struct Desk {
        said: Statement,
        returned: u32,
        last: u64,
        live: BTreeSet<u64>,
        awaiting: BTreeSet<u64>,
    }

    impl Desk {
        fn accounts_for(&self, number: u64) -> bool {
            number <= self.said.accounted_through && !self.said.exceptions.contains(&number)
        }

        fn available(&self) -> u32 {
            let unaccounted = self.live.iter().filter(|n| !self.accounts_for(**n)).count();
            (self.said.available + self.returned)
                .saturating_sub(u32::try_from(unaccounted).expect("small"))
        }

        fn report(&mut self, said: Statement) {
            assert!(said.sequence > self.said.sequence);
            assert!(said.accounted_through >= self.said.accounted_through);
            assert!(said.accounted_through <= self.last);
            assert!(said.exceptions.iter().all(|number| *number <= said.accounted_through));
            assert_eq!(said.beds.physical_total(), said.beds.usable_total());
            assert!(said.available <= said.beds.free.min(said.beds.open));
            self.said = said;
            self.returned = 0;
            self.awaiting.clear();
        }

        fn end(&mut self, number: u64) {
            if self.live.remove(&number) && self.accounts_for(number) {
                self.awaiting.insert(number);
            }
        }

        fn give_back(&mut self, number: u64) {
            if self.awaiting.remove(&number) {
                self.returned += 1;
            }
        }
    }

    /// An event in transit from cupo to the ward.
    #[derive(Clone, Copy, Debug)]
    enum News {
        Granted(u64),
        Ended(u64),
    }

    proptest! {
        /// However late events arrive, live commitments never exceed the beds, and every bed
        /// becomes available again once activity stops.
        #[test]
        fn no_bed_is_double_booked_or_lost(seed in 0..u64::MAX, beds in 1..40_u32) {
            let mut chance = Chance::new(seed, 0);
            let mut ward = SimulatedWard::new(beds, &mut chance);
            let room = beds - ward.walk_ins;
            let mut desk = Desk::default();
            let mut news: Vec<News> = Vec::new();
            for _ in 0..400 {
                match chance.below(6) {
                    0 | 1 if desk.available() > 0 => {
                        desk.last += 1;
                        desk.live.insert(desk.last);
                        news.push(News::Granted(desk.last));
                    }
                    2 => {
                        if let Some(number) = desk.live.iter().next().copied() {
                            desk.end(number);
                            news.push(News::Ended(number));
                        }
                    }
                    3 => desk.report(ward.count()),
                    4 if !news.is_empty() => hear(&mut ward, news.remove(0)),
                    _ => act(&mut ward, &mut desk, &mut news, BUSY, &mut chance),
                }
                prop_assert!(desk.live.len() <= room as usize);
            }
            for number in desk.live.clone() {
                desk.end(number);
                news.push(News::Ended(number));
            }
            news.into_iter().for_each(|news| hear(&mut ward, news));
            let spotless = Habits { clean: 100, arrive: 0, leave: 0, ..BUSY };
            act(&mut ward, &mut desk, &mut Vec::new(), spotless, &mut chance);
            desk.report(ward.count());
            prop_assert_eq!(desk.available(), room);
        }

        /// The counts stay consistent with walk-ins.
        #[test]
        fn counts_stay_consistent_with_walk_ins(seed in 0..u64::MAX, beds in 1..40_u32) {
            let mut chance = Chance::new(seed, 1);
            let mut ward = SimulatedWard::new(beds, &mut chance);
            let mut desk = Desk::default();
            for number in 1..200 {
                if chance.percent(30) {
                    desk.last = number;
                    ward.heard(number, booked(number));
                }
                if chance.percent(20) {
                    ward.ended(number.saturating_sub(u64::from(chance.below(9))));
                    desk.last = desk.last.max(number);
                }
                ward.round(Habits { walk_in: 60, ..BUSY }, &mut chance);
                desk.report(ward.count());
                prop_assert_eq!(desk.said.beds.physical_total(), u64::from(beds));
            }
        }
    }

    fn hear(ward: &mut SimulatedWard, news: News) {
        match news {
            News::Granted(number) => ward.heard(number, booked(number)),
            News::Ended(number) => ward.ended(number),
        }
    }

    fn act(
        ward: &mut SimulatedWard,
        desk: &mut Desk,
        news: &mut Vec<News>,
        habits: Habits,
        chance: &mut Chance,
    ) {
        for doing in ward.round(habits, chance) {
            match doing {
                Doing::Discharged(id) => {
                    desk.end(id);
                    news.push(News::Ended(id));
                }
                Doing::Returned(number) => desk.give_back(number),
                Doing::Arrived(_) | Doing::Counted => {}
            }
        }
    }

    #[test]
    fn resync_recovers_missed_events() {
        let mut ward = SimulatedWard::new(10, &mut Chance::new(1, 1));
        ward.resume(7, 3);
        ward.heard(4, booked(104));
        ward.heard(5, booked(105));
        ward.heard(5, Heard { id: 105, standing: Standing::Arrived });
        ward.live(&BTreeMap::from([(5, booked(105)), (6, booked(106))]));
        let said = ward.count();
        assert_eq!((said.sequence, said.accounted_through), (8, 6));
        assert_eq!(said.exceptions, [6]);
    }

    #[test]
    fn patient_does_not_arrive_on_a_hold() {
        let eager = Habits { notice: 100, arrive: 100, leave: 0, clean: 0, walk_in: 0 };
        let mut chance = Chance::new(1, 1);
        let mut ward = SimulatedWard::new(10, &mut chance);
        let free = ward.available();
        ward.heard(1, Heard { id: 101, standing: Standing::Held });
        assert_eq!(ward.round(eager, &mut chance), [Doing::Counted]);
        assert_eq!(ward.available(), free - 1);
        assert_eq!(ward.round(eager, &mut chance), []);
        ward.heard(1, booked(101));
        assert_eq!(ward.round(eager, &mut chance), [Doing::Arrived(101), Doing::Counted]);
        assert_eq!(ward.available(), free - 1);
    }

    const fn booked(id: u64) -> Heard {
        Heard { id, standing: Standing::Booked }
    }
}
