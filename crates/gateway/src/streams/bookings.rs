//! Bulk operations: each request message is one proposal and gets one response message.

use super::batch::Batch;
use super::{Answer, broken, until_closing};
use crate::admission::{Call, Payer};
use crate::errors::Complaint;
use crate::limits::{
    BATCH_MAX, BOOKING_BYTES_MAX, BULK_TIMEOUT_DEFAULT, BULK_TIMEOUT_MAX,
    STREAM_MESSAGES_IN_FLIGHT_MAX,
};
use crate::state::Edge;
use futures::{StreamExt, stream};
use ledger::Command;
use ledger::model::{Author, Moment, PolicyVersion, Presence, RequestId};
use replica::Instant;
use std::sync::Arc;
use std::time::Duration;
use tonic::Streaming;
use wire::convert::{bulk, request};
use wire::{FieldError, InputError, Problem, v1};

/// The response stream.
pub(crate) type Answers = Answer<v1::StreamBookingsResponse>;

/// Opens a stream. Messages are proposed in arrival order, several at a time, and answered in that
/// order.
pub(crate) fn open(
    edge: &Arc<Edge>,
    call: Call,
    payer: Payer,
    messages: Streaming<v1::StreamBookingsRequest>,
) -> Result<Answers, Complaint> {
    let permit = edge.admission.stream()?;
    let language = call.language;
    let bulk = Bulk { edge: Arc::clone(edge), call, payer, opened: None };
    let read = stream::unfold((bulk, messages), move |(mut bulk, mut messages)| async move {
        let message = match messages.next().await? {
            Ok(message) => bulk.read(&message).await.map_err(|error| error.status(language)),
            Err(status) => Err(broken(status, language, BOOKING_BYTES_MAX)),
        };
        Some((message, (bulk, messages)))
    });
    let shared = Arc::clone(edge);
    let answers = read
        .map(move |message| {
            let _as_long_as_the_stream = &permit;
            let edge = Arc::clone(&shared);
            async move { Ok(message?.carry_out(&edge).await) }
        })
        .buffered(STREAM_MESSAGES_IN_FLIGHT_MAX);
    Ok(until_closing(edge, &call, answers))
}

/// A stream of operations.
struct Bulk {
    edge: Arc<Edge>,
    call: Call,
    payer: Payer,
    opened: Option<Opened>,
}

/// The stream's parameters, from its first message.
#[derive(Clone, Copy)]
struct Opened {
    stream: u128,
    author: Option<Author>,
    presence: Presence,
    policy: Option<PolicyVersion>,
}

/// One message, ready to be proposed.
struct Message {
    first_sequence: u64,
    batch: Batch,
    until: Instant,
    refused: Option<Complaint>,
}

impl Bulk {
    /// Parses a message. An invalid operation gets an error outcome; an invalid message ends the
    /// stream.
    async fn read(&mut self, message: &v1::StreamBookingsRequest) -> Result<Message, Complaint> {
        let opened = self.opened(message)?;
        let given = message.operations.len();
        if given > BATCH_MAX {
            return Err(Complaint::batch_too_large(given, BATCH_MAX));
        }
        let first_sequence = message.first_sequence;
        if first_sequence == 0 {
            return Err(FieldError::new("first_sequence", Problem::Missing).into());
        }
        let timeout = timeout(message.timeout_millis)?;
        let refused = self.edge.admission.budgets.pace(self.payer, given).await.err();
        let micros = u64::try_from(timeout.as_micros()).unwrap_or(u64::MAX);
        let not_after = Moment::from_micros(self.edge.clock.now().micros().saturating_add(micros));
        let Opened { stream, author, presence, policy } = opened;
        let mut batch = Batch::with_capacity(self.call.who, given);
        for (operation, index) in message.operations.iter().zip(0_u64..) {
            let sequence = first_sequence.saturating_add(index);
            let request = RequestId::Stream { stream, sequence };
            let command = bulk::act(operation)
                .map(|act| Command { request, not_after, author, presence, policy, act })
                .map_err(InputError::from);
            batch.push(command);
        }
        Ok(Message { first_sequence, batch, until: Instant::now() + timeout, refused })
    }

    fn opened(&mut self, message: &v1::StreamBookingsRequest) -> Result<Opened, Complaint> {
        if let Some(opened) = self.opened {
            return Ok(opened);
        }
        let opened = Opened {
            stream: request::uuid("stream_id", &message.stream_id)?,
            author: self.call.who.author(message.author.as_ref())?,
            presence: self.edge.presence(&self.call)?,
            policy: request::policy(message.policy_version),
        };
        Ok(*self.opened.insert(opened))
    }
}

fn timeout(millis: u32) -> Result<Duration, FieldError> {
    let asked = Duration::from_millis(millis.into());
    if asked.is_zero() {
        return Ok(BULK_TIMEOUT_DEFAULT);
    }
    if asked > BULK_TIMEOUT_MAX {
        let max = i64::try_from(BULK_TIMEOUT_MAX.as_millis()).unwrap_or(i64::MAX);
        let problem = Problem::Range { given: millis.into(), min: 0, max };
        return Err(FieldError::new("timeout_millis", problem));
    }
    Ok(asked)
}

impl Message {
    async fn carry_out(self, edge: &Edge) -> v1::StreamBookingsResponse {
        let answered = self.batch.carry_out(edge, self.until, self.refused).await;
        v1::StreamBookingsResponse {
            first_sequence: self.first_sequence,
            outcomes: answered.outcomes,
            retry_after_millis: answered.retry_after_millis,
        }
    }
}
