//! Checks that every acknowledged write took effect once, at the returned revision; that rejected
//! writes had no effect; that nothing was granted without a request; and that duplicate requests
//! got the same response.

use crate::cluster::record::{ClientHistory, RecordedRequest};
use ledger::model::{CommitmentId, ConsentId, Ending};
use ledger::{Done, Event, EventKind, Operation, Outcome, Rejection, ScheduleEvent};
use std::collections::{BTreeMap, BTreeSet};

pub fn check(events: &[Event], history: &ClientHistory) -> Vec<String> {
    let mut grants: BTreeMap<u64, Vec<(u64, CommitmentId)>> = BTreeMap::new();
    let mut changes = BTreeSet::new();
    let mut consents = BTreeSet::new();
    let mut offers = BTreeSet::new();
    let mut releases = BTreeSet::new();
    for event in events {
        match event.kind {
            EventKind::Granted { commitment, .. } => {
                let principal = event.author.map_or(0, |author| author.principal);
                grants.entry(principal).or_default().push((event.revision.0, commitment));
            }
            EventKind::Booked { commitment, .. } => {
                changes.insert((event.revision.0, commitment, StatusChange::Booked));
            }
            EventKind::Arrived { commitment, .. } => {
                changes.insert((event.revision.0, commitment, StatusChange::Arrived));
            }
            EventKind::Ended { commitment, ending, .. } => {
                changes.insert((event.revision.0, commitment, StatusChange::Ended(ending as u8)));
                releases.extend((ending == Ending::Released).then_some(event.revision.0));
            }
            EventKind::Schedule(ScheduleEvent::PlaceOffered { ref entry, .. }) => {
                offers.extend(entry.hold.map(|hold| (event.revision.0, hold)));
            }
            EventKind::ConsentGranted { consent, .. } => {
                consents.insert((event.revision.0, consent, true));
            }
            EventKind::ConsentRevoked { consent, .. } => {
                consents.insert((event.revision.0, consent, false));
            }
            _ => {}
        }
    }
    // A booking can release the patient's waiting-list offer, which passes to the next patient at
    // the same revision. The holds of those offers must not count as grants of the booking request.
    offers.retain(|(revision, _)| releases.contains(revision));
    let mut violations = history.contradictions.clone();
    let mut clinics = BTreeMap::new();
    for entry in &history.requests {
        match &entry.operation {
            Operation::Hold(_) => {
                let granted = grants.remove(&entry.principal);
                violations.extend(check_grant(entry, &granted.unwrap_or_default()));
            }
            Operation::BookSeries(_) | Operation::Exchange(_) | Operation::OfferPlace(_) => {
                let all = || grants.remove(&entry.principal).unwrap_or_default();
                let mut granted: Vec<_> =
                    clinics.entry(entry.principal).or_insert_with(all).clone();
                if matches!(entry.operation, Operation::BookSeries(_)) {
                    granted.retain(|grant| !offers.contains(grant));
                }
                violations.extend(check_visits(entry, &granted));
            }
            // Places granted for a referral are attributed to the principal that requested the
            // referral, so do not report them as granted without a request.
            Operation::RequestReferral(_) => drop(grants.remove(&entry.principal)),
            Operation::GrantConsent(_) | Operation::RevokeConsent(_) => {
                violations.extend(check_consent(entry, &consents));
            }
            Operation::Confirm(_)
            | Operation::Arrive(_)
            | Operation::Release(_)
            | Operation::Cancel(_)
            | Operation::Discharge(_) => violations.extend(check_change(entry, &changes)),
            // Other operations on people are validated by the legal-basis checker.
            _ => {}
        }
    }
    violations.extend(grants.into_keys().map(unrequested_grant_message));
    violations
}

