//! Parses a clinic's shifts from a command, a form, or a table with one shift per row.

use crate::counts::parse_service_columns;
use crate::normalize::normalize;
use crate::table::workbook::spellings;
use crate::table::{self, LineErrors, RowError, TableError, Warnings};
use crate::values::date::{DateOrder, interpretations, is_open_ended};
use crate::values::error::{ValueError, invalid};
use crate::values::{shift_hours, units};
use api::FieldError;
use api::v1::{Quotas, ScheduleException, Shift};
use api_columns::tables;
use i18n::{Texts, t};
use ledger::model::Clues;
use std::collections::BTreeMap;

pub use crate::values::shift_hours::{
    ParsedTime, parse_minute_of_day, parse_time, resolve_shift_minutes,
};
pub use crate::values::weekdays::{Days, parse_days};

/// The columns of a table of shifts, and the fields of a form.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "each variant is named after its heading")]
pub enum Column {
    Clues,
    Service,
    Days,
    From,
    To,
    /// The start and end times in one cell, such as `8:00 a 14:00`.
    Hours,
    Minutes,
    Buffer,
    Capacity,
    EveryWeeks,
    MonthWeeks,
    First,
    Last,
    Holidays,
    WalkIn,
    Desk,
    App,
    FirstVisit,
    FollowUp,
    Practitioner,
}

impl table::Column for Column {
    const HEADINGS: &'static [(Self, &'static [&'static str])] = &[
        (Self::Clues, &["clues"]),
        (Self::Service, &["service", "servicio", "especialidad", "specialty"]),
        (
            Self::Days,
            &[
                "days",
                "días",
                "día",
                "weekdays",
                "días de atención",
                "días de consulta",
                "días de la semana",
                "día de la semana",
                "días laborales",
            ],
        ),
        (
            Self::From,
            &[
                "from",
                "desde",
                "entrada",
                "inicio",
                "hora de inicio",
                "hora de entrada",
                "start",
                "start_time",
            ],
        ),
        (
            Self::To,
            &[
                "to",
                "hasta",
                "salida",
                "fin",
                "hora de fin",
                "hora de salida",
                "hora de término",
                "término",
                "end",
                "end_time",
            ],
        ),
        (Self::Hours, &["hours", "horario", "horario de atención", "horario de consulta"]),
        (
            Self::Minutes,
            &[
                "minutes",
                "minutos",
                "duración",
                "slot_minutes",
                "min",
                "duración (minutos)",
                "duración de la cita",
                "duración de la consulta",
                "minutos por cita",
                "minutos por consulta",
                "minutos por paciente",
                "tiempo de consulta",
                "duration",
            ],
        ),
        (Self::Buffer, &["buffer", "pausa", "buffer_minutes", "minutos entre citas"]),
        (
            Self::Capacity,
            &["capacity", "cupo", "capacidad", "pacientes por cita", "personas por cita"],
        ),
        (Self::EveryWeeks, &["every_weeks", "cada cuántas semanas"]),
        (Self::MonthWeeks, &["month_weeks", "semanas del mes"]),
        (Self::First, &["first_date", "primer día", "fecha de inicio", "vigente desde"]),
        (
            Self::Last,
            &["last_date", "último día", "fecha de fin", "fecha de término", "vigente hasta"],
        ),
        (Self::Holidays, &["on_holidays", "en festivos", "festivos", "días festivos"]),
        (Self::WalkIn, &["walk_in", "fichas"]),
        (Self::Desk, &["desk", "mesa"]),
        (Self::App, &["app"]),
        (Self::FirstVisit, &["first_visit", "primera vez"]),
        (Self::FollowUp, &["follow_up", "subsecuentes"]),
        (Self::Practitioner, &["practitioner", "matrícula"]),
    ];
    const RANKED: &'static [Self] = &[Self::Service];
    const ASSUMPTIONS: &'static [(&'static str, i18n::Message)] =
        &[("cupo", t!("import-meaning-capacity")), ("capacidad", t!("import-meaning-capacity"))];
    const REQUIRED: &'static [&'static [Self]] = &[
        &[Self::Service],
        &[Self::Days],
        &[Self::From, Self::Hours],
        &[Self::To, Self::Hours],
        &[Self::Minutes],
    ];
    const HEADING_STOP_WORDS: &'static [&'static str] = &["DE", "LA", "POR", "MIN"];

    fn output_columns() -> Vec<&'static str> {
        let printed = tables::schedules::SHIFT.columns().iter().map(|column| column.key);
        let in_template = [t!("setup-template-name"), t!("import-template-service-kind")];
        printed.chain(in_template.into_iter().flat_map(spellings)).collect()
    }
}

