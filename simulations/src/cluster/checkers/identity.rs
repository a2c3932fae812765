//! Checks that no personal identifier appears on a disk or in a message. Every byte is scanned for
//! canaries: the known names and CURPs that the simulated clients send. Also checks that the test
//! is not vacuous: at least one person must have been linked to such an identifier.

use crate::cluster::run::NodeHistory;
use ledger::EventKind;

/// Maximum number of leaks to report.
const LEAKS_REPORTED_MAX: usize = 3;

pub fn check(history: &NodeHistory, leaks: &[String]) -> Vec<String> {
    let mut violations: Vec<_> = leaks.iter().take(LEAKS_REPORTED_MAX).cloned().collect();
    let linked = |kind: &EventKind| matches!(kind, EventKind::PersonLinked { .. });
    if !history.events.iter().any(|event| linked(&event.kind)) {
        violations.push(String::from("no person was linked, so nothing could have leaked"));
    }
    violations
}
