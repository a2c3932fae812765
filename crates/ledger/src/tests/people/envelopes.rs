//! Envelopes, which carry a patient's encrypted identity with the booking.

use crate::model::{CommitmentId, FacilityId};
use crate::tests::check;
use crate::{Event, EventKind};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// Erasure immediately destroys the envelopes of the person and their merged duplicates, and no
/// others. No new envelope can be attached.
#[test]
fn erasure_destroys_the_persons_envelopes() {
    let script = check(
        "
        0 o1 policy consent:all:all => policy 1
        0 - register 1 registered => person 1
        0 - register 2 unidentified => person 2
        0 - register 3 registered => person 3
        0 - feed IMB 1 1:active:0:never 2:active:0:never 3:active:0:never => fed 3 unknown 0
        0 d1 book 0-0 person=1 => granted 0 at 0
        0 d1 book 0-1 person=2 => granted 1 at 0
        0 d1 book 0-2 person=3 => granted 2 at 0
        0 d1 attach 0 sealed=one => ok
        0 d1 attach 1 sealed=two => ok
        0 d1 attach 2 sealed=three => ok
        1 - same 2 1 => person 1
        1 f3 open 1 => ok
        2 c1 erase 1 => ok
        2 f3 open 0 => NoEnvelope
        2 f3 open 1 => NoEnvelope
        2 f3 open 2 => ok
        2 d1 shred 0 => NoEnvelope
        2 d1 attach 0 => PersonErased
        # The booking remains valid, and the facility relies on it.
        3 f3 arrive 0 => ok
        ",
    );
    let retained: Vec<u64> =
        script.ledger.envelopes_from(CommitmentId(0)).map(|(id, _)| id.0).collect();
    assert_eq!(retained, [2]);
}

/// The envelope is destroyed even though its facility can no longer be determined, because the
/// agenda was withdrawn first.
#[test]
fn envelope_is_destroyed_after_agenda_withdrawal() {
    let script = check(
        "
        0 - register 1 registered => person 1
        0 - feed IMB 1 1:active:0:never => fed 1 unknown 0
        0 d1 book 0-0 person=1 => granted 0 at 0
        0 d1 attach 0 => ok
        0 d1 cancel 0 => ok
        0 o1 withdraw 0 => ok
        600 - tick => ok
        ",
    );
    assert!(script.ledger.envelope(CommitmentId(0)).is_none());
}

/// Without a policy, a patient's envelope can be disclosed only to their own institution. An
/// unregistered person has no institution, so theirs cannot be disclosed at all.
#[test]
fn without_policy_only_own_institution_gets_envelopes() {
    check(
        "
        0 - register 1 registered => person 1
        0 - register 2 registered => person 2
        0 - feed IMS 1 1:active:0:never => fed 1 unknown 0
        0 - feed IMB 1 2:active:0:never => fed 1 unknown 0
        0 d1 book 0-0 person=1 => granted 0 at 0
        0 d1 book 0-1 person=2 => granted 1 at 0
        0 d1 book 0-2 person=9 => granted 2 at 0
        0 d1 attach 0 => NeedsPermission
        0 d1 attach 1 => ok
        0 d1 attach 2 => UnknownPerson
        1 f3 open 1 => ok
        2 - feed IMB 2 2:suspended:0:never => fed 1 unknown 0
        2 f3 open 1 => NeedsPermission
        ",
    );
}

