//! Command-line arguments of `cupo bench`.

use crate::limits::PEOPLE_MAX;
use clap::{Args, Subcommand, ValueEnum};
use i18n::{localize, process, t};
use input::values;
use std::io;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::time::Duration;

/// The nation's people for each facility, and for each live booking.
const PEOPLE_PER_FACILITY: u32 = 3_870;
const PEOPLE_PER_BOOKING: u32 = 12;

/// The benchmarks. Each starts its own servers in a temporary directory.
#[derive(Clone, Debug, Subcommand)]
pub enum Bench {
    /// The main benchmarks, with a summary of ratios.
    #[command(about = localize(t!("help-bench-summary")))]
    All(ScaleArgs),
    /// Bookings as in production: TLS, a token, a registered person and the consent policy.
    #[command(about = localize(t!("help-bench-production")))]
    Production(PeopleArgs),
    /// This program against another one, in alternating turns.
    #[command(about = localize(t!("help-bench-compare")))]
    Compare(CompareArgs),
    /// Emergency bookings while the leader gets more searches than it can serve.
    #[command(about = localize(t!("help-bench-overload")))]
    Overload(OverloadArgs),
    /// Memory, restart, checkpoints and membership changes at the size of the country.
    #[command(about = localize(t!("help-bench-national")))]
    National(NationalArgs),
    /// Each job's everyday pages, in two countries of different sizes.
    #[command(about = localize(t!("help-bench-pages")))]
    Pages(PagesArgs),
    /// Disk, CPU, memory and restart time as the history grows.
    #[command(about = localize(t!("help-bench-history")))]
    History(HistoryArgs),
    /// Instructions and allocations per booking and per search.
    #[command(about = localize(t!("help-bench-instructions")))]
    Instructions,
    /// One booking per call.
    #[command(about = localize(t!("help-bench-single")))]
    Unary(UnaryArgs),
    /// Many bookings per message.
    #[command(about = localize(t!("help-bench-bulk")))]
    Bulk(BulkArgs),
    /// Ward reports.
    #[command(about = localize(t!("help-bench-bed-reports")))]
    Reports(BulkArgs),
    /// HL7 messages to one agent.
    #[command(about = localize(t!("help-bench-agent")))]
    Agent(SizeArgs),
    /// A backlog of messages to patients, and codes and offers meanwhile.
    #[command(about = localize(t!("help-bench-messages")))]
    Messages(SizeArgs),
    /// Searches among one facility's patients.
    #[command(about = localize(t!("help-bench-patients")))]
    Patients(PatientArgs),
    /// One search per call.
    #[command(about = localize(t!("help-bench-search")))]
    Search(UnaryArgs),
    /// Schedules, transfers and the morning peak.
    #[command(about = localize(t!("help-bench-appointments")))]
    Appointments(AppointmentArgs),
    /// One referral per call.
    #[command(about = localize(t!("help-bench-referrals")))]
    Refer(UnaryArgs),
    /// One patient verification per call.
    #[command(about = localize(t!("help-bench-verification-per-call")))]
    Verify(PeopleArgs),
    /// Bookings for registered patients, with and without the legal-basis check.
    #[command(about = localize(t!("help-bench-permission-cost")))]
    Permission(PeopleArgs),
    /// Bookings with and without TLS and authentication.
    #[command(about = localize(t!("help-bench-security-cost")))]
    Login(UnaryArgs),
    /// Bookings while checkpoints of a large patient registry are written.
    #[command(about = localize(t!("help-bench-checkpoint-cost")))]
    Checkpoint(PeopleArgs),
    /// Time from killing the leader to the next booking.
    #[command(about = localize(t!("help-bench-failover")))]
    Failover(FailoverArgs),
    /// The baseline server, which takes calls of the same size but does no work.
    #[command(about = localize(t!("help-bench-echo-server")))]
    EchoServer {
        /// The listen address.
        #[arg(long, default_value = "127.0.0.1:0", value_name = "HOST:PORT",
            help = localize(t!("help-bench-listen")))]
        listen: SocketAddr,
    },
    /// The child process of `national`, which generates a node's data.
    #[command(hide = true, about = localize(t!("help-bench-child-process")))]
    Seed {
        /// The node's configuration file.
        #[arg(value_name = "FILE", help = localize(t!("help-bench-child-process")))]
        config: PathBuf,
        /// The size of the country.
        #[command(flatten)]
        country: CountryArgs,
    },
    /// The child process of `pages`, which generates a node's data.
    #[command(hide = true, about = localize(t!("help-bench-child-process")))]
    SeedPages {
        /// The node's configuration file.
        #[arg(value_name = "FILE", help = localize(t!("help-bench-child-process")))]
        config: PathBuf,
        /// The size of the country.
        #[command(flatten)]
        size: PagesArgs,
    },
    /// The child process of `instructions`, which does the work that is counted.
    #[command(hide = true, about = localize(t!("help-bench-child-process")))]
    Workload {
        /// The work.
        #[arg(hide_possible_values = true, help = localize(t!("help-bench-child-process")))]
        workload: Workload,
    },
}

