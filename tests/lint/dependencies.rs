//! Enforces the dependency policy in `.deny.toml`: licences, sources, and which crates may use
//! which. `cargo deny` reads the same file and also checks security advisories.

use crate::support::program::root;
use serde_json::Value;
use std::collections::BTreeMap;
use std::process::Command;

/// The crates.io source ID that every external dependency must have. Cargo reports this ID even if
/// a mirror is used.
const CRATES_IO_SOURCE_ID: &str = "registry+https://github.com/rust-lang/crates.io-index";

#[test]
fn dependencies_are_allowed() {
    let text = std::fs::read_to_string(root().join(".deny.toml")).expect(".deny.toml is readable");
    let rules: toml::Table = text.parse().expect(".deny.toml is valid TOML");
    let cargo_metadata = metadata();
    let packages = cargo_metadata["packages"].as_array().expect("cargo lists packages");
    let names: BTreeMap<&str, &str> = packages
        .iter()
        .map(|package| (string_field(package, "id"), string_field(package, "name")))
        .collect();
    let licenses: Vec<&str> = rules["licenses"]["allow"]
        .as_array()
        .expect("licences are listed")
        .iter()
        .filter_map(toml::Value::as_str)
        .collect();
    let mut violations = Vec::new();
    for package in packages {
        let name = string_field(package, "name");
        let license = string_field(package, "license");
        if !is_license_allowed(license, &licenses) {
            violations.push(format!("{name}: its licence is {license:?}, which is not allowed"));
        }
        if package["source"].as_str().is_some_and(|source| source != CRATES_IO_SOURCE_ID) {
            violations.push(format!("{name} comes from {}", package["source"]));
        }
        for dependency in package["dependencies"].as_array().into_iter().flatten() {
            if string_field(dependency, "req") == "*" && dependency["path"].is_null() {
                violations.push(format!(
                    "{name} accepts any version of {}",
                    string_field(dependency, "name")
                ));
            }
        }
    }
    let dependents = dependents(&cargo_metadata, &names);
    for rule in rules["bans"]["deny"].as_array().expect("bans are listed") {
        let banned = rule["crate"].as_str().expect("a ban names a crate");
        let permitted = rule.get("wrappers").and_then(toml::Value::as_array);
        let permitted = |user: &str| {
            permitted
                .is_some_and(|permitted| permitted.iter().any(|one| one.as_str() == Some(user)))
        };
        let dependents =
            dependents.get(banned).into_iter().flatten().filter(|user| !permitted(user));
        violations.extend(dependents.map(|user| format!("{user} must not use {banned}: {rule}")));
    }
    assert!(packages.len() > 100, "only {} packages", packages.len());
    assert!(violations.is_empty(), "\n{}", violations.join("\n"));
}

#[test]
fn licence_expression_passes_if_any_alternative_is_allowed() {
    let allowed = ["MIT", "Apache-2.0", "ISC", "MPL-2.0", "Apache-2.0 WITH LLVM-exception"];
    for (license, expected) in [
        ("MIT", true),
        ("GPL-3.0 OR MIT", true),
        ("GPL-3.0/MIT", true),
        ("MPL-2.0+", true),
        ("(GPL-3.0 OR MIT) AND ISC", true),
        ("Apache-2.0 WITH LLVM-exception", true),
        ("", false),
        ("GPL-3.0", false),
        ("MIT AND GPL-3.0", false),
        ("(MIT OR ISC) AND GPL-3.0", false),
        ("MIT WITH LLVM-exception", false),
    ] {
        assert_eq!(is_license_allowed(license, &allowed), expected, "{license}");
    }
}

/// Returns cargo's metadata for all packages built on this platform.
fn metadata() -> Value {
    let cargo = std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into());
    let platform = format!("{}-unknown-linux-gnu", std::env::consts::ARCH);
    let mut command = Command::new(cargo);
    command.args(["metadata", "--locked", "--format-version", "1", "--filter-platform", &platform]);
    let output = command.current_dir(root()).output().expect("cargo can be run");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    serde_json::from_slice(&output.stdout).expect("cargo prints JSON")
}

/// Returns the direct dependents of each package.
fn dependents<'a>(
    cargo_metadata: &'a Value,
    names: &BTreeMap<&str, &'a str>,
) -> BTreeMap<&'a str, Vec<&'a str>> {
    let mut dependents: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for node in cargo_metadata["resolve"]["nodes"].as_array().expect("cargo resolves packages") {
        for dependency in node["dependencies"].as_array().into_iter().flatten() {
            let dependency = dependency.as_str().expect("a dependency is a package ID");
            dependents.entry(names[dependency]).or_default().push(names[string_field(node, "id")]);
        }
    }
    dependents
}

fn string_field<'a>(value: &'a Value, key: &str) -> &'a str {
    value[key].as_str().unwrap_or_default()
}

/// Returns whether the `allowed` licences satisfy the SPDX expression `license`. Older crates write
/// a slash for OR. Parentheses are understood only around a list of OR alternatives; an expression
/// with other nesting is rejected.
fn is_license_allowed(license: &str, allowed: &[&str]) -> bool {
    let license = license.replace('/', " OR ");
    let is_allowed_name =
        |is_allowed_name: &str| allowed.contains(&is_allowed_name.trim().trim_end_matches('+'));
    match license.split_once(" AND ") {
        Some((first, others)) => {
            is_license_allowed(first, allowed) && is_license_allowed(others, allowed)
        }
        None => license.trim_matches(['(', ')', ' ']).split(" OR ").any(is_allowed_name),
    }
}
