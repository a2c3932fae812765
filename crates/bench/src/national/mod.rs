//! The benchmark at national size. One node starts from a generated country, serves the morning
//! load, writes a checkpoint and restarts. With `--replicate`, two more nodes then join it as read
//! replicas, become voters, and one of them falls behind, catches up and is replaced.

mod hour;
mod install;
mod memory;
pub mod seed;

use super::measurement::Measurement;
use super::refer::fetch_hospital_positions;
use super::registry::save_checkpoint;
use super::results::report;
use super::test_bed::{RESTART_PAUSE, Workspace};
use super::visitors::{SEARCHES_PER_BOOKING, Visitors};
use super::{people, processes};
use crate::arguments::NationalArgs;
use api::v1;
use demo::bootstrap::{fetch_status, wait_for_server};
use demo::{Connections, DemoError, Layout, Servers, spawn_child};
use ledger::model::Moment;
use serde_json::json;
use std::cell::Cell;
use std::io;
use std::process::Stdio;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::process::Command;

/// How long a node may take to load or receive the whole country.
const LOAD_TIMEOUT: Duration = Duration::from_secs(30 * 60);

/// The longest time for which a checkpoint is measured. A call cannot wait much longer for one.
const CHECKPOINT_MEASURED_MAX: Duration = Duration::from_secs(110);

/// The load runs in rounds of this length, until the step that it accompanies has ended.
const ROUND: Duration = Duration::from_secs(2);

/// Before the checkpoint, one new person is registered for this many existing ones. Nearly every
/// chunk of people then changes, as in production.
const PEOPLE_PER_NEW_PERSON: u32 = 1_000;

/// The three servers, of which only the first is a member at the start.
struct NationalCluster<'a> {
    layout: &'a Layout,
    servers: &'a Servers,
    addresses: Vec<String>,
    first: Connections,
    places: Arc<[v1::Position]>,
    args: &'a NationalArgs,
    now: Moment,
    rounds: Cell<u64>,
}

/// Runs the benchmark.
pub async fn measure(args: &NationalArgs, workspace: &Workspace) -> Result<(), DemoError> {
    if args.country.realistic {
        memory::check_fits(args)?;
    }
    let layout = Layout::create(&workspace.directory)?;
    let program = args.program.as_deref();
    seed::run_in_child(&layout.nodes()[0].config, args.country, program).await?;
    let servers =
        Servers::start_for_bench(&layout, program, RESTART_PAUSE, &workspace.server_events)?;
    let addresses = servers.addresses();
    let first = Connections::new(&addresses[..1], 1)?;
    wait_until_ready(&first).await?;
    let places = fetch_hospital_positions(&first).await?.into();
    let now = workspace.now;
    let rounds = Cell::new(0);
    let cluster = NationalCluster {
        layout: &layout,
        servers: &servers,
        addresses,
        first,
        places,
        args,
        now,
        rounds,
    };
    cluster.measure_one_node().await?;
    if args.replicate {
        cluster.measure_three_nodes().await?;
    }
    servers.stop().await;
    Ok(())
}

