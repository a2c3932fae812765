//! Registering, linking, merging and erasing people.

use crate::model::{CommitmentId, PersonId};
use crate::tests::check;
use crate::{Event, EventKind};
use alloc::format;
use alloc::string::String;
use core::num::NonZeroU128;

#[test]
fn token_resolves_to_one_person() {
    check(
        "
        0 - register 1 registered link=1 => person 1
        0 - register 2 registered link=1 => person 1
        0 - register 1 registered link=2 => PersonTaken
        0 - register 3 newborn => person 3
        0 - register 4 merged => PersonErased
        0 - register 4 erased => PersonErased
        0 - link 9 9 => UnknownPerson
        0 - link 3 1 => PersonTaken
        0 - link 3 3 => person 3
        0 - link 3 3 => person 3
        0 - register 5 registered link=3 => person 3
        ",
    );
}

#[test]
fn tokens_and_ids_with_a_common_prefix_stay_distinct() {
    check(
        "
        0 - register 1 registered link=1.1 => person 1
        0 - register 2 registered link=1.2 => person 2
        0 - link 2 1.3 => person 2
        0 - erase 1 => ok
        0 - register 9 registered link=1.2 => person 2
        0 - register 9 registered link=1.3 => person 2
        0 - register 3 registered link=1.1 => person 3
        0 - same 2 3 => person 3
        0 - register 9 registered link=1.2 => person 3
        ",
    );
}

/// An identifier token linked to the wrong person can be unlinked and then linked to the right one.
/// A token computed with a retired gateway key is removed in the same way.
#[test]
fn wrong_link_can_be_removed() {
    let script = check(
        "
        0 - register 1 registered link=1 => person 1
        0 - register 2 registered link=2 => person 2
        0 - link 1 3.1 => person 1
        0 - link 1 3.2 => person 1
        0 - unlink 9 1 => UnknownPerson
        0 - unlink 2 4 1 => PersonTaken
        0 - unlink 1 3.1 4 => person 1
        0 - unlink 1 3.1 => person 1
        0 - register 9 registered link=3.2 => person 1
        0 - register 3 registered link=3.1 => person 3
        0 - unlink 1 3.2 => person 1
        0 - unlink 1 1 => person 1
        0 - register 4 registered link=1 => person 4
        0 - erase 1 => ok
        0 - unlink 1 1 => PersonErased
        ",
    );
    let unlinked = |event: &&Event| matches!(event.kind, EventKind::PersonUnlinked { .. });
    assert_eq!(script.events.iter().filter(unlinked).count(), 3);
}

#[test]
fn merged_records_resolve_to_one_person() {
    check(
        "
        0 - register 1 registered link=1 => person 1
        0 - register 2 newborn link=2 => person 2
        0 - register 3 unidentified link=3 => person 3
        0 - register 4 registered link=4 => person 4
        0 - same 9 1 => UnknownPerson
        0 - same 1 9 => UnknownPerson
        0 - same 1 1 => SamePerson
        0 - same 1 2 => PersonTemporary
        0 - same 2 3 => person 3
        0 - same 3 1 => person 1
        0 - same 2 1 => SamePerson
        0 - register 9 foreigner link=2 => person 1
        0 - same 1 4 => person 4
        0 - register 9 foreigner link=3 => person 4
        0 - erase 2 => ok
        0 - erase 1 => PersonErased
        0 - link 2 5 => PersonErased
        0 - same 2 4 => PersonErased
        0 - register 9 registered link=4 => person 9
        ",
    );
}

#[test]
fn merge_keeps_affiliations_consents_and_bookings() {
    check(
        "
        0 o1 policy consent:all:all asking:hold:all => policy 1
        0 - register 1 registered link=1 => person 1
        0 - register 2 unidentified => person 2
        0 - feed IMS 1 2:active:0:never => fed 1 unknown 0
        0 c1 grant 2 at=IMB => consent 0
        0 d1 hold 0-0 person=2 for=600 => granted 0 at 0
        0 - same 2 1 => person 1
        # The hold keeps its original person number and legal basis.
        1 d1 confirm 0 => ok
        1 d1 book OCIMS000015/icu person=1 => granted 1 at 0
        1 d1 book 0-1 person=2 => granted 2 at 0
        2 c1 erase 1 => HasCommitments 2: 0,2
        2 c1 revoke 0 bookings=release => kept 0 released 2 undecided 0
        2 d1 book 0-1 person=1 => NeedsPermission
        3 c1 erase 1 => ok
        3 d1 book 0-1 person=1 => PersonErased
        # No new operation is allowed for the person, but an arriving patient is still admitted.
        3 f2 arrive 1 => ok
        ",
    );
}

/// Records created after a merge use the surviving ID, whichever ID was given, so the person sees
/// all of them.
#[test]
fn records_after_a_merge_use_the_surviving_id() {
    let script = check(
        "
        0 o1 policy consent:all:all => policy 1
        0 - register 1 registered => person 1
        0 - register 2 unidentified => person 2
        0 - feed IMS 1 2:active:0:never => fed 1 unknown 0
        0 c1 grant 2 until=never => consent 0
        0 d1 book 0-0 person=2 => granted 0 at 0
        0 - same 2 1 => person 1
        0 d1 book 0-1 person=2 => granted 1 at 0
        0 d1 transfer 0 0-2 => granted 2 at 0
        0 c1 revoke 0 bookings=keep => kept 2 released 0 undecided 0
        0 d1 hold 0-0 person=2 => NeedsPermission
        ",
    );
    let of = |number| script.ledger.commitment(CommitmentId(number)).and_then(|c| c.person);
    assert_eq!([0, 1, 2].map(|number| of(number).map(PersonId::key)), [Some(2), Some(1), Some(1)]);
    let denied = |event: &Event| match event.kind {
        EventKind::Denied { person, .. } => Some(person.key()),
        _ => None,
    };
    assert_eq!(script.events.iter().find_map(denied), Some(1));
}

/// Every duplicate points directly to the surviving record, so lookup cost does not depend on the
/// order of merges.
#[test]
fn merge_chains_are_flattened_to_one_hop() {
    let mut table = String::from("0 - register 1 unidentified => person 1\n");
    for last in 2..=33 {
        table += &format!("0 - register {last} unidentified => person {last}\n");
        table += &format!("0 - same {} {last} => person {last}\n", last - 1);
    }
    table += "0 - register 34 unidentified => person 34\n";
    table += "0 - same 33 34 => OutOfBounds Merges\n";
    let script = check(&table);
    let record = |number: u128| {
        let id = PersonId(NonZeroU128::new(number).expect("the ID is not zero"));
        script.ledger.state().people.record(id).expect("the person is registered")
    };
    for number in 1..=32 {
        assert_eq!(record(number).merged_into().map(PersonId::key), Some(33), "{number}");
    }
    assert_eq!(record(33).merged_from().len(), 32);
}
