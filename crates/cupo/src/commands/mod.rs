//! The arguments and implementation of each command: one file per noun, plus one per large
//! subcommand.
//!
//! The entry points are [`Command`] and [`run`].

/// Calls a cluster RPC with the command's identity, deadline and language. Use `ask` for writes and
/// `read` for reads.
macro_rules! asked {
    ($context:expr, $way:ident, $client:ident :: $call:ident, $request:expr) => {{
        let request = &$request;
        $context.session.$way(client::call!($client::$call, request)).await
    }};
}

mod affiliation;
mod audit;
mod booking;
mod certificate;
mod cluster;
mod completions;
mod config;
mod consent;
mod context;
mod credential;
mod envelope;
mod explain;
mod facility;
mod failure;
mod hold;
mod login;
pub(crate) mod options;
mod order;
mod person;
mod place;
mod policy;
mod referral;
mod remind;
mod schedule;
mod server;
mod snapshot;
pub(crate) mod table_files;
mod token;
mod verify;
mod version;
mod ward;
mod watch;
mod whoami;

pub use cluster::Cluster;
pub use cluster::members::ClusterChange;
pub use context::{Common, Context};
pub use failure::Failure;
pub use options::need::{Kind, Needed};
pub use place::Place;
pub use referral::Referral;

use crate::commands::audit::Audit;
use affiliation::Affiliation;
use booking::Booking;
use certificate::Certificates;
use completions::Completions;
use config::Config;
use consent::Consent;
use credential::Credential;
use envelope::Envelope;
use explain::Explained;
use facility::Facility;
use hold::Hold;
use i18n::t;
use login::{Contextual, Login};
use order::{Justification, Order};
use person::Person;
use policy::Policy;
use schedule::Schedule;
use server::Server;
use snapshot::Snapshot;
use token::Token;
use ward::Ward;
use watch::Watch;
use whoami::Access;

use crate::messages::Notice;
use clap::Subcommand;
use configuration::UnknownVariable;
use errors::Exit;
use i18n::process;
use i18n::say;
use output::tables::now;

/// The top-level commands.
#[derive(Debug, Subcommand)]
pub enum Command {
    #[command(about = say(t!("help-demo-about")))]
    Demo(demo::Demo),
    /// Benchmarks.
    #[command(subcommand, about = say(t!("help-bench-measure-how-fast")))]
    Bench(bench::Bench),
    #[command(subcommand, about = say(t!("help-server-about")))]
    Server(Server),
    /// Commands that call a cluster.
    #[command(flatten)]
    Online(Question),
    #[command(subcommand, about = say(t!("help-config-about")))]
    Config(Config),
    #[command(about = say(t!("help-login-about")))]
    Login(Login),
    #[command(about = say(t!("help-logout-about")))]
    Logout,
    #[command(subcommand, about = say(t!("help-context-about")))]
    Context(Contextual),
    #[command(subcommand, about = say(t!("help-token-about")))]
    Token(Token),
    #[command(subcommand, about = say(t!("help-certificate-about")))]
    Certificate(Certificates),
    #[command(about = say(t!("help-remind-about")))]
    Remind(remind::Remind),
    #[command(about = say(t!("help-version-about")))]
    Version,
    #[command(about = say(t!("help-completions-about")))]
    Completions(Completions),
    #[command(about = say(t!("help-help-about")))]
    Help {
        #[arg(value_name = "COMMAND",
            help = say(t!("help-help-words")))]
        words: Vec<String>,
    },
}

