//! Tests checkpoint retention, chunk sharing, validation and crash recovery.

use super::{Checkpoint, Checkpoints, Hash};
use crate::disk::{Disk, MemoryDisk};
use crate::error::{InstallError, StoreError};
use proptest::prelude::*;
use std::sync::Arc;

fn open(disk: &MemoryDisk) -> Result<Checkpoints, StoreError> {
    Checkpoints::open(Arc::new(disk.clone()), "checkpoint")
}

fn chunk(name: u64) -> Vec<u8> {
    vec![name as u8; 300 + name as usize]
}

/// Writes a checkpoint with one test chunk for each number in `chunks`.
fn write(checkpoints: &mut Checkpoints, chunks: &[u64]) -> Result<Arc<Checkpoint>, StoreError> {
    let mut writer = checkpoints.begin_checkpoint()?;
    for number in chunks {
        writer.add(&format!("chunk/{number}"), &chunk(*number))?;
    }
    writer.finish(format!("{chunks:?}").as_bytes())
}

fn content(checkpoints: &Checkpoints, checkpoint: &Checkpoint) -> Vec<Vec<u8>> {
    let reader = checkpoints.reader();
    let read = |hash: &Hash| reader.chunk(hash).expect("sound");
    checkpoint.chunks.iter().map(|chunk| read(&chunk.hash)).collect()
}

fn expect_latest(checkpoints: &Checkpoints, chunks: &[u64]) {
    let latest = checkpoints.reader().latest().expect("a checkpoint exists");
    assert_eq!(&latest.meta[..], format!("{chunks:?}").as_bytes());
    let expected: Vec<Vec<u8>> = chunks.iter().map(|number| chunk(*number)).collect();
    assert_eq!(content(checkpoints, &latest), expected);
}

fn count_files(disk: &MemoryDisk, suffix: &str) -> usize {
    let names = disk.list("checkpoint").expect("the path exists");
    names.iter().filter(|name| name.ends_with(suffix)).count()
}

#[test]
fn unchanged_chunks_are_not_rewritten() {
    let disk = MemoryDisk::new(1);
    let mut checkpoints = open(&disk).expect("an empty disk opens");
    assert!(checkpoints.reader().latest().is_none());
    write(&mut checkpoints, &[1, 2, 3, 2]).expect("the disk has free space");
    let used = disk.used_bytes();
    write(&mut checkpoints, &[3, 1, 2]).expect("the disk has free space");
    assert_eq!(count_files(&disk, ".pack"), 1);
    assert!(disk.used_bytes() - used < 300, "only a manifest was written");
    write(&mut checkpoints, &[1, 4]).expect("the disk has free space");
    assert_eq!(count_files(&disk, ".pack"), 2);
    disk.power_cut();
    expect_latest(&open(&disk).expect("sound"), &[1, 4]);
}

#[test]
fn unfinished_checkpoint_leaves_no_files() {
    let disk = MemoryDisk::new(1);
    let mut checkpoints = open(&disk).expect("an empty disk opens");
    write(&mut checkpoints, &[1]).expect("the disk has free space");
    let used = disk.used_bytes();
    let mut writer = checkpoints.begin_checkpoint().expect("usable");
    writer.add("chunk", &chunk(9)).expect("the disk has free space");
    drop(writer);
    assert_eq!(disk.list("checkpoint").expect("the path exists").len(), 2);
    assert!(disk.used_bytes() <= used);
    expect_latest(&checkpoints, &[1]);
}

