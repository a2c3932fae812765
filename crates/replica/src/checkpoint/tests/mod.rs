//! Tests that checkpoints restore exactly, that unchanged chunks keep their bytes, and that invalid
//! checkpoints are rejected.

pub(crate) mod people;
pub(crate) mod referrals;

use super::{
    CHUNK_BYTES_TARGET, CheckpointRestorer, RestorationError, read_checkpoint_meta, write,
};
use crate::fixture::SyntheticCountry;
use ledger::Ledger;
use std::collections::BTreeSet;
use std::convert::Infallible;

pub(super) struct EncodedCheckpoint {
    pub meta: Vec<u8>,
    pub chunks: Vec<(String, Vec<u8>)>,
}

pub(super) fn written(ledger: &Ledger) -> EncodedCheckpoint {
    let mut chunks = Vec::new();
    let meta = write(ledger, |name, bytes| {
        chunks.push((name.to_owned(), bytes.to_vec()));
        Ok::<(), Infallible>(())
    });
    EncodedCheckpoint { meta: meta.unwrap_or_else(|never| match never {}), chunks }
}

/// Restores a checkpoint, and checks that a parallel load gives the same result.
pub(super) fn restored(written: &EncodedCheckpoint) -> Result<Ledger, RestorationError> {
    let ledger = restored_on_one_thread(written);
    let other = CheckpointRestorer::begin(&written.meta)?
        .load_in_parallel(&written.chunks, |(_, bytes)| Ok::<_, RestorationError>(bytes.clone()));
    assert_eq!(other.as_ref().ok().map(Ledger::meta), ledger.as_ref().ok().map(Ledger::meta));
    ledger
}

fn restored_on_one_thread(written: &EncodedCheckpoint) -> Result<Ledger, RestorationError> {
    let mut restoration = CheckpointRestorer::begin(&written.meta)?;
    for (_, bytes) in &written.chunks {
        restoration.add_chunk(bytes)?;
    }
    restoration.finish()
}

/// Builds a ledger with bookings, some of them ended, over several entries and with every kind of
/// request ID.
fn country() -> SyntheticCountry {
    let mut country = SyntheticCountry::new(40);
    country.book(6_000);
    let first = country
        .ledger
        .commitments_from(ledger::model::CommitmentId(0))
        .next()
        .map_or(0, |(id, _)| id.0);
    country.cancel(first..first + 500);
    country.book(3_000);
    country
}

#[test]
fn restored_ledger_is_equal_and_behaves_identically() {
    let mut country = country();
    let written_once = written(&country.ledger);
    let mut restored_ledger = restored(&written_once).expect("the checkpoint restores");

    assert_eq!(read_checkpoint_meta(&written_once.meta), Ok(country.ledger.meta()));
    assert_eq!(restored_ledger.meta(), country.ledger.meta());
    assert_eq!(restored_ledger.recomputed_digest(), country.ledger.digest());
    assert_eq!(restored_ledger.find_violation(), None);
    assert_eq!(restored_ledger.next_timer_deadline(), country.ledger.next_timer_deadline());
    let written_again = written(&restored_ledger);
    assert_eq!(written_again.meta, written_once.meta);
    assert_eq!(written_again.chunks, written_once.chunks);

    let commands: Vec<_> = (0..500).map(|_| country.booking_command()).collect();
    let moment = ledger::model::Moment::from_seconds(country.seconds);
    let mut events = Vec::new();
    let mut restored_events = Vec::new();
    let applied = country.ledger.apply(moment, &commands, &mut events);
    assert_eq!(restored_ledger.apply(moment, &commands, &mut restored_events), applied);
    assert_eq!(restored_events, events);
    assert_eq!(restored_ledger.digest(), country.ledger.digest());
}

#[test]
fn empty_ledger_has_metadata_but_no_chunks() {
    let ledger = Ledger::new(9);
    let written = written(&ledger);
    assert!(written.chunks.is_empty());
    assert_eq!(restored(&written).expect("the checkpoint restores").meta(), ledger.meta());
}

