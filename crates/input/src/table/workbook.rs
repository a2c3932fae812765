//! Writes a minimal `.xlsx` workbook (ECMA-376): a sheet of text with drop-down lists, and a second
//! sheet that holds the lists.

use api_columns::Cell;
use i18n::{Language, Message, t};
use quick_xml::escape::escape;
use std::io::{self, Cursor, Write};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

const SCHEMAS: &str = "http://schemas.openxmlformats.org";
const CONTENT_TYPE: &str = "application/vnd.openxmlformats";

/// A column of the first sheet. A workbook has at most 26.
pub(crate) struct SheetColumn<'a> {
    pub heading: &'static str,
    /// The cells below the heading.
    pub cells: Vec<&'a str>,
    /// The values of the column's drop-down list; empty for none.
    pub choices: Vec<&'a str>,
}

impl SheetColumn<'_> {
    /// Creates a column without cells or a list.
    pub fn new(heading: Message, language: Language) -> Self {
        Self { heading: heading.into_language(language), cells: Vec::new(), choices: Vec::new() }
    }
}

/// Returns a workbook that has these rows in place of the columns' cells. A row may be short.
pub(crate) fn write_rows<'a>(
    language: Language,
    mut columns: Vec<SheetColumn<'a>>,
    rows: &'a [Vec<String>],
) -> io::Result<Vec<u8>> {
    for (index, column) in columns.iter_mut().enumerate() {
        column.cells = rows.iter().map(|row| row.get(index).map_or("", String::as_str)).collect();
    }
    write([t!(language, "import-template-sheet"), t!(language, "setup-template-choices")], &columns)
}

/// Formats a cell so that both people and the parsers read it.
pub(crate) fn cell_text(cell: &Cell, language: Language) -> String {
    match cell {
        Cell::Label { .. } | Cell::List(_) | Cell::Flag(_) => cell.to_display_text(language),
        _ => cell.to_csv_field(),
    }
}

/// Returns a heading in each language.
pub(crate) fn spellings(heading: Message) -> [&'static str; 2] {
    [Language::Es, Language::En].map(|language| heading.into_language(language))
}

/// Returns a workbook whose two sheets have these names, which must be single words.
pub(crate) fn write(names: [&str; 2], columns: &[SheetColumn<'_>]) -> io::Result<Vec<u8>> {
    let [first, second] = names;
    let with_choices = || ('A'..).zip(columns).filter(|(_, column)| !column.choices.is_empty());
    let lists = ('A'..).zip(with_choices()).map(|(source, (letter, column))| {
        let last = column.choices.len() + 1;
        format!(
            "<dataValidation type=\"list\" allowBlank=\"1\" sqref=\"{letter}2:{letter}1048576\">\
             <formula1>{second}!${source}$2:${source}${last}</formula1></dataValidation>"
        )
    });
    let mut lists = String::from_iter(lists);
    // The schema does not allow an empty element.
    if !lists.is_empty() {
        lists = format!("<dataValidations>{lists}</dataValidations>");
    }
    let cells = columns.iter().map(|column| (column.heading, &column.cells[..]));
    let choices = with_choices().map(|(_, column)| (column.heading, &column.choices[..]));
    let book = format!(
        "<workbook xmlns=\"{SCHEMAS}/spreadsheetml/2006/main\" \
         xmlns:r=\"{SCHEMAS}/officeDocument/2006/relationships\"><sheets>\
         <sheet name=\"{first}\" sheetId=\"1\" r:id=\"rId1\"/>\
         <sheet name=\"{second}\" sheetId=\"2\" r:id=\"rId2\"/></sheets></workbook>"
    );
    let sheets = ["worksheets/sheet1.xml", "worksheets/sheet2.xml"];
    let parts = [
        ("[Content_Types].xml", content_types()),
        ("_rels/.rels", relationships("officeDocument", &["xl/workbook.xml"])),
        ("xl/workbook.xml", book),
        ("xl/_rels/workbook.xml.rels", relationships("worksheet", &sheets)),
        ("xl/worksheets/sheet1.xml", worksheet(&Vec::from_iter(cells), &lists)),
        ("xl/worksheets/sheet2.xml", worksheet(&Vec::from_iter(choices), "")),
    ];
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    let options = SimpleFileOptions::default().compression_method(CompressionMethod::Stored);
    for (name, xml) in parts {
        archive.start_file(name, options)?;
        write!(archive, "<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n{xml}")?;
    }
    Ok(archive.finish()?.into_inner())
}

fn content_types() -> String {
    let parts = [
        ("workbook", "sheet.main"),
        ("worksheets/sheet1", "worksheet"),
        ("worksheets/sheet2", "worksheet"),
    ];
    let overrides = String::from_iter(parts.map(|(part, kind)| {
        format!(
            "<Override PartName=\"/xl/{part}.xml\" \
             ContentType=\"{CONTENT_TYPE}-officedocument.spreadsheetml.{kind}+xml\"/>"
        )
    }));
    format!(
        "<Types xmlns=\"{SCHEMAS}/package/2006/content-types\">\
         <Default Extension=\"rels\" ContentType=\"{CONTENT_TYPE}-package.relationships+xml\"/>\
         <Default Extension=\"xml\" ContentType=\"application/xml\"/>{overrides}</Types>"
    )
}

fn relationships(kind: &str, targets: &[&str]) -> String {
    let entries = String::from_iter((1..).zip(targets).map(|(id, target)| {
        format!(
            "<Relationship Id=\"rId{id}\" Target=\"{target}\" \
             Type=\"{SCHEMAS}/officeDocument/2006/relationships/{kind}\"/>"
        )
    }));
    format!(
        "<Relationships xmlns=\"{SCHEMAS}/package/2006/relationships\">{entries}</Relationships>"
    )
}

/// Returns a sheet with these headings and cells, followed by the XML in `lists`. The headings stay
/// in view while the sheet scrolls.
fn worksheet(columns: &[(&str, &[&str])], lists: &str) -> String {
    let height = columns.iter().map(|(_, cells)| cells.len()).max().unwrap_or(0);
    let rows = String::from_iter((0..=height).map(|index| {
        let number = index + 1;
        let cells = ('A'..).zip(columns).filter_map(|(letter, (heading, cells))| {
            let text = index.checked_sub(1).map_or(Some(heading), |below| cells.get(below));
            let text = escape(*text.filter(|text| !text.is_empty())?);
            Some(format!("<c r=\"{letter}{number}\" t=\"inlineStr\"><is><t>{text}</t></is></c>"))
        });
        format!("<row r=\"{number}\">{}</row>", String::from_iter(cells))
    }));
    let width = columns.len().max(1);
    format!(
        "<worksheet xmlns=\"{SCHEMAS}/spreadsheetml/2006/main\">\
         <sheetViews><sheetView workbookViewId=\"0\">\
         <pane ySplit=\"1\" topLeftCell=\"A2\" activePane=\"bottomLeft\" state=\"frozen\"/>\
         </sheetView></sheetViews>\
         <cols><col min=\"1\" max=\"{width}\" width=\"22\" customWidth=\"1\"/></cols>\
         <sheetData>{rows}</sheetData>{lists}</worksheet>"
    )
}
