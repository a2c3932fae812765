//! Reduces the periods that a feed lists for one person to the one that the ledger stores.

use super::person::Coverage;
use crate::model::Day;
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;

/// The status and dates in one line of a feed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CoveragePeriod {
    /// Whether the coverage is active or suspended.
    pub coverage: Coverage,
    /// The first day.
    pub from: Day,
    /// The day after the last; [`Day::MAX`] if there is no end date.
    pub until: Day,
}

/// The result of [`CoveragePeriod::combine`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CombinedPeriods {
    /// The period to store.
    pub period: CoveragePeriod,
    /// The day on which coverage resumes after a gap. A later feed must report it again.
    pub resumes: Option<Day>,
    /// Whether a line replaced a different one that starts on the same day.
    pub has_correction: bool,
}

impl CoveragePeriod {
    /// Returns the unbroken coverage that includes `today`, or else the next one, or else the
    /// period that starts last. Where periods overlap, the one that starts later decides. Of two
    /// that start together, the second is a correction. Returns `None` without any period.
    pub fn combine(periods: impl IntoIterator<Item = Self>, today: Day) -> Option<CombinedPeriods> {
        let mut by_start = BTreeMap::new();
        let mut has_correction = false;
        for period in periods {
            has_correction |= by_start.insert(period.from, period).is_some_and(|it| it != period);
        }

        let latest = *by_start.values().next_back()?;
        let mut remaining = active_runs(&by_start).into_iter().filter(|run| run.until > today);
        let period = remaining.next().unwrap_or(latest);
        let resumes = remaining.next().map(|run| run.from);
        Some(CombinedPeriods { period, resumes, has_correction })
    }
}

/// Returns the longest ranges of days with active coverage, in order.
fn active_runs(by_start: &BTreeMap<Day, CoveragePeriod>) -> Vec<CoveragePeriod> {
    let bounds: BTreeSet<_> = by_start.values().flat_map(|it| [it.from, it.until]).collect();
    let mut started = Vec::<&CoveragePeriod>::new();
    let mut runs = Vec::<CoveragePeriod>::new();

    for (&from, &until) in bounds.iter().zip(bounds.iter().skip(1)) {
        started.extend(by_start.get(&from));
        while started.pop_if(|period| period.until <= from).is_some() {}
        if started.last().is_none_or(|period| period.coverage != Coverage::Active) {
            continue;
        }

        match runs.last_mut() {
            Some(run) if run.until == from => run.until = until,
            _ => runs.push(CoveragePeriod { coverage: Coverage::Active, from, until }),
        }
    }
    runs
}

#[cfg(test)]
mod tests {
    use super::*;
    use Coverage::{Active, Suspended};

    const TODAY: Day = Day(100);
    const NEVER: u16 = Day::MAX.0;

    fn period((coverage, from, until): (Coverage, u16, u16)) -> CoveragePeriod {
        CoveragePeriod { coverage, from: Day(from), until: Day(until) }
    }

    #[test]
    fn two_periods_combine_in_either_order() {
        for (first, second, stored, resumes) in [
            ((Active, 10, 130), (Active, 130, 500), (Active, 10, 500), None),
            ((Active, 10, 130), (Active, 120, NEVER), (Active, 10, NEVER), None),
            ((Active, 10, NEVER), (Active, 20, 30), (Active, 10, NEVER), None),
            ((Active, 10, 101), (Active, 140, 500), (Active, 10, 101), Some(140)),
            ((Active, 10, 100), (Active, 140, 500), (Active, 140, 500), None),
            ((Active, 10, 20), (Active, 30, 40), (Active, 30, 40), None),
            ((Active, 10, NEVER), (Suspended, 90, NEVER), (Suspended, 90, NEVER), None),
            ((Active, 10, NEVER), (Suspended, 120, 150), (Active, 10, 120), Some(150)),
            ((Active, 10, NEVER), (Suspended, 90, 150), (Active, 150, NEVER), None),
            ((Active, 10, NEVER), (Suspended, 20, 30), (Active, 30, NEVER), None),
        ] {
            let resumes = resumes.map(Day);
            let expected =
                CombinedPeriods { period: period(stored), resumes, has_correction: false };
            for lines in [[first, second], [second, first]] {
                let combined = CoveragePeriod::combine(lines.map(period), TODAY);
                assert_eq!(combined, Some(expected), "{lines:?}");
            }
        }
    }

    #[test]
    fn later_line_with_the_same_start_is_a_correction() {
        let first = (Active, 10, NEVER);
        for second in [first, (Active, 10, 50), (Suspended, 10, NEVER)] {
            let combined = CoveragePeriod::combine([first, second].map(period), TODAY).unwrap();
            assert_eq!(
                (combined.period, combined.has_correction),
                (period(second), second != first)
            );
        }
    }
}
