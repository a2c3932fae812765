//! Finds the tables of a tab, and what each of their columns holds.
//!
//! A table is a list with a column of patients, or has several such columns side by side, one for
//! each doctor or day.

use super::caption::{Caption, Owner};
use super::clinic::Clinic;
use super::columns::{COLUMNS, Column};
use super::limits::PATIENT_COLUMNS_PER_HEADING_MAX;
use super::questions::{Asked, Choice, Question, Questions, Topic, key, verbatim};
use super::times::{has_time, is_time};
use crate::table::cell::excerpt;
use crate::table::heading::{Heading, column_letters, heading_width};
use crate::table::search::merge_heading_rows;
use crate::table::{Column as _, TableLine};
use crate::values::date::{interpretations, split_time};
use csv::StringRecord;
use i18n::t;
use std::ops::Range;

/// The number of a table's first lines whose values show what a column holds.
const SAMPLE_LINES_MAX: usize = 200;

const PATIENTS: &str = "patients";
const SKIP: &str = "skip";

/// A heading and the lines under it.
pub(super) struct Table<'a> {
    /// The lines that are not rows of the table: its heading and, in a tab's first table, what
    /// precedes that.
    pub header: &'a [TableLine<'a>],
    pub lines: &'a [TableLine<'a>],
    headings: StringRecord,
    /// The line above the headings, which may name the doctor of each group of columns.
    above: Option<&'a TableLine<'a>>,
}

