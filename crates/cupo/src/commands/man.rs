//! `cupo man`.

use super::CommandError;
use clap::{Args, Command};
use errors::{Exit, LocalError};
use i18n::{Message, localize, t};
use std::fs;
use std::path::{Path, PathBuf};

/// The section headings that `clap_mangen` writes, and their translations.
const HEADINGS: [(&str, Message); 7] = [
    ("NAME", t!("help-man-name")),
    ("SYNOPSIS", t!("help-man-synopsis")),
    ("DESCRIPTION", t!("help-man-description")),
    ("OPTIONS", t!("help-options")),
    ("SUBCOMMANDS", t!("help-commands")),
    ("EXTRA", t!("help-man-notes")),
    ("VERSION", t!("help-man-version")),
];

/// Arguments of `cupo man`.
#[derive(Clone, Debug, Args)]
pub struct Man {
    #[arg(value_name = "DIR", help = localize(t!("help-man-directory")))]
    pub directory: PathBuf,
}

/// Writes a man page for every command, in the process's language.
///
/// # Errors
/// Fails if the directory or a page cannot be written.
pub fn run(args: &Man, cli_definition: Command) -> Result<Exit, CommandError> {
    let directory = &args.directory;
    fs::create_dir_all(directory)
        .map_err(|error| LocalError::Unwritable { file: directory.display().to_string(), error })?;
    write_page(cli_definition.clone(), directory, "")?;
    // As in `--help`, only the root lists the global options.
    let mut root = cli_definition.mut_args(|option| option.hide(true));
    root.build();
    let heading = localize(t!("help-man-see-also")).to_uppercase();
    let reference = localize(t!("help-man-global-options"));
    write_subcommand_pages(&root, directory, &format!(".SH {heading}\n{reference}\n"))?;
    Ok(Exit::Success)
}

fn write_subcommand_pages(
    parent: &Command,
    directory: &Path,
    footer: &str,
) -> Result<(), LocalError> {
    for command in parent.get_subcommands().filter(|command| !command.is_hide_set()) {
        write_page(command.clone(), directory, footer)?;
        write_subcommand_pages(command, directory, footer)?;
    }
    Ok(())
}

fn write_page(mut command: Command, directory: &Path, footer: &str) -> Result<(), LocalError> {
    // The default synopsis omits the options' values.
    let usage = command.render_usage().to_string().replace("Usage:", "");
    let page = clap_mangen::Man::new(command.override_usage(usage))
        // Unless an empty date is quoted, the source takes its place.
        .date("\"\"")
        .source(concat!("cupo ", env!("CARGO_PKG_VERSION")));
    let mut roff: Vec<u8> = Vec::new();
    page.render(&mut roff).expect("writing to memory does not fail");
    let mut text = translate(&String::from_utf8_lossy(&roff));
    text.push_str(footer);
    input::files::write(&directory.join(page.get_filename()), text.as_bytes())
}

/// Translates the fixed words that clap and `clap_mangen` add to a page.
fn translate(roff: &str) -> String {
    let mut text = roff
        .replace("[OPTIONS]", localize(t!("usage-options")))
        .replace("<COMMAND>", &format!("<{}>", localize(t!("help-command"))))
        .replace("[default: ", localize(t!("usage-default")))
        .replace("Possible values:", localize(t!("help-man-possible-values")));
    for (heading, message) in HEADINGS {
        let translation = localize(message).to_uppercase();
        text = text.replace(&format!(".SH {heading}\n"), &format!(".SH {translation}\n"));
    }
    text
}
