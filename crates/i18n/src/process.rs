//! Selection of the process's language, which defaults to Spanish.

use crate::Message;
use std::cell::Cell;
use std::sync::OnceLock;

use crate::Language;

/// Returns the language of the first setting that names a supported language, or Spanish if none
/// does. The locales `C` and `POSIX` are skipped, because they do not specify a language.
fn choose_language<'a>(settings: impl IntoIterator<Item = Option<&'a str>>) -> Language {
    settings.into_iter().flatten().find_map(Language::from_tag).unwrap_or_default()
}

static CURRENT: OnceLock<Language> = OnceLock::new();

/// Initialises the process's language from its arguments and environment. Call it before any
/// output, because help texts are built while the arguments are still being parsed.
pub fn init(arguments: &[String]) -> Language {
    let flag_value = |flag: &str| {
        arguments.iter().enumerate().find_map(|(index, argument)| {
            let rest = argument.strip_prefix(flag)?;
            match rest.strip_prefix('=') {
                Some(value) => Some(value.to_owned()),
                None if rest.is_empty() => arguments.get(index + 1).cloned(),
                None => None,
            }
        })
    };
    let variable = |name: &str| std::env::var(name).ok().filter(|value| !value.is_empty());
    let settings = [
        flag_value("--lang"),
        variable("CUPO_LANG"),
        variable("LC_ALL"),
        variable("LC_MESSAGES"),
        variable("LANG"),
    ];
    *CURRENT.get_or_init(|| choose_language(settings.iter().map(Option::as_deref)))
}

/// Returns the language chosen by [`init`], or Spanish before that call.
#[must_use]
pub fn current() -> Language {
    THREAD_LANGUAGE.get().or_else(|| CURRENT.get().copied()).unwrap_or_default()
}

/// Builds a value as if the process had this language.
pub fn with_language<T>(language: Language, build: impl FnOnce() -> T) -> T {
    let previous = THREAD_LANGUAGE.replace(Some(language));
    let value = build();
    THREAD_LANGUAGE.set(previous);
    value
}

/// Returns a message's text in the process's language.
#[must_use]
pub fn localize(message: Message) -> &'static str {
    if IS_TRANSLATING.get() { message.into_language(current()) } else { message.id() }
}

thread_local! {
    static THREAD_LANGUAGE: Cell<Option<Language>> = const { Cell::new(None) };
    static IS_TRANSLATING: Cell<bool> = const { Cell::new(true) };
}

/// Builds a value whose texts will not be shown. Within `build`, [`localize`] returns message IDs
/// and loads no Fluent file.
pub fn without_translation<T>(build: impl FnOnce() -> T) -> T {
    let previous = IS_TRANSLATING.replace(false);
    let value = build();
    IS_TRANSLATING.set(previous);
    value
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn translation_resumes_after_it_was_skipped() {
        let usage = || localize(Message::new("help-usage"));
        assert_eq!(without_translation(usage), "help-usage");
        assert_eq!(usage(), "Uso");
    }

    #[test]
    fn first_setting_with_a_language_wins() {
        #[track_caller]
        fn assert_chosen_language(settings: &[Option<&str>], expected: Language) {
            assert_eq!(choose_language(settings.iter().copied()), expected, "{settings:?}");
        }
        assert_chosen_language(&[], Language::Es);
        assert_chosen_language(&[None, None], Language::Es);
        assert_chosen_language(&[Some("C"), Some("POSIX")], Language::Es);
        assert_chosen_language(&[Some("en")], Language::En);
        assert_chosen_language(&[None, Some("en_US.UTF-8"), Some("es_MX.UTF-8")], Language::En);
        assert_chosen_language(&[Some("es"), Some("en_US.UTF-8")], Language::Es);
        assert_chosen_language(&[Some("C.UTF-8"), Some("en_GB")], Language::En);
        assert_chosen_language(&[Some("fr_FR.UTF-8")], Language::Es);
        assert_chosen_language(&[Some("ñ"), Some("e")], Language::Es);
    }
}
