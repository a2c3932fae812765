//! Transcodes one JSON call to an in-process gRPC call and back. Headers and connection information
//! are passed along, so admission and services see the same call.

use super::paths::Found;
use super::{HttpServer, events, idempotency, read, refusal, write};
use crate::admission::{Proof, ProofSlot, timeout};
use crate::errors::Complaint;
use crate::language;
use crate::limits::{EVENTS_LENGTH_MAX, JSON_BYTES_MAX, WAY_BACK_MAX, WAY_BACK_SHARE};
use crate::state::Edge;
use futures::stream;
use http_body_util::{BodyExt, LengthLimitError, Limited};
use i18n::t;
use percent_encoding::percent_decode_str;
use prost::Message;
use prost::bytes::{Buf, BufMut, Bytes};
use prost_reflect::{DynamicMessage, MethodDescriptor};
use replica::Instant;
use serde_json::Value as Json;
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use tonic::body::Body;
use tonic::client::Grpc;
use tonic::codec::{Codec, DecodeBuf, Decoder, EncodeBuf, Encoder};
use tonic::codegen::http::{HeaderMap, HeaderValue, Request, Response, Version, header};
use tonic::metadata::MetadataMap;
use tonic::{Request as Call, Status};
use wire::v1::ErrorReason;
use wire::{FieldError, Problem};

/// A pass-through codec for encoded messages. An invalid request fails when the service reads it,
/// after admission.
#[derive(Default)]
struct Raw;

impl Codec for Raw {
    type Encode = Result<Bytes, Status>;
    type Decode = Bytes;
    type Encoder = Self;
    type Decoder = Self;

    fn encoder(&mut self) -> Self {
        Self
    }

    fn decoder(&mut self) -> Self {
        Self
    }
}

impl Encoder for Raw {
    type Item = Result<Bytes, Status>;
    type Error = Status;

    fn encode(&mut self, message: Self::Item, to: &mut EncodeBuf<'_>) -> Result<(), Status> {
        to.put(message?);
        Ok(())
    }
}

impl Decoder for Raw {
    type Item = Bytes;
    type Error = Status;

    fn decode(&mut self, from: &mut DecodeBuf<'_>) -> Result<Option<Bytes>, Status> {
        Ok(Some(from.copy_to_bytes(from.remaining())))
    }
}

/// A JSON request whose body is not yet read.
struct Asked {
    rpc: MethodDescriptor,
    /// The path variables, by field.
    values: Vec<(String, String)>,
    /// The query string, applied on top of any body.
    query: String,
    body: Option<Body>,
    /// The body's `Content-Length`; 0 if there is none.
    length: u64,
    /// The `Idempotency-Key`.
    key: Option<HeaderValue>,
    /// The caller, once the request is admitted.
    caller: ProofSlot,
    /// The `Last-Event-ID`.
    seen: Option<String>,
}

/// Handles a request that matches an HTTP binding.
pub(super) async fn answer(
    server: &HttpServer,
    found: Found<'_>,
    request: Request<Body>,
) -> Response<axum::body::Body> {
    let (mut parts, body) = request.into_parts();
    let text = |name: &str| Some(parts.headers.get(name)?.to_str().ok()?.to_owned());
    let language = language::asked(text("accept-language").as_deref());
    // Time out slightly before the transport does, so that the error is sent as JSON.
    let limit = text("grpc-timeout").and_then(|length| timeout(&length));
    let limit = limit.map(|length| length - WAY_BACK_MAX.min(length / WAY_BACK_SHARE) / 2);
    let binding = found.binding;
    let asked = Asked {
        rpc: binding.rpc.clone(),
        values: found.values.into_iter().map(|(field, value)| (field.to_owned(), value)).collect(),
        query: parts.uri.query().unwrap_or_default().to_owned(),
        body: binding.has_body.then_some(body),
        length: text("content-length").and_then(|length| length.parse().ok()).unwrap_or(0),
        key: parts.headers.get("idempotency-key").cloned(),
        caller: ProofSlot::default(),
        seen: text("last-event-id").filter(|id| !id.is_empty()),
    };
    // HTTP/2 has keep-alive pings to detect dead readers, so its streams need no time limit.
    let length_max =
        if parts.version < Version::HTTP_2 { EVENTS_LENGTH_MAX } else { Duration::MAX };
    parts.extensions.insert(Arc::clone(&asked.caller));
    let edge = Arc::clone(&server.edge);
    // Keep the parse error, because the transport would replace it with its own.
    let unread = Arc::new(OnceLock::new());
    let why = Arc::clone(&unread);
    let message = stream::once(async move {
        let read = asked.read(&edge).await.map_err(|complaint| complaint.status(language));
        read.inspect_err(|status| drop(why.set(status.clone())))
    });
    for name in [header::CONTENT_LENGTH, header::TRANSFER_ENCODING, header::CONNECTION] {
        parts.headers.remove(name);
    }
    parts.headers.remove("grpc-encoding");
    // An empty `Authorization` header means no token.
    if parts.headers.get(header::AUTHORIZATION).is_some_and(HeaderValue::is_empty) {
        parts.headers.remove(header::AUTHORIZATION);
    }
    let metadata = MetadataMap::from_headers(parts.headers);
    let call = Call::from_parts(metadata, parts.extensions, message);
    let answering = tokio::time::timeout(limit.unwrap_or(Duration::MAX), async {
        let mut grpc = Grpc::new(server.routes.clone()).max_decoding_message_size(usize::MAX);
        if binding.rpc.is_server_streaming() {
            let opened = grpc.streaming(call, binding.path.clone(), Raw).await?;
            return Ok(events::answer(&binding.rpc, opened.into_inner(), length_max));
        }
        let (metadata, message, _) =
            grpc.client_streaming(call, binding.path.clone(), Raw).await?.into_parts();
        told(&binding.rpc, message, &metadata.into_headers())
    });
    let late = || Err(Complaint::from(ErrorReason::OutcomeUnknown).status(language));
    let answered = answering.await.unwrap_or_else(|_| late());
    answered.unwrap_or_else(|status| refusal::answer(unread.get().unwrap_or(&status)))
}