/// A list of weeks of the month. 1 to 4 select the first to fourth occurrence of a weekday in the
/// month, and 5 selects the last.
pub type WeeksOfMonth = Vec<u32>;

/// Parses weeks of the month, such as `1, 3` or `last`.
///
/// # Errors
/// Fails if any item is not a valid week.
pub fn parse_month_weeks(text: &str) -> Result<WeeksOfMonth, ValueError> {
    const INVALID_MONTH_WEEKS: ValueError = invalid(t!("input-invalid-month-weeks"));
    let week = |word: &str| match word {
        "LAST" | "ULTIMA" | "ULTIMO" => Ok(5),
        number => {
            number.parse().ok().filter(|week| (1..=4).contains(week)).ok_or(INVALID_MONTH_WEEKS)
        }
    };
    let text = normalize(&text.replace(['-', '–'], " a "));
    text.split_whitespace().filter(|word| !["Y", "AND"].contains(word)).map(week).collect()
}

/// Reads a table of shifts, grouped by service name (`facilities/{clues}/services/{code}`). The
/// `clues` column is optional if `facility` is given.
///
/// # Errors
/// Reports all invalid lines, or that the file is not a table of shifts.
pub fn read_shifts(
    bytes: &[u8],
    facility: Option<Clues>,
    warnings: &mut Warnings,
) -> Result<BTreeMap<String, Vec<Shift>>, TableError> {
    read_rows(bytes, facility, |_| false, warnings)
}

/// Like [`read_shifts`], but skips the rows that only name a service, as a template's do.
///
/// # Errors
/// Reports all invalid lines, or that the file is not a table of shifts.
pub fn read_shift_template(
    bytes: &[u8],
    facility: Option<Clues>,
    warnings: &mut Warnings,
) -> Result<BTreeMap<String, Vec<Shift>>, TableError> {
    read_rows(bytes, facility, names_only_a_service, warnings)
}

fn read_rows(
    bytes: &[u8],
    facility: Option<Clues>,
    is_skipped: fn(&table::Row<'_, Column>) -> bool,
    warnings: &mut Warnings,
) -> Result<BTreeMap<String, Vec<Shift>>, TableError> {
    let mut shifts = BTreeMap::<_, Vec<_>>::new();
    let mut errors = LineErrors::default();
    let mut order = DateOrder::default();
    warnings.prepend(table::read(bytes, |_, row| {
        let days = row.iter().flat_map(|row| [row.get(Column::First), row.get(Column::Last)]);
        days.for_each(|text| order.learn(interpretations(text)));
    })?);
    let mut skipped = 0_u64;
    let _repeated = table::read::<Column>(bytes, |line, row| {
        if row.as_ref().is_ok_and(is_skipped) {
            skipped += 1;
            return;
        }
        let row = row.map_err(|error: RowError| error.texts());
        let service_columns = [Column::Clues, Column::Service];
        match row.and_then(|row| {
            Ok((parse_service_columns(&row, service_columns, facility)?.1, parse_row(&row, order)?))
        }) {
            Ok((name, shift)) => shifts.entry(name).or_default().push(shift),
            Err(problem) => errors.add(line.number, problem),
        }
    })?;
    if skipped > 0 {
        warnings.add(t!("import-rows-without-hours", count = skipped));
    }
    if shifts.is_empty() && errors.texts().en.is_empty() {
        errors.add(1, t!("input-no-shifts").into());
    }
    errors.into_result(shifts)
}

fn names_only_a_service(row: &table::Row<'_, Column>) -> bool {
    row.headings().all(|(column, _)| {
        matches!(column, Column::Clues | Column::Service) || row.get(column).is_empty()
    })
}

fn parse_row(row: &table::Row<'_, Column>, date_order: DateOrder) -> Result<Shift, Texts<String>> {
    let shift = Cells { cell_text: &|column| row.get(column), date_order }
        .parse_shift()
        .map_err(|(column, error)| row.error(column, &error))?;
    api::convert::schedule::shift(&shift).map_err(|FieldError { field, problem }| {
        let mut columns = <Column as table::Column>::HEADINGS.iter();
        match columns.find(|(_, headings)| headings.contains(&field.as_str())) {
            Some((column, _)) => row.error(*column, problem.texts()),
            None => t!("input-problem-in-field", field, problem = problem.texts()),
        }
    })?;
    Ok(shift)
}

/// The text of each column of a row, or of each field of a form.
pub struct Cells<'a> {
    cell_text: &'a dyn Fn(Column) -> &'a str,
    date_order: DateOrder,
}

