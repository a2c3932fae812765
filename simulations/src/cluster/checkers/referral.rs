//! Checks referrals from the journal alone. Each search for a place has at most one accepted offer,
//! which takes one place and ends the other offers in the same revision. A place held for an offer
//! or a referral is released when that offer or referral ends. Losing the place reopens the search.
//! A referral's round numbers only increase. Each request is applied once. Without further input,
//! every referral eventually ends.

use crate::cluster::record::RecordedRequest;
use crate::cluster::run::NodeHistory;
use ledger::model::{CommitmentId, OfferKind, ReferralId, Stage};
use ledger::{Command, Done, Event, EventKind, Operation, Outcome, ReferralEvent, View};
use std::collections::{BTreeMap, BTreeSet};

/// Maximum number of ledger deadlines that `check_termination` advances through. Each referral has
/// about ten deadlines.
const DEADLINES_MAX: usize = 4_000;

pub fn check(history: &NodeHistory, sent: &[RecordedRequest]) -> Vec<String> {
    let mut tracker = ReferralTracker::default();
    let mut violations = Vec::new();
    for events in history.events.chunk_by(|request, other| request.revision == other.revision) {
        for event in events {
            let violation = tracker.apply(event);
            violations.extend(
                violation.map(|message| format!("revision {}: {message}", event.revision.0)),
            );
        }
        let revision = events.first().map_or(0, |event| event.revision.0);
        violations.extend(
            tracker
                .check_leftover_places()
                .map(|message| format!("revision {revision}: {message}")),
        );
    }
    violations.extend(check_requests(sent, &tracker.requested));
    violations.extend(check_termination(&history.view));
    violations
}

/// The state of all referrals, rebuilt from the journal.
#[derive(Default)]
struct ReferralTracker {
    referrals: BTreeMap<ReferralId, ReferralState>,
    /// Live commitments.
    live: BTreeSet<CommitmentId>,
    /// The referral that each commitment belongs to.
    referral_of: BTreeMap<CommitmentId, ReferralId>,
    /// Referrals that changed in the current revision.
    changed: BTreeSet<ReferralId>,
    /// The referral that each request created, keyed by the request's principal (user number) and
    /// revision.
    requested: BTreeMap<(u64, u64), ReferralId>,
}

#[derive(Default)]
struct ReferralState {
    /// The round number of the referral's last routing decision, which ranks the candidate places.
    round: Option<u32>,
    /// Open offers, each with the commitment that holds its place.
    open_offers: BTreeMap<u32, Option<CommitmentId>>,
    /// The referral's current commitment.
    current_commitment: Option<CommitmentId>,
    /// The referral's commitment, if it ended in the current revision.
    ended_commitment: Option<CommitmentId>,
    /// Whether the patient has arrived.
    arrived: bool,
    closed: bool,
}

impl ReferralTracker {
    /// Applies an event, and returns a violation if there is one.
    fn apply(&mut self, event: &Event) -> Option<String> {
        match &event.kind {
            EventKind::Granted { commitment, .. } => {
                self.live.insert(*commitment);
                None
            }
            EventKind::Arrived { commitment, .. } => {
                let owner = self.referral_of.get(commitment)?;
                let state = self.referrals.get_mut(owner)?;
                state.arrived = state.current_commitment == Some(*commitment);
                None
            }
            EventKind::Ended { commitment, .. } => {
                self.live.remove(commitment);
                let owner = self.referral_of.remove(commitment)?;
                self.changed.insert(owner);
                let state = self.referrals.get_mut(&owner)?;
                state.ended_commitment =
                    state.current_commitment.take_if(|current_id| current_id == commitment);
                None
            }
            EventKind::Referral { referral, event: referral_event, .. } => {
                self.changed.insert(*referral);
                if let ReferralEvent::Requested { .. } = referral_event {
                    let author = event.author.map_or(0, |author| author.principal);
                    self.requested.insert((author, event.revision.0), *referral);
                    // A sender may repeat a request, but only until the patient arrives.
                    let state = self.referrals.entry(*referral).or_default();
                    let is_over = state.closed || state.arrived;
                    return is_over.then(|| format!("{referral:?} was requested again too late"));
                }
                self.apply_referral_event(*referral, referral_event)
            }
            _ => None,
        }
    }

    fn apply_referral_event(&mut self, id: ReferralId, event: &ReferralEvent) -> Option<String> {
        let Some(state) = self.referrals.get_mut(&id) else {
            return Some(format!("{id:?} was never requested"));
        };
        let was_closed = state.closed;
        let violation = match *event {
            ReferralEvent::Decided { round, .. } => {
                let went_back = state.round.is_some_and(|last| round <= last);
                state.round = Some(round);
                went_back.then(|| format!("{id:?} has a second decision for round {round}"))
            }
            ReferralEvent::Offered { offer, kind, .. } => {
                let held = match kind {
                    OfferKind::Held(hold) | OfferKind::Notified(hold) => Some(hold),
                    OfferKind::Invited => None,
                };
                state.open_offers.insert(offer, held);
                held.and_then(|held| self.assign(id, held))
            }
            ReferralEvent::Agreed { offer, commitment, .. } => {
                state.open_offers.insert(offer, Some(commitment));
                self.assign(id, commitment)
            }
            ReferralEvent::Accepted { offer, commitment, .. } => {
                let was_open = state.open_offers.remove(&offer).is_some();
                let before =
                    state.current_commitment.replace(commitment).filter(|b| *b != commitment);
                let second = before.map(|before| {
                    format!("{id:?} accepts {commitment:?} but already has {before:?}")
                });
                let late = (!was_open).then(|| format!("{id:?}: offer {offer} was not open"));
                let taken = self.assign(id, commitment);
                second.or(late).or(taken)
            }
            ReferralEvent::Refused { offer, .. } | ReferralEvent::OfferEnded { offer, .. } => {
                state.open_offers.remove(&offer);
                None
            }
            ReferralEvent::Advanced { stage, commitment, .. } => {
                state.arrived = matches!(stage, Stage::Arrived | Stage::Admitted);
                state.current_commitment = Some(commitment);
                self.assign(id, commitment)
            }
            ReferralEvent::Returned { commitment: Some(visit), .. } => {
                state.current_commitment = Some(visit);
                state.arrived = false;
                self.assign(id, visit)
            }
            ReferralEvent::Reopened { .. } | ReferralEvent::ReturnOwed { .. } => {
                state.current_commitment = None;
                state.ended_commitment = None;
                None
            }
            ReferralEvent::Closed { .. } => {
                state.closed = true;
                state.ended_commitment = None;
                None
            }
            _ => None,
        };
        let after_the_end = || format!("{id:?} has {event:?} after it was closed");
        violation.or_else(|| was_closed.then(after_the_end))
    }

