//! Decides the time of each entry, and so whether `6:00` is in the morning or in the evening.

use super::clinic::Clinic;
use super::columns::{Column, Row};
use super::entries::Entry;
use super::hours::{Fit, Scope};
use super::questions::{Choice, Question, Questions, Unknown};
use crate::table::{TableLine, Warnings};
use crate::values::ValueError;
use crate::values::date::split_time;
use crate::values::shift_hours::{DAY_MINUTES, NOON_MINUTE, ParsedTime, parse_range, parse_time};
use calendar::LocalDate;
use i18n::{Texts, t};
use std::collections::{BTreeMap, BTreeSet};

/// Maximum length of a cell that may be a time: a date and a range of hours.
const TIME_BYTES_MAX: usize = 48;

/// Whether a line has a value that can only be a time of day.
pub(super) fn has_time(line: &TableLine<'_>) -> bool {
    line.cells.iter().any(is_time)
}

/// Whether a text is a time with its minutes, perhaps after a date.
pub(super) fn is_time(text: &str) -> bool {
    text.len() <= TIME_BYTES_MAX && text.contains(':') && appended_time(text).is_some()
}

/// Returns the time at the end of a date. Exports append midnight to a plain date.
fn appended_time(text: &str) -> Option<ParsedTime> {
    let time = parse_clock(split_time(text).1.trim_start_matches([' ', 'T']));
    time.ok().filter(|time| time.minute_of_day() != 0)
}

/// Parses a time, or the start of a range such as `9:00-9:20`.
fn parse_clock(text: &str) -> Result<ParsedTime, ValueError> {
    parse_time(text).or_else(|error| parse_range(text).map(|[from, _]| from).map_err(|_| error))
}

/// A time as its cell shows it.
#[derive(Clone, Copy)]
struct Clock {
    minute: u32,
    /// Whether nothing says which half of the day it is in.
    is_bare: bool,
    /// Whether it shows that the writer uses the 12-hour clock.
    has_pm: bool,
}

impl Clock {
    fn read(row: &Row<'_>) -> Result<Self, Texts<String>> {
        let appended = appended_time(row.get(Column::Date));
        let time = match (row.get(Column::Time), appended) {
            ("", Some(time)) => time,
            ("", None) => return Err(t!("import-visit-time-missing").into()),
            (text, _) => parse_clock(text).map_err(|it| row.error(Column::Time, &it))?,
        };

        let minute = time.minute_of_day();
        let format = row.format(Column::Time);
        let shows_half = format.is_date && format.is_twelve_hour;
        let is_bare = time.is_bare() && !shows_half;
        match appended.map(ParsedTime::minute_of_day) {
            Some(other) if is_bare && other == minute + NOON_MINUTE => {
                Ok(Self { minute: other, is_bare: false, has_pm: false })
            }
            Some(other) if other != minute => Err(t!("import-visit-two-times").into()),
            _ => Ok(Self { minute, is_bare, has_pm: time.has_pm() || shows_half }),
        }
    }
}

/// What the hours show about a time.
#[derive(Clone, Copy)]
enum Reading {
    Certain(u32),
    /// Both halves of the day fit, and these are their fits.
    Either([Fit; 2]),
    /// It says morning, but only the evening fits.
    Contradicted,
}

impl Reading {
    fn new(clock: Clock, fit: impl Fn(u32) -> Fit) -> Self {
        let morning = clock.minute;
        if morning >= NOON_MINUTE {
            return Self::Certain(morning);
        }

        match [fit(morning), fit(morning + NOON_MINUTE)] {
            [Fit::Outside, Fit::Inside] if !clock.is_bare => Self::Contradicted,
            _ if !clock.is_bare => Self::Certain(morning),
            // The cluster rejects a time that fits neither way.
            [_, Fit::Outside] => Self::Certain(morning),
            [Fit::Outside, _] => Self::Certain(morning + NOON_MINUTE),
            fits => Self::Either(fits),
        }
    }
}

/// The tab, block and practitioner of a list of times.
type List = (usize, usize, u32);

