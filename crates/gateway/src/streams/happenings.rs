//! Converts a replica watch to event messages and bookmarks.

use crate::errors::Complaint;
use crate::limits::{BOOKMARK_INTERVAL, EVENTS_PER_MESSAGE_MAX};
use crate::state::Edge;
use futures::Stream;
use ledger::model::{FacilityId, Moment, Revision};
use ledger::{Event, View};
use replica::{Consistency, Happenings, Instant, Watch, WatchError};
use std::cell::LazyCell;
use std::sync::Arc;
use tokio::time::timeout_at;
use wire::convert::event;
use wire::{time, v1};

/// One message to a watcher.
pub(super) enum Told {
    /// New events.
    Events(v1::Events),
    /// The current revision, sent after a period without events.
    Bookmark(v1::Bookmark),
}

/// A watcher's event filter and conversion.
#[derive(Clone, Copy)]
pub(super) struct Interest {
    /// If set, only this facility's events.
    pub facility: Option<FacilityId>,
    /// Converts an event to its message, or returns `None` to skip it.
    pub message: fn(&View, &Event) -> Option<v1::Event>,
}

/// Converts any event to its message.
pub(super) fn everything(view: &View, event: &Event) -> Option<v1::Event> {
    Some(event::message(view, event))
}

impl Edge {
    /// Starts a watch after a revision, first waiting for this node to reach it.
    pub(crate) async fn watch_after(
        &self,
        revision: Revision,
        until: Instant,
    ) -> Result<Watch, Complaint> {
        match self.replica.watch(revision) {
            Err(WatchError::Ahead { .. }) => {
                self.replica.read(Consistency::AtLeast(revision), until).await?;
                Ok(self.replica.watch(revision)?)
            }
            watching => Ok(watching?),
        }
    }
}

/// Streams the events after `seen` until the watch fails.
pub(super) fn told(
    edge: Arc<Edge>,
    watching: Watch,
    seen: Revision,
    interest: Interest,
) -> impl Stream<Item = Result<Told, Complaint>> {
    let watcher = Watcher {
        edge,
        watching,
        interest,
        seen,
        moment: Moment::ZERO,
        bookmark_due: Instant::now() + BOOKMARK_INTERVAL,
        rest: None,
    };
    futures::stream::unfold(Some(watcher), |watcher| async move {
        let mut watcher = watcher?;
        match watcher.next().await {
            Ok(told) => Some((Ok(told), Some(watcher))),
            Err(complaint) => Some((Err(complaint), None)),
        }
    })
}

struct Watcher {
    edge: Arc<Edge>,
    watching: Watch,
    interest: Interest,
    /// All events up to this revision are sent or in `rest`.
    seen: Revision,
    moment: Moment,
    bookmark_due: Instant,
    rest: Option<Rest>,
}

/// The unsent events of one entry. They are shared by all watchers and converted only as the
/// consumer reads, so stalled consumers cost almost no memory.
struct Rest {
    events: Arc<[Event]>,
    next: usize,
}

impl Watcher {
    async fn next(&mut self) -> Result<Told, Complaint> {
        loop {
            if let Some(events) = self.part() {
                self.bookmark_due = Instant::now() + BOOKMARK_INTERVAL;
                return Ok(Told::Events(events));
            }
            // Check the timer first: a long backlog without matching events would never time out.
            if Instant::now() < self.bookmark_due
                && let Ok(happenings) = timeout_at(self.bookmark_due, self.watching.next()).await
            {
                self.take(happenings?);
                continue;
            }
            self.bookmark_due = Instant::now() + BOOKMARK_INTERVAL;
            let time = time::timestamp(self.moment);
            return Ok(Told::Bookmark(v1::Bookmark { revision: self.seen.0, time }));
        }
    }

    fn take(&mut self, happenings: Happenings) {
        self.seen = happenings.through;
        // A journal entry without events has no timestamp.
        self.moment = self.moment.max(happenings.moment);
        self.rest = Some(Rest { events: happenings.events, next: 0 });
    }

    /// Returns the next message from the unsent events; `None` if none matches.
    fn part(&mut self) -> Option<v1::Events> {
        let Rest { events, mut next } = self.rest.take()?;
        let Interest { facility, message } = self.interest;
        // Created lazily, because holding a view forces every write to copy.
        let view = LazyCell::new(|| self.edge.replica.view());
        let told = |at: usize| {
            let event = events.get(at)?;
            let concerns = facility.is_none() || event.facility == facility;
            concerns.then(|| message(&view, event)).flatten()
        };
        let mut part = Vec::new();
        while next < events.len() && part.len() < EVENTS_PER_MESSAGE_MAX {
            part.extend(told(next));
            next += 1;
        }
        // Report the revision just before the next matching event, so that resuming from it loses
        // nothing.
        let following = (next..events.len()).find_map(|at| Some((at, told(at)?.revision)));
        let revision = following.map_or(self.seen.0, |(_, revision)| revision.saturating_sub(1));
        if let Some((next, _)) = following {
            self.rest = Some(Rest { events, next });
        }
        (!part.is_empty()).then_some(v1::Events { events: part, revision })
    }
}
