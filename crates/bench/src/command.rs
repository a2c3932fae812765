//! Runs `cupo bench`.

use super::bulk::{self, BulkOptions};
use super::failover::{FailoverResults, measure_failover};
use super::interleave::interleave;
use super::measurement::Measurement;
use super::pool::PlacePool;
use super::unary::{self, CallOptions};
use super::{disk, echo, login, permission, reports};
use crate::arguments::{Bench, BulkArgs, FailoverArgs, ScaleArgs, UnaryArgs};
use demo::bootstrap::{LoadedCountry, bootstrap_cluster, fetch_status, load_country, new_session};
use demo::{
    Connections, DemoError, Layout, Logins, ServerEvent, Servers, StopSignals, spawn_child,
};
use errors::Exit;
use ledger::model::Moment;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::convert::Infallible;
use std::path::PathBuf;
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

/// Maximum duration of the bulk measurement against the echo server (the baseline that does no
/// work). Its throughput is stable within this time.
const ECHO_DURATION_MAX: Duration = Duration::from_secs(30);

/// Pause before a killed server is restarted: longer than an election.
const RESTART_PAUSE: Duration = Duration::from_secs(3);

/// Operations per message in the bulk benchmark with large messages. cupo is compared with other
/// systems, and this is the largest batch size that those systems use.
const LARGE_MESSAGE_OPERATIONS: u32 = 8_189;

/// The resources shared by all benchmark clusters (`TestBed`s) of one run.
struct Workspace {
    /// The folder that contains the servers' files.
    directory: PathBuf,
    server_events: mpsc::UnboundedSender<ServerEvent>,
    now: Moment,
}

/// Runs the benchmark selected on the command line, until it ends or receives Ctrl-C, SIGTERM or
/// SIGHUP. Either way, it leaves no process and no file behind.
///
/// # Errors
/// Fails if the servers cannot be started or a measurement fails.
pub async fn run(args: &Bench, now: Moment) -> Result<Exit, DemoError> {
    if let Bench::EchoServer { listen } = args {
        echo::serve(*listen).await?;
        return Ok(Exit::Success);
    }
    let mut signals = StopSignals::install()?;
    let directory = tempfile::Builder::new().prefix("cupo-bench-").tempdir()?;
    let (server_events, mut events) = mpsc::unbounded_channel();
    let workspace = Workspace { directory: directory.path().to_owned(), server_events, now };
    let exit = tokio::select! {
        exit = run_benchmark(args, &workspace) => exit,
        // A signal cancels the benchmark, which drops its test beds and so kills their servers.
        () = signals.wait() => Ok(Exit::Other),
    };
    // The channel closes once every server has exited, and so can no longer create files.
    drop(workspace);
    while events.recv().await.is_some() {}
    directory.close()?;
    exit
}

