//! Attach, open, release and remove a file of the document store.
//!
//! A file that answers a document request is stored as an envelope that holds the file's ID. Files
//! and sealed documents therefore share their statuses and their corrections.

use super::document_requests::FetchDocument;
use crate::limits::{
    ATTACHMENT_RETENTION_SECONDS, ATTACHMENT_REVIEW_SECONDS, ATTACHMENTS_MAX,
    ATTACHMENTS_PER_REFERRAL_MAX,
};
use crate::model::{
    Attachment, AttachmentId, AttachmentParent, Basis, BasisKind, Encrypted, FacilityId,
    Fingerprint, Moment, PersonId, Purpose, ReferralId, Sealed, StoredFile,
};
use crate::state::{ApplyContext, State};
use crate::{CareChange, CareEvent, Done, Ledger, Limit, Rejection};

/// The destination of an upload, which is known before its contents are.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct AttachmentTarget {
    /// What the file is attached to.
    pub parent: AttachmentParent,
    /// The facility that uploads it.
    pub custodian: FacilityId,
    /// Whether the patient may read it at once.
    pub release: bool,
}

impl AttachmentTarget {
    /// Checks whether a file could be attached now, so that an upload fails before it starts.
    ///
    /// # Errors
    /// The rejection that [`AddAttachment`] would get.
    pub fn precheck(
        &self,
        ledger: &Ledger,
        sealed_to: Option<Fingerprint>,
        now: Moment,
    ) -> Result<(), Rejection> {
        self.check(ledger.state(), sealed_to, now).map(drop)
    }

    fn check(
        &self,
        state: &State,
        sealed_to: Option<Fingerprint>,
        now: Moment,
    ) -> Result<Option<Basis>, Rejection> {
        let (person, parties) = state.attachment_parties(self.parent)?;
        let custodian = Some(state.surviving_facility(self.custodian));
        let (basis, keys) = match self.parent {
            AttachmentParent::ToReferral { .. } if parties.contains(&custodian) => (None, &[][..]),
            AttachmentParent::ToRequest { request } if parties[0] == custodian => {
                let request = state.document_request(request)?;
                let keys = state.reader_keys(request.reader).unwrap_or_default();
                (state.request_basis(&request, now)?, keys)
            }
            _ => return Err(Rejection::NotYours),
        };
        let is_readers_key = |fingerprint| keys.iter().any(|key| key.fingerprint == fingerprint);
        if !sealed_to.map_or(keys.is_empty(), is_readers_key) {
            return Err(Rejection::WrongEnvelopeKey);
        }
        if self.release && !state.is_releasable(self.parent, sealed_to) {
            return Err(Rejection::NotReleasable);
        }
        if state.attachments_to(person, self.parent).len() >= ATTACHMENTS_PER_REFERRAL_MAX
            || state.care.attachments.count() >= ATTACHMENTS_MAX
        {
            return Err(Rejection::CareLimitReached { bound: Limit::Attachments });
        }
        Ok(basis)
    }
}

/// Attaches a stored file, or returns the attachment that already has it. A request's file replaces
/// its earlier answer, and must be sealed if the reader has published a key.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct AddAttachment {
    /// Where the file belongs.
    pub target: AttachmentTarget,
    /// The file.
    pub file: StoredFile,
}

impl AddAttachment {
    /// Rejections, in order: an unknown parent, [`Rejection::PersonMissing`],
    /// [`Rejection::PersonErased`], [`Rejection::NotYours`], a rejection for lack of a legal basis,
    /// [`Rejection::WrongEnvelopeKey`], [`Rejection::NotReleasable`],
    /// [`Rejection::CareLimitReached`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let AttachmentTarget { parent, custodian, release } = self.target;
        let now = context.moment;
        let (person, _) = context.state.attachment_parties(parent)?;
        for (id, other) in context.state.attachments_to(person, parent) {
            if other.file.is_some_and(|file| file.id == self.file.id) {
                return Ok(Done::Recorded { id: id.0 });
            }
        }
        let basis = self.target.check(context.state, self.file.sealed_to, now)?;

        let seconds = match parent {
            AttachmentParent::ToReferral { .. } => ATTACHMENT_REVIEW_SECONDS,
            AttachmentParent::ToRequest { request: id } => {
                // The request's envelope holds only the file's ID, and tracks its delivery.
                let reference = Sealed::new(&self.file.id).ok_or(Rejection::Internal)?;
                let request = context.state.document_request(id)?;
                context.answer_request(id, request, self.file.hash, reference, basis);
                ATTACHMENT_RETENTION_SECONDS
            }
        };
        let attachment = Attachment {
            person,
            parent,
            custodian,
            file: Some(self.file.clone()),
            released: release,
            uploaded: now,
            deadline: now.plus_seconds(seconds),
            uploader: context.author,
            notice: if release { context.new_result_notice() } else { None },
        };
        let id = context.state.care_mut().attachments.next_id();
        context.emit_attachment(CareChange::AttachmentAdded, id, &attachment, basis);
        if release {
            context.emit_attachment(CareChange::AttachmentReleased, id, &attachment, None);
        }
        context.state.care_mut().attachments.put(id, Some(attachment));
        Ok(Done::Recorded { id: id.0 })
    }
}

/// Authorises and journals a read of a file, before it is decrypted.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct OpenAttachment {
    /// The attachment.
    pub attachment: AttachmentId,
    /// The facility that reads, or `None` for the patient.
    pub reader: Option<FacilityId>,
}

