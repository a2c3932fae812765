//! Limits on configuration values, and timeouts for connections between machines.

use std::time::Duration;

/// The maximum length of a cluster name in bytes. It appears in prompts and log lines.
pub const CLUSTER_NAME_BYTES_MAX: usize = 32;

/// The maximum length of a site name in bytes. It appears in tables and in the labels of metrics.
pub const SITE_NAME_BYTES_MAX: usize = 32;

/// The maximum number of initial members. More voters slow down every write without adding safety.
pub const MEMBERS_MAX: usize = 9;

/// The maximum worker threads. A value above a large machine's core count is probably a typo.
pub const WORKER_THREADS_MAX: u64 = 256;

/// The highest allowed value of `admission.in_flight`, the limit on concurrent calls. Each call may
/// hold a maximum-size message in memory.
pub const IN_FLIGHT_MAX: u64 = 65_536;

/// The timeout for opening a connection. Connecting takes microseconds locally, and well under a
/// second across the country.
pub const CONNECT_TIMEOUT: Duration = Duration::from_secs(1);

/// The interval between keep-alive pings on an idle connection.
pub const KEEP_ALIVE_INTERVAL: Duration = Duration::from_secs(2);

/// The keep-alive response timeout. A frozen server is abandoned after the interval plus this
/// timeout.
pub const KEEP_ALIVE_TIMEOUT: Duration = Duration::from_secs(2);

/// The highest allowed value of the quotas on places (beds or slots) that one caller may hold. It
/// is limited because all of a caller's places are scanned whenever the caller requests more.
pub const QUOTA_PLACES_MAX: u64 = 16_384;

/// The earliest that a reminder can be sent, in hours before the appointment: thirty days.
pub const REMINDER_HOURS_MAX: u16 = 720;

/// Maximum reminders per appointment. More would be a nuisance, and each SMS has a price.
pub const REMINDERS_MAX: u64 = 8;

/// When reminders are sent by default, in hours before the appointment.
pub const REMINDER_HOURS_DEFAULT: [u16; 2] = [48, 3];

/// The local hours in which no reminder is sent by default.
pub const QUIET_HOURS_DEFAULT: &str = "21:00-8:00";

/// The longest time between two snapshots in a backup: a day. A restore replays all the log entries
/// since the last one.
pub const SNAPSHOT_MINUTES_MAX: u64 = 1_440;

/// The longest time that snapshots are retained, in days. It is limited because old snapshots still
/// contain data that has since been erased.
pub const RETENTION_DAYS_MAX: u64 = 366;

/// The longest name of the sender of messages, which takes room in every SMS.
pub const SENDER_NAME_CHARS_MAX: usize = 20;
