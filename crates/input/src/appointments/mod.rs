//! Reads a clinic's appointment book, as its clerks keep it.
//!
//! The reader finds each tab's tables (`layout`), makes an entry of each patient (`entries`), and
//! then decides the entries' days (`dates`), practitioners (`owners`), times (`times`) and
//! `status`. Each step sees the whole file and the clinic's `hours`.
//!
//! Invariants: every line of every tab gets an [`Outcome`]. What the evidence leaves ambiguous is a
//! [`Question`], and its rows are not booked until it has an answer.

mod caption;
mod clinic;
mod columns;
mod dates;
mod entries;
mod hours;
mod layout;
mod limits;
mod marks;
mod owners;
mod patient;
mod questions;
mod review;
mod sections;
mod status;
#[cfg(test)]
mod tests;
mod times;
mod visits;

pub use clinic::Clinic;
pub use questions::{Answers, Choice, Question, Topic};
pub use review::{Outcome, ReviewedRow};
pub use visits::split_visit_type;

use crate::table::cell::excerpt;
use crate::table::grid::{Tab, load_tabs};
use crate::table::workbook::spellings;
use crate::table::{self, LineErrors, TableError, TableLine, Warnings};
use api::Order as _;
use api::limits::IMPORTED_APPOINTMENTS_MAX;
use api::v1::{AppointmentRow, AppointmentRowResult};
use caption::Caption;
use columns::Column;
use entries::{Entry, Walk, own_texts};
use i18n::{Language, Texts, t};
use layout::{Layout, Table, find_tables};
use ledger::model::Moment;
use limits::{PATIENT_COLUMNS_MAX, too_complex};
use owners::{TabFacts, TabOwner};
use patient::BirthDates;
use questions::Questions;
use review::Line;
use status::Survey;
use std::collections::BTreeMap;
use visits::Visits;

/// The rows of a file, and the questions about them. It has no `Debug`, so that it cannot be
/// logged.
pub struct AppointmentSheet {
    tabs: Vec<String>,
    lines: Vec<Line>,
    /// The questions, including those that the file or an answer has settled.
    pub questions: Vec<Question>,
}

/// A tab whose tables have been found.
struct ReadTab<'a> {
    lines: &'a [TableLine<'a>],
    /// The name and the titles.
    captions: Vec<Caption>,
    /// Empty if the tab is left out.
    tables: Vec<(Table<'a>, Layout)>,
}

impl AppointmentSheet {
    /// Reads a file. An answer that fits none of its questions is ignored.
    ///
    /// # Errors
    /// Fails if the file has no table of appointments, or exceeds a limit.
    pub fn read(
        bytes: &[u8],
        clinic: &Clinic,
        answers: &Answers,
        now: Moment,
        warnings: &mut Warnings,
    ) -> Result<Self, TableError> {
        let has_table = |tab: &Tab| !find_tables(&tab.lines()).is_empty();
        let tabs = load_tabs(bytes, has_table, warnings)?;
        let has_rows = |tab: &Tab| find_tables(&tab.lines()).iter().any(|it| !it.lines.is_empty());
        if !tabs.iter().any(has_rows) {
            // The general reader explains which column is missing, if one is.
            return Err(table::read::<Column>(bytes, |_, _| ()).err().unwrap_or(TableError::Empty));
        }

        let all_lines = Vec::from_iter(tabs.iter().map(Tab::lines));
        let has_practitioners_tab = tabs.iter().zip(&all_lines).any(|(tab, lines)| {
            let tables = find_tables(lines);
            !tables.is_empty() && owners::is_practitioners_tab(&captions(tab, &tables), clinic)
        });
        let mut reader = Reader::new(clinic, answers, warnings);
        let mut read = Vec::new();
        for (tab, lines) in tabs.iter().zip(&all_lines) {
            read.push(reader.read_tab(tab, lines, has_practitioners_tab)?);
        }

        let names = Vec::from_iter(tabs.iter().map(|tab| excerpt(&tab.name)));
        let mut lines = reader.read_rows(&read, names.clone(), now);
        lines.order_by_key(|line| (line.tab, line.number, line.block));
        if reader.questions.has_overflowed {
            return Err(line_error(1, too_complex()));
        }
        let mut sent = lines.iter().filter(|line| line.appointment.is_some());
        if let Some(line) = sent.nth(IMPORTED_APPOINTMENTS_MAX) {
            let problem = t!("import-visit-too-many", max = IMPORTED_APPOINTMENTS_MAX);
            return Err(line_error(line.number, problem));
        }

        Ok(Self { tabs: names, lines, questions: reader.questions.all })
    }

    /// Returns the rows to send to the cluster.
    #[must_use]
    pub fn appointments(&self) -> Vec<AppointmentRow> {
        self.lines.iter().filter_map(|line| line.appointment.clone()).collect()
    }

    /// Returns the verdict on every row, given the results for [`Self::appointments`], and the
    /// questions. Returns `None` if a result is missing.
    #[must_use]
    pub fn review(
        self,
        results: Vec<AppointmentRowResult>,
        clinic: &Clinic,
        language: Language,
    ) -> Option<Review> {
        let mut results = results.into_iter();
        let mut rows = Vec::new();
        for line in self.lines {
            let result = if line.appointment.is_some() { Some(results.next()?) } else { None };
            let tab = &self.tabs[line.tab];
            let mut row = line.review(result, tab, language);
            if let Some(name) = clinic.practitioner_name(row.report.result.practitioner) {
                name.clone_into(&mut row.report.practitioner_name);
            }
            rows.push(row);
        }
        Some(Review { rows, questions: self.questions })
    }
}

