//! Checks that every acknowledged write took effect once, at the returned revision; that rejected
//! writes had no effect; that nothing was granted without a request; and that duplicate requests
//! got the same response.

use crate::cluster::record::{Asked, Notes};
use ledger::model::{CommitmentId, ConsentId, Ending};
use ledger::{Act, Done, Event, Happening, Outcome, Refusal, Scheduled};
use std::collections::{BTreeMap, BTreeSet};

pub fn judge(events: &[Event], notes: &Notes) -> Vec<String> {
    let mut grants: BTreeMap<u64, Vec<(u64, CommitmentId)>> = BTreeMap::new();
    let (mut changes, mut consents) = (BTreeSet::new(), BTreeSet::new());
    let (mut offers, mut releases) = (BTreeSet::new(), BTreeSet::new());
    for event in events {
        match event.happening {
            Happening::Granted { commitment, .. } => {
                let principal = event.author.map_or(0, |author| author.principal);
                let grants = grants.entry(principal).or_default();
                grants.push((event.revision.0, commitment));
            }
            Happening::Booked { commitment, .. } => {
                changes.insert((event.revision.0, commitment, Change::Booked));
            }
            Happening::Arrived { commitment, .. } => {
                changes.insert((event.revision.0, commitment, Change::Arrived));
            }
            Happening::Ended { commitment, ending, .. } => {
                changes.insert((event.revision.0, commitment, Change::Ended(ending as u8)));
                releases.extend((ending == Ending::Released).then_some(event.revision.0));
            }
            Happening::Scheduled(Scheduled::PlaceOffered { ref waiter, .. }) => {
                offers.extend(waiter.hold.map(|hold| (event.revision.0, hold)));
            }
            Happening::ConsentGranted { consent, .. } => {
                consents.insert((event.revision.0, consent, true));
            }
            Happening::ConsentRevoked { consent, .. } => {
                consents.insert((event.revision.0, consent, false));
            }
            _ => {}
        }
    }
    // A booking can release the patient's waiting-list offer, which then goes to the next patient.
    offers.retain(|(revision, _)| releases.contains(revision));
    let mut found = notes.contradicted.clone();
    let mut clinics = BTreeMap::new();
    for one in &notes.asked {
        match &one.act {
            Act::Hold(_) => {
                let granted = grants.remove(&one.principal);
                found.extend(judge_grant(one, &granted.unwrap_or_default()));
            }
            Act::BookSeries(_) | Act::Exchange(_) | Act::OfferPlace(_) => {
                let all = || grants.remove(&one.principal).unwrap_or_default();
                let mut granted: Vec<_> = clinics.entry(one.principal).or_insert_with(all).clone();
                if matches!(one.act, Act::BookSeries(_)) {
                    granted.retain(|grant| !offers.contains(grant));
                }
                found.extend(judge_visits(one, &granted));
            }
            // Grants for a referral carry the principal that requested the referral.
            Act::RequestReferral(_) => drop(grants.remove(&one.principal)),
            Act::GrantConsent(_) | Act::RevokeConsent(_) => {
                found.extend(judge_consent(one, &consents));
            }
            Act::Confirm(_)
            | Act::Arrive(_)
            | Act::Release(_)
            | Act::Cancel(_)
            | Act::Discharge(_) => found.extend(judge_change(one, &changes)),
            // Other operations on people are validated by the legal-basis checker.
            _ => {}
        }
    }
    found.extend(
        grants
            .keys()
            .map(|asker| format!("principal {asker} was granted a place without a request")),
    );
    found
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Change {
    Booked,
    Arrived,
    /// The commitment ended, with this `Ending` discriminant.
    Ended(u8),
}

fn judge_grant(asked: &Asked, granted: &[(u64, CommitmentId)]) -> Option<String> {
    let revisions: BTreeSet<u64> = granted.iter().map(|(revision, _)| *revision).collect();
    if revisions.len() > 1 {
        return Some(format!("{:?} was granted more than once: {granted:?}", asked.act));
    }
    if asked.denied && !granted.is_empty() {
        return Some(format!(
            "client {} got a definite failure, but has {granted:?}",
            asked.client
        ));
    }
    let (_, applied) = asked.answer.as_ref()?;
    let told = applied.revision.0;
    match &applied.outcome {
        Outcome::Done(Done::Granted(grant)) => {
            let promised = (0..u64::from(grant.legs)).map(|leg| CommitmentId(grant.first.0 + leg));
            let promised: Vec<_> = promised.map(|one| (told, one)).collect();
            (promised != granted).then(|| {
                format!("client {} was granted {promised:?}, but has {granted:?}", asked.client)
            })
        }
        Outcome::Done(done) => Some(format!("unexpected response to a hold: {done:?}")),
        // This rejection means that the request was evicted, so it may have been applied.
        Outcome::Refused(Refusal::RequestTooOld) => None,
        Outcome::Refused(refusal) => (!granted.is_empty())
            .then(|| format!("rejected with {refusal:?} but granted {granted:?}: {:?}", asked.act)),
    }
}

/// A clinic sends many requests as one principal, so check the grants at the revision of each
/// response.
fn judge_visits(asked: &Asked, granted: &[(u64, CommitmentId)]) -> Option<String> {
    let (_, applied) = asked.answer.as_ref()?;
    let (first, count) = match &applied.outcome {
        Outcome::Done(Done::Granted(grant)) => (grant.first.0, grant.legs.into()),
        Outcome::Done(Done::Series { first, booked }) => (first.0, booked.count_ones()),
        _ => (0, 0),
    };
    let then = granted.iter().filter(|(at, _)| *at == applied.revision.0).map(|(_, id)| id.0);
    let so = then.eq(first..first + u64::from(count));
    (!so).then(|| format!("{:?} returned {applied:?}, but has {granted:?}", asked.act))
}

/// Checks that a consent was granted or revoked if and only if the response says so.
fn judge_consent(asked: &Asked, consents: &BTreeSet<(u64, ConsentId, bool)>) -> Option<String> {
    let (_, applied) = asked.answer.as_ref()?;
    let (revision, outcome) = (applied.revision.0, &applied.outcome);
    let happened = |consent, stands| consents.contains(&(revision, consent, stands));
    let so = match (&asked.act, outcome) {
        (_, Outcome::Done(Done::Consent(consent))) => happened(*consent, true),
        (Act::RevokeConsent(revoke), outcome) => {
            happened(revoke.consent, false) == matches!(outcome, Outcome::Done(_))
        }
        _ => consents.range((revision, ConsentId(0), false)..).all(|(at, ..)| *at > revision),
    };
    (!so).then(|| format!("{:?} returned {outcome:?} at {revision}", asked.act))
}

fn judge_change(asked: &Asked, changes: &BTreeSet<(u64, CommitmentId, Change)>) -> Option<String> {
    let act = &asked.act;
    let (commitment, change) = match act {
        Act::Confirm(confirm) => (confirm.commitment, Change::Booked),
        Act::Arrive(arrive) => (arrive.commitment, Change::Arrived),
        Act::Release(release) => (release.commitment, Change::Ended(Ending::Released as u8)),
        Act::Cancel(cancel) => (cancel.commitment, Change::Ended(Ending::Cancelled as u8)),
        Act::Discharge(gone) => (gone.commitment, Change::Ended(Ending::Fulfilled as u8)),
        _ => return None,
    };
    let (_, applied) = asked.answer.as_ref()?;
    if applied.outcome == Outcome::Refused(Refusal::RequestTooOld) {
        return None;
    }
    let done = matches!(applied.outcome, Outcome::Done(_));
    let happened = changes.contains(&(applied.revision.0, commitment, change));
    // Arrivals and discharges are idempotent, so the change may have happened earlier.
    let before = |(at, one, what): &(u64, CommitmentId, Change)| {
        *at < applied.revision.0 && *one == commitment && *what == change
    };
    let again = matches!(act, Act::Arrive(_) | Act::Discharge(_));
    let again = done && !happened && again && changes.iter().any(before);
    (done != happened && !again).then(|| {
        let told = (applied.revision.0, &applied.outcome);
        format!("client {} got {told:?} for {act:?}; took effect: {happened}", asked.client)
    })
}
