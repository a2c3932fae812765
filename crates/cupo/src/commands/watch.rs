//! `cupo watch`.

use super::options::fields::facility_name_or_empty;
use super::{CommandError, Context};
use api::v1::capacity_service_client::CapacityServiceClient;
use api::v1::cluster_service_client::ClusterServiceClient;
use api::v1::{
    Event, WatchCapacityRequest, WatchCapacityResponse, WatchRequest, WatchResponse,
    watch_capacity_response, watch_response,
};
use clap::Args;
use client::{Attempt, ClientError, limits};
use errors::Exit;
use i18n::{localize, t};
use input::values;
use ledger::model::Clues;
use output::{Printer, tables};
use std::io::{BufWriter, Stdout};
use tonic::Streaming;

/// Arguments of `cupo watch`.
#[derive(Clone, Debug, Args)]
pub struct Watch {
    #[arg(long, value_name = "N", help = localize(t!("help-start-after-revision")))]
    pub after_revision: Option<u64>,
    #[arg(long, value_parser = values::parse_clues, value_name = "CLUES",
        help = localize(t!("help-only-this-facility")))]
    pub facility: Option<Clues>,
}

/// One message of a watch stream.
enum WatchUpdate {
    /// New events, and the revision up to which they are complete.
    Events(Vec<Event>, u64),
    /// A progress marker: there are no new events up to this revision.
    Bookmark(u64),
}

/// Streams all events.
///
/// # Errors
/// Fails if the watch cannot be opened or ends with a permanent error.
pub async fn run(context: &Context, args: &Watch) -> Result<Exit, CommandError> {
    let facility = facility_name_or_empty(args.facility);
    let open = |after| {
        let facility = facility.clone();
        async move {
            let request = WatchRequest { resume_after_revision: after, facility };
            let watch = client::stream!(ClusterServiceClient::watch, request);
            context.session.open_stream(watch).await
        }
    };
    let update = |message: WatchResponse| match message.message {
        Some(watch_response::Message::Events(events)) => {
            Some(WatchUpdate::Events(events.events, events.revision))
        }
        Some(watch_response::Message::Bookmark(bookmark)) => {
            Some(WatchUpdate::Bookmark(bookmark.revision))
        }
        None => None,
    };
    follow(context, args.after_revision, "", open, update).await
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
) -> Result<Exit, CommandError> {
    let facility = context.get_facility(clues).await?;
    let zone = facility.time_zone;
    let facility = facility.name;
    let open = |after| {
        let facility = facility.clone();
        async move {
            let request = WatchCapacityRequest { resume_after_revision: after, facility };
            let watch = client::stream!(CapacityServiceClient::watch_capacity, request);
            context.session.open_stream(watch).await
        }
    };
    let update = |message: WatchCapacityResponse| match message.message? {
        watch_capacity_response::Message::Current(current) => {
            let now = tables::now();
            let rows = current.capacities.iter().map(|beds| tables::capacity(beds, now));
            let printed = context.print_table(&tables::CAPACITY, &rows.collect::<Vec<_>>());
            (printed.is_ok() && current.complete).then_some(WatchUpdate::Bookmark(current.revision))
        }
        watch_capacity_response::Message::Events(events) => {
            Some(WatchUpdate::Events(events.events, events.revision))
        }
        watch_capacity_response::Message::Bookmark(bookmark) => {
            Some(WatchUpdate::Bookmark(bookmark.revision))
        }
    };
    follow(context, after, &zone, open, update).await
}

/// Prints a watch stream, reconnecting to another server when it breaks, until interrupted or
/// permanently rejected.
async fn follow<M, A>(
    context: &Context,
    mut after: Option<u64>,
    zone: &str,
    open: impl Fn(Option<u64>) -> A,
    update: impl Fn(M) -> Option<WatchUpdate>,
) -> Result<Exit, CommandError>
where
    A: Future<Output = Result<Streaming<M>, ClientError>>,
{
    let mut printer = context.printer();
    printer.print_header(&tables::EVENT)?;
    let interrupt = tokio::signal::ctrl_c();
    tokio::pin!(interrupt);
    loop {
        let mut stream = tokio::select! {
            opened = open(after) => match (opened, after) {
                (Ok(stream), _) => stream,
                (Err(error), Some(after)) => {
                    return Err(explain_timeout(context, after, error).await.into())
                }
                (Err(error), None) => return Err(error.into()),
            },
            _ = &mut interrupt => return Ok(Exit::Success),
        };
        context.print_notice(match after {
            None => t!("notice-watching-events").into(),
            Some(revision) => t!("notice-watching-from-revision", revision),
        });
        loop {
            let message = tokio::select! {
                message = stream.message() => message,
                _ = &mut interrupt => return Ok(Exit::Success),
            };
            match message {
                Ok(Some(message)) => {
                    after = show(&mut printer, update(message), zone)?.or(after);
                }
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

/// Refines the error of a watch that timed out while opening. A server waits until it reaches the
/// requested revision, so if no server has reached it, returns `RevisionAhead` instead of the
/// timeout.
async fn explain_timeout(context: &Context, revision: u64, error: ClientError) -> ClientError {
    if !matches!(error, ClientError::Timeout { .. }) {
        return error;
    }
    let statuses = context.session.probe_all(Attempt::status).await;
    let revisions = statuses.iter().filter_map(|(_, status)| Some(status.as_ref().ok()?.revision));
    match revisions.max() {
        Some(newest) if newest < revision => {
            ClientError::RevisionAhead { revision, newest, request: context.session.request_id() }
        }
        _ => error,
    }
}

/// Prints the events of a watch update, and returns the revision that the stream has now reached.
fn show(
    printer: &mut Printer<BufWriter<Stdout>>,
    update: Option<WatchUpdate>,
    zone: &str,
) -> Result<Option<u64>, CommandError> {
    match update {
        None => Ok(None),
        Some(WatchUpdate::Bookmark(revision)) => Ok(Some(revision)),
        Some(WatchUpdate::Events(events, revision)) => {
            for event in &events {
                printer.print_streamed_row(&tables::EVENT, &tables::event(event, zone))?;
            }
            Ok(Some(revision))
        }
    }
}
