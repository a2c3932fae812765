//! Top-level argument parsing and usage errors. Each command's arguments are defined next to its
//! implementation.
//!
//! The entry point is [`Arguments`]. Help texts use the language that `i18n::process::init`
//! selected.

mod help;
mod suggest;
mod usage;
mod validate;

pub use usage::translate_help;
pub use validate::UsageError;

use crate::commands::{Command, GlobalOptions};
use clap::error::ErrorKind;
use clap::{ArgAction, CommandFactory, FromArgMatches, Parser};
use i18n::{localize, process, t};

/// The parsed command line.
#[derive(Debug, Parser)]
#[command(
    name = "cupo",
    about = localize(t!("help-program-about")),
    after_help = localize(t!("help-exit-codes")),
    disable_help_flag = true,
    disable_help_subcommand = true,
    disable_version_flag = true,
    version,
    arg_required_else_help = true,
)]
pub struct Arguments {
    /// The options common to all commands.
    #[command(flatten)]
    pub common: GlobalOptions,
    #[arg(short = 'V', long, action = ArgAction::Version,
        help = localize(t!("help-version")))]
    pub version: Option<bool>,
    /// The command to run.
    #[command(subcommand)]
    pub command: Command,
}

/// Returns the clap command definition, in the process's language.
#[must_use]
pub fn cli_definition() -> clap::Command {
    allow_negative_numbers(Arguments::command())
}

/// Parses the command line.
///
/// # Errors
/// Returns a usage error, or the requested help text.
pub fn parse(arguments: &[String]) -> Result<Arguments, UsageError> {
    // Loading and translating every command's help is slow, so it is left for a second pass,
    // which runs only to show help.
    let mut command = process::without_translation(cli_definition);
    let mut matches = command.try_get_matches_from_mut(arguments);
    if matches.as_ref().is_err_and(is_help_request) {
        matches = help::with_layout(cli_definition(), None).try_get_matches_from(arguments);
    }
    let matches = matches.map_err(|error| match suggest::hint(&command, &error) {
        Some(hint) => UsageError::UnknownName { error, hint },
        None => UsageError::Clap(error),
    })?;
    let parsed = Arguments::from_arg_matches(&matches)
        .map_err(|error| UsageError::Clap(error.format(&mut command)))?;
    if let Command::Help { words } = parsed.command {
        // Treat `cupo help place find` as `cupo place find --help`.
        let program = arguments.first().cloned().unwrap_or_default();
        let help_arguments: Vec<String> =
            [program].into_iter().chain(words).chain(["--help".to_owned()]).collect();
        return parse(&help_arguments);
    }
    validate::check(&parsed)?;
    Ok(parsed)
}

/// Returns whether clap stopped to show help or the version.
pub fn is_help_request(error: &clap::Error) -> bool {
    matches!(
        error.kind(),
        ErrorKind::DisplayHelp
            | ErrorKind::DisplayVersion
            | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand
    )
}

/// Makes `--beds -1` an out-of-range number instead of an unknown option, in every command.
fn allow_negative_numbers(command: clap::Command) -> clap::Command {
    command.mut_subcommands(allow_negative_numbers).mut_args(|argument| {
        let takes_values = argument.get_action().takes_values();
        argument.allow_negative_numbers(takes_values)
    })
}

#[cfg(test)]
mod tests;
