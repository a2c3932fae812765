//! The template of a service sheet: with sample rows that an import skips, or with real services.

use super::SAMPLE_CLUES;
use crate::table::workbook::{self, SheetColumn};
use crate::values::choices::ENUM_NUMBERS;
use api::names::last_segment;
use api::v1::service_kind::Kind;
use api::v1::{AgeGroup, BedArea, Capacity, Facility, Service, ServiceStatus, Specialty};
use api_columns::Cell;
use api_columns::tables::labels;
use i18n::{Language, Message, t};
use std::io;
use std::ops::Range;

/// The number of sample rows: two wards, a clinic and a teleconsultation service.
const SAMPLE_ROWS: usize = 4;

/// The positions in [`columns`] of those that describe a service.
const SERVICE_POSITIONS: Range<usize> = 8..16;

/// Returns the template as an `.xlsx` workbook, with a list of choices for each column that has
/// one.
///
/// # Errors
/// Fails if the archive cannot be encoded.
pub fn to_workbook(language: Language) -> io::Result<Vec<u8>> {
    let names = [t!(language, "setup-template-sheet"), t!(language, "setup-template-choices")];
    workbook::write(names, &columns(language))
}

/// Returns the template as CSV. It starts with a byte order mark, without which Excel misreads
/// accents.
///
/// # Errors
/// Fails if a record cannot be encoded.
pub fn to_csv(language: Language) -> io::Result<Vec<u8>> {
    let columns = columns(language);
    let mut writer = csv::Writer::from_writer("\u{feff}".as_bytes().to_vec());
    writer.write_record(columns.iter().map(|column| column.heading))?;
    for row in 0..SAMPLE_ROWS {
        writer.write_record(columns.iter().map(|column| column.cells.get(row).unwrap_or(&"")))?;
    }
    writer.into_inner().map_err(csv::IntoInnerError::into_error)
}

/// Returns a workbook with the open services of these facilities, each given with its wards. A
/// facility without any gets a row to fill in.
///
/// # Errors
/// Fails if the archive cannot be encoded.
pub fn for_facilities(
    language: Language,
    facilities: &[(Facility, Vec<Capacity>)],
) -> io::Result<Vec<u8>> {
    let mut rows = Vec::new();
    for (facility, wards) in facilities {
        let start = vec![last_segment(&facility.name).to_owned(), facility.display_name.clone()];
        let count = rows.len();
        for service in facility.services.iter().filter(|it| it.status() == ServiceStatus::Open) {
            rows.push([start.clone(), service_cells(language, service, wards)].concat());
        }
        if rows.len() == count {
            rows.push(start);
        }
    }
    let mut columns = columns(language);
    columns.truncate(SERVICE_POSITIONS.end);
    columns.drain(2..SERVICE_POSITIONS.start);
    workbook::write_rows(language, columns, &rows)
}

fn service_cells(language: Language, service: &Service, wards: &[Capacity]) -> Vec<String> {
    let flag = |is_set: bool| if is_set { Cell::Flag(true) } else { Cell::Empty };
    let mut cells = vec![Cell::text(last_segment(&service.name))];
    match service.kind.and_then(|kind| kind.kind) {
        Some(Kind::Bed(bed)) => {
            let ward = wards.iter().find(|ward| ward.name == service.name && ward.registered > 0);
            let beds = ward.map_or(Cell::Empty, |ward| Cell::Number(ward.registered.into()));
            let age = match bed.age_group() {
                AgeGroup::Unspecified => Cell::Empty,
                AgeGroup::Adult => Cell::text(t!(language, "output-adult")),
                AgeGroup::Paediatric => Cell::text(t!(language, "output-paediatric")),
            };
            cells.extend([labels::area(bed.area), beds, age]);
            cells.extend([bed.isolation, bed.ventilator].map(flag));
        }
        Some(kind @ (Kind::Outpatient(specialty) | Kind::Teleconsultation(specialty))) => {
            cells.resize(SERVICE_POSITIONS.len() - 2, Cell::Empty);
            cells.push(labels::specialty(specialty));
            cells.push(flag(matches!(kind, Kind::Teleconsultation(_))));
        }
        None => {}
    }
    cells.iter().map(|cell| workbook::cell_text(cell, language)).collect()
}

pub(super) fn columns(language: Language) -> Vec<SheetColumn<'static>> {
    let text = |message: Message| message.into_language(language);
    let column = |heading: Message, cells: &[&'static str], choices: &[&'static str]| SheetColumn {
        heading: text(heading),
        cells: cells.to_vec(),
        choices: choices.to_vec(),
    };
    let name = |label: Cell| match label {
        Cell::Label { names, .. } => text(names),
        _ => "",
    };
    let area = |n| name(labels::area(n));
    let specialty = |n| name(labels::specialty(n));
    let areas: Vec<_> = ENUM_NUMBERS.filter(|n| BedArea::try_from(*n).is_ok()).map(area).collect();
    let specialties = ENUM_NUMBERS.filter(|n| Specialty::try_from(*n).is_ok()).map(specialty);
    let flags @ [yes, _] = [t!("setup-template-yes"), t!("setup-template-no")].map(text);
    let ages @ [adult, _] = [t!("output-adult"), t!("output-paediatric")].map(text);
    let wards = [BedArea::General, BedArea::Intensive].map(|number| area(number.into()));
    let clinic = specialty(Specialty::Cardiology.into());
    let remote = specialty(Specialty::Dermatology.into());
    vec![
        column(t!("setup-template-clues"), &[SAMPLE_CLUES; SAMPLE_ROWS], &[]),
        column(t!("setup-template-name"), &[text(t!("setup-template-sample-name"))], &[]),
        column(t!("setup-template-level"), &["2"], &["1", "2", "3"]),
        column(t!("setup-template-municipality"), &["20067"], &[]),
        column(t!("setup-template-latitude"), &["17.0654"], &[]),
        column(t!("setup-template-longitude"), &["-96.7237"], &[]),
        column(t!("setup-template-telephone"), &["951 000 0000"], &[]),
        column(t!("setup-template-address"), &[text(t!("setup-template-sample-address"))], &[]),
        column(t!("setup-template-service"), &[text(t!("setup-template-sample-ward"))], &[]),
        column(t!("setup-template-bed-area"), &wards, &areas),
        column(t!("setup-template-beds"), &["40", "6"], &[]),
        column(t!("setup-template-age-group"), &["", adult], &ages),
        column(t!("setup-template-isolation"), &[], &flags),
        column(t!("setup-template-ventilator"), &["", yes], &flags),
        column(
            t!("setup-template-specialty"),
            &["", "", clinic, remote],
            &Vec::from_iter(specialties),
        ),
        column(t!("setup-template-teleconsultation"), &["", "", "", yes], &flags),
        column(t!("diversion-template-heading"), &[text(t!("diversion-template-sample"))], &[]),
    ]
}
