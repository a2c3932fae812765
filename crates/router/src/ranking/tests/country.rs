//! A synthetic country as a [`World`]: wards that are full, have stopped reporting or over-report,
//! partly blocked schedules, and insured people.

use super::world::{MINUTE, START, World};
use ledger::Act;
use ledger::model::{
    Acceptance, AgeGroup, AgendaShape, BedArea, BedType, Institution, InstitutionCode, Intake,
    Moment, PersonId, Position, Routing, ServiceId, ServiceKind, Sex, Specialty, Text,
};
use ledger::operations::{BlockSlots, PublishAgenda, PutFacility, PutInstitution, SetIntake};
use std::collections::BTreeSet;
use std::num::NonZeroU8;
use synthetic::{Chance, Nation, Pattern};

/// The number of days for which schedules are published.
pub const DAYS: u16 = 14;

/// Ward reports are spread over this many minutes, so the earliest have expired by the end.
const MINUTES: u64 = 150;

/// The number of insured people. Their consents differ.
const PEOPLE: u8 = 120;

/// A synthetic country and the people who search for places in it.
pub struct Country {
    pub world: World,
    pub chance: Chance,
    /// Facility positions, indexed by facility ID.
    pub facilities: Vec<Position>,
    pub institutions: Vec<InstitutionCode>,
    pub people: Vec<PersonId>,
}

impl Country {
    pub fn new(facilities: u32) -> Self {
        let nation = Nation { seed: 1, facilities };
        let mut country = Self {
            world: World::new(),
            chance: Chance::new(nation.seed, u64::from(u32::MAX)),
            facilities: Vec::new(),
            institutions: Vec::new(),
            people: Vec::new(),
        };
        country.world.policy(Routing::usual());
        let codes = nation.establishments().map(|one| one.record.profile.institution);
        for code in codes.collect::<BTreeSet<_>>() {
            let institution = Institution::named(Text::new(code.as_str()).expect("short"));
            country.world.done(Act::PutInstitution(PutInstitution { code, institution }));
            country.institutions.push(code);
        }
        for (one, number) in nation.establishments().zip(0..) {
            let minutes = MINUTES * number / u64::from(facilities);
            let now = START.plus_seconds(minutes * MINUTE);
            country.world.now = country.world.now.max(now);
            country.open(one.record, &one.patterns);
        }
        country.world.now = START.plus_seconds(MINUTES * MINUTE);
        country.people =
            (1..=PEOPLE).filter_map(NonZeroU8::new).map(|n| country.person(n)).collect();
        country
    }

    /// Registers a facility, submits its ward reports and publishes its schedules.
    fn open(&mut self, mut record: PutFacility, patterns: &[Pattern]) {
        let first = u32::try_from(self.world.ledger.service_count())
            .expect("the service count fits in u32");
        self.facilities.push(record.profile.position);
        for put in &mut record.services {
            put.confirmed = self.chance.percent(95);
            if put.profile.kind.is_bed() && self.chance.percent(20) {
                put.profile.kind = ServiceKind::Bed(self.bed_type());
            }
        }
        let services = record.services.clone();
        self.world.done(Act::PutFacility(record));
        for (put, id) in services.iter().zip((first..).map(ServiceId)) {
            match (put.profile.kind, put.beds) {
                (ServiceKind::Bed(bed), Some(beds)) => self.ward(id, bed.area, beds),
                (ServiceKind::Outpatient(specialty), _) if !self.publishes(specialty) => {}
                _ => {
                    let hours = patterns.iter().filter(|pattern| pattern.service == put.code);
                    hours.for_each(|pattern| self.agenda(id, pattern));
                }
            }
        }
    }

    /// Returns a random bed type of any kind. The synthetic hospitals have no recovery beds or
    /// paediatric intensive care beds of their own.
    pub fn bed_type(&mut self) -> BedType {
        BedType {
            area: *self.chance.pick(&BedArea::ALL),
            age: *self.chance.pick(&[AgeGroup::Any, AgeGroup::Adult, AgeGroup::Paediatric]),
            isolation: self.chance.percent(15),
            ventilator: self.chance.percent(15),
            censable: false,
        }
    }

    /// Sets up a ward with `beds` beds. Most wards report their free beds, and some report more
    /// beds than they have.
    fn ward(&mut self, service: ServiceId, area: BedArea, beds: u32) {
        let sex = *self.chance.pick(&[Sex::Any, Sex::Any, Sex::Any, Sex::Female, Sex::Male]);
        let reserved = if self.chance.percent(20) { 2 } else { 0 };
        let intake = Intake { sex, reserved, accepts: Acceptance::Asked };
        self.world.done(Act::SetIntake(SetIntake { service, intake }));
        if self.chance.percent(5) {
            return;
        }
        // Where nearly all wards are full, the search scans those with free beds directly.
        let with_room = match area {
            BedArea::NeonatalIntensive | BedArea::Burns => 3,
            BedArea::Intensive | BedArea::Newborn => 20,
            _ => 60,
        };
        let room = self.chance.percent(with_room);
        let available = if room { self.chance.between(1, beds) } else { 0 };
        self.world.count(service, beds, available);
        if self.chance.percent(5) {
            self.world.now = Moment::from_micros(self.world.now.micros() + 1);
            self.world.count(service, beds + 3, available);
        }
    }

    /// Dentists rarely publish schedules, so their slots are as scarce as free beds can be.
    fn publishes(&mut self, specialty: Specialty) -> bool {
        self.chance.percent(if specialty == Specialty(36) { 2 } else { 95 })
    }

    /// Publishes the same daily schedule from tomorrow on, and blocks none, the first few or all of
    /// its slots.
    fn agenda(&mut self, service: ServiceId, pattern: &Pattern) {
        let weekly = &pattern.weekly;
        let shape = AgendaShape {
            start: START.plus_seconds(86_400 + u64::from(weekly.opening.second_of_day())),
            step_seconds: weekly.step_seconds,
            length_seconds: weekly.length_seconds,
            columns: weekly.slots_per_day(),
            row_seconds: 86_400,
            rows: DAYS,
            capacity: weekly.capacity,
        };
        self.world.done(Act::PublishAgenda(PublishAgenda { service, shape }));
        let known = self.world.ledger.service(service).expect("the service is registered");
        let agenda = *known.agendas.last().expect("the agenda is published");
        let count = match self.chance.below(20) {
            0 => shape.columns * shape.rows,
            1..10 => shape.columns * 2 / 3,
            _ => 0,
        };
        if count > 0 {
            let block = BlockSlots { agenda, first: 0, count, blocked: true };
            self.world.done(Act::BlockSlots(block));
        }
    }

    /// Registers a person who consents to no institution, all of them or a few, for hours or days.
    fn person(&mut self, number: NonZeroU8) -> PersonId {
        let own = *self.chance.pick(&self.institutions);
        let person = self.world.insured(number, own);
        let seconds = u64::from(self.chance.between(1, 20 * 24)) * 3_600;
        match self.chance.below(3) {
            0 => {}
            1 => self.world.consent(person, seconds),
            _ => {
                let those = self.some_institutions();
                self.world.consent_to(those, person, seconds);
            }
        }
        person
    }

    /// Returns one to three random institutions.
    pub fn some_institutions(&mut self) -> Vec<InstitutionCode> {
        let count = self.chance.between(1, 3);
        (0..count).map(|_| *self.chance.pick(&self.institutions)).collect()
    }
}
