//! Checks referrals from the journal alone. Each search has at most one accepted offer, which takes
//! one place and ends the other offers in the same revision. A place held for an offer or a
//! referral is released when that ends. A lost place reopens the search. Rounds never go backwards.
//! Each request is applied once. Without further input, every referral eventually ends.

use crate::cluster::record::Asked;
use crate::cluster::run::History;
use ledger::model::{CommitmentId, OfferKind, ReferralId, Stage};
use ledger::{Act, Command, Done, Event, Happening, Outcome, Referred, View};
use std::collections::{BTreeMap, BTreeSet};

/// Maximum number of deadlines to run through when checking that everything ends. Each referral has
/// about ten.
const DEADLINES: usize = 4_000;

pub fn judge(agreed: &History, asked: &[Asked]) -> Vec<String> {
    let mut desk = Desk::default();
    let mut found = Vec::new();
    for events in agreed.events.chunk_by(|one, other| one.revision == other.revision) {
        for event in events {
            let said = desk.note(event);
            found.extend(said.map(|what| format!("revision {}: {what}", event.revision.0)));
        }
        let revision = events.first().map_or(0, |event| event.revision.0);
        found.extend(desk.left_behind().map(|what| format!("revision {revision}: {what}")));
    }
    found.extend(requests(asked, &desk.requested));
    found.extend(never_ends(&agreed.view));
    found
}

/// The state of all referrals, rebuilt from the journal.
#[derive(Default)]
struct Desk {
    known: BTreeMap<ReferralId, Known>,
    /// Live commitments.
    live: BTreeSet<CommitmentId>,
    /// The referral that each commitment belongs to.
    taken_for: BTreeMap<CommitmentId, ReferralId>,
    /// Referrals that changed in the current revision.
    touched: BTreeSet<ReferralId>,
    /// The referral created by each request, keyed by principal and revision.
    requested: BTreeMap<(u64, u64), ReferralId>,
}

#[derive(Default)]
struct Known {
    /// The round of the last decision.
    round: Option<u32>,
    /// Open offers, each with the commitment that holds its place.
    open: BTreeMap<u32, Option<CommitmentId>>,
    /// The referral's current commitment.
    lives_from: Option<CommitmentId>,
    /// The referral's commitment, if it ended in the current revision.
    lost: Option<CommitmentId>,
    /// Whether the patient has arrived.
    arrived: bool,
    closed: bool,
}

impl Desk {
    /// Applies an event, and returns a violation if there is one.
    fn note(&mut self, event: &Event) -> Option<String> {
        match &event.happening {
            Happening::Granted { commitment, .. } => {
                self.live.insert(*commitment);
                None
            }
            Happening::Arrived { commitment, .. } => {
                let whose = self.taken_for.get(commitment)?;
                let known = self.known.get_mut(whose)?;
                known.arrived = known.lives_from == Some(*commitment);
                None
            }
            Happening::Ended { commitment, .. } => {
                self.live.remove(commitment);
                let whose = self.taken_for.remove(commitment)?;
                self.touched.insert(whose);
                let known = self.known.get_mut(&whose)?;
                known.lost = known.lives_from.take_if(|lives| lives == commitment);
                None
            }
            Happening::Referral { referral, step, .. } => {
                self.touched.insert(*referral);
                if let Referred::Requested { .. } = step {
                    let author = event.author.map_or(0, |author| author.principal);
                    self.requested.insert((author, event.revision.0), *referral);
                    let twice = self.known.insert(*referral, Known::default()).is_some();
                    return twice.then(|| format!("{referral:?} was requested twice"));
                }
                self.step(*referral, step)
            }
            _ => None,
        }
    }

    fn step(&mut self, id: ReferralId, step: &Referred) -> Option<String> {
        let Some(known) = self.known.get_mut(&id) else {
            return Some(format!("{id:?} was never requested"));
        };
        let was_closed = known.closed;
        let found = match *step {
            Referred::Decided { round, .. } => {
                let back = known.round.is_some_and(|last| round <= last);
                known.round = Some(round);
                back.then(|| format!("{id:?} has a second decision for round {round}"))
            }
            Referred::Offered { offer, kind, .. } => {
                let kept = match kind {
                    OfferKind::Held(hold) | OfferKind::Notified(hold) => Some(hold),
                    OfferKind::Invited => None,
                };
                known.open.insert(offer, kept);
                kept.and_then(|kept| self.take(id, kept))
            }
            Referred::Agreed { offer, commitment, .. } => {
                known.open.insert(offer, Some(commitment));
                self.take(id, commitment)
            }
            Referred::Accepted { offer, commitment, .. } => {
                let there = known.open.remove(&offer).is_some();
                let before = known.lives_from.replace(commitment).filter(|b| *b != commitment);
                let second = before.map(|before| {
                    format!("{id:?} accepts {commitment:?} but already has {before:?}")
                });
                let late = (!there).then(|| format!("{id:?}: offer {offer} was not open"));
                let taken = self.take(id, commitment);
                second.or(late).or(taken)
            }
            Referred::Refused { offer, .. } | Referred::OfferEnded { offer, .. } => {
                known.open.remove(&offer);
                None
            }
            Referred::Advanced { stage, commitment, .. } => {
                known.arrived = matches!(stage, Stage::Arrived | Stage::Admitted);
                known.lives_from = Some(commitment);
                self.take(id, commitment)
            }
            Referred::Returned { commitment: Some(visit), .. } => {
                (known.lives_from, known.arrived) = (Some(visit), false);
                self.take(id, visit)
            }
            Referred::Reopened { .. } | Referred::ReturnOwed { .. } => {
                (known.lives_from, known.lost) = (None, None);
                None
            }
            Referred::Closed { .. } => {
                (known.closed, known.lost) = (true, None);
                None
            }
            _ => None,
        };
        let after_the_end = || format!("{id:?} has {step:?} after it was closed");
        found.or_else(|| was_closed.then(after_the_end))
    }

