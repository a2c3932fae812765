//! The dispatcher, which runs on the leader: it finds places for searching referrals and proposes
//! offers.
//!
//! It decides nothing itself. Each proposal names the round that it was planned for, so repeats
//! after a crash and concurrent workers are harmless, and its own state (`Turns`) can be discarded.
//! Proposals are applied in priority order, so a freed place goes to the next referral without a
//! race.

use crate::limits::{DISPATCH_INTERVAL, DISPATCH_REST};
use crate::node::Node;
use crate::quarantine::Quarantine;
use ledger::model::{ReferralId, Stage};
use ledger::operations::MakeOffers;
use ledger::{Act, Command, Outcome};
use replica::Instant;
use router::{Planned, Turns};
use std::time::Duration;

/// The name of this worker in logs and status.
pub(crate) const TASK: &str = "dispatch";

/// The result of one planning pass.
struct Thought {
    planned: Planned,
    turns: Turns,
    /// The delay before the next pass.
    rest: Duration,
}

impl Thought {
    /// Returns a result with no proposals and no state.
    fn nothing() -> Self {
        let (planned, turns) = (Planned::default(), Turns::default());
        Self { planned, turns, rest: DISPATCH_INTERVAL }
    }
}

/// Dispatches until the node stops. The next proposals are planned while the previous ones are
/// committed; batches are submitted sequentially to preserve priority order.
pub(crate) async fn run(node: &Node) {
    let began = Instant::now();
    let mut closing = node.closing.clone();
    let mut turns = Turns::default();
    let mut quarantine = Quarantine::new(TASK, node.replica.failures().clone());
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
        if !node.is_leader() {
            // The next leader starts from scratch.
            (turns, ready) = (Turns::default(), Vec::new());
            pause = DISPATCH_INTERVAL;
            continue;
        }
        let planning = think(node, turns, quarantine, began);
        let (again, thought);
        (again, (thought, quarantine)) = tokio::join!(propose(node, ready), planning);
        Thought { planned: Planned { proposals: ready, .. }, turns, rest: pause } = thought;
        turns.try_again(&again, began.elapsed());
    }
}

/// Plans offers for the referrals that are due, on a blocking thread.
async fn think(
    node: &Node,
    mut turns: Turns,
    mut quarantine: Quarantine,
    began: Instant,
) -> (Thought, Quarantine) {
    let view = node.replica.view();
    if view.referrals_at(Stage::Searching).next().is_none() {
        // There is no state to keep, and the service index is not built until needed.
        return (Thought::nothing(), quarantine);
    }
    let (atlas, now) = (node.search_index.of(&view).await, node.now(&view));
    node.executor
        .run(move || {
            let since = Instant::now();
            let mut plan_one = |id: ReferralId| {
                let name = || format!("referrals/{}", id.0);
                quarantine.run(id.0, name, || router::plan(&atlas, &view, id, now))
            };
            let planned = turns.plan_with(&atlas, &view, now, began.elapsed(), &mut plan_one);
            let busy = planned.more || !planned.proposals.is_empty();
            let rest = DISPATCH_INTERVAL.max(since.elapsed() * DISPATCH_REST);
            (Thought { planned, turns, rest: if busy { Duration::ZERO } else { rest } }, quarantine)
        })
        .await
}

/// Proposes the offers and returns the referrals to plan again.
async fn propose(node: &Node, proposals: Vec<MakeOffers>) -> Vec<ReferralId> {
    if proposals.is_empty() {
        return Vec::new();
    }
    let proposed: Vec<ReferralId> = proposals.iter().map(|made| made.referral).collect();
    let commands = proposals.into_iter().map(|made| Command::natural(Act::MakeOffers(made)));
    match node.propose(TASK, commands.collect()).await {
        Some(applied) => {
            let outcomes = proposed.iter().zip(&applied);
            // Rejected because another command got there first.
            let refused = outcomes.filter(|(_, one)| matches!(one.outcome, Outcome::Refused(_)));
            refused.map(|(id, _)| *id).collect()
        }
        None => proposed,
    }
}
