//! Every command, alias, option and value of the last release still parses, unless the changelog
//! permits the break.
//!
//! With `CUPO_RELEASE=1`, the current ones are added to `tests/compatibility/commands.txt`.

use super::all_commands;
use super::permitted::is_permitted;
use crate::arguments::cli_definition;
use api::v1::Specialty;
use clap::{Arg, Command};
use std::collections::BTreeSet;
use std::error::Error;
use std::fs;

const FIXTURE: &str =
    concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/compatibility/commands.txt");

/// Values to try for an argument that has no list of choices.
const SAMPLES: &str = "OC 7 10s IMS OCIMB000123 general 17.06,-96.72 2026-01-01T00:00:00Z \
    2026-01-01 2026 01890a5d-ac96-774b-bcce-b302099a8057 desk:7 1=127.0.0.1:7401 127.0.0.1:7401 \
    MX holds/17 bookings/17 facilities/OCIMB000123/services/general newborn:OCIMB000123:W-1 30 \
    8:00 mon 0000000000000000000000000000000000000000000000000000000000000007 48h \
    999.000.0001.00 s3://bucket/folder 27-003 /srv/documents cdmx=10.0.0.1 follow-up";

/// Appends `--help`, so that clap checks each name and value, but not their combination.
fn assert_accepted(root: &mut Command, line: &str) {
    let words = line.split_whitespace().chain(["--help"]);
    let outcome = root.try_get_matches_from_mut(words).expect_err(line);
    assert!(!outcome.use_stderr(), "{line}\n{outcome}");
}

#[test]
fn released_command_lines_still_parse() {
    let text = fs::read_to_string(FIXTURE).expect("the fixture is readable");
    let lines: Vec<&str> = text.lines().filter_map(|line| line.strip_prefix("$ ")).collect();
    assert!(lines.len() > 600, "only {} command lines were found", lines.len());
    let mut root = cli_definition();
    for line in lines.iter().filter(|line| !is_permitted(line)) {
        assert_accepted(&mut root, line);
    }
    let globals = lines
        .iter()
        .find(|line| line.contains("--request-id"))
        .expect("global options")
        .trim_end_matches(" --version");
    for command in ["cupo whoami", "cupo booking get", "cupo person details show"] {
        assert_accepted(&mut root, &globals.replacen("cupo", command, 1));
    }
}

#[test]
fn current_command_lines_can_be_recorded() {
    let mut root = cli_definition();
    let mut text = fs::read_to_string(FIXTURE).expect("the fixture is readable");
    for (path, command) in all_commands(&cli_definition()) {
        if command.is_hide_set() {
            continue;
        }
        for line in command_lines(&path, command) {
            assert_accepted(&mut root, &line);
            let entry = format!("$ {line}\n");
            if !text.contains(&entry) {
                text.push_str(&entry);
            }
        }
    }
    if std::env::var_os("CUPO_RELEASE").is_some() {
        fs::write(FIXTURE, text).expect("the fixture is writable");
    }
}

/// Returns a line with all of a command's arguments, and a line for each further value, short
/// option or alias.
fn command_lines(path: &str, command: &Command) -> Vec<String> {
    let mut lines = vec![path.to_owned()];
    if let Some((parent, _)) = path.rsplit_once(' ') {
        lines.extend(command.get_all_aliases().map(|alias| format!("{parent} {alias}")));
    }
    let mut with_positionals = path.to_owned();
    for argument in command.get_arguments().filter(|it| it.get_long() != Some("help")) {
        // No sample is the path of a cupo program on every machine.
        if path.starts_with("cupo bench ") && argument.get_id() == "program" {
            continue;
        }
        let values = accepted_values(argument);
        assert!(!values.is_empty(), "{path}: add a sample for {}", argument.get_id());
        let word = |value: &str| match argument.get_long() {
            Some(long) if value.is_empty() => format!(" --{long}"),
            Some(long) => format!(" --{long}={value}"),
            None => format!(" {value}"),
        };
        lines[0].push_str(&word(&values[0]));
        lines.extend(values[1..].iter().map(|value| format!("{with_positionals}{}", word(value))));
        lines.extend(argument.get_short().map(|short| format!("{path} -{short}{}", values[0])));
        for alias in argument.get_all_aliases().into_iter().flatten() {
            let separator = if values[0].is_empty() { "" } else { "=" };
            lines.push(format!("{with_positionals} --{alias}{separator}{}", values[0]));
        }
        if argument.is_positional() {
            with_positionals.push_str(&word(&values[0]));
        }
    }
    lines
}

/// Returns an argument's choices, or else one value that it accepts. A flag's value is empty.
fn accepted_values(argument: &Arg) -> Vec<String> {
    if !argument.get_action().takes_values() {
        return vec![String::new()];
    }
    let value = Arg::new("value").value_parser(argument.get_value_parser().clone());
    let mut probe = Command::new("probe").arg(value);
    let Err(error) = probe.try_get_matches_from_mut(["probe", "text"]) else {
        return vec!["text".to_owned()];
    };
    // The error lists the choices, except for the many specialties.
    let message = error.source().map_or_else(|| error.to_string(), ToString::to_string);
    let words = message.split(|letter: char| !letter.is_alphabetic() && letter != '-');
    let mut choices: BTreeSet<String> = words.map(String::from).collect();
    if argument.get_long() == Some("specialty") {
        for specialty in (1..1000_i32).filter_map(|number| Specialty::try_from(number).ok()) {
            let name = specialty.as_str_name().trim_start_matches("SPECIALTY_");
            choices.insert(name.to_lowercase().replace('_', "-"));
        }
    }
    let mut accepts = |value: &str| probe.try_get_matches_from_mut(["probe", value]).is_ok();
    choices.retain(|choice| choice.len() > 1 && accepts(choice));
    if choices.is_empty() {
        choices.extend(SAMPLES.split(' ').find(|sample| accepts(sample)).map(String::from));
    }
    choices.into_iter().collect()
}
