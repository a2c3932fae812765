//! `cupo config`.

use super::Failure;
use super::context::Common;
use super::server::{NodeFiles, variables};
use crate::messages::Notice;
use clap::{Args, Subcommand};
use configuration::{Configuration, ConfigurationError, Located};
use errors::Exit;
use i18n::t;
use i18n::{process, say};
use output::sheet;
use output::{Cell, Printer};
use std::io;

/// Subcommands for a node's configuration.
#[derive(Debug, Subcommand)]
pub enum Config {
    #[command(about = say(t!("help-config-check")), after_help = variables())]
    Check(Check),
    #[command(about = say(t!("help-config-adopt")), after_help = variables())]
    Adopt(NodeFiles),
}

/// The options of `config check`.
#[derive(Debug, Args)]
pub struct Check {
    #[command(flatten)]
    files: NodeFiles,
    #[arg(long,
        help = say(t!("help-config-check-offline")))]
    offline: bool,
}

sheet! {
    /// A value with its origin.
    EXPLAINED explained(value: &Located) {
        "key" t!("column-explained-key") => Cell::text(&value.key);
        "value" t!("column-explained-value") => Cell::text(&value.value);
        "origin" t!("column-explained-origin") => Cell::text(value.origin.to_string());
    }
}

/// Checks a configuration and prints every value with its origin.
///
/// # Errors
/// Fails if the configuration is invalid or writing to stdout fails.
pub fn run(common: &Common, options: &Check) -> Result<Exit, Failure> {
    let read = read(&options.files)?;
    node::check(&read)?;
    if !options.offline {
        node::check_providers(&read)?;
    }
    let rows: Vec<_> = read.values.iter().map(explained).collect();
    let language = process::spoken();
    Printer::new(io::stdout(), common.output, language).records(&EXPLAINED, &rows)?;
    let fingerprint = audit::hexadecimal(&read.cluster.fingerprint());
    Notice::ConfigurationGood { fingerprint }.tell(language);
    Ok(Exit::Done)
}

/// Updates a stopped node's data directory to accept a changed cluster.toml.
///
/// # Errors
/// Fails if the configuration or the data directory is invalid.
pub fn adopt(files: &NodeFiles) -> Result<Exit, Failure> {
    let read = read(files)?;
    let fingerprint = audit::hexadecimal(&read.cluster.fingerprint());
    let adopted = node::adopt(&read)?;
    Notice::Adopted { node: read.node.node, fingerprint, adopted }.tell(process::spoken());
    Ok(Exit::Done)
}

/// Loads a node's configuration from its files, with overrides from the environment and the command
/// line. Unknown variables are rejected.
///
/// # Errors
/// Fails if the configuration is invalid.
pub(super) fn read(files: &NodeFiles) -> Result<Configuration, ConfigurationError> {
    configuration::refuse_unknown()?;
    configuration::read(&files.config, files.cluster_file.as_deref(), &files.flags())
}
