//! The three ways of offering places: holding one place at a time, inviting several facilities at
//! once, and notifying a facility of an emergency booking.

use super::lifecycle::{event_names, run_table_with_referrals};
use crate::limits::OFFERS_MAX;
use crate::model::{
    Action, Basis, BasisKind, CommitmentId, InstitutionCode, OfferAnswer, ReferralId, Status,
};
use crate::tests::check;
use crate::tests::script::Script;
use crate::{EventKind, ReferralEvent};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// Returns the outcomes of a referral's offers.
fn offer_outcomes(script: &Script, id: u64) -> Vec<OfferAnswer> {
    let referral = script.ledger.referral(ReferralId(id)).expect("the referral exists");
    referral.offers.iter().map(|offer| offer.answer).collect()
}

#[test]
fn proposal_is_validated_before_any_place_is_taken() {
    run_table_with_referrals(
        "
        2 c1 offer 9 0-9 for=4 => RoleMissing
        2 f1 offer 9 0-9 for=4 => RoleMissing
        2 a1 offer 9 0-9 for=4 => RoleMissing
        2 d7 offer 9 0-0|0-0|0-0|0-0|0-0|0-0|0-0|0-0|0-0 for=4 => OutOfBounds Candidates
        2 o1 invite 9 0-0|0-1|0-2|0-0 for=4 => OutOfBounds Invitations
        2 - offer 9 0-9 for=4 arrival=604801 => OutOfBounds HoldSeconds
        2 - offer 9 0-9 for=7201 arrival=604801 => OutOfBounds HoldSeconds
        2 - offer 9 0-9 arrival=604801 rows=9 => OutOfBounds ArrivalSeconds
        2 - offer 9 0-9 rows=9 => OutOfBounds Decision
        2 - offer 9 0-9 => UnknownReferral
        2 d1 exit 1 withdrawn => referral 1 Closed(Withdrawn) round 0
        2 - offer 1 0-9 round=9 => ReferralClosed
        2 - offer 0 0-9 round=9 => ReferralMoved
        2 c1 refer icu => referral 2 Requested round 0
        2 - offer 2 0-9 => WrongStage
        2 - notify 0 0-9 => NotAnEmergency
        2 - offer 0 0-9 => UnknownSlot
        2 - offer 0 9-9 => UnknownAgenda
        2 - offer 0 OCIMB000099/icu => UnknownService
        2 - offer 0 OCIMB000011/ward => CapacityUnconfirmed
        2 - offer 0 OCIMS000015/icu => referral 0 Offered round 1 by 0
        2 - offer 0 OCIMS000015/icu => ReferralMoved
        2 - offer 0 OCIMS000015/icu round=1 => WrongStage
        ",
    );
}

#[test]
fn facility_can_accept_over_capacity_with_a_reason() {
    let script = run_table_with_referrals(
        "
        2 - invite 0 OCIMS000015/icu => referral 0 Offered round 1
        3 d9 book OCIMS000015/icu => granted 0 at 0
        4 f2 accept 0 1 => Taken
        5 d1 accept 0 1 over=sismo => RoleMissing
        5 f2 accept 0 1 over= => ReasonMissing
        5 f2 accept 0 1 over=sismo => referral 0 Accepted round 2 by 1
        ",
    );
    let booking = script.ledger.commitment(CommitmentId(1)).expect("the booking exists");
    let reason = booking.extras().overcapacity.clone();
    assert_eq!((booking.status, reason.as_deref()), (Status::Booked, Some("sismo")));
}

