//! `cupo bench`.

use crate::limits::PEOPLE_MAX;
use clap::{Args, Subcommand};
use i18n::say;
use i18n::t;
use input::values;
use std::net::SocketAddr;
use std::time::Duration;

/// Measurements. Each starts three servers of its own in a temporary directory.
#[derive(Clone, Debug, Subcommand)]
pub enum Bench {
    /// Everything, with ratios.
    #[command(about = say(t!("help-bench-all-following-ratios")))]
    All(BenchScale),
    /// One booking per call.
    #[command(about = say(t!("help-bench-booking-per-call-compared")))]
    Unary(BenchUnary),
    /// Many bookings per message.
    #[command(about = say(t!("help-bench-many-bookings-per-message")))]
    Bulk(BenchBulk),
    /// Reports of wards.
    #[command(about = say(t!("help-bench-reports-beds")))]
    Reports(BenchBulk),
    /// One search per call.
    #[command(about = say(t!("help-bench-search-per-call")))]
    Search(BenchUnary),
    /// Hours, moves and the morning's rush.
    #[command(about = say(t!("help-bench-appointments-publishing")))]
    Appointments(BenchAppointments),
    /// One referral per call.
    #[command(about = say(t!("help-bench-referral-per-call-until")))]
    Refer(BenchUnary),
    /// One person per call.
    #[command(about = say(t!("help-bench-verification-per-call")))]
    Verify(BenchPeople),
    /// Bookings for registered people, before their permission is asked for and after.
    #[command(about = say(t!("help-bench-bookings-without-checking")))]
    Permission(BenchPeople),
    /// Bookings without encryption and logins, and with them.
    #[command(about = say(t!("help-bench-bookings-without-encryption")))]
    Login(BenchUnary),
    /// Bookings while a large register is written into checkpoints.
    #[command(about = say(t!("help-bench-bookings-while-large")))]
    Checkpoint(BenchPeople),
    /// Time from the death of a leader to the next booking.
    #[command(about = say(t!("help-bench-time-leader-death-next")))]
    Failover(BenchFailover),
    /// What calls of the same size cost without a cluster behind them.
    #[command(about = say(t!("help-bench-server-only-answers")))]
    EchoServer {
        /// Where to listen.
        #[arg(long, default_value = "127.0.0.1:0", value_name = "HOST:PORT",
            help = say(t!("help-bench-where-listen")))]
        listen: SocketAddr,
    },
}

/// How large a nation, and how long a measurement.
#[derive(Clone, Copy, Debug, Args)]
pub struct BenchScale {
    /// How many facilities.
    #[arg(long, default_value_t = 3_000, value_name = "N",
        value_parser = clap::value_parser!(u32).range(32..=99_999),
        help = say(t!("help-bench-how-many-facilities")))]
    pub facilities: u32,
    /// How long each measurement takes.
    #[arg(long = "for", default_value = "10s", value_parser = values::duration,
        value_name = "10s", help = say(t!("help-bench-how-long-each-measurement")))]
    pub seconds: Duration,
    /// Whether each booking is cancelled again, so that as many live all the time.
    #[arg(long, help = say(t!("help-bench-cancel-each-booking-later")))]
    pub steady: bool,
}

/// One booking per call.
#[derive(Clone, Debug, Args)]
pub struct BenchUnary {
    /// How large and how long.
    #[command(flatten)]
    pub scale: BenchScale,
    /// Calls in flight.
    #[arg(long, value_delimiter = ',', default_value = "64,256", value_name = "N",
        value_parser = clap::value_parser!(u32).range(1..=65_536),
        help = say(t!("help-bench-calls-flight")))]
    pub in_flight: Vec<u32>,
    /// Calls per second; without it each call waits for one to end.
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=1_000_000),
        help = say(t!("help-bench-calls-per-second-whether")))]
    pub rate: Option<u32>,
}

/// Hours, moves and the morning's rush.
#[derive(Clone, Copy, Debug, Args)]
pub struct BenchAppointments {
    /// How many facilities.
    #[arg(long, default_value_t = 3_000, value_name = "N",
        value_parser = clap::value_parser!(u32).range(32..=99_999),
        help = say(t!("help-bench-how-many-facilities")))]
    pub facilities: u32,
    /// How long each measurement takes.
    #[arg(long = "for", default_value = "10s", value_parser = values::duration,
        value_name = "10s", help = say(t!("help-bench-how-long-each-measurement")))]
    pub seconds: Duration,
    /// How many days ahead slots are open.
    #[arg(long, default_value_t = 30, value_name = "N",
        value_parser = clap::value_parser!(u16).range(14..=365),
        help = say(t!("help-bench-how-many-days-ahead")))]
    pub days: u16,
    /// Bookings a second.
    #[arg(long, default_value_t = 330, value_name = "N",
        value_parser = clap::value_parser!(u32).range(1..=10_000),
        help = say(t!("help-bench-bookings-second-ten")))]
    pub rate: u32,
}

/// A register of people.
#[derive(Clone, Debug, Args)]
pub struct BenchPeople {
    /// How large and how long.
    #[command(flatten)]
    pub scale: BenchScale,
    /// How many people.
    #[arg(long, default_value_t = 100_000, value_name = "N",
        value_parser = clap::value_parser!(u32).range(1..=i64::from(PEOPLE_MAX)),
        help = say(t!("help-bench-how-many-people")))]
    pub people: u32,
    /// Calls in flight.
    #[arg(long, value_delimiter = ',', default_value = "64", value_name = "N",
        value_parser = clap::value_parser!(u32).range(1..=65_536),
        help = say(t!("help-bench-calls-flight")))]
    pub in_flight: Vec<u32>,
    /// Calls per second; without it each call waits for one to end.
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=1_000_000),
        help = say(t!("help-bench-calls-per-second-whether")))]
    pub rate: Option<u32>,
}

/// Many bookings or reports per message.
#[derive(Clone, Copy, Debug, Args)]
pub struct BenchBulk {
    /// How large and how long.
    #[command(flatten)]
    pub scale: BenchScale,
    /// Streams.
    #[arg(long, default_value_t = 8, value_name = "N",
        value_parser = clap::value_parser!(u32).range(1..=256),
        help = say(t!("help-bench-how-many-streams")))]
    pub streams: u32,
    /// Operations per message.
    #[arg(long, default_value_t = 64, value_name = "N",
        value_parser = clap::value_parser!(u32).range(1..=8_192),
        help = say(t!("help-bench-operations-per-message")))]
    pub per_message: u32,
    /// Messages of a stream in flight.
    #[arg(long, default_value_t = 4, value_name = "N",
        value_parser = clap::value_parser!(u32).range(1..=64),
        help = say(t!("help-bench-messages-sent-ahead")))]
    pub ahead: u32,
    /// How often to say what the servers keep on disk; without it never.
    #[arg(long, value_parser = values::duration, value_name = "30s",
        help = say(t!("help-bench-how-often-show-servers")))]
    pub disk_every: Option<Duration>,
}

/// Deaths of leaders.
#[derive(Clone, Copy, Debug, Args)]
pub struct BenchFailover {
    /// How many facilities.
    #[arg(long, default_value_t = 3_000, value_name = "N",
        value_parser = clap::value_parser!(u32).range(32..=99_999),
        help = say(t!("help-bench-how-many-facilities")))]
    pub facilities: u32,
    /// How many deaths.
    #[arg(long, default_value_t = 20, value_name = "N",
        value_parser = clap::value_parser!(u32).range(1..=10_000),
        help = say(t!("help-bench-how-many-deaths")))]
    pub kills: u32,
}
