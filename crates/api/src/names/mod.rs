//! Parsing and formatting of resource names (AIP-122).
//!
//! | name | resource |
//! |---|---|
//! | `institutions/{code}` | an institution |
//! | `facilities/{clues}` | a facility, by any of its codes |
//! | `facilities/{clues}/services/{code}` | a service; as a place, one of its beds |
//! | `facilities/{clues}/slots/{agenda}-{index}` | a slot |
//! | `facilities/{clues}/practitioners/{number}` | a practitioner |
//! | `holds/{id}`, `bookings/{id}` | a hold, a booking |
//! | `referrals/{id}`, `incidents/{id}` | a referral, an incident |
//! | `studies/{id}`, `lines/{id}` | a study, a prescription line |
//! | `documents/{id}`, `documentRequests/{id}` | a pointer to a document, a request for one |
//! | `attachments/{id}` | a file |

mod name;

pub use name::{Name, NameField};

use crate::input::{FieldError, InputError, Problem};
use ledger::model::{
    AgendaId, AttachmentId, Clues, CommitmentId, DocumentId, DocumentRequestId, FacilityId,
    IncidentId, InstitutionCode, LineId, Place, ReferralId, ServiceCode, ServiceId, SessionId,
    SlotId, Status, StudyId,
};
use ledger::{Rejection, View};

const FACILITY_PATTERN: &str = "facilities/{clues}";
const SERVICE_PATTERN: &str = "facilities/{clues}/services/{code}";
const SLOT_PATTERN: &str = "facilities/{clues}/slots/{agenda}-{index}";
const PLACE_PATTERN: &str =
    "facilities/{clues}/services/{code} or facilities/{clues}/slots/{agenda}-{index}";
const COMMITMENT_PATTERN: &str = "bookings/{id} or holds/{id}";
const REFERRAL_PATTERN: &str = "referrals/{id}";
const INSTITUTION_PATTERN: &str = "institutions/{code}";

/// The name under which a node reports the start and the end of every suspension to live pages.
pub const ALL_SUSPENSIONS: &str = "facilities/-/suspensions";

/// Extracts the CLUES from a facility name.
///
/// # Errors
/// Fails if the name is malformed.
pub fn clues(field: &str, name: &str) -> Result<Clues, FieldError> {
    let code =
        name.strip_prefix("facilities/").filter(|code| !code.contains('/')).ok_or_else(|| {
            FieldError::new(field, Problem::MalformedName { pattern: FACILITY_PATTERN })
        })?;
    Clues::parse(code).map_err(|error| FieldError::new(field, Problem::InvalidClues(error)))
}

/// Resolves a facility name.
///
/// # Errors
/// Fails if the name is malformed or unknown.
pub fn facility(view: &View, field: &str, name: &str) -> Result<FacilityId, InputError> {
    let clues = clues(field, name)?;
    view.resolve_clues(&clues)
        .ok_or_else(|| InputError::unknown(field, name, Rejection::UnknownFacility))
}

/// Resolves the name of a facility that is being, or has been, merged into `into`. After the merge,
/// the merged facility's code normally resolves to `into`. This function still returns the merged
/// facility's own ID, so that a retried merge request is identical to the original.
///
/// # Errors
/// Same as [`facility`].
pub fn merge_source(
    view: &View,
    field: &str,
    name: &str,
    into: FacilityId,
) -> Result<FacilityId, InputError> {
    let code = clues(field, name)?;
    let resolved = facility(view, field, name)?;
    if resolved != into {
        return Ok(resolved);
    }
    let mut facilities = view.facilities_from(FacilityId(0));
    let former = facilities.find(|(_, facility)| facility.clues == code);
    Ok(former.map_or(resolved, |(id, _)| id))
}

/// Resolves a service name.
///
/// # Errors
/// Fails if the name is malformed or unknown.
pub fn service(view: &View, field: &str, name: &str) -> Result<ServiceId, InputError> {
    let parts = name.split_once("/services/");
    let (facility_name, code) = parts.ok_or_else(|| {
        FieldError::new(field, Problem::MalformedName { pattern: SERVICE_PATTERN })
    })?;
    let id = facility(view, field, facility_name)?;
    let code = ServiceCode::parse(code)
        .ok_or_else(|| FieldError::new(field, Problem::InvalidServiceCode))?;
    view.facility(id)
        .and_then(|facility| facility.service(&code))
        .ok_or_else(|| InputError::unknown(field, name, Rejection::UnknownService))
}