#[test]
fn envelope_needs_a_booking_and_a_legal_basis() {
    let script = check(
        "
        0 d1 hold 0-0 => granted 0 at 0
        0 o1 policy consent:all:all => policy 1
        0 - register 1 registered => person 1
        0 - feed IMS 1 1:active:0:never => fed 1 unknown 0
        0 c1 grant 1 for=booking => consent 0
        0 d1 confirm 0 => ok
        0 d1 hold 0-1 person=1 for=600 => granted 1 at 0
        0 d1 attach 9 => UnknownCommitment
        0 d1 attach 0 => PersonMissing
        0 d1 attach 1 => NotBooked
        0 d1 confirm 1 => ok
        0 d2 attach 1 => NotYours
        0 d1 attach 1 => NeedsPermission
        0 c1 grant 1 for=documents until=100 => consent 1
        0 d1 open 1 => RoleMissing
        0 f3 open 0 => PersonMissing
        0 f3 open 1 => NoEnvelope
        0 d1 shred 1 => NoEnvelope
        0 d1 attach 1 sealed=one => ok
        0 d1 attach 1 sealed=two => ok
        99 f3 open 1 => ok
        # Disclosure is immediate: the legal basis must be valid now, not until the visit.
        100 f3 open 1 => NeedsPermission
        100 d2 shred 1 => NotYours
        100 d1 shred 1 => ok
        100 d1 shred 1 => NoEnvelope
        101 c1 grant 1 for=documents => consent 2
        101 d1 attach 1 sealed=three => ok
        102 c1 revoke 2 => kept 0 released 0 undecided 0
        102 f3 open 1 => NeedsPermission
        103 d1 cancel 1 => ok
        104 f3 open 1 => AlreadyCancelled
        702 - tick => ok
        ",
    );
    let retained =
        |script: &crate::tests::script::Script| script.ledger.envelope(CommitmentId(1)).is_some();
    assert!(retained(&script));
    // The envelope is destroyed when the booking is evicted.
    let mut script = script;
    assert_eq!(script.line("703 - tick"), "ok");
    assert!(!retained(&script));
}

/// An ended booking can outlive its agenda. Its envelope is still destroyed on eviction.
#[test]
fn envelope_outliving_its_agenda_is_destroyed() {
    let booked = "
        0 o1 policy consent:all:all => policy 1
        0 - register 1 registered => person 1
        0 - feed IMS 1 1:active:0:never => fed 1 unknown 0
        0 c1 grant 1 until=never => consent 0
        0 d1 book 0-0 person=1 => granted 0 at 0
        0 d1 attach 0 => ok
    ";
    let cases = [
        "1 d1 cancel 0 => ok
         1 f3 withdraw 0 => ok
         601 - tick => ok",
        // No outcome is reported, so the booking ends with its agenda three days later.
        "273600 - tick => ok
         274300 - tick => ok",
    ];
    for case in cases {
        let script = check(&[booked, case].concat());
        assert!(script.ledger.envelope(CommitmentId(0)).is_none(), "{case}");
        let shredded = |event: &Event| matches!(event.kind, EventKind::EnvelopeShredded { .. });
        assert!(script.events.iter().any(shredded), "{case}");
    }
}

/// An envelope that the facility could not decrypt is rejected. Older keys stay valid until there
/// are too many.
#[test]
fn envelope_must_use_a_published_key() {
    let keys = |numbers: core::ops::RangeInclusive<u8>| {
        numbers.map(|key| format!("{key} f3 key 2 {key} => ok\n")).collect::<String>()
    };
    let script = check(&format!(
        "
        0 - register 1 registered => person 1
        0 - feed IMB 1 1:active:0:never => fed 1 unknown 0
        0 d1 book 0-0 person=1 => granted 0 at 0
        0 d1 attach 0 to=1 => WrongEnvelopeKey
        0 d1 key 2 1 => RoleMissing
        0 f3 key 9 1 => UnknownFacility
        0 f1 key 0 1 => ok
        0 d1 attach 0 to=1 => WrongEnvelopeKey
        {}
        8 f3 key 2 8 => ok
        8 d1 attach 0 to=1 => ok
        8 d1 attach 0 to=8 => ok
        9 f3 key 2 9 => ok
        9 d1 attach 0 to=1 => WrongEnvelopeKey
        # A republished key becomes the newest again.
        10 f3 key 2 2 => ok
        ",
        keys(1..=8)
    ));
    let facility = script.ledger.facility(FacilityId(2)).expect("the facility exists");
    let retained: Vec<u8> =
        facility.envelope_keys().iter().map(|key| key.fingerprint.0[0]).collect();
    assert_eq!(retained, [3, 4, 5, 6, 7, 8, 9, 2]);
    let published = |event: &&Event| matches!(event.kind, EventKind::EnvelopeKeyPublished { .. });
    assert_eq!(
        script.events.iter().filter(published).count(),
        11,
        "republishing the current key must emit no event"
    );
}
