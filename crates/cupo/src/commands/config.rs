//! `cupo config`.

use super::CommandError;
use super::context::GlobalOptions;
use super::server::{NodeFiles, variables_help};
use clap::{Args, Subcommand};
use configuration::{Configuration, ConfigurationError, SourcedValue};
use errors::Exit;
use i18n::{localize, process, t};
use output::{Cell, print_stderr, sheet};

/// Subcommands for a node's configuration.
#[derive(Debug, Subcommand)]
pub enum Config {
    #[command(about = localize(t!("help-config-check")), after_help = variables_help())]
    Check(CheckArgs),
    #[command(about = localize(t!("help-config-adopt")), after_help = variables_help())]
    Adopt(NodeFiles),
}

/// The options of `config check`.
#[derive(Debug, Args)]
pub struct CheckArgs {
    #[command(flatten)]
    files: NodeFiles,
    #[arg(long,
        help = localize(t!("help-config-check-offline")))]
    offline: bool,
}

sheet! {
    /// A configuration value and the source that set it.
    CONFIG_VALUE config_value(value: &SourcedValue) {
        "key" t!("column-explained-key") => Cell::text(&value.key);
        "value" t!("column-explained-value") => Cell::text(&value.value);
        "origin" t!("column-explained-origin") => Cell::text(value.origin.to_string());
    }
}

/// Checks a configuration and prints every value with its origin.
///
/// # Errors
/// Fails if the configuration is invalid or writing to stdout fails.
pub fn run(common: &GlobalOptions, options: &CheckArgs) -> Result<Exit, CommandError> {
    let config = read(&options.files)?;
    node::check(&config)?;
    if !options.offline {
        node::check_providers(&config)?;
    }
    let rows: Vec<_> = config.values.iter().map(config_value).collect();
    let language = process::current();
    common.printer().print_table(&CONFIG_VALUE, &rows)?;
    let fingerprint = hex::encode(config.cluster.fingerprint());
    print_stderr(&t!(language, "notice-configuration-valid", fingerprint));
    Ok(Exit::Success)
}

/// Updates a stopped node's data directory to accept a changed cluster.toml.
///
/// # Errors
/// Fails if the configuration or the data directory is invalid.
pub fn adopt_cluster_file(files: &NodeFiles) -> Result<Exit, CommandError> {
    let config = read(files)?;
    let fingerprint = hex::encode(config.cluster.fingerprint());
    let node = config.node.node;
    let notice = if node::adopt_cluster_config(&config)? {
        t!("notice-node-accepts-changes", node, fingerprint)
    } else {
        t!("notice-no-changes-to-accept", node, fingerprint)
    };
    print_stderr(&notice.into_language(process::current()));
    Ok(Exit::Success)
}

/// Loads a node's configuration from its files, with overrides from the environment and the command
/// line. Unknown variables are rejected.
///
/// # Errors
/// Fails if the configuration is invalid.
pub(super) fn read(files: &NodeFiles) -> Result<Configuration, ConfigurationError> {
    configuration::reject_unknown()?;
    configuration::read(&files.config, files.cluster_file.as_deref(), &files.flags())
}
