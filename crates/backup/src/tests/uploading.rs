//! Uploads through changes of leader, outages and retention.

use super::harness::{DAY, HOUR, Node, OPERATOR, TestDestination, backed_up_cluster, wait_until};
use crate::objects::{ChainPosition, ChunkName, JournalName, LogName, Manifest};
use crate::{ArchiveError, Progress, retention};
use ledger::Operation;
use ledger::model::{FeatureLevel, Moment};
use ledger::operations::{EndLogins, RaiseLevel};
use std::collections::BTreeSet;
use std::fs;
use std::sync::{Arc, Mutex};

#[test]
#[ignore = "suite: stress"]
fn threads_keep_the_backup_complete_and_report_failures() {
    let node = Node::new(1);
    let store = TestDestination::new();
    let progress = Arc::new(Mutex::new(Progress::default()));
    let published = Arc::clone(&progress);
    let publish = move |progress| *published.lock().unwrap() = progress;
    node.uploader_with(Arc::clone(&store.archive), publish).start().unwrap();
    let progress = || progress.lock().unwrap().clone();
    wait_until(|| progress().snapshot_time.is_some());

    store.faults.lock().unwrap().rejected_prefix = Some("");
    node.write(3);
    let written = node.time_from_now(0);
    wait_until(|| progress().last_error.is_some());
    assert!(progress().is_uploader && progress().complete_until < Some(written));
    store.faults.lock().unwrap().rejected_prefix = None;
    wait_until(|| progress().complete_until >= Some(written) && progress().last_error.is_none());
    store.assert_complete(&node);
}

#[test]
fn snapshots_follow_the_schedule_and_share_unchanged_chunks() {
    let (node, store, uploader) = backed_up_cluster();
    assert_eq!(store.archive.snapshots().unwrap().len(), 3);
    store.assert_complete(&node);
    node.apply(Operation::RaiseLevel(RaiseLevel { to: FeatureLevel::NEWEST }));
    node.upload(&uploader, 3 * HOUR).unwrap();
    store.count_uploads("chunks");

    // Revoking logins changes one chunk. The other chunks are reused, although they were uploaded
    // many hours earlier.
    node.apply(Operation::EndLogins(EndLogins { author: OPERATOR }));
    node.upload(&node.uploader(&store), 20 * HOUR).unwrap();
    assert_eq!(store.count_uploads("chunks"), 1);
    let newest = store.archive.snapshots().unwrap().pop().unwrap();
    assert!(store.archive.get::<Manifest>(&newest).unwrap().chunks.len() > 1);
    store.assert_complete(&node);
}

#[test]
fn two_leaders_may_upload_at_once() {
    let (node, store, old) = backed_up_cluster();
    let new = node.uploader(&store);
    store.count_uploads("log");
    node.upload(&new, 2 * HOUR).unwrap();
    assert_eq!(store.count_uploads("log"), 0, "the new leader continues where the old one ended");
    for round in 0..6 {
        node.write(1);
        new.upload_log(node.time_from_now(0)).unwrap();
        node.write(1);
        std::thread::scope(|scope| {
            for uploader in [&old, &new] {
                let node = &node;
                scope.spawn(move || node.upload(uploader, (2 + round / 2) * HOUR).unwrap());
            }
        });
        store.assert_complete(&node);
    }
}

#[test]
fn log_purged_during_an_outage_triggers_a_snapshot() {
    let (node, store, uploader) = backed_up_cluster();
    store.faults.lock().unwrap().rejected_prefix = Some("");
    node.write(20);
    let error = node.upload(&uploader, 2 * HOUR).unwrap_err();
    assert!(error.to_string().contains("backups: the store is down"), "{error}");
    node.purge_log();
    let before = uploader.progress().complete_until;

    store.faults.lock().unwrap().rejected_prefix = None;
    uploader.upload_log(node.time_from_now(2 * HOUR + 60)).unwrap();
    assert_eq!(uploader.progress().complete_until, before, "the gap is not hidden");
    uploader.maintain_snapshots(node.time_from_now(2 * HOUR + 60)).unwrap();
    node.write(2);
    node.upload(&uploader, 2 * HOUR + 60).unwrap();
    assert!(uploader.progress().complete_until > before);
    let snapshots = store.archive.snapshots().unwrap();
    assert_eq!(snapshots.len(), 4);
    store.assert_complete(&node);

    let during_outage = Moment::from_micros(snapshots[3].taken_micros - 1);
    let damage = store.restore(Some(during_outage)).damage;
    assert!(matches!(damage[..], [ArchiveError::Missing(_)]), "{damage:?}");
}

