//! Tests of reading one small table in many export formats.

use super::{Column, LINE_BYTES_MAX, RowError, TableError, load, read};
use std::io::{self, Read};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum TestColumn {
    Code,
    Name,
    Beds,
}

impl Column for TestColumn {
    const HEADINGS: &'static [(Self, &'static [&'static str])] = &[
        (Self::Code, &["clave"]),
        (Self::Name, &["nombre"]),
        (Self::Beds, &["camas", "censables", "total"]),
    ];
    const REQUIRED: &'static [&'static [Self]] = &[&[Self::Code], &[Self::Name]];
}

/// Returns each line's number with its cells or its error.
pub(super) fn read_rows(bytes: &[u8]) -> Result<Vec<String>, TableError> {
    let mut rows = Vec::new();
    let _warnings = read::<TestColumn>(bytes, |line, row| {
        let text = match row {
            Ok(row) => [TestColumn::Code, TestColumn::Name, TestColumn::Beds]
                .map(|column| row.get(column))
                .join("/"),
            Err(error) => error.texts().en,
        };
        rows.push(format!("{} {text}", line.number));
    })?;
    Ok(rows)
}

#[track_caller]
pub(super) fn check(bytes: &[u8], expected: &[&str]) {
    assert_eq!(read_rows(bytes).expect("a table"), expected, "{}", String::from_utf8_lossy(bytes));
}

/// The English warnings about a table.
pub(super) fn warnings(bytes: &[u8]) -> String {
    read::<TestColumn>(bytes, |_, _| ()).expect("a table").to_english_text()
}

const PLAIN_CSV: &str = "Clave,Nombre,Camas\r\n07,Clínica del Niño,12\r\n08,\"Uno, dos\",\r\n";

#[test]
fn all_export_formats_give_the_same_rows() {
    let expected = ["2 07/Clínica del Niño/12", "3 08/Uno, dos/"];
    check(PLAIN_CSV.as_bytes(), &expected);
    check(format!("{PLAIN_CSV}Total,,12").as_bytes(), &expected);
    let semicolons = PLAIN_CSV.replace("o, d", "o! d").replace(',', ";").replace('!', ",");
    let tabs = semicolons.replace(';', "\t");
    let utf16 = tabs.encode_utf16().flat_map(u16::to_le_bytes);
    for text in [
        semicolons.clone(),
        tabs.clone(),
        PLAIN_CSV.replace("\r\n", "\n"),
        PLAIN_CSV.replace("\r\n", "\r"),
        PLAIN_CSV.trim_end().to_owned(),
        format!("{PLAIN_CSV}\r\n  \r\n,,\r\n,,\r\n"),
        format!("\u{feff}sep=,\r\n{PLAIN_CSV}"),
        format!("\"sep=;\"\r\n{semicolons}"),
        PLAIN_CSV.replace("Camas", "Camas,").replace("12", "12,").replace("\",", "\",,"),
        PLAIN_CSV
            .replace("Clave", "CLAVE ")
            .replace("Nombre", "\"Nom\u{2060}bre\"")
            .replace('\u{2060}', ""),
        PLAIN_CSV.replace("07", "=\"07\"").replace("12", "12.0"),
    ] {
        check(text.as_bytes(), &expected);
    }
    check(&[&b"\xff\xfe"[..], &utf16.collect::<Vec<_>>()].concat(), &expected);
}

#[test]
fn two_columns_for_one_field_must_agree() {
    for headings in ["camas,Camas", "censables,total"] {
        let text = format!("clave,nombre,{headings}\n1,A,5,5\n2,B,5,\n3,C,5,9\n4,D,,9\n");
        let rows = read_rows(text.as_bytes()).expect("a table");
        assert_eq!(rows[..2], ["2 1/A/5", "3 2/B/5"]);
        for row in [&rows[2], &rows[3]] {
            assert!(row.contains("(C) and") && row.contains("(D) could both be camas"), "{row}");
        }
    }
}

