//! End-to-end tests of the CLI: help, exit codes and errors, in both languages.

use assert_cmd::Command;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{self, Stdio};
use tokio::net::TcpSocket;

mod login;
mod man;
mod startup_errors;

fn cupo() -> Command {
    let mut command = Command::cargo_bin("cupo").expect("the binary is built with its tests");
    for (variable, _) in std::env::vars_os() {
        let name = variable.to_string_lossy();
        if name.starts_with("CUPO_") || name.starts_with("LC_") || name == "LANG" {
            command.env_remove(&variable);
        }
    }
    // Ignore any contexts of the user who runs the tests.
    command.env("XDG_CONFIG_HOME", "/nowhere");
    command
}

fn example_cluster_file(file: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../cluster/three").join(file)
}

fn text(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}

/// Returns a socket that is bound but not listening, and its address, which refuses connections.
fn refusing_address() -> (TcpSocket, String) {
    let socket = TcpSocket::new_v4().expect("the system has a socket");
    socket.bind(([127, 0, 0, 1], 0).into()).expect("the system has a port");
    let address = socket.local_addr().expect("the socket is bound").to_string();
    (socket, address)
}

fn help(command_line: &str) -> String {
    let output = cupo().args(command_line.split(' ')).output().expect("the binary runs");
    assert!(output.status.success() && output.stderr.is_empty(), "{command_line}");
    text(&output.stdout)
}

#[test]
fn help_goes_to_stdout_in_both_languages() {
    for command_line in [
        "--help",
        "place find --help",
        "booking --help",
        "server run --help",
        "person register --help",
        "consent grant --help",
    ] {
        let name = command_line.replace(" --help", "").replace("--help", "cupo").replace(' ', "_");
        insta::assert_snapshot!(format!("{name}_es"), help(&format!("--lang es {command_line}")));
        insta::assert_snapshot!(format!("{name}_en"), help(&format!("--lang en {command_line}")));
    }
    for command_line in ["server run --help", "config check --help"] {
        for variable in ["CUPO_CLUSTER", "CUPO_LANG", "CUPO_NODE_ADMISSION__IN_FLIGHT"] {
            assert!(
                help(command_line).contains(variable),
                "{command_line} does not name {variable}"
            );
        }
    }
}

#[test]
fn help_and_version_aliases_are_equivalent() {
    assert_eq!(help("help place find"), help("place find --help"));
    assert_eq!(help("help"), help("--help"));
    assert_eq!(help("--version"), format!("cupo {}\n", env!("CARGO_PKG_VERSION")));
    assert_eq!(help("-V"), help("--version"));
}

#[test]
fn curp_is_read_from_stdin_and_never_echoed() {
    let (_socket, address) = refusing_address();
    let run = |curp: &str| {
        let command_line =
            format!("--lang en --timeout 1s --cluster {address} person show --curp -");
        let mut command = cupo();
        command.args(command_line.split(' ')).write_stdin(format!("{curp}\n"));
        let output = command.output().expect("the binary runs");
        let stderr = text(&output.stderr);
        assert!(output.stdout.is_empty() && !stderr.contains(curp), "{stderr}");
        (output.status.code(), stderr)
    };
    let (code, stderr) = run("HEGG560427MVZRRL04");
    assert_eq!(code, Some(6), "the cluster is unreachable: {stderr}");
    let (code, stderr) = run("HEGG560427MVZRRL05");
    assert_eq!(code, Some(2), "a mistyped CURP is rejected locally: {stderr}");
    assert!(stderr.contains("the check digit"), "{stderr}");
}

/// At a terminal, users end their input with Enter, not with EOF.
#[test]
fn typed_curp_ends_at_the_newline() {
    let (_socket, address) = refusing_address();
    let mut command = process::Command::new(env!("CARGO_BIN_EXE_cupo"));
    command.args(format!("--timeout 1s --cluster {address} person show --curp -").split(' '));
    command.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null());
    let mut child = command.spawn().expect("the binary runs");
    let mut stdin = child.stdin.take().expect("stdin is piped");
    stdin.write_all(b"HEGG-560427-MVZRRL-04\n").expect("stdin is writable");
    // Keep stdin open until the process exits.
    let status = child.wait().expect("the process exits");
    drop(stdin);
    assert_eq!(status.code(), Some(6), "the cluster is unreachable");
}

#[test]
fn missing_command_prints_help_to_stderr() {
    let output = cupo().output().expect("the binary runs");
    assert_eq!(output.status.code(), Some(2));
    assert!(output.stdout.is_empty());
    assert!(text(&output.stderr).contains("Uso: cupo"));
}

