//! Recent changes by operators and managers, and what is needed to undo them.

use super::{
    Affiliation, Agenda, AgendaId, Alias, Author, Clues, Facility, FacilityId, FacilityProfile,
    Fields, Institution, InstitutionCode, Medicine, MedicineId, Moment, PersonId, PolicyVersion,
    RecordField, Registered, Revision, Schedule, ServiceId, Timetable,
};
use crate::limits::UNDO_SECONDS;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// What a change did.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
#[allow(missing_docs, reason = "each field names what was changed")]
pub enum ChangeKind {
    /// A policy was replaced.
    PolicyReplaced,
    /// An institution's name or holidays changed.
    InstitutionEdited { institution: InstitutionCode },
    /// An affiliation feed was applied.
    FeedImported { institution: InstitutionCode },
    /// Facilities and services were imported.
    CatalogueImported,
    /// Wards' numbers of beds were confirmed.
    BedsConfirmed,
    /// Medicines were imported.
    MedicinesReplaced,
    /// A facility was closed.
    FacilityClosure { facility: FacilityId },
    /// A service was closed.
    ServiceClosure { service: ServiceId },
    /// A duplicate facility was merged.
    FacilityMerger { facility: FacilityId },
    /// The hours of a facility's clinics were published.
    HoursPublished { facility: FacilityId },
}

impl ChangeKind {
    /// Whether a change of this kind can consist of several commands.
    #[must_use]
    pub const fn is_import(self) -> bool {
        matches!(
            self,
            Self::FeedImported { .. }
                | Self::CatalogueImported
                | Self::BedsConfirmed
                | Self::MedicinesReplaced
                | Self::HoursPublished { .. }
        )
    }
}

/// A change that can be undone. Its ID is the revision of its first command.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct RecentChange {
    /// What it did.
    pub kind: ChangeKind,
    /// Who made it.
    pub author: Option<Author>,
    /// The time of its first command.
    pub started: Moment,
    /// The time of its last command.
    pub ended: Moment,
    /// Whether its author's next command of the same kind can still be a part of it.
    pub is_open: bool,
    /// The number of its steps that have not been undone.
    pub remaining: u32,
    /// The number of its steps that have been undone.
    pub restored: u32,
    /// The number of its steps that did not fit in memory.
    pub lost: u32,
    /// The step at which an unfinished undo continues.
    pub cursor: Option<UndoSubject>,
    /// Set if it is the undo of another change, whose kind it then has.
    #[added]
    pub origin: Option<UndoOrigin>,
    /// What an unfinished undo has done so far.
    #[added]
    pub progress: Option<UndoProgress>,
}

/// The change that an undo undid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct UndoOrigin {
    /// That change's ID.
    pub change: Revision,
    /// Whether the undo took the original change back. Undoing a reversal makes it again.
    pub is_reversal: bool,
}

/// The state of an undo between two of its commands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct UndoProgress {
    /// The change that records the undo, once it has restored something.
    pub undo: Option<Revision>,
    /// Whether the current pass over the steps has restored something.
    pub has_restored: bool,
}

impl RecentChange {
    /// Whether it took another change back.
    #[must_use]
    pub fn is_reversal(&self) -> bool {
        self.origin.is_some_and(|origin| origin.is_reversal)
    }

    /// Returns the time from which it can no longer be undone.
    #[must_use]
    pub const fn deadline(&self) -> Moment {
        self.ended.plus_seconds(UNDO_SECONDS)
    }
}

/// A record, or a part of one, that a change can affect. A change is undone in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
#[allow(missing_docs, reason = "each variant and field names a record")]
pub enum UndoSubject {
    ActivePolicy,
    InstitutionRecord { institution: InstitutionCode },
    MedicineRecord { medicine: MedicineId },
    FacilityCodes { facility: FacilityId },
    FacilityData { facility: FacilityId },
    WardBeds { service: ServiceId },
    NewFacility { facility: FacilityId },
    NewService { service: ServiceId },
    ClosedFacility { facility: FacilityId },
    ClosedService { service: ServiceId },
    ClosedAgenda { service: ServiceId, agenda: AgendaId },
    PersonCoverage { person: PersonId, institution: InstitutionCode },
    ClinicHours { service: ServiceId },
    ClinicSlots { service: ServiceId },
}

impl UndoSubject {
    /// Whether restoring it replaces a clinic's slots.
    #[must_use]
    pub const fn is_clinic(self) -> bool {
        matches!(self, Self::ClinicHours { .. } | Self::ClinicSlots { .. })
    }
}

