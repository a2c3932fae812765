//! A clinic's hours by its own clock, and how far they have become slots.
//!
//! The ledger keeps local times and never converts one. Commands bring the moments, so nodes agree
//! whatever zone data their programs carry. A [`Day`] here is a date on the clinic's own calendar.

use crate::limits::{EXCEPTIONS_PER_SCHEDULE_MAX, SHIFTS_MAX, ZONE_BYTES_MAX};
use crate::model::{Added, Contact, Day, Moment, Quotas, Revision, Text};
use alloc::vec::Vec;

/// Hours that repeat.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Shift {
    /// The days on which it begins: a bit for each, Monday the lowest.
    pub weekdays: u8,
    /// The minute of the day at which its first slot begins.
    pub from_minute: u16,
    /// The minute at which it is over; the next day's, unless it is later than the first.
    pub until_minute: u16,
    /// Minutes that a slot lasts.
    pub slot_minutes: u16,
    /// Minutes between two slots.
    pub buffer_minutes: u16,
    /// People a slot has room for.
    pub capacity: u8,
    /// It is held in one of so many weeks, counted from its first day.
    pub every_weeks: u8,
    /// Which of a month's Mondays, Tuesdays and so on: a bit for the first to the fourth, and one
    /// for the last. 0 for all.
    pub month_weeks: u8,
    /// Its first day.
    pub first: Day,
    /// Its last day.
    pub last: Day,
    /// Whether it is held on official holidays too.
    pub on_holidays: bool,
    /// For whom its slots are kept.
    pub quotas: Added<Quotas>,
    /// Who holds it, by their number on the facility's staff.
    pub practitioner: Added<u32>,
}

/// Days without slots, or the same hours of each of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Closure {
    /// The first day.
    pub first: Day,
    /// The last day.
    pub last: Day,
    /// From this minute of each day on.
    pub from_minute: u16,
    /// Until this minute; the next day's, unless it is later than the first.
    pub until_minute: u16,
    /// Who is absent: only their shifts lose slots.
    pub practitioner: Added<u32>,
}

/// What a clinic says of the hours of a service.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible)]
pub struct Schedule {
    /// Its usual hours.
    pub shifts: Vec<Shift>,
    /// Extra sessions. They replace usual slots at the same time.
    pub extras: Vec<Shift>,
    /// When there are no slots of either.
    pub closures: Vec<Closure>,
    /// How many days ahead slots can be booked.
    pub horizon_days: u16,
    /// The minute of the day at which one more day opens.
    pub release_minute: u16,
    /// Extra places for every hundred that it accepts at most, where patients do not come.
    pub overbooking: Added<u8>,
    /// How its teleconsultations are reached.
    pub contact: Added<Contact>,
}

impl Schedule {
    /// Whether it is small enough to be kept.
    #[must_use]
    pub const fn is_bounded(&self) -> bool {
        self.shifts.len() <= SHIFTS_MAX
            && self.extras.len() + self.closures.len() <= EXCEPTIONS_PER_SCHEDULE_MAX
    }
}

/// What a clinic's clock was taken to show when slots were made.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Offset {
    /// For slots from this moment on.
    pub from: Moment,
    /// Seconds ahead of UTC.
    pub seconds: i32,
}

/// How far hours have become slots.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible)]
pub struct Horizon {
    /// Slots that begin before this moment are open.
    pub until: Moment,
    /// When more are opened.
    pub next: Moment,
    /// What clocks were taken to show, in the order of time.
    pub offsets: Vec<Offset>,
}

impl Horizon {
    /// The seconds ahead of UTC at a moment, extrapolated beyond the known offsets.
    pub(crate) fn nearest_offset(&self, at: Moment) -> i32 {
        let known = self.offsets.iter().rfind(|offset| offset.from <= at);
        known.or(self.offsets.first()).map_or(0, |offset| offset.seconds)
    }

    /// The seconds ahead of UTC by which a slot at this moment was made.
    #[must_use]
    pub fn offset_at(&self, start: Moment) -> Option<i32> {
        let known = self.offsets.iter().rfind(|offset| offset.from <= start);
        known.filter(|_| start < self.until).map(|offset| offset.seconds)
    }
}

/// The hours of a service as the ledger keeps them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible)]
pub struct Timetable {
    /// What the clinic said.
    pub schedule: Schedule,
    /// The zone by which all its slots were last computed.
    pub zone: Text<ZONE_BYTES_MAX>,
    /// The version of the zone data by which they were.
    pub zone_data: Text<ZONE_BYTES_MAX>,
    /// How far slots are open.
    pub horizon: Horizon,
    /// The revision of its last change.
    pub version: Revision,
    /// Set if all its slots were assigned to the practitioners of their shifts.
    pub staffed: Added<bool>,
}
