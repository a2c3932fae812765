//! Limits of the outbox and of delivery, with their reasons.

use std::time::Duration;

/// Maximum number of appointments in one outbox. Every save rewrites the whole file, so a national
/// deployment needs several outboxes.
pub const OUTBOX_APPOINTMENTS_MAX: usize = 1_000_000;

/// Maximum size of an outbox file, in bytes.
pub const OUTBOX_BYTES_MAX: usize = OUTBOX_APPOINTMENTS_MAX * 768;

/// Maximum number of reminders sent between saves of the outbox. This also bounds how many are sent
/// twice after a crash.
pub const REMINDERS_UNSAVED_MAX: usize = 256;

/// Maximum age, in seconds, of a move or cancellation that is still announced. Without this limit,
/// a new outbox would announce years of old changes from the journal.
pub const CHANGE_NOTICE_SECONDS: u64 = 7 * 86_400;

/// A patient's bookings that start within this many seconds of each other are handled as a group,
/// because they may form one visit.
pub const RELATED_BOOKINGS_SECONDS: u64 = 6 * 3_600;

/// Shortest and longest backoff after a temporary delivery failure, in seconds.
pub const RETRY_SECONDS: (u64, u64) = (60, 30 * 60);

/// Shortest and longest backoff after a failure that an operator must fix, in seconds.
pub const RETRY_MISCONFIGURED_SECONDS: (u64, u64) = (15 * 60, 3_600);

/// The longest `Retry-After` that is honoured, in seconds.
pub const RETRY_AFTER_SECONDS_MAX: u64 = 86_400;

/// After this many messages in a row are deferred, all sending on the channel pauses.
pub const DEFERRALS_IN_A_ROW_MAX: usize = 5;

/// The allowed size of a webhook secret in bytes, as specified by Standard Webhooks.
pub const WEBHOOK_SECRET_BYTES: std::ops::RangeInclusive<usize> = 24..=64;

/// The timeout for a mail server's reply.
pub const MAIL_TIMEOUT: Duration = Duration::from_secs(30);

/// Timeout of a webhook request. Standard Webhooks recommends 15 to 30 seconds.
pub const WEBHOOK_TIMEOUT: Duration = Duration::from_secs(20);

/// The maximum characters of a mail server's reply included in an error.
pub const MAIL_REPLY_CHARS_MAX: usize = 300;
