//! Power-cut tests for a journal that is appended to, truncated, pruned and reset.

use super::{Random, RecordingDisk, Subject, WORK};
use std::collections::BTreeMap;
use std::sync::Arc;
use store::StoreError;
use store::disk::Disk;
use store::journal::{Beginning, Journal, JournalEnd, JournalOptions};

pub struct JournalSubject;

/// The chain heads written at each revision, and the last revision that must survive.
#[derive(Clone, Default)]
pub struct JournalPromise {
    end: u64,
    heads: BTreeMap<u64, Vec<JournalEnd>>,
}

fn open_journal(disk: Arc<dyn Disk>) -> Result<Journal, StoreError> {
    Journal::open(disk, "journal", &JournalOptions { segment_bytes: 5_000 })
}

impl Subject for JournalSubject {
    type Promise = JournalPromise;

    fn work(
        disk: &RecordingDisk,
        former: &JournalPromise,
        random: &mut Random,
    ) -> Result<Vec<(usize, JournalPromise)>, StoreError> {
        let mut journal = open_journal(Arc::new(disk.clone()))?;
        let mut promise = JournalPromise { end: journal.end().revision, ..former.clone() };
        let mut made = vec![(disk.steps(), promise.clone())];
        for _ in 0..random.below(WORK) {
            if random.below(10) == 0 {
                // A truncation may take effect as soon as it starts.
                let ends: Vec<u64> = promise.heads.keys().copied().collect();
                let to = ends.get(random.below(ends.len() as u64) as usize).copied().unwrap_or(0);
                promise.end = promise.end.min(to);
                made.push((disk.steps(), promise.clone()));
                let inside =
                    matches!(journal.truncate_after(to), Err(StoreError::OutOfOrder { .. }));
                assert!(!inside || promise.heads.contains_key(&to));
            } else if random.below(12) == 0 {
                remove_some(&mut journal, random)?;
            } else if random.below(40) == 0 {
                begin_anew(&mut journal, &mut promise, random)?;
                made.push((disk.steps(), promise.clone()));
            } else {
                let first = journal.end().revision + 1;
                let last = first + random.below(3);
                let payload = vec![random.below(256) as u8; random.below(1_500) as usize];
                journal.append(first, last, &payload)?;
                promise.heads.entry(last).or_default().push(journal.end());
            }
            if random.below(3) == 0 {
                journal.sync()?;
                promise.end = journal.end().revision;
                made.push((disk.steps(), promise.clone()));
            }
        }
        let heads = promise.heads;
        made.iter_mut().for_each(|(_, promise)| promise.heads.clone_from(&heads));
        Ok(made)
    }

    fn check(disk: Arc<dyn Disk>, promise: &JournalPromise) -> Result<(), String> {
        let journal = open_journal(disk).map_err(|error| format!("failed to open: {error}"))?;
        let end = journal.end();
        if end.revision < promise.end {
            return Err(format!(
                "revision {} was confirmed, but the journal ends at {}",
                promise.end, end.revision
            ));
        }
        let known = promise.heads.get(&end.revision).is_some_and(|heads| heads.contains(&end));
        if end.revision > 0 && !known {
            return Err(format!("the head at revision {} was never written", end.revision));
        }
        let beginning = journal.reader().beginning();
        if beginning.note != note(beginning.base.revision) {
            return Err("the note does not match the journal's start".to_owned());
        }
        let first = journal.reader().read_from(0).next();
        let first = first.transpose().map_err(|error| error.to_string())?;
        if first.is_some_and(|batch| batch.first != beginning.base.revision + 1) {
            return Err("the first batch does not follow the journal's start".to_owned());
        }
        let verified = journal.reader().verify().map_err(|error| error.to_string())?;
        (verified == end)
            .then_some(())
            .ok_or_else(|| "verification returned a different end".to_owned())
    }
}

/// Returns the note for a pruning up to `revision`. It is empty at genesis.
fn note(revision: u64) -> Vec<u8> {
    if revision == 0 { Vec::new() } else { revision.to_le_bytes().to_vec() }
}

/// Prunes some of the oldest segments, which never affects the confirmed end.
fn remove_some(journal: &mut Journal, random: &mut Random) -> Result<(), StoreError> {
    let sealed = journal.reader().sealed();
    match sealed.get(random.below(sealed.len() as u64 + 1) as usize) {
        Some(segment) => journal.remove_through(segment.last, note(segment.last)),
        None => Ok(()),
    }
}

/// Resets the journal to a point past its end, as a lagging node does. The end never moves back.
fn begin_anew(
    journal: &mut Journal,
    promise: &mut JournalPromise,
    random: &mut Random,
) -> Result<(), StoreError> {
    let revision = journal.end().revision + 1 + random.below(50);
    let base = JournalEnd { revision, head: [random.below(256) as u8; 32] };
    promise.heads.entry(revision).or_default().push(base);
    let (segment, former_digest) = (1 + random.below(9), [7; 32]);
    journal.begin_anew(Beginning { segment, base, former_digest, note: note(revision) })?;
    promise.end = revision;
    Ok(())
}
