//! A facility's bidirectional stream: it sends reports, and receives their outcomes and its
//! commitments.

mod item;

use super::batch::Batch;
use super::happenings::{self, Interest, Told};
use super::{Answer, broken, until_closing};
use crate::admission::{Call, Payer, Who};
use crate::errors::Complaint;
use crate::limits::{
    BATCH_MAX, BULK_TIMEOUT_DEFAULT, CAPACITY_BYTES_MAX, STATE_PER_MESSAGE_MAX,
    STREAM_MESSAGES_IN_FLIGHT_MAX,
};
use crate::live::live_of;
use crate::ownership::relation::Touched;
use crate::state::Edge;
use futures::{Stream, StreamExt, TryStreamExt, stream};
use i18n::Language;
use ledger::model::{Author, FacilityId, Moment, PolicyVersion, Revision};
use ledger::{Command, View};
use replica::{Consistency, Instant, Watch};
use std::future::ready;
use std::sync::Arc;
use tonic::{Status, Streaming};
use v1::stream_capacity_response::Message as Down;
use wire::convert::{capacity, commitment, request};
use wire::{FieldError, InputError, Problem, names, v1};

/// The response stream.
pub(crate) type FacilityStream = Answer<v1::StreamCapacityResponse>;

/// Opens a stream. Its first message identifies the facility.
pub(crate) fn open(
    edge: &Arc<Edge>,
    call: Call,
    payer: Payer,
    mut messages: Streaming<v1::StreamCapacityRequest>,
) -> Result<FacilityStream, Complaint> {
    let permit = edge.admission.stream()?;
    let shared = Arc::clone(edge);
    let opened = stream::once(async move {
        let language = call.language;
        let first = messages.message().await;
        let first = first.map_err(|status| broken(status, language, CAPACITY_BYTES_MAX))?;
        let Some(first) = first else {
            return Ok(stream::empty().left_stream());
        };
        let opening = Opening::read(&shared, &call, payer, &first).await;
        let opening = opening.map_err(|complaint| complaint.status(language))?;
        Ok::<_, Status>(opening.run(first, messages, language).right_stream())
    });
    let down = opened.try_flatten().map(move |message| {
        let _as_long_as_the_stream = &permit;
        Ok(v1::StreamCapacityResponse { message: Some(message?) })
    });
    Ok(until_closing(edge, &call, down))
}

/// The stream's sender, from its first message.
#[derive(Clone, Copy)]
struct Speaker {
    facility: Option<FacilityId>,
    stream: u128,
    author: Option<Author>,
    policy: Option<PolicyVersion>,
    payer: Payer,
    who: Who,
}

/// A stream that is about to begin.
struct Opening {
    edge: Arc<Edge>,
    speaker: Speaker,
    /// The initial messages: the opening, and the live commitments unless the stream resumes.
    head: Vec<Down>,
    /// The watch and its start revision, for a single-facility stream.
    changes: Option<(Watch, Revision)>,
}

impl Opening {
    async fn read(
        edge: &Arc<Edge>,
        call: &Call,
        payer: Payer,
        first: &v1::StreamCapacityRequest,
    ) -> Result<Self, Complaint> {
        let stream = request::uuid("stream_id", &first.stream_id)?;
        let author = call.who.author(first.author.as_ref())?;
        let policy = request::policy(first.policy_version);
        let (view, facility) = find(edge, call, &first.facility).await?;
        if let Some(facility) = facility {
            edge.own(call, &view, &Touched::Facility(facility))?;
            edge.read_list(call, facility);
        }
        let speaker = Speaker { facility, stream, author, policy, payer, who: call.who };
        let edge = Arc::clone(edge);
        let mut head = vec![Down::Opened(opened(&edge, &view, facility))];
        let Some(facility) = facility else {
            return Ok(Self { edge, speaker, head, changes: None });
        };
        let resumed = match first.resume_after_revision.map(Revision) {
            Some(revision) => match edge.watch_after(revision, call.until).await {
                // The events since then are compacted, so send the current state instead.
                Err(gone) if gone.reason() == v1::ErrorReason::RevisionCompacted => None,
                watching => Some((watching?, revision)),
            },
            None => None,
        };
        let changes = match resumed {
            Some(resumed) => resumed,
            None => {
                let people = live_of(&view, facility).into_iter();
                edge.listed_at(call, facility, people.filter_map(|id| view.commitment(id)?.person));
                head.extend(live(&view, facility).into_iter().map(Down::Live));
                (edge.replica.watch(view.revision())?, view.revision())
            }
        };
        Ok(Self { edge, speaker, head, changes: Some(changes) })
    }