#[test]
fn every_table_is_written_with_unique_chunk_names() {
    let chunks = written(&country().ledger).chunks;
    let tables: BTreeSet<&str> =
        chunks.iter().filter_map(|(name, _)| name.split('-').next()).collect();
    let expected = [
        "agendas",
        "commitments",
        "ended",
        "facilities",
        "institutions",
        "receipts",
        "services",
        "streams",
        "uniques",
    ];
    assert_eq!(tables, BTreeSet::from(expected));
    let names: BTreeSet<&String> = chunks.iter().map(|(name, _)| name).collect();
    assert_eq!(names.len(), chunks.len());
    assert!(chunks.iter().all(|(_, bytes)| bytes.len() < 2 * CHUNK_BYTES_TARGET));
}

#[test]
fn unchanged_regions_produce_identical_chunks() {
    let mut country = country();
    let before: BTreeSet<_> = written(&country.ledger).chunks.into_iter().collect();
    let newest = country.ledger.meta().next_commitment;
    country.book(300);
    country.cancel([newest - 1]);
    let after = written(&country.ledger).chunks;

    let changed: Vec<&str> = after
        .iter()
        .filter(|chunk| !before.contains(chunk))
        .map(|(name, _)| name.as_str())
        .collect();
    let commitments = after.iter().filter(|(name, _)| name.starts_with("commitments")).count();
    let of_commitments = changed.iter().filter(|name| name.starts_with("commitments")).count();
    assert!(commitments >= 3, "{commitments} chunks of commitments");
    assert_eq!(of_commitments, 1, "only the newest commitments changed: {changed:?}");
    for table in ["institutions", "facilities", "agendas"] {
        assert!(!changed.iter().any(|name| name.starts_with(table)), "{table}: {changed:?}");
    }
}

#[test]
fn writing_stops_at_the_first_error() {
    let mut calls = 0;
    let result = write(&country().ledger, |_, _| {
        calls += 1;
        if calls == 3 { Err("full") } else { Ok(()) }
    });
    assert_eq!((result, calls), (Err("full"), 3));
}

#[test]
#[ignore = "suite: stress"]
fn inconsistent_checkpoint_is_rejected() {
    #[track_caller]
    fn assert_restore_fails(change: impl Fn(&mut EncodedCheckpoint), expected: &str) {
        let mut changed = written(&country().ledger);
        change(&mut changed);
        let error = restored(&changed).expect_err("the checkpoint is inconsistent").to_string();
        assert!(error.contains(expected), "{error}");
    }
    let chunk_index = |written: &EncodedCheckpoint, table: &str| {
        let found = written.chunks.iter().position(|(name, _)| name.starts_with(table));
        found.expect("every table has a chunk")
    };
    assert_restore_fails(|written| written.meta.truncate(20), "cannot be read: checkpoint");
    assert_restore_fails(
        |written| written.meta[1] = 99,
        "checkpoint.level 99 was written by a newer version",
    );
    assert_restore_fails(
        |written| drop(written.chunks.remove(chunk_index(written, "commitments"))),
        "of ended is a duplicate or refers",
    );
    assert_restore_fails(
        |written| drop(written.chunks.remove(chunk_index(written, "uniques"))),
        "digest of the records is",
    );
    assert_restore_fails(
        |written| drop(written.chunks.remove(chunk_index(written, "institutions"))),
        "digest of the records is",
    );
    assert_restore_fails(
        |written| drop(written.chunks.remove(chunk_index(written, "services"))),
        "of agendas is a duplicate or refers",
    );
    assert_restore_fails(
        |written| drop(written.chunks.remove(chunk_index(written, "streams"))),
        "of stream receipts",
    );
    assert_restore_fails(
        |written| written.chunks.reverse(),
        "is a duplicate or refers to a missing record",
    );
    assert_restore_fails(|written| written.chunks[0].1.truncate(20), "chunk.Institution");
    assert_restore_fails(|written| written.chunks[0].1.push(0x5a), "chunk");
    assert_restore_fails(
        |written| written.chunks[0].1.resize(crate::codec::limits::CHUNK_BYTES_MAX + 1, 0),
        "chunk has 4194305; at most 4194304 are allowed",
    );
}

#[test]
fn parallel_load_stops_at_an_invalid_chunk() {
    let restoration = CheckpointRestorer::begin(&written(&Ledger::new(1)).meta).unwrap();
    let endless = [(); usize::MAX];
    let result = restoration.load_in_parallel(&endless, |()| Ok::<_, RestorationError>(vec![0xff]));
    assert!(matches!(result, Err(RestorationError::Unreadable(_))), "{result:?}");
}
