//! One row of the table, and the sentences made of it.

pub(crate) mod table;

use crate::{Code, Exit};
use i18n::{Language, Texts};
use i18n::{Localize, Message};
use std::collections::BTreeMap;
use std::time::Duration;

/// What is told beside a reason, by its published keys. Texts name them in braces.
pub type Facts = BTreeMap<String, String>;

/// Everything there is to say of a reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reason {
    /// Its published number.
    pub number: i32,
    /// Its published name, without the prefix `ERROR_REASON_`.
    pub name: &'static str,
    /// The gRPC status code.
    pub code: Code,
    /// The status with which a command ends.
    pub exit: Exit,
    /// When the same request may be sent again, where that helps: nothing was decided.
    pub again: Option<Duration>,
    /// What happened.
    pub what: Message,
    /// What to do.
    pub remedy: Message,
    /// The command or the options that do it; empty where there are none.
    pub command: &'static str,
}

impl Reason {
    /// Every reason.
    pub fn all() -> impl Iterator<Item = &'static Self> {
        table::all()
    }

    /// The reason with this published number; `UNSPECIFIED` for one of a version to come.
    #[must_use]
    pub fn of(number: i32) -> &'static Self {
        let known = |number| Self::all().find(|reason| reason.number == number);
        known(number).or_else(|| known(0)).expect("the table has a row for 0")
    }

    /// Whether the cluster decided, and will not decide otherwise about the same request: its own
    /// refusals, and requests that cannot be read.
    #[must_use]
    pub const fn settles(&self) -> bool {
        self.number > 0 && self.number <= 200
    }

    /// What happened and what to do, as a server tells people.
    #[must_use]
    pub fn told(&self, facts: &Facts, language: Language) -> String {
        let told = sentence(&self.what(facts, language));
        // What went wrong below says what to do itself.
        if self.what.variables(language).contains(&"problem") {
            return told;
        }
        format!("{told} {}", sentence(&self.remedy(facts, language)))
    }

    /// What happened.
    #[must_use]
    pub fn what(&self, facts: &Facts, language: Language) -> String {
        localize(self.what, facts, language)
    }

    /// What to do.
    #[must_use]
    pub fn remedy(&self, facts: &Facts, language: Language) -> String {
        localize(self.remedy, facts, language)
    }

    /// What to do on the command line.
    #[must_use]
    pub fn remedy_here(&self, facts: &Facts) -> Texts<String> {
        Texts::each(|language| match (self.remedy(facts, language), self.command) {
            (remedy, "") => remedy,
            (remedy, command) => format!("{remedy}: {}", fill(command, facts, language)),
        })
    }

    /// What a server told, without the remedy that [`Reason::remedy_here`] gives.
    #[must_use]
    pub fn without_remedy<'a>(&self, told: &'a str, facts: &Facts) -> &'a str {
        [Language::Es, Language::En]
            .iter()
            .find_map(|language| told.strip_suffix(&*sentence(&self.remedy(facts, *language))))
            .map_or(told, str::trim_end)
    }
}

/// What is wrong with something that was given, by its name in `table/problems.rs`, in both
/// languages; a name that is not there is told as it is.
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

/// A text with what its `{keys}` stand for.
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

/// A phrase as a sentence.
fn sentence(phrase: &str) -> String {
    let mut letters = phrase.chars();
    let first = letters.next().into_iter().flat_map(char::to_uppercase);
    first.chain(letters).chain(['.']).collect()
}

#[cfg(test)]
mod tests;