    /// Assigns a commitment to a referral. Returns a violation if it belongs to another one.
    fn take(&mut self, id: ReferralId, commitment: CommitmentId) -> Option<String> {
        let other = self.taken_for.insert(commitment, id).filter(|other| *other != id);
        other.map(|other| format!("{commitment:?} belongs to both {other:?} and {id:?}"))
    }

    /// Checks the referrals that changed in this revision for leftover offers and commitments.
    fn left_behind(&mut self) -> std::vec::IntoIter<String> {
        let mut found = Vec::new();
        for id in std::mem::take(&mut self.touched) {
            let Some(known) = self.known.get_mut(&id) else { continue };
            if let Some(lost) = known.lost.take().filter(|_| !known.closed) {
                found.push(format!("{id:?} lost {lost:?}, but its search was not reopened"));
            }
            if known.lives_from.is_some() && !known.open.is_empty() {
                let open = &known.open;
                found.push(format!("{id:?} has a place, but its offers {open:?} are still open"));
            }
            let kept: BTreeSet<_> =
                known.open.values().flatten().chain(&known.lives_from).copied().collect();
            let own = self.taken_for.iter().filter(|(_, whose)| **whose == id);
            let own = own.map(|(commitment, _)| *commitment).filter(|c| self.live.contains(c));
            // A patient who has arrived keeps the bed, whatever happens to the referral.
            let left = own.filter(|own| {
                let there = known.arrived && known.lives_from == Some(*own);
                !there && (known.closed || !kept.contains(own))
            });
            let left: Vec<_> = left.collect();
            if !left.is_empty() {
                found.push(format!("{left:?} is still live for {id:?}, which does not use it"));
            }
        }
        found.into_iter()
    }
}

/// Checks that each acknowledged request created exactly one referral, and each rejected one none.
fn requests(asked: &[Asked], requested: &BTreeMap<(u64, u64), ReferralId>) -> Vec<String> {
    let mut found = Vec::new();
    for one in asked.iter().filter(|one| matches!(one.act, Act::RequestReferral(_))) {
        let own = requested.range((one.principal, 0)..=(one.principal, u64::MAX));
        let own: Vec<_> = own.map(|((_, revision), id)| (*revision, *id)).collect();
        if own.len() > 1 {
            found.push(format!("{:?} was applied more than once: {own:?}", one.act));
        }
        let Some((_, applied)) = &one.answer else { continue };
        let told = match &applied.outcome {
            Outcome::Done(Done::Referral { referral, .. }) => {
                vec![(applied.revision.0, *referral)]
            }
            // This rejection means that the request was evicted, so it may have been applied.
            Outcome::Refused(ledger::Refusal::RequestTooOld) => continue,
            _ => Vec::new(),
        };
        if told != own {
            let client = one.client;
            found.push(format!("client {client} got {told:?}, but the journal has {own:?}"));
        }
    }
    found
}

/// Advances time without further input. Referrals whose patient has arrived may remain; all others
/// must end and release their commitments.
fn never_ends(view: &View) -> Vec<String> {
    let mut ledger = view.clone();
    let waits = |ledger: &View| {
        let all = ledger.referrals_from(ReferralId(0));
        let waits =
            all.filter(|(_, referral)| !matches!(referral.stage, Stage::Arrived | Stage::Admitted));
        waits.map(|(id, referral)| (id, referral.stage)).collect::<Vec<_>>()
    };
    for _ in 0..DEADLINES {
        let Some(due) = ledger.next_due().filter(|_| !waits(&ledger).is_empty()) else { break };
        let moment = due.max(ledger.moment());
        ledger.apply(moment, &[Command::natural(Act::Tick)], &mut Vec::new());
    }
    let mut found: Vec<String> = waits(&ledger)
        .into_iter()
        .map(|(id, stage)| format!("{id:?} is stuck in stage {stage:?}"))
        .collect();
    let commitments = ledger.commitments_from(CommitmentId(0));
    let left = commitments.filter(|(_, commitment)| {
        commitment.status.is_live()
            && commitment.referral().is_some_and(|id| ledger.referral(id).is_none())
    });
    found
        .extend(left.map(|(id, _)| format!("{id:?} is live for a referral that no longer exists")));
    found
}
