//! Backward compatibility tests: data stored by a release is read completely and accepts new
//! writes, and scripts written against that release's CLI still work.
//!
//! `tests/compatibility/release.sh` records a release. It saves a data set for each storage format,
//! the responses that the release gave for that data, and `commands.txt`. The command lines in
//! that file are parsed in process, by `crates/cupo/src/arguments/tests/released.rs`.

mod permitted;

use crate::support::machine::{first_free_port, reserve_core};
use crate::support::node::Node;
use crate::support::program::{CommandOutput, cupo, isolated_command, root, run};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, Instant, SystemTime};

/// How long a single node may take to become leader and index its journal.
const READY_TIMEOUT: Duration = Duration::from_secs(90);

/// Fields whose values may change over time.
const VOLATILE_FIELDS: [&str; 4] =
    ["age_seconds", "offline_since_time", "offline_since_time_local", "status"];

/// Fields that may become null: events omit places that were evicted and people who were erased.
const EVICTABLE_FIELDS: [&str; 2] = ["place", "person"];

/// The kinds of event whose `name` field (the service) may become null once their agenda has ended
/// and been evicted from the ledger.
const AGENDA_EVENTS: [&str; 4] =
    ["practitioners_set", "quotas_set", "slots_blocked", "slots_unblocked"];

/// The data directory that an earlier release wrote, and the node that serves it with the current
/// binary.
struct ReleasedData {
    node: Node,
    directory: PathBuf,
}

/// Defines a test for each data set, so that they run in parallel.
macro_rules! data_set_tests {
    ($($test:ident: $file:literal,)*) => {
        const DATA_SETS: &[&str] = &[$($file),*];

        $(#[tokio::test]
        #[ignore = "suite: compatibility"]
        async fn $test() {
            assert_opens_and_accepts_writes($file).await;
        })*
    };
}

data_set_tests! {
    format_1_data_opens_and_accepts_writes: "format-1.tar.gz",
    level_8_data_opens_and_accepts_writes: "level-8.tar.gz",
    level_9_data_opens_and_accepts_writes: "level-9.tar.gz",
    level_10_data_opens_and_accepts_writes: "level-10.tar.gz",
    level_11_data_opens_and_accepts_writes: "level-11.tar.gz",
    level_12_data_opens_and_accepts_writes: "level-12.tar.gz",
}

#[test]
fn every_data_set_has_a_test() {
    for entry in fs::read_dir(root().join("tests/compatibility")).expect("a readable folder") {
        let name = entry.expect("an entry").file_name().into_string().expect("a UTF-8 name");
        assert_eq!(name.ends_with(".tar.gz"), DATA_SETS.contains(&name.as_str()), "{name}");
    }
}

async fn assert_opens_and_accepts_writes(file: &str) {
    let _permit = reserve_core().await;
    let set = root().join("tests/compatibility").join(file);
    let directory = tempfile::tempdir().expect("a temporary directory");
    let mut data = ReleasedData::unpack(&set, directory.path());
    data.node.start();
    data.wait_until_ready().await;
    data.assert_responses_preserved().await;

    // Changes to old data need a confirmed time.
    data.confirm_time().expect_success();

    // New data written by the current binary must be readable together with the old data.
    let add = ["person", "register", "--temporary", "newborn:CMIMS000232:Z-1", "-o", "json"];
    let add = [&add[..], &["--author", "desk:7", "--on-behalf-of", "IMS"]].concat();
    let added = data.run(&add).expect_success();
    data.run(&["snapshot", "save"]).expect_success();
    data.node.stop().await;
    data.node.start();
    data.wait_until_ready().await;
    data.assert_responses_preserved().await;
    assert_eq!(field(&data.run(&add), "number"), json_field(&added, "number"));
    let verified = data.run(&["snapshot", "verify", "-o", "json"]).json();
    assert_eq!(verified[0]["equal"], true, "{verified}");
    data.node.stop().await;
}

