//! The error for a value that cannot be parsed.

use std::borrow::Cow;
use std::fmt;
use terminal::language::{self, Texts};

/// What is wrong with a value, in both languages.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ValueError(pub Texts<Cow<'static, str>>);

impl ValueError {
    /// It in both languages, whichever is spoken.
    #[must_use]
    pub fn texts(&self) -> Texts<String> {
        Texts { es: self.0.es.to_string(), en: self.0.en.to_string() }
    }
}

impl fmt::Display for ValueError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.texts().into_language(language::spoken()))
    }
}

impl std::error::Error for ValueError {}

/// A value that does not do, and what would.
pub const fn wrong(es: &'static str, en: &'static str) -> ValueError {
    ValueError(Texts { es: Cow::Borrowed(es), en: Cow::Borrowed(en) })
}
