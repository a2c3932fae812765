//! Recomputes a routing decision's costs from its recorded inputs.

use crate::search::cost_message;
use api::v1;
use ledger::View;
use ledger::model::Decision;

/// Adds the recomputed costs and the check result to a decision's message.
pub(crate) fn add_recomputed_costs(view: &View, decision: &Decision, message: &mut v1::Decision) {
    let Some(rows) = router::recompute_costs(view, decision) else {
        message.check = v1::DecisionCheck::PolicyUnknown.into();
        return;
    };
    let is_valid = router::is_sorted_by_cost(decision) && rows.iter().all(|row| row.matches);
    let check = if is_valid { v1::DecisionCheck::Holds } else { v1::DecisionCheck::Broken };
    message.check = check.into();
    for (row, recomputed) in message.rows.iter_mut().zip(&rows) {
        row.cost = Some(cost_message(&recomputed.cost));
    }
}
