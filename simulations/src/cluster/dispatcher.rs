//! The worker beside a leader, as every node has one: the very turns and plans of the product, with
//! a simulated clock. It dies with its node, and another begins afresh.

use super::tally::{Fate, Tally};
use super::trace::Trace;
use ledger::model::ReferralId;
use ledger::{Act, Command, Outcome};
use replica::{Instant, Replica, Role};
use router::{Atlas, Planned, Turns};
use std::time::Duration;

/// How long it rests between two looks.
const REST: Duration = Duration::from_millis(50);
/// How long a proposal may take to be agreed on.
const PATIENCE: Duration = Duration::from_secs(2);

/// Finds places for as long as the node lives.
pub async fn dispatch(replica: Replica, trace: Trace, tally: Tally) {
    let began = Instant::now();
    let mut turns = Turns::default();
    loop {
        tokio::time::sleep(REST).await;
        if replica.status().role != Role::Leader {
            turns = Turns::default();
            continue;
        }
        let view = replica.view();
        let clock = Instant::now() - began;
        // The catalogue of a run is small, and drawn as quickly as it is looked at.
        let planned = turns.plan(&Atlas::draw(&view), &view, view.moment(), clock);
        let Planned { proposals, .. } = planned;
        if proposals.is_empty() {
            continue;
        }
        let proposed: Vec<ReferralId> = proposals.iter().map(|made| made.referral).collect();
        let acts: Vec<Act> = proposals.into_iter().map(Act::MakeOffers).collect();
        let commands = acts.iter().cloned().map(Command::natural).collect();
        let answer = replica.propose(commands, Instant::now() + PATIENCE).await;
        let node = replica.status().node.0;
        trace.line(format_args!("worker of {node} for {proposed:?}: {answer:?}"));
        let again: Vec<ReferralId> = match &answer {
            Ok(applied) => {
                let both = proposed.iter().zip(applied);
                let refused = both.filter(|(_, one)| matches!(one.outcome, Outcome::Refused(_)));
                refused.map(|(id, _)| *id).collect()
            }
            Err(_) => proposed,
        };
        for (number, act) in acts.iter().enumerate() {
            let fate = answer.as_ref().map_or(Fate::Unknown, |all| Fate::of(&all[number].outcome));
            tally.wrote(act, fate);
        }
        turns.try_again(&again, Instant::now() - began);
    }
}