#[test]
fn gc_keeps_two_checkpoints_and_rewrites_sparse_packs() {
    let disk = MemoryDisk::new(1);
    let mut checkpoints = open(&disk).expect("an empty disk opens");
    write(&mut checkpoints, &[1, 2, 3, 4, 5]).expect("the disk has free space");
    let held = checkpoints.reader().latest().expect("a checkpoint exists");
    write(&mut checkpoints, &[1, 6]).expect("the disk has free space");
    write(&mut checkpoints, &[1, 7]).expect("the disk has free space");
    checkpoints.collect_garbage().expect("garbage collection succeeds");
    assert_eq!(count_files(&disk, ".manifest"), 2);
    assert_eq!(content(&checkpoints, &held).len(), 5, "a held checkpoint stays readable");
    drop(held);
    assert!(checkpoints.collect_garbage().expect("garbage collection succeeds") > 1_000);
    expect_latest(&checkpoints, &[1, 7]);
    disk.power_cut();
    let checkpoints = open(&disk).expect("sound");
    expect_latest(&checkpoints, &[1, 7]);
    let total = [1, 6, 7].map(|number| chunk(number).len() as u64).iter().sum::<u64>();
    assert_eq!(checkpoints.packed_bytes(), total, "only needed chunks are left");
}

fn transfer(source: &Checkpoints, target: &mut Checkpoints, missing: &[Hash]) {
    for hash in missing {
        let bytes = source.reader().chunk(hash).expect("sound");
        target.accept_chunk(hash, &bytes).expect("the chunk is expected");
    }
}

#[test]
fn install_fetches_only_missing_chunks_and_resumes() {
    let mut source = open(&MemoryDisk::new(1)).expect("an empty disk opens");
    let original = write(&mut source, &[1, 2, 3, 4]).expect("the disk has free space");
    let disk = MemoryDisk::new(2);
    let mut target = open(&disk).expect("an empty disk opens");
    write(&mut target, &[2, 9]).expect("the disk has free space");
    let missing = target.begin_install(&original.manifest).expect("sound");
    assert_eq!(missing.len(), 3);
    transfer(&source, &mut target, &missing[..1]);
    let incomplete = target.finish_install().err();
    assert!(matches!(incomplete, Some(InstallError::Incomplete { missing: 2 })));
    // Restarting the install in the same process keeps the chunks already received.
    let missing = target.begin_install(&original.manifest).expect("sound");
    assert_eq!(missing.len(), 2);
    target.collect_garbage().expect("garbage collection succeeds");
    transfer(&source, &mut target, &missing);
    let installed = target.finish_install().expect("complete");
    assert_eq!(installed.manifest, original.manifest);
    disk.power_cut();
    expect_latest(&open(&disk).expect("sound"), &[1, 2, 3, 4]);
}

#[test]
fn install_resumes_after_a_crash() {
    let mut source = open(&MemoryDisk::new(1)).expect("an empty disk opens");
    let numbers: Vec<u64> = (0..200).collect();
    let original = write(&mut source, &numbers).expect("the disk has free space");
    for power_cut in [false, true] {
        let disk = MemoryDisk::new(2);
        let mut target = open(&disk).expect("an empty disk opens");
        let missing = target.begin_install(&original.manifest).expect("sound");
        transfer(&source, &mut target, &missing[..150]);
        target.begin_install(&original.manifest).expect("sound");
        transfer(&source, &mut target, &missing[150..190]);
        if power_cut {
            disk.power_cut();
        } else {
            disk.process_restart();
        }
        let mut target = open(&disk).expect("sound");
        let still_missing = target.begin_install(&original.manifest).expect("sound");
        assert!(
            still_missing.len() <= 50 && still_missing.len() >= 10,
            "{} chunks are missing",
            still_missing.len()
        );
        transfer(&source, &mut target, &still_missing);
        target.finish_install().expect("complete");
        expect_latest(&target, &numbers);
    }
}

