//! Every legal basis is indexed, and every live commitment's basis exists.

use super::Violation;
use crate::model::{BasisKind, CommitmentId, ConsentId, ConsentRequestId, Moment, OrderId, Status};
use crate::state::{Paper, State};

pub(super) fn check(state: &State) -> Option<Violation> {
    if !state.people.is_sound() {
        return Some(Violation::PeopleMisfiled);
    }
    papers(state).or_else(|| bases(state)).or_else(|| envelopes(state))
}

/// Checks that every envelope is indexed by its patient, so that erasure finds it.
fn envelopes(state: &State) -> Option<Violation> {
    let (mut count, mut bytes) = (0, 0);
    let filed = state.envelopes.iter_from(0).all(|(number, envelope)| {
        (count, bytes) = (count + 1, bytes + envelope.sealed.bytes().len() as u64);
        let commitment = state.commitments.get(number);
        let person = commitment.and_then(|commitment| commitment.person);
        person.is_some_and(|person| state.enveloped.contains(&(person, CommitmentId(number))))
    });
    let sound = filed && count == state.enveloped.len() && bytes == state.envelope_bytes;
    (!sound).then_some(Violation::EnvelopesMisfiled)
}

fn papers(state: &State) -> Option<Violation> {
    let permissions = &state.permissions;
    let consents = permissions.consents.iter_from(0);
    let consents = consents.map(|(number, c)| (c.person, Paper::Consent(ConsentId(number))));
    let orders = permissions.orders.iter_from(0);
    let orders = orders.map(|(number, o)| (o.person, Paper::Order(OrderId(number))));
    let requests = permissions.requests.iter_from(0);
    let requests = requests.map(|(n, r)| (r.person, Paper::Request(ConsentRequestId(n))));
    let mut count = 0;
    let filed = consents.chain(orders).chain(requests).all(|paper| {
        count += 1;
        permissions.papers.contains(paper.0, paper.1)
    });
    let disputed = permissions.consents.iter_from(0).filter(|(_, c)| c.has_open_dispute());
    let listed = disputed.map(|(number, _)| number).eq(permissions.disputed.iter().map(|id| id.0));
    (!filed || !listed || count != permissions.papers.len()).then_some(Violation::PapersMisfiled)
}

/// Checks that every live cross-institution commitment has an existing basis. A revoked basis is
/// allowed only if the patient has arrived, or the booking awaits their decision and is indexed
/// under them.
fn bases(state: &State) -> Option<Violation> {
    let permissions = &state.permissions;
    let (mut resting, mut waiting) = (0, 0);
    for (number, commitment) in state.commitments.iter_from(0) {
        let id = CommitmentId(number);
        if !commitment.status.is_live() {
            continue;
        }
        let undecided = commitment.rare.as_deref().is_some_and(|rare| rare.undecided.is_some());
        waiting += usize::from(undecided);
        let filed = commitment.person.is_some_and(|p| permissions.undecided.contains(&(p, id)));
        if undecided != filed {
            return Some(Violation::PapersMisfiled);
        }
        let Some(basis) = commitment.basis() else { continue };
        resting += 1;
        let excused = undecided || commitment.status == Status::Arrived;
        let there = match basis.kind {
            BasisKind::Consent => permissions
                .consents
                .get(basis.reference)
                .is_some_and(|consent| consent.revoked == Moment::ZERO || excused),
            BasisKind::JudicialOrder => permissions
                .orders
                .get(basis.reference)
                .is_some_and(|o| o.countersigned.is_some() && (o.ended == Moment::ZERO || excused)),
            BasisKind::ConsentRequest => commitment.status == Status::Held,
            BasisKind::Emergency | BasisKind::Kept => true,
        };
        if !there || !permissions.resting.contains(id, basis) {
            return Some(Violation::Baseless(id));
        }
    }
    let more = resting != permissions.resting.len() || waiting != permissions.undecided.len();
    more.then_some(Violation::PapersMisfiled)
}
