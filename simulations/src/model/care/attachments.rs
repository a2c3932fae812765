//! Attached files.

use super::Care;
use crate::model::Model;
use ledger::limits::{
    ATTACHMENT_RETENTION_SECONDS, ATTACHMENT_REVIEW_SECONDS, ATTACHMENTS_PER_REFERRAL_MAX,
};
use ledger::model::AttachmentParent::{ToReferral, ToRequest};
use ledger::model::{
    Action, Attachment, AttachmentId, AttachmentParent, DocumentRequestId, DocumentSource,
    FacilityId, Moment, Notice, OfferAnswer, PersonId, Purpose, ResultNotice, Sealed, Stage,
    StoredFile,
};
use ledger::operations::{
    AddAttachment, AttachmentTarget, FetchDocument, OpenAttachment, RecordResultCall,
    RecordResultNotice, RewrapAttachment,
};
use ledger::{Done, Limit, Rejection};

impl Care {
    /// Iterates over the attachments. Only a released one outlives its request.
    pub(super) fn live_attachments(&self) -> impl Iterator<Item = (AttachmentId, &Attachment)> {
        let all = self.attachments.iter().map(|(id, it)| (*id, it));
        all.filter(|(_, it)| match it.parent {
            ToRequest { request } => it.released || self.requests.contains_key(&request),
            ToReferral { .. } => true,
        })
    }

    fn attached_file(&self, id: AttachmentId) -> Result<(Attachment, StoredFile), Rejection> {
        let found = self
            .live_attachments()
            .find(|(other, _)| *other == id)
            .and_then(|(_, it)| Some((it.clone(), it.file.clone()?)));
        found.ok_or(Rejection::UnknownAttachment)
    }

    pub(super) fn destroy_stored_answer(
        &mut self,
        request: DocumentRequestId,
        notice: Option<ResultNotice>,
    ) {
        let parent = ToRequest { request };
        let current =
            self.attachments.iter().find(|(_, it)| it.parent == parent && it.file.is_some());
        let Some((id, old)) = current.map(|(id, it)| (*id, it.clone())) else { return };
        self.attachments.remove(&id);
        if old.released {
            self.attachments.retain(|_, it| it.parent != parent);
            self.attachments.insert(id, Attachment { file: None, notice, ..old });
        }
    }

    fn check_releasable(
        &self,
        parent: AttachmentParent,
        file: &StoredFile,
    ) -> Result<(), Rejection> {
        let is_result = self.requests.iter().any(|(id, it)| {
            parent == ToRequest { request: *id }
                && matches!(it.source, DocumentSource::StudyResult { .. })
        });
        if is_result && file.sealed_to.is_none() { Ok(()) } else { Err(Rejection::NotReleasable) }
    }

    pub(super) fn release_attachment(
        &mut self,
        id: AttachmentId,
        notice: Option<ResultNotice>,
    ) -> Result<(), Rejection> {
        let (old, file) = self.attached_file(id)?;
        if !old.released {
            self.check_releasable(old.parent, &file)?;
            self.attachments.insert(id, Attachment { released: true, notice, ..old });
        }
        Ok(())
    }

    pub(super) fn record_result_notice(
        &mut self,
        sent: &RecordResultNotice,
    ) -> Result<(), Rejection> {
        let found = self.live_attachments().find(|(id, _)| *id == sent.attachment);
        let mut it = found.ok_or(Rejection::UnknownAttachment)?.1.clone();
        if it.file.is_some() != sent.withdrawn {
            let status = if sent.delivered { Notice::Delivered } else { Notice::Failed };
            let audience = Some(sent.audience);
            let awaits_receipt = sent.awaits_receipt;
            it.notice =
                it.notice.map(|old| ResultNotice { status, audience, awaits_receipt, ..old });
        }
        self.attachments.insert(sent.attachment, it);
        Ok(())
    }

