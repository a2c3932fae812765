//! Further languages, which an operator adds without another program.

use serde::Deserialize;
use std::collections::BTreeMap;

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
        if !tag.split('-').all(is_part) || name.trim().is_empty() {
            let es = "tag es un código BCP 47 como nah, y name no queda vacío";
            return Err(
                [es, "tag is a BCP 47 code like nah, and name is not empty"].map(Into::into)
            );
        }
        let gaps = |text: &str| text.matches("{}").count();
        if let Some((text, _)) = texts.iter().find(|(a, b)| gaps(a) != gaps(b) || b.is_empty()) {
            let es = format!("la traducción de «{text}» está vacía o no tiene los mismos {{}}");
            return Err([es, format!("the translation of “{text}” is empty, or has other {{}}")]);
        }
        let texts = texts.into_iter().map(|(spanish, own)| (spanish, &*own.leak())).collect();
        Ok(Self { tag, name, texts })
    }

    /// What stands for a Spanish text.
    pub fn of(&self, spanish: &str) -> Option<&'static str> {
        self.texts.get(spanish).copied()
    }
}
