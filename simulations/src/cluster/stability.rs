//! Stability check: a follower that is cut off and returns must not cause an election.

use super::checkers::{Checker, Violation};
use super::nemesis::sleep_and_supervise;
use super::world::World;
use rand::RngExt;
use rand::seq::IndexedRandom;
use rand_chacha::ChaCha8Rng;
use std::time::Duration;

/// How long the follower is cut off. This is longer than any node's lease and election timeout.
const CUT_DURATION: Duration = Duration::from_millis(1_500);
/// Time for the leader's heartbeats to reach the follower again.
const RETURN_DURATION: Duration = Duration::from_millis(500);

/// Cuts off one follower of a healthy cluster for a while. Returns a violation if any node then has
/// another leader or term.
pub async fn check_stability(world: &mut World, mut rng: ChaCha8Rng) -> Option<Violation> {
    let leader = world.leader()?;
    let mut followers = world.ids();
    followers.retain(|id| *id != leader);
    let follower = *followers.choose(&mut rng)?;
    let before = leaders(world);
    let both_ways = |peer: u64| [(follower, peer), (peer, follower)];
    match rng.random_range(0..3) {
        0 => world.mesh.block_calls_to(follower),
        1 => world.mesh.cut_links(both_ways(leader)),
        _ => world.mesh.cut_links(world.ids().into_iter().flat_map(both_ways)),
    };
    world.trace.add_line(format_args!("node {follower} is cut off from a healthy leader"));
    sleep_and_supervise(world, CUT_DURATION).await;
    world.mesh.heal();
    sleep_and_supervise(world, RETURN_DURATION).await;
    let after = leaders(world);
    let message =
        format!("node {follower} returned, and the leaders and terms {before:?} became {after:?}");
    (before != after).then(|| Checker::Stability.violation(message))
}

/// Returns each node's leader and term.
fn leaders(world: &World) -> Vec<(Option<u64>, u64)> {
    let statuses = world.replicas().into_iter().map(|replica| replica.status());
    statuses.map(|status| (status.leader.map(|leader| leader.id.0), status.term)).collect()
}
