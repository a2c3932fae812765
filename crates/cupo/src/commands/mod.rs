//! The arguments and implementation of each command: one module per noun, with a file for each
//! large subcommand.
//!
//! The entry points are [`Command`] and [`run`].

/// Calls a cluster RPC with the command's identity, deadline and language. Pass `send` as the
/// second argument for writes, and `read` for reads.
macro_rules! request {
    ($context:expr, $method:ident, $client:ident :: $call:ident, $request:expr) => {
        $context.session.$method(client::call!($client::$call, $request)).await
    };
}

mod account;
mod affiliation;
mod agent;
mod audit;
mod booking;
mod care;
mod certificate;
mod change;
mod cluster;
mod completions;
mod config;
mod consent;
mod context;
mod credential;
mod debug;
mod envelope;
mod explain;
mod facility;
mod failure;
mod hold;
mod incident;
mod keys;
mod login;
mod man;
mod message;
mod nodes;
mod occupancy;
pub(crate) mod options;
mod order;
mod person;
mod place;
mod policy;
mod referral;
mod remind;
mod report;
mod schedule;
mod server;
mod settings;
mod setup;
mod snapshot;
mod staff;
pub(crate) mod table_files;
mod token;
mod verify;
mod version;
mod ward;
mod watch;
mod whoami;

pub use cluster::ClusterCommand;
pub use cluster::members::ClusterChange;
pub use context::{Context, GlobalOptions};
pub use failure::CommandError;
pub use options::need::{Kind, NeedArgs};
pub use place::PlaceCommand;
pub use referral::ReferralCommand;

use crate::commands::audit::AuditCommand;
use affiliation::AffiliationCommand;
use booking::BookingCommand;
use certificate::CertificateCommand;
use completions::Completions;
use config::Config;
use consent::ConsentCommand;
use credential::CredentialCommand;
use envelope::EnvelopeCommand;
use explain::ExplainTarget;
use facility::FacilityCommand;
use hold::HoldCommand;
use i18n::t;
use login::{ContextCommand, Login};
use message::MessageCommand;
use order::{JustificationCommand, OrderCommand};
use person::PersonCommand;
use policy::PolicyCommand;
use schedule::ScheduleCommand;
use server::ServerCommand;
use snapshot::SnapshotCommand;
use token::TokenCommand;
use ward::WardCommand;
use watch::Watch;
use whoami::AccessCommand;

use clap::Subcommand;
use configuration::UnknownVariable;
use errors::Exit;
use i18n::{localize, process};
use output::tables::now;
use std::pin::Pin;

/// The top-level commands.
#[derive(Debug, Subcommand)]
pub enum Command {
    #[command(about = localize(t!("help-demo-about")))]
    Demo(demo::Demo),
    /// Benchmarks.
    #[command(subcommand, about = localize(t!("help-bench-about")))]
    Bench(bench::Bench),
    #[command(about = localize(t!("setup-help")))]
    Setup(setup::Setup),
    #[command(subcommand, about = localize(t!("help-server-about")))]
    Server(ServerCommand),
    #[command(subcommand, about = localize(t!("help-agent-about")))]
    Agent(agent::AgentCommand),
    #[command(about = localize(t!("conformance-help")))]
    Conformance(demo::conformance::Conformance),
    /// Commands that call a cluster.
    #[command(flatten)]
    Online(OnlineCommand),
    #[command(subcommand, about = localize(t!("help-config-about")))]
    Config(Config),
    #[command(about = localize(t!("help-login-about")))]
    Login(Login),
    #[command(about = localize(t!("help-logout-about")))]
    Logout,
    #[command(subcommand, about = localize(t!("help-context-about")))]
    Context(ContextCommand),
    #[command(subcommand, about = localize(t!("help-token-about")))]
    Token(TokenCommand),
    #[command(subcommand, about = localize(t!("help-certificate-about")))]
    Certificate(CertificateCommand),
    #[command(about = localize(t!("help-remind-about")))]
    Remind(remind::Remind),
    #[command(about = localize(t!("help-version-about")))]
    Version,
    #[command(about = localize(t!("help-completions-about")))]
    Completions(Completions),
    #[command(about = localize(t!("help-man-about")))]
    Man(man::Man),
    #[command(about = localize(t!("help-help-about")))]
    Help {
        #[arg(value_name = "COMMAND",
            help = localize(t!("help-help-words")))]
        words: Vec<String>,
    },
}

