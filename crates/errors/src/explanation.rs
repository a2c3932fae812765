//! User-facing error explanations: description, cause and hint.

use crate::Exit;
use i18n::{Language, Texts, t};
use std::io::{self, Write};
use uuid::Uuid;

/// An error in the form shown to users.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Explanation {
    /// The process's exit status.
    pub exit: Exit,
    /// The reason code, which is the same in every language and version.
    pub reason: String,
    /// The description of the error.
    pub description: Texts<String>,
    /// The cause; empty if unknown.
    pub cause: Texts<String>,
    /// A hint on how to fix the error.
    pub hint: Texts<String>,
    /// The request ID, for looking up or retrying the request.
    pub request: Option<Uuid>,
}

/// An error that can be explained to users.
pub trait Explain {
    /// Returns the user-facing explanation.
    fn explain(&self) -> Explanation;
}

impl Explanation {
    /// Creates an explanation without a request ID.
    pub fn new(
        exit: Exit,
        reason: &str,
        description: impl Into<Texts<String>>,
        cause: impl Into<Texts<String>>,
        hint: impl Into<Texts<String>>,
    ) -> Self {
        Self {
            exit,
            reason: reason.to_owned(),
            description: description.into(),
            cause: cause.into(),
            hint: hint.into(),
            request: None,
        }
    }

    /// Prints the explanation.
    ///
    /// # Errors
    /// Returns any error from the writer.
    pub fn print(&self, mut out: impl Write, language: Language) -> io::Result<()> {
        let localized = |texts: &Texts<String>| texts.clone().into_language(language);
        let titles = [
            t!(language, "output-error"),
            t!(language, "output-why"),
            t!(language, "output-what-to-do"),
            t!(language, "output-reason"),
            t!(language, "output-request"),
        ];
        let request = self.request.map(|id| id.to_string()).unwrap_or_default();
        let texts = [
            localized(&self.description),
            localized(&self.cause),
            localized(&self.hint),
            self.reason.clone(),
            request,
        ];
        for (title, text) in titles.iter().zip(texts) {
            if !text.is_empty() {
                writeln!(out, "{title}: {text}")?;
            }
        }
        Ok(())
    }
}
