//! `cupo settings`: reloads node settings, and changes shared ones while the cluster runs.

use super::{CommandError, Context};
use crate::limits::SETTINGS_POLL_INTERVAL;
use api::v1::settings_service_client::SettingsServiceClient;
use api::v1::{self, MemberSettings, SharedSettings};
use clap::{Args, Subcommand};
use client::{CallKind, ClientError, call};
use errors::{Exit, LocalError};
use i18n::{Texts, localize, t};
use input::values;
use output::{Cell, sheet, tables};
use std::path::PathBuf;
use std::time::{Duration, Instant};

/// Subcommands for the settings of running nodes.
#[derive(Debug, Subcommand)]
pub enum SettingsCommand {
    #[command(about = localize(t!("settings-help-status")))]
    Status,
    #[command(about = localize(t!("settings-help-reload")))]
    Reload {
        #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..),
            help = localize(t!("settings-help-reload-node")))]
        node: Option<u64>,
    },
    #[command(about = localize(t!("settings-help-apply")))]
    Apply {
        #[arg(value_name = "FILE", help = localize(t!("settings-help-apply-file")))]
        file: PathBuf,
        /// How to carry out the change.
        #[command(flatten)]
        options: ChangeOptions,
    },
    #[command(about = localize(t!("settings-help-revert")))]
    Revert(ChangeOptions),
}

/// The options of a change of the shared settings.
#[derive(Debug, Args)]
pub struct ChangeOptions {
    #[arg(long, help = localize(t!("settings-help-dry-run")))]
    dry_run: bool,
    #[arg(long, value_parser = values::parse_duration, default_value = "5m",
        hide_default_value = true, value_name = "5m", help = localize(t!("settings-help-wait")))]
    wait: Duration,
}

sheet! {
    /// The shared settings that a member runs with.
    SETTINGS settings_row(member: &MemberSettings, shared: Option<&SharedSettings>) {
        "node" t!("settings-column-node") => Cell::Number(member.node_id);
        "state" t!("settings-column-state") => change_state_cell(member);
        "heartbeat_milliseconds" t!("settings-column-heartbeat") =>
            number_cell(shared.map(|shared| shared.heartbeat_milliseconds));
        "election_minimum_milliseconds" t!("settings-column-election-minimum") =>
            number_cell(shared.map(|shared| shared.election_minimum_milliseconds));
        "election_maximum_milliseconds" t!("settings-column-election-maximum") =>
            number_cell(shared.map(|shared| shared.election_maximum_milliseconds));
        "peer_port_offset" t!("settings-column-port-offset") =>
            number_cell(shared.map(|shared| shared.peer_port_offset.into()));
        "jurisdictions" t!("settings-column-jurisdictions") =>
            shared.map_or(Cell::Empty, |shared| list_cell(&shared.jurisdictions));
    }
}

sheet! {
    /// The outcome of a member's reload.
    RELOADED reloaded_row(node: u64, outcome: &v1::ReloadOutcome) {
        "node" t!("settings-column-node") => Cell::Number(node);
        "reload_time" t!("settings-column-reloaded") =>
            tables::time(outcome.reload_time.as_ref(), tables::NO_FACILITY);
        "applied" t!("settings-column-applied") => list_cell(&outcome.applied);
        "restart_needed" t!("settings-column-restart-needed") => list_cell(&outcome.restart_needed);
    }
}

fn number_cell(value: Option<u64>) -> Cell {
    value.map_or(Cell::Empty, Cell::Number)
}

fn list_cell(items: &[String]) -> Cell {
    Cell::List(items.iter().map(Cell::text).collect())
}

fn change_state_cell(member: &MemberSettings) -> Cell {
    let (code, names) = match &member.change {
        _ if !member.problem.is_empty() => ("unknown", t!("settings-state-unknown")),
        Some(change) if change.after == member.shared => ("changed", t!("settings-state-changed")),
        Some(_) => ("unchanged", t!("settings-state-unchanged")),
        None if member.file_outdated => ("file_outdated", t!("settings-state-file-outdated")),
        None => ("settled", t!("settings-state-settled")),
    };
    Cell::Label { code, names }
}

/// Runs `cupo settings`.
///
/// # Errors
/// Returns the subcommand's failure.
pub async fn run(context: &Context, command: SettingsCommand) -> Result<Exit, CommandError> {
    match command {
        SettingsCommand::Status => status(context).await,
        SettingsCommand::Reload { node } => reload(context, node.unwrap_or(0)).await,
        SettingsCommand::Apply { file, options } => {
            let wanted = node::shared_settings(&configuration::read_cluster(&file)?);
            change(context, wanted, &options).await
        }
        SettingsCommand::Revert(options) => {
            let mut members = get_members(context).await?.into_iter();
            match members.find_map(|member| member.change?.before) {
                Some(before) => change(context, before, &options).await,
                None => {
                    context.print_notice(t!("settings-nothing-to-revert").into());
                    status(context).await
                }
            }
        }
    }
}