/// How to restore a record. A record that no longer has its `after` value is left alone.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
#[allow(missing_docs, reason = "`before` and `after` are the record's values around the change")]
pub enum UndoAction {
    /// The change repeated a value that an earlier one set, so undoing only the earlier one must
    /// keep that value.
    KeepValue,
    /// Put an earlier version of the policy in force.
    RestorePolicy {
        before: PolicyVersion,
        #[added]
        after: Option<PolicyVersion>,
    },
    /// Restore an institution's name and holidays.
    RestoreInstitution {
        before: Arc<Institution>,
        #[added]
        after: Option<Arc<Institution>>,
    },
    /// Restore a medicine's name and group.
    RestoreMedicine {
        before: Arc<Medicine>,
        #[added]
        after: Option<Arc<Medicine>>,
    },
    /// Restore a facility's current and former codes.
    RestoreCodes { before: Arc<CodeSet>, after: Arc<CodeSet> },
    /// Restore a facility's catalogue data.
    RestoreProfile { before: Arc<FacilityProfile>, after: Arc<FacilityProfile> },
    /// Restore a ward's number of beds.
    RestoreBeds { before: Registered, after: Registered },
    /// Withdraw a new facility, which had this many former codes and services.
    RemoveFacility { aliases: u32, services: u32 },
    /// Withdraw a new service.
    RemoveService,
    /// Reopen a facility, except the services that were closed before it.
    RestoreFacility { closure: Arc<FacilityClosing> },
    /// Reopen a service with its schedule and agendas.
    RestoreService { timetable: Option<Arc<Timetable>> },
    /// Publish an agenda again, together with its service.
    RestoreAgenda { before: Arc<Agenda> },
    /// Restore a person's coverage by one institution.
    RestoreCoverage { before: Option<Affiliation>, after: Affiliation },
    /// Restore a clinic's hours. Its closures and extra sessions stay.
    RestoreHours { before: Arc<Schedule>, after: Arc<Schedule> },
    /// Recompute slots that were generated from holidays or a time zone that an undo replaced.
    RecomputeSlots,
    /// Bring back a withdrawn facility, except the services that were closed.
    ReturnFacility { closed: Vec<ServiceId> },
    /// Bring back a withdrawn service.
    ReturnService { is_open: bool },
    /// Bring back a coverage that an undo removed.
    ReturnCoverage { before: Affiliation },
    /// Close a facility again, or merge it again.
    RepeatFacilityClosure { into: Option<FacilityId> },
    /// Close a service again. One that was already open before the undo loses only its slots.
    RepeatServiceClosure { stays_open: bool },
}

impl UndoAction {
    /// Returns the fields that the change wrote; `None` if it wrote the record as a whole.
    pub(crate) fn fields(&self) -> Option<Vec<RecordField>> {
        match self {
            Self::RestoreProfile { before, after } => Some(before.differences(after)),
            Self::RestoreHours { before, after } => Some(before.differences(after)),
            Self::RestoreInstitution { before, after } => {
                after.as_ref().map(|after| before.differences(after))
            }
            Self::RestoreMedicine { before, after } => {
                after.as_ref().map(|after| before.differences(after))
            }
            _ => None,
        }
    }

    /// Combines this action with that of a later command of the same change.
    pub(crate) fn followed_by(self, later: Self) -> Self {
        match (self, later) {
            (Self::KeepValue, later) => later,
            (Self::RestoreCodes { before, .. }, Self::RestoreCodes { after, .. }) => {
                Self::RestoreCodes { before, after }
            }
            (Self::RestoreProfile { before, .. }, Self::RestoreProfile { after, .. }) => {
                Self::RestoreProfile { before, after }
            }
            (Self::RestoreBeds { before, .. }, Self::RestoreBeds { after, .. }) => {
                Self::RestoreBeds { before, after }
            }
            (Self::RestoreCoverage { before, .. }, Self::RestoreCoverage { after, .. }) => {
                Self::RestoreCoverage { before, after }
            }
            (Self::RestoreMedicine { before, .. }, Self::RestoreMedicine { after, .. }) => {
                Self::RestoreMedicine { before, after }
            }
            (Self::RestoreInstitution { before, .. }, Self::RestoreInstitution { after, .. }) => {
                Self::RestoreInstitution { before, after }
            }
            (Self::RestoreHours { before, .. }, Self::RestoreHours { after, .. }) => {
                Self::RestoreHours { before, after }
            }
            (first, _) => first,
        }
    }
}

/// A facility's codes.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct CodeSet {
    /// Its current code.
    pub clues: Clues,
    /// Its other codes.
    pub aliases: Vec<Alias>,
}

impl CodeSet {
    /// Returns the codes that a facility has now.
    #[must_use]
    pub fn of(facility: &Facility) -> Self {
        Self { clues: facility.clues, aliases: facility.aliases.clone() }
    }

    /// Iterates over all the codes.
    pub fn all(&self) -> impl Iterator<Item = Clues> {
        self.aliases.iter().map(|alias| alias.clues).chain([self.clues])
    }
}

/// The circumstances in which a facility was closed or merged.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct FacilityClosing {
    /// The services that were closed already.
    pub closed: Vec<ServiceId>,
    /// The facility that it was merged into.
    pub into: Option<FacilityId>,
    /// The time of its stock report, if the surviving facility took that report as its own.
    pub copied_stock: Option<Moment>,
}

/// What one change did to one record.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct UndoStep {
    /// The revision at which the change last wrote the record. An undo's step keeps the revision
    /// of the step that it undid, so that the changes to a record stay in their original order.
    pub revision: Revision,
    /// How to restore the record.
    pub action: UndoAction,
}

/// A record, or some of its fields, that an undo left as it was.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeptRecord {
    /// The record.
    pub subject: UndoSubject,
    /// The fields that stay; empty for the whole record.
    pub fields: Vec<RecordField>,
    /// For the policy, the keys of the settings that stay; empty for all of it.
    pub settings: Vec<&'static str>,
    /// Why it stays.
    pub obstacle: Obstacle,
}

/// Why an undo cannot restore a record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// This other change holds it.
    Change(Revision),
    /// It was edited by a command that has no undo.
    Edit,
    /// Staff or patients use it, or another record has its code.
    Use,
    /// Appointments would lose their slots or their local time.
    Bookings,
}

/// A checkpoint's record of recent changes.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
#[allow(missing_docs, reason = "each variant is a key with its value")]
pub enum ChangeRecord {
    /// The retention of a replaced policy still applies until this time.
    GracePeriod { version: PolicyVersion, until: Moment },
    /// A change.
    ChangeRow { id: Revision, change: RecentChange },
    /// One of a change's steps.
    StepRow { id: Revision, subject: UndoSubject, step: UndoStep },
}