/// The work whose instructions are counted.
#[derive(Clone, Copy, Debug, ValueEnum)]
pub enum Workload {
    /// Only the preparation.
    None,
    /// Bookings.
    Booking,
    /// Searches.
    Search,
}

impl Bench {
    /// Returns the number of facilities in the benchmark's synthetic country.
    pub(crate) const fn facilities(&self) -> u32 {
        match self {
            Self::All(scale) => scale.size.facilities,
            Self::Unary(args) | Self::Search(args) | Self::Refer(args) | Self::Login(args) => {
                args.scale.size.facilities
            }
            Self::Production(args)
            | Self::Verify(args)
            | Self::Permission(args)
            | Self::Checkpoint(args) => args.scale.size.facilities,
            Self::Bulk(args) | Self::Reports(args) => args.scale.size.facilities,
            Self::Agent(size)
            | Self::Messages(size)
            | Self::Patients(PatientArgs { size, .. })
            | Self::Compare(CompareArgs { size, .. })
            | Self::Overload(OverloadArgs { size, .. })
            | Self::Appointments(AppointmentArgs { size, .. }) => size.facilities,
            Self::History(args) => args.facilities,
            Self::Failover(args) => args.facilities,
            Self::National(NationalArgs { country, .. }) | Self::Seed { country, .. } => {
                country.facilities
            }
            Self::Pages(size) | Self::SeedPages { size, .. } => size.country().facilities,
            Self::Instructions | Self::Workload { .. } | Self::EchoServer { .. } => 0,
        }
    }
}

/// The arguments of the patient search benchmark.
#[derive(Clone, Copy, Debug, Args)]
pub struct PatientArgs {
    /// The size of the country, and the duration.
    #[command(flatten)]
    pub size: SizeArgs,
    /// Number of patients at the facility.
    #[arg(long, default_value_t = 50_000, value_name = "N",
        value_parser = clap::value_parser!(u32).range(1..=1_000_000),
        help = localize(t!("help-bench-people")))]
    pub people: u32,
}

/// The size of the synthetic country and the duration of each measurement.
#[derive(Clone, Copy, Debug, Args)]
pub struct SizeArgs {
    /// Number of facilities.
    #[arg(long, default_value_t = 3_000, value_name = "N",
        value_parser = clap::value_parser!(u32).range(32..=99_999),
        help = localize(t!("help-bench-facilities")))]
    pub facilities: u32,
    /// Duration of each measurement.
    #[arg(long = "for", default_value = "10s", value_parser = values::parse_duration,
        value_name = "10s", help = localize(t!("help-bench-duration")))]
    pub seconds: Duration,
}