#[test]
fn unfinished_pack_keeps_only_intact_chunks() {
    let mut source = open(&MemoryDisk::new(1)).expect("an empty disk opens");
    let original = write(&mut source, &[1, 2, 3]).expect("the disk has free space");
    // Each row is (offset to corrupt, chunks missing afterwards). The pack's header has 24 bytes,
    // and each chunk is preceded by a 40-byte header of its own.
    let rows = [(None, 0), (Some(900), 1), (Some(500), 2), (Some(100), 3), (Some(30), 3)];
    for (offset, missing) in rows {
        let disk = MemoryDisk::new(1);
        write(&mut open(&disk).expect("an empty disk opens"), &[1, 2, 3])
            .expect("the disk has free space");
        disk.remove("checkpoint/00000001.manifest").expect("the path exists");
        disk.rename("checkpoint/00000001.pack", "checkpoint/00000001.part")
            .expect("the path exists");
        if let Some(offset) = offset {
            disk.corrupt("checkpoint/00000001.part", offset, 1).expect("the path exists");
        }
        let mut target = open(&disk).expect("an unfinished pack is not corruption");
        let found = target.begin_install(&original.manifest).expect("sound");
        assert_eq!(found.len(), missing, "byte {offset:?}");
        transfer(&source, &mut target, &found);
        target.finish_install().expect("complete");
        disk.power_cut();
        expect_latest(&open(&disk).expect("sound"), &[1, 2, 3]);
    }
}

/// After a failed sync, the OS marks the pages clean but still serves them. Chunks that a restarted
/// process salvages from an unfinished pack must survive the next power cut.
#[test]
fn salvage_after_failed_sync_is_durable_or_refetched() {
    let mut source = open(&MemoryDisk::new(1)).expect("an empty disk opens");
    let original = write(&mut source, &[1, 2, 3]).expect("the disk has free space");
    for (seed, full) in (0..50).map(|seed| (seed, seed % 2 == 1)) {
        let disk = MemoryDisk::new(seed);
        let mut target = open(&disk).expect("an empty disk opens");
        let missing = target.begin_install(&original.manifest).expect("sound");
        transfer(&source, &mut target, &missing);
        disk.fail_sync_after(0);
        assert!(target.finish_install().is_err(), "the sync failed");
        disk.process_restart();
        disk.set_capacity(full.then_some(disk.used_bytes()));
        let mut target = open(&disk).expect("an unfinished pack is not corruption");
        disk.set_capacity(None);
        let missing = target.begin_install(&original.manifest).expect("sound");
        assert_eq!(missing.len(), if full { 3 } else { 0 }, "seed {seed}");
        transfer(&source, &mut target, &missing);
        target.finish_install().expect("complete");
        disk.power_cut();
        expect_latest(&open(&disk).expect("sound"), &[1, 2, 3]);
    }
}

#[test]
fn data_from_a_peer_is_verified() {
    let mut source = open(&MemoryDisk::new(1)).expect("an empty disk opens");
    let original = write(&mut source, &[1, 2]).expect("the disk has free space");
    let mut target = open(&MemoryDisk::new(2)).expect("an empty disk opens");
    let hash = original.chunks[0].hash;
    let unexpected = target.accept_chunk(&hash, &chunk(1)).err();
    assert!(matches!(unexpected, Some(InstallError::UnexpectedData { .. })));
    assert!(matches!(target.finish_install(), Err(InstallError::UnexpectedData { .. })));
    let mut manifest = original.manifest.to_vec();
    manifest[20] ^= 1;
    let rejected = target.begin_install(&manifest).err();
    assert!(matches!(rejected, Some(InstallError::ContentMismatch { .. })));
    target.begin_install(&original.manifest).expect("sound");
    let rows: [(Hash, Vec<u8>, bool); 3] =
        [(hash, chunk(2), false), ([0; 32], chunk(1), false), (hash, chunk(1), true)];
    for (hash, bytes, accepted) in rows {
        assert_eq!(target.accept_chunk(&hash, &bytes).is_ok(), accepted);
    }
    assert_eq!(target.missing_chunks(), [original.chunks[1].hash]);
}

