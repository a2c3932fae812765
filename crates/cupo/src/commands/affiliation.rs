//! `cupo affiliation`.

use super::{Context, Failure};
use clap::{Args, Subcommand};
use errors::Exit;
use i18n::say;
use i18n::t;
use input::import::read_feed;
use input::values::choices;
use ledger::limits::FEED_LINES_MAX;
use output::sheet;
use output::tables;
use output::{Cell, progress};
use std::path::PathBuf;
use uuid::Uuid;
use wire::v1::consistency::Want;
use wire::v1::people_service_client::PeopleServiceClient;
use wire::v1::{
    AffiliationLine, Consistency, FeedAffiliationsRequest, FeedAffiliationsResponse,
    GetFeedsRequest, GetFeedsResponse,
};

/// Subcommands for affiliations: the institutions' reports of the people they cover.
#[derive(Debug, Subcommand)]
pub enum Affiliation {
    #[command(about = say(t!("help-affiliation-feed")))]
    Feed(AffiliationFeed),
    #[command(about = say(t!("help-affiliation-list")))]
    List,
}

/// Arguments of `cupo affiliation feed`.
#[derive(Clone, Debug, Args)]
pub struct AffiliationFeed {
    #[arg(value_name = "CSV",
        help = say(t!("help-affiliation-feed-file")))]
    pub file: PathBuf,
    #[arg(long, value_parser = choices::institution, value_name = "IMS",
        help = say(t!("help-affiliation-feed-institution")))]
    pub institution: String,
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..),
        help = say(t!("help-affiliation-feed-from-part")))]
    pub from_part: Option<u64>,
}

sheet! {
    /// The summary of sending a file, given its line count and the number of its first part.
    SUMMARY summary(institution: &str, lines: usize, first: u64, sent: &Sent) {
        let last = first + sent.parts.saturating_sub(1);
        "institution_code" t!("column-summary-institution-code") => Cell::text(institution);
        "lines" t!("column-summary-lines") => Cell::Whole(lines as u64);
        "first_part" t!("column-summary-first-part") => Cell::Number(first);
        "last_part" t!("column-summary-last-part") => Cell::Number(last);
        "skipped_parts" t!("column-summary-skipped-parts") => Cell::Whole(sent.skipped);
        "changed" t!("column-summary-changed") => Cell::Whole(sent.changed);
        "unknown" t!("column-summary-unknown") => Cell::Whole(sent.unknown);
        "revision" t!("column-summary-revision") => Cell::Number(sent.revision);
    }
}

/// Runs `cupo affiliation`.
///
/// # Errors
/// Fails if the file is invalid or a call fails.
pub(super) async fn run(context: &Context, about: &Affiliation) -> Result<Exit, Failure> {
    match about {
        Affiliation::Feed(wanted) => feed(context, wanted).await,
        Affiliation::List => {
            let listed = feeds(context).await?;
            let rows: Vec<_> = listed.feeds.iter().map(tables::feed).collect();
            context.records(&tables::FEED, &rows)?;
            context.ends(rows.len(), String::new());
            Ok(Exit::Done)
        }
    }
}

/// Sends a feed file. The whole file is validated before anything is sent.
async fn feed(context: &Context, wanted: &AffiliationFeed) -> Result<Exit, Failure> {
    let bytes = crate::commands::table_files::table(&wanted.file)
        .map_err(|error| crate::commands::table_files::naming(&wanted.file, error))?;
    let lines = context.with_warnings(|warnings| read_feed(&bytes, warnings))?;
    drop(bytes);
    let newest = feeds(context).await?;
    let newest = newest.feeds.iter().find(|feed| feed.institution_code == wanted.institution);
    let newest = newest.map_or(0, |feed| feed.sequence);
    let first = wanted.from_part.unwrap_or(newest + 1);
    let sent = send(context, wanted, &lines, first, newest).await?;
    context.thing(&SUMMARY, &summary(&wanted.institution, lines.len(), first, &sent))?;
    Ok(Exit::Done)
}

/// The counters of a sent feed.
#[derive(Default)]
struct Sent {
    parts: u64,
    skipped: u64,
    changed: u64,
    unknown: u64,
    revision: u64,
}

/// Sends the parts that were not already sent. If interrupted, the error explains how to resume.
async fn send(
    context: &Context,
    wanted: &AffiliationFeed,
    lines: &[AffiliationLine],
    first: u64,
    newest: u64,
) -> Result<Sent, Failure> {
    let mut sent = Sent::default();
    let bar = progress(lines.len() as u64);
    for (sequence, part) in (first..).zip(lines.chunks(FEED_LINES_MAX)) {
        sent.parts += 1;
        bar.inc(part.len() as u64);
        if sequence <= newest {
            sent.skipped += 1;
            continue;
        }
        let answer = match one(context, wanted, sequence, part).await {
            Ok(answer) => answer,
            Err(error) => {
                bar.abandon();
                let error = Box::new(error);
                return Err(Failure::FeedCut { error, first });
            }
        };
        sent.changed += u64::from(answer.changed);
        sent.unknown += u64::from(answer.unknown);
        sent.revision = answer.revision;
    }
    bar.finish_and_clear();
    Ok(sent)
}

async fn one(
    context: &Context,
    wanted: &AffiliationFeed,
    sequence: u64,
    part: &[AffiliationLine],
) -> Result<FeedAffiliationsResponse, client::ClientError> {
    let request = FeedAffiliationsRequest {
        institution_code: wanted.institution.clone(),
        sequence,
        lines: part.to_vec(),
        policy_version: None,
        author: context.session.author(),
        // Each part is a separate request. Its sequence number makes it idempotent.
        request_id: Uuid::now_v7().to_string(),
    };
    asked!(context, ask, PeopleServiceClient::feed_affiliations, request)
}

async fn feeds(context: &Context) -> Result<GetFeedsResponse, Failure> {
    let consistency = Some(Consistency { want: Some(Want::Linearizable(true)) });
    let request = GetFeedsRequest { consistency };
    Ok(asked!(context, read, PeopleServiceClient::get_feeds, request)?)
}
