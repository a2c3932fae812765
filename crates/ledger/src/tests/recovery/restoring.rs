//! A ledger can be rebuilt from its records, including all derived state.

use crate::model::{
    AgendaId, CommitmentId, ConsentId, ConsentRequestId, FacilityId, JustificationId, OrderId,
    ReferralId, ServiceId,
};
use crate::{Command, Ledger, Operation, Restorer};
use alloc::vec::Vec;

/// Rebuilds a ledger from this one's records.
pub fn restored(ledger: &Ledger) -> Ledger {
    let mut records = Restorer::new(&ledger.meta());
    for (code, institution) in ledger.institutions() {
        records.institution(code, institution.clone());
    }
    let invariant = "each record must be unique and follow its parent";
    for (id, facility) in ledger.facilities_from(FacilityId(0)) {
        records.facility(id, facility.clone()).expect(invariant);
    }
    for (id, service) in ledger.services_from(ServiceId(0)) {
        records.service(id, service.clone()).expect(invariant);
    }
    for (id, agenda) in ledger.agendas_from(AgendaId(0)) {
        records.agenda(id, agenda.clone()).expect(invariant);
    }
    for (id, commitment) in ledger.commitments_from(CommitmentId(0)) {
        records.commitment(id, commitment.clone()).expect(invariant);
    }
    for (number, id) in ledger.ended_from(0) {
        records.ended(number, id).expect(invariant);
    }
    for (id, person) in ledger.people_from(0) {
        records.person(id, person.clone()).expect(invariant);
    }
    ledger.feeds().for_each(|(code, feed)| records.feed(code, feed));
    ledger
        .revoked_credentials()
        .for_each(|(until, id, number)| records.revoked_credential(until, id, number));
    for (version, policy) in ledger.policies() {
        records.policy(version, policy.clone()).expect(invariant);
    }
    ledger.token_revocations().for_each(|(author, at)| records.revocation(author, at));
    restore_legal_records(ledger, &mut records);
    for (id, referral) in ledger.referrals_from(ReferralId(0)) {
        records.referral(id, referral.clone()).expect(invariant);
        assert!(
            records.referral(id, referral.clone()).is_err(),
            "a duplicate referral must be rejected"
        );
    }
    Ledger::from_restorer(records).expect("the restored digest must match")
}

fn restore_legal_records(ledger: &Ledger, records: &mut Restorer) {
    let invariant = "each record must be unique and follow its parent";
    for (id, consent) in ledger.consents_from(ConsentId(0)) {
        records.consent(id, consent.clone()).expect(invariant);
    }
    for (id, order) in ledger.orders_from(OrderId(0)) {
        records.order(id, order.clone()).expect(invariant);
    }
    for (id, request) in ledger.consent_requests_from(ConsentRequestId(0)) {
        records.consent_request(id, request.clone()).expect(invariant);
    }
    for (id, justification) in ledger.justifications_from(JustificationId(0)) {
        records.justification(id, justification.clone()).expect(invariant);
    }
    for (id, envelope) in ledger.envelopes_from(CommitmentId(0)) {
        records.envelope(id, envelope.clone()).expect(invariant);
    }
}

/// Checks that a rebuilt ledger equals the original and fires its next timers identically.
pub fn check_restored(ledger: &Ledger) {
    let (mut original, mut rebuilt) = (ledger.clone(), restored(ledger));
    assert_eq!(rebuilt.violation(), None);
    assert_eq!(original.next_due(), rebuilt.next_due());
    let queue = |ledger: &Ledger| {
        let services = ledger.services_from(ServiceId(0)).map(|(id, _)| id);
        let next = services.flat_map(|id| ledger.queue_for(id, usize::MAX).map(|(id, _)| id));
        next.collect::<Vec<_>>()
    };
    assert_eq!(queue(&original), queue(&rebuilt));
    let (mut original_events, mut rebuilt_events) = (Vec::new(), Vec::new());
    for _ in 0..3 {
        let Some(due) = original.next_due() else { break };
        let now = due.max(original.moment());
        original.apply(now, &[Command::unkeyed(Operation::Tick)], &mut original_events);
        rebuilt.apply(now, &[Command::unkeyed(Operation::Tick)], &mut rebuilt_events);
        assert_eq!(original.digest(), rebuilt.digest());
    }
    assert_eq!(original_events, rebuilt_events);
}
