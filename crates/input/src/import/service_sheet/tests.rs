//! Tests of reading service sheets, and of comparing them with a cluster.

use super::{ConfirmedBeds, SAMPLE_CLUES, template};
use crate::import::{Catalogue, Diagnostic, DiagnosticKind, ExistingFacilities};
use crate::table::workbook;
use api::convert::catalogue::facility_record;
use api::v1::{Facility, FacilityStatus, Service, ServiceStatus};
use i18n::Language;
use ledger::model::{Level, Moment};
use ledger::operations::PutFacility;

const CLUES: &str = "OCIMB000012";

const HEADING: &str = "CLUES,Facility name,Level of care,Municipality code,Latitude,Longitude,\
    Service,Bed type,Beds,Age group,Ventilator,Specialty,Teleconsultation";

/// The cells that describe the hospital, and the same cells left empty.
const HOSPITAL_CELLS: &str = "OCIMB000012,Sample Hospital,second,67,17.06,-96.72";
const EMPTY_HOSPITAL_CELLS: &str = "OCIMB000012,,,,,";

fn read(rows: &[(&str, &str)]) -> Catalogue {
    let lines = rows.iter().map(|(facility, service)| format!("{facility},{service}\n"));
    let text = format!("{HEADING}\n{}", String::from_iter(lines));
    Catalogue::read(text.as_bytes(), Moment::ZERO).expect("a table")
}

/// Returns each diagnostic as `LINE CODE`, followed by the column of a rejection.
fn diagnostic_summaries(catalogue: &Catalogue) -> Vec<String> {
    let describe = |Diagnostic { line, kind, .. }: &Diagnostic| match kind {
        DiagnosticKind::Warned(warning) => format!("{line} {}", warning.code()),
        DiagnosticKind::Skipped(skip) => format!("{line} {}", skip.code()),
        DiagnosticKind::Rejected(rejection) => {
            format!("{line} {} {}", rejection.code(), catalogue.heading(rejection).unwrap_or("-"))
        }
    };
    catalogue.diagnostics.iter().map(describe).collect()
}

fn services(catalogue: &Catalogue) -> Vec<(&str, Option<u32>)> {
    let services = catalogue.facilities.iter().flat_map(|(_, facility)| &facility.services);
    services.map(|service| (service.code.as_str(), service.beds)).collect()
}

#[test]
fn rows_in_any_order_become_one_facility_with_confirmed_beds() {
    let catalogue = read(&[
        (EMPTY_HOSPITAL_CELLS, ",UCI,6 camas,Adultos,Sí,,no"),
        (HOSPITAL_CELLS, "Medicina Interna,general,40,todas,,,"),
        (HOSPITAL_CELLS, ",,0,,,Cardiología,"),
        (EMPTY_HOSPITAL_CELLS, ",-,,,,dermatology,x"),
    ]);
    assert_eq!(diagnostic_summaries(&catalogue), [""; 0]);
    let expected = [
        ("bed-intensive-adult-ventilator", Some(6)),
        ("medicina-interna", Some(40)),
        ("cardiology", None),
        ("tele-dermatology", None),
    ];
    assert_eq!(services(&catalogue), expected);
    let [(3, facility)] = &catalogue.facilities[..] else { panic!("{:?}", catalogue.facilities) };
    assert_eq!((facility.profile.level, facility.profile.municipality), (Level::Second, 20_067));
    assert!(facility.services.iter().all(|service| service.confirmed == service.beds.is_some()));
}

