//! The worker beside the leader: finds places for the referrals that search, and proposes them.
//!
//! It decides nothing. What it proposes names the round it was thought out for, so that it may
//! repeat itself after any crash, and two workers do no harm; what it knows besides (`Turns`), it
//! may forget. Proposals are carried out in the order of turns: a freed place goes to who is next,
//! and nobody races for it.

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

/// What came of thinking once.
struct Thought {
    planned: Planned,
    turns: Turns,
    /// How long to rest before thinking again.
    rest: Duration,
}

impl Thought {
    /// Nothing to propose, nothing to remember.
    fn nothing() -> Self {
        let (planned, turns) = (Planned::default(), Turns::default());
        Self { planned, turns, rest: DISPATCH_INTERVAL }
    }
}

/// Finds places until the node stops. While some proposals are agreed on, the next are thought out;
/// they are handed in one group after the other, so that turns stay in order.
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
            // Whoever leads next begins afresh.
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

/// Thinks of those whose turn it is, away from the threads that serve.
async fn think(
    node: &Node,
    mut turns: Turns,
    mut quarantine: Quarantine,
    began: Instant,
) -> (Thought, Quarantine) {
    let view = node.replica.view();
    if view.referrals_at(Stage::Searching).next().is_none() {
        // Nobody is to be remembered, and no map drawn before it is needed.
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

/// Proposes, and says of which referrals to think again.
async fn propose(node: &Node, proposals: Vec<MakeOffers>) -> Vec<ReferralId> {
    if proposals.is_empty() {
        return Vec::new();
    }
    let proposed: Vec<ReferralId> = proposals.iter().map(|made| made.referral).collect();
    let commands = proposals.into_iter().map(|made| Command::natural(Act::MakeOffers(made)));
    match node.propose(TASK, commands.collect()).await {
        Some(applied) => {
            let outcomes = proposed.iter().zip(&applied);
            // Where somebody else was faster.
            let refused = outcomes.filter(|(_, one)| matches!(one.outcome, Outcome::Refused(_)));
            refused.map(|(id, _)| *id).collect()
        }
        None => proposed,
    }
}
