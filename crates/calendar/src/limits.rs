//! The calendar's limits, each with its rationale.

use ledger::limits::{SLOT_CAPACITY_MAX, SLOTS_PER_AGENDA_MAX, ZONE_BYTES_MAX};

/// The first supported year, because timestamps count from 1970.
pub const YEAR_MIN: i32 = 1970;

/// The last supported year, because RFC 3339 years have four digits.
pub const YEAR_MAX: i32 = 9999;

/// The maximum number of days of slots generated from a weekly pattern at once. It is two years,
/// the longest period that an agenda may cover.
pub const PATTERN_DAYS_MAX: u16 = 2 * 366;

/// The number of seconds in a day without a clock change.
pub const DAY_SECONDS: u32 = 86_400;

/// The maximum slot length: one day.
pub const SLOT_SECONDS_MAX: u32 = DAY_SECONDS;

const _: () = {
    assert!(YEAR_MIN < YEAR_MAX);
    // The longest zone name fits in the ledger's field.
    assert!("America/Argentina/ComodRivadavia".len() <= ZONE_BYTES_MAX);
    assert!(SLOTS_PER_AGENDA_MAX >= 1 && SLOT_CAPACITY_MAX >= 1);
};
