//! `cupo debug log-level`: shows or changes the log level of running nodes.

use crate::commands::nodes::{NodeResult, call_each};
use crate::commands::{CommandError, Context};
use api::v1::debug_service_client::DebugServiceClient;
use api::v1::{GetLogLevelRequest, LogLevelResponse, SetLogLevelRequest};
use clap::Args;
use clap::builder::NonEmptyStringValueParser;
use client::call;
use errors::Exit;
use i18n::{Language, localize, t};
use input::values;
use output::{Cell, sheet, tables};
use std::time::Duration;

/// The options of `debug log-level`.
#[derive(Debug, Args)]
pub struct LogLevelArgs {
    #[arg(value_name = "FILTER", value_parser = NonEmptyStringValueParser::new(),
        help = localize(t!("debug-help-filter")))]
    filter: Option<String>,
    #[arg(long = "for", value_parser = values::parse_duration, value_name = "10m",
        requires = "filter", help = localize(t!("debug-help-for")))]
    duration: Option<Duration>,
    #[arg(long, conflicts_with_all = ["filter", "duration"],
        help = localize(t!("debug-help-reset")))]
    reset: bool,
    #[arg(long = "node", value_name = "N", help = localize(t!("debug-help-node")))]
    nodes: Vec<u64>,
}

sheet! {
    /// A node's log level, or the reason why it is unknown.
    LOG_LEVEL log_level(node: &NodeResult<LogLevelResponse>, language: Language) {
        let level = node.result.as_ref().cloned().unwrap_or_default();
        "node" t!("column-member-node") => Cell::Number(node.node);
        "address" t!("column-member-address") => Cell::text(&node.address);
        "filter" t!("debug-column-filter") => Cell::text(&level.filter);
        "configured" t!("debug-column-configured") => Cell::text(&level.configured_filter);
        "revert_time" t!("debug-column-revert-time") =>
            tables::moment(level.revert_time.as_ref(), tables::NO_FACILITY);
        "problem" t!("column-member-problem") => Cell::text(node.problem(language));
    }
}

/// Prints the level of each node, after changing it if that was requested. Exits with an error
/// status if some node failed.
pub(super) async fn run(context: &Context, args: LogLevelArgs) -> Result<Exit, CommandError> {
    let results = if args.reset || args.filter.is_some() {
        let duration = args.duration.and_then(|duration| duration.try_into().ok());
        let request = SetLogLevelRequest { filter: args.filter.unwrap_or_default(), duration };
        call_each(context, &args.nodes, call!(DebugServiceClient::set_log_level, request)).await?
    } else {
        let request = GetLogLevelRequest {};
        call_each(context, &args.nodes, call!(DebugServiceClient::get_log_level, request)).await?
    };
    context.print_all(&LOG_LEVEL, &results, |node| log_level(node, context.language))?;
    Ok(if results.iter().all(|node| node.result.is_ok()) { Exit::Success } else { Exit::Other })
}