    pub(super) fn record_result_call(
        &mut self,
        call: &RecordResultCall,
        now: Moment,
    ) -> Result<(), Rejection> {
        let found = self.live_attachments().find(|(id, _)| *id == call.attachment);
        let announced = found.filter(|(_, it)| it.notice.is_some());
        let mut it = announced.ok_or(Rejection::UnknownAttachment)?.1.clone();

        if it.file.is_some() != call.withdrawn {
            let called = call.reached.then_some(now);
            it.notice = it.notice.map(|old| ResultNotice { called, ..old });
        }
        self.attachments.insert(call.attachment, it);
        Ok(())
    }

    pub(super) fn rewrap_attachment(&mut self, new: &RewrapAttachment) -> Result<(), Rejection> {
        let (old, mut file) = self.attached_file(new.attachment)?;
        if file.key.key_version() < new.key.key_version() {
            file.key = new.key.clone();
        }
        self.attachments.insert(new.attachment, Attachment { file: Some(file), ..old });
        Ok(())
    }
}

impl Model {
    pub(super) fn result_notice(&self) -> Option<ResultNotice> {
        let notice = ResultNotice {
            awaits_receipt: false,
            queued: self.moment,
            status: Notice::Pending,
            audience: None,
            called: None,
        };
        (self.level.0 >= 11).then_some(notice)
    }

    /// Returns the patient, the sender and the receiver.
    pub(crate) fn attachment_parties(
        &self,
        parent: AttachmentParent,
    ) -> Result<(PersonId, [Option<FacilityId>; 2]), Rejection> {
        let (person, parties) = match parent {
            ToRequest { request } => {
                let it =
                    self.care.requests.get(&request).ok_or(Rejection::UnknownDocumentRequest)?;
                (it.person, [Some(it.custodian), Some(it.reader)])
            }
            ToReferral { referral } => {
                let it = self.referrals.get(&referral).ok_or(Rejection::UnknownReferral)?;
                let accepted = it.offers.iter().rfind(|it| it.answer == OfferAnswer::Accepted);
                let service = it.commitment.and_then(|id| match self.commitments.get(&id) {
                    Some(booking) => self.service_of(booking.place),
                    None => accepted.map(|offer| offer.service),
                });
                let receiver = service.map(|id| self.services[&id].facility);
                let sender = match it.stage {
                    Stage::Returned => accepted.map(|offer| self.services[&offer.service].facility),
                    _ => it.managing_facility(),
                };
                (it.person.ok_or(Rejection::PersonMissing)?, [sender, receiver])
            }
        };
        let parties = parties.map(|party| party.map(|id| self.responsible_facility(id)));
        Ok((self.resolve_person(person)?, parties))
    }

    pub(super) fn add_attachment(&mut self, new: &AddAttachment) -> Result<Done, Rejection> {
        let AttachmentTarget { parent, custodian, release } = new.target;
        let (person, [sender, receiver]) = self.attachment_parties(parent)?;
        let others: Vec<_> =
            self.care.live_attachments().filter(|(_, it)| it.parent == parent).collect();
        let is_same = |it: &Attachment| it.file.as_ref().is_some_and(|it| it.id == new.file.id);
        if let Some((id, _)) = others.iter().find(|(_, it)| is_same(it)) {
            return Ok(Done::Recorded { id: id.0 });
        }
        let own = Some(self.responsible_facility(custodian));
        if own != sender && (own != receiver || matches!(parent, ToRequest { .. })) {
            return Err(Rejection::NotYours);
        }
        let mut accepted = vec![None];
        if let ToRequest { request } = parent
            && let Ok(keys) = self.reader_keys(self.permitted_request(request)?.reader)
        {
            accepted = keys.iter().map(|key| Some(key.fingerprint)).collect();
        }
        if !accepted.contains(&new.file.sealed_to) {
            return Err(Rejection::WrongEnvelopeKey);
        }
        if release {
            self.care.check_releasable(parent, &new.file)?;
        }
        if others.len() >= ATTACHMENTS_PER_REFERRAL_MAX {
            return Err(Rejection::CareLimitReached { bound: Limit::Attachments });
        }
        let uploaded = self.moment;
        let mut deadline = uploaded.plus_seconds(ATTACHMENT_REVIEW_SECONDS);
        if let ToRequest { request } = parent {
            let reference = Sealed::new(&new.file.id).expect("an ID fits in an envelope");
            self.store_answer(request, new.file.hash, reference);
            deadline = uploaded.plus_seconds(ATTACHMENT_RETENTION_SECONDS);
        }
        self.care.last_attachment += 1;
        let id = self.care.last_attachment;
        let file = Some(new.file.clone());
        let attachment = Attachment {
            person,
            parent,
            custodian,
            file,
            released: release,
            uploaded,
            deadline,
            uploader: self.author,
            notice: self.result_notice().filter(|_| release),
        };
        self.care.attachments.insert(AttachmentId(id), attachment);
        Ok(Done::Recorded { id })
    }

