//! Turns each entry into an appointment, or gives the reason that it is none.

use super::clinic::Clinic;
use super::columns::Column;
use super::entries::Entry;
use super::limits::too_complex;
use super::marks::lists_patients;
use super::patient::{self, BirthDates};
use super::questions::{Questions, Unknown};
use super::review::{Line, Outcome};
use super::status::{self, Status, Survey};
use crate::normalize::normalize;
use crate::shifts::parse_bool;
use crate::table::cell::excerpt;
use crate::values::time::TimeInput;
use api::convert::details::validate_summary;
use api::v1::{AppointmentRow, CaseSummary, VisitType};
use calendar::{LocalDate, LocalTime};
use i18n::{Texts, t};
use ledger::model::Moment;
use std::collections::BTreeMap;

/// Maximum minutes between two rows of one long visit.
const LONG_VISIT_STEP_MINUTES_MAX: u32 = 60;

/// Collects the lines of a file's entries.
pub(super) struct Visits<'v, 'q> {
    pub clinic: &'v Clinic,
    pub now: Moment,
    pub births: BirthDates,
    pub survey: Survey,
    pub questions: &'v mut Questions<'q>,
    pub lines: &'v mut Vec<Line>,
    /// The last visit of each tab and block.
    pub latest: BTreeMap<(usize, usize), LatestVisit>,
}

/// A visit that the next row may continue.
pub(super) struct LatestVisit {
    /// Its index in the lines.
    index: usize,
    /// The minute of its last row.
    minute: Option<u32>,
}

impl Visits<'_, '_> {
    pub fn add(&mut self, mut entry: Entry<'_>) {
        entry.line.notes = status::notes(&entry);
        let line = &mut entry.line;
        line.date = entry.date.clone().map_err(|_| excerpt(&entry.date_text.text));
        line.minute = entry.minute.clone().map_err(|_| excerpt(entry.row.get(Column::Time)));
        if let Ok(number) = entry.practitioner {
            line.practitioner = number;
        }

        let column = (line.tab, line.block);
        if entry.is_continuation
            && let Some((first, outcome)) = self.extend_latest(&mut entry)
        {
            let outcome = if outcome == Outcome::Past { outcome } else { Outcome::Repeated };
            let why = t!("import-visit-continues", line = first);
            return self.lines.push(entry.line.decided(outcome, why));
        }

        let minute = entry.minute.as_ref().ok().copied();
        self.latest.insert(column, LatestVisit { index: self.lines.len(), minute });
        let line = self.decide(entry);
        self.lines.push(line);
    }

    /// Adds an entry to the visit above it, and returns that visit's line and outcome. If it is at
    /// another time or day, it is another visit of the same patient.
    fn extend_latest(&mut self, entry: &mut Entry<'_>) -> Option<(u64, Outcome)> {
        let latest = self.latest.get_mut(&(entry.line.tab, entry.line.block))?;
        let first = &mut self.lines[latest.index];
        entry.line.name.clone_from(&first.name);
        if first.date != entry.line.date || first.practitioner != entry.line.practitioner {
            return None;
        }

        if let (Some(previous), &Ok(minute)) = (latest.minute, &entry.minute) {
            if minute.checked_sub(previous)? > LONG_VISIT_STEP_MINUTES_MAX {
                return None;
            }
            latest.minute = Some(minute);
            if let (Some(appointment), &Ok(date)) = (&mut first.appointment, &first.date) {
                let last = moment(date, minute, self.clinic).ok()?;
                appointment.last_slot_time = api::time::timestamp(last);
            }
        }
        Some((first.number, first.outcome))
    }

