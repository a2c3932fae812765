//! Checks that no personal identifier appears on a disk or in a message, by scanning every byte for
//! the canary names and CURPs. Also checks that the test is not vacuous: links must have been made
//! from them.

use crate::cluster::run::History;
use ledger::EventKind;

/// Maximum number of leaks to report.
const REPORTED_MAX: usize = 3;

pub fn check(history: &History, leaks: &[String]) -> Vec<String> {
    let mut violations: Vec<_> = leaks.iter().take(REPORTED_MAX).cloned().collect();
    let linked = |kind: &EventKind| matches!(kind, EventKind::PersonLinked { .. });
    if !history.events.iter().any(|event| linked(&event.kind)) {
        violations.push(String::from("no person was linked, so nothing could have leaked"));
    }
    violations
}
