//! Reads tables with one row per hospital and day and several kinds of beds, as the US National
//! Healthcare Safety Network (NHSN) and Mexico's Red IRAG define them.

mod beds;
mod columns;

#[cfg(test)]
mod tests;

use super::{ParsedWardCount, RawCounts, build_ward_count, cell, duplicate_error};
use crate::table::error::column_error;
use crate::table::{self, LineErrors, TableError, Warnings};
use crate::values;
use crate::values::date::{self, DateOrder};
use crate::values::error::ValueError;
use crate::values::time::{self, TimeInput};
use api::Order as _;
use api::v1::service_kind::Kind;
use api::v1::{BedArea, BedType, Capacity};
use api_columns::{Cell, tables};
use beds::Kinds;
use calendar::{LocalDate, Zone};
use columns::{Column, Row};
use i18n::{Texts, t};
use ledger::model::{Clues, Day, Moment, ServiceCode};
use std::collections::{BTreeMap, BTreeSet};

/// The days from the Wednesday on which a weekly NHSN report counts beds to the end of its week.
const DAYS_TO_WEEK_END: u16 = 3;

/// A row whose date is not resolved yet, because later rows may show the order of day and month.
struct HospitalRow {
    line: u64,
    clues: Clues,
    service: Option<ServiceCode>,
    /// The column and the text of the date, and the text of the time.
    when: (Column, String, String),
    /// The counts. They need to be valid only in a hospital's latest row.
    kinds: Result<Kinds, Texts<String>>,
    notes: Vec<Texts<String>>,
}

/// Returns the counts in each hospital's latest row, or `None` if the file is not such a table.
pub(super) fn read(
    bytes: &[u8],
    facility: Option<Clues>,
    warnings: &mut Warnings,
) -> Option<Result<Vec<ParsedWardCount>, TableError>> {
    let mut rows = Vec::new();
    let mut errors = LineErrors::default();
    let mut organisation = None;
    let mut without_beds = None;
    let read = table::read(bytes, |line, row: Result<Row<'_>, _>| {
        let has_beds = |row: &Row<'_>| {
            row.headings().any(|(one, _)| matches!(one, Column::Total(_) | Column::Available(_)))
        };
        match row {
            Ok(row) if !has_beds(&row) => {
                without_beds.get_or_insert((line.number, row.has(Column::Service)));
            }
            Ok(row) => match parse_row(line.number, &row, facility, &mut organisation) {
                Ok(row) => rows.push(row),
                Err(problem) => errors.add(line.number, problem),
            },
            Err(broken) => errors.add(line.number, broken.texts()),
        }
    });
    match (read, without_beds) {
        // A table that names its wards and has a percentage is a ward census that lacks a column.
        (Err(TableError::ColumnMissing { .. }), _) | (_, Some((_, true))) => return None,
        (Err(error), _) => return Some(Err(error)),
        (Ok(_), Some((line, false))) => errors.add(line, t!("input-only-percentages").into()),
        (Ok(unread), None) => warnings.prepend(unread),
    }
    let mut counts = Vec::new();
    for (row, counted_at) in latest_rows(rows, &mut errors, warnings) {
        let line = row.line;
        match ward_counts(row, counted_at, warnings) {
            Ok(more) => counts.extend(more),
            Err(problem) => errors.add(line, problem),
        }
    }
    Some(errors.into_result(counts))
}

/// Parses a row. `organisation` is the NHSN number that stands for `facility` in earlier rows.
fn parse_row(
    line: u64,
    row: &Row<'_>,
    facility: Option<Clues>,
    organisation: &mut Option<String>,
) -> Result<HospitalRow, Texts<String>> {
    let number = row.get(Column::Organisation);
    let clues = match (row.get(Column::Clues), values::parse_clues(number), facility) {
        ("", Ok(clues), _) => clues,
        // In a table of several hospitals, a row without a CLUES could be any of them.
        ("", ..) if row.has(Column::Clues) => {
            return Err(column_error(Column::Clues, t!("input-invalid-clues")));
        }
        ("", _, Some(_)) if organisation.get_or_insert_with(|| number.to_owned()) != number => {
            return Err(column_error(Column::Organisation, t!("input-second-hospital")));
        }
        ("", _, Some(facility)) => facility,
        ("", _, None) => {
            return Err(column_error(Column::Clues, t!("input-column-or-option-missing")));
        }
        _ => row.parse(Column::Clues, values::parse_clues)?,
    };
    let bad_name = || column_error(Column::Service, t!("input-invalid-service"));
    let service = Some(cell(row, Column::Service)).filter(|name| !name.is_empty());
    let service = service.map(|name| crate::service::code_from_name(name).ok_or_else(bad_name));
    let has_date = |column: &Column| !cell(row, *column).is_empty();
    let column = [Column::Date, Column::WeekEnd].into_iter().find(has_date);
    if column.is_none() && (row.has(Column::Date) || row.has(Column::WeekEnd)) {
        return Err(column_error(Column::Date, &date::NOT_A_DATE));
    }
    let column = column.unwrap_or(Column::Date);
    let when = (column, cell(row, column).to_owned(), cell(row, Column::Time).to_owned());
    let mut notes = Vec::new();
    let kinds = beds::parse_kinds(row, &mut notes);
    Ok(HospitalRow { line, clues, service: service.transpose()?, when, kinds, notes })
}

