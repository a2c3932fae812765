//! Decides whether an entry's visit will take place, and collects its notes.

use super::columns::Column;
use super::entries::Entry;
use super::limits::QUOTED_NOTES_MAX;
use super::marks::{
    Meaning, NameKind, is_harmless, lists_patients, meaning, name_kind, status_meaning, withdraws,
};
use super::patient::is_filler;
use super::questions::{Choice, Question, Questions, Unknown, key};
use super::review::Line;
use crate::normalize::normalize;
use crate::table::cell::excerpt;
use crate::values::parse_state;
use i18n::{Texts, t};
use std::collections::BTreeSet;

const BOOK: &str = "book";
const EACH: &str = "each";
const SKIP: &str = "skip";

/// Whether an entry is to be booked.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Status {
    Active,
    Cancelled,
    Died,
    NotPatient,
}

/// Returns each remark of an entry with its meaning.
fn remarks(entry: &Entry<'_>) -> Vec<(Meaning, String)> {
    let Entry { row, cells, block, .. } = entry;
    let mut texts = notes(entry);
    texts.push(row.get(Column::Reason).to_owned());
    let mut remarks = Vec::from_iter(texts.into_iter().map(|text| (meaning(&text), text)));

    // The heading `estado` may also be the state of an address.
    let status = row.get(Column::Status);
    let is_state = status.len() > 2 && parse_state(status).is_ok();
    if !["", "-"].contains(&status) && !is_state {
        remarks.push((status_meaning(status), status.to_owned()));
    }

    // A column that is not imported can still cancel a visit, by its value or by its heading.
    for (index, heading) in &block.skipped {
        let value = cells.text(*index);
        // `No.` numbers the rows.
        let is_flag = normalize(heading) != "NO" && withdraws(heading);
        let is_negative = ["", "NO", "0", "FALSE"].contains(&normalize(&value).as_str());
        if !is_negative && (is_flag || withdraws(&value)) {
            remarks.push((Meaning::Doubtful, format!("{heading}: {value}")));
        }
    }
    remarks
}

/// Returns the texts to store with an entry's reason.
pub(super) fn notes(entry: &Entry<'_>) -> Vec<String> {
    let cells = entry.block.notes.iter().map(|index| entry.cells.text(*index).into_owned());
    cells.chain([entry.name_remark.clone()]).filter(|text| !text.is_empty()).collect()
}

/// Returns the notes that are neither known warnings nor known to be harmless.
fn unknown_notes(entry: &Entry<'_>) -> impl Iterator<Item = String> + use<> {
    notes(entry).into_iter().filter(|note| !withdraws(note) && !is_harmless(note))
}

/// What the whole file shows about the status of each row.
pub(super) struct Survey {
    /// The normalised names of the patients whom the file marks as dead.
    dead: BTreeSet<String>,
    /// The distinct unknown notes of the days to come.
    notes: BTreeSet<String>,
    /// The names of the tabs.
    tabs: Vec<String>,
}

impl Survey {
    pub fn new(past: &[Entry<'_>], future: &[Entry<'_>], tabs: Vec<String>) -> Self {
        let has_died = |entry: &&Entry<'_>| remarks(entry).iter().any(|it| it.0 == Meaning::Died);
        let dead = past.iter().chain(future).filter(has_died);
        let notes = future.iter().flat_map(unknown_notes).map(|note| excerpt(&note));
        Self {
            dead: dead.map(|entry| normalize(&entry.line.name)).collect(),
            notes: notes.collect(),
            tabs,
        }
    }

    /// Says where the first row of a question is.
    fn locate(&self, line: &Line) -> Texts<String> {
        match &self.tabs[..] {
            [_] => t!("import-visit-first-line", line = line.number),
            tabs => t!("import-visit-first-line-of-tab", line = line.number, tab = &tabs[line.tab]),
        }
    }

    /// Returns the one question about all unknown notes, which quotes them.
    fn notes_question(&self) -> Question {
        let quoted = self.notes.iter().take(QUOTED_NOTES_MAX).map(String::as_str);
        let notes = Vec::from_iter(quoted).join(" · ");
        let detail = match self.notes.len().saturating_sub(QUOTED_NOTES_MAX) {
            0 => t!("import-visit-notes-detail", notes),
            count => t!("import-visit-many-notes-detail", notes, count),
        };
        let choices = [
            Choice::new(EACH, t!("import-visit-ask-each-note")),
            Choice::new(SKIP, t!("import-visit-do-not-book")),
            Choice::new(BOOK, t!("import-visit-book")),
        ];
        Question::new(t!("import-visit-ask-notes"), detail, choices)
    }
}

