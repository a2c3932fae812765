//! What is counted.

use crate::histogram::bucket_of;
use ledger::model::{Day, Moment};
use std::collections::HashMap;

/// Stands for the facility of a self-referral, and of counts that add up several facilities.
pub const NO_FACILITY: u32 = u32::MAX;

/// What a patient waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Wait {
    /// A referral's first acceptance, in minutes.
    Acceptance,
    /// A referred patient's arrival at a bed, in minutes.
    Bed,
    /// The date of an appointment, in calendar days.
    Appointment,
}

/// A kind of count.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Measure {
    /// Waits that ended with a place.
    Served(Wait),
    /// Waits that continue.
    Waiting(Wait),
    /// Waits that ended without a place.
    Unserved(Wait),
    /// Appointments that the patient came to.
    Attended,
    /// Appointments that the patient missed.
    NoShow,
    /// Accepted offers.
    Accepted,
    /// Declined offers.
    Declined,
    /// Offers that timed out.
    Unanswered,
    /// The time with any suspension.
    DiversionSeconds,
    /// Pathway patients who reached the preferred treatment in time.
    PathwayMet,
    /// Pathway patients who did not.
    PathwayMissed,
    /// Pathway patients who still wait after the limit.
    PathwayOverdue,
}

impl Measure {
    /// All measures. Day files store the index.
    pub const ALL: &[Self] = &[
        Self::Served(Wait::Acceptance),
        Self::Served(Wait::Bed),
        Self::Served(Wait::Appointment),
        Self::Waiting(Wait::Acceptance),
        Self::Waiting(Wait::Bed),
        Self::Waiting(Wait::Appointment),
        Self::Unserved(Wait::Acceptance),
        Self::Unserved(Wait::Bed),
        Self::Unserved(Wait::Appointment),
        Self::Attended,
        Self::NoShow,
        Self::Accepted,
        Self::Declined,
        Self::Unanswered,
        Self::DiversionSeconds,
        Self::PathwayMet,
        Self::PathwayMissed,
        Self::PathwayOverdue,
    ];

    pub(crate) fn index(self) -> usize {
        Self::ALL.iter().position(|listed| *listed == self).expect("every measure is listed")
    }

    /// Whether it describes the end of a day, so that days must not be added up.
    pub const fn is_snapshot(self) -> bool {
        matches!(self, Self::Waiting(_) | Self::PathwayOverdue)
    }

    /// Whether a region's report also gives it for each hospital.
    pub const fn is_per_hospital(self) -> bool {
        matches!(self, Self::Accepted | Self::Declined | Self::Unanswered | Self::DiversionSeconds)
    }
}

/// Identifies a count within a day.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Key {
    pub facility: u32,
    pub measure: Measure,
    /// The number of a specialty, a decline's reason or a pathway; 0 for none.
    pub detail: u16,
    /// The histogram bucket of a wait.
    pub bucket: u16,
}

impl Key {
    pub const fn new(facility: u32, measure: Measure, detail: u16) -> Self {
        Self { facility, measure, detail, bucket: 0 }
    }

    /// Sets the length of a wait from two Unix times.
    pub fn lasting(self, from: u64, to: u64) -> Self {
        let day = |seconds| Day::from_moment(Moment::from_seconds(seconds)).0;
        let length = match self.measure {
            Measure::Served(Wait::Appointment) | Measure::Waiting(Wait::Appointment) => {
                u64::from(day(to).saturating_sub(day(from)))
            }
            _ => to.saturating_sub(from) / 60,
        };
        Self { bucket: bucket_of(length), ..self }
    }
}

/// A day's counts. A correction subtracts on the day that it is made, so past days never change.
#[derive(Clone, Default)]
pub struct Counts {
    by_facility: HashMap<u32, HashMap<Key, i64>>,
}

impl Counts {
    pub fn add(&mut self, key: Key, count: i64) {
        *self.by_facility.entry(key.facility).or_default().entry(key).or_default() += count;
    }

    /// Returns the counts that are not zero, in no particular order.
    pub fn iter(&self) -> impl Iterator<Item = (Key, i64)> {
        self.by_facility.keys().flat_map(|facility| self.of_facility(*facility))
    }

    /// Like [`Self::iter`], for one facility.
    pub fn of_facility(&self, facility: u32) -> impl Iterator<Item = (Key, i64)> {
        let counts = self.by_facility.get(&facility).into_iter().flatten();
        counts.map(|(key, count)| (*key, *count)).filter(|(_, count)| *count != 0)
    }
}
