//! Streaming RPCs: bulk operations, facility streams, watches and checkpoint backups. No stream has
//! its own task. Each is polled only when its connection can take more data, so a slow consumer
//! delays only itself.

pub(crate) mod audit;
pub(crate) mod backup;
mod batch;
pub(crate) mod bookings;
mod events;
pub(crate) mod facility;
pub(crate) mod stock;
pub(crate) mod watch;

use crate::admission::{Admitted, CallContext, RateLimitKey};
use crate::errors::ApiError;
use crate::limits::CREDENTIAL_CHECK_INTERVAL;
use crate::state::GatewayState;
use ::audit::Jurisdiction;
use api::v1::ErrorReason;
use api::{FieldError, Problem, v1};
use futures::{Stream, StreamExt};
use i18n::Language;
use ledger::model::Role;
use replica::LedgerGuard;
use std::fmt::Display;
use std::future::ready;
use std::pin::Pin;
use std::sync::Arc;
use tokio::sync::OwnedSemaphorePermit;
use tonic::{Code, Request, Status};

/// A response stream.
pub(crate) type ResponseStream<T> = Pin<Box<dyn Stream<Item = Result<T, Status>> + Send>>;

/// Returns the rate-limit identity for a stream's messages.
pub(crate) fn rate_limit_key<T>(request: &Request<T>) -> RateLimitKey {
    Admitted::from_extensions(request.extensions()).rate_limit_key
}

/// Returns whether the reader is an operator or auditor. Their reads of a facility's events are
/// journalled as exports, unlike the facility's own continuous reads.
fn is_operator_or_auditor(
    call: &CallContext,
    author: Option<&v1::Author>,
) -> Result<bool, ApiError> {
    let author = call.caller.resolve_author(author)?;
    Ok(author.is_some_and(|author| matches!(author.role, Role::Operator | Role::Auditor)))
}

/// Parses an export's destination, which must be an allowed jurisdiction.
fn parse_export_destination(
    gateway: &GatewayState,
    requested: &str,
) -> Result<Jurisdiction, ApiError> {
    if requested.is_empty() {
        return Err(FieldError::new("jurisdiction", Problem::Missing).into());
    }
    let allowed = &gateway.signing_identity()?.allowed_jurisdictions;
    match requested.parse() {
        Ok(jurisdiction) if allowed.contains(&jurisdiction) => Ok(jurisdiction),
        _ => {
            let names: Vec<&str> = allowed.iter().map(Jurisdiction::as_str).collect();
            let jurisdiction: String = requested.chars().take(8).collect();
            let facts: [(&str, &dyn Display); 2] =
                [("jurisdiction", &jurisdiction), ("allowed", &names.join(", "))];
            Err(ApiError::with_metadata(ErrorReason::JurisdictionRefused, &facts))
        }
    }
}

/// Converts a transport error on an incoming message, giving an oversized one a descriptive error.
fn receive_error(status: Status, language: Language, bytes_max: usize) -> Status {
    if status.code() == Code::OutOfRange {
        return ApiError::message_too_large(bytes_max).status(language);
    }
    status
}

impl GatewayState {
    /// Acquires a permit to open a stream of the kind that a client can resume on another node.
    /// Fails if this node is drained, so that the client opens the stream elsewhere.
    fn resumable_stream_permit(&self) -> Result<OwnedSemaphorePermit, ApiError> {
        if self.replica.is_drained() {
            return Err(ErrorReason::Stopping.into());
        }
        self.admission.stream_permit()
    }
}

/// Like [`until_shutdown`], but also ends the stream when the node is drained, so that its client
/// resumes it on another node.
fn until_drained<T: Send + 'static>(
    gateway: &Arc<GatewayState>,
    call: &CallContext,
    stream: impl Stream<Item = Result<T, Status>> + Send + 'static,
) -> ResponseStream<T> {
    let language = call.language;
    let replica = gateway.replica.clone();
    let drained = Box::pin(async move { replica.wait_until_drained().await });
    let open = Some((until_shutdown(gateway, call, stream), drained));
    Box::pin(futures::stream::unfold(open, move |open| async move {
        let (mut stream, mut drained) = open?;
        tokio::select! {
            biased;
            () = &mut drained => {
                Some((Err(ApiError::from(ErrorReason::Stopping).status(language)), None))
            }
            item = stream.next() => Some((item?, Some((stream, drained)))),
        }
    }))
}

/// Ends a stream, with the reason as its last item, when the node stops or unloads its ledger, or
/// the caller's credentials become invalid.
fn until_shutdown<T: Send + 'static>(
    gateway: &Arc<GatewayState>,
    call: &CallContext,
    stream: impl Stream<Item = Result<T, Status>> + Send + 'static,
) -> ResponseStream<T> {
    let language = call.language;
    let caller = call.caller;
    let mut closing = gateway.closing.clone();
    let for_polling = Arc::clone(gateway);
    let for_error = Arc::clone(gateway);
    let stop = Box::pin(async move {
        // A dropped sender also means that the node has stopped.
        let closed = closing.wait_for(|closing| *closing);
        if caller.authenticated_author().is_none() {
            drop(closed.await);
            return;
        }
        let credentials_ended = async {
            while for_polling.check_credentials(&caller).is_ok() {
                tokio::time::sleep(CREDENTIAL_CHECK_INTERVAL).await;
            }
        };
        tokio::select! {
            _ = closed => {}
            () = credentials_ended => {}
        }
    });
    let final_error = futures::stream::once(async move {
        let stopping = *for_error.closing.borrow();
        let error = if stopping {
            Err(ErrorReason::Stopping.into())
        } else {
            for_error.check_credentials(&caller)
        };
        error.err().map(|error: ApiError| Err(error.status(language)))
    });
    let stream = Box::pin(stream.take_until(stop).chain(final_error.filter_map(ready)));
    until_unloaded(gateway.replica.ledger_guard(), language, stream)
}

fn until_unloaded<T: Send + 'static>(
    ledger: LedgerGuard,
    language: Language,
    stream: ResponseStream<T>,
) -> ResponseStream<T> {
    let items = futures::stream::unfold(Some((stream, ledger)), move |open| async move {
        let (mut stream, ledger) = open?;
        match ledger.run(stream.next()).await {
            Some(item) => Some((item?, Some((stream, ledger)))),
            None => Some((Err(ApiError::from(ErrorReason::NotReady).status(language)), None)),
        }
    });
    Box::pin(items.fuse())
}
