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
            Self::WrongPrefix => t!("identity-credential-prefix").into(),
            Self::TooLong { bytes } => t!(
                "identity-credential-too-long",
                credential_text_characters_max = CREDENTIAL_TEXT_CHARACTERS_MAX,
                bytes
            ),
            Self::NotBase45 => t!("identity-credential-not-base45").into(),
        }
    }
}

impl Bilingual for IssueError {
    fn texts(&self) -> Texts<String> {
        match self {
            Self::InvalidDates { issued, expires } => t!(
                "identity-credential-dates-invalid",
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
                "identity-credential-malformed",
                bytes,
                credential_bytes_max = CREDENTIAL_BYTES_MAX
            ),
            Self::UnknownKey { id } => t!("identity-credential-key-unknown", id),
            Self::InvalidSignature { id } => t!("identity-credential-signature-invalid", id),
            Self::KeyNotInUse { id, issued, from, until } => {
                t!("identity-credential-outside-key-period", issued, id, from, until)
            }
            Self::KeyRetired { id, since } => t!("identity-credential-key-retired", id, since),
            Self::NotYetValid { from } => t!("identity-credential-not-yet-valid", from),
            Self::Expired { on } => t!("identity-credential-expired", on),
            Self::Revoked { as_of_seconds } => {
                t!("identity-credential-revoked", time = format_utc(*as_of_seconds))
            }
        }
    }
}

impl Bilingual for RevocationListError {
    fn texts(&self) -> Texts<String> {
        match self {
            Self::TimesOutOfOrder { issued_at_seconds, next_update_seconds } => t!(
                "identity-revocations-dates-unordered",
                issued = format_utc(*issued_at_seconds),
                next_update = format_utc(*next_update_seconds)
            ),
            Self::TooManyEntries { at_least } => {
                t!("identity-revocations-too-many", revocations_max = REVOCATIONS_MAX, at_least)
            }
            Self::Malformed { bytes } => t!(
                "identity-revocations-malformed",
                bytes,
                revocation_list_bytes_max = REVOCATION_LIST_BYTES_MAX
            ),
            Self::UnknownKey { id } => t!("identity-revocations-key-unknown", id),
            Self::InvalidSignature { id } => t!("identity-revocations-signature-invalid", id),
            Self::KeyNotInUse { id, issued } => {
                t!("identity-revocations-outside-key-period", issued, id)
            }
            Self::OlderThanCurrent { issued_at_seconds, current_issued_seconds } => t!(
                "identity-revocations-outdated",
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
                "identity-envelope-too-large",
                envelope_plaintext_bytes_max = ENVELOPE_PLAINTEXT_BYTES_MAX,
                bytes
            ),
            Self::WrongFacility { key, destination } => {
                t!("identity-envelope-key-of-other-facility", key, destination)
            }
            Self::UnusableKey => t!("identity-envelope-key-unsafe").into(),
        }
    }
}

impl Bilingual for OpenError {
    fn texts(&self) -> Texts<String> {
        match self {
            Self::Malformed { bytes } => {
                t!("identity-envelope-malformed", bytes, envelope_bytes_max = ENVELOPE_BYTES_MAX)
            }
            Self::WrongKey { sealed_to, tried } => {
                t!("identity-envelope-wrong-key", sealed_to, held = tried)
            }
            Self::DecryptionFailed => t!("identity-envelope-does-not-open").into(),
        }
    }
}

impl Bilingual for KeysError {
    fn texts(&self) -> Texts<String> {
        match self {
            Self::TooLarge { bytes } => {
                t!("identity-key-file-too-large", key_file_bytes_max = KEY_FILE_BYTES_MAX, bytes)
            }
            Self::Malformed { line } => t!("identity-key-file-syntax", line),
            Self::InvalidKeyCount { count } => {
                t!("identity-key-file-key-count", key_versions_max = KEY_VERSIONS_MAX, count)
            }
            Self::ZeroVersion => t!("identity-key-version-zero").into(),
            Self::DuplicateVersion { version } => t!("identity-key-version-repeated", version),
            Self::DuplicateSecret { one, other } => t!("identity-key-secret-repeated", one, other),
            Self::InvalidSecret { version } => t!("identity-key-secret-invalid", version),
            Self::NoCurrentKey { version } => t!("identity-current-key-missing", version),
        }
    }
}

impl Bilingual for SigningKeyError {
    fn texts(&self) -> Texts<String> {
        match self {
            Self::TooLarge { bytes } => {
                t!("identity-key-file-too-large", key_file_bytes_max = KEY_FILE_BYTES_MAX, bytes)
            }
            Self::Malformed { line } => t!("identity-signing-key-syntax", line),
            Self::InvalidSecret => t!("identity-signing-secret-invalid").into(),
        }
    }
}

impl Bilingual for PublishedKeysError {
    fn texts(&self) -> Texts<String> {
        match self {
            Self::TooLarge { bytes } => {
                t!("identity-key-file-too-large", key_file_bytes_max = KEY_FILE_BYTES_MAX, bytes)
            }
            Self::Malformed { line } => t!("identity-published-keys-syntax", line),
            Self::TooManyKeys { count } => t!(
                "identity-published-keys-too-many",
                published_keys_max = PUBLISHED_KEYS_MAX,
                count
            ),
            Self::InvalidKey { position } => t!("identity-published-key-invalid", place = position),
            Self::InvalidDate { position } => {
                t!("identity-published-date-invalid", place = position)
            }
            Self::DatesOutOfOrder { id } => t!("identity-published-dates-unordered", id),
            Self::DuplicateKeyId { id } => t!("identity-key-published-twice", id),
        }
    }
}

impl Bilingual for FacilityKeyError {
    fn texts(&self) -> Texts<String> {
        match self {
            Self::TooLarge { bytes } => {
                t!("identity-key-file-too-large", key_file_bytes_max = KEY_FILE_BYTES_MAX, bytes)
            }
            Self::Malformed { line } => t!("identity-facility-key-syntax", line),
            Self::InvalidFacilityCode(error) => t!("identity-facility-key-clues-invalid", error),
            Self::InvalidKey => t!("identity-facility-key-invalid").into(),
            Self::FingerprintMismatch { computed } => {
                t!("identity-key-fingerprint-differs", of_the_key = computed)
            }
        }
    }
}
