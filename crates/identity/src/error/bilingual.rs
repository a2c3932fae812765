//! Spanish messages for key, credential and envelope errors.

use super::{
    CredentialError, FacilityKeyError, IssueError, KeysError, OpenError, PublishedKeysError,
    RevocationListError, SealError, SigningKeyError, VerifyError,
};
use crate::day::format_utc;
use crate::limits::{
    CREDENTIAL_BYTES_MAX, CREDENTIAL_DAYS_MAX, CREDENTIAL_TEXT_CHARACTERS_MAX, ENVELOPE_BYTES_MAX,
    ENVELOPE_PLAINTEXT_BYTES_MAX, KEY_FILE_BYTES_MAX, KEY_VERSIONS_MAX, PUBLISHED_KEYS_MAX,
    REVOCATION_LIST_BYTES_MAX, REVOCATIONS_MAX,
};
use i18n::{Texts, t};
use std::fmt::Display;

/// An error that displays in English and also has a Spanish message.
pub trait Bilingual: Display {
    /// Returns the error message in every language. It contains no identifier or secret.
    fn texts(&self) -> Texts<String>;
}

impl Bilingual for CredentialError {
    fn texts(&self) -> Texts<String> {
        match self {
            Self::WrongPrefix => t!("identity-credential-text-must-start").into(),
            Self::TooLong { bytes } => t!(
                "identity-credential-text-most",
                credential_text_characters_max = CREDENTIAL_TEXT_CHARACTERS_MAX,
                bytes
            ),
            Self::NotBase45 => t!("identity-text-after-cupo1").into(),
        }
    }
}

impl Bilingual for IssueError {
    fn texts(&self) -> Texts<String> {
        match self {
            Self::InvalidDates { issued, expires } => t!(
                "identity-credential-cannot-valid",
                issued,
                expires,
                credential_days_max = CREDENTIAL_DAYS_MAX
            ),
        }
    }
}

impl Bilingual for VerifyError {
    fn texts(&self) -> Texts<String> {
        match self {
            Self::Malformed { bytes } => t!(
                "identity-bytes-not-credential-cose",
                bytes,
                credential_bytes_max = CREDENTIAL_BYTES_MAX
            ),
            Self::UnknownKey { id } => t!("identity-key-not-among-published", id),
            Self::InvalidSignature { id } => t!("identity-signature-not-match-key", id),
            Self::KeyNotInUse { id, issued, from, until } => {
                t!("identity-issued-when-key-not", issued, id, from, until)
            }
            Self::KeyRetired { id, since } => t!("identity-signatures-key-accepted", id, since),
            Self::NotYetValid { from } => t!("identity-credential-not-valid-until", from),
            Self::Expired { on } => t!("identity-credential-expired", on),
            Self::Revoked { as_of_seconds } => {
                t!("identity-credential-revoked-according", time = format_utc(*as_of_seconds))
            }
        }
    }
}

impl Bilingual for RevocationListError {
    fn texts(&self) -> Texts<String> {
        match self {
            Self::TimesOutOfOrder { issued_at_seconds, next_update_seconds } => t!(
                "identity-list-issued-cannot-next",
                issued = format_utc(*issued_at_seconds),
                next_update = format_utc(*next_update_seconds)
            ),
            Self::TooManyEntries { at_least } => {
                t!("identity-list-revoke-most", revocations_max = REVOCATIONS_MAX, at_least)
            }
            Self::Malformed { bytes } => t!(
                "identity-bytes-not-revocation-list",
                bytes,
                revocation_list_bytes_max = REVOCATION_LIST_BYTES_MAX
            ),
            Self::UnknownKey { id } => t!("identity-key-not-among-published-keys", id),
            Self::InvalidSignature { id } => t!("identity-signature-not-match-key-list", id),
            Self::KeyNotInUse { id, issued } => t!("identity-issued-when-key-not-use", issued, id),
            Self::OlderThanCurrent { issued_at_seconds, current_issued_seconds } => t!(
                "identity-list-issued-before-current",
                issued = format_utc(*issued_at_seconds),
                current = format_utc(*current_issued_seconds)
            ),
        }
    }
}

