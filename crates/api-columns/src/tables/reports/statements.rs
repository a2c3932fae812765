//! The tables of a monthly statement.

use crate::formats::Cell;
use crate::sheet;
use crate::tables::labels::enum_labels;
use api::names::last_segment;
use api::v1::{self, StatementLineKind};
use i18n::t;

enum_labels! {
    /// Returns the name of a kind of care.
    kind(StatementLineKind) {
        Unspecified: "unspecified", t!("report-column-care");
        Visit: "visit", t!("report-visit");
        Stay: "stay", t!("report-stay");
        ContinuedStay: "continued-stay", t!("report-continued-stay");
    }
}

/// Lists the numbers of a month's incomplete days, as in `1–3, 17`.
#[must_use]
pub fn incomplete_days(month: &v1::StatementMonth) -> String {
    let dates = month.incomplete_dates.iter();
    let days: Vec<u16> = dates.filter_map(|date| date.rsplit('-').next()?.parse().ok()).collect();
    let runs = days.chunk_by(|day, next| day + 1 == *next).map(|run| match run {
        [first, .., last] => format!("{first}–{last}"),
        _ => run[0].to_string(),
    });
    runs.collect::<Vec<_>>().join(", ")
}

fn institution(name: &str) -> Cell {
    if name.is_empty() {
        return Cell::Label { code: "unknown", names: t!("report-no-coverage") };
    }
    Cell::text(last_segment(name))
}

fn amount(total: Option<v1::CareTotal>, part: fn(v1::CareTotal) -> u64) -> Cell {
    total.map(part).map_or(Cell::Empty, Cell::Count)
}

sheet! {
    /// A table row for the care exchanged with one institution.
    pub TOTAL total(row: &v1::StatementTotal) {
        let provided = row.provided;
        let received = row.received;
        "counterpart" t!("report-column-institution") => institution(&row.counterpart);
        "provided_visits" t!("report-column-provided-visits") => amount(provided, |it| it.visits);
        "provided_stays" t!("report-column-provided-stays") => amount(provided, |it| it.stays);
        "provided_nights" t!("report-column-provided-nights") => amount(provided, |it| it.nights);
        "received_visits" t!("report-column-received-visits") => amount(received, |it| it.visits);
        "received_stays" t!("report-column-received-stays") => amount(received, |it| it.stays);
        "received_nights" t!("report-column-received-nights") => amount(received, |it| it.nights);
    }
}

sheet! {
    /// A table row for one folio. It reads the same from either side.
    pub LINE line(row: &v1::StatementLine) {
        "folio" t!("report-column-folio") => Cell::text(last_segment(&row.booking));
        "kind" t!("report-column-care") => kind(row.kind);
        "provider" t!("report-column-provider") => institution(&row.provider);
        "insurer" t!("report-column-insurer") => institution(&row.insurer);
        "first_date" t!("report-column-started") => Cell::text(&row.first_date);
        "last_date" t!("report-column-ended") => Cell::text(&row.last_date);
        "nights" t!("report-column-nights") => Cell::Count(row.nights.into());
    }
}
