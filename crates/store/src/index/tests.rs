//! Tests that every `Index` implementation gives the same guarantees.

use super::{Change, Index, IndexError, IndexedPosition, MemoryIndex, SledIndex};
use crate::error::StoreError;
use proptest::prelude::*;
use std::fs;
use std::path::Path;

fn put(key: &[u8], value: &[u8]) -> Change {
    Change::Put { key: key.to_vec(), value: value.to_vec() }
}

fn mark(revision: u64) -> IndexedPosition {
    IndexedPosition { revision, head: [revision as u8; 32] }
}

fn accept_any_position(_: &IndexedPosition) -> bool {
    true
}

/// Runs `check` against both implementations.
fn for_each_index(check: impl Fn(&dyn Index)) {
    check(&MemoryIndex::new());
    let directory = tempfile::tempdir().expect("a temporary directory");
    check(
        &SledIndex::open(&directory.path().join("index"), &accept_any_position)
            .expect("the index is created"),
    );
}

fn keys(index: &dyn Index, prefix: &[u8], after: Option<&[u8]>, limit: u64) -> Vec<Vec<u8>> {
    let pairs = index.range(prefix, after, limit).expect("usable");
    pairs.into_iter().map(|(key, _)| key).collect()
}

#[test]
fn ranges_are_ordered_prefixed_and_resumable() {
    for_each_index(|index| {
        let written = [&b"a"[..], b"b", b"b/1", b"b/2", b"b/2/x", b"b/3", b"c", b"", &[255, 255]];
        let changes: Vec<Change> = written.iter().map(|key| put(key, key)).collect();
        index.apply_batch(&changes, mark(1)).expect("the batch is in order");
        type Row<'a> = (&'a [u8], Option<&'a [u8]>, u64, Vec<&'a [u8]>);
        let rows: [Row<'_>; 7] = [
            (b"b/", None, 10, vec![b"b/1", b"b/2", b"b/2/x", b"b/3"]),
            (b"b/", Some(b"b/2"), 10, vec![b"b/2/x", b"b/3"]),
            (b"b/", Some(b"b/2"), 1, vec![b"b/2/x"]),
            (b"b/", Some(b"a"), 2, vec![b"b/1", b"b/2"]),
            (b"b/", Some(b"c"), 10, vec![]),
            (b"", None, 3, vec![b"", b"a", b"b"]),
            (&[255], None, 9, vec![&[255, 255]]),
        ];
        for (prefix, after, limit, expected) in rows {
            assert_eq!(keys(index, prefix, after, limit), expected, "{prefix:?} {after:?}");
        }
        assert_eq!(index.get(b"b/2").expect("usable").as_deref(), Some(&b"b/2"[..]));
        assert_eq!(index.get(b"nothing").expect("usable"), None);
    });
}

#[test]
fn rejected_batch_changes_nothing() {
    for_each_index(|index| {
        index.apply_batch(&[put(b"a", b"1")], mark(5)).expect("the batch is in order");
        let rows = [
            (vec![put(b"a", b"2")], IndexedPosition { head: [9; 32], ..mark(5) }, "comes too late"),
            (vec![put(b"a", b"2")], mark(4), "comes too late"),
            (vec![put(b"a", b"2"), put(&[7; 1025], b"")], mark(6), "an index key"),
            (vec![put(b"a", b"2"), put(b"b", &[7; 65_537])], mark(6), "an index value"),
        ];
        for (changes, batch_mark, expected) in rows {
            let result = index.apply_batch(&changes, batch_mark);
            let text = result.err().map(|error| error.to_string()).unwrap_or_default();
            assert!(text.contains(expected), "{text}");
            assert_eq!(index.mark().expect("usable"), mark(5));
            assert_eq!(index.get(b"a").expect("usable").as_deref(), Some(&b"1"[..]));
        }
        // A batch that only prunes old entries passes the same mark (journal position) again, which
        // must be accepted.
        index
            .apply_batch(&[Change::Remove { key: b"a".to_vec() }], mark(5))
            .expect("an unchanged mark is allowed");
        assert_eq!(index.get(b"a").expect("usable"), None);
        let wide = index.range(b"", None, 10_001);
        assert!(matches!(wide, Err(IndexError::Store(StoreError::TooLarge { .. }))));
    });
}

fn error_text(opened: Result<SledIndex, IndexError>) -> String {
    opened.err().map(|error| error.to_string()).unwrap_or_default()
}

