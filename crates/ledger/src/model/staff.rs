//! Display names of staff, and the IDs of findings (cases of unusual access to patient data).

use crate::limits::{DISPLAY_NAME_BYTES_MAX, ROOM_BYTES_MAX};
use crate::model::cluster::author::Author;
use crate::model::day::Day;
use crate::model::ids::FacilityId;
use crate::model::numbered::numbered;
use crate::model::text::Text;

/// A login or practitioner that can have a display name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible, RequiredLevel)]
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

/// The name under which a staff login or practitioner is shown to users.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct DisplayName {
    /// The name.
    pub text: Text<DISPLAY_NAME_BYTES_MAX>,
    /// A practitioner's consulting room; may be empty.
    pub room: Text<ROOM_BYTES_MAX>,
    /// For a login, the staff number of the practitioner who uses it.
    #[added(Consultations)]
    pub practitioner: Option<u32>,
}

/// Identifies a finding, which is a case of unusual access to patient data. There is one finding
/// per login, day and detection rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible, RequiredLevel)]
pub struct FindingId {
    /// The day of the access.
    pub day: Day,
    /// The login that accessed the data.
    pub login: Author,
    /// The detection rule that flagged the access.
    pub rule: FindingRule,
}

/// A rule that detects unusual access.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum FindingRule {
    /// The login read the data of far more people than other logins with the same role.
    ManyPeople = 1,
    /// Many of the login's requests were rejected for lack of a legal basis.
    Rejections = 2,
    /// The login booked for many people with an emergency as the legal basis.
    Emergencies = 3,
    /// The login recorded many consents whose only evidence is its own statement.
    StaffStatements = 4,
    /// The login read the data of many people at night.
    Night = 5,
}

numbered!(FindingRule: ManyPeople, Rejections, Emergencies, StaffStatements, Night);