/// While an invitation is open, a ward's last bed is not given to a lower-priority request.
#[test]
fn open_invitation_reserves_the_last_bed() {
    check(
        "
        0 o1 level 2 => ok
        1 d1 refer icu triage=yellow => referral 0 Searching round 0
        1 d1 refer icu triage=green => referral 1 Searching round 0
        1 d1 refer icu triage=red => referral 2 Searching round 0
        1 d1 refer icu triage=yellow => referral 3 Searching round 0
        2 - invite 0 OCIMS000015/icu for=60 => referral 0 Offered round 1
        3 - offer 1 OCIMS000015/icu => Taken
        3 d2 book OCIMS000015/icu => Taken
        # There is capacity for a second one, and a facility can see the patients offered to it.
        3 - offer 1 OCIMS000015/icu | OCIMB000011/icu => referral 1 Offered round 1 by 0
        4 f2 accept 0 1 => referral 0 Accepted round 2 by 1
        5 d1 cancel 1 => ok
        6 - invite 3 OCIMS000015/icu for=60 => referral 3 Offered round 1
        7 - notify 2 OCIMS000015/icu => referral 2 Accepted round 2 by 2
        8 d1 exit 2 died => referral 2 Closed(Died) round 2
        9 f2 book OCIMS000015/icu => granted 3 at 0
        10 f2 cancel 3 => ok
        # The invitation expires.
        66 d2 book OCIMS000015/icu => granted 4 at 0
        ",
    );
}

#[test]
fn open_invitation_reserves_the_last_slot_place() {
    check(
        "
        0 o1 level 2 => ok
        0 - register 1 registered => person 1
        1 d1 refer card triage=yellow person=1 => referral 0 Searching round 0
        2 - invite 0 0-0 for=60 => referral 0 Offered round 1
        3 c2 book 0-0 | 0-1 => granted 0 at 1
        3 c2 book 0-0 => Taken
        # An invited patient does not overtake others.
        4 c1 book 0-0 person=1 => granted 1 at 0
        ",
    );
}

/// If a ward accepts an invitation but the bed has been taken in the meantime, its unreliability
/// count does not rise when the offer times out.
#[test]
fn failed_acceptance_does_not_lower_reliability() {
    for (level, answer, incidents) in [(1, OfferAnswer::Unanswered, 1), (2, OfferAnswer::Ended, 0)]
    {
        let script = check(&format!(
            "
            0 o1 level {level} => ok
            1 d1 refer icu triage=yellow => referral 0 Searching round 0
            2 - invite 0 OCIMS000015/icu for=60 => referral 0 Offered round 1
            3 f2 book OCIMS000015/icu => granted 0 at 0
            4 f2 accept 0 1 over= => ReasonMissing
            4 f2 accept 0 1 => Taken
            5 f2 cancel 0 => ok
            62 - tick => ok
            "
        ));
        assert_eq!(offer_outcomes(&script, 0), [answer]);
        let unreliability =
            script.ledger.service(script.service("OCIMS000015/icu")).map(|s| s.unreliability);
        assert_eq!(unreliability.map(|unreliability| unreliability.count), Some(incidents));
    }
}

#[test]
fn held_offers_go_to_one_facility_at_a_time() {
    let script = run_table_with_referrals(
        "
        2 d9 book OCIMS000015/icu => granted 0 at 0
        # The first candidate with free capacity is chosen.
        2 - offer 0 OCIMS000015/icu | OCIMB000011/icu for=60 => referral 0 Offered round 1 by 1
        2 d1 accept 0 1 => RoleMissing
        2 - accept 0 1 => RoleMissing
        2 f1 accept 9 1 => UnknownReferral
        2 f1 accept 0 9 => UnknownOffer
        3 f1 refuse 0 1 staff => referral 0 Searching round 2
        3 f1 accept 0 1 => OfferOver
        3 - offer 0 OCIMB000011/icu round=2 => PassedOver
        # The search found no facility: the referral stays queued, and its record has the reason.
        4 - offer 0 rows=3 round=2 => referral 0 Searching round 3
        5 - offer 0 OCIMB000011/icu round=3 for=60 widened=1 => referral 0 Offered round 4 by 2
        64 - tick => ok
        65 f1 accept 0 2 => OfferOver
        66 - offer 0 0-0 round=5 => referral 0 Offered round 6 by 3
        67 f3 accept 0 3 => referral 0 Accepted round 7 by 3
        68 f3 accept 0 3 => OfferOver
        ",
    );
    let expected = "Requested Triaged Decided Offered Refused Decided Decided Offered OfferEnded \
        Decided Offered Accepted";
    assert_eq!(event_names(&script, 0), expected);
    let rows = script.events.iter().filter_map(|event| match &event.kind {
        EventKind::Referral { event: ReferralEvent::Decided { decision, offers, .. }, .. } => {
            Some((decision.rows.len(), *offers))
        }
        _ => None,
    });
    assert_eq!(rows.collect::<Vec<_>>(), [(0, 1), (3, 0), (0, 1), (0, 1)]);
    assert_eq!(script.ledger.live_commitment_count(), 2);
}

