//! Checks that storage stays bounded: nodes take checkpoints on their own, purge the log entries
//! that these cover, and delete superseded checkpoints.

use super::Evidence;
use store::limits::CHECKPOINTS_KEPT;

/// Allowance for entries that do not count towards a checkpoint: elections, membership changes, and
/// entries written while one is taken.
const BESIDE: u64 = 60;
/// Allowance for entries that are purged late.
const LINGERING: u64 = 2;

pub fn judge(evidence: &Evidence) -> Vec<String> {
    let mut found = Vec::new();
    for history in &evidence.histories {
        let (node, now, policy) = (history.node, history.log, history.checkpoint);
        // The recovery check already reports a node that never became idle.
        let Some(rested) = evidence.rested.get(&node).copied() else { continue };
        let bare = rested.last.saturating_sub(rested.covered);
        if bare > policy.log_entries + BESIDE {
            let after = policy.log_entries;
            found.push(format!(
                "node {node} should take a checkpoint every {after} entries, but {bare} are \
                 not covered"
            ));
        }
        // A restarted node may have missed a purge, so check only after its next checkpoint.
        let kept = now.covered.saturating_sub(now.purged);
        if now.covered > rested.covered && kept > policy.entries_kept + LINGERING {
            let most = policy.entries_kept;
            found.push(format!("node {node} retains {kept} covered entries instead of {most}"));
        }
        let kept = history.checkpoints;
        if now.covered > rested.covered && kept > CHECKPOINTS_KEPT {
            found.push(format!(
                "node {node} retains {kept} checkpoints instead of {CHECKPOINTS_KEPT}"
            ));
        }
    }
    found
}
