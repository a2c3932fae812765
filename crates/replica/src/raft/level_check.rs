//! Checks commands against the cluster's feature level and this binary's.

use ledger::Command;
use ledger::model::FeatureLevel;

/// The first level that one of the commands waits for.
pub(crate) fn waited_for(commands: &[Command], in_force: FeatureLevel) -> Option<FeatureLevel> {
    commands.iter().find_map(|command| command.waits_for(in_force))
}

/// Whether a program that knows this level, and no higher one, can go on from the commands.
///
/// # Errors
/// What it does not know.
pub(crate) fn check(commands: &[Command], known: FeatureLevel) -> Result<(), String> {
    commands.iter().map(Command::level).try_for_each(|level| check_one(level, known))
}

/// As [`check`], of one level.
///
/// # Errors
/// As [`check`].
pub(crate) fn check_one(level: FeatureLevel, known: FeatureLevel) -> Result<(), String> {
    if level <= known {
        return Ok(());
    }
    Err(format!(
        "it needs feature level {level}, and this program knows {known}: upgrade this node"
    ))
}
