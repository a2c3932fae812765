//! What a row says about its patient, and whether they will come.

use super::{book, check, read};
use api::v1::{AppointmentRow, VisitType};

const BOOKED: &str = "01-15 09:00 7 Ana Muestra";

fn row(heading: &str, cell: &str) -> String {
    format!("Fecha;Hora;Médico;Nombre;{heading}\n15/01/2027;9;7;Ana Muestra;{cell}")
}

fn named(name: &str) -> String {
    format!("Fecha;Hora;Médico;Nombre;Exp\n15/01/2027;9;7;{name};12/26")
}

/// Reads a valid row with one more column.
fn with_cell(heading: &str, cell: &str) -> Option<AppointmentRow> {
    read(row(heading, cell), "").appointments().pop()
}

#[test]
fn remark_cancels_a_visit_only_if_it_is_clear() {
    for (heading, cell, expected) in [
        ("Estatus", "CONFIRMADA", BOOKED),
        ("Estatus", "sin confirmar", BOOKED),
        ("Estatus", "SE CANCELÓ", "Cancelled"),
        ("Estatus", "PACIENTE CANCELA", "Cancelled"),
        ("Estatus", "Cita cancelada por lluvia", "Cancelled"),
        ("Estatus", "FALLECIÓ", "Cancelled"),
        ("Estatus", "reprogramada", "?note:reprogramada"),
        ("Estatus", "no cancelar", "?note:no-cancelar"),
        ("Estatus", "NC", "?note:nc"),
        ("Estatus", "✓", "?note:✓"),
        ("Estado", "Oaxaca", BOOKED),
        ("Observaciones", "CANCELÓ", "Cancelled"),
        ("Observaciones", "canceló la anterior", "?note:cancelo-la-anterior"),
        ("Observaciones", "falleció su esposo", "?note:fallecio-su-esposo"),
        ("Observaciones", "NO VINO, se reagendó al 11", "?note:no-vino-se-reagendo-al"),
        ("Observaciones", "CANC.", "?note:canc"),
        ("Observaciones", "RIP", "?note:rip"),
        ("Observaciones", "pospuesta", "?note:pospuesta"),
        ("Observaciones", "avisó que no puede", "?note:aviso-que-no-puede"),
        ("Observaciones", "error, no es de aquí", "?notes"),
        ("Observaciones", "hospitalizado", "?notes"),
        ("Observaciones", "confirmó, pero se fue a EU", "?notes"),
        ("Observaciones", "X", "?notes"),
        ("Observaciones", "20/01", "?notes"),
        ("Observaciones", "trae estudios", BOOKED),
        ("Observaciones", "sin confirmar, ayuno de 8 horas", BOOKED),
        ("Motivo", "presión baja, cambio de sonda, cáncer", BOOKED),
        ("¿Canceló?", "X", "?note:cancelo-x"),
        ("¿Canceló?", "no", BOOKED),
        ("Otros", "ya no viene", "?note:otros-ya-no-viene"),
    ] {
        check(row(heading, cell), "", &[expected]);
    }

    check(row("Estatus", "NC"), "note:nc=book", &[BOOKED]);
    check(row("Estatus", "NC"), "note:nc=skip", &["Cancelled"]);
    assert!(with_cell("Estatus", "cancelada").expect("it is checked for a booking").cancelled);
}

#[test]
fn remark_is_separated_from_the_name() {
    for (name, expected) in [
        ("Ana Muestra (CANCELÓ)", "Cancelled"),
        ("Ana Muestra SE CANCELÓ", "Cancelled"),
        ("Ana Muestra NO VINO", "?note:no-vino"),
        ("CANCELADA Ana Muestra", "?patient:cancelada-ana-muestra"),
        ("Ana (mamá de Luis) Muestra", "?notes"),
        ("Ana Muestra - confirmó", BOOKED),
        ("Ana Cancela Muestra", "01-15 09:00 7 Ana Cancela Muestra"),
    ] {
        check(named(name), "", &[expected]);
    }
}

