//! Mixed-version clusters, and raising the feature level once all members support it.

use crate::world::{World, deadline_in, member, pause};
use ledger::model::{Author, FeatureLevel, Role};
use replica::{MembershipError, NodeId, RaiseLevelError, Replica, StartError};
use std::collections::BTreeMap;
use store::disk::{Disk, MemoryDisk};

const OLD_LEVEL: FeatureLevel = FeatureLevel::FIRST;
const NEW_LEVEL: FeatureLevel = FeatureLevel::NEWEST;
const OPERATOR_AUTHOR: Option<Author> = Some(Author { principal: 1, role: Role::Operator });

/// Starts a cluster whose nodes support only the feature level of the first release.
async fn old_cluster() -> World {
    World::with_settings(3, |settings| settings.supported_level = OLD_LEVEL).await
}

/// Restarts a node as a binary that supports up to `level`.
async fn restart_at_level(world: &mut World, id: u64, level: FeatureLevel) {
    world.stop(id).await;
    let mut settings = world.settings(id);
    settings.supported_level = level;
    world.start_with(id, settings).await;
    pause(1_000).await;
    world.put(id).await;
}

async fn raise(replica: &Replica) -> Result<FeatureLevel, RaiseLevelError> {
    replica.raise_level(OPERATOR_AUTHOR, deadline_in(10)).await
}

/// Returns the contents of every file.
fn disk_contents(disk: &MemoryDisk) -> BTreeMap<String, Vec<u8>> {
    let mut files = BTreeMap::new();
    for directory in ["node", "log", "journal", "checkpoints"] {
        for name in disk.list(directory).unwrap() {
            let file = format!("{directory}/{name}");
            let mut bytes = vec![0; usize::try_from(disk.size(&file).unwrap()).unwrap()];
            disk.read_at(&file, 0, &mut bytes).unwrap();
            files.insert(file, bytes);
        }
    }
    files
}

#[tokio::test(start_paused = true)]
async fn rolling_upgrade_is_reversible_until_level_is_raised() {
    let mut world = old_cluster().await;
    world.put(1).await;
    restart_at_level(&mut world, 1, NEW_LEVEL).await;
    restart_at_level(&mut world, 2, NEW_LEVEL).await;
    restart_at_level(&mut world, 1, OLD_LEVEL).await;
    restart_at_level(&mut world, 1, NEW_LEVEL).await;
    let rejection = raise(&world.node(1)).await.unwrap_err().to_string();
    let expected =
        format!("level {NEW_LEVEL} must be supported by every member, but node 3 supports 1");
    assert!(rejection.contains(&expected), "{rejection}");
    world.converge().await;
    world.stop(3).await;
    let rejection = raise(&world.node(2)).await.unwrap_err().to_string();
    assert!(rejection.contains("node 3 does not respond"), "{rejection}");
    let mut settings = world.settings(3);
    settings.supported_level = NEW_LEVEL;
    world.start_with(3, settings).await;
    let follower = world.follower().await;
    for _ in 0..2 {
        assert_eq!(raise(&world.node(follower)).await, Ok(NEW_LEVEL), "raising is idempotent");
    }
    for id in 1..=3 {
        world.put(id).await;
    }
    world.converge().await;
    pause(1_000).await;
    for id in 1..=3 {
        let status = world.node(id).status();
        assert_eq!(status.level, NEW_LEVEL);
        assert!(status.members.iter().all(|member| member.level == Some(NEW_LEVEL)), "{status:?}");
    }
    world.assert_nothing_fatal();
}

/// Tests both places that can hold a newer feature level: first the raft log, then a checkpoint.
#[tokio::test(start_paused = true)]
async fn older_binary_rejects_newer_data_without_changing_it() {
    let mut world = World::new(3).await;
    world.put(1).await;
    assert_eq!(raise(&world.node(1)).await, Ok(NEW_LEVEL));
    world.put(1).await;
    world.converge().await;
    for location in ["of the log", "checkpoint"] {
        if location == "checkpoint" {
            world.node(2).checkpoint_now().await.unwrap();
        }
        world.stop(2).await;
        let before = disk_contents(&world.disks[&2]);
        let mut old = world.settings(2);
        old.supported_level = OLD_LEVEL;
        let error =
            world.try_start_with(2, old).await.err().expect("the binary is too old to start");
        assert!(matches!(error, StartError::NeedsNewerVersion { .. }), "{error:?}");
        let text = error.to_string();
        assert!(
            text.contains(location) && text.contains(&format!("feature level {NEW_LEVEL}")),
            "{text}"
        );
        assert!(disk_contents(&world.disks[&2]) == before, "the data changed: {text}");
        world.start(2).await;
        pause(1_000).await;
        world.put(2).await;
    }
    world.converge().await;
    world.assert_nothing_fatal();
}

#[tokio::test(start_paused = true)]
async fn node_below_the_feature_level_cannot_join() {
    let mut world = World::new(3).await;
    raise(&world.node(1)).await.unwrap();
    let mut old = world.settings(4);
    old.supported_level = OLD_LEVEL;
    world.start_with(4, old).await;
    let too_old =
        MembershipError::VersionTooOld { id: NodeId(4), known: OLD_LEVEL, in_force: NEW_LEVEL };
    for id in 1..=3 {
        assert_eq!(world.node(id).join(member(4)).await, Err(too_old.clone()));
    }
    world.stop(4).await;
    world.start(4).await;
    world.node(1).join(member(4)).await.unwrap();
    world.converge().await;
    world.assert_nothing_fatal();
}
