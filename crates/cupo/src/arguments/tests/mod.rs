//! Tests of the CLI definition: consistency, both languages, and parsing of typical command lines.

mod conventions;
mod hints;
#[path = "../../../../../tests/compatibility/permitted.rs"]
mod permitted;
mod reference;
mod released;

use super::{UsageError, cli_definition, parse};
use errors::{Exit, Explain};
use i18n::t;
use input::values;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

/// Returns every command with the words that call it, such as `cupo place find`.
fn all_commands(root: &clap::Command) -> Vec<(String, &clap::Command)> {
    let name = root.get_name();
    let mut commands = vec![(name.to_owned(), root)];
    for (path, command) in root.get_subcommands().flat_map(all_commands) {
        commands.push((format!("{name} {path}"), command));
    }
    commands
}

fn parse_line(line: &str) -> Result<super::Arguments, UsageError> {
    parse(&line.split(' ').map(String::from).collect::<Vec<_>>())
}

#[test]
fn cli_definition_is_consistent() {
    cli_definition().debug_assert();
}

#[test]
fn every_command_and_option_has_help() {
    for (path, command) in all_commands(&cli_definition()) {
        assert!(command.get_about().is_some(), "{path} has no help text");
        for argument in command.get_arguments() {
            assert!(argument.get_help().is_some(), "{path} {} has no help text", argument.get_id());
        }
    }
}

/// Checks that every `cupo` command in the manual's `console` blocks parses. Bash splits each line
/// into arguments, with `cupo` defined as a shell function that only prints them.
#[test]
fn commands_in_the_manual_parse() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).expect("crates/cupo");
    let folder = tempfile::tempdir().expect("a temporary directory is created");
    // The operations manual redirects output into this folder.
    std::fs::create_dir_all(folder.path().join("pilot/operator")).expect("a writable directory");
    let definition = cli_definition();
    let mut count = 0;
    let person = "3f2c1a5e-7d34-4b0e-9a51-0c2f6f3f9e11";
    let folders = ["", "cluster/docs", "crates/cupo/docs", "crates/cupo/docs/guides", "tests"];
    let entries = folders.iter().flat_map(|name| root.join(name).read_dir().expect("a directory"));
    let paths = entries.map(|entry| entry.expect("a directory entry").path());
    for path in paths.filter(|path| path.extension().is_some_and(|extension| extension == "md")) {
        let page = path.display();
        let text = std::fs::read_to_string(&path).expect("the manual page exists");
        let blocks = text.split("```console\n").skip(1);
        let lines = blocks.flat_map(|block| block.lines().take_while(|line| *line != "```"));
        for line in lines.filter_map(|line| line.strip_prefix("$ cupo ")) {
            let script = format!(
                "exec 3>&1; cupo() {{ printf '%s\\x1f' cupo \"$@\" >&3; }}; PERSON={person}; \
                 DAY=2027-01-07 STUDY=studies/1 LINE=lines/1 DOCUMENT=documents/1 \
                 REQUEST=documentRequests/1\n\
                 cupo {line}"
            );
            let mut shell = Command::new("bash");
            shell.args(["-c", &script]).current_dir(folder.path());
            let split = shell.output().expect("bash runs");
            let words: Vec<String> = String::from_utf8(split.stdout)
                .expect("the arguments are UTF-8")
                .trim_end_matches('\x1f')
                .split('\x1f')
                .map(Into::into)
                .collect();
            assert_eq!(conventions::find_alias(&definition, &words), None, "{page}: cupo {line}");
            match parse(&words) {
                Ok(_) => count += 1,
                // A help request is not an error.
                Err(UsageError::Clap(error)) if !error.use_stderr() => count += 1,
                Err(error) => panic!("{page}: cupo {line}: {error:?}"),
            }
        }
    }
    assert!(count > 80, "only {count} commands were found");
}

