//! `cupo snapshot drill`: rehearses a restore beside the running cluster.

use super::restore::{last_time_cell, member_addresses};
use crate::commands::server::NodeFiles;
use crate::commands::{CommandError, Context, config};
use api::v1::backup_service_client::BackupServiceClient;
use clap::Args;
use client::call;
use configuration::Configuration;
use demo::StopSignals;
use i18n::{localize, t};
use node::drill::DrillReport;
use output::{Cell, sheet};
use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{fs, io, thread};
use tokio::sync::oneshot;

/// How long an interrupted drill may take to stop writing.
const STOP_TIMEOUT: Duration = Duration::from_secs(10);

/// Arguments of `cupo snapshot drill`.
#[derive(Clone, Debug, Args)]
pub struct DrillArgs {
    /// The configuration files of any node.
    #[command(flatten)]
    pub files: NodeFiles,
    #[arg(long = "in", value_name = "DIR", help = localize(t!("backup-help-drill-in")))]
    pub parent: Option<PathBuf>,
    #[arg(long, help = localize(t!("backup-help-drill-skip-history")))]
    pub skip_history: bool,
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
    let Some(report) = run_until_interrupted(&configuration, &parent, args.skip_history).await?
    else {
        return Ok(false);
    };
    let matches_cluster = compare_with_cluster(context, &configuration, &report).await?;
    context.print_record(&DRILL, &outcome(&report, matches_cluster))?;
    if let Some(warning) = report.restored.key_warning {
        context.print_notice(warning.texts());
    }
    Ok(has_passed(&report, matches_cluster))
}

/// Runs the drill, unless a stop signal arrives first. Either way, deletes the decrypted data.
async fn run_until_interrupted(
    configuration: &Configuration,
    parent: &Path,
    skip_history: bool,
) -> Result<Option<DrillReport>, CommandError> {
    let mut signals = StopSignals::install()?;
    let folder = node::drill::create_folder(parent)?;
    let configuration = configuration.clone();
    let path = folder.path().to_owned();
    let (sender, mut result) = oneshot::channel();
    // Unlike a blocking task, a thread does not keep the process from exiting.
    thread::spawn(move || drop(sender.send(node::drill::run(&configuration, &path, skip_history))));
    tokio::select! {
        result = &mut result => Ok(result.ok().transpose()?),
        () = signals.wait() => {
            // The drill may add files, or create the folder again, until it notices the deletion.
            let deleted = || fs::remove_dir_all(folder.path()).map_err(|error| error.kind());
            let delete = || while deleted() == Err(io::ErrorKind::DirectoryNotEmpty) {};
            delete();
            drop(tokio::time::timeout(STOP_TIMEOUT, result).await);
            delete();
            Ok(None)
        }
    }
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
    // Such a cluster would only drop the connection.
    if configuration.node.has_tls() && !context.session.uses_tls() {
        context.print_notice(t!("backup-drill-no-credentials").into());
        return Ok(None);
    }

    let members = member_addresses(configuration);
    let request = &report.state;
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
