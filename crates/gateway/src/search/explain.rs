//! Recomputes a routing decision's costs from its recorded inputs.

use crate::search::cost;
use ledger::View;
use ledger::model::Decision;
use wire::v1;

/// Adds the recomputed costs and the check result to a decision's message.
pub(crate) fn check(view: &View, decision: &Decision, told: &mut v1::Decision) {
    let Some(rows) = router::recompute(view, decision) else {
        told.check = v1::DecisionCheck::PolicyUnknown.into();
        return;
    };
    let holds = router::is_ordered(decision) && rows.iter().all(|row| row.holds);
    let check = if holds { v1::DecisionCheck::Holds } else { v1::DecisionCheck::Broken };
    told.check = check.into();
    for (row, found) in told.rows.iter_mut().zip(&rows) {
        row.cost = Some(cost(&found.cost));
    }
}
