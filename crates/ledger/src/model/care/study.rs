//! Laboratory and imaging studies that a consultation needs.

use super::document::DocumentKind;
use crate::limits::REASON_BYTES_MAX;
use crate::model::catalogue::service::{ServiceKind, Specialty};
use crate::model::cluster::author::Author;
use crate::model::ids::{CommitmentId, DocumentRequestId, FacilityId, ServiceId};
use crate::model::moment::Moment;
use crate::model::people::person::PersonId;
use crate::model::text::Text;
use alloc::sync::Arc;

/// The number of the first kind of study in the published list of specialties.
const FIRST_STUDY: u16 = 49;

/// The default hours until the result of each kind of study: samples, X-ray, ultrasound,
/// mammography, CT, MRI, endoscopy and electrocardiogram. They are planning values, not a standard.
const RESULT_HOURS: [u32; 8] = [72, 24, 48, 168, 120, 168, 240, 2];

impl Specialty {
    /// Returns the default time that a study's result takes, or `None` if this is not a study.
    #[must_use]
    pub fn result_seconds(self) -> Option<u32> {
        RESULT_HOURS.get(usize::from(self.0.checked_sub(FIRST_STUDY)?)).map(|hours| hours * 3_600)
    }

    /// Whether this is a kind of study.
    #[must_use]
    pub fn is_study(self) -> bool {
        self.result_seconds().is_some()
    }

    /// Returns the kind of document that this study produces.
    #[must_use]
    pub const fn result_kind(self) -> DocumentKind {
        if self.0 == FIRST_STUDY { DocumentKind::Laboratory } else { DocumentKind::StudyReport }
    }
}

impl ServiceKind {
    /// Whether its appointments are consultations, which can need a study.
    #[must_use]
    pub fn is_consultation(self) -> bool {
        matches!(self, Self::Outpatient(it) | Self::Teleconsultation(it) if !it.is_study())
    }
}

/// A study's booking, linked to the booking of the consultation that needs its result.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Study {
    /// The patient.
    pub person: PersonId,
    /// The kind of study.
    pub specialty: Specialty,
    /// The study's booking.
    pub booking: CommitmentId,
    /// The facility that performs the study.
    pub performer: FacilityId,
    /// The consultation's booking or, for a study without a consultation, the study's again.
    pub visit: CommitmentId,
    /// The facility that receives the result: the consultation's, if there is one.
    pub orderer: FacilityId,
    /// The time that the result takes, from the end of the study.
    pub result_seconds: u32,
    /// The caller who booked it.
    pub author: Option<Author>,
    /// That caller's facility.
    pub origin: Option<FacilityId>,
    /// The request for its result, once the study is complete.
    pub result: Option<DocumentRequestId>,
    /// The time at which it is evicted, unless it still has a live booking or a result.
    pub deadline: Moment,
    /// The consultation's service, which outlasts its booking.
    #[added]
    pub visit_service: Option<ServiceId>,
    /// The time at which the study was cancelled or repeated, or was found to have no live booking.
    #[added]
    pub cancelled: Option<Moment>,
    /// What to examine and why.
    #[added]
    pub order: Option<Arc<StudyOrder>>,
}

impl Study {
    /// Returns the booking of the consultation that needs the result, if one does.
    #[must_use]
    pub fn consultation(&self) -> Option<CommitmentId> {
        (self.visit != self.booking).then_some(self.visit)
    }
}

/// What a study must examine, and why. The gateway encrypts both texts.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct StudyOrder {
    /// The tests or the part of the body.
    pub examination: Text<REASON_BYTES_MAX>,
    /// The clinical question; may be empty.
    pub reason: Text<REASON_BYTES_MAX>,
    /// The facility that wrote it.
    pub facility: Option<FacilityId>,
}

/// The times between which a booking can move without making a study's result late.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ResultWindow {
    /// For a consultation, the time at which the last of its results is due.
    pub earliest_start: Option<Moment>,
    /// For a study, the time by which it must end.
    pub latest_end: Option<Moment>,
}

impl ResultWindow {
    /// Whether a slot is within the window.
    #[must_use]
    pub fn contains(self, start: Moment, end: Moment) -> bool {
        self.earliest_start.is_none_or(|earliest| earliest <= start)
            && self.latest_end.is_none_or(|latest| end <= latest)
    }
}

/// The status of a study, derived from its bookings and its result.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum StudyStatus {
    /// The result will be ready before the consultation.
    Booked = 1,
    /// The study's or the consultation's slot was closed.
    SlotClosed = 2,
    /// The result would not be ready before the consultation.
    TooLate = 3,
    /// The study was cancelled or missed, but the consultation is still booked.
    StudyMissing = 4,
    /// The consultation has ended or was cancelled, but the study or its result is still to come.
    VisitMissing = 5,
    /// The study was cancelled, or did not take place and has no live booking.
    Cancelled = 6,
    /// The study is complete, and its result is owed and due before the consultation.
    ResultOwed = 7,
    /// The result is owed and past its due time.
    ResultOverdue = 8,
    /// The performer reported that it cannot provide the result.
    ResultDeclined = 9,
    /// The sealed result waits for the ordering facility.
    ResultReady = 10,
    /// The ordering facility has fetched the result.
    ResultReceived = 11,
    /// The request for the result was closed or expired before the result was fetched.
    ResultClosed = 12,
}

impl StudyStatus {
    /// Whether the study and its consultation need new slots.
    #[must_use]
    pub const fn needs_rebooking(self) -> bool {
        matches!(self, Self::SlotClosed | Self::TooLate | Self::StudyMissing | Self::VisitMissing)
    }
}
