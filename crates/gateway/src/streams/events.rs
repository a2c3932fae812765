//! Converts a replica watch to event messages and bookmarks.

use crate::errors::ApiError;
use crate::limits::{BOOKMARK_INTERVAL, EVENTS_PER_MESSAGE_MAX};
use crate::state::GatewayState;
use api::convert::event;
use api::{time, v1};
use futures::Stream;
use ledger::model::{FacilityId, Moment, Revision};
use ledger::{Event, View};
use replica::{Consistency, EventBatch, Instant, Watch, WatchError};
use std::cell::LazyCell;
use std::sync::Arc;
use tokio::time::timeout_at;

/// One message to a watcher.
pub(super) enum WatchUpdate {
    /// New events.
    Events(v1::Events),
    /// The current revision, sent after a period without events.
    Bookmark(v1::Bookmark),
}

/// A watcher's event filter and conversion.
#[derive(Clone, Copy)]
pub(super) struct EventFilter {
    /// If set, only this facility's events.
    pub facility: Option<FacilityId>,
    /// Converts an event to its message, or returns `None` to skip it.
    pub to_message: fn(&GatewayState, &View, &Event) -> Option<v1::Event>,
}

/// Converts any event to its message.
pub(super) fn any_event_message(
    gateway: &GatewayState,
    view: &View,
    event: &Event,
) -> Option<v1::Event> {
    Some(event::message(gateway, view, event))
}

impl GatewayState {
    /// Starts a watch after a revision, first waiting for this node to reach it.
    pub(crate) async fn watch_after(
        &self,
        revision: Revision,
        deadline: Instant,
    ) -> Result<Watch, ApiError> {
        match self.replica.watch(revision) {
            Err(WatchError::RevisionNotReached { .. }) => {
                self.replica.read(Consistency::AtLeast(revision), deadline).await?;
                Ok(self.replica.watch(revision)?)
            }
            watch => Ok(watch?),
        }
    }
}

/// Streams the events after `last_revision` until the watch fails.
pub(super) fn watch_updates(
    gateway: Arc<GatewayState>,
    watch: Watch,
    last_revision: Revision,
    filter: EventFilter,
) -> impl Stream<Item = Result<WatchUpdate, ApiError>> {
    let watcher = Watcher {
        gateway,
        watch,
        filter,
        last_revision,
        moment: Moment::ZERO,
        bookmark_due: Instant::now() + BOOKMARK_INTERVAL,
        pending: None,
    };
    futures::stream::unfold(Some(watcher), |watcher| async move {
        let mut watcher = watcher?;
        match watcher.next().await {
            Ok(update) => Some((Ok(update), Some(watcher))),
            Err(error) => Some((Err(error), None)),
        }
    })
}

struct Watcher {
    gateway: Arc<GatewayState>,
    watch: Watch,
    filter: EventFilter,
    /// All events up to this revision have been sent or are in `pending`.
    last_revision: Revision,
    moment: Moment,
    bookmark_due: Instant,
    pending: Option<PendingEvents>,
}

/// The events of one log entry that have not been sent yet. They are shared by all watchers and
/// converted to messages only as the consumer reads, so stalled consumers cost almost no memory.
struct PendingEvents {
    events: Arc<[Event]>,
    next: usize,
}

impl Watcher {
    async fn next(&mut self) -> Result<WatchUpdate, ApiError> {
        loop {
            if let Some(events) = self.next_pending_message() {
                self.bookmark_due = Instant::now() + BOOKMARK_INTERVAL;
                return Ok(WatchUpdate::Events(events));
            }
            // Check the bookmark timer explicitly. While a long backlog of non-matching events is
            // ready, `timeout_at` would never fire, and no bookmark would be sent.
            if Instant::now() < self.bookmark_due
                && let Ok(batch) = timeout_at(self.bookmark_due, self.watch.next()).await
            {
                self.queue_batch(batch?);
                continue;
            }
            self.bookmark_due = Instant::now() + BOOKMARK_INTERVAL;
            return Ok(WatchUpdate::Bookmark(v1::Bookmark {
                revision: self.last_revision.0,
                time: time::timestamp(self.moment),
            }));
        }
    }

    fn queue_batch(&mut self, batch: EventBatch) {
        self.last_revision = batch.last_revision;
        // Never move the timestamp backwards, because a batch read from the journal has no
        // timestamp if it has no events.
        self.moment = self.moment.max(batch.moment);
        self.pending = Some(PendingEvents { events: batch.events, next: 0 });
    }

    /// Returns the next message from the unsent events; `None` if none matches.
    fn next_pending_message(&mut self) -> Option<v1::Events> {
        let PendingEvents { events, mut next } = self.pending.take()?;
        let EventFilter { facility, to_message } = self.filter;
        // Create the view lazily, because while a view exists, every write must copy the records
        // that it changes.
        let view = LazyCell::new(|| self.gateway.replica.view());
        let message_at = |index: usize| {
            let event = events.get(index)?;
            let is_match = facility.is_none() || event.facility == facility;
            is_match.then(|| to_message(&self.gateway, &view, event)).flatten()
        };
        let mut part = Vec::new();
        while next < events.len() && part.len() < EVENTS_PER_MESSAGE_MAX {
            part.extend(message_at(next));
            next += 1;
        }
        // Report the revision just before the next matching event, so that resuming from it loses
        // nothing.
        let following =
            (next..events.len()).find_map(|index| Some((index, message_at(index)?.revision)));
        let revision =
            following.map_or(self.last_revision.0, |(_, revision)| revision.saturating_sub(1));
        if let Some((next, _)) = following {
            self.pending = Some(PendingEvents { events, next });
        }
        (!part.is_empty()).then_some(v1::Events { events: part, revision })
    }
}
