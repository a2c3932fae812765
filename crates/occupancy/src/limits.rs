//! Limits of the occupancy history and its forecast.

/// The length of a day. Mexico City has no daylight saving time.
pub const DAY_SECONDS: u64 = 86_400;

/// The interval between samples. Wards report about twice an hour, so sampling more often would add
/// no detail.
pub const SAMPLE_INTERVAL_SECONDS: u64 = 15 * 60;

/// The number of days of history to keep. The forecast range is computed from past changes in
/// occupancy, and eight weeks of them make it stable.
pub const HISTORY_RETENTION_DAYS: u64 = 56;

/// How many days ahead occupancy is forecast. Beyond three days, the forecast range is too wide to
/// act on.
pub const FORECAST_DAYS: u64 = 3;

/// The minimum number of past three-day changes in occupancy (forecast errors) needed to compute a
/// forecast range. The range leaves out the lowest and highest 10 % of them, and this minimum puts
/// at least five values in each of those tails.
pub const FORECAST_ERRORS_MIN: usize = 50;

/// The maximum size of the history file. The history of 5,000 hospitals, each with every bed area,
/// takes about a fifth of this.
pub const FILE_BYTES_MAX: u64 = 256 << 20;
