//! Reads a table with one row per bed, which sets or corrects the bed board.

use crate::event::{BedStatus, DAY, Event, Location, Micros, Observation, SECOND, code, hash};
use crate::limits::COUNT_MARGIN_SECONDS;
use crate::site::Site;
use crate::state::WardView;
use i18n::{Texts, t};
use input::counts::parse_census_date;
use input::table::{self, LineErrors, TableError, Warnings};
use input::values::time::{self, TimeInput};
use input::values::{self, ValueError};
use ledger::model::Moment;
use std::collections::BTreeSet;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Column {
    Clues,
    Facility,
    Ward,
    Room,
    Bed,
    State,
    Counted,
    Date,
}

impl table::Column for Column {
    const HEADINGS: &'static [(Self, &'static [&'static str])] = &[
        (Self::Clues, &["clues", "clave clues"]),
        (Self::Facility, &["facility", "hospital", "unidad médica", "establecimiento"]),
        (Self::Ward, &["ward", "servicio", "área", "sala", "service"]),
        (Self::Room, &["room", "cuarto", "habitación"]),
        (Self::Bed, &["bed", "cama"]),
        (Self::State, &["state", "estado", "estatus", "status"]),
        (Self::Counted, &["counted", "fecha y hora", "hora de corte", "hora"]),
        (Self::Date, &["date", "fecha de corte", "fecha"]),
    ];
    const RANKED: &'static [Self] = &[Self::Ward, Self::Counted];
    const REQUIRED: &'static [&'static [Self]] = &[&[Self::Ward], &[Self::Bed], &[Self::State]];
    const READS_FIRST_SHEET: bool = true;
    const HEADING_STOP_WORDS: &'static [&'static str] = &["DE", "NO", "NUM", "NUMERO"];
}

/// One valid row.
#[derive(Debug)]
pub struct Row {
    line: u64,
    location: Location,
    status: BedStatus,
    /// The earliest and the latest time at which the bed may have been seen.
    seen: [Micros; 2],
}

impl Row {
    /// Returns the row's events. What frees a bed is dated early and what takes it late, so that an
    /// imprecise time never offers a bed.
    pub fn observations(&self) -> impl Iterator<Item = Observation> {
        let Self { location, status, seen: [earliest, latest], .. } = self;
        let bed = |is_vacant| Event::Bed { location: location.clone(), status: *status, is_vacant };
        // A patient can be in a bed that is blocked for others.
        let is_vacant = !matches!(status, BedStatus::Occupied | BedStatus::Blocked);
        let early = (*earliest, vec![Event::Counted(location.ward.clone()), bed(is_vacant)]);
        let late = (*status != BedStatus::Free).then(|| (*latest, vec![bed(false)]));
        [early].into_iter().chain(late).map(|(time, events)| {
            let id = hash(serde_json::to_vec(&(time, &events)).unwrap_or_default());
            Observation { id, time, events }
        })
    }
}

