//! Snapshot tests of the four output formats.

use super::{Format, Printer};
use api_columns::{Cell, Row, sheet};
use i18n::{Language, t};

const OPEN: Cell = Cell::Label { code: "open", names: t!("word-service-status-open") };

sheet! {
    /// A test table with one row per ward.
    WARD ward(name: &str, free: u64, metres: u64, seconds: u64, start: Cell) {
        "clues" t!("column-facility-clues") => Cell::text(name);
        "status" t!("column-commitment-status") => OPEN;
        "free" t!("column-event-available") => Cell::Count(free);
        "distance_metres" t!("column-remedy-distance-metres") => Cell::Distance { metres };
        "last_heard_seconds" t!("column-counts-last-heard-seconds") => Cell::Age { seconds };
        "start_time" t!("column-connection-start-times") => start;
    }
}

sheet! {
    /// A name and an arbitrary value.
    PAIR pair(name: &str, other: Cell) {
        "name" t!("column-confirmed-name") => Cell::text(name);
        "other" t!("column-certificate-state") => other;
    }
}

fn rows() -> Vec<Row<WARD>> {
    let start = Cell::Time {
        timestamp: "2026-11-22T14:30:00Z".to_owned(),
        local: "2026-11-22T08:30:00-06:00".to_owned(),
        zone: "America/Mexico_City",
    };
    vec![
        ward("OCIMB000123", 12_345, 950, 47 * 60, start),
        ward("Hospital \"El Sol\", piso 2", 0, 12_345, 30, Cell::Empty),
    ]
}

fn print_to_string(format: Format, language: Language) -> String {
    let mut out = Vec::new();
    Printer::new(&mut out, format, language)
        .print_table(&WARD, &rows())
        .expect("writing to memory cannot fail");
    let text = String::from_utf8(out).expect("the printer writes UTF-8");
    text.lines().map(|line| line.trim_end().to_owned() + "\n").collect()
}

#[test]
fn table_is_translated() {
    insta::assert_snapshot!(print_to_string(Format::Table, Language::Es));
    insta::assert_snapshot!(print_to_string(Format::Table, Language::En));
}

#[test]
fn machine_formats_are_language_independent() {
    for format in [Format::Json, Format::Ndjson, Format::Csv] {
        assert_eq!(print_to_string(format, Language::Es), print_to_string(format, Language::En));
    }
    insta::assert_snapshot!(print_to_string(Format::Json, Language::Es));
    insta::assert_snapshot!(print_to_string(Format::Ndjson, Language::Es));
    insta::assert_snapshot!(print_to_string(Format::Csv, Language::Es));
}

#[test]
fn single_record_is_printed_vertically() {
    let mut out = Vec::new();
    let row = rows().remove(0);
    Printer::new(&mut out, Format::Table, Language::Es)
        .print_record(&WARD, &row)
        .expect("writing to memory cannot fail");
    insta::assert_snapshot!(String::from_utf8_lossy(&out));
}

#[test]
fn table_wider_than_terminal_is_printed_vertically() {
    let render = |width| {
        let mut out = Vec::new();
        let rows = [pair("A", Cell::Count(1)), pair("B", Cell::Count(2))];
        let mut printer = Printer::new(&mut out, Format::Table, Language::En).with_max_width(width);
        printer.print_table(&PAIR, &rows).expect("writing to memory cannot fail");
        String::from_utf8(out).expect("the printer writes UTF-8")
    };
    assert_eq!(render(Some(80)), render(None));
    assert_eq!(render(Some(9)), "name   A\nstate  1\n\nname   B\nstate  2\n");
}

#[test]
fn streamed_rows_are_printed_one_per_line() {
    for (format, expected) in [
        (Format::Json, "{\"name\":\"A\",\"other\":null}\n"),
        (Format::Ndjson, "{\"name\":\"A\",\"other\":null}\n"),
        (Format::Csv, "name,other\nA,\n"),
        (Format::Table, "A\n"),
    ] {
        let mut out = Vec::new();
        let mut printer = Printer::new(&mut out, format, Language::En);
        printer.print_header(&PAIR).expect("writing to memory cannot fail");
        printer
            .print_streamed_row(&PAIR, &pair("A", Cell::text("")))
            .expect("writing to memory cannot fail");
        assert_eq!(String::from_utf8_lossy(&out), expected, "{format:?}");
    }
}

#[test]
fn formulas_are_escaped_only_in_csv() {
    let row = pair("=1+1", Cell::Decimal { value: -99.13, decimals: 2 });
    for (format, expected) in [
        (Format::Csv, "'=1+1,-99.13\n"),
        (Format::Ndjson, "{\"name\":\"=1+1\",\"other\":-99.13}\n"),
    ] {
        let mut out = Vec::new();
        Printer::new(&mut out, format, Language::Es)
            .print_streamed_row(&PAIR, &row)
            .expect("writing to memory cannot fail");
        assert_eq!(String::from_utf8_lossy(&out), expected);
    }
}

#[test]
fn excel_format_keeps_accents_and_codes() {
    for (cell, expected) in [
        (Cell::text("06700"), r#""=""06700""""#),
        (Cell::text("+525500000001"), r#""=""+525500000001""""#),
        (Cell::Number(1 << 40), r#""=""1099511627776""""#),
        (Cell::Count(1 << 40), "1099511627776"),
        (Cell::Number(0), "0"),
        (OPEN, "abierto"),
        (Cell::text("=1+1"), "'=1+1"),
    ] {
        let mut out = Vec::new();
        Printer::new(&mut out, Format::Excel, Language::Es)
            .print_record(&PAIR, &pair("Niñez", cell))
            .expect("writing to memory cannot fail");
        let expected = format!("\u{feff}nombre,estado\nNiñez,{expected}\n");
        assert_eq!(String::from_utf8_lossy(&out), expected);
    }
}