/// The arguments that the throughput benchmarks share.
#[derive(Clone, Copy, Debug, Args)]
pub struct ScaleArgs {
    /// Size and duration.
    #[command(flatten)]
    pub size: SizeArgs,
    /// Whether to cancel each booking later, so that the number of live bookings stays constant.
    #[arg(long, help = localize(t!("help-bench-churn")))]
    pub steady: bool,
}

/// Arguments of the benchmarks with one operation per call.
#[derive(Clone, Debug, Args)]
pub struct UnaryArgs {
    /// Size and duration.
    #[command(flatten)]
    pub scale: ScaleArgs,
    /// Calls in flight.
    #[arg(long, value_delimiter = ',', default_value = "64,256", value_name = "N",
        value_parser = clap::value_parser!(u32).range(1..=65_536),
        help = localize(t!("help-bench-concurrency")))]
    pub in_flight: Vec<u32>,
    /// A fixed number of calls per second, sent without waiting for responses (open loop). If
    /// unset, each call starts when another one ends.
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=1_000_000),
        help = localize(t!("help-bench-calls-per-second-whether")))]
    pub rate: Option<u32>,
}

/// Arguments of the appointment benchmarks.
#[derive(Clone, Copy, Debug, Args)]
pub struct AppointmentArgs {
    /// Size and duration.
    #[command(flatten)]
    pub size: SizeArgs,
    /// How many days ahead slots are open.
    #[arg(long, default_value_t = 30, value_name = "N",
        value_parser = clap::value_parser!(u16).range(14..=365),
        help = localize(t!("help-bench-horizon-days")))]
    pub days: u16,
    /// Bookings per second.
    #[arg(long, default_value_t = 330, value_name = "N",
        value_parser = clap::value_parser!(u32).range(1..=10_000),
        help = localize(t!("help-bench-mixed")))]
    pub rate: u32,
}

/// Arguments of the benchmarks that use a patient registry.
#[derive(Clone, Debug, Args)]
pub struct PeopleArgs {
    /// Size and duration.
    #[command(flatten)]
    pub scale: ScaleArgs,
    /// Number of registered people.
    #[arg(long, default_value_t = 100_000, value_name = "N",
        value_parser = clap::value_parser!(u32).range(1..=i64::from(PEOPLE_MAX)),
        help = localize(t!("help-bench-people")))]
    pub people: u32,
    /// Calls in flight.
    #[arg(long, value_delimiter = ',', default_value = "64", value_name = "N",
        value_parser = clap::value_parser!(u32).range(1..=65_536),
        help = localize(t!("help-bench-concurrency")))]
    pub in_flight: Vec<u32>,
    /// A fixed number of calls per second, sent without waiting for responses (open loop). If
    /// unset, each call starts when another one ends.
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=1_000_000),
        help = localize(t!("help-bench-calls-per-second-whether")))]
    pub rate: Option<u32>,
}

/// Arguments of the benchmarks with many bookings or reports per message.
#[derive(Clone, Copy, Debug, Args)]
pub struct BulkArgs {
    /// Size and duration.
    #[command(flatten)]
    pub scale: ScaleArgs,
    /// Number of streams.
    #[arg(long, default_value_t = 8, value_name = "N",
        value_parser = clap::value_parser!(u32).range(1..=256),
        help = localize(t!("help-bench-streams")))]
    pub streams: u32,
    /// Operations per message.
    #[arg(long, default_value_t = 64, value_name = "N",
        value_parser = clap::value_parser!(u32).range(1..=8_192),
        help = localize(t!("help-bench-batch-size")))]
    pub per_message: u32,
    /// Messages in flight per stream.
    #[arg(long, default_value_t = 4, value_name = "N",
        value_parser = clap::value_parser!(u32).range(1..=64),
        help = localize(t!("help-bench-stream-window")))]
    pub ahead: u32,
    /// Interval for printing the servers' disk usage. If unset, it is not printed.
    #[arg(long, value_parser = values::parse_duration, value_name = "30s",
        help = localize(t!("help-bench-disk-interval")))]
    pub disk_every: Option<Duration>,
}

