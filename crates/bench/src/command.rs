//! Runs `cupo bench`.

use super::bulk::{self, Messages};
use super::disk;
use super::echo;
use super::failover::{Deaths, failover};
use super::login;
use super::measure::Measure;
use super::permission;
use super::pool::Pool;
use super::reports;
use super::turns::in_turns;
use super::unary::{self, Calls};
use crate::arguments::{Bench, BenchBulk, BenchFailover, BenchScale, BenchUnary};
use demo::founding::{Founded, found_cluster, found_nation, session, status};
use demo::{Connections, DemoError, Layout, Logins, Servers};
use errors::Exit;
use ledger::model::Moment;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::convert::Infallible;
use std::path::PathBuf;
use std::process::Stdio;
use std::sync::Arc;
use std::time::Duration;
use synthetic::Nation;
use tempfile::TempDir;
use tokio::io::{AsyncBufReadExt, BufReader};
use tokio::process::{Child, Command};
use tokio::sync::mpsc;

/// Fixed seed of the synthetic country, so that runs are comparable.
pub(super) const SEED: u64 = 1;

/// Number of connections to each server.
const CONNECTIONS: usize = 4;

/// Maximum duration of the bulk echo baseline, which is stable by then.
const ECHO_MAX: Duration = Duration::from_secs(30);

/// Pause before a killed server is restarted: longer than an election.
const RESTART_PAUSE: Duration = Duration::from_secs(3);

/// Operations per message in the large-message run. It matches the largest batch of the systems
/// that cupo is compared with.
const PEER_MESSAGE: u32 = 8_189;

/// Runs the benchmark selected on the command line.
///
/// # Errors
/// Fails if the servers cannot be started or a measurement is interrupted.
pub async fn run(wanted: &Bench, now: Moment) -> Result<Exit, DemoError> {
    match wanted {
        Bench::EchoServer { listen } => {
            echo::serve(*listen).await?;
            Ok(Exit::Done)
        }
        Bench::All(scale) => {
            on(scale.facilities, now, async |field: &Field| field.all(*scale).await).await
        }
        Bench::Unary(wanted) => {
            let measure = async |field: &Field| field.unary(wanted).await;
            on(wanted.scale.facilities, now, measure).await.map(|_| Exit::Done)
        }
        Bench::Bulk(wanted) => {
            let measure = async |field: &Field| field.bulk(*wanted).await;
            on(wanted.scale.facilities, now, measure).await.map(|_| Exit::Done)
        }
        Bench::Reports(wanted) => {
            let measure = async |field: &Field| field.reports(*wanted).await;
            on(wanted.scale.facilities, now, measure).await.map(|_| Exit::Done)
        }
        Bench::Search(wanted) => {
            let measure = async |field: &Field| field.search(wanted).await;
            on(wanted.scale.facilities, now, measure).await.map(|()| Exit::Done)
        }
        Bench::Appointments(wanted) => {
            let measure = async |field: &Field| field.appointments(*wanted, now).await;
            on(wanted.facilities, now, measure).await.map(|()| Exit::Done)
        }
        Bench::Refer(wanted) => {
            let measure = async |field: &Field| field.refer(wanted).await;
            on(wanted.scale.facilities, now, measure).await.map(|()| Exit::Done)
        }
        Bench::Verify(wanted) => {
            let measure = async |field: &Field| field.verify(wanted).await;
            on(wanted.scale.facilities, now, measure).await.map(|()| Exit::Done)
        }
        Bench::Permission(wanted) => {
            let measure = async |field: &Field| {
                let judged = Field::open(wanted.scale.facilities, now).await?;
                let measured = permission::measure(field, &judged, wanted).await;
                judged.close().await?;
                measured
            };
            on(wanted.scale.facilities, now, measure).await.map(|()| Exit::Done)
        }
        Bench::Login(wanted) => {
            let measure = async |field: &Field| {
                let secured = Field::with(wanted.scale.facilities, now, true).await?;
                let measured = login::measure(field, &secured, wanted).await;
                secured.close().await?;
                measured
            };
            on(wanted.scale.facilities, now, measure).await.map(|()| Exit::Done)
        }
        Bench::Checkpoint(wanted) => {
            let measure = async |field: &Field| field.checkpoint(wanted).await;
            on(wanted.scale.facilities, now, measure).await.map(|()| Exit::Done)
        }
        Bench::Failover(wanted) => {
            let measure = async |field: &Field| field.failover(*wanted).await;
            on(wanted.facilities, now, measure).await
        }
    }
}

