//! `cupo affiliation`.

use super::change::{Preview, print_undo_hint, start_import};
use super::table_files::{read_table, with_file_name};
use super::{CommandError, Context};
use api::v1::change_effect::Kind;
use api::v1::people_service_client::PeopleServiceClient;
use api::v1::preview_change_request::Change;
use api::v1::{AffiliationLine, FeedAffiliationsRequest, GetFeedsRequest, GetFeedsResponse};
use clap::{Args, Subcommand};
use client::LATEST;
use errors::Exit;
use i18n::{localize, t};
use input::import::read_feed;
use input::values::choices;
use ledger::limits::FEED_LINES_MAX;
use ledger::model::Day;
use output::{Cell, progress, sheet, tables};
use std::path::PathBuf;
use uuid::Uuid;

/// Subcommands for affiliations: the institutions' reports of the people they cover.
#[derive(Debug, Subcommand)]
pub enum AffiliationCommand {
    #[command(about = localize(t!("help-affiliation-feed")))]
    Feed(FeedArgs),
    #[command(about = localize(t!("help-affiliation-list")))]
    List,
}

/// Arguments of `cupo affiliation feed`.
#[derive(Clone, Debug, Args)]
pub struct FeedArgs {
    #[arg(value_name = "CSV",
        help = localize(t!("help-affiliation-feed-file")))]
    pub file: PathBuf,
    #[arg(long, value_parser = choices::parse_institution, value_name = "IMS",
        help = localize(t!("help-affiliation-feed-institution")))]
    pub institution: String,
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..),
        help = localize(t!("help-affiliation-feed-from-part")))]
    pub from_part: Option<u64>,
    #[arg(long, help = localize(t!("change-help-dry-run")))]
    pub dry_run: bool,
}

sheet! {
    /// A table row that summarises a sent feed file. `lines` is the file's line count, and `first`
    /// is the sequence number of its first part.
    SUMMARY summary(institution: &str, lines: usize, first: u64, counters: &FeedCounters) {
        let last = first + counters.parts.saturating_sub(1);
        "institution_code" t!("column-summary-institution-code") => Cell::text(institution);
        "lines" t!("column-summary-lines") => Cell::Count(lines as u64);
        "first_part" t!("column-summary-first-part") => Cell::Number(first);
        "last_part" t!("column-summary-last-part") => Cell::Number(last);
        "skipped_parts" t!("column-summary-skipped-parts") => Cell::Count(counters.skipped);
        "changed" t!("column-summary-changed") => Cell::Count(counters.changed);
        "unknown" t!("column-summary-unknown") => Cell::Count(counters.unknown);
        "revision" t!("column-summary-revision") => Cell::Number(counters.revision);
        "details_stored" t!("details-column-stored") => Cell::Count(counters.details_stored);
        "details_skipped" t!("details-column-skipped") => Cell::Count(counters.details_skipped);
    }
}

sheet! {
    /// The result of a dry run.
    EFFECT effect(institution: &str, lines: usize, preview: &Preview) {
        "institution_code" t!("column-summary-institution-code") => Cell::text(institution);
        "lines" t!("column-summary-lines") => Cell::Count(lines as u64);
        "coverages_ended" t!("change-column-ended") =>
            Cell::Count(preview.count(Kind::CoveragesEnded));
        "bookings_affected" t!("change-column-uncovered") =>
            Cell::Count(preview.count(Kind::BookingsUncovered));
    }
}

/// Runs `cupo affiliation`.
///
/// # Errors
/// Fails if the file is invalid or a call fails.
pub(super) async fn run(
    context: &Context,
    command: &AffiliationCommand,
) -> Result<Exit, CommandError> {
    match command {
        AffiliationCommand::Feed(args) => feed(context, args).await,
        AffiliationCommand::List => {
            let response = get_feeds(context).await?;
            let rows = response.feeds.iter().map(tables::feed);
            context.print_page(&tables::FEED, rows, String::new())
        }
    }
}

