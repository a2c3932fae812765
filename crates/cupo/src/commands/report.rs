//! `cupo report`.

use super::{CommandError, Context};
use api::limits::STATEMENT_PAGE_SIZE_MAX;
use api::names::Name;
use api::v1;
use api::v1::report_service_client::ReportServiceClient;
use calendar::LocalDate;
use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::{Args, Subcommand};
use client::ClientError;
use errors::Exit;
use i18n::{localize, t};
use input::values::{self, choices};
use ledger::model::Clues;
use output::Format;
use output::tables::reports::comparison::{self, SortKey};
use output::tables::reports::{self as tables, statements};

/// Subcommands for directors' figures.
#[derive(Debug, Subcommand)]
pub enum ReportCommand {
    #[command(about = localize(t!("report-help-show")))]
    Show(ReportFilter),
    #[command(about = localize(t!("report-help-trend")))]
    Trend(ReportFilter),
    #[command(about = localize(t!("report-help-hospitals")))]
    Hospitals(ReportFilter),
    #[command(about = localize(t!("report-help-compare")))]
    Compare(CompareOptions),
    #[command(about = localize(t!("report-help-statement")))]
    Statement(StatementFilter),
    #[command(about = localize(t!("report-help-folios")))]
    Folios(FolioFilter),
}

/// The options that select facilities and days.
#[derive(Debug, Args)]
pub struct ReportFilter {
    #[arg(long, value_name = "OC", value_parser = values::parse_state,
        help = localize(t!("help-state-filter")))]
    state: Option<String>,
    #[arg(long, value_name = "IMS", value_parser = choices::parse_institution,
        help = localize(t!("help-institution-filter")))]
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

impl ReportFilter {
    fn into_request(self) -> v1::GetReportRequest {
        let hospital = self.hospital.map(|clues| Name::Facility(clues.as_str()).to_string());
        let text = |date: Option<LocalDate>| date.map_or_else(String::new, |it| it.to_string());
        v1::GetReportRequest {
            region: hospital.or(self.state).unwrap_or_default(),
            institution: institution_name(self.institution),
            first_date: text(self.from),
            last_date: text(self.until),
            consistency: None,
        }
    }
}

/// The options of a comparison.
#[derive(Debug, Args)]
pub struct CompareOptions {
    #[command(flatten)]
    filter: ReportFilter,
    #[arg(long, value_name = "cardiology|…", value_parser = values::specialty,
        help = localize(t!("report-help-specialty")))]
    specialty: Option<i32>,
    #[arg(long, value_name = "COLUMN", value_parser = sort_key_parser(),
        default_value = SortKey::DEFAULT_NAME, hide_default_value = true,
        hide_possible_values = true, help = localize(t!("report-help-sort")))]
    sort: SortKey,
    #[arg(long, help = localize(t!("report-help-reverse")))]
    reverse: bool,
}

/// The options that select a statement.
#[derive(Debug, Args)]
pub struct StatementFilter {
    #[arg(long, value_name = "IMS", value_parser = choices::parse_institution,
        help = localize(t!("report-help-institution")))]
    institution: Option<String>,
    #[arg(long, value_name = "2027-01", help = localize(t!("report-help-month")))]
    month: Option<String>,
}

/// The options that select a statement's lines.
#[derive(Debug, Args)]
pub struct FolioFilter {
    #[command(flatten)]
    statement: StatementFilter,
    #[arg(long, value_name = "IST", value_parser = choices::parse_institution,
        help = localize(t!("report-help-counterpart")))]
    counterpart: Option<String>,
}

fn sort_key_parser() -> impl TypedValueParser<Value = SortKey> {
    PossibleValuesParser::new(SortKey::ALL.map(|(name, _)| name))
        .map(|name| SortKey::parse(&name).expect("clap accepts only the listed names"))
}

fn institution_name(code: Option<String>) -> String {
    code.map_or_else(String::new, |code| Name::Institution(code.as_str()).to_string())
}

impl StatementFilter {
    fn into_request(self) -> v1::GetStatementRequest {
        let institution = institution_name(self.institution);
        match self.month {
            Some(month) => v1::GetStatementRequest { institution, month },
            None => v1::GetStatementRequest { institution, ..Default::default() },
        }
    }
}

