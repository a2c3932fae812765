//! Runs `cupo bench`.

use super::generated::instructions;
use super::test_bed::{ClusterKind, TestBed, Workspace};
use super::{compare, echo, history, hl7, login, national, pages, permission, results};
use crate::arguments::Bench;
use demo::{DemoError, StopSignals};
use errors::Exit;
use ledger::model::Moment;
use output::Format;
use tokio::sync::mpsc;

/// Runs the benchmark selected on the command line, until it ends or receives Ctrl-C, SIGTERM or
/// SIGHUP. Either way, it leaves no process and no file behind.
///
/// # Errors
/// Fails if the servers cannot be started or a measurement fails.
pub async fn run(args: &Bench, format: Format, now: Moment) -> Result<Exit, DemoError> {
    match args {
        Bench::EchoServer { listen } => {
            // Exit normally, so that a build that records a profile writes it.
            let mut signals = StopSignals::install()?;
            tokio::select! {
                served = echo::serve(*listen) => served?,
                () = signals.wait() => {}
            }
        }
        Bench::Seed { config, country } => national::seed::run(config, *country, now)?,
        Bench::SeedPages { config, size } => pages::seed::run(config, *size, now)?,
        Bench::Workload { workload } => instructions::run(*workload)?,
        _ => return run_in_workspace(args, format, now).await,
    }
    Ok(Exit::Success)
}

async fn run_in_workspace(args: &Bench, format: Format, now: Moment) -> Result<Exit, DemoError> {
    let mut signals = StopSignals::install()?;
    let directory = tempfile::Builder::new().prefix("cupo-bench-").tempdir()?;
    let (server_events, mut events) = mpsc::unbounded_channel();
    let workspace = Workspace { directory: directory.path().to_owned(), server_events, now };
    results::begin(format);
    let exit = tokio::select! {
        exit = run_benchmark(args, &workspace) => exit,
        // A signal cancels the benchmark, which drops its test beds and so kills their servers.
        () = signals.wait() => Ok(Exit::Other),
    };
    // The channel closes once every server has exited, and so can no longer create files.
    drop(workspace);
    while events.recv().await.is_some() {}
    directory.close()?;
    results::finish()?;
    exit
}

async fn run_benchmark(args: &Bench, workspace: &Workspace) -> Result<Exit, DemoError> {
    let facilities = args.facilities();
    let measure = async |bed: &TestBed| measure(bed, args, workspace).await;
    match args {
        Bench::National(args) => national::measure(args, workspace).await?,
        Bench::Pages(args) => pages::measure(*args, workspace).await?,
        Bench::History(args) => history::measure(args, workspace).await?,
        Bench::Instructions => instructions::measure(&workspace.directory).await?,
        Bench::Production(_) => {
            return workspace.with_test_bed(facilities, ClusterKind::Secured, measure).await;
        }
        _ => return workspace.with_test_bed(facilities, ClusterKind::Plain, measure).await,
    }
    Ok(Exit::Success)
}

/// Runs the benchmark on `bed`. Those that compare two clusters start the second one.
async fn measure(bed: &TestBed, args: &Bench, workspace: &Workspace) -> Result<Exit, DemoError> {
    let facilities = args.facilities();
    let now = workspace.now;
    match args {
        Bench::EchoServer { .. }
        | Bench::Seed { .. }
        | Bench::SeedPages { .. }
        | Bench::Pages(_)
        | Bench::Workload { .. }
        | Bench::National(_)
        | Bench::History(_)
        | Bench::Instructions => unreachable!("these need no test bed"),
        Bench::All(scale) => return bed.run_main_benchmarks(*scale).await,
        Bench::Failover(args) => return bed.failover(*args).await,
        Bench::Production(args) => permission::measure_production(bed, args).await?,
        Bench::Unary(args) => drop(bed.measure_unary(args).await?),
        Bench::Bulk(args) => drop(bed.measure_bulk(*args).await?),
        Bench::Reports(args) => drop(bed.measure_reports(*args).await?),
        Bench::Agent(size) => hl7::measure(bed, *size, &workspace.directory).await?,
        Bench::Messages(size) => bed.measure_messages(size.seconds).await?,
        Bench::Patients(args) => bed.measure_patient_searches(*args).await?,
        Bench::Search(args) => bed.measure_searches(args).await?,
        Bench::Appointments(args) => bed.measure_appointments(*args, now).await?,
        Bench::Overload(args) => bed.measure_overload(*args, now).await?,
        Bench::Refer(args) => bed.measure_referrals(args).await?,
        Bench::Verify(args) => bed.measure_verifications(args).await?,
        Bench::Checkpoint(args) => bed.measure_checkpoints(args).await?,
        Bench::Permission(args) => {
            let measure = async |other: &TestBed| permission::measure(bed, other, args).await;
            workspace.with_test_bed(facilities, ClusterKind::Plain, measure).await?;
        }
        Bench::Login(args) => {
            let measure = async |secured: &TestBed| login::measure(bed, secured, args).await;
            workspace.with_test_bed(facilities, ClusterKind::Secured, measure).await?;
        }
        Bench::Compare(args) => {
            let measure = async |other: &TestBed| compare::measure(bed, other, args, now).await;
            let kind = ClusterKind::OtherProgram(&args.program);
            workspace.with_test_bed(facilities, kind, measure).await?;
        }
    }
    Ok(Exit::Success)
}