/// The commands that call a cluster.
#[derive(Debug, Subcommand)]
pub enum OnlineCommand {
    #[command(about = localize(t!("help-whoami-about")))]
    Whoami,
    #[command(subcommand, about = localize(t!("help-access-about")))]
    Access(AccessCommand),
    #[command(subcommand, about = localize(t!("staff-help-about")))]
    Staff(staff::StaffCommand),
    #[command(subcommand, about = localize(t!("account-help-about")))]
    Account(account::AccountCommand),
    #[command(subcommand, about = localize(t!("help-cluster-about")))]
    Cluster(ClusterCommand),
    #[command(subcommand, about = localize(t!("settings-help-about")))]
    Settings(settings::SettingsCommand),
    #[command(subcommand, about = localize(t!("settings-help-keys")))]
    Keys(keys::KeysCommand),
    #[command(subcommand, about = localize(t!("help-facility-about")))]
    Facility(FacilityCommand),
    #[command(subcommand, about = localize(t!("help-ward-about")))]
    Ward(WardCommand),
    #[command(subcommand, about = localize(t!("occupancy-help-about")))]
    Occupancy(occupancy::OccupancyCommand),
    #[command(subcommand, about = localize(t!("report-help-about")))]
    Report(report::ReportCommand),
    #[command(subcommand, about = localize(t!("help-place-about")))]
    Place(PlaceCommand),
    #[command(subcommand, about = localize(t!("help-schedule-about")))]
    Schedule(ScheduleCommand),
    #[command(subcommand,
        about = localize(t!("help-hold-about")))]
    Hold(HoldCommand),
    #[command(subcommand, about = localize(t!("help-booking-about")))]
    Booking(BookingCommand),
    #[command(subcommand, about = localize(t!("help-calendar-about")))]
    Calendar(schedule::subscription::SubscriptionCommand),
    #[command(subcommand,
        about = localize(t!("help-referral-about")))]
    Referral(ReferralCommand),
    #[command(subcommand, about = localize(t!("incident-help")))]
    Incident(incident::IncidentCommand),
    #[command(subcommand, about = localize(t!("care-help-study")))]
    Study(care::study::StudyCommand),
    #[command(subcommand, about = localize(t!("care-help-medicine")))]
    Medicine(care::stock::MedicineCommand),
    #[command(subcommand, about = localize(t!("care-help-document")))]
    Document(care::document::DocumentCommand),
    #[command(about = localize(t!("help-explain-about")))]
    Explain {
        #[arg(value_parser = explain::parse_target, value_name = "REFERRAL|bookings/N",
            help = localize(t!("help-explain-of")))]
        of: ExplainTarget,
    },
    #[command(subcommand, about = localize(t!("help-person-about")))]
    Person(PersonCommand),
    #[command(subcommand, about = localize(t!("help-affiliation-about")))]
    Affiliation(AffiliationCommand),
    #[command(subcommand, about = localize(t!("help-credential-about")))]
    Credential(CredentialCommand),
    #[command(subcommand,
        about = localize(t!("help-consent-about")))]
    Consent(ConsentCommand),
    #[command(subcommand, about = localize(t!("message-help-about")))]
    Message(MessageCommand),
    #[command(subcommand,
        about = localize(t!("help-policy-about")))]
    Policy(PolicyCommand),
    #[command(subcommand, about = localize(t!("change-help")))]
    Change(change::ChangeCommand),
    #[command(subcommand, about = localize(t!("help-order-about")))]
    Order(OrderCommand),
    #[command(subcommand,
        about = localize(t!("help-justification-about")))]
    Justification(JustificationCommand),
    #[command(subcommand,
        about = localize(t!("help-envelope-about")))]
    Envelope(EnvelopeCommand),
    #[command(about = localize(t!("help-watch-about")))]
    Watch(Watch),
    #[command(subcommand, about = localize(t!("help-snapshot-about")))]
    Snapshot(SnapshotCommand),
    #[command(subcommand,
        about = localize(t!("help-audit-about")))]
    Audit(AuditCommand),
    #[command(subcommand, about = localize(t!("debug-help-about")))]
    Debug(debug::DebugCommand),
}

/// Runs the command.
///
/// # Errors
/// Returns the command's failure.
pub fn run(
    common: &GlobalOptions,
    command: Command,
    cli_definition: fn() -> clap::Command,
) -> Result<Exit, CommandError> {
    if !matches!(command, Command::Server(_) | Command::Config(_)) {
        // Other commands only warn about unknown environment variables. `server` and `config`
        // reject them instead, because a misconfigured node does harm.
        for UnknownVariable { name, nearest } in configuration::unknown_in_environment() {
            let warning = t!("notice-warning-no-effect", name, nearest);
            output::print_stderr(&warning.into_language(process::current()));
        }
    }
    match command {
        Command::Demo(args) => {
            let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build()?;
            let task = demo::run(&args, process::current(), now());
            Ok(runtime.block_on(task)?)
        }
        Command::Conformance(args) => {
            let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build()?;
            Ok(runtime.block_on(demo::conformance::run(&args, process::current()))?)
        }
        Command::Bench(args) => {
            let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build()?;
            Ok(runtime.block_on(bench::run(&args, common.output, now()))?)
        }
        Command::Setup(args) => setup::run(common, &args),
        Command::Server(ServerCommand::Run(files)) => {
            Ok(node::run(&config::read(&files)?, version::COMMIT)?)
        }
        Command::Config(Config::Check(files)) => config::run(common, &files),
        Command::Config(Config::Adopt(files)) => config::adopt_cluster_file(&files),
        Command::Login(args) => login::login(common, &args),
        Command::Logout => login::logout(common),
        Command::Context(subcommand) => login::run_context_command(common, &subcommand),
        Command::Token(subcommand) => token::run(common, &subcommand),
        Command::Certificate(subcommand) => certificate::run(common, subcommand),
        Command::Agent(subcommand) => agent::run(common, &subcommand),
        Command::Remind(args) => remind::run(common, &args),
        Command::Version => version::run(common),
        Command::Completions(args) => completions::run(args, cli_definition()),
        Command::Man(args) => man::run(&args, cli_definition()),
        // Handled during argument parsing.
        Command::Help { .. } => Ok(Exit::Success),
        Command::Online(command) => {
            let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
            // Channels must be created within the runtime.
            let _entered = runtime.enter();
            let context = Context::new(common)?;
            context.warn_if_certificate_expires();
            runtime.block_on(start_online(&context, command))
        }
    }
}

