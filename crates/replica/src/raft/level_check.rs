//! Checks that the feature level which a command needs has been reached by the cluster and is
//! supported by this binary.

use ledger::Command;
use ledger::model::FeatureLevel;

/// Returns the first feature level that a command needs and the cluster has not reached.
pub(crate) fn missing_level(
    commands: &[Command],
    current_level: FeatureLevel,
) -> Option<FeatureLevel> {
    commands.iter().find_map(|command| command.missing_level(current_level))
}

/// Checks that a binary that supports up to level `supported` can apply the commands.
///
/// # Errors
/// Names the unsupported level.
pub(crate) fn check(commands: &[Command], supported: FeatureLevel) -> Result<(), String> {
    commands.iter().map(Command::required_level).try_for_each(|level| check_level(level, supported))
}

/// Checks that a binary that supports feature levels up to `supported` supports `level`.
///
/// # Errors
/// Same as [`check`].
pub(crate) fn check_level(level: FeatureLevel, supported: FeatureLevel) -> Result<(), String> {
    if level <= supported {
        return Ok(());
    }
    Err(format!(
        "it needs feature level {level}, but this version supports {supported}: upgrade this node"
    ))
}
