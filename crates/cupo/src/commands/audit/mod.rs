//! `cupo audit`.

pub(crate) mod file;
pub(crate) mod tail;

use super::audit::file::AuditExport;
use super::audit::tail::AuditTail;
use super::context::Page;
use super::{Context, Failure};
use crate::messages::Notice;
use audit::SignedHead;
use bytes::Bytes;
use clap::{Args, Subcommand};
use client::proof::{holds, read};
use client::{ClientError, call};
use errors::Exit;
use i18n::say;
use i18n::t;
use input::values;
use ledger::model::Clues;
use output::tables;
use std::path::PathBuf;
use uuid::Uuid;
use wire::v1;
use wire::v1::audit_service_client::AuditServiceClient;
use wire::v1::search_events_request::Of;

/// Subcommands for auditing the journal.
#[derive(Clone, Debug, Subcommand)]
pub enum Audit {
    #[command(about = say(t!("help-audit-head")))]
    Head {
        #[arg(long, value_name = "N", help = say(t!("help-revision")))]
        revision: Option<u64>,
    },
    #[command(about = say(t!("help-audit-tail")))]
    Tail(AuditTail),
    #[command(about = say(t!("help-audit-search")))]
    Search {
        /// The event filter.
        #[command(flatten)]
        of: Trail,
        #[arg(long, value_name = "N", help = say(t!("help-audit-search-to")))]
        to: Option<u64>,
        /// Pagination options.
        #[command(flatten)]
        page: Page,
    },
    #[command(about = say(t!("help-audit-who-saw")))]
    WhoSaw {
        #[arg(value_parser = values::person, value_name = "UUID",
            help = say(t!("help-audit-who-saw-person")))]
        person: Uuid,
        /// Pagination options.
        #[command(flatten)]
        page: Page,
    },
    #[command(about = say(t!("help-audit-prove")))]
    Prove {
        #[arg(value_name = "N", value_parser = clap::value_parser!(u64).range(1..),
            help = say(t!("help-revision")))]
        revision: u64,
        #[arg(long, value_name = "N",
            help = say(t!("help-audit-prove-since")))]
        since: Option<u64>,
    },
    #[command(about = say(t!("help-audit-export")))]
    Export(AuditExport),
    #[command(about = say(t!("help-audit-verify")))]
    Verify {
        #[arg(value_name = "FILE", help = say(t!("help-file")))]
        file: PathBuf,
        #[arg(long = "key", value_parser = values::public_key, value_name = "HEX",
            help = say(t!("help-audit-verify-keys")))]
        keys: Vec<[u8; 32]>,
    },
}

/// The filter of `cupo audit search`.
#[derive(Clone, Debug, Args)]
#[group(required = true, multiple = false)]
pub struct Trail {
    #[arg(long, value_parser = values::clues, value_name = "CLUES",
        help = say(t!("help-facility")))]
    facility: Option<Clues>,
    #[arg(long, value_parser = values::author, value_name = "ROLE:N",
        help = say(t!("help-audit-trail-by")))]
    by: Option<v1::Author>,
    #[arg(long, help = say(t!("help-audit-trail-withdrawals")))]
    withdrawals: bool,
}

/// Runs `cupo audit`.
///
/// # Errors
/// Fails if a call fails or a file cannot be used.
pub async fn run(context: &Context, wanted: Audit) -> Result<Exit, Failure> {
    match wanted {
        Audit::Head { revision } => head(context, revision).await,
        Audit::Tail(wanted) => tail::run(context, &wanted).await,
        Audit::Search { of, to, page } => search(context, &of, to, &page).await,
        Audit::WhoSaw { person, page } => who_saw(context, person, &page).await,
        Audit::Prove { revision, since } => prove(context, revision, since).await,
        Audit::Export(wanted) => file::export(context, &wanted).await,
        Audit::Verify { file, keys } => file::verify(context, &file, &keys),
    }
}