fn create_filled(path: &Path) {
    let index = SledIndex::open(path, &accept_any_position).expect("the index is created");
    index.apply_batch(&[put(b"a", &[9; 60_000])], mark(3)).expect("the batch is in order");
    index.flush().expect("the flush succeeds");
}

#[test]
fn index_reopens_only_if_its_position_matches_the_journal() {
    let directory = tempfile::tempdir().expect("a temporary directory");
    let path = directory.path().join("index");
    create_filled(&path);
    let index = SledIndex::open(&path, &|stored| *stored == mark(3)).expect("the mark matches");
    assert_eq!(index.get(b"a").expect("usable"), Some(vec![9; 60_000]));
    drop(index);
    let other = SledIndex::open(&path, &|stored| *stored == mark(2));
    assert!(error_text(other).contains("not the journal's"));
    let fresh = SledIndex::reset(&path).expect("the index is created");
    assert_eq!(fresh.mark().expect("usable"), IndexedPosition::GENESIS);
    assert!(keys(&fresh, b"", None, 10).is_empty());
    assert!(!directory.path().join("index.old").exists());
}

#[test]
fn open_waits_for_a_closing_database() {
    let directory = tempfile::tempdir().expect("a temporary directory");
    let path = directory.path().join("index");
    create_filled(&path);
    let closing = SledIndex::open(&path, &accept_any_position).expect("the path exists");
    let closer = std::thread::spawn(move || {
        std::thread::sleep(std::time::Duration::from_millis(200));
        drop(closing);
    });
    SledIndex::open(&path, &accept_any_position).expect("the lock is released in time");
    closer.join().expect("the thread does not panic");
}

#[test]
fn corrupt_index_is_unusable_and_can_be_reset() {
    type Corruption = fn(&Path);
    let rows: [(&str, Corruption); 4] = [
        ("emptied", |path| {
            for name in ["db", "conf"] {
                fs::remove_file(path.join(name)).expect("the path exists");
            }
            for entry in fs::read_dir(path).expect("the path exists") {
                let entry = entry.expect("the path exists");
                if entry.file_type().expect("the path exists").is_file() {
                    fs::remove_file(entry.path()).expect("the path exists");
                }
            }
        }),
        ("spilled", |path| {
            fs::create_dir_all(path.join("blobs")).expect("the disk has free space");
            fs::write(path.join("blobs/1"), b"spilled").expect("the disk has free space");
        }),
        ("overwritten", |path| {
            let file = path.join("db");
            let length = fs::metadata(&file).expect("the path exists").len();
            fs::write(&file, vec![0xA5; length as usize]).expect("the disk has free space");
        }),
        ("no directory", |path| {
            fs::remove_dir_all(path).expect("the path exists");
            fs::write(path, b"a file").expect("the disk has free space");
        }),
    ];
    for (name, corrupt) in rows {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let path = directory.path().join("index");
        create_filled(&path);
        corrupt(&path);
        let opened = SledIndex::open(&path, &accept_any_position);
        assert!(
            matches!(opened, Err(IndexError::Unusable { .. })),
            "{name}: {}",
            error_text(opened)
        );
        if name != "no directory" {
            let fresh = SledIndex::reset(&path).expect("the index is created");
            fresh.apply_batch(&[put(b"a", b"1")], mark(1)).expect("the batch is in order");
        }
    }
}

fn keyed_change() -> impl Strategy<Value = (Vec<u8>, Option<u8>)> {
    (prop::collection::vec(0_u8..3, 0..4), any::<Option<u8>>())
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(12))]

    #[test]
    fn sled_index_matches_memory_index(
        batches in prop::collection::vec(
            prop::collection::vec(keyed_change(), 0..9),
            1..8,
        ),
        prefix in prop::collection::vec(0_u8..3, 0..3),
    ) {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let sled = SledIndex::open(&directory.path().join("index"), &accept_any_position)
            .expect("created");
        let memory = MemoryIndex::new();
        for (revision, batch) in (1..).zip(&batches) {
            let changes: Vec<Change> = batch
                .iter()
                .map(|(key, value)| match value {
                    Some(value) => put(key, &[*value]),
                    None => Change::Remove { key: key.clone() },
                })
                .collect();
            sled.apply_batch(&changes, mark(revision)).expect("the batch is in order");
            memory.apply_batch(&changes, mark(revision)).expect("the batch is in order");
        }
        let read = |index: &dyn Index| index.range(&prefix, None, 1_000).expect("usable");
        prop_assert_eq!(read(&sled), read(&memory));
        prop_assert_eq!(sled.mark().expect("usable"), memory.mark().expect("usable"));
    }
}
