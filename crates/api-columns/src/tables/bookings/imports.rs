//! Imports of appointments, and the verdicts on their rows.

use crate::formats::Cell;
use crate::sheet;
use crate::tables::cells::nonzero_cell;
use crate::tables::labels::enum_labels;
use crate::tables::times::time;
use api::names::last_segment;
use api::v1;
use i18n::t;

/// One row of a sheet with its verdict. It has no `Debug`, so that it cannot be logged.
pub struct RowReport {
    /// The name of the workbook's tab; empty for a text file.
    pub tab: String,
    /// The line number, as a spreadsheet shows it.
    pub line: u64,
    /// The patient's name in the sheet.
    pub name: String,
    /// The name of the practitioner in the result; empty if there is none.
    pub practitioner_name: String,
    /// The appointment, unless the reader skipped or rejected the row.
    pub appointment: Option<v1::AppointmentRow>,
    /// The verdict.
    pub result: v1::AppointmentRowResult,
}

impl RowReport {
    /// Whether the row's patient may come without a booking unless staff act.
    #[must_use]
    pub fn is_unresolved(&self) -> bool {
        matches!(self.result.verdict(), v1::RowVerdict::Conflict | v1::RowVerdict::Rejected)
    }
}

enum_labels! {
    /// Returns the label of a row's verdict.
    verdict(v1::RowVerdict) {
        Unspecified: "unspecified", t!("word-commitment-status-unspecified");
        Booked: "booked", t!("import-visit-verdict-booked");
        Existing: "existing", t!("import-visit-verdict-existing");
        Skipped: "skipped", t!("import-visit-verdict-skipped");
        Conflict: "conflict", t!("import-visit-verdict-conflict");
        Rejected: "rejected", t!("import-visit-verdict-rejected");
    }
}

sheet! {
    /// The verdict on one row of a sheet.
    pub IMPORTED_ROW imported_row(row: &RowReport, zone: &str) {
        let given = row.appointment.as_ref();
        "line" t!("import-visit-column-line") => Cell::Number(row.line);
        "patient" t!("import-visit-column-patient") => Cell::text(&row.name);
        "start_time" t!("import-visit-column-start") =>
            time(given.and_then(|it| it.start_time.as_ref()), zone);
        "service" t!("import-visit-column-service") =>
            given.map_or(Cell::Empty, |it| Cell::text(last_segment(&it.service)));
        "practitioner" t!("import-visit-column-practitioner") =>
            nonzero_cell(row.result.practitioner.into());
        "verdict" t!("import-visit-column-verdict") => verdict(row.result.verdict);
        "booking" t!("import-visit-column-booking") =>
            last_segment(&row.result.booking).parse().map_or(Cell::Empty, Cell::Number);
        "explanation" t!("column-remark-explanation") => Cell::text(row.result.remarks.join(" "));
        "tab" t!("import-visit-column-tab") => Cell::text(&row.tab);
        "practitioner_name" t!("import-visit-column-practitioner-name") =>
            Cell::text(&row.practitioner_name);
    }
}

sheet! {
    /// An import that can be undone.
    pub IMPORT import(entry: &v1::AppointmentImport) {
        "import" t!("import-visit-column-import") => Cell::Number(entry.import_number.into());
        "create_time" t!("import-visit-column-created") =>
            time(entry.create_time.as_ref(), &entry.time_zone);
        "appointments" t!("import-visit-column-pending") => Cell::Count(entry.appointments.into());
        "notify" t!("import-visit-column-notify") => Cell::Flag(entry.notify);
    }
}
