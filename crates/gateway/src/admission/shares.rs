//! Per-caller quotas of places, so that no client can take all slots.
//!
//! For citizens, holds and bookings count. For staff, who book for others all day, only holds
//! count. Usage is derived from the ledger, so switching nodes or restarting does not reset a
//! quota. Only commands in flight through other nodes are not counted.

use crate::errors::Complaint;
use crate::limits::{CALLERS_TIDY_INTERVAL, SHARES_STEP};
use crate::settings::Settings;
use ledger::model::{Author, Commitment, CommitmentId, RequestId, Role, Status};
use ledger::operations::Terms;
use ledger::{Act, Command, View};
use replica::{Instant, Replica};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;
use std::ops::Bound;
use std::sync::{Mutex, MutexGuard, PoisonError};
use wire::v1::ErrorReason;

/// The quotas and their usage per caller.
pub(crate) struct Shares {
    citizen_places_max: usize,
    caller_holds_max: usize,
    known: Mutex<Known>,
}

struct Known {
    /// The first commitment not yet scanned. Ids only increase.
    next: CommitmentId,
    /// All commitments that count against a quota, plus some stale ones.
    taken: BTreeSet<(Author, CommitmentId)>,
    /// The position of the sweep that removes stale entries from `taken`.
    swept: Bound<(Author, CommitmentId)>,
    asked: BTreeMap<Author, Vec<Asked>>,
    tidied: Instant,
}

/// Places requested by a command in flight. They count until the ledger has its outcome or its
/// deadline passes, so disconnecting frees nothing.
struct Asked {
    request: RequestId,
    places: usize,
    until: Instant,
}

impl Shares {
    /// Creates the quotas from the settings.
    pub fn new(settings: &Settings) -> Self {
        let known = Known {
            next: CommitmentId(0),
            taken: BTreeSet::new(),
            swept: Bound::Unbounded,
            asked: BTreeMap::new(),
            tidied: Instant::now(),
        };
        let Settings { citizen_places_max, caller_holds_max, .. } = *settings;
        Self { citizen_places_max, caller_holds_max, known: Mutex::new(known) }
    }

    /// Returns the number of places that a command adds to its author's usage; `None` if quotas do
    /// not apply.
    pub fn wanted(command: &Command) -> Option<usize> {
        let is_citizen = command.author.is_some_and(|author| author.role == Role::Citizen);
        match &command.act {
            Act::Hold(hold) if is_citizen || hold.terms != Terms::Book => Some(hold.legs.len()),
            Act::BookSeries(series) if is_citizen => Some(series.starts.len()),
            Act::JoinWaiting(_) if is_citizen => Some(1),
            // A waiting list may have created the hold beyond the citizen's quota.
            Act::Confirm(_) if is_citizen => Some(0),
            _ => None,
        }
    }

    /// Catches up with the ledger in small steps, so as not to block other calls.
    pub async fn follow(&self, replica: &Replica) {
        while !replica.look_up(|view| self.known().follow(view)) {
            tokio::task::yield_now().await;
        }
    }

    /// Rejects an author's commands that exceed the quota, and counts the others. `view` must be
    /// the node's newest. A repeated request counts once.
    pub fn judge(
        &self,
        view: &View,
        author: Author,
        commands: &[Command],
        against: &mut [Option<Complaint>],
        until: Instant,
    ) {
        let max = match author.role {
            Role::Citizen => self.citizen_places_max,
            _ => self.caller_holds_max,
        };
        let mut known = self.known();
        while !known.follow(view) {}
        let taken = known.count(view, author);
        let asked = known.asked(view, author);
        let mut has = taken + asked.iter().map(|one| one.places).sum::<usize>();
        for (command, against) in commands.iter().zip(against) {
            let (request, Some(wanted)) = (command.request, Self::wanted(command)) else {
                continue;
            };
            if against.is_some() || view.receipt(&request).is_some() {
                continue;
            }
            let mut places = wanted;
            for before in asked.iter_mut().filter(|one| one.request == request) {
                places = places.saturating_sub(before.places);
                before.until = before.until.max(until);
            }
            if (places > 0 || wanted == 0) && has + places > max {
                let facts: [(&str, &dyn Display); 2] = [("login", &author), ("max", &max)];
                *against = Some(Complaint::with(ErrorReason::TooManyPlaces, &facts));
            } else if places > 0 {
                has += places;
                asked.push(Asked { request, places, until });
            }
        }
    }

    fn known(&self) -> MutexGuard<'_, Known> {
        self.known.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Known {
    /// Scans a batch of new commitments, and returns whether it has caught up.
    fn follow(&mut self, view: &View) -> bool {
        let mut seen = 0;
        for (id, commitment) in view.commitments_from(self.next).take(SHARES_STEP) {
            (self.next, seen) = (CommitmentId(id.0 + 1), seen + 1);
            if let Some(author) = counted_for(commitment) {
                self.taken.insert((author, id));
                // Sweep two entries per insert, so that eviction keeps up.
                self.sweep(view);
                self.sweep(view);
            }
        }
        seen < SHARES_STEP
    }

    fn sweep(&mut self, view: &View) {
        let next = self.taken.range((self.swept, Bound::Unbounded)).next().copied();
        self.swept = next.map_or(Bound::Unbounded, Bound::Excluded);
        if let Some(over) = next.filter(|(_, id)| !counts(view, *id)) {
            self.taken.remove(&over);
        }
    }

    fn count(&mut self, view: &View, author: Author) -> usize {
        let theirs = (author, CommitmentId(0))..=(author, CommitmentId(u64::MAX));
        self.taken.extract_if(theirs.clone(), |(_, id)| !counts(view, *id)).for_each(drop);
        self.taken.range(theirs).count()
    }

    /// Returns an author's requests in flight.
    fn asked(&mut self, view: &View, author: Author) -> &mut Vec<Asked> {
        let now = Instant::now();
        if now >= self.tidied + CALLERS_TIDY_INTERVAL {
            self.tidied = now;
            self.asked.retain(|_, asked| asked.iter().any(|one| now < one.until));
        }
        let asked = self.asked.entry(author).or_default();
        asked.retain(|one| now < one.until && view.receipt(&one.request).is_none());
        asked
    }
}

fn counts(view: &View, id: CommitmentId) -> bool {
    view.commitment(id).and_then(counted_for).is_some()
}

/// Returns the author whose quota a commitment counts against. Referrals have a separate limit.
fn counted_for(commitment: &Commitment) -> Option<Author> {
    let author = commitment.author.filter(|_| commitment.referral().is_none())?;
    match commitment.status {
        Status::Held => Some(author),
        Status::Booked if author.role == Role::Citizen => Some(author),
        _ => None,
    }
}