#[test]
fn typical_command_lines_parse() {
    #[track_caller]
    fn assert_parses(line: &str) {
        let words: Vec<String> = line.split(' ').map(Into::into).collect();
        if let Err(error) = parse(&words) {
            panic!("{line}: {error:?}");
        }
    }
    assert_parses("cupo server run --config cluster/three/node-1.toml");
    assert_parses(
        "cupo server run --config n.toml --cluster-file c.toml --listen [::1]:7401 --data d",
    );
    assert_parses("cupo cluster init");
    assert_parses("cupo cluster init --member 1=127.0.0.1:7401 --member 2=127.0.0.1:7402");
    assert_parses("cupo cluster join --node 4 --address 127.0.0.1:7404");
    assert_parses("cupo cluster replace --dead 2 --node 4 --address 127.0.0.1:7404");
    assert_parses("cupo cluster remove --node 4");
    assert_parses("cupo cluster upgrade --dry-run");
    assert_parses("cupo --cluster cluster/three/cluster.toml cluster status -o json");
    assert_parses("cupo facility list --state oc --institution imb --kind bed --page-size 1000");
    assert_parses("cupo facility show ocimb000123");
    assert_parses("cupo facility watch OCIMB000123 --after-revision 7");
    assert_parses("cupo facility confirm OCIMB000123 general --beds 40 --author operator:1");
    assert_parses("cupo facility merge OCSSA000120 --into OCIMB000123");
    assert_parses("cupo facility close OCIMB000123");
    assert_parses("cupo facility close OCIMB000123 general");
    assert_parses("cupo facility reopen OCIMB000123 general");
    assert_parses(
        "cupo place find --kind bed --area neonatal-intensive --near 19.4,-99.1 --within 30.5",
    );
    assert_parses(
        "cupo place find --kind outpatient --specialty cardiology --from 2026-11-23T08:00:00Z",
    );
    assert_parses(
        "cupo place find --kind teleconsultation --specialty 8 --institution IMB --limit 64",
    );
    assert_parses("cupo place find --kind CONSULTA --from 2027-01-05 --until 2027-01-08");
    assert_parses("cupo place find --kind cita --weekday jueves,viernes --hours mañana --days 5");
    assert_parses(
        "cupo place slots facilities/OCIMB000010/slots/7-3 --day 2027-01-07 --hours 8:00-12:00",
    );
    assert_parses("cupo place sheet --state oc,PL --near 17.06,-96.72 --to beds.html --every 60s");
    assert_parses("cupo hold create facilities/OCIMB000123/services/general --seconds 60");
    assert_parses("cupo hold release holds/17 --fencing 40");
    assert_parses("cupo hold extend 17 --fencing 40 --seconds 600");
    assert_parses("cupo booking create facilities/OCIMB000123/slots/3-14");
    assert_parses("cupo booking confirm 17 --fencing 40");
    assert_parses("cupo booking transfer 17 facilities/OCIMB000123/services/general");
    assert_parses("cupo booking dispute 17 --reason oxygen");
    assert_parses("cupo booking list --facility OCIMB000123 --page-size 7");
    assert_parses("cupo booking list --facility OCIMB000123 --day 2026-11-22");
    assert_parses("cupo booking list --person 0b7e5c1e-6f5e-4a39-8d1c-2f0e6b1a9c11");
    assert_parses("cupo booking history 17");
    assert_parses("cupo booking no-show bookings/17 --timeout 500ms --lang en -o csv");
    assert_parses("cupo watch --after-revision 0 --facility OCIMB000123");
    assert_parses("cupo snapshot verify");
    assert_parses("cupo snapshot save --to copies --jurisdiction MX");
    assert_parses("cupo snapshot verify --of copies");
    assert_parses("cupo audit head");
    assert_parses(
        "cupo audit tail --from 7 --follow --facility OCIMB000123 --by desk:17 -o ndjson",
    );
    assert_parses("cupo audit who-saw 0b7e5c1e-6f5e-4a39-8d1c-2f0e6b1a9c11 --page-size 3");
    assert_parses("cupo audit prove 9 --since 4");
    assert_parses("cupo audit export journal.cupo --from 2 --until 8 --jurisdiction MX");
    assert_parses(&format!("cupo audit verify journal.cupo --key {}", "0a".repeat(32)));
    assert_parses("cupo config check --config n.toml");
    assert_parses("cupo config adopt --config n.toml");
    assert_parses("cupo completions zsh");
    assert_parses("cupo hold create a/b c/d --also e/f,g/h --also i/j --seconds 5");
    assert_parses("cupo place find --kind bed --area intensive --ventilator");
    assert_parses("cupo medicine shortages --state oc");
    assert_parses("cupo version");
    for referral in [
        "request --kind bed --area intensive --near 17.06,-96.72 --origin OCIMB000123 --triage red",
        "request --kind outpatient --specialty cardiology --near 17.06,-96.72 --sex female",
        "request --kind bed --origin OCIMB000123 --known-at OCIMB000135 --triage green",
        "triage 7 --triage orange",
        "triage 7 --findings -",
        "triage 7 --triage green --findings findings.toml",
        "suggest --findings findings.toml",
        "sheet 7 --to sheet.pdf",
        "sheet 7 --note - --to sheet.pdf",
        "findings-sample",
        "show referrals/7 -o json",
        "list --origin OCIMB000123 --stage transport-arranged --escalated --page-size 7",
        "list --asked OCIMB000123",
        "answer 7 --offer 2 --accept --author facility:3",
        "answer 7 --offer 2 --accept --overcapacity sismo --author facility:3",
        "answer referrals/7 --offer 2 --refuse needs-higher-level",
        "advance 7 --to departed --expected 2026-11-23T08:00:00Z",
        "advance 7 --to admitted",
        "close 7 --reason taken-elsewhere",
        "return 7 facilities/OCIMB000123/slots/3-14 facilities/OCIMB000123/slots/3-15",
        "return 7 --reason followed-here",
        "offers OCIMB000123",
        "returns --by OCIMB000123 --origin OCIMB000135",
    ] {
        assert_parses(&format!("cupo referral {referral}"));
    }
    for explained in ["7", "referrals/7 -o json", "bookings/9"] {
        assert_parses(&format!("cupo explain {explained}"));
    }
    assert_parses("cupo facility intake OCIMB000123 general --sex female --reserved 2 --automatic");
    assert_parses("cupo facility queue OCIMB000123 --per-hour 6");
    let number_option = "--person 0b7e5c1e-6f5e-4a39-8d1c-2f0e6b1a9c11";
    for people in [
        "person register --curp - --author desk:1",
        "person register --temporary newborn:OCIMB000123:W-17",
        "person show ONE",
        "person link --curp file.txt --to 0b7e5c1e-6f5e-4a39-8d1c-2f0e6b1a9c11",
        "person unlink --curp file.txt --from 0b7e5c1e-6f5e-4a39-8d1c-2f0e6b1a9c11",
        "person merge ONE --into 0b7e5c1e-6f5e-4a39-8d1c-2f0e6b1a9c12",
        "person unmerge 0b7e5c1e-6f5e-4a39-8d1c-2f0e6b1a9c12 --return bookings/7 --keep curp",
        "person erase ONE",
        "person verify ONE --institution ims --purpose booking --generation 2 --max-staleness 30s",
        "affiliation feed people.csv --institution IMS --from-part 7",
        "affiliation list",
        "credential issue ONE --birth-year 1940",
        "credential renew ONE",
        "credential replace ONE",
        "credential suspend ONE",
        "credential reinstate ONE",
        "credential revoke ONE",
        "credential key new --to key.toml",
        "credential key publish key.toml --from 2026-01-01 --until 2027-01-01 --honoured-until \
         2037-01-01",
        "credential sign --key key.toml issued.json --from 2026-11-22",
        "credential sign --key key.toml ONE",
        "credential verify card.txt --keys keys.toml --list void.bin --day 2026-11-22",
        "credential picture - --svg card.svg --png code.png --pdf sheet.pdf",
        "credential list --key key.toml --to void.bin --next 12h",
        "consent grant ONE --purpose booking,availability --institution IMS --until \
         2027-01-01T00:00:00Z --channel counter --witness 7",
        "consent revoke 3 --bookings release --channel app",
        "consent list ONE",
        "consent answer 4 --yes-until 2027-01-01T00:00:00Z --channel app",
        "consent answer 4 --no --channel telephone --witness 7",
        "consent decide bookings/9 --disposal keep --channel app",
        "policy show --version 2",
        "policy put policy.toml --replaces 1",
        "policy sample",
        "order enter ONE --purpose booking --until 2027-01-01T00:00:00Z --issuer J1 --case 7/2026",
        "order countersign 1",
        "order end 1",
        "order list --page-size 7",
        "justification list",
        "justification give 1 --reason life-in-danger",
        "envelope key new --facility OCIMB000123 --to key.toml",
        "envelope key publish key.toml",
        "envelope note-sample",
        "envelope seal note.txt --key public.toml --booking 7 --person \
         0b7e5c1e-6f5e-4a39-8d1c-2f0e6b1a9c11 --to sealed.bin",
        "envelope seal note.txt --booking 7 --person 01890a5d-ac96-774b-bcce-b302099a8057 --to s",
        "envelope attach 7 sealed.bin",
        "envelope release 7 --to sealed.bin",
        "envelope open sealed.bin --key key.toml --booking 7 --person \
         0b7e5c1e-6f5e-4a39-8d1c-2f0e6b1a9c11",
        "envelope shred 7",
        "hold create a/b --triage orange --ask-person --person \
         0b7e5c1e-6f5e-4a39-8d1c-2f0e6b1a9c11",
        "booking create a/b --triage blue",
    ] {
        assert_parses(&format!("cupo {}", people.replace("ONE", number_option)));
    }
}

