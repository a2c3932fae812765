//! Liveness check: after healing, every node must serve every kind of request, and the leader must
//! transfer leadership on request.

use super::checkers::Judge;
use super::checkers::Violation;
use super::clients::desk::Counter;
use super::clients::visitor::Visitor;
use super::tally::{Deed, Fate};
use super::world::World;
use ledger::model::Revision;
use rand_chacha::ChaCha8Rng;
use replica::{Consistency, Instant, Replica, Role};
use std::time::Duration;

/// Time limit for any request in a healthy cluster.
const SOON: Duration = Duration::from_secs(2);
/// Maximum staleness that a healthy node can serve locally.
const STALE: Duration = Duration::from_secs(1);
/// Time limit for a leadership transfer: the longest lease of any settings, plus the vote. Without
/// a transfer, the followers' election timeout would add at least 300 ms.
const HAND_OVER: Duration = Duration::from_millis(650);

/// Time for a node to notice that its disk has free space again. It checks twice a second.
const ROOM_SEEN: Duration = Duration::from_secs(1);

/// Sends every kind of request to every node, before and after a leadership transfer. Returns a
/// violation for each failure.
pub async fn try_everything(
    world: &mut World,
    counter: Counter,
    chance: ChaCha8Rng,
) -> Vec<Violation> {
    tokio::time::sleep(ROOM_SEEN).await;
    let trial = tokio::spawn(attempt(world.replicas(), counter, chance));
    while !trial.is_finished() {
        tokio::time::sleep(Duration::from_millis(50)).await;
        world.supervise().await;
    }
    let found = trial.await.unwrap_or_else(|error| vec![error.to_string()]);
    found.into_iter().map(|what| Judge::Service.finds(what)).collect()
}

async fn attempt(replicas: Vec<Replica>, counter: Counter, chance: ChaCha8Rng) -> Vec<String> {
    let mut visitor = Visitor::new(counter.clone(), chance);
    let mut found = Vec::new();
    for round in 0..2 {
        for replica in &replicas {
            found.extend(serve(replica, &mut visitor, &counter).await);
        }
        if round == 0 {
            found.extend(hand_over(&replicas, &counter).await);
        }
    }
    found
}

/// Sends a write and each kind of read to one node.
async fn serve(replica: &Replica, visitor: &mut Visitor, counter: &Counter) -> Vec<String> {
    let node = replica.status().node.0;
    let mut found = Vec::new();
    let told = visitor.ask(replica, SOON).await;
    if told.is_none() {
        found.push(format!("node {node} did not respond to a write within {SOON:?}"));
    }
    let wants = [
        Consistency::Linearizable,
        Consistency::AtLeast(told.unwrap_or(Revision(0))),
        Consistency::Stale { age_max: STALE },
    ];
    for want in wants {
        let read = counter.read(replica, node, want, SOON).await;
        found
            .extend(read.err().map(|error| format!("node {node} failed a {want:?} read: {error}")));
    }
    found
}

/// Asks the leader to transfer leadership, and returns a violation if it fails or is slow.
async fn hand_over(replicas: &[Replica], counter: &Counter) -> Option<String> {
    let Some(leader) = replicas.iter().find(|replica| replica.status().role == Role::Leader) else {
        return Some(String::from("there is no leader"));
    };
    let node = leader.status().node.0;
    let began = Instant::now();
    let gone = leader.step_down().await;
    let took = began.elapsed();
    counter.trace.line(format_args!("node {node} transfers leadership: {gone} {took:?}"));
    counter.mesh.tally.count(Deed::HandOver(if gone { Fate::Done } else { Fate::Refused }));
    if !gone {
        return Some(format!("node {node} is still the leader after a leadership transfer"));
    }
    (took > HAND_OVER).then(|| format!("node {node} took {took:?} to transfer leadership"))
}