impl Bilingual for SealError {
    fn texts(&self) -> Texts<String> {
        match self {
            Self::PlaintextTooLarge { bytes } => t!(
                "identity-envelope-holds-most-bytes",
                envelope_plaintext_bytes_max = ENVELOPE_PLAINTEXT_BYTES_MAX,
                bytes
            ),
            Self::WrongFacility { key, destination } => {
                t!("identity-key-belongs-but-booking", key, destination)
            }
            Self::UnusableKey => t!("identity-cannot-seal-key-because").into(),
        }
    }
}

impl Bilingual for OpenError {
    fn texts(&self) -> Texts<String> {
        match self {
            Self::Malformed { bytes } => {
                t!("identity-bytes-not-version-1", bytes, envelope_bytes_max = ENVELOPE_BYTES_MAX)
            }
            Self::WrongKey { sealed_to, tried } => {
                t!("identity-envelope-sealed-key-not", sealed_to, held = tried)
            }
            Self::DecryptionFailed => t!("identity-envelope-sealed-another").into(),
        }
    }
}

impl Bilingual for KeysError {
    fn texts(&self) -> Texts<String> {
        match self {
            Self::TooLarge { bytes } => {
                t!("identity-key-file-most-bytes", key_file_bytes_max = KEY_FILE_BYTES_MAX, bytes)
            }
            Self::Malformed { line } => t!("identity-cannot-parse-line-key", line),
            Self::InvalidKeyCount { count } => {
                t!("identity-key-file-1-keys", key_versions_max = KEY_VERSIONS_MAX, count)
            }
            Self::ZeroVersion => t!("identity-key-versions-range-1").into(),
            Self::DuplicateVersion { version } => t!("identity-version-appears-twice", version),
            Self::DuplicateSecret { one, other } => t!("identity-versions-same-secret", one, other),
            Self::InvalidSecret { version } => t!("identity-secret-version-not-32", version),
            Self::NoCurrentKey { version } => t!("identity-current-version-no-key", version),
        }
    }
}

impl Bilingual for SigningKeyError {
    fn texts(&self) -> Texts<String> {
        match self {
            Self::TooLarge { bytes } => {
                t!("identity-key-file-most-bytes", key_file_bytes_max = KEY_FILE_BYTES_MAX, bytes)
            }
            Self::Malformed { line } => t!("identity-cannot-parse-line-signing", line),
            Self::InvalidSecret => t!("identity-secret-not-32-random").into(),
        }
    }
}

impl Bilingual for PublishedKeysError {
    fn texts(&self) -> Texts<String> {
        match self {
            Self::TooLarge { bytes } => {
                t!("identity-key-file-most-bytes", key_file_bytes_max = KEY_FILE_BYTES_MAX, bytes)
            }
            Self::Malformed { line } => t!("identity-cannot-parse-line", line),
            Self::TooManyKeys { count } => t!(
                "identity-most-keys-published-not",
                published_keys_max = PUBLISHED_KEYS_MAX,
                count
            ),
            Self::InvalidKey { position } => t!("identity-public-key-not-32", place = position),
            Self::InvalidDate { position } => t!("identity-date-key-not-format", place = position),
            Self::DatesOutOfOrder { id } => t!("identity-until-honoured-key-must", id),
            Self::DuplicateKeyId { id } => t!("identity-key-published-twice", id),
        }
    }
}

impl Bilingual for FacilityKeyError {
    fn texts(&self) -> Texts<String> {
        match self {
            Self::TooLarge { bytes } => {
                t!("identity-key-file-most-bytes", key_file_bytes_max = KEY_FILE_BYTES_MAX, bytes)
            }
            Self::Malformed { line } => t!("identity-cannot-parse-line-facility", line),
            Self::InvalidFacilityCode(error) => t!("identity-facility-key-file-not", error),
            Self::InvalidKey => t!("identity-key-not-32-random").into(),
            Self::FingerprintMismatch { computed } => {
                t!("identity-key-fingerprint-differs", of_the_key = computed)
            }
        }
    }
}
