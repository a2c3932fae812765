//! `cupo snapshot restore`: restores a lost cluster from its remaining data, as a new incarnation.

use crate::commands::options::person_args;
use crate::commands::server::NodeFiles;
use crate::commands::{CommandError, Context, config};
use crate::messages::Notice;
use clap::Args;
use client::Attempt;
use configuration::Configuration;
use errors::{Exit, Explain, Explanation};
use i18n::{Texts, localize, t};
use identity::Curp;
use node::restore::{self, KeyCheckOptions, RestoreSummary};
use output::{Cell, sheet, tables};
use std::path::PathBuf;

/// Arguments of `cupo snapshot restore`.
#[derive(Clone, Debug, Args)]
pub struct SnapshotRestore {
    /// The configuration files of the restored cluster's first node.
    #[command(flatten)]
    pub files: NodeFiles,
    #[arg(long, required = true, value_name = "DIRECTORY",
        help = localize(t!("help-snapshot-restore-from")))]
    pub from: Vec<PathBuf>,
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
    }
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
}

/// Prints what a restore would recover and lose, and performs the restore if `--accept-loss` is
/// given.
///
/// # Errors
/// Fails if the old cluster still has a leader, nothing can be restored, or the loss is not
/// accepted.
pub async fn run(context: &Context, args: &SnapshotRestore) -> Result<Exit, CommandError> {
    let configuration = config::read(&args.files)?;
    ensure_no_leader(context, &configuration).await?;
    let known_curp = args.known_curp.as_deref().map(person_args::read_curp).transpose()?;
    let known_curp = known_curp.map(|text| Curp::parse(&text).expect("it was validated"));
    let options = KeyCheckOptions { known_curp, accept_other_keys: args.accept_other_keys };
    let restoration = restore::plan(&configuration, &args.from, &options)?;
    let accepted = args.accept_loss;
    let restored = if accepted {
        restoration.execute(&configuration)?
    } else {
        restoration.predicted_summary()
    };
    context.print_record(&RESTORED, &outcome(&configuration, &restored, accepted))?;
    for problem in &restored.recovered.problems {
        Notice::SourceUnreadable { problem: problem.clone() }.print(context.language);
    }
    if let Some(warning) = restored.key_warning {
        context.print_notice(warning.texts());
    }
    if !accepted {
        let until = last_time_cell(&restored).to_display_text(context.language);
        return Err(RestoreRejection::LossNotAccepted { until }.into());
    }
    let config = args.files.config.display().to_string();
    Notice::Restored { config, first: restored.first_number }.print(context.language);
    Ok(Exit::Success)
}

/// Fails if the old cluster still has a leader, because running it alongside the restored cluster
/// would double-book beds.
async fn ensure_no_leader(
    context: &Context,
    configuration: &Configuration,
) -> Result<(), CommandError> {
    let members = configuration.cluster.members.iter().map(|member| member.address.to_string());
    let members: Vec<String> = members.collect();
    if members.is_empty() {
        return Ok(());
    }
    for (address, response) in
        context.session.with_servers(members)?.probe_all(Attempt::status).await
    {
        let ready = response.ok().filter(|status| status.ready);
        if let Some(leader) = ready.and_then(|status| status.leader_id) {
            return Err(RestoreRejection::ClusterHasQuorum { address, leader }.into());
        }
    }
    Ok(())
}

fn last_time_cell(restored: &RestoreSummary) -> Cell {
    tables::moment(wire::time::timestamp(restored.recovered.moment).as_ref(), tables::NO_FACILITY)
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
                t!("cli-replace-lost-node-new"),
            ),
            Self::LossNotAccepted { until } => Explanation::new(
                Exit::Usage,
                "LOSS_NOT_ACCEPTED",
                t!("cli-nothing-written"),
                t!("cli-writes-acknowledged-after", until),
                t!("cli-another-disk-newer-backup"),
            ),
        }
    }
}
