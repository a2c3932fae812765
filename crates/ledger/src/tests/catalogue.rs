//! Tests of changes to institutions, facilities and services, which must never leave a hold or
//! booking without its place.

use super::check;
use super::script::{START_SECONDS, Script};
use crate::model::{Clues, FacilityId, Moment};
use crate::{Event, EventKind};

#[test]
fn registering_an_institution_is_idempotent() {
    check(
        "
        1 o1 institution ISS => ok
        1 o1 institution ISS => ok
        ",
    );
}

#[test]
fn facilities_are_registered_and_updated() {
    let script = check(
        "
        1 o1 facility PLIMB000015 => facility 3
        1 o1 facility PLIMB000015 icu:beds=5! card:slots => facility 3
        1 o1 facility PLIMB000015 icu:slots => KindFixed
        1 o1 facility PLIMB000015 new:slots new:beds => KindFixed
        1 o1 facility PLIMB000015 new:slots new:slots => facility 3
        1 o1 facility PLXXX000015 => UnknownInstitution
        1 o1 facility PLIMB000027 lat=90000001 => OutOfBounds Position
        1 o1 facility PLIMB000027 mun=1000 => OutOfBounds Municipality
        1 o1 facility PLIMB000027 mun=33000 => OutOfBounds Municipality
        1 o1 facility PLIMB000027 icu:beds=0 => OutOfBounds Beds
        1 o1 facility PLIMB000027 icu:beds=10001 => OutOfBounds Beds
        1 o1 facility PLIMB000027 card:slots=4 => OutOfBounds Beds
        # A catalogue import does not change a capacity that an operator confirmed.
        1 o1 facility OCIMB000011 icu:beds=90 => facility 0
        2 f1 report OCIMB000011/icu #2 total=5 free=2 through=0 => claim over 4
        ",
    );
    assert_eq!(script.ledger.facility_count(), 4);
}

#[test]
fn beds_reported_beyond_capacity_are_not_offered() {
    check(
        "
        1 f1 report OCIMB000011/er #1 total=6 free=2 through=0 => proposed 6
        1 d1 hold OCIMB000011/er => CapacityUnconfirmed
        2 o1 facility OCIMB000011 er:beds=4! => facility 0
        3 d1 hold OCIMB000011/er => Taken
        4 f1 report OCIMB000011/er #2 total=4 free=1 through=0 => ok
        4 d1 hold OCIMB000011/er => granted 0 at 0
        4 d1 hold OCIMB000011/er => Taken
        ",
    );
}

#[test]
fn former_code_resolves_to_the_facility() {
    let script = check(
        "
        # The same building, first under its former code …
        1 o1 facility OCSSA000052 of=IMB => facility 3
        # … and now under its new one.
        2 o1 facility OCIMB000052 also=OCSSA000052 => facility 3
        3 o1 facility OCSSA000052 also=OCIMB000052 of=IMB => facility 3
        4 o1 facility OCIMB000052 also=OCIMB000011 => CodesDisagree
        ",
    );
    for code in ["OCSSA000052", "OCIMB000052"] {
        let code = Clues::parse(code).unwrap();
        assert_eq!(script.ledger.resolve_clues(&code), Some(FacilityId(3)));
    }
}

#[test]
fn import_of_a_retired_code_changes_nothing() {
    let script = check(
        "
        1 o1 merge OCIMS000015 OCIMB000011 => facility 0
        2 o1 facility OCIMS000015 name=Clausurado icu:slots => facility 0
        3 o1 facility OCIMB000094 also=OCIMB000011 of=IMB name=Nuevo => facility 0
        4 o1 facility OCIMB000011 name=Viejo => facility 0
        5 o1 facility OCIMB000011 also=OCIMS000015 name=Viejo => facility 0
        ",
    );
    let facility = script.ledger.facility(FacilityId(0)).unwrap();
    assert_eq!((facility.clues.as_str(), &*facility.profile.name), ("OCIMB000094", "Nuevo"));
}

#[test]
fn alias_keeps_its_earliest_date() {
    let script = check(
        "
        1 o1 facility OCIMB000052 also=OCSSA000052 since=30 => facility 3
        2 o1 facility OCIMB000052 also=OCSSA000052 since=60 => facility 3
        3 o1 facility OCIMB000052 also=OCSSA000052 => facility 3
        ",
    );
    let since = |script: &Script| script.ledger.facility(FacilityId(3)).unwrap().aliases[0].since;
    assert_eq!(since(&script), Moment::from_seconds(START_SECONDS + 30));
    let script = check(
        "
        1 o1 facility OCIMB000052 also=OCSSA000052 => facility 3
        2 o1 facility OCIMB000052 also=OCSSA000052 since=60 => facility 3
        3 o1 facility OCIMB000052 also=OCSSA000052 since=30 => facility 3
        ",
    );
    assert_eq!(since(&script), Moment::from_seconds(START_SECONDS + 30));
}

