//! Recent changes. The model reads a command's records before and after it, and keeps both values.

mod fields;
mod policy;
mod reversal;
mod undo;

use super::{Agenda, Model};
use ledger::limits::{IMPORT_PAUSE_SECONDS_MAX, IMPORT_SECONDS_MAX, UNDO_SECONDS};
use ledger::model::{
    Affiliation, ChangeKind, CodeSet, FacilityClosing, FacilityId, FacilityProfile, Institution,
    Medicine, Moment, PersonId, Policy, RecentChange, Registered, Revision, Schedule, ServiceId,
    Timetable, UndoOrigin, UndoSubject,
};
use ledger::operations::PutFacility;
use ledger::{Done, Operation, Rejection};
use std::collections::BTreeMap;

/// The recent changes, and the policies whose retention still applies.
#[derive(Clone, Debug, Default)]
pub struct Changes {
    all: BTreeMap<Revision, Change>,
    /// The index of each replaced policy that retained more, and the end of its grace period.
    grace_periods: Vec<(usize, Moment)>,
    /// The steps of the command being applied.
    pending: Vec<(UndoSubject, Step)>,
}

#[derive(Clone, Debug)]
struct Change {
    /// The change, without its number of remaining steps.
    record: RecentChange,
    steps: BTreeMap<UndoSubject, Step>,
}

#[derive(Clone, Debug)]
struct Step {
    revision: Revision,
    /// The values before and after the change; `None` if it only repeated the value.
    values: Option<(Value, Value)>,
    /// Whether the ledger keeps the value after the change, and so knows which fields it wrote.
    knows_after: bool,
}

/// The value of an [`UndoSubject`].
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Value {
    Absent,
    Policy(usize),
    Institution(Institution),
    Medicine(Medicine),
    Codes(CodeSet),
    Profile(FacilityProfile),
    Beds(Registered),
    /// A facility or a service exists, with this many former codes and services.
    Present([usize; 2]),
    OpenFacility(FacilityClosing),
    OpenService(Option<Timetable>),
    Agenda(Agenda),
    Coverage(Affiliation),
    Hours(Schedule),
    /// A clinic's slots follow a calendar that was undone.
    OutdatedSlots,
    /// A facility that an undo withdrew had these closed services.
    WithdrawnFacility(Vec<ServiceId>),
    /// A service that an undo withdrew was open or not.
    WithdrawnService(bool),
    /// A facility that an undo reopened was closed, or merged into another.
    ClosedFacility(Option<FacilityId>),
    /// A service whose slots an undo restored was open or not.
    EmptyService(bool),
}

impl Changes {
    /// Returns the changes that can be undone at a time, newest first.
    #[must_use]
    pub fn list(&self, now: Moment) -> Vec<(Revision, RecentChange)> {
        let recent = self.all.iter().rev().filter(|(_, it)| now < it.record.deadline());
        let count =
            |it: &Change| RecentChange { remaining: it.steps.len() as u32, ..it.record.clone() };
        recent.map(|(id, change)| (*id, count(change))).collect()
    }

    fn steps_about(&self, subject: UndoSubject) -> impl Iterator<Item = &Step> {
        self.all.values().filter_map(move |change| change.steps.get(&subject))
    }

    /// Iterates over the steps about a record, except those that only took a change back.
    fn steps_in_force(&self, subject: UndoSubject) -> impl Iterator<Item = &Step> {
        let in_force = self.all.values().filter(|change| !change.record.is_reversal());
        in_force.filter_map(move |change| change.steps.get(&subject))
    }

    pub(super) fn expire(&mut self, now: Moment) {
        self.grace_periods.retain(|(_, until)| now < *until);
        while let Some(oldest) =
            self.all.first_entry().filter(|it| it.get().record.deadline() <= now)
        {
            oldest.remove();
        }
    }

    pub(super) fn erase(&mut self, ids: &[PersonId]) {
        for change in self.all.values_mut() {
            change.steps.retain(|subject, _| match subject {
                UndoSubject::PersonCoverage { person, .. } => !ids.contains(person),
                _ => true,
            });
        }
    }

    pub(super) fn next_grace_end(&self) -> Option<Moment> {
        self.grace_periods.first().map(|(_, until)| *until)
    }
}

impl Model {
    /// Executes an operation, and records how to undo it.
    pub(super) fn execute_undoably(&mut self, operation: &Operation) -> Result<Done, Rejection> {
        let before = self.observe(operation);
        let result = self.execute(operation);
        let kind = result.as_ref().ok().and_then(|done| self.change_kind(operation, done));
        if let Some(kind @ ChangeKind::HoursPublished { .. }) = kind {
            if self.level.0 >= 12 && before != self.observe(operation) {
                self.note_differences(operation, before);
                self.record_change(kind);
            }
        } else if let Some(kind) = kind.filter(|_| self.level.0 >= 11) {
            self.note_differences(operation, before);
            self.record_change(kind);
        }
        self.changes.pending.clear();
        result
    }

