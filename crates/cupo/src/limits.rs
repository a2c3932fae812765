//! Bounds of the command line.

/// Bytes of a message that carries a chunk of a checkpoint, and what names it.
pub const CHUNK_MESSAGE_BYTES_MAX: usize = replica::codec::limits::CHUNK_BYTES_MAX + 4_096;

/// Pages of one referral's story that are asked for: 10,000 events, an hour of a decision a second
/// and more, are what a person may still be shown.
pub const STORY_PAGES_MAX: usize = 20;

/// Appointments of one outbox: it is written whole, so a nation has several.
pub const OUTBOX_APPOINTMENTS_MAX: usize = 1_000_000;

/// Bytes of its file.
pub const OUTBOX_BYTES_MAX: usize = OUTBOX_APPOINTMENTS_MAX * 192;

/// Reminders that are sent before the outbox is written: so many may come twice after a crash.
pub const REMINDERS_UNSAVED_MAX: usize = 256;

/// Hours before an appointment at which somebody may be reminded: thirty days.
pub const REMINDER_HOURS_MAX: i64 = 720;

/// How long it is worth telling somebody that their appointment was moved or cancelled, in seconds.
/// A new outbox reads years of journal.
pub const NEWS_SECONDS: u64 = 7 * 86_400;
