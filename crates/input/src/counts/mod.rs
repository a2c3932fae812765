//! Parses the bed counts of wards, from command arguments or from a table with one row per ward or
//! per hospital.

pub(crate) mod census;
mod wide;

use crate::counts::census::Census;
use crate::normalize::normalize;
use crate::table::error::column_error;
use crate::table::{self, LineErrors, RowError, TableError, Warnings};
use crate::values;
use crate::values::date::{self, DateOrder};
use crate::values::error::{ValueError, invalid};
use crate::values::time::{self, TimeInput};
use crate::values::units;
use api::convert::capacity;
use api::v1::{BedCount, BedType, Capacity, WardCount};
use api::{FieldError, Problem, reason};
use api_columns::tables;
use calendar::{LocalDate, Zone};
pub use census::RawCounts;
use i18n::{Texts, t};
use ledger::Rejection;
use ledger::model::Clues;
use std::collections::{BTreeMap, BTreeSet};

/// The columns of a table of counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Column {
    Clues,
    Service,
    Free,
    Occupied,
    Dirty,
    Cleaning,
    OutOfOrder,
    Open,
    Blocked,
    Surge,
    Closed,
    Available,
    OutOfService,
    Maintenance,
    Disabled,
    Total,
    Counted,
    CountedDate,
    LastCounted,
}

impl table::Column for Column {
    const HEADINGS: &'static [(Self, &'static [&'static str])] = &[
        (Self::Clues, &["clues"]),
        (Self::Service, &["service", "servicio", "especialidad", "área", "sala", "ward"]),
        (Self::Free, &["free", "libres", "desocupadas", "vacías", "vacantes", "total libres"]),
        (Self::Occupied, &["occupied", "ocupadas", "total ocupadas"]),
        (Self::Dirty, &["dirty", "sucias", "por limpiar"]),
        (Self::Cleaning, &["cleaning", "en limpieza"]),
        (Self::OutOfOrder, &["out_of_order", "descompuestas"]),
        (Self::Open, &["open", "habilitadas"]),
        (Self::Blocked, &["blocked", "bloqueadas", "bloqueo", "total bloqueadas"]),
        (Self::Surge, &["surge", "de contingencia"]),
        (Self::Closed, &["closed", "cerradas"]),
        (Self::Available, &["available", "disponibles", "total disponibles"]),
        (Self::OutOfService, &["out_of_service", "fuera de servicio"]),
        (Self::Maintenance, &["maintenance", "en mantenimiento", "mantenimiento"]),
        (Self::Disabled, &["disabled", "inhabilitadas", "deshabilitadas"]),
        (Self::Total, &["total", "totales", "censables", "total censables", "camas"]),
        (
            Self::Counted,
            &[
                "counted",
                "contadas",
                "hora de corte",
                "fecha y hora de corte",
                "fecha y hora",
                "corte",
                "hora",
            ],
        ),
        (Self::CountedDate, &["date", "fecha de corte", "fecha"]),
        (Self::LastCounted, &["last_counted_time", "última cuenta"]),
    ];
    const RANKED: &'static [Self] = &[Self::Service, Self::Counted, Self::CountedDate];
    const REQUIRED: &'static [&'static [Self]] = &[
        &[Self::Service],
        &[Self::Free, Self::Available, Self::Total],
        &[Self::Occupied, Self::Free, Self::Available],
    ];
    const READS_FIRST_SHEET: bool = true;
    const HEADING_STOP_WORDS: &'static [&'static str] = &["CAMAS", "BEDS", "DE", "NUM", "NUMERO"];

    fn output_columns() -> Vec<&'static str> {
        tables::WARD.columns().iter().map(|column| column.key).collect()
    }
}

/// The numeric columns, in the order of [`RawCounts`].
const NUMERIC_COLUMNS: [Column; 10] = [
    Column::Free,
    Column::Occupied,
    Column::Dirty,
    Column::Cleaning,
    Column::OutOfOrder,
    Column::Open,
    Column::Blocked,
    Column::Surge,
    Column::Closed,
    Column::Available,
];

/// The columns of out-of-service beds, which are summed.
const OUT_OF_SERVICE: [Column; 3] = [Column::OutOfService, Column::Maintenance, Column::Disabled];

