//! Decides the day of each entry: its year, the order of its day and month, and whether the
//! spreadsheet swapped them.

use super::clinic::Clinic;
use super::columns::Column;
use super::entries::{DateText, Entry};
use super::questions::{Choice, Question, Questions, Unknown};
use crate::table::cell::excerpt;
use crate::values::date::{DateOrder, date_error, interpretations};
use crate::values::date_column::{DateColumn, swap};
use calendar::LocalDate;
use i18n::{Texts, t};
use std::collections::BTreeMap;

/// How many days before today a current book may start.
const HISTORY_DAYS_MAX: i32 = 60;

/// How many days before an earlier row a date must be to seem to have the wrong year.
const WRONG_YEAR_DAYS_MIN: i32 = 180;

const DAY_FIRST: &str = "day-first";
const MONTH_FIRST: &str = "month-first";

/// The day-first and month-first readings of a date, of which at least one is valid.
type Readings = [Option<LocalDate>; 2];

/// Sets the date of each entry, and returns what the file's dates show about their order.
pub(super) fn resolve(
    entries: &mut [Entry<'_>],
    clinic: &Clinic,
    today: LocalDate,
    questions: &mut Questions<'_>,
) -> DateOrder {
    let mut all = Vec::new();
    let mut order = DateOrder::default();
    let mut columns = BTreeMap::<usize, DateColumn>::new();
    for entry in entries.iter_mut() {
        let readings = readings(entry, today, questions);
        if let Ok(readings) = readings {
            order.learn(readings);
            let column = columns.entry(entry.line.tab).or_default();
            column.learn_readings(readings, entry.date_text.is_cell);
        }
        all.push(readings);
    }

    let swapped =
        BTreeMap::from_iter(columns.iter().map(|it| (*it.0, it.1.swapped_book_example())));
    let inferred = infer_order(order, &all, clinic, today);
    let mut latest = BTreeMap::<usize, LocalDate>::new();
    for (entry, readings) in entries.iter_mut().zip(all) {
        let tab = entry.line.tab;
        let mut step = Step { entry, today, questions };
        entry.date = readings
            .and_then(|readings| step.choose_order(readings, inferred))
            .and_then(|date| step.undo_swap(date, swapped[&tab]))
            .and_then(|date| step.correct_year(date, latest.get(&tab).copied()))
            .and_then(|date| step.confirm_borrowed(date));

        if let Ok(date) = entry.date {
            latest.entry(tab).and_modify(|it| *it = date.max(*it)).or_insert(date);
        }
    }
    order
}

fn readings(
    entry: &mut Entry<'_>,
    today: LocalDate,
    questions: &mut Questions<'_>,
) -> Result<Readings, Unknown> {
    let DateText { text, year, .. } = &entry.date_text;
    let valid = |readings: Readings| Some(readings).filter(|it| *it != [None; 2]);
    let in_year = |year: i32| valid(interpretations(&format!("{text} {year}")));
    if text.is_empty() {
        return Err(t!("import-visit-date-missing").into());
    }
    if let Some(readings) = valid(interpretations(text)).or_else(|| in_year((*year)?)) {
        return Ok(readings);
    }

    // A weekday leaves only one year.
    let this_year = today.year_month_day().0;
    let years = Vec::from_iter((this_year - 1..=this_year + 1).filter_map(in_year));
    match years[..] {
        [] => return Err(entry.row.error(Column::Date, &date_error(text)).into()),
        [readings] => return Ok(readings),
        _ => {}
    }

    let describe = || {
        Question::new(
            t!("import-visit-ask-year", text = excerpt(text)),
            t!("import-visit-year-detail"),
            [
                Choice::new("current", t!("import-visit-year-current")),
                Choice::new("past", t!("import-visit-year-past")),
            ],
        )
    };
    let is_current = questions.ask(&mut entry.asked, "year", describe)? == "current";
    let pick = |order: usize| {
        let mut dates = years.iter().filter_map(|readings| readings[order]);
        if is_current {
            dates.find(|date| days_between(*date, today) <= HISTORY_DAYS_MAX)
        } else {
            dates.rfind(|date| *date < today)
        }
    };
    valid([pick(0), pick(1)]).ok_or_else(|| entry.row.error(Column::Date, &date_error(text)).into())
}

/// Returns the order that the other dates prove. The schedule can only confirm the Mexican order,
/// because a visit beyond the horizon is more likely than a file in the other one.
fn infer_order(
    order: DateOrder,
    all: &[Result<Readings, Unknown>],
    clinic: &Clinic,
    today: LocalDate,
) -> Option<&'static str> {
    let is_plausible = |date: LocalDate| {
        days_between(date, today) <= HISTORY_DAYS_MAX && clinic.hours.is_open_on(date)
    };
    let fits = |order: usize| all.iter().flatten().filter_map(|it| it[order]).all(is_plausible);

    if order.is_month_first() {
        Some(MONTH_FIRST)
    } else if order.is_day_first() || order.is_unknown() && fits(0) && !fits(1) {
        Some(DAY_FIRST)
    } else {
        None
    }
}

