//! The worklist of a restore: what staff must settle, and what became of each lost booking.

use super::catalogue::clues::Clues;
use super::catalogue::service::ServiceCode;
use super::cluster::author::Author;
use super::commitment::Commitment;
use super::dropped_edit::DroppedEdit;
use super::ids::{CommitmentId, ReferralId, ServiceId};
use super::moment::Moment;
use super::numbered::numbered;
use super::people::person::PersonId;
use crate::limits::DROPPED_EDITS_MAX;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// What an item of the worklist is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub enum RecoverySubject {
    /// A ward.
    AboutWard {
        /// The ward's service.
        service: ServiceId,
    },
    /// A booking, which may be missing from the ledger.
    AboutBooking {
        /// The ID that the booking's patient and hospital know.
        commitment: CommitmentId,
    },
    /// A referral that the ledger lacks or has closed.
    AboutReferral {
        /// The referral's ID.
        referral: ReferralId,
    },
    /// Changes that the restore dropped.
    #[level(DroppedChanges)]
    AboutChanges {
        /// A number that no other such item has.
        number: u64,
    },
}

impl RecoverySubject {
    /// Returns a unique key, which sorts the most urgent kinds first. IDs are below 2^62, because
    /// they come from a clock in microseconds.
    #[must_use]
    pub const fn key(self) -> u64 {
        const ID_MASK: u64 = (1 << 62) - 1;
        let (kind, id) = match self {
            Self::AboutReferral { referral } => (0, referral.0),
            Self::AboutWard { service } => (1, service.0 as u64),
            Self::AboutBooking { commitment } => (2, commitment.0),
            Self::AboutChanges { number } => (3, number),
        };
        kind << 62 | if id > ID_MASK { ID_MASK } else { id }
    }
}

/// Why an item needs attention.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum RecoveryReason {
    /// The ward has not reported since the restore.
    ReportDue = 1,
    /// The lost booking's service or slot is missing or closed.
    NoPlace = 2,
    /// The lost booking's place is taken.
    PlaceTaken = 3,
    /// The lost booking lacks a legal basis.
    NoBasis = 4,
    /// The operator chose to undo the bookings that were made after the restore point.
    Undone = 5,
    /// The booking is in force, but the ledger does not know its patient.
    PatientUnknown = 6,
    /// The booking is in force again, although it was later cancelled, moved or closed.
    Revived = 7,
    /// The referral was open, and its sender must follow it up.
    ReferralLost = 8,
    /// The lost booking's patient has since got another appointment in its service.
    Rebooked = 9,
    /// The changes were dropped, and their author must repeat those that were right.
    Dropped = 92,
}

numbered!(RecoveryReason:
    ReportDue, NoPlace, PlaceTaken, NoBasis, Undone, PatientUnknown, Revived, ReferralLost,
    Rebooked, Dropped,
);

impl RecoveryReason {
    /// Whether the item is about a booking that the ledger lacks.
    #[must_use]
    pub const fn is_missing_booking(self) -> bool {
        matches!(
            self,
            Self::NoPlace | Self::PlaceTaken | Self::NoBasis | Self::Undone | Self::Rebooked
        )
    }
}

/// What dropped changes were about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
#[repr(u8)]
pub enum ChangeTopic {
    /// Suspensions, closures and reopenings.
    Closures = 1,
    /// The policy.
    Policy = 2,
    /// Facilities and services, with their beds, capabilities and admission rules.
    Facilities = 3,
    /// Clinics' hours and quotas.
    Schedules = 4,
    /// Holds, and changes to bookings that are in force.
    Bookings = 5,
    /// Waiting lists.
    WaitingLists = 6,
    /// The progress of referrals, and their notes.
    Referrals = 7,
    /// Patients' registrations, identifiers and details.
    Patients = 8,
    /// Affiliations.
    Coverage = 9,
    /// Consents, judicial orders and justifications.
    Consents = 10,
    /// Representatives.
    Representatives = 11,
    /// Medicines, stock and prescription lines.
    Medicines = 12,
    /// Studies and documents.
    Documents = 13,
    /// Staff accounts, names, devices and calendar feeds.
    Staff = 14,
    /// Institutions' holidays and names.
    Institutions = 95,
}

