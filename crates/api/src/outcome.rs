//! Per-command outcomes for batch and streaming responses.

use crate::convert::request;
use crate::input::InputError;
use crate::{reason, v1};
use ledger::model::Revision;
use ledger::{Applied, Done, Granted, Outcome, Rejection};
use v1::ErrorReason;

/// Converts the outcome of one command to a message.
#[must_use]
pub fn message(sequence: u64, applied: &Applied) -> v1::Outcome {
    match &applied.outcome {
        Outcome::Rejected(rejection) => rejected(sequence, applied.revision, rejection),
        Outcome::Done(done) => {
            let mut outcome =
                v1::Outcome { sequence, revision: applied.revision.0, ..Default::default() };
            match done {
                Done::Empty => {}
                Done::Series { first, .. } => outcome.commitment = Some(first.0),
                Done::Facility(id) => outcome.facility = Some(id.0),
                Done::Agenda(id) => outcome.agenda = Some(id.0),
                Done::Granted(granted) => {
                    outcome.commitment = Some(granted.first.0);
                    outcome.fencing = granted.fencing.0;
                    outcome.choices = chosen_indices(granted);
                }
                Done::Stale { sequence } => outcome.newest_sequence = Some(*sequence),
                Done::Proposed { beds } => outcome.proposed_beds = Some(*beds),
                Done::ClaimHeld { registered } => outcome.claim_held_above = Some(*registered),
                Done::Overcommitted { by } => outcome.overcommitted = Some(*by),
                Done::Person(id) => outcome.person = request::person_bytes(Some(*id)),
                Done::DeathUndone(undone) => {
                    outcome.person = request::person_bytes(Some(undone.person))
                }
                Done::FeedApplied { changed, unknown } => {
                    outcome.changed = Some(*changed);
                    outcome.unknown = Some(*unknown);
                }
                Done::Consent(id) => outcome.number = Some(id.0),
                Done::Withdrawn { kept, released, undecided } => {
                    outcome.changed = Some(*kept);
                    outcome.released = Some(*released);
                    outcome.undecided = Some(*undecided);
                }
                Done::Order(id) => outcome.number = Some(id.0),
                Done::Recorded { id } => outcome.number = Some(*id),
                Done::Policy(version) => outcome.number = Some(version.0.into()),
                Done::Referral { referral, commitment, .. }
                | Done::ReferralRepeated { referral, commitment, .. } => {
                    outcome.number = Some(referral.0);
                    outcome.commitment = commitment.map(|id| id.0);
                }
            }
            outcome
        }
    }
}

/// Builds the outcome of a command that the ledger rejected.
#[must_use]
pub fn rejected(sequence: u64, revision: Revision, rejection: &Rejection) -> v1::Outcome {
    v1::Outcome {
        sequence,
        revision: revision.0,
        reason: reason::from_rejection(rejection).into(),
        metadata: reason::metadata(rejection),
        ..Default::default()
    }
}

/// Builds the outcome of a command that was rejected before it reached the ledger.
#[must_use]
pub fn rejected_before_ledger(sequence: u64, reason: ErrorReason) -> v1::Outcome {
    v1::Outcome { sequence, reason: reason.into(), ..Default::default() }
}

/// Builds the outcome of a command with invalid input.
#[must_use]
pub fn invalid_input(sequence: u64, error: &InputError) -> v1::Outcome {
    let (reason, field, problem) = match error {
        InputError::Field(error) => {
            (ErrorReason::InvalidArgument, error.field.clone(), error.problem.texts().en)
        }
        InputError::UnknownResource { field, name, rejection } => {
            (reason::from_rejection(rejection), field.clone(), format!("{name} does not exist"))
        }
    };
    let metadata =
        [("field", field), ("problem", problem)].map(|(key, value)| (key.to_owned(), value)).into();
    v1::Outcome { metadata, ..rejected_before_ledger(sequence, reason) }
}

/// Returns the index of the chosen candidate for each item, or an empty list if the first was
/// always chosen.
fn chosen_indices(granted: &Granted) -> Vec<u32> {
    let chosen = &granted.choices[..usize::from(granted.items).min(granted.choices.len())];
    if chosen.iter().all(|choice| *choice == 0) {
        return Vec::new();
    }
    chosen.iter().map(|choice| u32::from(*choice)).collect()
}
