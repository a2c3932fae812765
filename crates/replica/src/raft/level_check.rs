//! Checks commands against the cluster's feature level and this binary's.

use ledger::Command;
use ledger::model::FeatureLevel;

/// Returns the first feature level that a command needs and the cluster has not reached.
pub(crate) fn waited_for(commands: &[Command], in_force: FeatureLevel) -> Option<FeatureLevel> {
    commands.iter().find_map(|command| command.waits_for(in_force))
}

/// Checks that a binary that supports up to level `known` can apply the commands.
///
/// # Errors
/// Names the unsupported level.
pub(crate) fn check(commands: &[Command], known: FeatureLevel) -> Result<(), String> {
    commands.iter().map(Command::level).try_for_each(|level| check_one(level, known))
}

/// Like [`check`], for a single level.
///
/// # Errors
/// Same as [`check`].
pub(crate) fn check_one(level: FeatureLevel, known: FeatureLevel) -> Result<(), String> {
    if level <= known {
        return Ok(());
    }
    Err(format!(
        "it needs feature level {level}, but this version supports {known}: upgrade this node"
    ))
}
