//! How staff are shown, and how their unusual access is identified.

use crate::limits::{DISPLAY_NAME_BYTES_MAX, ROOM_BYTES_MAX};
use crate::model::cluster::author::Author;
use crate::model::day::Day;
use crate::model::ids::FacilityId;
use crate::model::numbered::numbered;
use crate::model::text::Text;

/// A login or practitioner that can have a display name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
pub enum StaffMember {
    /// A staff login.
    Login {
        /// The login.
        author: Author,
    },
    /// A practitioner, as named in a facility's schedules.
    Practitioner {
        /// The facility.
        facility: FacilityId,
        /// The practitioner's staff number at that facility.
        number: u32,
    },
}

impl StaffMember {
    /// Returns a practitioner's facility.
    #[must_use]
    pub const fn facility(self) -> Option<FacilityId> {
        match self {
            Self::Login { .. } => None,
            Self::Practitioner { facility, .. } => Some(facility),
        }
    }
}

/// How a login or practitioner is shown.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct DisplayName {
    /// The name.
    pub text: Text<DISPLAY_NAME_BYTES_MAX>,
    /// A practitioner's consulting room; may be empty.
    pub room: Text<ROOM_BYTES_MAX>,
}

/// Identifies a finding: one login's unusual access on one day, according to one rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
pub struct FindingId {
    /// The day of the access.
    pub day: Day,
    /// The login that made it.
    pub login: Author,
    /// The rule that it matches.
    pub rule: FindingRule,
}

/// A rule that detects unusual access.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
#[repr(u8)]
pub enum FindingRule {
    /// The login read about far more people than others of its role.
    ManyPeople = 1,
    /// Many of its requests were rejected for lack of a legal basis.
    Rejections = 2,
    /// It booked for many people on the basis of an emergency.
    Emergencies = 3,
    /// It recorded many consents on its own statement.
    StaffStatements = 4,
    /// It read about many people at night.
    Night = 5,
}

numbered!(FindingRule: ManyPeople, Rejections, Emergencies, StaffStatements, Night);
