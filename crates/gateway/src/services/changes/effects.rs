//! Describes a change by comparing the ledger before and after it.

use api::{time, v1};
use ledger::limits::UNDO_SECONDS;
use ledger::model::{
    Affiliation, Clave, Coverage, Day, Feature, InstitutionCode, Moment, PersonId, ServiceId,
    ServiceStatus,
};
use ledger::{CareChange, Event, EventKind, View};
use std::collections::{BTreeMap, BTreeSet};
use v1::change_effect::Kind;

/// Two states of the ledger at the same time, and the differences found so far.
pub(super) struct Comparison<'a> {
    before: &'a View,
    after: &'a View,
    /// Whether the caller may learn of bookings at other institutions than a feed's own.
    sees_all_bookings: bool,
    effects: BTreeMap<Kind, v1::ChangeEffect>,
}

impl<'a> Comparison<'a> {
    pub const fn new(before: &'a View, after: &'a View, sees_all_bookings: bool) -> Self {
        Self { before, after, sees_all_bookings, effects: BTreeMap::new() }
    }

    /// Compares the records that the change's events name.
    pub fn effects(mut self, events: &[Event]) -> Vec<v1::ChangeEffect> {
        let mut coverages = BTreeSet::new();
        let mut services = BTreeSet::new();
        let mut has_medicines = false;
        for event in events {
            match &event.kind {
                EventKind::AffiliationChanged { person, affiliation } => {
                    coverages.insert((*person, affiliation.institution));
                }
                EventKind::ServiceClosed { service } => services.extend([*service]),
                EventKind::FacilityClosed { .. } | EventKind::FacilityMerged { .. } => {
                    let facility = event.facility.and_then(|id| self.before.facility(id));
                    services.extend(facility.iter().flat_map(|it| &it.services).map(|it| it.1));
                    self.add(Kind::FacilitiesClosed, 1);
                }
                EventKind::PolicyPut { .. } => self.compare_retention(),
                EventKind::Care(care) => match care.change {
                    CareChange::LineReleased => self.add(Kind::ReservationsReleased, 1),
                    CareChange::DocumentDeclined => self.add(Kind::DocumentsDeclined, 1),
                    CareChange::MedicinesImported => has_medicines = true,
                    _ => {}
                },
                _ => {}
            }
        }

        for (person, institution) in coverages {
            self.compare_coverage(person, institution);
        }
        services.into_iter().for_each(|service| self.compare_service(service));
        if has_medicines {
            self.compare_medicines();
        }
        self.effects.into_values().collect()
    }

    fn add(&mut self, kind: Kind, count: u64) {
        if count > 0 {
            let empty = v1::ChangeEffect { kind: kind.into(), count: 0, time: None };
            self.effects.entry(kind).or_insert(empty).count += count;
        }
    }

    fn compare_coverage(&mut self, person: PersonId, institution: InstitutionCode) {
        let today = Day::from_moment(self.after.moment());
        let [old, new] = [self.before, self.after].map(|view| {
            let (_, record) = view.person(person).ok()?;
            record.affiliations().find(|it| it.institution == institution).copied()
        });
        self.add(Kind::CoveragesEnded, loses_days(old, new, today).into());
        self.add(Kind::CoveragesStarted, loses_days(new, old, today).into());

        let uncovered: Vec<_> = self.before.uncovered_bookings(person).collect();
        let affected = self.after.uncovered_bookings(person).filter(|booking| {
            (self.sees_all_bookings || booking.1 == institution) && !uncovered.contains(booking)
        });
        self.add(Kind::BookingsUncovered, affected.count() as u64);
    }

    fn compare_service(&mut self, id: ServiceId) {
        let is_open =
            |view: &View| view.service(id).is_some_and(|it| it.status == ServiceStatus::Open);
        let service = self.before.service(id);
        if is_open(self.before) && !is_open(self.after) {
            let has_slots =
                service.is_some_and(|it| it.timetable.0.is_some() || !it.agendas.is_empty());
            self.add(Kind::ServicesClosed, 1);
            self.add(Kind::SchedulesRemoved, has_slots.into());
        }
    }

    fn compare_medicines(&mut self) {
        for (id, old) in self.before.medicines_from(Clave(0)) {
            if let Some(new) = self.after.medicine(id).filter(|new| *new != old) {
                self.add(Kind::MedicinesChanged, 1);
                self.add(
                    Kind::ControlsLifted,
                    (old.is_controlled() && !new.is_controlled()).into(),
                );
            }
        }
    }

    fn compare_retention(&mut self) {
        let (Some((_, old)), Some((_, new))) = (self.before.policy(), self.after.policy()) else {
            return;
        };
        let has_grace = self.after.level().supports(Feature::UndoableChanges);
        let start = self.after.moment().plus_seconds(if has_grace { UNDO_SECONDS } else { 0 });
        let [old_details, old_consents, old_journal] = old.retention();
        let [details, consents, journal] = new.retention();

        let mut add = |kind: Kind, count| {
            let effect =
                v1::ChangeEffect { kind: kind.into(), count, time: time::timestamp(start) };
            self.effects.insert(kind, effect);
        };
        if details == 0 && old_details > 0 {
            add(Kind::DetailsDestroyed, self.before.details_count());
        } else if details < old_details {
            let unused = start.micros().saturating_sub(u64::from(details) * 86_400_000_000);
            add(
                Kind::DetailsExpired,
                self.before.details_unused_since(Moment::from_micros(unused)),
            );
        }
        if consents < old_consents {
            add(Kind::ConsentsEvicted, consents.into());
        }
        if journal < old_journal {
            add(Kind::JournalPruned, journal.into());
        }
    }
}

/// Whether `old` covers a day, from today on, that `new` does not.
fn loses_days(old: Option<Affiliation>, new: Option<Affiliation>, today: Day) -> bool {
    let days = |affiliation: Option<Affiliation>| {
        let active = affiliation.filter(|it| it.coverage == Coverage::Active)?;
        Some(active.from.max(today)..active.until).filter(|days| days.start < days.end)
    };
    days(old)
        .is_some_and(|old| days(new).is_none_or(|new| new.start > old.start || new.end < old.end))
}
