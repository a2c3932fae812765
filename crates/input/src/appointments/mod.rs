//! Reads a sheet of a clinic's existing appointments.
//!
//! Invariant: every row gets a verdict. An unreadable row does not stop the others.

mod clinic;
mod columns;
mod patient;
mod start;
#[cfg(test)]
mod tests;

pub use clinic::Clinic;

use crate::normalize::normalize;
use crate::shifts::parse_bool;
use crate::table::{self, LineErrors, TableError, Warnings};
use crate::values::date::DateOrder;
use api::convert::details::validate_summary;
use api::limits::IMPORTED_APPOINTMENTS_MAX;
use api::v1::{AppointmentRow, AppointmentRowResult, CaseSummary, RowVerdict, VisitType};
use api_columns::tables::imports::RowReport;
use columns::{Column, Row};
use i18n::{Language, Texts, t};
use ledger::model::Moment;

/// The starts of the words that mark an appointment as cancelled.
const CANCELLED_PREFIXES: [&str; 2] = ["CANCEL", "ANULAD"];

/// The same for a moved one. Such a row may have the old time or the new one.
const MOVED_PREFIXES: [&str; 4] = ["REPROGRAM", "REAGEND", "DIFERID", "RESCHEDUL"];

/// The rows of a sheet. It has no `Debug`, so that it cannot be logged.
pub struct AppointmentSheet {
    rows: Vec<SheetRow>,
}

struct SheetRow {
    line: u64,
    name: String,
    /// The appointment, or the verdict on a row that is not sent to the cluster.
    appointment: Result<AppointmentRow, RowVerdict>,
    remarks: Vec<Texts<String>>,
}

impl AppointmentSheet {
    /// Reads a table.
    ///
    /// # Errors
    /// Fails if the file is not a table of appointments, or has no rows or too many.
    pub fn read(
        bytes: &[u8],
        clinic: &Clinic,
        now: Moment,
        warnings: &mut Warnings,
    ) -> Result<Self, TableError> {
        let order = survey(bytes)?;
        let today = clinic.zone.to_local(now).date.day_number().into();
        let mut reader = RowReader { clinic, order, today, warnings };

        let mut rows = Vec::new();
        let of_table = table::read(bytes, |line, row| {
            rows.push(match row {
                Ok(row) => reader.read(line.number, &row),
                Err(error) => SheetRow {
                    line: line.number,
                    name: String::new(),
                    appointment: Err(RowVerdict::Rejected),
                    remarks: vec![error.texts()],
                },
            });
        })?;
        warnings.prepend(of_table);

        if rows.is_empty() { Err(TableError::Empty) } else { Ok(Self { rows }) }
    }

    /// Returns the rows to send to the cluster.
    #[must_use]
    pub fn appointments(&self) -> Vec<AppointmentRow> {
        self.rows.iter().filter_map(|row| row.appointment.clone().ok()).collect()
    }

    /// Returns the verdict on every row, given the results for [`Self::appointments`]. Returns
    /// `None` if a result is missing.
    #[must_use]
    pub fn into_report(
        self,
        results: Vec<AppointmentRowResult>,
        language: Language,
    ) -> Option<Vec<RowReport>> {
        let mut results = results.into_iter();
        let report = |row: SheetRow| {
            let mut result = match row.appointment {
                Ok(_) => results.next()?,
                Err(it) => AppointmentRowResult { verdict: it.into(), ..Default::default() },
            };
            if row.appointment.is_err() || result.verdict() == RowVerdict::Booked {
                result.remarks.extend(row.remarks.into_iter().map(|it| it.into_language(language)));
            }

            let appointment = row.appointment.ok();
            Some(RowReport { line: row.line, name: row.name, appointment, result })
        };
        self.rows.into_iter().map(report).collect()
    }
}

