//! Further languages, which an operator adds without another program.

use serde::Deserialize;
use std::collections::BTreeMap;
use terminal::language::Language;

/// The pages in one more language. What it does not have is shown in Spanish.
#[derive(Debug)]
pub struct Translation {
    /// Its tag by BCP 47, such as `nah`.
    pub tag: String,
    /// What its speakers call it.
    pub name: String,
    texts: BTreeMap<String, &'static str>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    tag: String,
    name: String,
    texts: BTreeMap<String, String>,
}

impl Translation {
    /// Reads a file's text, once at the start: its texts stay as long as the program's own.
    ///
    /// # Errors
    /// What is wrong, in Spanish and English.
    pub fn parse(text: &str) -> Result<Self, [String; 2]> {
        let File { tag, name, texts } =
            toml::from_str(text).map_err(|error| [error.to_string(), error.to_string()])?;
        let is_part = |part: &str| {
            (2..=8).contains(&part.len()) && part.bytes().all(|one| one.is_ascii_alphanumeric())
        };
        if !tag.split('-').all(is_part)
            || name.trim().is_empty()
            || Language::of_tag(&tag).is_some()
        {
            let es = "tag es un código BCP 47 como nah, ni es ni en, y name no queda vacío";
            return Err([es, "tag is a BCP 47 code like nah, not es or en, and name is not empty"]
                .map(Into::into));
        }
        let gaps = |text: &str| text.matches("{}").count();
        if let Some((text, _)) = texts.iter().find(|(a, b)| gaps(a) != gaps(b) || b.is_empty()) {
            let es = format!("la traducción de «{text}» está vacía o no tiene los mismos {{}}");
            return Err([es, format!("the translation of “{text}” is empty, or has other {{}}")]);
        }
        let months = texts.iter().find(|(spanish, _)| spanish.starts_with("enero febrero"));
        if months.is_some_and(|(_, own)| own.split(' ').count() != 12) {
            let es = "los meses son doce palabras; une con guion las de un mismo mes";
            let en = "the months are twelve words; join those of one month by a hyphen";
            return Err([es, en].map(Into::into));
        }
        let texts = texts.into_iter().map(|(spanish, own)| (spanish, &*own.leak())).collect();
        Ok(Self { tag, name, texts })
    }

    /// What stands for a Spanish text.
    pub fn of(&self, spanish: &str) -> Option<&'static str> {
        self.texts.get(spanish).copied()
    }
}
