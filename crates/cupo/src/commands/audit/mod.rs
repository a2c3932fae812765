//! `cupo audit`.

mod accesses;
pub(crate) mod file;
pub(crate) mod tail;

use super::audit::file::ExportArgs;
use super::audit::tail::TailArgs;
use super::context::PageArgs;
use super::{CommandError, Context};
use api::names::Name;
use api::v1;
use api::v1::audit_service_client::AuditServiceClient;
use api::v1::search_events_request::Of;
use audit::SignedHead;
use bytes::Bytes;
use clap::{Args, Subcommand};
use client::proof::{verified_head, verify};
use client::{ClientError, call};
use errors::Exit;
use i18n::{localize, t};
use input::values;
use ledger::model::Clues;
use output::tables;
use std::path::PathBuf;
use uuid::Uuid;

/// Subcommands for auditing the journal.
#[derive(Clone, Debug, Subcommand)]
pub enum AuditCommand {
    #[command(about = localize(t!("help-audit-head")))]
    Head {
        #[arg(long, value_name = "N", help = localize(t!("help-revision")))]
        revision: Option<u64>,
    },
    #[command(about = localize(t!("help-audit-tail")))]
    Tail(TailArgs),
    #[command(alias = "search", about = localize(t!("help-audit-search")))]
    Find {
        /// The event filter.
        #[command(flatten)]
        of: EventFilter,
        #[arg(long = "until", alias = "to",
            value_name = "N", help = localize(t!("help-audit-search-to")))]
        to: Option<u64>,
        /// Pagination options.
        #[command(flatten)]
        page: PageArgs,
    },
    #[command(about = localize(t!("help-audit-who-saw")))]
    WhoSaw {
        #[arg(value_parser = values::parse_person_id, value_name = "UUID",
            help = localize(t!("help-audit-who-saw-person")))]
        person: Uuid,
        /// Pagination options.
        #[command(flatten)]
        page: PageArgs,
    },
    /// Reports of staff's access to personal data.
    #[command(flatten)]
    Report(accesses::ReportCommand),
    #[command(about = localize(t!("help-audit-prove")))]
    Prove {
        #[arg(value_name = "N", value_parser = clap::value_parser!(u64).range(1..),
            help = localize(t!("help-revision")))]
        revision: u64,
        #[arg(long, value_name = "N",
            help = localize(t!("help-audit-prove-since")))]
        since: Option<u64>,
    },
    #[command(about = localize(t!("help-audit-export")))]
    Export(ExportArgs),
    #[command(about = localize(t!("help-audit-verify")))]
    Verify {
        #[arg(value_name = "FILE", help = localize(t!("help-file")))]
        file: PathBuf,
        #[arg(long = "key", value_parser = values::parse_public_key, value_name = "HEX",
            help = localize(t!("help-audit-verify-keys")))]
        keys: Vec<[u8; 32]>,
    },
}

/// The filter of `cupo audit find`.
#[derive(Clone, Debug, Args)]
#[group(required = true, multiple = false)]
pub struct EventFilter {
    #[arg(long, value_parser = values::parse_clues, value_name = "CLUES",
        help = localize(t!("help-only-this-facility")))]
    facility: Option<Clues>,
    #[arg(long, value_parser = values::author, value_name = "ROLE:N",
        help = localize(t!("help-audit-trail-by")))]
    by: Option<v1::Author>,
    #[arg(long, help = localize(t!("help-audit-trail-withdrawals")))]
    withdrawals: bool,
}

/// Runs `cupo audit`.
///
/// # Errors
/// Fails if a call fails or a file cannot be used.
pub async fn run(context: &Context, args: AuditCommand) -> Result<Exit, CommandError> {
    match args {
        AuditCommand::Head { revision } => print_heads(context, revision).await,
        AuditCommand::Tail(args) => tail::run(context, &args).await,
        AuditCommand::Find { of, to, page } => search(context, &of, to, &page).await,
        AuditCommand::WhoSaw { person, page } => who_saw(context, person, &page).await,
        AuditCommand::Report(command) => accesses::run(context, command).await,
        AuditCommand::Prove { revision, since } => prove(context, revision, since).await,
        AuditCommand::Export(args) => file::export(context, &args).await,
        AuditCommand::Verify { file, keys } => file::verify(context, &file, &keys),
    }
}

