//! Limits of the benchmarks.

use std::time::Duration;

/// The deadline of a call.
pub const CALL_TIMEOUT: Duration = Duration::from_secs(10);

/// Maximum number of people in a benchmark. The CURP generator produces this many distinct values.
pub const PEOPLE_MAX: u32 = 8_000_000;
