//! Localised explanations of usage errors.

use super::mistake::Mistake;
use clap::error::{ContextKind, ContextValue, ErrorKind};
use errors::Exit;
use errors::{Explain, Explanation};
use i18n::t;
use i18n::{Language, Texts};
use input::files::unrepeated;

/// Translates the few fixed words that clap adds to help texts.
#[must_use]
pub fn translated_help(text: &str, language: Language) -> String {
    text.replace("[OPTIONS]", t!(language, "usage-options"))
        .replace("[default: ", t!(language, "usage-default"))
}

impl Explain for Mistake {
    fn explain(&self) -> Explanation {
        match self {
            Self::Grammar(error) => explain_grammar(error),
            Self::Ignored { option, beside } => Explanation::new(
                Exit::Usage,
                "ARGUMENTS_CONFLICT",
                t!("usage-not-go", option, beside),
                t!("usage-no-effect-refused"),
                t!("usage-leave-out-change", option, beside),
            ),
            Self::SameNumber { node } => Explanation::new(
                Exit::Usage,
                "ARGUMENTS_CONFLICT",
                t!("usage-dead-node-same", node),
                t!("usage-node-lost-data-voted"),
                t!("usage-give-new-node-number"),
            ),
            Self::Time(error) => {
                let texts = error.texts();
                Explanation::new(
                    Exit::Usage,
                    "INVALID_VALUE",
                    t!("usage-time-not-clear"),
                    texts,
                    t!("usage-write-like-give-near"),
                )
            }
            Self::Backwards { from, until } => Explanation::new(
                Exit::Usage,
                "INVALID_VALUE",
                t!("usage-until-not-after", until, from),
                Texts::default(),
                t!("usage-give-later-until-none"),
            ),
        }
    }
}

/// Explains a clap error.
fn explain_grammar(error: &clap::Error) -> Explanation {
    let context = |kind: ContextKind| match error.get(kind) {
        Some(ContextValue::String(text)) => text.clone(),
        Some(ContextValue::Strings(texts)) => texts.join(", "),
        Some(other) => other.to_string(),
        None => String::new(),
    };
    let argument = context(ContextKind::InvalidArg);
    let value = unrepeated(context(ContextKind::InvalidValue));
    let (reason, what) = match error.kind() {
        ErrorKind::UnknownArgument => ("UNKNOWN_ARGUMENT", t!("usage-unknown-argument", argument)),
        ErrorKind::InvalidSubcommand => {
            let named = context(ContextKind::InvalidSubcommand);
            ("UNKNOWN_COMMAND", t!("usage-unknown-command", named))
        }
        ErrorKind::MissingSubcommand | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand => {
            ("COMMAND_MISSING", t!("usage-command-missing").into())
        }
        ErrorKind::MissingRequiredArgument => {
            ("ARGUMENT_MISSING", t!("usage-argument-missing", argument))
        }
        ErrorKind::ArgumentConflict => {
            let prior = context(ContextKind::PriorArg);
            ("ARGUMENTS_CONFLICT", t!("usage-not-go-2", argument, prior))
        }
        ErrorKind::InvalidValue if value.is_empty() => {
            ("VALUE_MISSING", t!("usage-needs-value", argument))
        }
        ErrorKind::InvalidValue | ErrorKind::ValueValidation => {
            ("INVALID_VALUE", t!("usage-not-valid", value, argument))
        }
        _ => ("USAGE", t!("usage-command-not-written").into()),
    };
    let why = why(error, &context(ContextKind::ValidValue));
    Explanation::new(Exit::Usage, reason, what, why, remedy(error))
}

/// Returns the accepted values or, if there is no such list, the parser's error message.
fn why(error: &clap::Error, valid: &str) -> Texts<String> {
    use std::error::Error;
    if !valid.is_empty() {
        return t!("usage-takes-valid", valid);
    }
    cause(&error.source().map(ToString::to_string).unwrap_or_default())
}

/// Translates the errors of the standard number and address parsers. Other messages are already in
/// the process's language.
fn cause(said: &str) -> Texts<String> {
    if let Some((_, bounds)) = said.split_once(" is not in ")
        && let Some((least, most)) = bounds.split_once("..")
    {
        return match most.trim_start_matches('=') {
            "" => t!("usage-least-more", least),
            most => t!("usage-goes-least-most", least, most),
        };
    }
    match said {
        "invalid digit found in string" | "cannot parse integer from empty string" => {
            t!("usage-whole-number-expected-0").into()
        }
        "number too large to fit in target type" => t!("usage-too-large").into(),
        "invalid socket address syntax" => t!("usage-ip-address-port-expected").into(),
        said => Texts::same(said),
    }
}

fn remedy(error: &clap::Error) -> Texts<String> {
    let suggested =
        [ContextKind::SuggestedArg, ContextKind::SuggestedSubcommand, ContextKind::SuggestedValue]
            .into_iter()
            .find_map(|kind| match error.get(kind)? {
                ContextValue::String(text) => Some(text.clone()),
                ContextValue::Strings(texts) => texts.first().cloned(),
                _ => None,
            });
    match suggested {
        Some(text) => t!("usage-mean-text", text),
        None => t!("usage-same-command-help-shows").into(),
    }
}
