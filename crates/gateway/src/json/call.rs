//! Transcodes one JSON call to an in-process gRPC call and back. Headers and connection information
//! are passed along, so admission and services see the same call.

use super::paths::RouteMatch;
use super::{HttpServer, error, events, idempotency, read, write};
use crate::access::Authentication;
use crate::admission::{AuthenticationSlot, parse_grpc_timeout};
use crate::errors::ApiError;
use crate::language;
use crate::limits::{
    EVENT_STREAM_DURATION_MAX, JSON_BYTES_MAX, RESPONSE_MARGIN_DIVISOR, RESPONSE_MARGIN_MAX,
};
use crate::state::GatewayState;
use api::v1::ErrorReason;
use api::{FieldError, Problem};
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
use tonic::codegen::http::{HeaderMap, HeaderValue, Method, Request, Response, Version, header};
use tonic::metadata::MetadataMap;
use tonic::{Request as Call, Status};

/// The headers that would change what a request does, and that no route applies.
const UNSUPPORTED_HEADERS: [&str; 5] =
    ["If-Match", "If-None-Match", "If-None-Exist", "If-Unmodified-Since", "X-HTTP-Method-Override"];

/// A gRPC codec that passes encoded messages through unchanged. An invalid request therefore fails
/// only when the service decodes it, after admission control.
#[derive(Default)]
struct RawCodec;

impl Codec for RawCodec {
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

impl Encoder for RawCodec {
    type Item = Result<Bytes, Status>;
    type Error = Status;

    fn encode(&mut self, message: Self::Item, to: &mut EncodeBuf<'_>) -> Result<(), Status> {
        to.put(message?);
        Ok(())
    }
}

impl Decoder for RawCodec {
    type Item = Bytes;
    type Error = Status;

