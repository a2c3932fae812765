//! Parses an institution's affiliations from a table: person, coverage status, and start and end
//! dates, and optionally the person's details.

use super::feed_details::parse_details;
use super::feed_periods::{FeedLine, combine_periods};
use crate::table::error::column_error;
use crate::table::{self, LineErrors, RowError, TableError, Warnings};
use crate::values::date::{self, interpretations};
use crate::values::{self, choices};
use api::v1::{self, AffiliationLine, PersonReference, person_reference};
use calendar::LocalDate;
use i18n::{Message, Texts, t};
use ledger::model::{Coverage, CoveragePeriod, Day};

/// The columns of an affiliation feed. Each line identifies a person by CURP or by person number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Column {
    Curp,
    Number,
    Coverage,
    From,
    /// The first day without coverage.
    Until,
    /// The last day with coverage.
    LastDay,
    FullName,
    FirstSurname,
    SecondSurname,
    BirthDate,
    Sex,
    Phone,
    Email,
    Language,
    HomeFacility,
    Postcode,
}

impl table::Column for Column {
    const HEADINGS: &'static [(Self, &'static [&'static str])] = &[
        (Self::Curp, &["curp"]),
        (Self::Number, &["number", "número"]),
        (Self::Coverage, &["coverage", "cobertura", "estatus", "situación", "status"]),
        (
            Self::From,
            &[
                "from",
                "desde",
                "from_date",
                "inicio",
                "fecha de inicio",
                "inicio de vigencia",
                "vigente desde",
                "vigencia desde",
                "fecha de alta",
            ],
        ),
        (Self::Until, &["until", "hasta", "until_date", "fecha de baja"]),
        (
            Self::LastDay,
            &[
                "last_day",
                "vigente hasta",
                "vigencia hasta",
                "fin de vigencia",
                "fin",
                "fecha de fin",
                "fecha de término",
            ],
        ),
        (Self::FullName, &["full_name", "nombre", "nombres", "nombre completo"]),
        (Self::FirstSurname, &["first_surname", "primer apellido", "apellido paterno"]),
        (Self::SecondSurname, &["second_surname", "segundo apellido", "apellido materno"]),
        (Self::BirthDate, &["birth_date", "fecha de nacimiento"]),
        (Self::Sex, &["sex", "sexo"]),
        (Self::Phone, &["phone", "teléfono", "celular"]),
        (Self::Email, &["email", "correo", "correo electrónico"]),
        (Self::Language, &["language", "idioma"]),
        (Self::HomeFacility, &["home_facility", "clues de adscripción"]),
        (Self::Postcode, &["postcode", "código postal", "cp"]),
    ];
    const RANKED: &'static [Self] = &[Self::From, Self::FullName, Self::Phone];
    const REQUIRED: &'static [&'static [Self]] =
        &[&[Self::Curp, Self::Number], &[Self::Coverage], &[Self::From]];
    const ASSUMPTIONS: &'static [(&'static str, Message)] =
        &[("hasta", t!("feed-end-excluded")), ("fecha de baja", t!("feed-end-excluded"))];
    const HEADING_STOP_WORDS: &'static [&'static str] = &["DE"];
}

pub(super) type Row<'a> = table::Row<'a, Column>;

/// Parses a feed table with the columns `curp` or `number` (or both, with one set per line),
/// `coverage` (active or suspended), `from`, and `until` or `last_day` (absent or `9999-12-31` for
/// no end). A date before 2000, the earliest that cupo stores, is read as 2000-01-01.
///
/// All lines about one person get the period that covers them `today`, or else the next one.
///
/// An ambiguous date like `05/01/2027` is read in the order, day first or month first, that the
/// file's other dates require.
///
/// # Errors
/// Returns all invalid lines, or an error if the file is not such a table. Errors never identify a
/// person.
pub fn read_feed(
    bytes: &[u8],
    today: Day,
    warnings: &mut Warnings,
) -> Result<Vec<AffiliationLine>, TableError> {
    let mut feed = FeedParser::default();
    let skipped = table::read(bytes, |line, row| {
        let row = row.map_err(|broken| redacted_error(&broken));
        let parse = |row: Row<'_>| {
            let mut parsed = feed.parse_line(line.number, &row)?;
            parsed.affiliation.details =
                parse_details(&row, |problem| warnings.add_at(line.number, problem));
            Ok(parsed)
        };
        match row.and_then(parse) {
            Ok(read) => feed.lines.push(read),
            Err(problem) => feed.errors.add(line.number, problem),
        }
    })?;
    warnings.prepend(skipped);
    Ok(combine_periods(feed.finish()?, today, warnings))
}

