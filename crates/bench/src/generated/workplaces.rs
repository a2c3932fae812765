//! What `cupo bench pages` adds to a country: bed counts, patients on their way to a bed, and a
//! hospital and a clinic whose own records are the same at every size.

use super::{GeneratedCountry, appointment_need, care, institution, person_id};
use crate::patients::patient;
use crate::test_bed::SEED;
use identity::{Binding, Keys};
use ledger::model::{
    AgeGroup, BedArea, BedCount, Clues, Detail, DetailField, FacilityId, Level, Moment, Need,
    NeedKind, PersonId, Place, Registered, ServiceId, Specialty, Triage,
};
use ledger::operations::{
    Arrive, ConfirmCapacity, CountBeds, Hold, HoldOrBook, PutDetails, PutRegistration,
    SetRegulationCentre,
};
use ledger::{Done, Operation};
use router::ServiceIndex;
use std::io;
use synthetic::{ESTABLISHMENTS_MAX, Establishment, SeededRng, SyntheticCountry};

/// The last surname of the hospital's patients, by which a page shows that it lists them.
pub const SURNAME: &str = "Zubieta";

/// The hospital's records.
pub const PATIENTS: u32 = 1_000;
const BOOKINGS: u64 = 500;
const REFERRALS: u64 = 20;
const TRANSFERS: u64 = 4;
const INPATIENTS: u64 = 12;
const STUDIES: u64 = 20;
const LINES: u64 = 20;
const DOCUMENTS: u64 = 200;

/// The hospital's bookings are in its first slots, so that its days are full.
const BOOKED_PLACES: usize = 1_500;

/// The nation has about 2,000 patients on their way to a bed.
const PEOPLE_PER_TRANSFER: u32 = 60_000;

/// Where the measured staff work.
pub struct Workplaces {
    pub hospital: Clues,
    /// A clinic in the hospital's state. It is also the state's regulation centre.
    pub clinic: Clues,
    /// The date of a visit at the hospital, which its [`citizen`] has booked.
    pub date: String,
}

/// Returns one of the hospital's patients, in a country with this many people.
pub fn citizen(people: u32) -> PersonId {
    person_id(0, people)
}

impl GeneratedCountry {
    /// Adds the workplaces. The clinic has this many patients, if the country does.
    pub fn add_workplaces(&mut self, keys: &Keys, patients: u32) -> io::Result<Workplaces> {
        let (mut hospital, clinic) = choose_facilities()?;
        care::add_laboratory(&mut hospital);
        let zone = hospital.zone;
        let codes = [hospital.record.clues, clinic.record.clues];

        self.count_beds(ServiceId(0))?;
        let index = ServiceIndex::build(&self.ledger);
        let hospitals = self.covered_hospitals();
        let transfers = self.size.people / PEOPLE_PER_TRANSFER;
        self.repeat(transfers.into(), |country| {
            let near = *country.rng.pick(&hospitals);
            let person = person_id(country.rng.below(country.size.people), country.size.people);
            country.transfer(&index, keys, (country.next_covered_facility(near), person), near)
        })?;

        let first_service = ServiceId(self.ledger.service_count() as u32);
        let [hospital_id, clinic_id] = [0, 1].map(|step| FacilityId(self.size.facilities + step));
        self.add_facility(hospital, self.size.days)?;
        self.add_facility(clinic, self.size.days)?;
        self.count_beds(first_service)?;
        let centre = SetRegulationCentre { facility: clinic_id, enabled: true };
        self.apply(Operation::SetRegulationCentre(centre))?;

        for number in 0..patients.min(self.size.people) {
            self.register(keys, clinic_id, number, &patient(number).full_name)?;
        }
        for number in 0..PATIENTS {
            let name = format!("{} {SURNAME}", patient(number).full_name);
            self.register(keys, hospital_id, number, &name)?;
        }
        self.repeat_for_patients(REFERRALS, |country, person| {
            let slot = country.random_slot(false)?;
            if !country.is_covered(slot.facility) {
                return Err(io::Error::other("too few slots need no consent"));
            }
            let near = country.ledger.facility(slot.facility).map(|it| it.profile.position);
            let need = appointment_need(slot.specialty, near, country.now);
            country.refer(&index, keys, (hospital_id, person), need, Triage::Green)
        })?;
        self.repeat_for_patients(TRANSFERS, |country, person| {
            let near = *country.rng.pick(&hospitals);
            country.transfer(&index, keys, (hospital_id, person), near)
        })?;
        let visit = self.fill_hospital(keys, hospital_id)?;
        let index = ServiceIndex::build(&self.ledger);
        self.repeat_for_patients(TRANSFERS, |country, person| {
            country.transfer(&index, keys, (clinic_id, person), hospital_id)
        })?;

        let date = zone.to_local(visit).date.to_string();
        Ok(Workplaces { hospital: codes[0], clinic: codes[1], date })
    }

    /// Returns the facilities with wards that may treat everyone without a consent.
    fn covered_hospitals(&self) -> Vec<FacilityId> {
        let wards = self.ledger.services_from(ServiceId(0)).filter(|(_, it)| it.ward.is_some());
        let mut ids: Vec<_> =
            wards.map(|(_, ward)| ward.facility).filter(|id| self.is_covered(*id)).collect();
        ids.dedup();
        ids
    }

    /// Reports that three quarters of the beds are occupied, in each ward from `first` on.
    fn count_beds(&mut self, first: ServiceId) -> io::Result<()> {
        let wards = self.ledger.services_from(first).filter_map(|(id, service)| {
            match service.ward.as_ref()?.registered {
                Registered::Confirmed(beds) | Registered::Proposed(beds) => Some((id, beds)),
                Registered::Unknown => None,
            }
        });

        for (service, total) in wards.collect::<Vec<_>>() {
            let free = total.div_ceil(4);
            let occupied = total - free;
            let beds = Some(BedCount { free, occupied, open: total, ..BedCount::default() });
            self.apply(Operation::ConfirmCapacity(ConfirmCapacity { service, beds: total }))?;
            let count = CountBeds { service, beds, available: free, counted: None };
            self.apply(Operation::CountBeds(count))?;
        }
        Ok(())
    }