#[test]
fn errors_do_not_echo_a_possible_curp() {
    const CURP: &str = "HEGG560427MVZRRL04";
    for line in [
        "person show --person CURP",
        "person show --temporary newborn:OCIMB000123:CURP:CURP-CURP-CURP-CURP",
        "person show --person=CURP",
        "hold create a/b --person CURP",
        "consent revoke CURP --channel app",
    ] {
        let line = format!("cupo {}", line.replace("CURP", CURP));
        let words: Vec<String> = line.split(' ').map(Into::into).collect();
        let explanation = parse(&words).expect_err(&line).explain();
        assert_eq!(
            (explanation.exit, explanation.reason.as_str()),
            (Exit::Usage, "INVALID_VALUE"),
            "{explanation:?}"
        );
        assert!(!format!("{explanation:?}").contains(CURP), "{explanation:?}");
    }
}

#[test]
fn usage_errors_have_a_reason_and_both_languages() {
    #[track_caller]
    fn assert_usage_error(line: &str, reason: &str) {
        let words: Vec<String> = line.split(' ').map(Into::into).collect();
        let error = parse(&words).expect_err(line);
        let explanation = error.explain();
        assert_eq!(
            (explanation.exit, explanation.reason.as_str()),
            (Exit::Usage, reason),
            "{line}"
        );
        assert_ne!(explanation.description.es, explanation.description.en, "{line}");
        assert_ne!(explanation.hint.es, explanation.hint.en, "{line}");
    }
    assert_usage_error("cupo plaza find", "UNKNOWN_COMMAND");
    assert_usage_error("cupo place find --king bed", "UNKNOWN_ARGUMENT");
    assert_usage_error("cupo place find", "ARGUMENT_MISSING");
    assert_usage_error("cupo place find --kind", "VALUE_MISSING");
    assert_usage_error("cupo place find --kind sofa", "INVALID_VALUE");
    assert_usage_error("cupo place find --kind bed --near 1", "INVALID_VALUE");
    assert_usage_error("cupo place find --kind bed --within 3", "ARGUMENT_MISSING");
    assert_usage_error("cupo place find --kind bed --limit 65", "INVALID_VALUE");
    assert_usage_error("cupo place find --kind cama --weekday jueves", "ARGUMENTS_CONFLICT");
    assert_usage_error("cupo place slots somewhere", "INVALID_VALUE");
    for slots in ["outpatient", "teleconsultation"] {
        for of_beds in ["--area general", "--age adult", "--isolation", "--ventilator"] {
            assert_usage_error(
                &format!("cupo place find --kind {slots} {of_beds}"),
                "ARGUMENTS_CONFLICT",
            );
        }
    }
    for of_slots in ["--specialty 8", "--from 2026-11-23T08:00:00Z", "--until 2026-11-23T08:00:00Z"]
    {
        assert_usage_error(&format!("cupo place find --kind bed {of_slots}"), "ARGUMENTS_CONFLICT");
    }
    assert_usage_error(
        "cupo cluster replace --dead 2 --node 2 --address 127.0.0.1:7402",
        "ARGUMENTS_CONFLICT",
    );
    assert_usage_error("cupo help plaza", "UNKNOWN_COMMAND");
    assert_usage_error("cupo booking list", "ARGUMENT_MISSING");
    assert_usage_error("cupo person show", "ARGUMENT_MISSING");
    assert_usage_error("cupo hold create a/b --ask-person", "ARGUMENT_MISSING");
    assert_usage_error("cupo hold create a/b --triage pink", "INVALID_VALUE");
    assert_usage_error("cupo consent answer 4 --channel app", "ARGUMENT_MISSING");
    assert_usage_error("cupo consent grant --curp - --purpose fun --channel app", "INVALID_VALUE");
    assert_usage_error("cupo affiliation feed a.csv --institution IMSS", "INVALID_VALUE");
    assert_usage_error("cupo credential picture -", "ARGUMENT_MISSING");
    assert_usage_error("cupo order countersign one", "INVALID_VALUE");
    assert_usage_error(
        "cupo person show --curp - --temporary newborn:OCIMB000123:7",
        "ARGUMENTS_CONFLICT",
    );
    assert_usage_error("cupo referral answer 7 --offer 1", "ARGUMENT_MISSING");
    assert_usage_error(
        "cupo referral answer 7 --offer 1 --accept --refuse no-bed",
        "ARGUMENTS_CONFLICT",
    );
    assert_usage_error(
        "cupo referral answer 7 --offer 1 --refuse no-bed --overcapacity a",
        "ARGUMENTS_CONFLICT",
    );
    assert_usage_error("cupo referral return 7", "ARGUMENT_MISSING");
    assert_usage_error("cupo referral return 7 a/b --reason died", "ARGUMENTS_CONFLICT");
    assert_usage_error("cupo referral request --kind bed --specialty 8", "ARGUMENTS_CONFLICT");
    assert_usage_error("cupo referral close 7 --reason bored", "INVALID_VALUE");
    assert_usage_error("cupo referral show bookings/7", "INVALID_VALUE");
    assert_usage_error("cupo cluster join --node 0 --address 127.0.0.1:1", "INVALID_VALUE");
    assert_usage_error(
        "cupo booking list --facility OCIMB000123 --person 0b7e5c1e-6f5e-4a39-8d1c-2f0e6b1a9c11",
        "ARGUMENTS_CONFLICT",
    );
    assert_usage_error(
        "cupo version --request-id 0b7e5c1e-6f5e-4a39-8d1c-2f0e6b1a9c11",
        "INVALID_VALUE",
    );
}

