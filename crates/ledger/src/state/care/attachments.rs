//! Who may read an attachment, and when its key is destroyed.

use super::table::Row;
use crate::Rejection;
use crate::limits::{ATTACHMENT_RETENTION_SECONDS, ATTACHMENT_REVIEW_SECONDS};
use crate::model::{
    Attachment, AttachmentId, AttachmentParent, Author, DocumentRequest, DocumentRequestId,
    DocumentSource, FacilityId, Feature, Fingerprint, Moment, Notice, OfferAnswer, PersonId,
    Referral, ResultNotice, Stage,
};
use crate::state::{ApplyContext, State};
use alloc::vec::Vec;

impl Row for Attachment {
    type Id = AttachmentId;

    fn person(&self) -> PersonId {
        self.person
    }

    fn deadline(&self) -> Moment {
        self.deadline
    }

    fn facilities(&self) -> impl Iterator<Item = FacilityId> {
        // The custodian telephones a patient whom no message has reached.
        let undelivered =
            self.notice.filter(|it| it.status != Notice::Delivered || it.awaits_receipt);
        undelivered.map(|_| self.custodian).into_iter()
    }

    fn has_unsent_message(&self) -> bool {
        self.notice.is_some_and(|notice| notice.status == Notice::Pending)
    }
}

impl State {
    /// Returns the patient of a referral or a request, and its sending and receiving facilities.
    pub fn attachment_parties(
        &self,
        parent: AttachmentParent,
    ) -> Result<(PersonId, [Option<FacilityId>; 2]), Rejection> {
        let (person, parties) = match parent {
            AttachmentParent::ToReferral { referral } => {
                let referral =
                    self.referrals.records.get(referral.0).ok_or(Rejection::UnknownReferral)?;
                let person = referral.person.ok_or(Rejection::PersonMissing)?;
                (person, [self.sending_facility_of(referral), self.booked_facility_of(referral)])
            }
            AttachmentParent::ToRequest { request } => {
                let request = self.document_request(request)?;
                (request.person, [Some(request.custodian), Some(request.reader)])
            }
        };
        let (person, _) = self.people.person(person)?;
        Ok((person, parties.map(|party| party.map(|id| self.surviving_facility(id)))))
    }

    /// Returns the facility that sends the patient. On the way back, the origin has the booking,
    /// and the facility that discharged the patient sends them.
    fn sending_facility_of(&self, referral: &Referral) -> Option<FacilityId> {
        if referral.stage != Stage::Returned {
            return referral.managing_facility();
        }
        Some(self.services.get(referral.acceptance()?.service.0.into())?.facility)
    }

    /// Returns the facility of a referral's booking. An offer alone gives no access to files.
    pub(crate) fn booked_facility_of(&self, referral: &Referral) -> Option<FacilityId> {
        let service = match self.commitments.get(referral.commitment?.0) {
            Some(booking) => self.service_id_of(booking.place).ok()?,
            None => referral.offers.iter().rfind(|it| it.answer == OfferAnswer::Accepted)?.service,
        };
        Some(self.services.get(service.0.into())?.facility)
    }

    /// Returns the attachments of one of a person's referrals or requests, oldest first.
    pub fn attachments_to(
        &self,
        person: PersonId,
        parent: AttachmentParent,
    ) -> Vec<(AttachmentId, Attachment)> {
        let mut all = self.rows_of(&self.care.attachments, person);
        all.retain(|(_, it)| it.parent == parent);
        all
    }

    /// Returns the attachment that is a request's current answer.
    pub fn stored_answer(
        &self,
        id: DocumentRequestId,
        request: &DocumentRequest,
    ) -> Option<(AttachmentId, Attachment)> {
        let hash = request.envelope_hash()?;
        let all = self.attachments_to(request.person, AttachmentParent::ToRequest { request: id });
        all.into_iter().find(|(_, it)| it.file.as_ref().is_some_and(|file| file.hash == hash))
    }

