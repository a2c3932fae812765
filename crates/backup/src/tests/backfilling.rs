//! Restores that serve before the old journal has arrived.

use super::harness::{HOUR, Node, TestDestination, backed_up_cluster, flip_last_bit, wait_until};
use crate::limits::BACKFILL_OBJECTS_MAX;
use crate::objects::{ChainPosition, JournalName};
use crate::{ArchiveError, Backfill, retention};
use ledger::model::{Moment, Revision};
use replica::history::HistoryError;
use std::fs;
use std::sync::Arc;

fn backfill(node: &Node, store: &TestDestination) -> Backfill {
    let archive = Some(Arc::clone(&store.archive));
    Backfill { replica: node.replica.clone(), archive, is_abandoned: false }
}

/// Asserts that the restored node's history starts at `first`, and has the old node's Merkle root.
#[track_caller]
fn assert_history_from(first: u64, restored: &Node, old: &Node) {
    let revision = old.replica.view().revision();
    let root = |node: &Node| {
        wait_until(|| node.replica.history_revision() >= Some(revision));
        let head = node.replica.with_merkle_tree(|tree| {
            tree.head_at(tree.leaf_containing(revision)?.unwrap().number + 1)
        });
        head.unwrap().unwrap()
    };
    assert_eq!(root(restored), root(old));
    assert_eq!(restored.replica.pending_history(), None);
    let indexed_from = restored.replica.with_merkle_tree(|tree| Ok(tree.first_retained())).unwrap();
    assert_eq!([indexed_from, restored.replica.first_retained()], [Revision(first); 2]);
    restored.replica.journal_reader().verify().unwrap();
}

#[test]
#[ignore = "suite: stress"]
fn node_commits_and_backs_up_before_its_history_arrives() {
    let (old, store, uploader) = backed_up_cluster();
    let hours = 3 + BACKFILL_OBJECTS_MAX as u64;
    for hour in 3..hours {
        old.write(1);
        old.upload(&uploader, hour * HOUR).unwrap();
    }
    store.take_downloads("journal");
    let new = Node::restore(store.restore_recent(None), 2);
    assert_eq!(store.take_downloads("journal").len(), 1);
    new.write(2);
    new.upload(&new.uploader(&store), hours * HOUR).unwrap();
    store.assert_complete(&new);
    assert!(matches!(new.replica.with_merkle_tree(|_| Ok(())), Err(HistoryError::NotReady)));

    store.faults.lock().unwrap().failing_reads = 1;
    backfill(&new, &store).start().unwrap();
    new.write(20);
    assert_history_from(1, &new, &old);
}

#[test]
fn lost_object_stalls_the_backfill_until_it_is_put_back() {
    let (old, store, _) = backed_up_cluster();
    let new = Node::restore(store.restore_recent(None), 2);
    let file = &store.files::<JournalName>()[0];
    let intact = fs::read(file).unwrap();
    fs::remove_file(file).unwrap();
    new.upload(&new.uploader(&store), 3 * HOUR).unwrap();
    assert!(store.files::<ChainPosition>().is_empty(), "the loss is not recorded as expiry");
    assert!(matches!(backfill(&new, &store).complete(), Err(ArchiveError::Missing(_))));
    fs::write(file, intact).unwrap();
    backfill(&new, &store).complete().unwrap();
    assert_history_from(1, &new, &old);
}

#[test]
fn abandoned_backfill_keeps_the_journal_after_the_damage() {
    let (old, store, _) = backed_up_cluster();
    let damaged = store.archive.list::<JournalName>().unwrap()[0];
    flip_last_bit(&store.files::<JournalName>()[0]);
    let new = Node::restore(store.restore_recent(None), 2);
    assert!(matches!(backfill(&new, &store).complete(), Err(ArchiveError::Corrupt(_))));
    let unconfigured = Backfill { archive: None, ..backfill(&new, &store) };
    assert!(matches!(unconfigured.complete(), Err(ArchiveError::InvalidSetting { .. })));
    assert_eq!(new.replica.pending_history(), Some(Revision(damaged.last)));
    Backfill { is_abandoned: true, ..unconfigured }.complete().unwrap();
    assert_history_from(damaged.last + 1, &new, &old);
}

#[test]
fn backfill_ends_where_the_journal_has_expired() {
    let (old, store, _) = backed_up_cluster();
    let new = Node::restore(store.restore_recent(None), 2);
    let kept = store.archive.list::<JournalName>().unwrap()[1];
    let cutoff = Moment::from_micros(kept.newest_micros);
    retention::delete_expired_journal(&store.archive, cutoff, u64::MAX).unwrap();
    backfill(&new, &store).complete().unwrap();
    assert_history_from(kept.base + 1, &new, &old);
}