#[test]
fn out_of_range_error_states_the_range() {
    #[track_caller]
    fn assert_invalid_value(line: &str, expected_summary: &str, expected_cause: [&str; 2]) {
        let words: Vec<String> = line.split(' ').map(Into::into).collect();
        let explanation = parse(&words).expect_err(line).explain();
        assert_eq!(explanation.reason, "INVALID_VALUE", "{line}");
        assert!(
            explanation.description.en.contains(expected_summary),
            "{line}: {}",
            explanation.description.en
        );
        assert_eq!(
            [explanation.cause.es.as_str(), explanation.cause.en.as_str()],
            expected_cause,
            "{line}"
        );
    }
    let hold = ["debe estar entre 5 y 7200", "it must be between 5 and 7200"];
    assert_invalid_value("cupo hold create a/b --seconds 0", "--seconds", hold);
    assert_invalid_value("cupo hold extend 7 --fencing 1 --seconds 7201", "--seconds", hold);
    assert_invalid_value("cupo hold create a/b --seconds -1", "-1 is not valid", hold);
    let arrival = ["debe estar entre 0 y 604800", "it must be between 0 and 604800"];
    assert_invalid_value(
        "cupo booking create a/b --arrival-seconds 604801",
        "--arrival-seconds",
        arrival,
    );
    let beds = ["debe estar entre 1 y 10000", "it must be between 1 and 10000"];
    assert_invalid_value("cupo facility confirm OCIMB000123 general --beds 10001", "--beds", beds);
    assert_invalid_value(
        "cupo facility list --page-size -1",
        "-1",
        ["debe estar entre 1 y 1000", "it must be between 1 and 1000"],
    );
    let whole = ["se espera un número entero, 0 o mayor", "expected a whole number, 0 or more"];
    assert_invalid_value("cupo hold release 7 --fencing -1", "--fencing", whole);
    assert_invalid_value("cupo watch --after-revision -1", "--after-revision", whole);
    let span = "cupo place find --kind outpatient --from 2026-11-23T08:00:00Z --until";
    let both =
        "--until 2026-11-22 02:00 (America/Mexico_City) is not after --from 2026-11-23 02:00";
    assert_invalid_value(&format!("{span} 2026-11-22T08:00:00Z"), both, ["", ""]);
}