numbered!(ChangeTopic:
    Closures, Policy, Facilities, Schedules, Bookings, WaitingLists, Referrals, Patients, Coverage,
    Consents, Representatives, Medicines, Documents, Staff, Institutions,
);

/// One author's dropped changes of one topic. The journal has their events.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct DroppedChanges {
    /// What they were about.
    pub topic: ChangeTopic,
    /// Who made them; `None` for patients, who are not named.
    pub author: Option<Author>,
    /// The number of their events.
    pub count: u64,
    /// The time of the first.
    pub first: Moment,
    /// The time of the last.
    pub last: Moment,
    /// What to enter again, up to [`DROPPED_EDITS_MAX`]. It is empty for topics about people.
    pub edits: Vec<DroppedEdit>,
    /// Whether edits were left out.
    pub has_more_edits: bool,
}

impl DroppedChanges {
    /// Counts other changes of the same author and topic, without their edits.
    pub(crate) fn absorb(&mut self, other: &Self) {
        self.count += other.count;
        self.first = self.first.min(other.first);
        self.last = self.last.max(other.last);
    }

    /// Adds an edit, unless it is listed already.
    pub(crate) fn add_edit(&mut self, edit: DroppedEdit) {
        if self.edits.contains(&edit) {
            return;
        }
        if self.edits.len() < DROPPED_EDITS_MAX {
            self.edits.push(edit);
        } else {
            self.has_more_edits = true;
        }
    }
}

/// An item of the worklist. It names its facility and service by code, because a restore can lose
/// them too, and their IDs are then reused.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct RecoveryItem {
    /// What it is about.
    pub subject: RecoverySubject,
    /// Why it needs attention. Without a reason, it only records that a lost booking is accounted
    /// for, so that a late report from a hospital's agent cannot bring back a cancelled one.
    pub reason: Option<RecoveryReason>,
    /// Whether staff marked it as settled.
    pub dismissed: bool,
    /// The facility that must settle it, if known.
    pub facility: Option<Clues>,
    /// The ward or clinic, if known.
    pub service: Option<ServiceCode>,
    /// The start of an appointment's slot.
    pub start: Option<Moment>,
    /// The staff number of an appointment's practitioner, if known.
    pub practitioner: Option<u32>,
    /// The patient, if known.
    pub person: Option<PersonId>,
    /// The missing booking, unless only a hospital's agent knows of it.
    pub booking: Option<Arc<Commitment>>,
    /// When the item is evicted.
    pub until: Moment,
    /// The dropped changes, if it is about those.
    #[added]
    pub changes: Option<DroppedChanges>,
}

impl RecoveryItem {
    /// Creates an item that needs no attention.
    #[must_use]
    pub const fn closed(subject: RecoverySubject, until: Moment) -> Self {
        Self {
            subject,
            reason: None,
            dismissed: false,
            facility: None,
            service: None,
            start: None,
            practitioner: None,
            person: None,
            booking: None,
            until,
            changes: None,
        }
    }

    /// Whether it is about a booking that the ledger lacks, and that staff have yet to settle.
    #[must_use]
    pub fn awaits_entry(&self) -> bool {
        !self.dismissed && self.reason.is_some_and(RecoveryReason::is_missing_booking)
    }
}

/// What staff do with an item.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum RecoveryAction {
    /// Enter a missing booking again.
    Enter = 1,
    /// Cancel a missing booking, and notify its patient and its hospital.
    Cancel = 2,
    /// Mark the item as settled by other means.
    Dismiss = 3,
    /// Undo a dismissal.
    Reopen = 4,
}

numbered!(RecoveryAction: Enter, Cancel, Dismiss, Reopen);
