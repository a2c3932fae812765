//! Sheets of appointments as clerks type them.

use super::*;
use api::v1;
use calendar::{Zone, rfc3339};

const SERVICE: &str = "facilities/OCIMB000123/services/c1";
const CURP: &str = "HEGG560427MVZRRL04";

fn clinic() -> Clinic {
    let kind = v1::service_kind::Kind::Outpatient(v1::Specialty::Cardiology.into());
    let service = v1::Service {
        name: SERVICE.to_owned(),
        kind: Some(v1::ServiceKind { kind: Some(kind) }),
        status: v1::ServiceStatus::Open.into(),
        ..Default::default()
    };
    let facility = v1::Facility {
        name: "facilities/OCIMB000123".to_owned(),
        time_zone: "America/Mexico_City".to_owned(),
        services: vec![service],
        ..Default::default()
    };
    let names = [(7, "Dra. Inés Muestra"), (8, "Dr. Raúl Muestra")].map(|(number, text)| {
        let shown = v1::DisplayName { text: text.to_owned(), ..Default::default() };
        (format!("{}/practitioners/{number}", facility.name), shown)
    });
    Clinic::new(&facility, names).expect("the time zone is known")
}

fn try_read(bytes: &[u8], warnings: &mut Warnings) -> Result<AppointmentSheet, TableError> {
    let now = rfc3339::parse("2027-01-01T12:00:00Z").expect("a time");
    AppointmentSheet::read(bytes, &clinic(), now, warnings)
}

fn read(text: &str) -> AppointmentSheet {
    try_read(text.as_bytes(), &mut Warnings::default()).expect("a sheet")
}

/// Reads a valid row with one more column.
fn with_cell(heading: &str, cell: &str) -> Option<AppointmentRow> {
    read(&format!("Fecha;Hora;Nombre;{heading}\n15/01/2027;9;Ana;{cell}")).appointments().pop()
}

fn local_start(row: &AppointmentRow) -> String {
    let start = api::time::moment("", &row.start_time.expect("a time")).expect("a valid time");
    rfc3339::format_local(start, Zone::MEXICO_CITY)[5..16].to_owned()
}

#[test]
fn start_is_read_and_each_assumption_is_reported() {
    for (cells, expected, has_warning) in [
        ("15/01/2027;9:10 hrs", Some("01-15T09:10"), false),
        ("vie 15-ene-27;4:30 p. m.", Some("01-15T16:30"), false),
        ("2027-01-15 00:00:00;9:00 - 9:20", Some("01-15T09:00"), false),
        ("2027-01-15T09:40:00;", Some("01-15T09:40"), false),
        ("15/01/2027;4:30", Some("01-15T16:30"), true),
        ("05/02/2027;9", Some("02-05T09:00"), true),
        ("02/05/2027;9;Eva\n02/15/2027;9", Some("02-05T09:00"), true),
        ("2027-01-15 10:00;9:00", None, false),
        ("15/01/2027;", None, false),
        (";9:00", None, false),
    ] {
        let mut warnings = Warnings::default();
        let text = format!("Fecha;Hora;Paciente\n{cells};Ana");
        let rows = try_read(text.as_bytes(), &mut warnings).expect(cells).appointments();

        assert_eq!(rows.first().map(local_start).as_deref(), expected, "{cells}");
        assert_eq!(!warnings.texts().is_empty(), has_warning, "{cells}");
    }
}

#[test]
fn service_and_practitioner_must_be_unambiguous() {
    for (cell, expected) in [("CARDIOLOGIA", Some(SERVICE)), ("C1", Some(SERVICE)), ("Piel", None)]
    {
        assert_eq!(with_cell("Servicio", cell).map(|it| it.service).as_deref(), expected, "{cell}");
    }
    for (cell, expected) in
        [("dra ines", Some(7)), ("Muestra, R.", Some(8)), ("9", Some(9)), ("Dr. Muestra", None)]
    {
        assert_eq!(with_cell("Médico", cell).map(|it| it.practitioner), expected, "{cell}");
    }
}

#[test]
fn filler_is_no_curp_but_a_mistyped_one_is_rejected() {
    for (cell, expected) in [
        ("hegg 560427 mvzrrl04", Some(CURP)),
        ("no tiene", Some("")),
        ("XEXX010101HNEXXXA4", Some("")),
        ("HEGG560427MVZ", None),
    ] {
        assert_eq!(with_cell("CURP", cell).map(|it| it.curp).as_deref(), expected, "{cell}");
    }
}

#[test]
fn phone_and_birth_date_are_read_or_left_out() {
    let details = |heading, cell| with_cell(heading, cell).and_then(|it| it.details).expect(cell);
    for cell in ["(951) 555-0101", "044 951 555 0101", "cel: 9515550101 / 9515550102"] {
        assert_eq!(details("Tel.", cell).phone, "+529515550101", "{cell}");
    }
    for (cell, expected) in
        [("3/4/56", "1956-04-03"), ("3/4/40", "1940-04-03"), ("3/4/20", "2020-04-03"), ("70", "")]
    {
        assert_eq!(details("F. Nac.", cell).birth_date, expected, "{cell}");
    }
}

#[test]
fn every_row_gets_a_verdict_under_its_line() {
    let sheet = read(
        "Agenda de enero\n\
         Fecha,Hora,Nombre,Apellidos,Teléfono,Estatus\n\
         15/01/2027,8:00,LIBRE,,,\n\
         15/01/2027,8:20,COMIDA,,,\n\
         15/01/2027,8:40,Muestra,Luis,,,,9\n\
         15/01/2027,9:00,Ana,Muestra,555,\n\
         15/01/2027,9:20,,,9515550101,\n",
    );
    let booked = AppointmentRowResult { verdict: RowVerdict::Booked.into(), ..Default::default() };

    let report = sheet.into_report(vec![booked], Language::En).expect("one row was sent");

    let verdicts: Vec<_> = report.iter().map(|row| (row.line, row.result.verdict())).collect();
    let expected = [
        (3, RowVerdict::Skipped),
        (4, RowVerdict::Skipped),
        (5, RowVerdict::Rejected),
        (6, RowVerdict::Booked),
        (7, RowVerdict::Rejected),
    ];
    assert_eq!(verdicts, expected);
    assert_eq!(report[3].name, "Ana Muestra");
    assert!(report.iter().all(|row| row.result.remarks.len() == 1));
}

#[test]
fn status_cancels_a_row_or_adds_a_remark() {
    assert!(with_cell("Estatus", "Cita cancelada").expect("a valid row").cancelled);

    let sheet = read("Fecha;Hora;Nombre;Estatus\n15/01/2027;9;Ana Muestra;reprogramada");
    assert!(!sheet.appointments()[0].cancelled);
    assert_eq!(sheet.rows[0].remarks.len(), 1);
}

#[test]
fn oversized_sheet_is_rejected_whole() {
    let text = format!("Fecha,Nombre\n{}", ",A\n".repeat(IMPORTED_APPOINTMENTS_MAX + 1));
    let result = try_read(text.as_bytes(), &mut Warnings::default());
    assert!(matches!(result, Err(TableError::InvalidLines(_))));
}

#[test]
fn every_column_of_the_template_is_read() {
    for language in [Language::Es, Language::En] {
        let template = clinic().template(language).expect("a workbook");
        let warnings = table::read::<Column>(&template, |_, _| ()).expect("it has the columns");
        assert_eq!(warnings.to_english_text(), "");
    }
}
