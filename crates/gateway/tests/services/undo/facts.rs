//! The state that changes affect, and the effects that the difference of two states implies.

use api::v1::change_effect::Kind;
use ledger::View;
use ledger::model::{
    Clave, Clues, CommitmentId, Coverage, Day, FacilityId, FacilityProfile, FacilityStatus,
    InstitutionCode, Medicine, Moment, Policy, Registered, Schedule, ServiceId, ServiceStatus,
};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Debug, PartialEq)]
pub struct Facts {
    policy: Policy,
    institutions: Vec<(String, BTreeSet<Day>)>,
    medicines: Vec<Medicine>,
    coverages: BTreeMap<InstitutionCode, Coverage>,
    facilities: Vec<Facility>,
    services: Vec<Service>,
    slots: BTreeSet<(ServiceId, Moment)>,
    stranded: BTreeSet<CommitmentId>,
}

#[derive(Clone, Debug, PartialEq)]
struct Facility {
    status: FacilityStatus,
    profile: FacilityProfile,
    /// Its current code, and all the codes that resolve to it.
    codes: (Clues, BTreeSet<Clues>),
    aliases: BTreeSet<Clues>,
    services: Vec<ServiceId>,
}

#[derive(Clone, Debug, PartialEq)]
struct Service {
    is_open: bool,
    beds: Option<Registered>,
    hours: Option<Schedule>,
}

impl Facts {
    pub fn of(view: &View) -> Self {
        let facilities = view.facilities_from(FacilityId(0)).map(|(id, it)| {
            let aliases: BTreeSet<_> = it.aliases.iter().map(|alias| alias.clues).collect();
            let codes = aliases.iter().copied().chain([it.clues]);
            let own = codes.filter(|code| view.resolve_clues(code) == Some(id)).collect();
            let services = it.services.iter().map(|(_, service)| *service).collect();
            let profile = it.profile.clone();
            Facility { status: it.status, profile, codes: (it.clues, own), aliases, services }
        });
        let services = view.services_from(ServiceId(0)).map(|(_, it)| Service {
            is_open: it.status == ServiceStatus::Open,
            beds: it.ward.as_ref().map(|ward| ward.registered),
            hours: it.timetable.as_ref().map(|timetable| timetable.schedule.hours()),
        });
        let slots = view.agendas_from(0.into()).flat_map(|(_, agenda)| {
            let open = agenda.slot_range().filter(|index| !agenda.blocked.contains(index));
            open.map(|index| (agenda.service, agenda.shape.planned_slot(index).start))
        });
        let institutions = view.institutions().map(|(_, it)| {
            (it.name.to_string(), it.holidays().iter().map(|holiday| holiday.day).collect())
        });
        let coverages = view.people_from(0).flat_map(|(_, person)| person.affiliations());
        let bookings = view.commitments_from(CommitmentId(0)).map(|(id, _)| id);

        Self {
            policy: view.policy().expect("the scenario has a policy").1.clone(),
            institutions: institutions.collect(),
            medicines: view.medicines_from(Clave(0)).map(|(_, it)| it.clone()).collect(),
            coverages: coverages.map(|it| (it.institution, it.coverage)).collect(),
            facilities: facilities.collect(),
            services: services.collect(),
            slots: slots.collect(),
            stranded: bookings.filter(|id| view.is_stranded(*id)).collect(),
        }
    }

    /// Returns the facts without those that a recomputation changes.
    pub fn without_slots(&self) -> Self {
        Self { slots: BTreeSet::new(), stranded: BTreeSet::new(), ..self.clone() }
    }

    pub fn has_policy_of(&self, other: &Self) -> bool {
        self.policy == other.policy
    }

    /// Returns the effects of going from this state to `new`, in the order of their kinds.
    pub fn effects(&self, new: &Self) -> Vec<(Kind, u64)> {
        let mut all = BTreeMap::new();
        let mut add = |kind, count: usize| *all.entry(kind).or_insert(0) += count as u64;

        let [old_disabled, new_disabled] =
            [self, new].map(|it| it.policy.pathways.as_ref().map_or(0, |it| it.disabled().len()));
        add(Kind::PathwaysRemoved, new_disabled.saturating_sub(old_disabled));
        let [old_active, new_active] = [self, new]
            .map(|it| it.coverages.values().filter(|it| **it == Coverage::Active).count());
        add(Kind::CoveragesEnded, old_active.saturating_sub(new_active));
        add(Kind::CoveragesStarted, new_active.saturating_sub(old_active));
        for (old, new) in self.institutions.iter().zip(&new.institutions) {
            add(Kind::InstitutionsRenamed, (old.0 != new.0).into());
            add(Kind::HolidaysAdded, new.1.difference(&old.1).count());
            add(Kind::HolidaysRemoved, old.1.difference(&new.1).count());
        }
        for (old, new) in self.medicines.iter().zip(&new.medicines) {
            add(Kind::MedicinesChanged, (old != new).into());
            add(Kind::ControlsLifted, (old.is_controlled() && !new.is_controlled()).into());
        }

        for (old, new) in self.facilities.iter().zip(&new.facilities) {
            let [was_open, is_open] = [old, new].map(|it| it.status == FacilityStatus::Open);
            let [before, after] = [old, new].map(|it| (&it.profile, it.codes.0, &it.aliases));
            add(Kind::FacilitiesClosed, (was_open && !is_open).into());
            add(Kind::FacilitiesOpened, (!was_open && is_open).into());
            add(Kind::FacilitiesChanged, (before != after).into());
            add(Kind::FacilitiesMoved, (old.profile.position != new.profile.position).into());
        }
        for (old, new) in self.services.iter().zip(&new.services) {
            add(Kind::ServicesClosed, (old.is_open && !new.is_open).into());
            add(Kind::ServicesOpened, (!old.is_open && new.is_open).into());
            add(Kind::BedsChanged, (old.beds != new.beds).into());
            add(Kind::SchedulesRemoved, (old.hours.is_some() && new.hours.is_none()).into());
            add(Kind::HoursChanged, (new.hours.is_some() && old.hours != new.hours).into());
        }

        let has_hours = |slot: &&(ServiceId, _)| new.services[slot.0.0 as usize].hours.is_some();
        add(Kind::SlotsOpened, new.slots.difference(&self.slots).count());
        add(Kind::SlotsRemoved, self.slots.difference(&new.slots).filter(has_hours).count());
        add(Kind::BookingsStranded, new.stranded.difference(&self.stranded).count());
        add(Kind::BookingsRestored, self.stranded.difference(&new.stranded).count());
        all.into_iter().filter(|(_, count)| *count > 0).collect()
    }
}
