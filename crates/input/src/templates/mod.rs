//! Workbooks that list a cluster's current data, for people to edit and import again.

#[cfg(test)]
mod tests;

pub use crate::import::template::for_facilities as services;

use crate::table::workbook::{SheetColumn, cell_text, write_rows};
use api::Order as _;
use api::names::last_segment;
use api::v1::service_kind::Kind;
use api::v1::{Facility, Medicine, Schedule, ServiceStatus, Shift};
use api_columns::tables::{labels, schedules};
use i18n::{Language, Message, t};
use std::collections::BTreeMap;
use std::io;

/// The key of each of a shift's columns in [`schedules::SHIFT`], and its heading.
const SHIFT_COLUMNS: [(&str, Message); 17] = [
    ("days", t!("import-template-days")),
    ("from", t!("import-template-from")),
    ("to", t!("import-template-to")),
    ("minutes", t!("import-template-minutes")),
    ("practitioner", t!("import-template-practitioner")),
    ("capacity", t!("import-template-capacity")),
    ("buffer", t!("import-template-buffer")),
    ("on_holidays", t!("import-template-on-holidays")),
    ("first_date", t!("import-template-first-date")),
    ("last_date", t!("import-template-last-date")),
    ("every_weeks", t!("import-template-every-weeks")),
    ("month_weeks", t!("import-template-month-weeks")),
    ("walk_in", t!("import-template-walk-in")),
    ("desk", t!("import-template-desk")),
    ("app", t!("import-template-app")),
    ("first_visit", t!("import-template-first-visit")),
    ("follow_up", t!("import-template-follow-up")),
];

/// Returns the shifts of these facilities. A service without a schedule gets a row to fill in.
///
/// # Errors
/// Fails if the archive cannot be encoded.
pub fn hours(language: Language, facilities: &[(Facility, Vec<Schedule>)]) -> io::Result<Vec<u8>> {
    let mut rows = Vec::new();
    for (facility, schedules) in facilities {
        for service in facility.services.iter().filter(|it| it.status() == ServiceStatus::Open) {
            let kind = service.kind.and_then(|kind| kind.kind);
            let Some(Kind::Outpatient(specialty) | Kind::Teleconsultation(specialty)) = kind else {
                continue;
            };
            let start = vec![
                last_segment(&facility.name).to_owned(),
                facility.display_name.clone(),
                last_segment(&service.name).to_owned(),
                cell_text(&labels::specialty(specialty), language),
            ];
            match schedules.iter().find(|it| it.service == service.name && !it.shifts.is_empty()) {
                Some(schedule) => {
                    let shifts =
                        schedule.shifts.iter().map(|it| shift_cells(language, schedule, it));
                    rows.extend(shifts.map(|cells| [start.clone(), cells].concat()));
                }
                None => rows.push(start),
            }
        }
    }
    let headings = [
        t!("setup-template-clues"),
        t!("setup-template-name"),
        t!("setup-template-service"),
        t!("import-template-service-kind"),
    ]
    .into_iter()
    .chain(SHIFT_COLUMNS.map(|(_, heading)| heading));
    write_rows(language, headings.map(|it| SheetColumn::new(it, language)).collect(), &rows)
}

fn shift_cells(language: Language, schedule: &Schedule, shift: &Shift) -> Vec<String> {
    let cells = schedules::shift(schedule, shift);
    let keys = schedules::SHIFT.columns().iter().map(|column| column.key);
    let cells: BTreeMap<_, _> = keys.zip(cells.iter()).collect();
    SHIFT_COLUMNS.iter().map(|(key, _)| cell_text(cells[key], language)).collect()
}

/// Returns a pharmacy's count sheet, given its packs by key. The medicines in stock come first and
/// have no number, so that an old count cannot be reported as a new one.
///
/// # Errors
/// Fails if the archive cannot be encoded.
pub fn stock(
    language: Language,
    pharmacy: &str,
    catalogue: &[Medicine],
    packs: &BTreeMap<String, u32>,
) -> io::Result<Vec<u8>> {
    let mut medicines: Vec<_> = catalogue.iter().filter(|it| !it.controlled).collect();
    medicines.order_by_key(|it| !packs.contains_key(&it.clave));
    let mut rows = Vec::new();
    for medicine in medicines {
        let count = if packs.contains_key(&medicine.clave) { "" } else { "0" };
        let cells = [last_segment(pharmacy), &medicine.clave, &medicine.description, count];
        rows.push(cells.map(str::to_owned).to_vec());
    }
    let headings = [
        t!("setup-template-clues"),
        t!("care-column-clave"),
        t!("import-template-medicine"),
        t!("care-column-packs"),
    ];
    write_rows(language, headings.map(|it| SheetColumn::new(it, language)).into(), &rows)
}