/// The commands that call a cluster.
#[derive(Debug, Subcommand)]
pub enum Question {
    #[command(about = say(t!("help-whoami-about")))]
    Whoami,
    #[command(subcommand, about = say(t!("help-access-about")))]
    Access(Access),
    #[command(subcommand, about = say(t!("help-cluster-about")))]
    Cluster(Cluster),
    #[command(subcommand, about = say(t!("help-facility-about")))]
    Facility(Facility),
    #[command(subcommand, about = say(t!("help-ward-about")))]
    Ward(Ward),
    #[command(subcommand, about = say(t!("help-place-about")))]
    Place(Place),
    #[command(subcommand, about = say(t!("help-schedule-about")))]
    Schedule(Schedule),
    #[command(subcommand,
        about = say(t!("help-hold-about")))]
    Hold(Hold),
    #[command(subcommand, about = say(t!("help-booking-about")))]
    Booking(Booking),
    #[command(subcommand, about = say(t!("help-calendar-about")))]
    Calendar(schedule::subscription::Calendar),
    #[command(subcommand,
        about = say(t!("help-referral-about")))]
    Referral(Referral),
    #[command(about = say(t!("help-explain-about")))]
    Explain {
        #[arg(value_parser = explain::explained, value_name = "REFERRAL|bookings/N",
            help = say(t!("help-explain-of")))]
        of: Explained,
    },
    #[command(subcommand, about = say(t!("help-person-about")))]
    Person(Person),
    #[command(subcommand, about = say(t!("help-affiliation-about")))]
    Affiliation(Affiliation),
    #[command(subcommand, about = say(t!("help-credential-about")))]
    Credential(Credential),
    #[command(subcommand,
        about = say(t!("help-consent-about")))]
    Consent(Consent),
    #[command(subcommand,
        about = say(t!("help-policy-about")))]
    Policy(Policy),
    #[command(subcommand, about = say(t!("help-order-about")))]
    Order(Order),
    #[command(subcommand,
        about = say(t!("help-justification-about")))]
    Justification(Justification),
    #[command(subcommand,
        about = say(t!("help-envelope-about")))]
    Envelope(Envelope),
    #[command(about = say(t!("help-watch-about")))]
    Watch(Watch),
    #[command(subcommand, about = say(t!("help-snapshot-about")))]
    Snapshot(Snapshot),
    #[command(subcommand,
        about = say(t!("help-audit-about")))]
    Audit(Audit),
}

/// Runs the command.
///
/// # Errors
/// Returns the command's failure.
pub fn run(common: &Common, command: Command, grammar: clap::Command) -> Result<Exit, Failure> {
    if !matches!(command, Command::Server(_) | Command::Config(_)) {
        // Only warn here. `server` and `config` reject unknown variables, because a misconfigured
        // node does harm.
        for UnknownVariable { name, nearest } in configuration::unknown_here() {
            Notice::UnknownVariable { name, nearest }.tell(process::spoken());
        }
    }
    match command {
        Command::Demo(wanted) => {
            let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build()?;
            let ended = demo::run(&wanted, process::spoken(), now());
            Ok(runtime.block_on(ended)?)
        }
        Command::Bench(wanted) => {
            let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build()?;
            Ok(runtime.block_on(bench::run(&wanted, now()))?)
        }
        Command::Server(Server::Run(files)) => Ok(node::run(&config::read(&files)?)?),
        Command::Config(Config::Check(files)) => config::run(common, &files),
        Command::Config(Config::Adopt(files)) => config::adopt(&files),
        Command::Login(wanted) => login::login(common, &wanted),
        Command::Logout => login::logout(common),
        Command::Context(about) => login::contexts(common, &about),
        Command::Token(about) => token::run(common, &about),
        Command::Certificate(about) => certificate::run(common, about),
        Command::Remind(wanted) => remind::run(common, &wanted),
        Command::Version => version::run(common),
        Command::Completions(wanted) => completions::run(wanted, grammar),
        // Handled during argument parsing.
        Command::Help { .. } => Ok(Exit::Done),
        Command::Online(question) => {
            let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
            runtime.block_on(async { ask(&Context::new(common)?, question).await })
        }
    }
}

/// Runs a command that calls a cluster.
async fn ask(context: &Context, question: Question) -> Result<Exit, Failure> {
    match question {
        Question::Whoami => whoami::whoami(context).await,
        Question::Access(about) => whoami::run(context, about).await,
        Question::Cluster(about) => cluster::run(context, about).await,
        Question::Facility(about) => facility::run(context, about).await,
        Question::Ward(about) => ward::run(context, about).await,
        Question::Place(about) => place::run(context, about).await,
        Question::Schedule(about) => schedule::run(context, &about).await,
        Question::Hold(about) => hold::run(context, about).await,
        Question::Booking(about) => booking::run(context, about).await,
        Question::Calendar(about) => schedule::subscription::run(context, &about).await,
        Question::Referral(about) => referral::run(context, &about).await,
        Question::Explain { of } => explain::run(context, of).await,
        Question::Person(about) => person::run(context, &about).await,
        Question::Affiliation(about) => affiliation::run(context, &about).await,
        Question::Credential(about) => credential::run(context, &about).await,
        Question::Consent(about) => consent::run(context, &about).await,
        Question::Policy(about) => policy::run(context, &about).await,
        Question::Order(about) => order::run(context, &about).await,
        Question::Justification(about) => order::justification(context, &about).await,
        Question::Envelope(about) => envelope::run(context, &about).await,
        Question::Watch(wanted) => watch::everything(context, &wanted).await,
        Question::Snapshot(wanted) => snapshot::run(context, wanted).await,
        Question::Audit(wanted) => audit::run(context, wanted).await,
    }
}
