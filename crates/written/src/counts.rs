//! Counts of beds as wards give them, in a command or in a table with one row a ward.

use crate::plain::plain;
use crate::table::{self, Broken, Faults, TableError};
use crate::time::{self, Time};
use crate::values::{self, ValueError, wrong};
use calendar::Zone;
use ledger::Refusal;
use ledger::words::{Clues, ServiceCode};
use std::collections::{BTreeMap, BTreeSet};
use terminal::language::{Language, Texts};
use wire::v1::{BedCount, Capacity, WardCount};
use wire::{FieldError, Problem, capacity, reason};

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
    Counted,
    LastCounted,
}

impl table::Column for Column {
    const HEADINGS: &'static [(Self, &'static [&'static str])] = &[
        (Self::Clues, &["clues"]),
        (Self::Service, &["service", "servicio"]),
        (Self::Free, &["free", "libres"]),
        (Self::Occupied, &["occupied", "ocupadas"]),
        (Self::Dirty, &["dirty", "sucias"]),
        (Self::Cleaning, &["cleaning", "en limpieza"]),
        (Self::OutOfOrder, &["out_of_order", "descompuestas"]),
        (Self::Open, &["open", "habilitadas"]),
        (Self::Blocked, &["blocked", "bloqueadas"]),
        (Self::Surge, &["surge", "de contingencia"]),
        (Self::Closed, &["closed", "cerradas"]),
        (Self::Available, &["available", "disponibles"]),
        (Self::Counted, &["counted", "contadas"]),
        (Self::LastCounted, &["last_counted_time", "última cuenta"]),
    ];
    const NEEDED: &'static [&'static [Self]] = &[&[Self::Service], &[Self::Free]];
}

