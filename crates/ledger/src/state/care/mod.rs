//! The tables of studies, medicines and documents, and their timers.

mod attachments;
mod documents;
mod lines;
mod results;
mod stock;
mod studies;
pub(crate) mod table;

use crate::collections::persistent_array::PersistentArray;
use crate::digest::{Digest, record_hash};
use crate::events::EventKind;
use crate::limits::EXPIRIES_PER_ENTRY_MAX;
use crate::model::{
    Attachment, CareRecord, Clave, Document, DocumentRequest, FacilityId, InstitutionCode, LineId,
    Medicine, MedicineId, Moment, PendingSeries, PersonId, Pharmacy, Position, PrescriptionLine,
    Study,
};
use crate::state::{ApplyContext, State};
use crate::{CareEvent, Rejection};
use alloc::sync::Arc;
use alloc::vec::Vec;
use imbl::{OrdMap, OrdSet};
use table::{Row, Table};

/// All studies, medicines and documents.
#[derive(Clone, Debug, Default)]
pub(crate) struct Care {
    pub studies: Table<Study>,
    /// Changed only by [`Care::put_line`], which updates the indexes below.
    pub lines: Table<PrescriptionLine>,
    pub documents: Table<Document>,
    /// Changed only by [`Care::put_request`].
    pub requests: Table<DocumentRequest>,
    pub attachments: Table<Attachment>,
    pub pending_series: Table<PendingSeries>,
    pub medicines: PersistentArray<Medicine>,
    /// Pharmacies by facility ID.
    pub pharmacies: PersistentArray<Pharmacy, 1>,
    /// The position of each pharmacy, in ID order and contiguous, because a search scans them all.
    /// Derived from `pharmacies`.
    pub positions: Arc<Vec<(FacilityId, Position)>>,
    /// The stock that has yet to be offered to the waiting lines.
    pub offers_due: OrdSet<(FacilityId, MedicineId)>,
    /// Derived from `medicines`.
    pub claves: OrdMap<Clave, MedicineId>,
    /// The packs of each reservation. Derived from `lines`.
    pub reserved: OrdMap<(FacilityId, MedicineId, LineId), u16>,
    /// The waiting lines of each medicine, by map cell. Derived from `lines`.
    pub waiting: OrdSet<(MedicineId, stock::Cell, LineId)>,
    /// The totals of the waiting lines, by medicine and state. Derived from `lines`.
    pub shortages: OrdMap<(MedicineId, u8), Shortage>,
    /// The total size of the sealed documents. Derived from `requests`.
    pub envelope_bytes: u64,
}

/// The waiting lines of one medicine in one state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Shortage {
    /// The number of lines.
    pub lines: u32,
    /// The packs that they are owed.
    pub packs: u32,
}

impl Care {
    pub fn digest(&self) -> Digest {
        self.combine_digests(false, [self.medicines.digest(), self.pharmacies.digest()])
    }

    pub fn recomputed_digest(&self) -> Digest {
        let stock = [self.medicines.recomputed_digest(), self.pharmacies.recomputed_digest()];
        self.combine_digests(true, stock)
    }

    fn combine_digests(&self, recompute: bool, stock: [Digest; 2]) -> Digest {
        let tables = [
            self.studies.digest(recompute),
            self.lines.digest(recompute),
            self.documents.digest(recompute),
            self.requests.digest(recompute),
        ];
        let attachments = self.attachments.digest(recompute);
        let pending_series = self.pending_series.digest(recompute);
        let used = (1..)
            .zip(tables.into_iter().chain(stock).chain([attachments, pending_series]))
            .filter(|(_, digest)| *digest != Digest::default());
        let offers = self.offers_due.iter().map(|offer| record_hash(0, offer));
        let hashes = used.map(|(number, digest)| record_hash(number, &digest)).chain(offers);
        hashes.fold(Digest::default(), Digest::plus)
    }

