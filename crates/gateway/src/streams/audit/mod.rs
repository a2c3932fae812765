//! Audit streams: a journal export, and the events from any revision on. Both read the journal from
//! disk at the consumer's pace.

mod export;

pub(crate) use export::{Export, open as export};

use super::{ResponseStream, is_operator_or_auditor, until_drained};
use crate::access::Resource;
use crate::admission::CallContext;
use crate::blocking::spawn_blocking;
use crate::errors::ApiError;
use crate::journal::read_journal::Reader;
use crate::limits::{EVENTS_PER_MESSAGE_MAX, JOURNAL_BATCHES_PER_STEP, JOURNAL_POLL_INTERVAL};
use crate::state::GatewayState;
use api::convert::{event, request};
use api::v1::ErrorReason;
use api::{names, v1};
use futures::{StreamExt, stream};
use ledger::model::{ExportKind, FacilityId, Revision, Text};
use ledger::operations::RecordExport;
use ledger::{Event, EventKind};
use prost::bytes::Bytes;
use replica::LeafBatches;
use replica::history::HistoryError;
use std::sync::Arc;

/// A stream of event messages.
pub(crate) type Events = ResponseStream<v1::TailEventsResponse>;

/// Opens an event stream.
pub(crate) async fn open_event_stream(
    gateway: &Arc<GatewayState>,
    call: &CallContext,
    input: &v1::TailEventsRequest,
) -> Result<Events, ApiError> {
    let permit = gateway.resumable_stream_permit()?;
    let view = gateway.replica.view();
    let facility = match input.facility.as_str() {
        "" => None,
        name => Some(names::facility(&view, "facility", name)?),
    };
    if gateway.replica.pending_history().is_some_and(|pending| input.first <= pending.0) {
        // These events have not expired, so the caller must not skip them.
        return Err(HistoryError::JournalIncomplete.into());
    }
    let mut people = Vec::new();
    if let Some(facility) = facility
        && input.person.is_empty()
    {
        gateway.check_access(call, &view, &Resource::Facility(facility))?;
        gateway.record_list_read(call, facility);
    }
    if let Some(person) = request::parse_person_id("person", &input.person)? {
        let author = input.asked_by.as_ref();
        let institution_code = &input.institution_code;
        gateway.record_history_read(call, person, Reader { author, institution_code }).await?;
        let numbers = gateway.replica.view().ids_of(person).into_iter();
        people = numbers.map(|number| request::person_bytes(Some(number))).collect();
    } else if facility.is_none() || is_operator_or_auditor(call, input.asked_by.as_ref())? {
        let kind = ExportKind::Events;
        let first = Revision(input.first);
        let export = RecordExport { kind, first, last: view.revision(), to: Text::default() };
        gateway.record_export(call, input.asked_by.as_ref(), export).await?;
    }
    let filter = EventFilter { facility, people, author: input.author };
    let first_retained = gateway.replica.first_retained();
    let last_sent = match Revision(input.first) {
        Revision::ZERO => Revision(first_retained.0.saturating_sub(1)),
        first if first < first_retained => return Err(ApiError::events_compacted(first_retained)),
        Revision(first) => Revision(first - 1),
    };
    let until = (!input.follow).then(|| view.revision());
    let reader =
        EventReader { gateway: Arc::clone(gateway), filter, last_sent, leaves: None, until };
    let language = call.language;
    let messages = stream::unfold(Some(reader), |reader| async move {
        match reader?.next().await {
            Ok(next) => next.map(|(message, reader)| (Ok(message), Some(reader))),
            Err(error) => Some((Err(error), None)),
        }
    })
    .map(move |message| {
        let _permit = &permit;
        message.map_err(|error| error.status(language))
    });
    Ok(until_drained(gateway, call, messages))
}

/// Returns whether an event records the death of a patient, and that death ends a booking at
/// `facility`. The facility's reminder service needs this event, or it would send a cancellation
/// notice to the dead patient.
fn ends_booking(event: &Event, batch: &[Event], facility: Option<FacilityId>) -> bool {
    let EventKind::PersonDied { mistake: None, .. } = event.kind else { return false };
    batch.iter().any(|other| {
        (other.revision, other.facility) == (event.revision, facility)
            && matches!(other.kind, EventKind::Ended { person: Some(_), .. })
    })
}

