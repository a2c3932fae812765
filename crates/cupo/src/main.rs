//! `cupo`: the command line over the crates that do the work.
//!
//! Enter at [`arguments::parse`] for the grammar, at [`command::run`] for what each command does,
//! at [`node::run`] for a server.
//!
//! Invariants: data go to stdout and all else to stderr; every text exists in every language; every
//! error says what happened, why, and what to do; exit codes are those of [`Exit`].
//!
//! Absent: rules about places. Nothing depends on this crate.

mod arguments;
mod commands;
mod contexts;
mod limits;
mod messages;

use arguments::{Mistake, translated_help};
use clap::error::ErrorKind;
use errors::Exit;
use errors::Explain;
use i18n::Language;
use i18n::process;
use std::io::{self, Write};
use std::process::ExitCode;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    let arguments: Vec<String> =
        std::env::args_os().map(|argument| argument.to_string_lossy().into_owned()).collect();
    let language = process::settle(&arguments);
    let explanation = match arguments::parse(&arguments) {
        Ok(read) => match commands::run(&read.common, read.command, arguments::grammar()) {
            Ok(exit) => return exit.into(),
            Err(failure) if failure.is_closed_pipe() => return Exit::Done.into(),
            Err(failure) => failure.explain(),
        },
        Err(Mistake::Grammar(error)) if asks_for_help(&error) => {
            return show_help(&error, language).into();
        }
        Err(mistake) => mistake.explain(),
    };
    // A closed stderr is nobody who could be told.
    let _ = explanation.print(io::stderr(), language);
    explanation.exit.into()
}

fn asks_for_help(error: &clap::Error) -> bool {
    matches!(
        error.kind(),
        ErrorKind::DisplayHelp
            | ErrorKind::DisplayVersion
            | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand
    )
}

/// Help that was asked for is data; help for want of a command is not.
fn show_help(error: &clap::Error, language: Language) -> Exit {
    let text = translated_help(&error.render().to_string(), language);
    // A closed stream is nobody who could be told.
    if matches!(error.kind(), ErrorKind::DisplayHelp | ErrorKind::DisplayVersion) {
        let _ = io::stdout().write_all(text.as_bytes());
        Exit::Done
    } else {
        let _ = io::stderr().write_all(text.as_bytes());
        Exit::Usage
    }
}
