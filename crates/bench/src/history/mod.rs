//! The cost of a long history. One node takes the load of `bulk --steady` in rounds, and reports
//! its disk, memory and indexing CPU after each. It then restarts, and reads access logs from a
//! cold cache. Only the public API and the operating system are asked, so a released program can
//! be measured too.

mod usage;

use super::bulk::{self, BulkOptions};
use super::disk::size_in_bytes;
use super::echo::unregistered_person;
use super::measurement::Measurement;
use super::pool::PlacePool;
use super::processes;
use super::registry::save_checkpoint;
use super::results::report;
use super::test_bed::{RESTART_PAUSE, SEED, Workspace};
use crate::arguments::HistoryArgs;
use api::v1::audit_service_client::AuditServiceClient;
use api::v1::{GetStatusResponse, WhoSawRequest};
use demo::bootstrap::{bootstrap_cluster, fetch_status, load_country, new_session};
use demo::{Connections, DemoError, Layout, Servers};
use i18n::{process, t};
use serde_json::json;
use std::io;
use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};
use synthetic::SyntheticCountry;

/// The number of rounds. Their results show whether a cost grows with the history.
const ROUNDS: u32 = 5;

/// The defaults of `bulk --steady`, without a time limit.
const LOAD: BulkOptions = BulkOptions {
    streams: 8,
    per_message: 64,
    messages_in_flight: 4,
    duration: Duration::MAX,
    steady: true,
};

/// How long the index may make no progress before the benchmark gives up.
const STALL_TIMEOUT: Duration = Duration::from_secs(300);
const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// The only member of the cluster. The layout's other servers stay empty and idle.
struct Node<'a> {
    servers: &'a Servers,
    connections: Connections,
    data: &'a Path,
}

/// Runs the benchmark.
pub async fn measure(args: &HistoryArgs, workspace: &Workspace) -> Result<(), DemoError> {
    let layout = Layout::create(&workspace.directory)?;
    let program = args.program.as_deref();
    let servers =
        Servers::start_for_bench(&layout, program, RESTART_PAUSE, &workspace.server_events)?;
    let addresses = servers.addresses()[..1].to_vec();
    let connections = Connections::new(&addresses, 1)?;
    bootstrap_cluster(&connections, &addresses).await?;
    let synthetic = SyntheticCountry { seed: SEED, facilities: args.facilities };
    let session = new_session(&addresses)?;
    let country = load_country(&session, &connections, synthetic, workspace.now).await?;
    let pool = Arc::new(PlacePool::from_agendas(&country.agendas));
    let node = Node { servers: &servers, connections, data: &layout.nodes()[0].data };
    node.measure_growth(&pool, args.commands).await?;
    node.measure_restart().await?;
    node.measure_access_logs().await?;
    servers.stop().await;
    Ok(())
}

impl Node<'_> {
    async fn measure_growth(&self, pool: &Arc<PlacePool>, commands: u64) -> Result<(), DemoError> {
        self.wait_until_indexed().await?;
        let cpu_before = usage::index_cpu_seconds(self.servers);
        let per_stream = commands.div_ceil(u64::from(ROUNDS * LOAD.streams));
        let mut total = Measurement::new();
        for round in 0..ROUNDS {
            let load = bulk::book_round(&self.connections, pool, LOAD, round, per_stream).await?;
            total.append(&load.0);
            self.wait_until_indexed().await?;
            // Merges continue after the index has caught up.
            let interval = Duration::from_millis(1_500);
            processes::wait_until_idle(self.servers, interval, processes::IDLE_TIMEOUT).await;
            let journal = size_in_bytes(&self.data.join("journal"))?;
            let index = size_in_bytes(&self.data.join("index"))?;
            let cpu = usage::index_cpu_seconds(self.servers).zip(cpu_before);
            let micros = cpu.map(|(now, before)| (now - before) * 1e6 / total.operations as f64);
            let memory = processes::memory_megabytes(self.servers);
            report(&json!({
                "measurement": "history",
                "commands": total.operations,
                "rejected": total.rejected,
                "journal_bytes": journal,
                "index_bytes": index,
                "index_to_journal": round_to_hundredths(index as f64 / journal as f64),
                "index_cpu_micros": micros.map(round_to_hundredths),
                "memory_megabytes": memory.map(|[resident, _]| resident),
            }));
        }
        Ok(())
    }

    /// Measures the time from the start of a killed node until it can answer history queries.
    async fn measure_restart(&self) -> Result<(), DemoError> {
        // Otherwise the result would depend on how much log happens to follow the last checkpoint.
        save_checkpoint(&self.connections).await?;
        let starts = || self.servers.states()[0].1.start_count;
        let before = starts();
        self.servers.kill(1).await;
        while starts() == before {
            tokio::time::sleep(POLL_INTERVAL).await;
        }
        let started = Instant::now();
        self.wait_until_indexed().await?;
        let memory = processes::memory_megabytes(self.servers);
        report(&json!({
            "measurement": "restart",
            "seconds": round_to_hundredths(started.elapsed().as_secs_f64()),
            "memory_megabytes": memory.map(|[resident, _]| resident),
        }));
        Ok(())
    }

    /// Reads the access log of each stream's first patient, in every round.
    async fn measure_access_logs(&self) -> Result<(), DemoError> {
        let mut client = AuditServiceClient::new(self.connections.channel(0));
        let mut measurement = Measurement::new();
        let mut events = 0;
        for worker in 0..ROUNDS * LOAD.streams {
            usage::evict(self.data)?;
            self.wait_until_indexed().await?;
            let person = unregistered_person(worker.into(), 1);
            let request = WhoSawRequest { person, ..WhoSawRequest::default() };
            let started = Instant::now();
            events += client.who_saw(request).await?.into_inner().events.len();
            measurement.record_success(started);
            measurement.elapsed += started.elapsed();
        }
        report(&measurement.to_json("cold-access-log", &json!({ "events": events })));
        Ok(())
    }

    async fn wait_until_indexed(&self) -> Result<(), DemoError> {
        let mut highest = None;
        let mut progressed_at = Instant::now();
        while progressed_at.elapsed() < STALL_TIMEOUT {
            if let Ok(status) = fetch_status(&self.connections.channel(0)).await {
                let indexed = indexed_revision(&status);
                if status.ready && indexed >= Some(status.revision) {
                    return Ok(());
                }
                if indexed > highest {
                    highest = indexed;
                    progressed_at = Instant::now();
                }
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
        Err(io::Error::other(t!(process::current(), "cli-bench-index-stalled")).into())
    }
}

/// Returns the revision that a server's history index has reached.
pub fn indexed_revision(status: &GetStatusResponse) -> Option<u64> {
    status.figures.get("history.revision")?.parse().ok()
}

fn round_to_hundredths(value: f64) -> f64 {
    (value * 100.0).round() / 100.0
}
