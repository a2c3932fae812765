//! Describes a change by comparing the ledger before and after it.

use crate::schedules::unblocked_future_slots;
use api::{time, v1};
use ledger::limits::UNDO_SECONDS;
use ledger::model::{
    Affiliation, Clave, Coverage, Day, FacilityId, FacilityStatus, InstitutionCode, Moment,
    PersonId, ServiceId, ServiceStatus,
};
use ledger::{CareChange, Event, EventKind, ScheduleEvent, View};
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
        let mut institutions = BTreeSet::new();
        let mut facilities = BTreeSet::new();
        let mut services = BTreeSet::new();
        let mut has_medicines = false;
        for event in events {
            match &event.kind {
                EventKind::AffiliationChanged { person, affiliation } => {
                    coverages.insert((*person, affiliation.institution));
                }
                EventKind::InstitutionPut { code, .. } => institutions.extend([*code]),
                EventKind::FacilityPut { .. }
                | EventKind::FacilityClosed { .. }
                | EventKind::FacilityReopened { .. } => facilities.extend(event.facility),
                EventKind::FacilityMerged { into, .. } => {
                    facilities.extend(event.facility.into_iter().chain([*into]));
                }
                EventKind::ServiceClosed { service }
                | EventKind::ServiceReopened { service }
                | EventKind::CapacityConfirmed { service, .. }
                | EventKind::CapacityProposed { service, .. }
                | EventKind::AgendaPublished { service, .. }
                | EventKind::Schedule(ScheduleEvent::Put { service, .. }) => {
                    services.insert(*service);
                }
                EventKind::PolicyPut { .. } => {
                    self.compare_retention();
                    self.compare_pathways();
                }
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
        institutions.into_iter().for_each(|code| self.compare_institution(code));
        for id in facilities {
            self.compare_facility(id);
            services
                .extend(self.before.facility(id).iter().flat_map(|it| &it.services).map(|it| it.1));
        }
        for id in services {
            self.compare_service(id);
            self.compare_slots(id);
        }
        if has_medicines {
            self.compare_medicines();
        }
        self.effects.into_values().collect()
    }

    fn add(&mut self, kind: Kind, count: u64) {
        if count > 0 {
            let empty = v1::ChangeEffect { kind: kind.into(), ..Default::default() };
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

    fn compare_institution(&mut self, code: InstitutionCode) {
        let [Some((_, old)), Some((_, new))] =
            [self.before, self.after].map(|view| view.institutions().find(|it| it.0 == code))
        else {
            return;
        };
        let [old_days, new_days] =
            [old, new].map(|it| it.holidays().iter().map(|it| it.day).collect::<BTreeSet<_>>());

        self.add(Kind::InstitutionsRenamed, (old.name != new.name).into());
        let added = new_days.difference(&old_days).map(|day| (Kind::HolidaysAdded, day));
        let removed = old_days.difference(&new_days).map(|day| (Kind::HolidaysRemoved, day));
        for (kind, day) in added.chain(removed) {
            self.add(kind, 1);
            self.effects.entry(kind).and_modify(|effect| effect.dates.push(time::day_text(*day)));
        }
    }

    fn compare_facility(&mut self, id: FacilityId) {
        let (Some(old), Some(new)) = (self.before.facility(id), self.after.facility(id)) else {
            return;
        };
        let [was_open, is_open] = [old, new].map(|it| it.status == FacilityStatus::Open);
        let is_changed =
            (&old.profile, old.clues, &old.aliases) != (&new.profile, new.clues, &new.aliases);

        self.add(Kind::FacilitiesClosed, (was_open && !is_open).into());
        self.add(Kind::FacilitiesOpened, (!was_open && is_open).into());
        self.add(Kind::FacilitiesChanged, is_changed.into());
        self.add(Kind::FacilitiesMoved, (old.profile.position != new.profile.position).into());
    }

    fn compare_service(&mut self, id: ServiceId) {
        let (Some(old), Some(new)) = (self.before.service(id), self.after.service(id)) else {
            return;
        };
        let [was_open, is_open] = [old, new].map(|it| it.status == ServiceStatus::Open);
        let [had_slots, has_slots] =
            [old, new].map(|it| it.timetable.is_some() || !it.agendas.is_empty());
        let [old_beds, new_beds] = [old, new].map(|it| it.ward.as_ref().map(|it| it.registered));
        let [old_hours, new_hours] =
            [old, new].map(|it| it.timetable.as_ref().map(|it| it.schedule.hours()));

        self.add(Kind::ServicesClosed, (was_open && !is_open).into());
        self.add(Kind::ServicesOpened, (!was_open && is_open).into());
        self.add(Kind::SchedulesRemoved, (had_slots && !has_slots).into());
        self.add(Kind::BedsChanged, (old_beds != new_beds).into());
        self.add(Kind::HoursChanged, (new_hours.is_some() && old_hours != new_hours).into());
    }

    /// Compares the slots and bookings of a clinic that keeps or gets slots.
    fn compare_slots(&mut self, id: ServiceId) {
        let service = self.after.service(id);
        let Some(service) = service.filter(|it| it.timetable.is_some() || !it.agendas.is_empty())
        else {
            return;
        };
        let views = [self.before, self.after];
        let [old, new] = views.map(|view| unblocked_future_slots(view, id, self.after.moment()));
        self.add(Kind::SlotsOpened, new.difference(&old).count() as u64);
        self.add(Kind::SlotsRemoved, old.difference(&new).count() as u64);

        for booking in self.after.live_commitments_of(service) {
            let [was_stranded, is_stranded] = views.map(|view| view.is_stranded(booking));
            self.add(Kind::BookingsStranded, (!was_stranded && is_stranded).into());
            self.add(Kind::BookingsRestored, (was_stranded && !is_stranded).into());
        }
    }

    fn compare_pathways(&mut self) {
        let [old, new] = [self.before, self.after]
            .map(|view| view.pathway_rules().map(|rule| rule.pathway).collect::<Vec<_>>());
        self.add(Kind::PathwaysRemoved, old.iter().filter(|it| !new.contains(it)).count() as u64);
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
        let start = self.after.moment().plus_seconds(UNDO_SECONDS);
        let [old_details, old_consents, old_journal] = old.retention();
        let [details, consents, journal] = new.retention();

        let mut add = |kind: Kind, count| {
            let effect = v1::ChangeEffect {
                kind: kind.into(),
                count,
                time: time::timestamp(start),
                dates: Vec::new(),
            };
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
