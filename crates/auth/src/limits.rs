//! Bounds of what proves who calls.

use std::time::Duration;

/// Bytes of a token: the room that callers' headers have for it.
pub const TOKEN_BYTES_MAX: usize = 8 << 10;

/// Seconds between a token's issue and its end.
pub const TOKEN_SECONDS_MAX: u64 = 24 * 60 * 60;

/// Seconds by which Microsoft Entra ID backdates `iat`, so that its one-day application tokens
/// appear to last this much longer.
pub const BACKDATED_SECONDS: u64 = 5 * 60;

// A revocation must be remembered for as long as the revoked token is valid.
const _: () =
    assert!(TOKEN_SECONDS_MAX + BACKDATED_SECONDS + LEEWAY_SECONDS < ledger::limits::LOGIN_SECONDS);

/// Characters of a provider's error that are shown.
pub const PROVIDER_ERROR_CHARACTERS_MAX: usize = 500;

/// Seconds by which the clock of an issuer may differ from ours.
pub const LEEWAY_SECONDS: u64 = 60;

/// Bytes of a file, or of an issuer's answer.
pub const ANSWER_BYTES_MAX: usize = 256 << 10;

/// Issuers of one `callers` file.
pub const ISSUERS_MAX: usize = 32;

/// Keys that an issuer publishes.
pub const KEYS_MAX: usize = 32;

/// Keys of cupo's own issuer, the older ones for tokens that still hold.
pub const OWN_KEYS_MAX: usize = 8;

/// Tokens that are remembered as good.
pub const REMEMBERED_MAX: usize = 16_384;

/// Citizens whom Llave MX is being asked about at once; whoever comes then tries again.
pub const SIGN_INS_MAX: usize = 64;

/// How often files are looked at again.
pub const FILE_INTERVAL: Duration = Duration::from_secs(1);

/// The shortest time between two looks at a file, whatever tokens name.
pub const FILE_PAUSE: Duration = Duration::from_millis(100);

/// How often an issuer is asked for its keys when nothing else is the matter: so long goes a key on
/// that the issuer has given up.
pub const KEYS_INTERVAL: Duration = Duration::from_secs(15 * 60);

/// The shortest time between two questions for an issuer's keys, whatever tokens name.
pub const KEYS_PAUSE: Duration = Duration::from_secs(10);

/// How long a call waits for keys that its token made necessary.
pub const KEYS_PATIENCE: Duration = Duration::from_secs(2);

/// How long an issuer may take for an answer.
pub const ANSWER_PATIENCE: Duration = Duration::from_secs(5);

/// How often a provider is asked whether somebody confirmed their code, unless it says otherwise
/// (RFC 8628, 3.2).
pub const POLL_PAUSE: Duration = Duration::from_secs(5);

/// How long somebody has to confirm a code, whatever their provider says.
pub const CODE_PATIENCE: Duration = Duration::from_secs(30 * 60);

const _: () = assert!(KEYS_PATIENCE.as_secs() < ANSWER_PATIENCE.as_secs());

/// Proofs of possession that a node remembers, each until it is too old to be taken.
pub const PROOFS_MAX: usize = 1 << 20;

/// Those of one login: a thousand calls a second.
pub const PROOFS_PER_LOGIN_MAX: usize = 1 << 16;
