//! The visits of a series that have no slot yet.

use crate::model::{Author, CommitmentId, FacilityId, Moment, PersonId, ServiceId};
use alloc::vec::Vec;

/// The options of staff who book a series.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct SeriesOptions {
    /// Whether the visits beyond the horizon are booked when their days open.
    pub book_later: bool,
    /// Whether the patient gets no messages about the visits.
    pub silent: bool,
    /// Whether to reject the series if the patient has a pending visit to the service.
    pub reject_second_visit: bool,
}

/// The visits of a series that were beyond the horizon when it was booked, and have no slot yet.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct PendingSeries {
    /// The patient.
    pub person: PersonId,
    /// The series, as in its bookings.
    pub series: CommitmentId,
    /// The service.
    pub service: ServiceId,
    /// The service's facility.
    pub facility: FacilityId,
    /// The staff number of the preferred practitioner.
    pub practitioner: Option<u32>,
    /// The caller who booked the series. The visits are booked on this caller's behalf.
    pub author: Author,
    /// That caller's facility.
    pub origin: Option<FacilityId>,
    /// Whether the patient gets no messages about the visits.
    pub silent: bool,
    /// The starts of the visits whose days are not open yet, in order.
    pub starts: Vec<Moment>,
    /// The starts of the visits that could not be booked when their days opened, in order.
    pub unbooked: Vec<Moment>,
    /// When the series was cancelled. The record stays for as long as that can be undone.
    pub cancelled: Option<Moment>,
}
