//! The tables of a director's reports, for the CLI and for the web UI's exports.

pub mod comparison;
pub mod statements;

use super::cells::count_cell;
use super::labels::{self, enum_labels};
use super::pathways;
use crate::formats::Cell;
use crate::sheet;
use api::limits::REPORT_COUNT_MIN;
use api::names::last_segment;
use api::v1::{self, FigureKind};
use i18n::t;

enum_labels! {
    /// Returns the name of a figure.
    kind(FigureKind) {
        Unspecified: "unspecified", t!("report-column-figure");
        TimeToAcceptance: "time-to-acceptance", t!("report-time-to-acceptance");
        TimeToBed: "time-to-bed", t!("report-time-to-bed");
        TimeToAppointment: "time-to-appointment", t!("report-time-to-appointment");
        NoShows: "no-shows", t!("report-no-shows");
        Declines: "declines", t!("report-declines");
        Unanswered: "unanswered", t!("report-unanswered");
        Diversion: "diversion", t!("report-diversion");
        PathwaysInTime: "pathways-in-time", t!("report-pathways-in-time");
    }
}

/// Returns a figure's specialty, reason or pathway.
#[must_use]
pub fn group(figure: &v1::Figure) -> Cell {
    match (figure.specialty, figure.refusal, figure.pathway) {
        (0, 0, 0) => Cell::Empty,
        (0, 0, pathway) => pathways::pathway(pathway),
        (0, refusal, _) => labels::offer_refusal(refusal),
        (specialty, ..) => labels::specialty(specialty),
    }
}

/// Returns a count, or its upper bound if it is suppressed.
#[must_use]
pub fn count(count: Option<v1::FigureCount>) -> Cell {
    match count {
        None => Cell::Empty,
        Some(count) if count.suppressed => Cell::Text(format!("<{REPORT_COUNT_MIN}")),
        Some(count) => Cell::Count(count.value),
    }
}

/// Returns the unit of a figure's values.
#[must_use]
pub fn unit(kind: FigureKind) -> Cell {
    match kind {
        FigureKind::TimeToAcceptance | FigureKind::TimeToBed => Cell::text("min"),
        FigureKind::TimeToAppointment => Cell::Label { code: "days", names: t!("report-days") },
        FigureKind::Diversion => Cell::text("h"),
        _ => Cell::text("%"),
    }
}

/// Marks a median that is only a lower bound.
fn at_least(figure: &v1::Figure) -> Cell {
    if figure.at_least {
        Cell::Label { code: "at-least", names: t!("report-at-least") }
    } else {
        Cell::Empty
    }
}

/// Returns the value that stands for a figure: its median, its percentage or its hours.
#[must_use]
pub fn main_value(figure: &v1::Figure) -> Option<f64> {
    figure.median.map(f64::from).or(figure.percent).or(figure.hours)
}

fn decimal(value: Option<f64>) -> Cell {
    value.map_or(Cell::Empty, |value| Cell::Decimal { value, decimals: 1 })
}

sheet! {
    /// A table row for one figure.
    pub FIGURE figure(row: &v1::Figure) {
        "figure" t!("report-column-figure") => kind(row.kind);
        "group" t!("report-column-group") => group(row);
        "facility" t!("report-column-clues") => Cell::text(last_segment(&row.facility));
        "display_name" t!("report-column-hospital") => Cell::text(&row.display_name);
        "first_date" t!("report-column-from") => Cell::text(&row.first_date);
        "last_date" t!("report-column-to") => Cell::text(&row.last_date);
        "median" t!("report-column-median") => count_cell(row.median);
        "p90" t!("report-column-p90") => count_cell(row.p90);
        "value" t!("report-column-value") => decimal(row.percent.or(row.hours));
        "unit" t!("report-column-unit") => unit(row.kind());
        "count" t!("report-column-count") => count(row.count);
        "total" t!("report-column-total") => count(row.total);
        "waiting" t!("report-column-waiting") => count(row.waiting);
        "unserved" t!("report-column-unserved") => count(row.unserved);
        "median_bound" t!("report-column-bound") => at_least(row);
    }
}
