//! Affiliation feeds, and when coverage makes consent unnecessary.

use crate::model::CommitmentId;
use crate::tests::check;
use alloc::format;

#[test]
fn feed_batches_apply_in_order_exactly_once() {
    check(
        "
        0 - register 1 registered link=1 => person 1
        0 - feed XXX 1 1:active:0:never => UnknownInstitution
        0 - feed IMS 1 => OutOfBounds FeedLines
        0 - feed IMS 1 1:active:5:4 => OutOfBounds Days
        0 - feed IMS 2 1:active:0:never => FeedGap
        0 - feed IMS 1 1:active:0:never 7:active:0:never 8@8:active:0:9 => fed 2 unknown 1
        0 - feed IMS 1 1:suspended:0:never => stale 1
        0 - feed IMS 3 1:suspended:0:never => FeedGap
        # A repeated line changes nothing; a correction replaces it.
        0 - feed IMS 2 1:active:0:never 1:suspended:0:never => fed 1 unknown 0
        # The link identifies the person, regardless of the number next to it.
        0 - feed IMB 1 5@1:active:0:never 8@9:active:0:never => fed 1 unknown 1
        0 - erase 1 => ok
        0 - feed IMB 2 1:active:0:never => fed 0 unknown 1
        ",
    );
}

#[test]
fn own_institution_needs_no_consent() {
    check(
        "
        0 o1 policy consent:all:all unaffiliated=IMB => policy 1
        0 - register 1 registered => person 1
        # No institution covers the person, so the policy's default institution does.
        0 d1 hold 0-0 person=1 for=5 => granted 0 at 0
        0 d1 hold OCIMS000015/icu person=1 => NeedsPermission
        5 - feed IMS 1 1:active:1:2 => fed 1 unknown 0
        5 d1 hold OCIMS000015/icu person=1 => NeedsPermission
        # Midnight in the capital is six hours after time 0.
        100 f3 publish OCIMB000023/card start=100000 step=10000 cols=3 cap=3 => agenda 1
        21599 d1 hold 1-0 person=1 for=5 => granted 1 at 0
        21599 d1 release 1 => ok
        21600 d1 hold 1-0 person=1 for=5 => NeedsPermission
        107999 d1 hold 1-1 person=1 for=5 => NeedsPermission
        108000 f3 publish OCIMB000023/card start=200000 step=3600 cols=3 cap=3 => agenda 2
        108000 d1 hold 2-0 person=1 for=5 => granted 2 at 0
        108000 d1 release 2 => ok
        # Suspended coverage counts as none.
        108000 - feed IMS 2 1:suspended:0:never => fed 1 unknown 0
        108001 d1 hold 2-0 person=1 for=5 => granted 3 at 0
        108001 - feed IMS 3 1:active:0:never => fed 1 unknown 0
        108001 d1 confirm 3 => NeedsPermission
        # Several institutions may cover a person at once.
        108001 - feed IMB 1 1:active:0:never => fed 1 unknown 0
        108002 d1 confirm 3 => ok
        ",
    );
}

/// If an appointment is after the patient's coverage ends, the patient must decide whether to keep
/// it, as after revoking a consent.
#[test]
fn appointment_after_coverage_ends_awaits_decision() {
    let booked = "
        0 o1 policy consent:all:all decide=600 => policy 1
        0 - register 1 registered => person 1
        # Coverage lasts until midnight, which is in six hours.
        0 - feed IMB 1 1:active:0:1 => fed 1 unknown 0
        0 f3 publish OCIMB000023/card start=100000 step=10000 cols=3 cap=3 => agenda 1
        0 d1 book 0-0 person=1 => granted 0 at 0
        0 d1 book 1-0 person=1 => granted 1 at 0
        1 f3 review 1 => RoleMissing
        1 - review 9 => UnknownCommitment
        1 - review 0 => NothingToDecide
        1 - review 1 => ok
        1 - review 1 => NothingToDecide
    ";
    let arrival = "100000 f3 arrive 1 => ok";
    let cases = [
        ("2 c1 decide 1 keep => kept 1 released 0 undecided 0", arrival),
        ("2 - feed IMB 2 1:active:0:never => fed 1 unknown 0", arrival),
        ("2 c1 grant 1 until=never => consent 0", arrival),
        (
            "2 c1 decide 1 release => kept 0 released 1 undecided 0",
            "601 f3 arrive 1 => AlreadyEnded",
        ),
        // A consent given in the meantime becomes the booking's basis, and can be revoked.
        (
            "2 c1 grant 1 until=never => consent 0",
            "90000 c1 revoke 0 bookings=release => kept 0 released 1 undecided 0",
        ),
        // If the patient does not decide, the booking stays but has no legal basis, so consent is
        // needed on arrival.
        ("", "100000 f3 arrive 1 => NeedsPermission"),
    ];
    for (action, then) in cases {
        let script = check(&format!("{booked}{action}\n601 - tick => ok\n{then}"));
        let person = script.ledger.commitment(CommitmentId(1)).and_then(|booking| booking.person);
        let waiting = person.map(|person| script.ledger.undecided_bookings_of(person).count());
        assert_eq!(waiting, Some(0), "{action}");
    }
}

#[test]
fn appointment_after_coverage_ends_uses_consent_as_legal_basis() {
    check(
        "
        0 o1 policy consent:all:all => policy 1
        0 - register 1 registered => person 1
        0 - feed IMB 1 1:active:0:1 => fed 1 unknown 0
        0 f3 publish OCIMB000023/card start=100000 => agenda 1
        0 c1 grant 1 until=never => consent 0
        0 d1 book 1-0 person=1 => granted 0 at 0
        1 - review 0 => ok
        1 - review 0 => NothingToDecide
        90000 c1 revoke 0 bookings=release => kept 0 released 1 undecided 0
        ",
    );
}