    /// Notes that the current command wrote a record.
    pub(super) fn note_write(&mut self, subject: UndoSubject, before: Value, after: Value) {
        let knows_after = self.level.0 >= 12 || matches!(before, Value::Profile(_));
        let values = (before != after).then_some((before, after));
        self.changes.pending.push((subject, Step { revision: self.revision, values, knows_after }));
    }

    fn change_kind(&self, operation: &Operation, done: &Done) -> Option<ChangeKind> {
        let is_written = self.catalogue_revision == self.revision;
        Some(match operation {
            Operation::PutPolicy(_) => ChangeKind::PolicyReplaced,
            Operation::PutInstitution(it) if is_written => {
                ChangeKind::InstitutionEdited { institution: it.code }
            }
            Operation::FeedAffiliations(it) if matches!(done, Done::FeedApplied { .. }) => {
                ChangeKind::FeedImported { institution: it.institution }
            }
            Operation::PutFacility(_) if is_written => ChangeKind::CatalogueImported,
            Operation::ConfirmCapacity(_) => ChangeKind::BedsConfirmed,
            Operation::PutMedicines(_) => ChangeKind::MedicinesReplaced,
            Operation::CloseFacility(it) => ChangeKind::FacilityClosure { facility: it.facility },
            Operation::CloseService(it) => ChangeKind::ServiceClosure { service: it.service },
            Operation::MergeFacility(it) => ChangeKind::FacilityMerger { facility: it.duplicate },
            Operation::PutSchedule(it) => {
                ChangeKind::HoursPublished { facility: self.services[&it.service].facility }
            }
            _ => return None,
        })
    }

    /// Reads the existing records that an operation may overwrite.
    fn observe(&self, operation: &Operation) -> BTreeMap<UndoSubject, Value> {
        let values = match operation {
            Operation::PutPolicy(_) => {
                let last = self.policies.len().checked_sub(1);
                Vec::from_iter(last.map(|last| (UndoSubject::ActivePolicy, Value::Policy(last))))
            }
            Operation::PutInstitution(it) => {
                let subject = UndoSubject::InstitutionRecord { institution: it.code };
                let record = self.institutions.get(&it.code).cloned();
                Vec::from_iter(record.map(|record| (subject, Value::Institution(record))))
            }
            Operation::PutFacility(row) => self.observe_row(row),
            Operation::ConfirmCapacity(it) => Vec::from_iter(self.observe_beds(it.service)),
            Operation::CloseFacility(it) => self.observe_facility(it.facility, None),
            Operation::MergeFacility(it) => self.observe_facility(it.duplicate, Some(it.into)),
            Operation::CloseService(it) => self.observe_service(it.service),
            Operation::PutSchedule(it) => {
                let timetable = self.services.get(&it.service).and_then(|it| it.timetable.as_ref());
                let hours = match timetable {
                    Some(existing) => existing.schedule.hours(),
                    None => Schedule { shifts: Vec::new(), ..it.timetable.schedule.hours() },
                };
                vec![(UndoSubject::ClinicHours { service: it.service }, Value::Hours(hours))]
            }
            _ => Vec::new(),
        };
        values.into_iter().collect()
    }

    fn observe_beds(&self, service: ServiceId) -> Option<(UndoSubject, Value)> {
        let beds = self.services.get(&service)?.ward.as_ref()?.registered;
        Some((UndoSubject::WardBeds { service }, Value::Beds(beds)))
    }

    fn observe_row(&self, row: &PutFacility) -> Vec<(UndoSubject, Value)> {
        let mut codes = row.aliases.iter().map(|alias| alias.clues).chain([row.clues]);
        let found = codes.find_map(|code| self.facility_by_clues.get(&code));
        let Some(&facility) = found else { return Vec::new() };
        let record = &self.facilities[&facility];

        let mut values = vec![
            (UndoSubject::NewFacility { facility }, Value::Present([0; 2])),
            (UndoSubject::FacilityCodes { facility }, Value::Codes(self.codes_of(facility))),
            (UndoSubject::FacilityData { facility }, Value::Profile(record.profile.clone())),
        ];
        for &service in row.services.iter().filter_map(|put| record.services.get(&put.code)) {
            values.push((UndoSubject::NewService { service }, Value::Present([0; 2])));
            values.extend(self.observe_beds(service));
        }
        values
    }

    fn observe_facility(
        &self,
        facility: FacilityId,
        into: Option<FacilityId>,
    ) -> Vec<(UndoSubject, Value)> {
        let Ok(record) = self.require_open_facility(facility) else { return Vec::new() };
        let services = || record.services.values().copied();
        let pharmacies = &self.care.pharmacies;
        let is_copied = into.is_some_and(|into| !pharmacies.contains_key(&into));
        let closure = FacilityClosing {
            closed: services().filter(|id| !self.services[id].open).collect(),
            into,
            copied_stock: pharmacies.get(&facility).filter(|_| is_copied).map(|it| it.reported),
        };
        let own = (UndoSubject::ClosedFacility { facility }, Value::OpenFacility(closure));
        services().flat_map(|id| self.observe_service(id)).chain([own]).collect()
    }

