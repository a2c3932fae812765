//! Notifies open web pages that a resource changed, without the data: they fetch it again with
//! their own permissions. One watch serves all subscribers, and runs only while there are any.

use crate::limits::READINESS_INTERVAL;
use crate::state::Edge;
use futures::stream::{self, BoxStream, StreamExt};
use ledger::{Event, Happening, View};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use tokio::sync::watch;
use tokio::time::Instant;
use wire::names;

/// The subscribers, by resource name.
type Screens = BTreeMap<String, watch::Sender<()>>;

/// Change notifications from one node.
#[derive(Clone)]
pub struct Changes {
    edge: Arc<Edge>,
    /// [`Changes::follow`] runs exactly while this is not empty.
    screens: Arc<Mutex<Screens>>,
}

impl Changes {
    pub(crate) fn new(edge: Arc<Edge>) -> Self {
        Self { edge, screens: Arc::default() }
    }

    /// Yields after each change to `facilities/{clues}`, `bookings/{id}`, `referrals/{id}` or a
    /// facility's outgoing referrals, `facilities/{clues}/referrals`. Changes may be coalesced.
    /// Ends when the node stops. Returns `None` if too many streams are open.
    #[must_use]
    pub fn of(&self, name: String) -> Option<BoxStream<'static, ()>> {
        let permit = self.edge.admission.stream().ok()?;
        let mut screens = self.screens();
        if screens.is_empty() {
            tokio::spawn(self.clone().supervise(self.watch()));
        }
        let changed = screens.entry(name).or_default().subscribe();
        let changes = stream::unfold((changed, permit), |(mut changed, permit)| async move {
            changed.changed().await.ok().map(|()| ((), (changed, permit)))
        });
        Some(changes.boxed())
    }

    fn screens(&self) -> MutexGuard<'_, Screens> {
        self.screens.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn watch(&self) -> Option<replica::Watch> {
        self.edge.replica.watch(self.edge.replica.look_up(|view| view.revision())).ok()
    }

    /// Runs [`Changes::follow`]. After a panic all streams end, so that their pages reconnect.
    async fn supervise(self, watching: Option<replica::Watch>) {
        let follow = self.clone().follow(watching);
        if self.edge.replica.failures().catch_future("live-pages", follow).await.is_none() {
            self.screens().clear();
        }
    }

    /// If the watch fails, all streams end; their pages reconnect and reload.
    async fn follow(self, mut watching: Option<replica::Watch>) {
        let mut due = Instant::now() + READINESS_INTERVAL;
        while let Some(watching) = watching.as_mut().filter(|_| !*self.edge.closing.borrow()) {
            let changed: Vec<String> = match tokio::time::timeout_at(due, watching.next()).await {
                Ok(Ok(happened)) => self.edge.replica.look_up(|view| {
                    happened.events.iter().flat_map(|event| names_in(view, event)).collect()
                }),
                Ok(Err(_)) => break,
                Err(_) => Vec::new(),
            };
            let mut screens = self.screens();
            changed.iter().filter_map(|name| screens.get(name)).for_each(|to| to.send_replace(()));
            if Instant::now() >= due {
                due = Instant::now() + READINESS_INTERVAL;
                screens.retain(|_, to| !to.is_closed());
                if screens.is_empty() {
                    return;
                }
            }
        }
        self.screens().clear();
    }
}

/// Returns the resources that an event changes. Read events change none, or a page would trigger
/// its own reload.
fn names_in(view: &View, event: &Event) -> Vec<String> {
    if matches!(event.happening, Happening::Disclosed { .. } | Happening::Denied { .. }) {
        return Vec::new();
    }
    let facility = |id| names::facility_name(view, view.survivor(id));
    let mut changed: Vec<String> = event.facility.map(facility).into_iter().collect();
    changed.extend(event.happening.commitment().map(names::booking_name));
    if let Happening::Referral { referral, .. } = event.happening {
        changed.push(format!("referrals/{}", referral.0));
        let origin = view.referral(referral).and_then(|known| known.origin);
        changed.extend(origin.map(|origin| format!("{}/referrals", facility(origin))));
    }
    changed
}
