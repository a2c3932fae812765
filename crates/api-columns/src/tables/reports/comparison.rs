//! The table that compares hospitals, and its order.

use super::{at_least, count, count_cell, decimal, group, main_value};
use crate::formats::Cell;
use crate::sheet;
use api::Order as _;
use api::names::last_segment;
use api::v1::{Figure, FigureKind, HospitalFigures};
use i18n::t;
use std::cmp::Ordering;

/// A column by which hospitals can be sorted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SortKey {
    /// The hospital's name.
    Name,
    /// Its institution.
    Institution,
    /// The patients who still wait for an appointment.
    Waiting,
    /// A figure's main value.
    Figure(FigureKind),
}

impl SortKey {
    /// Each column in the table's order, with its name in options and URLs.
    pub const ALL: [(&'static str, Self); 9] = [
        ("name", Self::Name),
        ("institution", Self::Institution),
        (Self::DEFAULT_NAME, Self::Figure(FigureKind::TimeToAppointment)),
        ("waiting", Self::Waiting),
        ("no-shows", Self::Figure(FigureKind::NoShows)),
        ("time-to-bed", Self::Figure(FigureKind::TimeToBed)),
        ("declines", Self::Figure(FigureKind::Declines)),
        ("unanswered", Self::Figure(FigureKind::Unanswered)),
        ("diversion", Self::Figure(FigureKind::Diversion)),
    ];

    /// The name of the column that sorts the table by default.
    pub const DEFAULT_NAME: &'static str = "time-to-appointment";

    /// Returns the column with this name.
    #[must_use]
    pub fn parse(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|(known, _)| *known == name).map(|(_, key)| key)
    }

    /// Whether the column holds text, which sorts from A to Z. Numbers sort highest first.
    #[must_use]
    pub const fn is_text(self) -> bool {
        matches!(self, Self::Name | Self::Institution)
    }

    /// Returns the figure from which the column takes its number.
    #[must_use]
    pub fn figure(self, figures: &[Figure]) -> Option<&Figure> {
        match self {
            Self::Name | Self::Institution => None,
            Self::Waiting => find(figures, FigureKind::TimeToAppointment),
            Self::Figure(kind) => find(figures, kind),
        }
    }

    /// Returns the column's number, unless it is hidden.
    #[must_use]
    pub fn value(self, figures: &[Figure]) -> Option<f64> {
        let figure = self.figure(figures)?;
        if self == Self::Waiting {
            return figure.waiting.filter(|it| !it.suppressed).map(|it| it.value as f64);
        }
        main_value(figure)
    }

    /// Sorts hospitals. Those without a number come last in either direction.
    pub fn sort(self, hospitals: &mut [HospitalFigures], is_reversed: bool) {
        let direct = |order: Ordering| if is_reversed { order.reverse() } else { order };

        hospitals.order_by_key(|hospital| hospital.display_name.to_lowercase());
        match self {
            Self::Name if is_reversed => hospitals.reverse(),
            Self::Name => {}
            Self::Institution => {
                hospitals.order_by(|a, b| direct(a.institution.cmp(&b.institution)))
            }
            _ => {
                hospitals.order_by(|a, b| match (self.value(&a.figures), self.value(&b.figures)) {
                    (Some(a), Some(b)) => direct(b.total_cmp(&a)),
                    (a, b) => a.is_none().cmp(&b.is_none()),
                })
            }
        }
    }
}

fn find(figures: &[Figure], kind: FigureKind) -> Option<&Figure> {
    figures.iter().find(|figure| figure.kind() == kind)
}

sheet! {
    /// A table row for one hospital.
    pub HOSPITAL hospital(row: &HospitalFigures) {
        let hidden = Figure::default();
        let visit = find(&row.figures, FigureKind::TimeToAppointment).unwrap_or(&hidden);
        let bed = find(&row.figures, FigureKind::TimeToBed).unwrap_or(&hidden);
        let value = |kind| decimal(SortKey::Figure(kind).value(&row.figures));
        "facility" t!("report-column-clues") => Cell::text(last_segment(&row.facility));
        "display_name" t!("report-column-hospital") => Cell::text(&row.display_name);
        "institution" t!("report-column-institution") => Cell::text(last_segment(&row.institution));
        "specialty" t!("report-column-specialty") => group(visit);
        "appointment_bound" t!("report-column-appointment-bound") => at_least(visit);
        "appointment_days" t!("report-column-appointment-days") => count_cell(visit.median);
        "waiting" t!("report-column-still-waiting") => count(visit.waiting);
        "no_show_percent" t!("report-column-no-shows") => value(FigureKind::NoShows);
        "bed_bound" t!("report-column-bed-bound") => at_least(bed);
        "bed_minutes" t!("report-column-bed-minutes") => count_cell(bed.median);
        "decline_percent" t!("report-column-declines") => value(FigureKind::Declines);
        "unanswered_percent" t!("report-column-unanswered") => value(FigureKind::Unanswered);
        "diversion_hours" t!("report-column-diversion") => value(FigureKind::Diversion);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hidden_values_come_last_in_either_direction() {
        let kind = FigureKind::TimeToBed;
        let mut all = [("a", None), ("b", Some(9)), ("c", Some(40))].map(|(name, median)| {
            let figures = vec![Figure { kind: kind.into(), median, ..Figure::default() }];
            HospitalFigures { display_name: name.into(), figures, ..Default::default() }
        });

        for (is_reversed, expected) in [(false, "cba"), (true, "bca")] {
            SortKey::Figure(kind).sort(&mut all, is_reversed);
            assert_eq!(all.iter().map(|it| &*it.display_name).collect::<String>(), expected);
        }
    }
}
