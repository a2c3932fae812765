//! Conversions for single hold and booking requests.

use crate::convert::{place, request};
use crate::input::{FieldError, InputError, Problem};
use crate::{free_text, names, v1};
use ledger::limits::{CANDIDATES_MAX, LEGS_MAX, REASON_BYTES_MAX};
use ledger::model::{Added, CommitmentId, Feature, Place, Status, Text};
use ledger::operations::{Hold, Leg, Terms, Transfer};
use ledger::{Granted, View};

/// Parses a request to hold places temporarily.
///
/// # Errors
/// Fails if a field is invalid or names an unknown resource.
pub fn hold(view: &View, given: &v1::CreateHoldRequest) -> Result<Hold, InputError> {
    Ok(Hold {
        legs: legs(view, &given.legs)?,
        terms: Terms::Hold { seconds: given.hold_seconds },
        arrival_seconds: given.arrival_seconds,
        person: request::person("person", &given.person)?,
        overcapacity: overcapacity(&given.overcapacity_reason)?,
        triage: request::triage("triage", given.triage)?,
        asks: given.ask_person,
        another: another(view, given.another),
    })
}

/// Parses a request to book places without a prior hold.
///
/// # Errors
/// Fails if a field is invalid or names an unknown resource.
pub fn book(view: &View, given: &v1::BookRequest) -> Result<Hold, InputError> {
    Ok(Hold {
        legs: legs(view, &given.legs)?,
        terms: Terms::Book,
        arrival_seconds: given.arrival_seconds,
        person: request::person("person", &given.person)?,
        overcapacity: overcapacity(&given.overcapacity_reason)?,
        triage: request::triage("triage", given.triage)?,
        asks: false,
        another: another(view, given.another),
    })
}

/// Converts the flag that allows a second, conflicting booking. It is omitted at feature levels
/// that do not reject such conflicts.
fn another(view: &View, given: bool) -> Added<bool> {
    Added((given && view.level().supports(Feature::PatientConflicts)).then_some(true))
}

/// Parses a request to transfer a booking.
///
/// # Errors
/// Fails if a field is invalid or names an unknown resource.
pub fn transfer(view: &View, given: &v1::TransferBookingRequest) -> Result<Transfer, InputError> {
    Ok(Transfer {
        commitment: names::commitment("name", &given.name)?,
        candidates: candidates(view, &given.candidates)?,
        arrival_seconds: given.arrival_seconds,
    })
}

/// Parses the justification for exceeding capacity. An empty string means that overcapacity is not
/// allowed.
pub(crate) fn overcapacity(given: &str) -> Result<Option<Text<REASON_BYTES_MAX>>, FieldError> {
    if given.is_empty() { Ok(None) } else { reason("overcapacity_reason", given).map(Some) }
}

/// Parses a free-text reason.
///
/// # Errors
/// Fails if it is empty, is too long, or contains control characters or a personal identifier.
pub fn reason(field: &str, given: &str) -> Result<Text<REASON_BYTES_MAX>, FieldError> {
    if given.is_empty() {
        return Err(FieldError::new(field, Problem::Missing));
    }
    free_text::read(field, given)
}

fn legs(view: &View, given: &[v1::Leg]) -> Result<Vec<Leg>, InputError> {
    count("legs", given.len(), LEGS_MAX)?;
    let read = |(index, leg): (usize, &v1::Leg)| {
        let candidates = candidates(view, &leg.candidates);
        let candidates = candidates.map_err(|error| error.item("legs", index))?;
        Ok(Leg { candidates })
    };
    given.iter().enumerate().map(read).collect()
}

pub(crate) fn candidates(view: &View, given: &[v1::Place]) -> Result<Vec<Place>, InputError> {
    count("candidates", given.len(), CANDIDATES_MAX)?;
    let read = |(index, place): (usize, &v1::Place)| {
        place::from_message(view, place).map_err(|error| error.item("candidates", index))
    };
    given.iter().enumerate().map(read).collect()
}

pub(crate) fn count(field: &str, given: usize, max: usize) -> Result<(), FieldError> {
    match given {
        0 => Err(FieldError::new(field, Problem::Missing)),
        _ if given > max => Err(FieldError::new(field, Problem::Count { given, max })),
        _ => Ok(()),
    }
}

/// Converts granted places to messages. `choice_of` looks up a candidate by its item and candidate
/// indexes in the request.
#[must_use]
pub fn grants(
    view: &View,
    granted: &Granted,
    status: Status,
    choice_of: impl Fn(usize, usize) -> Option<Place>,
) -> Vec<v1::Grant> {
    let legs = usize::from(granted.legs).min(granted.choices.len());
    let grant = |leg: usize| {
        let choice = granted.choices[leg];
        let id = CommitmentId(granted.first.0.saturating_add(leg as u64));
        let taken = choice_of(leg, usize::from(choice));
        v1::Grant {
            name: names::commitment_name(status, id),
            id: id.0,
            choice: choice.into(),
            place: taken.map_or_else(String::new, |at| names::place_name(view, at)),
            place_number: taken.map_or(0, place::number),
        }
    };
    (0..legs).map(grant).collect()
}