/// Warns of each row that disagrees with the updated board on whether its bed is free.
pub fn warn_of_overridden(rows: &[Row], wards: &[WardView<'_>], warnings: &mut Warnings) {
    let beds = wards.iter().flat_map(|view| view.ward.beds.iter().zip(&view.beds));
    let free: BTreeSet<_> = beds
        .filter(|(_, status)| **status == Some(BedStatus::Free))
        .map(|((location, _), _)| location)
        .collect();
    for row in rows {
        if free.contains(&row.location) != (row.status == BedStatus::Free) {
            warnings.add_at(row.line, t!("agent-census-overridden").into());
        }
    }
}

/// The words for each state, besides the site's codes.
const STATES: [(BedStatus, &str); 6] = [
    (BedStatus::Free, "FREE LIBRE DISPONIBLE DESOCUPADA VACIA"),
    (BedStatus::Occupied, "OCCUPIED OCUPADA"),
    (BedStatus::Dirty, "DIRTY SUCIA POR-LIMPIAR"),
    (BedStatus::Cleaning, "CLEANING LIMPIEZA EN-LIMPIEZA"),
    (BedStatus::Blocked, "BLOCKED BLOQUEADA AISLAMIENTO"),
    (BedStatus::Closed, "CLOSED CERRADA FUERA-DE-SERVICIO INHABILITADA MANTENIMIENTO"),
];

/// Reads a table that was saved at `saved`. Returns `None` if it lacks the columns of a table of
/// beds.
pub fn read(
    bytes: &[u8],
    site: &Site,
    saved: Micros,
    warnings: &mut Warnings,
) -> Option<Result<Vec<Row>, TableError>> {
    let mut rows = Vec::new();
    let mut errors = LineErrors::default();
    let mut seen = BTreeSet::new();
    let mut has_rows = false;
    let mut has_other_facilities = false;
    let skipped = table::read::<Column>(bytes, |line, row| {
        has_rows = true;
        let row = row.map_err(|error| error.texts());
        match row.and_then(|row| parse_row(line.number, &row, site, saved)) {
            Ok(None) => has_other_facilities = true,
            Ok(Some(row)) if !site.wards.is_listed(&row.location) => {
                warnings.add_at(line.number, t!("agent-census-unlisted-bed").into());
            }
            Ok(Some(row)) if seen.insert(row.location.clone()) => rows.push(row),
            Ok(_) => errors.add(line.number, t!("agent-census-bed-twice").into()),
            Err(problem) => errors.add(line.number, problem),
        }
    });
    if has_other_facilities {
        warnings.add(t!("agent-census-other-facility", facility = site.facility));
    }
    match skipped {
        Err(_) if !has_rows => None,
        Err(error) => Some(Err(error)),
        Ok(skipped) => {
            warnings.prepend(skipped);
            Some(errors.into_result(rows))
        }
    }
}

fn is_own(row: &table::Row<'_, Column>, site: &Site) -> Result<bool, Texts<String>> {
    if row.has(Column::Clues) {
        let clues = values::parse_clues(row.get(Column::Clues));
        return Ok(clues.map_err(|error| column_problem("clues", &error))? == site.facility);
    }
    if !row.has(Column::Facility) {
        return Ok(true);
    }
    let is_own = site.facilities.is_own(row.get(Column::Facility));
    is_own.ok_or_else(|| t!("agent-census-unknown-facility").into())
}

/// Returns `None` for a row of another facility.
fn parse_row(
    line: u64,
    row: &table::Row<'_, Column>,
    site: &Site,
    saved: Micros,
) -> Result<Option<Row>, Texts<String>> {
    if !is_own(row, site)? {
        return Ok(None);
    }
    let location =
        Location::new(row.get(Column::Ward), row.get(Column::Room), row.get(Column::Bed));
    let word = code(row.get(Column::State));
    let by_word = STATES.iter().find(|(_, words)| words.split(' ').any(|known| known == word));
    let status = site.bed_statuses.get(&word).or(by_word.map(|(status, _)| status));
    let status = *status.ok_or_else(|| Texts::from(t!("agent-census-bad-state")))?;
    let seen = parse_seen(row, site, saved).map_err(|error| column_problem("counted", &error))?;
    Ok(Some(Row { line, location, status, seen: seen.map(|time| time.min(saved)) }))
}

/// Returns the earliest and the latest time at which a row's bed may have been seen.
fn parse_seen(
    row: &table::Row<'_, Column>,
    site: &Site,
    saved: Micros,
) -> Result<[Micros; 2], ValueError> {
    let today = site.zone.to_local(Moment::from_micros(saved)).date;
    let date = row.get(Column::Date);
    let counted = match row.get(Column::Counted) {
        "" if date.contains(':') => time::parse_past_time(date)?,
        "" => {
            let day = if date.is_empty() { today } else { parse_census_date(date, today)? };
            return Ok(match site.zone.midnight(day) {
                Some(start) if day < today => [start.micros(), start.micros() + DAY],
                _ => [saved.saturating_sub(COUNT_MARGIN_SECONDS * SECOND), saved],
            });
        }
        text => match time::parse_past_time(text)? {
            TimeInput::Last(time) if !date.is_empty() => {
                TimeInput::Local(parse_census_date(date, today)?, time)
            }
            counted => counted,
        },
    };
    let counted = counted.resolve_in(site.zone)?.micros();
    // A time without seconds stands for its whole minute.
    let precision = if counted.is_multiple_of(60 * SECOND) { 60 * SECOND } else { 0 };
    Ok([counted, counted + precision])
}

fn column_problem(key: &str, error: &ValueError) -> Texts<String> {
    t!("agent-site-key", key, problem = error.texts())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::{NOW, START, site};

    fn read_rows(table: &str) -> Option<Vec<Row>> {
        let site = site("[hl7]\nown_facilities = ['HGZ 1']\nother_facilities = ['HGZ 2']");
        read(table.as_bytes(), &site, NOW, &mut Warnings::default()).unwrap().ok()
    }

    #[test]
    fn rows_of_other_facilities_are_skipped() {
        for (heading, own, other, expected) in [
            ("CLUES", "OCIMS000894", "OCIMS000015", Some(vec![2])),
            ("CLUES", "OCIMS000894", "", None),
            ("Hospital", "hgz 1", "HGZ 2", Some(vec![2])),
            ("Hospital", "HGZ 1", "HGZ 3", None),
        ] {
            let table = format!(
                "{heading},sala,cama,estado\n{own},pediatría,1-A,O\n{other},pediatría,1-B,U"
            );
            let lines = read_rows(&table).map(|rows| rows.iter().map(|row| row.line).collect());
            assert_eq!(lines, expected, "{table}");
        }
    }

    #[test]
    fn date_column_keeps_an_old_count_old() {
        for (hour, expected) in [("08:00", START - DAY), ("", START - DAY - DAY / 3)] {
            let table = format!("sala,cama,estado,fecha,hora\npediatría,1-A,U,14/01/2027,{hour}\n");
            assert_eq!(read_rows(&table).unwrap()[0].seen[0], expected, "{table}");
        }
    }
}
