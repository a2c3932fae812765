//! Keeps the tables of `THREATS.md` and the method reference in step with the model. With
//! `CUPO_GENERATE=1`, the tests rewrite them.

use crate::access::methods::{ACCESS_TABLE, AccessScope};
use crate::access::permissions::Needs;
use crate::access::rules::{self, Journal};
use ledger::model::{Author, Role};
use std::fmt::Debug;
use std::path::Path;

/// Compares the table that has this header, or rewrites it.
fn check_table(file: &str, header: &str, rows: impl IntoIterator<Item = String>) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(file);
    let text = std::fs::read_to_string(&path).expect("the page exists");
    let (before, rest) = text.split_once(&format!("| {header} |\n")).expect(header);
    let after = rest.find("\n\n").map_or("\n", |end| &rest[end..]);

    let mut lines = vec![format!("| {header} |"), "|---".repeat(header.split('|').count()) + "|"];
    lines.extend(rows.into_iter().map(|row| format!("| {row} |")));
    let expected = format!("{before}{}{after}", lines.join("\n"));

    if std::env::var_os("CUPO_GENERATE").is_some() {
        std::fs::write(path, expected).expect("the page is writable");
    } else {
        let remedy = "run CUPO_GENERATE=1 cargo test -p gateway access";
        assert!(text == expected, "{file} is out of date: {remedy}");
    }
}

/// Returns the first line and the doc comment of each documented item between two markers.
fn documented<'a>(source: &'a str, start: &str, end: &str) -> Vec<(&'a str, String)> {
    let (_, rest) = source.split_once(start).expect(start);
    let (body, _) = rest.split_once(end).expect(end);

    let mut items = Vec::new();
    let mut comment = Vec::new();
    for line in body.lines().map(str::trim).filter(|line| !line.starts_with('#')) {
        if let Some(text) = line.strip_prefix("/// ") {
            comment.push(text);
        } else if !comment.is_empty() {
            let text = std::mem::take(&mut comment).join(" ");
            items.push((line.trim_end_matches(','), text.trim_end_matches('.').to_owned()));
        }
    }
    items
}

/// Converts `WorksThere` to "works there".
fn words(name: &str) -> String {
    let letters =
        name.chars().flat_map(|it| it.is_uppercase().then_some(' ').into_iter().chain([it]));
    letters.collect::<String>().trim().to_lowercase()
}

fn list(items: &[impl Debug], separator: &str) -> String {
    let names: Vec<_> = items.iter().map(|item| words(&format!("{item:?}"))).collect();
    if names.is_empty() { "none".to_owned() } else { names.join(separator) }
}

#[test]
fn threat_model_prints_the_rules() {
    let file = "crates/THREATS.md";
    let classes = documented(include_str!("../rules.rs"), "const CLOSED", "impl Rule");
    assert_eq!(classes.len(), rules::ALL.len(), "a rule is missing from `ALL`");
    let rows = classes.iter().zip(rules::ALL).map(|((_, class), rule)| {
        let session = list(rule.citizens.as_slice(), "");
        let grounds = list(rule.staff, ", ");
        let roles = list(rule.nationwide, ", ");
        let journal = match rule.journal {
            Journal::OwnEvent => "own event",
            Journal::After(_) => "after",
            Journal::Before(_) => "before",
        };
        format!("{class} | {session} | {grounds} | {roles} | {journal}")
    });
    check_table(file, "Data or action | Session | Staff's grounds | Nationwide | Journalled", rows);

    for (header, source, start) in [
        ("Session | Proof", include_str!("../session.rs"), "enum Assurance"),
        ("Ground | Meaning", include_str!("../grounds.rs"), "enum Ground"),
    ] {
        let variants = documented(source, start, "}").into_iter();
        check_table(file, header, variants.map(|(name, text)| format!("{} | {text}", words(name))));
    }
}

#[test]
fn reference_prints_the_methods() {
    let rows = ACCESS_TABLE.iter().flat_map(|(_, rows)| *rows).map(|(rule, methods)| {
        let roles = |scope| -> Vec<Role> {
            let has_scope =
                |role: &Role| rule.scope(Some(Author { principal: 1, role: *role })) == scope;
            Role::ALL.into_iter().filter(has_scope).collect()
        };
        let own = roles(AccessScope::Own);
        let all = match rule.scope(None) {
            AccessScope::All => "anyone".to_owned(),
            _ => list(&roles(AccessScope::All), ", "),
        };
        let session = list(own.contains(&Role::Citizen).then_some(rule.assurance).as_slice(), "");
        let needs = match rule.needs {
            Needs::Nothing => "none".to_owned(),
            Needs::AnyOf(permissions) => list(permissions, " or "),
            Needs::AllOf(permissions) => list(permissions, " and "),
        };
        format!("`{}` | {} | {all} | {session} | {needs}", methods.join("`, `"), list(&own, ", "))
    });
    check_table(
        "proto/access.md",
        "Methods | With a ground | Without one | Session | Permission",
        rows,
    );
}