async fn run_benchmark(args: &Bench, workspace: &Workspace) -> Result<Exit, DemoError> {
    match args {
        Bench::EchoServer { .. } => unreachable!("the echo server needs no workspace"),
        Bench::All(scale) => {
            with_test_bed(scale.facilities, workspace, async |bed: &TestBed| {
                bed.run_main_benchmarks(*scale).await
            })
            .await
        }
        Bench::Unary(args) => {
            let measure = async |bed: &TestBed| bed.measure_unary(args).await;
            with_test_bed(args.scale.facilities, workspace, measure).await.map(|_| Exit::Success)
        }
        Bench::Bulk(args) => {
            let measure = async |bed: &TestBed| bed.measure_bulk(*args).await;
            with_test_bed(args.scale.facilities, workspace, measure).await.map(|_| Exit::Success)
        }
        Bench::Reports(args) => {
            let measure = async |bed: &TestBed| bed.measure_reports(*args).await;
            with_test_bed(args.scale.facilities, workspace, measure).await.map(|_| Exit::Success)
        }
        Bench::Search(args) => {
            let measure = async |bed: &TestBed| bed.measure_searches(args).await;
            with_test_bed(args.scale.facilities, workspace, measure).await.map(|()| Exit::Success)
        }
        Bench::Appointments(args) => {
            let measure =
                async |bed: &TestBed| bed.measure_appointments(*args, workspace.now).await;
            with_test_bed(args.facilities, workspace, measure).await.map(|()| Exit::Success)
        }
        Bench::Refer(args) => {
            let measure = async |bed: &TestBed| bed.measure_referrals(args).await;
            with_test_bed(args.scale.facilities, workspace, measure).await.map(|()| Exit::Success)
        }
        Bench::Verify(args) => {
            let measure = async |bed: &TestBed| bed.measure_verifications(args).await;
            with_test_bed(args.scale.facilities, workspace, measure).await.map(|()| Exit::Success)
        }
        Bench::Permission(args) => {
            let measure = async |bed: &TestBed| {
                let with_policy = TestBed::open(args.scale.facilities, workspace).await?;
                let measured = permission::measure(bed, &with_policy, args).await;
                with_policy.close().await?;
                measured
            };
            with_test_bed(args.scale.facilities, workspace, measure).await.map(|()| Exit::Success)
        }
        Bench::Login(args) => {
            let measure = async |bed: &TestBed| {
                let secured = TestBed::start(args.scale.facilities, workspace, true).await?;
                let measured = login::measure(bed, &secured, args).await;
                secured.close().await?;
                measured
            };
            with_test_bed(args.scale.facilities, workspace, measure).await.map(|()| Exit::Success)
        }
        Bench::Checkpoint(args) => {
            let measure = async |bed: &TestBed| bed.measure_checkpoints(args).await;
            with_test_bed(args.scale.facilities, workspace, measure).await.map(|()| Exit::Success)
        }
        Bench::Failover(args) => {
            let measure = async |bed: &TestBed| bed.failover(*args).await;
            with_test_bed(args.facilities, workspace, measure).await
        }
    }
}

/// Starts a test bed (three servers and an echo server), runs `measure` on it, and shuts it down.
async fn with_test_bed<T>(
    facilities: u32,
    workspace: &Workspace,
    measure: impl AsyncFnOnce(&TestBed) -> Result<T, DemoError>,
) -> Result<T, DemoError> {
    let bed = TestBed::open(facilities, workspace).await?;
    let measured = measure(&bed).await;
    bed.close().await?;
    measured
}

/// Three servers loaded with a synthetic country, plus an echo server.
pub(super) struct TestBed {
    directory: TempDir,
    pub(super) servers: Servers,
    pub(super) addresses: Vec<String>,
    /// The credentials for calls, if the cluster uses TLS and authentication.
    logins: Option<Logins>,
    disks: Vec<PathBuf>,
    pub(super) country: LoadedCountry,
    pub(super) pool: Arc<PlacePool>,
    echo: Child,
    pub(super) echo_connections: Connections,
}

impl TestBed {
    async fn open(facilities: u32, workspace: &Workspace) -> Result<Self, DemoError> {
        Self::start(facilities, workspace, false).await
    }