/// Starts a test bed, runs `measure` on it, and shuts it down.
async fn on<T>(
    facilities: u32,
    now: Moment,
    measure: impl AsyncFnOnce(&Field) -> Result<T, DemoError>,
) -> Result<T, DemoError> {
    let field = Field::open(facilities, now).await?;
    let measured = measure(&field).await;
    field.close().await?;
    measured
}

/// Three servers loaded with a synthetic country, plus an echo server.
pub(super) struct Field {
    directory: TempDir,
    pub(super) servers: Servers,
    pub(super) addresses: Vec<String>,
    /// The credentials for calls, if the cluster uses TLS and authentication.
    logins: Option<Logins>,
    disks: Vec<PathBuf>,
    pub(super) founded: Founded,
    pub(super) pool: Arc<Pool>,
    echo: Child,
    pub(super) echo_connections: Connections,
}

impl Field {
    async fn open(facilities: u32, now: Moment) -> Result<Self, DemoError> {
        Self::with(facilities, now, false).await
    }

    /// Starts a test bed, with TLS and authentication if `secured` is set.
    async fn with(facilities: u32, now: Moment, secured: bool) -> Result<Self, DemoError> {
        let directory = tempfile::Builder::new().prefix("cupo-bench-").tempdir()?;
        let layout = Layout::create(directory.path())?;
        let logins = secured.then(|| Logins::make(&layout)).transpose()?;
        logins.iter().try_for_each(|logins| logins.sign_in(None, None))?;
        if secured {
            login::lift_rate_limits(&layout)?;
        }
        let (tell, _) = mpsc::unbounded_channel();
        let servers = Servers::start(&layout, RESTART_PAUSE, &tell)?;
        let addresses = servers.addresses();
        let disks = layout.nodes().iter().map(|node| node.data.clone()).collect();
        let connections = Connections::new(&addresses, 1)?;
        found_cluster(&connections, &addresses).await?;
        let nation = Nation { seed: SEED, facilities };
        let founded = found_nation(&session(&addresses)?, &connections, nation, now).await?;
        let pool = Arc::new(Pool::of(&founded.agendas));
        let (echo, address) = start_echo().await?;
        let echo_connections = Connections::new(&[address], CONNECTIONS)?;
        Ok(Self {
            directory,
            servers,
            addresses,
            logins,
            disks,
            founded,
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
    pub(super) fn everybody(&self) -> Result<Connections, DemoError> {
        Ok(Connections::new(&self.addresses, CONNECTIONS)?)
    }

    /// Returns connections to the leader only, which avoids forwarding.
    pub(super) async fn leader(&self) -> Result<Connections, DemoError> {
        let all = Connections::new(&self.addresses, 1)?;
        let known = status(&all.channel(0)).await?;
        let leads = |turn: usize| {
            let channel = all.channel(turn);
            async move { status(&channel).await.is_ok_and(|s| Some(s.node_id) == s.leader_id) }
        };
        for (turn, address) in self.addresses.iter().enumerate() {
            if leads(turn).await {
                return self.connections(std::slice::from_ref(address));
            }
        }
        let place = known.leader_id.unwrap_or(1).saturating_sub(1);
        let place = usize::try_from(place).unwrap_or(0) % self.addresses.len();
        self.connections(&self.addresses[place..=place])
    }

    fn connections(&self, addresses: &[String]) -> Result<Connections, DemoError> {
        match &self.logins {
            Some(logins) => logins.connections(addresses, CONNECTIONS),
            None => Ok(Connections::new(addresses, CONNECTIONS)?),
        }
    }

    async fn all(&self, scale: BenchScale) -> Result<Exit, DemoError> {
        let unary = BenchUnary { scale, in_flight: vec![64, 256], rate: None };
        let ratios = self.unary(&unary).await?;
        let bulk = BenchBulk { scale, streams: 8, per_message: 64, ahead: 4, disk_every: None };
        let small = self.bulk(bulk).await?;
        let large = self.bulk(BenchBulk { streams: 2, per_message: PEER_MESSAGE, ..bulk }).await?;
        let reports = self.reports(BenchBulk { streams: 4, per_message: 256, ..bulk }).await?;
        say(&json!({
            "measurement": "summary",
            "booking_to_echo": ratios,
            "bookings_per_second_64_per_message": small.rate().round(),
            "bookings_per_second_8189_per_message": large.rate().round(),
            "reports_per_second": reports.rate().round(),
        }));
        let deaths = BenchFailover { facilities: scale.facilities, kills: 20 };
        self.failover(deaths).await
    }

    /// Measures single bookings, alternating with the echo baseline. Returns their ratio for each
    /// number of calls in flight.
    async fn unary(&self, wanted: &BenchUnary) -> Result<BTreeMap<String, f64>, DemoError> {
        let mut ratios = BTreeMap::new();
        let steady = wanted.scale.steady;
        let connections = self.leader().await?;
        for in_flight in wanted.in_flight.iter().copied() {
            let echo = async |seconds| {
                let calls = Calls { in_flight, seconds, steady: false, json: false };
                let (echoed, _) =
                    unary::closed_loop(&self.echo_connections, &self.pool, calls).await;
                self.pool.rewind();
                Ok(echoed)
            };
            let book = async |seconds, json| {
                let calls = Calls { in_flight, seconds, steady, json };
                let (measured, booked) = match wanted.rate {
                    Some(rate) => unary::open_loop(&connections, &self.pool, calls, rate).await,
                    None => unary::closed_loop(&connections, &self.pool, calls).await,
                };
                self.clear(booked).await.map(|()| measured)
            };
            let (echoed, measured) =
                in_turns(wanted.scale.seconds, echo, async |seconds| book(seconds, false).await)
                    .await?;
            let what = json!({ "in_flight": in_flight, "operation": "one echoed call" });
            say(&echoed.line("echo", &what));
            let operation = operation(steady, "one booking (hold and confirm in one command)");
            let loop_kind = if wanted.rate.is_some() { "open" } else { "closed" };
            say(&measured.line(
                "unary",
                &json!({
                    "in_flight": in_flight, "loop": loop_kind, "rate": wanted.rate,
                    "operation": operation,
                }),
            ));
            ratios.insert(in_flight.to_string(), measured.ratio_to(&echoed));
            if wanted.rate.is_none() {
                let (grpc, json) = in_turns(
                    wanted.scale.seconds,
                    async |seconds| book(seconds, false).await,
                    async |seconds| book(seconds, true).await,
                )
                .await?;
                let what = json!({ "in_flight": in_flight, "to_grpc": json.ratio_to(&grpc) });
                say(&json.line("json", &what));
            }
        }
        say(&json!({ "measurement": "booking_to_echo", "by_in_flight": ratios }));
        Ok(ratios)
    }

    async fn bulk(&self, wanted: BenchBulk) -> Result<Measure, DemoError> {
        let messages = as_messages(wanted);
        let connections = self.leader().await?;
        let short = Messages { seconds: messages.seconds.min(ECHO_MAX), ..messages };
        let (echoed, _) = bulk::book(&self.echo_connections, &self.pool, short).await?;
        self.pool.rewind();
        let parameters = |operation: &str| {
            json!({
                "streams": wanted.streams, "per_message": wanted.per_message,
                "ahead": wanted.ahead, "operation": operation, "latency_of": "a message",
            })
        };
        say(&echoed.line("echo-bulk", &parameters("one echoed booking")));
        let (measured, booked) = tokio::select! {
            booked = bulk::book(&connections, &self.pool, messages) => booked?,
            never = self.disks(&connections, wanted.disk_every) => match never {},
        };
        self.clear(booked).await?;
        let operation = operation(messages.steady, "one booking");
        say(&measured.line("bulk", &parameters(&operation)));
        Ok(measured)
    }

    /// Prints the servers' disk usage at the given interval, if any. Never returns.
    async fn disks(&self, connections: &Connections, every: Option<Duration>) -> Infallible {
        match every {
            Some(every) => disk::watch(&self.disks, &connections.channel(0), every, say).await,
            None => std::future::pending().await,
        }
    }

    async fn reports(&self, wanted: BenchBulk) -> Result<Measure, DemoError> {
        let connections = self.leader().await?;
        let measured =
            reports::report(&connections, &self.founded.wards, as_messages(wanted)).await?;
        say(&measured.line(
            "reports",
            &json!({
                "streams": wanted.streams, "per_message": wanted.per_message,
                "ahead": wanted.ahead, "wards": self.founded.wards.len(),
                "operation": "one report", "latency_of": "a message",
            }),
        ));
        Ok(measured)
    }

    async fn failover(&self, wanted: BenchFailover) -> Result<Exit, DemoError> {
        let connections = Connections::new(&self.addresses, 1)?;
        let (deaths, measure) =
            failover(&self.servers, &connections, &self.founded, wanted.kills).await?;
        let what = json!({ "operation": "one booking, retried until it gets a response" });
        say(&measure.line("bookings-through-failover", &what));
        say(&told(&deaths));
        Ok(if deaths.broken.is_empty() { Exit::Done } else { Exit::Other })
    }

    /// Cancels the bookings, so that the next measurement starts with the same free capacity.
    pub(super) async fn clear(&self, booked: Vec<u64>) -> Result<(), DemoError> {
        let connections = self.leader().await?;
        bulk::cancel_all(&connections, booked).await?;
        self.pool.rewind();
        Ok(())
    }
}

const fn as_messages(wanted: BenchBulk) -> Messages {
    Messages {
        streams: wanted.streams,
        per_message: wanted.per_message,
        ahead: wanted.ahead,
        seconds: wanted.scale.seconds,
        steady: wanted.scale.steady,
    }
}

fn operation(steady: bool, booking: &str) -> String {
    if steady { format!("{booking}, or the cancellation of one") } else { booking.to_owned() }
}

fn told(deaths: &Deaths) -> Value {
    let mut millis: Vec<u128> = deaths.gaps.iter().map(Duration::as_millis).collect();
    millis.sort_unstable();
    // Nearest-rank percentile.
    let at = |percent: usize| {
        let place = (millis.len() * percent).div_ceil(100).saturating_sub(1);
        millis.get(place).copied().unwrap_or_default()
    };
    json!({
        "measurement": "failover",
        "kills": millis.len(),
        "next_booking_millis": {
            "min": at(0), "p50": at(50), "p90": at(90), "p99": at(99), "max": at(100),
        },
        "booked": deaths.booked,
        "unanswered": deaths.unanswered,
        "broken_promises": deaths.broken.iter().map(|one| one.texts().en).collect::<Vec<_>>(),
    })
}

#[allow(clippy::print_stdout, reason = "the results are the command's output")]
pub(super) fn say(line: &Value) {
    println!("{line}");
}

/// Starts the echo server in its own process, like the real servers.
async fn start_echo() -> Result<(Child, String), DemoError> {
    let mut child = Command::new(std::env::current_exe()?)
        .args(["bench", "echo-server"])
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .kill_on_drop(true)
        .spawn()?;
    let none = || std::io::Error::other("the echo server did not print its address");
    let stdout = child.stdout.take().ok_or_else(none)?;
    let address = BufReader::new(stdout).lines().next_line().await?.ok_or_else(none)?;
    Ok((child, address))
}