#[test]
fn first_accepted_invitation_ends_the_others() {
    let script = run_table_with_referrals(
        "
        2 - invite 0 OCIMS000015/icu | OCIMB000011/icu | 0-0 arrival=9 => referral 0 Offered round 1
        2 - invite 1 OCIMS000015/icu | OCIMB000011/icu => referral 1 Offered round 1
        # Nothing is reserved, so another patient takes the bed meanwhile.
        3 d9 book OCIMS000015/icu => granted 0 at 0
        4 f2 accept 0 1 => Taken
        5 f3 refuse 0 3 level => referral 0 Offered round 2
        6 f1 accept 0 2 => referral 0 Accepted round 4 by 1
        6 f2 accept 0 1 => OfferOver
        6 f3 accept 0 3 => OfferOver
        7 f1 accept 1 2 => referral 1 Accepted round 3 by 2
        ",
    );
    let lost = OfferAnswer::Lost;
    let accepted = OfferAnswer::Accepted;
    let declined = OfferAnswer::Refused(crate::model::DeclineReason::NeedsHigherLevel);
    assert_eq!(offer_outcomes(&script, 0), [lost, accepted, declined]);
    assert_eq!(offer_outcomes(&script, 1), [lost, accepted]);
    let arrival_seconds =
        script.ledger.commitment(CommitmentId(1)).map(|booking| booking.arrival_seconds);
    assert_eq!(arrival_seconds, Some(9));
    let asked = |name| script.ledger.referrals_offered_to(script.service(name)).count();
    assert_eq!(asked("OCIMS000015/icu"), 0);
}

#[test]
fn emergency_is_booked_and_facility_is_notified() {
    let script = check(
        "
        0 o1 policy consent:all:all emergency:all:all unaffiliated=IMS => policy 1
        0 - register 1 registered => person 1
        1 d1 refer icu triage=orange person=1 => referral 0 Searching round 0
        1 d1 refer icu triage=red person=1 => referral 1 Searching round 0
        1 d1 refer ward triage=red person=1 => referral 2 Searching round 0
        2 - notify 0 OCIMB000011/icu arrival=600 => referral 0 Accepted round 2 by 0
        # A patient cannot have two places of one kind.
        2 - notify 1 OCIMB000011/icu => AlreadyHeld
        2 - offer 1 OCIMB000011/icu => AlreadyHeld
        2 - invite 1 OCIMB000011/icu => referral 1 Offered round 1
        2 f1 accept 1 1 => AlreadyHeld
        2 d9 book OCIMS000015/icu person=1 => granted 1 at 0
        2 - notify 2 OCIMS000015/icu => Taken
        2 - notify 2 OCIMS000015/icu over= => ReasonMissing
        2 - notify 2 OCIMB000011/ward | OCIMS000015/icu over=red => referral 2 Accepted round 2 by 2
        3 f1 refuse 0 1 bed => OfferOver
        ",
    );
    let expected = "Requested Triaged Decided Offered Accepted";
    assert_eq!(event_names(&script, 0), expected);
    let extras_of_booking =
        script.ledger.commitment(CommitmentId(2)).map(|booking| booking.extras());
    assert!(extras_of_booking.is_some_and(|extras| extras.overcapacity.is_some()));
    // The caller who declared the emergency must justify it.
    let pending: Vec<_> =
        script.ledger.justifications_from(crate::model::JustificationId(0)).collect();
    assert_eq!(
        pending.iter().map(|(_, pending)| pending.author.principal).collect::<Vec<_>>(),
        [1]
    );
}

