//! `cupo report`.

use super::{CommandError, Context};
use calendar::LocalDate;
use clap::{Args, Subcommand};
use errors::Exit;
use i18n::{localize, t};
use input::values::{self, choices};
use ledger::model::Clues;
use output::tables::reports as tables;
use wire::v1::GetReportRequest;
use wire::v1::report_service_client::ReportServiceClient;

/// Subcommands for directors' figures.
#[derive(Debug, Subcommand)]
pub enum ReportCommand {
    #[command(about = localize(t!("report-help-show")))]
    Show(ReportFilter),
    #[command(about = localize(t!("report-help-trend")))]
    Trend(ReportFilter),
    #[command(about = localize(t!("report-help-hospitals")))]
    Hospitals(ReportFilter),
}

/// The options that select facilities and days.
#[derive(Debug, Args)]
pub struct ReportFilter {
    #[arg(long, value_name = "OC", value_parser = values::parse_state,
        help = localize(t!("help-only-state-first-two")))]
    state: Option<String>,
    #[arg(long, value_name = "IMS", value_parser = choices::parse_institution,
        help = localize(t!("help-only-institution-imb")))]
    institution: Option<String>,
    #[arg(long = "facility", value_name = "CLUES", value_parser = values::parse_clues,
        conflicts_with_all = ["state", "institution"],
        help = localize(t!("occupancy-help-hospital")))]
    hospital: Option<Clues>,
    #[arg(long, value_name = "DATE", value_parser = values::parse_day,
        help = localize(t!("report-help-from")))]
    from: Option<LocalDate>,
    #[arg(long, value_name = "DATE", value_parser = values::parse_day,
        help = localize(t!("report-help-until")))]
    until: Option<LocalDate>,
}

/// Runs a subcommand.
///
/// # Errors
/// Fails if the call fails.
pub async fn run(context: &Context, command: ReportCommand) -> Result<Exit, CommandError> {
    use ReportCommand::{Hospitals, Show, Trend};
    let (Show(filter) | Trend(filter) | Hospitals(filter)) = &command;
    let hospital = filter.hospital.map(|clues| format!("facilities/{clues}"));
    let institution = filter.institution.as_ref().map(|code| format!("institutions/{code}"));
    let text = |date: Option<LocalDate>| date.map(|date| date.to_string()).unwrap_or_default();
    let request = GetReportRequest {
        region: hospital.or_else(|| filter.state.clone()).unwrap_or_default(),
        institution: institution.unwrap_or_default(),
        first_date: text(filter.from),
        last_date: text(filter.until),
        consistency: None,
    };
    let report = request!(context, read, ReportServiceClient::get_report, request)?;
    if report.first_recorded_date > report.first_date {
        context.print_notice(t!("report-records-begin", day = report.first_recorded_date));
    }
    if !report.last_sample_date.is_empty() {
        context.print_notice(t!("report-sample-history", day = report.last_sample_date));
    }
    let rows = match command {
        Show(_) => [report.figures, report.breakdown].concat(),
        Trend(_) => report.trend,
        Hospitals(_) => report.hospitals,
    };
    context.print_all(&tables::FIGURE, &rows, tables::figure)?;
    Ok(Exit::Success)
}
