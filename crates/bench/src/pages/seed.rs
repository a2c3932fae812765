//! Generates a country into a node's empty data directory, in a process of its own, and times the
//! ledger on it.

use crate::arguments::PagesArgs;
use crate::generated::GeneratedCountry;
use crate::generated::workplaces::Workplaces;
use crate::results::report;
use configuration::NodeFlags;
use demo::spawn_child;
use identity::Keys;
use ledger::model::{Author, Clues, CommitmentId, Ending, Moment, Role, Text};
use ledger::operations::{Cancel, Correct};
use ledger::{Command, Ledger, Operation, Outcome};
use serde_json::{Value, json};
use std::io;
use std::path::Path;
use std::process::Stdio;
use std::time::{Duration, Instant};

/// The commands of a full log entry.
const COMMANDS_PER_ENTRY: usize = 64;

/// The ledger retains up to a million ended bookings, a tenth of the nation's live ones.
const BOOKINGS_PER_ENDING: u64 = 10;

/// The entries of each kind that are timed.
const TIMED_ENTRIES: usize = 20;

/// Generates the data of the node with this configuration file, in a child process.
pub async fn run_in_child(config: &Path, size: PagesArgs) -> io::Result<Workplaces> {
    let mut command = tokio::process::Command::new(std::env::current_exe()?);
    command.args(["bench", "seed-pages"]).arg(config);
    command.args([format!("--people={}", size.people), format!("--patients={}", size.patients)]);
    let output = spawn_child(command.stdout(Stdio::piped()))?.wait_with_output().await?;
    if !output.status.success() {
        return Err(io::Error::other(format!("generating the country failed: {}", output.status)));
    }

    let summary: Value = serde_json::from_slice(&output.stdout)?;
    report(&summary);
    let text =
        |key: &str| summary[key].as_str().ok_or_else(|| io::Error::other(format!("no {key}")));
    let clues = |key| Clues::parse(text(key)?).map_err(|_| io::Error::other("invalid CLUES"));
    Ok(Workplaces {
        hospital: clues("hospital")?,
        clinic: clues("clinic")?,
        date: text("date")?.to_owned(),
    })
}

/// Generates the data of the node with this configuration file, and prints a summary.
pub fn run(config: &Path, size: PagesArgs, now: Moment) -> io::Result<()> {
    let config =
        configuration::read(config, None, &NodeFlags::default()).map_err(io::Error::other)?;
    if std::fs::read_dir(&config.node.data)?.next().is_some() {
        return Err(io::Error::other(format!("{} is not empty", config.node.data.display())));
    }

    let keys = node::read_key_file(&config.node.identity_keys).map_err(io::Error::other)?;
    let keys = Keys::from(&keys);
    let mut country = GeneratedCountry::new(size.country(), Some(&keys), now)?;
    let workplaces = country.add_workplaces(&keys, size.patients)?;

    let summary = json!({
        "measurement": "generated",
        "people": country.ledger.people_count(),
        "facilities": country.ledger.facility_count(),
        "live_bookings": country.ledger.live_commitment_count(),
        "referrals": country.ledger.referral_count(),
        "hospital": workplaces.hospital.as_str(),
        "clinic": workplaces.clinic.as_str(),
        "date": workplaces.date,
        "longest_apply_micros": time_entries(&mut country, now)?,
    });
    node::restore::seed(&config, country.ledger).map_err(io::Error::other)?;
    report(&summary);
    Ok(())
}

/// Returns the longest `apply` of each kind of entry, on a copy of the country.
fn time_entries(country: &mut GeneratedCountry, now: Moment) -> io::Result<Value> {
    let mut ledger = country.ledger.clone();
    let bookings: Vec<_> =
        (0..TIMED_ENTRIES).map(|_| country.next_bookings(COMMANDS_PER_ENTRY)).collect();
    let (booking, _) = longest_apply(&mut ledger, now, bookings);

    let endings = (ledger.live_commitment_count() / BOOKINGS_PER_ENDING) as usize;
    let all = ledger.commitments_from(CommitmentId(0));
    let plain = all.filter(|(_, it)| it.status.is_live() && it.referral().is_none());
    let ids: Vec<_> = plain.map(|(id, _)| id).take(endings).collect();
    let cancel = |id: &CommitmentId| by_operator(Operation::Cancel(Cancel { commitment: *id }));
    let entries = ids.chunks(COMMANDS_PER_ENTRY).map(|ids| ids.iter().map(cancel).collect());
    let (cancellation, _) = longest_apply(&mut ledger, now, entries);

    let reason = Text::new("Error de captura").map_err(|_| io::Error::other("invalid reason"))?;
    let undo = |id: &CommitmentId| {
        let ended = Some(Ending::Cancelled);
        let correct = Correct { commitment: *id, ended, reason: reason.clone() };
        vec![by_operator(Operation::Correct(correct))]
    };
    let entries = ids.iter().rev().take(TIMED_ENTRIES).map(undo);
    let (correction, undone) = longest_apply(&mut ledger, now, entries);
    if undone == 0 {
        return Err(io::Error::other("no cancellation was undone"));
    }

    let tomorrow = now.plus_seconds(86_400);
    let tick = vec![Command::without_request_id(Operation::Tick)];
    let (timers, _) = longest_apply(&mut ledger, tomorrow, vec![tick; TIMED_ENTRIES]);
    Ok(json!({
        "bookings": booking, "cancellations": cancellation, "undo": correction, "timers": timers,
    }))
}

/// Applies entries, and returns the microseconds of the longest and the commands that succeeded.
fn longest_apply(
    ledger: &mut Ledger,
    now: Moment,
    entries: impl IntoIterator<Item = Vec<Command>>,
) -> (u64, usize) {
    let mut longest = Duration::ZERO;
    let mut done = 0;
    for commands in entries {
        // A node's readers have a view, so each entry copies what it changes.
        let view = ledger.clone();
        let started = Instant::now();
        let applied = ledger.apply(now, &commands, &mut Vec::new());
        longest = longest.max(started.elapsed());
        drop(view);
        done += applied.iter().filter(|it| matches!(it.outcome, Outcome::Done(_))).count();
    }
    (longest.as_micros() as u64, done)
}

fn by_operator(operation: Operation) -> Command {
    let mut command = Command::without_request_id(operation);
    command.author = Some(Author { principal: 1, role: Role::Operator });
    command
}
