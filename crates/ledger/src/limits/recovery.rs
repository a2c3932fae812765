//! Limits of the worklist of a restore.

/// How long an item about a bed, a referral or dropped changes is kept, in seconds. After a week,
/// a patient has long been admitted or referred again. An item about an appointment is kept until
/// its start.
pub const RECOVERY_ITEM_SECONDS: u64 = 7 * 86_400;

/// The number of listed items beyond which a facility cannot report more: about two weeks of a
/// large hospital's appointments.
pub const RECOVERY_ITEMS_PER_FACILITY_MAX: usize = 20_000;

/// Maximum lost bookings that one change of a schedule enters again, which bounds its work. Staff
/// can enter the rest.
pub const RECOVERY_RETRIES_MAX: usize = 1_024;

/// The most facilities for which one author's dropped changes of one topic get separate items. More
/// are an import, which its author repeats as a whole.
pub const DROPPED_FACILITIES_MAX: usize = 10;

/// The most edits that one item about dropped changes spells out: a week of shifts for a few
/// doctors, and still a row that fits on a screen.
pub const DROPPED_EDITS_MAX: usize = 24;
