//! Shows how two policies differ.

use crate::commands::Context;
use api::v1;
use errors::LocalError;
use i18n::t;
use input::policy;

/// A policy's values, each with its dotted key. A list of tables repeats its key.
type Settings = Vec<(String, String)>;

fn settings(policy: &v1::Policy) -> Result<Settings, LocalError> {
    let unreadable = |error: toml::de::Error| LocalError::impossible(t!("cli-error", error));
    let table: toml::Table = to_toml(policy)?.parse().map_err(unreadable)?;
    Ok(table.iter().flat_map(|(key, value)| flatten(key, value)).collect())
}

fn flatten(key: &str, value: &toml::Value) -> Settings {
    match value {
        toml::Value::Table(table) => table
            .iter()
            .flat_map(|(name, value)| flatten(&format!("{key}.{name}"), value))
            .collect(),
        toml::Value::Array(items) if items.iter().all(toml::Value::is_table) => {
            items.iter().map(|item| (key.to_owned(), item.to_string())).collect()
        }
        value => vec![(key.to_owned(), value.to_string())],
    }
}

/// Prints each setting that is added, removed or changed.
pub fn print_policy_differences(
    context: &Context,
    before: &v1::Policy,
    after: &v1::Policy,
) -> Result<(), LocalError> {
    let (before, after) = (settings(before)?, settings(after)?);
    if before == after {
        context.print_notice(t!("change-policy-same").into());
    }
    let mut added: Vec<_> = after.iter().filter(|setting| !before.contains(setting)).collect();
    for (key, old) in before.iter().filter(|setting| !after.contains(setting)) {
        let successor = added.iter().position(|(other, _)| other == key);
        context.print_notice(match successor.map(|index| added.remove(index)) {
            Some((_, new)) => t!("change-policy-changed", key, old, new),
            None => t!("change-policy-removed", key, old),
        });
    }
    for (key, new) in added {
        context.print_notice(t!("change-policy-added", key, new));
    }
    Ok(())
}

/// Renders a policy as the TOML that `cupo policy put` reads.
pub fn to_toml(policy: &v1::Policy) -> Result<String, LocalError> {
    policy::to_toml(policy).map_err(|error| LocalError::impossible(t!("cli-error", error)))
}
