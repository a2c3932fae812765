//! The generated reference pages match the code.
//!
//! `CUPO_GENERATE=1 cargo test --workspace reference_is_current` rewrites them.

use crate::support::program::{cupo, root, run};
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

pub(super) const REGENERATE_COMMAND: &str =
    "CUPO_GENERATE=1 cargo test --workspace reference_is_current";

/// Fails if the page differs from `parts`. With `CUPO_GENERATE`, rewrites the page instead.
fn check_page(page: &str, parts: &[String]) {
    let notice = format!("<!-- Generated. Do not edit; run `{REGENERATE_COMMAND}`. -->");
    let expected = format!("{notice}\n\n{}\n", parts.join("\n\n"));
    let path = root().join(page);
    if std::env::var_os("CUPO_GENERATE").is_some() {
        fs::write(&path, &expected).expect("the page is writable");
    }
    let is_current = fs::read_to_string(&path).is_ok_and(|actual| actual == expected);
    assert!(is_current, "{page} is out of date: run {REGENERATE_COMMAND}");
}

/// Formats a Markdown table.
pub(super) fn table<const N: usize>(header: [&str; N], rows: &[[String; N]]) -> String {
    let mut lines = vec![format!("| {} |", header.join(" | ")), format!("|{}", "---|".repeat(N))];
    for row in rows {
        let cells = row.each_ref().map(|cell| cell.replace('|', "\\|"));
        lines.push(format!("| {} |", cells.join(" | ")));
    }
    lines.join("\n")
}

const ERRORS_INTRODUCTION: &str = "\
# Error reasons

