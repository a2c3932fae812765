//! The day of a visit.

use super::{book, check};

/// Returns a list with a visit at 9:00 on each of these dates.
fn list(dates: &[&str]) -> String {
    let rows = dates.iter().map(|date| format!("{date};9:00;7;Ana Muestra\n"));
    format!("Fecha;Hora;Médico;Paciente\n{}", String::from_iter(rows))
}

#[track_caller]
fn check_days(file: impl AsRef<[u8]>, answers: &str, days: &[&str]) {
    let expected = Vec::from_iter(days.iter().map(|day| match day.as_bytes()[0] {
        b'0'..=b'9' => format!("{day} 09:00 7 Ana Muestra"),
        _ => (*day).to_owned(),
    }));
    check(file, answers, &Vec::from_iter(expected.iter().map(String::as_str)));
}

#[test]
fn other_dates_settle_the_order() {
    check_days(list(&["03/02/2027", "15/02/2027"]), "", &["02-03", "02-15"]);
    check_days(list(&["03/02/2027", "02/15/2027"]), "", &["03-02", "02-15"]);
    check_days(
        list(&["03/02/2027", "15/02/2027", "02/16/2027"]),
        "",
        &["?dates", "02-15", "02-16"],
    );
    check_days(list(&["mié 03/02/2027", "2027-02-04 00:00:00"]), "", &["02-03", "02-04"]);
}

#[test]
fn schedule_can_only_confirm_day_first() {
    check_days(list(&["07/01/2027"]), "", &["01-07"]);
    check_days(list(&["01/07/2027"]), "", &["?dates"]);
    check_days(list(&["03/02/2027"]), "", &["?dates"]);
    check_days(list(&["03/02/2027"]), "dates=day-first", &["02-03"]);
    check_days(list(&["03/02/2027"]), "dates=month-first", &["03-02"]);
    check_days(list(&["03/02/2026"]), "", &["Past"]);
}

#[test]
fn date_cells_that_the_spreadsheet_swapped_are_asked_about() {
    let swapped = book(&[("Hoja1", &list(&["2027-03-02", "2027-01-02", "15/02/2027"]))]);

    check_days(&swapped, "", &["?date-cells", "?date-cells", "02-15"]);
    check_days(&swapped, "date-cells=swap", &["02-03", "02-01", "02-15"]);
    check_days(&swapped, "date-cells=keep", &["03-02", "Past", "02-15"]);
    check_days(book(&[("Hoja1", &list(&["2027-02-03", "15/02/2027"]))]), "", &["02-03", "02-15"]);
}

#[test]
fn missing_year_comes_from_the_title_the_weekday_or_the_user() {
    check_days(format!("Agenda 2027\n{}", list(&["15/01"])), "", &["01-15"]);
    check_days(list(&["viernes 15 de enero"]), "", &["01-15"]);
    check_days(list(&["15/01", "28/12"]), "", &["?year", "?year"]);
    check_days(list(&["15/01", "28/12"]), "year=current", &["01-15", "Past"]);
    check_days(list(&["15/01"]), "year=past", &["Past"]);
}

#[test]
fn january_that_was_typed_in_december_is_not_taken_for_past() {
    let typed = list(&["2026-12-28", "2026-01-15"]);

    check_days(&typed, "", &["Past", "?old-dates"]);
    check_days(&typed, "old-dates=next-year", &["Past", "01-15"]);
    check_days(list(&["2026-01-15", "2026-12-28"]), "", &["Past", "Past"]);
}

#[test]
fn empty_date_is_the_one_above_only_if_the_user_says_so() {
    let grouped = list(&["15/01/2027", "", "16/01/2027", ""]);

    check_days(&grouped, "", &["01-15", "?empty-dates", "01-16", "?empty-dates"]);
    check_days(&grouped, "empty-dates=above", &["01-15", "01-15", "01-16", "01-16"]);
    check_days(&grouped, "empty-dates=missing", &["01-15", "Invalid", "01-16", "Invalid"]);
    check_days(list(&["", "pronto"]), "", &["Invalid", "Invalid"]);
}
