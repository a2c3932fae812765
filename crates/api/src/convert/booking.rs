//! Conversions for single hold and booking requests.

use crate::convert::{place, request};
use crate::input::{FieldError, InputError, Problem};
use crate::validate::check_count;
use crate::{free_text, names, time, v1};
use ledger::limits::{CANDIDATES_MAX, HOLD_ITEMS_MAX, REASON_BYTES_MAX};
use ledger::model::{
    CommitmentId, Moment, MoveOptions, Place, Status, Text, VisitFlags, VisitOptions,
};
use ledger::operations::{Hold, HoldItem, HoldOrBook, Transfer};
use ledger::{Granted, View};
use std::sync::Arc;

/// Parses a request to hold places temporarily.
///
/// # Errors
/// Fails if a field is invalid or names an unknown resource.
pub fn parse_hold(view: &View, input: &v1::CreateHoldRequest) -> Result<Hold, InputError> {
    Ok(Hold {
        items: parse_legs(view, &input.legs)?,
        terms: HoldOrBook::Hold { seconds: input.hold_seconds },
        arrival_seconds: input.arrival_seconds,
        person: request::parse_person_id("person", &input.person)?,
        overcapacity: overcapacity(&input.overcapacity_reason)?,
        triage: request::parse_triage("triage", input.triage)?,
        request_consent: input.ask_person,
        allow_conflict: input.another.then_some(true),
        agreed: parse_agreed_time(input.agreed_time.as_ref())?,
        summary: None,
        visit: input.visit.and_then(visit_options),
    })
}

/// Parses a request to book places without a prior hold.
///
/// # Errors
/// Fails if a field is invalid or names an unknown resource.
pub fn parse_book_request(view: &View, input: &v1::BookRequest) -> Result<Hold, InputError> {
    Ok(Hold {
        items: parse_legs(view, &input.legs)?,
        terms: HoldOrBook::Book,
        arrival_seconds: input.arrival_seconds,
        person: request::parse_person_id("person", &input.person)?,
        overcapacity: overcapacity(&input.overcapacity_reason)?,
        triage: request::parse_triage("triage", input.triage)?,
        request_consent: false,
        allow_conflict: input.another.then_some(true),
        agreed: parse_agreed_time(input.agreed_time.as_ref())?,
        summary: None,
        visit: input.visit.and_then(visit_options),
    })
}

/// Returns `None` if no option is set.
fn visit_options(input: v1::VisitOptions) -> Option<Arc<VisitOptions>> {
    let options = VisitOptions {
        flags: VisitFlags { silent: input.silent, walk_in: input.walk_in, ..VisitFlags::default() },
        overbook: input.walk_in,
        reject_second_visit: input.reject_second_visit,
    };
    (options != VisitOptions::default()).then(|| Arc::new(options))
}

fn parse_agreed_time(input: Option<&prost_types::Timestamp>) -> Result<Option<Moment>, FieldError> {
    input.map(|agreed| time::moment("agreed_time", agreed)).transpose()
}

/// Parses a request to transfer a booking.
///
/// # Errors
/// Fails if a field is invalid or names an unknown resource.
pub fn parse_transfer(
    view: &View,
    input: &v1::TransferBookingRequest,
) -> Result<Transfer, InputError> {
    let options = MoveOptions { overbook: input.overbook, keep_arrival: input.keep_arrival };
    Ok(Transfer {
        commitment: names::commitment("name", &input.name)?,
        candidates: parse_candidates(view, &input.candidates)?,
        arrival_seconds: input.arrival_seconds,
        routes: None,
        options: (options != MoveOptions::default()).then_some(options),
    })
}

/// Parses the justification for exceeding capacity. An empty string means that overcapacity is not
/// allowed.
pub(crate) fn overcapacity(input: &str) -> Result<Option<Text<REASON_BYTES_MAX>>, FieldError> {
    if input.is_empty() { Ok(None) } else { parse_reason("overcapacity_reason", input).map(Some) }
}

/// Parses a free-text reason.
///
/// # Errors
/// Fails if it is empty, is too long, or contains control characters or a personal identifier.
pub fn parse_reason(field: &str, input: &str) -> Result<Text<REASON_BYTES_MAX>, FieldError> {
    if input.is_empty() {
        return Err(FieldError::new(field, Problem::Missing));
    }
    free_text::read(field, input)
}

fn parse_legs<C: FromIterator<HoldItem>>(view: &View, input: &[v1::Leg]) -> Result<C, InputError> {
    check_count("legs", input.len(), HOLD_ITEMS_MAX)?;
    let parse = |(index, item): (usize, &v1::Leg)| {
        let candidates = parse_candidates(view, &item.candidates)
            .map_err(|error| error.within_item("legs", index))?;
        Ok(HoldItem::new(candidates))
    };
    input.iter().enumerate().map(parse).collect()
}

pub(crate) fn parse_candidates(view: &View, input: &[v1::Place]) -> Result<Vec<Place>, InputError> {
    check_count("candidates", input.len(), CANDIDATES_MAX)?;
    let parse = |(index, place): (usize, &v1::Place)| {
        place::from_message(view, place).map_err(|error| error.within_item("candidates", index))
    };
    input.iter().enumerate().map(parse).collect()
}

/// Converts the places that the ledger granted to messages. `choice_of(item, candidate)` must
/// return the place that the original request listed as that candidate of that item.
#[must_use]
pub fn grant_messages(
    view: &View,
    granted: &Granted,
    status: Status,
    choice_of: impl Fn(usize, usize) -> Option<Place>,
) -> Vec<v1::Grant> {
    let item_count = usize::from(granted.items).min(granted.choices.len());
    let grant = |item: usize| {
        let choice = granted.choices[item];
        let id = CommitmentId(granted.first.0.saturating_add(item as u64));
        let chosen = choice_of(item, usize::from(choice));
        v1::Grant {
            name: names::commitment_name(status, id),
            id: id.0,
            choice: choice.into(),
            place: chosen
                .map_or_else(String::new, |chosen_place| names::place_name(view, chosen_place)),
            place_number: chosen.map_or(0, place::number),
        }
    };
    (0..item_count).map(grant).collect()
}
