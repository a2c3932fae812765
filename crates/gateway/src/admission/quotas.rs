//! Per-caller quotas of places, so that no client can take all slots.
//!
//! For citizens, holds and bookings count. For staff, who book for others all day, only holds
//! count. Usage is derived from the ledger, so switching nodes or restarting does not reset a
//! quota. The count misses only commands that are still in flight through other nodes.

use crate::errors::ApiError;
use crate::limits::{CALLERS_EVICTION_INTERVAL, QUOTA_SCAN_BATCH};
use crate::settings::Settings;
use api::v1::ErrorReason;
use ledger::model::{Author, Commitment, CommitmentId, RequestId, Role, Status};
use ledger::operations::HoldOrBook;
use ledger::{Command, Operation, View};
use replica::{Instant, Replica};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;
use std::ops::Bound;
use std::sync::{Mutex, MutexGuard, PoisonError};

/// The quotas and their usage per caller.
pub(crate) struct Quotas {
    citizen_places_max: usize,
    caller_holds_max: usize,
    usage: Mutex<Usage>,
}

struct Usage {
    /// The first commitment not yet scanned. Commitment IDs only increase, so new commitments
    /// always come at or after it.
    next_to_scan: CommitmentId,
    /// The author and ID of every commitment that counts against a quota, plus stale entries for
    /// commitments that no longer count.
    counted_commitments: BTreeSet<(Author, CommitmentId)>,
    /// The position of the sweep that removes stale entries from `counted_commitments`.
    sweep_position: Bound<(Author, CommitmentId)>,
    pending: BTreeMap<Author, Vec<PendingRequest>>,
    last_eviction: Instant,
}

/// The places requested by a command in flight. They count against the quota until the ledger has
/// the command's outcome or its deadline passes, so a caller cannot free quota by disconnecting.
struct PendingRequest {
    request: RequestId,
    places: usize,
    deadline: Instant,
}

impl Quotas {
    /// Creates the quotas from the settings.
    pub fn new(settings: &Settings) -> Self {
        let usage = Usage {
            next_to_scan: CommitmentId(0),
            counted_commitments: BTreeSet::new(),
            sweep_position: Bound::Unbounded,
            pending: BTreeMap::new(),
            last_eviction: Instant::now(),
        };
        let Settings { citizen_places_max, caller_holds_max, .. } = *settings;
        Self { citizen_places_max, caller_holds_max, usage: Mutex::new(usage) }
    }

    /// Returns the number of places that a command adds to its author's usage; `None` if quotas do
    /// not apply.
    pub fn places_requested(command: &Command) -> Option<usize> {
        let is_citizen = command.author.is_some_and(|author| author.role == Role::Citizen);
        match &command.operation {
            Operation::Hold(hold) if is_citizen || hold.terms != HoldOrBook::Book => {
                Some(hold.items.len())
            }
            Operation::BookSeries(series) if is_citizen => Some(series.starts.len()),
            // Moving a study's bookings adds none, unless one of them has ended.
            Operation::BookStudy(op) if is_citizen => {
                Some(if op.replaces.is_some() { 0 } else { 2 })
            }
            Operation::JoinWaiting(_) if is_citizen => Some(1),
            // Confirming adds no place, but must still be checked, because a waiting list may have
            // created the hold beyond the citizen's quota.
            Operation::Confirm(_) if is_citizen => Some(0),
            _ => None,
        }
    }

    /// Catches up with the ledger in small steps, so as not to block other calls.
    pub async fn catch_up(&self, replica: &Replica) {
        while !replica.with_latest_view(|view| self.usage().catch_up(view)) {
            tokio::task::yield_now().await;
        }
    }

