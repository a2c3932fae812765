//! Validates a log filter that is set at run time.
//!
//! This syntax is stricter than that of the `log` setting, in which any word is a target. There, a
//! mistyped level such as `degub` is valid and turns the log off.

use crate::limits::LOG_FILTER_BYTES_MAX;
use api::Problem;
use i18n::t;
use ledger::model::TextError;

const LOG_LEVELS: [&str; 6] = ["off", "error", "warn", "info", "debug", "trace"];

/// Returns the filter in lower case, without spaces and empty directives.
pub(super) fn normalize(filter: &str) -> Result<String, Problem> {
    if filter.len() > LOG_FILTER_BYTES_MAX {
        let bytes_max = LOG_FILTER_BYTES_MAX;
        return Err(Problem::InvalidText(TextError::TooLong { bytes: filter.len(), bytes_max }));
    }
    let filter = filter.to_ascii_lowercase();
    let directives: Vec<&str> =
        filter.split(',').map(str::trim).filter(|directive| !directive.is_empty()).collect();
    if directives.iter().all(|directive| is_valid(directive)) {
        return Ok(directives.join(","));
    }
    Err(Problem::MalformedValue(t!("debug-filter-invalid", levels = LOG_LEVELS.join(", "))))
}

fn is_valid(directive: &str) -> bool {
    let is_target = |target: &str| {
        target.starts_with(|letter: char| letter.is_ascii_lowercase())
            && target.chars().all(|letter| letter.is_ascii_alphanumeric() || "_:".contains(letter))
    };
    match directive.split_once('=') {
        Some((target, level)) => is_target(target) && LOG_LEVELS.contains(&level),
        None => LOG_LEVELS.contains(&directive),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_levels_and_targets_with_levels_are_accepted() {
        for (filter, expected) in [
            ("", Some("")),
            ("DEBUG", Some("debug")),
            (" warn, replica::raft=trace,", Some("warn,replica::raft=trace")),
            ("degub", None),
            ("replica", None),
            ("replica=loud", None),
            ("=debug", None),
            ("[request{method=.*}]=debug", None),
            ("info\nforged=info", None),
            (&"info,".repeat(205), None),
        ] {
            assert_eq!(normalize(filter).ok().as_deref(), expected, "{filter}");
        }
    }
}
