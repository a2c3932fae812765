//! `cupo completions`.

use super::CommandError;
use clap::Args;
use clap_complete::Shell;
use errors::Exit;
use i18n::{localize, t};
use std::io;
use std::io::Write;

/// Arguments of `cupo completions`.
#[derive(Clone, Copy, Debug, Args)]
pub struct Completions {
    #[arg(value_enum, help = localize(t!("help-completions-shell")), hide_possible_values = true,
        value_name = "bash|zsh|fish|powershell|elvish")]
    pub shell: Shell,
}

/// Prints the completion script for a shell.
///
/// # Errors
/// Fails if writing to stdout fails.
pub fn run(args: Completions, mut cli_definition: clap::Command) -> Result<Exit, CommandError> {
    let mut script = Vec::new();
    clap_complete::generate(args.shell, &mut cli_definition, "cupo", &mut script);
    io::stdout().write_all(&script)?;
    Ok(Exit::Success)
}
