//! The HTTP endpoint at which providers report deliveries and pass on patients' texts. Any node
//! serves it. A provider has no login: its channel authenticates each request.
//!
//! A receipt's message ID and a patient's reply both name their booking. The cluster therefore
//! needs no table of providers' message IDs, and no index from phones to people.

use super::notices::{Source, confirm, resend};
use super::pickups::Pickups;
use super::replies::Replies;
use super::results::Results;
use super::{opt_outs, transfers};
use crate::json::CallbackHandler;
use crate::limits::{CALLBACK_BYTES_MAX, CALLBACK_TIMEOUT};
use crate::state::GatewayState;
use axum::body::{Body, to_bytes};
use axum::response::{IntoResponse, Response};
use futures::future::BoxFuture;
use ledger::model::{CommitmentId, Provider, ReceiptStatus};
use ledger::operations::RecordReceipt;
use ledger::{Command, Operation, Outcome};
use notifications::Messenger;
use notifications::channels::{CALLBACK_PATH, Callback, CallbackError, Inbound};
use replica::Instant;
use std::sync::Arc;
use tonic::codegen::http::{Request, StatusCode, header};
use workers::limits::MESSAGE_POLL_INTERVAL;

/// Handles the providers' callbacks.
pub(crate) struct Callbacks {
    gateway: Arc<GatewayState>,
    replies: Replies,
}

impl CallbackHandler for Callbacks {
    fn handle(&self, request: Request<tonic::body::Body>) -> BoxFuture<'_, Response> {
        Box::pin(async move {
            let response = tokio::time::timeout(CALLBACK_TIMEOUT, self.respond(request)).await;
            response.unwrap_or_else(|_| {
                tracing::warn!("message callback timed out");
                (StatusCode::SERVICE_UNAVAILABLE, "timed out; retry").into_response()
            })
        })
    }
}

impl Callbacks {
    pub fn new(gateway: Arc<GatewayState>) -> Self {
        Self { replies: Replies::new(Arc::clone(&gateway)), gateway }
    }

    async fn respond(&self, request: Request<tonic::body::Body>) -> Response {
        if !self.gateway.replica.is_level_served() {
            return (StatusCode::SERVICE_UNAVAILABLE, "being upgraded; retry").into_response();
        }

        let (head, body) = request.into_parts();
        let name = head.uri.path().strip_prefix(CALLBACK_PATH).unwrap_or_default();
        let messenger = self.gateway.settings.messenger.borrow().clone();
        let found = messenger.as_ref().and_then(|it| Some((it, it.providers.named(name)?)));
        let Some((messenger, route)) = found else {
            return (StatusCode::NOT_FOUND, "no such provider in [messages]").into_response();
        };
        let Ok(body) = to_bytes(Body::new(body), CALLBACK_BYTES_MAX).await else {
            let text = format!("the body is incomplete or exceeds {CALLBACK_BYTES_MAX} bytes");
            return (StatusCode::PAYLOAD_TOO_LARGE, text).into_response();
        };
        let query = head.uri.query().unwrap_or_default();
        let items = match route.receive(&Callback { query, headers: &head.headers, body: &body }) {
            Ok(items) => items,
            Err(CallbackError::Unauthenticated) => {
                return (StatusCode::FORBIDDEN, "missing or wrong signature or key")
                    .into_response();
            }
            Err(CallbackError::Invalid(field)) => {
                return (StatusCode::BAD_REQUEST, format!("missing or invalid {field}"))
                    .into_response();
            }
        };
        let provider = route.provider();
        let mut receipts = Vec::new();
        let mut texts = Vec::new();
        for item in items {
            match item {
                Inbound::Challenge(text) => return text.into_response(),
                Inbound::Receipt { id, status, .. } => {
                    receipts.push(self.record_receipt(messenger, provider, id, status));
                }
                // This must precede the receipt, which passes the message to the next provider.
                Inbound::OptedOut { id, phone } => {
                    opt_outs::put_reported(&self.gateway, &phone, &id).await
                }
                Inbound::Text(text) => texts.push(text),
            }
        }
        tokio::join!(
            futures::future::join_all(receipts),
            self.replies.handle_all(messenger, provider, texts)
        );
        if provider == Provider::Twilio {
            return ([(header::CONTENT_TYPE, "text/xml")], "<Response/>").into_response();
        }
        "".into_response()
    }

    /// The receipts of codes, answers and test messages are only counted.
    async fn record_receipt(
        &self,
        messenger: &Arc<Messenger>,
        provider: Provider,
        id: String,
        status: ReceiptStatus,
    ) {
        let gateway = &self.gateway;
        let operation = if let Some((number, sequence)) = parse_id(&id) {
            let commitment = CommitmentId(number);
            Some(Operation::RecordReceipt(RecordReceipt { commitment, sequence, provider, status }))
        } else if let Some(text) = id.strip_prefix(transfers::ID_PREFIX).and_then(parse_id) {
            let route = messenger.providers.text_route(provider);
            Some(transfers::receipt(&gateway.replica.view(), text, status, route))
        } else if status == ReceiptStatus::Delivered {
            if let Some(message) = id.strip_prefix(Pickups::ID_PREFIX).and_then(parse_id) {
                confirm::<Pickups>(gateway, message).await
            } else if let Some(message) = id.strip_prefix(Results::ID_PREFIX).and_then(parse_id) {
                confirm::<Results>(gateway, message).await
            } else {
                None
            }
        } else if let Some(message) = id.strip_prefix(Pickups::ID_PREFIX).and_then(parse_id) {
            resend::<Pickups>(gateway, messenger, message, provider, status).await
        } else if let Some(message) = id.strip_prefix(Results::ID_PREFIX).and_then(parse_id) {
            resend::<Results>(gateway, messenger, message, provider, status).await
        } else {
            None
        };
        if let Some(operation) = operation {
            commit(gateway, Command::without_request_id(operation)).await;
        }
    }
}

/// Returns the two numbers at the start of a message's ID: its subject and its sequence number.
fn parse_id(id: &str) -> Option<(u64, u32)> {
    let mut parts = id.split('-');
    Some((parts.next()?.parse().ok()?, parts.next()?.parse().ok()?))
}

/// Proposes an idempotent command until it is applied or the callback times out, because not every
/// provider repeats a failed callback. Returns whether the ledger accepted it.
pub(super) async fn commit(gateway: &GatewayState, command: Command) -> bool {
    loop {
        let deadline = Instant::now() + gateway.settings.deadline_default;
        if let Ok(applied) = gateway.replica.propose(vec![command.clone()], deadline).await {
            return applied.iter().all(|it| matches!(it.outcome, Outcome::Done(_)));
        }
        tokio::time::sleep(MESSAGE_POLL_INTERVAL).await;
    }
}
