//! Runs the commands shown in the manuals and checks that they work as documented.

use crate::support::machine::reserve_core;
use crate::support::program::{CommandOutput, cupo, root, send_signal};
use rustix::process::Signal;
use std::collections::BTreeMap;
use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Child, Command, Stdio};

/// A command in a manual, and the output shown for it.
struct DocumentedCommand {
    command: String,
    shown_output: Vec<String>,
}

/// Returns the commands in a manual's `console` blocks: the lines that begin with `$ `. None may
/// need a text filter, because each command must print what the next one needs.
fn documented_commands(manual: &str) -> Vec<DocumentedCommand> {
    let text = std::fs::read_to_string(root().join(manual)).expect("the manual exists");
    let mut commands: Vec<DocumentedCommand> = Vec::new();
    for block in text.split("```console\n").skip(1) {
        for line in block.lines().take_while(|line| *line != "```") {
            match (line.strip_prefix("$ "), commands.last_mut()) {
                (Some(command), _) => {
                    let filter =
                        command.split(' ').find(|word| ["sed", "grep", "awk"].contains(word));
                    assert_eq!(filter, None, "{manual}: {command}");
                    commands.push(DocumentedCommand {
                        command: command.to_owned(),
                        shown_output: Vec::new(),
                    });
                }
                (None, Some(previous)) => previous.shown_output.push(line.to_owned()),
                (None, None) => panic!("{manual} shows output before any command: {line}"),
            }
        }
    }
    commands
}

/// Maps the IDs shown in the manual to the IDs that this cluster returned.
#[derive(Default)]
struct IdMap(BTreeMap<String, String>);

impl IdMap {
    /// Matches the documented output with the actual output, line by line, and records the IDs.
    fn record_ids(&mut self, command: &DocumentedCommand, output: &CommandOutput) {
        for line in &command.shown_output {
            // A suggested command goes to stderr, and is replaced as a whole.
            if let Some((label, suggested)) = line.split_once(": ")
                && suggested.starts_with("cupo ")
            {
                let mut notices = output.err.lines();
                let actual = notices
                    .find_map(|it| it.strip_prefix(label)?.strip_prefix(": "))
                    .unwrap_or_else(|| panic!("no {label}: {output:?}"));
                self.0.insert(suggested.to_owned(), actual.to_owned());
                continue;
            }
            let output = &output.out;
            // Split at the last space, because the label can have several words but the ID after it
            // has only one.
            let (title, documented) =
                line.rsplit_once(' ').expect("the line has a label and a value");
            let title = title.trim_end();
            let actual = output
                .lines()
                .find_map(|line| {
                    line.strip_prefix(title)?.strip_prefix(' ')?.split_whitespace().next_back()
                })
                .unwrap_or_else(|| panic!("{}: no {title}: {output}", command.command));
            self.0.insert(id_of(documented), id_of(actual));
        }
    }

    /// Returns the command with the manual's IDs replaced by this cluster's.
    fn substitute(&self, command: &str) -> String {
        if let Some(suggested) = self.0.get(command) {
            return suggested.clone();
        }
        let is_number = |c: char| c.is_ascii_hexdigit() || c == '-';
        let words = command.split_inclusive(|c| !is_number(c)).map(|word| {
            let number = word.trim_end_matches(|c| !is_number(c));
            let rest = &word[number.len()..];
            format!("{}{rest}", self.0.get(number).map_or(number, String::as_str))
        });
        words.collect()
    }
}

/// Returns the ID at the end of a resource name, or the whole value if it is not a name.
fn id_of(value: &str) -> String {
    value.rsplit_once('/').map_or(value, |(_, id)| id).to_owned()
}

/// A small demo process, stopped on drop.
struct Demo(Child);

impl Demo {
    /// Starts the demo and waits until it prints its instructions.
    fn start(data: &Path) -> Self {
        let mut demo = cupo(&["--lang", "en", "demo", "--facilities", "128", "--rate", "1"]);
        demo.args(["--no-sample-cases", "--for", "3600s", "--data"]).arg(data);
        demo.stdout(Stdio::piped());
        let mut child = demo.spawn().expect("the binary starts");
        let mut lines = BufReader::new(child.stdout.take().expect("stdout is piped")).lines();
        let ready = lines.by_ref().map_while(Result::ok).any(|line| line.contains("kill -9"));
        assert!(ready, "the demo exited before it was ready");
        // Drain stdout: the demo keeps printing its status and would block on a full pipe.
        std::thread::spawn(move || lines.for_each(drop));
        Self(child)
    }
}

impl Drop for Demo {
    fn drop(&mut self) {
        send_signal(&self.0, Signal::TERM);
        drop(self.0.wait());
    }
}

