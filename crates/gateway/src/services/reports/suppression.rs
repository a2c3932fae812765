//! Hides small counts, and the other counts that would reveal them by subtraction.

use api::limits::REPORT_COUNT_MIN;
use api::v1::{Figure, FigureCount};
use std::collections::BTreeSet;

const COUNT_MIN: u64 = REPORT_COUNT_MIN as u64;

/// The least count that conceals a small one in their sum. A reader can often tell that it is not
/// small itself, so a sum of 6 could only be 5 and 1.
const COMPLEMENT_MIN: u64 = 2 * COUNT_MIN;

type Column = fn(&mut Figure) -> &mut Option<FigureCount>;

const COLUMNS: [Column; 4] =
    [|row| &mut row.count, |row| &mut row.total, |row| &mut row.waiting, |row| &mut row.unserved];

pub(super) fn is_small(count: u64) -> bool {
    (1..COUNT_MIN).contains(&count)
}

/// Whether a group has enough patients for a report to say what they have in common.
pub(super) const fn may_be_named(patients: u64) -> bool {
    patients >= COUNT_MIN
}

fn value(count: Option<FigureCount>) -> u64 {
    count.map_or(0, |count| count.value)
}

/// Suppresses the small counts of figures that do not add up to another.
pub(super) fn totals(mut rows: Vec<Figure>) -> Vec<Figure> {
    for row in &mut rows {
        for column in COLUMNS {
            if is_small(value(*column(row))) {
                *column(row) = Some(FigureCount { value: 0, suppressed: true });
            }
        }
    }
    rows
}

/// Suppresses counts in a table whose rows of each kind add up to a published total.
pub(super) fn parts(mut rows: Vec<Figure>) -> Vec<Figure> {
    let kinds: BTreeSet<i32> = rows.iter().map(|row| row.kind).collect();
    for kind in kinds {
        let mut group: Vec<&mut Figure> = rows.iter_mut().filter(|row| row.kind == kind).collect();
        if group.len() < 2 {
            continue;
        }
        if has_only_one_solution(&group) {
            // A hospital that is listed without any diversion must have had an offer.
            let implies_offer = |row: &Figure| !row.facility.is_empty() && row.hours == Some(0.0);
            rows.retain(|row| row.kind != kind && !implies_offer(row));
        } else {
            withhold(&mut group);
        }
    }
    totals(rows)
}

/// Whether merely listing the rows reveals their sizes, as with six specialties for six patients.
fn has_only_one_solution(rows: &[&mut Figure]) -> bool {
    let size =
        |row: &Figure| value(if row.refusal == 0 { row.total.or(row.count) } else { row.count });
    let sizes: Vec<u64> = rows.iter().map(|row| size(row)).collect();
    let are_lowest = sizes.contains(&1) && sizes.iter().all(|size| [1, COUNT_MIN].contains(size));
    are_lowest || sizes.iter().all(|size| *size == COUNT_MIN - 1)
}

fn withhold(rows: &mut [&mut Figure]) {
    let is_trend = rows.iter().any(|row| row.last_date != rows[0].last_date);
    let few_wait: Vec<bool> = rows.iter().map(|row| is_small(value(row.waiting))).collect();
    for column in COLUMNS {
        withhold_column(rows, column);
    }
    for (row, few_wait) in rows.iter_mut().zip(few_wait) {
        // Over time, it is `count - waiting` that adds up to the total.
        if is_trend && few_wait {
            row.count = None;
        }
        if row.count.is_none() || row.total.is_none() {
            row.percent = None;
        }
    }
}

/// Unsets a column's small counts together with its zeros and one large count. Without a large
/// count, it unsets the whole column.
fn withhold_column(rows: &mut [&mut Figure], column: Column) {
    let counts: Vec<u64> = rows.iter_mut().map(|row| value(*column(row))).collect();
    if !counts.iter().copied().any(is_small) {
        return;
    }
    let large = (0..counts.len()).filter(|index| counts[*index] >= COMPLEMENT_MIN);
    let complement = large.min_by_key(|index| counts[*index]);
    for (index, row) in rows.iter_mut().enumerate() {
        if counts[index] < COUNT_MIN || complement.is_none_or(|chosen| chosen == index) {
            *column(row) = None;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn row(value: u64) -> Figure {
        Figure { count: Some(FigureCount { value, suppressed: false }), ..Figure::default() }
    }

    fn published(counts: &[u64]) -> Vec<Option<u64>> {
        let rows = parts(counts.iter().copied().map(row).collect());
        rows.iter().map(|row| row.count.map(|count| count.value)).collect()
    }

    #[test]
    fn different_small_counts_with_the_same_total_look_alike() {
        for small in 1..COUNT_MIN {
            assert_eq!(
                published(&[small, 0, 20 - small, 7, 90]),
                [None, None, None, Some(7), Some(90)]
            );
            assert_eq!(published(&[small, 10 - small]), [None, None]);
        }
        assert_eq!(published(&[0, 5, 20]), [Some(0), Some(5), Some(20)]);
    }

    #[test]
    fn rows_whose_number_reveals_their_counts_are_left_out() {
        assert!(published(&[1; 6]).is_empty());
        assert!(published(&[1, 5]).is_empty());
        assert!(published(&[4, 4]).is_empty());
    }

    #[test]
    fn withheld_count_has_no_percentage() {
        let share = |count: u64| Figure {
            total: row(100).count,
            percent: Some(count as f64),
            ..row(count)
        };
        let rows = parts(vec![share(2), share(20), share(30)]);
        assert!(rows.iter().map(|row| row.percent).eq([None, None, Some(30.0)]));
    }

    #[test]
    fn trend_does_not_reveal_the_few_who_waited_overnight() {
        let day = |date: &str, waiting| Figure {
            last_date: date.into(),
            waiting: row(waiting).count,
            ..row(40)
        };
        let rows = parts(vec![day("2026-01-01", 2), day("2026-01-02", 0)]);
        assert_eq!((rows[0].count, rows[0].waiting), (None, None));
        assert_eq!(value(rows[1].count), 40);
    }
}
