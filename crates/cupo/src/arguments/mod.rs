//! The command line as a whole, and what is wrong with one. What a command takes stands beside what
//! it does.
//!
//! Enter at [`Arguments`]. Texts are made in the language that `language::settle` found.

mod mistake;
mod usage;

pub use mistake::Mistake;
pub use usage::translated_help;

use crate::commands::{Command, Common};
use clap::{ArgAction, CommandFactory, FromArgMatches, Parser};
use i18n::say;
use i18n::t;

/// The whole command line.
#[derive(Debug, Parser)]
#[command(
    name = "cupo",
    about = say(t!("help-find-book-beds")),
    after_help = say(t!("help-exit-codes-0-done")),
    disable_help_flag = true,
    disable_help_subcommand = true,
    disable_version_flag = true,
    version,
    arg_required_else_help = true,
)]
pub struct Arguments {
    /// What every command takes.
    #[command(flatten)]
    pub common: Common,
    #[arg(short = 'V', long, action = ArgAction::Version,
        help = say(t!("help-version")))]
    pub version: Option<bool>,
    /// What is to be done.
    #[command(subcommand)]
    pub command: Command,
}

/// The whole grammar, in the language of the process.
#[must_use]
pub fn grammar() -> clap::Command {
    translated(Arguments::command())
}

/// Reads the command line.
///
/// # Errors
/// What is wrong with it, or the help that was asked for.
pub fn parse(arguments: &[String]) -> Result<Arguments, Mistake> {
    let mut command = grammar();
    let matches = command.try_get_matches_from_mut(arguments).map_err(Mistake::Grammar)?;
    let read = Arguments::from_arg_matches(&matches)
        .map_err(|error| Mistake::Grammar(error.format(&mut command)))?;
    if let Command::Help { words } = read.command {
        // `cupo help place find` is `cupo place find --help`.
        let program = arguments.first().cloned().unwrap_or_default();
        let asked: Vec<String> =
            [program].into_iter().chain(words).chain(["--help".to_owned()]).collect();
        return parse(&asked);
    }
    mistake::check(&read)?;
    Ok(read)
}

/// The grammar with its headings in the language of the process.
fn translated(command: clap::Command) -> clap::Command {
    let template = format!(
        "{{about-with-newline}}\n{}: {{usage}}\n\n{{all-args}}{{after-help}}",
        say(t!("help-usage"))
    );
    let command = command
        .help_template(template)
        .subcommand_help_heading(say(t!("help-commands")))
        .max_term_width(100)
        .disable_help_subcommand(true)
        .mut_args(|argument| {
            let heading = match (argument.is_positional(), argument.is_global_set()) {
                (true, _) => t!("help-arguments"),
                (false, false) => t!("help-options"),
                (false, true) => t!("help-options-every-command"),
            };
            // `--beds -1` is a number out of its bounds, not an option nobody knows.
            let takes_values = argument.get_action().takes_values();
            argument.help_heading(say(heading)).allow_negative_numbers(takes_values)
        });
    let command = if command.has_subcommands() {
        command.subcommand_value_name(say(t!("help-command")))
    } else {
        command
    };
    command.mut_subcommands(translated)
}

#[cfg(test)]
mod tests;
