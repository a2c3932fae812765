//! The limits of reception without internet.

/// Maximum bytes of a device's name, such as "Ventanilla 2".
pub const OFFLINE_DEVICE_NAME_BYTES_MAX: usize = 60;

/// Maximum enabled devices of a facility: every counter and ward of a large hospital.
pub const OFFLINE_DEVICES_PER_FACILITY_MAX: usize = 50;

/// Maximum retained entries of a facility: a week of outages at a large clinic.
pub const OFFLINE_ENTRIES_PER_FACILITY_MAX: usize = 10_000;

/// Maximum retained entries of all facilities: a whole day of the country's appointments.
pub const OFFLINE_ENTRIES_MAX: usize = 2_000_000;

/// How long an applied or settled entry is retained, in seconds. An entry that happened longer ago
/// is never applied, so a repetition cannot outlast its record.
pub const OFFLINE_ENTRY_RETENTION_SECONDS: u64 = 7 * 86_400;
