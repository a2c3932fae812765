//! Incidents: groups of referrals from one site. Each referral carries its incident, which
//! therefore lasts until the last of them is evicted.
//!
//! An incident has no record of its own, so it needs no rules for expiry, erasure or a restore.

use crate::limits::{INCIDENT_OPEN_SECONDS, INCIDENT_TITLE_BYTES_MAX};
use crate::model::{Author, FacilityId, IncidentId, JustificationReason, Moment, Position, Text};

/// What a coordinator states when opening an incident.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct IncidentProfile {
    /// A short description. It is never journalled.
    pub title: Text<INCIDENT_TITLE_BYTES_MAX>,
    /// The position from which the patients travel.
    pub site: Position,
    /// The reason for every emergency booking of an unidentified patient.
    pub justification: JustificationReason,
    /// The hospital that is being evacuated, if any.
    pub evacuated: Option<FacilityId>,
}

/// An incident. It never changes.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Incident {
    /// Its ID.
    pub id: IncidentId,
    /// Its description.
    pub profile: IncidentProfile,
    /// The staff member who opened it.
    pub coordinator: Author,
    /// The facility whose staff share its coordination: the evacuated one, or the coordinator's.
    pub facility: Option<FacilityId>,
    /// The time at which it was opened.
    pub opened: Moment,
}

impl Incident {
    /// Whether patients can still be added.
    #[must_use]
    pub fn is_open(&self, now: Moment) -> bool {
        now < self.opened.plus_seconds(INCIDENT_OPEN_SECONDS)
    }
}

/// A referral's membership of an incident.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct IncidentMember {
    /// The incident.
    pub incident: Incident,
    /// The number on the patient's wristband, from 1.
    pub number: u16,
}