#[test]
fn corruption_is_detected() {
    // Each row is (name, file, offset to corrupt, whether `open` detects the corruption). If `open`
    // does not, `verify` must.
    let rows = [
        ("manifest", "checkpoint/00000001.manifest", 30, true),
        ("pack header", "checkpoint/00000001.pack", 3, true),
        ("chunk header", "checkpoint/00000001.pack", 26, true),
        ("chunk bytes", "checkpoint/00000001.pack", 100, false),
    ];
    for (name, file, offset, on_open) in rows {
        let disk = MemoryDisk::new(1);
        let mut checkpoints = open(&disk).expect("an empty disk opens");
        write(&mut checkpoints, &[1, 2]).expect("the disk has free space");
        assert_eq!(checkpoints.reader().verify().expect("sound"), 603);
        disk.corrupt(file, offset, 1).expect("the path exists");
        let opened = open(&disk);
        assert_eq!(opened.is_err(), on_open, "{name}");
        let found = opened.and_then(|opened| opened.reader().verify());
        assert!(matches!(found, Err(StoreError::Corrupt { .. })), "{name}");
    }
    let disk = MemoryDisk::new(1);
    write(&mut open(&disk).expect("an empty disk opens"), &[1]).expect("the disk has free space");
    disk.remove("checkpoint/00000001.pack").expect("the path exists");
    assert!(matches!(open(&disk).err(), Some(StoreError::Corrupt { .. })), "a missing pack");
}

#[test]
fn full_disk_rejects_checkpoint_and_keeps_previous() {
    for spare in [0, 100, 700, 760] {
        let disk = MemoryDisk::new(1);
        let mut checkpoints = open(&disk).expect("an empty disk opens");
        write(&mut checkpoints, &[1]).expect("the disk has free space");
        disk.set_capacity(Some(disk.used_bytes() + spare));
        let rejected = write(&mut checkpoints, &[2, 3]);
        assert!(matches!(rejected, Err(StoreError::DiskFull { .. })), "{spare}");
        expect_latest(&checkpoints, &[1]);
        disk.set_capacity(None);
        write(&mut checkpoints, &[2, 4]).expect("the disk has free space again");
        disk.power_cut();
        expect_latest(&open(&disk).expect("sound"), &[2, 4]);
    }
}

#[test]
fn failed_sync_stops_all_writes() {
    for successes in 0..4 {
        let disk = MemoryDisk::new(1);
        let mut checkpoints = open(&disk).expect("an empty disk opens");
        disk.fail_sync_after(successes);
        let failed = write(&mut checkpoints, &[1]);
        assert!(matches!(failed, Err(StoreError::SyncFailed { .. })), "after {successes}");
        let rejected = write(&mut checkpoints, &[1]);
        assert!(matches!(rejected, Err(StoreError::SyncFailed { .. })), "after {successes}");
        assert!(matches!(checkpoints.collect_garbage(), Err(StoreError::SyncFailed { .. })));
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(60))]

    #[test]
    fn latest_checkpoint_is_intact_after_any_history(
        history in prop::collection::vec(
            (prop::collection::vec(0_u64..12, 0..8), any::<bool>(), any::<bool>()), 1..12),
    ) {
        let disk = MemoryDisk::new(5);
        let mut checkpoints = open(&disk).expect("an empty disk opens");
        for (chunks, collect, reopen) in history {
            write(&mut checkpoints, &chunks).expect("the disk has free space");
            if collect {
                checkpoints.collect_garbage().expect("garbage collection succeeds");
            }
            if reopen {
                disk.power_cut();
                checkpoints = open(&disk).expect("sound");
            }
            expect_latest(&checkpoints, &chunks);
            prop_assert!(checkpoints.reader().verify().is_ok());
        }
    }

    #[test]
    fn arbitrary_packs_never_panic(
        noise in prop::collection::vec(any::<u8>(), 1..60),
        offset in 0_u64..700,
        unfinished in any::<bool>(),
    ) {
        let disk = MemoryDisk::new(1);
        write(&mut open(&disk).expect("an empty disk opens"), &[1, 2])
            .expect("the disk has free space");
        for (index, mask) in noise.iter().enumerate() {
            disk.corrupt("checkpoint/00000001.pack", offset + index as u64, *mask)
                .expect("the path exists");
        }
        if unfinished {
            disk.rename("checkpoint/00000001.pack", "checkpoint/00000001.part")
                .expect("the path exists");
        }
        if let Ok(checkpoints) = open(&disk) && checkpoints.reader().verify().is_ok() {
            expect_latest(&checkpoints, &[1, 2]);
        }
    }
}