/// Returns when a row's beds were counted. A date without a time means the start of that day, so
/// that a daily or weekly report never passes for a recent count.
fn count_time(row: &HospitalRow, order: DateOrder) -> Result<Option<TimeInput>, Texts<String>> {
    let (column, date, hour) = &row.when;
    let invalid_date = |error: ValueError| column_error(*column, &error);
    let hour = (!hour.is_empty())
        .then(|| super::parse_cut_off_time(hour))
        .transpose()
        .map_err(|error| column_error(Column::Time, &error))?;
    if date.is_empty() {
        return Ok(hour);
    } else if date.contains(':') && date::interpretations(date) == [None; 2] {
        return time::parse_time(date).map(Some).map_err(invalid_date);
    }
    let today = Zone::MEXICO_CITY.to_local(tables::now()).date;
    let mut day = order
        .parse_date(date)
        .or_else(|_| super::parse_census_date(date, today))
        .map_err(invalid_date)?;
    if *column == Column::WeekEnd {
        day = LocalDate::from_day(Day(day.day_number().0.saturating_sub(DAYS_TO_WEEK_END)));
    }
    Ok(Some(match hour {
        Some(TimeInput::Last(time)) => TimeInput::Local(day, time),
        other => other.unwrap_or(TimeInput::Day(day)),
    }))
}

/// Returns the latest row of each hospital, or of each named ward, with its count time.
fn latest_rows(
    rows: Vec<HospitalRow>,
    errors: &mut LineErrors,
    warnings: &mut Warnings,
) -> Vec<(HospitalRow, Option<TimeInput>)> {
    let mut order = DateOrder::default();
    rows.iter().for_each(|row| order.learn(date::interpretations(&row.when.1)));
    let mut series = BTreeMap::<_, Vec<_>>::new();
    for row in rows {
        match count_time(&row, order) {
            Ok(time) => {
                // Any zone serves to order one hospital's rows.
                let moment = time.and_then(|time| time.resolve_in(Zone::MEXICO_CITY).ok());
                let key = (row.clues, row.service.clone());
                series.entry(key).or_default().push((moment.unwrap_or(Moment::MAX), row, time));
            }
            Err(problem) => errors.add(row.line, problem),
        }
    }
    let mut latest = Vec::new();
    let mut older = 0;
    for mut rows in series.into_values() {
        rows.order_by_key(|(moment, ..)| *moment);
        let Some((moment, row, time)) = rows.pop() else { continue };
        if let Some((_, twin, _)) = rows.last().filter(|(other, ..)| *other == moment) {
            errors.add(row.line, t!("input-same-hospital-and-time", line = twin.line));
        }
        older += rows.len();
        latest.push((row, time));
    }
    if older > 0 {
        warnings.add(t!("input-older-rows-skipped", older));
    }
    if latest.iter().any(|(_, time)| matches!(time, Some(TimeInput::Day(_)))) {
        warnings.add(t!("input-counted-at-midnight"));
    }
    latest
}

