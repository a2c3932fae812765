//! Detects misspelt environment variables, which would otherwise be silently ignored.

use super::error::ConfigurationError;
use super::node::{Node, VARIABLE_PREFIX};
use super::origin::{config_keys, most_similar_name};

/// The prefix of all of cupo's variables.
const CUPO_VARIABLE_PREFIX: &str = "CUPO_";

/// The variable by which the benchmarks and tests let a node book while its cluster has no policy.
/// It lacks the prefix, because the releases that a benchmark compares reject unknown variables.
pub const WITHOUT_POLICY_VARIABLE: &str = "BENCH_WITHOUT_POLICY";

/// The variables that are not part of a node's configuration.
const COMMON_VARIABLES: [&str; 9] = [
    "CUPO_AUTHOR",
    "CUPO_AUTHORITY",
    "CUPO_CERTIFICATE",
    "CUPO_CLUSTER",
    "CUPO_CONTEXT",
    "CUPO_FACILITY",
    "CUPO_INSTITUTION",
    "CUPO_LANG",
    "CUPO_PERSON",
];

/// The internal variable with which the demo tells a child process to exit when stdin is closed.
pub const EXIT_WITH_STDIN_VARIABLE: &str = "CUPO_EXIT_WITH_STDIN";

/// A variable that has cupo's prefix but is not known.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnknownVariable {
    /// The variable's name.
    pub name: String,
    /// The most similar known variable.
    pub nearest: String,
}

impl From<UnknownVariable> for ConfigurationError {
    fn from(UnknownVariable { name, nearest }: UnknownVariable) -> Self {
        Self::UnknownVariable { name, nearest }
    }
}

/// Returns all known variables, sorted.
#[must_use]
pub fn known_variables() -> Vec<String> {
    let keys = config_keys::<Node>();
    let node_variables = keys
        .iter()
        .map(|key| format!("{VARIABLE_PREFIX}{}", key.replace('.', "__").to_ascii_uppercase()));
    let mut all: Vec<String> =
        COMMON_VARIABLES.map(String::from).into_iter().chain(node_variables).collect();
    all.sort_unstable();
    all
}

/// Returns the unknown `CUPO_` variables in this process's environment.
#[must_use]
pub fn unknown_in_environment() -> Vec<UnknownVariable> {
    unknown_variables(environment().map(|(name, _)| name))
}

/// Fails if the environment has an unknown `CUPO_` variable.
///
/// # Errors
/// The first such variable.
pub fn reject_unknown() -> Result<(), ConfigurationError> {
    unknown_in_environment().into_iter().next().map_or(Ok(()), |unknown| Err(unknown.into()))
}

/// Returns the names that have cupo's prefix but are not known.
pub fn unknown_variables(names: impl Iterator<Item = String>) -> Vec<UnknownVariable> {
    let known = known_variables();
    let names = names.filter(|name| name != EXIT_WITH_STDIN_VARIABLE);
    let mut unknown: Vec<UnknownVariable> = names
        .filter(|name| name.starts_with(CUPO_VARIABLE_PREFIX) && !known.contains(name))
        .map(|name| {
            let nearest = most_similar_name(known.iter(), &name.to_ascii_uppercase());
            UnknownVariable { name, nearest }
        })
        .collect();
    unknown.sort_unstable_by(|a, b| a.name.cmp(&b.name));
    unknown
}

/// Returns this process's environment, with invalid UTF-8 replaced.
pub fn environment() -> impl Iterator<Item = (String, String)> {
    std::env::vars_os().map(|(name, value)| {
        (name.to_string_lossy().into_owned(), value.to_string_lossy().into_owned())
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn misspelt_variable_is_reported_with_a_suggestion() {
        #[track_caller]
        fn assert_suggestion(name: &str, expected: Option<&str>) {
            let unknown_found = unknown_variables([name.to_owned()].into_iter());
            let nearest = unknown_found.first().map(|unknown| unknown.nearest.as_str());
            assert_eq!(nearest, expected, "{name}");
        }
        assert_suggestion("CUPO_WORKER_THREADS", Some("CUPO_NODE_WORKER_THREADS"));
        assert_suggestion("CUPO_CLUSTR", Some("CUPO_CLUSTER"));
        assert_suggestion("CUPO_LANGUAGE", Some("CUPO_LANG"));
        assert_suggestion("CUPO_NODE_DATTA", Some("CUPO_NODE_DATA"));
        assert_suggestion("CUPO_NODE_ADMISSION_IN_FLIGHT", Some("CUPO_NODE_ADMISSION__IN_FLIGHT"));
        assert_suggestion("CUPO_NODE_listen", Some("CUPO_NODE_LISTEN"));
        for known in known_variables() {
            assert_suggestion(&known, None);
        }
        assert_suggestion("CUPOLA", None);
        assert_suggestion("PATH", None);
    }
}
