//! Checks hold expiry against log time: no hold remains or is confirmed once an entry at or after
//! its deadline is applied, and none expires earlier.

use crate::cluster::run::History;
use ledger::model::{CommitmentId, Ending, Moment};
use ledger::{Event, Happening};
use std::collections::BTreeMap;

pub fn judge(agreed: &History) -> Vec<String> {
    let mut held: BTreeMap<CommitmentId, Moment> = BTreeMap::new();
    let mut found = Vec::new();
    for events in agreed.events.chunk_by(|one, other| one.moment == other.moment) {
        for event in events {
            found.extend(note(event, &mut held));
        }
        // Entries without events are invisible here, so an overdue hold is detected at the next
        // event.
        if let Some(event) = events.last() {
            found.extend(overdue(&held, event.moment, event.revision.0));
        }
    }
    found.extend(overdue(&held, agreed.moment, agreed.revision));
    found
}

/// Applies an event to the set of holds, and returns a violation if there is one.
fn note(event: &Event, held: &mut BTreeMap<CommitmentId, Moment>) -> Option<String> {
    let (revision, moment) = (event.revision.0, event.moment);
    match event.happening {
        Happening::Granted { commitment, booked: false, deadline, .. } => {
            held.insert(commitment, deadline);
            None
        }
        Happening::Extended { commitment, deadline } => {
            // Bookings are extended too, when the patient has departed. They are not in `held`.
            if let Some(known) = held.get_mut(&commitment) {
                *known = deadline;
            }
            None
        }
        Happening::Booked { commitment, .. } => {
            held.remove(&commitment).filter(|deadline| *deadline <= moment).map(|deadline| {
                format!(
                    "revision {revision} at {moment} confirms a hold that expired at {deadline}"
                )
            })
        }
        Happening::Ended { commitment, ending, .. } => held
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
fn overdue(held: &BTreeMap<CommitmentId, Moment>, moment: Moment, revision: u64) -> Option<String> {
    let (commitment, deadline) = held.iter().find(|(_, deadline)| **deadline <= moment)?;
    Some(format!(
        "at revision {revision}, {moment}, {commitment:?} is still held after its deadline \
         {deadline}"
    ))
}