#[test]
fn value_parsers_enforce_their_ranges() {
    let millis = |text: &str| values::parse_duration(text).ok().map(|length| length.as_millis());
    assert_eq!(millis("500ms"), Some(500));
    assert_eq!(millis("10"), Some(10_000));
    assert_eq!(millis("2m"), Some(120_000));
    assert_eq!(millis("24h"), Some(86_400_000));
    for invalid in ["", "0s", "25h", "1.5s", "s", "10 s", "18446744073709551615h", "-1s"] {
        assert_eq!(millis(invalid), None, "{invalid}");
    }
    assert!(values::parse_day("2026-11-22").is_ok() && values::parse_day("2026-02-30").is_err());
    assert_eq!(values::parse_km_as_metres("1.5").ok(), Some(1_500));
    assert_eq!(values::parse_km_as_metres("0.0001").ok(), Some(1));
    for invalid in ["0", "-1", "NaN", "inf", "20101", "km"] {
        assert!(values::parse_km_as_metres(invalid).is_err(), "{invalid}");
    }
    for invalid in ["", "91,0", "0,181", "1;2", "NaN,0", "19.4", "19,43", "40.4,-3.7", "1,2,3"] {
        assert!(input::location::parse_position(invalid).is_err(), "{invalid}");
    }
    let mexico =
        input::location::parse_position("19.43,-99.13").expect("the position is in Mexico");
    for same in ["19.43, -99.13", "19.43 -99.13", "19,43; -99,13"] {
        assert_eq!(input::location::parse_position(same).ok(), Some(mexico), "{same}");
    }
    for mistyped in ["19.43,99.13", "-99.13,19.43", "99.13,19.43"] {
        let explanation = input::location::parse_position(mistyped)
            .expect_err("the position is outside Mexico")
            .to_string();
        assert!(explanation.contains("19.43,-99.13"), "{explanation}");
    }
    assert_eq!(values::parse_commitment_id("holds/7").ok(), Some(7));
    assert_eq!(values::parse_commitment_id("0").ok(), Some(0), "IDs start at 0");
    assert!(
        values::parse_commitment_id("-1").is_err()
            && values::parse_commitment_id("places/7").is_err()
    );
    assert_eq!(values::specialty("cardiology").ok(), values::specialty("8").ok());
    assert!(values::specialty("0").is_err() && values::specialty("9999").is_err());
    assert!(values::parse_bed_area("unspecified").is_err() && values::author("king:1").is_err());
    assert!(values::parse_person_id("00000000-0000-0000-0000-000000000000").is_err());
}