    /// Iterates over all records, for a checkpoint. Unused tables have none.
    pub fn records(&self) -> impl Iterator<Item = CareRecord> {
        let study = self.studies.last_id;
        let line = self.lines.last_id;
        let document = self.documents.last_id;
        let request = self.requests.last_id;
        let is_used = [study, line, document, request] != [0; 4];
        let ids = is_used.then_some(CareRecord::LastIds { study, line, document, request });
        let medicines = self.medicines.iter_from(0).map(|(id, medicine)| CareRecord::Medicine {
            id: MedicineId(id as u16),
            medicine: medicine.clone(),
        });
        let pharmacies = self.pharmacies.iter_from(0).map(|(id, pharmacy)| CareRecord::Pharmacy {
            id: FacilityId(id as u32),
            pharmacy: pharmacy.clone(),
        });
        let offer = |&(pharmacy, medicine)| CareRecord::OfferDue { pharmacy, medicine };
        let line = |(id, line): (_, &PrescriptionLine)| CareRecord::Line { id, line: line.clone() };
        let study = |(id, study): (_, &Study)| CareRecord::Study { id, study: study.clone() };
        let document =
            |(id, row): (_, &Document)| CareRecord::Document { id, document: row.clone() };
        let request = |(id, row): (_, &DocumentRequest)| CareRecord::DocumentRequest {
            id,
            request: row.clone(),
        };
        let last = self.attachments.last_id;
        let attachment =
            |(id, row): (_, &Attachment)| CareRecord::AttachmentRow { id, attachment: row.clone() };
        let last_series = self.pending_series.last_id;
        let series =
            |(id, row): (_, &PendingSeries)| CareRecord::SeriesRow { id, series: row.clone() };
        (ids.into_iter().chain(medicines).chain(pharmacies))
            .chain(self.offers_due.iter().map(offer))
            .chain(self.lines.iter().map(line))
            .chain(self.studies.iter().map(study))
            .chain(self.documents.iter().map(document))
            .chain(self.requests.iter().map(request))
            .chain((last > 0).then_some(CareRecord::LastAttachmentId { id: last }))
            .chain(self.attachments.iter().map(attachment))
            .chain((last_series > 0).then_some(CareRecord::LastSeriesId { id: last_series }))
            .chain(self.pending_series.iter().map(series))
    }

    /// Loads a record of a checkpoint. A duplicate replaces the earlier record, and then the
    /// checkpoint's digest does not match. The indexes of studies and documents are built later.
    pub fn load(&mut self, record: CareRecord) {
        match record {
            CareRecord::LastIds { study, line, document, request } => {
                self.studies.last_id = study;
                self.lines.last_id = line;
                self.documents.last_id = document;
                self.requests.last_id = request;
            }
            CareRecord::Medicine { id, medicine } => self.put_medicine(id, medicine),
            CareRecord::Pharmacy { id, pharmacy } => self.put_pharmacy(id, pharmacy),
            CareRecord::OfferDue { pharmacy, medicine } => {
                self.offers_due.insert((pharmacy, medicine));
            }
            CareRecord::Line { id, line } => self.put_line(id, Some(line)),
            CareRecord::Study { id, study } => self.studies.load(id, study),
            CareRecord::Document { id, document } => self.documents.load(id, document),
            CareRecord::DocumentRequest { id, request } => self.put_request(id, Some(request)),
            CareRecord::LastSeriesId { id } => self.pending_series.last_id = id,
            CareRecord::SeriesRow { id, series } => drop(self.pending_series.put(id, Some(series))),
            CareRecord::LastAttachmentId { id } => self.attachments.last_id = id,
            CareRecord::AttachmentRow { id, attachment } => {
                self.attachments.put(id, Some(attachment));
            }
        }
    }

    /// Continues all numbers after `last`, and withdraws the unreserved stock until its pharmacy
    /// reports again, because packs may have been handed over in the lost revisions.
    pub fn begin_incarnation(&mut self, last: u64) {
        self.load(CareRecord::LastIds { study: last, line: last, document: last, request: last });
        self.attachments.last_id = last;
        let ids: Vec<_> = self.pharmacies.iter_from(0).map(|(id, _)| id).collect();
        for id in ids {
            self.pharmacies.update(id, |pharmacy| {
                pharmacy.last_number = last;
                pharmacy.shelf = Vec::new();
            });
        }
        for (&(id, medicine, _), packs) in &self.reserved {
            self.pharmacies.update(id.0.into(), |pharmacy| {
                pharmacy.set_packs(medicine, pharmacy.packs(medicine).saturating_add(*packs));
            });
        }
    }
}

