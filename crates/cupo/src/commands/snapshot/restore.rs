//! `cupo snapshot restore`: a lost cluster goes on as another incarnation, from what is left.

use crate::commands::options::named;
use crate::commands::server::NodeFiles;
use crate::commands::{Context, Failure, config};
use crate::messages::Notice;
use clap::Args;
use client::{Asked, records};
use configuration::Configuration;
use identity::Curp;
use node::restore::{self, KeyOptions, Restored};
use std::path::PathBuf;
use terminal::output::Cell;
use terminal::{Exit, Explain, Explanation, say, sheet};

/// What a lost cluster is founded anew from, and with which node.
#[derive(Clone, Debug, Args)]
pub struct SnapshotRestore {
    /// The node that it begins with.
    #[command(flatten)]
    pub files: NodeFiles,
    #[arg(long, required = true, value_name = "DIRECTORY",
        help = say([
            "Lo que quedó: una copia, los datos de un nodo, o una carpeta con varios; repetible",
            "What is left: a copy, a node's data, or a folder with several; repeatable",
        ]))]
    pub from: Vec<PathBuf>,
    #[arg(long,
        help = say([
            "Hazlo, aunque falte lo que el comando dice sin esta opción",
            "Do it, although what the command says without this option is missing",
        ]))]
    pub accept_loss: bool,
    #[arg(long, value_name = "FILE|-",
        help = say([
            "Comprueba las llaves de identidad con la CURP de una persona registrada; - para stdin",
            "Check the identity keys with the CURP of a registered person; - for stdin",
        ]))]
    pub known_curp: Option<PathBuf>,
    #[arg(long, conflicts_with = "known_curp",
        help = say([
            "Restaura aunque se hayan perdido las llaves de identidad: las CURP ya no se reconocen",
            "Restore although the identity keys are lost: known CURPs are no longer recognised",
        ]))]
    pub accept_other_keys: bool,
}

sheet! {
    /// What a restoration comes to.
    RESTORED outcome(read: &Configuration, restored: &Restored, done: bool) {
        let Restored { found, first_number, .. } = restored;
        let lost = found.lost_commitments.iter().map(|id| Cell::Number(id.0)).collect::<Vec<_>>();
        "restored" "restaurado" | "restored" => Cell::Flag(done);
        "incarnation" "encarnación" | "incarnation" => Cell::Number(read.cluster.incarnation);
        "source" "base" | "begins with" => Cell::text(&found.source);
        "source_revision" "revisión de la base" | "its revision" =>
            Cell::Number(found.source_revision.0);
        "log_entries" "entradas del registro añadidas" | "log entries added" =>
            Cell::Whole(found.log_entries);
        "unconfirmed_entries" "de ellas sin confirmar" | "of these unconfirmed" =>
            Cell::Whole(found.unconfirmed_entries);
        "journal_revisions" "revisiones de la bitácora" | "revisions from the journal" =>
            Cell::Whole(found.journal_revisions);
        "revision" "llega a la revisión" | "up to revision" => Cell::Number(found.revision.0);
        "last_time" "llega a" | "up to" => moment(restored);
        "lost_bookings" "reservas conocidas que faltan" | "known bookings missing" =>
            if lost.is_empty() { Cell::Nothing } else { Cell::List(lost) };
        "lost_events" "otros cambios que faltan" | "other changes missing" =>
            Cell::Whole(found.lost_events);
        "has_history" "con la bitácora anterior" | "with the earlier journal" =>
            Cell::Flag(found.has_history);
        "first_number" "números nuevos desde" | "new numbers from" => Cell::Number(*first_number);
    }
}

/// Why a cluster is not restored although it could be.
#[derive(Debug, thiserror::Error)]
pub enum RestoreRefusal {
    /// A majority still answers.
    #[error("{address} says that node {leader} leads")]
    Alive {
        /// Who says so.
        address: String,
        /// Who leads.
        leader: u64,
    },
    /// Nobody has said that the loss is known.
    #[error("what the cluster acknowledged after {until} may be missing")]
    LossNotAccepted {
        /// Up to when everything is there.
        until: String,
    },
}

/// Says what a restoration comes to, and carries it out where the loss is accepted.
///
/// # Errors
/// A cluster still answers, nothing can be restored, or the loss is not accepted.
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

/// Two incarnations that serve at once would give the same beds twice.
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
    records::moment(wire::time::timestamp(restored.found.moment).as_ref(), records::NO_PLACE)
}

impl Explain for RestoreRefusal {
    fn explain(&self) -> Explanation {
        let why = self.to_string();
        match self {
            Self::Alive { .. } => Explanation::new(
                Exit::Conflict,
                "CLUSTER_ALIVE",
                [
                    "el clúster responde: no hay nada que restaurar",
                    "the cluster answers: there is nothing to restore",
                ],
                [why.clone(), why],
                [
                    "pon un nodo nuevo en el lugar del perdido (cupo cluster replace)",
                    "put a new node in the place of the lost one (cupo cluster replace)",
                ],
            ),
            Self::LossNotAccepted { until } => Explanation::new(
                Exit::Usage,
                "LOSS_NOT_ACCEPTED",
                [
                    "no escribí nada: hay que aceptar lo que puede faltar",
                    "nothing was written: what may be missing has to be accepted",
                ],
                [
                    format!(
                        "puede faltar lo que el clúster confirmó después de {until}, y lo que \
                         confirmaron otros nodos sin que llegara a estos discos"
                    ),
                    format!(
                        "what the cluster acknowledged after {until} may be missing, and what \
                         other nodes acknowledged before it came to these disks"
                    ),
                ],
                [
                    "si queda otro disco u otra copia más nueva, añádelos con --from; si no, \
                     repite el comando con --accept-loss",
                    "if another disk or a newer copy is left, add it with --from; if not, run the \
                     command again with --accept-loss",
                ],
            ),
        }
    }
}
