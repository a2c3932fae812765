//! Values for the variables of a message.

use crate::{Language, Texts};
use std::fmt::Display;

/// The value of a variable: anything that implements `Display`, or another localized text.
///
/// Numbers are printed exactly as Rust prints them. A whole number also selects a plural form.
pub trait Argument {
    /// The value as it appears in a text in `language`.
    fn render(&self, language: Language) -> String;
}

/// The values of a message's variables, by name.
pub type Arguments<'a> = [(&'a str, &'a dyn Argument)];

impl<T: Display + ?Sized> Argument for T {
    fn render(&self, _: Language) -> String {
        self.to_string()
    }
}

impl<T: Display> Argument for Texts<T> {
    fn render(&self, language: Language) -> String {
        self.get(language).to_string()
    }
}

impl<T: Display> Argument for &Texts<T> {
    fn render(&self, language: Language) -> String {
        (**self).render(language)
    }
}
