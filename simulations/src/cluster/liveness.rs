//! Liveness check: after healing, every node must serve every kind of request, and the leader must
//! transfer leadership on request.

use super::checkers::{Checker, Violation};
use super::clients::desk::ClientContext;
use super::clients::visitor::Visitor;
use super::counters::{Activity, CallResult};
use super::world::World;
use ledger::model::Revision;
use rand_chacha::ChaCha8Rng;
use replica::{Consistency, Instant, Replica, Role};
use std::time::Duration;

/// Time limit for any request in a healthy cluster.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(2);
/// The staleness limit of the probing read. A healthy node is never this far behind, so it can
/// serve the read locally.
const MAX_STALENESS: Duration = Duration::from_secs(1);
/// Time limit for a leadership transfer: the longest leader lease that any node's settings allow,
/// plus time for the vote. If the followers had to wait for their election timeout instead, that
/// would take at least 300 ms more.
const TRANSFER_TIMEOUT: Duration = Duration::from_millis(650);

/// Time for a node to notice that its disk has free space again. It checks twice a second.
const DISK_RECOVERY_DELAY: Duration = Duration::from_secs(1);

/// Sends every kind of request to every node, before and after a leadership transfer. Returns a
/// violation for each failure.
pub async fn check_liveness(
    world: &mut World,
    context: ClientContext,
    rng: ChaCha8Rng,
) -> Vec<Violation> {
    tokio::time::sleep(DISK_RECOVERY_DELAY).await;
    let task = tokio::spawn(probe_all(world.replicas(), context, rng));
    while !task.is_finished() {
        tokio::time::sleep(Duration::from_millis(50)).await;
        world.supervise().await;
    }
    let failures = task.await.unwrap_or_else(|error| vec![error.to_string()]);
    failures.into_iter().map(|message| Checker::Service.violation(message)).collect()
}

async fn probe_all(replicas: Vec<Replica>, context: ClientContext, rng: ChaCha8Rng) -> Vec<String> {
    let mut visitor = Visitor::new(context.clone(), rng);
    let mut failures = Vec::new();
    for round in 0..2 {
        for replica in &replicas {
            failures.extend(probe_node(replica, &mut visitor, &context).await);
        }
        if round == 0 {
            failures.extend(check_transfer(&replicas, &context).await);
        }
    }
    failures
}

/// Sends a write and each kind of read to one node.
async fn probe_node(
    replica: &Replica,
    visitor: &mut Visitor,
    context: &ClientContext,
) -> Vec<String> {
    let node = replica.status().node.0;
    let mut failures = Vec::new();
    let revision = visitor.send(replica, REQUEST_TIMEOUT).await;
    if revision.is_none() {
        failures.push(format!("node {node} did not respond to a write within {REQUEST_TIMEOUT:?}"));
    }
    let levels = [
        Consistency::Linearizable,
        Consistency::AtLeast(revision.unwrap_or(Revision(0))),
        Consistency::Stale { age_max: MAX_STALENESS },
    ];
    for consistency in levels {
        let read = context.read(replica, node, consistency, REQUEST_TIMEOUT).await;
        failures.extend(
            read.err().map(|error| format!("node {node} failed a {consistency:?} read: {error}")),
        );
    }
    failures
}

/// Asks the leader to transfer leadership, and returns a violation if it fails or is slow.
async fn check_transfer(replicas: &[Replica], context: &ClientContext) -> Option<String> {
    let Some(leader) = replicas.iter().find(|replica| replica.status().role == Role::Leader) else {
        return Some(String::from("there is no leader"));
    };
    let node = leader.status().node.0;
    let started = Instant::now();
    let transferred = leader.step_down().await;
    let took = started.elapsed();
    context
        .trace
        .add_line(format_args!("node {node} transfers leadership: {transferred} {took:?}"));
    context.mesh.counters.count(Activity::LeadershipTransfer(if transferred {
        CallResult::Done
    } else {
        CallResult::Rejected
    }));
    if !transferred {
        return Some(format!("node {node} is still the leader after a leadership transfer"));
    }
    (took > TRANSFER_TIMEOUT).then(|| format!("node {node} took {took:?} to transfer leadership"))
}
