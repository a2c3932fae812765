//! Disaster recovery: restoring a cluster from the surviving disks and backups.

use crate::world::{PACT, World, in_seconds, member, pause};
use ledger::model::{FeatureLevel, Moment, Revision};
use replica::restore::{Founding, Recovery, RecoveryError, Remains, RemainsKind, recover};
use replica::{Consistency, NodeId, Pact, ReadError, Replica, WatchError};
use std::sync::Arc;
use store::checkpoint::Checkpoints;
use store::disk::{Disk, MemoryDisk};
use store::identity::{Identity, claim_identity};

/// The cluster identity of the new incarnation.
const NEXT: Pact = Pact { cluster: 8, ..PACT };

/// Returns the cluster id of an incarnation.
fn cluster_of(incarnation: u64) -> u128 {
    PACT.cluster - 1 + u128::from(incarnation)
}

fn node(name: &str, disk: &MemoryDisk) -> Remains {
    let disk = Arc::new(disk.fork(9));
    Remains { name: name.to_owned(), disk, kind: RemainsKind::Node(1) }
}

fn copy(disk: &MemoryDisk) -> Remains {
    let disk = Arc::new(disk.fork(9));
    Remains { name: String::from("copies"), disk, kind: RemainsKind::Copy("copy") }
}

/// Returns a backup of a node's newest checkpoint.
async fn save(replica: &Replica) -> MemoryDisk {
    replica.checkpoint_now().await.unwrap();
    let copied = replica.checkpoint_to_keep().await.unwrap().unwrap();
    let disk = MemoryDisk::new(77);
    let mut copies = Checkpoints::open(Arc::new(disk.clone()), "copy").unwrap();
    let mut writer = copies.write().unwrap();
    for at in 0..copied.chunk_count() {
        let (name, bytes) = copied.chunk(at).unwrap().unwrap();
        writer.add(name, &bytes).unwrap();
    }
    writer.finish(copied.meta()).unwrap();
    disk
}

/// Applies 30 commands, takes a backup, applies 20 more, and then cuts power to all nodes.
async fn lost() -> (World, MemoryDisk) {
    let mut world = World::new(3).await;
    for _ in 0..30 {
        world.put(1).await;
    }
    let copies = save(&world.node(1)).await;
    for _ in 0..20 {
        world.put(1).await;
    }
    world.converge().await;
    pause(1_000).await;
    for id in 1..=3 {
        world.crash(id).await;
    }
    (world, copies)
}

/// Bootstraps the next incarnation, joins two empty nodes, and checks the requests that a client of
/// the lost incarnation might send.
async fn goes_on(mut world: World, recovery: Recovery, seen: Revision) {
    let (found, digest) = (recovery.found_in().clone(), recovery.ledger().journal());
    let disk = MemoryDisk::new(50);
    let identity =
        Identity { cluster: NEXT.cluster, node: 1, incarnation: 99, fingerprint: [3; 32] };
    claim_identity(&disk, "node", &identity).unwrap();
    let (node, address) = (NodeId(1), member(1).address);
    let now = Moment::from_seconds(1_800_000_100);
    let founding = Founding { node, address, store: 99, incarnation: 2, now };
    let shared: Arc<dyn Disk> = Arc::new(disk.clone());
    let restoration = recovery.found(&shared, &founding).unwrap();
    assert_eq!(restoration.last, found.revision);

    world.disks = [(1, disk)].into();
    world.tune = |settings| (settings.pact, settings.incarnation) = (NEXT, 2);
    world.start(1).await;
    assert_eq!(world.leader().await, 1);
    for id in 2..=3 {
        world.start(id).await;
        world.node(1).join(member(id)).await.unwrap();
    }
    // Requests dated before the restore would get a response but not be applied.
    pause(200_000).await;
    let put = world.put(2).await.revision;
    assert!(put.0 >= restoration.first && put.0 < restoration.first + 10, "{put}");
    world.converge().await;
    pause(1_000).await;
    for id in 1..=3 {
        let node = world.node(id);
        assert_eq!(node.view().incarnation(), 2);
        assert_eq!(node.view().level(), FeatureLevel::NEWEST);
        assert!(node.look_through().is_sound());
        let lost = node.read(Consistency::AtLeast(found.revision.next()), in_seconds(1)).await;
        assert!(matches!(lost, Err(ReadError::Lost { .. })), "{:?}", lost.err());
        assert!(node.read(Consistency::AtLeast(found.revision), in_seconds(1)).await.is_ok());
        let watched = node.watch(seen).err();
        assert_eq!(watched, Some(WatchError::Compacted { first: Revision(restoration.first) }));
        assert!(node.watch(Revision(restoration.first - 1)).is_ok());
        // The Merkle tree covers the journals of both incarnations.
        let standing = node.tree(|tree| tree.standing(tree.size())).unwrap().unwrap();
        assert_eq!(standing.revision, node.view().revision());
        assert_eq!(standing.events, digest.events + 1);
    }
    world.assert_nothing_fatal();
}

