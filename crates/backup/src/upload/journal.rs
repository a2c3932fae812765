//! Uploads the journal up to a snapshot.
//!
//! The journal is uploaded only with each snapshot, so that years of history take few, large
//! objects.

use crate::archive::{Archive, none_if_damaged};
use crate::error::ArchiveError;
use crate::limits::OBJECT_BYTES_TARGET;
use crate::objects::{ChainPosition, JournalBatch, JournalName, JournalObject, trace_chain_back};
use prost::Message;
use replica::history::JournalSummary;
use store::journal::{JournalEnd, JournalReader};

/// Uploads every part of the journal up to `end` that the destination lacks: normally the newest
/// part, but also an older one whose object was deleted.
pub(super) fn upload(
    archive: &Archive,
    journal: &JournalReader,
    end: JournalEnd,
) -> Result<(), ArchiveError> {
    let names = archive.list::<JournalName>()?;
    let starts = archive.list::<ChainPosition>()?;
    let mut position = ChainPosition::from(end);
    loop {
        let (gap_end, _) = trace_chain_back(&names, position);
        if gap_end.revision == 0 || starts.contains(&gap_end) {
            return Ok(());
        }
        let beginning = journal.beginning();
        if gap_end.revision <= beginning.base.revision {
            if beginning.is_backfilling() {
                // A marker would pass off the history that this node awaits as expired.
                return Ok(());
            }
            // This node's journal has no older batches either, so upload a marker that records
            // where the journal starts.
            return archive.put(&gap_end, Vec::new());
        }
        let earlier = &names[..names.partition_point(|name| name.last < gap_end.revision)];
        let summary = match newest_summary(archive, journal, earlier)? {
            Some(summary) => summary,
            None => JournalSummary::before(&beginning),
        };
        position = summary.end().into();
        upload_range(archive, journal, summary, gap_end.revision)?;
    }
}

/// Finds the newest intact object in `names` that is part of `journal`'s hash chain, and returns
/// the journal summary at the end of that object.
fn newest_summary(
    archive: &Archive,
    journal: &JournalReader,
    names: &[JournalName],
) -> Result<Option<JournalSummary>, ArchiveError> {
    for name in names.iter().rev() {
        let own = journal.head_at(name.last).map(|head| JournalEnd { revision: name.last, head });
        if own.map(ChainPosition::from) == Some(name.end()) {
            let object: Option<JournalObject> = none_if_damaged(archive.get(name))?;
            if let Some(object) = object {
                return Ok(JournalSummary::decode(&object.summary_after));
            }
        }
    }
    Ok(None)
}

/// Uploads the batches after `summary` through revision `last`, oldest first.
fn upload_range(
    archive: &Archive,
    journal: &JournalReader,
    mut summary: JournalSummary,
    last: u64,
) -> Result<(), ArchiveError> {
    let mut stored = journal.read_from(summary.end().revision + 1);
    while summary.end().revision < last {
        let start = ChainPosition::from(summary.end());
        let summary_before = summary.encode();
        let mut batches = Vec::new();
        let mut bytes = 0;
        while summary.end().revision < last && bytes < OBJECT_BYTES_TARGET {
            let batch =
                stored.next().ok_or_else(|| ArchiveError::local("the journal ends early"))??;
            summary.extend(&batch).map_err(ArchiveError::local)?;
            let batch = JournalBatch {
                first: batch.first,
                last: batch.last,
                payload: batch.payload.to_vec(),
            };
            bytes += batch.encoded_len();
            batches.push(batch);
        }
        let end = ChainPosition::from(summary.end());
        let name = JournalName {
            last: end.revision,
            last_head: end.head,
            base: start.revision,
            base_head: start.head,
            newest_micros: summary.moment().micros(),
        };
        let object = JournalObject { summary_before, summary_after: summary.encode(), batches };
        archive.put(&name, object.encode_to_vec())?;
    }
    Ok(())
}