    fn decide(&mut self, mut entry: Entry<'_>) -> Line {
        let today = self.clinic.zone.to_local(self.now).date;
        let is_past = match (&entry.date, &entry.minute) {
            (&Ok(date), &Ok(minute)) if date == today => {
                moment(date, minute, self.clinic).is_ok_and(|start| start <= self.now)
            }
            (date, _) => date.as_ref().is_ok_and(|date| *date < today),
        };
        if is_past {
            // An answer that makes a row past must stay in view, so that it can be changed.
            entry.asked.retain(|index| self.questions.all[*index].value().is_some());
            self.count(&entry);
            return entry.line.decided(Outcome::Past, t!("import-visit-past"));
        }

        let status = status::resolve(&mut entry, &self.survey, self.questions);
        let mut remarks = Vec::new();
        let appointment = self.appointment(&entry, &mut remarks);
        if matches!(status, Ok(Status::Cancelled | Status::Died | Status::NotPatient)) {
            entry.asked.retain(|index| self.questions.all[*index].value().is_some());
        }
        self.count(&entry);

        let open = entry.asked.iter().find(|index| self.questions.all[**index].value().is_none());
        let line = entry.line;
        match (status, appointment, open) {
            (Ok(Status::NotPatient), ..) => {
                line.decided(Outcome::NotAppointment, t!("import-visit-no-patient"))
            }
            // The cluster checks that a cancelled visit is not still booked.
            (Ok(status @ (Status::Cancelled | Status::Died)), appointment, _) => {
                let why = match status {
                    Status::Died => t!("import-visit-marked-died"),
                    _ => t!("import-visit-marked-cancelled"),
                };
                let appointment =
                    appointment.ok().map(|it| AppointmentRow { cancelled: true, ..it });
                Line { appointment, ..line.decided(Outcome::Cancelled, why) }
            }
            (_, _, Some(&index)) => {
                let question = &self.questions.all[index];
                let why = t!("import-visit-needs-answer", question = question.text());
                line.decided(Outcome::NeedsAnswer(index), why)
            }
            (_, Ok(appointment), None) => Line { appointment: Some(appointment), remarks, ..line },
            (_, Err(Unknown::Invalid(problem)), None) => line.decided(Outcome::Invalid, problem),
            // The question was dropped for being one too many, which rejects the whole file.
            (_, Err(Unknown::Open), None) => line.decided(Outcome::Invalid, too_complex()),
        }
    }

    fn count(&mut self, entry: &Entry<'_>) {
        entry.asked.iter().for_each(|index| self.questions.all[*index].rows += 1);
    }

    fn appointment(
        &self,
        entry: &Entry<'_>,
        remarks: &mut Vec<Texts<String>>,
    ) -> Result<AppointmentRow, Unknown> {
        let row = &entry.row;
        let date = entry.date.clone()?;
        let practitioner = entry.practitioner.clone()?;
        let service = entry.service.clone()?;
        let start = moment(date, entry.minute.clone()?, self.clinic)?;

        if lists_patients(&entry.line.name) {
            return Err(t!("import-visit-several-patients").into());
        }
        let curp = patient::curp(row)?;
        let details = patient::details(row, &entry.line.name, &curp, &self.births, remarks)?;
        let (visit_type, reason) = split_visit_type(row.get(Column::Reason));

        Ok(AppointmentRow {
            start_time: api::time::timestamp(start),
            last_slot_time: None,
            service,
            practitioner,
            curp,
            details: Some(details),
            reason: reason_with_notes(reason, status::notes(entry), remarks),
            visit_type: visit_type.into(),
            consented: row.parse(Column::Consent, parse_bool)?,
            cancelled: false,
        })
    }
}

fn moment(date: LocalDate, minute: u32, clinic: &Clinic) -> Result<Moment, Texts<String>> {
    let time = LocalTime::new(minute / 60, minute % 60, 0).expect("a parsed time is within a day");
    TimeInput::Local(date, time).resolve_in(clinic.zone).map_err(|error| error.texts())
}

/// Joins a reason and its notes. Each that cannot be stored is left out with a remark.
fn reason_with_notes(reason: &str, notes: Vec<String>, remarks: &mut Vec<Texts<String>>) -> String {
    let check = |reason: &str| {
        let summary = CaseSummary { reason: reason.to_owned(), ..Default::default() };
        validate_summary(&summary).map_err(|error| error.problem.texts())
    };

    let mut stored = String::new();
    match check(reason) {
        Ok(_) => stored.push_str(reason),
        Err(problem) => remarks.push(t!("import-visit-reason-dropped", problem)),
    }
    for note in notes {
        let joined = if stored.is_empty() { note } else { format!("{stored}. {note}") };
        match check(&joined) {
            Ok(_) => stored = joined,
            Err(problem) => remarks.push(t!("import-visit-note-dropped", problem)),
        }
    }
    stored
}

/// Separates the type of visit that a text states, alone or before a colon, from its reason.
#[must_use]
pub fn split_visit_type(text: &str) -> (VisitType, &str) {
    let (stated, reason) = text.split_once(':').unwrap_or((text, ""));
    let visit_type = match normalize(stated).as_str() {
        "PRIMERA VEZ" | "1A VEZ" | "1RA VEZ" | "1ERA VEZ" | "1 VEZ" | "FIRST VISIT" => {
            VisitType::FirstVisit
        }
        "SEGUIMIENTO" | "SUBSECUENTE" | "FOLLOW UP" => VisitType::FollowUp,
        "RESULTADOS" | "RESULTS" => VisitType::Results,
        _ => return (VisitType::Unspecified, text),
    };
    (visit_type, reason.trim())
}
