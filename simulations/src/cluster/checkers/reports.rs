//! Checks that an older ward report never replaces a newer one.
//!
//! It does not check whether a ward has more commitments than beds, because that can happen briefly
//! even if the ward reports correctly. While a report is in transit, a bed that it counts as taken
//! may be released and granted again. Only the ward's next report reflects that.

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