impl State {
    /// Returns the tables of studies, medicines and documents for modification.
    pub fn care_mut(&mut self) -> &mut Care {
        Arc::make_mut(&mut self.care)
    }

    /// Returns copies of a person's records, including those of their merged duplicates.
    pub fn rows_of<R: Row>(&self, table: &Table<R>, person: PersonId) -> Vec<(R::Id, R)> {
        if table.count() == 0 {
            return Vec::new();
        }
        let rows = table.of_person(self.ids_of(person));
        rows.into_iter().map(|(id, row)| (id, row.clone())).collect()
    }

    /// Iterates over the records of a facility and of its merged duplicates, in ID order, starting
    /// at `from`.
    pub fn rows_at<'a, R: Row>(
        &self,
        table: &'a Table<R>,
        id: FacilityId,
        from: u64,
    ) -> impl Iterator<Item = (R::Id, &'a R)> + use<'a, R> {
        table.at_facilities(self.facility_and_duplicates(id), from)
    }

    /// Whether two IDs belong to the same person.
    pub fn is_same_person(&self, one: PersonId, other: PersonId) -> bool {
        self.ids_of(one).any(|id| id == other)
    }

    /// Returns a facility's institution.
    pub fn institution_of(&self, id: FacilityId) -> Result<InstitutionCode, Rejection> {
        let id = self.responsible_facility(id);
        let facility = self.facilities.get(id.0.into()).ok_or(Rejection::UnknownFacility)?;
        Ok(facility.profile.institution)
    }

    /// Returns the time at which the next timer of a study, line or document fires.
    pub fn next_care_due(&self) -> Option<Moment> {
        let Care { studies, lines, documents, requests, offers_due, .. } = &*self.care;
        let deadlines = [
            (!offers_due.is_empty()).then_some(self.moment),
            studies.next_deadline(),
            lines.next_deadline(),
            documents.next_deadline(),
            requests.next_deadline(),
            self.care.attachments.next_deadline(),
            self.care.pending_series.next_deadline(),
        ];
        deadlines.into_iter().flatten().min()
    }
}

impl ApplyContext<'_> {
    /// Emits an event about a study, a medicine or a document.
    pub fn emit_care(&mut self, facility: Option<FacilityId>, event: CareEvent) {
        self.emit(facility, EventKind::Care(event));
    }

    /// Fires at most [`EXPIRIES_PER_ENTRY_MAX`] due timers, and offers the stock that they free.
    pub fn fire_care_timers(&mut self) {
        let now = self.moment;
        for _ in 0..EXPIRIES_PER_ENTRY_MAX {
            let care = &self.state.care;
            if let Some((id, line)) = care.lines.first_due(now) {
                self.on_line_timer(id, line);
            } else if let Some((id, request)) = care.requests.first_due(now) {
                self.on_request_timer(id, &request);
            } else if let Some((id, study)) = care.studies.first_due(now) {
                self.on_study_timer(id, study);
            } else if let Some((id, _)) = care.documents.first_due(now) {
                self.remove_document(id);
            } else if let Some((id, attachment)) = care.attachments.first_due(now) {
                self.on_attachment_timer(id, attachment);
            } else if let Some((id, _)) = care.pending_series.first_due(now) {
                self.state.care_mut().pending_series.put(id, None);
            } else {
                break;
            }
        }
        self.offer_due_stock();
    }

    /// Destroys a person's studies, lines, pointers, document requests, attachments and pending
    /// visits.
    pub fn erase_care_of(&mut self, person: PersonId) {
        self.cancel_lines_of(person);
        for (id, _) in self.state.rows_of(&self.state.care.pending_series, person) {
            self.state.care_mut().pending_series.put(id, None);
        }
        for (id, _) in self.state.rows_of(&self.state.care.attachments, person) {
            self.state.care_mut().attachments.put(id, None);
        }
        for (id, _) in self.state.rows_of(&self.state.care.lines, person) {
            self.state.care_mut().put_line(id, None);
        }
        for (id, _) in self.state.rows_of(&self.state.care.requests, person) {
            self.close_document_request(id);
        }
        for (id, _) in self.state.rows_of(&self.state.care.studies, person) {
            self.state.care_mut().studies.put(id, None);
        }
        for (id, _) in self.state.rows_of(&self.state.care.documents, person) {
            self.remove_document(id);
        }
    }
}