type Row<'a> = table::Row<'a, Column>;

/// One ward's parsed count.
#[derive(Clone, Debug, PartialEq)]
pub struct ParsedWardCount {
    /// The line number in the file, or 0 if the count came from command arguments.
    pub line: u64,
    /// The facility.
    pub clues: Clues,
    /// The count message, without its count time.
    pub message: WardCount,
    /// When the beds were counted. `None` means the current time.
    pub counted_at: Option<TimeInput>,
    /// Whether the row came from a ward list that cupo itself printed, which includes the time of
    /// the previous count.
    pub from_printed_list: bool,
    /// The kind of beds, if the table gave that instead of naming a ward. `message` then has the
    /// standard service code for that kind.
    pub kind: Option<BedType>,
}

/// Returns whether the text is the keyword, in English or Spanish, that marks a ward's counts as
/// unchanged since its last report.
#[must_use]
pub fn is_unchanged_keyword(text: &str) -> bool {
    ["AS BEFORE", "IGUAL"].contains(&normalize(text).as_str())
}

/// Builds the count of the ward `facilities/{clues}/services/{code}`.
///
/// # Errors
/// Fails if a number is missing or the numbers are inconsistent.
pub fn build_ward_count(name: String, numbers: RawCounts) -> Result<WardCount, Texts<String>> {
    let [free, occupied, ..] = numbers;
    if let Some((column, _)) =
        NUMERIC_COLUMNS.iter().zip([free, occupied]).find(|(_, n)| n.is_none())
    {
        return Err(column_error(*column, t!("input-count-missing")));
    }
    let [free, occupied, dirty, cleaning, out_of_order, open, blocked, surge, closed, _] =
        numbers.map(Option::unwrap_or_default);
    let beds =
        BedCount { free, occupied, dirty, cleaning, out_of_order, open, blocked, surge, closed };
    let message = WardCount { name, beds: Some(beds), available: numbers[9], ..Default::default() };
    let counted = capacity::parse_ward_count(&message).map_err(
        |FieldError { field, problem }| match problem {
            Problem::Missing => column_error(Column::Available, t!("input-usable-count-missing")),
            problem => t!("input-field-problem", field, problem = problem.texts()),
        },
    )?;
    if counted
        .is_some_and(|(beds, _)| beds.open == 0 && beds.usable_total() > beds.physical_total())
    {
        return Err(t!("input-unusable-beds-exceed-total").into());
    }
    let limit = counted.and_then(|(beds, available)| beds.first_failed_check(available));
    limit.map_or(Ok(message), |limit| {
        let rejection = Rejection::Inconsistent { bound: limit };
        let row = reason::catalogue_entry(reason::from_rejection(&rejection));
        let metadata = reason::metadata(&rejection);
        Err(Texts::from_fn(|language| row.description(&metadata, language)))
    })
}

/// Parses a table of counts. It needs the column `service`; two of `free` (or `available`),
/// `occupied` and `total`; and `clues` unless `facility` is given. Other columns are optional.
/// `as-before` or `igual` instead of the numbers means unchanged since the last report. A ward
/// without any numbers is skipped with a warning.
///
/// A table with the columns of NHSN or Red IRAG is also accepted. It has one row per hospital and
/// day, and each hospital's latest row gives one count per kind of beds.
///
/// # Errors
/// Returns all invalid lines, or an error if the file is not such a table.
pub fn read_counts(
    bytes: &[u8],
    facility: Option<Clues>,
    warnings: &mut Warnings,
) -> Result<Vec<ParsedWardCount>, TableError> {
    match read_ward_rows(bytes, facility, warnings) {
        Err(error @ TableError::ColumnMissing { .. }) => {
            wide::read(bytes, facility, warnings).unwrap_or(Err(error))
        }
        counts => counts,
    }
}

