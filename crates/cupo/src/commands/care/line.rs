//! `cupo medicine`: prescription lines that a pharmacy could not supply.

use super::{OwnFacility, facility_name, optional_person};
use crate::commands::context::PageArgs;
use crate::commands::options::fields::{date_text, position};
use crate::commands::options::person_args::PersonArgs;
use crate::commands::{CommandError, Context};
use api::v1;
use api::v1::medicine_service_client::MedicineServiceClient as Medicines;
use calendar::LocalDate;
use clap::{Args, Subcommand};
use client::LATEST;
use errors::{Exit, LocalError};
use i18n::{localize, t};
use input::medicines::parse_clave;
use input::values::{self, Location, choices};
use ledger::model::{Clave, Clues, LineId};
use output::tables::care;

/// Subcommands for prescription lines.
#[derive(Debug, Subcommand)]
pub enum LineCommand {
    #[command(about = localize(t!("care-help-line-enter")))]
    Enter(EnterArgs),
    #[command(about = localize(t!("care-help-line-list")),
        mut_group("named", |group| group.required(false)))]
    Lines(ListArgs),
    #[command(alias = "get", about = localize(t!("care-help-line-get")))]
    Show(LineName),
    #[command(alias = "search", about = localize(t!("care-help-line-search")))]
    Find(SearchArgs),
    #[command(about = localize(t!("care-help-line-reserve")))]
    Reserve {
        /// The line.
        #[command(flatten)]
        line: LineName,
        #[arg(long, value_parser = values::parse_clues, value_delimiter = ',',
            value_name = "CLUES,…", help = localize(t!("care-help-pharmacies")))]
        pharmacy: Vec<Clues>,
    },
    #[command(about = localize(t!("care-help-line-release")))]
    Release {
        /// The line.
        #[command(flatten)]
        line: LineName,
        #[arg(long, value_parser = values::parse_clues, value_name = "CLUES",
            help = localize(t!("care-help-out-of-stock")))]
        out_of_stock: Option<Clues>,
    },
    #[command(about = localize(t!("care-help-line-dispense")),
        mut_group("named", |group| group.required(false)))]
    Dispense(DispenseArgs),
    #[command(about = localize(t!("care-help-line-undo")))]
    Undo(LineName),
    #[command(about = localize(t!("care-help-line-cancel")))]
    Cancel(LineName),
}

/// The number of a line.
#[derive(Debug, Args)]
pub struct LineName {
    #[arg(value_parser = values::parse_numbered::<LineId>, value_name = "LINE",
        help = localize(t!("care-help-line-number")))]
    name: String,
}

/// Arguments of `cupo medicine enter`.
#[derive(Debug, Args)]
pub struct EnterArgs {
    /// The patient.
    #[command(flatten)]
    person: PersonArgs,
    #[arg(long, value_name = "FOLIO", help = localize(t!("care-help-folio")))]
    folio: String,
    #[arg(long, value_parser = parse_clave, value_name = "CLAVE",
        help = localize(t!("care-help-clave")))]
    clave: Clave,
    #[arg(long, value_name = "N", help = localize(t!("care-help-packs")))]
    packs: u32,
    #[arg(long, value_parser = values::parse_day, value_name = "DATE",
        help = localize(t!("care-help-last-date")))]
    last_date: Option<LocalDate>,
    /// The facility that could not supply it.
    #[command(flatten)]
    facility: OwnFacility,
}

/// Arguments of `cupo medicine lines`.
#[derive(Debug, Args)]
pub struct ListArgs {
    /// The patient.
    #[command(flatten)]
    person: PersonArgs,
    /// The facility.
    #[command(flatten)]
    facility: OwnFacility,
    #[arg(long, value_parser = choices::line_status, value_delimiter = ',',
        value_name = "reserved,…", help = localize(t!("care-help-status")))]
    status: Vec<i32>,
    #[arg(long, value_name = "CODE", help = localize(t!("care-help-code")))]
    code: Option<String>,
    /// The page.
    #[command(flatten)]
    page: PageArgs,
}

/// Arguments of `cupo medicine find`.
#[derive(Debug, Default, Args)]
pub struct SearchArgs {
    #[arg(value_parser = values::parse_numbered::<LineId>, value_name = "LINE",
        required_unless_present = "clave", help = localize(t!("care-help-line-number")))]
    line: Option<String>,
    #[arg(long, value_parser = parse_clave, value_name = "CLAVE", requires = "near",
        conflicts_with = "line", help = localize(t!("care-help-clave")))]
    clave: Option<Clave>,
    #[arg(long, value_name = "LOCATION", value_parser = input::location::parse_location,
        help = localize(t!("help-need-needed-near")), allow_hyphen_values = true)]
    near: Option<Location>,
    #[arg(long = "within", alias = "radius-km",
        value_parser = values::parse_km_as_metres, value_name = "KM",
        help = localize(t!("care-help-radius")))]
    radius_km: Option<u32>,
}

/// Arguments of `cupo medicine dispense`.
#[derive(Debug, Args)]
pub struct DispenseArgs {
    /// The line.
    #[command(flatten)]
    line: LineName,
    #[arg(long, value_name = "N", help = localize(t!("care-help-packs")))]
    packs: u32,
    #[arg(long, value_name = "CODE", required_unless_present = "named",
        help = localize(t!("care-help-code")))]
    code: Option<String>,
    /// The person at the counter.
    #[command(flatten)]
    collector: PersonArgs,
    /// The pharmacy.
    #[command(flatten)]
    facility: OwnFacility,
}