fn unrequested_grant_message(requester: u64) -> String {
    format!("principal {requester} was granted a place without a request")
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum StatusChange {
    Booked,
    Arrived,
    /// The commitment ended, with this `Ending` discriminant.
    Ended(u8),
}

fn check_grant(request: &RecordedRequest, granted: &[(u64, CommitmentId)]) -> Option<String> {
    let revisions: BTreeSet<u64> = granted.iter().map(|(revision, _)| *revision).collect();
    if revisions.len() > 1 {
        return Some(format!("{:?} was granted more than once: {granted:?}", request.operation));
    }
    if request.failed && !granted.is_empty() {
        return Some(format!(
            "client {} got a definite failure, but has {granted:?}",
            request.client
        ));
    }
    let (_, applied) = request.response.as_ref()?;
    let returned = applied.revision.0;
    match &applied.outcome {
        Outcome::Done(Done::Granted(grant)) => {
            let expected: Vec<_> = (0..u64::from(grant.items))
                .map(|item| CommitmentId(grant.first.0 + item))
                .map(|entry| (returned, entry))
                .collect();
            (expected != granted).then(|| {
                format!("client {} was granted {expected:?}, but has {granted:?}", request.client)
            })
        }
        Outcome::Done(done) => Some(format!("unexpected response to a hold: {done:?}")),
        // `RequestTooOld` means that the ledger no longer remembers requests this old, so an
        // earlier attempt may have been applied.
        Outcome::Rejected(Rejection::RequestTooOld) => None,
        Outcome::Rejected(rejection) => (!granted.is_empty()).then(|| {
            format!("rejected with {rejection:?} but granted {granted:?}: {:?}", request.operation)
        }),
    }
}

/// Checks that the grants at the revision of a clinic's response are exactly those that the
/// response lists. Grants are matched by revision because a clinic sends all its requests as one
/// principal.
fn check_visits(request: &RecordedRequest, granted: &[(u64, CommitmentId)]) -> Option<String> {
    let (_, applied) = request.response.as_ref()?;
    let (first, count) = match &applied.outcome {
        Outcome::Done(Done::Granted(grant)) => (grant.first.0, grant.items.into()),
        Outcome::Done(Done::Series { first, booked }) => (first.0, booked.count_ones()),
        _ => (0, 0),
    };
    let at_revision =
        granted.iter().filter(|(at, _)| *at == applied.revision.0).map(|(_, id)| id.0);
    let consistent = at_revision.eq(first..first + u64::from(count));
    (!consistent)
        .then(|| format!("{:?} returned {applied:?}, but has {granted:?}", request.operation))
}

/// Checks that a consent was granted or revoked if and only if the response says so.
fn check_consent(
    request: &RecordedRequest,
    consents: &BTreeSet<(u64, ConsentId, bool)>,
) -> Option<String> {
    let (_, applied) = request.response.as_ref()?;
    let revision = applied.revision.0;
    let outcome = &applied.outcome;
    let happened = |consent, is_grant| consents.contains(&(revision, consent, is_grant));
    let consistent = match (&request.operation, outcome) {
        (_, Outcome::Done(Done::Consent(consent))) => happened(*consent, true),
        (Operation::RevokeConsent(revoke), outcome) => {
            happened(revoke.consent, false) == matches!(outcome, Outcome::Done(_))
        }
        _ => consents.range((revision, ConsentId(0), false)..).all(|(at, ..)| *at > revision),
    };
    (!consistent).then(|| format!("{:?} returned {outcome:?} at {revision}", request.operation))
}

fn check_change(
    request: &RecordedRequest,
    changes: &BTreeSet<(u64, CommitmentId, StatusChange)>,
) -> Option<String> {
    let operation = &request.operation;
    let (commitment, change) = match operation {
        Operation::Confirm(confirm) => (confirm.commitment, StatusChange::Booked),
        Operation::Arrive(arrive) => (arrive.commitment, StatusChange::Arrived),
        Operation::Release(release) => {
            (release.commitment, StatusChange::Ended(Ending::Released as u8))
        }
        Operation::Cancel(cancel) => {
            (cancel.commitment, StatusChange::Ended(Ending::Cancelled as u8))
        }
        Operation::Discharge(discharge) => {
            (discharge.commitment, StatusChange::Ended(Ending::Fulfilled as u8))
        }
        _ => return None,
    };
    let (_, applied) = request.response.as_ref()?;
    if applied.outcome == Outcome::Rejected(Rejection::RequestTooOld) {
        return None;
    }
    let done = matches!(applied.outcome, Outcome::Done(_));
    let happened = changes.contains(&(applied.revision.0, commitment, change));
    // Arrivals and discharges are idempotent, so the change may have happened earlier.
    let before = |(at, entry, earlier_change): &(u64, CommitmentId, StatusChange)| {
        *at < applied.revision.0 && *entry == commitment && *earlier_change == change
    };
    let repeated = matches!(operation, Operation::Arrive(_) | Operation::Discharge(_));
    let repeated = done && !happened && repeated && changes.iter().any(before);
    (done != happened && !repeated).then(|| {
        let returned = (applied.revision.0, &applied.outcome);
        format!(
            "client {} got {returned:?} for {operation:?}; took effect: {happened}",
            request.client
        )
    })
}
