//! Events about staff: their names, the services that they add, and reviews of their access.

use crate::limits::REASON_BYTES_MAX;
use crate::model::{
    DisplayName, FacilityId, FindingId, ServiceCode, ServiceId, ServiceProfile, StaffMember, Text,
};

/// A change to a display name, an added service, or an auditor's review.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub enum StaffEvent {
    /// A display name was set or removed.
    NamePut {
        /// The login or practitioner.
        member: StaffMember,
        /// The new name; `None` if it was removed.
        name: Option<DisplayName>,
    },
    /// A service was added to a facility.
    ServiceAdded {
        /// The facility.
        facility: FacilityId,
        /// The new service's ID.
        service: ServiceId,
        /// Its code within the facility.
        code: ServiceCode,
        /// Its catalogue data.
        profile: ServiceProfile,
    },
    /// An auditor reviewed or reopened a finding.
    FindingReviewed {
        /// The finding.
        finding: FindingId,
        /// The auditor's note.
        note: Text<REASON_BYTES_MAX>,
        /// Whether the finding was reopened.
        reopened: bool,
    },
}
