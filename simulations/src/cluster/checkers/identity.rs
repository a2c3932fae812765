//! What people are called outside is on no disk and in no message: names and CURPs that are planted
//! at the edge are looked for in every byte. And nothing is looked for in vain: links were made of
//! them and envelopes hold them.

use crate::cluster::run::History;
use ledger::Happening;

/// Leaks that are told of.
const TOLD_MAX: usize = 3;

pub fn judge(agreed: &History, leaks: &[String]) -> Vec<String> {
    let mut found: Vec<_> = leaks.iter().take(TOLD_MAX).cloned().collect();
    let linked = |happening: &Happening| matches!(happening, Happening::PersonLinked { .. });
    if !agreed.events.iter().any(|event| linked(&event.happening)) {
        found.push(String::from("nobody was linked to anything: there was nothing to leak"));
    }
    found
}
