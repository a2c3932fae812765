//! Restarts, power cuts, checkpoints and lagging nodes.

use crate::world::{World, deadline_in, pause, propose};
use ledger::model::Revision;
use replica::{Consistency, Fatal, PeerCall, ProposeError};

#[tokio::test(start_paused = true)]
async fn acknowledged_writes_survive_a_cluster_wide_power_cut() {
    let mut world = World::new(3).await;
    for round in 0..5 {
        let mut acknowledged = Revision(0);
        for put in 0..20 {
            acknowledged = world.put(1 + put % 3).await.revision;
        }
        if round == 2 {
            world.node(1).checkpoint_now().await.unwrap();
        }
        for id in 1..=3 {
            world.crash(id).await;
        }
        for id in 1..=3 {
            world.start(id).await;
        }
        world.leader().await;
        let view = world.node(2).read(Consistency::Linearizable, deadline_in(10)).await.unwrap();
        assert!(view.revision() >= acknowledged, "round {round}");
        world.converge().await;
    }
    world.assert_nothing_fatal();
}

#[tokio::test(start_paused = true)]
async fn restart_loads_the_checkpoint_and_continues_the_journal() {
    let mut world = World::new(1).await;
    for _ in 0..30 {
        world.put(1).await;
    }
    world.node(1).checkpoint_now().await.unwrap();
    for _ in 0..30 {
        world.put(1).await;
    }
    let before = world.node(1).status();
    assert!(before.log.checkpointed > 0 && before.log.purged > 0, "{before:?}");
    world.crash(1).await;
    world.start(1).await;
    world.leader().await;
    let view = world.node(1).read(Consistency::Linearizable, deadline_in(5)).await.unwrap();
    assert_eq!(view.digest(), before.digest);
    assert_eq!(view.revision(), Revision(60));
    // The journal covers all revisions without a gap.
    pause(1_000).await;
    let mut watch = world.node(1).watch(Revision(0)).unwrap();
    let mut received = Vec::new();
    while received.len() < 60 {
        received.extend(watch.next().await.unwrap().events.iter().map(|event| event.revision.0));
    }
    assert_eq!(received, (1..=60).collect::<Vec<_>>());
}

#[tokio::test(start_paused = true)]
async fn lagging_node_receives_a_checkpoint_and_the_journal() {
    let mut world = World::new(3).await;
    let lagging = world.follower().await;
    world.put(1).await;
    world.mesh.set_isolated(lagging, true);
    let leader = world.leader().await;
    for _ in 0..50 {
        world.put(leader).await;
    }
    world.node(leader).checkpoint_now().await.unwrap();
    for _ in 0..5 {
        world.put(leader).await;
    }
    let purged = world.node(leader).status().log.purged;
    assert!(
        purged > world.node(lagging).status().log.last,
        "the log still holds the missing entries"
    );
    world.mesh.set_isolated(lagging, false);
    world.converge().await;
    assert!(world.mesh.count(PeerCall::Install) > 0);
    pause(1_000).await;
    let mut watch = world.node(lagging).watch(Revision(0)).unwrap();
    let mut received = Vec::new();
    while received.len() < 56 {
        received.extend(watch.next().await.unwrap().events.iter().map(|event| event.revision.0));
    }
    assert_eq!(received, (1..=56).collect::<Vec<_>>());
    // The lagging node is a full member again, even after an immediate power cut.
    world.crash(lagging).await;
    world.start(lagging).await;
    world.converge().await;
    world.assert_nothing_fatal();
}

#[tokio::test(start_paused = true)]
async fn automatic_checkpoints_purge_the_log() {
    let mut world = World::with_settings(1, |settings| settings.checkpoint.log_entries = 20).await;
    for _ in 0..200 {
        world.put(1).await;
        pause(10).await;
    }
    pause(1_000).await;
    let log = world.node(1).status().log;
    assert!(log.checkpointed + 60 > log.last, "{log:?}");
    assert!(log.purged + 80 > log.last, "{log:?}");
    world.assert_nothing_fatal();
}

