//! Detects that a spreadsheet has swapped the days and months of a column.
//!
//! A spreadsheet with US settings stores a typed `03/02` as 2 March, and leaves `15/02` as text. So
//! a column whose date cells all have days up to 12, and whose texts all have later ones, has
//! probably been swapped.

use crate::values::date::{interpretations, split_time};
use calendar::LocalDate;
use std::collections::BTreeSet;

/// Maximum length of a text that is examined: a numeric date with its time.
const TEXT_BYTES_MAX: usize = 32;

/// The number of months with a date on the same day from which the months seem to be days.
const SAME_DAY_MONTHS_MIN: usize = 3;

/// The evidence of one column.
#[derive(Clone, Debug, Default)]
pub(crate) struct DateColumn {
    /// The year and month of each text that is valid in only one order.
    text_months: BTreeSet<(i32, u32)>,
    cells: BTreeSet<LocalDate>,
    /// Whether a value rules out a swap: a date cell after day 12, or a text that a spreadsheet
    /// would have converted.
    is_unswapped: bool,
}

impl DateColumn {
    /// Adds a value. `is_cell` says whether the spreadsheet stored it as a date.
    pub fn learn(&mut self, text: &str, is_cell: bool) {
        if text.len() > TEXT_BYTES_MAX || text.matches(['/', '-', '.']).count() < 2 {
            return;
        }

        self.learn_readings(interpretations(split_time(text).0), is_cell);
    }

    /// Like [`Self::learn`], given the value's day-first and month-first readings.
    pub fn learn_readings(&mut self, readings: [Option<LocalDate>; 2], is_cell: bool) {
        match readings {
            [Some(date), _] if is_cell && swap(date).is_none() => self.is_unswapped = true,
            [Some(date), _] if is_cell => drop(self.cells.insert(date)),
            [Some(day_first), Some(other)] => self.is_unswapped |= day_first != other,
            [Some(date), None] | [None, Some(date)] => drop(self.text_months.insert(month(date))),
            [None, None] => {}
        }
    }

    /// If the texts show that the date cells were swapped, returns one as it is stored and as it
    /// was typed.
    pub fn swapped_example(&self) -> Option<[LocalDate; 2]> {
        self.example().filter(|_| !self.text_months.is_empty())
    }

    /// Like [`Self::swapped_example`], for the days of an appointment book. A book that ends before
    /// the 13th has no texts, but seems to list the same day of each month.
    pub fn swapped_book_example(&self) -> Option<[LocalDate; 2]> {
        let days: BTreeSet<_> = self.cells.iter().map(|date| date.year_month_day().2).collect();
        let is_monthly = self.cells.len() >= SAME_DAY_MONTHS_MIN * days.len();
        self.swapped_example().or_else(|| self.example().filter(|_| is_monthly && days.len() <= 2))
    }

    fn example(&self) -> Option<[LocalDate; 2]> {
        let cells = self.cells.iter().filter(|date| !self.text_months.contains(&month(**date)));
        let mut pairs = cells.filter_map(|date| Some([*date, swap(*date)?]));
        pairs.find(|[stored, typed]| stored != typed).filter(|_| !self.is_unswapped)
    }
}

/// Exchanges a date's day and month. Returns `None` after day 12.
pub(crate) fn swap(date: LocalDate) -> Option<LocalDate> {
    let (year, month, day) = date.year_month_day();
    LocalDate::new(year, day, month).ok()
}

fn month(date: LocalDate) -> (i32, u32) {
    let (year, month, _) = date.year_month_day();
    (year, month)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the first swapped date of a column, as it was typed. ISO dates stand for date cells.
    fn typed(values: &[&str], find: fn(&DateColumn) -> Option<[LocalDate; 2]>) -> Option<String> {
        let mut column = DateColumn::default();
        values.iter().for_each(|text| column.learn(text, text.contains('-')));
        find(&column).map(|[_, typed]| typed.to_string())
    }

    #[test]
    fn swap_is_suspected_only_if_no_value_rules_it_out() {
        for (values, expected) in [
            (&["2027-03-02", "15/02/2027"][..], Some("2027-02-03")),
            (&["2027-03-02", "02/15/2027"], Some("2027-02-03")),
            (&["2027-02-03", "15/02/2027"], None),
            (&["2027-03-02", "2027-03-13", "15/02/2027"], None),
            (&["2027-03-02", "04/02/2027", "15/02/2027"], None),
            (&["2027-03-02", "2027-04-02", "2027-05-02"], None),
        ] {
            let found = typed(values, DateColumn::swapped_example);
            assert_eq!(found.as_deref(), expected, "{values:?}");
        }
    }

    #[test]
    fn book_with_the_same_day_of_three_months_is_suspected() {
        let find = DateColumn::swapped_book_example;
        let monthly = ["2027-03-02", "2027-04-02", "2027-05-02"];

        assert_eq!(typed(&monthly, find).as_deref(), Some("2027-02-03"));
        assert_eq!(typed(&["2027-02-03", "2027-02-04", "2027-02-05"], find), None);
    }
}
