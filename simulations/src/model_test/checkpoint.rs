//! Rebuilds a ledger from the records of an existing ledger, through the same API that restores
//! checkpoints.

use ledger::model::{
    AgendaId, CommitmentId, ConsentId, ConsentRequestId, FacilityId, JustificationId, OrderId,
    ReferralId, ServiceId,
};
use ledger::{Ledger, RestoreError, Restorer};

/// Returns the ledger that would be restored from a checkpoint of `ledger`.
///
/// # Errors
/// Fails if the records do not form a valid ledger.
pub fn restored(ledger: &Ledger) -> Result<Ledger, RestoreError> {
    let mut restorer = Restorer::new(&ledger.meta());
    for (code, institution) in ledger.institutions() {
        restorer.institution(code, institution.clone());
    }
    for (id, facility) in ledger.facilities_from(FacilityId(0)) {
        restorer.facility(id, facility.clone())?;
    }
    for (id, service) in ledger.services_from(ServiceId(0)) {
        restorer.service(id, service.clone())?;
    }
    for (id, agenda) in ledger.agendas_from(AgendaId(0)) {
        restorer.agenda(id, agenda.clone())?;
    }
    for (id, commitment) in ledger.commitments_from(CommitmentId(0)) {
        restorer.commitment(id, commitment.clone())?;
    }
    for (number, id) in ledger.ended_from(0) {
        restorer.ended(number, id)?;
    }
    restore_people(ledger, &mut restorer)?;
    for (uuid, receipt) in ledger.unique_requests_from(0) {
        restorer.unique(uuid, receipt.clone())?;
    }
    for (id, stream) in ledger.streams() {
        restorer.stream(id, stream.first, stream.used)?;
        for (sequence, receipt) in stream.outcomes.iter_from(0) {
            restorer.stream_outcome(id, sequence, receipt.clone())?;
        }
    }
    Ledger::from_restorer(restorer)
}

fn restore_people(ledger: &Ledger, restorer: &mut Restorer) -> Result<(), RestoreError> {
    for (id, person) in ledger.people_from(0) {
        restorer.person(id, person.clone())?;
    }
    for (code, feed) in ledger.feeds() {
        restorer.feed(code, feed);
    }
    for (until, person, generation) in ledger.revoked_credentials() {
        restorer.revoked_credential(until, person, generation);
    }
    for (author, at) in ledger.token_revocations() {
        restorer.revocation(author, at);
    }
    ledger.calendars().for_each(|(owner, calendar)| restorer.calendar(owner, calendar));
    for (version, policy) in ledger.policies() {
        restorer.policy(version, policy.clone())?;
    }
    for (id, consent) in ledger.consents_from(ConsentId(0)) {
        restorer.consent(id, consent.clone())?;
    }
    for (id, order) in ledger.orders_from(OrderId(0)) {
        restorer.order(id, order.clone())?;
    }
    for (id, request) in ledger.consent_requests_from(ConsentRequestId(0)) {
        restorer.consent_request(id, request.clone())?;
    }
    for (id, justification) in ledger.justifications_from(JustificationId(0)) {
        restorer.justification(id, justification.clone())?;
    }
    for (id, envelope) in ledger.envelopes_from(CommitmentId(0)) {
        restorer.envelope(id, envelope.clone())?;
    }
    for (id, referral) in ledger.referrals_from(ReferralId(0)) {
        restorer.referral(id, referral.clone())?;
    }
    Ok(())
}
