//! Deletes expired objects. The cleanup can safely be interrupted at any point, or run on two nodes
//! at once.

use crate::archive::{Archive, none_if_damaged};
use crate::error::ArchiveError;
use crate::objects::{
    ChainPosition, ChunkName, ChunkReference, JournalName, LogName, Manifest, PartialName,
};
use ledger::model::Moment;
use std::collections::BTreeSet;

/// Deletes the objects that are not needed to restore to `cutoff` or any later time. Also deletes
/// the journal before `journal_cutoff`.
pub(crate) fn delete_expired(
    archive: &Archive,
    cutoff: Moment,
    journal_cutoff: Option<Moment>,
) -> Result<(), ArchiveError> {
    let snapshots = archive.snapshots()?;
    // A restore to the cutoff starts from the last snapshot before it.
    let older = snapshots.iter().take_while(|name| name.taken_micros <= cutoff.micros()).count();
    let (expired, retained) = snapshots.split_at(older.saturating_sub(1));
    let Some(oldest) = retained.first() else { return Ok(()) };
    archive.delete(expired)?;
    archive
        .delete(&archive.list_range::<LogName>(&[], &oldest.log_prefix(oldest.log_index + 1))?)?;
    archive.delete(&archive.list_range::<PartialName>(&[], &[cutoff.micros()])?)?;

    // Consider only old chunks, because a newer one may belong to a snapshot that is still being
    // uploaded.
    let mut unused = BTreeSet::from_iter(archive.list_range::<ChunkName>(&[], &[cutoff.micros()])?);
    for name in retained {
        if unused.is_empty() {
            break;
        }
        let manifest: Manifest = none_if_damaged(archive.get(name))?.unwrap_or_default();
        for chunk in manifest.chunks.iter().map(ChunkReference::object) {
            unused.remove(&chunk);
        }
    }
    archive.delete(&Vec::from_iter(unused))?;
    journal_cutoff.map_or(Ok(()), |cutoff| delete_expired_journal(archive, cutoff, oldest.revision))
}

/// Deletes the journal objects that end before both `cutoff` and `revision`, and records where the
/// journal starts now.
pub(crate) fn delete_expired_journal(
    archive: &Archive,
    cutoff: Moment,
    revision: u64,
) -> Result<(), ArchiveError> {
    let is_expired =
        |name: &JournalName| name.newest_micros < cutoff.micros() && name.last < revision;
    let (expired, retained): (Vec<_>, Vec<_>) = archive.list()?.into_iter().partition(is_expired);
    let needed: BTreeSet<ChainPosition> = retained.iter().map(JournalName::start).collect();
    for start in expired.iter().map(JournalName::end).filter(|end| needed.contains(end)) {
        archive.put(&start, Vec::new())?;
    }
    archive.delete(&expired)?;
    let mut obsolete: Vec<ChainPosition> = archive.list()?;
    obsolete.retain(|start| {
        !needed.contains(start) && expired.iter().any(|name| name.start() == *start)
    });
    archive.delete(&obsolete)
}
