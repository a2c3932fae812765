//! A follower unloads its ledger to install the leader's checkpoint, and may crash at any step.

use crate::failover::start;
use crate::world::{World, deadline_in, pause, propose};
use ledger::View;
use ledger::model::Revision;
use replica::limits::SCRUB_PAUSE;
use replica::{Consistency, ProposeError, ReadError};
use std::sync::{Arc, Mutex};
use store::disk::Disk;

/// Where the first chunk starts in a pack file, after the headers.
const FIRST_CHUNK_OFFSET: u64 = 64;

/// Returns a cluster, its leader, and an isolated follower whose next entry the others have purged.
async fn with_lagging_follower() -> (World, u64, u64) {
    let (mut world, leader, followers) = start(3).await;
    world.converge().await;
    world.mesh.set_isolated(followers[0], true);
    for _ in 0..30 {
        world.put(leader).await;
    }

    for node in [leader, followers[1]] {
        world.node(node).checkpoint_now().await.unwrap();
    }
    world.put(leader).await;
    // The purge waits for the pending append to the follower to fail.
    pause(500).await;
    assert!(world.node(leader).status().log.purged > world.node(followers[0]).status().log.last);
    (world, leader, followers[0])
}

/// Reconnects the follower, and waits until it has unloaded its ledger. The load waits for the
/// returned view to be dropped, for a few seconds.
async fn begin_load(world: &World, follower: u64) -> Arc<View> {
    let old = world.node(follower).view();
    world.mesh.set_isolated(follower, false);
    for _ in 0..500 {
        pause(10).await;
        if world.node(follower).view().is_unloaded() {
            return old;
        }
    }
    panic!("the follower did not unload its ledger");
}

#[tokio::test(start_paused = true)]
async fn loading_follower_serves_nothing_and_frees_its_old_ledger() {
    let (mut world, leader, follower) = with_lagging_follower().await;
    let term = world.node(leader).status().term;
    let old = begin_load(&world, follower).await;
    let node = world.node(follower);

    let read = node.read(Consistency::AtLeast(Revision(0)), deadline_in(2)).await;
    assert_eq!(read.err(), Some(ReadError::Loading));
    assert_eq!(propose(&node, vec![world.command()]).await, Err(ProposeError::NotReady));
    assert_eq!(node.status().digest, old.digest());
    assert_eq!(node.load_percent(), Some(50), "it has received every chunk, and loaded none");
    world.put(leader).await;

    let freed = Arc::downgrade(&old);
    drop(old);
    world.converge().await;
    world.put(follower).await;
    assert_eq!(node.load_percent(), None);

    assert_eq!(freed.strong_count(), 0);
    assert_eq!(world.node(leader).status().term, term);
    world.assert_nothing_fatal();
}

#[tokio::test(start_paused = true)]
async fn install_survives_a_slow_reader_and_the_leaders_crash() {
    let (mut world, leader, follower) = with_lagging_follower().await;
    let _old = begin_load(&world, follower).await;
    let acknowledged = world.put(leader).await.revision;

    world.crash(leader).await;
    let successor = world.leader().await;

    assert!(world.put(successor).await.revision > acknowledged);
    world.converge().await;
    world.assert_nothing_fatal();
}

/// Cuts the follower's power before its `step`th disk operation after it is reconnected, and checks
/// that it recovers. Returns whether it was loading then, or `None` if it needed fewer operations.
async fn cut_power_at(step: usize) -> Option<bool> {
    let (mut world, leader, follower) = with_lagging_follower().await;
    let node = world.node(follower);
    let disk = world.disks[&follower].clone();
    let mesh = Arc::clone(&world.mesh);
    let images = Arc::new(Mutex::new(Vec::new()));
    let recorded = Arc::clone(&images);
    world.disks[&follower].set_hook(Some(Arc::new(move |_, _| {
        let mut images = recorded.lock().unwrap();
        if images.len() == step {
            mesh.set_isolated(follower, true);
        }
        images.push((disk.fork(step as u64), !node.ledger_guard().is_valid()));
    })));

    world.mesh.set_isolated(follower, false);
    pause(2_000).await;
    world.disks[&follower].set_hook(None);
    let (image, was_loading) = images.lock().unwrap().get(step).cloned()?;

    image.set_hook(None);
    world.disks.insert(follower, image);
    world.crash(follower).await;
    world.mesh.set_isolated(follower, false);
    world.start(follower).await;
    world.put(leader).await;

    world.converge().await;
    assert!(world.node(follower).check_integrity().is_intact(), "step {step}");
    world.assert_nothing_fatal();
    Some(was_loading)
}

#[tokio::test(start_paused = true)]
#[ignore = "suite: stress"]
async fn install_survives_a_power_cut_at_every_disk_operation() {
    let mut was_loading = Vec::new();
    while let Some(result) = cut_power_at(was_loading.len()).await {
        was_loading.push(result);
    }

    was_loading.dedup();
    assert_eq!(was_loading, [false, true, false], "cuts before, during and after the load");
}

fn corrupt_checkpoint(world: &World, node: u64) {
    let disk = &world.disks[&node];
    for name in disk.list("checkpoints").unwrap().iter().filter(|name| name.ends_with(".pack")) {
        let file = format!("checkpoints/{name}");
        disk.corrupt(&file, FIRST_CHUNK_OFFSET, 4).unwrap();
    }
}

#[tokio::test(start_paused = true)]
async fn leader_replaces_a_corrupt_checkpoint_that_a_follower_needs() {
    let (world, leader, follower) = with_lagging_follower().await;
    world
        .nodes()
        .into_iter()
        .filter(|id| *id != follower)
        .for_each(|id| corrupt_checkpoint(&world, id));
    world.mesh.set_isolated(follower, false);

    pause(20_000).await;
    world.converge().await;
    assert!(world.node(leader).check_integrity().is_intact());
    world.assert_nothing_fatal();
}

#[tokio::test(start_paused = true)]
#[ignore = "suite: stress"]
async fn idle_node_finds_and_replaces_its_corrupt_checkpoint() {
    let (mut world, leader, followers) = start(3).await;
    let node = followers[0];
    world.put(leader).await;
    world.converge().await;
    world.node(node).checkpoint_now().await.unwrap();
    corrupt_checkpoint(&world, node);

    tokio::time::sleep(SCRUB_PAUSE).await;
    pause(5_000).await;
    let failures = world.node(node).failures().recent();
    assert_eq!(Vec::from_iter(failures.iter().map(|it| &*it.task)), ["checkpoint-check"]);
    assert_eq!(world.node(node).measurements().checkpoint_damage, None);

    world.crash(node).await;
    world.start(node).await;
    world.converge().await;
    world.assert_nothing_fatal();
}
