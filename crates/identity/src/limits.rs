//! Every bound of this room, with its reason.

/// Characters of a CURP (RENAPO, general instruction of 2021).
pub const CURP_CHARACTERS: usize = 18;

/// Digits of an NSS, the number a person has at the IMSS.
pub const NSS_DIGITS: usize = 11;

/// Characters of what a facility calls somebody who has no CURP yet: a wristband's number fits.
pub const TEMPORARY_CHARACTERS_MAX: usize = 32;

/// Bytes of a token: HMAC-SHA-256 cut to 128 bits. Nobody without the key can make one, and among
/// 2^27 persons with a few identifiers each two tokens meet with a chance below 2^-70.
pub const TOKEN_BYTES: usize = 16;

/// Bytes of every secret key here: the strength of SHA-256, Ed25519 and X25519 as one number.
pub const KEY_BYTES: usize = 32;

/// Versions a key file may hold: one in use, one that comes, and a few whose rotation lasts. Each
/// more is one more token to look up for each identifier.
pub const KEY_VERSIONS_MAX: usize = 8;

/// Bytes of a file of keys, secret or published: far above what the most keys take, so that a
/// wrong file is refused before it is read.
pub const KEY_FILE_BYTES_MAX: usize = 64 * 1024;

/// Keys that may be published at once: a key a year for a lifetime of cards.
pub const PUBLISHED_KEYS_MAX: usize = 64;

/// Bytes of a credential as signed, for any verifier to refuse longer ones unread.
pub const CREDENTIAL_BYTES_MAX: usize = 130;

/// Characters of a credential as text, prefix and all: three for two bytes (RFC 9285).
pub const CREDENTIAL_TEXT_CHARACTERS_MAX: usize = 6 + CREDENTIAL_BYTES_MAX.div_ceil(2) * 3;

/// Days a credential may be valid for: ten years, as long as a Mexican passport.
pub const CREDENTIAL_DAYS_MAX: u32 = 3_653;

/// Credentials one list may revoke: 3 % of 126 million people, in less than 24 MiB.
pub const REVOCATIONS_MAX: usize = 4_000_000;

/// Bytes of a revocation list as signed.
pub const REVOCATION_LIST_BYTES_MAX: usize = 24 * 1024 * 1024;

/// Bytes of plaintext an envelope takes: the structured fields of a transfer note
/// (NOM-004-SSA3-2012, 6.3 and 7.3) several times over, and no scanned record.
pub const ENVELOPE_PLAINTEXT_BYTES_MAX: usize = 16 * 1024;

/// Bytes of a sealed envelope: the plaintext and what surrounds it.
pub const ENVELOPE_BYTES_MAX: usize = ENVELOPE_PLAINTEXT_BYTES_MAX + 256;

const _: () = {
    assert!(TOKEN_BYTES >= 16 && TOKEN_BYTES <= 32);
    assert!(KEY_VERSIONS_MAX <= u8::MAX as usize);
    // A file with the most keys, each written with its names and three dates, is below the bound.
    assert!(PUBLISHED_KEYS_MAX * 256 <= KEY_FILE_BYTES_MAX);
    assert!(KEY_VERSIONS_MAX * 128 <= KEY_FILE_BYTES_MAX);
    // A QR code of version 40 takes 4,296 alphanumeric characters at its weakest correction.
    assert!(CREDENTIAL_TEXT_CHARACTERS_MAX < 4_296);
    // The most entries at six bytes each, the measured size of a million.
    assert!(REVOCATIONS_MAX * 6 < REVOCATION_LIST_BYTES_MAX);
};
