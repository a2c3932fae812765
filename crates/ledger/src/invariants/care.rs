//! Checks that no line gets more than its packs, no pack is promised twice, every reservation has a
//! deadline, and the indexes of studies, lines and documents match their records.

use super::Violation;
use crate::model::{DocumentSource, LineStatus, PrescriptionLine};
use crate::state::{Care, State};

pub(super) fn check(state: &State) -> Option<Violation> {
    let care = &*state.care;
    if let Some((id, _)) = care.lines.iter().find(|(_, line)| !is_consistent(line)) {
        return Some(Violation::InconsistentLine(id));
    }
    for &(id, medicine, _) in care.reserved.keys() {
        let shelf = care.pharmacies.get(id.0.into()).map_or(0, |it| it.packs(medicine));
        if care.reserved_packs(id, medicine) > shelf {
            return Some(Violation::StockOvercommitted(id));
        }
    }
    (!care.pending_series.is_consistent()
        || !are_lines_indexed(care)
        || !are_pharmacies_indexed(care)
        || !are_documents_linked(care))
    .then_some(Violation::CareIndexMismatch)
}

fn is_consistent(line: &PrescriptionLine) -> bool {
    line.supplied() <= line.packs
        && (line.status == LineStatus::Supplied) == (line.owed() == 0)
        && line.reservation.as_ref().is_none_or(|reservation| {
            line.status == LineStatus::Open
                && (1..=line.owed()).contains(&reservation.packs)
                && reservation.deadline <= line.expires
        })
}

fn are_lines_indexed(care: &Care) -> bool {
    let mut rebuilt = Care::default();
    care.lines.iter().for_each(|(id, line)| rebuilt.index_line(id, line));
    care.lines.is_consistent()
        && (&rebuilt.reserved, &rebuilt.waiting) == (&care.reserved, &care.waiting)
        && rebuilt.shortages == care.shortages
}

fn are_pharmacies_indexed(care: &Care) -> bool {
    let indexed = care.positions.iter().map(|(id, position)| (u64::from(id.0), *position));
    indexed.eq(care.pharmacies.iter_from(0).map(|(id, it)| (id, it.position)))
}

fn are_documents_linked(care: &Care) -> bool {
    let has_source = care.requests.iter().all(|(id, request)| match request.source {
        DocumentSource::Indexed { document } => care.documents.get(document).is_some(),
        DocumentSource::StudyResult { study } => {
            care.studies.get(study).is_some_and(|study| study.result == Some(id))
        }
    });
    let mut results = care.studies.iter().filter_map(|(_, study)| study.result);
    let bytes: u64 = care.requests.iter().map(|(_, request)| request.envelope_bytes()).sum();
    has_source
        && results.all(|id| care.requests.get(id).is_some())
        && bytes == care.envelope_bytes
        && care.studies.is_consistent()
        && care.documents.is_consistent()
        && care.requests.is_consistent()
        && care.attachments.is_consistent()
}