/// The event filter.
#[derive(Clone)]
struct EventFilter {
    facility: Option<FacilityId>,
    /// All IDs of the person to filter by, including those of merged duplicates; empty if events
    /// are not filtered by person.
    people: Vec<Bytes>,
    author: Option<v1::Author>,
}

impl EventFilter {
    fn covers(&self, message: &v1::Event) -> bool {
        let matches_person = match &message.happening {
            Some(v1::event::Happening::Commitment(change)) => self.people.contains(&change.person),
            Some(v1::event::Happening::Person(change)) => {
                self.people.contains(&change.person) || self.people.contains(&change.into)
            }
            Some(v1::event::Happening::Agenda(change)) => self.people.contains(&change.person),
            Some(v1::event::Happening::Referral(change)) => self.people.contains(&change.person),
            Some(v1::event::Happening::Care(change)) => {
                self.people.contains(&change.person) || self.people.contains(&change.collector)
            }
            _ => false,
        };
        (self.people.is_empty() || matches_person)
            && (self.author.is_none() || message.author == self.author)
    }
}

struct EventReader {
    gateway: Arc<GatewayState>,
    filter: EventFilter,
    /// The last revision sent.
    last_sent: Revision,
    leaves: Option<LeafBatches>,
    /// The last revision to send, which is the newest at the time of the request; `None` if the
    /// stream keeps following new events.
    until: Option<Revision>,
}

impl EventReader {
    /// Returns the next message, or `None` at the end of the stream. It may have to wait, because
    /// new events become readable only once the journal is synced.
    async fn next(mut self) -> Result<Option<(v1::TailEventsResponse, Self)>, ApiError> {
        loop {
            let before = self.last_sent;
            let step = spawn_blocking(move || self.read_next_batches());
            let (result, reader) = step.await.map_err(|_| ErrorReason::Stopping)?;
            self = reader;
            let events = result?;
            if !events.is_empty() || self.last_sent > before && self.leaves.is_some() {
                let revision = self.last_sent.0;
                return Ok(Some((v1::TailEventsResponse { events, revision }, self)));
            }
            if self.leaves.is_some() {
                continue;
            }
            if self.until.is_some_and(|until| self.last_sent >= until) {
                return Ok(None);
            }
            tokio::time::sleep(JOURNAL_POLL_INTERVAL).await;
        }
    }

    /// Reads up to `JOURNAL_BATCHES_PER_STEP` journal batches, and returns their events that match
    /// the filter.
    fn read_next_batches(mut self) -> (Result<Vec<v1::Event>, ApiError>, Self) {
        let from = self.last_sent.next();
        let mut leaves =
            self.leaves.take().unwrap_or_else(|| self.gateway.replica.journal_leaves(from));
        let view = self.gateway.replica.view();
        let mut matching = Vec::new();
        for _ in 0..JOURNAL_BATCHES_PER_STEP {
            if matching.len() >= EVENTS_PER_MESSAGE_MAX {
                break;
            }
            // At the end of the journal, drop the `leaves` iterator. The next step opens a new one,
            // which sees any new batches.
            let Some(batch) = leaves.next() else { return (Ok(matching), self) };
            let read = batch.and_then(|batch| Ok((batch.first(), batch.last(), batch.events()?)));
            let (first, last, events) = match read {
                Ok(read) => read,
                Err(error) => return (Err(error.into()), self),
            };
            // A gap before this batch means that the journal entries due next were pruned after the
            // stream was opened.
            if first > self.last_sent.next() {
                return (Err(ApiError::events_compacted(first)), self);
            }
            let EventFilter { facility, .. } = self.filter;
            let selected = events.iter().filter(|event| {
                let is_local = event.facility == facility || ends_booking(event, &events, facility);
                event.revision >= from && (facility.is_none() || is_local)
            });
            let messages = selected.map(|record| event::message(&*self.gateway, &view, record));
            matching.extend(messages.filter(|message| self.filter.covers(message)));
            self.last_sent = last;
        }
        self.leaves = Some(leaves);
        (Ok(matching), self)
    }
}
