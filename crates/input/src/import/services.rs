//! Which services a row of the catalogue speaks for.
//!
//! The catalogue says what an establishment is, not what it offers. A hospital gets one service of
//! general beds, with the number the row gives as a proposal that an operator confirms; a unit of
//! the first level gets a consulting room. Whatever else there is, the facility registers itself.

use super::columns::Column;
use super::remark::Warning;
use super::row::{Row, is_bare};
use crate::plain::plain;
use crate::values::units;
use ledger::limits::BEDS_PER_SERVICE_MAX;
use ledger::model::{BedArea, BedType, Level, ServiceKind, Specialty};
use ledger::operations::PutService;

/// The code of a hospital's general beds.
pub const GENERAL_BEDS: &str = "bed-general";

/// The code of a first-level unit's consulting room.
pub const GENERAL_PRACTICE: &str = "general-practice";

/// The number of general practice in the published list of specialties.
const SPECIALTY_GENERAL_PRACTICE: u16 = 1;

/// The services of a row.
pub fn services(row: &Row<'_>, level: Level, warnings: &mut Vec<Warning>) -> Vec<PutService> {
    let typology = plain(row.of(Column::Typology));
    let establishment = plain(row.of(Column::Establishment));
    let name = plain(row.of(Column::Name));
    // A mobile unit stands somewhere else every day; its position is where it is parked.
    if typology == "UNIDAD MOVIL" || row.has(Column::Services) {
        return Vec::new();
    }
    let says_nothing = typology.is_empty() && establishment.is_empty() && is_bare(row);
    let hospital = typology.contains("HOSPITAL")
        || establishment.contains("HOSPITALIZACION")
        || (says_nothing && names_a_hospital(&name));
    if hospital {
        let kind = ServiceKind::Bed(BedType::usual(BedArea::General));
        let beds = beds(row, warnings);
        return vec![PutService { beds, ..PutService::new(GENERAL_BEDS, kind) }];
    }
    if level == Level::First {
        let kind = ServiceKind::Outpatient(Specialty(SPECIALTY_GENERAL_PRACTICE));
        return vec![PutService::new(GENERAL_PRACTICE, kind)];
    }
    Vec::new()
}

/// How many beds the row names: a count, or the upper end of a band. As a proposal the upper end
/// leaves an operator only to lower it; nothing is granted before somebody confirms.
fn beds(row: &Row<'_>, warnings: &mut Vec<Warning>) -> Option<u32> {
    let order = [Column::Beds, Column::BedsMost, Column::BedsLeast];
    for text in order.map(|column| row.of(column)) {
        if text.is_empty() {
            continue;
        }
        match units::count(text) {
            Some(0) => {}
            Some(beds) if beds <= BEDS_PER_SERVICE_MAX => return Some(beds),
            _ => {
                let text = text.chars().take(32).collect();
                warnings.push(Warning::BedsUnreadable { text });
            }
        }
    }
    None
}

/// Lists of hospitals name them in short: `Hgz 2 Aguascalientes`.
fn names_a_hospital(name: &str) -> bool {
    const SHORT: [&str; 13] = [
        "HG", "HGZ", "HGR", "HGSZ", "HGO", "HGP", "HGC", "HR", "HE", "HRAE", "HGZMF", "UMAE",
        "HOSP",
    ];
    name.split(' ').any(|word| word.starts_with("HOSPITAL") || SHORT.contains(&word))
}