/// Splits a tab at each heading. Returns nothing if it has no appointments.
pub(super) fn find_tables<'a>(lines: &'a [TableLine<'a>]) -> Vec<Table<'a>> {
    let mut starts = Vec::from_iter((0..lines.len()).filter(|at| is_heading(&lines[*at])));
    if starts.is_empty() {
        return Vec::from_iter(table_without_known_heading(lines));
    }
    starts.push(lines.len());

    let mut tables: Vec<Table<'a>> = Vec::new();
    for (&start, &end) in starts.iter().zip(&starts[1..]) {
        let mut headings = lines[start].cells.clone();
        let mut last = start;
        if let Some(upper) = tables.last().filter(|table| table.lines.is_empty()) {
            headings = merge_heading_rows(&upper.headings, &headings);
        }
        if start + 1 < end && known_columns(&lines[start + 1]).len() >= 2 {
            last += 1;
            headings = merge_heading_rows(&headings, lines[last].cells);
        }

        let header = &lines[if tables.is_empty() { 0 } else { start }..=last];
        let above = last.checked_sub(1).map(|at| &lines[at]);
        tables.push(Table { header, lines: &lines[last + 1..end], headings, above });
    }
    tables
}

fn known_columns(line: &TableLine<'_>) -> Vec<Column> {
    if has_time(line) {
        return Vec::new();
    }
    line.cells.iter().filter_map(Column::from_heading).collect()
}

fn is_heading(line: &TableLine<'_>) -> bool {
    let known = known_columns(line);
    let has_name = known.iter().any(|column| column.is_name());
    let width = line.cells.iter().filter(|cell| !cell.trim().is_empty()).count();
    known.contains(&Column::Time) && width >= 2 || known.contains(&Column::Date) && has_name
}

/// Returns the table that starts at the first line with a time and something else.
fn table_without_known_heading<'a>(lines: &'a [TableLine<'a>]) -> Option<Table<'a>> {
    let width = |line: &TableLine<'_>| line.cells.iter().filter(|it| !it.trim().is_empty()).count();
    let first = lines.iter().position(|line| has_time(line) && width(line) >= 2)?;

    let (header, lines) = lines.split_at(first);
    let headings = match header.last().filter(|line| width(line) >= 2) {
        Some(line) => line.cells.clone(),
        None => lines[0].cells.iter().map(|_| "").collect(),
    };
    Some(Table { header, lines, headings, above: None })
}

/// What a column holds.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Role {
    Field(Column),
    /// The patients of the doctor or day in its heading.
    Patients,
    Skipped,
    /// It may hold the patients, and the user must say.
    Open,
}

/// A column of patients, with the columns that belong to it.
pub(super) struct Block {
    pub heading: Heading<Column>,
    /// The index of the names.
    pub names: usize,
    /// The doctor or day that tells it from the other blocks; empty in a list.
    pub label: String,
    /// The indexes of its notes.
    pub notes: Vec<usize>,
    /// The indexes and headings of its columns that are not imported.
    pub skipped: Vec<(usize, String)>,
    /// The question about its names, while that is open.
    pub asked: Asked,
}

/// The meaning of a table's columns.
pub(super) struct Layout {
    /// Empty if no column has the patients.
    pub blocks: Vec<Block>,
    /// The indexes of the columns about one patient that several blocks share.
    pub shared: Vec<usize>,
    /// The headings of the columns that are not imported, unless the user chose that.
    pub unread: Vec<String>,
}

struct TableColumn {
    index: usize,
    heading: String,
    role: Role,
    asked: Asked,
}

impl<'a> Table<'a> {
    /// Returns the lines above the headings.
    pub fn titles(&self) -> &'a [TableLine<'a>] {
        let is_title = |line: &&TableLine<'_>| !is_heading(line) && !has_time(line);
        &self.header[..self.header.iter().take_while(is_title).count()]
    }

    /// Returns the number of its first line.
    pub fn first_line(&self) -> u64 {
        self.header.iter().chain(self.lines).next().expect("a table has a line").number
    }

    /// Whether a column names each row's practitioner, or the headings name each column's.
    pub fn names_practitioners(&self, clinic: &Clinic) -> bool {
        let known = Vec::from_iter(self.headings.iter().filter_map(Column::from_heading));
        let is_practitioner = |heading| {
            let caption = Caption::new(heading);
            caption.titled_owner(clinic) != Owner::Unstated
                || matches!(caption.owner(clinic), Owner::Practitioner(_))
        };
        known.contains(&Column::Practitioner)
            || known.iter().filter(|column| **column == Column::Name).count() > 1
            || self.headings.iter().any(is_practitioner)
    }

    /// Returns the columns that have a heading or a value, and asks what each holds.
    fn columns(
        &self,
        tab: usize,
        clinic: &Clinic,
        questions: &mut Questions<'_>,
    ) -> Vec<TableColumn> {
        // In a text file, a line with too many cells is an error and not another column.
        let width = self.lines.iter().filter(|it| it.is_from_workbook()).map(|it| it.cells.len());
        let width = width.fold(self.headings.len(), usize::max);
        let has_names = self.headings.iter().filter_map(Column::from_heading).any(Column::is_name);

        let mut columns = Vec::new();
        for index in 0..width {
            let heading = self.headings.get(index).map_or(String::new(), excerpt);
            let values = self.lines.iter().map(|line| line.text(index)).filter(|it| !it.is_empty());
            let samples = Vec::from_iter(values.take(SAMPLE_LINES_MAX).map(String::from));
            let (key, name) = match (heading.as_str(), column_letters(index)) {
                ("", _) if samples.is_empty() => continue,
                ("", letter) => (key("column", &format!("{tab} {letter}")), format!("({letter})")),
                _ => (key("column", &heading), heading.clone()),
            };

            let mut asked = Asked::new();
            let describe = || {
                let inferred = self.infer(&heading, &samples, has_names, clinic);
                column_question(&name, samples.first(), inferred)
            };
            let role = match questions.ask(&mut asked, &key, describe) {
                Ok(PATIENTS) => Role::Patients,
                Ok(value) => match COLUMNS.iter().find(|(_, code, _)| *code == value) {
                    Some((column, ..)) => Role::Field(*column),
                    None => Role::Skipped,
                },
                Err(_) => Role::Open,
            };
            columns.push(TableColumn { index, heading: name, role, asked });
        }
        columns
    }

    /// Returns the role that a column's heading or values show.
    fn infer(&self, heading: &str, samples: &[String], has_names: bool, clinic: &Clinic) -> Role {
        if let Some(column) = Column::from_heading(heading) {
            return Role::Field(column);
        }

        let lacks =
            |column| !self.headings.iter().any(|it| Column::from_heading(it) == Some(column));
        let are_most = |test: fn(&str) -> bool| {
            samples.iter().filter(|text| test(text)).count() * 2 > samples.len()
        };
        let is_date = |text: &str| interpretations(split_time(text).0) != [None; 2];
        let caption = Caption::new(heading);
        let is_label = match caption.owner(clinic) {
            Owner::Unstated => caption.date().is_some(),
            Owner::Practitioner(_) | Owner::Service(_) => true,
            Owner::Unknown(_) => caption.is_subheading(),
        };

        // Beside names, a column of dates may be of births or of earlier visits.
        if lacks(Column::Date) && (heading.is_empty() || !has_names) && are_most(is_date) {
            Role::Field(Column::Date)
        } else if lacks(Column::Time) && are_most(is_time) {
            Role::Field(Column::Time)
        } else if has_names {
            Role::Skipped
        } else if is_label {
            Role::Patients
        } else if are_most(|text| text.contains(char::is_alphabetic)) {
            Role::Open
        } else {
            Role::Skipped
        }
    }

    /// Asks what each column holds. `tab` is the number of the table's tab. Returns `None` if too
    /// many columns have patients.
    pub fn layout(
        &self,
        tab: usize,
        clinic: &Clinic,
        questions: &mut Questions<'_>,
    ) -> Option<Layout> {
        let mut columns = self.columns(tab, clinic, questions);
        let name = columns.iter().find(|it| matches!(it.role, Role::Field(it) if it.is_name()));
        let name = name.map(|column| (column.role, column.heading.clone()));
        let is_unread = |column: &&TableColumn| {
            let is_answered = column.asked.iter().any(|it| questions.all[*it].answer.is_some());
            !is_answered
                && (column.role == Role::Skipped || column.role == Role::Open && name.is_some())
        };
        let unread = columns.iter().filter(is_unread).map(|it| it.heading.clone()).collect();

        if name.is_some() {
            let open = columns.iter_mut().filter(|column| column.role == Role::Open);
            open.for_each(|column| column.role = Role::Skipped);
        }
        let starts_block = |column: &TableColumn| {
            matches!(column.role, Role::Patients | Role::Open)
                || name.as_ref().is_some_and(|it| it.0 == column.role && it.1 == column.heading)
        };
        let starts = Vec::from_iter((0..columns.len()).filter(|at| starts_block(&columns[*at])));
        if starts.len() > PATIENT_COLUMNS_PER_HEADING_MAX {
            return None;
        }

        let groups = groups(&columns, &starts);
        let is_shared = |at: &usize| !groups.iter().any(|group| group.contains(at));
        let shared = Vec::from_iter((0..columns.len()).filter(is_shared).map(|at| &columns[at]));
        let blocks = starts.iter().zip(&groups).map(|(start, group)| {
            let label = match columns[*start].role {
                Role::Field(_) if starts.len() == 1 => String::new(),
                Role::Field(_) => self.label_above(&columns[group.clone()], &columns[*start]),
                _ => columns[*start].heading.clone(),
            };
            self.block(&columns[*start], label, columns[group.clone()].iter().chain(shared.clone()))
        });

        let is_personal =
            |it: &&&TableColumn| matches!(it.role, Role::Field(it) if it.is_personal());
        Some(Layout {
            blocks: blocks.collect(),
            shared: shared.iter().filter(is_personal).map(|column| column.index).collect(),
            unread,
        })
    }

    /// Returns the text above a group of columns or, if there is none, the letter of its names.
    fn label_above(&self, group: &[TableColumn], names: &TableColumn) -> String {
        let mut texts = group.iter().filter_map(|column| Some(self.above?.text(column.index)));
        match texts.find(|text| !text.is_empty() && Column::from_heading(text).is_none()) {
            Some(text) => excerpt(&text),
            None => format!("{} ({})", names.heading, column_letters(names.index)),
        }
    }

    fn block<'c>(
        &self,
        names: &TableColumn,
        label: String,
        columns: impl Iterator<Item = &'c TableColumn>,
    ) -> Block {
        let mut headings = vec![""; self.headings.len()];
        let mut notes = Vec::new();
        let mut skipped = Vec::new();
        for column in columns {
            let heading = match column.role {
                Role::Field(Column::Note) => {
                    notes.push(column.index);
                    continue;
                }
                Role::Field(it) if Column::from_heading(&column.heading) == Some(it) => {
                    &column.heading
                }
                Role::Field(field) => field.heading(),
                Role::Patients | Role::Open => Column::Name.heading(),
                Role::Skipped => {
                    skipped.push((column.index, column.heading.clone()));
                    continue;
                }
            };
            headings.resize(headings.len().max(column.index + 1), "");
            headings[column.index] = heading;
        }

        let mut heading = Heading::from_cells(headings.into_iter().collect());
        heading.width = heading_width(&self.headings);
        let asked = if names.role == Role::Open { names.asked.clone() } else { Asked::new() };
        Block { heading, names: names.index, label, notes, skipped, asked }
    }
}

