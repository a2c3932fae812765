//! `cupo snapshot restore`: restores a lost cluster from its remaining data, as a new incarnation.

use crate::commands::options::named;
use crate::commands::server::NodeFiles;
use crate::commands::{Context, Failure, config};
use crate::messages::Notice;
use clap::Args;
use client::Asked;
use configuration::Configuration;
use errors::Exit;
use errors::{Explain, Explanation};
use i18n::say;
use i18n::{Texts, t};
use identity::Curp;
use node::restore::{self, KeyOptions, Restored};
use output::Cell;
use output::sheet;
use output::tables;
use std::path::PathBuf;

/// Arguments of `cupo snapshot restore`.
#[derive(Clone, Debug, Args)]
pub struct SnapshotRestore {
    /// The first node of the restored cluster.
    #[command(flatten)]
    pub files: NodeFiles,
    #[arg(long, required = true, value_name = "DIRECTORY",
        help = say(t!("help-snapshot-restore-from")))]
    pub from: Vec<PathBuf>,
    #[arg(long,
        help = say(t!("help-snapshot-restore-accept-loss")))]
    pub accept_loss: bool,
    #[arg(long, value_name = "FILE|-",
        help = say(t!("help-snapshot-restore-known-curp")))]
    pub known_curp: Option<PathBuf>,
    #[arg(long, conflicts_with = "known_curp",
        help = say(t!("help-snapshot-restore-accept-other-keys")))]
    pub accept_other_keys: bool,
}

sheet! {
    /// The outcome of a restore.
    RESTORED outcome(read: &Configuration, restored: &Restored, done: bool) {
        let Restored { found, first_number, .. } = restored;
        let lost = found.lost_commitments.iter().map(|id| Cell::Number(id.0)).collect::<Vec<_>>();
        "restored" t!("column-restored-restored") => Cell::Flag(done);
        "incarnation" t!("column-restored-incarnation") => Cell::Number(read.cluster.incarnation);
        "source" t!("column-restored-source") => Cell::text(&found.source);
        "source_revision" t!("column-restored-source-revision") =>
            Cell::Number(found.source_revision.0);
        "log_entries" t!("column-restored-log-entries") =>
            Cell::Whole(found.log_entries);
        "unconfirmed_entries" t!("column-restored-unconfirmed-entries") =>
            Cell::Whole(found.unconfirmed_entries);
        "journal_revisions" t!("column-restored-journal-revisions") =>
            Cell::Whole(found.journal_revisions);
        "revision" t!("column-restored-revision") => Cell::Number(found.revision.0);
        "last_time" t!("column-restored-last-time") => moment(restored);
        "lost_bookings" t!("column-restored-lost-bookings") =>
            if lost.is_empty() { Cell::Nothing } else { Cell::List(lost) };
        "lost_events" t!("column-restored-lost-events") =>
            Cell::Whole(found.lost_events);
        "has_history" t!("column-restored-has-history") =>
            Cell::Flag(found.has_history);
        "first_number" t!("column-restored-first-number") => Cell::Number(*first_number);
    }
}

/// A reason for rejecting a restore that would otherwise be possible.
#[derive(Debug, thiserror::Error)]
pub enum RestoreRefusal {
    /// The cluster still has a quorum.
    #[error("{address} reports that node {leader} is the leader")]
    Alive {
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

/// Prints the outcome of a restore, and performs it if the loss is accepted.
///
/// # Errors
/// Fails if the cluster still responds, nothing can be restored, or the loss is not accepted.
pub async fn run(context: &Context, wanted: &SnapshotRestore) -> Result<Exit, Failure> {
    let read = config::read(&wanted.files)?;
    nobody_leads(context, &read).await?;
    let known_curp = wanted.known_curp.as_deref().map(named::curp).transpose()?;
    let known_curp = known_curp.map(|text| Curp::parse(&text).expect("it was validated"));
    let options = KeyOptions { known_curp, accept_other_keys: wanted.accept_other_keys };
    let restoration = restore::look(&read, &wanted.from, &options)?;
    let accepted = wanted.accept_loss;
    let restored = if accepted { restoration.carry_out(&read)? } else { restoration.outcome() };
    context.thing(&RESTORED, &outcome(&read, &restored, accepted))?;
    for problem in &restored.found.problems {
        Notice::NotRead { problem: problem.clone() }.tell(context.language);
    }
    if let Some(warning) = restored.key_warning {
        context.tell(warning.texts());
    }
    if !accepted {
        let until = moment(&restored).human(context.language);
        return Err(RestoreRefusal::LossNotAccepted { until }.into());
    }
    let config = wanted.files.config.display().to_string();
    Notice::Restored { config, first: restored.first_number }.tell(context.language);
    Ok(Exit::Done)
}

/// Fails if the old cluster still has a leader: two live incarnations would double-book beds.
async fn nobody_leads(context: &Context, read: &Configuration) -> Result<(), Failure> {
    let members = read.cluster.members.iter().map(|member| member.address.to_string());
    let members: Vec<String> = members.collect();
    if members.is_empty() {
        return Ok(());
    }
    for (address, answer) in context.session.with_servers(members)?.glance_all(Asked::status).await
    {
        let ready = answer.ok().filter(|status| status.ready);
        if let Some(leader) = ready.and_then(|status| status.leader_id) {
            return Err(RestoreRefusal::Alive { address, leader }.into());
        }
    }
    Ok(())
}

fn moment(restored: &Restored) -> Cell {
    tables::moment(wire::time::timestamp(restored.found.moment).as_ref(), tables::NO_PLACE)
}

impl Explain for RestoreRefusal {
    fn explain(&self) -> Explanation {
        let why = self.to_string();
        match self {
            Self::Alive { .. } => Explanation::new(
                Exit::Conflict,
                "CLUSTER_ALIVE",
                t!("cli-cluster-answers"),
                Texts::same(why),
                t!("cli-put-new-node-place"),
            ),
            Self::LossNotAccepted { until } => Explanation::new(
                Exit::Usage,
                "LOSS_NOT_ACCEPTED",
                t!("cli-nothing-written"),
                t!("cli-cluster-acknowledged-after", until),
                t!("cli-another-disk-newer-copy"),
            ),
        }
    }
}
