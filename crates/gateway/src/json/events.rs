//! Serves gRPC streams as server-sent events. An event's id is the revision up to which the stream
//! is complete, so a client that resumes with `Last-Event-ID` misses nothing. A stream that fails
//! ends with an event of type `error`.

use super::{error, read, write};
use api::FieldError;
use axum::response::IntoResponse;
use axum::response::sse::{Event, KeepAlive, Sse};
use futures::StreamExt;
use prost::bytes::Bytes;
use prost_reflect::{DynamicMessage, MethodDescriptor, Value};
use std::convert::Infallible;
use std::time::Duration;
use tonic::codegen::http::Response;
use tonic::{Status, Streaming};
use tonic_types::StatusExt;

/// Converts an RPC's stream to a response that lasts at most `length_max`.
pub(super) fn event_stream_response(
    rpc: &MethodDescriptor,
    messages: Streaming<Bytes>,
    length_max: Duration,
) -> Response<axum::body::Body> {
    let kind = rpc.output();
    let events = messages
        .map(move |message| {
            let decoded = message.and_then(|message| {
                let message = DynamicMessage::decode(kind.clone(), message);
                message.map_err(|error| Status::internal(error.to_string()))
            });
            Ok::<_, Infallible>(match decoded {
                Ok(message) => event(&message),
                Err(status) => error_event(&status),
            })
        })
        .take_until(Box::pin(tokio::time::sleep(length_max)));
    Sse::new(events).keep_alive(KeepAlive::default()).into_response()
}

fn event(message: &DynamicMessage) -> Event {
    let event = Event::default().data(super::to_json_text(&write::JsonMessage(message)));
    match completed_revision(message) {
        Some(revision) => event.id(revision.to_string()),
        None => event,
    }
}

/// Returns the error event that ends a stream.
fn error_event(status: &Status) -> Event {
    let event =
        Event::default().event("error").data(super::to_json_text(&error::error_body(status)));
    match status.get_details_retry_info().and_then(|info| info.retry_delay) {
        Some(after) => event.retry(after),
        None => event,
    }
}

/// Returns the revision up to which the client has all events once it receives `message`. The value
/// comes from the `completed_revision` field of the message or of a nested message. If a response
/// is split into several messages, only the last one has a revision.
fn completed_revision(message: &DynamicMessage) -> Option<u64> {
    let own_revision = |message: &DynamicMessage| {
        let is_part = |complete: &Value| complete.as_bool() == Some(false);
        if message.get_field_by_name("complete").is_some_and(|complete| is_part(&complete)) {
            return None;
        }
        message.get_field_by_name("revision")?.as_u64()
    };
    own_revision(message)
        .or_else(|| message.fields().find_map(|(_, value)| own_revision(value.as_message()?)))
}

/// Makes a stream request resume after the last event that the client received (`Last-Event-ID`).
/// This overrides any start position given in the URL.
pub(super) fn resume_after_event(
    message: &mut DynamicMessage,
    last_event_id: &str,
) -> Result<(), FieldError> {
    let has = |field| message.get_field_by_name(field).is_some();
    if has("resume_after_revision") {
        return read::set_from_text(message, "resume_after_revision", last_event_id);
    }
    if has("follow") {
        let next = last_event_id
            .parse::<u64>()
            .map(|last_event_id| last_event_id.saturating_add(1).to_string());
        return read::set_from_text(message, "first", next.as_deref().unwrap_or(last_event_id));
    }
    Ok(())
}
