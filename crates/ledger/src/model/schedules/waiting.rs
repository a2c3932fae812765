//! Waiting lists for appointments.

use crate::limits::{WAITING_LEAD_TIME_SECONDS, WAITING_OFFERS_MAX};
use crate::model::{Author, CommitmentId, Moment, Offset, PersonId, Place};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The waiting list of a service.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible)]
pub struct WaitingList {
    /// The entries, oldest first.
    pub entries: Vec<WaitingEntry>,
}

/// A patient's entry on a waiting list.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct WaitingEntry {
    /// The ID that the patient had when they joined the list. Their record may have been merged
    /// since.
    pub person: PersonId,
    /// The caller who added the entry. Slots offered to the patient are held on this caller's
    /// behalf.
    pub author: Author,
    /// The time at which the patient joined.
    pub since: Moment,
    /// The earliest acceptable slot start (inclusive).
    pub earliest: Moment,
    /// The latest acceptable slot start (exclusive).
    pub latest: Moment,
    /// The slots that have already been offered to the patient.
    pub offered: Vec<Place>,
    /// The hold on the slot most recently offered to the patient. That hold may already have ended.
    pub hold: Option<CommitmentId>,
    /// The days and hours that suit the patient; unset for all.
    #[added]
    pub hours: Option<Arc<WaitingHours>>,
}

/// The weekdays and local times at which a waiting patient can attend.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct WaitingHours {
    /// The weekdays, as a bit mask with Monday as the lowest bit.
    pub weekdays: u8,
    /// The earliest slot start, as a minute of the day (inclusive).
    pub from_minute: u16,
    /// The latest slot start, as a minute of the day (exclusive).
    pub until_minute: u16,
    /// The facility's UTC offsets during the wait, sorted by time. The ledger knows no time zones.
    pub offsets: Vec<Offset>,
}

impl WaitingHours {
    fn contains(&self, start: Moment) -> bool {
        let latest = self.offsets.iter().rfind(|offset| offset.from <= start);
        let Some(offset) = latest.or(self.offsets.first()) else { return false };
        let local = start.seconds().saturating_add_signed(offset.seconds.into());

        // The epoch was a Thursday.
        let weekday = (local / 86_400 + 3) % 7;
        let minutes = u64::from(self.from_minute)..u64::from(self.until_minute);
        self.weekdays & (1 << weekday) != 0 && minutes.contains(&(local % 86_400 / 60))
    }
}

impl WaitingEntry {
    /// Whether a slot starts within the patient's dates, days and hours.
    #[must_use]
    pub fn suits(&self, start: Moment) -> bool {
        (self.earliest..self.latest).contains(&start)
            && self.hours.as_ref().is_none_or(|hours| hours.contains(start))
    }

    /// Returns the earliest start of a slot that can be offered at `now`.
    #[must_use]
    pub fn earliest_offer_start(&self, now: Moment) -> Moment {
        self.earliest.max(now.plus_seconds(WAITING_LEAD_TIME_SECONDS))
    }

    /// Whether no further slot can be offered, because the entry's time window has passed or it has
    /// received `WAITING_OFFERS_MAX` offers.
    #[must_use]
    pub fn is_exhausted(&self, now: Moment) -> bool {
        self.latest <= self.earliest_offer_start(now) || self.offered.len() >= WAITING_OFFERS_MAX
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hours_follow_a_change_of_the_clocks() {
        let at = |day: u64, hour: u64| Moment::from_seconds(day * 86_400 + hour * 3_600);
        let winter = Offset { from: at(1, 0), seconds: -8 * 3_600 };
        let summer = Offset { from: at(3, 10), seconds: -7 * 3_600 };
        let offsets = [winter, summer].into();
        let hours = WaitingHours { weekdays: 0x7f, from_minute: 480, until_minute: 540, offsets };

        let starts = [at(2, 15), at(2, 16), at(3, 15), at(3, 16)];
        assert_eq!(starts.map(|start| hours.contains(start)), [false, true, true, false]);
    }
}