impl<'a> Cells<'a> {
    /// Creates the cells from the fields of a form.
    pub fn new(cell_text: &'a dyn Fn(Column) -> &'a str) -> Self {
        Self { cell_text, date_order: DateOrder::default() }
    }

    /// Parses the cells as a shift.
    ///
    /// # Errors
    /// Returns the first invalid column and its error.
    pub fn parse_shift(&self) -> Result<Shift, (Column, ValueError)> {
        let weekdays = self.read(Column::Days, parse_days)?;
        let [from_minute, until_minute] = self.parse_hours()?;
        Ok(Shift {
            weekdays,
            from_minute,
            until_minute,
            slot_minutes: self.read(Column::Minutes, parse_minutes::<1>)?,
            buffer_minutes: self.read(Column::Buffer, parse_minutes::<0>)?,
            capacity: self.read(Column::Capacity, parse_number::<1>)?,
            every_weeks: self.read(Column::EveryWeeks, parse_number::<1>)?,
            month_weeks: self.read(Column::MonthWeeks, parse_month_weeks)?,
            first_date: self.parse_date(Column::First)?,
            last_date: if is_open_ended((self.cell_text)(Column::Last)) {
                String::new()
            } else {
                self.parse_date(Column::Last)?
            },
            on_holidays: self.read(Column::Holidays, parse_bool)?,
            practitioner: self.read(Column::Practitioner, parse_number::<1>)?,
            quotas: Some(Quotas {
                walk_in: self.read(Column::WalkIn, parse_number::<0>)?,
                desk: self.read(Column::Desk, parse_number::<0>)?,
                app: self.read(Column::App, parse_number::<0>)?,
                first_visit: self.read(Column::FirstVisit, parse_number::<0>)?,
                follow_up: self.read(Column::FollowUp, parse_number::<0>)?,
            }),
        })
    }

    /// Parses the cells as a schedule exception: an extra session if a slot length is given,
    /// otherwise a closure. An exception without hours lasts all day.
    ///
    /// # Errors
    /// Returns the first invalid column and its error.
    pub fn parse_exception(&self) -> Result<ScheduleException, (Column, ValueError)> {
        let hour = |text: &str| if text.is_empty() { Ok(0) } else { parse_minute_of_day(text) };
        let [from_minute, until_minute] = match [Column::From, Column::To].map(self.cell_text) {
            ["", _] | [_, ""] => [self.read(Column::From, hour)?, self.read(Column::To, hour)?],
            _ => self.parse_hours()?,
        };
        Ok(ScheduleException {
            first_date: self.parse_date(Column::First)?,
            last_date: self.parse_date(Column::Last)?,
            from_minute,
            until_minute,
            slot_minutes: self.read(Column::Minutes, parse_minutes::<1>)?,
            capacity: self.read(Column::Capacity, parse_number::<1>)?,
            practitioner: self.read(Column::Practitioner, parse_number::<1>)?,
            imported: false,
        })
    }

    /// Returns the start and end minutes, from the `From` and `To` columns or, if both are empty,
    /// from the `Hours` column.
    fn parse_hours(&self) -> Result<[u32; 2], (Column, ValueError)> {
        let range = |text: &str| {
            resolve_shift_minutes(shift_hours::parse_range(text)?).map_err(|(_, error)| error)
        };
        let ends = [Column::From, Column::To];
        if ends.map(self.cell_text) == ["", ""] && !(self.cell_text)(Column::Hours).is_empty() {
            return self.read(Column::Hours, range);
        }
        let [from, to] = ends.map(|column| self.read(column, parse_time));
        let span =
            resolve_shift_minutes([from?, to?]).map_err(|(end, error)| (ends[end], error))?;
        // If `From` and `To` are given, `Hours` may hold a label such as "matutino". If it holds a
        // time range instead, the two must agree.
        if self.read(Column::Hours, range).is_ok_and(|other| other != span) {
            let differs = invalid(t!("input-differs-columns"));
            return Err((Column::Hours, differs));
        }
        Ok(span)
    }

    fn parse_date(&self, column: Column) -> Result<String, (Column, ValueError)> {
        self.read(column, |text| match text {
            "" => Ok(String::new()),
            text => self.date_order.parse_date(text).map(|day| day.to_string()),
        })
    }

