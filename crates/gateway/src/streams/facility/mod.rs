//! A facility's bidirectional stream. The facility sends reports, and receives their outcomes and
//! the changes to its holds and bookings.

mod item;
mod presence;

use super::batch::Batch;
use super::events::{self, EventFilter, WatchUpdate};
use super::{ResponseStream, receive_error, until_drained};
use crate::access::{CallerIdentity, Resource};
use crate::admission::{CallContext, RateLimitKey};
use crate::bookings::live::live_commitments;
use crate::errors::ApiError;
use crate::limits::{
    BATCH_MAX, BULK_TIMEOUT_DEFAULT, CAPACITY_BYTES_MAX, INITIAL_STATE_BATCH_MAX,
    STREAM_MESSAGES_IN_FLIGHT_MAX,
};
use crate::state::GatewayState;
use api::convert::{capacity, commitment, request};
use api::{FieldError, InputError, Problem, names, v1};
use futures::{Stream, StreamExt, TryStreamExt, stream};
use i18n::Language;
use ledger::model::{Author, FacilityId, Moment, PolicyVersion, Revision};
use ledger::{Command, View};
use presence::StreamPresence;
use replica::{Consistency, Instant, Priority, Watch};
use std::future::ready;
use std::sync::Arc;
use tonic::{Status, Streaming};
use v1::stream_capacity_response::Message as Down;

/// The response stream.
pub(crate) type FacilityStream = ResponseStream<v1::StreamCapacityResponse>;

/// The revision in a message from which the stream cannot be resumed. A client that resumes from it
/// anyway gets the live commitments.
const NO_REVISION: Revision = Revision::ZERO;

/// Opens a stream. Its first message identifies the facility.
pub(crate) fn open(
    gateway: &Arc<GatewayState>,
    call: CallContext,
    rate_limit_key: RateLimitKey,
    mut messages: Streaming<v1::StreamCapacityRequest>,
) -> Result<FacilityStream, ApiError> {
    let permit = gateway.resumable_stream_permit()?;
    let shared = Arc::clone(gateway);
    let opening = stream::once(async move {
        let language = call.language;
        let first = messages
            .message()
            .await
            .map_err(|status| receive_error(status, language, CAPACITY_BYTES_MAX))?;
        let Some(first) = first else {
            return Ok(stream::empty().left_stream());
        };
        let start = StreamStart::read(&shared, &call, rate_limit_key, &first)
            .await
            .map_err(|error| error.status(language))?;
        Ok::<_, Status>(start.run(first, messages, language).right_stream())
    });
    let responses = opening.try_flatten().map(move |message| {
        let _permit = &permit;
        Ok(v1::StreamCapacityResponse { message: Some(message?) })
    });
    Ok(until_drained(gateway, &call, responses))
}

/// The identity and parameters of the client that sends on a facility stream, taken from the
/// stream's first message.
#[derive(Clone, Copy)]
struct StreamClient {
    facility: Option<FacilityId>,
    stream_id: u128,
    author: Option<Author>,
    policy: Option<PolicyVersion>,
    rate_limit_key: RateLimitKey,
    caller: CallerIdentity,
}

/// The initial state of a facility stream, prepared before any response is sent.
struct StreamStart {
    gateway: Arc<GatewayState>,
    sender: StreamClient,
    /// The initial messages: `StreamOpened`, followed by the live commitments unless the stream is
    /// resuming.
    initial_messages: Vec<Down>,
    /// The watch for new events and the revision after which it starts; `None` if the stream is not
    /// for a single facility.
    changes: Option<(Watch, Revision)>,
}

