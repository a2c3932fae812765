//! `cupo snapshot restore`: rebuilds a lost cluster from its remaining backups and data
//! directories. The result is a new incarnation, distinct from the old cluster.

use super::continuous::time_cell;
use super::restore_effects::{print_effects, withdrawal_label};
use crate::commands::options::person_args;
use crate::commands::server::NodeFiles;
use crate::commands::{CommandError, Context, config};
use clap::Args;
use client::Attempt;
use configuration::Configuration;
use configuration::limits::CONNECT_TIMEOUT;
use errors::{Exit, Explain, Explanation};
use i18n::{Texts, localize, t};
use identity::Curp;
use input::values;
use ledger::UndoneChanges;
use ledger::model::Moment;
use node::restore::{self, KeyCheckOptions, RestoreSources, RestoreSummary};
use output::{Cell, sheet};
use std::path::PathBuf;
use tokio::net::TcpStream;

/// Arguments of `cupo snapshot restore`.
#[derive(Clone, Debug, Args)]
pub struct RestoreArgs {
    /// The configuration files of the restored cluster's first node.
    #[command(flatten)]
    pub files: NodeFiles,
    #[arg(long, value_name = "DIR",
        help = localize(t!("help-snapshot-restore-from")))]
    pub from: Vec<PathBuf>,
    #[arg(long, value_name = "TIME", value_parser = values::time::parse_moment,
        help = localize(t!("backup-help-restore-at")))]
    pub at: Option<Moment>,
    #[arg(long, requires = "at", help = localize(t!("recovery-help-undo-bookings")))]
    pub undo_bookings: bool,
    #[arg(long, requires = "at", help = localize(t!("recovery-help-undo-closures")))]
    pub undo_closures: bool,
    #[arg(long, requires = "from", help = localize(t!("backup-help-restore-skip-continuous")))]
    pub skip_continuous: bool,
    #[arg(long, conflicts_with = "skip_continuous",
        help = localize(t!("backup-help-restore-accept-damage")))]
    pub accept_damage: bool,
    #[arg(long, conflicts_with_all = ["skip_continuous", "accept_damage"],
        help = localize(t!("backup-help-restore-defer-history")))]
    pub defer_history: bool,
    #[arg(long,
        help = localize(t!("help-snapshot-restore-accept-loss")))]
    pub accept_loss: bool,
    #[arg(long, value_name = "FILE|-",
        help = localize(t!("help-snapshot-restore-known-curp")))]
    pub known_curp: Option<PathBuf>,
    #[arg(long, conflicts_with = "known_curp",
        help = localize(t!("help-snapshot-restore-accept-other-keys")))]
    pub accept_other_keys: bool,
}

sheet! {
    /// The outcome of a restore.
    RESTORED outcome(configuration: &Configuration, restored: &RestoreSummary, done: bool) {
        let RestoreSummary { recovered, first_number, .. } = restored;
        let lost =
            recovered.lost_commitments.iter().map(|id| Cell::Number(id.0)).collect::<Vec<_>>();
        "restored" t!("column-restored-restored") => Cell::Flag(done);
        "incarnation" t!("column-restored-incarnation") =>
            Cell::Number(configuration.cluster.incarnation);
        "source" t!("column-restored-source") => Cell::text(&recovered.source);
        "source_revision" t!("column-restored-source-revision") =>
            Cell::Number(recovered.source_revision.0);
        "log_entries" t!("column-restored-log-entries") =>
            Cell::Count(recovered.log_entries);
        "unconfirmed_entries" t!("column-restored-unconfirmed-entries") =>
            Cell::Count(recovered.unconfirmed_entries);
        "journal_revisions" t!("column-restored-journal-revisions") =>
            Cell::Count(recovered.journal_revisions);
        "revision" t!("column-restored-revision") => Cell::Number(recovered.revision.0);
        "last_time" t!("column-restored-last-time") => last_time_cell(restored);
        "lost_bookings" t!("column-restored-lost-bookings") =>
            if lost.is_empty() { Cell::Empty } else { Cell::List(lost) };
        "lost_events" t!("column-restored-lost-events") =>
            Cell::Count(recovered.lost_events);
        "has_history" t!("column-restored-has-history") =>
            Cell::Flag(recovered.has_history);
        "first_number" t!("column-restored-first-number") => Cell::Number(*first_number);
        "undone_until_time" t!("backup-column-undone-until") =>
            time_cell(recovered.undone_until.and_then(api::time::timestamp));
        "reapplied" t!("backup-column-reapplied") => withdrawals_cell(restored);
        "history_deferred" t!("backup-column-history-deferred") =>
            Cell::Flag(recovered.is_history_deferred);
        "bookings_entered" t!("recovery-column-entered") =>
            Cell::Count(recovered.bookings.entered);
        "bookings_ended" t!("recovery-column-ended") => Cell::Count(recovered.bookings.ended);
        "open_items" t!("recovery-column-open") => Cell::Count(recovered.open_items);
        "lost_booking_count" t!("recovery-column-missing") =>
            Cell::Count(recovered.lost_commitments.len() as u64);
    }
}

/// Returns how many erasures, revocations and similar changes the restore applies again, as a list
/// of `KIND=COUNT`.
fn withdrawals_cell(restored: &RestoreSummary) -> Cell {
    let counts = restored.recovered.reapplied.iter();
    let cells: Vec<Cell> = counts
        .map(|(kind, count)| Cell::Text(format!("{}={count}", withdrawal_label(*kind).0)))
        .collect();
    if cells.is_empty() { Cell::Empty } else { Cell::List(cells) }
}

