//! Ranks an emergency's candidates again in the commit. Concurrent searches, on any node, see the
//! same queues; only the log orders them.

use super::offering::Offering;
use crate::model::{Place, Referral};
use crate::rejection::Rejection;
use crate::state::ApplyContext;
use alloc::sync::Arc;

impl Offering {
    /// Returns this search result with the current waits, in its candidates' order and in its
    /// decision. Rejects it if no candidate costs at most `max_cost`.
    pub(super) fn rerank(
        &self,
        context: &ApplyContext<'_>,
        referral: &Referral,
        max_cost: u32,
    ) -> Result<Self, Rejection> {
        let mut reranked = Self { rerank_within: None, ..self.clone() };
        let rows = &mut Arc::make_mut(&mut reranked.decision).rows;
        let now = context.moment;
        let class = context.state.queue_class(referral);
        for row in rows.iter_mut() {
            let wait = context.state.arrival_wait_seconds(
                row.service,
                row.travel_seconds,
                now,
                class,
                None,
            );
            row.cost = row.cost.saturating_sub(row.wait_seconds).saturating_add(wait);
            row.wait_seconds = wait;
        }
        rows.sort_by_key(|row| (row.cost, row.service));
        reranked.candidates = rows
            .iter()
            .filter(|row| row.cost <= max_cost)
            .map(|row| Place::Bed(row.service))
            .filter(|place| self.candidates.contains(place))
            .collect();
        if reranked.candidates.is_empty() { Err(Rejection::Taken) } else { Ok(reranked) }
    }
}
