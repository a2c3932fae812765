//! What a restore dropped from the catalogue, a schedule or the policy, in the form in which staff
//! enter it. It never names a patient, so deaths, merges and erasures leave it alone.

use super::{Closure, Holiday, InstitutionCode, Moment, RecordField, ServiceCode, Shift, Text};
use crate::limits::NAME_BYTES_MAX;

/// One difference between the restored state and the newest one.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct DroppedEdit {
    /// What differs.
    pub entry: DroppedEntry,
    /// Whether the dropped change removed the entry. Otherwise it added or changed it.
    pub is_removal: bool,
}

/// What a dropped change added, changed or removed.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub enum DroppedEntry {
    /// A regular shift.
    ShiftEntry {
        /// The shift.
        shift: Shift,
    },
    /// An extra session.
    SessionEntry {
        /// The session.
        session: Shift,
    },
    /// A closure or an absence.
    ClosureEntry {
        /// Its days, hours and practitioner.
        closure: Closure,
    },
    /// The absences from a practitioner's calendar, whose dates only the clinic may see.
    CalendarEntry {
        /// The practitioner's staff number.
        practitioner: u32,
    },
    /// Slots that staff blocked.
    BlockEntry {
        /// The start of the first.
        start: Moment,
        /// The end of the last.
        end: Moment,
        /// The staff number of the first slot's practitioner.
        practitioner: Option<u32>,
    },
    /// An institution's holiday.
    HolidayEntry {
        /// The institution.
        institution: InstitutionCode,
        /// The holiday.
        holiday: Holiday,
    },
    /// A setting of the policy.
    SettingEntry {
        /// Its key in the policy file, with its value unless that is a table or a list.
        setting: Text<NAME_BYTES_MAX>,
    },
    /// A field of a facility, an institution or a schedule.
    FieldEntry {
        /// The field.
        field: RecordField,
    },
    /// An open service. Its removal is its closure.
    ServiceEntry {
        /// The service.
        service: ServiceCode,
    },
    /// A ward's number of beds.
    BedsEntry {
        /// The ward.
        service: ServiceCode,
        /// The newest number.
        beds: u32,
    },
    /// A service's rules of admission.
    IntakeEntry {
        /// The service.
        service: ServiceCode,
    },
    /// A suspension.
    SuspensionEntry {
        /// Its ward; `None` for the whole facility or a capability.
        service: Option<ServiceCode>,
    },
}