/// Parses a table with one row per ward.
fn read_ward_rows(
    bytes: &[u8],
    facility: Option<Clues>,
    warnings: &mut Warnings,
) -> Result<Vec<ParsedWardCount>, TableError> {
    let mut counts = Vec::new();
    let mut errors = LineErrors::default();
    let mut lines = BTreeMap::new();
    let skipped = table::read(bytes, |line, row| {
        let read = row.map_err(|broken: RowError| broken.texts());
        match read.and_then(|row| parse_row(line.number, &row, facility, warnings)) {
            Ok(Some(count)) => match lines.insert(count.message.name.clone(), line.number) {
                Some(previous_line) => errors.add(line.number, duplicate_error(previous_line)),
                None => counts.push(count),
            },
            Ok(None) => warnings.add_at(line.number, t!("input-row-without-counts").into()),
            Err(problem) => errors.add(line.number, problem),
        }
    })?;
    warnings.prepend(skipped);
    errors.into_result(counts)
}

fn duplicate_error(line: u64) -> Texts<String> {
    t!("input-duplicate-service", line)
}

fn parse_row(
    line: u64,
    row: &Row<'_>,
    facility: Option<Clues>,
    warnings: &mut Warnings,
) -> Result<Option<ParsedWardCount>, Texts<String>> {
    let cells = || NUMERIC_COLUMNS.iter().chain(&OUT_OF_SERVICE).map(|column| cell(row, *column));
    if cells().all(str::is_empty) {
        return Ok(None);
    }
    let (clues, name) = parse_service_columns(row, [Column::Clues, Column::Service], facility)?;
    let counted_at = parse_count_time(row, warnings)?;
    let is_unchanged = cells().any(is_unchanged_keyword);
    let message = if is_unchanged {
        if !cells().all(|cell| cell.is_empty() || is_unchanged_keyword(cell)) {
            return Err(t!("input-as-before-with-counts").into());
        }
        WardCount { name, as_before: true, ..Default::default() }
    } else {
        let (numbers, warning) = parse_census(row)?.reconcile();
        warning.into_iter().for_each(|warning| warnings.add_at(line, warning));
        build_ward_count(name, numbers)?
    };
    let from_printed_list = !is_unchanged && !row.get(Column::LastCounted).is_empty();
    Ok(Some(ParsedWardCount { line, clues, message, counted_at, from_printed_list, kind: None }))
}

/// Returns the text of a cell. A dash counts as empty.
fn cell<'a, C: table::Column>(row: &'a table::Row<'_, C>, column: C) -> &'a str {
    Some(row.get(column)).filter(|text| !["-", "–", "—"].contains(text)).unwrap_or_default()
}

fn parse_number_cell<C: table::Column>(
    row: &table::Row<'_, C>,
    column: C,
) -> Result<Option<u32>, Texts<String>> {
    const NOT_A_NUMBER: ValueError = invalid(t!("input-invalid-bed-count"));
    const MERGED_CELL_ERROR: ValueError = invalid(t!("input-merged-count-cell"));
    match cell(row, column) {
        "" => Ok(None),
        _ if row.is_merged(column) => Err(column_error(column, &MERGED_CELL_ERROR)),
        text => {
            units::parse_count(text).map(Some).ok_or_else(|| column_error(column, &NOT_A_NUMBER))
        }
    }
}

/// Parses the bed counts of a row. If the table has no column for free beds or for occupied beds,
/// the missing count is derived from the other columns.
fn parse_census(row: &Row<'_>) -> Result<Census, Texts<String>> {
    let mut numbers = RawCounts::default();
    for (slot, column) in numbers.iter_mut().zip(NUMERIC_COLUMNS) {
        *slot = parse_number_cell(row, column)?;
    }
    let mut out_of_service = 0_u32;
    for column in OUT_OF_SERVICE {
        out_of_service =
            out_of_service.saturating_add(parse_number_cell(row, column)?.unwrap_or(0));
    }
    let total = parse_number_cell(row, Column::Total)?;
    let rest = |part: Option<u32>| Some(total?.saturating_sub(part?));
    let [free, occupied, .., available] = &mut numbers;
    if !row.has(Column::Free) {
        // Without a `Free` column, read the `Available` column as free beds: hospitals use
        // "disponibles" (available) for their vacant beds, which may include blocked ones.
        *free = if row.has(Column::Available) { available.take() } else { rest(*occupied) };
    }
    if !row.has(Column::Occupied) {
        *occupied = rest(*free);
    }
    Ok(Census { numbers, out_of_service, total })
}