#[test]
fn invalid_cell_is_reported_with_its_line_and_column() {
    for (facility, service, expected) in [
        (EMPTY_HOSPITAL_CELLS, ",intensive,,,,,", "invalid Beds"),
        (EMPTY_HOSPITAL_CELLS, ",intensive,0,,,,", "invalid Beds"),
        (EMPTY_HOSPITAL_CELLS, ",intensive,10001,,,,", "invalid Beds"),
        (EMPTY_HOSPITAL_CELLS, ",intensive,1.5,,,,", "invalid Beds"),
        (EMPTY_HOSPITAL_CELLS, ",hammock,4,,,,", "invalid Bed type"),
        (EMPTY_HOSPITAL_CELLS, "Floor 2,,4,,,,", "invalid Bed type"),
        (EMPTY_HOSPITAL_CELLS, ",intensive,4,old,,,", "invalid Age group"),
        (EMPTY_HOSPITAL_CELLS, ",intensive,4,,3,,", "invalid Ventilator"),
        (EMPTY_HOSPITAL_CELLS, ",intensive,4,,#REF!,,", "formula-error Ventilator"),
        (EMPTY_HOSPITAL_CELLS, ",intensive,4,,,cardiology,", "invalid Specialty"),
        (EMPTY_HOSPITAL_CELLS, ",intensive,4,,,,yes", "invalid Teleconsultation"),
        (EMPTY_HOSPITAL_CELLS, ",,4,,,cardiology,", "invalid Beds"),
        (EMPTY_HOSPITAL_CELLS, ",,,,,cirugía,", "invalid Specialty"),
        (EMPTY_HOSPITAL_CELLS, "¿?,intensive,4,,,,", "invalid Service"),
        (EMPTY_HOSPITAL_CELLS, ",general,4,,,,", "conflict Service"),
        ("OCIMB000012,Another,,,,", ",intensive,4,,,,", "conflict Facility name"),
        ("OCIMB000012,,,,18,", ",intensive,4,,,,", "conflict Latitude"),
        ("OCIMB000024,,,,,", ",intensive,4,,,,", "missing Facility name"),
        (",,,,,", ",intensive,4,,,,", "missing CLUES"),
    ] {
        let catalogue = read(&[(HOSPITAL_CELLS, ",general,40,,,,"), (facility, service)]);
        assert_eq!(
            diagnostic_summaries(&catalogue),
            [format!("3 {expected}")],
            "{facility},{service}"
        );
    }
}

#[test]
fn services_past_the_limit_are_rejected_once() {
    let names: Vec<String> = (0..300).map(|n| format!("Room {n},,,,,cardiology,")).collect();
    let rows: Vec<_> = names.iter().map(|service| (HOSPITAL_CELLS, service.as_str())).collect();
    assert_eq!(diagnostic_summaries(&read(&rows)), ["258 conflict Service"]);
}

