//! What a program says to people and to the shell: languages, exit statuses, explanations of
//! errors, and records as tables or in a form for programs.
//!
//! Enter at [`Explanation`] and [`output::Printer`].
//!
//! Invariants: every text exists in every language; data go to stdout and all else to stderr.
//!
//! Absent: what a text is about.

mod explanation;
pub mod language;
pub mod output;

pub use explanation::{Explain, Explanation};
pub use reasons::Exit;

use i18n::Message;
use std::fmt::Display;

/// Says a text in the language of this process.
#[must_use]
pub fn say(message: Message) -> &'static str {
    message.into_language(language::spoken())
}

/// Prints to stderr. A closed stderr is nobody who could be told.
pub fn tell(text: &dyn Display) {
    use std::io::Write;
    let _ = writeln!(std::io::stderr(), "{text}");
}
