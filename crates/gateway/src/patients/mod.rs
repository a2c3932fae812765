//! A facility's own patients: finding, registering, correcting and merging them. The `matching`
//! crate decides who is who.

pub(crate) mod comparison;
pub(crate) mod directory;
pub(crate) mod enrolment;
pub(crate) mod entry;
pub(crate) mod identity_change;
pub(crate) mod profile;
mod query;
pub(crate) mod register;
pub(crate) mod roster;
mod scan;
pub(crate) mod search;
pub(crate) mod update;

use api::convert::request;
use api::{FieldError, Problem};
use ledger::model::PersonId;

pub(crate) fn required_person(field: &str, input: &[u8]) -> Result<PersonId, FieldError> {
    request::parse_person_id(field, input)?.ok_or_else(|| FieldError::new(field, Problem::Missing))
}