/// Returns the positions of each block's own columns. Blocks that have several repeat the same
/// columns, so each starts as far before its names as the second does.
fn groups(columns: &[TableColumn], starts: &[usize]) -> Vec<Range<usize>> {
    let [first, second, ..] = *starts else {
        return Vec::from_iter(starts.iter().map(|_| 0..columns.len()));
    };
    if starts.windows(2).any(|pair| pair[0] + 1 == pair[1]) {
        return starts.iter().map(|start| *start..start + 1).collect();
    }

    let repeats = |back: &usize| columns[first - back].role == columns[second - back].role;
    let lead = (1..=first.min(second - first - 1)).take_while(repeats).count();
    let firsts = Vec::from_iter(starts.iter().enumerate().map(|(number, start)| {
        let after_previous = number.checked_sub(1).map_or(0, |previous| starts[previous] + 1);
        (start - lead).max(after_previous)
    }));

    let last_end = (firsts[firsts.len() - 1] + second - first).min(columns.len());
    let ends = firsts[1..].iter().copied().chain([last_end]);
    firsts.iter().zip(ends).map(|(start, end)| *start..end).collect()
}

fn column_question(name: &str, sample: Option<&String>, inferred: Role) -> Question {
    let fields = COLUMNS.iter().map(|(_, code, label)| Choice::new(code, *label));
    let others = [
        Choice::new(PATIENTS, t!("import-visit-column-patients")),
        Choice::new(SKIP, t!("import-visit-column-skip")),
    ];
    let inferred = match inferred {
        Role::Field(column) => COLUMNS.iter().find(|it| it.0 == column).map(|it| it.1),
        Role::Patients => Some(PATIENTS),
        Role::Skipped => Some(SKIP),
        Role::Open => None,
    };
    let detail = match sample {
        Some(text) => t!("import-visit-sample", text = excerpt(text)),
        None => t!("import-visit-column-empty").into(),
    };

    Question {
        topic: Topic::Column,
        inferred: inferred.map(str::to_owned),
        ..Question::new(verbatim(name), detail, fields.chain(others))
    }
}