    /// Whether a referral's emergency opens its notes and files to a staff member who treats the
    /// patient. It must still last, and be the word of the sender and not of that staff member.
    pub fn emergency_opens_documents(&self, referral: &Referral, reader: Author) -> bool {
        let declarer = referral.triaged_by();
        self.is_emergency_referral(referral)
            && referral.unconfirmed_emergency.is_none()
            && !self.may_be_same_person(declarer, reader)
    }

    /// Whether a facility may open an attachment, given a legal basis.
    pub fn is_attachment_reader(&self, attachment: &Attachment, facility: FacilityId) -> bool {
        let facility = self.surviving_facility(facility);
        let is_current = match attachment.parent {
            AttachmentParent::ToReferral { .. } => true,
            AttachmentParent::ToRequest { request } => {
                let hash = self.care.requests.get(request).and_then(DocumentRequest::envelope_hash);
                hash == attachment.file.as_ref().map(|file| file.hash)
            }
        };
        let parties = self.attachment_parties(attachment.parent);
        facility == self.surviving_facility(attachment.custodian)
            || is_current && parties.is_ok_and(|(_, parties)| parties.contains(&Some(facility)))
    }

    /// Whether a file is a study's result that the cluster can decrypt for its patient.
    pub fn is_releasable(&self, parent: AttachmentParent, sealed_to: Option<Fingerprint>) -> bool {
        let AttachmentParent::ToRequest { request } = parent else { return false };
        let source = self.care.requests.get(request).map(|it| it.source);
        sealed_to.is_none() && matches!(source, Some(DocumentSource::StudyResult { .. }))
    }
}

impl ApplyContext<'_> {
    /// Returns the unsent message about a result that is released or withdrawn now.
    pub fn new_result_notice(&self) -> Option<ResultNotice> {
        let notice = ResultNotice {
            queued: self.moment,
            status: Notice::Pending,
            audience: None,
            awaits_receipt: false,
            called: None,
        };
        self.state.level.supports(Feature::ResultMessages).then_some(notice)
    }

    /// Destroys an attachment's key. A released result leaves a record for its patient, in place of
    /// any earlier one. A referral's file leaves a record for both facilities.
    pub fn destroy_attachment(&mut self, id: AttachmentId) {
        let Some(old) = self.state.care_mut().attachments.put(id, None) else { return };
        if matches!(old.parent, AttachmentParent::ToReferral { .. }) {
            self.state.care_mut().attachments.put(id, Some(Attachment { file: None, ..old }));
            return;
        }
        if !old.released {
            return;
        }
        for (other, attachment) in self.state.attachments_to(old.person, old.parent) {
            if attachment.file.is_none() {
                self.state.care_mut().attachments.put(other, None);
            }
        }
        let notice = if old.file.is_some() { self.new_result_notice() } else { old.notice };
        self.state.care_mut().attachments.put(id, Some(Attachment { file: None, notice, ..old }));
    }

    /// Destroys the file that answers a request, because it is replaced or taken back.
    pub fn destroy_stored_answer(&mut self, request: DocumentRequestId, person: PersonId) {
        for (id, it) in self.state.attachments_to(person, AttachmentParent::ToRequest { request }) {
            if it.file.is_some() {
                self.destroy_attachment(id);
            }
        }
    }

    /// Destroys the file of a request that ends, unless it was released to the patient.
    pub(super) fn destroy_unreleased_answer(
        &mut self,
        request: DocumentRequestId,
        person: PersonId,
    ) {
        for (id, it) in self.state.attachments_to(person, AttachmentParent::ToRequest { request }) {
            if !it.released {
                self.destroy_attachment(id);
            }
        }
    }

    /// Removes an attachment, unless its referral still needs it.
    pub(super) fn on_attachment_timer(&mut self, id: AttachmentId, attachment: Attachment) {
        let end = attachment.uploaded.plus_seconds(ATTACHMENT_RETENTION_SECONDS);
        let is_kept = self.moment < end && self.state.attachment_parties(attachment.parent).is_ok();
        let deadline = self.moment.plus_seconds(ATTACHMENT_REVIEW_SECONDS).min(end);
        let kept = is_kept.then_some(Attachment { deadline, ..attachment });
        self.state.care_mut().attachments.put(id, kept);
    }
}