    /// Starts three servers with a synthetic country, and an echo server. The three use TLS and
    /// authentication if `secured` is set.
    async fn start(
        facilities: u32,
        workspace: &Workspace,
        secured: bool,
    ) -> Result<Self, DemoError> {
        let directory = tempfile::tempdir_in(&workspace.directory)?;
        let layout = Layout::create(directory.path())?;
        let logins = secured.then(|| Logins::create(&layout)).transpose()?;
        logins.iter().try_for_each(|logins| logins.issue_tokens(None, None))?;
        if secured {
            login::lift_rate_limits(&layout)?;
        }
        let servers = Servers::start(&layout, RESTART_PAUSE, &workspace.server_events)?;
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
            country,
            pool,
            echo,
            echo_connections,
        })
    }

    async fn close(mut self) -> Result<(), DemoError> {
        self.echo.kill().await?;
        self.servers.stop().await;
        Ok(self.directory.close()?)
    }

    /// Returns connections to all servers, for reads.
    pub(super) fn server_connections(&self) -> Result<Connections, DemoError> {
        Ok(Connections::new(&self.addresses, CONNECTIONS_PER_SERVER)?)
    }

    /// Returns connections to the leader only, which avoids forwarding.
    pub(super) async fn leader_connections(&self) -> Result<Connections, DemoError> {
        let all = Connections::new(&self.addresses, 1)?;
        let first_status = fetch_status(&all.channel(0)).await?;
        let is_leader = |index: usize| {
            let channel = all.channel(index);
            async move {
                let status = fetch_status(&channel).await;
                status.is_ok_and(|s| Some(s.node_id) == s.leader_id)
            }
        };
        for (index, address) in self.addresses.iter().enumerate() {
            if is_leader(index).await {
                return self.connections(std::slice::from_ref(address));
            }
        }
        let leader_index = first_status.leader_id.unwrap_or(1).saturating_sub(1);
        let leader_index = usize::try_from(leader_index).unwrap_or(0) % self.addresses.len();
        self.connections(&self.addresses[leader_index..=leader_index])
    }

    fn connections(&self, addresses: &[String]) -> Result<Connections, DemoError> {
        match &self.logins {
            Some(logins) => logins.connections(addresses, CONNECTIONS_PER_SERVER),
            None => Ok(Connections::new(addresses, CONNECTIONS_PER_SERVER)?),
        }
    }

    async fn run_main_benchmarks(&self, scale: ScaleArgs) -> Result<Exit, DemoError> {
        let unary = UnaryArgs { scale, in_flight: vec![64, 256], rate: None };
        let ratios = self.measure_unary(&unary).await?;
        let bulk = BulkArgs { scale, streams: 8, per_message: 64, ahead: 4, disk_every: None };
        let small = self.measure_bulk(bulk).await?;
        let large = self
            .measure_bulk(BulkArgs { streams: 2, per_message: LARGE_MESSAGE_OPERATIONS, ..bulk })
            .await?;
        let reports =
            self.measure_reports(BulkArgs { streams: 4, per_message: 256, ..bulk }).await?;
        print_line(&json!({
            "measurement": "summary",
            "booking_to_echo": ratios,
            "bookings_per_second_64_per_message": small.rate().round(),
            "bookings_per_second_8189_per_message": large.rate().round(),
            "reports_per_second": reports.rate().round(),
        }));
        let failovers = FailoverArgs { facilities: scale.facilities, kills: 20 };
        self.failover(failovers).await
    }

    /// Measures single bookings, alternating with calls to the echo server. Returns the booking
    /// rate divided by the echo rate, for each number of calls in flight.
    async fn measure_unary(&self, args: &UnaryArgs) -> Result<BTreeMap<String, f64>, DemoError> {
        let mut ratios = BTreeMap::new();
        let steady = args.scale.steady;
        let connections = self.leader_connections().await?;
        for in_flight in args.in_flight.iter().copied() {
            let echo = async |duration| {
                let calls = CallOptions { in_flight, duration, steady: false, json: false };
                let (echoed, _) =
                    unary::closed_loop(&self.echo_connections, &self.pool, calls).await;
                self.pool.rewind();
                Ok(echoed)
            };
            let book = async |duration, json| {
                let calls = CallOptions { in_flight, duration, steady, json };
                let (measured, booked) = match args.rate {
                    Some(rate) => unary::open_loop(&connections, &self.pool, calls, rate).await,
                    None => unary::closed_loop(&connections, &self.pool, calls).await,
                };
                self.cancel_bookings(booked).await.map(|()| measured)
            };
            let (echoed, measured) =
                interleave(args.scale.seconds, echo, async |seconds| book(seconds, false).await)
                    .await?;
            let parameters = json!({ "in_flight": in_flight, "operation": "one echoed call" });
            print_line(&echoed.to_json("echo", &parameters));
            let operation = operation_name(steady, "one booking (hold and confirm in one command)");
            let loop_kind = if args.rate.is_some() { "open" } else { "closed" };
            print_line(&measured.to_json(
                "unary",
                &json!({
                    "in_flight": in_flight, "loop": loop_kind, "rate": args.rate,
                    "operation": operation,
                }),
            ));
            ratios.insert(in_flight.to_string(), measured.ratio_to(&echoed));
            if args.rate.is_none() {
                let (grpc, json) = interleave(
                    args.scale.seconds,
                    async |seconds| book(seconds, false).await,
                    async |seconds| book(seconds, true).await,
                )
                .await?;
                let parameters = json!({ "in_flight": in_flight, "to_grpc": json.ratio_to(&grpc) });
                print_line(&json.to_json("json", &parameters));
            }
        }
        print_line(&json!({ "measurement": "booking_to_echo", "by_in_flight": ratios }));
        Ok(ratios)
    }

    async fn measure_bulk(&self, args: BulkArgs) -> Result<Measurement, DemoError> {
        let options = bulk_options(args);
        let connections = self.leader_connections().await?;
        let short = BulkOptions { duration: options.duration.min(ECHO_DURATION_MAX), ..options };
        let (echoed, _) = bulk::book(&self.echo_connections, &self.pool, short).await?;
        self.pool.rewind();
        let parameters = |operation: &str| {
            json!({
                "streams": args.streams, "per_message": args.per_message,
                "ahead": args.ahead, "operation": operation, "latency_of": "a message",
            })
        };
        print_line(&echoed.to_json("echo-bulk", &parameters("one echoed booking")));
        let (measured, booked) = tokio::select! {
            booked = bulk::book(&connections, &self.pool, options) => booked?,
            never = self.print_disk_usage(&connections, args.disk_every) => match never {},
        };
        self.cancel_bookings(booked).await?;
        let operation = operation_name(options.steady, "one booking");
        print_line(&measured.to_json("bulk", &parameters(&operation)));
        Ok(measured)
    }

    /// Prints the servers' disk usage at the given interval, if any. Never returns.
    async fn print_disk_usage(
        &self,
        connections: &Connections,
        every: Option<Duration>,
    ) -> Infallible {
        match every {
            Some(every) => {
                disk::monitor_usage(&self.disks, &connections.channel(0), every, print_line).await
            }
            None => std::future::pending().await,
        }
    }

    async fn measure_reports(&self, args: BulkArgs) -> Result<Measurement, DemoError> {
        let connections = self.leader_connections().await?;
        let measured =
            reports::stream_reports(&connections, &self.country.wards, bulk_options(args)).await?;
        print_line(&measured.to_json(
            "reports",
            &json!({
                "streams": args.streams, "per_message": args.per_message,
                "ahead": args.ahead, "wards": self.country.wards.len(),
                "operation": "one report", "latency_of": "a message",
            }),
        ));
        Ok(measured)
    }

    async fn failover(&self, args: FailoverArgs) -> Result<Exit, DemoError> {
        let connections = Connections::new(&self.addresses, 1)?;
        let (failovers, measure) =
            measure_failover(&self.servers, &connections, &self.country, args.kills).await?;
        let parameters = json!({ "operation": "one booking, retried until it gets a response" });
        print_line(&measure.to_json("bookings-through-failover", &parameters));
        print_line(&failover_summary(&failovers));
        Ok(if failovers.violations.is_empty() { Exit::Success } else { Exit::Other })
    }

    /// Cancels the bookings, so that the next measurement starts with the same free capacity.
    pub(super) async fn cancel_bookings(&self, booked: Vec<u64>) -> Result<(), DemoError> {
        let connections = self.leader_connections().await?;
        bulk::cancel_all(&connections, booked).await?;
        self.pool.rewind();
        Ok(())
    }
}