/// A feed that is being parsed.
#[derive(Default)]
struct FeedParser {
    lines: Vec<ParsedLine>,
    errors: LineErrors,
    date_order: date::DateOrder,
}

/// The day-first and month-first interpretations of a date, which are equal if it is unambiguous.
type Interpretations = [LocalDate; 2];

/// A line whose dates may still be ambiguous.
struct ParsedLine {
    number: u64,
    /// The line without its dates.
    affiliation: AffiliationLine,
    from: Interpretations,
    until: Option<Interpretations>,
    last_day: Option<Interpretations>,
}

impl FeedParser {
    fn parse_line(&mut self, number: u64, row: &Row<'_>) -> Result<ParsedLine, Texts<String>> {
        let person = Some(parse_person(row)?);
        let coverage = row.parse(Column::Coverage, choices::coverage)?;
        let from = self.parse_date(row, Column::From)?;
        let mut end = |column| {
            let has_end = !date::is_open_ended(row.get(column));
            has_end.then(|| self.parse_date(row, column)).transpose()
        };

        Ok(ParsedLine {
            number,
            affiliation: AffiliationLine { person, coverage, ..Default::default() },
            from,
            until: end(Column::Until)?,
            last_day: end(Column::LastDay)?,
        })
    }

    fn parse_date(
        &mut self,
        row: &Row<'_>,
        column: Column,
    ) -> Result<Interpretations, Texts<String>> {
        let text = row.get(column);
        let readings = interpretations(text);
        let [day_first, month_first] = readings;
        self.date_order.learn(readings);
        let day = day_first
            .or(month_first)
            .ok_or_else(|| column_error(column, &date::date_error(text)))?;
        if day.day_number() == Day::MAX {
            return Err(column_error(column, t!("import-too-far-ahead")));
        }
        Ok(readings.map(|reading| LocalDate::from_day(reading.unwrap_or(day).day_number())))
    }

    /// Resolves a line's dates. Of two end dates, the earlier one applies.
    fn period(&self, line: &ParsedLine) -> Result<CoveragePeriod, Texts<String>> {
        let resolve = |column, days: Interpretations| match days {
            [day, other] if day == other => Ok(day.day_number()),
            _ => match self.date_order.resolve(days) {
                Ok(day) => Ok(day.day_number()),
                Err(error) => Err(column_error(column, &error)),
            },
        };
        let from = resolve(Column::From, line.from)?;

        let mut until = Day::MAX;
        for (column, days) in [(Column::Until, line.until), (Column::LastDay, line.last_day)] {
            let Some(days) = days else { continue };
            let end = resolve(column, days)?;
            if end < from {
                return Err(column_error(column, t!("import-before")));
            }
            until = until.min(Day(end.0.saturating_add((column == Column::LastDay).into())));
        }

        let is_active = line.affiliation.coverage() == v1::Coverage::Active;
        let coverage = if is_active { Coverage::Active } else { Coverage::Suspended };
        Ok(CoveragePeriod { coverage, from, until })
    }

    fn finish(mut self) -> Result<Vec<FeedLine>, TableError> {
        let mut lines = Vec::with_capacity(self.lines.len());
        for line in std::mem::take(&mut self.lines) {
            match self.period(&line) {
                Ok(period) => {
                    lines.push(FeedLine {
                        number: line.number,
                        affiliation: line.affiliation,
                        period,
                    });
                }
                Err(problem) => self.errors.add(line.number, problem),
            }
        }
        self.errors.into_result(lines)
    }
}

/// Describes a broken line without quoting its content, which may identify a person.
fn redacted_error(broken: &RowError) -> Texts<String> {
    match broken {
        RowError::UndecodableCell { column, .. } => t!("import-corrupt-characters-hidden", column),
        _ => broken.texts(),
    }
}

