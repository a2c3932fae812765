//! The CLI reference matches the output of `--help`.

use crate::arguments::help::{COLUMNS_MAX, with_layout};
use crate::arguments::{cli_definition, translate_help};
use clap::Command;
use i18n::{Language, process};
use std::fs;

const PAGE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/docs/cli.md");

const REGENERATE_COMMAND: &str = "CUPO_GENERATE=1 cargo test --workspace reference_is_current";

const CLI_INTRODUCTION: &str = "\
# CLI reference

This page is the output of `--help` for every command. The options listed under [`cupo`](#cupo)
apply to all commands. For Spanish, run `cupo --lang es COMMAND --help`.";

/// The start of the line that refers a command's reader to `cupo --help`.
const GLOBAL_OPTIONS_FOOTER: &str = "For global options";

#[test]
fn cli_reference_is_current() {
    let definition = || with_layout(cli_definition(), Some(COLUMNS_MAX));
    let mut root = process::with_language(Language::En, definition);

    let top = help(&mut root, &[]);
    let link = |name: &String| format!("[{name}](#cupo-{name})");
    let index: Vec<String> = subcommands(&top).iter().map(link).collect();
    let mut parts = vec![CLI_INTRODUCTION.to_owned(), index.join(" ·\n"), "## cupo".to_owned()];
    parts.push(format!("```text\n{}\n```", top.join("\n\n")));
    for name in subcommands(&top) {
        describe_command(&mut root, &[&name], &mut parts);
    }
    assert!(parts.len() > 200, "only {} commands were found", parts.len() / 2);

    let notice = format!("<!-- Generated. Do not edit; run `{REGENERATE_COMMAND}`. -->");
    let expected = format!("{notice}\n\n{}\n", parts.join("\n\n"));
    if std::env::var_os("CUPO_GENERATE").is_some() {
        fs::write(PAGE, &expected).expect("the page is writable");
    }
    let actual = fs::read_to_string(PAGE).expect("the page exists");
    assert!(actual == expected, "{PAGE} is out of date: run {REGENERATE_COMMAND}");
}

/// Returns the paragraphs of a command's English help.
fn help(root: &mut Command, path: &[&str]) -> Vec<String> {
    let arguments = [&["cupo"], path, &["--help"]].concat();
    let help = root.try_get_matches_from_mut(arguments).expect_err("clap returns help as an error");
    let output = translate_help(&help.render().to_string(), Language::En);

    let lines: Vec<&str> = output.trim().lines().map(str::trim_end).collect();
    lines.join("\n").split("\n\n").map(str::to_owned).collect()
}

/// Returns the names of the subcommands that a help text lists.
fn subcommands(help: &[String]) -> Vec<String> {
    // The lists of commands are between the usage line and the arguments or options.
    let sections = help.iter().skip_while(|part| !part.starts_with("Usage:")).skip(1);
    let ends = ["Arguments:", "Options:", "Global options:", GLOBAL_OPTIONS_FOOTER];
    let lists = sections.take_while(|part| !ends.iter().any(|end| part.starts_with(end)));
    let lines = lists.flat_map(|part| part.lines());
    // The continuation line of a wrapped description is indented by more than two spaces, so it
    // yields an empty name, which is filtered out below.
    let names = lines.filter_map(|line| line.strip_prefix("  ")?.split(' ').next());
    names.filter(|name| !["", "help"].contains(name)).map(str::to_owned).collect()
}

/// Appends a section for a command and each of its subcommands.
fn describe_command(root: &mut Command, path: &[&str], parts: &mut Vec<String>) {
    let mut paragraphs = help(root, path);
    let names = subcommands(&paragraphs);
    paragraphs.retain(|part| !part.starts_with(GLOBAL_OPTIONS_FOOTER));
    parts.push(format!("{} cupo {}", "#".repeat(path.len() + 1), path.join(" ")));
    parts.push(format!("```text\n{}\n```", paragraphs.join("\n\n")));
    for name in names {
        describe_command(root, &[path, &[&name]].concat(), parts);
    }
}
