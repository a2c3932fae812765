//! The leadership moves to a preferred node once that node has proved stable.

use crate::maintenance::cluster;
use crate::world::{World, pause};
use replica::NodeId;
use replica::limits::PREFERRED_LEADER_DELAY;

const DELAY_MILLIS: u64 = PREFERRED_LEADER_DELAY.as_secs() * 1_000;

/// The time for a few rounds of gossip and a handover.
const MARGIN_MILLIS: u64 = 4_000;

/// Starts three voters, of which node 1 leads and node 3 is preferred.
async fn start() -> World {
    let world = cluster(3).await;
    world.node(3).set_preferred_leader(true);
    world
}

async fn cut_off_briefly(world: &World, node: u64) {
    world.mesh.set_isolated(node, true);
    pause(3_000).await;
    world.mesh.set_isolated(node, false);
}

#[tokio::test(start_paused = true)]
async fn preferred_node_takes_over_after_the_delay_and_stays() {
    let mut world = start().await;
    pause(DELAY_MILLIS - MARGIN_MILLIS).await;
    assert_eq!(world.leader().await, 1);
    pause(2 * MARGIN_MILLIS).await;
    assert_eq!(world.leader().await, 3);

    // Node 1 has other settings, by which it is preferred too.
    let term = world.node(3).status().term;
    world.node(1).set_preferred_leader(true);
    pause(2 * DELAY_MILLIS).await;
    assert_eq!(world.node(3).status().term, term);
    world.put(3).await;
}

#[tokio::test(start_paused = true)]
async fn unstable_or_drained_node_never_takes_over() {
    let world = start().await;
    let term = world.node(1).status().term;
    for _ in 0..3 {
        pause(DELAY_MILLIS / 2).await;
        cut_off_briefly(&world, 3).await;
    }

    world.node(1).drain(NodeId(3)).await.unwrap();
    pause(2 * DELAY_MILLIS).await;
    assert_eq!(world.node(1).status().term, term);
}

#[tokio::test(start_paused = true)]
async fn second_handover_waits_twice_as_long() {
    let world = start().await;
    pause(DELAY_MILLIS + MARGIN_MILLIS).await;
    assert_eq!(world.leader().await, 3);

    cut_off_briefly(&world, 3).await;
    pause(2 * DELAY_MILLIS - MARGIN_MILLIS).await;
    assert_eq!(world.leader().await, 1);
    pause(2 * MARGIN_MILLIS).await;
    assert_eq!(world.leader().await, 3);
}
