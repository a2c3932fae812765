//! Client timeouts, retry delays and page sizes.

use std::time::Duration;

/// The minimum pause after every server has been tried, before trying them all again. A leader
/// election takes several times this long.
pub const RETRY_PAUSE: Duration = Duration::from_millis(50);

/// The maximum retry delay, even if a server advises a longer one. The usual cause of a retry is a
/// leader election, which tends to end sooner than the server advises.
pub const RETRY_PAUSE_MAX: Duration = Duration::from_millis(500);

const _: () = assert!(RETRY_PAUSE.as_millis() <= RETRY_PAUSE_MAX.as_millis());

/// The timeout of a whole call is divided by this number to get the time allowed to one server
/// before failover. The result is enough for a cross-country response or a short election, and
/// limits the time lost on a hung server. The time allowed doubles with each round of the servers.
pub const ATTEMPT_TIMEOUT_DIVISOR: u32 = 8;

/// The minimum timeout per server, however short the deadline.
pub const ATTEMPT_TIMEOUT_MIN: Duration = Duration::from_millis(250);

/// How long to retry servers that refuse connections. A starting server binds its port within this
/// time, and a wrong address should be reported quickly.
pub const CONNECTION_REFUSED_TIMEOUT: Duration = Duration::from_millis(500);

const _: () = assert!(CONNECTION_REFUSED_TIMEOUT.as_millis() >= RETRY_PAUSE_MAX.as_millis());

/// The largest page size that a server allows for lists.
pub const PAGE_SIZE_MAX: i32 = api::limits::PAGE_SIZE_MAX as i32;

// Check that all services of a facility fit on one page.
const _: () = assert!(ledger::limits::SERVICES_PER_FACILITY_MAX <= PAGE_SIZE_MAX as usize);

/// The largest page size that a server allows for booking history.
pub const HISTORY_PAGE_MAX: i32 = api::limits::HISTORY_PAGE_MAX as i32;
