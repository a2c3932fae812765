//! Lanes: groups of shifts whose slots are generated together. Slots can overlap only across lanes.

use crate::DAY_MINUTES;
use ledger::model::{Schedule, Shift};
use std::collections::BTreeSet;

/// A subset of a schedule's shifts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Lane {
    /// All shifts.
    Everyone,
    /// The shifts of one practitioner, or those without a practitioner.
    Of(Option<u32>),
}

impl Lane {
    /// Returns the lanes of a schedule, ordered by staff number.
    pub fn all(schedule: &Schedule, by_practitioner: bool) -> Vec<Self> {
        let numbers = schedule.shifts.iter().chain(&schedule.extras).map(|one| one.practitioner.0);
        if !by_practitioner || numbers.clone().all(|number| number.is_none()) {
            return vec![Self::Everyone];
        }
        numbers.collect::<BTreeSet<_>>().into_iter().map(Self::Of).collect()
    }

    pub fn has(self, shift: &Shift) -> bool {
        self == Self::Everyone || self == Self::Of(shift.practitioner.0)
    }

    /// Returns whether an extra session replaces this lane's regular slots at that time. Another
    /// practitioner's session is a substitution, unless the day's `usual` shifts run in parallel.
    pub fn yields_to<'a>(self, extra: &Shift, usual: impl Iterator<Item = &'a Shift>) -> bool {
        if self.has(extra) || self == Self::Of(None) || extra.practitioner.0.is_none() {
            return true;
        }
        let span = |one: &Shift| (one.from_minute, end(one.from_minute, one.until_minute));
        let mut spans: Vec<_> = usual.map(span).collect();
        spans.sort_unstable();
        spans.is_sorted_by(|one, next| one.1 <= next.0)
    }
}

/// Returns the end of a time range, in minutes after the midnight before its start.
pub(crate) const fn end(from_minute: u16, until_minute: u16) -> u16 {
    if until_minute > from_minute { until_minute } else { until_minute.saturating_add(DAY_MINUTES) }
}
