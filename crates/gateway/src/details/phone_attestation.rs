//! Decides what a phone's verification proves. A code shows only that the caller can read the
//! phone, so one clerk could pass off their own phone as the patient's.

use crate::access::{CallerIdentity, Viewer};
use ledger::Rejection;
use ledger::model::{PersonId, PhoneAttestation, Role};

/// Returns the attestation of a person's phone once this caller has verified it. A retry gets the
/// same result, so the ledger recognises its command.
pub(super) fn attest(
    viewer: &Viewer<'_>,
    caller: &CallerIdentity,
    person: PersonId,
) -> Result<PhoneAttestation, Rejection> {
    let Viewer { view, now, author, .. } = *viewer;
    let institution = viewer.vouching_institution();
    if institution.is_some_and(|code| !view.may_vouch_for(code, person, now)) {
        return Err(Rejection::DetailProtected);
    }
    let previous = view.phone_attestation(person, now);
    let proven = PhoneAttestation { institution, sole_witness: None, proves_identity: true };
    let unproven = PhoneAttestation { proves_identity: false, ..proven };
    Ok(match (author.role, previous) {
        (Role::Operator, _) => proven,
        // A representative's phone must not open the person's own account.
        (Role::Citizen, _) if institution.is_none() && caller.representative.is_none() => proven,
        (_, Some(previous)) if previous.proves_identity => previous,
        (Role::Desk | Role::Facility, _) => match previous.and_then(|it| it.sole_witness) {
            Some(first) if !view.may_be_same_person(first, author) => proven,
            first => PhoneAttestation { sole_witness: first.or(Some(author)), ..unproven },
        },
        _ => previous.unwrap_or(unproven),
    })
}
