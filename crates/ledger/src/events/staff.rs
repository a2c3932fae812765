//! Events about staff: display names, accounts, their changes to their facility, and
//! auditors' reviews of unusual access by staff.

use crate::limits::{OFFLINE_DEVICE_NAME_BYTES_MAX, REASON_BYTES_MAX};
use crate::model::{
    AccountChange, AccountId, AccountProfile, Author, DisplayName, FacilityEdit, FacilityId,
    FindingId, OfflineEntry, OfflineProblem, OnCall, Permission, PermissionReason, Permissions,
    ServiceCode, ServiceId, ServiceProfile, StaffMember, Text,
};

/// A change to a display name, an account or the staff's facility, or an auditor's review.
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
    /// An auditor reviewed or reopened a finding (a case of unusual access to patient data).
    FindingReviewed {
        /// The finding: one login's unusual access on one day.
        finding: FindingId,
        /// The auditor's note.
        note: Text<REASON_BYTES_MAX>,
        /// Whether the finding was reopened.
        reopened: bool,
    },
    /// An account changed. The event holds none of the account's secrets.
    AccountChanged {
        /// The account.
        account: AccountId,
        /// Its profile after the change.
        profile: AccountProfile,
        /// The change.
        change: AccountChange,
    },
    /// A manager set an account's permissions.
    PermissionsSet {
        /// The account's login.
        login: Author,
        /// The permissions; `None` for the defaults.
        permissions: Option<Permissions>,
    },
    /// An account's holder took a permission for a limited time.
    PermissionTaken {
        /// The account's login.
        login: Author,
        /// The permission.
        permission: Permission,
        /// Why they took it.
        reason: PermissionReason,
    },
    /// A manager ended a taken permission.
    PermissionEnded {
        /// The account's login.
        login: Author,
        /// The permission.
        permission: Permission,
    },
    /// A facility's telephone, address or capabilities were edited.
    FacilityEdited {
        /// The facility.
        facility: FacilityId,
        /// The new values.
        edit: FacilityEdit,
    },
    /// A facility's staff set a ward's number of beds.
    BedsStated {
        /// The ward.
        service: ServiceId,
        /// The number of beds.
        beds: u32,
        /// Whether it took effect. Otherwise it awaits an operator's confirmation.
        is_plausible: bool,
    },
    /// A manager enabled or disabled a device that works without a connection.
    OfflineDevicePut {
        /// The facility.
        facility: FacilityId,
        /// The device's number.
        device: u64,
        /// Its name; `None` if it was disabled.
        name: Option<Text<OFFLINE_DEVICE_NAME_BYTES_MAX>>,
    },
    /// Such a device's entry was received, settled or reopened.
    OfflineEntryPut {
        /// The entry.
        entry: OfflineEntry,
        /// Why it was not applied; `None` if it was.
        problem: Option<OfflineProblem>,
        /// Whether it is on the worklist.
        is_open: bool,
    },
    /// A facility became a regulation centre, or ceased to be one.
    RegulationCentreSet {
        /// The facility.
        facility: FacilityId,
        /// Whether it is one now.
        enabled: bool,
    },
    /// A regulator added or removed a shift note.
    ShiftNotesChanged {
        /// The regulation centre.
        facility: FacilityId,
    },
    /// A facility's on-call phones or ambulance entrance changed.
    OnCallPut {
        /// The facility.
        facility: FacilityId,
        /// The new values.
        on_call: OnCall,
    },
}
