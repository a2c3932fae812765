//! Parses a pharmacy's stock. Only its own lots that can be handed over are counted.

use super::{CLAVE_HEADINGS, expiry, read_by_clave};
use crate::normalize::normalize;
use crate::table::workbook::spellings;
use crate::table::{self, TableError, Warnings};
use crate::values::date::{self, DateOrder};
use crate::values::parse_clues;
use crate::values::units::parse_count;
use api::names::last_segment;
use api::v1::{Facility, StockCount};
use calendar::{LocalDate, Zone};
use i18n::{Message, Texts, t};
use ledger::limits::{RESERVATION_SECONDS, STOCK_VALID_SECONDS};
use ledger::model::Moment;

/// The statuses of a lot that can be handed over.
const USABLE: [&str; 12] = [
    "",
    "DISPONIBLE",
    "VIGENTE",
    "LIBERADO",
    "APROBADO",
    "ACTIVO",
    "APARTADO",
    "RESERVADO",
    "POR CADUCAR",
    "PROXIMO A CADUCAR",
    "AVAILABLE",
    "RESERVED",
];

/// Parts of the statuses of a lot that cannot.
const UNUSABLE: [&str; 14] = [
    "CADUCAD",
    "CADUCO",
    "VENCID",
    "CUARENTENA",
    "BLOQUEAD",
    "INMOVILIZAD",
    "SUSPENDID",
    "RETIRAD",
    "DANAD",
    "MERMA",
    "NO DISPONIBLE",
    "EXPIRED",
    "QUARANTINE",
    "RECALLED",
];

/// The beginnings of the units of measure that are whole packs.
const PACK_UNITS: [&str; 9] =
    ["ENV", "CAJA", "CJA", "FRASCO", "FCO", "PIEZA", "PZ", "TUBO", "PACK"];

/// The beginnings of the units of measure that are parts of a pack.
const DOSE_UNITS: [&str; 4] = ["TABLET", "CAPSUL", "COMPRIMID", "GRAGEA"];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Column {
    Clave,
    Packs,
    Expiry,
    Status,
    Clues,
    Facility,
    Measure,
    /// "Unidad", which is either the facility or the unit of measure.
    Unit,
}

impl table::Column for Column {
    const HEADINGS: &'static [(Self, &'static [&'static str])] = &[
        (Self::Clave, CLAVE_HEADINGS),
        (
            Self::Packs,
            &["packs", "envases", "existencia", "existencias", "piezas", "cantidad", "stock"],
        ),
        (
            Self::Expiry,
            &[
                "expiry",
                "fecha de caducidad",
                "caducidad",
                "cad",
                "f cad",
                "fecha cad",
                "exp",
                "vigencia",
            ],
        ),
        (
            Self::Status,
            &["status", "estado del lote", "estatus del lote", "estatus", "situación", "estado"],
        ),
        (Self::Clues, &["clues"]),
        (
            Self::Facility,
            &["facility", "unidad médica", "nombre de la unidad", "hospital", "establecimiento"],
        ),
        (Self::Measure, &["unit", "unidad de medida"]),
        (Self::Unit, &["unidad"]),
    ];
    const REQUIRED: &'static [&'static [Self]] = &[&[Self::Clave], &[Self::Packs]];
    const RANKED: &'static [Self] = &[Self::Status];
    const KEYWORDS: &'static [(Self, &'static [&'static str])] =
        &[(Self::Expiry, &["CADUC", "VENC", "EXPIR"]), (Self::Clues, &["CLUES"])];
    const ASSUMPTIONS: &'static [(&'static str, Message)] =
        &[("piezas", t!("import-meaning-packs")), ("cantidad", t!("import-meaning-packs"))];
    const HEADING_STOP_WORDS: &'static [&'static str] = &["DE", "DEL"];

    fn output_columns() -> Vec<&'static str> {
        [["description", "reserved_packs"], spellings(t!("import-template-medicine"))].concat()
    }
}

type Row<'a> = table::Row<'a, Column>;

/// The numbers of rows that the user must be told about.
#[derive(Default)]
struct Tally {
    other_facilities: u64,
    expired: u64,
    unusable: u64,
    undated: u64,
    unknown_status: u64,
}

struct Reader<'a> {
    pharmacy: &'a Facility,
    /// The last day on which packs of this report may be handed over.
    last_day: LocalDate,
    order: DateOrder,
    /// The facility that the table names without a CLUES.
    name: Option<String>,
    tally: Tally,
}

