//! Fuzzes the small files of a node's directory: the identity, and a checkpoint's manifest and
//! pack. Random bytes would not pass their checksums, so it modifies valid files, and recomputes
//! the checksums of the identity and the manifest.

#![no_main]

use libfuzzer_sys::fuzz_target;
use ring::digest::{SHA256, SHA256_OUTPUT_LEN, digest};
use std::sync::Arc;
use store::checkpoint::Checkpoints;
use store::disk::{Disk, MemoryDisk, read_whole};
use store::identity::{Identity, claim_identity, read_identity};
use store::{InstallError, StoreError};

const CHUNKS: [&[u8]; 3] = [b"facilities", b"", b"bookings"];

/// Applies changes of three bytes each: an offset, and a mask to XOR. A zero mask truncates.
fn modify(mut bytes: Vec<u8>, changes: &[u8]) -> Vec<u8> {
    for change in changes.as_chunks::<3>().0 {
        let offset = usize::from(u16::from_le_bytes([change[0], change[1]])) % (bytes.len() + 1);
        let mask = change[2];

        match bytes.get_mut(offset) {
            None => bytes.push(mask),
            Some(_) if mask == 0 => bytes.truncate(offset),
            Some(byte) => *byte ^= mask,
        }
    }
    bytes
}

fn take_file(disk: &MemoryDisk, name: &str) -> Vec<u8> {
    let bytes = read_whole(disk, name, u64::MAX).expect("the file exists");
    disk.remove(name).expect("the disk is writable");
    bytes
}

fn write_file(disk: &MemoryDisk, name: &str, bytes: &[u8]) {
    let mut file = disk.create(name).expect("the disk is writable");
    file.append(bytes).expect("the disk has space");
}

fn open(disk: &MemoryDisk) -> Result<Checkpoints, StoreError> {
    Checkpoints::open(Arc::new(disk.clone()), "checkpoints")
}

/// Writes a checkpoint, and returns its manifest.
fn write_checkpoint(disk: &MemoryDisk) -> Vec<u8> {
    let mut checkpoints = open(disk).expect("the disk is empty");
    let mut writer = checkpoints.begin_checkpoint().expect("the disk is writable");

    for (number, chunk) in CHUNKS.iter().enumerate() {
        writer.add(&format!("chunk/{number}"), chunk).expect("the disk has space");
    }
    writer.finish(b"meta").expect("the disk has space").manifest.to_vec()
}

/// Checks that a read returns the chunk with the requested hash, or an error.
fn check_chunks(checkpoints: &Checkpoints) {
    let reader = checkpoints.reader();
    let is_verified = reader.verify().is_ok();
    let Some(checkpoint) = reader.latest() else { return };

    for chunk in &checkpoint.chunks {
        match reader.chunk(&chunk.hash) {
            Ok(bytes) => assert_eq!(digest(&SHA256, &bytes).as_ref(), chunk.hash),
            Err(error) => assert!(!is_verified, "a verified chunk cannot be read: {error}"),
        }
    }
}

/// Installs a checkpoint as if a peer had sent its manifest.
fn install(checkpoints: &mut Checkpoints, manifest: &[u8]) -> Result<(), InstallError> {
    let missing = checkpoints.begin_install(manifest)?;

    for chunk in CHUNKS {
        let hash = digest(&SHA256, chunk);
        if let Some(hash) = missing.iter().find(|missing| missing[..] == *hash.as_ref()) {
            checkpoints.accept_chunk(hash, chunk)?;
        }
    }
    checkpoints.finish_install().map(drop)
}

fn fuzz_identity(changes: &[u8]) {
    let disk = MemoryDisk::new(1);
    let identity = Identity { cluster: 1, node: 2, incarnation: 3, fingerprint: [4; 32] };
    claim_identity(&disk, "node", &identity).expect("the disk is empty");

    let mut body = take_file(&disk, "node/identity");
    body.truncate(body.len() - "checksum 00000000\n".len());
    let body = modify(body, changes);
    let checksum = format!("checksum {:08x}\n", crc32fast::hash(&body));
    write_file(&disk, "node/identity", &[&body, checksum.as_bytes()].concat());

    let read = read_identity(&disk, "node");
    assert!(!matches!(read, Ok(None)), "a corrupt directory must not pass for a new one");
}

fn fuzz_manifest(changes: &[u8]) {
    let disk = MemoryDisk::new(1);
    write_checkpoint(&disk);

    let mut body = take_file(&disk, "checkpoints/00000001.manifest");
    body.truncate(body.len() - SHA256_OUTPUT_LEN);
    let body = modify(body, changes);
    let manifest = [&body, digest(&SHA256, &body).as_ref()].concat();
    write_file(&disk, "checkpoints/00000001.manifest", &manifest);

    if let Ok(checkpoints) = open(&disk) {
        check_chunks(&checkpoints);
    }

    let follower_disk = MemoryDisk::new(1);
    let mut follower = open(&follower_disk).expect("the disk is empty");
    if install(&mut follower, &manifest).is_ok() {
        check_chunks(&open(&follower_disk).expect("an installed checkpoint opens"));
    }
}

fn fuzz_pack(changes: &[u8]) {
    let disk = MemoryDisk::new(1);
    write_checkpoint(&disk);

    let pack = take_file(&disk, "checkpoints/00000001.pack");
    write_file(&disk, "checkpoints/00000001.pack", &modify(pack, changes));

    if let Ok(checkpoints) = open(&disk) {
        check_chunks(&checkpoints);
    }
}

/// An interrupted install must be able to resume, whatever its unfinished pack contains.
fn fuzz_unfinished_pack(changes: &[u8]) {
    let disk = MemoryDisk::new(1);
    let manifest = write_checkpoint(&disk);
    disk.remove("checkpoints/00000001.manifest").expect("the file exists");

    let pack = take_file(&disk, "checkpoints/00000001.pack");
    write_file(&disk, "checkpoints/00000001.part", &modify(pack, changes));

    let mut checkpoints = open(&disk).expect("an unfinished pack is salvaged or removed");
    install(&mut checkpoints, &manifest).expect("the install resumes");
    checkpoints.reader().verify().expect("the installed chunks are intact");
}

fuzz_target!(|input: &[u8]| {
    let Some((kind, changes)) = input.split_first() else { return };

    match kind % 4 {
        0 => fuzz_identity(changes),
        1 => fuzz_manifest(changes),
        2 => fuzz_pack(changes),
        _ => fuzz_unfinished_pack(changes),
    }
});
