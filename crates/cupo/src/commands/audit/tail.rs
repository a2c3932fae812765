//! `cupo audit tail`: streams events from the journal. If a server fails, resumes on another after
//! the last event shown.

use crate::commands::options::fields::{facility_name_or_empty, person_bytes};
use crate::commands::{CommandError, Context};
use api::v1::audit_service_client::AuditServiceClient;
use api::v1::{Author, TailEventsRequest, TailEventsResponse};
use clap::Args;
use client::limits;
use errors::Exit;
use i18n::{localize, t};
use input::values;
use ledger::model::Clues;
use output::tables;
use tonic::Streaming;
use uuid::Uuid;

/// Arguments of `cupo audit tail`.
#[derive(Clone, Debug, Args)]
pub struct TailArgs {
    #[arg(long, default_value_t = 0, hide_default_value = true, value_name = "N",
        help = localize(t!("help-start-revision")))]
    pub from: u64,
    #[arg(short, long, help = localize(t!("help-audit-tail-follow")))]
    pub follow: bool,
    #[arg(long, value_parser = values::parse_clues, value_name = "CLUES",
        help = localize(t!("help-only-this-facility")))]
    pub facility: Option<Clues>,
    #[arg(long, value_parser = values::parse_person_id, value_name = "UUID",
        help = localize(t!("help-audit-tail-person")))]
    pub person: Option<Uuid>,
    #[arg(long, value_parser = values::author, value_name = "ROLE:N",
        help = localize(t!("help-audit-tail-by")))]
    pub by: Option<Author>,
}

/// Prints journal events, and with `--follow` waits for new ones.
///
/// # Errors
/// Fails if the stream cannot be opened or ends with a permanent error.
pub async fn run(context: &Context, args: &TailArgs) -> Result<Exit, CommandError> {
    let mut request = TailEventsRequest {
        first: args.from.max(1),
        follow: args.follow,
        facility: facility_name_or_empty(args.facility),
        person: person_bytes(args.person),
        author: args.by,
        asked_by: context.session.author(),
        institution_code: context.session.institution(),
    };
    let mut printer = context.printer();
    printer.print_header(&tables::EVENT)?;
    let interrupt = tokio::signal::ctrl_c();
    tokio::pin!(interrupt);
    loop {
        let open = client::stream!(AuditServiceClient::tail_events, request);
        let mut stream: Streaming<TailEventsResponse> = context.session.open_stream(open).await?;
        loop {
            let message = tokio::select! {
                message = stream.message() => message,
                _ = &mut interrupt => return Ok(Exit::Success),
            };
            match message {
                Ok(Some(response)) => {
                    for event in &response.events {
                        printer.print_streamed_row(&tables::EVENT, &tables::event(event, ""))?;
                    }
                    request.first = response.revision + 1;
                }
                Ok(None) if !args.follow => return Ok(Exit::Success),
                Ok(None) => break,
                Err(status) => match context.session.stream_error(status) {
                    error if error.is_transient() => break,
                    error => return Err(error.into()),
                },
            }
        }
        context.session.rotate_server();
        tokio::time::sleep(limits::RETRY_PAUSE).await;
    }
}
