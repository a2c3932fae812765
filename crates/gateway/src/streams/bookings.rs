//! Bulk operations: each request message is one proposal and gets one response message.

use super::batch::Batch;
use super::{ResponseStream, receive_error, until_drained};
use crate::admission::{CallContext, RateLimitKey};
use crate::errors::ApiError;
use crate::limits::{
    BATCH_MAX, BOOKING_BYTES_MAX, BULK_TIMEOUT_DEFAULT, BULK_TIMEOUT_MAX,
    STREAM_MESSAGES_IN_FLIGHT_MAX,
};
use crate::state::GatewayState;
use api::convert::{bulk, request};
use api::{FieldError, InputError, Problem, v1};
use futures::{StreamExt, stream};
use ledger::model::{Author, CallerContext, Moment, PolicyVersion, RequestId};
use ledger::{Command, View};
use replica::{Instant, Priority};
use std::sync::Arc;
use std::time::Duration;
use tonic::Streaming;

/// The response stream.
pub(crate) type BookingResponses = ResponseStream<v1::StreamBookingsResponse>;

/// Applies the rules that the ledger cannot to a parsed operation.
pub(crate) type CommandCheck =
    fn(&GatewayState, &CallContext, &View, &Command) -> Result<(), FieldError>;

/// Opens a stream. Messages are proposed in arrival order, several at a time, and answered in that
/// order.
pub(crate) fn open(
    gateway: &Arc<GatewayState>,
    call: CallContext,
    rate_limit_key: RateLimitKey,
    check: CommandCheck,
    messages: Streaming<v1::StreamBookingsRequest>,
) -> Result<BookingResponses, ApiError> {
    let permit = gateway.resumable_stream_permit()?;
    let language = call.language;
    let bulk =
        BulkStream { gateway: Arc::clone(gateway), call, rate_limit_key, check, params: None };
    let read = stream::unfold((bulk, messages), move |(mut bulk, mut messages)| async move {
        let message = match messages.next().await? {
            Ok(message) => bulk.read(&message).await.map_err(|error| error.status(language)),
            Err(status) => Err(receive_error(status, language, BOOKING_BYTES_MAX)),
        };
        Some((message, (bulk, messages)))
    });
    let shared = Arc::clone(gateway);
    let responses = read
        .map(move |message| {
            let _permit = &permit;
            let gateway = Arc::clone(&shared);
            async move { Ok(message?.propose(&gateway).await) }
        })
        .buffered(STREAM_MESSAGES_IN_FLIGHT_MAX);
    Ok(until_drained(gateway, &call, responses))
}

/// A stream of operations.
struct BulkStream {
    gateway: Arc<GatewayState>,
    call: CallContext,
    rate_limit_key: RateLimitKey,
    check: CommandCheck,
    params: Option<StreamParams>,
}

/// The stream's parameters, from its first message.
#[derive(Clone, Copy)]
struct StreamParams {
    stream_id: u128,
    author: Option<Author>,
    caller_context: CallerContext,
    policy: Option<PolicyVersion>,
}

/// One message, ready to be proposed.
struct ParsedMessage {
    first_sequence: u64,
    batch: Batch,
    deadline: Instant,
    rejection: Option<ApiError>,
}

impl BulkStream {
    /// Parses a message. An invalid operation gets an error outcome; an invalid message ends the
    /// stream.
    async fn read(
        &mut self,
        message: &v1::StreamBookingsRequest,
    ) -> Result<ParsedMessage, ApiError> {
        let params = self.params(message)?;
        let count = message.operations.len();
        if count > BATCH_MAX {
            return Err(ApiError::batch_too_large(count, BATCH_MAX));
        }
        let first_sequence = message.first_sequence;
        if first_sequence == 0 {
            return Err(FieldError::new("first_sequence", Problem::Missing).into());
        }
        let timeout = parse_timeout(message.timeout_millis)?;
        let rejection = self
            .gateway
            .admission
            .rate_limiters
            .current()
            .throttle(self.rate_limit_key, count)
            .await
            .err();
        let micros = u64::try_from(timeout.as_micros()).unwrap_or(u64::MAX);
        let not_after =
            Moment::from_micros(self.gateway.clock.now().micros().saturating_add(micros));
        let StreamParams { stream_id, author, caller_context: caller, policy } = params;
        let parsed = message.operations.iter().zip(0_u64..).map(|(operation, index)| {
            let sequence = first_sequence.saturating_add(index);
            let request = RequestId::Stream { stream: stream_id, sequence };
            bulk::operation(operation).map(|operation| Command {
                request,
                not_after,
                author,
                caller,
                policy,
                operation,
            })
        });
        let mut commands: Vec<_> = parsed.collect();

        // Taking a view would make the ledger copy every record that the stream changes.
        self.gateway.replica.with_latest_view(|view| {
            for result in &mut commands {
                if let Ok(command) = result
                    && let Err(error) = (self.check)(&self.gateway, &self.call, view, command)
                {
                    *result = Err(error);
                }
            }
        });

        let mut batch = Batch::with_capacity(self.call.caller, count);
        for command in commands {
            batch.push(command.map_err(InputError::from));
        }
        Ok(ParsedMessage { first_sequence, batch, deadline: Instant::now() + timeout, rejection })
    }

    fn params(&mut self, message: &v1::StreamBookingsRequest) -> Result<StreamParams, ApiError> {
        if let Some(params) = self.params {
            return Ok(params);
        }
        let params = StreamParams {
            stream_id: request::parse_uuid("stream_id", &message.stream_id)?,
            author: self.call.caller.resolve_author(message.author.as_ref())?,
            caller_context: self.gateway.caller_context(&self.call)?,
            policy: request::expected_policy_version(message.policy_version),
        };
        Ok(*self.params.insert(params))
    }
}

fn parse_timeout(millis: u32) -> Result<Duration, FieldError> {
    let requested = Duration::from_millis(millis.into());
    if requested.is_zero() {
        return Ok(BULK_TIMEOUT_DEFAULT);
    }
    if requested > BULK_TIMEOUT_MAX {
        let max = i64::try_from(BULK_TIMEOUT_MAX.as_millis()).unwrap_or(i64::MAX);
        let problem = Problem::OutOfRange { actual: millis.into(), min: 0, max };
        return Err(FieldError::new("timeout_millis", problem));
    }
    Ok(requested)
}

impl ParsedMessage {
    async fn propose(self, gateway: &GatewayState) -> v1::StreamBookingsResponse {
        let result =
            self.batch.propose(gateway, Priority::Normal, self.deadline, self.rejection).await;
        v1::StreamBookingsResponse {
            first_sequence: self.first_sequence,
            outcomes: result.outcomes,
            retry_after_millis: result.retry_after_millis,
        }
    }
}