fn ward_counts(
    row: HospitalRow,
    counted_at: Option<TimeInput>,
    warnings: &mut Warnings,
) -> Result<Vec<ParsedWardCount>, Texts<String>> {
    let HospitalRow { line, clues, service, kinds, notes, .. } = row;
    let mut kinds = kinds?;
    if service.is_some() && kinds.len() > 1 {
        kinds.retain(|(_, beds)| beds.total > 0);
    }
    if service.is_some() && kinds.len() > 1 {
        return Err(column_error(Column::Service, t!("input-one-ward-several-kinds")));
    } else if kinds.is_empty() {
        warnings.add_at(line, t!("input-row-without-counts").into());
    }
    notes.into_iter().for_each(|note| warnings.add_at(line, note));
    let count = |(kind, beds): (BedType, beds::Beds)| {
        let code = service.as_ref().map_or_else(|| standard_code(&kind), ToString::to_string);
        let mut numbers = RawCounts::default();
        numbers[0] = Some(beds.free);
        numbers[1] = Some(beds.occupied());
        let message = build_ward_count(format!("facilities/{clues}/services/{code}"), numbers)?;
        let kind = service.is_none().then_some(kind);
        Ok(ParsedWardCount { line, clues, message, counted_at, from_printed_list: false, kind })
    };
    kinds.into_iter().map(count).collect()
}

/// Returns the code that an import of hospitals gives to a ward of this kind.
fn standard_code(kind: &BedType) -> String {
    let labels = [tables::bed_area(kind.area)].into_iter().chain(tables::attributes(kind));
    labels.fold("bed".to_owned(), |code, label| match label {
        Cell::Label { code: word, .. } => format!("{code}-{}", word.replace('_', "-")),
        _ => code,
    })
}

/// Gives each count of a kind of beds the name of its ward, and adds up those that share a ward.
/// Other counts stay unchanged.
///
/// # Errors
/// Returns the lines in which no kind of beds has a ward.
pub(super) fn assign_wards(
    counts: Vec<ParsedWardCount>,
    wards: &BTreeMap<String, Capacity>,
    warnings: &mut Warnings,
) -> Result<Vec<ParsedWardCount>, TableError> {
    let mut assigned = Vec::<ParsedWardCount>::new();
    let mut errors = LineErrors::default();
    let mut unmatched: BTreeSet<_> = counts.iter().map(|count| count.line).collect();
    for mut count in counts {
        let (Some(kind), Some(beds)) = (count.kind, count.message.beds) else {
            unmatched.remove(&count.line);
            assigned.push(count);
            continue;
        };
        let Some(name) = find_ward(&count.message.name, &kind, wards) else {
            if beds.free + beds.occupied > 0 {
                let code = standard_code(&kind);
                warnings.add_at(count.line, t!("input-no-ward-of-kind", code));
            }
            continue;
        };
        unmatched.remove(&count.line);
        count.message.name.clone_from(name);
        let mut same_row = assigned.iter_mut().rev().take_while(|other| other.line == count.line);
        match same_row.find(|other| other.message.name == *name) {
            Some(other) if other.kind.is_some_and(|other| other.age_group != kind.age_group) => {
                let sum = other.message.beds.get_or_insert_default();
                sum.free += beds.free;
                sum.occupied += beds.occupied;
            }
            Some(other) => errors.add(count.line, duplicate_error(other.line)),
            None => assigned.push(count),
        }
    }
    for line in unmatched {
        errors.add(line, t!("input-no-ward-of-any-kind").into());
    }
    errors.into_result(assigned)
}

/// Returns the ward with the standard name `name`, or else the facility's only ward of this kind. A
/// ward for all ages also takes the beds of one age group, and the reverse.
fn find_ward<'a>(
    name: &str,
    wanted: &BedType,
    wards: &'a BTreeMap<String, Capacity>,
) -> Option<&'a String> {
    if let Some((name, _)) = wards.get_key_value(name) {
        return Some(name);
    }
    let parent = &name[..=name.rfind('/')?];
    let own = wards.range(parent.to_owned()..).take_while(|(name, _)| name.starts_with(parent));
    let mut suitable: Vec<_> = own
        .filter_map(|(name, ward)| {
            let Some(Kind::Bed(bed)) = ward.kind?.kind else { return None };
            let is_equipped = match bed.area() {
                BedArea::General => bed.ventilator == wanted.ventilator && !bed.isolation,
                _ => bed.ventilator || !wanted.ventilator,
            };
            (bed.area == wanted.area && is_equipped).then_some((name, bed.age_group))
        })
        .collect();
    if wanted.age_group != 0 {
        let has_own = suitable.iter().any(|(_, age)| *age == wanted.age_group);
        suitable.retain(|(_, age)| *age == if has_own { wanted.age_group } else { 0 });
    }
    let [(name, _)] = suitable[..] else { return None };
    Some(name)
}