/// Returns when a row's beds were counted. `None` means that the current time applies.
fn parse_count_time(
    row: &Row<'_>,
    warnings: &mut Warnings,
) -> Result<Option<TimeInput>, Texts<String>> {
    let date = cell(row, Column::CountedDate);
    let hour = cell(row, Column::Counted);
    let (column, text) = match hour {
        "" if date.contains(':') => (Column::CountedDate, date),
        "" if date.is_empty() => return Ok(None),
        "" => {
            warnings.add(t!("input-date-without-time"));
            return Ok(None);
        }
        hour => (Column::Counted, hour),
    };
    match parse_cut_off_time(text).map_err(|error| column_error(column, &error))? {
        TimeInput::Last(time) if !date.is_empty() => {
            let day = parse_census_date(date, Zone::MEXICO_CITY.to_local(tables::now()).date)
                .map_err(|error| column_error(Column::CountedDate, &error))?;
            Ok(Some(TimeInput::Local(day, time)))
        }
        time => Ok(Some(time)),
    }
}

/// Parses a past time, which may lack its minutes, as in `7 hrs`.
fn parse_cut_off_time(text: &str) -> Result<TimeInput, ValueError> {
    time::parse_past_time(text).or_else(|error| {
        let minute = values::shift_hours::parse_minute_of_day(text).map_err(|_| error)?;
        time::parse_past_time(&format!("{}:{:02}", minute / 60, minute % 60))
    })
}

/// Parses the date of a bed census. If the date is ambiguous (day and month could be swapped), the
/// interpretation within a week of today is used.
///
/// # Errors
/// Fails if the text is not a date, or stays ambiguous.
pub fn parse_census_date(text: &str, today: LocalDate) -> Result<LocalDate, ValueError> {
    let is_recent = |day: &LocalDate| day.day_number().0.abs_diff(today.day_number().0) <= 7;
    let recent = date::interpretations(text).into_iter().flatten().find(is_recent);
    recent.map_or_else(|| DateOrder::default().parse_date(text), Ok)
}

/// Parses the facility and the service's resource name from two columns of a row.
pub(crate) fn parse_service_columns<C: table::Column>(
    row: &table::Row<'_, C>,
    [clues_column, code_column]: [C; 2],
    facility: Option<Clues>,
) -> Result<(Clues, String), Texts<String>> {
    let clues = match (row.get(clues_column), facility) {
        ("", Some(facility)) => facility,
        ("", None) => return Err(column_error(clues_column, t!("input-column-or-option-missing"))),
        _ => row.parse(clues_column, values::parse_clues)?,
    };
    let code = crate::service::code_from_name(row.get(code_column))
        .ok_or_else(|| column_error(code_column, t!("input-invalid-service")))?;
    let name = format!("facilities/{clues}/services/{}", code.as_str());
    Ok((clues, name))
}

/// Matches rows to the existing wards by name. If a row comes from a ward list that cupo printed
/// and its counts are unchanged, it keeps the ward's previous count time, because the file may be
/// an export that has stopped updating. A count of a kind of beds goes to the facility's only ward
/// of that kind, and is skipped with a warning if there is none.
///
/// # Errors
/// Returns all lines whose ward does not exist.
pub fn match_wards(
    counts: Vec<ParsedWardCount>,
    wards: &BTreeMap<String, Capacity>,
    warnings: &mut Warnings,
) -> Result<Vec<ParsedWardCount>, TableError> {
    let mut counts = wide::assign_wards(counts, wards, warnings)?;
    let mut errors = LineErrors::default();
    let mut lines = BTreeMap::new();
    for count in &mut counts {
        let name = &count.message.name;
        let ward = wards.get_key_value(name).or_else(|| {
            wards.get_key_value(crate::service::resolve(name, wards.keys(), warnings)?)
        });
        let Some((name, ward)) = ward else {
            errors.add(count.line, column_error(Column::Service, t!("input-unknown-ward")));
            continue;
        };
        if let Some(previous_line) = lines.insert(name, count.line) {
            errors.add(count.line, duplicate_error(previous_line));
        }
        count.message.name.clone_from(name);
        let last =
            WardCount { beds: ward.beds, available: ward.reported_available, ..Default::default() };
        if count.from_printed_list
            && capacity::parse_ward_count(&last) == capacity::parse_ward_count(&count.message)
        {
            let previous_time = ward
                .counted_time
                .or(ward.heard_time)
                .and_then(|previous_time| api::time::moment("", &previous_time).ok());
            count.counted_at = count.counted_at.or(previous_time.map(TimeInput::Moment));
        }
    }
    errors.into_result(counts)
}

