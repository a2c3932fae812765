//! Events: what happened, when, and who caused it.

#[macro_use]
mod table;

pub(crate) mod care;
pub(crate) mod details;
#[macro_use]
pub(crate) mod kind;
pub(crate) mod read;
pub(crate) mod referral;
pub(crate) mod schedule;
pub(crate) mod staff;
mod subject;

pub use crate::events::kind::EventKind;
use crate::limits::ZONE_BYTES_MAX;
use crate::model::{
    Author, Basis, FacilityId, InstitutionCode, Moment, PersonId, PolicyVersion, Revision, Text,
};

/// A journal event. A rejected command has an outcome but no event, except that an attempt without
/// a legal basis is recorded.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Event {
    /// The revision of the command that caused the event. An event caused by a timer gets the
    /// revision of the first command in its log entry.
    pub revision: Revision,
    /// The time of the event.
    pub moment: Moment,
    /// The facility that it concerns, if any.
    pub facility: Option<FacilityId>,
    /// The caller, or the clerk of a counter session; `None` for automatic events.
    pub author: Option<Author>,
    /// The facility where the caller works, as given in the command.
    #[added]
    pub caller_facility: Option<FacilityId>,
    /// The policy version in force. If the ledger has no policy, the version given in the command.
    pub policy: Option<PolicyVersion>,
    /// The kind of event and its data.
    pub kind: EventKind,
}

/// The patient and legal basis of cross-institution care.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Crossing {
    /// The patient.
    pub person: PersonId,
    /// The legal basis.
    pub basis: Basis,
}

/// Care that an institution provided to a patient whom it does not cover. The journal records it
/// when the care ends, so that later changes to people or facilities cannot alter a statement.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct ProvidedCare {
    /// The facility that provided the care.
    pub facility: FacilityId,
    /// That facility's institution.
    pub provider: InstitutionCode,
    /// The institution that covered the patient, if any is known.
    pub insurer: Option<InstitutionCode>,
    /// The slot's start, or the patient's arrival at the bed.
    pub start: Moment,
    /// The facility's time zone, in which nights are counted.
    #[added]
    pub zone: Option<Text<ZONE_BYTES_MAX>>,
}

impl Event {
    /// Returns the patient of a booking or referral that has these events.
    #[must_use]
    pub fn patient_of(events: &[Self]) -> Option<PersonId> {
        let is_reassignment = |it: &&Self| matches!(it.kind, EventKind::BookingReassigned { .. });
        let latest = events.iter().rfind(is_reassignment);
        latest.into_iter().chain(events).find_map(|event| event.kind.person())
    }
}