/// Runs a command for a prescription line.
pub(super) async fn run(context: &Context, command: LineCommand) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let policy_version = None;
    let response = match command {
        LineCommand::Lines(args) => return list(context, args).await,
        LineCommand::Find(args) => {
            let found = search(context, args).await?;
            let rows = found.iter().map(care::pharmacy);
            return context.print_page(&care::PHARMACY, rows, String::new());
        }
        LineCommand::Enter(args) => enter(context, args).await?,
        LineCommand::Show(LineName { name }) => get(context, name).await?,
        LineCommand::Reserve { line, pharmacy } => reserve(context, line.name, pharmacy).await?,
        LineCommand::Release { line: LineName { name }, out_of_stock } => {
            let out_of_stock = out_of_stock.map(facility_name).unwrap_or_default();
            let request =
                v1::ReleaseLineRequest { name, out_of_stock, policy_version, author, request_id };
            request!(context, send, Medicines::release_line, request)?
        }
        LineCommand::Dispense(args) => {
            let request = v1::DispenseLineRequest {
                name: args.line.name,
                facility: args.facility.name(),
                packs: args.packs,
                pickup_code: args.code.unwrap_or_default(),
                collector: optional_person(&args.collector)?,
                policy_version,
                author,
                request_id,
            };
            request!(context, send, Medicines::dispense_line, request)?
        }
        LineCommand::Undo(LineName { name }) => {
            let last = get(context, name.clone())
                .await?
                .line
                .and_then(|mut it| it.supplies.pop())
                .ok_or_else(|| LocalError::impossible(t!("care-reason-nothing-to-undo")))?;
            let facility = last.pharmacy.unwrap_or_default().name;
            let number = last.number;
            let request = v1::UndoDispenseRequest {
                name,
                facility,
                number,
                policy_version,
                author,
                request_id,
            };
            request!(context, send, Medicines::undo_dispense, request)?
        }
        LineCommand::Cancel(LineName { name }) => {
            let request = v1::CancelLineRequest { name, policy_version, author, request_id };
            request!(context, send, Medicines::cancel_line, request)?
        }
    };
    context.print_record(&care::LINE, &care::line(&response.line.unwrap_or_default()))?;
    Ok(Exit::Success)
}

async fn get(context: &Context, name: String) -> Result<v1::LineResponse, CommandError> {
    let request =
        v1::GetLineRequest { name, consistency: LATEST, author: context.session.author() };
    Ok(request!(context, read, Medicines::get_line, request)?)
}

async fn enter(context: &Context, args: EnterArgs) -> Result<v1::LineResponse, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let request = v1::EnterLineRequest {
        person: optional_person(&args.person)?,
        facility: args.facility.name(),
        folio: args.folio,
        clave: args.clave.to_string(),
        packs: args.packs,
        last_date: date_text(args.last_date),
        policy_version: None,
        author,
        request_id,
    };
    Ok(request!(context, send, Medicines::enter_line, request)?)
}

async fn list(context: &Context, args: ListArgs) -> Result<Exit, CommandError> {
    let request = v1::ListLinesRequest {
        person: optional_person(&args.person)?,
        facility: args.facility.name(),
        statuses: args.status,
        include_unreached: false,
        pickup_code: args.code.unwrap_or_default(),
        page_size: args.page.page_size,
        page_token: args.page.page_token,
        consistency: LATEST,
        author: context.session.author(),
    };
    let page = request!(context, read, Medicines::list_lines, request)?;
    context.print_page(&care::LINE, page.lines.iter().map(care::line), page.next_page_token)
}

async fn search(
    context: &Context,
    args: SearchArgs,
) -> Result<Vec<v1::PharmacyCandidate>, CommandError> {
    let request = v1::SearchPharmaciesRequest {
        line: args.line.unwrap_or_default(),
        clave: args.clave.map(|clave| clave.to_string()).unwrap_or_default(),
        near: args.near.map(position),
        radius_metres: args.radius_km.unwrap_or_default(),
        limit: 0,
        consistency: LATEST,
        author: context.session.author(),
    };
    Ok(request!(context, read, Medicines::search_pharmacies, request)?.pharmacies)
}

async fn reserve(
    context: &Context,
    name: String,
    chosen: Vec<Clues>,
) -> Result<v1::LineResponse, CommandError> {
    let mut pharmacies: Vec<_> = chosen.into_iter().map(facility_name).collect();
    if pharmacies.is_empty() {
        let args = SearchArgs { line: Some(name.clone()), ..SearchArgs::default() };
        pharmacies.extend(
            search(context, args).await?.into_iter().filter_map(|it| Some(it.pharmacy?.name)),
        );
    }
    if pharmacies.is_empty() {
        // The cluster then rejects the reservation with the usual error for a lack of stock.
        let line = get(context, name.clone()).await?.line;
        pharmacies.extend(line.and_then(|line| Some(line.issuer?.name)));
    }
    let (author, request_id) = context.author_and_request_id();
    let request =
        v1::ReserveLineRequest { name, pharmacies, policy_version: None, author, request_id };
    Ok(request!(context, send, Medicines::reserve_line, request)?)
}
