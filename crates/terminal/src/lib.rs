//! What a program says to people and to the shell: languages, exit statuses, explanations of
//! errors, and records as tables or in a form for programs.
//!
//! Enter at [`Explanation`] and [`output::Printer`].
//!
//! Invariants: every text exists in every language; data go to stdout and all else to stderr.
//!
//! Absent: what a text is about.

mod catalogue;
mod explanation;
pub mod language;
pub mod output;
mod phrases;

pub use explanation::{Explain, Explanation};
pub use phrases::spanish;
pub use reasons::Exit;

use language::Texts;
use std::fmt::Display;

/// Says a text in the language of this process. It is given in both, Spanish first.
#[must_use]
pub fn say(text: impl Into<Texts<&'static str>>) -> &'static str {
    let texts = text.into();
    debug_assert!(!texts.es.is_empty() && texts.es != texts.en, "{texts:?} was not translated");
    texts.into_language(language::spoken())
}

/// Prints to stderr. A closed stderr is nobody who could be told.
pub fn tell(text: &dyn Display) {
    use std::io::Write;
    let _ = writeln!(std::io::stderr(), "{text}");
}
