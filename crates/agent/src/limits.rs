//! The agent's limits and intervals, with their reasons.

use std::time::Duration;

/// The largest HL7 message. ADT and SIU messages have a few kilobytes; this leaves room for long
/// notes, but not for embedded documents.
pub const MESSAGE_BYTES_MAX: usize = 256 * 1_024;

/// The longest code or identifier that is read from a message or a site file. HL7 v2.5 allows 80
/// characters for a whole location.
pub const CODE_BYTES_MAX: usize = 80;

/// The most patients in one ADT message. Only a swap (A17) has two.
pub const VISITS_PER_MESSAGE_MAX: usize = 2;

/// The most resources (rooms, services, staff) of one appointment.
pub const RESOURCES_MAX: usize = 16;

/// The most repetitions of a field, such as a patient's numbers, or of a TQ1 or MRG segment.
pub const REPETITIONS_MAX: usize = 16;

/// The most visits that share a number: far more than a hospital has assigning authorities.
pub const VISITS_PER_NUMBER_MAX: u64 = 4_096;

/// The most occurrences of a repeating appointment: one a day for a year.
pub const OCCURRENCES_MAX: usize = 366;

/// The longest series of appointments, well beyond any booking horizon.
pub const SERIES_DAYS_MAX: u16 = 731;

/// The shortest duration that is believed without a unit. HL7's default unit is the second, but a
/// sender that writes 60 means minutes.
pub const UNITLESS_SECONDS_MIN: f64 = 600.0;

/// The longest period of an appointment or a block of slots: a month's holiday.
pub const APPOINTMENT_SECONDS_MAX: u64 = 31 * 86_400;

/// How long before an appointment an overlapping slot can start.
pub const SLOT_SECONDS_MAX: u64 = 12 * 3_600;

/// The largest site file: a hundred wards of 512 beds fit.
pub const SITE_BYTES_MAX: usize = 1_024 * 1_024;

/// The most connections from the hospital's systems. An interface engine opens one or two.
pub const CONNECTIONS_MAX: usize = 64;

/// How long a connection may be silent. Without a limit, connections that a firewall dropped would
/// accumulate.
pub const IDLE_TIMEOUT: Duration = Duration::from_secs(6 * 3_600);

/// How long the agent waits for a peer to accept or answer a message. The cluster sends a bookmark
/// every 10 s.
pub const PEER_TIMEOUT: Duration = Duration::from_secs(30);

/// The pause before reconnecting to the cluster or the hospital.
pub const RECONNECT_PAUSE: Duration = Duration::from_secs(1);

/// How often changes are sent to the cluster. A burst of messages becomes one report per ward.
pub const SYNC_INTERVAL: Duration = Duration::from_millis(200);

/// How often the agent asks whether staff have settled the bookings that a restore lost.
pub const LOST_BOOKING_INTERVAL: Duration = Duration::from_secs(15);

/// How often the wards are evaluated if nothing happens, since cleaning times elapse.
pub const WARD_RECHECK_INTERVAL: Duration = Duration::from_secs(5);

/// How much newer a ward's information must be for an unchanged report to be sent again. The
/// cluster ranks a ward lower after 30 minutes.
pub const REPORT_REFRESH_SECONDS: u64 = 120;

/// How long the agent waits before it repeats a report, arrival or discharge that was rejected.
pub const REJECTION_PAUSE: Duration = Duration::from_secs(60);

/// How far the hospital's clock may be behind the cluster's.
pub const CLOCK_SKEW_SECONDS: u64 = ledger::limits::BED_COUNT_SKEW_SECONDS;

/// The number of recent messages that are recognised as duplicates. An older duplicate is harmless,
/// because newer events override it.
pub const REMEMBERED_MESSAGES_MAX: usize = 20_000;

/// The most visits on the board. It leaves room for two weeks of a large hospital's ended visits.
/// Beyond it, the oldest are forgotten, ended ones first.
pub const VISITS_MAX: usize = 100_000;

/// The most beds on the board, mapped or not. Beyond it, those unchanged for longest become
/// unknown.
pub const BEDS_MAX: usize = 50_000;

/// The most wards on the board, with the same effect.
pub const WARDS_MAX: usize = 1_000;

/// The most beds that are remembered for one visit.
pub const STAYS_MAX: usize = 16;

/// The most movements that are remembered for one bed. An older one can no longer be cancelled.
pub const BED_USES_MAX: usize = 32;

/// How often the agent saves up to which revision it has seen staff's blocks. After a restart, it
/// reads the events since then.
pub const BLOCK_REVIEW_INTERVAL: Duration = Duration::from_secs(300);

/// The most appointments: 2,500 a day for half a year. Beyond it, new ones are rejected.
pub const APPOINTMENTS_MAX: usize = 500_000;

/// How long ended visits and past appointments are kept, so that a late message about one is
/// recognised as outdated.
pub const RETENTION_SECONDS: u64 = 14 * 86_400;

/// The most messages that wait for the hospital. Beyond it, further bookings wait in the cluster.
pub const OUTBOX_MAX: usize = 100_000;

/// How often the hospital may refuse a message (AR) before it counts as rejected.
pub const REFUSALS_MAX: u32 = 10;

/// The smallest journal that is compacted.
pub const COMPACTION_BYTES_MIN: u64 = 16 * 1_024 * 1_024;

/// How often the journal is compacted even if it is small, so that old records are forgotten.
pub const COMPACTION_INTERVAL: Duration = Duration::from_secs(86_400);

/// How often the census folder is read. A file is read once it has not changed for this long.
pub const CENSUS_INTERVAL: Duration = Duration::from_secs(1);

/// How long before its file was saved a table of beds without a time is assumed to have been
/// counted. A patient who was admitted in between keeps their bed.
pub const COUNT_MARGIN_SECONDS: u64 = 30 * 60;

/// The number of processed census files that are kept in each subfolder.
pub const KEPT_FILES_MAX: usize = 200;

/// The shortest time between two log lines about rejected messages.
pub const LOG_INTERVAL: Duration = Duration::from_secs(1);
