//! `cupo snapshot drill`: rehearses a restore beside the running cluster.

use super::restore::{last_time_cell, member_addresses};
use crate::commands::server::NodeFiles;
use crate::commands::{CommandError, Context, config};
use clap::Args;
use client::call;
use configuration::Configuration;
use i18n::{localize, t};
use node::drill::DrillReport;
use output::{Cell, sheet};
use std::path::PathBuf;
use wire::v1::backup_service_client::BackupServiceClient;

/// Arguments of `cupo snapshot drill`.
#[derive(Clone, Debug, Args)]
pub struct DrillArgs {
    /// The configuration files of any node.
    #[command(flatten)]
    pub files: NodeFiles,
    #[arg(long = "in", value_name = "DIRECTORY", help = localize(t!("backup-help-drill-in")))]
    pub parent: Option<PathBuf>,
}

sheet! {
    /// The outcome of a drill.
    DRILL outcome(report: &DrillReport, matches_cluster: Option<bool>) {
        let recovered = &report.restored.recovered;
        "passed" t!("backup-column-passed") => Cell::Flag(has_passed(report, matches_cluster));
        "seconds" t!("backup-column-seconds") =>
            Cell::Decimal { value: report.duration.as_secs_f64(), decimals: 1 };
        "source" t!("column-restored-source") => Cell::text(&recovered.source);
        "source_revision" t!("column-restored-source-revision") =>
            Cell::Number(recovered.source_revision.0);
        "log_entries" t!("column-restored-log-entries") => Cell::Count(recovered.log_entries);
        "revision" t!("column-restored-revision") => Cell::Number(recovered.revision.0);
        "last_time" t!("column-restored-last-time") => last_time_cell(&report.restored);
        "journal_first_revision" t!("backup-column-journal-first") =>
            Cell::Number(report.journal_first_revision);
        "matches_cluster" t!("backup-column-matches-cluster") =>
            matches_cluster.map_or(Cell::Empty, Cell::Flag);
        "problem" t!("column-snapshot-problem") => Cell::text(report.problems.join("; "));
    }
}

/// Runs the drill and prints its outcome. Returns whether it passed.
pub(super) async fn run(context: &Context, args: &DrillArgs) -> Result<bool, CommandError> {
    let configuration = config::read(&args.files)?;
    let parent = args.parent.clone().unwrap_or_else(std::env::temp_dir);
    let report = node::drill::run(&configuration, &parent)?;
    let matches_cluster = compare_with_cluster(context, &configuration, &report).await?;
    context.print_record(&DRILL, &outcome(&report, matches_cluster))?;
    if let Some(warning) = report.restored.key_warning {
        context.print_notice(warning.texts());
    }
    Ok(has_passed(&report, matches_cluster))
}

fn has_passed(report: &DrillReport, matches_cluster: Option<bool>) -> bool {
    report.problems.is_empty() && matches_cluster != Some(false)
}

/// Returns whether the cluster went through the restored state, or `None` if it cannot be asked.
async fn compare_with_cluster(
    context: &Context,
    configuration: &Configuration,
    report: &DrillReport,
) -> Result<Option<bool>, CommandError> {
    let (members, request) = (member_addresses(configuration), &report.state);
    let verify = call!(BackupServiceClient::verify_backup, request);
    let response = if members.is_empty() {
        context.session.read(verify).await
    } else {
        context.session.with_servers(members)?.read(verify).await
    };
    let response = response.inspect_err(|error| {
        context.print_notice(t!("backup-drill-not-compared", problem = error.summary()));
    });
    Ok(response.ok().map(|response| response.equal))
}