#[test]
fn language_defaults_to_spanish() {
    #[track_caller]
    fn check(arguments: &[&str], variables: &[(&str, &str)], expected: &str) {
        let output = cupo()
            .envs(variables.iter().copied())
            .args(arguments)
            .arg("plaza")
            .output()
            .expect("the binary runs");
        assert_eq!(output.status.code(), Some(2));
        let stderr = text(&output.stderr);
        assert!(stderr.starts_with(expected), "{stderr}");
    }
    check(&[], &[], "error: comando desconocido plaza");
    check(&[], &[("LANG", "C.UTF-8")], "error: comando desconocido");
    check(&[], &[("LANG", "en_US.UTF-8")], "error: unknown command plaza");
    check(&[], &[("LANG", "en_US.UTF-8"), ("CUPO_LANG", "es")], "error: comando desconocido");
    check(&["--lang", "en"], &[("CUPO_LANG", "es")], "error: unknown command");
    check(&["--lang=en"], &[], "error: unknown command");
}

#[test]
fn error_shows_summary_cause_and_remedy() {
    let (_socket, address) = refusing_address();
    let id = "01890a5d-ac96-774b-bcce-b302099a8057";
    let output = cupo()
        .args(["--cluster", &address, "--timeout", "200ms", "--request-id", id])
        .args(["booking", "get", "7"])
        .output()
        .expect("the binary runs");
    assert_eq!(output.status.code(), Some(6));
    assert!(output.stdout.is_empty());
    let stderr = text(&output.stderr);
    for part in [
        "error: ningún servidor responde\n",
        &format!("por qué: {address} ("),
        "qué hacer: avisa al operador del clúster",
        "razón: UNREACHABLE\n",
        &format!("solicitud: {id}\n"),
    ] {
        assert!(stderr.contains(part), "{part:?} is not in {stderr}");
    }
}

#[test]
fn config_check_shows_the_origin_of_each_value() {
    let output = cupo()
        .env("CUPO_NODE_STOP_SECONDS", "7")
        .args(["config", "check", "-o", "csv", "--data", "elsewhere", "--config"])
        .arg(example_cluster_file("node-1.toml"))
        .output()
        .expect("the binary runs");
    assert_eq!(output.status.code(), Some(0), "{}", text(&output.stderr));
    let shown = text(&output.stdout);
    let folder = example_cluster_file("").display().to_string();
    for line in [
        "key,value,origin".to_owned(),
        "data,elsewhere,--data".to_owned(),
        "stop_seconds,7,$CUPO_NODE_STOP_SECONDS".to_owned(),
        "log,info,default".to_owned(),
        format!("node,1,{folder}node-1.toml"),
        format!("name,three,{folder}cluster.toml"),
    ] {
        assert!(shown.lines().any(|shown| shown == line), "{line} is not in {shown}");
    }
    assert!(text(&output.stderr).contains("la configuración es válida; huella "));
}

#[test]
fn misspelt_variable_fails_a_node_and_warns_elsewhere() {
    let node = example_cluster_file("node-1.toml").display().to_string();
    for command in ["server run", "config check"] {
        let output = cupo()
            .env("CUPO_WORKER_THREADS", "3")
            .args(command.split(' '))
            .args(["--lang", "en", "--config", &node])
            .output()
            .expect("the binary runs");
        let stderr = text(&output.stderr);
        assert_eq!(output.status.code(), Some(2), "{stderr}");
        assert!(stderr.contains("unknown variable CUPO_WORKER_THREADS"), "{stderr}");
        assert!(stderr.contains("did you mean CUPO_NODE_WORKER_THREADS?"), "{stderr}");
        assert!(output.stdout.is_empty());
    }
    let output = cupo()
        .env("CUPO_CLUSTR", "127.0.0.1:1")
        .args(["--lang", "en", "version"])
        .output()
        .expect("the binary runs");
    assert_eq!(output.status.code(), Some(0));
    let stderr = text(&output.stderr);
    assert_eq!(stderr, "warning: CUPO_CLUSTR has no effect; did you mean CUPO_CLUSTER?\n");
}

#[test]
fn version_prints_in_every_format() {
    for (format, expected) in [
        ("json", "\"interface\": \"cupo.v1\""),
        ("ndjson", "\"interface\":\"cupo.v1\""),
        ("csv", "version,time_zones,interface"),
        ("table", "cupo.v1"),
    ] {
        let output = cupo().args(["version", "-o", format]).output().expect("the binary runs");
        assert!(output.status.success());
        assert!(text(&output.stdout).contains(expected), "{format}");
    }
}

#[test]
fn completions_exist_for_every_shell() {
    for shell in ["bash", "zsh", "fish", "powershell", "elvish"] {
        let output = cupo().args(["completions", shell]).output().expect("the binary runs");
        assert!(output.status.success() && text(&output.stdout).contains("cupo"), "{shell}");
    }
}

#[test]
fn closed_stdout_pipe_is_not_an_error() {
    let mut child = process::Command::new(assert_cmd::cargo::cargo_bin("cupo"))
        .args(["completions", "bash"])
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the binary runs");
    drop(child.stdout.take());
    let output = child.wait_with_output().expect("the process exits");
    assert_eq!(output.status.code(), Some(0), "{}", text(&output.stderr));
}