#[test]
fn interrupted_snapshot_is_not_listed_and_resumes() {
    let (node, store, uploader) = backed_up_cluster();
    for folder in ["journal", "chunks", "snapshots"] {
        store.faults.lock().unwrap().rejected_prefix = Some(folder);
        node.upload(&uploader, 3 * HOUR).unwrap_err();
        assert_eq!(store.archive.snapshots().unwrap().len(), 3);
        store.assert_complete(&node);
    }
    *store.faults.lock().unwrap() = Default::default();
    node.upload(&uploader, 3 * HOUR).unwrap();
    assert_eq!(store.faults.lock().unwrap().uploaded.len(), 1, "only the manifest was missing");
    store.assert_complete(&node);
}

#[test]
fn failed_snapshot_resumes_unless_the_log_has_a_gap() {
    for has_gap in [false, true] {
        let (node, store, uploader) = backed_up_cluster();
        store.faults.lock().unwrap().rejected_prefix = Some("snapshots");
        node.upload(&uploader, 3 * HOUR).unwrap_err();
        let revision = node.replica.view().revision().0;
        node.write(20);
        if has_gap {
            node.purge_log();
        }
        *store.faults.lock().unwrap() = Default::default();
        node.upload(&uploader, 3 * HOUR + 60).unwrap();
        let newest = store.archive.snapshots().unwrap()[3];
        assert_eq!(newest.revision > revision, has_gap);
        assert_eq!(store.count_uploads("chunks") > 0, has_gap);
        store.assert_complete(&node);
    }
}

#[test]
fn corrupted_upload_is_retried() {
    let (node, store, uploader) = backed_up_cluster();
    store.faults.lock().unwrap().truncates = true;
    node.write(1);
    assert!(matches!(node.upload(&uploader, 2 * HOUR), Err(ArchiveError::Corrupt(_))));
    store.faults.lock().unwrap().truncates = false;
    node.write(1);
    // The next leader must not treat the corrupt object as successfully uploaded.
    node.upload(&node.uploader(&store), 2 * HOUR).unwrap();
    store.assert_complete(&node);
}

#[test]
fn emptied_destination_is_filled_again() {
    let (node, store, uploader) = backed_up_cluster();
    fs::remove_dir_all(store.folder.path()).unwrap();
    let unmounted = node.upload(&uploader, 2 * HOUR + 120);
    assert!(matches!(unmounted, Err(ArchiveError::DestinationFailed(_))), "{unmounted:?}");
    fs::create_dir(store.folder.path()).unwrap();
    node.upload(&uploader, 2 * HOUR + 120).unwrap();
    store.assert_complete(&node);
}

#[test]
fn retention_keeps_its_window_and_the_whole_journal() {
    let (node, store, uploader) = backed_up_cluster();
    let before = store.archive.snapshots().unwrap();
    let journal = store.files::<JournalName>();
    node.upload(&uploader, DAY + HOUR + 600).unwrap();
    let after = store.archive.snapshots().unwrap();
    assert_eq!(after[..2], before[1..], "the last snapshot before the window is kept");
    assert_eq!(store.archive.list::<LogName>().unwrap()[0].first, after[0].log_index + 1);
    let manifests = after.iter().map(|name| store.archive.get::<Manifest>(name).unwrap());
    let used: BTreeSet<_> = manifests.flat_map(|one| one.chunks).map(|one| one.object()).collect();
    assert_eq!(store.archive.list::<ChunkName>().unwrap(), Vec::from_iter(used));
    assert_eq!(store.files::<JournalName>()[..3], journal);
    let oldest = store.restore(Some(Moment::from_micros(after[0].taken_micros)));
    assert_eq!(oldest.damage, []);
    store.assert_complete(&node);
}

