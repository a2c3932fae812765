//! The clusters that the benchmarks measure.

use super::pool::PlacePool;
use super::{bulk, login};
use demo::bootstrap::{
    LoadedCountry, bootstrap_cluster, load_country, new_session, wait_for_server,
};
use demo::{Connections, DemoError, Layout, Logins, ServerEvent, Servers, spawn_child, stop_child};
use ledger::model::Moment;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::sync::Arc;
use std::time::Duration;
use synthetic::SyntheticCountry;
use tempfile::TempDir;
use tokio::io::{AsyncBufReadExt, BufReader};
use tokio::process::{Child, Command};
use tokio::sync::mpsc;

/// Fixed seed of the synthetic country, so that runs are comparable.
pub(super) const SEED: u64 = 1;

/// Number of connections to each server.
const CONNECTIONS_PER_SERVER: usize = 4;

/// Pause before a killed server is restarted: longer than an election.
pub(super) const RESTART_PAUSE: Duration = Duration::from_secs(3);

/// The resources shared by all benchmark clusters (`TestBed`s) of one run.
pub(super) struct Workspace {
    /// The folder that contains the servers' files.
    pub directory: PathBuf,
    pub server_events: mpsc::UnboundedSender<ServerEvent>,
    pub now: Moment,
}

/// How the servers of a test bed are run.
#[derive(Clone, Copy)]
pub(super) enum ClusterKind<'a> {
    /// This program, without TLS or authentication.
    Plain,
    /// This program, with TLS and a token on each call.
    Secured,
    /// Another `cupo` program, without TLS or authentication.
    OtherProgram(&'a Path),
}

impl Workspace {
    /// Starts a test bed, runs `measure` on it, and shuts it down.
    pub async fn with_test_bed<T>(
        &self,
        facilities: u32,
        kind: ClusterKind<'_>,
        measure: impl AsyncFnOnce(&TestBed) -> Result<T, DemoError>,
    ) -> Result<T, DemoError> {
        let bed = TestBed::start(facilities, self, kind).await?;
        let measured = measure(&bed).await;
        bed.close().await?;
        measured
    }
}

/// Three servers loaded with a synthetic country, plus an echo server.
pub(super) struct TestBed {
    directory: TempDir,
    pub(super) servers: Servers,
    pub(super) addresses: Vec<String>,
    /// The credentials for calls, if the cluster uses TLS and authentication.
    logins: Option<Logins>,
    pub(super) disks: Vec<PathBuf>,
    pub(super) cluster_file: PathBuf,
    pub(super) country: LoadedCountry,
    pub(super) pool: Arc<PlacePool>,
    echo: Child,
    pub(super) echo_connections: Connections,
}

impl TestBed {
    /// Starts three servers with a synthetic country, and an echo server.
    async fn start(
        facilities: u32,
        workspace: &Workspace,
        kind: ClusterKind<'_>,
    ) -> Result<Self, DemoError> {
        let secured = matches!(kind, ClusterKind::Secured);
        let program = if let ClusterKind::OtherProgram(file) = kind { Some(file) } else { None };
        let directory = tempfile::tempdir_in(&workspace.directory)?;
        let layout = Layout::create(directory.path())?;
        let logins = secured.then(|| Logins::create(&layout)).transpose()?;
        logins.iter().try_for_each(|logins| logins.issue_tokens(None, None))?;
        if secured {
            login::lift_rate_limits(&layout)?;
        }
        let servers =
            Servers::start_for_bench(&layout, program, RESTART_PAUSE, &workspace.server_events)?;
        let addresses = servers.addresses();
        let disks = layout.nodes().iter().map(|node| node.data.clone()).collect();
        let connections = Connections::new(&addresses, 1)?;
        bootstrap_cluster(&connections, &addresses).await?;
        let synthetic = SyntheticCountry { seed: SEED, facilities };
        let session = new_session(&addresses)?;
        let country = load_country(&session, &connections, synthetic, workspace.now).await?;
        let pool = Arc::new(PlacePool::from_agendas(&country.agendas));
        let (echo, address) = start_echo().await?;
        let echo_connections = Connections::new(&[address], CONNECTIONS_PER_SERVER)?;
        Ok(Self {
            directory,
            servers,
            addresses,
            logins,
            disks,
            cluster_file: layout.cluster_file(),
            country,
            pool,
            echo,
            echo_connections,
        })
    }

    async fn close(mut self) -> Result<(), DemoError> {
        stop_child(&mut self.echo).await;
        self.servers.stop().await;
        Ok(self.directory.close()?)
    }

    /// Returns connections to all servers, for reads.
    pub(super) fn server_connections(&self) -> Result<Connections, DemoError> {
        Ok(Connections::new(&self.addresses, CONNECTIONS_PER_SERVER)?)
    }

    /// Returns connections to the leader only, which avoids forwarding.
    pub(super) async fn leader_connections(&self) -> Result<Connections, DemoError> {
        self.connections(&[self.leader_address().await?])
    }

    /// Returns the address of the leader, as the first server knows it.
    pub(super) async fn leader_address(&self) -> Result<String, DemoError> {
        let first = Connections::new(&self.addresses, 1)?.channel(0);
        let leader = wait_for_server(&first, true).await?.leader_id;
        let index = self.servers.states().iter().position(|(node, _)| Some(*node) == leader);
        Ok(self.addresses[index.unwrap_or_default()].clone())
    }

    fn connections(&self, addresses: &[String]) -> Result<Connections, DemoError> {
        match &self.logins {
            Some(logins) => logins.connections(addresses, CONNECTIONS_PER_SERVER),
            None => Ok(Connections::new(addresses, CONNECTIONS_PER_SERVER)?),
        }
    }

    /// Cancels the bookings, so that the next measurement starts with the same free capacity.
    pub(super) async fn cancel_bookings(&self, booked: Vec<u64>) -> Result<(), DemoError> {
        let connections = self.leader_connections().await?;
        bulk::cancel_all(&connections, booked).await?;
        self.pool.rewind();
        Ok(())
    }
}

/// Starts the echo server in its own process, like the real servers.
async fn start_echo() -> Result<(Child, String), DemoError> {
    let mut command = Command::new(std::env::current_exe()?);
    let mut child = spawn_child(command.args(["bench", "echo-server"]).stdout(Stdio::piped()))?;
    let no_address = || std::io::Error::other("the echo server did not print its address");
    let stdout = child.stdout.take().ok_or_else(no_address)?;
    let address = BufReader::new(stdout).lines().next_line().await?.ok_or_else(no_address)?;
    Ok((child, address))
}