impl NationalCluster<'_> {
    async fn measure_one_node(&self) -> Result<(), DemoError> {
        let first = &self.addresses[..1];
        let new_people = self.args.country.people / PEOPLE_PER_NEW_PERSON;
        people::register_people(&self.first, new_people).await?;
        self.run_load("one-node", first, self.wait()).await?;
        if self.args.country.realistic {
            self.send_an_hours_traffic().await?;
        }

        let files_before = self.checkpoint_files()?;
        let checkpoint = async {
            let saved = tokio::time::timeout(CHECKPOINT_MEASURED_MAX, save_checkpoint(&self.first));
            saved.await.unwrap_or(Ok(()))
        };
        self.run_load("checkpoint", first, checkpoint).await?;
        self.report_checkpoint_size(&files_before)?;
        let [resident, peak] = processes::memory_megabytes(self.servers).unwrap_or_default();
        report(&json!({ "measurement": "memory", "megabytes": resident, "peak_megabytes": peak }));

        self.servers.kill(1).await;
        while self.servers.states()[0].1.start_count == 1 {
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
        let started = Instant::now();
        wait_until_ready(&self.first).await?;
        let seconds = (started.elapsed().as_secs_f64() * 10.0).round() / 10.0;
        report(&json!({ "measurement": "restart", "seconds": seconds }));
        Ok(())
    }

    async fn measure_three_nodes(&self) -> Result<(), DemoError> {
        let [_, second, third] = &self.addresses[..] else { unreachable!("there are three nodes") };
        self.change_members(&["add-replica", "--node=2", "--address", second]).await?;
        self.change_members(&["add-replica", "--node=3", "--address", third]).await?;
        processes::wait_until_idle(self.servers, ROUND, processes::IDLE_TIMEOUT).await;
        self.run_load("at-voter", &self.addresses[..1], self.wait()).await?;
        self.run_load("at-replicas", &self.addresses[1..], self.wait()).await?;
        self.change_members(&["promote", "--node=2"]).await?;
        self.change_members(&["promote", "--node=3"]).await?;
        self.run_load("three-voters", &self.addresses, self.wait()).await?;
        self.measure_install().await?;
        self.run_load("replace", &self.addresses[..2], self.replace_third_node(third)).await
    }

    /// Kills node 3, and replaces it with an empty node 4 at the same address.
    async fn replace_third_node(&self, address: &str) -> Result<(), DemoError> {
        let node = &self.layout.nodes()[2];
        let config = std::fs::read_to_string(&node.config)?
            .replace("node = 3", "node = 4")
            .replace("/node-3\"", "/node-4\"");
        std::fs::write(&node.config, config)?;
        self.servers.kill(node.number).await;
        tokio::time::sleep(RESTART_PAUSE).await;
        wait_for_server(&Connections::new(&[address.to_owned()], 1)?.channel(0), false).await?;
        // `cupo cluster replace` needs a new address, because two members cannot share one.
        self.change_members(&["remove", "--node=3"]).await?;
        self.change_members(&["join", "--node=4", "--address", address]).await
    }

    /// Sends the morning load to these servers until `step` has ended, and reports it.
    async fn run_load(
        &self,
        name: &str,
        addresses: &[String],
        step: impl Future<Output = Result<(), DemoError>>,
    ) -> Result<(), DemoError> {
        let term = fetch_status(&self.first.channel(0)).await?.term;
        let before = processes::cpu_seconds(self.servers);
        let started = Instant::now();
        let step_took = Cell::new(None);
        let step = async { step.await.map(|()| step_took.set(Some(started.elapsed()))) };
        let load = async {
            let mut totals = [Measurement::new(), Measurement::new()];
            while step_took.get().is_none() {
                let round = self.rounds.replace(self.rounds.get() + 1);
                let rate = self.args.rate * SEARCHES_PER_BOOKING;
                let mut visitors = Visitors::new(&self.places, self.now, round);
                if self.args.country.realistic {
                    visitors = visitors.with_population(self.args.country.people);
                }
                let measured = visitors.run_open_loop(addresses, rate, ROUND).await?;
                totals.iter_mut().zip(&measured).for_each(|(total, part)| total.append(part));
            }
            Ok(totals)
        };
        let ((), [searches, bookings]) = tokio::try_join!(step, load)?;
        let mut cores = processes::cores_since(self.servers, before, started.elapsed());
        // A replaced server's CPU time starts again from zero.
        cores.truncate(if self.servers.states()[2].1.start_count > 1 { 2 } else { 3 });
        let parameters = json!({
            "step_seconds": step_took.get().map(|took| took.as_secs()),
            "cores_by_server": cores,
            "elections": fetch_status(&self.first.channel(0)).await?.term - term,
        });
        report(&searches.to_json(&format!("{name}-search"), &parameters));
        report(&bookings.to_json(&format!("{name}-booking"), &json!({})));
        Ok(())
    }

    /// The step during which nothing but the load runs.
    async fn wait(&self) -> Result<(), DemoError> {
        tokio::time::sleep(self.args.seconds).await;
        Ok(())
    }

    /// Runs a `cupo cluster` command, as an operator would.
    async fn change_members(&self, arguments: &[&str]) -> Result<(), DemoError> {
        let mut command = Command::new(std::env::current_exe()?);
        command.arg("cluster").args(arguments).args(["--cluster", &self.addresses[0]]);
        command.arg(format!("--timeout={}s", LOAD_TIMEOUT.as_secs()));
        command.stdout(Stdio::null()).stderr(Stdio::piped());
        let output = spawn_child(&mut command)?.wait_with_output().await?;
        if output.status.success() {
            return Ok(());
        }
        Err(io::Error::other(String::from_utf8_lossy(&output.stderr)).into())
    }
}

/// Waits until a node has loaded its data and knows its leader.
pub async fn wait_until_ready(node: &Connections) -> Result<(), DemoError> {
    let started = Instant::now();
    loop {
        match wait_for_server(&node.channel(0), true).await {
            Err(_) if started.elapsed() < LOAD_TIMEOUT => {}
            result => return result.map(drop),
        }
    }
}