/// Returns the facilities whose time zones are needed to resolve local count times.
#[must_use]
pub fn facilities_needing_zone(counts: &[ParsedWardCount]) -> BTreeSet<Clues> {
    let is_local = |count: &&ParsedWardCount| {
        matches!(
            count.counted_at,
            Some(TimeInput::Local(..) | TimeInput::Last(_) | TimeInput::Day(_))
        )
    };
    counts.iter().filter(is_local).map(|count| count.clues).collect()
}

/// Resolves each count's time in its facility's time zone.
///
/// # Errors
/// Returns all lines whose local time does not exist or occurs twice in that zone, because of a
/// clock change.
pub fn resolve_times(
    counts: Vec<ParsedWardCount>,
    zones: &BTreeMap<Clues, Zone>,
) -> Result<Vec<WardCount>, TableError> {
    let mut messages = Vec::with_capacity(counts.len());
    let mut errors = LineErrors::default();
    for count in counts {
        let zone = zones.get(&count.clues).copied().unwrap_or(Zone::UTC);
        match count.counted_at.map(|counted| counted.resolve_in(zone)).transpose() {
            Ok(counted) => {
                let counted_time = counted.and_then(api::time::timestamp);
                messages.push(WardCount { counted_time, ..count.message });
            }
            Err(error) => errors.add(count.line, column_error(Column::Counted, &error)),
        }
    }
    errors.into_result(messages)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::table::sheet::tests::{Value, xlsx};

    fn read_counts(
        bytes: &[u8],
        facility: Option<Clues>,
    ) -> Result<Vec<ParsedWardCount>, TableError> {
        super::read_counts(bytes, facility, &mut Warnings::default())
    }

    /// Returns the free, out-of-order, blocked and available beds of a table's first ward, and the
    /// warnings.
    fn parse_census(text: &str) -> ([u32; 4], String) {
        let mut warnings = Warnings::default();
        let counts = super::read_counts(text.as_bytes(), Clues::parse(WARD).ok(), &mut warnings);
        let counted = capacity::parse_ward_count(&counts.expect(text)[0].message);
        let (beds, available) = counted.ok().flatten().expect("the row has counts");
        ([beds.free, beds.out_of_order, beds.blocked, available], warnings.to_english_text())
    }

    #[test]
    fn blocked_and_out_of_service_beds_are_not_available() {
        let heading = "Servicio,Total de camas,Ocupadas,Libres,Camas bloqueadas,Fuera de servicio";
        let row = |row| parse_census(&format!("{heading}\nCirugía,{row}\n"));
        let (beds, warnings) = row("24,14,10,3,1");
        assert_eq!(beds, [9, 1, 3, 6], "the total shows that the free beds include them");
        assert!(warnings.starts_with("line 2: 6 of 10 free beds are offered"), "{warnings}");
        assert_eq!(row("24,14,6,3,1"), ([9, 1, 3, 6], String::new()), "here they do not");
        assert_eq!(row(",14,6,3,1").0, [5, 1, 3, 2], "without a total, the lower reading applies");
        assert_eq!(row("8,0,0,8,-").0, [8, 0, 8, 0]);
        assert!(
            row(",14,6,3,1").1.contains("specify the total") && !warnings.contains("specify the")
        );
        assert!(row("24,20,10,0,0").1.contains("do not add up to the total"));
    }

    #[test]
    fn census_needs_two_of_free_occupied_and_total() {
        let text = "CENSO,,,,\nÁREA,CAMAS CENSABLES,% OCUPADAS,OCUPADAS,DISPONIBLES\n\
                    Urgencias,12,75%,9 camas,3\nTOTAL GENERAL,12,75%,9,3\n";
        let unread = r#"the columns "% OCUPADAS" are not read; check their names"#;
        assert_eq!(parse_census(text), ([3, 0, 0, 3], unread.to_owned()));
        assert_eq!(parse_census("servicio,camas,ocupadas\nicu,12,9").0, [3, 0, 0, 3]);
        assert_eq!(parse_census("servicio,camas,No. de camas libres\nicu,12,3").0, [3, 0, 0, 3]);
        assert_eq!(
            parse_census("service,free,occupied,blocked,available\nicu,5,1,2,4").0,
            [5, 0, 2, 4]
        );
    }

    #[test]
    fn total_needs_occupied_and_must_match_available() {
        let error = read_counts(b"servicio,total,ocpadas\nicu,12,9", None)
            .expect_err("a heading is mistyped");
        assert!(error.to_string().contains("no column `occupied`"), "{error}");
        let row = |available| {
            let heading = "servicio,total,ocupadas,libres,bloqueadas,disponibles";
            parse_census(&format!("{heading}\nicu,12,7,5,2,{available}")).1
        };
        assert_eq!(row(3), "");
        assert!(row(5).contains("do not add up to the total"), "{}", row(5));
    }

    #[test]
    fn saved_list_extra_columns_cause_no_warning() {
        let text = "service,free,occupied,bookable,last_counted_time_local\nicu,1,2,1,x";
        assert_eq!(parse_census(text).1, "");
    }

    #[test]
    fn cut_off_time_is_used_as_the_count_time() {
        let counted = |columns: &str, cells: &str| {
            let text = format!("servicio,libres,ocupadas,{columns}\nicu,1,2,{cells}");
            read_counts(text.as_bytes(), Clues::parse(WARD).ok()).expect(cells)[0].counted_at
        };
        assert_eq!(counted("Hora de corte", "07:00 hrs."), time::parse_past_time("7:00").ok());
        assert_eq!(
            counted("Fecha,Hora", "13/01/2027,7:00"),
            time::parse_time("2027-01-13 7:00").ok()
        );
        let (_, warnings) = parse_census("servicio,libres,ocupadas,fecha\nicu,1,2,2027-01-13");
        assert!(warnings.contains("has a date but no time"), "{warnings}");
        let today = LocalDate::parse("2027-02-04").expect("valid date");
        assert_eq!(
            parse_census_date("03/02/2027", today),
            LocalDate::parse("2027-02-03").map_err(|_| date::NOT_A_DATE)
        );
        assert_eq!(parse_census_date("2/3/2027", today), parse_census_date("03/02/2027", today));
        assert!(parse_census_date("05/06/2027", today).is_err());
    }

    #[test]
    fn count_merged_over_two_wards_is_rejected() {
        let heading = ["servicio", "libres", "ocupadas"].map(Value::Text);
        let rows = [["icu", "3", "7"].map(Value::Text), ["er", "", "2"].map(Value::Text)];
        let book = xlsx(&[&heading, &rows[0], &rows[1]], &["B2:B3"]);
        let error = read_counts(&book, Clues::parse(WARD).ok())
            .expect_err("a merged cell would count twice");
        assert!(error.to_string().contains("line 3: free: is merged"), "{error}");
    }

    #[test]
    fn two_names_of_one_ward_are_rejected() {
        let name = format!("facilities/{WARD}/services/icu");
        let wards = BTreeMap::from([(name.clone(), Capacity::default())]);
        let read = |rows: &str| {
            let text = format!("servicio,libres,ocupadas\n{rows}");
            let counts = read_counts(text.as_bytes(), Clues::parse(WARD).ok())?;
            match_wards(counts, &wards, &mut Warnings::default())
        };
        assert_eq!(
            read("Terapia Intensiva,1,2").expect("the name resolves to the ICU")[0].message.name,
            name
        );
        let error = read("Terapia Intensiva,1,2\nUCI,3,4").expect_err("the ward appears twice");
        assert!(error.to_string().contains("line 3: the same service is on line 2"), "{error}");
    }

    #[test]
    fn saved_row_keeps_its_time_and_unknown_ward_fails() {
        let name = "facilities/OCIMB000011/services/icu".to_owned();
        let counted_time = "2027-01-05T10:45:00Z".parse().ok();
        let beds = Some(BedCount { free: 3, occupied: 7, open: 10, ..Default::default() });
        let ward =
            Capacity { beds, reported_available: Some(3), counted_time, ..Default::default() };
        let wards = BTreeMap::from([(name, ward)]);
        let keeps_old_time = |row: &str| {
            let text = format!("service,free,occupied,last_counted_time\n{row}\n");
            let counts = read_counts(text.as_bytes(), Clues::parse("OCIMB000011").ok())?;
            match_wards(counts, &wards, &mut Warnings::default())
                .map(|counts| counts[0].counted_at.is_some())
        };
        let rows = ["icu,3,7,10:45", "icu,2,8,10:45", "icu,igual,,10:45", "icu,3,7,"];
        assert_eq!(rows.map(|row| keeps_old_time(row).ok()), [true, false, false, false].map(Some));
        let error =
            keeps_old_time("icu,3,7,\nicy,1,1,").expect_err("the ward is mistyped").to_string();
        assert!(error.contains("line 3: service: that facility has no such ward"), "{error}");
    }

    const WARD: &str = "OCIMS000894";

    fn names(counts: &[ParsedWardCount]) -> Vec<&str> {
        counts.iter().filter_map(|count| count.message.name.rsplit('/').next()).collect()
    }

    #[test]
    fn spreadsheet_export_is_parsed() {
        let text = format!(
            "Censo de camas;;;\r\nCLUES;Servicio;Libres;Ocupadas;Disponibles;Contadas\r\n\
             {WARD};icu;3;17.0;2;2027-01-13 8:00\r\n{WARD};er;igual;;;\r\n{WARD};ward;;;;\r\n"
        );
        let counts = read_counts(text.as_bytes(), None).expect("valid table of counts");
        assert_eq!(names(&counts), ["icu", "er"]);
        let beds = counts[0].message.beds.expect("the row has counts");
        assert_eq!((beds.free, beds.occupied, counts[0].message.available), (3, 17, Some(2)));
        assert!(counts[1].message.as_before && counts[1].message.beds.is_none());
        let clues = Clues::parse(WARD).expect("valid CLUES");
        assert_eq!(facilities_needing_zone(&counts), BTreeSet::from([clues]));
        let zone = Zone::parse("America/Mexico_City").expect("valid time zone");
        let messages = resolve_times(counts, &BTreeMap::from([(clues, zone)]))
            .expect("the local time is unambiguous");
        let seconds = messages
            .iter()
            .map(|parsed_row| parsed_row.counted_time.as_ref().map(|time| time.seconds));
        assert_eq!(seconds.collect::<Vec<_>>(), [Some(1_799_848_800), None]);
        // The facility can be given once for all rows.
        let clues = Some(clues);
        let counts =
            read_counts(b"service,free,occupied\nicu,1,2\n", clues).expect("valid table of counts");
        assert_eq!(counts[0].message.name, format!("facilities/{WARD}/services/icu"));
    }

    #[test]
    fn all_invalid_lines_are_reported_together() {
        let rows = [
            ("icu,3,,,", "occupied: is missing"),
            ("icu,three,1,,", "free: must be a number of beds"),
            ("icu,igual,1,,", "cannot be combined with numbers"),
            ("icu,-1,1,,", "free: must be a number of beds"),
            ("¿?,1,1,,", "service: must be a service's code"),
            ("icu,3,1,#REF!,", "blocked has the formula error #REF!"),
            ("icu,3,1,,4", "available beds that exceeds neither the free beds"),
            ("icu,3,1,,soon", "available: must be a number"),
            ("er,1,1,,", ""),
            ("er,2,1,,", "the same service is on line 10"),
        ];
        let text: String = rows.iter().map(|(row, _)| format!("{WARD},{row}\n")).collect();
        let text = format!("clues,service,free,occupied,blocked,available\n{text}");
        let error =
            read_counts(text.as_bytes(), None).expect_err("most rows are invalid").to_string();
        for ((_, problem), line) in rows.iter().zip(2..) {
            let error = error.lines().find(|error| error.contains(&format!("line {line}: ")));
            assert_eq!(error.is_some(), !problem.is_empty(), "{line}");
            assert!(error.unwrap_or_default().contains(problem), "{error:?}");
        }
        assert!(read_counts(b"service,free\nicu,1\n", None).is_err(), "the facility is required");
    }
}
