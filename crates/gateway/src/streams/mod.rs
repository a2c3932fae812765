//! Streaming RPCs: bulk operations, facility streams, watches and checkpoint backups. None has its
//! own task: each is polled only when its connection can take more, so a slow consumer delays only
//! itself.

pub(crate) mod audit;
mod batch;
pub(crate) mod bookings;
pub(crate) mod copy;
pub(crate) mod facility;
mod happenings;
pub(crate) mod watch;

use crate::admission::{Call, Payer};
use crate::errors::Complaint;
use crate::limits::LOGIN_LOOK_INTERVAL;
use crate::state::Edge;
use ::audit::Jurisdiction;
use futures::{Stream, StreamExt};
use i18n::Language;
use ledger::model::Role;
use std::fmt::Display;
use std::future::ready;
use std::pin::Pin;
use std::sync::Arc;
use tonic::{Code, Request, Status};
use wire::v1::ErrorReason;
use wire::{FieldError, Problem, v1};

/// A response stream.
pub(crate) type Answer<T> = Pin<Box<dyn Stream<Item = Result<T, Status>> + Send>>;

/// Returns the rate-limit identity for a stream's messages.
pub(crate) fn payer<T>(request: &Request<T>) -> Payer {
    request.extensions().get().copied().unwrap_or_default()
}

/// Returns whether the reader is an operator or auditor. Their reads of a facility's events are
/// journalled as exports, unlike the facility's own continuous reads.
fn of_register(call: &Call, author: Option<&v1::Author>) -> Result<bool, Complaint> {
    let author = call.who.author(author)?;
    Ok(author.is_some_and(|author| matches!(author.role, Role::Operator | Role::Auditor)))
}

/// Parses an export's destination, which must be an allowed jurisdiction.
fn destination(edge: &Edge, asked: &str) -> Result<Jurisdiction, Complaint> {
    if asked.is_empty() {
        return Err(FieldError::new("jurisdiction", Problem::Missing).into());
    }
    let allowed = &edge.attestation()?.allowed;
    match asked.parse() {
        Ok(wanted) if allowed.contains(&wanted) => Ok(wanted),
        _ => {
            let names: Vec<&str> = allowed.iter().map(Jurisdiction::as_str).collect();
            let wanted: String = asked.chars().take(8).collect();
            let facts: [(&str, &dyn Display); 2] =
                [("jurisdiction", &wanted), ("allowed", &names.join(", "))];
            Err(Complaint::with(ErrorReason::JurisdictionRefused, &facts))
        }
    }
}

/// Converts a transport error on an incoming message, giving an oversized one a descriptive error.
fn broken(status: Status, language: Language, bytes_max: usize) -> Status {
    if status.code() == Code::OutOfRange {
        return Complaint::message_too_large(bytes_max).status(language);
    }
    status
}

/// Ends a stream, with the reason as its last item, when the node stops or the caller's credentials
/// become invalid.
fn until_closing<T: Send + 'static>(
    edge: &Arc<Edge>,
    call: &Call,
    stream: impl Stream<Item = Result<T, Status>> + Send + 'static,
) -> Answer<T> {
    let (language, who, mut closing) = (call.language, call.who, edge.closing.clone());
    let (looking, telling) = (Arc::clone(edge), Arc::clone(edge));
    let stop = Box::pin(async move {
        // A dropped sender also means that the node has stopped.
        let closed = closing.wait_for(|closing| *closing);
        if who.proven().is_none() {
            drop(closed.await);
            return;
        }
        let over = async {
            while looking.holds(&who).is_ok() {
                tokio::time::sleep(LOGIN_LOOK_INTERVAL).await;
            }
        };
        tokio::select! {
            _ = closed => {}
            () = over => {}
        }
    });
    let farewell = futures::stream::once(async move {
        let stopping = *telling.closing.borrow();
        let why = if stopping { Err(ErrorReason::Stopping.into()) } else { telling.holds(&who) };
        why.err().map(|why: Complaint| Err(why.status(language)))
    });
    Box::pin(stream.take_until(stop).chain(farewell.filter_map(ready)))
}
