//! The limits of the FHIR interface.

use std::time::Duration;

/// The largest request body. A SAFR report with all its groups, indented, has about 70 KiB.
pub const BODY_BYTES_MAX: usize = 256 << 10;

/// How long a client may take to send a body.
pub const BODY_TIMEOUT: Duration = Duration::from_secs(10);

/// The most values of a parameter that may repeat; the services filter by up to 32 institutions.
pub const REPEATS_MAX: usize = 32;

/// The most characters of an unknown parameter's name that an error quotes.
pub const QUOTED_CHARS_MAX: usize = 64;

/// The page size of a search without `_count`.
pub const PAGE_SIZE_DEFAULT: i32 = 50;

/// The largest page, which every list RPC accepts.
pub const PAGE_SIZE_MAX: i32 = api::limits::HISTORY_PAGE_MAX as i32;

/// The most pages of [`PAGE_SIZE_MAX`] records that are read to sort a search, for each response.
pub const SORTED_PAGES_MAX: i32 = 5;

/// The most pages without a match that a search skips before it returns an empty one.
pub const EMPTY_PAGES_MAX: usize = 8;

/// The most resources that `_include` adds to a page: four for each match of a default page.
pub const INCLUDES_MAX: usize = 200;

/// How long a search's further reads pause when they have used up the caller's rate limit.
pub const RATE_LIMIT_PAUSE: Duration = Duration::from_secs(1);

/// The most rejected creates with one `If-None-Exist` in a day. Each adds a lookup to the next.
pub const CREATE_ATTEMPTS_MAX: u32 = 16;

/// The longest time between the starts of two parts of one visit, if their ends are unknown.
pub const VISIT_PART_SECONDS_MAX: u64 = 3_600;

/// The number of appointments that `$find` proposes without `_count`.
pub const PROPOSALS_DEFAULT: i32 = 10;

/// The most appointments that `$find` proposes; the limit of `SearchPlaces`.
pub const PROPOSALS_MAX: i32 = ledger::limits::CANDIDATES_MAX as i32;

/// How long a published file is served before it is built again. A slot that was taken meanwhile
/// is rejected when a patient tries to book it.
pub const FILE_LIFETIME: Duration = Duration::from_secs(300);

/// The memory for published files, including those that are still being sent. It holds the
/// national manifest (4 MiB) and the files of about a hundred average facilities.
pub const CACHE_BYTES_MAX: usize = 64 << 20;

/// The most slots in one facility's file, which then has about 6 MiB. Each service gets an equal
/// share, for its earliest slots.
pub const FILE_SLOTS_MAX: usize = 10_000;

/// The most files that are built at a time.
pub const BUILDS_MAX: usize = 4;

/// How long a request may wait for a file to be built. Reading the slots of the largest facility
/// takes three seconds at the default rate limit for anonymous callers.
pub const BUILD_TIMEOUT: Duration = Duration::from_secs(20);

/// When to retry after a file could not be built.
pub const BUILD_RETRY_DELAY: Duration = Duration::from_secs(5);
