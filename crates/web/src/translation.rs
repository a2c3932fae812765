//! Additional languages, which an operator can add without rebuilding.

use i18n::{Language, Message, Texts, t};
use serde::Deserialize;
use std::collections::BTreeMap;

/// The Spanish texts of release 01c256d, each mapped to its current message ID. Translations in
/// TOML use these texts as keys, so the texts must never change; only the message IDs may. A row is
/// removed together with its message, and a translation of that text is then ignored.
const RELEASED_TEXTS: &str = include_str!("released_texts.tsv");

/// One additional language of the web UI. Missing texts fall back to Spanish.
#[derive(Debug)]
pub struct Translation {
    /// The BCP 47 language tag, such as `nah`.
    pub tag: String,
    /// The language's name in that language.
    pub name: String,
    /// The translated messages, keyed by the message IDs of the built-in catalogue.
    pub(crate) bundle: &'static i18n::Bundle,
    /// The translations from a TOML file, keyed by Spanish text. They are used for displayed values
    /// that have no message ID.
    texts: BTreeMap<String, &'static str>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct TranslationFile {
    tag: String,
    name: String,
    texts: BTreeMap<String, String>,
}

impl Translation {
    /// Parses a translation in TOML, keyed by the Spanish texts in [`RELEASED_TEXTS`]. Call it only
    /// at start-up, because the texts are never freed.
    ///
    /// # Errors
    /// Returns a description of what is wrong with the file.
    pub fn parse(text: &str) -> Result<Self, Texts<String>> {
        let TranslationFile { tag, name, texts } = i18n::from_toml(text, &[])?;
        let placeholders = |text: &str| text.matches("{}").count();
        if let Some((text, _)) =
            texts.iter().find(|(a, b)| placeholders(a) != placeholders(b) || b.is_empty())
        {
            return Err(t!("config-translation-empty-different", text));
        }
        let bundle = build_bundle(to_fluent(&texts))?;
        let texts = texts.into_iter().map(|(spanish, custom)| (spanish, &*custom.leak())).collect();
        Self { tag, name, bundle, texts }.validate()
    }

    /// Parses a translation in Fluent. The file must define `language-tag` and `language-name`, and
    /// may define any messages of the built-in catalogue. Unknown IDs are ignored, so that one file
    /// serves several releases.
    ///
    /// # Errors
    /// Returns a description of what is wrong with the file.
    pub fn parse_fluent(text: &str) -> Result<Self, Texts<String>> {
        let bundle = build_bundle(text.to_owned())?;
        for message in bundle.ids().filter_map(Message::find) {
            let id = message.id();
            let known_variables = message.variables(Language::Es);
            if let Some(name) =
                bundle.variables(id).iter().find(|name| !known_variables.contains(name))
            {
                return Err(t!("config-message-no-variable", id, name));
            }
        }
        let tag = bundle.text("language-tag").unwrap_or_default().to_owned();
        let name = bundle.text("language-name").unwrap_or_default().to_owned();
        Self { tag, name, bundle, texts: BTreeMap::new() }.validate()
    }

    fn validate(self) -> Result<Self, Texts<String>> {
        let is_part = |part: &str| {
            (2..=8).contains(&part.len()) && part.bytes().all(|entry| entry.is_ascii_alphanumeric())
        };
        if !self.tag.split('-').all(is_part)
            || self.name.trim().is_empty()
            || Language::from_tag(&self.tag).is_some()
        {
            return Err(t!("config-tag-must-bcp-47").into());
        }
        let months = self.bundle.text(t!("web-january-february-march").id());
        if months.is_some_and(|months| months.split(' ').count() != 12) {
            return Err(t!("config-months-must-twelve-words").into());
        }
        Ok(self)
    }

    /// Returns the translation of a Spanish text.
    pub fn get(&self, spanish: &str) -> Option<&'static str> {
        self.texts.get(spanish).copied()
    }
}

fn build_bundle(source: String) -> Result<&'static i18n::Bundle, Texts<String>> {
    let bundle = i18n::Bundle::parse(source).map_err(|error| match error {
        i18n::SyntaxError::InvalidLine(line) => t!("config-line-not-valid-fluent", line),
        i18n::SyntaxError::DuplicateId(id) => t!("config-message-defined-twice", id),
    })?;
    Ok(Box::leak(Box::new(bundle)))
}