#[test]
fn auto_accepting_service_accepts_offer_immediately() {
    let script = run_table_with_referrals(
        "
        1 f2 intake OCIMS000015/icu automatic => ok
        2 - offer 0 OCIMS000015/icu => referral 0 Accepted round 2 by 0
        # The ward is full now: this does not count as a declined offer, and the others continue.
        3 - invite 1 OCIMS000015/icu | OCIMB000011/icu => referral 1 Offered round 2
        4 d1 cancel 0 => ok
        5 d1 exit 1 withdrawn => referral 1 Closed(Withdrawn) round 3
        6 - invite 0 OCIMB000011/icu | OCIMS000015/icu round=3 widened=1 => \
            referral 0 Accepted round 6 by 1
        ",
    );
    use OfferAnswer::{Accepted, Ended, Lost};
    assert_eq!(offer_outcomes(&script, 0), [Ended, Lost, Accepted]);
    assert_eq!(offer_outcomes(&script, 1), [Ended, Ended]);
}

/// A policy that allows holding a place while consent is requested, and one referral.
const CONSENT_REQUESTS: &str = "
    0 o1 policy consent:all:all asking:hold:all unaffiliated=IMS answer=100 => policy 1
    0 - register 1 registered => person 1
    1 d1 refer icu triage=yellow person=1 => referral 0 Searching round 0
";

#[test]
fn accepted_offer_is_booked_when_consent_arrives() {
    let script = check(&format!(
        "{CONSENT_REQUESTS}
        2 - offer 0 OCIMB000011/icu for=3000 => referral 0 Offered round 1 by 0
        3 f1 accept 0 1 => referral 0 Offered round 2 by 0
        3 f1 accept 0 1 => AwaitingAnswer
        4 c1 answer 0 yes until=100000 => consent 0
        "
    ));
    let booked = script.ledger.commitment(CommitmentId(0)).map(|booking| booking.status);
    assert_eq!(
        (booked, offer_outcomes(&script, 0)),
        (Some(Status::Booked), [OfferAnswer::Accepted].into())
    );
    assert_eq!(event_names(&script, 0), "Requested Triaged Decided Offered Agreed Accepted");
}

#[test]
fn facility_can_confirm_or_decline_an_agreed_offer() {
    let script = check(&format!(
        "{CONSENT_REQUESTS}
        2 - offer 0 OCIMB000011/icu for=3000 => referral 0 Offered round 1 by 0
        3 f1 accept 0 1 => referral 0 Offered round 2 by 0
        3 f1 refuse 0 1 bed => referral 0 Searching round 3
        4 - offer 0 OCIMB000011/icu round=3 widened=1 => referral 0 Offered round 4 by 1
        5 f1 accept 0 2 => referral 0 Offered round 5 by 1
        # A consent that was granted separately also suffices.
        6 c1 grant 1 => consent 0
        6 f1 accept 0 2 => referral 0 Accepted round 6 by 1
        "
    ));
    let expected = "Requested Triaged Decided Offered Agreed Refused Decided Offered Agreed \
        Accepted";
    assert_eq!(event_names(&script, 0), expected);
}

#[test]
fn declined_or_missing_consent_does_not_penalise_ward() {
    for (answer, ended) in [("4 c1 answer 0 no => kept 0 released 1 undecided 0", 4), ("", 102)] {
        let script = check(&format!(
            "{CONSENT_REQUESTS}
            2 - invite 0 OCIMB000011/icu | 0-0 for=3000 => referral 0 Offered round 1
            # The first acceptance ends the other offers, even while it awaits the patient's consent.
            3 f1 accept 0 1 => referral 0 Offered round 3 by 0
            3 f3 accept 0 2 => OfferOver
            {answer}
            103 - tick => ok
            104 - offer 0 OCIMB000011/icu round=4 => referral 0 Offered round 5 by 1
            "
        ));
        let ended_at = script.events.iter().find_map(|event| match &event.kind {
            EventKind::Ended { .. } => {
                Some(event.moment.seconds() - crate::tests::script::START_SECONDS)
            }
            _ => None,
        });
        assert_eq!(ended_at.map(|ended_at| ended_at.min(102)), Some(ended), "{answer}");
        assert_eq!(offer_outcomes(&script, 0)[0], OfferAnswer::Declined);
        let unreliability =
            script.ledger.service(script.service("OCIMB000011/icu")).map(|s| s.unreliability);
        assert_eq!(unreliability.map(|unreliability| unreliability.count), Some(0));
    }
}

