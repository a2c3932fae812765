//! Converts totals to messages. Their counts are exact until they pass through `suppression`.

use super::period::Period;
use super::suppression;
use super::suppression::{is_small, may_be_named};
use api::limits::REPORT_COUNT_MIN;
use api::time;
use api::v1::{Figure, FigureCount, FigureKind};
use figures::{Share, Totals, Wait, WaitSummary};
use ledger::model::{DeclineReason, Pathway, Specialty};

const WAITS: [(FigureKind, Wait); 3] = [
    (FigureKind::TimeToAcceptance, Wait::Acceptance),
    (FigureKind::TimeToBed, Wait::Bed),
    (FigureKind::TimeToAppointment, Wait::Appointment),
];

/// Returns one figure of each kind.
pub(super) fn headline(totals: &Totals, period: Period) -> Vec<Figure> {
    let waits = WAITS.map(|(kind, wait)| wait_row(kind, period, totals.wait(wait, None)));
    let mut rows = Vec::from(waits);
    rows.push(share_row(FigureKind::NoShows, period, totals.no_shows()));
    rows.extend(hospital(totals, period));
    rows.push(share_row(FigureKind::PathwaysInTime, period, totals.pathways(None)));
    rows
}

/// Returns the figures that a region's report gives for each hospital.
pub(super) fn hospital(totals: &Totals, period: Period) -> [Figure; 3] {
    let hours = totals.diversion_seconds() as f64 / 3_600.0;
    [
        share_row(FigureKind::Declines, period, totals.declines(None)),
        share_row(FigureKind::Unanswered, period, totals.unanswered()),
        Figure { hours: Some(hours), ..empty_row(FigureKind::Diversion, period) },
    ]
}

/// Returns the figures on which hospitals are compared.
pub(super) fn compared(totals: &Totals, period: Period, only: Option<Specialty>) -> Vec<Figure> {
    let mut rows = vec![
        wait_row(FigureKind::TimeToAppointment, period, totals.wait(Wait::Appointment, only)),
        wait_row(FigureKind::TimeToBed, period, totals.wait(Wait::Bed, None)),
        share_row(FigureKind::NoShows, period, totals.no_shows()),
    ];
    rows[0].specialty = only.map_or(0, |specialty| specialty.0.into());
    rows.extend(hospital(totals, period));
    rows
}

/// Returns the figures by specialty, reason and pathway, already suppressed. Their order reveals
/// nothing about counts. A specialty or pathway suggests a diagnosis, so one with few patients has
/// no row.
pub(super) fn breakdown(totals: &Totals, period: Period) -> Vec<Figure> {
    let mut rows = Vec::new();
    for (kind, wait) in WAITS {
        // Referrals for a bed have no specialty, but subtracting the other rows would count them.
        let beds = totals.wait(wait, Some(Specialty(0)));
        if [beds.count, beds.waiting, beds.unserved].into_iter().any(is_small) {
            rows.push(wait_row(kind, period, beds));
        }
        for specialty in totals.specialties(wait) {
            let summary = totals.wait(wait, Some(specialty));
            let mut row = wait_row(kind, period, summary);
            if may_be_named(summary.count + summary.unserved) {
                row.specialty = specialty.0.into();
            }
            rows.push(row);
        }
    }
    for reason in DeclineReason::ALL {
        let share = totals.declines(Some(reason));
        if share.count > 0 {
            let row = share_row(FigureKind::Declines, period, share);
            rows.push(Figure { refusal: reason as i32, ..row });
        }
    }
    for pathway in Pathway::ALL {
        let share = totals.pathways(Some(pathway));
        if share.total > 0 {
            let mut row = share_row(FigureKind::PathwaysInTime, period, share);
            if may_be_named(share.total) {
                row.pathway = pathway as i32;
            }
            rows.push(row);
        }
    }

    // The unnamed rows take part in suppression, because they are part of the published totals.
    let mut rows = suppression::parts(rows);
    rows.retain(|row| row.specialty != 0 || row.refusal != 0 || row.pathway != 0);
    rows
}

const fn exact(value: u64) -> FigureCount {
    FigureCount { value, suppressed: false }
}

fn empty_row(kind: FigureKind, period: Period) -> Figure {
    Figure {
        kind: kind.into(),
        first_date: time::day_text(period.first),
        last_date: time::day_text(period.last),
        ..Figure::default()
    }
}

fn wait_row(kind: FigureKind, period: Period, wait: WaitSummary) -> Figure {
    let row = Figure {
        count: Some(exact(wait.count)),
        waiting: Some(exact(wait.waiting)),
        unserved: Some(exact(wait.unserved)),
        ..empty_row(kind, period)
    };
    if is_small(wait.count) {
        return row;
    }

    // A suppressed count is taken at its highest, so that the flag does not narrow it down.
    let waiting =
        if is_small(wait.waiting) { u64::from(REPORT_COUNT_MIN - 1) } else { wait.waiting };
    Figure { median: wait.median, p90: wait.p90, at_least: waiting > wait.count / 2, ..row }
}

fn share_row(kind: FigureKind, period: Period, Share { count, total }: Share) -> Figure {
    let has_percent = total > 0 && !is_small(total) && !is_small(count);
    Figure {
        count: Some(exact(count)),
        total: Some(exact(total)),
        percent: has_percent.then(|| 100.0 * count as f64 / total as f64),
        ..empty_row(kind, period)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::model::Day;

    #[test]
    fn median_is_a_lower_bound_if_most_patients_may_still_wait() {
        let period = Period { first: Day(1), last: Day(1) };
        let at_least = |(count, waiting)| {
            let wait = WaitSummary { count, waiting, ..WaitSummary::default() };
            wait_row(FigureKind::TimeToBed, period, wait).at_least
        };
        assert_eq!([(20, 11), (5, 5), (7, 4), (7, 1)].map(at_least), [true; 4]);
        assert_eq!([(20, 10), (5, 0), (8, 4), (4, 4), (0, 0)].map(at_least), [false; 5]);
    }

    #[test]
    fn percentage_never_reveals_a_suppressed_count() {
        let period = Period { first: Day(1), last: Day(1) };
        let cases =
            [(0, 0, None), (0, 4, None), (4, 50, None), (0, 5, Some(0.0)), (5, 50, Some(10.0))];
        for (count, total, percent) in cases {
            let row = share_row(FigureKind::NoShows, period, Share { count, total });
            assert_eq!(row.percent, percent, "{count} of {total}");
        }
    }
}