    fn decode(&mut self, from: &mut DecodeBuf<'_>) -> Result<Option<Bytes>, Status> {
        Ok(Some(from.copy_to_bytes(from.remaining())))
    }
}

/// A JSON request whose body is not yet read.
struct JsonRequest {
    rpc: MethodDescriptor,
    /// The path variables, by field.
    path_variables: Vec<(String, String)>,
    /// The query string. Its parameters set request fields in addition to those in the body.
    query: String,
    body: Body,
    /// Whether the route reads fields from the body.
    takes_body: bool,
    /// The body's `Content-Length`; 0 if there is none.
    length: u64,
    /// The value of the `Idempotency-Key` header.
    idempotency_key: Option<HeaderValue>,
    /// The slot in which the admission layer stores how the caller was authenticated. It is empty
    /// until the request is admitted.
    caller: AuthenticationSlot,
    /// The value of the `Last-Event-ID` header.
    last_event_id: Option<String>,
}

/// Handles a request that matches an HTTP binding.
pub(super) async fn handle(
    server: &HttpServer,
    route: RouteMatch<'_>,
    request: Request<Body>,
) -> Response<axum::body::Body> {
    let (mut parts, body) = request.into_parts();
    let text = |name: &str| Some(parts.headers.get(name)?.to_str().ok()?.to_owned());
    let language = language::negotiate(text("accept-language").as_deref());
    if let Err(invalid) = check_headers(&parts.method, &parts.headers) {
        return error::response_for(&ApiError::from(invalid).status(language));
    }
    let limit = time_limit(&parts.headers);
    let binding = route.binding;
    let variables = route.path_variables.into_iter();
    let json_request = JsonRequest {
        rpc: binding.rpc.clone(),
        path_variables: variables.map(|(field, value)| (field.to_owned(), value)).collect(),
        query: parts.uri.query().unwrap_or_default().to_owned(),
        body,
        takes_body: binding.has_body,
        length: text("content-length").and_then(|length| length.parse().ok()).unwrap_or(0),
        idempotency_key: parts.headers.get("idempotency-key").cloned(),
        caller: AuthenticationSlot::default(),
        last_event_id: text("last-event-id").filter(|id| !id.is_empty()),
    };
    // HTTP/2 has keep-alive pings to detect dead readers, so its streams need no time limit.
    let length_max =
        if parts.version < Version::HTTP_2 { EVENT_STREAM_DURATION_MAX } else { Duration::MAX };
    parts.extensions.insert(Arc::clone(&json_request.caller));
    let gateway = Arc::clone(&server.gateway);
    // Keep the parse error, because the transport would replace it with its own.
    let parse_error = Arc::new(OnceLock::new());
    let error_slot = Arc::clone(&parse_error);
    let message = stream::once(async move {
        let read = json_request.read(&gateway).await.map_err(|error| error.status(language));
        read.inspect_err(|status| drop(error_slot.set(status.clone())))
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
    let pending = tokio::time::timeout(limit, async {
        let mut grpc = Grpc::new(server.routes.clone()).max_decoding_message_size(usize::MAX);
        if binding.rpc.is_server_streaming() {
            let opened = grpc.streaming(call, binding.path.clone(), RawCodec).await?;
            return Ok(events::event_stream_response(
                &binding.rpc,
                opened.into_inner(),
                length_max,
            ));
        }
        let (metadata, message, _) =
            grpc.client_streaming(call, binding.path.clone(), RawCodec).await?.into_parts();
        json_response(&binding.rpc, message, &metadata.into_headers())
    });
    let timed_out = || Err(ApiError::from(ErrorReason::OutcomeUnknown).status(language));
    let result = pending.await.unwrap_or_else(|_| timed_out());
    result.unwrap_or_else(|status| error::response_for(parse_error.get().unwrap_or(&status)))
}

/// Rejects a change with a header that would make it conditional, or with two idempotency keys.
fn check_headers(method: &Method, headers: &HeaderMap) -> Result<(), FieldError> {
    if method.is_safe() {
        return Ok(());
    }
    if let Some(name) = UNSUPPORTED_HEADERS.iter().find(|name| headers.contains_key(**name)) {
        let problem = Problem::MalformedValue(t!("api-header-not-supported").into());
        return Err(FieldError::new(name, problem));
    }
    if headers.get_all("idempotency-key").iter().count() > 1 {
        let problem = Problem::MalformedValue(t!(
            "api-expected-form",
            form = t!("api-expected-single-value")
        ));
        return Err(FieldError::new("Idempotency-Key", problem));
    }
    Ok(())
}

/// Returns how long a request may take. It times out slightly before the transport does, so that
/// the error is sent as JSON.
pub(super) fn time_limit(headers: &HeaderMap) -> Duration {
    let limit =
        headers.get("grpc-timeout").and_then(|text| parse_grpc_timeout(text.to_str().ok()?));
    limit.map_or(Duration::MAX, |length| {
        length - RESPONSE_MARGIN_MAX.min(length / RESPONSE_MARGIN_DIVISOR) / 2
    })
}

/// Converts a gRPC response message to a JSON response, and copies its `x-cupo-` headers.
fn json_response(
    rpc: &MethodDescriptor,
    message: Bytes,
    headers: &HeaderMap,
) -> Result<Response<axum::body::Body>, Status> {
    let message = DynamicMessage::decode(rpc.output(), message)
        .map_err(|error| Status::internal(error.to_string()))?;
    let mut response = super::serialize_response(&write::JsonMessage(&message));
    let cupo_headers = headers.iter().filter(|(name, _)| name.as_str().starts_with("x-cupo-"));
    response.headers_mut().extend(cupo_headers.map(|(name, value)| (name.clone(), value.clone())));
    Ok(response)
}

impl JsonRequest {
    async fn read(self, gateway: &GatewayState) -> Result<Bytes, ApiError> {
        let Self {
            rpc,
            path_variables,
            query,
            body,
            takes_body,
            length,
            idempotency_key,
            caller,
            last_event_id,
        } = self;
        let descriptor = rpc.input();
        if length > JSON_BYTES_MAX as u64 {
            return Err(ApiError::message_too_large(JSON_BYTES_MAX));
        }
        let body = tokio::time::timeout(gateway.settings.deadline_max, read_whole_body(body)).await;
        let body = parse_body(&body.map_err(|_| ErrorReason::TooLate)??)?;
        let mut message = if takes_body {
            read::parse_message(&descriptor, &body)?
        } else if body.is_null() || body.as_object().is_some_and(serde_json::Map::is_empty) {
            DynamicMessage::new(descriptor.clone())
        } else {
            let problem = Problem::MalformedValue(t!("api-body-not-allowed").into());
            return Err(FieldError::new("body", problem).into());
        };
        read::set_from_query(&mut message, &body, decode_query_pairs(&query))?;
        for (field, value) in &path_variables {
            read::set_from_path(&mut message, field, value)?;
        }
        if let Some(last_event_id) = &last_event_id {
            events::resume_after_event(&mut message, last_event_id)?;
        }
        let is_change = descriptor.get_field_by_name("request_id").is_some();
        if is_change && !path_variables.iter().any(|(field, _)| field == "request_id") {
            let caller = caller.get().copied().unwrap_or(Authentication::Anonymous);
            assign_request_id(gateway, &mut message, caller, idempotency_key).await?;
        }
        Ok(message.encode_to_vec().into())
    }
}

/// Sets the request ID of a request that changes state. The ID is derived from the idempotency key
/// if there is one. Otherwise the message keeps its own ID, or gets a new one if it has none.
async fn assign_request_id(
    gateway: &GatewayState,
    message: &mut DynamicMessage,
    caller: Authentication,
    key: Option<HeaderValue>,
) -> Result<(), ApiError> {
    let id = match key {
        Some(key) => {
            let deadline = Instant::now() + gateway.settings.deadline_default;
            idempotency::request_id(gateway, caller, key.as_bytes(), deadline).await?
        }
        None if message.has_field_by_name("request_id") => return Ok(()),
        None => uuid::Uuid::now_v7(),
    };
    Ok(read::set_from_path(message, "request_id", &id.to_string())?)
}

/// Reads the whole body, up to the size limit.
async fn read_whole_body(body: Body) -> Result<Bytes, ApiError> {
    let collected = Limited::new(body, JSON_BYTES_MAX).collect().await;
    collected.map(http_body_util::Collected::to_bytes).map_err(|error| {
        if error.is::<LengthLimitError>() {
            return ApiError::message_too_large(JSON_BYTES_MAX);
        }
        let truncated = t!("api-body-truncated");
        FieldError::new("body", Problem::MalformedValue(truncated.into())).into()
    })
}

/// Parses the body as JSON. An empty body is an empty object.
fn parse_body(body: &[u8]) -> Result<Json, FieldError> {
    if body.iter().all(u8::is_ascii_whitespace) {
        return Ok(Json::Object(serde_json::Map::new()));
    }
    super::parse_json(body).map_err(|error| {
        let line = error.line();
        let column = error.column();
        let texts = if error.is_data() {
            t!("api-repeated-key", line, column)
        } else {
            t!("api-invalid-json", line, column)
        };
        FieldError::new("body", Problem::MalformedValue(texts))
    })
}

/// Returns the decoded names and values of a query string.
fn decode_query_pairs(query: &str) -> impl Iterator<Item = (String, String)> {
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