#[test]
fn standard_heading_wins_with_a_warning() {
    let text = b"clave,nombre,total,camas\n1,A,9,5\n";
    check(text, &["2 1/A/5"]);
    assert!(warnings(text).contains(r#"from "camas" (D), not from "total" (C)"#));
}

#[test]
fn unused_and_unnamed_columns_are_reported() {
    assert_eq!(warnings(PLAIN_CSV.as_bytes()), "");
    assert_eq!(warnings(b"clave,nombre,,\n1,Uno,,\n"), "");
    let text = b"clave,% camas,nombre,Nombre,,piso\x1b\n1,50,Uno,Uno,x,2\n";
    let expected = r#""% camas", "piso\u{1b}", "(E)" are not read"#;
    assert!(warnings(text).contains(expected), "{}", warnings(text));
    let wide = format!("clave,nombre{}\n", ",otra".repeat(20));
    assert!(warnings(wide.as_bytes()).contains("and 4 more are not read"));
}

#[test]
fn heading_may_span_two_rows_or_repeat() {
    check(b"clave,Unidad,\n,nombre,camas\n1,Uno,3\n", &["3 1/Uno/3"]);
    check(b"clave,nombre\n1,Uno\nclave,nombre\n2,Dos\n", &["2 1/Uno/", "4 2/Dos/"]);
    check(b"clave,nombre\n1,nombre\n", &["2 1/nombre/"]);
}

#[test]
fn line_break_in_the_first_cell_is_not_an_open_quote() {
    check(b"nombre,clave,camas\n\"Medicina\nInterna\",1,3\n", &["2 1/Medicina Interna/3"]);
    let open = "on line 2 a quotation mark is opened and not closed; remove it";
    let errors = [2, 3].map(|line| format!("{line} {open}"));
    check(b"nombre,clave,camas\n\"Uno,1,3\n\"Dos,2,4\n", &[&errors[0], &errors[1]]);
}

#[test]
fn totals_are_skipped_but_a_code_named_total_is_not() {
    let text = b"clave,nombre,camas\ntotal,1,2\nTotal general:,87%,#DIV/0!\nTotal,Uno,2\n";
    check(text, &["2 total/1/2", "4 Total/Uno/2"]);
}

#[test]
fn formula_error_in_unused_column_is_ignored() {
    let error = "2 camas has the formula error #¡REF!; fix the formula or type the value";
    let text = "clave,nombre,camas,otra\n1,Uno,#¡REF!,\n2,Dos,3,#N/A\n";
    check(text.as_bytes(), &[error, "3 2/Dos/3"]);
}

#[test]
fn line_numbers_match_the_spreadsheet() {
    let text = format!("Unidades de la región\r\n\r\nal 1 de enero,,\r\n{PLAIN_CSV}");
    check(text.as_bytes(), &["5 07/Clínica del Niño/12", "6 08/Uno, dos/"]);
    for end in ["\n", "\r\n", "\r"] {
        let text = "clave,nombre\n1,\"Uno\ndos\"\n\n\n2,Dos\n".replace('\n', end);
        check(text.as_bytes(), &["2 1/Uno dos/", "5 2/Dos/"]);
    }
}

#[test]
fn malformed_lines_are_reported() {
    let text = "clave,nombre,camas\n1,Uno\n2,Dos,tres,4\n3,Ñandú,\n4,Camar\u{fffd}n,5\n";
    let bytes = text.as_bytes().to_vec();
    let damaged = "5 nombre has corrupt characters, `Camar\u{fffd}n`; retype it";
    let expected = [
        "2 the row has 2 fields but the header has 3",
        "3 the row has 4 fields but the header has 3",
        "4 3/Ñandú/",
        damaged,
    ];
    check(&bytes, &expected);
    let open = "on line 3 a quotation mark is opened and not closed; remove it";
    let text = "clave,nombre,camas\n1,Uno,1\n2,\"Dos,2\n3,Tres,3\n4,Cuatro,4\n";
    let errors = [3, 4, 5].map(|line| format!("{line} {open}"));
    check(text.as_bytes(), &["2 1/Uno/1", &errors[0], &errors[1], &errors[2]]);
}

#[test]
fn file_without_the_table_is_rejected() {
    let missing =
        read_rows(b"Unidades\nclave;camas\n1;2\n").expect_err("the name column is missing");
    assert_eq!(missing.to_string(), "there is no column `nombre`; the header has: clave, camas");
    assert!(matches!(read_rows(b" \r\n"), Err(TableError::Empty)));
    assert!(matches!(
        read_rows(b"PK\x03\x04 notes.txt"),
        Err(TableError::NeedsDecompression { .. })
    ));
    assert!(matches!(
        read_rows(b"PK\x03\x04 [Content_Types].xml"),
        Err(TableError::UnreadableWorkbook { .. })
    ));
    assert!(matches!(read_rows(b"\xd0\xcf\x11\xe0"), Err(TableError::UnreadableWorkbook { .. })));
}

#[test]
fn unbounded_line_is_rejected_early() {
    let begin = &b"clave,nombre\n1,"[..];
    let endless = io::repeat(b'x');
    let error = load(begin.chain(endless)).expect_err("the line is unbounded");
    assert!(matches!(error, TableError::LineTooLong { line: 2, .. }), "{error}");
    let line = [vec![b'x'; LINE_BYTES_MAX - 1], vec![b'\n']].concat().repeat(3);
    assert_eq!(load(&line[..]).expect("no line is too long").len(), line.len());
}

#[test]
fn oversized_cell_is_reported_as_unclosed_quote() {
    let text = format!("clave,nombre\n1,\"{}", "Uno dos\n".repeat(LINE_BYTES_MAX / 8));
    check(text.as_bytes(), &["2 on line 2 a quotation mark is opened and not closed; remove it"]);
    let above = format!("\"{}", "Uno dos\n".repeat(LINE_BYTES_MAX / 8 + 1));
    assert!(matches!(read_rows(above.as_bytes()), Err(TableError::Empty)));
}

#[test]
fn corrupt_cell_error_names_its_column() {
    let mut error = None;
    let bytes = b"clave,nombre\n\xd1,Ni\xc3\xb1o\n";
    let _warnings = read::<TestColumn>(bytes, |_, row| error = row.err()).expect("a table");
    assert!(matches!(error, Some(RowError::UndecodableCell { column: "nombre", .. })), "{error:?}");
}
