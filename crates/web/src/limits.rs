//! The bounds of pages.

use std::time::Duration;

/// Bytes of a form: the longest holds a token or a receipt.
pub const FORM_BYTES_MAX: usize = 32 << 10;

/// How long a form may take to arrive on a slow telephone.
pub const FORM_PATIENCE: Duration = Duration::from_secs(30);

/// Bytes of a cookie's value. Browsers drop a cookie of more than 4,096 without a word.
pub const COOKIE_BYTES_MAX: usize = 4_000;

/// Bytes of a logo: with it a citizen's page stays within 40 KB.
pub const LOGO_BYTES_MAX: u64 = 8 << 10;

/// People whom one browser remembers at a desk; they share one cookie.
pub const CASES_MAX: usize = 8;

/// Rows of a list that are shown; its heading counts all.
pub const ROWS_MAX: usize = 200;

/// Pages of a service's list that are read for one page here: 100,000 entries.
pub const PAGES_MAX: usize = 200;

/// Places to choose from: as many as fit a desk's screen.
pub const PLACES_SHOWN: i32 = 6;

/// How far ahead appointments are looked for, in days.
pub const AHEAD_DAYS: u64 = 180;

/// Events on one page.
pub const EVENTS_SHOWN: usize = 50;

/// The shortest time between two updates of a live screen.
pub const LIVE_PAUSE: Duration = Duration::from_millis(500);

/// How often a quiet stream shows that it lives; `cupo.js` waits three times as long.
pub const LIVE_PULSE: Duration = Duration::from_secs(15);

/// How long a live stream lasts. Opening it again checks the login, and renews what only aged.
pub const LIVE_LENGTH: Duration = Duration::from_secs(300);

/// Questions to identity providers at once: each takes a thread.
pub const PROVIDER_CALLS_MAX: usize = 16;
