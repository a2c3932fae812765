//! `cupo debug`: log levels and support bundles.

mod bundle;
mod log_level;

use super::{CommandError, Context};
use clap::Subcommand;
use errors::Exit;
use i18n::{localize, t};

/// Subcommands for troubleshooting.
#[derive(Debug, Subcommand)]
pub enum DebugCommand {
    #[command(about = localize(t!("debug-help-log-level")))]
    LogLevel(log_level::LogLevelArgs),
    #[command(about = localize(t!("debug-help-bundle")))]
    Bundle(bundle::BundleArgs),
}

/// Runs `cupo debug`.
///
/// # Errors
/// Returns the subcommand's failure.
pub async fn run(context: &Context, command: DebugCommand) -> Result<Exit, CommandError> {
    match command {
        DebugCommand::LogLevel(args) => log_level::run(context, args).await,
        DebugCommand::Bundle(args) => bundle::run(context, args).await,
    }
}