    /// Returns the response stream, which ends after the facility's last message is answered.
    fn run(
        self,
        first: v1::StreamCapacityRequest,
        messages: Streaming<v1::StreamCapacityRequest>,
        language: Language,
    ) -> impl Stream<Item = Result<Down, Status>> + Send {
        let Self { edge, speaker, head, changes } = self;
        let interest = Interest { facility: speaker.facility, message: happenings::everything };
        let changes = match changes {
            Some((watching, from)) => {
                happenings::told(Arc::clone(&edge), watching, from, interest).left_stream()
            }
            None => stream::pending().right_stream(),
        };
        let changes = changes.map(move |told| match told {
            Ok(Told::Events(events)) => Ok(Down::Events(events)),
            Ok(Told::Bookmark(bookmark)) => Ok(Down::Bookmark(bookmark)),
            Err(complaint) => Err(complaint.status(language)),
        });
        let up = Up { edge: Arc::clone(&edge), speaker, last: 0 };
        let messages = stream::once(ready(Ok(first))).chain(messages);
        // Parse sequentially, so that updates to one resource stay in order.
        let read = stream::unfold((up, messages), move |(mut up, mut messages)| async move {
            let message = match messages.next().await? {
                Ok(message) => up.read(&message).await.map_err(|error| error.status(language)),
                Err(status) => Err(broken(status, language, CAPACITY_BYTES_MAX)),
            };
            Some((message, (up, messages)))
        });
        let answers = read
            .map(move |message| {
                let edge = Arc::clone(&edge);
                async move { Ok(Down::Outcomes(message?.carry_out(&edge).await)) }
            })
            .buffered(STREAM_MESSAGES_IN_FLIGHT_MAX)
            .try_filter(|answer| ready(!is_empty(answer)));
        let answers = answers.map(Some).chain(stream::once(ready(None)));
        let body = stream::select(answers, changes.map(Some));
        let body = body.take_while(|item| ready(item.is_some())).filter_map(ready);
        stream::iter(head.into_iter().map(Ok)).chain(body)
    }
}

fn is_empty(answer: &Down) -> bool {
    matches!(answer, Down::Outcomes(outcomes) if outcomes.outcomes.is_empty())
}

/// Resolves a stream's facility, retrying in a linearizable view if it is not found.
async fn find(
    edge: &Edge,
    call: &Call,
    name: &str,
) -> Result<(Arc<View>, Option<FacilityId>), Complaint> {
    let view = edge.replica.view();
    if name.is_empty() {
        return Ok((view, None));
    }
    match names::facility(&view, "facility", name) {
        Err(InputError::Unknown { .. }) => {
            let view = edge.replica.read(Consistency::Linearizable, call.until).await?;
            let facility = names::facility(&view, "facility", name)?;
            Ok((view, Some(facility)))
        }
        facility => Ok((view, Some(facility?))),
    }
}

