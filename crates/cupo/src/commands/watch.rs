//! `cupo watch`.

use super::{Context, Failure};
use crate::messages::Notice;
use clap::Args;
use client::{Asked, ClientError, call, limits};
use errors::Exit;
use i18n::say;
use i18n::t;
use input::values;
use ledger::model::Clues;
use output::Printer;
use output::tables;
use std::io::{BufWriter, Stdout};
use tonic::Streaming;
use wire::v1::capacity_service_client::CapacityServiceClient;
use wire::v1::cluster_service_client::ClusterServiceClient;
use wire::v1::{
    Event, WatchCapacityRequest, WatchCapacityResponse, WatchRequest, WatchResponse,
    watch_capacity_response, watch_response,
};

/// Arguments of `cupo watch`.
#[derive(Clone, Debug, Args)]
pub struct Watch {
    #[arg(long, value_name = "N", help = say(t!("help-revision-after")))]
    pub after_revision: Option<u64>,
    #[arg(long, value_parser = values::clues, value_name = "CLUES",
        help = say(t!("help-facility")))]
    pub facility: Option<Clues>,
}

/// One message of a watch stream.
enum Step {
    /// The events up to this revision.
    Happened(Vec<Event>, u64),
    /// No events up to this revision.
    Nothing(u64),
}

/// Streams all events.
///
/// # Errors
/// Fails if the watch cannot be opened or ends with a permanent error.
pub async fn everything(context: &Context, wanted: &Watch) -> Result<Exit, Failure> {
    let facility = wanted.facility.map(|clues| format!("facilities/{clues}")).unwrap_or_default();
    let open = |after| {
        let facility = facility.clone();
        async move {
            let request = WatchRequest { resume_after_revision: after, facility };
            context.session.read(call!(ClusterServiceClient::watch, request, endless)).await
        }
    };
    let step = |message: WatchResponse| match message.message {
        Some(watch_response::Message::Events(events)) => {
            Some(Step::Happened(events.events, events.revision))
        }
        Some(watch_response::Message::Bookmark(mark)) => Some(Step::Nothing(mark.revision)),
        None => None,
    };
    follow(context, wanted.after_revision, "", open, step).await
}

/// Streams a facility's capacity changes. Without a starting revision, first prints the current
/// capacities.
///
/// # Errors
/// Fails if the watch cannot be opened or ends with a permanent error.
pub async fn capacity(
    context: &Context,
    clues: Clues,
    after: Option<u64>,
) -> Result<Exit, Failure> {
    let facility = context.facility(clues).await?;
    let (facility, zone) = (facility.name, facility.time_zone);
    let open = |after| {
        let facility = facility.clone();
        async move {
            let request = WatchCapacityRequest { resume_after_revision: after, facility };
            context
                .session
                .read(call!(CapacityServiceClient::watch_capacity, request, endless))
                .await
        }
    };
    let step = |message: WatchCapacityResponse| match message.message? {
        watch_capacity_response::Message::Current(current) => {
            let now = tables::now();
            let rows = current.capacities.iter().map(|beds| tables::capacity(beds, now));
            let shown = context.records(&tables::CAPACITY, &rows.collect::<Vec<_>>());
            shown.ok().filter(|()| current.complete).map(|()| Step::Nothing(current.revision))
        }
        watch_capacity_response::Message::Events(events) => {
            Some(Step::Happened(events.events, events.revision))
        }
        watch_capacity_response::Message::Bookmark(mark) => Some(Step::Nothing(mark.revision)),
    };
    follow(context, after, &zone, open, step).await
}

/// Prints a watch stream, reconnecting to another server when it breaks, until interrupted or
/// permanently rejected.
async fn follow<M, A>(
    context: &Context,
    mut after: Option<u64>,
    zone: &str,
    open: impl Fn(Option<u64>) -> A,
    step: impl Fn(M) -> Option<Step>,
) -> Result<Exit, Failure>
where
    A: Future<Output = Result<Streaming<M>, ClientError>>,
{
    let mut printer = context.printer();
    printer.header(&tables::EVENT)?;
    let end = tokio::signal::ctrl_c();
    tokio::pin!(end);
    loop {
        let mut stream = tokio::select! {
            opened = open(after) => match (opened, after) {
                (Ok(stream), _) => stream,
                (Err(error), Some(after)) => return Err(ahead(context, after, error).await.into()),
                (Err(error), None) => return Err(error.into()),
            },
            _ = &mut end => return Ok(Exit::Done),
        };
        Notice::Watching { revision: after }.tell(context.language);
        loop {
            let message = tokio::select! {
                message = stream.message() => message,
                _ = &mut end => return Ok(Exit::Done),
            };
            match message {
                Ok(Some(message)) => {
                    if let Some(seen) = show(&mut printer, step(message), zone)? {
                        after = Some(seen);
                    }
                }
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

/// Explains a timeout. Servers wait for a revision that they have not reached, so if none has
/// reached it, reports that instead.
async fn ahead(context: &Context, revision: u64, error: ClientError) -> ClientError {
    if !matches!(error, ClientError::Late { .. }) {
        return error;
    }
    let statuses = context.session.glance_all(Asked::status).await;
    let told = statuses.iter().filter_map(|(_, status)| Some(status.as_ref().ok()?.revision));
    match told.max() {
        Some(newest) if newest < revision => {
            ClientError::Ahead { revision, newest, request: context.session.request_id() }
        }
        _ => error,
    }
}

/// Prints an update and returns the revision that it reaches.
fn show(
    printer: &mut Printer<BufWriter<Stdout>>,
    step: Option<Step>,
    zone: &str,
) -> Result<Option<u64>, Failure> {
    match step {
        None => Ok(None),
        Some(Step::Nothing(revision)) => Ok(Some(revision)),
        Some(Step::Happened(events, revision)) => {
            for event in &events {
                printer.line(&tables::EVENT, &tables::event(event, zone))?;
            }
            Ok(Some(revision))
        }
    }
}