#[test]
fn consent_takes_exactly_one_end() {
    let grant = "cupo consent grant --curp - --purpose booking --channel app";
    let answer = "cupo consent answer 4 --channel app";
    for (command, options, is_valid) in [
        (grant, " --term care", true),
        (grant, "", false),
        (grant, " --term visit", false),
        (grant, " --term care --until 2027-01-01", false),
        (grant, " --term care --from 2027-01-01", false),
        (answer, " --yes-term visit:2027-01-01", true),
        (answer, " --yes-term booking --no", false),
    ] {
        let line = format!("{command}{options}");
        assert_eq!(parse_line(&line).is_ok(), is_valid, "{line}");
    }
}

#[test]
fn consent_terms_parse_to_their_kind() {
    use api::v1::ConsentTermKind as Kind;
    for (text, kind, seconds) in [
        ("booking", Kind::Booking, None),
        ("care", Kind::Care, None),
        ("visit:2027-01-01T00:00:00Z", Kind::Visit, Some(1_798_761_600)),
    ] {
        let term = values::choices::parse_consent_term(text).expect(text);
        assert_eq!((term.kind(), term.base_time.map(|time| time.seconds)), (kind, seconds));
    }
}

#[test]
fn omitted_options_have_defaults() {
    let words = ["cupo", "version"].map(String::from);
    let parsed = parse(&words).expect("the command line is valid");
    assert_eq!(parsed.common.timeout, Duration::from_secs(10));
    assert_eq!(parsed.common.output, output::Format::Table);
}

#[test]
fn help_lists_every_exit_code() {
    let texts = t!("help-exit-codes").texts();
    for exit in Exit::ALL {
        let line = format!("\n  {}  ", exit.number());
        assert!(texts.es.contains(&line) && texts.en.contains(&line), "{exit:?} is not documented");
    }
}
