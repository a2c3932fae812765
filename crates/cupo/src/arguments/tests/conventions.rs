//! The conventions that let a user guess a command.

use super::{all_commands, parse_line};
use crate::arguments::{cli_definition, help};
use clap::{Arg, Command};

/// Each concept's verb, and the synonyms that may only be hidden aliases.
const VERBS: &[(&str, &[&str])] = &[
    ("show", &["get", "view", "describe"]),
    ("find", &["search", "query"]),
    ("remove", &["delete"]),
];

/// The same for options.
const OPTIONS: &[(&str, &[&str])] = &[
    ("person", &["number", "patient"]),
    ("facility", &["hospital", "clinic", "clues"]),
    ("within", &["radius", "radius-km"]),
    ("counted-at", &["counted"]),
    ("dry-run", &["preview"]),
    ("file", &["table"]),
    ("day", &["date", "on"]),
];

/// Returns the first hidden alias in a command line.
pub(super) fn find_alias<'a>(mut command: &Command, words: &'a [String]) -> Option<&'a str> {
    for word in words {
        if let Some(option) = word.strip_prefix("--").and_then(|rest| rest.split('=').next()) {
            let mut aliases = command.get_arguments().filter_map(Arg::get_all_aliases).flatten();
            if aliases.any(|alias| alias == option) {
                return Some(word);
            }
        } else if let Some(inner) = command.find_subcommand(word) {
            if inner.get_name() != word.as_str() {
                return Some(word);
            }
            command = inner;
        }
    }
    None
}

#[test]
fn every_command_is_in_exactly_one_group() {
    let root = cli_definition();
    let mut defined: Vec<&str> = root.get_subcommands().map(Command::get_name).collect();
    let mut grouped: Vec<&str> = help::GROUPS.iter().flat_map(|group| group.1).copied().collect();
    defined.sort_unstable();
    grouped.sort_unstable();
    assert_eq!(grouped, defined);
}

#[test]
fn each_concept_has_one_spelling() {
    for (path, command) in all_commands(&cli_definition()) {
        // A benchmark is named after its workload, which is a noun.
        let is_benchmark = path.starts_with("cupo bench ");
        for (verb, synonyms) in VERBS {
            assert!(is_benchmark || !synonyms.contains(&command.get_name()), "{path}: use {verb}");
        }
        assert_eq!(command.get_visible_aliases().next(), None, "{path}");
        let options: Vec<&str> = command.get_arguments().filter_map(Arg::get_long).collect();
        for (option, synonyms) in OPTIONS {
            assert!(!options.iter().any(|name| synonyms.contains(name)), "{path}: use --{option}");
        }
        let has_from_and_to = options.contains(&"from") && options.contains(&"to");
        assert!(!has_from_and_to, "{path}: a range ends with --until");
    }
}

#[test]
fn only_the_root_lists_the_global_options() {
    let mut root = help::with_layout(cli_definition(), Some(help::COLUMNS_MAX));
    for (path, _) in all_commands(&cli_definition()) {
        let words = path.split(' ').chain(["--help"]);
        let text = root.try_get_matches_from_mut(words).expect_err(&path).to_string();
        assert_eq!(text.contains("--request-id <"), path == "cupo", "{text}");
        assert_eq!(text.contains("cupo --help"), path != "cupo", "{text}");
    }
}

#[test]
fn alias_means_the_same_as_the_current_spelling() {
    let root = cli_definition();
    for (line, alias, current) in [
        ("cupo booking _ 7", "get", "show"),
        ("cupo medicine _ 7", "search", "find"),
        ("cupo person show _ 0b7e5c1e-6f5e-4a39-8d1c-2f0e6b1a9c11", "--number", "--person"),
        ("cupo schedule recompute OCIMB000123 _", "--preview", "--dry-run"),
        ("cupo audit find --withdrawals _ 7", "--to", "--until"),
    ] {
        let parsed =
            |word: &str| format!("{:?}", parse_line(&line.replace('_', word)).expect(line));
        assert_eq!(parsed(alias), parsed(current));
        let words: Vec<String> = line.replace('_', alias).split(' ').map(Into::into).collect();
        assert_eq!(find_alias(&root, &words), Some(alias));
    }
}