impl StreamStart {
    async fn read(
        gateway: &Arc<GatewayState>,
        call: &CallContext,
        rate_limit_key: RateLimitKey,
        first: &v1::StreamCapacityRequest,
    ) -> Result<Self, ApiError> {
        let stream_id = request::parse_uuid("stream_id", &first.stream_id)?;
        let author = call.caller.resolve_author(first.author.as_ref())?;
        let policy = request::expected_policy_version(first.policy_version);
        let (view, facility) = resolve_facility(gateway, call, &first.facility).await?;
        if let Some(facility) = facility {
            gateway.check_access(call, &view, &Resource::Facility(facility))?;
            gateway.record_list_read(call, facility);
        }
        let sender = StreamClient {
            facility,
            stream_id,
            author,
            policy,
            rate_limit_key,
            caller: call.caller,
        };
        let gateway = Arc::clone(gateway);
        let opened = |revision| Down::Opened(opened_message(&gateway, &view, facility, revision));
        let Some(facility) = facility else {
            let initial_messages = vec![opened(view.revision())];
            return Ok(Self { gateway, sender, initial_messages, changes: None });
        };

        let after = first.resume_after_revision.map(Revision).filter(|it| *it != NO_REVISION);
        let resumed = match after {
            Some(revision) => match gateway.watch_after(revision, call.deadline).await {
                // The events after the requested revision were compacted, so send the current state
                // instead.
                Err(error) if error.reason() == v1::ErrorReason::RevisionCompacted => None,
                watch => Some((watch?, revision)),
            },
            None => None,
        };
        if let Some((_, revision)) = resumed {
            let initial_messages = vec![opened(revision)];
            return Ok(Self { gateway, sender, initial_messages, changes: resumed });
        }

        let people = live_commitments(&view, facility).into_iter();
        gateway.record_facility_listing(
            call,
            facility,
            people.filter_map(|id| view.commitment(id)?.person),
        );
        let live = live_commitment_messages(&gateway, &view, facility).into_iter().map(Down::Live);
        let initial_messages = [opened(NO_REVISION)].into_iter().chain(live).collect();
        let changes = (gateway.replica.watch(view.revision())?, view.revision());
        Ok(Self { gateway, sender, initial_messages, changes: Some(changes) })
    }

    /// Returns the response stream, which ends after the facility's last message is answered.
    fn run(
        self,
        first: v1::StreamCapacityRequest,
        messages: Streaming<v1::StreamCapacityRequest>,
        language: Language,
    ) -> impl Stream<Item = Result<Down, Status>> + Send {
        let Self { gateway, sender, initial_messages, changes } = self;
        let filter =
            EventFilter { facility: sender.facility, to_message: events::any_event_message };
        let changes = match changes {
            Some((watch, from)) => {
                events::watch_updates(Arc::clone(&gateway), watch, from, filter).left_stream()
            }
            None => stream::pending().right_stream(),
        };
        let changes = changes.map(move |update| match update {
            Ok(WatchUpdate::Events(events)) => Ok(Down::Events(events)),
            Ok(WatchUpdate::Bookmark(bookmark)) => Ok(Down::Bookmark(bookmark)),
            Err(error) => Err(error.status(language)),
        });
        let parser = InboundParser {
            gateway: Arc::clone(&gateway),
            sender,
            last_sequence: 0,
            presence: sender.facility.map(StreamPresence::new),
        };
        let messages = stream::once(ready(Ok(first))).chain(messages);
        // Parse sequentially, so that updates to one resource stay in order.
        let read =
            stream::unfold((parser, messages), move |(mut parser, mut messages)| async move {
                let message = match messages.next().await? {
                    Ok(message) => {
                        parser.read(&message).await.map_err(|error| error.status(language))
                    }
                    Err(status) => Err(receive_error(status, language, CAPACITY_BYTES_MAX)),
                };
                Some((message, (parser, messages)))
            });
        let outcome_messages = read
            .map(move |message| {
                let gateway = Arc::clone(&gateway);
                async move { Ok(Down::Outcomes(message?.propose(&gateway).await)) }
            })
            .buffered(STREAM_MESSAGES_IN_FLIGHT_MAX)
            .try_filter(|response| ready(!is_empty(response)))
            .map(Some)
            .chain(stream::once(ready(None)));
        let body = stream::select(outcome_messages, changes.map(Some))
            .take_while(|item| ready(item.is_some()))
            .filter_map(ready);
        stream::iter(initial_messages.into_iter().map(Ok)).chain(body)
    }
}

fn is_empty(response: &Down) -> bool {
    matches!(response, Down::Outcomes(outcomes) if outcomes.outcomes.is_empty())
}

/// Resolves a stream's facility, retrying in a linearizable view if it is not found.
async fn resolve_facility(
    gateway: &GatewayState,
    call: &CallContext,
    name: &str,
) -> Result<(Arc<View>, Option<FacilityId>), ApiError> {
    let view = gateway.replica.view();
    if name.is_empty() {
        return Ok((view, None));
    }
    match names::facility(&view, "facility", name) {
        Err(InputError::UnknownResource { .. }) => {
            let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
            let facility = names::facility(&view, "facility", name)?;
            Ok((view, Some(facility)))
        }
        facility => Ok((view, Some(facility?))),
    }
}

