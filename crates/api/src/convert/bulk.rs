//! Conversions for bulk operations. These identify places and commitments by number instead of by
//! name, so converting them needs no view of the ledger.

use crate::convert::booking::overcapacity;
use crate::convert::{place, request};
use crate::input::{FieldError, Problem};
use crate::v1;
use crate::validate::check_count;
use ledger::Operation;
use ledger::limits::{CANDIDATES_MAX, HOLD_ITEMS_MAX, HOLD_SECONDS_DEFAULT};
use ledger::model::{CommitmentId, Place, Revision};
use ledger::operations::{
    Arrive, Cancel, Confirm, Discharge, Extend, Fulfil, Hold, HoldItem, HoldOrBook, NoShow,
    Release, Transfer,
};
use v1::operation::Operation as Asked;

/// Converts a bulk operation message to a ledger operation.
///
/// # Errors
/// Fails if no operation is set or a field is invalid.
pub fn operation(operation: &v1::Operation) -> Result<Operation, FieldError> {
    let kind = operation
        .operation
        .as_ref()
        .ok_or_else(|| FieldError::new("operation", Problem::Missing))?;
    let commitment = |id: &u64| CommitmentId(*id);
    Ok(match kind {
        Asked::Book(input) => Operation::Hold(parse_hold("book", input, HoldOrBook::Book)?),
        Asked::Hold(input) => {
            let terms = HoldOrBook::Hold { seconds: input.hold_seconds };
            Operation::Hold(parse_hold("hold", input, terms)?)
        }
        Asked::Confirm(hold) => Operation::Confirm(Confirm {
            commitment: commitment(&hold.id),
            fencing: fencing_revision(hold),
        }),
        Asked::Release(hold) => Operation::Release(Release {
            commitment: commitment(&hold.id),
            fencing: fencing_revision(hold),
        }),
        Asked::Extend(hold) => Operation::Extend(Extend {
            commitment: commitment(&hold.id),
            fencing: fencing_revision(hold),
            seconds: if hold.hold_seconds == 0 { HOLD_SECONDS_DEFAULT } else { hold.hold_seconds },
        }),
        Asked::Cancel(id) => Operation::Cancel(Cancel { commitment: commitment(id) }),
        Asked::Arrive(id) => Operation::Arrive(Arrive::now(commitment(id))),
        Asked::Discharge(id) => Operation::Discharge(Discharge::now(commitment(id))),
        Asked::Fulfil(id) => Operation::Fulfil(Fulfil { commitment: commitment(id) }),
        Asked::NoShow(id) => Operation::NoShow(NoShow { commitment: commitment(id) }),
        Asked::Transfer(transfer) => Operation::Transfer(Transfer {
            commitment: commitment(&transfer.id),
            candidates: parse_places("transfer", &transfer.candidates)?,
            arrival_seconds: transfer.arrival_seconds,
            routes: None,
            options: None,
        }),
    })
}

const fn fencing_revision(hold: &v1::BulkFenced) -> Revision {
    Revision(hold.fencing)
}

fn parse_hold(outer: &str, input: &v1::BulkTake, terms: HoldOrBook) -> Result<Hold, FieldError> {
    let further = input.further_legs.len();
    if further >= HOLD_ITEMS_MAX {
        let problem = Problem::TooManyItems { actual: further, max: HOLD_ITEMS_MAX - 1 };
        return Err(FieldError::new("further_legs", problem).within(outer));
    }
    let first = HoldItem { candidates: parse_places(outer, &input.candidates)? };
    let others = input.further_legs.iter().enumerate().map(|(index, item)| {
        let candidates = parse_places(outer, &item.candidates)
            .map_err(|error| error.within_item("further_legs", index))?;
        Ok(HoldItem { candidates })
    });
    Ok(Hold {
        items: std::iter::once(Ok(first)).chain(others).collect::<Result<_, FieldError>>()?,
        terms,
        arrival_seconds: input.arrival_seconds,
        person: request::parse_person_id("person", &input.person)
            .map_err(|error| error.within(outer))?,
        overcapacity: overcapacity(&input.overcapacity_reason)
            .map_err(|error| error.within(outer))?,
        triage: request::parse_triage("triage", input.triage)
            .map_err(|error| error.within(outer))?,
        request_consent: input.ask_person,
        allow_conflict: input.another.then_some(true),
        agreed: None,
        visit: None,
        summary: None,
    })
}

fn parse_places<C: FromIterator<Place>>(outer: &str, numbers: &[u64]) -> Result<C, FieldError> {
    let place = |number: &u64| place::from_number("candidates", *number);
    check_count("candidates", numbers.len(), CANDIDATES_MAX)
        .and_then(|()| numbers.iter().map(place).collect())
        .map_err(|error| error.within(outer))
}