/// A referral for a visit in an hour, and a consent that ends before it.
const EXPIRING_CONSENT_SETUP: &str = "
    0 - register 1 registered => person 1
    0 c1 grant 1 until=3000 => consent 0
    1 d1 refer card triage=yellow person=1 => referral 0 Searching round 0
";

#[test]
fn consent_is_requested_when_existing_one_is_too_short() {
    for (offered, by) in [("offer 0 0-0 for=3000", " by 0"), ("invite 0 0-0", "")] {
        check(&format!(
            "
            0 o1 policy consent:all:all asking:hold:all unaffiliated=IMS answer=100 => policy 1
            {EXPIRING_CONSENT_SETUP}
            2 - {offered} => referral 0 Offered round 1{by}
            3 f3 accept 0 1 => referral 0 Offered round 2 by 0
            4 c1 answer 0 yes until=100000 => consent 1
            5 f3 accept 0 1 => OfferOver
            "
        ));
    }
}

#[test]
fn failed_automatic_acceptance_skips_the_service() {
    check(
        "
        0 o1 policy consent:all:all unaffiliated=IMS => policy 1
        0 - register 1 registered => person 1
        0 c1 grant 1 => consent 0
        1 d1 refer icu triage=yellow person=1 => referral 0 Searching round 0
        # The ward's last two beds are reserved for its own institution's patients.
        1 f1 intake OCIMB000011/icu automatic reserved=2 => ok
        2 - invite 0 OCIMB000011/icu => referral 0 Searching round 2
        2 - invite 0 OCIMB000011/icu round=2 => PassedOver
        ",
    );
}

/// Each invitation names the legal basis for accepting it. A place without a legal basis is left
/// out, and the denied attempt is journalled.
#[test]
fn every_invitation_names_its_legal_basis() {
    let script = check(
        "
        0 o1 policy consent:all:all asking:hold:all:0:50 => policy 1
        0 - register 1 registered => person 1
        0 - feed IMS 1 1:active:0:never => fed 1 unknown 0
        1 d1 refer icu triage=yellow person=1 => referral 0 Searching round 0
        1 d1 refer icu triage=yellow person=1 => referral 1 Searching round 0
        1 d1 refer icu triage=yellow person=1 => referral 2 Searching round 0
        2 - invite 0 OCIMS000015/icu | OCIMB000011/icu => referral 0 Offered round 1
        # Consent is no longer requested.
        50 - invite 1 OCIMB000011/icu | OCIMS000015/icu => referral 1 Offered round 1
        51 c1 grant 1 => consent 0
        52 - invite 2 OCIMB000011/icu => referral 2 Offered round 1
        ",
    );
    let by = |kind| Some((kind, 0));
    let cases = [
        (0, &[None, by(BasisKind::ConsentRequest)][..]),
        (1, &[None]),
        (2, &[by(BasisKind::Consent)]),
    ];
    for (id, expected) in cases {
        let stored =
            script.ledger.referral(ReferralId(id)).expect("the referral is open").offers.iter();
        let journalled = script.events.iter().filter_map(|event| match &event.kind {
            EventKind::Referral {
                referral, event: ReferralEvent::Offered { basis, .. }, ..
            } => (referral.0 == id).then_some(*basis),
            _ => None,
        });
        let short = |basis: Option<Basis>| basis.map(|basis| (basis.kind, basis.reference));
        assert_eq!(stored.map(|offer| short(offer.basis)).collect::<Vec<_>>(), expected);
        assert_eq!(journalled.map(short).collect::<Vec<_>>(), expected);
    }
    let denials = script.events.iter().filter_map(|event| match event.kind {
        EventKind::Denied { action, institution, .. } => Some((action, institution)),
        _ => None,
    });
    let other_institution = InstitutionCode::parse("IMB");
    assert_eq!(denials.collect::<Vec<_>>(), [(Action::Hold, other_institution)]);
}

