//! Localised explanations of usage errors.

use super::validate::UsageError;
use clap::error::{ContextKind, ContextValue, ErrorKind};
use errors::{Exit, Explain, Explanation};
use i18n::{Language, Texts, t};
use input::files::redact_curp;

/// Translates the few fixed words that clap adds to help texts.
#[must_use]
pub fn translate_help(text: &str, language: Language) -> String {
    text.replace("[OPTIONS]", t!(language, "usage-options"))
        .replace("[default: ", t!(language, "usage-default"))
}

impl Explain for UsageError {
    fn explain(&self) -> Explanation {
        match self {
            Self::Clap(error) => explain_clap_error(error, remedy(error)),
            Self::UnknownName { error, hint } => explain_clap_error(error, hint.clone()),
            Self::IneffectiveOption { option, conflicts_with } => Explanation::new(
                Exit::Usage,
                "ARGUMENTS_CONFLICT",
                t!("usage-cannot-used", option, beside = conflicts_with),
                t!("usage-option-no-effect"),
                t!("usage-remove-change", option, beside = conflicts_with),
            ),
            Self::SameNodeId { node } => Explanation::new(
                Exit::Usage,
                "ARGUMENTS_CONFLICT",
                t!("usage-dead-node-same", node),
                t!("usage-node-lost-data-also"),
                t!("usage-give-new-node-id"),
            ),
            Self::AmbiguousTime(error) => Explanation::new(
                Exit::Usage,
                "INVALID_VALUE",
                t!("usage-time-until-ambiguous"),
                error.texts(),
                t!("usage-write-shown-pass-near"),
            ),
            Self::ReversedRange { from, until } => Explanation::new(
                Exit::Usage,
                "INVALID_VALUE",
                t!("usage-until-not-after", until, from),
                Texts::default(),
                t!("usage-pass-later-until-omit"),
            ),
        }
    }
}

/// Explains a clap error.
fn explain_clap_error(error: &clap::Error, hint: Texts<String>) -> Explanation {
    let context = |kind: ContextKind| match error.get(kind) {
        Some(ContextValue::String(text)) => text.clone(),
        Some(ContextValue::Strings(texts)) => texts.join(", "),
        Some(other) => other.to_string(),
        None => String::new(),
    };
    let argument = context(ContextKind::InvalidArg);
    let value = redact_curp(context(ContextKind::InvalidValue));
    let (reason, summary) = match error.kind() {
        ErrorKind::UnknownArgument => ("UNKNOWN_ARGUMENT", t!("usage-unknown-argument", argument)),
        ErrorKind::InvalidSubcommand => {
            let subcommand = context(ContextKind::InvalidSubcommand);
            ("UNKNOWN_COMMAND", t!("usage-unknown-command", named = subcommand))
        }
        ErrorKind::MissingSubcommand | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand => {
            ("COMMAND_MISSING", t!("usage-command-missing").into())
        }
        ErrorKind::MissingRequiredArgument => {
            ("ARGUMENT_MISSING", t!("usage-argument-missing", argument))
        }
        ErrorKind::ArgumentConflict => {
            let prior = context(ContextKind::PriorArg);
            ("ARGUMENTS_CONFLICT", t!("usage-conflicting-arguments", argument, prior))
        }
        ErrorKind::InvalidValue if value.is_empty() => {
            ("VALUE_MISSING", t!("usage-needs-value", argument))
        }
        ErrorKind::InvalidValue | ErrorKind::ValueValidation => {
            ("INVALID_VALUE", t!("usage-not-valid", value, argument))
        }
        _ => ("USAGE", t!("usage-invalid-command-syntax").into()),
    };
    let details = invalid_value_details(error, &context(ContextKind::ValidValue));
    Explanation::new(Exit::Usage, reason, summary, details, hint)
}

/// Returns the accepted values or, if there is no such list, the parser's error message.
fn invalid_value_details(error: &clap::Error, valid: &str) -> Texts<String> {
    use std::error::Error;
    if !valid.is_empty() {
        return t!("usage-possible-values", valid);
    }
    translate_parser_error(&error.source().map(ToString::to_string).unwrap_or_default())
}

/// Translates the errors of the standard number and address parsers. Other messages are already in
/// the process's language.
fn translate_parser_error(message: &str) -> Texts<String> {
    if let Some((_, bounds)) = message.split_once(" is not in ")
        && let Some((min, max)) = bounds.split_once("..")
    {
        return match max.trim_start_matches('=') {
            "" => t!("usage-must-more", least = min),
            max => t!("usage-must-between", least = min, most = max),
        };
    }
    match message {
        "invalid digit found in string" | "cannot parse integer from empty string" => {
            t!("usage-expected-non-negative").into()
        }
        "number too large to fit in target type" => t!("usage-too-large").into(),
        "invalid socket address syntax" => t!("usage-expected-ip-address-port").into(),
        message => Texts::untranslated(message),
    }
}

fn remedy(error: &clap::Error) -> Texts<String> {
    match error.get(ContextKind::SuggestedValue).map(ToString::to_string) {
        Some(text) => t!("usage-mean-text", text),
        None => t!("usage-add-help-command-see").into(),
    }
}
