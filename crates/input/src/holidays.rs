//! Parses an institution's own holidays from a table with one row per day.

use crate::table::error::column_error;
use crate::table::{self, LineErrors, RowError, TableError, Warnings};
use crate::values::date::DateOrder;
use crate::values::date_list;
use crate::values::error::ValueError;
use api::FieldError;
use api::v1::Holiday;
use calendar::LocalDate;
use i18n::{Texts, t};
use ledger::limits::{HOLIDAYS_MAX, NAME_BYTES_MAX};
use std::iter::successors;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Column {
    Date,
    /// The last day of a period that starts on `Date`.
    Last,
    Name,
    Source,
}

impl table::Column for Column {
    const HEADINGS: &'static [(Self, &'static [&'static str])] = &[
        (
            Self::Date,
            &[
                "date",
                "fecha",
                "fechas",
                "día inhábil",
                "días inhábiles",
                "día de descanso",
                "fecha de inicio",
                "desde",
                "day",
                "día",
                "días",
                "periodo",
            ],
        ),
        (Self::Last, &["last_date", "hasta", "fecha de fin", "fecha de término"]),
        (
            Self::Name,
            &[
                "name",
                "nombre",
                "motivo",
                "descripción",
                "conmemoración",
                "festividad",
                "celebración",
                "concepto",
                "description",
            ],
        ),
        (Self::Source, &["source", "fuente", "fundamento", "fundamento legal"]),
    ];
    const RANKED: &'static [Self] = &[Self::Date, Self::Name, Self::Source];
    const REQUIRED: &'static [&'static [Self]] = &[&[Self::Date], &[Self::Name]];
    const HEADING_STOP_WORDS: &'static [&'static str] = &["DE"];
}

type Row<'a> = table::Row<'a, Column>;

/// Parses a table of at least one holiday. A cell may hold a period or a list of days. Without a
/// `source` column, the source is the table's title, or else `file_name`.
///
/// # Errors
/// Returns all invalid lines, or an error if the file is not such a table.
pub fn read(
    bytes: &[u8],
    file_name: &str,
    warnings: &mut Warnings,
) -> Result<Vec<Holiday>, TableError> {
    let mut days = Vec::new();
    let mut errors = LineErrors::default();
    let mut order = DateOrder::default();
    warnings.prepend(table::read(bytes, |_, row| {
        row.iter().for_each(|row| {
            date_list::infer_date_order(
                &mut order,
                &date_range_text(row),
                year_in_title(row.title()),
            )
        });
    })?);
    let _repeated = table::read(bytes, |line, row| {
        let added = row.map_err(|broken: RowError| broken.texts()).and_then(|row| {
            let source = holiday_source(&row, file_name, warnings);
            add_row_holidays(&row, order, source, &mut days)
        });
        added.unwrap_or_else(|problem| errors.add(line.number, problem));
    })?;
    match errors.into_result(days)? {
        days if days.is_empty() => Err(TableError::NoHolidays),
        days => Ok(days),
    }
}

/// Returns a row's date cell or, if the row also has a last date, the text `<date> to <last date>`.
fn date_range_text(row: &Row<'_>) -> String {
    match row.get(Column::Last) {
        "" => row.get(Column::Date).to_owned(),
        last => format!("{} to {last}", row.get(Column::Date)),
    }
}

/// Returns the year in a title, if it contains exactly one.
fn year_in_title(title: &str) -> Option<&str> {
    let numbers = title.split(|letter: char| !letter.is_ascii_digit());
    let mut years = numbers.filter(|number| number.len() == 4 && number.starts_with("20"));
    years.next().filter(|first| years.all(|year| year == *first))
}

fn holiday_source<'a>(row: &'a Row<'_>, file_name: &'a str, warnings: &mut Warnings) -> &'a str {
    if row.has(Column::Source) {
        return row.get(Column::Source);
    }
    let source = if row.title().is_empty() { file_name } else { row.title() };
    let source = &source[..source.floor_char_boundary(NAME_BYTES_MAX)];
    warnings.add(t!("input-source-column-missing", source = format!("{source:?}")));
    source
}

