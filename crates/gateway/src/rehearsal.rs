//! Tries a command without committing it.

use ledger::model::Moment;
use ledger::{Command, Event, Ledger, Outcome, Rejection};

/// Applies a command to a copy of the ledger, which is never stored.
pub(crate) fn apply_to_copy(
    ledger: &mut Ledger,
    command: &Command,
    now: Moment,
    events: &mut Vec<Event>,
) -> Result<(), Rejection> {
    match ledger.apply(now, std::slice::from_ref(command), events).pop().map(|it| it.outcome) {
        Some(Outcome::Rejected(rejection)) => Err(rejection),
        _ => Ok(()),
    }
}