#[test]
fn offer_without_a_legal_basis_is_denied() {
    check(
        "
        0 o1 policy consent:all:all unaffiliated=IMS => policy 1
        0 - register 1 registered => person 1
        1 d1 refer icu triage=yellow person=1 => referral 0 Searching round 0
        2 - offer 0 OCIMB000011/icu => NeedsPermission
        2 - invite 0 OCIMB000011/icu => NeedsPermission
        3 c1 grant 1 => consent 0
        3 - invite 0 OCIMB000011/icu => referral 0 Offered round 1
        4 c1 revoke 0 => kept 0 released 0 undecided 0
        5 f1 accept 0 1 => NeedsPermission
        6 c1 grant 1 => consent 1
        6 f1 accept 0 1 => referral 0 Accepted round 2 by 0
        7 c1 revoke 1 bookings=release => kept 0 released 1 undecided 0
        8 - invite 0 OCIMB000011/icu round=3 => NeedsPermission
        ",
    );
}

#[test]
fn finished_offers_are_evicted_at_the_limit() {
    let mut lines = String::new();
    for round in 0..40_u32 {
        let asked = 2 * round;
        let declined = 2 * round + 1;
        let offered = "referral 0 Offered round";
        lines += &format!(
            "2 - offer 0 OCIMS000015/icu round={asked} widened=1 => {offered} {declined} by {round}
            2 f2 refuse 0 {} level => referral 0 Searching round {}
            ",
            round + 1,
            declined + 1
        );
    }
    let script = run_table_with_referrals(&format!("{lines}2 f2 accept 0 1 => UnknownOffer"));
    let referral = script.ledger.referral(ReferralId(0)).expect("the referral is open");
    assert_eq!((referral.offers.len(), referral.offers[0].number), (OFFERS_MAX, 9));
}

#[test]
fn overcapacity_patients_per_ward_are_limited() {
    check(
        "
        0 o1 policy beyond=full beds=1 => policy 1
        1 d1 hold OCIMS000015/icu => granted 0 at 0
        1 d1 book OCIMB000011/icu + OCIMB000011/icu => granted 1 at 0,0
        1 d1 refer icu triage=red => referral 0 Searching round 0
        1 d1 refer icu triage=red => referral 1 Searching round 0
        1 d1 refer icu triage=red => referral 2 Searching round 0
        2 - notify 0 OCIMS000015/icu over=full => referral 0 Accepted round 2 by 3
        2 - notify 1 OCIMS000015/icu over=full => Taken
        2 - notify 1 OCIMS000015/icu | OCIMB000011/icu over=full => referral 1 Accepted round 2 by 4
        2 - notify 2 OCIMS000015/icu | OCIMB000011/icu over=full => Taken
        # A patient who has left frees capacity for the next.
        3 f2 arrive 3 => ok
        4 f2 discharge 3 => ok
        4 - notify 2 OCIMS000015/icu | OCIMB000011/icu over=full => referral 2 Accepted round 2 by 5
        # So does a ward that has had spare beds since: its overcapacity patient has a bed now.
        5 d1 refer icu triage=red => referral 3 Searching round 0
        5 f2 report OCIMS000015/icu #2 total=2 free=0 through=3 => ok
        5 - notify 3 OCIMS000015/icu over=full => Taken
        6 f2 report OCIMS000015/icu #3 total=2 free=1 through=3 => ok
        6 d1 book OCIMS000015/icu => granted 6 at 0
        6 - notify 3 OCIMS000015/icu over=full => referral 3 Accepted round 2 by 7
        7 d1 refer icu triage=red => referral 4 Searching round 0
        7 - notify 4 OCIMS000015/icu over=full => Taken
        ",
    );
}
