//! Limits of facilities' presence reports.

/// The interval at which an agent or a screen reports its presence.
pub const PRESENCE_INTERVAL_SECONDS: u64 = 10;

/// The interval at which a node commits the presence reports that it has received.
pub const PRESENCE_COMMIT_SECONDS: u64 = 5;

/// The silence after which a facility is offline. It allows for one lost report and an election.
pub const OFFLINE_AFTER_SECONDS: u64 = 40;

/// The silence after which a facility is assumed to work without an agent or screens.
pub const PRESENCE_FORGOTTEN_SECONDS: u64 = 7 * 86_400;

/// Maximum open screens remembered per facility. While more report, it is online anyway.
pub const PRESENCE_SCREENS_MAX: usize = 8;

/// Maximum reports in one command, so that it does not delay the bookings behind it.
pub const PRESENCE_REPORTS_MAX: usize = 1_024;

const _: () =
    assert!(2 * (PRESENCE_INTERVAL_SECONDS + PRESENCE_COMMIT_SECONDS) < OFFLINE_AFTER_SECONDS);
