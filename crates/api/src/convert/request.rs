//! Conversions for common request fields: request ID, author, person and triage level.

use crate::input::{FieldError, Problem};
use crate::limits::PERSON_ID_BYTES;
use crate::v1;
use crate::validate::parse_enum;
use ledger::model::{
    Author, Basis, ExpectedRevision, Moment, PersonId, PolicyVersion, Revision, Role, Triage,
    uuid_millis,
};
use prost::bytes::Bytes;
use std::num::NonZeroU128;

/// Parses the UUID of a request or stream. The ledger checks its version (7) and its age against
/// the log's timestamp.
///
/// # Errors
/// Fails if it is missing or not a UUID.
pub fn parse_uuid(field: &str, text: &str) -> Result<u128, FieldError> {
    if text.is_empty() {
        return Err(FieldError::new(field, Problem::Missing));
    }
    let parsed = uuid::Uuid::try_parse(text);
    parsed.map(|uuid| uuid.as_u128()).map_err(|_| FieldError::new(field, Problem::InvalidUuid))
}

/// Returns a request's creation time from its UUIDv7. Defaults that depend on the current time are
/// computed from this time instead, so that every retry of the request gets the same values.
#[must_use]
pub const fn creation_time(uuid: u128) -> Moment {
    Moment::from_micros(uuid_millis(uuid) * 1_000)
}

/// Derives the request ID of one row of a batch by adding the row number to the random part of the
/// batch's ID. The result is deterministic and keeps the timestamp.
#[must_use]
pub const fn row_uuid(batch: u128, row: u32) -> u128 {
    const RANDOM_BITS_MASK: u128 = (1 << 62) - 1;
    let random = (batch & RANDOM_BITS_MASK).wrapping_add(row as u128) & RANDOM_BITS_MASK;
    (batch & !RANDOM_BITS_MASK) | random
}

/// Converts an expected revision.
#[must_use]
pub fn expected_revision(input: Option<u64>) -> Option<ExpectedRevision> {
    input.map(|read| ExpectedRevision { read: Revision(read) })
}

/// Parses the author of a request. Returns `None` if unset.
///
/// # Errors
/// Fails if the role is undefined.
pub fn author(input: Option<&v1::Author>) -> Result<Option<Author>, FieldError> {
    input
        .map(|author| {
            let role = parse_enum("author.role", author.role, Role::from_number)?;
            Ok(Author { principal: author.principal, role })
        })
        .transpose()
}

/// Converts an author to a message.
#[must_use]
pub fn author_message(author: Author) -> v1::Author {
    v1::Author { principal: author.principal, role: author.role as i32 }
}

/// Formats an author in its text form, such as `desk:17`.
#[must_use]
pub fn author_text(input: &v1::Author) -> String {
    match author(Some(input)) {
        Ok(Some(author)) => author.to_string(),
        _ => format!("unspecified:{}", input.principal),
    }
}

/// Converts the policy version that the caller expects.
#[must_use]
pub fn expected_policy_version(input: Option<u32>) -> Option<PolicyVersion> {
    input.map(PolicyVersion)
}

/// Parses a person ID. Returns `None` if empty.
///
/// # Errors
/// Fails if it is not 16 bytes long or is all zeros.
pub fn parse_person_id(field: &str, input: &[u8]) -> Result<Option<PersonId>, FieldError> {
    if input.is_empty() {
        return Ok(None);
    }
    let bytes: Result<[u8; PERSON_ID_BYTES], _> = input.try_into();
    let number = bytes.ok().map(u128::from_be_bytes).and_then(NonZeroU128::new);
    number
        .map(|number| Some(PersonId(number)))
        .ok_or_else(|| FieldError::new(field, Problem::InvalidPersonId { bytes: input.len() }))
}

/// Converts a person ID to bytes, which are empty for `None`.
#[must_use]
pub fn person_bytes(person: Option<PersonId>) -> Bytes {
    person.map_or_else(Bytes::new, |person| Bytes::copy_from_slice(&person.0.get().to_be_bytes()))
}

/// Parses a triage level. Returns `None` if unset.
///
/// # Errors
/// Fails if the enum value is undefined.
pub fn parse_triage(field: &str, actual: i32) -> Result<Option<Triage>, FieldError> {
    if actual == 0 {
        return Ok(None);
    }
    parse_enum(field, actual, Triage::from_number).map(Some)
}

/// Converts a legal basis to a message.
#[must_use]
pub fn basis_message(basis: &Basis) -> v1::Basis {
    v1::Basis {
        kind: basis.kind as i32,
        reference: basis.reference,
        policy_version: basis.policy.map(|version| version.0),
    }
}
