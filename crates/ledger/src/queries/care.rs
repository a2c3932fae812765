//! Queries about studies, medicines and documents.

use crate::model::{
    Action, Attachment, AttachmentId, AttachmentParent, Basis, CareRecord, Clave, CommitmentId,
    Document, DocumentRequest, DocumentRequestId, EnvelopeKey, FacilityId, InstitutionCode, LineId,
    Medicine, MedicineId, Moment, PendingSeries, PersonId, Pharmacy, Place, Position,
    PrescriptionLine, Purpose, ResultWindow, ServiceId, Study, StudyId, StudyStatus, WaitingEntry,
};
use crate::{Ledger, Rejection, Row, Shortage, Table};
use alloc::vec::Vec;

impl Ledger {
    /// Iterates over the records of studies, medicines and documents, for a checkpoint.
    pub fn care_records(&self) -> impl Iterator<Item = CareRecord> {
        self.state().care.records()
    }

    /// Returns a person's records in a table, including those of their merged duplicates.
    #[must_use]
    pub fn rows_of<'a, R: Row>(&self, table: &'a Table<R>, id: PersonId) -> Vec<(R::Id, &'a R)> {
        if table.count() == 0 { Vec::new() } else { table.of_person(self.state().ids_of(id)) }
    }

    /// Iterates over a facility's records in a table, including those of its merged duplicates, in
    /// ID order, starting at `from`.
    pub fn rows_at<'a, R: Row>(
        &self,
        table: &'a Table<R>,
        id: FacilityId,
        from: u64,
    ) -> impl Iterator<Item = (R::Id, &'a R)> + use<'a, R> {
        self.state().rows_at(table, id, from)
    }

    /// Returns the studies.
    #[must_use]
    pub fn studies(&self) -> &Table<Study> {
        &self.state().care.studies
    }

    /// Derives a study's status.
    #[must_use]
    pub fn study_status(&self, study: &Study, now: Moment) -> StudyStatus {
        self.state().study_status(study, now)
    }

    /// Whether a study ended without a usable result, and was neither repeated nor cancelled since.
    #[must_use]
    pub fn is_study_repeatable(&self, study: &Study) -> bool {
        self.state().is_study_repeatable(study)
    }

    /// Whether a study or its consultation needs a new slot.
    #[must_use]
    pub fn study_needs_rebooking(&self, study: &Study, now: Moment) -> bool {
        let is_alive = || self.state().check_alive(Some(study.person)).is_ok();
        self.study_status(study, now).needs_rebooking()
            || self.is_study_repeatable(study) && is_alive()
    }

    /// Returns the study that a booking belongs to, as the study or as its consultation, and
    /// whether it needs new slots. Of a consultation's studies, such a one is preferred.
    #[must_use]
    pub fn study_of(&self, booking: CommitmentId) -> Option<(StudyId, bool)> {
        let person = self.state().live_commitment(booking)?.person?;
        let all = self.rows_of(self.studies(), person).into_iter().rev();
        let linked = all.filter(|(_, study)| {
            [study.booking, study.visit].contains(&booking) && study.cancelled.is_none()
        });
        let is_flagged = |study: &Study| {
            // The study can still take place if only the consultation's slot was closed.
            let is_unaffected = study.booking == booking
                && self.is_stranded(study.visit)
                && !self.is_stranded(booking);
            !is_unaffected && self.study_needs_rebooking(study, self.moment())
        };
        linked.map(|(id, study)| (id, is_flagged(study))).max_by_key(|(_, flagged)| *flagged)
    }

    /// Returns the times between which a booking can move without making a result late.
    #[must_use]
    pub fn result_window(&self, booking: CommitmentId) -> ResultWindow {
        self.state().result_window(booking)
    }

    /// Whether accepting a waiting-list offer at `start` would move a consultation to before one
    /// of its results.
    #[must_use]
    pub fn offer_precedes_result(
        &self,
        service: ServiceId,
        entry: &WaitingEntry,
        start: Moment,
    ) -> bool {
        self.state().offer_precedes_result(service, entry, start)
    }

    /// Returns the service of a study's consultation, if it is known.
    #[must_use]
    pub fn visit_service_of(&self, study: &Study) -> Option<ServiceId> {
        let booked = || Some(self.service_of(self.commitment(study.consultation()?)?.place)?.0);
        study.visit_service.or_else(booked)
    }

    /// Returns the booking that a person has at a place.
    #[must_use]
    pub fn booking_at(&self, person: PersonId, place: Place) -> Option<CommitmentId> {
        self.state().booking_at(person, place)
    }

    /// Returns the time at which the result of a study in this slot is ready.
    #[must_use]
    pub fn result_ready_at(&self, place: Place, result_seconds: u32) -> Moment {
        self.state().result_ready_at(place, result_seconds)
    }

    /// Returns the visits of series that have no slot yet, by the number of their series.
    #[must_use]
    pub fn pending_series(&self) -> &Table<PendingSeries> {
        &self.state().care.pending_series
    }

    /// Whether a series' pending visits are still wanted.
    #[must_use]
    pub fn is_pending_series_active(&self, series: &PendingSeries) -> bool {
        self.state().is_pending_series_active(series)
    }

    /// Returns a medicine.
    #[must_use]
    pub fn medicine(&self, id: MedicineId) -> Option<&Medicine> {
        self.state().care.medicines.get(id.0.into())
    }

    /// Returns the ID of the medicine with this key.
    #[must_use]
    pub fn resolve_clave(&self, clave: Clave) -> Option<MedicineId> {
        self.state().care.claves.get(&clave).copied()
    }

    /// Iterates over the catalogue in the order of its keys, starting at `clave`.
    pub fn medicines_from(&self, clave: Clave) -> impl Iterator<Item = (MedicineId, &Medicine)> {
        let ids = self.state().care.claves.range(clave..);
        ids.filter_map(|(_, id)| Some((*id, self.medicine(*id)?)))
    }

    /// Returns a facility's stock, if it has ever reported any.
    #[must_use]
    pub fn pharmacy(&self, id: FacilityId) -> Option<&Pharmacy> {
        self.state().care.pharmacies.get(id.0.into())
    }

    /// Returns the positions of all pharmacies.
    #[must_use]
    pub fn pharmacy_positions(&self) -> &[(FacilityId, Position)] {
        &self.state().care.positions
    }

    /// Returns the packs of a medicine that are reserved at a pharmacy.
    #[must_use]
    pub fn reserved_packs(&self, pharmacy: FacilityId, medicine: MedicineId) -> u16 {
        self.state().care.reserved_packs(pharmacy, medicine)
    }

    /// Returns the packs of a medicine that a pharmacy can reserve at `now`.
    #[must_use]
    pub fn available_packs(&self, pharmacy: FacilityId, medicine: MedicineId, now: Moment) -> u16 {
        self.state().available_packs(pharmacy, medicine, now)
    }

    /// Returns the prescription lines.
    #[must_use]
    pub fn lines(&self) -> &Table<PrescriptionLine> {
        &self.state().care.lines
    }

    /// Iterates over the lines whose message has yet to be sent, starting at `id`.
    pub fn unsent_lines_from(
        &self,
        id: LineId,
    ) -> impl Iterator<Item = (LineId, &PrescriptionLine)> {
        self.lines().unsent_from(id).filter_map(|id| Some((id, self.lines().get(id)?)))
    }

    /// Iterates over the totals of the waiting lines, by medicine and INEGI state number.
    pub fn shortages(&self) -> impl Iterator<Item = (MedicineId, u8, Shortage)> {
        let all = self.state().care.shortages.iter();
        all.map(|((medicine, state), shortage)| (*medicine, *state, *shortage))
    }

    /// Returns the legal basis on which a facility may act on a person's prescription.
    ///
    /// # Errors
    /// If there is none, or the person or facility is unknown.
    pub fn prescription_basis(
        &self,
        person: PersonId,
        facility: FacilityId,
        action: Action,
        now: Moment,
    ) -> Result<Option<Basis>, Rejection> {
        self.state().prescription_basis(person, facility, action, now)
    }

    /// Returns the pointers of the document index.
    #[must_use]
    pub fn documents(&self) -> &Table<Document> {
        &self.state().care.documents
    }

    /// Returns the document requests, including the results that studies owe.
    #[must_use]
    pub fn document_requests(&self) -> &Table<DocumentRequest> {
        &self.state().care.requests
    }

    /// Returns the legal basis on which a document may pass from the first facility to the second.
    ///
    /// # Errors
    /// If there is none, or the person or a facility is unknown.
    pub fn document_basis(
        &self,
        person: PersonId,
        parties: [FacilityId; 2],
        purpose: Purpose,
        now: Moment,
    ) -> Result<Option<Basis>, Rejection> {
        self.state().document_basis(person, parties, purpose, now)
    }

    /// Whether a consent or judicial order lets an institution read all of a person's pointers.
    #[must_use]
    pub fn may_read_records(&self, person: PersonId, reader: InstitutionCode, now: Moment) -> bool {
        self.state().express_basis(person, reader, Purpose::Records, now).is_some()
    }

    /// Returns the attachments.
    #[must_use]
    pub fn attachments(&self) -> &Table<Attachment> {
        &self.state().care.attachments
    }

    /// Returns the patient of a referral or a request, and its sending and receiving facilities.
    ///
    /// # Errors
    /// If it is unknown, or has no patient.
    pub fn attachment_parties(
        &self,
        parent: AttachmentParent,
    ) -> Result<(PersonId, [Option<FacilityId>; 2]), Rejection> {
        self.state().attachment_parties(parent)
    }

    /// Whether a facility may open an attachment, given a legal basis.
    #[must_use]
    pub fn is_attachment_reader(&self, attachment: &Attachment, facility: FacilityId) -> bool {
        self.state().is_attachment_reader(attachment, facility)
    }

    /// Returns the attachment that is a request's current answer.
    #[must_use]
    pub fn stored_answer(&self, id: DocumentRequestId) -> Option<(AttachmentId, Attachment)> {
        self.state().stored_answer(id, self.document_requests().get(id)?)
    }

    /// Returns the key to which a facility's documents are sealed.
    #[must_use]
    pub fn reader_key(&self, id: FacilityId) -> Option<&EnvelopeKey> {
        self.state().reader_keys(id).ok()?.last()
    }
}