#[tokio::test(start_paused = true)]
async fn failed_sync_is_fatal() {
    let mut world = World::new(1).await;
    world.put(1).await;
    world.disks[&1].fail_sync_after(0);
    let command = world.command();
    let error = world.node(1).propose(vec![command], deadline_in(1)).await.unwrap_err();
    assert_eq!(error, ProposeError::OutcomeUnknown);
    let fatal = world.fatal.lock().unwrap().clone();
    assert!(matches!(fatal[0], (1, Fatal::DiskFailed { .. })), "{fatal:?}");
}

#[tokio::test(start_paused = true)]
async fn full_disk_rejects_proposals_until_space_is_freed() {
    let mut world = World::with_settings(1, |settings| settings.free_bytes_min = 1 << 20).await;
    world.put(1).await;
    let used = world.disks[&1].used_bytes();
    world.disks[&1].set_capacity(Some(used + 1_000));
    pause(1_000).await;
    let command = world.command();
    let error = propose(&world.node(1), vec![command.clone()]).await.unwrap_err();
    assert_eq!(error, ProposeError::DiskFull);
    world.disks[&1].set_capacity(None);
    pause(1_000).await;
    propose(&world.node(1), vec![command]).await.unwrap();
    world.assert_nothing_fatal();
}

#[tokio::test(start_paused = true)]
async fn leader_with_a_full_disk_transfers_leadership() {
    let mut world = World::with_settings(3, |settings| settings.free_bytes_min = 1 << 20).await;
    let first = world.leader().await;
    world.put(first).await;
    let fill = |world: &World, id: u64| {
        let disk = &world.disks[&id];
        disk.set_capacity(Some(disk.used_bytes() + (1 << 19)));
    };
    fill(&world, first);
    pause(3_000).await;
    let second = world.leader().await;
    assert_ne!(second, first, "the node with the full disk is still leader");
    world.put(second).await;
    // The node with the full disk also does not run for election while a node with free space can.
    let third =
        (1..=3).find(|id| ![first, second].contains(id)).expect("the cluster has three nodes");
    world.crash(second).await;
    pause(3_000).await;
    assert_eq!(world.leader().await, third);
    world.put(third).await;
    // If all disks are full, a leader is still elected to serve reads.
    world.start(second).await;
    (1..=3).for_each(|id| fill(&world, id));
    pause(3_000).await;
    world.crash(third).await;
    pause(6_000).await;
    world.leader().await;
    let command = world.command();
    let error = propose(&world.node(first), vec![command]).await.unwrap_err();
    assert_eq!(error, ProposeError::DiskFull);
    world.assert_nothing_fatal();
}

#[tokio::test(start_paused = true)]
async fn node_that_diverges_from_the_majority_stops() {
    // Give node 3 a different incarnation, which stands in for any cause of divergence.
    let make_divergent = |settings: &mut replica::Settings| {
        settings.incarnation = if settings.node.0 == 3 { 2 } else { 1 };
    };
    let mut world = World::with_settings(3, make_divergent).await;
    for _ in 0..20 {
        let commands = (0..20).map(|_| world.command()).collect();
        propose(&world.node(1), commands).await.unwrap();
    }
    pause(3_000).await;
    let fatal = world.fatal.lock().unwrap().clone();
    assert!(!fatal.is_empty(), "the divergence was not detected");
    assert!(
        fatal.iter().all(|(id, fatal)| *id == 3 && matches!(fatal, Fatal::Diverged { .. })),
        "{fatal:?}"
    );
}

#[tokio::test(start_paused = true)]
async fn divergence_without_a_majority_rejects_proposals() {
    let make_divergent = |settings: &mut replica::Settings| settings.incarnation = settings.node.0;
    let mut world = World::with_settings(3, make_divergent).await;
    for _ in 0..20 {
        let commands = (0..20).map(|_| world.command()).collect();
        propose(&world.node(1), commands).await.unwrap();
    }
    pause(3_000).await;
    for id in 1..=3 {
        let command = world.command();
        let error = propose(&world.node(id), vec![command]).await.unwrap_err();
        assert_eq!(error, ProposeError::Diverged, "node {id}");
    }
}
