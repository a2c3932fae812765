//! Checks hold expiry against log time: no hold remains or is confirmed once an entry at or after
//! its deadline is applied, and none expires earlier.

use crate::cluster::run::NodeHistory;
use ledger::model::{CommitmentId, Ending, Moment};
use ledger::{Event, EventKind};
use std::collections::BTreeMap;

pub fn check(history: &NodeHistory) -> Vec<String> {
    let mut held: BTreeMap<CommitmentId, Moment> = BTreeMap::new();
    let mut violations = Vec::new();
    for events in history.events.chunk_by(|first, other| first.moment == other.moment) {
        for event in events {
            violations.extend(apply(event, &mut held));
        }
        // Log entries that produce no events do not appear in the journal, so an overdue hold is
        // detected only at the next event.
        if let Some(event) = events.last() {
            violations.extend(check_overdue_holds(&held, event.moment, event.revision.0));
        }
    }
    violations.extend(check_overdue_holds(&held, history.moment, history.revision));
    violations
}

/// Applies an event to the set of holds, and returns a violation if there is one.
fn apply(event: &Event, held: &mut BTreeMap<CommitmentId, Moment>) -> Option<String> {
    let revision = event.revision.0;
    let moment = event.moment;
    match event.kind {
        EventKind::Granted { commitment, booked: false, deadline, .. } => {
            held.insert(commitment, deadline);
            None
        }
        EventKind::Extended { commitment, deadline, .. } => {
            // A booking also gets an `Extended` event, when its patient departs. Bookings are not
            // in `held` and are ignored here.
            if let Some(stored) = held.get_mut(&commitment) {
                *stored = deadline;
            }
            None
        }
        EventKind::Booked { commitment, .. } => {
            held.remove(&commitment).filter(|deadline| *deadline <= moment).map(|deadline| {
                format!(
                    "revision {revision} at {moment} confirms a hold that expired at {deadline}"
                )
            })
        }
        EventKind::Ended { commitment, ending, .. } => held
            .remove(&commitment)
            .filter(|deadline| ending == Ending::Expired && *deadline > moment)
            .map(|deadline| {
                format!(
                    "revision {revision} at {moment} expires a hold that is valid until {deadline}"
                )
            }),
        _ => None,
    }
}

/// Returns a violation if a hold's deadline has passed.
fn check_overdue_holds(
    held: &BTreeMap<CommitmentId, Moment>,
    moment: Moment,
    revision: u64,
) -> Option<String> {
    let (commitment, deadline) = held.iter().find(|(_, deadline)| **deadline <= moment)?;
    Some(format!(
        "at revision {revision}, {moment}, {commitment:?} is still held after its deadline \
         {deadline}"
    ))
}