/// Arguments of the failover benchmark.
#[derive(Clone, Copy, Debug, Args)]
pub struct FailoverArgs {
    /// Number of facilities.
    #[arg(long, default_value_t = 3_000, value_name = "N",
        value_parser = clap::value_parser!(u32).range(32..=99_999),
        help = localize(t!("help-bench-facilities")))]
    pub facilities: u32,
    /// Number of times to kill the leader.
    #[arg(long, default_value_t = 20, value_name = "N",
        value_parser = clap::value_parser!(u32).range(1..=10_000),
        help = localize(t!("help-bench-kills")))]
    pub kills: u32,
    /// Whether to pause the leader instead of killing it.
    #[arg(long, help = localize(t!("help-bench-freeze")))]
    pub freeze: bool,
}

/// Arguments of the history benchmark.
#[derive(Clone, Debug, Args)]
pub struct HistoryArgs {
    /// Number of facilities.
    #[arg(long, default_value_t = 3_000, value_name = "N",
        value_parser = clap::value_parser!(u32).range(32..=99_999),
        help = localize(t!("help-bench-facilities")))]
    pub facilities: u32,
    /// Number of commands. The default is about one national day.
    #[arg(long, default_value_t = 3_500_000, value_name = "N",
        value_parser = clap::value_parser!(u64).range(1..=10_000_000_000),
        help = localize(t!("help-bench-history-commands")))]
    pub commands: u64,
    /// The `cupo` program to measure, if not this one.
    #[arg(long, value_name = "FILE", value_parser = cupo_program,
        help = localize(t!("help-bench-history-program")))]
    pub program: Option<PathBuf>,
}

/// Arguments of the comparison with another program.
#[derive(Clone, Debug, Args)]
pub struct CompareArgs {
    /// The other `cupo` program.
    #[arg(value_name = "FILE", value_parser = cupo_program,
        help = localize(t!("help-bench-other-program")))]
    pub program: PathBuf,
    /// The workloads to compare.
    #[arg(long, value_enum, value_delimiter = ',', value_name = "unary-64|unary-256|search|bulk",
        default_value = "unary-64,unary-256,search,bulk", hide_possible_values = true,
        help = localize(t!("help-bench-workloads")))]
    pub work: Vec<Work>,
    /// Size and duration.
    #[command(flatten)]
    pub size: SizeArgs,
}

/// The work that both clusters of a comparison get.
#[derive(Clone, Copy, Debug, clap::ValueEnum)]
pub enum Work {
    /// One booking per call, from 64 callers.
    #[value(name = "unary-64")]
    Unary64,
    /// One booking per call, from 256 callers.
    #[value(name = "unary-256")]
    Unary256,
    /// Searches for appointments.
    Search,
    /// Many bookings per message.
    Bulk,
}

/// Arguments of the overload benchmark.
#[derive(Clone, Copy, Debug, Args)]
pub struct OverloadArgs {
    /// Size and duration.
    #[command(flatten)]
    pub size: SizeArgs,
    /// The load, as a multiple of what the leader can serve.
    #[arg(long, default_value_t = 3, value_name = "N",
        value_parser = clap::value_parser!(u32).range(1..=10),
        help = localize(t!("help-bench-overload-factor")))]
    pub factor: u32,
}