pub(super) fn resolve(
    entry: &mut Entry<'_>,
    survey: &Survey,
    questions: &mut Questions<'_>,
) -> Result<Status, Unknown> {
    let remarks = remarks(entry);
    let has = |wanted| remarks.iter().any(|(meaning, _)| *meaning == wanted);
    if has(Meaning::Died) {
        return Ok(Status::Died);
    }
    // Beside `confirmada`, `canceló` may be about an earlier visit.
    if has(Meaning::Cancelled) && !has(Meaning::Active) {
        return Ok(Status::Cancelled);
    }

    let mut doubts = doubts(entry, &remarks, survey);
    let mut status = check_name(entry, survey, questions);
    let unknown = Vec::from_iter(unknown_notes(entry));
    if !unknown.is_empty() {
        match questions.ask(&mut entry.asked, "notes", || survey.notes_question()) {
            Ok(BOOK) => {}
            Ok(EACH) => doubts.extend(unknown.iter().map(|note| doubt_about(note))),
            Ok(_) => return Ok(Status::Cancelled),
            Err(open) if matches!(status, Ok(Status::Active)) => status = Err(open),
            Err(_) => {}
        }
    }

    for (key, title) in doubts {
        let describe = || remark_question(title, survey.locate(&entry.line));
        match questions.ask(&mut entry.asked, &key, describe) {
            Ok(BOOK) => {}
            Ok(_) => return Ok(Status::Cancelled),
            Err(open) if matches!(status, Ok(Status::Active)) => status = Err(open),
            Err(_) => {}
        }
    }
    status
}

/// The key and the title of a question whether to book a row.
type Doubt = (String, Texts<String>);

fn doubts(entry: &Entry<'_>, remarks: &[(Meaning, String)], survey: &Survey) -> Vec<Doubt> {
    let name = &entry.line.name;
    let doubtful =
        remarks.iter().filter(|it| matches!(it.0, Meaning::Doubtful | Meaning::Cancelled));
    let mut doubts = Vec::from_iter(doubtful.map(|(_, text)| doubt_about(text)));

    if let Some(text) = &entry.section {
        doubts.push((key("section", text), t!("import-visit-ask-section", text = excerpt(text))));
    }
    if is_struck(entry) {
        doubts.push(("struck".to_owned(), t!("import-visit-ask-struck").into()));
    }
    if survey.dead.contains(&normalize(name)) {
        doubts.push((key("dead", name), t!("import-visit-ask-dead", name = excerpt(name))));
    }
    doubts
}

/// Remarks that differ only in a date share a question.
fn doubt_about(remark: &str) -> Doubt {
    let words = remark.replace(|letter: char| letter.is_ascii_digit(), "");
    let key = key("note", if normalize(&words).is_empty() { remark } else { &words });
    (key, t!("import-visit-ask-remark", text = excerpt(remark)))
}

fn is_struck(entry: &Entry<'_>) -> bool {
    let formats = [Column::Date, Column::Time].map(|column| entry.row.format(column));
    entry.cells.format(entry.block.names).is_struck
        || formats.iter().any(|format| format.is_struck && !format.is_merged)
}

fn remark_question(title: Texts<String>, detail: Texts<String>) -> Question {
    let choices = [
        Choice::new(SKIP, t!("import-visit-do-not-book")),
        Choice::new(BOOK, t!("import-visit-book")),
    ];
    Question::new(title, detail, choices)
}

/// Asks whether a doubtful name is a patient's, unless its row identifies a person.
fn check_name(
    entry: &mut Entry<'_>,
    survey: &Survey,
    questions: &mut Questions<'_>,
) -> Result<Status, Unknown> {
    let name = &entry.line.name;
    let is_identified =
        [Column::Curp, Column::BirthDate].iter().any(|column| !is_filler(entry.row.get(*column)));
    if name_kind(name) != NameKind::Doubtful
        || lists_patients(name)
        || is_identified
        || !entry.block.asked.is_empty()
    {
        return Ok(Status::Active);
    }

    let describe = || {
        Question::new(
            t!("import-visit-ask-patient", name = excerpt(name)),
            survey.locate(&entry.line),
            [
                Choice::new("yes", t!("import-visit-is-patient")),
                Choice::new("no", t!("import-visit-is-not-patient")),
            ],
        )
    };
    let answer = questions.ask(&mut entry.asked, &key("patient", name), describe)?;
    Ok(if answer == "yes" { Status::Active } else { Status::NotPatient })
}
