//! Writes the records of recent changes to a checkpoint.

use super::Chunker;
use crate::codec::Record;
use ledger::Ledger;
use ledger::model::ChangeRecord;

/// The low bits of a change's ID that the steps of one region share. Old changes rarely change, so
/// their chunks are not stored again.
const REGION_BITS: u32 = 20;

pub(super) fn write<E, F>(ledger: &Ledger, chunker: &mut Chunker<F>) -> Result<(), E>
where
    F: FnMut(&str, &[u8]) -> Result<(), E>,
{
    ledger.change_records().try_for_each(|record| {
        let region = match record {
            ChangeRecord::StepRow { id, .. } => 1 + (id.0 >> REGION_BITS),
            ChangeRecord::GracePeriod { .. } | ChangeRecord::ChangeRow { .. } => 0,
        };
        chunker.put(region.into(), &Record::Changed { record })
    })
}

/// Returns a text that identifies a record within the table.
pub(super) fn key(record: &ChangeRecord) -> String {
    match record {
        ChangeRecord::GracePeriod { version, .. } => format!("a{:010}", version.0),
        ChangeRecord::ChangeRow { id, .. } => format!("c{:020}", id.0),
        ChangeRecord::StepRow { id, subject, .. } => {
            format!("s{:020}-{:016x}", id.0, ledger::record_hash(0, subject))
        }
    }
}
