//! Tests of reading workbooks.

use crate::table::tests::{check, read_rows, warnings};
use crate::table::{LINE_BYTES_MAX, TableError};
use std::io::{Cursor, Write};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

fn archive(files: &[(&str, &str)]) -> Vec<u8> {
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    let plain = SimpleFileOptions::default().compression_method(CompressionMethod::Deflated);
    for (name, text) in files {
        archive.start_file(*name, plain).expect("a new file");
        archive.write_all(text.as_bytes()).expect("writing to memory succeeds");
    }
    archive.finish().expect("writing to memory succeeds").into_inner()
}

const XLSX_NAMESPACES: &str = "xmlns=\"http://schemas.openxmlformats.org/spreadsheetml/2006/main\" \
    xmlns:r=\"http://schemas.openxmlformats.org/officeDocument/2006/relationships\"";

/// Builds a workbook with a cover sheet and a second sheet with these rows.
fn workbook(rows: &str) -> Vec<u8> {
    two_sheets(("visible", "<row r=\"1\"><c r=\"A1\"><v>2027</v></c></row>"), rows, "")
}

/// Builds a workbook with two sheets. The first has the visibility `state` and the rows `first`;
/// the second has `rows` and the merged cells `merges`.
fn two_sheets((state, first): (&str, &str), rows: &str, merges: &str) -> Vec<u8> {
    sheets(&[["Portada", state, first, ""], ["Unidades", "visible", rows, merges]])
}

/// Builds a workbook from each sheet's name, visibility, rows and merged cells.
fn sheets(all: &[[&str; 4]]) -> Vec<u8> {
    let relation = |at: u8, kind: &str, to: &str| {
        format!(
            "<Relationship Id=\"r{at}\" Type=\"http://schemas.openxmlformats.org/officeDocument/\
             2006/relationships/{kind}\" Target=\"{to}\"/>"
        )
    };
    let relations = |all: &str| {
        let schema = "http://schemas.openxmlformats.org/package/2006/relationships";
        format!("<Relationships xmlns=\"{schema}\">{all}</Relationships>")
    };
    let sheet = |rows: &str, merges: &str| {
        format!("<worksheet {XLSX_NAMESPACES}><sheetData>{rows}</sheetData>{merges}</worksheet>")
    };
    let mut parts = Vec::new();
    let mut links = relation(1, "styles", "styles.xml");
    links += &relation(2, "sharedStrings", "sharedStrings.xml");
    let mut book = String::new();
    for (id, [name, state, rows, merges]) in (3..).zip(all) {
        links += &relation(id, "worksheet", &format!("worksheets/sheet{id}.xml"));
        book +=
            &format!("<sheet name=\"{name}\" sheetId=\"{id}\" r:id=\"r{id}\" state=\"{state}\"/>");
        parts.push((format!("xl/worksheets/sheet{id}.xml"), sheet(rows, merges)));
    }
    let book = format!("<workbook {XLSX_NAMESPACES}><sheets>{book}</sheets></workbook>");
    // Style 1 is a date, 2 is `h:mm`, 3 is `[h]:mm:ss`, 4 is `h:mm AM/PM` and 5 is struck through.
    let styles = format!(
        "<styleSheet {XLSX_NAMESPACES}><fonts><font><b/></font><font><strike/></font></fonts>\
         <cellXfs><xf numFmtId=\"0\"/><xf numFmtId=\"14\"/><xf numFmtId=\"20\"/>\
         <xf numFmtId=\"46\"/><xf numFmtId=\"18\"/><xf numFmtId=\"0\" fontId=\"1\"/>\
         </cellXfs></styleSheet>"
    );
    let shared = format!("<sst {XLSX_NAMESPACES}><si><t>Clínica del Niño</t></si></sst>");
    let root = relations(&relation(1, "officeDocument", "xl/workbook.xml"));
    let links = relations(&links);
    let mut files = vec![
        ("[Content_Types].xml", "<Types/>"),
        ("_rels/.rels", &root),
        ("xl/workbook.xml", &book),
        ("xl/_rels/workbook.xml.rels", &links),
        ("xl/styles.xml", &styles),
        ("xl/sharedStrings.xml", &shared),
    ];
    files.extend(parts.iter().map(|(name, xml)| (name.as_str(), xml.as_str())));
    archive(&files)
}