fn parse_person(row: &Row<'_>) -> Result<PersonReference, Texts<String>> {
    let person = match (row.get(Column::Curp), row.get(Column::Number)) {
        ("", "") => return Err(t!("import-neither-curp-nor-number").into()),
        (_, "") => person_reference::Person::Curp(row.parse(Column::Curp, values::parse_curp)?),
        ("", _) => {
            let number = row.parse(Column::Number, values::parse_person_id)?;
            person_reference::Person::Number(number.as_bytes().to_vec().into())
        }
        _ => return Err(t!("import-gives-both-curp-number").into()),
    };
    Ok(PersonReference { person: Some(person), ..Default::default() })
}

#[cfg(test)]
mod tests {
    use super::*;
    use api::v1::Coverage;

    const CURP: &str = "HEGG560427MVZRRL04";
    const NUMBER: &str = "0b7e5c1e-6f5e-4a39-8d1c-2f0e6b1a9c11";

    fn read_feed(bytes: &[u8]) -> Result<Vec<AffiliationLine>, TableError> {
        super::read_feed(bytes, Day(0), &mut Warnings::default())
    }

    #[test]
    fn placeholder_end_dates_mean_no_end() {
        for until in ["9999-12-31", "31/12/9999", "9999-12-31 23:59:59", "2999-01-01", "Indefinido"]
        {
            let text = format!("curp,coverage,from,until\n{CURP},active,2026-01-01,{until}\n");
            assert_eq!(read_feed(text.as_bytes()).expect(until)[0].until_date, "", "{until}");
        }
    }

    #[test]
    fn heading_decides_whether_the_end_date_is_covered() {
        for (headings, cells, until, is_assumed) in [
            ("until", "2026-12-31", "2026-12-31", false),
            ("Hasta", "2026-12-31", "2026-12-31", true),
            ("Fecha de baja", "2026-12-31", "2026-12-31", true),
            ("Vigente hasta", "31/12/2026", "2027-01-01", false),
            ("Fin de vigencia", "2026-01-01", "2026-01-02", false),
            ("last_day", "9999-12-31", "", false),
            ("Vigente hasta,Fecha de baja", "2026-12-31,2026-06-15", "2026-06-15", true),
            ("Vigente hasta,Fecha de baja", "2026-12-31,", "2027-01-01", true),
        ] {
            let text = format!("curp,coverage,from,{headings}\n{CURP},active,2026-01-01,{cells}");
            let mut warnings = Warnings::default();
            let lines = super::read_feed(text.as_bytes(), Day(0), &mut warnings).expect(headings);

            assert_eq!(lines[0].until_date, until, "{headings}");
            assert_eq!(warnings.to_english_text().contains("without coverage"), is_assumed);
        }
    }

    #[test]
    fn out_of_range_dates_are_handled_per_line() {
        let read = |from| read_feed(format!("curp,coverage,from\n{CURP},active,{from}").as_bytes());
        assert_eq!(
            read("05/03/1994").expect("an early start date is accepted")[0].from_date,
            "2000-01-01"
        );
        let error = read("9999-12-31").expect_err("the start date is too far ahead").to_string();
        assert!(error.contains("line 2: from: is too far ahead"), "{error}");
    }

    #[test]
    fn spanish_headings_parse_and_typos_are_reported() {
        let text = format!(
            "CURP,Estatus,Fecha de alta,Hasat\n{CURP},Vigente,1 DE MARZO DE 2026,2027-01-01\n"
        );
        let mut warnings = Warnings::default();
        let lines = super::read_feed(text.as_bytes(), Day(0), &mut warnings).expect("a valid feed");
        assert_eq!((lines[0].coverage(), &*lines[0].from_date), (Coverage::Active, "2026-03-01"));
        assert_eq!(
            warnings.to_english_text(),
            r#"the columns "Hasat" are not read; check their names"#
        );
    }