#[test]
fn catalogue_without_bed_types_warns_of_service_columns() {
    let text = format!("CLUES,UNIDAD,ESPECIALIDAD,CAMAS\n{CLUES},Hospital,Pediatría,9\n");
    let catalogue = Catalogue::read(text.as_bytes(), Moment::ZERO).expect("a table");
    assert_eq!(services(&catalogue), [("bed-general", None)]);
    assert!(catalogue.warnings.to_english_text().contains(r#""CAMAS", "ESPECIALIDAD""#));
}

#[test]
fn templates_are_valid_but_their_samples_are_skipped() {
    for language in [Language::Es, Language::En] {
        let csv = String::from_utf8(template::to_csv(language).expect("CSV")).expect("UTF-8");
        for bytes in [template::to_workbook(language).expect("a workbook"), csv.clone().into()] {
            let catalogue = Catalogue::read(&bytes, Moment::ZERO).expect("a table");
            assert_eq!(
                diagnostic_summaries(&catalogue),
                ["2 sample", "3 sample", "4 sample", "5 sample"]
            );
            assert_eq!((catalogue.facilities.len(), catalogue.warnings.texts().len()), (0, 0));
        }
        let filled = Catalogue::read(csv.replace(SAMPLE_CLUES, CLUES).as_bytes(), Moment::ZERO)
            .expect("a table");
        assert_eq!((diagnostic_summaries(&filled), services(&filled).len()), (vec![], 4));
    }
}

#[test]
fn every_choice_of_a_template_is_a_distinct_service() {
    for language in [Language::Es, Language::En] {
        let mut columns = template::columns(language);
        let areas = columns[9].choices.clone();
        let specialties = columns[14].choices.clone();
        let count = areas.len() + specialties.len();
        columns[0].cells = vec![CLUES; count];
        columns[8..].iter_mut().for_each(|column| column.cells.clear());
        columns[10].cells = vec!["5"; areas.len()];
        columns[14].cells = [vec![""; areas.len()], specialties].concat();
        columns[9].cells = areas;
        let bytes = workbook::write(["a", "b"], &columns).expect("a workbook");
        let catalogue = Catalogue::read(&bytes, Moment::ZERO).expect("a table");
        assert_eq!((diagnostic_summaries(&catalogue), services(&catalogue).len()), (vec![], count));
    }
}

/// Returns the facility as the cluster would have it after an import.
fn stored_facility(row: &PutFacility) -> Facility {
    let record = facility_record(row);
    let service = |service: &api::v1::ServiceRecord| Service {
        name: service_name(&service.code),
        kind: service.kind,
        status: ServiceStatus::Open.into(),
        ..Service::default()
    };
    Facility {
        name: format!("facilities/{CLUES}"),
        institution: api::names::institution_name(row.profile.institution),
        status: FacilityStatus::Open.into(),
        services: record.services.iter().map(service).collect(),
        display_name: record.display_name,
        level: record.level,
        position: record.position,
        municipality: record.municipality,
        time_zone: record.time_zone,
        ..Facility::default()
    }
}

fn service_name(code: &str) -> String {
    format!("facilities/{CLUES}/services/{code}")
}

#[test]
fn edited_sheet_is_compared_with_the_cluster() {
    let original = read(&[(HOSPITAL_CELLS, "Ward,general,40,,,,")]);
    let mut facility = stored_facility(&original.facilities[0].1);
    let beds = |count| ConfirmedBeds([(service_name("ward"), count)].into());
    let compare = |facility: &Facility, confirmed: &ConfirmedBeds, row: (&str, &str)| {
        let mut catalogue = read(&[row]);
        let existing = ExistingFacilities::new(vec![facility.clone()]);
        let to_confirm = catalogue.plan_services(&existing, confirmed);
        (diagnostic_summaries(&catalogue).join(", "), catalogue.unchanged_count, to_confirm)
    };
    let none = ConfirmedBeds::default;
    for (row, finding, unchanged, to_confirm) in [
        ((HOSPITAL_CELLS, "Ward,general,40,,,,"), "", 1, none()),
        (("OCIMB000012,Sample Hospital,,,,", "Ward,general,40,,,,"), "", 1, none()),
        (("OCIMB000012,Another,,,,", "Ward,general,40,,,,"), "2 renamed", 0, none()),
        ((HOSPITAL_CELLS, "Ward,general,35,,,,"), "2 beds-changed", 0, beds(35)),
        (
            (HOSPITAL_CELLS, "Floor,general,40,,,,"),
            "2 service-omitted, 2 service-similar",
            0,
            none(),
        ),
        ((HOSPITAL_CELLS, "Ward,intensive,40,,,,"), "2 conflict Service", 1, none()),
    ] {
        let expected = (finding.to_owned(), unchanged, to_confirm);
        assert_eq!(compare(&facility, &beds(40), row), expected, "{row:?}");
    }
    // If the stored number of beds was never confirmed, the import replaces it, so no separate
    // confirmation is needed.
    let row = (HOSPITAL_CELLS, "Ward,general,35,,,,");
    assert_eq!(compare(&facility, &none(), row), (String::new(), 0, none()));
    let renamed = (HOSPITAL_CELLS, "Floor,general,40,,,,");
    assert_eq!(
        compare(&facility, &none(), renamed),
        ("2 service-omitted, 2 service-similar".to_owned(), 0, none())
    );
    facility.services[0].status = ServiceStatus::Closed.into();
    assert_eq!(compare(&facility, &beds(40), row), ("2 service-closed".to_owned(), 1, none()));
}
