//! Checks that no personal identifier appears on a disk or in a message, by scanning every byte for
//! the canary names and CURPs. Also checks that the test is not vacuous: links must have been made
//! from them.

use crate::cluster::run::History;
use ledger::Happening;

/// Maximum number of leaks to report.
const TOLD_MAX: usize = 3;

pub fn judge(agreed: &History, leaks: &[String]) -> Vec<String> {
    let mut found: Vec<_> = leaks.iter().take(TOLD_MAX).cloned().collect();
    let linked = |happening: &Happening| matches!(happening, Happening::PersonLinked { .. });
    if !agreed.events.iter().any(|event| linked(&event.happening)) {
        found.push(String::from("no person was linked, so nothing could have leaked"));
    }
    found
}