/// The decisions about one entry's date. None asks about a date that has passed either way.
struct Step<'s, 'a, 'q> {
    entry: &'s mut Entry<'a>,
    today: LocalDate,
    questions: &'s mut Questions<'q>,
}

impl Step<'_, '_, '_> {
    fn choose_order(
        &mut self,
        readings: Readings,
        inferred: Option<&str>,
    ) -> Result<LocalDate, Unknown> {
        let (day_first, month_first) = match readings {
            [Some(day_first), Some(month_first)] if day_first != month_first => {
                (day_first, month_first)
            }
            [one, other] => return Ok(one.or(other).expect("one reading is valid")),
        };
        if day_first.max(month_first) < self.today && inferred.is_none() {
            return Ok(day_first);
        }

        let text = excerpt(&self.entry.date_text.text);
        let describe = || Question {
            inferred: inferred.map(str::to_owned),
            ..Question::new(
                t!("import-visit-ask-order", text, date = label(day_first)),
                t!("import-visit-order-detail"),
                [
                    Choice::new(DAY_FIRST, t!("import-visit-yes-date", date = label(day_first))),
                    Choice::new(MONTH_FIRST, t!("import-visit-no-date", date = label(month_first))),
                ],
            )
        };
        let order = self.questions.ask(&mut self.entry.asked, "dates", describe)?;
        Ok(if order == DAY_FIRST { day_first } else { month_first })
    }

    fn undo_swap(
        &mut self,
        date: LocalDate,
        example: Option<[LocalDate; 2]>,
    ) -> Result<LocalDate, Unknown> {
        let typed = swap(date).filter(|typed| *typed != date && date.max(*typed) >= self.today);
        let (Some(typed), Some(example), true) = (typed, example, self.entry.date_text.is_cell)
        else {
            return Ok(date);
        };

        let describe = || {
            let [stored, typed] = example.map(label);
            Question::new(
                t!("import-visit-ask-swap", stored = &stored, typed = &typed),
                t!("import-visit-swap-detail"),
                [
                    Choice::new("swap", t!("import-visit-yes-date", date = typed)),
                    Choice::new("keep", t!("import-visit-no-date", date = stored)),
                ],
            )
        };
        let answer = self.questions.ask(&mut self.entry.asked, "date-cells", describe)?;
        Ok(if answer == "swap" { typed } else { date })
    }

    /// A spreadsheet completes `11/01` with the year in which it is typed, which is wrong in
    /// December.
    fn correct_year(
        &mut self,
        date: LocalDate,
        latest_above: Option<LocalDate>,
    ) -> Result<LocalDate, Unknown> {
        let (year, month, day) = date.year_month_day();
        let is_misplaced = self.entry.date_text.year == Some(year + 1)
            || latest_above.is_some_and(|it| days_between(date, it) >= WRONG_YEAR_DAYS_MIN);
        let is_old = days_between(date, self.today) >= WRONG_YEAR_DAYS_MIN;
        let next = LocalDate::new(year + 1, month, day).ok();
        let Some(next) = next.filter(|next| is_misplaced && is_old && *next >= self.today) else {
            return Ok(date);
        };

        let describe = || {
            Question::new(
                t!("import-visit-ask-next-year", date = label(date), year, next = year + 1),
                t!("import-visit-next-year-detail"),
                [
                    Choice::new("next-year", t!("import-visit-yes-year", year = year + 1)),
                    Choice::new("keep", t!("import-visit-year-past")),
                ],
            )
        };
        let answer = self.questions.ask(&mut self.entry.asked, "old-dates", describe)?;
        Ok(if answer == "keep" { date } else { next })
    }

    fn confirm_borrowed(&mut self, date: LocalDate) -> Result<LocalDate, Unknown> {
        if !self.entry.date_text.is_borrowed {
            return Ok(date);
        }

        let describe = || {
            Question::new(
                t!("import-visit-ask-empty-date"),
                t!(
                    "import-visit-empty-date-detail",
                    line = self.entry.line.number,
                    date = label(date)
                ),
                [
                    Choice::new("above", t!("import-visit-same-as-above")),
                    Choice::new("missing", t!("import-visit-date-is-missing")),
                ],
            )
        };
        match self.questions.ask(&mut self.entry.asked, "empty-dates", describe)? {
            "above" => Ok(date),
            _ => Err(t!("import-visit-date-missing").into()),
        }
    }
}

fn days_between(earlier: LocalDate, later: LocalDate) -> i32 {
    i32::from(later.day_number().0) - i32::from(earlier.day_number().0)
}

/// Formats a date as `3 de febrero`.
fn label(date: LocalDate) -> Texts<String> {
    let (_, month, day) = date.year_month_day();
    let month = Texts::from_fn(|language| {
        let names = t!(language, "web-january-february-march");
        names.split(' ').nth(month as usize - 1).expect("there are twelve months")
    });
    t!("import-visit-day-month", day, month)
}
