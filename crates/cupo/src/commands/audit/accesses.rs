//! The `cupo audit` commands that report which staff members accessed personal data.

use crate::commands::context::PageArgs;
use crate::commands::options::fields::{date_text, facility_name_or_empty};
use crate::commands::{CommandError, Context};
use api::v1;
use api::v1::audit_service_client::AuditServiceClient;
use calendar::LocalDate;
use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::{Args, Subcommand};
use errors::Exit;
use i18n::{localize, t};
use input::values::{self, choices};
use ledger::model::Clues;
use output::tables::accesses;
use output::{Cell, Format};

/// Subcommands for reports of accesses.
#[derive(Clone, Debug, Subcommand)]
pub enum ReportCommand {
    #[command(about = localize(t!("staff-help-summary")))]
    Summary(FilterArgs),
    #[command(about = localize(t!("staff-help-accesses")))]
    Accesses {
        /// The accesses to list.
        #[command(flatten)]
        filter: FilterArgs,
        /// Pagination options.
        #[command(flatten)]
        page: PageArgs,
    },
    #[command(about = localize(t!("staff-help-findings")))]
    Findings {
        /// The period, role and facility.
        #[command(flatten)]
        scope: ScopeArgs,
        #[arg(long, help = localize(t!("staff-help-all")))]
        all: bool,
    },
    #[command(about = localize(t!("staff-help-review")))]
    Review {
        #[arg(value_name = "FINDING", help = localize(t!("staff-help-finding")))]
        name: String,
        #[arg(long, value_name = "TEXT", required_unless_present = "reopen",
            help = localize(t!("staff-help-note")))]
        note: Option<String>,
        #[arg(long, help = localize(t!("staff-help-reopen")))]
        reopen: bool,
    },
}

/// The filters that all reports have.
#[derive(Clone, Debug, Args)]
pub struct ScopeArgs {
    #[arg(long, value_parser = values::parse_day, value_name = "DATE",
        help = localize(t!("staff-help-from")))]
    from: Option<LocalDate>,
    #[arg(long, value_parser = values::parse_day, value_name = "DATE",
        help = localize(t!("staff-help-until")))]
    until: Option<LocalDate>,
    #[arg(long, value_parser = choices::role, value_name = "desk|facility|operator|auditor",
        help = localize(t!("staff-help-role")))]
    role: Option<i32>,
    #[arg(long, value_parser = values::parse_clues, value_name = "CLUES",
        help = localize(t!("help-only-this-facility")))]
    facility: Option<Clues>,
}

/// The filters of a summary or list.
#[derive(Clone, Debug, Args)]
pub struct FilterArgs {
    #[command(flatten)]
    scope: ScopeArgs,
    #[arg(long, value_parser = enum_code_parser(&accesses::LEGAL_BASES, accesses::basis),
          value_name = "BASIS",
        help = localize(t!("staff-help-basis")))]
    basis: Option<i32>,
    #[arg(long, value_parser = enum_code_parser(&accesses::ACCESS_KINDS, accesses::kind),
          value_name = "KIND",
        help = localize(t!("staff-help-kind")))]
    kind: Option<i32>,
    #[arg(long, value_parser = values::author, value_name = "ROLE:N",
        help = localize(t!("help-audit-trail-by")))]
    by: Option<v1::Author>,
}

/// Returns a parser for one of the enum values in `numbers`. The user types the value's code, which
/// `label` provides.
fn enum_code_parser(
    numbers: &'static [i32],
    label: fn(i32) -> Cell,
) -> impl TypedValueParser<Value = i32> {
    let codes = numbers.iter().filter_map(|number| match label(*number) {
        Cell::Label { code, .. } => Some(code),
        _ => None,
    });
    PossibleValuesParser::new(codes).map(move |code| {
        let mut numbers = numbers.iter().copied();
        numbers.find(|number| label(*number).to_csv_field() == code).unwrap_or_default()
    })
}

impl ScopeArgs {
    fn to_message(&self) -> v1::AccessFilter {
        v1::AccessFilter {
            first_day: date_text(self.from),
            last_day: date_text(self.until),
            role: self.role.unwrap_or_default(),
            facility: facility_name_or_empty(self.facility),
            ..Default::default()
        }
    }
}

impl FilterArgs {
    fn to_message(&self) -> v1::AccessFilter {
        let basis = self.basis.unwrap_or_default();
        let kind = self.kind.unwrap_or_default();
        v1::AccessFilter { basis, kind, viewer: self.by, ..self.scope.to_message() }
    }
}

/// Runs a report command. If the output format is machine-readable, the journal records the request
/// as an export.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub async fn run(context: &Context, command: ReportCommand) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let export = context.format != Format::Table;
    let (coverage, omitted) = match command {
        ReportCommand::Summary(filter) => {
            let request =
                v1::GetAccessSummaryRequest { filter: Some(filter.to_message()), export, author };
            let summary = request!(context, read, AuditServiceClient::get_access_summary, request)?;
            context.print_rows(&accesses::summary_rows(&summary))?;
            context.print_list_footer(summary.viewers.len(), String::new());
            (summary.coverage, summary.viewer_count as usize > summary.viewers.len())
        }
        ReportCommand::Accesses { filter, page: PageArgs { page_size, page_token } } => {
            let filter = Some(filter.to_message());
            let request = v1::ListAccessesRequest { filter, export, page_size, page_token, author };
            let page = request!(context, read, AuditServiceClient::list_accesses, request)?;
            context.print_rows(&accesses::access_rows(&page))?;
            context.print_list_footer(page.events.len(), page.next_page_token);
            (page.coverage, false)
        }
        ReportCommand::Findings { scope, all } => {
            let request = v1::GetFindingsRequest { filter: Some(scope.to_message()), author };
            let found = request!(context, read, AuditServiceClient::get_findings, request)?;
            let shown = found.findings.iter().filter(|finding| all || finding.open);
            let rows = accesses::FINDING.with_rows(shown.map(accesses::finding));
            context.print_rows(&rows)?;
            context.print_list_footer(rows.len(), String::new());
            let total = found.open_count + if all { found.reviewed_count } else { 0 };
            (found.coverage, total as usize > rows.len())
        }
        ReportCommand::Review { name, note, reopen } => {
            let note = note.unwrap_or_default();
            let policy_version = None;
            let request =
                v1::ReviewFindingRequest { name, note, reopen, policy_version, author, request_id };
            let response = request!(context, send, AuditServiceClient::review_finding, request)?;
            return context.print_changed(&request.name, response.revision);
        }
    };
    if let Some(warning) = accesses::incomplete_warning(coverage.as_ref()) {
        context.print_notice(warning);
    }
    if omitted {
        context.print_notice(t!("staff-rows-omitted").into());
    }
    Ok(Exit::Success)
}