/// The rows of [`RELEASED_TEXTS`]: a Spanish text, its message, and the variable of each `{}`.
fn released_texts() -> impl Iterator<Item = (&'static str, &'static str, Vec<&'static str>)> {
    RELEASED_TEXTS.lines().filter(|line| !line.starts_with('#')).filter_map(|line| {
        let mut cells = line.split('\t');
        Some((cells.next()?, cells.next()?, cells.collect()))
    })
}

/// Converts translations that are keyed by released Spanish texts to Fluent source.
fn to_fluent(texts: &BTreeMap<String, String>) -> String {
    let mut messages = BTreeMap::new();
    for (spanish, id, variables) in released_texts() {
        // For a `word-*` message, also look for a translation of the capitalised text, since that
        // is how most pages show it.
        let capitalized =
            || if id.starts_with("word-") { texts.get(&capitalize(spanish)) } else { None };
        let Some(translated) = texts.get(spanish).or_else(capitalized) else { continue };
        let mut variables = variables.into_iter();
        let parts = translated.split("{}").map(|part| {
            let escaped = part
                .replace('\\', "\\\\")
                .replace('"', "\\\"")
                .replace('\n', "\\u000A")
                .replace('\r', "\\u000D");
            let variable = variables.next().map(|name| format!("{{${name}}}"));
            format!("{{\"{escaped}\"}}{}", variable.unwrap_or_default())
        });
        messages.insert(id, format!("{id} = {}\n", parts.collect::<String>()));
    }
    messages.into_values().collect()
}

/// Capitalises the first letter of a text.
pub fn capitalize(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn toml(texts: &str) -> Translation {
        Translation::parse(&format!("tag = 'nah'\nname = 'Náhuatl'\n[texts]\n{texts}")).unwrap()
    }

    fn fluent(messages: &str) -> Result<Translation, Texts<String>> {
        let head = "language-tag = nah\nlanguage-name = Náhuatl";
        Translation::parse_fluent(&format!("{head}\n{messages}\n"))
    }

    #[test]
    fn every_released_text_maps_to_a_message_with_the_same_variables() {
        assert_eq!(released_texts().count(), 970, "a row leaves only with its message");
        for (spanish, id, mut variables) in released_texts() {
            let message = Message::find(id).unwrap_or_else(|| panic!("{id} does not exist"));
            assert_eq!(spanish.matches("{}").count(), variables.len(), "{id}");
            variables.sort_unstable();
            assert_eq!(variables, message.variables(Language::Es), "{id}");
        }
    }

    #[test]
    fn a_toml_translation_is_keyed_by_released_texts() {
        let custom = toml("'Folio {}' = \" \\\"N\\\" {\\\\} {}\\n\"\nApartado = 'Tlapia'");
        let folio =
            custom.bundle.format(t!("web-auditor-booking-id").id(), &[("id", &7)], Language::Es);
        assert_eq!(folio.unwrap(), " \"N\" {\\} 7\n");
        assert_eq!(custom.bundle.text("word-commitment-status-held"), Some("Tlapia"));
        assert_eq!(custom.bundle.text("word-commitment-status-booked"), None);
    }

    #[test]
    fn a_fluent_translation_is_keyed_by_ids() {
        let id = t!("web-auditor-booking-id").id();
        let custom = fluent(&format!("{id} = N {{ $id }}\nfrom-another-release = x")).unwrap();
        assert_eq!((&*custom.tag, &*custom.name), ("nah", "Náhuatl"));
        assert_eq!(custom.bundle.format(id, &[("id", &7)], Language::Es).unwrap(), "N 7");
    }

    #[test]
    fn an_invalid_fluent_translation_is_rejected() {
        for (messages, expected) in [
            (format!("{} = {{ $other }}", t!("web-auditor-booking-id").id()), "$other"),
            (format!("{} = one two", t!("web-january-february-march").id()), "twelve"),
            ("not Fluent".to_owned(), "line 3"),
            ("language-tag = yua".to_owned(), "language-tag"),
        ] {
            let error = fluent(&messages).unwrap_err().en;
            assert!(error.contains(expected), "{error}");
        }
        assert!(Translation::parse_fluent("").unwrap_err().en.contains("BCP 47"));
    }
}