/// Starts a command that calls a cluster. Each future is boxed, because one future that
/// held them all would be slow to compile.
fn start_online(
    context: &Context,
    command: OnlineCommand,
) -> Pin<Box<dyn Future<Output = Result<Exit, CommandError>> + '_>> {
    match command {
        OnlineCommand::Whoami => Box::pin(whoami::whoami(context)),
        OnlineCommand::Access(subcommand) => Box::pin(whoami::run(context, subcommand)),
        OnlineCommand::Staff(subcommand) => Box::pin(staff::run(context, subcommand)),
        OnlineCommand::Account(subcommand) => Box::pin(account::run(context, subcommand)),
        OnlineCommand::Cluster(subcommand) => Box::pin(cluster::run(context, subcommand)),
        OnlineCommand::Settings(subcommand) => Box::pin(settings::run(context, subcommand)),
        OnlineCommand::Keys(subcommand) => Box::pin(keys::run(context, subcommand)),
        OnlineCommand::Facility(subcommand) => Box::pin(facility::run(context, subcommand)),
        OnlineCommand::Ward(subcommand) => Box::pin(ward::run(context, subcommand)),
        OnlineCommand::Occupancy(subcommand) => Box::pin(occupancy::run(context, subcommand)),
        OnlineCommand::Report(subcommand) => Box::pin(report::run(context, subcommand)),
        OnlineCommand::Place(subcommand) => Box::pin(place::run(context, subcommand)),
        OnlineCommand::Schedule(subcommand) => {
            Box::pin(async move { schedule::run(context, &subcommand).await })
        }
        OnlineCommand::Hold(subcommand) => Box::pin(hold::run(context, subcommand)),
        OnlineCommand::Booking(subcommand) => Box::pin(booking::run(context, subcommand)),
        OnlineCommand::Calendar(subcommand) => {
            Box::pin(async move { schedule::subscription::run(context, &subcommand).await })
        }
        OnlineCommand::Referral(subcommand) => {
            Box::pin(async move { referral::run(context, &subcommand).await })
        }
        OnlineCommand::Incident(subcommand) => Box::pin(incident::run(context, subcommand)),
        OnlineCommand::Study(subcommand) => Box::pin(care::study::run(context, subcommand)),
        OnlineCommand::Medicine(subcommand) => Box::pin(care::stock::run(context, subcommand)),
        OnlineCommand::Document(subcommand) => Box::pin(care::document::run(context, subcommand)),
        OnlineCommand::Explain { of } => Box::pin(explain::run(context, of)),
        OnlineCommand::Person(subcommand) => {
            Box::pin(async move { person::run(context, &subcommand).await })
        }
        OnlineCommand::Affiliation(subcommand) => {
            Box::pin(async move { affiliation::run(context, &subcommand).await })
        }
        OnlineCommand::Credential(subcommand) => {
            Box::pin(async move { credential::run(context, &subcommand).await })
        }
        OnlineCommand::Consent(subcommand) => {
            Box::pin(async move { consent::run(context, &subcommand).await })
        }
        OnlineCommand::Message(subcommand) => {
            Box::pin(async move { message::run(context, &subcommand).await })
        }
        OnlineCommand::Policy(subcommand) => {
            Box::pin(async move { policy::run(context, &subcommand).await })
        }
        OnlineCommand::Change(subcommand) => Box::pin(change::run(context, subcommand)),
        OnlineCommand::Order(subcommand) => {
            Box::pin(async move { order::run(context, &subcommand).await })
        }
        OnlineCommand::Justification(subcommand) => {
            Box::pin(async move { order::run_justification(context, &subcommand).await })
        }
        OnlineCommand::Envelope(subcommand) => {
            Box::pin(async move { envelope::run(context, &subcommand).await })
        }
        OnlineCommand::Watch(args) => Box::pin(async move { watch::run(context, &args).await }),
        OnlineCommand::Snapshot(args) => Box::pin(snapshot::run(context, args)),
        OnlineCommand::Audit(args) => Box::pin(audit::run(context, args)),
        OnlineCommand::Debug(subcommand) => Box::pin(debug::run(context, subcommand)),
    }
}
