//! Streams: bulk operations, facilities, watches, and copies of checkpoints. None has a task of its
//! own: each is a chain of futures that runs when its connection can take more, so a reader that
//! does not read holds back only itself.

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

/// A stream of answers.
pub(crate) type Answer<T> = Pin<Box<dyn Stream<Item = Result<T, Status>> + Send>>;

/// Who pays for what comes over a stream.
pub(crate) fn payer<T>(request: &Request<T>) -> Payer {
    request.extensions().get().copied().unwrap_or_default()
}

/// Whether somebody reads who answers for the register: that they have the events of a facility is
/// journalled, where the facility itself reads them all day long.
fn of_register(call: &Call, author: Option<&v1::Author>) -> Result<bool, Complaint> {
    let author = call.who.author(author)?;
    Ok(author.is_some_and(|author| matches!(author.role, Role::Operator | Role::Auditor)))
}

/// Where something that is carried away goes, which must be where the cluster's data may be.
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

/// What became of a message that did not come whole: one that is too large is told so.
fn broken(status: Status, language: Language, bytes_max: usize) -> Status {
    if status.code() == Code::OutOfRange {
        return Complaint::message_too_large(bytes_max).status(language);
    }
    status
}

/// The same stream, which ends as soon as the node stops or its caller's login ends, and then says
/// so.
fn until_closing<T: Send + 'static>(
    edge: &Arc<Edge>,
    call: &Call,
    stream: impl Stream<Item = Result<T, Status>> + Send + 'static,
) -> Answer<T> {
    let (language, who, mut closing) = (call.language, call.who, edge.closing.clone());
    let (looking, telling) = (Arc::clone(edge), Arc::clone(edge));
    let stop = Box::pin(async move {
        // A node that is gone without a word has stopped as well.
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