/// Resolves a place name: a bed of a service, or a slot.
///
/// # Errors
/// Fails if the name is malformed or unknown.
pub fn place(view: &View, field: &str, name: &str) -> Result<Place, InputError> {
    if name.contains("/services/") {
        return service(view, field, name).map(Place::Bed);
    }
    let Some((facility_name, numbers)) = name.split_once("/slots/") else {
        return Err(
            FieldError::new(field, Problem::MalformedName { pattern: PLACE_PATTERN }).into()
        );
    };
    let id = facility(view, field, facility_name)?;
    let slot = parse_slot_id(numbers)
        .ok_or_else(|| FieldError::new(field, Problem::MalformedName { pattern: SLOT_PATTERN }))?;
    // If this view lacks the agenda, the agenda may have ended or may be newer than the view.
    // Accept the name: the ledger checks the slot, and tries the next candidate if it does not
    // exist.
    let service = view.agenda(slot.agenda).and_then(|agenda| view.service(agenda.service));
    if service.is_some_and(|service| service.facility != id) {
        return Err(InputError::unknown(field, name, Rejection::UnknownAgenda));
    }
    Ok(Place::Slot(slot))
}

fn parse_slot_id(text: &str) -> Option<SlotId> {
    let (agenda, index) = text.split_once('-')?;
    Some(SlotId { agenda: AgendaId(parse_digits(agenda)?), index: parse_digits(index)? })
}

/// Parses a number that consists of digits only, without sign or spaces.
fn parse_digits<T: std::str::FromStr>(text: &str) -> Option<T> {
    if !text.bytes().all(|b| b.is_ascii_digit()) {
        return None;
    }
    text.parse().ok()
}

/// Extracts the ID from a hold or booking name.
///
/// # Errors
/// Fails if the name is malformed.
pub fn commitment(field: &str, name: &str) -> Result<CommitmentId, FieldError> {
    match Name::parse(name) {
        Some(Name::Booking(id) | Name::Hold(id)) => Ok(CommitmentId(id)),
        _ => Err(FieldError::new(field, Problem::MalformedName { pattern: COMMITMENT_PATTERN })),
    }
}

/// Extracts the ID from a referral name.
///
/// # Errors
/// Fails if the name is malformed.
pub fn referral(field: &str, name: &str) -> Result<ReferralId, FieldError> {
    match Name::parse(name) {
        Some(Name::Referral(id)) => Ok(ReferralId(id)),
        _ => Err(FieldError::new(field, Problem::MalformedName { pattern: REFERRAL_PATTERN })),
    }
}

/// The ID of a resource whose name is a collection and a number.
pub trait Numbered: From<u64> + Into<u64> {
    /// The form of the name, such as `studies/{id}`.
    const PATTERN: &'static str;

    /// Returns the part of the name before the number.
    #[must_use]
    fn prefix() -> &'static str {
        Self::PATTERN.trim_end_matches("{id}")
    }
}

/// Returns the label of a wristband: the incident's number, then the patient's.
#[must_use]
pub fn wristband(incident: IncidentId, number: u16) -> String {
    format!("{incident}-{number:03}")
}

impl Numbered for IncidentId {
    const PATTERN: &'static str = "incidents/{id}";
}

impl Numbered for SessionId {
    const PATTERN: &'static str = "sessions/{id}";
}

impl Numbered for StudyId {
    const PATTERN: &'static str = "studies/{id}";
}

impl Numbered for LineId {
    const PATTERN: &'static str = "lines/{id}";
}

impl Numbered for DocumentId {
    const PATTERN: &'static str = "documents/{id}";
}

impl Numbered for AttachmentId {
    const PATTERN: &'static str = "attachments/{id}";
}

impl Numbered for DocumentRequestId {
    const PATTERN: &'static str = "documentRequests/{id}";
}