const fn bulk_options(args: BulkArgs) -> BulkOptions {
    BulkOptions {
        streams: args.streams,
        per_message: args.per_message,
        messages_in_flight: args.ahead,
        duration: args.scale.seconds,
        steady: args.scale.steady,
    }
}

fn operation_name(steady: bool, booking: &str) -> String {
    if steady { format!("{booking}, or the cancellation of one") } else { booking.to_owned() }
}

fn failover_summary(failovers: &FailoverResults) -> Value {
    let mut millis: Vec<u128> = failovers.recovery_times.iter().map(Duration::as_millis).collect();
    millis.sort_unstable();
    // Nearest-rank percentile.
    let percentile = |percent: usize| {
        let rank = (millis.len() * percent).div_ceil(100).saturating_sub(1);
        millis.get(rank).copied().unwrap_or_default()
    };
    json!({
        "measurement": "failover",
        "kills": millis.len(),
        "next_booking_millis": {
            "min": percentile(0), "p50": percentile(50), "p90": percentile(90),
            "p99": percentile(99), "max": percentile(100),
        },
        "booked": failovers.booked,
        "unanswered": failovers.unanswered,
        "broken_promises":
            failovers.violations.iter().map(|violation| violation.texts().en).collect::<Vec<_>>(),
    })
}

#[allow(clippy::print_stdout, reason = "the results are the command's output")]
pub(super) fn print_line(line: &Value) {
    println!("{line}");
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
