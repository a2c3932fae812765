//! Power-cut tests for a journal that is appended to, truncated, pruned and reset.

use super::{OPERATIONS_MAX, Random, RecordingDisk, StorageUnderTest};
use std::collections::BTreeMap;
use std::sync::Arc;
use store::StoreError;
use store::disk::Disk;
use store::journal::{Journal, JournalEnd, JournalOptions, JournalStart};

pub struct JournalUnderTest;

/// What must hold after a power cut: the journal reaches at least revision `end`, and its chain
/// head is one of the `heads` written at its last revision.
#[derive(Clone, Default)]
pub struct JournalGuarantee {
    end: u64,
    heads: BTreeMap<u64, Vec<JournalEnd>>,
}

fn open_journal(disk: Arc<dyn Disk>) -> Result<Journal, StoreError> {
    Journal::open(disk, "journal", &JournalOptions { segment_bytes: 5_000 })
}

impl StorageUnderTest for JournalUnderTest {
    type Guarantee = JournalGuarantee;

    fn run_workload(
        disk: &RecordingDisk,
        previous: &JournalGuarantee,
        rng: &mut Random,
    ) -> Result<Vec<(usize, JournalGuarantee)>, StoreError> {
        let mut journal = open_journal(Arc::new(disk.clone()))?;
        let mut guarantee = JournalGuarantee { end: journal.end().revision, ..previous.clone() };
        let mut guarantees = vec![(disk.step_count(), guarantee.clone())];
        for _ in 0..rng.below(OPERATIONS_MAX) {
            if rng.below(10) == 0 {
                // A truncation may take effect as soon as it starts, so lower the guaranteed end
                // before calling it.
                let ends: Vec<u64> = guarantee.heads.keys().copied().collect();
                let to = ends.get(rng.below(ends.len() as u64) as usize).copied().unwrap_or(0);
                guarantee.end = guarantee.end.min(to);
                guarantees.push((disk.step_count(), guarantee.clone()));
                let inside =
                    matches!(journal.truncate_after(to), Err(StoreError::OutOfOrder { .. }));
                assert!(!inside || guarantee.heads.contains_key(&to));
            } else if rng.below(12) == 0 {
                prune_some(&mut journal, rng)?;
            } else if rng.below(40) == 0 {
                reset_past_end(&mut journal, &mut guarantee, rng)?;
                guarantees.push((disk.step_count(), guarantee.clone()));
            } else {
                let first = journal.end().revision + 1;
                let last = first + rng.below(3);
                let payload = vec![rng.below(256) as u8; rng.below(1_500) as usize];
                journal.append(first, last, &payload)?;
                guarantee.heads.entry(last).or_default().push(journal.end());
            }
            if rng.below(3) == 0 {
                journal.sync()?;
                guarantee.end = journal.end().revision;
                guarantees.push((disk.step_count(), guarantee.clone()));
            }
        }
        let heads = guarantee.heads;
        guarantees.iter_mut().for_each(|(_, guarantee)| guarantee.heads.clone_from(&heads));
        Ok(guarantees)
    }

    fn check(disk: Arc<dyn Disk>, guarantee: &JournalGuarantee) -> Result<(), String> {
        let journal = open_journal(disk).map_err(|error| format!("failed to open: {error}"))?;
        let end = journal.end();
        if end.revision < guarantee.end {
            return Err(format!(
                "revision {} was confirmed, but the journal ends at {}",
                guarantee.end, end.revision
            ));
        }
        let was_written =
            guarantee.heads.get(&end.revision).is_some_and(|heads| heads.contains(&end));
        if end.revision > 0 && !was_written {
            return Err(format!("the head at revision {} was never written", end.revision));
        }
        let beginning = journal.reader().beginning();
        if beginning.note != note(beginning.base.revision) {
            return Err("the note does not match the journal's start".to_owned());
        }
        let first =
            journal.reader().read_from(0).next().transpose().map_err(|error| error.to_string())?;
        if first.is_some_and(|batch| batch.first != beginning.base.revision + 1) {
            return Err("the first batch does not follow the journal's start".to_owned());
        }
        let verified = journal.reader().verify().map_err(|error| error.to_string())?;
        (verified == end)
            .then_some(())
            .ok_or_else(|| "verification returned a different end".to_owned())
    }
}

/// Returns the test note that is stored when the journal is pruned up to `revision`. The note is
/// empty for revision 0, where nothing is pruned.
fn note(revision: u64) -> Vec<u8> {
    if revision == 0 { Vec::new() } else { revision.to_le_bytes().to_vec() }
}

/// Prunes some of the oldest segments. Pruning does not change the last revision that must survive
/// a power cut.
fn prune_some(journal: &mut Journal, rng: &mut Random) -> Result<(), StoreError> {
    let sealed = journal.reader().sealed_segments();
    match sealed.get(rng.below(sealed.len() as u64 + 1) as usize) {
        Some(segment) => journal.remove_through(segment.last, note(segment.last)),
        None => Ok(()),
    }
}

/// Resets the journal to a revision past its end, as a lagging node does. The journal's last
/// revision therefore only increases.
fn reset_past_end(
    journal: &mut Journal,
    guarantee: &mut JournalGuarantee,
    rng: &mut Random,
) -> Result<(), StoreError> {
    let revision = journal.end().revision + 1 + rng.below(50);
    let base = JournalEnd { revision, head: [rng.below(256) as u8; 32] };
    guarantee.heads.entry(revision).or_default().push(base);
    let segment = 1 + rng.below(9);
    let previous_digest = [7; 32];
    journal.reset_to(JournalStart { segment, base, previous_digest, note: note(revision) })?;
    guarantee.end = revision;
    Ok(())
}