#[test]
fn merge_requires_no_live_commitments() {
    let script = check(
        "
        1 d1 hold OCIMS000015/icu => granted 0 at 0
        1 o1 merge OCIMS000015 OCIMB000011 => HasCommitments 1: 0
        1 o1 merge OCIMB000011 OCIMB000011 => SameFacility
        1 o1 merge MNIMB000011 OCIMB000011 => UnknownFacility
        2 d1 release 0 => ok
        2 o1 merge OCIMS000015 OCIMB000011 => facility 0
        3 d1 hold OCIMS000015/icu => granted 1 at 0
        3 o1 close-facility OCIMS000015 => HasCommitments 1: 1
        ",
    );
    let code = Clues::parse("OCIMS000015").unwrap();
    assert_eq!(script.ledger.resolve_clues(&code), Some(FacilityId(0)));
}

#[test]
fn closing_requires_no_live_commitments() {
    check(
        "
        1 d1 hold OCIMB000011/icu for=60 => granted 0 at 0
        1 d1 book 0-1 => granted 1 at 0
        2 o1 close-service OCIMB000011/icu => HasCommitments 1: 0
        2 o1 close-service OCIMB000023/card => HasCommitments 1: 1
        2 o1 close-facility OCIMB000011 => HasCommitments 1: 0
        2 o1 close-service OCIMB000011/none => UnknownService
        3 d1 release 0 => ok
        3 d1 cancel 1 => ok
        3 o1 close-service OCIMB000011/icu => ok
        3 o1 close-service OCIMB000011/icu => ServiceClosed
        3 d1 hold OCIMB000011/icu => ServiceClosed
        3 o1 close-service OCIMB000023/card => ok
        3 d1 hold 0-0 => UnknownAgenda
        4 o1 close-facility OCIMB000011 => ok
        4 o1 close-facility OCIMB000011 => FacilityClosed
        4 f1 report OCIMB000011/icu #9 total=4 free=1 through=0 => FacilityClosed
        4 o1 facility OCIMB000011 icu:beds => FacilityClosed
        ",
    );
}

#[test]
fn closed_service_is_reopened_by_operator_not_import() {
    let script = check(
        "
        1 o1 close-service OCIMB000011/icu => ok
        1 o1 close-service OCIMB000023/card => ok
        2 o1 facility OCIMB000011 icu:beds=9 => facility 0
        2 o1 facility OCIMB000023 card:slots => facility 2
        2 f1 heartbeat OCIMB000011 => NeverReported
        2 d1 hold OCIMB000011/icu => ServiceClosed
        2 f3 publish OCIMB000023/card start=7200 => ServiceClosed
        3 o1 reopen-service OCIMB000011/none => UnknownService
        3 o1 reopen-service OCIMB000023/card => ok
        3 o1 reopen-service OCIMB000023/card => ok
        3 f3 publish OCIMB000023/card start=7200 => agenda 1
        # A reopened ward offers no beds from its report before closing, and older reports are ignored.
        3 o1 reopen-service OCIMB000011/icu => ok
        3 f1 heartbeat OCIMB000011 => NeverReported
        3 d1 hold OCIMB000011/icu => NeverReported
        3 f1 report OCIMB000011/icu #1 total=4 free=4 through=0 => stale 1
        3 f1 report OCIMB000011/icu #2 total=4 free=2 through=0 => ok
        3 d1 hold OCIMB000011/icu => granted 0 at 0
        ",
    );
    assert_eq!(script.events.iter().filter(|event| is_reopening(event)).count(), 2);
}

#[test]
fn reopening_a_facility_reopens_its_services() {
    let script = check(
        "
        1 o1 close-facility OCIMB000011 => ok
        1 o1 reopen-service OCIMB000011/icu => FacilityClosed
        2 o1 facility OCIMB000011 icu:beds => FacilityClosed
        3 o1 reopen-facility OCIMB000099 => UnknownFacility
        3 o1 reopen-facility OCIMB000011 => ok
        3 o1 reopen-facility OCIMB000011 => ok
        3 d1 hold OCIMB000011/icu => NeverReported
        4 f1 report OCIMB000011/icu #2 total=4 free=1 through=0 => ok
        4 d1 hold OCIMB000011/icu => granted 0 at 0
        4 d1 hold OCIMB000011/icu => Taken
        ",
    );
    assert_eq!(script.events.iter().filter(|event| is_reopening(event)).count(), 1);
}

fn is_reopening(event: &Event) -> bool {
    let kind = &event.kind;
    matches!(kind, EventKind::FacilityReopened { .. } | EventKind::ServiceReopened { .. })
}
