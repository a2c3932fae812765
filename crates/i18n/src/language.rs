//! The two languages of user-facing text.

/// A supported language. Every text exists in each.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Language {
    /// Mexican Spanish, the default.
    #[default]
    Es,
    /// English.
    En,
}

/// One message in every language. Adding a language here causes a compile error in every message
/// that lacks it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Texts<T> {
    /// Spanish.
    pub es: T,
    /// English.
    pub en: T,
}

impl<T> Texts<T> {
    /// Returns the text in `language`.
    pub fn into_language(self, language: Language) -> T {
        match language {
            Language::Es => self.es,
            Language::En => self.en,
        }
    }

    /// Borrows the text in `language`.
    pub const fn get(&self, language: Language) -> &T {
        match language {
            Language::Es => &self.es,
            Language::En => &self.en,
        }
    }

    /// Transforms the text of each language in the same way.
    pub fn map<U>(self, transform: impl Fn(T) -> U) -> Texts<U> {
        Texts { es: transform(self.es), en: transform(self.en) }
    }

    /// Builds the text for each language.
    pub fn from_fn(make: impl Fn(Language) -> T) -> Self {
        Self { es: make(Language::Es), en: make(Language::En) }
    }
}

impl Texts<String> {
    /// Uses the same text for every language. For text that is not translated, such as a file name
    /// or a library's error message.
    pub fn untranslated(text: impl std::fmt::Display) -> Self {
        let text = text.to_string();
        Self { es: text.clone(), en: text }
    }
}

impl Language {
    /// Returns the two-letter language code that the `--lang` option accepts.
    #[must_use]
    pub const fn code(self) -> &'static str {
        match self {
            Self::Es => "es",
            Self::En => "en",
        }
    }

    /// Returns the BCP 47 tag used in requests and responses.
    #[must_use]
    pub const fn tag(self) -> &'static str {
        match self {
            Self::Es => "es-MX",
            Self::En => "en",
        }
    }

    /// Parses the language at the start of a tag such as `en-GB` or `es_MX.UTF-8`.
    #[must_use]
    pub fn from_tag(tag: &str) -> Option<Self> {
        match tag.get(..2)?.to_ascii_lowercase().as_str() {
            "es" => Some(Self::Es),
            "en" => Some(Self::En),
            _ => None,
        }
    }
}