    fn read<T>(
        &self,
        column: Column,
        read: impl Fn(&str) -> Result<T, ValueError>,
    ) -> Result<T, (Column, ValueError)> {
        // A dash marks an empty cell.
        let text = Some((self.cell_text)(column)).filter(|text| !["-", "–", "—"].contains(text));
        read(text.unwrap_or_default()).map_err(|error| (column, error))
    }
}

/// Parses a whole number. An empty text gives 0, the protobuf default.
///
/// # Errors
/// Fails if the text is not a whole number or is less than `MIN`.
pub fn parse_number<const MIN: u32>(text: &str) -> Result<u32, ValueError> {
    match units::parse_count(text) {
        _ if text.is_empty() => Ok(0),
        Some(number) if number >= MIN => Ok(number),
        _ => Err(ValueError::FormattedMessage(t!("input-expected-whole-number", min = MIN))),
    }
}

/// A duration in minutes, with or without a unit; 0 if the text is empty.
fn parse_minutes<const MIN: u32>(text: &str) -> Result<u32, ValueError> {
    units::parse_minutes(text)
        .filter(|minutes| *minutes >= MIN)
        .map_or_else(|| parse_number::<MIN>(text), Ok)
}

pub(crate) fn parse_bool(text: &str) -> Result<bool, ValueError> {
    match normalize(text).as_str() {
        "SI" | "S" | "YES" | "Y" | "X" | "1" | "TRUE" | "VERDADERO" => Ok(true),
        "NO" | "N" | "0" | "FALSE" | "FALSO" => Ok(false),
        _ if text.is_empty() => Ok(false),
        _ => Err(invalid(t!("input-expected-yes-or-no"))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unused_heading_causes_a_warning() {
        let text = "Servicio,días,from,to,minutes,capcity,,time_zone\nroom,lun,8,9,30,3,,UTC\n";
        let mut warnings = Warnings::default();
        read_shifts(text.as_bytes(), Clues::parse("BCSSA000015").ok(), &mut warnings)
            .expect("a valid table");
        assert!(warnings.to_english_text().contains(r#""capcity""#), "{warnings:?}");
    }

    fn read(text: &str) -> Result<Vec<Shift>, TableError> {
        let shifts = read_shifts(
            text.as_bytes(),
            Clues::parse("BCSSA000015").ok(),
            &mut Warnings::default(),
        )?;
        Ok(shifts.into_values().flatten().collect())
    }

    #[test]
    fn parses_list_of_month_weeks() {
        assert_eq!(parse_month_weeks("1 y última"), Ok(vec![1, 5]));
        assert!(parse_month_weeks("1-3").is_err() && parse_month_weeks("5").is_err());
    }

    #[test]
    fn posted_timetable_is_read_with_names_ranges_and_units() {
        let text = "CLÍNICA DE EJEMPLO\n\
                    Especialidad;Días de consulta;Horario;Duración (min);Cupo;Vigente hasta\n\
                    Medicina Interna;Lun-Mié-Vie;De 8 a 13:30 hrs.;20 min;2 pacientes;9999-12-31\n\
                    Nutrición;S y D;3 p.m. - 7 p.m.;1 hora;-;31 DE ENERO DE 2028\n";
        let clues = Clues::parse("BCSSA000015").ok();
        let mut warnings = Warnings::default();
        let shifts = read_shifts(text.as_bytes(), clues, &mut warnings).expect("a valid table");
        let summary = |(name, shifts): (&String, &Vec<Shift>)| {
            let Shift { weekdays, from_minute, until_minute, slot_minutes, .. } = &shifts[0];
            let code = api::names::last_segment(name);
            let Shift { capacity, last_date, .. } = &shifts[0];
            format!(
                "{code} {weekdays:?} {from_minute}-{until_minute} {slot_minutes} {capacity} \
                 {last_date}"
            )
        };
        let expected = [
            "medicina-interna [1, 3, 5] 480-810 20 2 ",
            "nutricion [6, 7] 900-1140 60 0 2028-01-31",
        ];
        assert_eq!(shifts.iter().map(summary).collect::<Vec<_>>(), expected);
        assert_eq!(warnings.texts().len(), 1);
        assert!(warnings.to_english_text().contains("the patients in each slot"), "{warnings:?}");
    }

    #[test]
    fn range_column_must_agree_with_from_and_to() {
        let row = |hours| {
            read(&format!("service,days,from,to,horario,minutes\nroom,lun,8,14,{hours},20"))
        };
        assert!(row("matutino").is_ok() && row("8:00-14:00").is_ok());
        let error = row("8:00-15:00").expect_err("they differ").to_string();
        assert!(error.contains("line 2: horario: does not match"), "{error}");
    }

    #[test]
    fn ambiguous_time_cells_are_rejected_like_text() {
        use crate::table::sheet::tests::{Value, xlsx};
        let read = |from: f64, to: f64| {
            let heading = ["servicio", "días", "desde", "hasta", "minutos"].map(Value::Text);
            let [from, to, length] = [from, to, 0.5].map(|hours| Value::Time(hours / 24.0));
            let row = [Value::Text("dental"), Value::Text("lunes"), from, to, length];
            let book = xlsx(&[&heading, &row], &[]);
            let clues = Clues::parse("BCSSA000015").ok();
            let shifts = read_shifts(&book, clues, &mut Warnings::default())?;
            let shift = shifts.into_values().flatten().next().expect("one shift");
            Ok::<_, TableError>([shift.from_minute, shift.until_minute, shift.slot_minutes])
        };
        assert_eq!(read(8.0, 14.0).ok(), Some([480, 840, 30]));
        assert_eq!(read(20.0, 2.0).ok(), Some([1_200, 120, 30]));
        assert_eq!(read(16.0, 24.0).ok(), Some([960, 0, 30]));
        let error = read(8.0, 2.0).expect_err("it may end at 14:00").to_string();
        assert!(error.contains("line 2: hasta: the time could be a.m. or p.m."), "{error}");
    }

    #[test]
    fn reads_shifts_exported_from_a_spreadsheet() {
        let text = "Horarios;;;\r\nServicio;Días;Entrada;Salida;Duración;Cupo;Festivos\r\n\
                    dental;L-V;8:00;14:00;20.0;;\r\ndental;sáb;20:00;8:00;30;2;Sí\r\n";
        let shifts = read(text).expect("a valid table of shifts");
        let message = |parsed_shift: &Shift| {
            (
                parsed_shift.from_minute,
                parsed_shift.until_minute,
                parsed_shift.slot_minutes,
                parsed_shift.capacity,
                parsed_shift.on_holidays,
            )
        };
        let expected = [(480, 840, 20, 0, false), (1_200, 480, 30, 2, true)];
        assert_eq!(shifts.iter().map(message).collect::<Vec<_>>(), expected);
    }

    #[test]
    fn quotas_must_fit_in_the_shift() {
        let heading = "servicio,días,desde,hasta,minutos,fichas,mesa,app,primera vez,subsecuentes";
        let shift = |quotas| read(&format!("{heading}\ndental,L-V,8,13,30,{quotas}\n"));
        let expected = Quotas { walk_in: 4, desk: 3, app: 0, first_visit: 2, follow_up: 1 };
        assert_eq!(shift("4,3,,2,1").expect("there are ten slots")[0].quotas, Some(expected));
        let message = shift("4,3,1,2,1").expect_err("one too many").to_string();
        assert!(message.contains("quotas: add up to 11 slots, but the shift has 10"), "{message}");
    }

    #[test]
    fn infers_date_order_and_ignores_code_case() {
        let text = "service,days,from,to,minutes,first_date\nDental,mon,8,9,20,03/02/2027\n";
        assert!(read(text).is_err(), "the date could be in February or March");
        for (other, expected) in [("15/01/2027", "2027-02-03"), ("1/15/2027", "2027-03-02")] {
            let shifts = read(&format!("{text}DENTAL,tue,8,9,20,{other}"))
                .expect("the date order is unambiguous");
            assert_eq!(shifts[0].first_date, expected);
        }
    }

    #[test]
    fn all_invalid_lines_are_reported_together() {
        let rows = [
            ("M,8,9,20,,", "days: days are written"),
            ("mon,8,,20,,", "to: "),
            ("mon,8,9,61,,", "minutes: is 61; it must be from 1 to 60"),
            ("mon,8,9,20,0,", "capacity: must be a whole number, 1 or more"),
            ("mon,8,9,20,,2", "first_date: is required"),
        ];
        let heading = "service,days,from,to,minutes,capacity,every_weeks\n";
        let text: String = rows.iter().map(|(row, _)| format!("dental,{row}\n")).collect();
        let message =
            read(&format!("{heading}{text}")).expect_err("all rows are invalid").to_string();
        for ((_, problem), line) in rows.iter().zip(2..) {
            assert!(message.contains(&format!("line {line}: {problem}")), "{message}");
        }
        assert!(read(heading).is_err(), "nothing would be published");
    }
}