/// Parses a pharmacy's stock. The usable lots of one key are added up; a key without any has 0.
///
/// # Errors
/// Returns all invalid lines, or an error if the file is not such a table or has no row of this
/// pharmacy.
pub fn read_stock(
    bytes: &[u8],
    pharmacy: &Facility,
    now: Moment,
    warnings: &mut Warnings,
) -> Result<Vec<StockCount>, TableError> {
    // A later row may show the order of day and month. The second pass repeats the warnings.
    let mut order = DateOrder::default();
    drop(table::read(bytes, |_, row: Result<Row<'_>, _>| {
        if let Ok(row) = row {
            order.learn(date::interpretations(row.get(Column::Expiry)));
        }
    })?);
    let zone = Zone::parse(&pharmacy.time_zone).unwrap_or(Zone::MEXICO_CITY);
    let last_day = zone.to_local(now.plus_seconds(STOCK_VALID_SECONDS + RESERVATION_SECONDS)).date;
    let mut reader = Reader { pharmacy, last_day, order, name: None, tally: Tally::default() };
    let merge = |sum: &mut u32, packs| *sum = sum.saturating_add(packs);
    let all = read_by_clave(bytes, warnings, Column::Clave, |row| reader.packs(row), merge)?;
    if all.is_empty() {
        let clues = last_segment(&pharmacy.name).to_owned();
        return Err(TableError::OnlyOtherFacilities { clues });
    }
    reader.warn(warnings);
    Ok(all
        .into_iter()
        .map(|(clave, packs)| StockCount { clave: clave.to_string(), packs })
        .collect())
}

impl Reader<'_> {
    /// Returns a row's usable packs, or `None` if it belongs to another facility.
    fn packs(&mut self, row: &Row<'_>) -> Result<Option<u32>, Texts<String>> {
        if !self.is_own(row)? {
            self.tally.other_facilities += 1;
            return Ok(None);
        }
        let error = |message: Message| row.error(Column::Packs, message);
        if [Column::Measure, Column::Unit].iter().any(|it| is_unit(row.get(*it), &DOSE_UNITS)) {
            return Err(error(t!("care-input-doses")));
        } else if row.is_merged(Column::Packs) {
            return Err(error(t!("care-input-packs-merged")));
        }
        let text = row.get(Column::Packs);
        let packs =
            parse_count(text.strip_suffix(".00").or(text.strip_suffix(".0")).unwrap_or(text))
                .ok_or_else(|| error(t!("care-input-packs")))?;
        Ok(Some(if packs > 0 && self.is_usable(row)? { packs } else { 0 }))
    }

    fn is_own(&mut self, row: &Row<'_>) -> Result<bool, Texts<String>> {
        let columns = [Column::Clues, Column::Facility, Column::Unit];
        let Some(column) = columns.into_iter().find(|it| row.has(*it)) else { return Ok(true) };
        let text = row.get(column);
        match parse_clues(text).map(|clues| clues.to_string()) {
            Ok(clues) => Ok(clues == last_segment(&self.pharmacy.name)
                || self.pharmacy.aliases.iter().any(|alias| alias.clues == clues)),
            Err(error) if column == Column::Clues => Err(row.error(column, &error)),
            Err(_)
                if column == Column::Unit
                    && (is_unit(text, &PACK_UNITS) || is_unit(text, &DOSE_UNITS)) =>
            {
                Ok(true)
            }
            Err(_) if text.is_empty() && self.tally.other_facilities == 0 => Ok(true),
            Err(_) => {
                let name = normalize(text);
                if name.is_empty() || *self.name.get_or_insert_with(|| name.clone()) != name {
                    return Err(row.error(column, t!("care-input-several-facilities")));
                }
                Ok(true)
            }
        }
    }

    fn is_usable(&mut self, row: &Row<'_>) -> Result<bool, Texts<String>> {
        let status = normalize(row.get(Column::Status));
        if UNUSABLE.iter().any(|part| status.contains(part)) {
            self.tally.unusable += 1;
            return Ok(false);
        }
        let is_valid = expiry::is_valid_on(row.get(Column::Expiry), self.last_day, self.order)
            .map_err(|error| row.error(Column::Expiry, &error))?;
        if is_valid == Some(false) {
            self.tally.expired += 1;
            return Ok(false);
        }
        self.tally.undated += u64::from(is_valid.is_none() && row.has(Column::Expiry));
        self.tally.unknown_status += u64::from(!USABLE.contains(&status.as_str()));
        Ok(true)
    }

    fn warn(&self, warnings: &mut Warnings) {
        let Tally { other_facilities, expired, unusable, undated, unknown_status } = self.tally;
        let all = [
            (other_facilities, t!("care-stock-other-facilities", count = other_facilities)),
            (expired, t!("care-stock-expired", count = expired, day = self.last_day)),
            (unusable, t!("care-stock-unusable", count = unusable)),
            (undated, t!("care-stock-undated", count = undated)),
            (unknown_status, t!("care-stock-unknown-status", count = unknown_status)),
        ];
        for (_, warning) in all.into_iter().filter(|(count, _)| *count > 0) {
            warnings.add(warning);
        }
        let own = &self.pharmacy.display_name;
        if self.name.as_ref().is_some_and(|name| *name != normalize(own)) {
            warnings.add(t!("care-stock-other-name", own));
        }
    }
}

fn is_unit(text: &str, units: &[&str]) -> bool {
    let text = normalize(text);
    units.iter().any(|unit| text.starts_with(unit))
}
