//! What a file leaves ambiguous. Each question is asked once for the whole file.

use super::limits::QUESTIONS_MAX;
use crate::normalize::normalize;
use crate::table::cell::excerpt;
use i18n::{Texts, t};
use std::collections::BTreeMap;

/// The chosen value for each [`Question::key`].
pub type Answers = BTreeMap<String, String>;

/// What a question is about.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Topic {
    /// Whose appointments a tab has. Every tab has such a question.
    Tab,
    /// What a column holds. Every column has such a question.
    Column,
    /// A value that some rows share.
    Rows,
}

/// A possible answer.
pub struct Choice {
    /// The value in [`Answers`].
    pub value: String,
    /// The text for people.
    pub label: Texts<String>,
}

impl Choice {
    pub(super) fn new(value: impl ToString, label: impl Into<Texts<String>>) -> Self {
        Self { value: value.to_string(), label: label.into() }
    }
}

/// A question. It may quote a cell, so it has no `Debug` and cannot be logged.
pub struct Question {
    /// Identifies it within the file, such as `dates` or `tab:2`.
    pub key: String,
    /// What it is about.
    pub topic: Topic,
    /// The question, or the name of its tab or column.
    pub title: Texts<String>,
    /// The evidence that helps to answer it.
    pub detail: Texts<String>,
    /// The possible answers.
    pub choices: Vec<Choice>,
    /// The value that the file and the clinic's schedule show, if they settle the question.
    pub inferred: Option<String>,
    /// The user's value, which overrides the inferred one.
    pub answer: Option<String>,
    /// The number of rows that depend on it.
    pub rows: usize,
}

impl Question {
    /// Creates a question about some rows, which nothing settles.
    pub(super) fn new(
        title: impl Into<Texts<String>>,
        detail: impl Into<Texts<String>>,
        choices: impl IntoIterator<Item = Choice>,
    ) -> Self {
        Self {
            key: String::new(),
            topic: Topic::Rows,
            title: title.into(),
            detail: detail.into(),
            choices: choices.into_iter().collect(),
            inferred: None,
            answer: None,
            rows: 0,
        }
    }

    /// Returns the value that applies, or `None` while the question is open.
    #[must_use]
    pub fn value(&self) -> Option<&str> {
        self.answer.as_deref().or(self.inferred.as_deref())
    }

    /// Whether it is open and keeps rows from being booked.
    #[must_use]
    pub fn needs_answer(&self) -> bool {
        self.value().is_none() && self.rows > 0
    }

    /// Returns the whole question, also for a tab or a column.
    #[must_use]
    pub fn text(&self) -> Texts<String> {
        match self.topic {
            Topic::Tab => t!("import-visit-ask-tab", name = &self.title),
            Topic::Column => t!("import-visit-ask-column", name = &self.title),
            Topic::Rows => self.title.clone(),
        }
    }

    /// Whether a value is one of its choices.
    #[must_use]
    pub fn offers(&self, value: &str) -> bool {
        self.choices.iter().any(|choice| choice.value == value)
    }
}

/// Why a row lacks a value.
#[derive(Clone)]
pub(super) enum Unknown {
    /// It depends on an open question.
    Open,
    Invalid(Texts<String>),
}

impl<T: Into<Texts<String>>> From<T> for Unknown {
    fn from(problem: T) -> Self {
        Self::Invalid(problem.into())
    }
}

/// The indexes of the questions that a row depends on.
pub(super) type Asked = Vec<usize>;

/// The questions that reading a file has raised so far.
pub(super) struct Questions<'a> {
    answers: &'a Answers,
    pub all: Vec<Question>,
    indexes: BTreeMap<String, usize>,
    /// Whether a question was dropped because there are too many.
    pub has_overflowed: bool,
}

impl<'a> Questions<'a> {
    pub fn new(answers: &'a Answers) -> Self {
        Self { answers, all: Vec::new(), indexes: BTreeMap::new(), has_overflowed: false }
    }

    /// Returns the value of a question, and adds the question to `asked`. `describe` is called only
    /// for a new key.
    pub fn ask(
        &mut self,
        asked: &mut Asked,
        key: &str,
        describe: impl FnOnce() -> Question,
    ) -> Result<&str, Unknown> {
        let index = match self.indexes.get(key) {
            Some(index) => *index,
            None if self.all.len() == QUESTIONS_MAX => {
                self.has_overflowed = true;
                return Err(Unknown::Open);
            }
            None => {
                let question = describe();
                let answer = self.answers.get(key).filter(|it| question.offers(it)).cloned();
                self.indexes.insert(key.to_owned(), self.all.len());
                self.all.push(Question { key: key.to_owned(), answer, ..question });
                self.all.len() - 1
            }
        };

        if !asked.contains(&index) {
            asked.push(index);
        }
        self.all[index].value().ok_or(Unknown::Open)
    }
}

/// Returns the key of a question about a text, such as `note:se-reagendo`.
pub(super) fn key(kind: &str, text: &str) -> String {
    match normalize(text).to_ascii_lowercase().replace(' ', "-") {
        words if words.is_empty() => format!("{kind}:{}", excerpt(text)),
        words => format!("{kind}:{words}"),
    }
}

/// Returns a text that is the same in every language.
pub(super) fn verbatim(text: &str) -> Texts<String> {
    Texts::from_fn(|_| text.to_owned())
}
