//! A synthetic country for ranking tests, built as a [`World`]. It has wards that are full, have
//! stopped reporting or report more beds than they have, as well as partly blocked schedules and
//! insured people.

use super::world::{MINUTE, START, World};
use ledger::Operation;
use ledger::model::{
    Acceptance, AgeGroup, AgendaShape, BedArea, BedType, Institution, InstitutionCode, Intake,
    Moment, PersonId, Position, Routing, ServiceId, ServiceKind, Sex, Specialty, Text,
};
use ledger::operations::{BlockSlots, PublishAgenda, PutFacility, PutInstitution, SetIntake};
use std::collections::BTreeSet;
use std::num::NonZeroU8;
use synthetic::{SeededRng, SyntheticCountry, WeeklySchedule};

/// The number of days for which schedules are published.
pub const DAYS: u16 = 14;

/// The wards report at times spread over this many minutes, so that by the end the earliest reports
/// are too old for those wards to be offered.
const REPORT_SPREAD_MINUTES: u64 = 150;

/// The number of insured people. Each gets a random consent, or none.
const PEOPLE: u8 = 120;

/// A synthetic country and the people who search for places in it.
pub struct Country {
    pub world: World,
    pub rng: SeededRng,
    /// Facility positions, indexed by facility ID.
    pub facilities: Vec<Position>,
    pub institutions: Vec<InstitutionCode>,
    pub people: Vec<PersonId>,
}

impl Country {
    pub fn new(facilities: u32) -> Self {
        let synthetic = SyntheticCountry { seed: 1, facilities };
        let mut country = Self {
            world: World::new(),
            rng: SeededRng::new(synthetic.seed, u64::from(u32::MAX)),
            facilities: Vec::new(),
            institutions: Vec::new(),
            people: Vec::new(),
        };
        country.world.policy(Routing::standard());
        let codes = synthetic
            .establishments()
            .map(|establishment| establishment.record.profile.institution);
        for code in codes.collect::<BTreeSet<_>>() {
            let institution = Institution::with_name(Text::new(code.as_str()).expect("short"));
            country.world.apply_ok(Operation::PutInstitution(PutInstitution {
                code,
                institution,
                expected: None,
            }));
            country.institutions.push(code);
        }
        for (establishment, number) in synthetic.establishments().zip(0..) {
            let minutes = REPORT_SPREAD_MINUTES * number / u64::from(facilities);
            let now = START.plus_seconds(minutes * MINUTE);
            country.world.now = country.world.now.max(now);
            country.register_facility(establishment.record, &establishment.patterns);
        }
        country.world.now = START.plus_seconds(REPORT_SPREAD_MINUTES * MINUTE);
        country.people =
            (1..=PEOPLE).filter_map(NonZeroU8::new).map(|n| country.person(n)).collect();
        country
    }

    /// Registers a facility, submits its ward reports and publishes its schedules.
    fn register_facility(&mut self, mut record: PutFacility, patterns: &[WeeklySchedule]) {
        let first = u32::try_from(self.world.ledger.service_count())
            .expect("the service count fits in u32");
        self.facilities.push(record.profile.position);
        for put in &mut record.services {
            put.confirmed = self.rng.percent_chance(95);
            if put.profile.kind.is_bed() && self.rng.percent_chance(20) {
                put.profile.kind = ServiceKind::Bed(self.random_bed_type());
            }
        }
        let services = record.services.clone();
        self.world.apply_ok(Operation::PutFacility(record));
        for (put, id) in services.iter().zip((first..).map(ServiceId)) {
            match (put.profile.kind, put.beds) {
                (ServiceKind::Bed(bed), Some(beds)) => self.set_up_ward(id, bed.area, beds),
                (ServiceKind::Outpatient(specialty), _) if !self.should_publish(specialty) => {}
                _ => {
                    let matching_patterns =
                        patterns.iter().filter(|pattern| pattern.service == put.code);
                    matching_patterns.for_each(|pattern| self.agenda(id, pattern));
                }
            }
        }
    }

