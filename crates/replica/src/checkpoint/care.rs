//! Writes the records of studies, medicines and documents to a checkpoint.

use super::Chunker;
use crate::codec::Record;
use ledger::Ledger;
use ledger::model::CareRecord;

/// The low bits of a key that the records of one region share, so that a change to one record
/// leaves the chunks of the other regions as they were.
const REGION_BITS: u32 = 12;

pub(super) fn write<E, F>(ledger: &Ledger, chunker: &mut Chunker<F>) -> Result<(), E>
where
    F: FnMut(&str, &[u8]) -> Result<(), E>,
{
    ledger.care_records().try_for_each(|record| {
        chunker.put((key(&record) >> REGION_BITS).into(), &Record::Care { record })
    })
}

pub(super) const fn table_name(record: &CareRecord) -> &'static str {
    match record {
        CareRecord::LastIds { .. } => "care",
        CareRecord::Medicine { .. } => "medicines",
        CareRecord::Pharmacy { .. } => "pharmacies",
        CareRecord::OfferDue { .. } => "offers",
        CareRecord::Line { .. } => "lines",
        CareRecord::Study { .. } => "studies",
        CareRecord::Document { .. } => "documents",
        CareRecord::DocumentRequest { .. } => "transfers",
        CareRecord::LastAttachmentId { .. } | CareRecord::AttachmentRow { .. } => "attachments",
        CareRecord::LastSeriesId { .. } | CareRecord::SeriesRow { .. } => "series",
    }
}

/// Returns a number that identifies a record within its table, and rises in the order of writing.
pub(super) fn key(record: &CareRecord) -> u64 {
    match record {
        CareRecord::LastIds { .. } | CareRecord::LastAttachmentId { .. } => 0,
        CareRecord::AttachmentRow { id, .. } => id.0,
        CareRecord::LastSeriesId { .. } => 0,
        CareRecord::SeriesRow { id, .. } => *id,
        CareRecord::Medicine { id, .. } => id.0.into(),
        CareRecord::Pharmacy { id, .. } => id.0.into(),
        CareRecord::OfferDue { pharmacy, medicine } => {
            u64::from(pharmacy.0) << u16::BITS | u64::from(medicine.0)
        }
        CareRecord::Line { id, .. } => id.0,
        CareRecord::Study { id, .. } => id.0,
        CareRecord::Document { id, .. } => id.0,
        CareRecord::DocumentRequest { id, .. } => id.0,
    }
}
