//! A ledger can be rebuilt from its records, including all derived state.

use crate::model::{
    AgendaId, CommitmentId, ConsentId, ConsentRequestId, FacilityId, JustificationId, OrderId,
    ReferralId, ServiceId,
};
use crate::{Act, Command, Ledger, Restorer};
use alloc::vec::Vec;

/// Rebuilds a ledger from this one's records.
pub fn restored(ledger: &Ledger) -> Ledger {
    let mut records = Restorer::new(&ledger.meta());
    for (code, institution) in ledger.institutions() {
        records.institution(code, institution.clone());
    }
    let fits = "each record must be unique and follow its parent";
    for (id, facility) in ledger.facilities_from(FacilityId(0)) {
        records.facility(id, facility.clone()).expect(fits);
    }
    for (id, service) in ledger.services_from(ServiceId(0)) {
        records.service(id, service.clone()).expect(fits);
    }
    for (id, agenda) in ledger.agendas_from(AgendaId(0)) {
        records.agenda(id, agenda.clone()).expect(fits);
    }
    for (id, commitment) in ledger.commitments_from(CommitmentId(0)) {
        records.commitment(id, commitment.clone()).expect(fits);
    }
    for (number, id) in ledger.ended_from(0) {
        records.ended(number, id).expect(fits);
    }
    for (id, person) in ledger.people_from(0) {
        records.person(id, person.clone()).expect(fits);
    }
    ledger.feeds().for_each(|(code, feed)| records.feed(code, feed));
    ledger.voided_credentials().for_each(|(until, id, number)| records.voided(until, id, number));
    for (version, policy) in ledger.policies() {
        records.policy(version, policy.clone()).expect(fits);
    }
    ledger.all_logins_ended().for_each(|(author, at)| records.logins_ended(author, at));
    permissions(ledger, &mut records);
    for (id, referral) in ledger.referrals_from(ReferralId(0)) {
        records.referral(id, referral.clone()).expect(fits);
        assert!(
            records.referral(id, referral.clone()).is_err(),
            "a duplicate referral must be rejected"
        );
    }
    Ledger::restored(records).expect("the restored digest must match")
}

fn permissions(ledger: &Ledger, records: &mut Restorer) {
    let fits = "each record must be unique and follow its parent";
    for (id, consent) in ledger.consents_from(ConsentId(0)) {
        records.consent(id, consent.clone()).expect(fits);
    }
    for (id, order) in ledger.orders_from(OrderId(0)) {
        records.order(id, order.clone()).expect(fits);
    }
    for (id, request) in ledger.consent_requests_from(ConsentRequestId(0)) {
        records.consent_request(id, request.clone()).expect(fits);
    }
    for (id, owed) in ledger.justifications_from(JustificationId(0)) {
        records.justification(id, owed.clone()).expect(fits);
    }
    for (id, envelope) in ledger.envelopes_from(CommitmentId(0)) {
        records.envelope(id, envelope.clone()).expect(fits);
    }
}

/// Checks that a rebuilt ledger equals the original and fires its next timers identically.
pub fn check_restored(ledger: &Ledger) {
    let (mut one, mut other) = (ledger.clone(), restored(ledger));
    assert_eq!(other.violation(), None);
    assert_eq!(one.next_due(), other.next_due());
    let queue = |ledger: &Ledger| {
        let services = ledger.services_from(ServiceId(0)).map(|(id, _)| id);
        let next = services.flat_map(|id| ledger.queue_for(id, usize::MAX).map(|(id, _)| id));
        next.collect::<Vec<_>>()
    };
    assert_eq!(queue(&one), queue(&other));
    let (mut told, mut retold) = (Vec::new(), Vec::new());
    for _ in 0..3 {
        let Some(due) = one.next_due() else { break };
        let now = due.max(one.moment());
        one.apply(now, &[Command::natural(Act::Tick)], &mut told);
        other.apply(now, &[Command::natural(Act::Tick)], &mut retold);
        assert_eq!(one.digest(), other.digest());
    }
    assert_eq!(told, retold);
}
