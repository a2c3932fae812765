//! What went wrong, why, and what to do.

use crate::Exit;
use i18n::t;
use i18n::{Language, Texts};
use std::io::{self, Write};
use uuid::Uuid;

/// An error as people are told it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Explanation {
    /// With what status the program ends.
    pub exit: Exit,
    /// The code of the reason, the same in every language and version.
    pub reason: String,
    /// What happened.
    pub what: Texts<String>,
    /// Why; empty where nothing more is known.
    pub why: Texts<String>,
    /// What to do.
    pub remedy: Texts<String>,
    /// By which the request is known again.
    pub request: Option<Uuid>,
}

/// An error that can be told to people.
pub trait Explain {
    /// Tells it.
    fn explain(&self) -> Explanation;
}

impl Explanation {
    /// An explanation by its texts.
    pub fn new(
        exit: Exit,
        reason: &str,
        what: impl Into<Texts<String>>,
        why: impl Into<Texts<String>>,
        remedy: impl Into<Texts<String>>,
    ) -> Self {
        Self {
            exit,
            reason: reason.to_owned(),
            what: what.into(),
            why: why.into(),
            remedy: remedy.into(),
            request: None,
        }
    }

    /// Prints it.
    ///
    /// # Errors
    /// The writer's.
    pub fn print(&self, mut out: impl Write, language: Language) -> io::Result<()> {
        let said = |texts: &Texts<String>| texts.clone().into_language(language);
        let titles = [
            t!(language, "output-error"),
            t!(language, "output-why"),
            t!(language, "output-what-to-do"),
            t!(language, "output-reason"),
            t!(language, "output-request"),
        ];
        let request = self.request.map(|id| id.to_string()).unwrap_or_default();
        let texts =
            [said(&self.what), said(&self.why), said(&self.remedy), self.reason.clone(), request];
        for (title, text) in titles.iter().zip(texts) {
            if !text.is_empty() {
                writeln!(out, "{title}: {text}")?;
            }
        }
        Ok(())
    }
}
