//! Resource IDs, and their conversion to and from the services' resource names.
//!
//! An ID contains everything that is needed to find its resource, so nothing is stored for it.

use api::names::{Name, NameField};
use bytes::Bytes;
use ledger::model::{Clues, InstitutionCode};
use uuid::Uuid;

/// The length of a CLUES.
const CLUES_CHARS: usize = 11;

/// The radix of a person ID within a proposal's ID, which would otherwise exceed 64 characters.
const PERSON_RADIX: u32 = 36;

/// Parses a number that consists of digits only.
pub fn number(text: &str) -> Option<u64> {
    if text.bytes().all(|byte| byte.is_ascii_digit()) { text.parse().ok() } else { None }
}

/// Returns whether a text has only the characters of a FHIR ID.
pub fn is_id(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|it| it.is_ascii_alphanumeric() || b"-.".contains(&it))
}

/// Returns the facility's resource name for a CLUES.
pub fn facility_name(id: &str) -> Option<String> {
    Clues::parse(id).ok().map(|clues| Name::Facility(clues.as_str()).to_string())
}

/// Returns the code in an institution's ID.
pub fn institution_code(id: &str) -> Option<String> {
    InstitutionCode::parse(id).map(|code| code.to_string())
}

/// Returns a service's ID, `{clues}-{code}`.
pub fn service_id(name: &str) -> String {
    format!("{}-{}", name.clues(), name.code())
}

/// Returns the resource name for a service's ID.
pub fn service_name(id: &str) -> Option<String> {
    let (facility, code) = split_facility(id)?;
    let is_plain = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
    (!code.is_empty() && code.bytes().all(is_plain))
        .then(|| Name::Service { clues: facility.clues(), code }.to_string())
}

fn split_facility(id: &str) -> Option<(String, &str)> {
    let (clues, rest) = id.split_at_checked(CLUES_CHARS)?;
    Some((facility_name(clues)?, rest.strip_prefix('-')?))
}

/// Returns a person ID as a UUID; `None` for an anonymous patient.
pub fn person_id(person: &[u8]) -> Option<Uuid> {
    Uuid::from_slice(person).ok()
}

/// Returns a person ID as the services take it; empty for none.
pub fn person_bytes(person: Option<Uuid>) -> Bytes {
    person.map(|id| Bytes::copy_from_slice(id.as_bytes())).unwrap_or_default()
}

/// A slot's ID, `{clues}-{agenda}-{index}-{start}`. The start time lets a read go straight to the
/// slot, and makes the ID invalid if a new schedule moves the slot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SlotId {
    /// The slot's resource name.
    pub name: String,
    /// The slot's start, in seconds since 1970.
    pub start_seconds: i64,
}

impl SlotId {
    /// Parses an ID.
    pub fn parse(id: &str) -> Option<Self> {
        let (facility, numbers) = split_facility(id)?;
        let numbers: Vec<u64> = numbers.split('-').map(number).collect::<Option<_>>()?;
        let [agenda, index, start] = numbers[..] else { return None };
        let agenda = u32::try_from(agenda).ok()?;
        let index = u16::try_from(index).ok()?;
        let name =
            Name::Slot { clues: facility.clues(), id: &format!("{agenda}-{index}") }.to_string();
        Some(Self { name, start_seconds: u32::try_from(start).ok()?.into() })
    }
}

impl std::fmt::Display for SlotId {
    fn fmt(&self, to: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let numbers = self.name.id();
        write!(to, "{}-{numbers}-{}", self.name.clues(), self.start_seconds)
    }
}

/// An appointment's ID.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AppointmentId {
    /// A hold or booking, by its number.
    Granted(u64),
    /// A proposal of `$find`. It names the patient, because IHE's `$hold` has no parameter for one.
    Proposed(SlotId, Option<Uuid>),
}

impl AppointmentId {
    /// Parses an ID.
    pub fn parse(id: &str) -> Option<Self> {
        if let Some(number) = number(id) {
            return Some(Self::Granted(number));
        }
        let Some((slot, person)) = id.split_once('.') else {
            return Some(Self::Proposed(SlotId::parse(id)?, None));
        };
        let person = Uuid::from_u128(u128::from_str_radix(person, PERSON_RADIX).ok()?);
        Some(Self::Proposed(SlotId::parse(slot)?, Some(person)))
    }
}

impl std::fmt::Display for AppointmentId {
    fn fmt(&self, to: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Granted(number) => write!(to, "{number}"),
            Self::Proposed(slot, None) => write!(to, "{slot}"),
            Self::Proposed(slot, Some(person)) => {
                let radix = u128::from(PERSON_RADIX);
                let next = |rest: &u128| Some(rest / radix).filter(|rest| *rest > 0);
                let digits: Vec<char> = std::iter::successors(Some(person.as_u128()), next)
                    .filter_map(|rest| char::from_digit((rest % radix) as u32, PERSON_RADIX))
                    .collect();
                write!(to, "{slot}.{}", digits.iter().rev().collect::<String>())
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn longest_proposal_id_fits_and_round_trips() {
        let name = format!("facilities/OCIMB900001/slots/{}-4095", u32::MAX);
        let slot = SlotId { name, start_seconds: u32::MAX.into() };
        for person in [None, Some(Uuid::from_u128(1)), Some(Uuid::max())] {
            let id = AppointmentId::Proposed(slot.clone(), person);
            assert!(id.to_string().len() <= 64, "{id}");
            assert_eq!(AppointmentId::parse(&id.to_string()), Some(id));
        }
    }

    #[test]
    fn malformed_ids_are_rejected() {
        for id in
            ["", "+7", "OCIMB900001", "OCIMB900001-1-2", "OCIMB90000ñ-1-2-3", "OCIMB900001-1-2-3."]
        {
            assert_eq!(AppointmentId::parse(id), None, "{id}");
        }
        for id in ["OCIMB900001", "OCIMB900001-", "OCIMB900001-a/slots/1-1", "OCIMB900001-BED"] {
            assert_eq!(service_name(id), None, "{id}");
        }
    }
}