/// Prints every server's journal head. Succeeds if all return one with a valid signature and heads
/// at the same revision match.
async fn head(context: &Context, revision: Option<u64>) -> Result<Exit, Failure> {
    let request = v1::GetHeadRequest { revision };
    let answers = context.session.ask_all(call!(AuditServiceClient::get_head, request)).await;
    let said: Vec<(&str, Result<v1::SignedHead, String>)> = answers
        .iter()
        .map(|(address, answer)| {
            let heard = |error: &ClientError| error.heard().into_language(context.language);
            let head = answer.as_ref().map(|answer| answer.head.clone().unwrap_or_default());
            (address.as_str(), head.map_err(heard))
        })
        .collect();
    let mut heads: Vec<SignedHead> = Vec::new();
    let rows = said.iter().map(|(address, head)| {
        let judged = head.as_ref().map(|head| {
            let signed = read(head);
            let holds = signed.is_some();
            heads.extend(signed);
            (head, holds)
        });
        tables::head(address, judged.map_err(String::as_str))
    });
    let rows: Vec<_> = rows.collect();
    context.records(&tables::HEAD, &rows)?;
    let well = heads.len() == answers.len() && agree(&heads);
    Ok(if well { Exit::Done } else { Exit::Other })
}

/// Returns whether all heads at the same revision match.
fn agree(heads: &[SignedHead]) -> bool {
    heads.iter().all(|one| {
        heads.iter().all(|other| {
            let (one, other) = (&one.head, &other.head);
            one.revision != other.revision
                || (one.chain, one.root, one.events) == (other.chain, other.root, other.events)
        })
    })
}

async fn who_saw(context: &Context, person: Uuid, page: &Page) -> Result<Exit, Failure> {
    let request = v1::WhoSawRequest {
        person: Bytes::copy_from_slice(person.as_bytes()),
        page_size: page.page_size.min(client::limits::HISTORY_PAGE_MAX),
        page_token: page.page_token.clone(),
        author: context.session.author(),
        institution_code: context.session.institution(),
    };
    let found = asked!(context, read, AuditServiceClient::who_saw, request)?;
    context.rows(&tables::SEEN.with(found.events.iter().map(tables::seen)))?;
    Ok(page_ends(context, found.events.len(), found.next_page_token, found.first_revision))
}

async fn search(
    context: &Context,
    of: &Trail,
    last: Option<u64>,
    page: &Page,
) -> Result<Exit, Failure> {
    let facility = of.facility.map(|clues| Of::Facility(format!("facilities/{clues}")));
    let request = v1::SearchEventsRequest {
        of: facility.or(of.by.map(Of::Staff)).or(Some(Of::Withdrawals(of.withdrawals))),
        last,
        page_size: page.page_size.min(client::limits::HISTORY_PAGE_MAX),
        page_token: page.page_token.clone(),
        author: context.session.author(),
    };
    let found = asked!(context, read, AuditServiceClient::search_events, request)?;
    context.rows(&tables::EVENT.with(found.events.iter().map(|one| tables::event(one, ""))))?;
    Ok(page_ends(context, found.events.len(), found.next_page_token, found.first_revision))
}

/// Prints the next page token and the first retained journal revision.
fn page_ends(context: &Context, rows: usize, next: String, first: u64) -> Exit {
    context.ends(rows, next);
    if first > 1 {
        Notice::KeptFrom { first }.tell(context.language);
    }
    Exit::Done
}

async fn prove(context: &Context, revision: u64, since: Option<u64>) -> Result<Exit, Failure> {
    let request = v1::ProveRequest { revision, since_revision: since };
    let proof = asked!(context, read, AuditServiceClient::prove, request)?;
    let holds = holds(&proof, revision, since);
    context.thing(&tables::PROOF, &tables::proof(&proof, holds))?;
    Ok(if holds { Exit::Done } else { Exit::Other })
}
