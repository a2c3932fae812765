//! The devices that may work without a connection, and the entries that they send afterwards.

use crate::limits::{OFFLINE_DEVICE_NAME_BYTES_MAX, REASON_BYTES_MAX};
use crate::model::ids::{CommitmentId, FacilityId, ServiceId};
use crate::model::moment::Moment;
use crate::model::numbered::numbered;
use crate::model::people::person::PersonId;
use crate::model::text::Text;

/// A device that a manager has enabled.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct OfflineDevice {
    /// What staff call it.
    pub name: Text<OFFLINE_DEVICE_NAME_BYTES_MAX>,
    /// When it was enabled.
    pub enabled: Moment,
}

/// What an entry records.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum OfflineKind {
    /// A patient arrived for an appointment.
    Arrival = 1,
    /// A patient missed an appointment.
    NoShow = 2,
    /// A patient came without an appointment.
    WalkIn = 3,
    /// Staff counted a ward's beds.
    BedCount = 4,
    /// The device deleted entries that it could not send.
    Discarded = 5,
}

numbered!(OfflineKind: Arrival, NoShow, WalkIn, BedCount, Discarded);

/// Why an entry was not applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum OfflineProblem {
    /// The appointment was cancelled.
    Cancelled = 1,
    /// The appointment was moved.
    Moved = 2,
    /// The patient was marked absent.
    MarkedAbsent = 3,
    /// The patient's arrival was recorded.
    Arrived = 4,
    /// The appointment ended in another way, or too long ago to tell how.
    Ended = 5,
    /// No open slot could take the walk-in.
    NoRoom = 6,
    /// The walk-in has another visit.
    OtherVisit = 7,
    /// The walk-in's details are invalid, or do not identify one patient.
    PatientUnclear = 8,
    /// The institution has no legal basis to attend the patient.
    NoLegalBasis = 9,
    /// The ward has a newer count.
    NewerCount = 10,
    /// The count has fewer occupied beds than the ward had admitted patients.
    CountTooLow = 11,
    /// The device's clock gives no possible time.
    UnknownTime = 12,
    /// The device is not enabled.
    DeviceDisabled = 13,
    /// The sender's account lacks the permission.
    NotPermitted = 14,
    /// Another rule rejected the entry.
    Rejected = 15,
    /// The device deleted the entries.
    Discarded = 16,
}

numbered!(OfflineProblem:
    Cancelled, Moved, MarkedAbsent, Arrived, Ended, NoRoom, OtherVisit, PatientUnclear,
    NoLegalBasis, NewerCount, CountTooLow, UnknownTime, DeviceDisabled, NotPermitted, Rejected,
    Discarded,
);

/// What staff recorded on a device. It names no person, so that it can go into the journal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct OfflineEntry {
    /// A random number that the device chose.
    pub id: u64,
    /// The facility.
    pub facility: FacilityId,
    /// The device's number.
    pub device: u64,
    /// What it records.
    pub kind: OfflineKind,
    /// When it happened.
    pub time: Moment,
    /// The booking of an arrival or a no-show.
    pub booking: Option<CommitmentId>,
    /// The service of a walk-in or a count.
    pub service: Option<ServiceId>,
    /// The free, usable beds of a count, or the number of discarded entries.
    pub quantity: u32,
}

/// A received entry. Until it is closed, it is on its facility's worklist.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct OfflineRecord {
    /// The entry.
    pub entry: OfflineEntry,
    /// Why it was not applied; `None` if it was.
    pub problem: Option<OfflineProblem>,
    /// When it was applied or settled.
    pub closed: Option<Moment>,
    /// The patient of an entry that was not applied. Readers follow merges and erasures.
    pub person: Option<PersonId>,
    /// What reception typed about a walk-in who was not identified.
    pub note: Text<REASON_BYTES_MAX>,
}