    #[test]
    fn lines_identify_person_by_curp_or_number() {
        let text = format!(
            "\u{feff}CURP;número;cobertura;desde;hasta\r\n{CURP};;activa;2026-01-01;\r\n;{NUMBER}; \
             suspended ;2026-01-01 00:00:00;2027-01-01\r\n;;;;\r\n"
        );
        let lines = read_feed(text.as_bytes()).expect("both lines are valid");
        assert_eq!(lines.len(), 2);
        assert_eq!(
            (lines[0].coverage(), lines[1].coverage()),
            (Coverage::Active, Coverage::Suspended)
        );
        assert_eq!(
            (lines[0].until_date.as_str(), lines[1].until_date.as_str()),
            ("", "2027-01-01")
        );
        assert_eq!(lines[1].from_date, "2026-01-01");
    }

    #[test]
    fn invalid_lines_are_reported_without_identifiers() {
        #[track_caller]
        fn assert_feed_rejected(text: &str, problems: &[&str]) {
            let error = read_feed(text.as_bytes()).expect_err(text);
            let message = error.to_string();
            for problem in problems {
                assert!(message.contains(problem), "{message}");
            }
            assert!(!message.contains("HEGG"), "{message}");
        }
        assert_feed_rejected("name,coverage,from\n", &["no column `curp`"]);
        assert_feed_rejected(&format!("{CURP},active,2026-01-01\n"), &["no column `curp`"]);
        assert_feed_rejected("curp,from\n", &["no column `coverage`"]);
        assert_feed_rejected("curp,coverage\n", &["no column `from`"]);
        let good = format!("curp,coverage,from,until\r\n{CURP},active,2026-01-01,\r\n");
        let lines = [
            format!("{CURP},active,2026-02-30,"),
            format!("{CURP},active,2026-01-01,soon"),
            format!("{CURP},gone,2026-01-01,"),
            "HEGG560427MVZRRL05,active,2026-01-01,".to_owned(),
            ",active,2026-01-01,".to_owned(),
            format!("{CURP},active"),
            format!("{CURP},active,2026-05-01,2026-01-01"),
        ];
        let expected = [
            "line 3: from: ",
            "line 4: until: ",
            "line 5: coverage: ",
            "line 6: curp: the check digit",
            "line 7: the row has neither a CURP nor a person number",
            "line 8: the row has 2 fields but the header has 4",
            "line 9: until: is earlier than the start date in the column `from`",
        ];
        assert_feed_rejected(&format!("{good}{}\r\n", lines.join("\r\n")), &expected);
        assert_feed_rejected("number,coverage,from\n7,active,2026-01-01\n", &["line 2: number: "]);
        let both = format!("curp,number,coverage,from\n{CURP},{NUMBER},active,2026-01-01\n");
        assert_feed_rejected(&both, &["line 2: the row has both"]);
        let many = format!("{CURP},gone,2026-01-01,\r\n").repeat(500);
        assert_feed_rejected(&format!("{good}{many}"), &["line 3: ", "and 480 more"]);
    }

    #[test]
    fn ambiguous_date_follows_other_dates_or_fails() {
        let feed = |days: &[&str]| {
            let line = |(index, day)| format!("{}{index},active,{day}\n", &NUMBER[..35]);
            let lines: String = days.iter().enumerate().map(line).collect();
            let lines = read_feed(format!("number,coverage,from\n{lines}").as_bytes())?;
            Ok(lines.into_iter().map(|line| line.from_date).collect::<Vec<_>>())
        };
        let message =
            |read: Result<_, TableError>| read.expect_err("the date is ambiguous").to_string();
        assert_eq!(
            feed(&["05/01/2026", "31/01/2026"]).ok(),
            Some(vec!["2026-01-05".into(), "2026-01-31".into()])
        );
        assert_eq!(
            feed(&["05/01/2026", "1/31/2026"]).ok(),
            Some(vec!["2026-05-01".into(), "2026-01-31".into()])
        );
        let open = message(feed(&["07/07/2026", "05/01/2026"]));
        assert!(open.contains("line 3: from: ") && open.contains("2026-01-05"), "{open}");
        assert!(open.contains("2026-05-01"), "{open}");
        assert!(message(feed(&["05/01/2026", "31/01/2026", "1/31/2026"])).contains("line 2: "));
    }
}
