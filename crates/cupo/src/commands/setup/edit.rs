//! Changes one setting in the text of a TOML file, and leaves the rest as the operator wrote it.

use errors::LocalError;
use i18n::t;
use input::files::invalid_file_error;
use std::path::Path;
use toml::{Table, Value};

/// Returns the value of a key such as `log` or `tls.key`.
pub(super) fn get<'a>(settings: &'a Table, key: &str) -> Option<&'a Value> {
    match key.split_once('.') {
        Some((table, name)) => settings.get(table)?.get(name),
        None => settings.get(key),
    }
}

/// Returns the `text` of `file` with `key` set to `value`, or without it if that is `None`.
///
/// # Errors
/// If the text is not valid TOML, or has the key in a form other than one line of its table.
pub(super) fn set(
    text: &str,
    file: &Path,
    key: &str,
    value: Option<Value>,
) -> Result<String, LocalError> {
    let (table, name) = key.split_once('.').unwrap_or(("", key));
    let mut lines: Vec<&str> = text.lines().collect();
    let header = format!("[{table}]");
    let start = match lines.iter().position(|line| line.trim_start().starts_with(&header)) {
        _ if table.is_empty() => 0,
        Some(position) => position + 1,
        None => {
            lines.extend(["", &header]);
            lines.len()
        }
    };

    let body = || lines.iter().enumerate().skip(start).take_while(|(_, line)| !is_header(line));
    let existing = body().find(|(_, line)| key_of(line) == Some(name)).map(|(at, _)| at);
    let end = body().filter(|(_, line)| is_code(line)).last().map_or(start, |(at, _)| at + 1);
    let replaced = existing.map_or(end..end, |at| at..at + 1);
    let line = value.as_ref().map(|value| format!("{name} = {value}"));
    lines.splice(replaced, line.as_deref());

    let text = lines.join("\n") + "\n";
    match text.parse::<Table>() {
        Ok(settings) if get(&settings, key) == value.as_ref() => Ok(text),
        _ => Err(invalid_file_error(file, t!("setup-cannot-edit", key))),
    }
}

fn is_header(line: &str) -> bool {
    line.trim_start().starts_with('[')
}

fn is_code(line: &str) -> bool {
    !line.trim().is_empty() && !line.trim_start().starts_with('#')
}

fn key_of(line: &str) -> Option<&str> {
    line.split_once('=').map(|(key, _)| key.trim())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_named_setting_changes() {
        let edit = |text, key, value: Option<i64>| {
            set(text, Path::new("node.toml"), key, value.map(Value::from)).ok()
        };
        let text = "a = 1\n\n# TLS.\n[tls]\na = 2\n";
        for (key, value, expected) in [
            ("a", Some(3), "a = 3\n\n# TLS.\n[tls]\na = 2\n"),
            ("a", None, "\n# TLS.\n[tls]\na = 2\n"),
            ("b", Some(3), "a = 1\nb = 3\n\n# TLS.\n[tls]\na = 2\n"),
            ("tls.a", Some(3), "a = 1\n\n# TLS.\n[tls]\na = 3\n"),
            ("tls.b", Some(3), "a = 1\n\n# TLS.\n[tls]\na = 2\nb = 3\n"),
            ("fhir.a", Some(3), "a = 1\n\n# TLS.\n[tls]\na = 2\n\n[fhir]\na = 3\n"),
        ] {
            assert_eq!(edit(text, key, value).as_deref(), Some(expected), "{key}");
        }
        assert_eq!(edit("tls = { a = 2 }\n", "tls.a", Some(3)), None);
    }
}