    /// Checks an author's commands against the quota. Each command that exceeds it gets an error in
    /// `errors`, and the others are counted as in flight. `view` must be the node's newest. A
    /// repeated request counts once.
    pub fn enforce(
        &self,
        view: &View,
        author: Author,
        commands: &[Command],
        errors: &mut [Option<ApiError>],
        deadline: Instant,
    ) {
        let max = match author.role {
            Role::Citizen => self.citizen_places_max,
            _ => self.caller_holds_max,
        };
        let mut usage = self.usage();
        while !usage.catch_up(view) {}
        let taken = usage.count(view, author);
        let pending = usage.pending_requests(view, author);
        let mut used = taken + pending.iter().map(|entry| entry.places).sum::<usize>();
        for (command, errors) in commands.iter().zip(errors) {
            let request = command.request;
            let Some(requested) = Self::places_requested(command) else {
                continue;
            };
            if errors.is_some() || view.cached_outcome(&request).is_some() {
                continue;
            }
            let mut places = requested;
            for earlier in pending.iter_mut().filter(|entry| entry.request == request) {
                places = places.saturating_sub(earlier.places);
                earlier.deadline = earlier.deadline.max(deadline);
            }
            if (places > 0 || requested == 0) && used + places > max {
                let facts: [(&str, &dyn Display); 2] = [("login", &author), ("max", &max)];
                *errors = Some(ApiError::with_metadata(ErrorReason::TooManyPlaces, &facts));
            } else if places > 0 {
                used += places;
                pending.push(PendingRequest { request, places, deadline });
            }
        }
    }

    fn usage(&self) -> MutexGuard<'_, Usage> {
        self.usage.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Usage {
    /// Scans a batch of new commitments, and returns whether it has caught up.
    fn catch_up(&mut self, view: &View) -> bool {
        let mut seen = 0;
        for (id, commitment) in view.commitments_from(self.next_to_scan).take(QUOTA_SCAN_BATCH) {
            self.next_to_scan = CommitmentId(id.0 + 1);
            seen += 1;
            if let Some(author) = quota_owner(commitment) {
                self.counted_commitments.insert((author, id));
                // Check two entries for staleness per inserted entry, so that stale entries are
                // removed faster than new ones are added.
                self.sweep(view);
                self.sweep(view);
            }
        }
        seen < QUOTA_SCAN_BATCH
    }

    fn sweep(&mut self, view: &View) {
        let next =
            self.counted_commitments.range((self.sweep_position, Bound::Unbounded)).next().copied();
        self.sweep_position = next.map_or(Bound::Unbounded, Bound::Excluded);
        if let Some(stale) = next.filter(|(_, id)| !counts_against_quota(view, *id)) {
            self.counted_commitments.remove(&stale);
        }
    }

    fn count(&mut self, view: &View, author: Author) -> usize {
        let author_range = (author, CommitmentId(0))..=(author, CommitmentId(u64::MAX));
        self.counted_commitments
            .extract_if(author_range.clone(), |(_, id)| !counts_against_quota(view, *id))
            .for_each(drop);
        self.counted_commitments.range(author_range).count()
    }

    /// Returns the author's requests that are still in flight, after removing those that have
    /// completed or timed out.
    fn pending_requests(&mut self, view: &View, author: Author) -> &mut Vec<PendingRequest> {
        let now = Instant::now();
        if now >= self.last_eviction + CALLERS_EVICTION_INTERVAL {
            self.last_eviction = now;
            self.pending.retain(|_, pending| pending.iter().any(|entry| now < entry.deadline));
        }
        let pending = self.pending.entry(author).or_default();
        pending
            .retain(|entry| now < entry.deadline && view.cached_outcome(&entry.request).is_none());
        pending
    }
}

fn counts_against_quota(view: &View, id: CommitmentId) -> bool {
    view.commitment(id).and_then(quota_owner).is_some()
}

/// Returns the author whose quota a commitment counts against. Returns `None` for a commitment that
/// belongs to a referral, because referrals have a separate limit.
fn quota_owner(commitment: &Commitment) -> Option<Author> {
    if commitment.referral().is_some() {
        return None;
    }
    let author = commitment.author?;
    match commitment.status {
        Status::Held => Some(author),
        Status::Booked if author.role == Role::Citizen => Some(author),
        _ => None,
    }
}