/// Checks the number of rows, and learns whether dates have the day or the month first.
fn survey(bytes: &[u8]) -> Result<DateOrder, TableError> {
    let mut order = DateOrder::default();
    let mut count = 0;
    let mut errors = LineErrors::default();
    drop(table::read::<Column>(bytes, |line, row| {
        if count == IMPORTED_APPOINTMENTS_MAX {
            errors.add(line.number, t!("import-visit-too-many", max = IMPORTED_APPOINTMENTS_MAX));
        }
        count += 1;

        if let Ok(row) = row {
            order.learn(start::date_readings(row.get(Column::Date)));
        }
    })?);
    errors.into_result(order)
}

fn has_status(row: &Row<'_>, prefixes: &[&str]) -> bool {
    let status = normalize(row.get(Column::Status));
    prefixes.iter().any(|prefix| status.trim_start_matches("CITA ").starts_with(prefix))
}

struct RowReader<'a> {
    clinic: &'a Clinic,
    order: DateOrder,
    today: identity::Day,
    warnings: &'a mut Warnings,
}

impl RowReader<'_> {
    fn read(&mut self, line: u64, row: &Row<'_>) -> SheetRow {
        let name = patient::full_name(row);
        let mut remarks = Vec::new();
        let parsed = match self.reason_to_skip(row, &name) {
            Some(reason) => Err((RowVerdict::Skipped, reason)),
            None => self.parse(row, &mut remarks).map_err(|it| (RowVerdict::Rejected, it)),
        };

        match parsed {
            Ok(appointment) => SheetRow { line, name, appointment: Ok(appointment), remarks },
            Err((verdict, reason)) => {
                SheetRow { line, name, appointment: Err(verdict), remarks: vec![reason] }
            }
        }
    }

    fn reason_to_skip(&self, row: &Row<'_>, name: &str) -> Option<Texts<String>> {
        let message = if patient::is_absent(row, name) {
            t!("import-visit-no-patient")
        } else if self.clinic.is_other_facility(row.get(Column::Clues)) {
            t!("import-visit-other-facility")
        } else {
            return None;
        };
        Some(message.into())
    }

    fn parse(
        &mut self,
        row: &Row<'_>,
        remarks: &mut Vec<Texts<String>>,
    ) -> Result<AppointmentRow, Texts<String>> {
        let start = start::parse(row, self.order, self.clinic.zone, self.warnings)?;
        let service = self.clinic.service(row)?;
        let practitioner = self.clinic.practitioner(row)?;
        let curp = patient::curp(row)?;
        let details = patient::details(row, &curp, self.order, self.today, remarks)?;
        let consented = row.parse(Column::Consent, parse_bool)?;
        if has_status(row, &MOVED_PREFIXES) {
            remarks.push(t!("import-visit-marked-moved").into());
        }

        let mut reason = row.get(Column::Reason).to_owned();
        let summary = CaseSummary { reason: reason.clone(), ..Default::default() };
        if let Err(error) = validate_summary(&summary) {
            remarks.push(t!("import-visit-reason-dropped", problem = error.problem.texts()));
            reason.clear();
        }

        let (visit_type, reason) = split_visit_type(&reason);

        Ok(AppointmentRow {
            start_time: api::time::timestamp(start),
            service,
            practitioner,
            curp,
            details: Some(details),
            reason: reason.to_owned(),
            visit_type: visit_type.into(),
            consented,
            cancelled: has_status(row, &CANCELLED_PREFIXES),
        })
    }
}

/// Separates the type of visit that a text states, alone or before a colon, from its reason.
#[must_use]
pub fn split_visit_type(text: &str) -> (VisitType, &str) {
    let (stated, reason) = text.split_once(':').unwrap_or((text, ""));
    let visit_type = match normalize(stated).as_str() {
        "PRIMERA VEZ" | "FIRST VISIT" => VisitType::FirstVisit,
        "SEGUIMIENTO" | "SUBSECUENTE" | "FOLLOW UP" => VisitType::FollowUp,
        "RESULTADOS" | "RESULTS" => VisitType::Results,
        _ => return (VisitType::Unspecified, text),
    };
    (visit_type, reason.trim())
}
