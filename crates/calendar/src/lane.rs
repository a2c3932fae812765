//! Splits a schedule's shifts into lanes. A lane is a group of shifts whose slots are generated
//! together, such as one practitioner's shifts. Two slots can overlap only if they are in different
//! lanes.

use crate::DAY_MINUTES;
use ledger::model::{Schedule, Shift};
use std::collections::BTreeSet;

/// A subset of a schedule's shifts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ShiftGroup {
    /// All shifts.
    All,
    /// The shifts of one practitioner, or those without a practitioner.
    Practitioner(Option<u32>),
}

impl ShiftGroup {
    /// Splits a schedule's shifts into lanes (groups of shifts whose slots are generated together),
    /// ordered by staff number.
    pub fn from_schedule(schedule: &Schedule) -> Vec<Self> {
        let numbers =
            schedule.shifts.iter().chain(&schedule.extras).map(|shift| shift.practitioner);
        if numbers.clone().all(|number| number.is_none()) {
            return vec![Self::All];
        }
        numbers.collect::<BTreeSet<_>>().into_iter().map(Self::Practitioner).collect()
    }

    pub fn contains(self, shift: &Shift) -> bool {
        self == Self::All || self == Self::Practitioner(shift.practitioner)
    }

    /// Returns whether the `extra` (one-off) session replaces the regular slots that this group of
    /// shifts has at the same time. It does if the session belongs to this group, or if the group
    /// or the session has no practitioner. Another practitioner's session also replaces them, as a
    /// substitution, except when the day's `regular` shifts overlap each other: then practitioners
    /// work in parallel and the session adds slots.
    pub fn is_replaced_by<'a>(
        self,
        extra: &Shift,
        regular: impl Iterator<Item = &'a Shift>,
    ) -> bool {
        if self.contains(extra) || self == Self::Practitioner(None) || extra.practitioner.is_none()
        {
            return true;
        }
        let span =
            |shift: &Shift| (shift.from_minute, end_minute(shift.from_minute, shift.until_minute));
        let mut spans: Vec<_> = regular.map(span).collect();
        spans.sort_unstable();
        spans.is_sorted_by(|shift, next| shift.1 <= next.0)
    }
}

/// Returns the end of a time range in minutes after the midnight that precedes its start. The
/// result is 24 hours later than `until_minute` if the range crosses midnight.
pub(crate) const fn end_minute(from_minute: u16, until_minute: u16) -> u16 {
    if until_minute > from_minute { until_minute } else { until_minute.saturating_add(DAY_MINUTES) }
}