/// The value of a cell in a test workbook. Times and durations are in days.
#[derive(Clone, Copy)]
pub(crate) enum Value<'a> {
    Text(&'a str),
    Struck(&'a str),
    /// A date, in days since 30 December 1899.
    Date(u32),
    /// A time that is shown with AM or PM.
    TwelveHour(f64),
    Time(f64),
    Duration(f64),
    Error(&'a str),
}

fn rows_xml(rows: &[&[Value<'_>]]) -> String {
    let mut xml = String::new();
    for (row, cells) in (1..).zip(rows) {
        xml += &format!("<row r=\"{row}\">");
        for (column, value) in ('A'..).zip(*cells) {
            let rest = match value {
                Value::Text("") => ">".to_owned(),
                Value::Text(text) => format!("t=\"inlineStr\"><is><t>{text}</t></is>"),
                Value::Struck(text) => format!("s=\"5\" t=\"inlineStr\"><is><t>{text}</t></is>"),
                Value::Date(days) => format!("s=\"1\"><v>{days}</v>"),
                Value::TwelveHour(days) => format!("s=\"4\"><v>{days}</v>"),
                Value::Time(days) => format!("s=\"2\"><v>{days}</v>"),
                Value::Duration(days) => format!("s=\"3\"><v>{days}</v>"),
                Value::Error(text) => format!("t=\"e\"><v>{text}</v>"),
            };
            xml += &format!("<c r=\"{column}{row}\" {rest}</c>");
        }
        xml += "</row>";
    }
    xml
}

/// An `.xlsx` workbook with these rows and merged ranges, such as `A2:A3`.
pub(crate) fn xlsx(rows: &[&[Value<'_>]], merges: &[&str]) -> Vec<u8> {
    let merges: String = merges.iter().map(|at| format!("<mergeCell ref=\"{at}\"/>")).collect();
    two_sheets(("visible", ""), &rows_xml(rows), &format!("<mergeCells>{merges}</mergeCells>"))
}

/// A tab's name, rows and merged ranges.
pub(crate) type SampleTab<'a> = (&'a str, Vec<Vec<Value<'a>>>, &'a [&'a str]);

/// An `.xlsx` workbook from each tab's name, rows and merged ranges. A name in brackets is hidden.
pub(crate) fn xlsx_tabs(tabs: &[SampleTab<'_>]) -> Vec<u8> {
    let xml = Vec::from_iter(tabs.iter().map(|(name, rows, merges)| {
        let merges: String = merges.iter().map(|at| format!("<mergeCell ref=\"{at}\"/>")).collect();
        let rows = rows_xml(&Vec::from_iter(rows.iter().map(Vec::as_slice)));
        (*name, rows, format!("<mergeCells>{merges}</mergeCells>"))
    }));
    sheets(&Vec::from_iter(xml.iter().map(|(name, rows, merges)| {
        [*name, if name.starts_with('(') { "hidden" } else { "visible" }, rows, merges]
    })))
}

const HEADING: [Value<'_>; 3] = [Value::Text("clave"), Value::Text("nombre"), Value::Text("camas")];

#[test]
fn reads_the_only_visible_sheet_and_warns_of_hidden_ones() {
    let table = |name| rows_xml(&[&HEADING, &["1", name].map(Value::Text)]);
    for (state, expected, warning) in [
        ("hidden", "2 1/Nueva/", r#""Unidades"; skipped sheets: "Portada""#),
        ("veryHidden", "2 1/Nueva/", r#""Unidades"; skipped sheets: "Portada""#),
    ] {
        let book = two_sheets((state, &table("Vieja")), &table("Nueva"), "");
        check(&book, &[expected]);
        assert!(warnings(&book).ends_with(warning), "{}", warnings(&book));
    }
    let only_hidden = read_rows(&two_sheets(("hidden", &table("Vieja")), "", ""));
    assert!(matches!(only_hidden, Err(TableError::HiddenSheet { sheet }) if sheet == "Portada"));
    assert_eq!(warnings(&workbook(&table("Nueva"))), "");
    let filtered = table("Nueva").replace("<row r=\"2\"", "<row r=\"2\" hidden=\"1\"");
    assert!(warnings(&workbook(&filtered)).contains("hidden or filtered rows"));
}

#[test]
fn two_visible_sheets_with_rows_are_rejected() {
    let table = |name| rows_xml(&[&HEADING, &["1", name].map(Value::Text)]);

    let both = read_rows(&two_sheets(("visible", &table("Vieja")), &table("Nueva"), ""));
    assert!(matches!(both, Err(TableError::SeveralSheets { sheets }) if sheets[1] == "Unidades"));
    check(&two_sheets(("visible", &table("Vieja")), &rows_xml(&[&HEADING]), ""), &["2 1/Vieja/"]);
}

#[test]
fn struck_through_row_is_an_error() {
    let book = xlsx(&[&HEADING, &[Value::Text("1"), Value::Struck("Uno")]], &[]);

    check(
        &book,
        &["2 the row is struck through; delete it, or remove the strike if it still applies"],
    );
}

#[test]
fn column_whose_dates_were_swapped_is_rejected() {
    let second_of_march = [Value::Text("1"), Value::Date(46_448)];
    let book = xlsx(&[&HEADING, &second_of_march, &["2", "15/02/2027"].map(Value::Text)], &[]);

    let error = read_rows(&book).expect_err("the dates are doubtful").to_string();
    assert!(
        error.contains("stored 2027-03-02, which may have been typed as 2027-02-03"),
        "{error}"
    );
}

#[test]
fn merged_cell_applies_to_each_of_its_rows() {
    let rows = [
        ["clave", "Unidad", "", "notas"],
        ["", "nombre", "camas", ""],
        ["1", "Uno", "5", ""],
        ["", "Dos", "", ""],
        ["", "", "", "only a note"],
        ["", "Tres", "", ""],
    ]
    .map(|row| row.map(Value::Text));
    let merges = ["A1:A2", "B1:C1", "A3:A5", "C3:C4", "B4:B5"];
    let book = xlsx(&rows.each_ref().map(|row| &row[..]), &merges);
    check(&book, &["3 1/Uno/5", "4 1/Dos/5", "6 /Tres/"]);
}

#[test]
fn times_durations_and_errors_are_not_read_as_empty() {
    let times = [Value::Time(8.5 / 24.0), Value::Duration(14.0 / 24.0), Value::Duration(1.25)];
    let error = [Value::Text("1"), Value::Text("Uno"), Value::Error("#DIV/0!")];
    let failed = "3 camas has the formula error #DIV/0!; fix the formula or type the value";
    check(&xlsx(&[&HEADING, &times, &error], &[]), &["2 8:30/14:00/30:00", failed]);
}

#[test]
fn huge_cell_is_rejected_however_it_is_split() {
    let whole = "x".repeat(LINE_BYTES_MAX);
    let runs = "x</t><t>".repeat(LINE_BYTES_MAX / 8);
    for text in [whole, runs] {
        let book = xlsx(&[&HEADING, &[Value::Text(&text)]], &[]);
        assert!(matches!(read_rows(&book), Err(TableError::CellTooLarge { .. })));
    }
}

#[test]
fn declared_size_past_the_limit_is_rejected_before_decompression() {
    let mut book = archive(&[("xl/worksheets/sheet1.xml", "<worksheet/>")]);
    let directory = book.windows(4).position(|magic| magic == b"PK\x01\x02").expect("a directory");
    book[directory + 24..directory + 28].copy_from_slice(&(900_u32 << 20).to_le_bytes());
    assert!(matches!(read_rows(&book), Err(TableError::ExpandsTooFar { .. })));
}

#[test]
fn reads_the_sheet_with_the_required_columns() {
    let text =
        |at: &str, text: &str| format!("<c r=\"{at}\" t=\"inlineStr\"><is><t>{text}</t></is></c>");
    let heading = [text("A3", "CLAVE"), text("B3", "Nombre\nde la unidad"), text("C3", "Camas")];
    let rows = [
        format!("<row r=\"1\">{}</row>", text("A1", "Unidades")),
        format!("<row r=\"3\">{}</row>", heading.concat().replace("\nde la unidad", "")),
        "<row r=\"4\"><c r=\"A4\"><v>7</v></c><c r=\"B4\" t=\"s\"><v>0</v></c>\
         <c r=\"C4\"><v>12.000000000000001</v></c><c r=\"F4\"><v>1</v></c></row>"
            .to_owned(),
        format!("<row r=\"7\">{}<c r=\"B7\" s=\"1\"><v>46357</v></c></row>", text("A7", "08")),
        "<row r=\"8\"><c r=\"XFD8\"/></row>".to_owned(),
    ];
    check(&workbook(&rows.concat()), &["4 7/Clínica del Niño/12", "7 08/2026-12-01/"]);
}

/// A text cell of an `.ods` sheet with these further attributes.
fn ods_cell(text: &str, attributes: &str) -> String {
    format!(
        "<table:table-cell office:value-type=\"string\" {attributes}><text:p>{text}</text:p>\
         </table:table-cell>"
    )
}

/// An `.ods` workbook with a heading and these rows, each given by its attributes and cells.
fn ods(rows: &[(&str, String)]) -> Vec<u8> {
    let heading = ("", ["clave", "nombre", "camas"].map(|text| ods_cell(text, "")).concat());
    let row = |(attributes, cells): &(&str, String)| {
        format!("<table:table-row {attributes}>{cells}</table:table-row>")
    };
    let rows: String = [heading].iter().chain(rows).map(row).collect();
    let content = format!(
        "<office:document-content \
         xmlns:office=\"urn:oasis:names:tc:opendocument:xmlns:office:1.0\" \
         xmlns:table=\"urn:oasis:names:tc:opendocument:xmlns:table:1.0\" \
         xmlns:text=\"urn:oasis:names:tc:opendocument:xmlns:text:1.0\"><office:body>\
         <office:spreadsheet><table:table table:name=\"Hoja1\">{rows}</table:table>\
         </office:spreadsheet></office:body></office:document-content>"
    );
    let manifest = "<manifest:manifest \
        xmlns:manifest=\"urn:oasis:names:tc:opendocument:xmlns:manifest:1.0\"/>";
    archive(&[
        ("mimetype", "application/vnd.oasis.opendocument.spreadsheet"),
        ("META-INF/manifest.xml", manifest),
        ("content.xml", &content),
    ])
}

#[test]
fn ods_text_times_and_merged_cells_are_read() {
    let time = |value: &str| {
        format!("<table:table-cell office:value-type=\"time\" office:time-value=\"{value}\"/>")
    };
    let merged = ods_cell("07", "table:number-rows-spanned=\"2\"");
    let blank = "<table:table-cell table:number-columns-repeated=\"16384\"/>";
    let book = ods(&[
        ("table:number-rows-repeated=\"2\"", blank.to_owned()),
        ("", [merged, ods_cell("Clínica", ""), time("PT08H30M00S")].concat()),
        ("", ["<table:covered-table-cell/>", &time("PT24H00M00S")].concat()),
        ("table:number-rows-repeated=\"1048000\"", blank.to_owned()),
    ]);
    check(&book, &["4 07/Clínica/8:30", "5 07/24:00/"]);
}

#[test]
fn ods_repetition_is_limited() {
    let repeated = ods_cell(&"x".repeat(30_000), "table:number-columns-repeated=\"16000\"");
    assert!(matches!(read_rows(&ods(&[("", repeated)])), Err(TableError::ExpandsTooFar { .. })));
    let gap = "<table:table-cell table:number-columns-repeated=\"90\"/>".to_owned();
    let corner = format!("{gap}{}", ods_cell("x", ""));
    let sparse = ods(&[("table:number-rows-repeated=\"1000000\"", gap), ("", corner)]);
    assert!(matches!(read_rows(&sparse), Err(TableError::TooManyCells { .. })));
}