impl ReleasedData {
    /// Unpacks a data set into a directory and configures its node with a free port.
    fn unpack(set: &Path, directory: &Path) -> Self {
        let tar = Command::new("tar").arg("-xzf").arg(set).arg("-C").arg(directory).status();
        assert!(tar.is_ok_and(|status| status.success()), "{} cannot be unpacked", set.display());
        let address = format!("127.0.0.1:{}", first_free_port());
        let data = directory.join("data");
        let file = data.join("cluster.toml");
        let text = fs::read_to_string(&file).expect("the archive contains cluster.toml");
        let first = text
            .split("address = \"")
            .nth(1)
            .and_then(|rest| rest.split('"').next())
            .expect("a cluster has members");
        fs::write(&file, text.replacen(first, &address, 1)).expect("the file is writable");
        let node = Node::new(1, address, &data, "node-1");
        let Node { address, data_dir, .. } = &node;
        let keys = data_dir.with_file_name("identity.toml");
        let text = format!(
            "node = 1\nlisten = {address:?}\ndata = {data_dir:?}\nidentity_keys = {keys:?}\n"
        );
        fs::write(&node.config, text).expect("the file is writable");
        Self { node, directory: directory.to_owned() }
    }

    fn run(&self, args: &[&str]) -> CommandOutput {
        let mut command = cupo(args);
        command.env("CUPO_LANG", "en").env("CUPO_CLUSTER", &self.node.address);
        command.env("CUPO_AUTHOR", "auditor:3");
        run(command)
    }

    fn confirm_time(&self) -> CommandOutput {
        let now = prost_types::Timestamp::from(SystemTime::now()).to_string();
        self.run(&["cluster", "confirm-time", "--now", &now])
    }