    /// Returns a random bed type of any kind. This adds the types that the synthetic hospitals
    /// lack, such as recovery beds and paediatric intensive care beds.
    pub fn random_bed_type(&mut self) -> BedType {
        BedType {
            area: *self.rng.pick(&BedArea::ALL),
            age: *self.rng.pick(&[AgeGroup::Any, AgeGroup::Adult, AgeGroup::Paediatric]),
            isolation: self.rng.percent_chance(15),
            ventilator: self.rng.percent_chance(15),
            censable: false,
        }
    }

    /// Sets up a ward with `beds` beds. Most wards report their free beds, and some report more
    /// beds than they have.
    fn set_up_ward(&mut self, service: ServiceId, area: BedArea, beds: u32) {
        let sex = *self.rng.pick(&[Sex::Any, Sex::Any, Sex::Any, Sex::Female, Sex::Male]);
        let reserved = if self.rng.percent_chance(20) { 2 } else { 0 };
        let intake = Intake { sex, reserved, accepts: Acceptance::Manual, ..Intake::default() };
        self.world.apply_ok(Operation::SetIntake(SetIntake { service, intake, expected: None }));
        if self.rng.percent_chance(5) {
            return;
        }
        // Make some bed areas nearly full everywhere, to exercise the search path that scans the
        // few wards with free beds directly.
        let percent_with_free_beds = match area {
            BedArea::NeonatalIntensive | BedArea::Burns => 3,
            BedArea::Intensive | BedArea::Newborn => 20,
            _ => 60,
        };
        let has_free_beds = self.rng.percent_chance(percent_with_free_beds);
        let available = if has_free_beds { self.rng.between(1, beds) } else { 0 };
        self.world.report_beds(service, beds, available);
        if self.rng.percent_chance(5) {
            self.world.now = Moment::from_micros(self.world.now.micros() + 1);
            self.world.report_beds(service, beds + 3, available);
        }
    }

    /// Decides at random whether a service of this specialty publishes a schedule. Dentists
    /// (specialty 36) rarely do, so that one kind of slot is as scarce as the rarest free beds.
    fn should_publish(&mut self, specialty: Specialty) -> bool {
        self.rng.percent_chance(if specialty == Specialty(36) { 2 } else { 95 })
    }

    /// Publishes the same daily schedule from tomorrow on, and blocks none, the first few or all of
    /// its slots.
    fn agenda(&mut self, service: ServiceId, pattern: &WeeklySchedule) {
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
        self.world.apply_ok(Operation::PublishAgenda(PublishAgenda { service, shape }));
        let registered = self.world.ledger.service(service).expect("the service is registered");
        let agenda = *registered.agendas.last().expect("the agenda is published");
        let count = match self.rng.below(20) {
            0 => shape.columns * shape.rows,
            1..10 => shape.columns * 2 / 3,
            _ => 0,
        };
        if count > 0 {
            let block = BlockSlots { agenda, first: 0, count, blocked: true };
            self.world.apply_ok(Operation::BlockSlots(block));
        }
    }

    /// Registers an insured person and gives them, at random, no consent, a consent for all
    /// institutions, or a consent for a few. A consent lasts from an hour to 20 days.
    fn person(&mut self, number: NonZeroU8) -> PersonId {
        let own = *self.rng.pick(&self.institutions);
        let person = self.world.add_insured_person(number, own);
        let seconds = u64::from(self.rng.between(1, 20 * 24)) * 3_600;
        match self.rng.below(3) {
            0 => {}
            1 => self.world.consent(person, seconds),
            _ => {
                let institutions = self.random_institutions();
                self.world.grant_consent_at(institutions, person, seconds);
            }
        }
        person
    }

    /// Returns one to three random institutions.
    pub fn random_institutions(&mut self) -> Vec<InstitutionCode> {
        let count = self.rng.between(1, 3);
        (0..count).map(|_| *self.rng.pick(&self.institutions)).collect()
    }
}
