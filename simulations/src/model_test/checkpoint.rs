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
pub fn restored_ledger(ledger: &Ledger) -> Result<Ledger, RestoreError> {
    let mut restorer = Restorer::new(&ledger.meta());
    for (code, institution) in ledger.institutions() {
        restorer.load_institution(code, institution.clone());
    }
    for (id, facility) in ledger.facilities_from(FacilityId(0)) {
        restorer.load_facility(id, facility.clone())?;
    }
    for (id, presence) in ledger.presences() {
        restorer.load_presence(id, presence.clone())?;
    }
    for (id, service) in ledger.services_from(ServiceId(0)) {
        restorer.load_service(id, service.clone())?;
    }
    for (id, agenda) in ledger.agendas_from(AgendaId(0)) {
        restorer.load_agenda(id, agenda.clone())?;
    }
    for (id, commitment) in ledger.commitments_from(CommitmentId(0)) {
        restorer.load_commitment(id, commitment.clone())?;
    }
    for (number, id) in ledger.ended_commitments_from(0) {
        restorer.load_ended_commitment(number, id)?;
    }
    ledger.care_records().for_each(|record| restorer.load_care_record(record));
    ledger.change_records().for_each(|record| restorer.load_change_record(record));
    restore_people(ledger, &mut restorer)?;
    for (uuid, receipt) in ledger.unique_requests_from(0) {
        restorer.load_unique_outcome(uuid, receipt.clone())?;
    }
    for (id, stream) in ledger.streams() {
        restorer.load_stream(id, stream.first, stream.used)?;
        for (sequence, receipt) in stream.outcomes.iter_from(0) {
            restorer.load_stream_outcome(id, sequence, receipt.clone())?;
        }
    }
    Ledger::from_restorer(restorer)
}

fn restore_people(ledger: &Ledger, restorer: &mut Restorer) -> Result<(), RestoreError> {
    for (id, person) in ledger.people_from(0) {
        restorer.load_person(id, person.clone())?;
    }
    ledger.all_details().try_for_each(|(id, details)| restorer.load_details(id, details))?;
    ledger.handled_replies().for_each(|reply| restorer.load_reply(reply));
    ledger.opt_outs().for_each(|phone| restorer.load_opt_out(phone.clone()));
    for (facility, id, device) in ledger.offline_devices() {
        restorer.load_offline_device(facility, id, device.clone());
    }
    ledger.offline_records().for_each(|record| restorer.load_offline_record(record.clone()));
    for (case, summary) in ledger.all_case_summaries() {
        restorer.load_summary(case, summary.clone());
    }
    for stub in ledger.all_long_reasons() {
        restorer.load_long_reason(stub, ledger.long_reason(stub));
    }
    for (code, feed) in ledger.affiliation_feeds() {
        restorer.load_feed(code, feed);
    }
    for (until, person, generation) in ledger.revoked_credentials() {
        restorer.load_revoked_credential(until, person, generation);
    }
    for (id, account) in ledger.accounts() {
        restorer.load_account(id, account.clone());
    }
    for (member, name) in ledger.display_names() {
        restorer.load_display_name(member, name.clone());
    }
    for (person, code) in ledger.one_time_codes() {
        restorer.load_code(person, code);
    }
    for (number, code) in ledger.sign_in_codes() {
        restorer.load_sign_in_code(number, code);
    }
    for (author, at) in ledger.token_revocations() {
        restorer.load_revocation(author, at);
    }
    ledger.calendars().for_each(|(owner, calendar)| restorer.load_calendar(owner, calendar));
    for (version, policy) in ledger.policies() {
        restorer.load_policy(version, policy.clone())?;
    }
    for (id, consent) in ledger.consents_from(ConsentId(0)) {
        restorer.load_consent(id, consent.clone())?;
    }
    for (id, order) in ledger.orders_from(OrderId(0)) {
        restorer.load_order(id, order.clone())?;
    }
    for (id, request) in ledger.consent_requests_from(ConsentRequestId(0)) {
        restorer.load_consent_request(id, request.clone())?;
    }
    for (id, justification) in ledger.justifications_from(JustificationId(0)) {
        restorer.load_justification(id, justification.clone())?;
    }
    for (id, envelope) in ledger.envelopes_from(CommitmentId(0)) {
        restorer.load_envelope(id, envelope.clone())?;
    }
    for (id, referral) in ledger.referrals_from(ReferralId(0)) {
        restorer.load_referral(id, referral.clone())?;
    }
    Ok(())
}
