//! `cupo medicine`: the catalogue and the stock of pharmacies.

use super::OwnFacility;
use super::line::{self, LineCommand};
use crate::commands::change::{Preview, print_undo_hint, start_import};
use crate::commands::context::PageArgs;
use crate::commands::table_files::{read_table, with_file_name};
use crate::commands::{CommandError, Context};
use api::convert::request::row_uuid;
use api::v1;
use api::v1::medicine_service_client::MedicineServiceClient as Medicines;
use api::v1::preview_change_request::Change;
use calendar::Zone;
use clap::{Args, Subcommand};
use client::LATEST;
use errors::{Exit, LocalError};
use i18n::{localize, t};
use input::medicines;
use input::values::time::{self, TimeInput};
use ledger::limits::MEDICINES_PER_IMPORT_MAX;
use output::tables::{care, now};
use output::{Cell, sheet};
use std::path::{Path, PathBuf};
use uuid::Uuid;

/// Subcommands for medicines.
#[derive(Debug, Subcommand)]
pub enum MedicineCommand {
    #[command(about = localize(t!("care-help-medicine-import")))]
    Import {
        #[arg(value_name = "FILE|-", help = localize(t!("care-help-catalogue-file")))]
        file: PathBuf,
        #[arg(long, help = localize(t!("change-help-dry-run")))]
        dry_run: bool,
    },
    #[command(about = localize(t!("care-help-medicine-list")))]
    List {
        #[arg(value_name = "WORD", help = localize(t!("care-help-words")))]
        words: Vec<String>,
        /// The page.
        #[command(flatten)]
        page: PageArgs,
    },
    #[command(about = localize(t!("care-help-medicine-report")))]
    Report(ReportArgs),
    #[command(about = localize(t!("care-help-medicine-stock")))]
    Stock {
        /// The pharmacy.
        #[command(flatten)]
        facility: OwnFacility,
        /// The page.
        #[command(flatten)]
        page: PageArgs,
    },
    /// The commands for prescription lines.
    #[command(flatten)]
    Line(LineCommand),
    #[command(about = localize(t!("care-help-medicine-shortages")))]
    Shortages {
        #[arg(long, value_name = "OC", value_parser = input::values::state::parse_number,
            help = localize(t!("help-state-filter")))]
        state: Option<u16>,
    },
}

/// Arguments of `cupo medicine report`.
#[derive(Debug, Args)]
pub struct ReportArgs {
    #[arg(value_name = "FILE|-", help = localize(t!("care-help-stock-file")))]
    file: PathBuf,
    /// The pharmacy.
    #[command(flatten)]
    facility: OwnFacility,
    #[arg(long, help = localize(t!("care-help-complete")))]
    complete: bool,
    #[arg(long, value_parser = time::parse_past_time, value_name = "TIME",
        help = localize(t!("care-help-counted-at")))]
    counted_at: Option<TimeInput>,
}

sheet! {
    /// The number of medicines that were imported or reported.
    SENT sent(medicines: usize, revision: u64) {
        "medicines" t!("care-column-medicines") => Cell::Count(medicines as u64);
        "revision" t!("column-changed-revision") => Cell::Number(revision);
    }
}

