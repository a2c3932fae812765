//! Converts changes, and the records that an undo leaves, to their messages.

use super::obstacles;
use api::convert::request;
use api::{names, time, v1};
use ledger::View;
use ledger::model::{
    Author, ChangeKind, KeptRecord, Obstacle, RecentChange, Revision, UndoSubject,
};

/// The most records that a response lists as kept, so that it stays below the size limit.
const KEPT_RECORDS_MAX: usize = 20_000;

/// The most kept clinics whose appointments are named, because that generates their slots again.
const EXPLAINED_CLINICS_MAX: usize = 100;

/// Returns a change's kind, and the name of its subject.
pub(super) fn kind_and_subject(view: &View, kind: ChangeKind) -> (v1::recent_change::Kind, String) {
    use v1::recent_change::Kind;
    match kind {
        ChangeKind::PolicyReplaced => (Kind::Policy, String::new()),
        ChangeKind::CatalogueImported => (Kind::Catalogue, String::new()),
        ChangeKind::BedsConfirmed => (Kind::Beds, String::new()),
        ChangeKind::MedicinesReplaced => (Kind::Medicines, String::new()),
        ChangeKind::InstitutionEdited { institution } => {
            (Kind::Institution, names::institution_name(institution))
        }
        ChangeKind::FeedImported { institution } => {
            (Kind::Feed, names::institution_name(institution))
        }
        ChangeKind::FacilityClosure { facility } => {
            (Kind::Closure, names::facility_name(view, facility))
        }
        ChangeKind::ServiceClosure { service } => {
            (Kind::Closure, names::service_name(view, service))
        }
        ChangeKind::FacilityMerger { facility } => {
            (Kind::Merge, names::facility_name(view, facility))
        }
        ChangeKind::HoursPublished { facility } => {
            (Kind::Hours, names::facility_name(view, facility))
        }
    }
}

pub(super) fn change(
    view: &View,
    id: Revision,
    change: &RecentChange,
    caller: Option<Author>,
) -> v1::RecentChange {
    let (kind, subject) = kind_and_subject(view, change.kind);
    v1::RecentChange {
        id: id.0,
        kind: kind.into(),
        subject,
        author: change.author.map(request::author_message),
        own: change.author == caller,
        create_time: time::timestamp(change.started),
        expire_time: time::timestamp(change.deadline()),
        remaining: change.remaining,
        restored: change.restored,
        lost: change.lost,
        undoing: change.cursor.is_some(),
        undoes: change.origin.map_or(0, |origin| origin.change.0),
        reversal: change.is_reversal(),
        services: view.clinics_of_change(id).map(|it| names::service_name(view, it)).collect(),
    }
}

/// Lists what an undo left as it was; nothing while it is unfinished.
pub(super) fn kept(view: &View, id: Revision) -> Vec<v1::KeptRecord> {
    if view.recent_change(id).is_none_or(|change| change.cursor.is_some()) {
        return Vec::new();
    }

    let mut all: Vec<v1::KeptRecord> = Vec::new();
    let mut explained = 0;
    for kept in view.kept_records(id).take(KEPT_RECORDS_MAX) {
        let Some(mut record) = kept_record(view, &kept) else { continue };
        if kept.obstacle == Obstacle::Bookings && explained < EXPLAINED_CLINICS_MAX {
            explained += 1;
            if let Some(found) = obstacles::blocking_appointments(view, id, kept.subject) {
                (record.appointments, record.appointment_count) = found;
            }
        }

        let is_same = |it: &&mut v1::KeptRecord| {
            (it.obstacle, it.held_by) == (record.obstacle, record.held_by)
        };
        // A feed's change has only coverages, all by one institution.
        let is_coverage = record.kind() == v1::kept_record::Kind::Coverages;
        match is_coverage.then(|| all.iter_mut().find(is_same)).flatten() {
            Some(group) => group.count += 1,
            None => all.push(record),
        }
    }
    all
}

fn kept_record(view: &View, record: &KeptRecord) -> Option<v1::KeptRecord> {
    use v1::kept_record::{Kind, Obstacle as Cause};
    let facility_name = |id| names::facility_name(view, id);
    let service_name = |id| names::service_name(view, id);
    let (kind, subject) = match record.subject {
        UndoSubject::ActivePolicy => (Kind::Policy, String::new()),
        UndoSubject::InstitutionRecord { institution } => {
            (Kind::Institution, names::institution_name(institution))
        }
        UndoSubject::MedicineRecord { medicine } => {
            (Kind::Medicine, view.medicine(medicine)?.clave.to_string())
        }
        UndoSubject::FacilityCodes { facility } => (Kind::Codes, facility_name(facility)),
        UndoSubject::FacilityData { facility } => (Kind::Profile, facility_name(facility)),
        UndoSubject::WardBeds { service } => (Kind::Beds, service_name(service)),
        UndoSubject::NewFacility { facility } => (Kind::Registration, facility_name(facility)),
        UndoSubject::NewService { service } => (Kind::Registration, service_name(service)),
        UndoSubject::ClosedFacility { facility } => (Kind::Closure, facility_name(facility)),
        UndoSubject::ClosedService { service } | UndoSubject::ClosedAgenda { service, .. } => {
            (Kind::Closure, service_name(service))
        }
        UndoSubject::PersonCoverage { institution, .. } => {
            (Kind::Coverages, names::institution_name(institution))
        }
        UndoSubject::ClinicHours { service } => (Kind::Hours, service_name(service)),
        UndoSubject::ClinicSlots { service } => (Kind::Slots, service_name(service)),
    };
    let (obstacle, held_by) = match record.obstacle {
        Obstacle::Change(id) => (Cause::Change, id.0),
        Obstacle::Edit => (Cause::Edit, 0),
        Obstacle::Use => (Cause::Use, 0),
        Obstacle::Bookings => (Cause::Bookings, 0),
    };

    Some(v1::KeptRecord {
        kind: kind.into(),
        subject,
        fields: record.fields.iter().map(|it| api::edits::field(*it).into()).collect(),
        obstacle: obstacle.into(),
        held_by,
        count: 1,
        settings: record.settings.iter().map(ToString::to_string).collect(),
        ..Default::default()
    })
}
