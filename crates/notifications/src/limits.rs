//! Limits of delivery, with their reasons.

use std::time::Duration;

/// The most segments of an SMS, unless its required sentences need more. Carriers bill each one.
pub const SMS_SEGMENTS_MAX: usize = 2;

/// The most characters of a patient's first name in a message; enough for "Maximiliano".
pub const FIRST_NAME_CHARS_MAX: usize = 15;

/// The most characters of a facility's name or address in an SMS, which leaves room for the link.
pub const PLACE_CHARS_MAX: usize = 64;

/// The most characters of an institution's name that fit in one segment with a code.
pub const INSTITUTION_CHARS_MAX: usize = 50;

/// Shortest and longest backoff after a temporary delivery failure, in seconds.
pub const RETRY_SECONDS: (u64, u64) = (60, 30 * 60);

/// Shortest and longest backoff after a failure that an operator must fix, in seconds.
pub const RETRY_MISCONFIGURED_SECONDS: (u64, u64) = (15 * 60, 3_600);

/// The longest `Retry-After` that is honoured, in seconds.
pub const RETRY_AFTER_SECONDS_MAX: u64 = 86_400;

/// The allowed size of a webhook secret in bytes, as specified by Standard Webhooks.
pub const WEBHOOK_SECRET_BYTES: std::ops::RangeInclusive<usize> = 24..=64;

/// The timeout for a mail server's reply.
pub const MAIL_TIMEOUT: Duration = Duration::from_secs(30);

/// Timeout of a webhook request. Standard Webhooks recommends 15 to 30 seconds.
pub const WEBHOOK_TIMEOUT: Duration = Duration::from_secs(20);

/// The maximum characters of a mail server's reply included in an error.
pub const MAIL_REPLY_CHARS_MAX: usize = 300;

/// The maximum concurrent routine requests to phone providers. 500 messages a second that take
/// 300 ms each need 150, and more while their results are committed.
pub const PHONE_REQUESTS_MAX: usize = 256;

/// The same for a gateway without a configured rate. Existing gateways were sized for this many.
pub const WEBHOOK_REQUESTS_DEFAULT: usize = 16;

/// The maximum size of a provider's response. Twilio's, the largest, has about 1 KiB.
pub const RESPONSE_BYTES_MAX: u64 = 16 * 1024;

/// The longest wait for a provider's rate limit. After it, a message may no longer be true.
pub const RATE_WAIT_MAX: Duration = Duration::from_secs(4);

/// The unused time that a rate limit may make up for, so that late wake-ups cost no throughput.
pub const RATE_SLACK: Duration = Duration::from_millis(20);

/// The pause after a provider throttles a request without saying for how long.
pub const THROTTLE_PAUSE: Duration = Duration::from_secs(1);

/// How long an unavailable provider is skipped if there is another one.
pub const OUTAGE_PAUSE: Duration = Duration::from_secs(30);

/// How long a run of failures is reported after its last one. A former leader sends nothing that
/// could end it.
pub const FAILURE_RUN_RETENTION: Duration = Duration::from_secs(3_600);

/// The failures in a row that are all logged. After them, only each power of two is.
pub const FAILURES_LOGGED_MAX: u64 = 16;

/// The maximum age of a signed webhook from the gateway, as in the Standard Webhooks libraries.
pub const WEBHOOK_AGE_SECONDS_MAX: u64 = 300;

/// The minimum length of a secret that the operator chooses to authenticate a provider.
pub const CALLBACK_SECRET_CHARS_MIN: usize = 24;

/// The most referrals that an SMS lists by number. Its link covers all of them.
pub const REFERRALS_LISTED_MAX: usize = 3;
