//! Policy versions and their effective dates.

use crate::Ledger;
use crate::model::{QueueClass, QueueRule};
use crate::tests::check;

#[test]
fn policy_update_is_validated_and_version_checked() {
    check(
        "
        0 d1 policy consent:all:all => RoleMissing
        0 - policy consent:all:all => RoleMissing
        0 o1 policy kept:all:all => OutOfBounds Rules
        0 o1 policy consent:none:all => OutOfBounds Rules
        0 o1 policy consent:all:none => OutOfBounds Rules
        0 o1 policy consent:all:all:5:5 => OutOfBounds Rules
        # A pending consent request cannot permit a booking.
        0 o1 policy asking:hold+book:all => OutOfBounds Rules
        0 o1 policy asking:disclose:all => OutOfBounds Rules
        0 o1 policy born:1950:1949:0 => OutOfBounds Cohorts
        0 o1 policy answer=59 => OutOfBounds PolicySeconds
        0 o1 policy decide=59 => OutOfBounds PolicySeconds
        0 o1 policy overdue=59 => OutOfBounds PolicySeconds
        0 o1 policy justify=7776001 => OutOfBounds PolicySeconds
        0 o1 policy days=0 => OutOfBounds CredentialDays
        0 o1 policy night=999 => OutOfBounds Weights
        0 o1 policy journal=1 => OutOfBounds JournalDays
        0 o1 policy journal=1826 => OutOfBounds JournalDays
        # A less urgent level cannot have a shorter deadline, and the answer time is limited like a hold.
        0 o1 policy within=0/10/9/20/30 => OutOfBounds ReferralTimes
        0 o1 policy within=0/10/20/30/7776001 => OutOfBounds ReferralTimes
        0 o1 policy at=IMB own=5/4/6/7/8 => OutOfBounds ReferralTimes
        0 o1 policy at=IMS+IMB own=0/4/6/7/8 => OutOfBounds ReferralTimes
        0 o1 policy offers=4/10/20/30/40 => OutOfBounds ReferralTimes
        0 o1 policy offers=5/10/20/30/7201 => OutOfBounds ReferralTimes
        0 o1 policy invitations=0 => OutOfBounds ReferralTimes
        0 o1 policy invitations=9 => OutOfBounds ReferralTimes
        0 o1 policy triages=59 => OutOfBounds ReferralTimes
        0 o1 policy returns=59 => OutOfBounds ReferralTimes
        0 o1 policy expires=7776001 => OutOfBounds ReferralTimes
        0 o1 policy at=XXX => UnknownInstitution
        0 o1 policy unaffiliated=XXX => UnknownInstitution
        0 o1 policy replaces=1 => PolicyMoved
        0 o1 policy asking:hold:all => policy 1
        0 o1 policy => PolicyMoved
        0 o2 policy replaces=1 journal=1827 => policy 2
        0 o1 policy replaces=1 => PolicyMoved
        ",
    );
}

#[test]
fn rule_takes_effect_on_its_date() {
    check(
        "
        0 o1 policy consent:hold:booking consent:book+receive:booking:100:200 => policy 1
        0 - register 1 registered => person 1
        0 c1 grant 1 => consent 0
        0 d1 hold 0-0 person=1 for=600 => granted 0 at 0
        99 d1 confirm 0 => NotYetLawful
        99 d1 book 0-1 person=1 => NotYetLawful
        # The change needs no command and no software release, only the timestamp.
        100 d1 confirm 0 => ok
        199 d1 book 0-1 person=1 => granted 1 at 0
        200 d1 book 0-2 person=1 => NeedsPermission
        ",
    );
}

#[test]
fn new_policy_applies_to_existing_holds() {
    check(
        "
        # Without a policy, no legal basis is checked.
        0 d1 hold 0-0 person=1 for=600 => granted 0 at 0
        0 d1 hold 0-1 for=600 => granted 1 at 0
        0 - register 1 registered => person 1
        1 o1 policy consent:hold:all required=10 => policy 1
        2 d1 confirm 0 => NeedsPermission
        2 c1 grant 1 => consent 0
        3 d1 confirm 0 => NeedsPermission
        4 o1 policy consent:all:all required=10 replaces=1 => policy 2
        5 d1 confirm 0 => ok
        9 d1 hold 0-2 for=5 => granted 2 at 0
        10 d1 hold 0-1 => PersonMissing
        10 d1 confirm 2 => PersonMissing
        10 d1 hold 0-2 person=7 => UnknownPerson
        ",
    );
    // A booking made without a person, before the policy required one, can still be used: the
    // patient is admitted.
    check(
        "
        0 d1 book OCIMB000011/icu => granted 0 at 0
        1 o1 policy required=0 => policy 1
        2 f1 arrive 0 => ok
        ",
    );
}

#[test]
fn facility_books_its_own_slot_without_a_person() {
    check(
        "
        0 o1 level 9 => ok
        0 o1 policy consent:all:all required=1 => policy 1
        1 f3 book 0-0 office=OCIMB000023 another=1 => PersonMissing
        1 o1 level 10 => ok
        1 f3 book 0-0 office=OCIMB000023 => PersonMissing
        1 f3 book 0-0 office=OCIMB000011 another=1 => PersonMissing
        1 d1 book 0-0 office=OCIMB000023 another=1 => PersonMissing
        1 f3 hold 0-0 office=OCIMB000023 another=1 => PersonMissing
        1 f3 book OCIMB000011/icu office=OCIMB000011 another=1 => PersonMissing
        1 f3 book 0-0 office=OCIMB000023 another=1 => granted 0 at 0
        ",
    );
}

#[test]
fn default_pathways_and_queues_start_at_level_13() {
    let mut script = check("0 o1 level 12 => ok\n0 o1 policy => policy 1");
    let rules = |ledger: &Ledger| (ledger.pathway_rules().count(), ledger.queue_rule());
    assert_eq!(rules(&script.ledger), (0, None));
    assert!(!script.ledger.ranks_by_queues(QueueClass::Incident));

    // A restore raises the level without a command.
    script.ledger.adopt_newest_level();
    assert_eq!(rules(&script.ledger), (4, Some(QueueRule::DEFAULT)));

    let script = check("0 o1 policy => policy 1\n0 o1 level 13 => ok");
    assert_eq!(rules(&script.ledger), (4, Some(QueueRule::DEFAULT)));
}