Every [API error](README.md#errors) carries one of these reasons in its `ErrorInfo`. The CLI prints
the reason and exits with the code shown. A reason's name and number never change their meaning.
The CLI and the server also have reasons for local failures, such as an invalid configuration; see
[Troubleshooting](../cluster/docs/troubleshooting.md).";

#[test]
fn error_reference_is_current() {
    let schema = fs::read_to_string(root().join("proto/cupo/v1/reason.proto")).expect("it exists");
    let mut rows = Vec::new();
    let mut comment = Vec::new();
    for line in schema.lines().map(str::trim) {
        if let Some(text) = line.strip_prefix("// ") {
            comment.push(text);
            continue;
        }
        let value = line.strip_prefix("ERROR_REASON_").and_then(|rest| rest.split_once(" = "));
        if let Some((name, _)) = value.filter(|(name, _)| *name != "UNSPECIFIED") {
            let row = api::reason::catalogue_entry(api::reason::from_name(name).expect(name));
            rows.push([
                format!("`{name}`"),
                row.number.to_string(),
                format!("`{}`", upper_snake_case(&format!("{:?}", row.code))),
                row.exit.number().to_string(),
                comment.join(" "),
            ]);
        }
        comment.clear();
    }
    assert!(rows.len() > 100, "only {} reasons were found", rows.len());
    let table = table(["Reason", "Number", "gRPC status", "Exit code", "Meaning"], &rows);
    check_page("proto/errors.md", &[ERRORS_INTRODUCTION.to_owned(), table]);
}

/// Converts `NotFound` to `NOT_FOUND`.
fn upper_snake_case(name: &str) -> String {
    let mut result = String::new();
    for letter in name.chars() {
        if letter.is_ascii_uppercase() && !result.is_empty() {
            result.push('_');
        }
        result.push(letter.to_ascii_uppercase());
    }
    result
}

const CONFIGURATION_INTRODUCTION: &str = "\
# Configuration reference

A node reads two TOML files. [Install](install.md#configuration) explains how to check and change
them. The [`callers` file](security.md#authentication) and the
[`pages` file](../../crates/cupo/docs/guides/web-ui.md#configuration) have their own pages.";

const CLUSTER_INTRODUCTION: &str = "\
## cluster.toml

These settings must be the same on every node.";

const NODE_INTRODUCTION: &str = "\
## node-N.toml

Each setting has an environment variable that overrides it: `CUPO_NODE_` followed by the key in
upper case, with `__` for a dot. For example, `tls.key` is `CUPO_NODE_TLS__KEY`.

The defaults of the [rate limits](sizing.md#rate-limits) apply only if `callers` is set.";

#[test]
fn configuration_reference_is_current() {
    let source = rust_source(&root().join("crates/configuration/src"));
    let mut defaults = default_settings();
    let mut settings = |name| {
        let rows = documented_keys(&source, name).into_iter().map(|(key, meaning)| {
            let value = defaults.remove(&key).unwrap_or_else(|| panic!("{key} is not a setting"));
            let default = match (key.as_str(), value.as_str()) {
                ("name" | "node" | "data", _) => "required".to_owned(),
                ("worker_threads", _) => "half of the cores".to_owned(),
                ("callers", _) | (_, "") => "none".to_owned(),
                _ => format!("`{value}`"),
            };
            [format!("`{key}`"), default, meaning]
        });
        table(["Setting", "Default", "Meaning"], &rows.collect::<Vec<_>>())
    };
    let parts = [
        CONFIGURATION_INTRODUCTION.to_owned(),
        CLUSTER_INTRODUCTION.to_owned(),
        settings("Cluster"),
        NODE_INTRODUCTION.to_owned(),
        settings("Node"),
    ];
    assert!(defaults.is_empty(), "undocumented settings: {defaults:?}");
    check_page("cluster/docs/configuration.md", &parts);
}

/// Returns the value of every setting in a minimal configuration. That configuration sets
/// `callers`, because the default rate limits apply only then.
fn default_settings() -> BTreeMap<String, String> {
    let folder = tempfile::tempdir().expect("a temporary directory");
    for (file, text) in [
        ("cluster.toml", "name = \"sample\""),
        ("node.toml", "node = 1\ndata = \"data\"\ncallers = \"callers.toml\""),
        ("callers.toml", "trust_loopback = true"),
    ] {
        fs::write(folder.path().join(file), text).expect("the directory is writable");
    }
    let mut command = cupo(&["config", "check", "--offline", "--config", "node.toml"]);
    command.args(["-o", "json"]).current_dir(folder.path());
    let rows = run(command).json();
    let text = |value: &serde_json::Value| value.as_str().unwrap_or_default().to_owned();
    let rows = rows.as_array().expect("a list of settings");
    rows.iter().map(|row| (text(&row["key"]), text(&row["value"]))).collect()
}

/// Concatenates all source files under a directory.
pub(super) fn rust_source(folder: &Path) -> String {
    let paths =
        fs::read_dir(folder).expect("a directory").map(|entry| entry.expect("a file").path());
    let read = |path: &Path| fs::read_to_string(path).expect("source files are text");
    paths.map(|path| if path.is_dir() { rust_source(&path) } else { read(&path) }).collect()
}

/// Returns the dotted keys and doc comments of a struct's fields, including nested structs.
/// The result is empty if `source` does not define the struct.
fn documented_keys(source: &str, name: &str) -> Vec<(String, String)> {
    let header = format!("pub struct {name} {{");
    let body = source.lines().skip_while(|line| *line != header).take_while(|line| *line != "}");
    let mut keys = Vec::new();
    let mut comment = Vec::new();
    let mut renamed = None;
    let mut is_skipped = false;
    for line in body.skip(1).map(str::trim) {
        if let Some(text) = line.strip_prefix("/// ") {
            comment.push(text);
        } else if let Some(attribute) = line.strip_prefix("#[serde(") {
            is_skipped |= attribute == "skip)]";
            let rest = attribute.split("rename = \"").nth(1);
            renamed = rest.and_then(|rest| rest.split('"').next()).or(renamed);
        } else if let Some((field, kind)) = line.trim_start_matches("pub ").split_once(": ") {
            let key = renamed.take().unwrap_or(field);
            let meaning = std::mem::take(&mut comment).join(" ");
            if std::mem::take(&mut is_skipped) {
                continue;
            }
            let nested = documented_keys(source, kind.trim_end_matches(','));
            if nested.is_empty() {
                keys.push((key.to_owned(), meaning));
            }
            keys.extend(nested.into_iter().map(|(inner, text)| (format!("{key}.{inner}"), text)));
        }
    }
    keys
}