    pub(super) fn open_attachment(&mut self, open: &OpenAttachment) -> Result<(), Rejection> {
        let (it, file) = self.care.attached_file(open.attachment)?;
        let Some(reader) = open.reader.map(|id| self.responsible_facility(id)) else {
            return if it.released { Ok(()) } else { Err(Rejection::UnknownAttachment) };
        };
        let is_custodian = reader == self.responsible_facility(it.custodian);
        let parties = self.attachment_parties(it.parent).map(|(_, parties)| parties);
        let [is_sender, is_receiver] = parties.unwrap_or_default().map(|it| it == Some(reader));
        match it.parent {
            ToRequest { request } if is_receiver => {
                let record = &self.care.requests[&request];
                let is_own_correction = it.uploader == self.author
                    && file.sealed_to.is_none()
                    && record.history().superseded > 0;
                if !is_custodian && record.envelope_hash() != Some(file.hash) {
                    Err(Rejection::NotYours)
                } else if record.envelope.is_some() && !is_own_correction {
                    self.fetch_document(&FetchDocument { request, hash: file.hash })
                } else {
                    self.permitted_request(request).map(drop)
                }
            }
            _ if is_custodian => Ok(()),
            ToReferral { referral } if is_sender || is_receiver => {
                let parties = [it.custodian, reader];
                let passing =
                    self.check_passing_between(it.person, parties, Purpose::ReferralDocuments);
                match self.referrals[&referral].commitment {
                    Some(id) if passing.is_err() && is_receiver && self.live(id).is_some() => {
                        self.check_disclosure(id)?;
                        let record = &self.referrals[&referral];
                        let is_declarer = self.author.is_none_or(|author| {
                            self.may_be_same_person(record.triaged_by(), author)
                        });
                        let is_confirmed = record.unconfirmed_emergency.is_none();
                        if self.is_emergency_referral(record) && is_confirmed && !is_declarer {
                            return Ok(());
                        }
                        let action = Action::Disclose;
                        let to = self.access_request(self.commitments[&id].place, action, 0);
                        let person = self.resolve_person(it.person)?;
                        let purpose = Purpose::ReferralDocuments;
                        self.permitting_basis(person, to.institution, action, purpose)
                            .map(drop)
                            .or(passing)
                    }
                    _ => passing,
                }
            }
            _ => Err(Rejection::NotYours),
        }
    }

    pub(super) fn remove_attachment(&mut self, id: AttachmentId) -> Result<(), Rejection> {
        let (old, _) = self.care.attached_file(id)?;
        match old.parent {
            ToRequest { request } if self.care.requests.contains_key(&request) => {
                self.decline_document(request)?
            }
            ToRequest { request } => self.care.destroy_stored_answer(request, self.result_notice()),
            ToReferral { .. } => {
                self.care.attachments.insert(id, Attachment { file: None, ..old });
            }
        }
        Ok(())
    }

    pub(super) fn on_attachment_due(&mut self, id: AttachmentId) {
        let mut it = self.care.attachments.remove(&id).expect("the attachment exists");
        let end = it.uploaded.plus_seconds(ATTACHMENT_RETENTION_SECONDS);
        it.deadline = end.min(self.moment.plus_seconds(ATTACHMENT_REVIEW_SECONDS));
        if it.deadline > self.moment && self.attachment_parties(it.parent).is_ok() {
            self.care.attachments.insert(id, it);
        }
    }
}