    /// Refers a patient from their facility to a bed, as `near` to a facility as possible.
    fn transfer(
        &mut self,
        index: &ServiceIndex,
        keys: &Keys,
        patient: (FacilityId, PersonId),
        near: FacilityId,
    ) -> io::Result<Done> {
        let (area, age) = (BedArea::General, AgeGroup::Adult);
        let kind = NeedKind::Bed { area, age, isolation: false, ventilator: false };
        let near = self.ledger.facility(near).map(|it| it.profile.position);
        let need = Need { kind, ..appointment_need(Specialty(0), near, self.now) };
        self.refer(index, keys, patient, need, Triage::Yellow)
    }

    fn register(
        &mut self,
        keys: &Keys,
        facility: FacilityId,
        number: u32,
        name: &str,
    ) -> io::Result<()> {
        let person = person_id(number, self.size.people);
        let field = DetailField::FullName;
        let value = keys.encrypt(Binding::Detail(person, field), name.as_bytes());
        let value = value.ok_or_else(|| io::Error::other("a name cannot be encrypted"))?;
        self.apply(Operation::PutDetails(PutDetails {
            person,
            set: vec![Detail { field, value }],
            clear: Vec::new(),
            add_only: Vec::new(),
            age: None,
        }))?;

        let registration =
            PutRegistration { person, facility, copy: None, remove: false, revoke_links: false };
        self.apply(Operation::PutRegistration(registration)).map(drop)
    }

    /// Adds the records at the hospital, and returns the start of the [`citizen`]'s visit.
    fn fill_hospital(&mut self, keys: &Keys, hospital: FacilityId) -> io::Result<Moment> {
        // The same draws fill the same slots, whatever the country's size.
        self.rng = SeededRng::new(SEED, 4);
        self.list_free_places();
        let ledger = &self.ledger;
        self.free
            .retain(|slot| ledger.agenda(slot.agenda).is_some_and(|it| it.facility == hospital));
        self.free.sort_unstable_by_key(|slot| ledger.slot_start_of(Place::Slot(*slot)));
        self.free.truncate(BOOKED_PLACES);

        let record = ledger.facility(hospital).ok_or_else(|| io::Error::other("no hospital"))?;
        let is_ward = |id: &ServiceId| ledger.service(*id).is_some_and(|it| it.ward.is_some());
        let wards: Vec<_> = record.services.iter().map(|(_, id)| *id).filter(is_ward).collect();

        let first = Place::Slot(self.random_slot(false)?.id);
        self.book_place(first, citizen(self.size.people))?;
        self.repeat_for_patients(STUDIES, |country, person| {
            let (study, visit) = (country.random_slot(true)?, country.random_slot(false)?);
            country.book_study(keys, person, study, visit)
        })?;
        self.repeat_for_patients(BOOKINGS, |country, person| {
            let slot = country.random_slot(false)?;
            country.book_place(Place::Slot(slot.id), person)
        })?;
        self.repeat_for_patients(TRANSFERS, |country, person| {
            let ward = *country.rng.pick(&wards);
            country.book_place(Place::Bed(ward), person)
        })?;
        self.repeat_for_patients(INPATIENTS, |country, person| {
            let ward = *country.rng.pick(&wards);
            let Done::Granted(bed) = country.book_place(Place::Bed(ward), person)? else {
                return Err(io::Error::other("no bed was granted"));
            };
            country.apply(Operation::Arrive(Arrive::now(bed.first)))
        })?;
        self.repeat_for_patients(LINES, |it, person| it.enter_line(person, hospital))?;
        self.repeat_for_patients(DOCUMENTS, |it, person| it.publish_document(person, hospital))?;

        self.list_free_places();
        Ok(self.ledger.slot_start_of(first))
    }

    /// Adds `count` records, each for a random patient of the hospital.
    fn repeat_for_patients(
        &mut self,
        count: u64,
        add: impl Fn(&mut Self, PersonId) -> io::Result<Done>,
    ) -> io::Result<()> {
        self.repeat(count, |country| {
            let person = person_id(country.rng.below(PATIENTS), country.size.people);
            add(country, person)
        })
    }

    fn book_place(&mut self, place: Place, person: PersonId) -> io::Result<Done> {
        self.apply(Operation::Hold(Hold::with_defaults(
            vec![place],
            HoldOrBook::Book,
            Some(person),
        )))
    }
}

/// Returns a hospital and a clinic of one state. They come from the end of the largest synthetic
/// country, so no generated one has their codes.
fn choose_facilities() -> io::Result<(Establishment, Establishment)> {
    let country = SyntheticCountry { seed: SEED, facilities: ESTABLISHMENTS_MAX };
    let covered = || {
        let all = (0..ESTABLISHMENTS_MAX).rev().map(move |index| country.establishment(index));
        all.filter(|it| it.record.profile.institution == institution())
    };
    let beds = |it: &Establishment| it.record.services.iter().filter_map(|it| it.beds).sum::<u32>();
    let missing = || io::Error::other("the synthetic country has no such facility");

    let hospital = covered().find(|it| beds(it) >= 120).ok_or_else(missing)?;
    let state = hospital.record.clues.state();
    let clinic = covered()
        .find(|it| it.record.profile.level == Level::First && it.record.clues.state() == state)
        .ok_or_else(missing)?;
    Ok((hospital, clinic))
}
