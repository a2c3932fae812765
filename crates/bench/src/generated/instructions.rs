//! Counts the instructions and allocations of a booking and of a search with Valgrind. Unlike
//! times, the counts do not depend on the machine's speed or load.
//!
//! A child process does the work without servers. It runs once without any operation, and that
//! run's counts are subtracted.

use super::{BOOKINGS_PER_ENTRY, GeneratedCountry, appointment_need};
use crate::arguments::{CountryArgs, Workload};
use crate::results::report;
use demo::spawn_child;
use ledger::model::{FacilityId, Moment, ServiceKind};
use ledger::{Ledger, Outcome};
use replica::codec;
use router::{Query, ServiceIndex};
use serde_json::json;
use std::hint::black_box;
use std::io;
use std::path::Path;
use std::process::Stdio;
use tokio::process::Command;

/// The country, and its time. Both are fixed, so that counts are comparable between builds.
const SIZE: CountryArgs = CountryArgs {
    facilities: 500,
    days: 45,
    people: 20_000,
    bookings: 10_000,
    realistic: false,
    all_traffic: false,
};
const NOW: Moment = Moment::from_seconds(1_800_000_000);

/// The number of bookings or searches in a run.
const OPERATIONS: usize = 6_400;

/// The number of places that a search returns.
const CANDIDATES: usize = 6;

/// What Valgrind counted in one run.
#[derive(Debug, Default, PartialEq, Eq)]
struct Counts {
    instructions: u64,
    allocations: u64,
}

/// Reports the instructions and allocations per operation.
pub async fn measure(directory: &Path) -> io::Result<()> {
    let baseline = count(directory, "none").await?;
    let operations = [
        ("booking", "decoding and applying one booking, and encoding its events"),
        ("search", "ranking six appointments"),
    ];
    for (workload, operation) in operations {
        let counts = count(directory, workload).await?;
        let each = |total: u64, base: u64| total.saturating_sub(base) as f64 / OPERATIONS as f64;
        let allocations = (each(counts.allocations, baseline.allocations) * 10.0).round() / 10.0;
        report(&json!({
            "measurement": format!("{workload}-instructions"),
            "operation": operation,
            "instructions": each(counts.instructions, baseline.instructions).round(),
            // Allocations are found by function name, and a stripped program has no names.
            "allocations": (baseline.allocations > 0).then_some(allocations),
        }));
    }
    Ok(())
}

async fn count(directory: &Path, workload: &str) -> io::Result<Counts> {
    let profile = directory.join(workload);
    let mut command = Command::new("valgrind");
    command.args(["--tool=callgrind", "--quiet", "--compress-strings=no"]);
    command.arg(format!("--callgrind-out-file={}", profile.display()));
    command.arg(std::env::current_exe()?).args(["bench", "workload", workload]);
    let mut child = spawn_child(command.stdout(Stdio::null())).map_err(|error| {
        io::Error::other(format!("cannot run valgrind ({error}); install it and try again"))
    })?;
    let status = child.wait().await?;
    if !status.success() {
        return Err(io::Error::other(format!("valgrind failed: {status}")));
    }
    Ok(parse_profile(&std::fs::read_to_string(profile)?))
}

/// Reads the counts from a profile in Callgrind's format.
fn parse_profile(profile: &str) -> Counts {
    let first_number = |text: &str| text.split_whitespace().next()?.parse::<u64>().ok();
    let mut counts = Counts::default();
    let mut caller = "";
    let mut callee = "";
    for line in profile.lines() {
        match line.split_once(['=', ':']) {
            Some(("totals", total)) => counts.instructions = first_number(total).unwrap_or(0),
            Some(("fn", name)) => caller = name,
            Some(("cfn", name)) => callee = name,
            Some(("calls", calls)) if is_allocator(callee) && !is_allocator(caller) => {
                counts.allocations += first_number(calls).unwrap_or(0);
            }
            _ => {}
        }
    }
    counts
}

/// Whether a function is one of mimalloc's or jemalloc's that allocate.
fn is_allocator(name: &str) -> bool {
    let name = name.trim_start_matches('_');
    (name.starts_with("mi_") || name.starts_with("rjem_"))
        && name.contains("alloc")
        && !name.contains("dalloc")
}

/// Does the work that is counted.
pub fn run(workload: Workload) -> io::Result<()> {
    let mut country = GeneratedCountry::new(SIZE, None, NOW)?;
    let entry = |_| codec::encode_entry(NOW, &country.next_bookings(BOOKINGS_PER_ENTRY));
    let entries: Vec<_> = (0..OPERATIONS / BOOKINGS_PER_ENTRY).map(entry).collect();
    let mut ledger = country.ledger;
    let index = ServiceIndex::build(&ledger);
    let queries = appointment_queries(&ledger);
    let mut succeeded = 0;
    match workload {
        Workload::None => succeeded = OPERATIONS,
        Workload::Booking => {
            for entry in &entries {
                let (moment, commands) = codec::decode_entry(entry).map_err(io::Error::other)?;
                let mut events = Vec::with_capacity(commands.len());
                let applied = ledger.apply(moment, &commands, &mut events).into_iter();
                succeeded +=
                    applied.filter(|item| matches!(item.outcome, Outcome::Done(_))).count();
                black_box(codec::encode_events(&events));
            }
        }
        Workload::Search => {
            let searches = queries.iter().cycle().take(OPERATIONS);
            let rankings = searches.map(|query| router::rank(&index, &ledger, query, NOW));
            succeeded = rankings.filter(|ranking| !ranking.candidates.is_empty()).count();
        }
    }
    // Freeing the bookings is not part of their cost.
    std::mem::forget(ledger);
    // A few bookings overlap another one of the same person.
    if succeeded * 100 < OPERATIONS * 95 {
        return Err(io::Error::other(format!("only {succeeded} of {OPERATIONS} succeeded")));
    }
    Ok(())
}

/// Returns a query for each outpatient service's specialty, from the position of its facility.
fn appointment_queries(ledger: &Ledger) -> Vec<Query> {
    let services = ledger.facilities_from(FacilityId(0)).flat_map(|(_, facility)| {
        facility.services.iter().map(|(_, service)| (facility.profile.position, *service))
    });
    let query = |(near, service)| {
        let ServiceKind::Outpatient(specialty) = ledger.service(service)?.profile.kind else {
            return None;
        };
        let need = appointment_need(specialty, Some(near), NOW);
        Some(Query { count_free_slots: false, ..Query::new(need, CANDIDATES) })
    };
    services.filter_map(query).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nested_allocator_calls_count_once() {
        let profile = "events: Ir\nfn=book\n1 7\ncfn=mi_malloc_aligned\ncalls=3 0\n1 90\n\
            cfn=mi_free\ncalls=3 0\n1 30\nfn=mi_malloc_aligned\ncfn=_mi_malloc_generic\n\
            calls=1 0\n1 40\ntotals: 127\n";
        assert_eq!(parse_profile(profile), Counts { instructions: 127, allocations: 3 });
    }

    #[test]
    #[ignore = "suite: benchmarks"]
    fn workloads_succeed() {
        run(Workload::Booking).unwrap();
        run(Workload::Search).unwrap();
    }
}