/// Sets the time of each entry whose practitioner and service are known.
pub(super) fn resolve(
    entries: &mut [Entry<'_>],
    clinic: &Clinic,
    questions: &mut Questions<'_>,
    warnings: &mut Warnings,
) {
    let mut days = BTreeMap::<(List, Option<LocalDate>), Vec<(usize, Clock, Reading)>>::new();
    // The lists with a time such as `14:00`, and those with a time on the 12-hour clock.
    let mut long_clock = BTreeSet::new();
    let mut short_clock = BTreeSet::new();
    for (index, entry) in entries.iter_mut().enumerate() {
        let (clock, scope) = match (Clock::read(&entry.row), scope(entry)) {
            (Ok(clock), Some(scope)) => (clock, scope),
            (Ok(_), None) => continue,
            (Err(problem), _) => {
                entry.minute = Err(Unknown::Invalid(problem));
                continue;
            }
        };

        let reading = Reading::new(clock, |minute| clinic.hours.fit(scope, minute));
        let list = (entry.line.tab, entry.line.block, scope.practitioner);
        if clock.has_pm || matches!(reading, Reading::Certain(it) if it != clock.minute) {
            short_clock.insert(list);
        } else if clock.minute >= NOON_MINUTE + 60 {
            long_clock.insert(list);
        }
        days.entry((list, scope.date)).or_default().push((index, clock, reading));
    }

    let mut moved = 0_usize;
    for ((list, _), times) in &days {
        let is_literal = long_clock.contains(list) && !short_clock.contains(list);
        let certain =
            Vec::from_iter(times.iter().filter_map(|(index, _, reading)| match reading {
                Reading::Certain(minute) => Some((*index, *minute)),
                _ => None,
            }));
        let half = shared_half(&certain);

        for &(index, clock, reading) in times {
            let morning = clock.minute;
            let inferred = match reading {
                Reading::Certain(minute) => Some(minute),
                Reading::Contradicted => None,
                Reading::Either(fits) => half
                    .and_then(|half| in_order(&certain, index, morning + half))
                    .or_else(|| best_fit(fits, morning))
                    .or(is_literal.then_some(morning)),
            };

            moved += usize::from(inferred.is_some_and(|minute| minute != morning));
            let entry = &mut entries[index];
            entry.minute = inferred.map_or_else(|| ask(entry, clock, clinic, questions), Ok);
        }
    }

    if moved > 0 {
        warnings.add(t!("import-visit-afternoon-inferred", count = moved));
    }
}

fn scope<'e>(entry: &'e Entry<'_>) -> Option<Scope<'e>> {
    Some(Scope {
        service: entry.service.as_deref().ok()?,
        practitioner: *entry.practitioner.as_ref().ok()?,
        date: entry.date.as_ref().ok().copied(),
    })
}

/// Returns the start of the half of the day that has all of a day's certain times, if there are at
/// least two.
fn shared_half(certain: &[(usize, u32)]) -> Option<u32> {
    let mut halves = certain.iter().map(|(_, minute)| minute - minute % NOON_MINUTE);
    let first = halves.next()?;
    (certain.len() >= 2 && halves.all(|half| half == first)).then_some(first)
}

/// Returns a time if it lies between those of the rows before and after it.
fn in_order(certain: &[(usize, u32)], index: usize, minute: u32) -> Option<u32> {
    let (before, after) = certain.split_at(certain.partition_point(|(other, _)| *other < index));
    let follows = before.last().is_none_or(|(_, earlier)| *earlier <= minute);
    let precedes = after.first().is_none_or(|(_, later)| minute <= *later);
    (follows && precedes).then_some(minute)
}

fn best_fit([early, late]: [Fit; 2], morning: u32) -> Option<u32> {
    (early != late).then(|| if early > late { morning } else { morning + NOON_MINUTE })
}

/// Asks once for each practitioner, because their shifts differ.
fn ask(
    entry: &mut Entry<'_>,
    clock: Clock,
    clinic: &Clinic,
    questions: &mut Questions<'_>,
) -> Result<u32, Unknown> {
    let scope = scope(entry).ok_or(Unknown::Open)?;
    let describe = || {
        let ranges = clinic.hours.ranges(scope).into_iter();
        let ranges = ranges.map(|[from, until]| format!("{}–{}", label(from), label(until)));
        let hours = Vec::from_iter(ranges).join(", ");
        let detail = match clinic.practitioner_name(scope.practitioner) {
            _ if hours.is_empty() => t!("import-visit-no-shift-detail").into(),
            Some(name) => t!("import-visit-shift-detail", name, hours),
            None => t!("import-visit-clinic-shift-detail", hours),
        };

        let time = label(clock.minute);
        let title = if clock.is_bare {
            t!("import-visit-ask-half", time)
        } else {
            t!("import-visit-ask-marked-half", time)
        };
        let choices = [
            Choice::new("morning", t!("import-visit-morning")),
            Choice::new("afternoon", t!("import-visit-afternoon")),
        ];
        Question::new(title, detail, choices)
    };

    let kind = if clock.is_bare { "hours" } else { "morning-hours" };
    let key = match scope.practitioner {
        0 => kind.to_owned(),
        number => format!("{kind}:{number}"),
    };
    let mut asked = entry.asked.clone();
    let is_morning = questions.ask(&mut asked, &key, describe).map(|half| half == "morning");
    entry.asked = asked;
    Ok(clock.minute + if is_morning? { 0 } else { NOON_MINUTE })
}

/// Formats a minute of the day as `6:05`.
fn label(minute: u32) -> String {
    let minute = if minute > DAY_MINUTES { minute - DAY_MINUTES } else { minute };
    format!("{}:{:02}", minute / 60, minute % 60)
}