#[tokio::test(start_paused = true)]
async fn one_surviving_disk_restores_all_its_data() {
    let (world, _) = lost().await;
    let recovery = recover(vec![node("node-2", &world.disks[&2])], &cluster_of).unwrap();
    let found = recovery.found_in().clone();
    assert_eq!((found.revision, found.incarnation), (Revision(50), 1));
    assert!(found.has_history && found.log_entries > 0 && found.problems.is_empty(), "{found:?}");
    goes_on(world, recovery, Revision(50)).await;
}

#[tokio::test(start_paused = true)]
async fn backup_alone_restores_its_own_revision() {
    let (world, copies) = lost().await;
    let recovery = recover(vec![copy(&copies)], &cluster_of).unwrap();
    let found = recovery.found_in().clone();
    assert_eq!((found.revision, found.source.as_str()), (Revision(30), "copies"));
    assert!(!found.has_history, "a backup has no journal");
    goes_on(world, recovery, Revision(50)).await;
}

/// Surviving data newer than the backup is replayed onto it: from a log if possible, otherwise from
/// a journal.
#[tokio::test(start_paused = true)]
async fn surviving_log_or_journal_is_replayed_onto_a_backup() {
    let (world, copies) = lost().await;
    let disk = &world.disks[&3];
    let remove = |disk: &MemoryDisk, directory: &str| {
        for name in disk.list(directory).unwrap() {
            disk.remove(&format!("{directory}/{name}")).unwrap();
        }
    };
    // (removed directories, revisions recovered from the journal only)
    let rows: [(&[&str], u64); 3] =
        [(&["checkpoints"], 0), (&["checkpoints", "log"], 20), (&["checkpoints", "journal"], 0)];
    for (gone, from_journal) in rows {
        let left = disk.fork(5);
        gone.iter().for_each(|directory| remove(&left, directory));
        let remains = vec![node("node-3", &left), copy(&copies)];
        let recovery = recover(remains, &cluster_of).unwrap();
        let found = recovery.found_in();
        assert_eq!((found.revision, found.journal_revisions), (Revision(50), from_journal));
        assert_eq!(found.source, "copies");
        assert_eq!(found.has_history, !gone.contains(&"journal"), "{gone:?}");
    }
    let left = disk.fork(5);
    remove(&left, "checkpoints");
    remove(&left, "log");
    let recovery = recover(vec![copy(&copies), node("node-3", &left)], &cluster_of).unwrap();
    goes_on(world, recovery, Revision(40)).await;
}

#[tokio::test(start_paused = true)]
async fn unusable_sources_are_rejected_and_none_is_modified() {
    let (world, copies) = lost().await;
    let other = recover(vec![copy(&copies)], &|_| 3).err();
    assert_eq!(other, Some(RecoveryError::OtherCluster { name: String::from("copies") }));
    let nothing = recover(vec![node("node-1", &MemoryDisk::new(1))], &cluster_of).err();
    assert!(matches!(nothing, Some(RecoveryError::Nothing { .. })), "{nothing:?}");

    let damaged = copies.fork(1);
    let pack = damaged.list("copy").unwrap().into_iter().find(|name| name.ends_with(".pack"));
    damaged.corrupt(&format!("copy/{}", pack.unwrap()), 100, 4).unwrap();
    let refused = recover(vec![copy(&damaged)], &cluster_of).err();
    assert!(matches!(refused, Some(RecoveryError::Damaged { .. })), "{refused:?}");

    // Recovery does not write to its source disk.
    let disk = world.disks[&1].fork(1);
    let contents = |disk: &MemoryDisk| -> Vec<_> {
        let files = ["log", "journal", "checkpoints"].into_iter().flat_map(|directory| {
            let names = disk.list(directory).unwrap();
            names.into_iter().map(move |name| format!("{directory}/{name}"))
        });
        files.map(|file| (disk.size(&file).unwrap(), file)).collect()
    };
    let before = contents(&disk);
    disk.set_read_only(true);
    let remains = Remains {
        name: String::from("node-1"),
        disk: Arc::new(disk.clone()),
        kind: RemainsKind::Node(1),
    };
    assert_eq!(recover(vec![remains], &cluster_of).unwrap().found_in().revision, Revision(50));
    assert_eq!(contents(&disk), before);
}