/// Prints every server's journal head. Succeeds if every server returns a validly signed head and
/// all heads at the same revision match.
async fn print_heads(context: &Context, revision: Option<u64>) -> Result<Exit, CommandError> {
    let request = v1::GetHeadRequest { revision };
    let responses = context.session.broadcast(call!(AuditServiceClient::get_head, request)).await;
    let results: Vec<(&str, Result<v1::SignedHead, String>)> = responses
        .iter()
        .map(|(address, response)| {
            let describe = |error: &ClientError| error.summary().into_language(context.language);
            let head = response.as_ref().map(|response| response.head.clone().unwrap_or_default());
            (address.as_str(), head.map_err(describe))
        })
        .collect();
    let mut heads: Vec<SignedHead> = Vec::new();
    let rows: Vec<_> = results
        .iter()
        .map(|(address, head)| {
            let verified = head.as_ref().map(|head| {
                let signed = verified_head(head);
                let is_valid = signed.is_some();
                heads.extend(signed);
                (head, is_valid)
            });
            tables::head(address, verified.map_err(String::as_str))
        })
        .collect();
    context.print_table(&tables::HEAD, &rows)?;
    let is_consistent = heads.len() == responses.len() && heads_agree(&heads);
    Ok(if is_consistent { Exit::Success } else { Exit::Other })
}

/// Returns whether all heads at the same revision match.
fn heads_agree(heads: &[SignedHead]) -> bool {
    heads.iter().all(|one| {
        heads.iter().all(|other| {
            let one = &one.head;
            let other = &other.head;
            one.revision != other.revision
                || (one.chain, one.root, one.events) == (other.chain, other.root, other.events)
        })
    })
}

async fn who_saw(context: &Context, person: Uuid, page: &PageArgs) -> Result<Exit, CommandError> {
    let request = v1::WhoSawRequest {
        person: Bytes::copy_from_slice(person.as_bytes()),
        page_size: page.page_size.min(client::limits::HISTORY_PAGE_MAX),
        page_token: page.page_token.clone(),
        author: context.session.author(),
        institution_code: context.session.institution(),
    };
    let response = request!(context, read, AuditServiceClient::who_saw, request)?;
    context.print_all(&tables::ACCESS, &response.events, tables::access)?;
    context.print_list_footer(response.events.len(), response.next_page_token);
    context.print_retention(response.first_revision);
    Ok(Exit::Success)
}

async fn search(
    context: &Context,
    filter: &EventFilter,
    last: Option<u64>,
    page: &PageArgs,
) -> Result<Exit, CommandError> {
    let facility =
        filter.facility.map(|clues| Of::Facility(Name::Facility(clues.as_str()).to_string()));
    let request = v1::SearchEventsRequest {
        of: facility.or(filter.by.map(Of::Staff)).or(Some(Of::Withdrawals(filter.withdrawals))),
        last,
        page_size: page.page_size.min(client::limits::HISTORY_PAGE_MAX),
        page_token: page.page_token.clone(),
        author: context.session.author(),
    };
    let response = request!(context, read, AuditServiceClient::search_events, request)?;
    context.print_all(&tables::EVENT, &response.events, |event| tables::event(event, ""))?;
    context.print_list_footer(response.events.len(), response.next_page_token);
    context.print_retention(response.first_revision);
    Ok(Exit::Success)
}

async fn prove(context: &Context, revision: u64, since: Option<u64>) -> Result<Exit, CommandError> {
    let request = v1::ProveRequest { revision, since_revision: since };
    let proof = request!(context, read, AuditServiceClient::prove, request)?;
    let is_valid = verify(&proof, revision, since);
    context.print_record(&tables::PROOF, &tables::proof(&proof, is_valid))?;
    Ok(if is_valid { Exit::Success } else { Exit::Other })
}
