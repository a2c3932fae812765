//! A ledger can be rebuilt from its records, including all derived state.

use crate::model::{
    AgendaId, CommitmentId, ConsentId, ConsentRequestId, FacilityId, JustificationId, OrderId,
    ReferralId, ServiceId,
};
use crate::{Command, Ledger, Operation, Restorer};
use alloc::vec::Vec;

/// Rebuilds a ledger from this one's records.
pub fn rebuild_ledger(ledger: &Ledger) -> Ledger {
    let mut records = Restorer::new(&ledger.meta());
    for (code, institution) in ledger.institutions() {
        records.load_institution(code, institution.clone());
    }
    let invariant = "each record must be unique and follow its parent";
    for (id, facility) in ledger.facilities_from(FacilityId(0)) {
        records.load_facility(id, facility.clone()).expect(invariant);
    }
    for (id, service) in ledger.services_from(ServiceId(0)) {
        records.load_service(id, service.clone()).expect(invariant);
    }
    for (id, agenda) in ledger.agendas_from(AgendaId(0)) {
        records.load_agenda(id, agenda.clone()).expect(invariant);
    }
    for (id, commitment) in ledger.commitments_from(CommitmentId(0)) {
        records.load_commitment(id, commitment.clone()).expect(invariant);
    }
    for (number, id) in ledger.ended_commitments_from(0) {
        records.load_ended_commitment(number, id).expect(invariant);
    }
    for (id, person) in ledger.people_from(0) {
        records.load_person(id, person.clone()).expect(invariant);
    }
    for (id, details) in ledger.all_details() {
        records.load_details(id, details.clone()).expect(invariant);
        assert!(records.load_details(id, details.clone()).is_err(), "a duplicate must be rejected");
    }
    ledger.all_case_summaries().for_each(|(case, it)| records.load_summary(case, it.clone()));
    ledger.all_long_reasons().for_each(|it| records.load_long_reason(it, ledger.long_reason(it)));
    ledger.affiliation_feeds().for_each(|(code, feed)| records.load_feed(code, feed));
    ledger
        .revoked_credentials()
        .for_each(|(until, id, number)| records.load_revoked_credential(until, id, number));
    for (version, policy) in ledger.policies() {
        records.load_policy(version, policy.clone()).expect(invariant);
    }
    ledger.token_revocations().for_each(|(author, at)| records.load_revocation(author, at));
    ledger.device_sessions().for_each(|session| records.load_device_session(session.clone()));
    restore_legal_records(ledger, &mut records);
    for (id, referral) in ledger.referrals_from(ReferralId(0)) {
        records.load_referral(id, referral.clone()).expect(invariant);
        assert!(
            records.load_referral(id, referral.clone()).is_err(),
            "a duplicate referral must be rejected"
        );
    }
    ledger.care_records().for_each(|record| records.load_care_record(record));
    ledger.change_records().for_each(|record| records.load_change_record(record));
    for (facility, id, device) in ledger.offline_devices() {
        records.load_offline_device(facility, id, device.clone());
    }
    ledger.offline_records().for_each(|record| records.load_offline_record(record.clone()));
    Ledger::from_restorer(records).expect("the restored digest must match")
}

fn restore_legal_records(ledger: &Ledger, records: &mut Restorer) {
    let invariant = "each record must be unique and follow its parent";
    for (id, consent) in ledger.consents_from(ConsentId(0)) {
        records.load_consent(id, consent.clone()).expect(invariant);
    }
    for (id, order) in ledger.orders_from(OrderId(0)) {
        records.load_order(id, order.clone()).expect(invariant);
    }
    for (id, request) in ledger.consent_requests_from(ConsentRequestId(0)) {
        records.load_consent_request(id, request.clone()).expect(invariant);
    }
    for (id, justification) in ledger.justifications_from(JustificationId(0)) {
        records.load_justification(id, justification.clone()).expect(invariant);
    }
    for (id, envelope) in ledger.envelopes_from(CommitmentId(0)) {
        records.load_envelope(id, envelope.clone()).expect(invariant);
    }
}

/// Checks that a rebuilt ledger equals the original and fires its next timers identically.
pub fn assert_restore_round_trips(ledger: &Ledger) {
    let mut original = ledger.clone();
    let mut rebuilt = rebuild_ledger(ledger);
    assert_eq!(rebuilt.find_violation(), None);
    assert_eq!(original.next_timer_deadline(), rebuilt.next_timer_deadline());
    let queue = |ledger: &Ledger| {
        let services = ledger.services_from(ServiceId(0)).map(|(id, _)| id);
        let next =
            services.flat_map(|id| ledger.referral_queue_for(id, usize::MAX).map(|(id, _)| id));
        next.collect::<Vec<_>>()
    };
    assert_eq!(queue(&original), queue(&rebuilt));
    let mut original_events = Vec::new();
    let mut rebuilt_events = Vec::new();
    for _ in 0..3 {
        let Some(due) = original.next_timer_deadline() else { break };
        let now = due.max(original.moment());
        original.apply(now, &[Command::without_request_id(Operation::Tick)], &mut original_events);
        rebuilt.apply(now, &[Command::without_request_id(Operation::Tick)], &mut rebuilt_events);
        assert_eq!(original.digest(), rebuilt.digest());
    }
    assert_eq!(original_events, rebuilt_events);
}
