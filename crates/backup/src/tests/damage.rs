//! Corrupt, missing, reordered and foreign objects.

use super::harness::{HOUR, backed_up_cluster, flip_last_bit};
use crate::objects::{ChunkName, JournalName, LogName, SnapshotName};
use crate::{Archive, ArchiveError, Cipher, JournalScope, download};
use blobstore::Folder;
use std::fs;
use std::path::PathBuf;
use std::sync::Arc;

#[test]
fn damaged_object_is_reported_and_the_rest_is_restored() {
    let (node, store, _) = backed_up_cluster();
    let logs = store.files::<LogName>();
    let journals = store.files::<JournalName>();
    let [.., log, last_log] = &logs[..] else { panic!("{logs:?}") };
    let snapshot = &store.files::<SnapshotName>()[2];
    let is_only_in_newest_snapshot = |file: &&PathBuf| {
        let intact = fs::read(file).unwrap();
        fs::remove_file(file).unwrap();
        let restored = store.restore(None);
        fs::write(file, intact).unwrap();
        !restored.damage.is_empty() && restored.recovery.is_ok()
    };
    let chunks = store.files::<ChunkName>();
    let chunk = chunks.iter().find(is_only_in_newest_snapshot).unwrap();
    let remove = |file: &PathBuf| fs::remove_file(file).unwrap();
    let replace_with_next = |file: &PathBuf| fs::write(file, fs::read(last_log).unwrap()).unwrap();
    let replace_with_text = |file: &PathBuf| fs::write(file, "not a backup").unwrap();
    // A test case: the file to damage, the function that damages it, the expected error message,
    // the number of revisions lost, and whether a journal remains.
    type Row<'a> = (&'a PathBuf, &'a dyn Fn(&PathBuf), &'a str, u64, bool);
    let rows: [Row<'_>; 10] = [
        (last_log, &flip_last_bit, "object log/", 2, true),
        (log, &remove, "lacks log/ (", 4, true),
        (log, &replace_with_next, "renamed", 4, true),
        (log, &replace_with_text, "not from cupo", 4, true),
        (snapshot, &flip_last_bit, "object snapshots/", 0, true),
        (chunk, &flip_last_bit, "object chunks/", 0, true),
        (chunk, &remove, "lacks chunks/", 0, true),
        (&journals[0], &flip_last_bit, "object journal/", 0, true),
        (&journals[1], &remove, "lacks journal/ (", 0, true),
        (&journals[2], &remove, "lacks journal/ (", 0, false),
    ];
    for (file, damage, message, lost, has_history) in rows {
        let intact = fs::read(file).unwrap();
        damage(file);
        let restored = store.restore(None);
        let [error] = &restored.damage[..] else { panic!("{message}: {:?}", restored.damage) };
        assert!(error.to_string().contains(message), "{error}");
        let report = restored.recovery.unwrap().report().clone();
        assert_eq!(report.revision.0 + lost, node.replica.view().revision().0, "{error}");
        assert_eq!(report.has_history, has_history, "{error}");
        fs::write(file, intact).unwrap();
    }
    fs::write(log.with_file_name("notes.txt"), "left by someone").unwrap();
    store.assert_complete(&node);
}

#[test]
fn next_snapshot_repairs_chunks_and_deleted_journal() {
    let (node, store, uploader) = backed_up_cluster();
    node.upload(&uploader, 3 * HOUR).unwrap();
    store.files::<ChunkName>().iter().for_each(flip_last_bit);
    let journals = store.files::<JournalName>();
    for deleted in [&journals[0], &journals[2]] {
        fs::remove_file(deleted).unwrap();
    }
    node.upload(&uploader, 4 * HOUR).unwrap();
    assert_eq!(store.files::<JournalName>(), journals);
    store.assert_complete(&node);
}

#[test]
fn wrong_key_or_cluster_cannot_read_or_write() {
    let (node, store, _) = backed_up_cluster();
    let to = tempfile::tempdir().unwrap();
    let logs = store.files::<LogName>();
    node.write(1);
    for (key, cluster, message) in [(8, "sample", "another key"), (7, "other", "another name")] {
        let folder = Folder(store.folder.path().to_owned());
        let archive = Arc::new(Archive::new(folder, Cipher::new(&[key; 32], cluster)));
        let read = download(&archive, None, JournalScope::Whole, to.path()).err().unwrap();
        assert!(read.to_string().contains(message), "{read}");
        assert_eq!(node.upload(&node.uploader_with(archive, |_| {}), 0), Err(read));
    }
    assert_eq!(store.files::<LogName>(), logs);
    let empty = Archive::new(Folder(to.path().to_owned()), Cipher::new(&[7; 32], "sample"));
    assert!(matches!(
        download(&empty, None, JournalScope::Whole, to.path()),
        Err(ArchiveError::Empty(_))
    ));
}

#[test]
fn download_retries_failed_reads() {
    let (_node, store, _) = backed_up_cluster();
    let archive = store.retrying_archive();
    let to = tempfile::tempdir().unwrap();
    store.faults.lock().unwrap().failing_reads = u32::MAX;
    let error = download(&archive, None, JournalScope::Whole, to.path()).err();
    assert!(matches!(error, Some(ArchiveError::DestinationFailed(_))), "{error:?}");
    store.faults.lock().unwrap().failing_reads = 2;
    let downloaded = download(&archive, None, JournalScope::Whole, to.path()).unwrap();
    assert_eq!((downloaded.sources.len(), downloaded.damage.len()), (1, 0));
}