/// A reason for rejecting a restore that would otherwise be possible.
#[derive(Debug, thiserror::Error)]
pub enum RestoreRejection {
    /// The cluster still has a quorum.
    #[error("{address} reports that node {leader} is the leader")]
    ClusterHasQuorum {
        /// The address of the server that responded.
        address: String,
        /// The leader's node ID.
        leader: u64,
    },
    /// The operator has not accepted the possible data loss.
    #[error("writes acknowledged after {until} may be lost")]
    LossNotAccepted {
        /// The time up to which the data is complete.
        until: String,
    },
    /// The operator has not accepted the effects of a restore to an earlier time.
    #[error("changes after {until} are dropped")]
    RollbackNotAccepted {
        /// The time of the last change before the restore point.
        until: String,
        /// The time of the last known change.
        known: String,
    },
}

/// Prints what a restore would recover and lose, and performs the restore if `--accept-loss` is
/// given.
///
/// # Errors
/// Fails if the old cluster still has a leader, nothing can be restored, or the loss is not
/// accepted.
pub async fn run(context: &Context, args: &RestoreArgs) -> Result<Exit, CommandError> {
    let configuration = config::read(&args.files)?;
    ensure_no_leader(context, &configuration).await?;
    let known_curp = args
        .known_curp
        .as_deref()
        .map(person_args::read_curp)
        .transpose()?
        .map(|text| Curp::parse(&text).expect("it was validated"));
    let options = KeyCheckOptions { known_curp, accept_other_keys: args.accept_other_keys };
    let sources = RestoreSources {
        directories: args.from.clone(),
        skip_continuous: args.skip_continuous,
        accept_damage: args.accept_damage,
        defer_history: args.defer_history,
        at: args.at,
        undo: UndoneChanges { bookings: args.undo_bookings, closures: args.undo_closures },
    };
    let restoration = restore::plan(&configuration, &sources, &options)?;
    let accepted = args.accept_loss;
    let restored = if accepted {
        restoration.execute(&configuration)?
    } else {
        restoration.predicted_summary()
    };
    context.print_record(&RESTORED, &outcome(&configuration, &restored, accepted))?;
    print_effects(context, &restored)?;
    for problem in &restored.recovered.problems {
        context.print_notice(t!("notice-could-not-read", problem));
    }
    if restored.recovered.is_history_deferred {
        context.print_notice(t!("backup-history-deferred").into());
    }
    if let Some(warning) = restored.key_warning {
        context.print_notice(warning.texts());
    }
    if let Some(now) = restored.unconfirmed_time() {
        context.print_notice(t!("backup-restore-needs-confirmation", now = api::time::text(now)));
    }
    if !accepted {
        let until = last_time_cell(&restored).to_display_text(context.language);
        let rejection = match restored.recovered.undone_until {
            Some(known) => {
                let known =
                    time_cell(api::time::timestamp(known)).to_display_text(context.language);
                RestoreRejection::RollbackNotAccepted { until, known }
            }
            None => RestoreRejection::LossNotAccepted { until },
        };
        return Err(rejection.into());
    }
    if !args.skip_continuous
        && let Some(warning) = node::backups::restore_road_table(&configuration)
    {
        context.print_notice(warning);
    }
    let config = args.files.config.display().to_string();
    context.print_notice(t!("notice-restore-next-steps", config, first = restored.first_number));
    if let count @ 1.. = restored.recovered.open_items {
        context.print_notice(t!("recovery-notice-open", count));
    }
    Ok(Exit::Success)
}

/// Fails if the old cluster still has a leader, because running it alongside the restored cluster
/// would double-book beds.
async fn ensure_no_leader(
    context: &Context,
    configuration: &Configuration,
) -> Result<(), CommandError> {
    let members = member_addresses(configuration);
    if members.is_empty() {
        return Ok(());
    }
    for (address, response) in
        context.session.with_servers(members)?.probe_all(Attempt::status).await
    {
        // If the caller lacks credentials, a running node accepts connections but does not return
        // its status. Warn that it is still running.
        if response.is_err() && accepts_connections(&address).await {
            context.print_notice(t!("backup-member-still-running", address));
        }
        let ready = response.ok().filter(|status| status.ready);
        if let Some(leader) = ready.and_then(|status| status.leader_id) {
            return Err(RestoreRejection::ClusterHasQuorum { address, leader }.into());
        }
    }
    Ok(())
}

async fn accepts_connections(address: &str) -> bool {
    let connected = tokio::time::timeout(CONNECT_TIMEOUT, TcpStream::connect(address)).await;
    matches!(connected, Ok(Ok(_)))
}

pub(super) fn member_addresses(configuration: &Configuration) -> Vec<String> {
    configuration.cluster.members.iter().map(|member| member.address.to_string()).collect()
}

pub(super) fn last_time_cell(restored: &RestoreSummary) -> Cell {
    time_cell(api::time::timestamp(restored.recovered.moment))
}

impl Explain for RestoreRejection {
    fn explain(&self) -> Explanation {
        let details = self.to_string();
        match self {
            Self::ClusterHasQuorum { .. } => Explanation::new(
                Exit::Conflict,
                "CLUSTER_ALIVE",
                t!("cli-cluster-still-running"),
                Texts::untranslated(details),
                t!("cli-cluster-running-remedy"),
            ),
            Self::LossNotAccepted { until } => Explanation::new(
                Exit::Usage,
                "LOSS_NOT_ACCEPTED",
                t!("cli-restore-needs-accept-loss"),
                t!("cli-restore-may-lose-writes", until),
                t!("cli-restore-loss-remedy"),
            ),
            Self::RollbackNotAccepted { until, known } => Explanation::new(
                Exit::Usage,
                "LOSS_NOT_ACCEPTED",
                t!("cli-restore-needs-accept-loss"),
                t!("recovery-rollback-loss", until, known),
                t!("cli-restore-loss-remedy"),
            ),
        }
    }
}