fn opened_message(
    gateway: &GatewayState,
    view: &View,
    facility: Option<FacilityId>,
    revision: Revision,
) -> v1::StreamOpened {
    let now = gateway.now(view);
    let services =
        facility.and_then(|id| view.facility(id)).map(|record| record.services.as_slice());
    let capacities = services.unwrap_or_default().iter().filter_map(|(_, id)| {
        view.service(*id).and_then(|record| capacity::message(view, *id, record, now))
    });
    v1::StreamOpened {
        incarnation: view.incarnation(),
        revision: revision.0,
        capacities: capacities.collect(),
    }
}

/// Returns a facility's live commitments, split into messages.
fn live_commitment_messages(
    gateway: &GatewayState,
    view: &View,
    facility: FacilityId,
) -> Vec<v1::LiveCommitments> {
    let ids = live_commitments(view, facility);
    let part = |ids: &[_]| v1::LiveCommitments {
        commitments: ids
            .iter()
            .filter_map(|id| {
                view.commitment(*id).map(|c| commitment::message(gateway, view, *id, c))
            })
            .collect(),
        revision: NO_REVISION.0,
        complete: false,
    };
    let mut parts: Vec<_> = ids.chunks(INITIAL_STATE_BATCH_MAX).map(part).collect();
    if parts.is_empty() {
        parts.push(part(&[]));
    }
    if let Some(last) = parts.last_mut() {
        last.revision = view.revision().0;
        last.complete = true;
    }
    parts
}

/// The parser of the facility's incoming messages.
struct InboundParser {
    gateway: Arc<GatewayState>,
    sender: StreamClient,
    /// The last item's sequence number.
    last_sequence: u64,
    /// `None` for a stream of several facilities, which delivers none of their bookings.
    presence: Option<StreamPresence>,
}

/// One message, ready to be proposed.
struct ParsedMessage {
    sequences: Vec<u64>,
    batch: Batch,
    deadline: Instant,
    rejection: Option<ApiError>,
}

impl InboundParser {
    /// Parses a message. An invalid item gets an error outcome; an invalid message ends the stream.
    /// Unknown references are resolved again in a linearizable view.
    async fn read(
        &mut self,
        message: &v1::StreamCapacityRequest,
    ) -> Result<ParsedMessage, ApiError> {
        let count = message.items.len();
        if count > BATCH_MAX {
            return Err(ApiError::batch_too_large(count, BATCH_MAX));
        }
        if let Some(presence) = &mut self.presence {
            presence.observe(&self.gateway, &message.items);
        }

        let rejection = self
            .gateway
            .admission
            .rate_limiters
            .current()
            .throttle(self.sender.rate_limit_key, count)
            .await
            .err();
        let micros = u64::try_from(BULK_TIMEOUT_DEFAULT.as_micros()).unwrap_or(u64::MAX);
        let not_after =
            Moment::from_micros(self.gateway.clock.now().micros().saturating_add(micros));
        let deadline = Instant::now() + BULK_TIMEOUT_DEFAULT;
        let mut commands = self.commands(&self.gateway.replica.view(), &message.items, not_after);
        if commands.iter().any(|command| matches!(command, Err(InputError::UnknownResource { .. })))
        {
            let view = self.gateway.replica.read(Consistency::Linearizable, deadline).await?;
            commands = self.commands(&view, &message.items, not_after);
        }
        self.last_sequence =
            message.items.iter().fold(self.last_sequence, |last, item| last.max(item.sequence));
        let mut batch = Batch::with_capacity(self.sender.caller, count);
        commands.into_iter().for_each(|command| batch.push(command));
        Ok(ParsedMessage {
            sequences: message.items.iter().map(|item| item.sequence).collect(),
            rejection,
            batch,
            deadline,
        })
    }

    /// Converts items to commands. Sequence numbers must be strictly increasing.
    fn commands(
        &self,
        view: &View,
        items: &[v1::CapacityItem],
        not_after: Moment,
    ) -> Vec<Result<Command, InputError>> {
        let mut previous = self.last_sequence;
        let command = |item: &v1::CapacityItem| {
            if item.sequence <= previous {
                return Err(FieldError::new("sequence", Problem::NotIncreasing { previous }).into());
            }
            previous = item.sequence;
            self.sender.build_command(view, item, not_after)
        };
        items.iter().map(command).collect()
    }
}

impl ParsedMessage {
    async fn propose(self, gateway: &GatewayState) -> v1::Outcomes {
        let mut result =
            self.batch.propose(gateway, Priority::Urgent, self.deadline, self.rejection).await;
        for (outcome, sequence) in result.outcomes.iter_mut().zip(self.sequences) {
            outcome.sequence = sequence;
        }
        v1::Outcomes { outcomes: result.outcomes, retry_after_millis: result.retry_after_millis }
    }
}
