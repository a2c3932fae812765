//! Whose appointments a row, a column or a tab has.

use super::{book, check, read, try_read};

const VISIT: &str = "Fecha;Hora;Paciente\n15/01/2027;13:30;Ana Muestra";

#[test]
fn tab_names_its_doctor_or_raises_a_question() {
    for (name, title, expected) in [
        ("DRA INES", "", "7"),
        ("Dr. Raúl (vesp)", "", "8"),
        ("PRUEBA dental", "", "9"),
        ("Inés 2027", "", "7"),
        ("DR JULIO", "", "9"),
        ("ENERO", "Agenda de enero - Dr. Raúl Muestra", "8"),
        ("Dental", "Hospital General Dr. Julio Prueba", "0"),
        ("Dr. Muestra", "", "?"),
        ("Dra. Ortega", "", "?"),
        ("JULIO", "", "?"),
        ("Consultorio 2", "", "?"),
        ("Dra. Inés", "Agenda del Dr. Raúl", "?"),
    ] {
        let file = book(&[(name, &format!("{title}\n{VISIT}"))]);
        let visit = |doctor| format!("01-15 13:30 {doctor} Ana Muestra");

        if expected == "?" {
            check(&file, "", &["?tab:1"]);
        } else {
            check(&file, "", &[&visit(expected)]);
        }
        check(&file, "tab:1=7", &[&visit("7")]);
        check(&file, "tab:1=skip", &[]);
    }
}

#[test]
fn every_tab_is_read_or_reported() {
    let phones = "Nombre;Teléfono\nAna Muestra;9515550101";
    let file = book(&[("Inés", VISIT), ("Teléfonos", phones), ("(Raúl)", VISIT), ("Raúl", VISIT)]);

    check(&file, "", &["01-15 13:30 7 Ana Muestra", "01-15 13:30 8 Ana Muestra"]);
    let (sheet, warnings) = try_read(&file, "").expect("a book");
    assert_eq!(sheet.lines.len(), 8);
    assert_eq!(warnings.to_english_text().matches("(2 rows) is not imported").count(), 2);
    assert_eq!(read(&file, "tab:3=8").appointments().len(), 3);
}

#[test]
fn doctor_or_service_that_fits_none_or_several_is_asked_about() {
    let row = |heading: &str, cell: &str| {
        format!("Fecha;Hora;Paciente;{heading}\n15/01/2027;13:30;Ana Muestra;{cell}")
    };
    for (cell, doctor) in [("dra ines", 7), ("Muestra, R.", 8), ("12", 12)] {
        check(row("Médico", cell), "", &[&format!("01-15 13:30 {doctor} Ana Muestra")]);
    }
    check(row("Médico", "Dr. Muestra"), "", &["?doctor:dr-muestra"]);
    check(row("Médico", "Dr. Muestra"), "doctor:dr-muestra=8", &["01-15 13:30 8 Ana Muestra"]);

    check(row("Servicio", "Piel"), "", &["?service:piel"]);
    check(row("Servicio", ""), "", &["?service-of:1-0"]);
    for (cell, answers) in [("CARDIOLOGIA", ""), ("C1", ""), ("Piel", "service:piel=c1")] {
        let service = &read(row("Servicio", cell), answers).appointments()[0].service;
        assert_eq!(service, "facilities/OCIMB000123/services/c1", "{cell}");
    }
}

#[test]
fn empty_doctor_is_the_one_above_only_if_the_user_says_so() {
    let text = "Fecha;Hora;Servicio;Médico;Paciente\n\
                15/01/2027;9:00;c1;Inés;Ana Muestra\n15/01/2027;9:15;c1;;Eva Muestra";
    let first = "01-15 09:00 7 Ana Muestra";

    check(text, "", &[first, "?empty-doctors"]);
    check(text, "empty-doctors=above", &[first, "01-15 09:15 7 Eva Muestra"]);
    check(text, "empty-doctors=any", &[first, "01-15 09:15 0 Eva Muestra"]);
}

#[test]
fn each_doctor_may_have_a_column() {
    let text = "No.;FECHA;HORA;Dra. Inés;Dr. Julio;Dra. Ortega\n\
                1;15/01/2027;9:00;Ana Muestra;Eva Muestra;\n\
                2;15/01/2027;9:15;;;\n\
                3;15/01/2027;9:30;;JUNTA;Luis Muestra";
    let (ana, eva) = ("01-15 09:00 7 Ana Muestra", "01-15 09:00 9 Eva Muestra");
    let unused = "NotAppointment";

    check(text, "", &[ana, eva, unused, unused, "?doctor:dra-ortega"]);
    check(text, "doctor:dra-ortega=7", &[ana, eva, unused, unused, "01-15 09:30 7 Luis Muestra"]);
}

