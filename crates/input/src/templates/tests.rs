//! Tests that each template reads back as the data that it lists, and that edits are found.

use super::*;
use crate::import::{ConfirmedBeds, Verdict, compare, service_rows};
use crate::medicines::read_stock;
use crate::shifts::{read_shift_template, read_shifts};
use crate::table::{TableError, Warnings};
use api::v1::{
    AgeGroup, BedArea, BedType, Capacity, Quotas, RegistrationStatus, Service, ServiceKind,
    Specialty,
};
use ledger::model::{Clues, Moment};

const CLUES: &str = "OCIMB000012";
const LANGUAGES: [Language; 2] = [Language::Es, Language::En];

fn service_name(code: &str) -> String {
    format!("facilities/{CLUES}/services/{code}")
}

fn hospital() -> (Facility, Vec<Capacity>) {
    let service = |code: &str, kind, status: ServiceStatus| Service {
        name: service_name(code),
        kind: Some(ServiceKind { kind: Some(kind) }),
        status: status.into(),
        ..Service::default()
    };
    let bed = BedType {
        area: BedArea::Intensive.into(),
        age_group: AgeGroup::Adult.into(),
        isolation: false,
        ventilator: true,
        censable: true,
    };
    let services = vec![
        service("uci", Kind::Bed(bed), ServiceStatus::Open),
        service("heart", Kind::Outpatient(Specialty::Cardiology.into()), ServiceStatus::Open),
        service("skin", Kind::Teleconsultation(Specialty::Dermatology.into()), ServiceStatus::Open),
        service("old", Kind::Outpatient(Specialty::Cardiology.into()), ServiceStatus::Closed),
    ];
    let facility = Facility {
        name: format!("facilities/{CLUES}"),
        display_name: "Hospital <Ejemplo> & Anexo".to_owned(),
        services,
        ..Facility::default()
    };
    let ward = Capacity {
        name: service_name("uci"),
        registered: 6,
        registration: RegistrationStatus::Confirmed.into(),
        ..Capacity::default()
    };
    (facility, vec![ward])
}

/// Returns the verdict on each service of a sheet, or the error of an invalid one.
fn verdicts(bytes: &[u8]) -> Result<Vec<Verdict>, TableError> {
    let (facility, wards) = hospital();
    let mut warnings = Warnings::default();
    let all = service_rows::read(bytes, Clues::parse(CLUES).ok(), &mut warnings)?;
    assert_eq!(warnings.to_english_text(), "");

    let records: Vec<_> = all.into_values().flatten().map(|(_, record)| record).collect();
    Ok(compare(&records, &facility, &ConfirmedBeds::of(&wards)))
}

fn verdicts_of_rows(rows: &str) -> Result<Vec<Verdict>, TableError> {
    let heading = "CLUES,Facility name,Service,Bed type,Beds,Age group,Ventilator,Specialty";
    verdicts(format!("{heading}\n{rows}\n").as_bytes())
}

#[test]
fn unedited_services_change_nothing() {
    for language in LANGUAGES {
        let bytes = services(language, &[hospital()]).expect("a workbook");
        assert_eq!(verdicts(&bytes).expect("a valid sheet"), vec![Verdict::Unchanged; 3]);
    }
}

#[test]
fn each_edited_service_gets_a_verdict() {
    let new = |similar: Option<&str>| Verdict::New { similar: similar.map(str::to_owned) };
    let other_kind = Verdict::Conflict(i18n::t!("setup-sheet-kind-fixed", code = "uci"));
    for (rows, expected) in [
        (",,UCI,intensive,8,adult,yes,", vec![Verdict::Beds { confirmed: Some(6) }]),
        (",,Piso 2,general,20,,,", vec![new(None)]),
        (",,uci,general,6,,,", vec![other_kind]),
        (",,old,,,,,cardiology", vec![Verdict::Closed]),
        (",,Corazón,,,,,cardiology", vec![new(Some("heart"))]),
        (",,Corazón,,,,,cardiology\n,,heart,,,,,cardiology", vec![new(None), Verdict::Unchanged]),
        (",,Piel,,,,,dermatology", vec![new(None)]),
    ] {
        assert_eq!(verdicts_of_rows(rows).expect(rows), expected, "{rows}");
    }
}

#[test]
fn invalid_service_rows_name_their_line() {
    for (rows, expected) in [
        (",,a,general,2,,,\n,,A,general,3,,,", "line 3: line 2 already has"),
        (",,a,general,many,,,", "line 2: Beds: "),
        ("OCIMB000012,Hospital,,,,,,", "has no services"),
    ] {
        let error = verdicts_of_rows(rows).expect_err(rows).to_string();
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn unedited_hours_keep_every_setting_of_a_shift() {
    let day = Shift {
        weekdays: vec![2, 3],
        from_minute: 480,
        until_minute: 840,
        slot_minutes: 15,
        buffer_minutes: 5,
        capacity: 2,
        every_weeks: 2,
        month_weeks: vec![1, 5],
        first_date: "2027-02-03".to_owned(),
        last_date: "2028-01-04".to_owned(),
        on_holidays: true,
        quotas: Some(Quotas { walk_in: 1, desk: 2, app: 3, first_visit: 4, follow_up: 5 }),
        practitioner: 10_442,
    };
    let night = Shift { from_minute: 1_200, until_minute: 120, ..day.clone() };
    let shifts = vec![day, night];
    let schedule =
        Schedule { service: service_name("heart"), shifts: shifts.clone(), ..Schedule::default() };
    let facilities = [(hospital().0, vec![schedule])];
    for language in LANGUAGES {
        let bytes = hours(language, &facilities).expect("a workbook");
        let mut warnings = Warnings::default();
        assert!(read_shifts(&bytes, None, &mut Warnings::default()).is_err());
        let read = read_shift_template(&bytes, None, &mut warnings).expect("a valid sheet");
        assert_eq!(read, BTreeMap::from([(service_name("heart"), shifts.clone())]));
        let expected = "rows that are skipped because they have no hours: 1";
        assert_eq!(warnings.to_english_text(), expected);
    }
}

#[test]
fn medicines_in_stock_must_be_counted_again() {
    let (pharmacy, _) = hospital();
    let claves = ["010.000.0104.00", "010.000.0106.00"];
    let catalogue = claves.map(|clave| Medicine {
        clave: clave.to_owned(),
        description: "Ejemplol".to_owned(),
        ..Medicine::default()
    });
    let now = Moment::from_seconds(1_800_000_000);
    for language in LANGUAGES {
        let mut warnings = Warnings::default();
        let mut read = |packs: BTreeMap<String, u32>| {
            let bytes = stock(language, &pharmacy.name, &catalogue, &packs).expect("a workbook");
            read_stock(&bytes, &pharmacy, now, &mut warnings)
        };
        assert_eq!(read(BTreeMap::new()).expect("a valid sheet").len(), 2);
        let error = read(BTreeMap::from([(claves[1].to_owned(), 7)])).expect_err("no count");
        let expected = format!("line 2: {}:", t!(language, "care-column-packs"));
        assert!(error.to_string().contains(&expected), "{error}");
        assert_eq!(warnings.to_english_text(), "");
    }
}
