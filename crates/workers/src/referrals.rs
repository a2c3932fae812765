//! The dispatcher, which runs on the leader: it finds places for referrals in the `Searching` stage
//! and proposes offers.
//!
//! It decides nothing itself. Each proposal names the referral's round of offers that it was
//! planned for, so a proposal repeated after a crash or by a concurrent worker is harmless, and the
//! dispatcher's own state (`DispatchQueue`) can be discarded. Proposals are applied in priority
//! order, so a freed place goes to the next referral without a race.

use crate::limits::{DISPATCH_IDLE_FACTOR, DISPATCH_INTERVAL};
use crate::node::Node;
use crate::quarantine::Quarantine;
use crate::routine::schedule_routine_offer;
use ledger::model::{ReferralId, Stage};
use ledger::operations::MakeOffers;
use ledger::{Command, Operation, Outcome};
use replica::Instant;
use router::{DispatchQueue, PlannedOffers, Preview};
use std::time::Duration;

/// The name of this worker in logs and status.
pub(crate) const TASK_NAME: &str = "dispatch";

/// The result of one pass over the referrals that are searching for a place.
struct PlanningPass {
    planned: PlannedOffers,
    queue: DispatchQueue,
    /// The delay before the next pass.
    delay: Duration,
}

impl PlanningPass {
    /// Returns a result with no proposals and no state.
    fn empty() -> Self {
        let planned = PlannedOffers::default();
        let queue = DispatchQueue::default();
        Self { planned, queue, delay: DISPATCH_INTERVAL }
    }
}

/// Runs the dispatcher until the node stops. It plans the next offers while the previous ones are
/// being committed, but submits batches one at a time to preserve their priority order.
pub(crate) async fn run(node: &Node) {
    let started = Instant::now();
    let mut closing = node.closing.clone();
    let mut queue = DispatchQueue::default();
    let mut quarantine = Quarantine::new(TASK_NAME, node.replica.failures().clone());
    let mut ready = Vec::new();
    let mut pause = DISPATCH_INTERVAL;
    loop {
        tokio::select! {
            () = tokio::time::sleep(pause) => {}
            changed = closing.changed() => {
                if changed.is_err() || *closing.borrow() {
                    return;
                }
            }
        }
        if !node.replica.runs_workers() {
            // This node is not the leader, so discard the dispatch state. Whichever node leads next
            // plans from scratch.
            queue = DispatchQueue::default();
            ready = Vec::new();
            pause = DISPATCH_INTERVAL;
            continue;
        }
        let planning = plan(node, queue, quarantine, started);
        let (to_retry, pass);
        (to_retry, (pass, quarantine)) = tokio::join!(propose(node, ready), planning);
        PlanningPass { planned: PlannedOffers { proposals: ready, .. }, queue, delay: pause } =
            pass;
        queue.schedule_retry(&to_retry, started.elapsed());
    }
}

/// Plans offers for the referrals that are due, on a blocking thread.
async fn plan(
    node: &Node,
    mut queue: DispatchQueue,
    mut quarantine: Quarantine,
    started: Instant,
) -> (PlanningPass, Quarantine) {
    let view = node.replica.view();
    if view.referrals_at_stage(Stage::Searching).next().is_none() {
        // No referral is in the `Searching` stage, so discard the queue and avoid building the
        // service index.
        return (PlanningPass::empty(), quarantine);
    }
    let index = node.search_index.get(&view).await;
    let now = node.now(&view);
    node.executor
        .run(move || {
            let pass_started = Instant::now();
            let mut preview = Preview::new(&index, &view, now);
            let mut plan_one = |id: ReferralId| {
                let name = || format!("referrals/{}", id.0);
                quarantine.run(id.0, name, || {
                    let mut offers = preview.plan(id)?;
                    schedule_routine_offer(&view, view.referral(id)?, &mut offers.offering, now);
                    Some(offers)
                })
            };
            let planned = queue.plan_with(&index, &view, now, started.elapsed(), &mut plan_one);
            let busy = planned.has_more || !planned.proposals.is_empty();
            let delay = DISPATCH_INTERVAL.max(pass_started.elapsed() * DISPATCH_IDLE_FACTOR);
            (
                PlanningPass { planned, queue, delay: if busy { Duration::ZERO } else { delay } },
                quarantine,
            )
        })
        .await
}

/// Proposes the offers and returns the referrals to plan again.
async fn propose(node: &Node, proposals: Vec<MakeOffers>) -> Vec<ReferralId> {
    if proposals.is_empty() {
        return Vec::new();
    }
    let proposed: Vec<ReferralId> = proposals.iter().map(|offers| offers.referral).collect();
    let commands = proposals
        .into_iter()
        .map(|offers| Command::without_request_id(Operation::MakeOffers(offers)));
    match node.propose(TASK_NAME, commands.collect()).await {
        Some(applied) => {
            let outcomes = proposed.iter().zip(&applied);
            // A proposal is rejected if another command changed the referral or took the place
            // first, so plan those referrals again.
            let rejected =
                outcomes.filter(|(_, result)| matches!(result.outcome, Outcome::Rejected(_)));
            rejected.map(|(id, _)| *id).collect()
        }
        None => proposed,
    }
}