    /// Waits until the node serves the journal root that the release recorded at its last revision.
    async fn wait_until_ready(&mut self) {
        let end = fs::read_to_string(self.directory.join("end"))
            .expect("the archive contains the end file");
        let end = |key: &str| {
            let line = end.lines().find_map(|line| line.strip_prefix(key));
            line.expect("the end file has the key").trim().to_owned()
        };
        let deadline = Instant::now() + READY_TIMEOUT;
        loop {
            assert!(self.node.is_running(), "{}", self.node.log_tail());
            let head = self.run(&["audit", "head", "--revision", &end("revision"), "-o", "json"]);
            if field(&head, "root").is_some_and(|root| root == end("root")) {
                return;
            }
            // Raising the level is a change too.
            if field(&head, "problem").is_some_and(|it| it.contains("feature level 12")) {
                self.confirm_time();
            }
            assert!(Instant::now() < deadline, "{head:?}\n{}", self.node.log_tail());
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
    }

    /// Repeats each query that the release recorded, and asserts that the current response still
    /// contains everything in the recorded one.
    async fn assert_responses_preserved(&self) {
        let recordings = fs::read_dir(self.directory.join("answers"))
            .expect("the archive contains recorded responses");
        let mut count = 0;
        for file in recordings.map(|entry| entry.expect("an entry").path()) {
            let text = fs::read_to_string(file).expect("a recorded response is UTF-8");
            let (command_line, before) =
                text.split_once('\n').expect("a command line followed by its output");
            let args: Vec<_> = command_line.split(' ').chain(["-o", "ndjson"]).collect();
            let now = parse_json_rows(&self.run(&args).expect_success());
            let mut before = parse_json_rows(before);
            // 1.0.0 stored the reason that `emergencies.sh` gives, but did not print it.
            for row in before.iter_mut().filter(|row| row["kind"] == "person_lives") {
                row["reason"] = "otro paciente".into();
            }
            assert!(!before.is_empty(), "the recorded output of {command_line} is empty");
            if let Err(missing) = check_contains(&Value::Array(before), &Value::Array(now)) {
                panic!("cupo {command_line}: {missing}");
            }
            count += 1;
        }
        assert!(count >= 10, "only {count} recorded commands");
    }
}

/// Returns the lines of the release's `commands.txt` that start with `prefix`, without that prefix.
fn released_command_lines(prefix: &str) -> Vec<String> {
    let text = fs::read_to_string(root().join("tests/compatibility/commands.txt"))
        .expect("commands.txt is readable");
    let lines: Vec<_> = text.lines().filter_map(|line| line.strip_prefix(prefix)).collect();
    assert!(lines.len() > 10, "{prefix:?} matches only {} lines", lines.len());
    lines.into_iter().filter(|line| !permitted::is_permitted(line)).map(str::to_owned).collect()
}

#[test]
fn released_variables_are_still_accepted() {
    let help = run(cupo(&["server", "run", "--help"])).expect_success();
    let help: BTreeSet<_> = help.split_whitespace().collect();
    for variable in released_command_lines("variable ") {
        assert!(help.contains(variable.as_str()), "{variable} is no longer supported");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: compatibility"]
async fn released_script_runs_and_gets_the_same_columns() {
    let _permit = reserve_core().await;
    let directory = tempfile::tempdir().expect("a temporary directory");
    let mut script = isolated_command(&root().join("tests/compatibility/story.sh"));
    script.arg(cupo(&[]).get_program()).arg(directory.path()).arg("once");
    let result = tokio::task::spawn_blocking(|| run(script))
        .await
        .expect("the blocking task does not panic");
    result.expect_success();
    let now = fs::read_to_string(directory.path().join("columns"))
        .expect("the script wrote the columns file");
    let now: BTreeMap<_, _> = now.lines().filter_map(|line| line.split_once(':')).collect();
    for line in released_command_lines("columns of ") {
        let (command, columns) = line.split_once(':').expect("a command, then its columns");
        let found: BTreeSet<_> = now.get(command).unwrap_or(&"").split_whitespace().collect();
        let removed: Vec<_> =
            columns.split_whitespace().filter(|column| !found.contains(column)).collect();
        assert!(removed.is_empty(), "cupo {command} no longer outputs {removed:?}");
    }
}

fn parse_json_rows(text: &str) -> Vec<Value> {
    text.lines().map(|line| serde_json::from_str(line).expect("a row is JSON")).collect()
}

fn field(output: &CommandOutput, key: &str) -> Option<String> {
    json_field(&output.out, key)
}

/// Returns a string field of the JSON record in `out` or, if `out` is a list, of its first record.
fn json_field(out: &str, key: &str) -> Option<String> {
    let value: Value = serde_json::from_str(out).ok()?;
    value.get(0).unwrap_or(&value)[key].as_str().map(str::to_owned)
}

/// Checks that `now` contains everything in `before`: the same fields in records, and the same
/// elements in the same order in lists. Additions are allowed, and `revision` may be higher.
fn check_contains(before: &Value, now: &Value) -> Result<(), String> {
    match (before, now) {
        (Value::Object(before), Value::Object(now)) => {
            for (key, value) in
                before.iter().filter(|(key, _)| !VOLATILE_FIELDS.contains(&key.as_str()))
            {
                let found = now.get(key).ok_or_else(|| format!("{key} is missing"))?;
                let later = key == "revision" && found.as_u64() > value.as_u64();
                let of_agenda =
                    || AGENDA_EVENTS.iter().any(|kind| before.get("kind") == Some(&(*kind).into()));
                let evicted = found.is_null()
                    && (EVICTABLE_FIELDS.contains(&key.as_str()) || key == "name" && of_agenda());
                if !later && !evicted {
                    check_contains(value, found).map_err(|missing| format!("{key}: {missing}"))?;
                }
            }
            Ok(())
        }
        (Value::Array(before), Value::Array(now)) => {
            let mut rest = now.iter();
            for value in before {
                let near = rest.clone().next().map(|next| check_contains(value, next));
                if !rest.any(|found| check_contains(value, found).is_ok()) {
                    return Err(format!(
                        "{value} is missing; comparison with the next element: {near:?}"
                    ));
                }
            }
            Ok(())
        }
        _ if before == now => Ok(()),
        _ => Err(format!("was {before}, is {now}")),
    }
}