#[test]
fn restore_without_expired_journal_keeps_the_merkle_tree() {
    let (node, store, uploader) = backed_up_cluster();
    let names: Vec<JournalName> = store.archive.list().unwrap();
    for (index, kept) in [(1, 2), (2, 1)] {
        let cutoff = Moment::from_micros(names[index].newest_micros);
        retention::delete_expired_journal(&store.archive, cutoff, u64::MAX).unwrap();
        assert_eq!(store.files::<JournalName>().len(), kept);
        assert_eq!(store.archive.list::<ChainPosition>().unwrap(), [names[index].start()]);
    }
    node.upload(&uploader, 3 * HOUR).unwrap();
    assert_eq!(store.files::<JournalName>().len(), 2, "what expired is not uploaded again");
    store.assert_complete(&node);

    let restored = Node::restore(store.restore(None), 2);
    assert_eq!(restored.replica.first_retained().0, names[2].base + 1);
    let revision = node.replica.view().revision();
    let root = |node: &Node| {
        wait_until(|| node.replica.history_revision() >= Some(revision));
        let head = node.replica.with_merkle_tree(|tree| {
            tree.head_at(tree.leaf_containing(revision)?.unwrap().number + 1)
        });
        head.unwrap().unwrap()
    };
    assert_eq!(root(&restored), root(&node));

    // A leader without the old journal can fill a new destination too.
    let other = TestDestination::new();
    restored.upload(&restored.uploader(&other), 0).unwrap();
    other.assert_complete(&restored);
}

#[test]
fn new_cluster_with_the_same_name_cannot_upload() {
    let (_, store, _) = backed_up_cluster();
    store.count_uploads("log");
    for (incarnation, entries) in [(1, 1), (1, 40), (2, 1)] {
        let node = Node::new(incarnation);
        node.write(entries);
        let result = node.upload(&node.uploader(&store), 0);
        assert!(matches!(result, Err(ArchiveError::OtherHistory(_))), "{result:?}");
    }
    assert_eq!(store.faults.lock().unwrap().uploaded, [""; 0]);
}

#[test]
fn lost_objects_are_reported_until_a_new_snapshot_replaces_them() {
    let (node, store, uploader) = backed_up_cluster();
    let expect_recovery = |seconds| {
        uploader.upload_log(node.time_from_now(seconds)).unwrap();
        let progress = uploader.progress();
        assert!(matches!(progress.last_error, Some(ArchiveError::Missing(_))), "{progress:?}");
        assert_eq!(progress.complete_until, None);
        uploader.maintain_snapshots(node.time_from_now(seconds)).unwrap();
        node.write(1);
        node.upload(&uploader, seconds).unwrap();
        let progress = uploader.progress();
        assert!(progress.last_error.is_none() && progress.complete_until.is_some(), "{progress:?}");
        store.assert_complete(&node);
    };
    // Simulate unmounting the network folder while the cluster is idle.
    let path = store.folder.path();
    let elsewhere = tempfile::tempdir().unwrap();
    let share = elsewhere.path().join("share");
    fs::rename(path, &share).unwrap();
    fs::create_dir(path).unwrap();
    expect_recovery(2 * HOUR + 10);

    fs::remove_dir_all(path).unwrap();
    fs::rename(&share, path).unwrap();
    node.write(1);
    expect_recovery(2 * HOUR + 11);

    fs::remove_file(store.files::<LogName>().last().unwrap()).unwrap();
    node.write(1);
    expect_recovery(2 * HOUR + 12);
}

#[test]
fn new_identity_key_is_recorded_by_one_early_snapshot() {
    let (node, store, uploader) = backed_up_cluster();
    node.replica.agreement().set_identity_keys([(2, 22)].into());
    for uploader in [&uploader, &uploader, &node.uploader(&store)] {
        node.upload(uploader, 2 * HOUR + 1).unwrap();
        assert_eq!(store.archive.snapshots().unwrap().len(), 4);
    }
    let recovery = store.restore(None).recovery.unwrap();
    assert_eq!(recovery.report().identity_keys.get(&2), Some(&22));
}

#[test]
fn jump_ahead_neither_deletes_nor_postpones_snapshots() {
    let (node, store, uploader) = backed_up_cluster();
    let before = store.archive.snapshots().unwrap();
    node.upload(&uploader, 360 * DAY).unwrap();
    assert_eq!(store.archive.snapshots().unwrap()[..3], before);

    node.write(1);
    for _ in 0..2 {
        node.upload(&uploader, 3 * HOUR).unwrap();
        assert_eq!(store.archive.snapshots().unwrap().len(), 5);
    }
    assert!(uploader.progress().complete_until <= Some(node.time_from_now(3 * HOUR)));
    store.assert_complete(&node);

    // The misdated snapshot and its chunks expire in their turn.
    for hour in [20, 40] {
        node.write(1);
        node.upload(&uploader, hour * HOUR).unwrap();
    }
    assert_eq!(store.archive.snapshots().unwrap().len(), 3);
    let newest_chunk = store.archive.list::<ChunkName>().unwrap().pop().unwrap();
    assert!(newest_chunk.created_micros < node.time_from_now(2 * DAY).micros());
    store.assert_complete(&node);
}
