//! `cupo audit tail`: streams events from the journal. If a server fails, resumes on another after
//! the last event shown.

use crate::commands::{Context, Failure};
use bytes::Bytes;
use clap::Args;
use client::{call, limits};
use errors::Exit;
use i18n::say;
use i18n::t;
use input::values;
use ledger::model::Clues;
use output::tables;
use tonic::Streaming;
use uuid::Uuid;
use wire::v1::audit_service_client::AuditServiceClient;
use wire::v1::{Author, TailEventsRequest, TailEventsResponse};

/// Arguments of `cupo audit tail`.
#[derive(Clone, Debug, Args)]
pub struct AuditTail {
    #[arg(long, default_value_t = 0, hide_default_value = true, value_name = "N",
        help = say(t!("help-revision-default")))]
    pub from: u64,
    #[arg(short, long, help = say(t!("help-audit-tail-follow")))]
    pub follow: bool,
    #[arg(long, value_parser = values::clues, value_name = "CLUES",
        help = say(t!("help-facility")))]
    pub facility: Option<Clues>,
    #[arg(long, value_parser = values::person, value_name = "UUID",
        help = say(t!("help-audit-tail-person")))]
    pub person: Option<Uuid>,
    #[arg(long, value_parser = values::author, value_name = "ROLE:N",
        help = say(t!("help-audit-tail-by")))]
    pub by: Option<Author>,
}

/// Prints journal events, and with `--follow` waits for new ones.
///
/// # Errors
/// Fails if the stream cannot be opened or ends with a permanent error.
pub async fn run(context: &Context, wanted: &AuditTail) -> Result<Exit, Failure> {
    let mut request = TailEventsRequest {
        first: wanted.from.max(1),
        follow: wanted.follow,
        facility: wanted.facility.map(|clues| format!("facilities/{clues}")).unwrap_or_default(),
        person: wanted.person.map(|id| Bytes::copy_from_slice(id.as_bytes())).unwrap_or_default(),
        author: wanted.by,
        asked_by: context.session.author(),
        institution_code: context.session.institution(),
    };
    let mut printer = context.printer();
    printer.header(&tables::EVENT)?;
    let end = tokio::signal::ctrl_c();
    tokio::pin!(end);
    loop {
        let open = call!(AuditServiceClient::tail_events, request, endless);
        let mut stream: Streaming<TailEventsResponse> = context.session.read(open).await?;
        loop {
            let message = tokio::select! {
                message = stream.message() => message,
                _ = &mut end => return Ok(Exit::Done),
            };
            match message {
                Ok(Some(told)) => {
                    for event in &told.events {
                        printer.line(&tables::EVENT, &tables::event(event, ""))?;
                    }
                    request.first = told.revision + 1;
                }
                Ok(None) if !wanted.follow => return Ok(Exit::Done),
                Ok(None) => break,
                Err(status) => {
                    let error = context.session.cut(status);
                    if !error.is_transient() {
                        return Err(error.into());
                    }
                    break;
                }
            }
        }
        context.session.leave();
        tokio::time::sleep(limits::RETRY_PAUSE).await;
    }
}