/// Converts a response and its `x-cupo-` headers to a JSON response.
fn told(
    rpc: &MethodDescriptor,
    message: Bytes,
    said: &HeaderMap,
) -> Result<Response<axum::body::Body>, Status> {
    let message = DynamicMessage::decode(rpc.output(), message);
    let message = message.map_err(|error| Status::internal(error.to_string()))?;
    let mut answer = super::json(&write::Told(&message));
    let ours = said.iter().filter(|(name, _)| name.as_str().starts_with("x-cupo-"));
    answer.headers_mut().extend(ours.map(|(name, value)| (name.clone(), value.clone())));
    Ok(answer)
}

impl Asked {
    async fn read(self, edge: &Edge) -> Result<Bytes, Complaint> {
        let Self { rpc, values, query, body, length, key, caller, seen } = self;
        let kind = rpc.input();
        let mut message = match body {
            Some(_) if length > JSON_BYTES_MAX as u64 => {
                return Err(Complaint::message_too_large(JSON_BYTES_MAX));
            }
            Some(body) => {
                let body = tokio::time::timeout(edge.settings.deadline_max, collect(body)).await;
                read::message(&kind, &parsed(&body.map_err(|_| ErrorReason::TooLate)??)?)?
            }
            None => DynamicMessage::new(kind.clone()),
        };
        for (name, value) in pairs(&query) {
            read::put_text(&mut message, &name, &value)?;
        }
        for (field, value) in &values {
            read::put_path(&mut message, field, value)?;
        }
        if let Some(seen) = &seen {
            events::resume(&mut message, seen)?;
        }
        let changes = kind.get_field_by_name("request_id").is_some();
        if changes && !values.iter().any(|(field, _)| field == "request_id") {
            let caller = caller.get().copied().unwrap_or(Proof::Nothing);
            identify(edge, &mut message, caller, key).await?;
        }
        Ok(message.encode_to_vec().into())
    }
}

/// Sets a change's request id: from its idempotency key, or else its own, or else a new one.
async fn identify(
    edge: &Edge,
    message: &mut DynamicMessage,
    caller: Proof,
    key: Option<HeaderValue>,
) -> Result<(), Complaint> {
    let id = match key {
        Some(key) => {
            let until = Instant::now() + edge.settings.deadline_default;
            idempotency::request_id(edge, caller, key.as_bytes(), until).await?
        }
        None if message.has_field_by_name("request_id") => return Ok(()),
        None => uuid::Uuid::now_v7(),
    };
    Ok(read::put_path(message, "request_id", &id.to_string())?)
}

/// Reads the whole body, up to the size limit.
async fn collect(body: Body) -> Result<Bytes, Complaint> {
    let collected = Limited::new(body, JSON_BYTES_MAX).collect().await;
    collected.map(http_body_util::Collected::to_bytes).map_err(|error| {
        if error.is::<LengthLimitError>() {
            return Complaint::message_too_large(JSON_BYTES_MAX);
        }
        let cut = t!("api-cut-off");
        FieldError::new("body", Problem::Json(cut.into())).into()
    })
}

/// Parses the body as JSON. An empty body is an empty object.
fn parsed(body: &[u8]) -> Result<Json, FieldError> {
    if body.iter().all(u8::is_ascii_whitespace) {
        return Ok(Json::Object(serde_json::Map::new()));
    }
    serde_json::from_slice(body).map_err(|error| {
        let (line, column) = (error.line(), error.column());
        let texts = t!("api-no-json-line-column", line, column);
        FieldError::new("body", Problem::Json(texts))
    })
}

/// Returns the decoded names and values of a query string.
fn pairs(query: &str) -> impl Iterator<Item = (String, String)> {
    let text = |part: &str| {
        let spaced = part.replace('+', " ");
        percent_decode_str(&spaced).decode_utf8_lossy().into_owned()
    };
    let pairs = query.split('&').filter(|pair| !pair.is_empty());
    pairs.map(move |pair| {
        let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
        (text(name), text(value))
    })
}