/// Runs `cupo medicine`.
pub async fn run(context: &Context, command: MedicineCommand) -> Result<Exit, CommandError> {
    let author = context.session.author();
    let consistency = LATEST;
    match command {
        MedicineCommand::Import { file, dry_run } => import(context, &file, dry_run).await,
        MedicineCommand::Report(args) => report(context, &args).await,
        MedicineCommand::Line(command) => line::run(context, command).await,
        MedicineCommand::List { words, page: PageArgs { page_size, page_token } } => {
            let query = words.join(" ");
            let request =
                v1::ListMedicinesRequest { query, page_size, page_token, consistency, author };
            let page = request!(context, read, Medicines::list_medicines, request)?;
            let rows = page.medicines.iter().map(care::medicine);
            context.print_page(&care::MEDICINE, rows, page.next_page_token)
        }
        MedicineCommand::Stock { facility, page: PageArgs { page_size, page_token } } => {
            let facility = facility.name();
            let request =
                v1::ListStockRequest { facility, page_size, page_token, consistency, author };
            let page = request!(context, read, Medicines::list_stock, request)?;
            if page.stale {
                context.print_notice(t!("care-stock-stale").into());
            }
            let rows = page.stock.iter().map(care::stock);
            context.print_page(&care::STOCK, rows, page.next_page_token)
        }
        MedicineCommand::Shortages { state } => {
            let state = state.map_or(0, u32::from);
            let limit = client::limits::PAGE_SIZE_MAX;
            let request = v1::GetShortagesRequest { state, limit, consistency, author };
            let found = request!(context, read, Medicines::get_shortages, request)?;
            context.print_notice(t!("care-shortages-suppressed", min = found.min_lines));
            let rows = found.shortages.iter().map(care::shortage);
            context.print_page(&care::SHORTAGE, rows, String::new())
        }
    }
}

async fn import(context: &Context, file: &Path, dry_run: bool) -> Result<Exit, CommandError> {
    let bytes = read_table(file).map_err(|error| with_file_name(file, error))?;
    let all = context.with_warnings(|warnings| medicines::read_catalogue(&bytes, warnings))?;
    let mut preview = Preview::new(dry_run);
    for part in all.chunks(MEDICINES_PER_IMPORT_MAX) {
        let request = v1::ImportMedicinesRequest { medicines: part.to_vec(), ..Default::default() };
        preview.add(context, Change::ImportMedicines(request)).await?;
    }
    preview.print(context);
    if dry_run {
        return Ok(Exit::Success);
    }

    let start = start_import(context).await?;
    let mut revision = 0;
    for (index, part) in (0..).zip(all.chunks(MEDICINES_PER_IMPORT_MAX)) {
        let id = row_uuid(context.session.request_id().as_u128(), index);
        let request = v1::ImportMedicinesRequest {
            medicines: part.to_vec(),
            policy_version: None,
            author: context.session.author(),
            request_id: Uuid::from_u128(id).to_string(),
        };
        revision = request!(context, send, Medicines::import_medicines, request)?.revision;
    }
    context.print_record(&SENT, &sent(all.len(), revision))?;
    print_undo_hint(context, start).await;
    Ok(Exit::Success)
}

async fn report(context: &Context, args: &ReportArgs) -> Result<Exit, CommandError> {
    let bytes = read_table(&args.file).map_err(|error| with_file_name(&args.file, error))?;
    let pharmacy = args.facility.fetch(context).await?;
    let zone = Zone::parse(&pharmacy.time_zone).unwrap_or(Zone::MEXICO_CITY);
    let counted = args
        .counted_at
        .map(|time| time.resolve_in(zone))
        .transpose()
        .map_err(|error| LocalError::impossible(error.texts()))?;
    let counts = context
        .with_warnings(|warnings| medicines::read_stock(&bytes, &pharmacy, now(), warnings))?;
    let file = args.file.metadata().ok().filter(std::fs::Metadata::is_file);
    let saved = file.and_then(|file| file.modified().ok()).map(Into::into);
    let (author, request_id) = context.author_and_request_id();
    let request = v1::ReportStockRequest {
        facility: args.facility.name(),
        counts,
        complete: args.complete,
        count_time: counted.and_then(api::time::timestamp).or(saved),
        author,
        request_id,
        ..Default::default()
    };
    let response = request!(context, send, Medicines::report_stock, request)?;
    let unknown = &response.unknown_claves;
    let count = response.unknown_claves.len();
    if count > 0 {
        let claves = unknown[..count.min(5)].join(", ");
        context.print_notice(t!("care-stock-unknown", count, claves));
    }
    context.print_record(&SENT, &sent(request.counts.len() - count, response.revision))?;
    Ok(Exit::Success)
}
