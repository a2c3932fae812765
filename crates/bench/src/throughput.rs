//! The main benchmarks: single and bulk bookings, bed reports, and failover.

use super::bulk::{self, BulkOptions};
use super::failover::{FailoverResults, measure_failover};
use super::interleave::interleave;
use super::measurement::Measurement;
use super::results::report;
use super::test_bed::TestBed;
use super::unary::{self, CallOptions};
use super::{disk, reports};
use crate::arguments::{BulkArgs, FailoverArgs, ScaleArgs, UnaryArgs};
use demo::{Connections, DemoError};
use errors::Exit;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::convert::Infallible;
use std::time::Duration;

/// Maximum duration of the bulk measurement against the echo server (the baseline that does no
/// work). Its throughput is stable within this time.
const ECHO_DURATION_MAX: Duration = Duration::from_secs(30);

/// Operations per message in the bulk benchmark with large messages. cupo is compared with other
/// systems, and this is the largest batch size that those systems use.
const LARGE_MESSAGE_OPERATIONS: u32 = 8_189;

impl TestBed {
    pub(super) async fn run_main_benchmarks(&self, scale: ScaleArgs) -> Result<Exit, DemoError> {
        let unary = UnaryArgs { scale, in_flight: vec![64, 256], rate: None };
        let ratios = self.measure_unary(&unary).await?;
        let bulk = BulkArgs { scale, streams: 8, per_message: 64, ahead: 4, disk_every: None };
        let small = self.measure_bulk(bulk).await?;
        let large = self
            .measure_bulk(BulkArgs { streams: 2, per_message: LARGE_MESSAGE_OPERATIONS, ..bulk })
            .await?;
        let reports =
            self.measure_reports(BulkArgs { streams: 4, per_message: 256, ..bulk }).await?;
        report(&json!({
            "measurement": "summary",
            "booking_to_echo": ratios,
            "bookings_per_second_64_per_message": small.rate().round(),
            "bookings_per_second_8189_per_message": large.rate().round(),
            "reports_per_second": reports.rate().round(),
        }));
        let failovers =
            FailoverArgs { facilities: scale.size.facilities, kills: 20, freeze: false };
        self.failover(failovers).await
    }

    /// Measures calls to the echo server that are as large as bookings.
    pub(super) async fn measure_echo(&self, in_flight: u32, duration: Duration) -> Measurement {
        let calls = CallOptions { in_flight, duration, steady: false, json: false };
        let (echoed, _) = unary::closed_loop(&self.echo_connections, &self.pool, calls).await;
        self.pool.rewind();
        echoed
    }

    /// Measures single bookings, alternating with calls to the echo server. Returns the booking
    /// rate divided by the echo rate, for each number of calls in flight.
    pub(super) async fn measure_unary(
        &self,
        args: &UnaryArgs,
    ) -> Result<BTreeMap<String, f64>, DemoError> {
        let mut ratios = BTreeMap::new();
        let steady = args.scale.steady;
        let connections = self.leader_connections().await?;
        for in_flight in args.in_flight.iter().copied() {
            let echo = async |duration| Ok(self.measure_echo(in_flight, duration).await);
            let book = async |duration, json| {
                let calls = CallOptions { in_flight, duration, steady, json };
                let (measured, booked) = match args.rate {
                    Some(rate) => unary::open_loop(&connections, &self.pool, calls, rate).await,
                    None => unary::closed_loop(&connections, &self.pool, calls).await,
                };
                self.cancel_bookings(booked).await.map(|()| measured)
            };
            let (echoed, measured) = interleave(args.scale.size.seconds, echo, async |seconds| {
                book(seconds, false).await
            })
            .await?;
            let parameters = json!({ "in_flight": in_flight, "operation": "one echoed call" });
            report(&echoed.to_json("echo", &parameters));
            let operation = operation_name(steady, "one booking (hold and confirm in one command)");
            let loop_kind = if args.rate.is_some() { "open" } else { "closed" };
            report(&measured.to_json(
                "unary",
                &json!({
                    "in_flight": in_flight, "loop": loop_kind, "rate": args.rate,
                    "operation": operation,
                }),
            ));
            ratios.insert(in_flight.to_string(), measured.ratio_to(&echoed));
            if args.rate.is_none() {
                let (grpc, json) = interleave(
                    args.scale.size.seconds,
                    async |seconds| book(seconds, false).await,
                    async |seconds| book(seconds, true).await,
                )
                .await?;
                let parameters = json!({ "in_flight": in_flight, "to_grpc": json.ratio_to(&grpc) });
                report(&json.to_json("json", &parameters));
            }
        }
        report(&json!({ "measurement": "booking_to_echo", "by_in_flight": ratios }));
        Ok(ratios)
    }

    pub(super) async fn measure_bulk(&self, args: BulkArgs) -> Result<Measurement, DemoError> {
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
        report(&echoed.to_json("echo-bulk", &parameters("one echoed booking")));
        let (measured, booked) = tokio::select! {
            booked = bulk::book(&connections, &self.pool, options) => booked?,
            never = self.print_disk_usage(&connections, args.disk_every) => match never {},
        };
        self.cancel_bookings(booked).await?;
        let operation = operation_name(options.steady, "one booking");
        report(&measured.to_json("bulk", &parameters(&operation)));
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
                disk::monitor_usage(&self.disks, &connections.channel(0), every, report).await
            }
            None => std::future::pending().await,
        }
    }

    pub(super) async fn measure_reports(&self, args: BulkArgs) -> Result<Measurement, DemoError> {
        let connections = self.leader_connections().await?;
        let measured =
            reports::stream_reports(&connections, &self.country.wards, bulk_options(args)).await?;
        report(&measured.to_json(
            "reports",
            &json!({
                "streams": args.streams, "per_message": args.per_message,
                "ahead": args.ahead, "wards": self.country.wards.len(),
                "operation": "one report", "latency_of": "a message",
            }),
        ));
        Ok(measured)
    }

    pub(super) async fn failover(&self, args: FailoverArgs) -> Result<Exit, DemoError> {
        let connections = Connections::new(&self.addresses, 1)?;
        let (failovers, measure) =
            measure_failover(&self.servers, &connections, &self.country, args).await?;
        let parameters = json!({ "operation": "one booking, retried until it gets a response" });
        report(&measure.to_json("bookings-through-failover", &parameters));
        report(&failover_summary(&failovers));
        Ok(if failovers.violations.is_empty() { Exit::Success } else { Exit::Other })
    }
}

const fn bulk_options(args: BulkArgs) -> BulkOptions {
    BulkOptions {
        streams: args.streams,
        per_message: args.per_message,
        messages_in_flight: args.ahead,
        duration: args.scale.size.seconds,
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