fn opened(edge: &Edge, view: &View, facility: Option<FacilityId>) -> v1::StreamOpened {
    let now = edge.now(view);
    let services = facility.and_then(|id| view.facility(id)).map(|found| found.services.as_slice());
    let capacities = services.unwrap_or_default().iter().filter_map(|(_, id)| {
        view.service(*id).and_then(|found| capacity::message(view, *id, found, now))
    });
    v1::StreamOpened {
        incarnation: view.incarnation(),
        revision: view.revision().0,
        capacities: capacities.collect(),
    }
}

/// Returns a facility's live commitments, split into messages.
fn live(view: &View, facility: FacilityId) -> Vec<v1::LiveCommitments> {
    let ids = live_of(view, facility);
    let part = |ids: &[_]| v1::LiveCommitments {
        commitments: ids
            .iter()
            .filter_map(|id| view.commitment(*id).map(|c| commitment::message(view, *id, c)))
            .collect(),
        revision: view.revision().0,
        complete: false,
    };
    let mut parts: Vec<_> = ids.chunks(STATE_PER_MESSAGE_MAX).map(part).collect();
    if parts.is_empty() {
        parts.push(part(&[]));
    }
    if let Some(last) = parts.last_mut() {
        last.complete = true;
    }
    parts
}

/// The parser of the facility's incoming messages.
struct Up {
    edge: Arc<Edge>,
    speaker: Speaker,
    /// The last item's sequence number.
    last: u64,
}

/// One message, ready to be proposed.
struct Message {
    sequences: Vec<u64>,
    batch: Batch,
    until: Instant,
    refused: Option<Complaint>,
}

impl Up {
    /// Parses a message. An invalid item gets an error outcome; an invalid message ends the stream.
    /// Unknown references are resolved again in a linearizable view.
    async fn read(&mut self, message: &v1::StreamCapacityRequest) -> Result<Message, Complaint> {
        let given = message.items.len();
        if given > BATCH_MAX {
            return Err(Complaint::batch_too_large(given, BATCH_MAX));
        }
        let refused = self.edge.admission.budgets.pace(self.speaker.payer, given).await.err();
        let micros = u64::try_from(BULK_TIMEOUT_DEFAULT.as_micros()).unwrap_or(u64::MAX);
        let not_after = Moment::from_micros(self.edge.clock.now().micros().saturating_add(micros));
        let until = Instant::now() + BULK_TIMEOUT_DEFAULT;
        let mut commands = self.commands(&self.edge.replica.view(), &message.items, not_after);
        if commands.iter().any(|command| matches!(command, Err(InputError::Unknown { .. }))) {
            let view = self.edge.replica.read(Consistency::Linearizable, until).await?;
            commands = self.commands(&view, &message.items, not_after);
        }
        self.last = message.items.iter().fold(self.last, |last, item| last.max(item.sequence));
        let mut batch = Batch::with_capacity(self.speaker.who, given);
        commands.into_iter().for_each(|command| batch.push(command));
        Ok(Message {
            sequences: message.items.iter().map(|item| item.sequence).collect(),
            refused,
            batch,
            until,
        })
    }

    /// Converts items to commands. Sequence numbers must be strictly increasing.
    fn commands(
        &self,
        view: &View,
        items: &[v1::CapacityItem],
        not_after: Moment,
    ) -> Vec<Result<Command, InputError>> {
        let mut before = self.last;
        let command = |item: &v1::CapacityItem| {
            if item.sequence <= before {
                return Err(FieldError::new("sequence", Problem::NotIncreasing { before }).into());
            }
            before = item.sequence;
            self.speaker.command(view, item, not_after)
        };
        items.iter().map(command).collect()
    }
}

impl Message {
    async fn carry_out(self, edge: &Edge) -> v1::Outcomes {
        let mut answered = self.batch.carry_out(edge, self.until, self.refused).await;
        for (outcome, sequence) in answered.outcomes.iter_mut().zip(self.sequences) {
            outcome.sequence = sequence;
        }
        let retry_after_millis = answered.retry_after_millis;
        v1::Outcomes { outcomes: answered.outcomes, retry_after_millis }
    }
}
