//! Checks that all reads of one revision returned the same state, at any node and any time.

use crate::cluster::record::RecordedRead;
use crate::cluster::run::NodeHistory;
use std::collections::BTreeMap;

pub fn check(history: &NodeHistory, reads: &[RecordedRead]) -> Vec<String> {
    let mut states = BTreeMap::from([(history.revision, (history.digest, history.node))]);
    let mut violations = Vec::new();
    for read in reads {
        let (digest, node) = *states.entry(read.revision).or_insert((read.digest, read.node));
        if digest != read.digest {
            let revision = read.revision;
            violations.push(format!(
                "nodes {node} and {} returned different states for revision {revision}",
                read.node
            ));
        }
    }
    violations
}