/// The size of a generated country. The defaults are those of Mexico.
#[derive(Clone, Copy, Debug, Args)]
pub struct CountryArgs {
    /// Number of facilities.
    #[arg(long, default_value_t = 31_000, value_name = "N",
        value_parser = clap::value_parser!(u32).range(32..=99_999),
        help = localize(t!("help-bench-facilities")))]
    pub facilities: u32,
    /// How many days ahead slots are open.
    #[arg(long, default_value_t = 60, value_name = "N",
        value_parser = clap::value_parser!(u16).range(7..=365),
        help = localize(t!("help-bench-horizon-days")))]
    pub days: u16,
    /// Number of registered people.
    #[arg(long, default_value_t = 120_000_000, value_name = "N",
        value_parser = clap::value_parser!(u32).range(1..=150_000_000),
        help = localize(t!("help-bench-people")))]
    pub people: u32,
    /// Number of live bookings.
    #[arg(long, default_value_t = 10_000_000, value_name = "N",
        value_parser = clap::value_parser!(u32).range(0..=40_000_000),
        help = localize(t!("help-bench-live-bookings")))]
    pub bookings: u32,
    /// Whether to add a policy, consents, patient details and messages.
    #[arg(long, help = localize(t!("help-bench-realistic")))]
    pub realistic: bool,
    /// Whether everyone has details, and there are referrals, studies, prescriptions and documents.
    #[arg(long, requires = "realistic", help = localize(t!("help-bench-all-traffic")))]
    pub all_traffic: bool,
}

/// Arguments of the benchmark at national size.
#[derive(Clone, Debug, Args)]
pub struct NationalArgs {
    /// The size of the country.
    #[command(flatten)]
    pub country: CountryArgs,
    /// Duration of each measurement.
    #[arg(long = "for", default_value = "10s", value_parser = values::parse_duration,
        value_name = "10s", help = localize(t!("help-bench-duration")))]
    pub seconds: Duration,
    /// Bookings per second.
    #[arg(long, default_value_t = 330, value_name = "N",
        value_parser = clap::value_parser!(u32).range(1..=10_000),
        help = localize(t!("help-bench-mixed")))]
    pub rate: u32,
    /// Whether to add two more nodes afterwards, and replace one.
    #[arg(long, help = localize(t!("help-bench-replicate")))]
    pub replicate: bool,
    /// The `cupo` program to measure, if not this one.
    #[arg(long, value_name = "FILE", value_parser = cupo_program,
        help = localize(t!("help-bench-history-program")))]
    pub program: Option<PathBuf>,
}

/// Arguments of the benchmark of pages.
#[derive(Clone, Copy, Debug, Args)]
pub struct PagesArgs {
    /// Number of people in the larger country.
    #[arg(long, default_value_t = 5_000_000, value_name = "N",
        value_parser = clap::value_parser!(u32).range(1_000..=150_000_000),
        help = localize(t!("help-bench-pages-people")))]
    pub people: u32,
    /// Number of patients at the clinic.
    #[arg(long, default_value_t = 50_000, value_name = "N",
        value_parser = clap::value_parser!(u32).range(1..=1_000_000),
        help = localize(t!("help-bench-pages-patients")))]
    pub patients: u32,
    /// Duration of each measurement.
    #[arg(long = "for", default_value = "2s", value_parser = values::parse_duration,
        value_name = "2s", help = localize(t!("help-bench-duration")))]
    pub seconds: Duration,
}

impl PagesArgs {
    /// Returns a country of these people with the nation's proportions and all its traffic.
    pub(crate) const fn country(self) -> CountryArgs {
        let facilities = self.people / PEOPLE_PER_FACILITY;
        CountryArgs {
            facilities: if facilities < 32 { 32 } else { facilities },
            days: 60,
            people: self.people,
            bookings: self.people / PEOPLE_PER_BOOKING,
            realistic: true,
            all_traffic: true,
        }
    }
}

/// Checks that a file is a cupo program. Returns its absolute path, so that a bare name is not
/// looked up in `PATH`.
fn cupo_program(text: &str) -> io::Result<PathBuf> {
    let path = std::fs::canonicalize(text)?;
    let version = Command::new(&path).arg("--version").stdin(Stdio::null()).output();
    if version.is_ok_and(|output| output.stdout.starts_with(b"cupo ")) {
        Ok(path)
    } else {
        Err(io::Error::other(t!(process::current(), "cli-bench-not-cupo")))
    }
}
