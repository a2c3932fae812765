//! Message ids, their arguments, and localization.

use crate::{Argument, Arguments, Language, Texts, embedded};

/// A message of the catalogue, in no particular language yet. Created by [`t!`](crate::t).
///
/// An id that is not in the catalogue is displayed as itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Message(&'static str);

impl Message {
    /// Creates a message from its id. Use [`t!`](crate::t) instead: the catalogue's test finds the
    /// ids in use by searching for that macro.
    #[doc(hidden)]
    #[must_use]
    pub const fn new(id: &'static str) -> Self {
        Self(id)
    }

    /// Looks up an id that is only known at run time.
    #[must_use]
    pub fn find(id: &str) -> Option<Self> {
        embedded::bundle(id, Language::default())?.id(id).map(Self)
    }

    /// Returns the id that identifies this message in the Fluent files.
    #[must_use]
    pub const fn id(self) -> &'static str {
        self.0
    }

    /// The text of a message that has no variables.
    #[must_use]
    pub fn into_language(self, language: Language) -> &'static str {
        embedded::bundle(self.0, language).and_then(|bundle| bundle.text(self.0)).unwrap_or(self.0)
    }

    /// The text of a message that has no variables, in every language.
    #[must_use]
    pub fn texts(self) -> Texts<&'static str> {
        Texts::from_fn(|language| self.into_language(language))
    }

    /// Formats the message in every language.
    #[must_use]
    pub fn with(self, arguments: &Arguments<'_>) -> Texts<String> {
        Texts::from_fn(|language| language.localize_with(self, arguments))
    }

    /// The names of the variables that the message uses in `language`.
    #[must_use]
    pub fn variables(self, language: Language) -> Vec<&'static str> {
        embedded::bundle(self.0, language).map_or_else(Vec::new, |bundle| bundle.variables(self.0))
    }
}

impl From<Message> for Texts<String> {
    fn from(message: Message) -> Self {
        message.with(&[])
    }
}

impl Argument for Message {
    fn render(&self, language: Language) -> String {
        self.into_language(language).to_owned()
    }
}

/// Something that selects a language: a [`Language`], or a request that carries one.
pub trait Localize {
    /// The text of a message that has no variables.
    fn localize(&self, message: Message) -> &'static str;

    /// Formats a message.
    fn localize_with(&self, message: Message, arguments: &Arguments<'_>) -> String;

    /// Returns `self`. The [`t!`](crate::t) macro calls this method so that it can accept either a
    /// value or a reference, since a method call borrows its receiver automatically.
    #[doc(hidden)]
    fn as_localizer(&self) -> &Self {
        self
    }
}

impl Localize for Language {
    fn localize(&self, message: Message) -> &'static str {
        message.into_language(*self)
    }

    fn localize_with(&self, Message(id): Message, arguments: &Arguments<'_>) -> String {
        let bundle = embedded::bundle(id, *self);
        bundle.and_then(|bundle| bundle.format(id, arguments, *self)).unwrap_or_else(|| id.into())
    }
}
