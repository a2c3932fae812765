//! Conversions for studies, medicines and documents.

pub mod attachment;
pub mod document;
pub mod medicine;
pub mod note;
pub mod study;

use super::{catalogue, place, request};
use crate::names::{self, numbered_name};
use crate::v1;
use ledger::model::{AttachmentId, DocumentId, DocumentRequestId, FacilityId, LineId, StudyId};
use ledger::{CareEvent, View};

/// Returns what a patient needs to know to reach a facility, or `None` if it is unknown.
#[must_use]
pub fn facility_summary(view: &View, id: FacilityId) -> Option<v1::FacilitySummary> {
    let id = view.surviving_facility(id);
    let profile = &view.facility(id)?.profile;
    Some(v1::FacilitySummary {
        name: names::facility_name(view, id),
        display_name: profile.name.to_string(),
        institution: names::institution_name(profile.institution),
        telephone: catalogue::text_or_empty(&profile.telephone),
        time_zone: profile.zone.to_string(),
        position: Some(place::position_message(profile.position)),
    })
}

pub(crate) fn change_message(event: &CareEvent) -> v1::CareChange {
    let kind = event.change as i32;
    let number = event.number;
    v1::CareChange {
        kind,
        // Each range of ten kinds belongs to one kind of record.
        name: match kind / 10 {
            1 => numbered_name(StudyId(number)),
            2 => numbered_name(LineId(number)),
            3 => numbered_name(DocumentId(number)),
            4 => numbered_name(DocumentRequestId(number)),
            5 => numbered_name(AttachmentId(number)),
            _ => String::new(),
        },
        person: request::person_bytes(event.person),
        count: event.count.into(),
        basis: event.basis.as_ref().map(request::basis_message),
        collector: request::person_bytes(event.collector),
        document: event.document.map(numbered_name).unwrap_or_default(),
    }
}