impl OpenAttachment {
    /// Rejections, in order: [`Rejection::UnknownAttachment`], also for a patient to whom it is not
    /// released, [`Rejection::NotYours`], a rejection for lack of a legal basis.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let state = &*context.state;
        let (attachment, file) = state.attached_file(self.attachment)?;
        let reader = self.reader.map(|id| state.surviving_facility(id));
        let basis = match (reader, attachment.parent) {
            (None, _) if attachment.released => None,
            (None, _) => return Err(Rejection::UnknownAttachment),
            (Some(reader), _) if !state.is_attachment_reader(&attachment, reader) => {
                return Err(Rejection::NotYours);
            }
            (Some(reader), AttachmentParent::ToReferral { referral }) => {
                let parties = [attachment.custodian, reader];
                context.referral_file_basis(referral, attachment.person, parties)?
            }
            (Some(reader), AttachmentParent::ToRequest { request: id }) => {
                let request = state.care.requests.get(id);
                // A laboratory may share the reader's facility. Checking its own correction must
                // not clear the warning for those who read the earlier version.
                let is_own_correction = attachment.uploader == context.author
                    && file.sealed_to.is_none()
                    && request.is_some_and(|it| it.history().superseded > 0);
                match request.filter(|it| state.surviving_facility(it.reader) == reader) {
                    Some(request) if request.envelope.is_some() && !is_own_correction => {
                        return FetchDocument { request: id, hash: file.hash }.apply(context);
                    }
                    Some(request) => state.request_basis(request, context.moment)?,
                    // The custodian reads its own file.
                    None => None,
                }
            }
        };
        context.emit_attachment(CareChange::AttachmentOpened, self.attachment, &attachment, basis);
        Ok(Done::Empty)
    }
}

/// Lets the patient read a study's result.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct ReleaseAttachment {
    /// The attachment.
    pub attachment: AttachmentId,
}

impl ReleaseAttachment {
    /// Rejections, in order: [`Rejection::UnknownAttachment`], [`Rejection::NotReleasable`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let (mut attachment, file) = context.state.attached_file(self.attachment)?;
        if attachment.released {
            return Ok(Done::Empty);
        } else if !context.state.is_releasable(attachment.parent, file.sealed_to) {
            return Err(Rejection::NotReleasable);
        }
        attachment.released = true;
        attachment.notice = context.new_result_notice();
        context.emit_attachment(CareChange::AttachmentReleased, self.attachment, &attachment, None);
        context.state.care_mut().attachments.put(self.attachment, Some(attachment));
        Ok(Done::Empty)
    }
}

/// Takes a file back, and destroys its key. A request that it answers is declined.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct RemoveAttachment {
    /// The attachment.
    pub attachment: AttachmentId,
}

impl RemoveAttachment {
    /// Rejections: [`Rejection::UnknownAttachment`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let (attachment, _) = context.state.attached_file(self.attachment)?;
        context.destroy_attachment(self.attachment);
        context.emit_attachment(CareChange::AttachmentRemoved, self.attachment, &attachment, None);
        if let AttachmentParent::ToRequest { request: id } = attachment.parent
            && let Ok(request) = context.state.document_request(id)
        {
            context.decline_request(id, request);
        }
        Ok(Done::Empty)
    }
}

/// Replaces a file's wrapped key, if a newer identity key wraps this one.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct RewrapAttachment {
    /// The attachment.
    pub attachment: AttachmentId,
    /// The same file key, encrypted again.
    pub key: Encrypted,
}

impl RewrapAttachment {
    /// Rejections: [`Rejection::UnknownAttachment`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let (mut attachment, file) = context.state.attached_file(self.attachment)?;
        if self.key.key_version() > file.key.key_version() {
            attachment.file = Some(StoredFile { key: self.key.clone(), ..file });
            context.state.care_mut().attachments.put(self.attachment, Some(attachment));
        }
        Ok(Done::Empty)
    }
}

impl State {
    fn attached_file(&self, id: AttachmentId) -> Result<(Attachment, StoredFile), Rejection> {
        let attachment = self.care.attachments.get(id).ok_or(Rejection::UnknownAttachment)?;
        Ok((attachment.clone(), attachment.file.clone().ok_or(Rejection::UnknownAttachment)?))
    }
}

impl ApplyContext<'_> {
    /// Returns the basis on which a referral's file passes from its custodian to a reader. While
    /// the reader has the booking, what would open its envelope suffices.
    fn referral_file_basis(
        &self,
        referral: ReferralId,
        person: PersonId,
        parties: [FacilityId; 2],
    ) -> Result<Option<Basis>, Rejection> {
        let state = &*self.state;
        let purpose = Purpose::ReferralDocuments;
        state.document_basis(person, parties, purpose, self.moment).or_else(|denied| {
            let (_, [_, receiver]) =
                state.attachment_parties(AttachmentParent::ToReferral { referral })?;
            let record = state.referrals.find(referral)?;
            match record.commitment {
                Some(id) if receiver == Some(parties[1]) && state.live_commitment(id).is_some() => {
                    let basis = self.disclosure_basis(id, purpose)?;
                    let is_emergency = basis.is_some_and(|it| it.kind == BasisKind::Emergency);
                    let opens = |reader| state.emergency_opens_documents(record, reader);
                    if is_emergency && !self.author.is_some_and(opens) {
                        return Err(denied);
                    }
                    Ok(basis)
                }
                _ => Err(denied),
            }
        })
    }

    fn emit_attachment(
        &mut self,
        change: CareChange,
        id: AttachmentId,
        attachment: &Attachment,
        basis: Option<Basis>,
    ) {
        let event = CareEvent::new(change, id, Some(attachment.person));
        self.emit_care(Some(attachment.custodian), CareEvent { basis, ..event });
    }
}