    /// Assigns a commitment to a referral. Returns a violation if it belongs to another one.
    fn assign(&mut self, id: ReferralId, commitment: CommitmentId) -> Option<String> {
        let other = self.referral_of.insert(commitment, id).filter(|other| *other != id);
        other.map(|other| format!("{commitment:?} belongs to both {other:?} and {id:?}"))
    }

    /// Checks that the referrals that changed in this revision have no open offers or live
    /// commitments that should have ended.
    fn check_leftover_places(&mut self) -> std::vec::IntoIter<String> {
        let mut violations = Vec::new();
        for id in std::mem::take(&mut self.changed) {
            let Some(state) = self.referrals.get_mut(&id) else { continue };
            if let Some(lost) = state.ended_commitment.take()
                && !state.closed
            {
                violations.push(format!("{id:?} lost {lost:?}, but its search was not reopened"));
            }
            if state.current_commitment.is_some() && !state.open_offers.is_empty() {
                let open = &state.open_offers;
                violations
                    .push(format!("{id:?} has a place, but its offers {open:?} are still open"));
            }
            let held: BTreeSet<_> = state
                .open_offers
                .values()
                .flatten()
                .chain(&state.current_commitment)
                .copied()
                .collect();
            let own = self
                .referral_of
                .iter()
                .filter(|(_, owner)| **owner == id)
                .map(|(commitment, _)| *commitment)
                .filter(|c| self.live.contains(c));
            // A patient who has arrived keeps the bed, whatever happens to the referral.
            let left: Vec<_> = own
                .filter(|own| {
                    let is_occupied = state.arrived && state.current_commitment == Some(*own);
                    !is_occupied && (state.closed || !held.contains(own))
                })
                .collect();
            if !left.is_empty() {
                violations
                    .push(format!("{left:?} is still live for {id:?}, which does not use it"));
            }
        }
        violations.into_iter()
    }
}

/// Checks that each acknowledged request created or repeated exactly one referral, and each
/// rejected one none.
fn check_requests(
    sent: &[RecordedRequest],
    requested: &BTreeMap<(u64, u64), ReferralId>,
) -> Vec<String> {
    let mut violations = Vec::new();
    for request in
        sent.iter().filter(|request| matches!(request.operation, Operation::RequestReferral(_)))
    {
        let own: Vec<_> = requested
            .range((request.principal, 0)..=(request.principal, u64::MAX))
            .map(|((_, revision), id)| (*revision, *id))
            .collect();
        if own.len() > 1 {
            violations.push(format!("{:?} was applied more than once: {own:?}", request.operation));
        }
        let Some((_, applied)) = &request.response else { continue };
        let returned = match &applied.outcome {
            Outcome::Done(
                Done::Referral { referral, .. } | Done::ReferralRepeated { referral, .. },
            ) => {
                vec![(applied.revision.0, *referral)]
            }
            // `RequestTooOld` means that the ledger no longer remembers requests this old, so an
            // earlier attempt may have been applied.
            Outcome::Rejected(ledger::Rejection::RequestTooOld) => continue,
            _ => Vec::new(),
        };
        if returned != own {
            let client = request.client;
            violations
                .push(format!("client {client} got {returned:?}, but the journal has {own:?}"));
        }
    }
    violations
}

/// Advances a copy of the ledger through its deadlines, without new commands, and checks that every
/// referral ends and releases its commitments. Referrals whose patient has arrived may stay open.
fn check_termination(view: &View) -> Vec<String> {
    let mut ledger = view.clone();
    let unfinished = |ledger: &View| {
        let all = ledger.referrals_from(ReferralId(0));
        let unfinished =
            all.filter(|(_, referral)| !matches!(referral.stage, Stage::Arrived | Stage::Admitted));
        unfinished.map(|(id, referral)| (id, referral.stage)).collect::<Vec<_>>()
    };
    for _ in 0..DEADLINES_MAX {
        if unfinished(&ledger).is_empty() {
            break;
        }
        let Some(due) = ledger.next_timer_deadline() else {
            break;
        };
        let moment = due.max(ledger.moment());
        ledger.apply(moment, &[Command::without_request_id(Operation::Tick)], &mut Vec::new());
    }
    let mut violations: Vec<String> = unfinished(&ledger)
        .into_iter()
        .map(|(id, stage)| format!("{id:?} is stuck in stage {stage:?}"))
        .collect();
    let commitments = ledger.commitments_from(CommitmentId(0));
    let left = commitments.filter(|(_, commitment)| {
        commitment.status.is_live()
            && commitment.referral().is_some_and(|id| ledger.referral(id).is_none())
    });
    violations
        .extend(left.map(|(id, _)| format!("{id:?} is live for a referral that no longer exists")));
    violations
}