#[test]
fn note_about_a_slot_is_no_patient() {
    for name in
        ["NO CITAR", "Visita domiciliaria", "SESIÓN MÉDICA", "Urgencias", "---", "XXX", "CANCELÓ"]
    {
        check(named(name), "", &["NotAppointment"]);
    }

    check(named("Inventario"), "", &["?patient:inventario"]);
    check(named("Junta con supervisión"), "patient:junta-con-supervision=no", &["NotAppointment"]);
    check(named("Lupita"), "patient:lupita=yes", &["01-15 09:00 7 Lupita"]);
}

#[test]
fn unknown_notes_share_one_question_that_quotes_them() {
    let text = format!("{}\n15/01/2027;10;7;Eva Muestra;se fue a EU", row("Notas", "es sorda"));

    check(&text, "", &["?notes", "?notes"]);
    check(&text, "notes=book", &[BOOKED, "01-15 10:00 7 Eva Muestra"]);
    check(&text, "notes=skip", &["Cancelled", "Cancelled"]);
    check(&text, "notes=each note:es-sorda=book", &[BOOKED, "?note:se-fue-a-eu"]);

    let questions = read(&text, "").questions;
    let question = questions.iter().find(|it| it.key == "notes").expect("it is asked");
    assert!(question.detail.get(i18n::Language::En).contains("es sorda · se fue a EU"));
}

#[test]
fn cell_with_two_patients_is_not_one_patient() {
    check(named("Ana Muestra / Eva Prueba"), "", &["Invalid"]);
    check(named("Ana Muestra y Eva Prueba"), "", &["?patient:ana-muestra-y-eva-prueba"]);
    check(named("Ana Muestra y Prueba"), "", &["01-15 09:00 7 Ana Muestra y Prueba"]);
}

#[test]
fn struck_through_rows_are_asked_about_once() {
    let rows = "Fecha;Hora;Paciente\n2027-01-15;9:00;~Ana Muestra\n2027-01-15;~9:15;Eva Muestra";
    let file = book(&[("Inés", rows)]);

    check(&file, "", &["?struck", "?struck"]);
    check(&file, "struck=skip", &["Cancelled", "Cancelled"]);
    check(&file, "struck=book", &[BOOKED, "01-15 09:15 7 Eva Muestra"]);
}

#[test]
fn other_visits_of_a_dead_patient_are_asked_about() {
    let text = "Fecha;Hora;Médico;Nombre;Notas\n\
                15/12/2026;9;7;ANA MUESTRA;falleció\n15/01/2027;9;7;Ana Muestra;";

    check(text, "", &["Past", "?dead:ana-muestra"]);
}

#[test]
fn notes_are_stored_with_the_reason() {
    let stored = |cells: &str| {
        let row = with_cell("Motivo;Observaciones;Domicilio", cells).expect("a valid row");
        (row.visit_type(), row.reason)
    };

    assert_eq!(stored("1a vez;en ayunas;Calle 1"), (VisitType::FirstVisit, "en ayunas".into()));
    assert_eq!(stored("Control;en ayunas;").1, "Control. en ayunas");
    assert_eq!(stored(&format!("Control;{};", "ayuno ".repeat(420))).1, "Control");
}

#[test]
fn filler_is_no_curp_but_a_mistyped_one_is_rejected() {
    for (cell, expected) in [
        ("hegg 560427 mvzrrl04", Some("HEGG560427MVZRRL04")),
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
fn birth_dates_follow_their_own_column() {
    let births = |first: &str, second: &str| {
        let rows = format!(
            "Fecha;Hora;Nombre;Nacimiento\n\
             15/01/2027;9:00;Ana Muestra;{first}\n15/01/2027;9:15;Eva Muestra;{second}"
        );
        let rows = read(book(&[("Inés", &rows)]), "").appointments().into_iter();
        Vec::from_iter(rows.map(|row| row.details.expect("details").birth_date))
    };

    assert_eq!(births("3/4/1956", "4/25/1960"), ["1956-03-04", "1960-04-25"]);
    assert_eq!(births("1986-03-04", "25/4/1960"), ["", "1960-04-25"]);
}