/// Appends to `days` one holiday for each day that the row lists.
fn add_row_holidays(
    row: &Row<'_>,
    order: DateOrder,
    source: &str,
    days: &mut Vec<Holiday>,
) -> Result<(), Texts<String>> {
    let ranges = date_list::parse_ranges(&date_range_text(row), order, year_in_title(row.title()));
    let expand = |[first, last]: [LocalDate; 2]| {
        successors(Some(first), |day| day.plus_days(1)).take_while(move |day| *day <= last)
    };
    for date in
        ranges.map_err(|error| column_error(Column::Date, &error))?.into_iter().flat_map(expand)
    {
        let columns = [Column::Date, Column::Name, Column::Source];
        let holiday = parse_holiday([&date.to_string(), row.get(Column::Name), source])
            .map_err(|(index, error)| column_error(columns[index], &error))?;
        if days.iter().any(|existing| existing.date == holiday.date) {
            return Err(column_error(Column::Date, t!("input-duplicate-day")));
        }
        if days.len() == HOLIDAYS_MAX {
            let texts = t!("input-too-many-holidays", holidays_max = HOLIDAYS_MAX);
            return Err(texts);
        }
        days.push(holiday);
    }
    Ok(())
}

/// Builds a holiday from its date, name and source.
///
/// # Errors
/// Returns the zero-based index of the invalid value, and the problem.
pub fn parse_holiday([date, name, source]: [&str; 3]) -> Result<Holiday, (usize, ValueError)> {
    let date = DateOrder::default().parse_date(date).map_err(|error| (0, error))?.to_string();
    let holiday = Holiday { date, display_name: name.to_owned(), source: source.to_owned() };
    api::convert::schedule::holiday(&holiday).map_err(|FieldError { field, problem }| {
        let index = match field.as_ref() {
            "date" => 0,
            "source" => 2,
            _ => 1,
        };
        (index, ValueError::FormattedMessage(problem.texts()))
    })?;
    Ok(holiday)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(bytes: &[u8]) -> Result<Vec<Holiday>, TableError> {
        super::read(bytes, "descansos.csv", &mut Warnings::default())
    }

    #[test]
    fn title_supplies_source_and_year_for_periods() {
        let text = "Días inhábiles 2028,,\nMes,Conmemoración,Día inhábil\n\
                    Abril,Semana Santa,Jueves 13/04/2028 al Viernes 14/04/2028\n\
                    Noviembre,Muertos,1° y 2 de noviembre\n";
        let mut warnings = Warnings::default();
        let days = super::read(text.as_bytes(), "x.csv", &mut warnings).expect("a valid table");
        let dates: Vec<_> = days.iter().map(|day| day.date.as_str()).collect();
        assert_eq!(dates, ["2028-04-13", "2028-04-14", "2028-11-01", "2028-11-02"]);
        assert!(days.iter().all(|day| day.source == "Días inhábiles 2028"));
        let warnings = warnings.to_english_text();
        assert!(warnings.contains(r#""Mes" are not read"#), "{warnings}");
        assert!(warnings.contains("is recorded as the source"), "{warnings}");
    }

    #[test]
    fn period_may_have_two_columns_and_is_limited() {
        let table = |last| format!("Día,Desde,Hasta,Motivo\nlunes,2027-12-20,{last},Vacaciones\n");
        let days = read(table("2027-12-22").as_bytes()).expect("a valid table");
        assert_eq!((days.len(), days[0].source.as_str()), (3, "descansos.csv"));
        let error =
            read(table("9999-12-31").as_bytes()).expect_err("the period is too long").to_string();
        assert!(error.contains("line 2: at most 128 days are allowed"), "{error}");
    }

    #[test]
    fn table_without_days_is_rejected() {
        assert!(matches!(read(b"date,name,source\n,,\n"), Err(TableError::NoHolidays)));
        assert!(matches!(read(b""), Err(TableError::Empty)));
    }

    #[test]
    fn date_order_is_inferred_and_source_is_required() {
        let text =
            "Fecha;Motivo;Fundamento\n10/05/2027;Madres;cláusula 1\n25/03/2027;Jueves;c. 1\n";
        let days = read(text.as_bytes()).expect("valid table of holidays");
        let dates: Vec<_> = days.iter().map(|holiday| holiday.date.as_str()).collect();
        assert_eq!(dates, ["2027-05-10", "2027-03-25"]);
        let error = read(format!("{text}26/03/2027;Viernes;\nmayo;x;y\n").as_bytes())
            .expect_err("two lines are invalid")
            .to_string();
        assert!(
            error.contains("line 4: source: is required") && error.contains("line 5"),
            "{error}"
        );
        let error = read(format!("{text}25/03/2027;Otra vez;c. 2\n").as_bytes());
        assert!(error.expect_err("the day appears twice").to_string().contains("another line"));
    }
}