/// Runs a subcommand.
///
/// # Errors
/// Fails if the call fails.
pub async fn run(context: &Context, command: ReportCommand) -> Result<Exit, CommandError> {
    match command {
        ReportCommand::Show(filter) => {
            print_figures(context, filter, |it| [it.figures, it.breakdown].concat()).await?;
        }
        ReportCommand::Trend(filter) => print_figures(context, filter, |it| it.trend).await?,
        ReportCommand::Hospitals(filter) => {
            print_figures(context, filter, |it| it.hospitals).await?
        }
        ReportCommand::Compare(options) => print_comparison(context, options).await?,
        ReportCommand::Statement(filter) => print_statement(context, filter).await?,
        ReportCommand::Folios(filter) => print_folios(context, filter).await?,
    }
    Ok(Exit::Success)
}

async fn print_figures(
    context: &Context,
    filter: ReportFilter,
    select: fn(v1::GetReportResponse) -> Vec<v1::Figure>,
) -> Result<(), CommandError> {
    let report = request!(context, read, ReportServiceClient::get_report, filter.into_request())?;
    print_history(
        context,
        &report.first_date,
        &report.first_recorded_date,
        &report.last_sample_date,
    );
    context.print_all(&tables::FIGURE, &select(report), tables::figure)
}

async fn print_comparison(context: &Context, options: CompareOptions) -> Result<(), CommandError> {
    let filter = options.filter.into_request();
    let request = v1::GetComparisonRequest {
        region: filter.region,
        institution: filter.institution,
        first_date: filter.first_date,
        last_date: filter.last_date,
        specialty: options.specialty.unwrap_or(v1::Specialty::Unspecified as i32),
        consistency: None,
    };
    let mut table = request!(context, read, ReportServiceClient::get_comparison, request)?;

    print_history(context, &table.first_date, &table.first_recorded_date, &table.last_sample_date);
    options.sort.sort(&mut table.hospitals, options.reverse);
    context.print_all(&comparison::HOSPITAL, &table.hospitals, comparison::hospital)
}

/// Warns if a period has days without records, or with invented ones.
fn print_history(context: &Context, first: &str, first_recorded: &str, last_sample: &str) {
    if first_recorded > first {
        context.print_notice(t!("report-records-begin", day = first_recorded));
    }
    if !last_sample.is_empty() {
        context.print_notice(t!("report-sample-history", day = last_sample));
    }
}

async fn print_statement(context: &Context, filter: StatementFilter) -> Result<(), CommandError> {
    let request = filter.into_request();
    let statement = request!(context, read, ReportServiceClient::get_statement, request)?;
    print_month(context, statement.month)?;
    context.print_all(&statements::TOTAL, &statement.totals, statements::total)
}

/// Prints all pages. The formats that have a line per record need memory for only one page.
async fn print_folios(context: &Context, filter: FolioFilter) -> Result<(), CommandError> {
    let v1::GetStatementRequest { institution, month } = filter.statement.into_request();
    let request = v1::ListStatementLinesRequest {
        institution,
        month,
        counterpart: institution_name(filter.counterpart),
        page_size: STATEMENT_PAGE_SIZE_MAX as i32,
        ..Default::default()
    };
    let is_streamed = !matches!(context.format, Format::Table | Format::Json);

    let mut lines = Vec::new();
    let mut is_first = true;
    let mut pages = client::pages!(ReportServiceClient::list_statement_lines, request);
    while let Some(page) = pages.next(&context.session).await? {
        let mut printer = context.printer();
        if std::mem::take(&mut is_first) {
            let month = print_month(context, page.month)?;
            if let Some(request) = pages.next_request() {
                request.month = month;
            }
            printer.print_header(&statements::LINE)?;
        }

        if is_streamed {
            for line in &page.lines {
                printer.print_streamed_row(&statements::LINE, &statements::line(line))?;
            }
        } else {
            lines.extend(page.lines);
        }
    }

    if is_streamed {
        Ok(())
    } else {
        context.print_all(&statements::LINE, &lines, statements::line)
    }
}

/// Warns if a month is provisional or incomplete, and returns its name.
fn print_month(
    context: &Context,
    month: Option<v1::StatementMonth>,
) -> Result<String, ClientError> {
    let month = month.ok_or(ClientError::IncompleteResponse { what: "month" })?;
    if month.provisional {
        context.print_notice(t!("report-provisional").into());
    }
    if !month.incomplete_dates.is_empty() {
        context.print_notice(t!("report-incomplete", days = statements::incomplete_days(&month)));
    }
    Ok(month.month)
}
