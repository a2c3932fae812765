//! Limits of the beds that a facility's staff may add to those that an operator approved.

/// A ward may grow by this percentage, which excludes a digit that was typed twice.
pub const WARD_GROWTH_PERCENT: u32 = 50;

/// A ward of any size may grow by this many beds: one shared room.
pub const WARD_GROWTH_BEDS: u32 = 4;

/// A facility's wards together may grow by this percentage. More suggests building work.
pub const FACILITY_GROWTH_PERCENT: u32 = 20;

/// A second- or third-level facility of any size may grow by this many beds: one general ward.
pub const HOSPITAL_GROWTH_BEDS: u32 = 30;

/// Any other facility may grow by this many beds, for observation and childbirth.
pub const CLINIC_GROWTH_BEDS: u32 = 10;