#[test]
fn detail_goes_only_to_its_own_patient() {
    let phones = |text: &str| {
        let rows = read(text, "").appointments().into_iter();
        Vec::from_iter(rows.map(|row| (row.practitioner, row.details.expect("details").phone)))
    };
    let expected = [(7, "+529515550101".to_owned()), (9, "+529515550102".to_owned())];

    let grouped = ";;Dra. Inés;;Dr. Julio;\nFecha;Hora;Nombre;Tel;Nombre;Tel\n\
                   15/01/2027;9:00;Ana Muestra;9515550101;Eva Muestra;9515550102";
    assert_eq!(phones(grouped), expected);

    let phone_first = "Fecha;Hora;Tel;Dra. Inés;Hora;Tel;Dr. Julio\n\
                       15/01/2027;9:00;9515550101;Ana Muestra;9:30;9515550102;Eva Muestra";
    assert_eq!(phones(phone_first), expected);

    let shared = "Fecha;Hora;Dra. Inés;Dr. Julio;Observaciones\n\
                  15/01/2027;9:00;Ana Muestra;Eva Muestra;CANCELÓ\n\
                  15/01/2027;9:15;Luis Muestra;;CANCELÓ";
    check(shared, "", &["Invalid", "Invalid", "Cancelled"]);
}

#[test]
fn subheadings_name_the_day_and_the_doctor() {
    let text = "Hora;Paciente\nVIERNES 15 DE ENERO DE 2027;\nDra. Inés;\n9:00;Ana Muestra\n\
                ;DR. RAÚL\n6:00;Eva Muestra\n;Sin Hora Muestra\n\
                Hora;Paciente\nSábado 16 de enero;\n6:15;Luis Muestra\nLUNES 18;\n6:30;Olga Muestra";
    let expected = [
        "01-15 09:00 7 Ana Muestra",
        "01-15 18:00 8 Eva Muestra",
        "Invalid",
        "01-16 18:15 8 Luis Muestra",
        "Invalid",
    ];

    check(text, "", &expected);
}

#[test]
fn tab_or_column_may_be_a_day() {
    let tab = book(&[("15 ENE 2027", "Hora;Médico;Paciente\n9:00;7;Ana Muestra")]);
    check(tab, "", &["01-15 09:00 7 Ana Muestra"]);

    let week = book(&[("Inés", "Hora;2027-01-15;2027-01-16\n9:00;Ana Muestra;Eva Muestra")]);
    check(week, "", &["01-15 09:00 7 Ana Muestra", "01-16 09:00 7 Eva Muestra"]);
}

#[test]
fn column_of_patients_with_an_unknown_heading_is_asked_about() {
    let expected = ["01-15 09:00 7 Ana Muestra"];

    let headed =
        book(&[("Inés", "Cuándo;Turno;Usuario;Asunto\n15/01/2027;9:00;Ana Muestra;control")]);
    check(&headed, "", &["?column:usuario", "?column:asunto"]);
    check(&headed, "column:usuario=name", &expected);

    let bare = book(&[("Inés", "15/01/2027;9:00;Ana Muestra")]);
    check(&bare, "", &["?column:1-c"]);
    check(&bare, "column:1-c=name", &expected);
}

#[test]
fn row_above_the_headings_or_inside_an_open_quote_is_reported() {
    let row = "15/01/2027;9:00;7;Ana Muestra";
    let heading = "Fecha;Hora;Médico;Paciente";

    check(format!("{row}\n{heading}\n{row}"), "", &["Invalid", "01-15 09:00 7 Ana Muestra"]);
    check(format!("{heading}\n15/01/2027;9:00;7;\"Eva\n{row}\n"), "", &["Invalid", "Invalid"]);
}

#[test]
fn unnamed_tab_beside_a_doctors_is_asked_about() {
    let file = book(&[("Inés", VISIT), ("Hoja3", VISIT)]);

    check(file, "", &["01-15 13:30 7 Ana Muestra", "?tab:2"]);
}

#[test]
fn rows_under_a_doubtful_subheading_are_asked_about() {
    let ana = "01-15 13:30 7 Ana Muestra";
    let eva = "15/01/2027;9:00;Eva Muestra";
    for (subheading, key) in [
        ("CANCELADAS", "section:canceladas"),
        (";;LISTA DE ESPERA", "section:lista-de-espera"),
        ("Por si alguien falta", "section:por-si-alguien-falta"),
        ("Canceladas del 15 de enero", "section:canceladas-del-15-de-enero"),
    ] {
        let file = book(&[("Inés", &format!("{VISIT}\n{subheading}\n{eva}"))]);

        check(&file, "", &[ana, &format!("?{key}")]);
        check(&file, &format!("{key}=skip"), &[ana, "Cancelled"]);
        check(&file, &format!("{key}=book"), &[ana, "01-15 09:00 7 Eva Muestra"]);
    }

    let titled = book(&[("Inés", &format!("Citas canceladas\n{VISIT}"))]);
    check(titled, "", &["?section:citas-canceladas"]);
}

#[test]
fn next_day_ends_a_subheading_unless_days_are_under_it() {
    let days = |start: &str| {
        let rows = "9:00;Ana Muestra\n16 de enero de 2027\n9:00;Eva Muestra";
        book(&[("Inés", &format!("Hora;Paciente\n{start}\n{rows}"))])
    };
    let asked = "?section:canceladas";

    check(days("15 de enero de 2027\nCANCELADAS"), "", &[asked, "01-16 09:00 7 Eva Muestra"]);
    check(days("CANCELADAS\n15 de enero de 2027"), "", &[asked, asked]);
}
