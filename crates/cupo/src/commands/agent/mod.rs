//! `cupo agent`: connects a hospital's own system to the cluster.

mod replay;

use super::{CommandError, Context, GlobalOptions};
use crate::limits::CERTIFICATE_WARNING_INTERVAL;
use agent::{Agent, ServiceCheck, Site};
use clap::{Args, Subcommand};
use errors::{Exit, Explain};
use i18n::{Language, localize, process, t};
use output::{Cell, sheet};
use std::convert::Infallible;
use std::io::{self, Write};
use std::path::PathBuf;

/// A commented site file.
const SAMPLE_SITE: &str = include_str!("../../../package/site.toml");

/// Subcommands of the agent.
#[derive(Debug, Subcommand)]
pub enum AgentCommand {
    #[command(about = localize(t!("help-agent-run")))]
    Run(SiteArg),
    #[command(about = localize(t!("help-agent-check")))]
    Check {
        #[command(flatten)]
        site: SiteArg,
        #[arg(long, help = localize(t!("help-agent-offline")))]
        offline: bool,
    },
    #[command(about = localize(t!("help-agent-replay")))]
    Replay(replay::ReplayArgs),
    #[command(about = localize(t!("help-agent-sample")))]
    Sample,
}

#[derive(Debug, Args)]
pub struct SiteArg {
    #[arg(long, value_name = "FILE", default_value = "site.toml", hide_default_value = true,
        help = localize(t!("help-agent-site")))]
    site: PathBuf,
}

/// Runs `cupo agent`.
///
/// # Errors
/// Fails if the site file is invalid, or if the agent cannot start or write to its disk.
pub fn run(common: &GlobalOptions, command: &AgentCommand) -> Result<Exit, CommandError> {
    let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build()?;
    match command {
        AgentCommand::Run(SiteArg { site }) => runtime.block_on(serve(common, Site::load(site)?)),
        AgentCommand::Check { site: SiteArg { site }, offline } => {
            runtime.block_on(check(common, &Site::load(site)?, *offline))
        }
        AgentCommand::Replay(args) => runtime.block_on(replay::run(common, args)),
        AgentCommand::Sample => {
            io::stdout().write_all(SAMPLE_SITE.as_bytes())?;
            Ok(Exit::Success)
        }
    }
}

async fn serve(common: &GlobalOptions, site: Site) -> Result<Exit, CommandError> {
    // Fail now if the connection settings are invalid. Later, a file may only be half renewed.
    let context = Context::new(common)?;
    let mut signals = demo::StopSignals::install()?;
    tracing_subscriber::fmt().with_writer(io::stderr).with_ansi(false).with_target(false).init();
    let common = common.clone();
    let connect = move || match Context::new(&common) {
        Ok(context) => Ok(context.session),
        Err(error) => Err(error.explain().description.en),
    };
    let agent = Agent::start(site, Box::new(connect), process::current()).await?;
    tokio::select! {
        error = agent.failed() => Err(error.into()),
        () = signals.wait() => Ok(Exit::Success),
        never = warn_of_expiry(&context) => match never {},
    }
}

/// Logs a warning at intervals, for as long as the certificate's file is due for renewal.
async fn warn_of_expiry(context: &Context) -> Infallible {
    loop {
        context.warn_if_certificate_expires();
        tokio::time::sleep(CERTIFICATE_WARNING_INTERVAL).await;
    }
}

sheet! {
    /// A table row with one service of a site file.
    SERVICES service_row(check: &ServiceCheck, language: Language) {
        "service" t!("agent-column-service") => Cell::text(&check.service);
        "codes" t!("agent-column-codes") =>
            Cell::List(check.codes.iter().map(Cell::text).collect());
        "beds" t!("agent-column-beds") =>
            check.beds.map_or(Cell::Empty, |beds| Cell::Count(beds.into()));
        "problem" t!("agent-column-problem") =>
            Cell::text(check.problem.clone().unwrap_or_default().into_language(language));
    }
}

async fn check(common: &GlobalOptions, site: &Site, offline: bool) -> Result<Exit, CommandError> {
    let context = Context::new(common)?;
    context.warn_if_certificate_expires();
    let checks = agent::check(site, (!offline).then_some(&context.session)).await?;
    context.print_all(&SERVICES, &checks, |check| service_row(check, context.language))?;
    if checks.iter().any(|check| check.problem.is_some()) {
        return Ok(Exit::Usage);
    }
    context.print_notice(t!("agent-check-passed").into());
    Ok(Exit::Success)
}
