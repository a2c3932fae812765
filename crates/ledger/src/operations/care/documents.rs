//! Publish, remove and list the pointers of the document index.

use crate::limits::{DOCUMENTS_MAX, DOCUMENTS_PER_PERSON_MAX};
use crate::model::{
    Action, Day, Document, DocumentId, DocumentKind, FacilityId, PersonId, Purpose,
};
use crate::state::ApplyContext;
use crate::{CareChange, CareEvent, Done, Limit, Rejection};
use alloc::vec::Vec;
use core::cmp::Reverse;

/// Publishes a pointer. Publishing the same hash again corrects its kind and date.
///
/// If the person already has [`DOCUMENTS_PER_PERSON_MAX`] pointers, the custodian that has the most
/// loses its oldest, so that no facility can push the others out of the index.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct PublishDocument {
    /// The patient.
    pub person: PersonId,
    /// The facility that keeps the document.
    pub custodian: FacilityId,
    /// Its kind.
    pub kind: DocumentKind,
    /// Its date.
    pub date: Day,
    /// The SHA-256 hash of its contents.
    pub hash: [u8; 32],
}

impl PublishDocument {
    /// Rejections, in order: [`Rejection::UnknownFacility`], [`Rejection::FacilityClosed`],
    /// [`Rejection::UnknownPerson`], [`Rejection::PersonErased`], a rejection for lack of a legal
    /// basis, [`Rejection::CareLimitReached`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let state = &*context.state;
        let now = context.moment;
        let institution = state.require_open_facility(self.custodian)?.profile.institution;
        let (person, _) = state.people.person(self.person)?;
        let basis =
            state.legal_basis(person, institution, Action::Disclose, Purpose::Records, now)?;
        let own = state.rows_of(&state.care.documents, person);
        let same = own.iter().find(|(_, it)| {
            state.responsible_facility(it.custodian) == self.custodian && it.hash == self.hash
        });
        if same.is_none() && state.care.documents.count() >= DOCUMENTS_MAX.at(state.level) {
            return Err(Rejection::CareLimitReached { bound: Limit::Documents });
        }

        let held_by = |at| own.iter().filter(|(_, other)| other.custodian == at).count();
        let evicted = own.iter().min_by_key(|(_, it)| (Reverse(held_by(it.custodian)), it.date));
        if let Some((id, _)) = evicted
            && same.is_none()
            && own.len() >= DOCUMENTS_PER_PERSON_MAX
        {
            context.remove_document(*id);
        }
        let Self { custodian, kind, date, hash, .. } = *self;
        let readers = same.map_or_else(Vec::new, |(_, old)| old.readers.clone());
        let documents = &mut context.state.care_mut().documents;
        let id = same.map_or_else(|| documents.next_id(), |(id, _)| *id);
        documents.put(
            id,
            Some(Document { person, custodian, kind, date, hash, published: now, readers }),
        );
        let event = CareEvent::new(CareChange::DocumentPublished, id, Some(person));
        context.emit_care(Some(custodian), CareEvent { basis, ..event });
        Ok(Done::Recorded { id: id.0 })
    }
}

/// Removes a pointer, and closes the requests for its document.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct RemoveDocument {
    /// The pointer.
    pub document: DocumentId,
}

impl RemoveDocument {
    /// Rejections: [`Rejection::UnknownDocument`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let document = context.state.care.documents.get(self.document);
        let &Document { person, custodian, .. } = document.ok_or(Rejection::UnknownDocument)?;
        context.remove_document(self.document);
        let event = CareEvent::new(CareChange::DocumentRemoved, self.document, Some(person));
        context.emit_care(Some(custodian), event);
        Ok(Done::Empty)
    }
}

/// Authorises and journals a facility's read of a person's pointers, before they are shown.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct ReadDocuments {
    /// The patient.
    pub person: PersonId,
    /// The facility that reads.
    pub reader: FacilityId,
}

impl ReadDocuments {
    /// Rejections, in order: [`Rejection::UnknownFacility`], [`Rejection::UnknownPerson`],
    /// [`Rejection::PersonErased`], a rejection for lack of a legal basis.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let state = &*context.state;
        let now = context.moment;
        let institution = state.institution_of(self.reader)?;
        let (person, _) = state.people.person(self.person)?;
        let basis = state
            .legal_basis(person, institution, Action::Disclose, Purpose::Records, now)?
            .or_else(|| state.express_basis(person, institution, Purpose::Records, now));
        let event = CareEvent::new(CareChange::DocumentsListed, 0_u64, Some(person));
        context.emit_care(None, CareEvent { basis, ..event });
        Ok(Done::Empty)
    }
}
