//! Checks that all reads of one revision returned the same state, at any node and any time.

use crate::cluster::record::Seen;
use crate::cluster::run::History;
use std::collections::BTreeMap;

pub fn judge(agreed: &History, seen: &[Seen]) -> Vec<String> {
    let mut states = BTreeMap::from([(agreed.revision, (agreed.digest, agreed.node))]);
    let mut found = Vec::new();
    for one in seen {
        let (digest, node) = *states.entry(one.revision).or_insert((one.digest, one.node));
        if digest != one.digest {
            let revision = one.revision;
            found.push(format!(
                "nodes {node} and {} returned different states for revision {revision}",
                one.node
            ));
        }
    }
    found
}
