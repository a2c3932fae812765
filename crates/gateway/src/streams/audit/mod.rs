//! Audit streams: a journal export, and the events from any revision on. Both read the journal from
//! disk at the consumer's pace.

mod export;

pub(crate) use export::{Export, open as export};

use super::{Answer, of_register, until_closing};
use crate::admission::Call;
use crate::disclosure::Looker;
use crate::errors::Complaint;
use crate::limits::{EVENTS_PER_MESSAGE_MAX, JOURNAL_BATCHES_PER_STEP, JOURNAL_LOOK_INTERVAL};
use crate::ownership::relation::Touched;
use crate::state::Edge;
use futures::{StreamExt, stream};
use ledger::model::{Extract, FacilityId, Revision, Text};
use ledger::operations::HandOut;
use ledger::{Event, Happening};
use prost::bytes::Bytes;
use replica::Leaves;
use std::sync::Arc;
use wire::convert::{event, request};
use wire::v1::ErrorReason;
use wire::{names, v1};

/// A stream of event messages.
pub(crate) type Events = Answer<v1::TailEventsResponse>;

/// Opens an event stream.
pub(crate) async fn events(
    edge: &Arc<Edge>,
    call: &Call,
    asked: &v1::TailEventsRequest,
) -> Result<Events, Complaint> {
    let permit = edge.admission.stream()?;
    let view = edge.replica.view();
    let facility = match asked.facility.as_str() {
        "" => None,
        name => Some(names::facility(&view, "facility", name)?),
    };
    let mut people = Vec::new();
    if let (Some(facility), true) = (facility, asked.person.is_empty()) {
        edge.own(call, &view, &Touched::Facility(facility))?;
        edge.read_list(call, facility);
    }
    if let Some(person) = request::person("person", &asked.person)? {
        let (author, institution_code) = (asked.asked_by.as_ref(), &asked.institution_code);
        edge.look_back(call, person, Looker { author, institution_code }).await?;
        let numbers = edge.replica.view().numbers_of(person).into_iter();
        people = numbers.map(|number| request::person_bytes(Some(number))).collect();
    } else if facility.is_none() || of_register(call, asked.asked_by.as_ref())? {
        let (extract, first, to) = (Extract::Events, Revision(asked.first), Text::default());
        let what = HandOut { extract, first, last: view.revision(), to };
        edge.hand_out(call, asked.asked_by.as_ref(), what).await?;
    }
    let interest = Interest { facility, people, author: asked.author };
    let kept = edge.replica.first_kept();
    let seen = match Revision(asked.first) {
        Revision::ZERO => Revision(kept.0.saturating_sub(1)),
        first if first < kept => return Err(Complaint::compacted(kept)),
        Revision(first) => Revision(first - 1),
    };
    let until = (!asked.follow).then(|| view.revision());
    let lister = Lister { edge: Arc::clone(edge), interest, seen, leaves: None, until };
    let language = call.language;
    let messages = stream::unfold(Some(lister), |lister| async move {
        match lister?.next().await {
            Ok(next) => next.map(|(message, lister)| (Ok(message), Some(lister))),
            Err(complaint) => Some((Err(complaint), None)),
        }
    });
    let messages = messages.map(move |message| {
        let _as_long_as_the_stream = &permit;
        message.map_err(|complaint| complaint.status(language))
    });
    Ok(until_closing(edge, call, messages))
}

/// Returns whether an event is a death that ends a booking at this facility. The facility's
/// reminders need it, or they would announce the cancellation to the dead patient.
fn ends_booking(event: &Event, batch: &[Event], facility: Option<FacilityId>) -> bool {
    let Happening::PersonDied { mistake: None, .. } = event.happening else { return false };
    batch.iter().any(|other| {
        (other.revision, other.facility) == (event.revision, facility)
            && matches!(other.happening, Happening::Ended { person: Some(_), .. })
    })
}

/// The event filter.
#[derive(Clone)]
struct Interest {
    facility: Option<FacilityId>,
    /// The ids of the person to filter by; empty for all people.
    people: Vec<Bytes>,
    author: Option<v1::Author>,
}

impl Interest {
    fn covers(&self, told: &v1::Event) -> bool {
        let names_person = match &told.happening {
            Some(v1::event::Happening::Commitment(change)) => self.people.contains(&change.person),
            Some(v1::event::Happening::Person(change)) => {
                self.people.contains(&change.person) || self.people.contains(&change.into)
            }
            Some(v1::event::Happening::Agenda(change)) => self.people.contains(&change.person),
            Some(v1::event::Happening::Referral(change)) => self.people.contains(&change.person),
            _ => false,
        };
        (self.people.is_empty() || names_person)
            && (self.author.is_none() || told.author == self.author)
    }
}

struct Lister {
    edge: Arc<Edge>,
    interest: Interest,
    /// The last revision sent.
    seen: Revision,
    leaves: Option<Leaves>,
    /// The last revision to send, which is the newest at the time of the request; `None` when
    /// following.
    until: Option<Revision>,
}

impl Lister {
    /// Returns the next message, or `None` at the end. The journal lags slightly, until it is
    /// synced.
    async fn next(mut self) -> Result<Option<(v1::TailEventsResponse, Self)>, Complaint> {
        loop {
            let before = self.seen;
            let step = tokio::task::spawn_blocking(move || self.step());
            let (found, lister) = step.await.map_err(|_| ErrorReason::Stopping)?;
            self = lister;
            let events = found?;
            if !events.is_empty() || self.seen > before && self.leaves.is_some() {
                let revision = self.seen.0;
                return Ok(Some((v1::TailEventsResponse { events, revision }, self)));
            }
            if self.leaves.is_some() {
                continue;
            }
            if self.until.is_some_and(|until| self.seen >= until) {
                return Ok(None);
            }
            tokio::time::sleep(JOURNAL_LOOK_INTERVAL).await;
        }
    }

    /// Reads some batches.
    fn step(mut self) -> (Result<Vec<v1::Event>, Complaint>, Self) {
        let from = self.seen.next();
        let mut leaves = self.leaves.take().unwrap_or_else(|| self.edge.replica.leaves(from));
        let view = self.edge.replica.view();
        let mut told = Vec::new();
        for _ in 0..JOURNAL_BATCHES_PER_STEP {
            if told.len() >= EVENTS_PER_MESSAGE_MAX {
                break;
            }
            // At the end, drop the reader; it is reopened when the journal has grown.
            let Some(batch) = leaves.next() else { return (Ok(told), self) };
            let read = batch.and_then(|batch| Ok((batch.first(), batch.last(), batch.events()?)));
            let (first, last, events) = match read {
                Ok(read) => read,
                Err(error) => return (Err(error.into()), self),
            };
            // The next entries may have been pruned since the stream was opened.
            if first > self.seen.next() {
                return (Err(Complaint::compacted(first)), self);
            }
            let Interest { facility, .. } = self.interest;
            let wanted = events.iter().filter(|event| {
                let is_local = event.facility == facility || ends_booking(event, &events, facility);
                event.revision >= from && (facility.is_none() || is_local)
            });
            let messages = wanted.map(|happened| event::message(&view, happened));
            told.extend(messages.filter(|message| self.interest.covers(message)));
            self.seen = last;
        }
        self.leaves = Some(leaves);
        (Ok(told), self)
    }
}
