//! Generates a country into a node's empty data directory. It runs in a process of its own, so that
//! its memory is free again when the node starts.

use crate::arguments::CountryArgs;
use crate::generated::GeneratedCountry;
use crate::results::report;
use configuration::NodeFlags;
use demo::spawn_child;
use identity::Keys;
use ledger::model::{CommitmentId, ConsentId, Moment, ReferralId};
use serde_json::json;
use std::io;
use std::path::Path;
use std::process::Stdio;
use std::time::Instant;
use tokio::process::Command;

/// Generates the data of the node with this configuration file, in a child process that runs
/// `program`, or else this program.
pub async fn run_in_child(
    config: &Path,
    size: CountryArgs,
    program: Option<&Path>,
) -> io::Result<()> {
    let CountryArgs { facilities, days, people, bookings, realistic, all_traffic } = size;
    let mut command = Command::new(program.map_or_else(std::env::current_exe, |it| Ok(it.into()))?);
    command.args(["bench", "seed"]).arg(config).args([
        format!("--facilities={facilities}"),
        format!("--days={days}"),
        format!("--people={people}"),
        format!("--bookings={bookings}"),
    ]);
    command.args(realistic.then_some("--realistic"));
    command.args(all_traffic.then_some("--all-traffic"));
    command.stdout(Stdio::piped());

    let output = spawn_child(&mut command)?.wait_with_output().await?;
    if !output.status.success() {
        return Err(io::Error::other(format!("generating the country failed: {}", output.status)));
    }
    report(&serde_json::from_slice(&output.stdout)?);
    Ok(())
}

/// Generates the data of the node with this configuration file, and reports its size.
pub fn run(config: &Path, size: CountryArgs, now: Moment) -> io::Result<()> {
    let config =
        configuration::read(config, None, &NodeFlags::default()).map_err(io::Error::other)?;
    if std::fs::read_dir(&config.node.data)?.next().is_some() {
        return Err(io::Error::other(format!("{} is not empty", config.node.data.display())));
    }
    let started = Instant::now();
    let keys = node::read_key_file(&config.node.identity_keys).map_err(io::Error::other)?;
    let country = GeneratedCountry::new(size, Some(&Keys::from(&keys)), now)?;
    let messages = country
        .ledger
        .commitments_from(CommitmentId(0))
        .filter_map(|(_, it)| it.delivery())
        .count();
    let summary = json!({
        "measurement": "generated",
        "people": country.ledger.people_count(),
        "facilities": country.ledger.facility_count(),
        "free_places": country.free_places(),
        "live_bookings": country.ledger.live_commitment_count(),
        "people_with_details": country.ledger.details_count(),
        "consents": country.ledger.consents_from(ConsentId(0)).count(),
        "messages": messages,
        "referrals": country.ledger.referrals_from(ReferralId(0)).count(),
        "studies": country.ledger.studies().count(),
        "prescription_lines": country.ledger.lines().count(),
        "documents": country.ledger.documents().count(),
        "seconds": started.elapsed().as_secs(),
    });
    node::restore::seed(&config, country.ledger).map_err(io::Error::other)?;
    report(&summary);
    Ok(())
}
