//! A catalogue entry, and the formatting of its messages.

pub(crate) mod table;

use crate::{Code, Exit};
use i18n::{Language, Localize, Message, Texts, t};
use std::collections::BTreeMap;
use std::time::Duration;

/// An error's metadata, keyed by the names documented in the public API. Message templates use
/// these keys as their variables.
pub type Metadata = BTreeMap<String, String>;

/// The catalogue entry for one error reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reason {
    /// The reason's number in the public API's `ErrorReason` enum.
    pub number: i32,
    /// The reason's name in the public API, without the prefix `ERROR_REASON_`.
    pub name: &'static str,
    /// The gRPC status code.
    pub code: Code,
    /// The CLI's exit status.
    pub exit: Exit,
    /// The delay after which the same request may be retried. `None` unless the error is temporary,
    /// so that a retry can succeed.
    pub retry_after: Option<Duration>,
    /// The template that describes the error.
    pub description: Message,
    /// The message template that explains how to fix the error.
    pub hint: Message,
    /// The CLI command or options that apply the fix; empty if there are none.
    pub command: &'static str,
}

impl Reason {
    /// Returns all reasons.
    pub fn all() -> impl Iterator<Item = &'static Self> {
        table::all()
    }

    /// Returns the reason with this public number, or `UNSPECIFIED` if this version does not know
    /// it.
    #[must_use]
    pub fn from_number(number: i32) -> &'static Self {
        let find = |number| Self::all().find(|reason| reason.number == number);
        find(number).or_else(|| find(0)).expect("the table has an entry for 0")
    }

    /// Returns whether the error is final, so that the same request would fail again. This covers
    /// ledger rejections and invalid requests.
    #[must_use]
    pub const fn is_final(&self) -> bool {
        matches!(self.number, 1..=200 | 490..=494 | 800..=899)
    }

    /// Returns the full user-facing message: the error's description, followed by the hint on how
    /// to fix it.
    #[must_use]
    pub fn message(&self, metadata: &Metadata, language: Language) -> String {
        let message = to_sentence(&self.description(metadata, language));
        // If the description embeds a `problem` message, that message already includes a hint, so
        // do not add another.
        if self.description.variables(language).contains(&"problem") {
            return message;
        }
        format!("{message} {}", to_sentence(&self.hint(metadata, language)))
    }

    /// Returns the description and the hint. Some rejections share a released reason with others,
    /// but have their own remedies.
    fn texts(&self, metadata: &Metadata) -> (Message, Message) {
        match metadata.get("record").map(String::as_str) {
            Some("person") => (t!("reason-person-not-covered"), self.hint),
            Some("counter") => (t!("reason-booking-only"), t!("reason-booking-only-hint")),
            Some("death") => (t!("reason-death-not-yours"), t!("reason-death-not-yours-hint")),
            Some("identification") => {
                (t!("reason-identification-not-yours"), t!("reason-identification-not-yours-hint"))
            }
            _ => (self.description, self.hint),
        }
    }

    /// Returns the description of the error.
    #[must_use]
    pub fn description(&self, metadata: &Metadata, language: Language) -> String {
        localize(self.texts(metadata).0, metadata, language)
    }

    /// Returns the hint on how to fix the error.
    #[must_use]
    pub fn hint(&self, metadata: &Metadata, language: Language) -> String {
        localize(self.texts(metadata).1, metadata, language)
    }

    /// Returns the hint for the command line, including the command to run.
    #[must_use]
    pub fn cli_hint(&self, metadata: &Metadata) -> Texts<String> {
        Texts::from_fn(|language| match (self.hint(metadata, language), self.command) {
            (hint, "") => hint,
            (hint, command) => format!("{hint}: {}", fill_template(command, metadata, language)),
        })
    }

    /// Strips the hint from a server's message, so that [`Reason::cli_hint`] can replace it.
    #[must_use]
    pub fn strip_hint<'a>(&self, message: &'a str, metadata: &Metadata) -> &'a str {
        [Language::Es, Language::En]
            .iter()
            .find_map(|language| {
                message.strip_suffix(&*to_sentence(&self.hint(metadata, *language)))
            })
            .map_or(message, str::trim_end)
    }
}

/// Formats, in both languages, the message about a problem in a user-supplied file. `name` selects
/// the message in `table/problems.rs`; an unknown name is returned unchanged.
#[must_use]
pub fn file_problem_message(name: &str, metadata: &[(&str, &str)]) -> Texts<String> {
    let metadata: Metadata =
        metadata.iter().map(|(key, value)| ((*key).into(), (*value).into())).collect();
    let text = table::phrase("problem", name);
    Texts::from_fn(|language| {
        text.map_or_else(|| name.to_owned(), |text| localize(text, &metadata, language))
    })
}

/// Formats a message whose variables are keys of `metadata`.
fn localize(message: Message, metadata: &Metadata, language: Language) -> String {
    let keys = message.variables(language);
    let values: Vec<_> = keys.iter().map(|key| localized_value(key, metadata, language)).collect();
    let arguments: Vec<_> = keys
        .into_iter()
        .zip(&values)
        .map(|(key, value)| (key, value as &dyn i18n::Argument))
        .collect();
    language.localize_with(message, &arguments)
}

/// Returns the metadata value under `key` for use in a message: its localised phrase if it has one,
/// otherwise the raw value. A missing key counts as an empty value.
fn localized_value<'a>(key: &str, metadata: &'a Metadata, language: Language) -> &'a str {
    let value = metadata.get(key).map_or("", String::as_str);
    table::phrase(key, value).map_or(value, |word| word.into_language(language))
}

/// Replaces the `{keys}` in a template with their values.
fn fill_template(text: &str, metadata: &Metadata, language: Language) -> String {
    let mut filled = String::new();
    let mut rest = text;
    while let Some((before, (key, after))) =
        rest.split_once('{').and_then(|(before, rest)| Some((before, rest.split_once('}')?)))
    {
        filled += before;
        filled += localized_value(key, metadata, language);
        rest = after;
    }
    filled + rest
}

/// Capitalises a phrase and appends a full stop.
fn to_sentence(phrase: &str) -> String {
    let mut characters = phrase.chars();
    let first = characters.next().into_iter().flat_map(char::to_uppercase);
    first.chain(characters).chain(['.']).collect()
}

#[cfg(test)]
mod tests;