    fn observe_service(&self, service: ServiceId) -> Vec<(UndoSubject, Value)> {
        let Ok(record) = self.require_open_service(service) else { return Vec::new() };
        let agendas =
            self.agendas.iter().filter(|(_, it)| it.service == service).map(|(&agenda, it)| {
                (UndoSubject::ClosedAgenda { service, agenda }, Value::Agenda(it.clone()))
            });
        let own = Value::OpenService(record.timetable.clone());
        agendas.chain([(UndoSubject::ClosedService { service }, own)]).collect()
    }

    fn sizes_of(&self, facility: FacilityId) -> [usize; 2] {
        let record = &self.facilities[&facility];
        [record.aliases.len(), record.services.len()]
    }

    fn codes_of(&self, facility: FacilityId) -> CodeSet {
        let record = &self.facilities[&facility];
        CodeSet { clues: record.clues, aliases: record.aliases.clone() }
    }

    fn note_differences(&mut self, operation: &Operation, before: BTreeMap<UndoSubject, Value>) {
        let mut after = self.observe(operation);
        let row = if let Operation::PutFacility(row) = operation { Some(row) } else { None };
        let is_new = before.is_empty();
        for (subject, old) in before {
            let new = after.remove(&subject).unwrap_or(Value::Absent);
            // A row confirms no beds, and only the codes that it lists.
            let says_nothing = row.is_some_and(|row| match &new {
                Value::Beds(_) => true,
                Value::Codes(codes) => codes
                    .aliases
                    .iter()
                    .any(|alias| row.aliases.iter().all(|listed| listed.clues != alias.clues)),
                _ => false,
            });
            if old != new || !says_nothing {
                self.note_write(subject, old, new);
            }
        }

        for subject in after.into_keys() {
            let sizes = match subject {
                UndoSubject::NewFacility { facility } => self.sizes_of(facility),
                UndoSubject::NewService { .. } if !is_new => [0; 2],
                _ => continue,
            };
            self.note_write(subject, Value::Absent, Value::Present(sizes));
        }
    }

    fn record_change(&mut self, kind: ChangeKind) {
        let mut steps = std::mem::take(&mut self.changes.pending);
        steps.retain(|(subject, step)| {
            step.values.is_some()
                || self.changes.steps_about(*subject).any(|it| it.values.is_some())
        });
        let now = self.moment;
        let author = self.author;
        let latest = self
            .changes
            .all
            .iter()
            .rev()
            .find(|(_, it)| it.record.kind == kind && it.record.author == author);
        let open = latest.filter(|(_, Change { record, .. })| {
            record.is_open
                && now.seconds_since(record.started) < IMPORT_SECONDS_MAX
                && now.seconds_since(record.ended) <= IMPORT_PAUSE_SECONDS_MAX
        });
        if open.is_none() && steps.is_empty() {
            return;
        }

        let id = open.map_or(self.revision, |(id, _)| *id);
        self.add_steps(id, kind, None, steps);
    }

    /// Adds steps to a change, which starts now if it does not exist.
    fn add_steps(
        &mut self,
        id: Revision,
        kind: ChangeKind,
        origin: Option<UndoOrigin>,
        steps: Vec<(UndoSubject, Step)>,
    ) {
        let record = RecentChange {
            kind,
            author: self.author,
            started: self.moment,
            ended: self.moment,
            is_open: kind.is_import() && origin.is_none(),
            remaining: 0,
            restored: 0,
            lost: 0,
            cursor: None,
            origin,
            progress: None,
        };
        let change =
            self.changes.all.entry(id).or_insert(Change { record, steps: BTreeMap::new() });
        change.record.ended = self.moment;
        for (subject, mut step) in steps {
            if let Some(Step { values: Some((first, last)), knows_after, .. }) =
                change.steps.remove(&subject)
            {
                step.knows_after &= knows_after || step.values.is_some();
                step.values = Some((first, step.values.map_or(last, |(_, after)| after)));
            }
            change.steps.insert(subject, step);
        }
    }

    pub(super) fn start_change(&mut self) -> Done {
        for change in self.changes.all.values_mut().filter(|it| it.record.author == self.author) {
            change.record.is_open = false;
        }
        Done::Empty
    }

    /// Puts a policy in force, with a grace period if it retains less.
    pub(super) fn install_policy(&mut self, policy: Policy) {
        let forever = |days: Option<u16>| days.filter(|days| *days > 0).map_or(u32::MAX, u32::from);
        let retains_less = self.policies.last().is_some_and(|old| {
            policy.details_days < old.details_days
                || forever(policy.ended_consent_days) < forever(old.ended_consent_days)
                || forever(Some(policy.journal_days.0)) < forever(Some(old.journal_days.0))
        });
        if retains_less && self.level.0 >= 11 {
            let until = self.moment.plus_seconds(UNDO_SECONDS);
            self.changes.grace_periods.push((self.policies.len() - 1, until));
        }
        self.policies.push(policy);
    }

    /// Returns the policies whose retention applies.
    pub(super) fn retaining_policies(&self) -> impl Iterator<Item = &Policy> {
        let replaced = self.changes.grace_periods.iter().map(|(index, _)| &self.policies[*index]);
        replaced.chain(self.policies.last())
    }
}