/// Any flipped bit that would stop the next start is found, and a replacement repairs it.
#[test]
fn damage_to_any_file_is_found_and_replaced() {
    let damaged = |file: &str, offset| {
        let disk = MemoryDisk::new(1);
        let mut checkpoints = open(&disk).expect("an empty disk opens");
        write(&mut checkpoints, &[1, 2]).expect("the disk has free space");
        write(&mut checkpoints, &[2, 3]).expect("the disk has free space");
        let file = format!("checkpoint/{file}");
        match offset {
            Some(offset) => disk.corrupt(&file, offset, 4).expect("the file is long enough"),
            None => disk.remove(&file).expect("the file exists"),
        }
        (disk, checkpoints)
    };

    // In a pack, these are in its header, a chunk's header and a chunk.
    let offsets = [Some(3), Some(30), Some(100), None];
    for file in ["00000001.pack", "00000002.pack", "00000001.manifest", "00000002.manifest"] {
        for offset in offsets {
            let (disk, mut checkpoints) = damaged(file, offset);
            let reader = checkpoints.reader();
            assert!(reader.verify().is_err(), "{file} at {offset:?}");
            assert!(reader.damage().is_some_and(|it| it.contains(file)), "{file} at {offset:?}");

            let held = reader.latest();
            let mut writer = checkpoints.begin_replacement().expect("no sync failed");
            for number in [2, 3] {
                writer.add(&format!("chunk/{number}"), &chunk(number)).expect("within the limits");
            }
            writer.finish(b"[2, 3]").expect("the disk has free space");
            drop(held);

            assert_eq!(reader.verify().expect("no damage is left"), 605);
            assert_eq!(reader.damage(), None, "{file} at {offset:?}");
            expect_latest(&open(&disk).expect("no damage is left"), &[2, 3]);
        }
    }
}

#[test]
fn full_collection_removes_every_dead_chunk_or_else_leaves_no_file() {
    let disk = MemoryDisk::new(1);
    let mut checkpoints = open(&disk).expect("empty");
    for chunks in [&[1, 2, 3, 4][..], &[1, 2, 3], &[1, 2, 3]] {
        write(&mut checkpoints, chunks).expect("sound");
    }
    assert_eq!(checkpoints.collect_garbage().expect("sound"), 0);

    disk.set_capacity(Some(disk.used_bytes() + 100));
    assert!(matches!(checkpoints.collect_all_garbage(), Err(StoreError::DiskFull { .. })));
    assert_eq!(count_files(&disk, ".part"), 0);

    disk.set_capacity(None);
    assert_eq!(checkpoints.collect_all_garbage().expect("sound"), chunk(4).len() as u64);
    expect_latest(&checkpoints, &[1, 2, 3]);
}

#[test]
fn part_of_a_chunk_is_read_only_within_the_chunk() {
    let mut checkpoints = open(&MemoryDisk::new(1)).expect("empty");
    let hash = write(&mut checkpoints, &[1, 2]).expect("sound").chunks[0].hash;
    let read = |range| checkpoints.reader().chunk_part(&hash, range);

    assert_eq!(read(299..301).expect("sound"), [1, 1]);
    assert!(matches!(read(299..302), Err(StoreError::Corrupt { .. })));
}
