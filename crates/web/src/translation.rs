//! Additional languages, which an operator can add without rebuilding.

use i18n::{Language, Message, Texts, t};

/// One additional language of the web UI. Missing texts fall back to Spanish.
#[derive(Debug)]
pub struct Translation {
    /// The BCP 47 language tag, such as `nah`.
    pub tag: String,
    /// The language's name in that language.
    pub name: String,
    /// The translated messages, keyed by the message IDs of the built-in catalogue.
    pub(crate) bundle: &'static i18n::Bundle,
}

impl Translation {
    /// Parses a translation in Fluent. The file must define `language-tag` and `language-name`, and
    /// may define any messages of the built-in catalogue. Unknown IDs are ignored, so that one file
    /// serves several releases. Call it only at start-up, because the texts are never freed.
    ///
    /// # Errors
    /// Returns a description of what is wrong with the file.
    pub fn parse(text: &str) -> Result<Self, Texts<String>> {
        let bundle = build_bundle(text.to_owned())?;
        for message in bundle.ids().filter_map(Message::find) {
            let id = message.id();
            let known_variables = message.variables(Language::Es);
            if let Some(name) =
                bundle.variables(id).iter().find(|name| !known_variables.contains(name))
            {
                return Err(t!("config-unknown-message-variable", id, name));
            }
        }
        let tag = bundle.text("language-tag").unwrap_or_default().to_owned();
        let name = bundle.text("language-name").unwrap_or_default().to_owned();
        Self { tag, name, bundle }.validate()
    }

    fn validate(self) -> Result<Self, Texts<String>> {
        let is_part = |part: &str| {
            (2..=8).contains(&part.len()) && part.bytes().all(|entry| entry.is_ascii_alphanumeric())
        };
        if !self.tag.split('-').all(is_part)
            || self.name.trim().is_empty()
            || Language::from_tag(&self.tag).is_some()
        {
            return Err(t!("config-invalid-language-tag").into());
        }
        let months = self.bundle.text(t!("web-january-february-march").id());
        if months.is_some_and(|months| months.split(' ').count() != 12) {
            return Err(t!("config-invalid-month-names").into());
        }
        Ok(self)
    }
}

fn build_bundle(source: String) -> Result<&'static i18n::Bundle, Texts<String>> {
    let bundle = i18n::Bundle::parse(source).map_err(|error| match error {
        i18n::SyntaxError::InvalidLine(line) => t!("config-invalid-fluent-line", line),
        i18n::SyntaxError::DuplicateId(id) => t!("config-message-defined-twice", id),
    })?;
    Ok(Box::leak(Box::new(bundle)))
}

/// Capitalises the first letter of a text.
pub fn capitalize(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn fluent(messages: &str) -> Result<Translation, Texts<String>> {
        let head = "language-tag = nah\nlanguage-name = Náhuatl";
        Translation::parse(&format!("{head}\n{messages}\n"))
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
        assert!(Translation::parse("").unwrap_err().en.contains("BCP 47"));
    }
}