/// Sends a feed file. The whole file is validated and previewed before anything is sent.
async fn feed(context: &Context, args: &FeedArgs) -> Result<Exit, CommandError> {
    let bytes = read_table(&args.file).map_err(|error| with_file_name(&args.file, error))?;
    let today = Day::from_moment(tables::now());
    let lines = context.with_warnings(|warnings| read_feed(&bytes, today, warnings))?;
    drop(bytes);
    let newest = get_feeds(context)
        .await?
        .feeds
        .iter()
        .find(|feed| feed.institution_code == args.institution)
        .map_or(0, |feed| feed.sequence);
    let first = args.from_part.unwrap_or(newest + 1);

    let unsent = (first..).zip(lines.chunks(FEED_LINES_MAX)).filter(|part| part.0 > newest);
    let mut preview = Preview::new(args.dry_run);
    let bar = progress(lines.len() as u64);
    for (sequence, part) in unsent {
        let request = part_request(context, args, sequence, part);
        preview.add(context, Change::FeedAffiliations(request)).await?;
        bar.inc(part.len() as u64);
    }
    bar.finish_and_clear();
    preview.print(context);
    if args.dry_run {
        context.print_record(&EFFECT, &effect(&args.institution, lines.len(), &preview))?;
        return Ok(Exit::Success);
    }

    let start = start_import(context).await?;
    let counters = send_parts(context, args, &lines, first, newest).await?;
    context.print_record(&SUMMARY, &summary(&args.institution, lines.len(), first, &counters))?;
    print_undo_hint(context, start).await;
    Ok(Exit::Success)
}

/// The totals accumulated while sending a feed file.
#[derive(Default)]
struct FeedCounters {
    parts: u64,
    skipped: u64,
    changed: u64,
    unknown: u64,
    details_stored: u64,
    details_skipped: u64,
    revision: u64,
}

/// Sends the lines in parts numbered from `first`, skipping the parts up to `newest`, which the
/// cluster already has. If a part fails, the error explains how to resume.
async fn send_parts(
    context: &Context,
    args: &FeedArgs,
    lines: &[AffiliationLine],
    first: u64,
    newest: u64,
) -> Result<FeedCounters, CommandError> {
    let mut counters = FeedCounters::default();
    let bar = progress(lines.len() as u64);
    for (sequence, part) in (first..).zip(lines.chunks(FEED_LINES_MAX)) {
        counters.parts += 1;
        bar.inc(part.len() as u64);
        if sequence <= newest {
            counters.skipped += 1;
            continue;
        }
        let request = part_request(context, args, sequence, part);
        let response =
            match request!(context, send, PeopleServiceClient::feed_affiliations, request) {
                Ok(response) => response,
                Err(error) => {
                    bar.abandon();
                    let error = Box::new(error);
                    return Err(CommandError::FeedInterrupted { error, first });
                }
            };
        counters.changed += u64::from(response.changed);
        counters.unknown += u64::from(response.unknown);
        counters.details_stored += u64::from(response.details_stored);
        counters.details_skipped += u64::from(response.details_skipped);
        counters.revision = response.revision;
    }
    bar.finish_and_clear();
    Ok(counters)
}

fn part_request(
    context: &Context,
    args: &FeedArgs,
    sequence: u64,
    part: &[AffiliationLine],
) -> FeedAffiliationsRequest {
    FeedAffiliationsRequest {
        institution_code: args.institution.clone(),
        sequence,
        lines: part.to_vec(),
        policy_version: None,
        author: context.session.author(),
        // Each part is a separate request with a new request ID. Resending a part is still safe,
        // because the cluster ignores a sequence number that it already has.
        request_id: Uuid::now_v7().to_string(),
    }
}

async fn get_feeds(context: &Context) -> Result<GetFeedsResponse, CommandError> {
    let request = GetFeedsRequest { consistency: LATEST };
    Ok(request!(context, read, PeopleServiceClient::get_feeds, request)?)
}
