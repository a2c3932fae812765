//! Checks that every legal basis is indexed, and that the legal basis of every live commitment
//! exists.

use super::Violation;
use crate::model::{BasisKind, CommitmentId, ConsentId, ConsentRequestId, Moment, OrderId, Status};
use crate::state::{BasisRecord, State};

pub(super) fn check(state: &State) -> Option<Violation> {
    if !state.people.is_consistent() {
        return Some(Violation::LinkIndexMismatch);
    }
    check_basis_index(state).or_else(|| check_legal_bases(state)).or_else(|| check_envelopes(state))
}

/// Checks that every envelope is indexed by its patient, so that erasure finds it.
fn check_envelopes(state: &State) -> Option<Violation> {
    let mut count = 0;
    let mut bytes = 0;
    let indexed = state.envelopes.iter_from(0).all(|(number, envelope)| {
        count += 1;
        bytes += envelope.sealed.bytes().len() as u64;
        let commitment = state.commitments.get(number);
        let person = commitment.and_then(|commitment| commitment.person);
        person.is_some_and(|person| {
            state.envelopes_by_person.contains(&(person, CommitmentId(number)))
        })
    });
    let consistent =
        indexed && count == state.envelopes_by_person.len() && bytes == state.envelope_bytes;
    (!consistent).then_some(Violation::EnvelopeIndexMismatch)
}

fn check_basis_index(state: &State) -> Option<Violation> {
    let permissions = &state.legal_bases;
    let consents = permissions
        .consents
        .iter_from(0)
        .map(|(number, c)| (c.person, BasisRecord::Consent(ConsentId(number))));
    let orders = permissions
        .orders
        .iter_from(0)
        .map(|(number, o)| (o.person, BasisRecord::Order(OrderId(number))));
    let requests = permissions
        .requests
        .iter_from(0)
        .map(|(n, r)| (r.person, BasisRecord::Request(ConsentRequestId(n))));
    let mut count = 0;
    let indexed = consents.chain(orders).chain(requests).all(|entry| {
        count += 1;
        permissions.by_person.contains(entry.0, entry.1)
    });
    let disputed = permissions.consents.iter_from(0).filter(|(_, c)| c.has_open_dispute());
    let listed = disputed.map(|(number, _)| number).eq(permissions.disputed.iter().map(|id| id.0));
    (!indexed || !listed || count != permissions.by_person.len())
        .then_some(Violation::BasisIndexMismatch)
}

/// Checks that the legal basis of every live cross-institution commitment exists. A revoked basis
/// is allowed only if the patient has arrived, or if the booking awaits the patient's decision and
/// is listed among that patient's undecided bookings.
fn check_legal_bases(state: &State) -> Option<Violation> {
    let permissions = &state.legal_bases;
    let mut dependent_count = 0;
    let mut undecided_count = 0;
    for (number, commitment) in state.commitments.iter_from(0) {
        let id = CommitmentId(number);
        if !commitment.status.is_live() {
            continue;
        }
        let undecided = commitment.is_undecided();
        undecided_count += usize::from(undecided);
        let indexed = commitment.person.is_some_and(|p| permissions.undecided.contains(&(p, id)));
        if undecided != indexed {
            return Some(Violation::BasisIndexMismatch);
        }
        let Some(basis) = commitment.basis() else { continue };
        dependent_count += 1;
        let may_be_revoked = undecided || commitment.status == Status::Arrived;
        let basis_exists = match basis.kind {
            BasisKind::Consent => permissions
                .consents
                .get(basis.reference)
                .is_some_and(|consent| consent.revoked == Moment::ZERO || may_be_revoked),
            BasisKind::JudicialOrder => permissions.orders.get(basis.reference).is_some_and(|o| {
                o.countersigned_by.is_some() && (o.ended == Moment::ZERO || may_be_revoked)
            }),
            BasisKind::ConsentRequest => commitment.status == Status::Held,
            BasisKind::Emergency | BasisKind::Kept => true,
        };
        if !basis_exists || !permissions.dependents.contains(id, basis) {
            return Some(Violation::MissingBasis(id));
        }
    }
    let has_extra = dependent_count != permissions.dependents.len()
        || undecided_count != permissions.undecided.len();
    has_extra.then_some(Violation::BasisIndexMismatch)
}
