//! The followers of a crashed or frozen leader elect a successor soon after its lease expires.
//! An isolated node refuses connections, and the lease lasts 500 ms.

use crate::maintenance::cluster;
use crate::world::{World, pause, propose};
use replica::{Instant, NodeId};
use std::sync::atomic::Ordering;
use std::time::Duration;

/// The election timer needs at least 800 ms after the leader's last message.
const FAILOVER_MAX: Duration = Duration::from_millis(600);

/// Starts a cluster, and returns it with its leader and its followers, by ascending ID.
pub async fn start(nodes: u64) -> (World, u64, Vec<u64>) {
    let mut world = cluster(nodes).await;
    let leader = world.leader().await;
    world.put(leader).await;
    let followers = world.nodes().into_iter().filter(|id| *id != leader).collect();
    (world, leader, followers)
}

/// Isolates the leader, checks that one election replaces it in time, and returns the winner.
async fn fail_over(world: &mut World, leader: u64) -> u64 {
    let term = world.node(leader).status().term;
    let started = Instant::now();
    world.mesh.set_isolated(leader, true);
    let successor = world.leader().await;
    world.put(successor).await;
    assert!(started.elapsed() < FAILOVER_MAX, "{:?}", started.elapsed());
    assert_eq!(world.node(successor).status().term, term + 1);
    successor
}

#[tokio::test(start_paused = true)]
async fn first_follower_takes_over_when_the_lease_expires() {
    for nodes in [3, 5] {
        let (mut world, leader, followers) = start(nodes).await;
        assert_eq!(fail_over(&mut world, leader).await, followers[0]);
        world.mesh.set_isolated(leader, false);
        pause(1_000).await;
        world.converge().await;
        world.assert_nothing_fatal();
    }
}

#[tokio::test(start_paused = true)]
async fn leader_with_a_stalled_disk_is_replaced() {
    let (mut world, leader, followers) = start(3).await;

    world.stalled_log.send_replace(Some(leader));
    let node = world.node(leader);
    let command = world.command();
    let stalled = tokio::spawn(async move { propose(&node, vec![command]).await });
    pause(2_000).await;
    assert!(followers.iter().any(|id| world.node(*id).is_leader()));
    world.put(followers[0]).await;

    world.stalled_log.send_replace(None);
    stalled.await.unwrap().expect("the followers had committed the entry");
    pause(1_000).await;
    world.converge().await;
    world.assert_nothing_fatal();
}

#[tokio::test(start_paused = true)]
async fn frozen_leader_is_replaced_before_the_election_timeout() {
    let (mut world, leader, followers) = start(3).await;

    world.mesh.frozen.store(leader, Ordering::Relaxed);
    tokio::time::sleep(FAILOVER_MAX).await;

    assert!(world.node(followers[0]).is_leader());
    world.put(followers[1]).await;
}

#[tokio::test(start_paused = true)]
async fn leader_that_still_responds_gets_the_whole_election_timeout() {
    let (world, leader, followers) = start(3).await;
    let term = world.node(leader).status().term;

    world.mesh.refused_links.lock().unwrap().extend(followers.iter().map(|id| (leader, *id)));
    pause(700).await;

    assert!(followers.iter().all(|id| world.node(*id).status().term == term));
}

#[tokio::test(start_paused = true)]
async fn next_follower_takes_over_if_the_first_has_a_shorter_log() {
    let (mut world, leader, followers) = start(3).await;
    world.mesh.set_isolated(followers[0], true);
    world.put(leader).await;
    world.put(leader).await;
    world.mesh.set_isolated(followers[0], false);
    assert_eq!(fail_over(&mut world, leader).await, followers[1]);
}

#[tokio::test(start_paused = true)]
async fn drained_follower_leaves_its_turn_to_the_next() {
    let (mut world, leader, followers) = start(3).await;
    world.node(leader).drain(NodeId(followers[0])).await.unwrap();
    world.put(leader).await;
    assert_eq!(fail_over(&mut world, leader).await, followers[1]);
}

#[tokio::test(start_paused = true)]
async fn isolated_follower_does_not_campaign_early() {
    let (world, _, followers) = start(3).await;
    let term = world.node(followers[0]).status().term;
    world.mesh.set_isolated(followers[0], true);
    tokio::time::sleep(FAILOVER_MAX).await;
    assert_eq!(world.node(followers[0]).status().term, term);
}

#[tokio::test(start_paused = true)]
async fn leader_that_cannot_be_called_hands_over_and_stays_out() {
    let mut world = World::new(3).await;
    let leader = world.leader().await;
    let follower = world.follower().await;
    world.mesh.firewalled.store(leader, Ordering::Relaxed);
    world.put(follower).await;
    let term = world.node(follower).status().term;
    pause(30_000).await;
    assert_ne!(world.leader().await, leader);
    assert_eq!(world.node(follower).status().term, term);
    assert_eq!(world.node(follower).measurements().unreachable_peers, [NodeId(leader)]);
    world.mesh.firewalled.store(0, Ordering::Relaxed);
    world.put(leader).await;
    world.converge().await;
}
