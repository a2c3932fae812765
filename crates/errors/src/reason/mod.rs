//! A catalogue entry, and the formatting of its messages.

pub(crate) mod table;

use crate::{Code, Exit};
use i18n::{Language, Texts};
use i18n::{Localize, Message};
use std::collections::BTreeMap;
use std::time::Duration;

/// An error's metadata, under its public keys. Message templates refer to the keys in braces.
pub type Facts = BTreeMap<String, String>;

/// The catalogue entry for one error reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reason {
    /// The public number.
    pub number: i32,
    /// The public name, without the prefix `ERROR_REASON_`.
    pub name: &'static str,
    /// The gRPC status code.
    pub code: Code,
    /// The CLI's exit status.
    pub exit: Exit,
    /// The delay after which the same request may be retried. Set only if nothing was decided and a
    /// retry can help.
    pub again: Option<Duration>,
    /// The template that describes the error.
    pub what: Message,
    /// The template that explains how to fix it.
    pub remedy: Message,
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
    pub fn of(number: i32) -> &'static Self {
        let known = |number| Self::all().find(|reason| reason.number == number);
        known(number).or_else(|| known(0)).expect("the table has an entry for 0")
    }

    /// Returns whether the error is final, so that the same request would fail again. This covers
    /// ledger rejections and invalid requests.
    #[must_use]
    pub const fn settles(&self) -> bool {
        self.number > 0 && self.number <= 200
    }

    /// Returns the full user-facing message: the description, followed by the hint.
    #[must_use]
    pub fn told(&self, facts: &Facts, language: Language) -> String {
        let told = sentence(&self.what(facts, language));
        // A nested problem message already includes its own hint.
        if self.what.variables(language).contains(&"problem") {
            return told;
        }
        format!("{told} {}", sentence(&self.remedy(facts, language)))
    }

    /// Returns the description of the error.
    #[must_use]
    pub fn what(&self, facts: &Facts, language: Language) -> String {
        localize(self.what, facts, language)
    }

    /// Returns the hint on how to fix the error.
    #[must_use]
    pub fn remedy(&self, facts: &Facts, language: Language) -> String {
        localize(self.remedy, facts, language)
    }

    /// Returns the hint for the command line, including the command to run.
    #[must_use]
    pub fn remedy_here(&self, facts: &Facts) -> Texts<String> {
        Texts::each(|language| match (self.remedy(facts, language), self.command) {
            (remedy, "") => remedy,
            (remedy, command) => format!("{remedy}: {}", fill(command, facts, language)),
        })
    }

    /// Strips the hint from a server's message, so that [`Reason::remedy_here`] can replace it.
    #[must_use]
    pub fn without_remedy<'a>(&self, told: &'a str, facts: &Facts) -> &'a str {
        [Language::Es, Language::En]
            .iter()
            .find_map(|language| told.strip_suffix(&*sentence(&self.remedy(facts, *language))))
            .map_or(told, str::trim_end)
    }
}

/// Formats the input problem `name` from `table/problems.rs` in both languages. An unknown name is
/// returned unchanged.
#[must_use]
pub fn problem(name: &str, facts: &[(&str, &str)]) -> Texts<String> {
    let facts: Facts = facts.iter().map(|(key, fact)| ((*key).into(), (*fact).into())).collect();
    let text = table::word("problem", name);
    Texts::each(|language| {
        text.map_or_else(|| name.to_owned(), |text| localize(text, &facts, language))
    })
}

/// Formats a message whose variables are keys of `facts`.
fn localize(message: Message, facts: &Facts, language: Language) -> String {
    let keys = message.variables(language);
    let values: Vec<_> = keys.iter().map(|key| fact(key, facts, language)).collect();
    let arguments: Vec<_> = keys
        .into_iter()
        .zip(&values)
        .map(|(key, value)| (key, value as &dyn i18n::Argument))
        .collect();
    language.localize_with(message, &arguments)
}

/// The value under `key` as it appears in a sentence; empty if there is none.
fn fact<'a>(key: &str, facts: &'a Facts, language: Language) -> &'a str {
    let value = facts.get(key).map_or("", String::as_str);
    table::word(key, value).map_or(value, |word| word.into_language(language))
}

/// Replaces the `{keys}` in a template with their values.
fn fill(text: &str, facts: &Facts, language: Language) -> String {
    let (mut filled, mut rest) = (String::new(), text);
    while let Some((before, (key, after))) =
        rest.split_once('{').and_then(|(before, rest)| Some((before, rest.split_once('}')?)))
    {
        filled += before;
        filled += fact(key, facts, language);
        rest = after;
    }
    filled + rest
}

/// Capitalises a phrase and appends a full stop.
fn sentence(phrase: &str) -> String {
    let mut letters = phrase.chars();
    let first = letters.next().into_iter().flat_map(char::to_uppercase);
    first.chain(letters).chain(['.']).collect()
}

#[cfg(test)]
mod tests;
