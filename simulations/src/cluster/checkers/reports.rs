//! Checks that an older ward report never replaces a newer one.
//!
//! It does not check for *overcommitted* wards, because a correct ward may be overcommitted for a
//! while: a bed that the ward counted as taken may have been released and granted again before its
//! report arrived, which only its next report shows.

use ledger::model::ServiceId;
use ledger::{Event, EventKind};
use std::collections::BTreeMap;

pub fn check(events: &[Event]) -> Vec<String> {
    let mut last: BTreeMap<ServiceId, u64> = BTreeMap::new();
    let mut violations = Vec::new();
    for event in events {
        let revision = event.revision.0;
        if let EventKind::BedsChanged { service, sequence, .. } = event.kind {
            let previous = last.insert(service, sequence).unwrap_or(0);
            if sequence < previous {
                violations.push(format!(
                    "revision {revision}: {service:?} goes back from report {previous} to \
                     {sequence}"
                ));
            }
        }
    }
    violations
}