#[tokio::test]
#[ignore = "suite: tutorial"]
async fn tutorial_commands_succeed() {
    let count = run_pages(&["crates/cupo/docs/tutorial.md".to_owned()]).await;
    assert!(count > 10, "only {count} commands were found");
}

#[tokio::test]
#[ignore = "suite: manuals"]
async fn guide_commands_succeed() {
    let index = std::fs::read_to_string(root().join("crates/cupo/README.md")).expect("an index");
    let names = index.split("](docs/guides/").skip(1).filter_map(|rest| rest.split(')').next());
    let guides: Vec<String> = names.map(|name| format!("crates/cupo/docs/guides/{name}")).collect();
    let files = std::fs::read_dir(root().join("crates/cupo/docs/guides")).expect("a directory");
    assert_eq!(guides.len(), files.count(), "the index lists every guide once");
    let count = run_pages(&guides).await;
    assert!(count > 80, "only {count} commands were found");
}

#[tokio::test]
#[ignore = "suite: manuals"]
async fn wrong_commands_are_undone_as_the_runbook_says() {
    let count = run_pages(&["cluster/docs/runbook/wrong-command.md".to_owned()]).await;
    assert!(count > 15, "only {count} commands were found");
}

/// Runs the commands of these pages against one demo, and returns their number. Each page starts
/// in an empty directory, with only the tutorial's cluster and language variables set.
async fn run_pages(pages: &[String]) -> usize {
    let _permit = reserve_core().await;
    let folder = tempfile::tempdir().expect("a temporary directory");
    let data = folder.path().join("demo");
    let _demo = Demo::start(&data);
    let program = cupo(&[]).get_program().to_owned();
    let bin_dir =
        Path::new(&program).parent().expect("the binary has a parent directory").display();
    let mut ids = IdMap::default();
    let mut count = 0;
    for manual in pages {
        let home = tempfile::tempdir().expect("a temporary directory");
        let mut session = format!(
            "unset ${{!CUPO_@}}; export PATH={bin_dir}:$PATH XDG_CONFIG_HOME={}/contexts\n\
             export CUPO_CLUSTER={}/cluster.toml CUPO_LANG=en\n",
            home.path().display(),
            data.display(),
        );
        for documented_command in documented_commands(manual) {
            let command = ids
                .substitute(&documented_command.command)
                .replace("/tmp/demo", &data.display().to_string());
            if command.starts_with("export ") {
                session.push_str(&format!("{command}\n"));
            } else if !command.starts_with("cupo demo") {
                let mut shell = Command::new("bash");
                shell.args(["-c", &format!("{session}{command}")]).current_dir(home.path());
                let output = CommandOutput::from(shell.output().expect("bash is installed"));
                assert_eq!(
                    output.code,
                    Some(0),
                    "{manual}: {command}\n{}{}",
                    output.out,
                    output.err
                );
                ids.record_ids(&documented_command, &output);
                count += 1;
            }
        }
    }
    count
}

/// Returns a manual's code blocks in the given language.
fn code_blocks(manual: &str, language: &str) -> Vec<String> {
    let text = std::fs::read_to_string(root().join(manual)).expect("the manual exists");
    let fence = format!("```{language}\n");
    let blocks = text.split(&fence).skip(1).filter_map(|rest| rest.split("```").next());
    blocks.map(str::to_owned).collect()
}

#[tokio::test]
#[ignore = "suite: manuals"]
async fn the_shell_example_finds_a_place_and_books_it() {
    assert_examples_book(&[("sh", "bash", &["-c"])]).await;
}

#[tokio::test]
#[ignore = "suite: integrations"]
async fn the_python_and_javascript_examples_find_a_place_and_book_it() {
    let javascript = ["--input-type=module", "--eval"];
    assert_examples_book(&[("python", "python3", &["-c"]), ("js", "node", &javascript)]).await;
}

/// Runs the API manual's first example in each language against a demo, and asserts that it makes a
/// booking. Each item of `interpreters` is a language, its interpreter and the interpreter's
/// arguments.
async fn assert_examples_book(interpreters: &[(&str, &str, &[&str])]) {
    let _permit = reserve_core().await;
    let folder = tempfile::tempdir().expect("a temporary directory");
    let data = folder.path().join("demo");
    let _demo = Demo::start(&data);
    let cluster =
        std::fs::read_to_string(data.join("cluster.toml")).expect("the demo wrote cluster.toml");
    let address = cluster
        .split('"')
        .find(|text| text.starts_with("127.0.0.1:"))
        .expect("a server has an address");
    for (language, program, arguments) in interpreters {
        let example = code_blocks("proto/README.md", language).remove(0);
        let mut command = Command::new(program);
        command.args(*arguments).arg(example.replace("127.0.0.1:7401", address)).env_remove("AUTH");
        let output = CommandOutput::from(command.output().expect(program));
        assert!(output.out.contains("bookings/"), "{language}: {}{}", output.out, output.err);
    }
}
