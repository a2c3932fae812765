//! The account of a file: what becomes of each of its lines.

use crate::table::cell::excerpt;
use api::v1::{AppointmentRow, AppointmentRowResult, RowVerdict};
use api_columns::tables::imports::RowReport;
use calendar::LocalDate;
use i18n::{Language, Texts};

/// What becomes of a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The import books it.
    New,
    /// It is booked already, repeats another row, or continues a long visit.
    Repeated,
    /// The file marks it as cancelled.
    Cancelled,
    /// Its time has passed.
    Past,
    /// It waits for the answer to the question with this index.
    NeedsAnswer(usize),
    /// Staff must correct it, in the file or in the agenda.
    Invalid,
    /// It has no patient, or belongs to another facility.
    NotAppointment,
    /// It is a title, a heading, a total, or part of a tab without appointments.
    Heading,
}

/// A line of the file, or one of the patients of a line.
pub(super) struct Line {
    pub tab: usize,
    pub number: u64,
    /// The index of its column of patients.
    pub block: usize,
    pub name: String,
    pub notes: Vec<String>,
    pub practitioner: u32,
    /// The day and the minute of the day, or their texts if they are not known.
    pub date: Result<LocalDate, String>,
    pub minute: Result<u32, String>,
    /// The outcome, unless the cluster finds another.
    pub outcome: Outcome,
    /// What to send to the cluster.
    pub appointment: Option<AppointmentRow>,
    pub remarks: Vec<Texts<String>>,
}

impl Line {
    pub fn new(tab: usize, number: u64, name: &str) -> Self {
        Self {
            tab,
            number,
            block: 0,
            name: excerpt(name),
            notes: Vec::new(),
            practitioner: 0,
            date: Err(String::new()),
            minute: Err(String::new()),
            outcome: Outcome::New,
            appointment: None,
            remarks: Vec::new(),
        }
    }

    /// Gives it an outcome that needs no call to the cluster.
    pub fn decided(self, outcome: Outcome, why: impl Into<Texts<String>>) -> Self {
        Self { outcome, remarks: vec![why.into()], ..self }
    }

    /// Combines it with the cluster's result, which it has if and only if it was sent.
    pub fn review(
        self,
        result: Option<AppointmentRowResult>,
        tab: &str,
        language: Language,
    ) -> ReviewedRow {
        let outcome = match result.as_ref().map(AppointmentRowResult::verdict) {
            None => self.outcome,
            Some(RowVerdict::Booked) => Outcome::New,
            Some(RowVerdict::Conflict) => Outcome::Invalid,
            Some(_) if self.outcome == Outcome::Cancelled => Outcome::Cancelled,
            Some(RowVerdict::Existing | RowVerdict::Skipped) => Outcome::Repeated,
            Some(RowVerdict::Rejected | RowVerdict::Unspecified) => Outcome::Invalid,
        };

        let has_own_remarks =
            result.is_none() || matches!(outcome, Outcome::New | Outcome::Cancelled);
        let is_unresolved = matches!(outcome, Outcome::NeedsAnswer(_) | Outcome::Invalid);
        let verdict = if is_unresolved { RowVerdict::Rejected } else { RowVerdict::Skipped };
        let own = AppointmentRowResult { verdict: verdict.into(), ..Default::default() };

        // The cluster may reject a cancelled row, which needs no correction.
        let is_moot = |it: &AppointmentRowResult| {
            outcome == Outcome::Cancelled && it.verdict() != RowVerdict::Existing
        };
        let mut result = result.filter(|it| !is_moot(it)).unwrap_or(own);
        if has_own_remarks {
            result.remarks.extend(self.remarks.into_iter().map(|it| it.into_language(language)));
        }
        if result.practitioner == 0 {
            result.practitioner = self.practitioner;
        }

        let report = RowReport {
            tab: tab.to_owned(),
            line: self.number,
            name: self.name,
            practitioner_name: String::new(),
            appointment: self.appointment,
            result,
        };
        ReviewedRow { report, outcome, notes: self.notes, date: self.date, minute: self.minute }
    }
}

/// A row with its verdict. It has no `Debug`, so that it cannot be logged.
pub struct ReviewedRow {
    /// What the CLI prints.
    pub report: RowReport,
    /// What becomes of it.
    pub outcome: Outcome,
    /// Its notes, and the remark after its name.
    pub notes: Vec<String>,
    /// The day, or its text if it is not known.
    pub date: Result<LocalDate, String>,
    /// The minute of the day, or its text if it is not known.
    pub minute: Result<u32, String>,
}
