//! Rebuilds a ledger from another one's records, through the same API that restores checkpoints.

use ledger::model::{
    AgendaId, CommitmentId, ConsentId, ConsentRequestId, FacilityId, JustificationId, OrderId,
    ReferralId, ServiceId,
};
use ledger::{Ledger, RestoreError, Restorer};

/// Returns the ledger that a checkpoint of this one would restore.
///
/// # Errors
/// Fails if the records do not form a valid ledger.
pub fn restored(ledger: &Ledger) -> Result<Ledger, RestoreError> {
    let mut records = Restorer::new(&ledger.meta());
    for (code, institution) in ledger.institutions() {
        records.institution(code, institution.clone());
    }
    for (id, facility) in ledger.facilities_from(FacilityId(0)) {
        records.facility(id, facility.clone())?;
    }
    for (id, service) in ledger.services_from(ServiceId(0)) {
        records.service(id, service.clone())?;
    }
    for (id, agenda) in ledger.agendas_from(AgendaId(0)) {
        records.agenda(id, agenda.clone())?;
    }
    for (id, commitment) in ledger.commitments_from(CommitmentId(0)) {
        records.commitment(id, commitment.clone())?;
    }
    for (number, id) in ledger.ended_from(0) {
        records.ended(number, id)?;
    }
    people(ledger, &mut records)?;
    for (uuid, receipt) in ledger.unique_from(0) {
        records.unique(uuid, receipt.clone())?;
    }
    for (id, stream) in ledger.streams() {
        records.stream(id, stream.first, stream.used)?;
        for (sequence, receipt) in stream.receipts.iter_from(0) {
            records.stream_receipt(id, sequence, receipt.clone())?;
        }
    }
    Ledger::restored(records)
}

fn people(ledger: &Ledger, records: &mut Restorer) -> Result<(), RestoreError> {
    for (id, person) in ledger.people_from(0) {
        records.person(id, person.clone())?;
    }
    for (code, feed) in ledger.feeds() {
        records.feed(code, feed);
    }
    for (until, person, generation) in ledger.voided_credentials() {
        records.voided(until, person, generation);
    }
    for (author, at) in ledger.all_logins_ended() {
        records.logins_ended(author, at);
    }
    ledger.calendars().for_each(|(owner, calendar)| records.calendar(owner, calendar));
    for (version, policy) in ledger.policies() {
        records.policy(version, policy.clone())?;
    }
    for (id, consent) in ledger.consents_from(ConsentId(0)) {
        records.consent(id, consent.clone())?;
    }
    for (id, order) in ledger.orders_from(OrderId(0)) {
        records.order(id, order.clone())?;
    }
    for (id, request) in ledger.consent_requests_from(ConsentRequestId(0)) {
        records.consent_request(id, request.clone())?;
    }
    for (id, owed) in ledger.justifications_from(JustificationId(0)) {
        records.justification(id, owed.clone())?;
    }
    for (id, envelope) in ledger.envelopes_from(CommitmentId(0)) {
        records.envelope(id, envelope.clone())?;
    }
    for (id, referral) in ledger.referrals_from(ReferralId(0)) {
        records.referral(id, referral.clone())?;
    }
    Ok(())
}