/// Extracts the ID from the name of a study, line, document or document request.
///
/// # Errors
/// Fails if the name is malformed.
pub fn numbered<T: Numbered>(field: &str, name: &str) -> Result<T, FieldError> {
    let number = name.strip_prefix(T::prefix()).and_then(parse_digits::<u64>).map(T::from);
    number.ok_or_else(|| FieldError::new(field, Problem::MalformedName { pattern: T::PATTERN }))
}

/// Returns the name of a study, line, document or document request.
#[must_use]
pub fn numbered_name<T: Numbered>(id: T) -> String {
    format!("{}{}", T::prefix(), id.into())
}

/// Extracts the code from an institution name.
///
/// # Errors
/// Fails if the name is malformed.
pub fn institution(field: &str, name: &str) -> Result<InstitutionCode, FieldError> {
    let code = name.strip_prefix("institutions/").ok_or_else(|| {
        FieldError::new(field, Problem::MalformedName { pattern: INSTITUTION_PATTERN })
    })?;
    InstitutionCode::parse(code).ok_or_else(|| FieldError::new(field, Problem::InvalidInstitution))
}

/// Returns an institution's resource name.
#[must_use]
pub fn institution_name(code: InstitutionCode) -> String {
    ["institutions/", code.as_str()].concat()
}

/// Returns a facility's resource name, or an empty string if it is unknown.
#[must_use]
pub fn facility_name(view: &View, id: FacilityId) -> String {
    facility_name_with_capacity(view, id, 0)
}

/// Returns a facility's resource name, with room to append `extra_bytes` without reallocating.
fn facility_name_with_capacity(view: &View, id: FacilityId, extra_bytes: usize) -> String {
    let Some(facility) = view.facility(id) else { return String::new() };
    let prefix = "facilities/";
    let clues = facility.clues.as_str();
    let mut name = String::with_capacity(prefix.len() + clues.len() + extra_bytes);
    name.push_str(prefix);
    name.push_str(clues);
    name
}

/// Returns a service's resource name, or an empty string if it is unknown.
#[must_use]
pub fn service_name(view: &View, id: ServiceId) -> String {
    let Some(service) = view.service(id) else {
        return String::new();
    };
    let infix = "/services/";
    let code = service.code.as_str();
    let mut name = facility_name_with_capacity(view, service.facility, infix.len() + code.len());
    name.push_str(infix);
    name.push_str(code);
    name
}

/// Returns a place's resource name, or an empty string if it is unknown or has been evicted.
#[must_use]
pub fn place_name(view: &View, place: Place) -> String {
    match place {
        Place::Bed(service) => service_name(view, service),
        Place::Slot(slot) => {
            let Some(agenda) = view.agenda(slot.agenda) else { return String::new() };
            let longest = "/slots/4294967295-65535".len();
            let mut name = facility_name_with_capacity(view, agenda.facility, longest);
            // Avoid `write!`, because a search's response has dozens of these names.
            let mut digits = itoa::Buffer::new();
            name.push_str("/slots/");
            name.push_str(digits.format(slot.agenda.0));
            name.push('-');
            name.push_str(digits.format(slot.index));
            name
        }
    }
}

/// Returns the resource name of a hold or booking, depending on its status.
#[must_use]
pub fn commitment_name(status: Status, id: CommitmentId) -> String {
    if is_hold(status) { hold_name(id) } else { booking_name(id) }
}

/// Returns whether a commitment with this status was never booked.
pub(crate) const fn is_hold(status: Status) -> bool {
    use ledger::model::Ending;
    matches!(status, Status::Held | Status::Ended(Ending::Released | Ending::Expired))
}

/// Returns a hold's resource name.
#[must_use]
pub fn hold_name(id: CommitmentId) -> String {
    Name::Hold(id.0).to_string()
}

/// Returns a booking's resource name.
#[must_use]
pub fn booking_name(id: CommitmentId) -> String {
    Name::Booking(id.0).to_string()
}

/// Returns a referral's resource name.
#[must_use]
pub fn referral_name(id: ReferralId) -> String {
    Name::Referral(id.0).to_string()
}

#[cfg(test)]
pub(crate) mod tests;

/// Returns the last segment of a resource name, such as the code in `facilities/{code}`.
#[must_use]
pub fn last_segment(name: &str) -> &str {
    name.rsplit('/').next().unwrap_or(name)
}
