//! Recent changes by operators and managers, and what is needed to undo them.

use super::{
    Affiliation, Agenda, AgendaId, Alias, Author, Clues, Facility, FacilityId, FacilityProfile,
    Institution, InstitutionCode, Medicine, MedicineId, Moment, PersonId, PolicyVersion,
    Registered, Revision, ServiceId, Timetable,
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
}

impl RecentChange {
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
}

/// How to restore a record. A record that no longer has its `after` value is left alone.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
#[allow(missing_docs, reason = "`before` and `after` are the record's values around the change")]
pub enum UndoAction {
    /// The change repeated a value that an earlier one set, so undoing only the earlier one must
    /// keep that value.
    KeepValue,
    /// Put an earlier version of the policy in force.
    RestorePolicy { before: PolicyVersion },
    /// Restore an institution's name and holidays.
    RestoreInstitution { before: Arc<Institution> },
    /// Restore a medicine's name and group.
    RestoreMedicine { before: Arc<Medicine> },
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
}

impl UndoAction {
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
    /// The revision at which the change last wrote the record.
    pub revision: Revision,
    /// How to restore the record.
    pub action: UndoAction,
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
