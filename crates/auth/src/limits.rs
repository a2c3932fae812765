//! Limits and timeouts of authentication.

use std::time::Duration;

/// The maximum token size in bytes, set by the space available in request headers.
pub const TOKEN_BYTES_MAX: usize = 8 << 10;

/// The maximum token lifetime in seconds.
pub const TOKEN_SECONDS_MAX: u64 = 24 * 60 * 60;

/// The number of seconds by which Microsoft Entra ID backdates a token's issue time (`iat`). A
/// one-day Entra token therefore appears to last one day plus this many seconds.
pub const ISSUE_TIME_BACKDATE_SECONDS: u64 = 5 * 60;

// A revocation must be remembered for as long as the revoked token is valid.
const _: () = assert!(
    TOKEN_SECONDS_MAX + ISSUE_TIME_BACKDATE_SECONDS + LEEWAY_SECONDS
        < ledger::limits::REVOCATION_RETENTION_SECONDS
);

/// The maximum number of characters shown from an identity provider's error message.
pub const PROVIDER_ERROR_CHARACTERS_MAX: usize = 500;

/// The tolerated clock skew between an issuer and this node, in seconds.
pub const LEEWAY_SECONDS: u64 = 60;

/// The maximum size of a file or an issuer's response, in bytes.
pub const RESPONSE_BYTES_MAX: usize = 256 << 10;

/// The maximum number of token issuers that a `callers` file may list as trusted.
pub const ISSUERS_MAX: usize = 32;

/// The maximum number of keys that a token issuer may publish.
pub const KEYS_MAX: usize = 32;

/// The maximum number of signing keys of cupo's built-in token issuer, including older keys that
/// are kept to verify tokens that are still valid.
pub const BUILT_IN_KEYS_MAX: usize = 8;

/// The capacity of the cache of validated tokens.
pub const CACHED_TOKENS_MAX: usize = 16_384;

/// The maximum number of concurrent sign-ins through Llave MX, the Mexican government's citizen
/// login. Sign-ins beyond the limit are rejected, and the citizen must retry.
pub const CONCURRENT_SIGN_INS_MAX: usize = 64;

/// The interval at which the `callers` file and token issuers' key files are checked for changes.
pub const FILE_RELOAD_INTERVAL: Duration = Duration::from_secs(1);

/// The minimum interval between reloads of a key file. A token with an unknown key ID triggers a
/// reload, and this limits how often that can happen.
pub const FILE_RELOAD_INTERVAL_MIN: Duration = Duration::from_millis(100);

/// The regular refresh interval of a remote issuer's keys. It is therefore also the longest time
/// for which a retired key is still accepted.
pub const KEY_REFRESH_INTERVAL: Duration = Duration::from_secs(15 * 60);

/// The minimum interval between fetches of an issuer's keys. A token with an unknown key ID
/// triggers a fetch, and this limits how often that can happen.
pub const KEY_REFRESH_INTERVAL_MIN: Duration = Duration::from_secs(10);

/// How long a call waits for the issuer's keys to be refreshed, when its token has an unknown key
/// ID.
pub const KEY_REFRESH_TIMEOUT: Duration = Duration::from_secs(2);

/// The timeout of a request to an issuer.
pub const RESPONSE_TIMEOUT: Duration = Duration::from_secs(5);

/// The default polling interval of the device flow (RFC 8628, 3.2).
pub const POLL_INTERVAL: Duration = Duration::from_secs(5);

/// The maximum time that a user has to confirm a device code, even if the provider allows more.
pub const DEVICE_CODE_TIMEOUT: Duration = Duration::from_secs(30 * 60);

const _: () = assert!(KEY_REFRESH_TIMEOUT.as_secs() < RESPONSE_TIMEOUT.as_secs());

/// The maximum number of DPoP proofs (signatures by which a client shows that it holds the key
/// bound to its token) that a node stores to detect replays. Each is kept until it expires.
pub const DPOP_PROOFS_MAX: usize = 1 << 20;

/// The maximum number of DPoP proofs (per-request signatures) that a node stores for one caller to
/// detect replays; enough for 1,000 calls per second.
pub const DPOP_PROOFS_PER_CALLER_MAX: usize = 1 << 16;

/// The minimum length of an account's password. NIST SP 800-63B requires 8 characters when a second
/// factor is also used.
pub const PASSWORD_CHARS_MIN: usize = 12;

/// The maximum length of a password. NIST SP 800-63B asks that this limit be at least 64
/// characters.
pub const PASSWORD_CHARS_MAX: usize = 128;

/// The default number of PBKDF2-HMAC-SHA-256 iterations, as OWASP recommends.
pub const PASSWORD_ITERATIONS_DEFAULT: u32 = 600_000;

/// The allowed range of PBKDF2 iterations for a password hash. With fewer iterations, guessing
/// passwords would be cheap; with more, sign-ins would time out.
pub const PASSWORD_ITERATIONS: std::ops::RangeInclusive<u32> = 10_000..=5_000_000;

/// The maximum number of passwords that a node hashes at once, so that a flood of sign-ins leaves
/// CPU cores free to serve bookings.
pub const CONCURRENT_HASHES_MAX: usize = 2;

/// The maximum number of sign-ins whose password is being hashed or is queued for hashing. A full
/// queue takes a few seconds to clear.
pub const PENDING_HASHES_MAX: usize = 64;
