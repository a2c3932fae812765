//! Decides whether an entry's visit will take place, and collects its notes.

use super::columns::Column;
use super::entries::Entry;
use super::marks::{Meaning, NameKind, meaning, name_kind, status_meaning};
use super::patient::is_filler;
use super::questions::{Choice, Question, Questions, Unknown, key};
use crate::normalize::normalize;
use crate::table::cell::excerpt;
use crate::values::parse_state;
use i18n::{Texts, t};
use std::collections::BTreeSet;

const BOOK: &str = "book";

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
        let is_warning = |text| !matches!(meaning(text), Meaning::Active | Meaning::Unrelated);
        // `No.` numbers the rows.
        let is_flag = normalize(heading) != "NO" && is_warning(heading);
        let is_negative = ["", "NO", "0", "FALSE"].contains(&normalize(&value).as_str());
        if !is_negative && (is_flag || is_warning(&value)) {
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

/// Returns the normalised names of the patients whom the file marks as dead.
pub(super) fn dead_patients(entries: &[Entry<'_>]) -> BTreeSet<String> {
    let has_died = |entry: &&Entry<'_>| remarks(entry).iter().any(|it| it.0 == Meaning::Died);
    entries.iter().filter(has_died).map(|entry| normalize(&entry.line.name)).collect()
}

pub(super) fn resolve(
    entry: &mut Entry<'_>,
    dead: &BTreeSet<String>,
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

    let name = &entry.line.name;
    let mut doubts = Vec::new();
    for (meaning, text) in &remarks {
        if matches!(meaning, Meaning::Doubtful | Meaning::Cancelled) {
            // Remarks that differ only in a date share a question.
            let words = text.replace(|letter: char| letter.is_ascii_digit(), "");
            let key = key("note", if normalize(&words).is_empty() { text } else { &words });
            doubts.push((key, t!("import-visit-ask-remark", text = excerpt(text))));
        }
    }
    if is_struck(entry) {
        doubts.push(("struck".to_owned(), t!("import-visit-ask-struck").into()));
    }
    if dead.contains(&normalize(name)) {
        doubts.push((key("dead", name), t!("import-visit-ask-dead", name = excerpt(name))));
    }

    let mut status = check_name(entry, questions);
    for (key, title) in doubts {
        let line = entry.line.number;
        match questions.ask(&mut entry.asked, &key, || remark_question(title, line)) {
            Ok(BOOK) => {}
            Ok(_) => return Ok(Status::Cancelled),
            Err(open) if matches!(status, Ok(Status::Active)) => status = Err(open),
            Err(_) => {}
        }
    }
    status
}

fn is_struck(entry: &Entry<'_>) -> bool {
    let formats = [Column::Date, Column::Time].map(|column| entry.row.format(column));
    entry.cells.format(entry.block.names).is_struck
        || formats.iter().any(|format| format.is_struck && !format.is_merged)
}

fn remark_question(title: Texts<String>, line: u64) -> Question {
    let choices = [
        Choice::new("skip", t!("import-visit-do-not-book")),
        Choice::new(BOOK, t!("import-visit-book")),
    ];
    Question::new(title, t!("import-visit-first-line", line), choices)
}

/// Asks whether a doubtful name is a patient's, unless its row identifies a person.
fn check_name(entry: &mut Entry<'_>, questions: &mut Questions<'_>) -> Result<Status, Unknown> {
    let name = &entry.line.name;
    let is_identified =
        [Column::Curp, Column::BirthDate].iter().any(|column| !is_filler(entry.row.get(*column)));
    if name_kind(name) != NameKind::Doubtful || is_identified || !entry.block.asked.is_empty() {
        return Ok(Status::Active);
    }

    let describe = || {
        Question::new(
            t!("import-visit-ask-patient", name = excerpt(name)),
            t!("import-visit-first-line", line = entry.line.number),
            [
                Choice::new("yes", t!("import-visit-is-patient")),
                Choice::new("no", t!("import-visit-is-not-patient")),
            ],
        )
    };
    let answer = questions.ask(&mut entry.asked, &key("patient", name), describe)?;
    Ok(if answer == "yes" { Status::Active } else { Status::NotPatient })
}
