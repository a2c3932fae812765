//! The time and length of a visit.

use super::{book, cells, check, try_read};
use crate::table::sheet::tests::xlsx_tabs;

fn list(doctor: u32, times: &str) -> String {
    let rows = times.split(',').map(|time| format!("2027-01-15;{time};{doctor};Ana Muestra\n"));
    format!("Fecha;Hora;Médico;Paciente\n{}", String::from_iter(rows))
}

/// Checks one day's times of a doctor.
#[track_caller]
fn check_times(doctor: u32, times: &str, answers: &str, expected: &str) {
    let expected = Vec::from_iter(expected.split(',').map(|time| match time.as_bytes()[0] {
        b'0'..=b'9' => format!("01-15 {time} {doctor} Ana Muestra"),
        _ => time.to_owned(),
    }));
    let file = book(&[("Hoja1", &list(doctor, times))]);
    check(file, answers, &Vec::from_iter(expected.iter().map(String::as_str)));
}

#[test]
fn usual_notations_are_read() {
    check_times(9, "9:10 hrs,4:30 p. m.,9:00 - 9:20,10,", "", "09:10,16:30,09:00,10:00,Invalid");

    let appended = "Fecha;Hora;Médico;Paciente\n2027-01-15T09:40:00;;7;Ana Muestra\n\
                    2027-01-15 10:00;9:00;7;Eva Muestra";
    check(appended, "", &["01-15 09:40 7 Ana Muestra", "Invalid"]);
}

#[test]
fn doctors_shift_says_which_half_of_the_day_is_meant() {
    check_times(8, "5:30,6:00,6:30,7:45,8:00", "", "17:30,18:00,18:30,19:45,20:00");
    check_times(7, "7:30,8:00,1:45", "", "07:30,08:00,13:45");

    let (_, warnings) = try_read(list(8, "5:30,6:00").as_bytes(), "").expect("a book");
    assert!(warnings.to_english_text().starts_with("2 times without"));
}

#[test]
fn order_of_the_list_decides_where_both_halves_fit() {
    check_times(9, "2:00,4:00,7:15", "", "14:00,16:00,19:15");
    check_times(9, "7:15,9:00,10:00", "", "07:15,09:00,10:00");
    check_times(9, "14:00,7:15", "", "14:00,07:15");
}

#[test]
fn time_that_nothing_settles_is_asked_about() {
    check_times(9, "9:00,10:00,7:15", "", "09:00,10:00,?hours:9");
    check_times(9, "7:15,9:00,4:00,7:30", "", "?hours:9,09:00,16:00,?hours:9");
    check_times(9, "7:15", "hours:9=morning", "07:15");
    check_times(9, "7:15", "hours:9=afternoon", "19:15");
}

#[test]
fn time_that_says_morning_is_never_moved_without_an_answer() {
    check_times(
        8,
        "@5,5:30 a.m.,05:45,@18",
        "",
        "?morning-hours:8,?morning-hours:8,?morning-hours:8,18:00",
    );
    check_times(8, "@5", "morning-hours:8=morning", "05:00");
    check_times(8, "@5", "morning-hours:8=afternoon", "17:00");
    check_times(9, "2:00,4:00,@7", "", "14:00,16:00,07:00");
}

#[test]
fn name_that_is_merged_over_rows_is_one_long_visit() {
    let rows = cells(
        "Fecha;Hora;Paciente\n\
         2027-01-15;5:00;Ana Muestra\n;5:15;\n;5:30;\n\
         ;5:45;Eva Muestra\n;7:30;\n\
         ;7:45;Luis Muestra\n;8:00;\"",
    );
    let file = xlsx_tabs(&[("Raúl", rows, &["A2:A8", "C2:C4", "C5:C6"])]);

    let expected = [
        "01-15 17:00-17:30 8 Ana Muestra",
        "Repeated",
        "Repeated",
        "01-15 17:45 8 Eva Muestra",
        "01-15 19:30 8 Eva Muestra",
        "01-15 19:45-20:00 8 Luis Muestra",
        "Repeated",
    ];
    check(file, "", &expected);
}