async fn get_members(context: &Context) -> Result<Vec<MemberSettings>, ClientError> {
    let request = v1::GetSettingsRequest {};
    let get = call!(SettingsServiceClient::get_settings, request);
    Ok(context.session.read(get).await?.members)
}

/// Prints the error of each member that did not respond. Returns `Exit::Conflict` if there is such
/// a member.
pub(super) fn report_unresponsive(context: &Context, members: &[MemberSettings]) -> Exit {
    let mut exit = Exit::Success;
    for member in members.iter().filter(|member| !member.problem.is_empty()) {
        context.print_notice(Texts::untranslated(&member.problem));
        exit = Exit::Conflict;
    }
    exit
}

/// Prints each member's settings and the remaining steps. Returns `Exit::Conflict` if a member does
/// not respond or a settings change is unfinished.
async fn status(context: &Context) -> Result<Exit, CommandError> {
    let members = get_members(context).await?;
    let rows = members.iter().map(|member| settings_row(member, member.shared.as_ref()));
    context.print_table(&SETTINGS, &rows.collect::<Vec<_>>())?;
    for member in &members {
        let node = member.node_id;
        let reload = member.last_reload.clone().unwrap_or_default();
        if !reload.problem.is_empty() {
            context.print_notice(t!("settings-last-reload-failed", node, problem = reload.problem));
        }
        if !reload.restart_needed.is_empty() {
            let settings = reload.restart_needed.join(", ");
            context.print_notice(t!("settings-restart-needed", node, settings));
        }
    }
    let exit = report_unresponsive(context, &members);
    if members.iter().any(|member| member.change.is_some()) {
        context.print_notice(t!("settings-change-unfinished").into());
        return Ok(Exit::Conflict);
    }
    if members.iter().any(|member| member.file_outdated) {
        context.print_notice(t!("settings-copy-file").into());
    }
    Ok(exit)
}

async fn reload(context: &Context, node_id: u64) -> Result<Exit, CommandError> {
    let request = v1::ReloadSettingsRequest { node_id };
    let reload = call!(SettingsServiceClient::reload_settings, request);
    let members = context.session.send_with_kind(CallKind::Membership, reload).await?.members;
    let row = |member: &MemberSettings| {
        member.last_reload.as_ref().map(|outcome| reloaded_row(member.node_id, outcome))
    };
    context.print_table(&RELOADED, &members.iter().filter_map(row).collect::<Vec<_>>())?;
    Ok(report_unresponsive(context, &members))
}

/// Changes the shared settings by calling the cluster repeatedly, until all members run with the
/// `wanted` settings. Each call may restart one member.
async fn change(
    context: &Context,
    wanted: SharedSettings,
    options: &ChangeOptions,
) -> Result<Exit, CommandError> {
    let request =
        v1::ChangeSharedSettingsRequest { settings: Some(wanted), validate_only: options.dry_run };
    let mut last_progress = Instant::now();
    let mut has_begun = false;
    let mut is_announced = false;
    loop {
        let step = call!(SettingsServiceClient::change_shared_settings, request);
        let waiting_for = match context.session.send_with_kind(CallKind::Membership, step).await {
            Ok(step) if step.done => return status(context).await,
            Ok(_) if options.dry_run => {
                context.print_notice(t!("settings-change-possible").into());
                return Ok(Exit::Success);
            }
            Ok(step) if step.restarted_node_id != 0 => {
                context.print_notice(t!("settings-restarting", node = step.restarted_node_id));
                last_progress = Instant::now();
                has_begun = true;
                is_announced = true;
                continue;
            }
            Ok(step) => step.waiting_for,
            // Keep waiting after a transient error: the node that was called may be the one that is
            // restarting.
            Err(error) if has_begun && is_transient(&error) => error.to_string(),
            Err(error) => return Err(error.into()),
        };
        if last_progress.elapsed() >= options.wait {
            let problem = t!("settings-gave-up", problem = waiting_for);
            return Err(LocalError::impossible(problem).into());
        }
        if !std::mem::replace(&mut is_announced, true) {
            context.print_notice(t!("settings-waiting", problem = waiting_for));
        }
        has_begun = true;
        tokio::time::sleep(SETTINGS_POLL_INTERVAL).await;
    }
}

fn is_transient(error: &ClientError) -> bool {
    error.reason().is_none_or(client::is_retryable)
}