/// What an import did with a file, or would do. It has no `Debug`, so that it cannot be logged.
pub struct Review {
    /// Every line of every tab, in order. A line with several patients has a row for each.
    pub rows: Vec<ReviewedRow>,
    /// The questions that [`Outcome::NeedsAnswer`] refers to.
    pub questions: Vec<Question>,
}

/// Returns a tab's name and titles.
fn captions(tab: &Tab, tables: &[Table<'_>]) -> Vec<Caption> {
    let titles = tables.first().map_or(&[][..], Table::titles);
    let mut captions = vec![Caption::new(&tab.name)];
    captions.extend(titles.iter().map(|line| Caption::new(&own_texts(line).join(" "))));
    captions
}

fn line_error(line: u64, problem: Texts<String>) -> TableError {
    let mut errors = LineErrors::default();
    errors.add(line, problem);
    TableError::InvalidLines(errors)
}

struct Reader<'r> {
    clinic: &'r Clinic,
    questions: Questions<'r>,
    warnings: &'r mut Warnings,
    /// The owner of each tab so far.
    owners: Vec<TabOwner>,
    patient_columns: usize,
}

impl<'r> Reader<'r> {
    fn new(clinic: &'r Clinic, answers: &'r Answers, warnings: &'r mut Warnings) -> Self {
        let questions = Questions::new(answers);
        Self { clinic, questions, warnings, owners: Vec::new(), patient_columns: 0 }
    }

    /// Asks whose a tab is and, unless it is left out, what its columns hold.
    fn read_tab<'a>(
        &mut self,
        tab: &Tab,
        lines: &'a [TableLine<'a>],
        has_practitioners_tab: bool,
    ) -> Result<ReadTab<'a>, TableError> {
        let tables = find_tables(lines);
        let captions = captions(tab, &tables);

        let number = self.owners.len() + 1;
        let facts = TabFacts {
            number,
            name: &tab.name,
            is_visible: tab.is_visible,
            lines: lines.len(),
            has_table: !tables.is_empty(),
            names_practitioners: tables.iter().all(|table| table.names_practitioners(self.clinic)),
            has_practitioners_tab,
            titles: &captions[1..],
        };
        let owner = TabOwner::ask(&facts, self.clinic, &mut self.questions);
        let is_skipped = matches!(owner.practitioner, Ok(None));
        let is_answered = owner.asked.iter().any(|it| self.questions.all[*it].answer.is_some());
        self.owners.push(owner);

        let is_template_lists =
            spellings(t!("setup-template-choices")).contains(&tab.name.as_str());
        let mut read = ReadTab { lines, captions, tables: Vec::new() };
        if is_skipped {
            if !is_answered && !is_template_lists && !lines.is_empty() {
                let name = excerpt(&tab.name);
                self.warnings.add(t!("import-visit-tab-skipped", name, count = lines.len()));
            }
            return Ok(read);
        }

        for table in tables {
            let layout = table.layout(number, self.clinic, &mut self.questions);
            let layout = layout.filter(|_| self.patient_columns <= PATIENT_COLUMNS_MAX);
            let layout = layout.ok_or_else(|| line_error(table.first_line(), too_complex()))?;

            self.patient_columns += layout.blocks.len().max(1);
            self.warnings.add_unread_columns(&layout.unread);
            layout.blocks.iter().for_each(|block| block.heading.warn_of_choices(self.warnings));
            read.tables.push((table, layout));
        }
        Ok(read)
    }

    fn read_rows<'a>(
        &mut self,
        tabs: &'a [ReadTab<'a>],
        names: Vec<String>,
        now: Moment,
    ) -> Vec<Line> {
        let Self { clinic, questions, warnings, owners, .. } = self;
        let mut entries: Vec<Entry<'a>> = Vec::new();
        let mut lines = Vec::new();
        for (index, tab) in tabs.iter().enumerate() {
            let mut walk = Walk::new(clinic, index, &tab.captions, &mut entries, &mut lines);
            tab.tables.iter().for_each(|(table, layout)| walk.add_table(table, layout));
            if tab.tables.is_empty() {
                walk.skip_tab(tab.lines);
            }
        }

        let today = clinic.zone.to_local(now).date;
        let order = dates::resolve(&mut entries, clinic, today, questions);
        let births = BirthDates::survey(&entries, order, today.day_number().into());

        // The days that have passed raise no more questions.
        let is_past = |entry: &Entry<'_>| entry.date.as_ref().is_ok_and(|date| *date < today);
        let (past, mut entries): (Vec<_>, Vec<_>) = entries.into_iter().partition(is_past);
        owners::resolve(&mut entries, owners, clinic, questions);
        times::resolve(&mut entries, clinic, questions, warnings);
        entries.iter_mut().for_each(|entry| owners::infer_service(entry, clinic, questions));

        let survey = Survey::new(&past, &entries, names);
        let latest = BTreeMap::new();
        let mut visits =
            Visits { clinic, now, births, survey, questions, lines: &mut lines, latest };
        past.into_iter().chain(entries).for_each(|entry| visits.add(entry));
        lines
    }
}
