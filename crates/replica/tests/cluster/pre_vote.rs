//! A follower that cannot win an election starts none, and one that can is not delayed.

use crate::failover::start;
use crate::world::{World, deadline_in, pause};
use replica::{Instant, NodeId, ProposeError, Role};
use std::sync::atomic::Ordering::Relaxed;
use std::time::Duration;

/// Returns each node's leader and term.
fn leaders(world: &World) -> Vec<(Option<NodeId>, u64)> {
    let statuses = world.nodes().into_iter().map(|id| world.node(id).status());
    statuses.map(|status| (status.leader.map(|leader| leader.id), status.term)).collect()
}

/// Makes a node silent: its calls fail, and calls to it get no response.
fn silence(world: &World, node: u64) {
    let links = world.nodes().into_iter().map(|peer| (node, peer));
    world.mesh.refused_links.lock().unwrap().extend(links);
    world.mesh.firewalled.store(node, Relaxed);
}

#[tokio::test(start_paused = true)]
async fn returning_follower_does_not_unseat_the_leader() {
    for nodes in [3, 5] {
        let (mut world, _, followers) = start(nodes).await;
        world.converge().await;
        let before = leaders(&world);
        world.mesh.set_isolated(followers[0], true);
        pause(3_000).await;
        // Its pre-votes now reach the others, but their heartbeats do not reach it yet.
        world.mesh.firewalled.store(followers[0], Relaxed);
        world.mesh.set_isolated(followers[0], false);
        pause(3_000).await;
        world.mesh.firewalled.store(0, Relaxed);
        world.put(followers[0]).await;
        assert_eq!(leaders(&world), before, "{nodes} nodes");
    }
}

#[tokio::test(start_paused = true)]
async fn follower_cut_off_from_only_the_leader_starts_no_election() {
    let (mut world, leader, followers) = start(3).await;
    world.converge().await;
    let before = leaders(&world);
    let links = [(leader, followers[0]), (followers[0], leader)];
    world.mesh.refused_links.lock().unwrap().extend(links);
    pause(3_000).await;
    world.mesh.refused_links.lock().unwrap().clear();
    world.put(followers[0]).await;
    assert_eq!(leaders(&world), before);
}

#[tokio::test(start_paused = true)]
async fn follower_without_a_quorum_reports_no_leader() {
    let (mut world, leader, followers) = start(3).await;
    silence(&world, leader);
    world.mesh.set_isolated(followers[1], true);
    pause(1_100).await;
    let node = world.node(followers[0]);
    assert_eq!(node.status().leader, None);
    let error = node.propose(vec![world.command()], deadline_in(2)).await.unwrap_err();
    assert!(matches!(error, ProposeError::NoQuorum { .. }), "{error}");
}

#[tokio::test(start_paused = true)]
async fn silent_leader_is_replaced_within_one_election_timeout() {
    // The lease and the longest timeout take a second.
    let timeout = Duration::from_millis(1_050);

    let (mut world, leader, followers) = start(3).await;
    // Leave the first follower with a shorter log, so that only the second can win.
    world.mesh.set_isolated(followers[0], true);
    world.put(leader).await;
    world.put(leader).await;
    silence(&world, leader);
    world.mesh.set_isolated(followers[0], false);
    let successor = world.node(followers[1]);
    let term = successor.status().term;
    let started = Instant::now();
    while successor.status().role != Role::Leader {
        assert!(started.elapsed() < timeout, "no election");
        pause(5).await;
    }
    world.put(followers[0]).await;
    assert_eq!(successor.status().term, term + 1);
}