/// The columns with numbers, in the order of [`Numbers`].
const NUMBERS: [Column; 10] = [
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

/// What somebody counted, where they said it: free, occupied, dirty, being cleaned and broken beds;
/// open, blocked, surge and closed ones; and how many are available.
pub type Numbers = [Option<u32>; 10];

/// What was said of one ward.
#[derive(Clone, Debug, PartialEq)]
pub struct Count {
    /// The line on which it stands; 0 in a command.
    pub line: u64,
    /// The facility.
    pub clues: Clues,
    /// What is said, but for when it was counted.
    pub said: WardCount,
    /// When it was counted; none for now.
    pub counted: Option<Time>,
    /// Whether its row was saved from cupo's list, with the time of that count.
    pub is_saved: bool,
}

/// Whether a text is the word for *all as before*.
#[must_use]
pub fn is_as_before(text: &str) -> bool {
    ["AS BEFORE", "IGUAL"].contains(&plain(text).as_str())
}

/// What somebody counted in a ward, `facilities/{clues}/services/{code}`.
///
/// # Errors
/// What is missing in it, or contradicts itself.
pub fn count(name: String, numbers: Numbers) -> Result<WardCount, Texts<String>> {
    let [free, occupied, ..] = numbers;
    if let Some((column, _)) = NUMBERS.iter().zip([free, occupied]).find(|(_, n)| n.is_none()) {
        let problem = wrong("falta; si no hay ninguna, es 0", "is missing; where there is none, 0");
        return Err(at(*column, &problem));
    }
    let [free, occupied, dirty, cleaning, out_of_order, open, blocked, surge, closed, _] =
        numbers.map(Option::unwrap_or_default);
    let beds =
        BedCount { free, occupied, dirty, cleaning, out_of_order, open, blocked, surge, closed };
    let said = WardCount { name, beds: Some(beds), available: numbers[9], ..Default::default() };
    let counted = capacity::counted(&said).map_err(|FieldError { field, problem }| match problem {
        Problem::Missing => at(
            Column::Available,
            &wrong(
                "falta: di en cuántas de las libres cabe un paciente, porque hay camas bloqueadas, \
                 de contingencia o cerradas",
                "is missing: say how many of the free beds can take a patient, since some are \
                 blocked, surge or closed",
            ),
        ),
        problem => Texts {
            es: format!("{field}: {}", problem.es()),
            en: format!("{field}: {}", problem.en()),
        },
    })?;
    let bound = counted.and_then(|(beds, available)| beds.contradiction(available));
    bound.map_or(Ok(said), |bound| {
        let refusal = Refusal::Inconsistent { bound };
        let (row, facts) = (reason::row(reason::of(&refusal)), reason::metadata(&refusal));
        Err(Texts { es: row.what(&facts, Language::Es), en: row.what(&facts, Language::En) })
    })
}

/// The rows of a table with the columns `service` and `free`, `clues` unless all are of the
/// facility that is given, and any of the others. `as-before` or `igual` in the place of the
/// numbers says that all is as it was last reported. A ward without any numbers is passed over.
///
/// # Errors
/// All lines that are wrong, or that it is no such table.
pub fn read_counts(bytes: &[u8], facility: Option<Clues>) -> Result<Vec<Count>, TableError> {
    let (mut counts, mut faults) = (Vec::new(), Faults::default());
    let mut lines = BTreeMap::new();
    table::read(bytes, |line, row| {
        let read = row.map_err(|broken: Broken| broken.texts());
        match read.and_then(|row| one(line.number, &row, facility)) {
            Ok(Some(count)) => match lines.insert(count.said.name.clone(), line.number) {
                Some(before) => faults.add(line.number, twice(before)),
                None => counts.push(count),
            },
            Ok(None) => {}
            Err(problem) => faults.add(line.number, problem),
        }
    })?;
    faults.unless(counts)
}

fn twice(line: u64) -> Texts<String> {
    Texts {
        es: format!("el mismo servicio está en la línea {line}"),
        en: format!("the same service is on line {line}"),
    }
}

fn one(
    line: u64,
    row: &table::Row<'_, Column>,
    facility: Option<Clues>,
) -> Result<Option<Count>, Texts<String>> {
    let cells = NUMBERS.map(|column| row.of(column));
    if cells.iter().all(|cell| cell.is_empty()) {
        return Ok(None);
    }
    let (clues, name) = service(row, [Column::Clues, Column::Service], facility)?;
    let counted = match row.of(Column::Counted) {
        "" => None,
        text => Some(time::done(text).map_err(|error| at(Column::Counted, &error))?),
    };
    if cells.iter().any(|cell| is_as_before(cell)) {
        if !cells.iter().all(|cell| cell.is_empty() || is_as_before(cell)) {
            let problem = wrong(
                "«igual» va solo: deja vacías las demás cuentas, o escríbelas todas",
                "`as-before` stands alone: leave the other counts empty, or write them all",
            );
            return Err(problem.texts());
        }
        let said = WardCount { name, as_before: true, ..Default::default() };
        return Ok(Some(Count { line, clues, said, counted, is_saved: false }));
    }
    let mut numbers = Numbers::default();
    for ((number, cell), column) in numbers.iter_mut().zip(cells).zip(NUMBERS) {
        let none = wrong(
            "debe ser un número de camas, o «igual» si nada ha cambiado",
            "must be a number of beds, or `as-before` where nothing has changed",
        );
        *number = match cell {
            "" => None,
            text => Some(text.parse().map_err(|_| at(column, &none))?),
        };
    }
    let is_saved = !row.of(Column::LastCounted).is_empty();
    Ok(Some(Count { line, clues, said: count(name, numbers)?, counted, is_saved }))
}

/// The facility and the name of the service that two columns of a row mean.
pub(crate) fn service<C: table::Column>(
    row: &table::Row<'_, C>,
    [of_clues, of_code]: [C; 2],
    facility: Option<Clues>,
) -> Result<(Clues, String), Texts<String>> {
    let clues = match (row.of(of_clues), facility) {
        ("", Some(facility)) => facility,
        ("", None) => {
            let problem = wrong(
                "falta; dala en esta columna, o una vez para todas en el comando",
                "is missing; give it in this column, or once for all in the command",
            );
            return Err(at(of_clues, &problem));
        }
        (text, _) => values::clues(text).map_err(|error| at(of_clues, &error))?,
    };
    // A spreadsheet begins a cell with a capital by itself.
    let code = row.of(of_code).trim_end_matches('.').to_ascii_lowercase();
    let code = ServiceCode::parse(&code).ok_or_else(|| {
        let problem = wrong(
            "debe ser la clave de un servicio, como en cupo facility get CLUES",
            "must be a service's code, as in cupo facility get CLUES",
        );
        at(of_code, &problem)
    })?;
    let name = format!("facilities/{clues}/services/{}", code.as_str());
    Ok((clues, name))
}

/// Holds the rows of a table against the wards that there are, by name. A saved row that nobody has
/// changed is as old as it was: it may come from an export that is stuck.
///
/// # Errors
/// All lines whose ward there is not.
pub fn known(
    mut counts: Vec<Count>,
    wards: &BTreeMap<String, Capacity>,
) -> Result<Vec<Count>, TableError> {
    let mut faults = Faults::default();
    for count in &mut counts {
        let Some(ward) = wards.get(&count.said.name) else {
            let problem = wrong(
                "ese establecimiento no tiene esas camas; mira cupo ward list CLUES",
                "that facility has no such beds; see cupo ward list CLUES",
            );
            faults.add(count.line, at(Column::Service, &problem));
            continue;
        };
        let last =
            WardCount { beds: ward.beds, available: ward.reported_available, ..Default::default() };
        if count.is_saved && capacity::counted(&last) == capacity::counted(&count.said) {
            let then = ward.counted_time.or(ward.heard_time);
            let then = then.and_then(|then| wire::time::moment("", &then).ok());
            count.counted = count.counted.or(then.map(Time::Moment));
        }
    }
    faults.unless(counts)
}

/// The facilities whose clocks say when something was counted.
#[must_use]
pub fn clocks(counts: &[Count]) -> BTreeSet<Clues> {
    let shown = |count: &&Count| matches!(count.counted, Some(Time::Shown(..) | Time::Last(_)));
    counts.iter().filter(shown).map(|count| count.clues).collect()
}

/// The counts with the moments at which they were made, by the clocks of their facilities.
///
/// # Errors
/// All lines with a time that clocks skip or show twice there.
pub fn timed(
    counts: Vec<Count>,
    zones: &BTreeMap<Clues, Zone>,
) -> Result<Vec<WardCount>, TableError> {
    let (mut said, mut faults) = (Vec::with_capacity(counts.len()), Faults::default());
    for count in counts {
        let zone = zones.get(&count.clues).copied().unwrap_or(Zone::UTC);
        match count.counted.map(|counted| counted.at(zone)).transpose() {
            Ok(counted) => {
                let counted_time = counted.and_then(wire::time::timestamp);
                said.push(WardCount { counted_time, ..count.said });
            }
            Err(error) => faults.add(count.line, at(Column::Counted, &error)),
        }
    }
    faults.unless(said)
}

/// What is wrong in which column.
pub(crate) fn at(column: impl table::Column, problem: &ValueError) -> Texts<String> {
    let (column, Texts { es, en }) = (column.heading(), problem.texts());
    Texts { es: format!("{column}: {es}"), en: format!("{column}: {en}") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_saved_row_that_nobody_changed_is_as_old_as_it_was_and_an_unknown_ward_is_named() {
        let name = "facilities/OCIMB000011/services/icu".to_owned();
        let counted_time = "2027-01-05T10:45:00Z".parse().ok();
        let beds = Some(BedCount { free: 3, occupied: 7, open: 10, ..Default::default() });
        let ward =
            Capacity { beds, reported_available: Some(3), counted_time, ..Default::default() };
        let wards = BTreeMap::from([(name, ward)]);
        let is_old = |row: &str| {
            let text = format!("service,free,occupied,last_counted_time\n{row}\n");
            let counts = read_counts(text.as_bytes(), Clues::parse("OCIMB000011").ok())?;
            known(counts, &wards).map(|counts| counts[0].counted.is_some())
        };
        let rows = ["icu,3,7,10:45", "icu,2,8,10:45", "icu,igual,,10:45", "icu,3,7,"];
        assert_eq!(rows.map(|row| is_old(row).ok()), [true, false, false, false].map(Some));
        let told = is_old("icu,3,7,\nicy,1,1,").expect_err("it is mistyped").to_string();
        assert!(told.contains("line 3: service: that facility has no such beds"), "{told}");
    }

    const WARD: &str = "OCIMS000894";

    fn names(counts: &[Count]) -> Vec<&str> {
        counts.iter().filter_map(|count| count.said.name.rsplit('/').next()).collect()
    }

    #[test]
    fn a_hospital_is_read_as_its_spreadsheet_saves_it() {
        let text = format!(
            "Censo de camas;;;\r\nCLUES;Servicio;Libres;Ocupadas;Disponibles;Contadas\r\n\
             {WARD};icu;3;17.0;2;2027-01-13 8:00\r\n{WARD};er;igual;;;\r\n{WARD};ward;;;;\r\n"
        );
        let counts = read_counts(text.as_bytes(), None).expect("it is a table of counts");
        assert_eq!(names(&counts), ["icu", "er"]);
        let beds = counts[0].said.beds.expect("they were counted");
        assert_eq!((beds.free, beds.occupied, counts[0].said.available), (3, 17, Some(2)));
        assert!(counts[1].said.as_before && counts[1].said.beds.is_none());
        let clues = Clues::parse(WARD).expect("it is one");
        assert_eq!(clocks(&counts), BTreeSet::from([clues]));
        let zone = Zone::parse("America/Mexico_City").expect("it is one");
        let said = timed(counts, &BTreeMap::from([(clues, zone)])).expect("clocks show it once");
        let seconds = said.iter().map(|one| one.counted_time.as_ref().map(|time| time.seconds));
        assert_eq!(seconds.collect::<Vec<_>>(), [Some(1_799_848_800), None]);
        // The facility may be said once for all.
        let clues = Some(clues);
        let counts = read_counts(b"service,free,occupied\nicu,1,2\n", clues).expect("it is one");
        assert_eq!(counts[0].said.name, format!("facilities/{WARD}/services/icu"));
    }

    #[test]
    fn all_wrong_lines_are_told_at_once() {
        let rows = [
            ("icu,3,,,", "occupied: is missing"),
            ("icu,three,1,,", "free: must be a number of beds"),
            ("icu,igual,1,,", "stands alone"),
            ("icu,-1,1,,", "free: must be a number of beds"),
            ("Terapia intensiva,1,1,,", "service: must be a service's code"),
            ("icu,3,1,2,", "available: is missing: say how many"),
            ("icu,3,1,,4", "no more places available than beds free"),
            ("icu,3,1,,soon", "available: must be a number"),
            ("er,1,1,,", ""),
            ("er,2,1,,", "the same service is on line 10"),
        ];
        let text: String = rows.iter().map(|(row, _)| format!("{WARD},{row}\n")).collect();
        let text = format!("clues,service,free,occupied,blocked,available\n{text}");
        let told =
            read_counts(text.as_bytes(), None).expect_err("nearly all are wrong").to_string();
        for ((_, problem), line) in rows.iter().zip(2..) {
            let told = told.lines().find(|told| told.contains(&format!("line {line}: ")));
            assert_eq!(told.is_some(), !problem.is_empty(), "{line}");
            assert!(told.unwrap_or_default().contains(problem), "{told:?}");
        }
        assert!(read_counts(b"service,free\nicu,1\n", None).is_err(), "of which facility?");
    }
}
