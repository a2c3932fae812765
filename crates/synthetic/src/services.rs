//! Generates a facility's services: beds by type, and weekly consultation schedules.

use super::establishment::WeeklySchedule;
use super::names::FacilityKind;
use super::rng::SeededRng;
use calendar::{LocalTime, Weekday, Weekdays, WeeklyPattern};
use ledger::model::{AgeGroup, BedArea, BedType, ServiceCode, ServiceKind, Specialty};
use ledger::operations::PutService;

/// The services of a facility.
#[derive(Clone, Debug, Default)]
pub struct ServiceSet {
    /// The service records.
    pub services: Vec<PutService>,
    /// The weekly schedules of the appointment services.
    pub patterns: Vec<WeeklySchedule>,
}

const fn bed(area: BedArea, age: AgeGroup) -> BedType {
    BedType { age, ..BedType::standard(area) }
}

const fn non_census_bed(area: BedArea, age: AgeGroup) -> BedType {
    BedType { censable: false, ..bed(area, age) }
}

const fn ventilator_bed(area: BedArea, age: AgeGroup) -> BedType {
    BedType { ventilator: true, ..non_census_bed(area, age) }
}

/// A ward's code, its bed type, its share of the hospital's beds per thousand, and the minimum
/// number of beds that a hospital needs to have this ward. Intensive, emergency, labour and newborn
/// beds are not censable (not counted as inpatient beds in the hospital census).
type WardTemplate = (&'static str, BedType, u32, u32);

const WARD_TEMPLATES: [WardTemplate; 12] = [
    ("bed-general-adult", bed(BedArea::General, AgeGroup::Adult), 560, 0),
    ("bed-general-paediatric", bed(BedArea::General, AgeGroup::Paediatric), 120, 15),
    ("bed-emergency", non_census_bed(BedArea::Emergency, AgeGroup::Any), 110, 0),
    ("bed-labour", non_census_bed(BedArea::Labour, AgeGroup::Adult), 60, 12),
    ("bed-newborn", non_census_bed(BedArea::Newborn, AgeGroup::Paediatric), 40, 25),
    ("bed-intensive-adult", ventilator_bed(BedArea::Intensive, AgeGroup::Adult), 60, 30),
    ("bed-intensive-paediatric", ventilator_bed(BedArea::Intensive, AgeGroup::Paediatric), 25, 90),
    ("bed-intermediate", non_census_bed(BedArea::Intermediate, AgeGroup::Adult), 30, 90),
    (
        "bed-isolation",
        BedType { isolation: true, ..bed(BedArea::General, AgeGroup::Adult) },
        25,
        60,
    ),
    (
        "bed-neonatal-intensive",
        ventilator_bed(BedArea::NeonatalIntensive, AgeGroup::Paediatric),
        35,
        80,
    ),
    ("bed-burns", bed(BedArea::Burns, AgeGroup::Any), 15, 180),
    ("bed-psychiatric", bed(BedArea::Psychiatric, AgeGroup::Adult), 20, 150),
];

/// Specialties of hospitals and clinics: the service code, and the specialty's number in the API's
/// `Specialty` enum.
const SPECIALTIES: [(&str, u16); 14] = [
    ("internal-medicine", 3),
    ("paediatrics", 4),
    ("gynaecology", 5),
    ("general-surgery", 6),
    ("orthopaedics", 7),
    ("cardiology", 8),
    ("dermatology", 9),
    ("endocrinology", 10),
    ("neurology", 17),
    ("ophthalmology", 19),
    ("psychiatry", 22),
    ("clinical-psychology", 23),
    ("urology", 25),
    ("clinical-nutrition", 42),
];

/// The start and end hours of the usual shifts: morning, afternoon and short morning.
const SHIFT_HOURS: [[u32; 2]; 3] = [[8, 14], [14, 20], [9, 13]];

/// Generates the services of a facility of this kind.
pub fn service_set(facility_kind: FacilityKind, urban: bool, rng: &mut SeededRng) -> ServiceSet {
    let mut service_set = ServiceSet::default();
    match facility_kind {
        FacilityKind::FirstLevel => add_primary_care(&mut service_set, urban, rng),
        FacilityKind::Clinic => add_specialists(&mut service_set, 4, rng),
        FacilityKind::CommunityHospital => {
            add_wards(&mut service_set, rng.between(10, 30));
            add_specialists(&mut service_set, 3, rng);
        }
        FacilityKind::GeneralHospital => {
            let beds = *rng.pick(&[34, 45, 60, 60, 72, 90, 120, 144, 180, 200]);
            add_wards(&mut service_set, beds);
            add_specialists(&mut service_set, 5, rng);
        }
        FacilityKind::ThirdLevel => {
            add_wards(&mut service_set, rng.between(180, 450));
            add_specialists(&mut service_set, 10, rng);
        }
    }
    service_set
}

fn add_primary_care(service_set: &mut ServiceSet, urban: bool, rng: &mut SeededRng) {
    let (code, number) = if urban { ("family-medicine", 2) } else { ("general-practice", 1) };
    let rooms = if urban { rng.between(1, 6) } else { 1 };
    let kind = ServiceKind::Outpatient(Specialty(number));
    add_scheduled_service(service_set, code, kind, Weekdays::WORKING, SHIFT_HOURS[0], 20, rooms);
    if urban && rng.percent_chance(60) {
        add_schedule(service_set, code, Weekdays::WORKING, SHIFT_HOURS[1], 20, rooms);
    }
    if rng.percent_chance(25) {
        let kind = ServiceKind::Outpatient(Specialty(36));
        add_scheduled_service(
            service_set,
            "dentistry",
            kind,
            Weekdays::WORKING,
            SHIFT_HOURS[0],
            30,
            1,
        );
    }
    if rng.percent_chance(30) {
        let kind = ServiceKind::Teleconsultation(Specialty(number));
        let days = Weekdays::NONE.with(Weekday::Tuesday).with(Weekday::Thursday);
        add_scheduled_service(
            service_set,
            &format!("tele-{code}"),
            kind,
            days,
            SHIFT_HOURS[2],
            20,
            1,
        );
    }
}

fn add_specialists(service_set: &mut ServiceSet, count: u32, rng: &mut SeededRng) {
    let first = rng.below(14);
    for nth in 0..count {
        let (code, number) = SPECIALTIES[((first + nth) % 14) as usize];
        let shift = SHIFT_HOURS[rng.weighted_index([6, 3, 1].into_iter())];
        let kind = ServiceKind::Outpatient(Specialty(number));
        add_scheduled_service(
            service_set,
            code,
            kind,
            Weekdays::WORKING,
            shift,
            30,
            rng.between(1, 3),
        );
        if rng.percent_chance(20) {
            let kind = ServiceKind::Teleconsultation(Specialty(number));
            let days = Weekdays::NONE.with(Weekday::Monday).with(Weekday::Friday);
            add_scheduled_service(
                service_set,
                &format!("tele-{code}"),
                kind,
                days,
                SHIFT_HOURS[2],
                20,
                1,
            );
        }
    }
}

fn add_wards(service_set: &mut ServiceSet, beds: u32) {
    for (code, kind, share, min_beds) in WARD_TEMPLATES {
        if beds >= min_beds {
            let beds = (beds * share / 1_000).max(1);
            service_set
                .services
                .push(PutService::new(code, ServiceKind::Bed(kind)).with_beds(beds));
        }
    }
}

fn add_scheduled_service(
    service_set: &mut ServiceSet,
    code: &str,
    kind: ServiceKind,
    days: Weekdays,
    shift: [u32; 2],
    minutes: u32,
    rooms: u32,
) {
    service_set.services.push(PutService::new(code, kind));
    add_schedule(service_set, code, days, shift, minutes, rooms);
}

fn add_schedule(
    service_set: &mut ServiceSet,
    code: &str,
    days: Weekdays,
    shift: [u32; 2],
    minutes: u32,
    rooms: u32,
) {
    let hour = |hour| LocalTime::new(hour, 0, 0).expect("shift hours are valid times");
    service_set.patterns.push(WeeklySchedule {
        service: service_code(code),
        weekly: WeeklyPattern {
            days,
            opening: hour(shift[0]),
            closing: hour(shift[1]),
            step_seconds: minutes * 60,
            length_seconds: minutes * 60,
            capacity: u8::try_from(rooms).unwrap_or(1),
        },
    });
}

fn service_code(code: &str) -> ServiceCode {
    ServiceCode::parse(code).expect("service codes are lower-case letters and hyphens")
}
