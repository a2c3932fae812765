//! `cupo conformance`: checks a hospital's own client against a local cluster.
//!
//! The check sees the client only as the cluster does, through its reports. `script` lists the
//! steps, `ward` makes the bookings, `link` breaks the client's connections, and `verdict` compares
//! each report with the bookings.

mod link;
mod program;
mod script;
mod verdict;
mod ward;

use crate::bootstrap::bootstrap_cluster;
use crate::people::install_immediate_policy;
use crate::{Connections, DemoError, Layout, Logins, Servers, StopSignals};
use errors::Exit;
use i18n::{Language, localize, t};
use input::values;
use ledger::model::{Author, Clues, Role};
use link::Link;
use program::Program;
use script::Script;
use std::time::Duration;
use tokio::sync::mpsc;
use ward::{BEDS, CLUES, TestWard};

/// The pause before the killed leader is restarted, which is long enough for an election.
const RESTART_PAUSE: Duration = Duration::from_secs(5);

/// The login of the client under test.
const CLIENT_AUTHOR: Author = Author { principal: 3, role: Role::Facility };

/// Arguments of `cupo conformance`.
#[derive(Clone, Debug, clap::Args)]
pub struct Conformance {
    /// How long the client may take to report after each step.
    #[arg(long, value_parser = values::parse_duration, value_name = "30s", default_value = "30s",
        hide_default_value = true, help = localize(t!("conformance-help-wait")))]
    pub wait: Duration,
    /// The client's program and arguments.
    #[arg(required = true, value_name = "COMMAND",
        help = localize(t!("conformance-help-command")))]
    pub command: Vec<String>,
}

/// Runs the check, and exits with 1 at the first step that the client fails.
///
/// # Errors
/// Fails if the cluster or the client cannot be started.
pub async fn run(arguments: &Conformance, language: Language) -> Result<Exit, DemoError> {
    let mut signals = StopSignals::install()?;
    let directory = tempfile::Builder::new().prefix("cupo-conformance-").tempdir()?;
    let layout = Layout::create(directory.path())?;
    let logins = Logins::create(&layout)?;
    let (events, _) = mpsc::unbounded_channel();
    let servers = Servers::start(&layout, None, RESTART_PAUSE, &events)?;

    let exit = tokio::select! {
        exit = check(arguments, language, &logins, &servers) => exit,
        () = signals.wait() => Ok(Exit::Other),
    };
    servers.stop().await;
    exit
}

async fn check(
    arguments: &Conformance,
    language: Language,
    logins: &Logins,
    servers: &Servers,
) -> Result<Exit, DemoError> {
    let addresses = servers.addresses();
    let connections = Connections::new(&addresses, 1)?;
    bootstrap_cluster(&connections, &addresses).await?;
    let ward = TestWard::register(&addresses).await?;
    install_immediate_policy(&connections).await?;
    let link = Link::listen().await?;
    let token = logins.issue_token("client", CLIENT_AUTHOR, Clues::parse(CLUES).ok(), None)?;
    let program = Program::new(&arguments.command, link.address(), &token);

    println!("{}", t!(language, "conformance-intro", ward = ward::name(), beds = BEDS));
    let wait = arguments.wait;
    Script { servers, connections, ward, link, program, wait }.run(language).await
}
