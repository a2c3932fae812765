//! Reconciliation of ward reports, case by case. The property test is in `ward_property`.

use crate::tests::check;
use crate::tests::script::Script;

#[track_caller]
fn assert_beds(script: &Script, place: &str, available: u32, overcommitted: u32) {
    let (_, service) = script.ledger.service_of(script.place(place)).expect("the service exists");
    let ward = service.ward.as_ref().expect("the service has a ward");
    assert_eq!((ward.available(), ward.overcommitted_beds()), (available, overcommitted));
}

#[test]
fn unreported_commitment_is_subtracted() {
    let script = check(
        "
        1 d1 hold OCIMB000011/icu => granted 0 at 0
        # The ward counted before it learned of the hold.
        2 f1 report OCIMB000011/icu #2 total=4 free=2 through=0 => ok
        2 d2 hold OCIMB000011/icu => granted 1 at 0
        2 d2 hold OCIMB000011/icu => Taken
        # Now it has seen both holds, and reports no free beds.
        3 f1 report OCIMB000011/icu #3 total=4 free=0 through=2 => ok
        3 d2 hold OCIMB000011/icu => Taken
        ",
    );
    assert_beds(&script, "OCIMB000011/icu", 0, 0);
}

#[test]
fn reported_commitment_is_not_subtracted_twice() {
    let script = check(
        "
        1 d1 hold OCIMB000011/icu => granted 0 at 0
        2 f1 report OCIMB000011/icu #2 total=4 free=1 through=1 => ok
        2 d2 hold OCIMB000011/icu => granted 1 at 0
        2 d2 hold OCIMB000011/icu => Taken
        ",
    );
    assert_beds(&script, "OCIMB000011/icu", 0, 0);
}

#[test]
fn report_can_exclude_an_earlier_commitment() {
    let script = check(
        "
        1 d1 hold OCIMB000011/icu => granted 0 at 0
        1 d2 book OCIMB000011/icu => granted 1 at 0
        1 f1 arrive 1 => ok
        2 f1 report OCIMB000011/icu #2 total=4 free=3 through=2 except=1 => ok
        ",
    );
    assert_beds(&script, "OCIMB000011/icu", 2, 0);
}

#[test]
fn report_is_compared_with_recorded_arrivals() {
    let contradicted = |table: &str| {
        let script = check(table);
        let (_, service) =
            script.ledger.service_of(script.place("OCIMB000011/icu")).expect("the service exists");
        service.ward.as_ref().and_then(|ward| ward.contradicted)
    };
    let arrivals = "
        1 d1 book OCIMB000011/icu arrival=100 => granted 0 at 0
        1 d1 book OCIMB000011/icu arrival=100 => granted 1 at 0
        2 f1 arrive 0 => ok
    ";
    let after_report = |report: &str| contradicted(&alloc::format!("{arrivals}\n{report}"));
    // One patient has arrived and one is expected.
    assert_eq!(after_report("3 f1 report OCIMB000011/icu #2 total=4 free=1 through=2 => ok"), None);
    // Either the report omits the arrived patient, or it includes them but shows no occupied bed.
    // Both are contradictions.
    assert_eq!(
        after_report("3 f1 report OCIMB000011/icu #2 total=4 free=3 through=2 except=1 => ok"),
        Some(1)
    );
    assert_eq!(
        after_report("3 f1 report OCIMB000011/icu #2 total=4 free=4 through=2 => ok"),
        Some(1)
    );
    // The overdue patient's bed is reported as occupied. So either they were admitted without their
    // arrival being recorded, or an empty bed is reported as occupied.
    assert_eq!(
        after_report("101 f1 report OCIMB000011/icu #2 total=4 free=1 through=2 => ok"),
        Some(1)
    );
    // There is no contradiction if a free bed is set aside for the overdue patient, since walk-in
    // patients may occupy the other beds.
    let aside = "101 f1 report OCIMB000011/icu #2 total=4 free=1 available=0 through=2 => ok";
    assert_eq!(after_report(aside), None);
    // A later report that agrees with the arrivals clears the count of contradictions.
    let both = "101 f1 report OCIMB000011/icu #2 total=4 free=1 through=2 => ok
        102 f1 arrive 1 => ok
        103 f1 report OCIMB000011/icu #3 total=4 free=1 through=2 => ok";
    assert_eq!(after_report(both), None);
}

#[test]
fn ending_a_commitment_never_raises_a_reported_count() {
    let script = check(
        "
        1 d1 hold OCIMB000011/icu => granted 0 at 0
        1 d1 hold OCIMB000011/icu => granted 1 at 0
        2 f1 report OCIMB000011/icu #2 total=4 free=1 through=1 => ok
        # The second hold was never counted, so it is just no longer subtracted.
        3 d1 release 1 => ok
        3 d2 hold OCIMB000011/icu => granted 2 at 0
        # The first hold was counted, so its bed is free only once the ward reports it.
        4 d1 release 0 => ok
        4 d3 hold OCIMB000011/icu => Taken
        5 f1 ack OCIMB000011/icu 3 => NothingToReturn
        5 f1 ack OCIMB000011/icu 1 incarnation=8 => OtherIncarnation
        5 f1 ack OCIMB000011/icu 1 => ok
        5 f1 ack OCIMB000011/icu 1 => NothingToReturn
        5 d3 hold OCIMB000011/icu => granted 3 at 0
        5 d3 hold OCIMB000011/icu => Taken
        5 f3 ack OCIMB000023/card 1 => WrongKind
        5 f3 ack OCIMB000023/none 1 => UnknownService
        ",
    );
    assert_beds(&script, "OCIMB000011/icu", 0, 0);
}

#[test]
fn acknowledgement_after_a_newer_report_is_rejected() {
    let script = check(
        "
        1 d1 hold OCIMB000011/icu => granted 0 at 0
        2 f1 report OCIMB000011/icu #2 total=4 free=1 through=1 => ok
        3 d1 release 0 => ok
        # The ward has freed the bed and reports it as free; its acknowledgement arrives later.
        4 f1 report OCIMB000011/icu #3 total=4 free=2 through=1 => ok
        5 f1 ack OCIMB000011/icu 1 => NothingToReturn
        ",
    );
    assert_beds(&script, "OCIMB000011/icu", 2, 0);
}

#[test]
fn report_with_fewer_beds_than_commitments_is_accepted() {
    let script = check(
        "
        1 d1 hold OCIMB000011/icu => granted 0 at 0
        1 d1 hold OCIMB000011/icu => granted 1 at 0
        # A patient unknown to cupo occupies one of the two beds.
        2 f1 report OCIMB000011/icu #2 total=4 free=1 through=0 => overcommitted 1
        2 d2 hold OCIMB000011/icu => Taken
        3 d1 release 1 => ok
        3 d2 hold OCIMB000011/icu => Taken
        ",
    );
    assert_beds(&script, "OCIMB000011/icu", 0, 0);
}

#[test]
fn stale_or_invalid_reports_change_nothing() {
    let script = check(
        "
        1 d1 hold OCIMB000011/icu => granted 0 at 0
        2 f1 report OCIMB000011/icu #5 total=4 free=1 through=1 => ok
        2 f1 report OCIMB000011/icu #5 total=4 free=4 through=1 => stale 5
        2 f1 report OCIMB000011/icu #4 total=4 free=4 through=1 => stale 5
        2 f1 report OCIMB000011/icu #6 total=4 free=4 through=0 => WatermarkWentBack
        2 f1 report OCIMB000011/icu #6 total=4 free=4 through=2 => WatermarkAhead
        2 f1 report OCIMB000011/icu #6 total=4 free=4 through=1 incarnation=8 => OtherIncarnation
        2 f1 report OCIMB000011/icu #6 total=4 free=4 through=1 open=3 => Inconsistent BedTotals
        2 f1 report OCIMB000011/icu #6 total=4 free=2 available=3 through=1 => Inconsistent Available
        2 f1 report OCIMB000011/icu #6 total=4 free=4 open=1 blocked=3 through=1 => Inconsistent Available
        2 f1 report OCIMB000011/icu #6 total=4 free=4 through=1 except=2 => Inconsistent Exceptions
        2 f1 report OCIMB000011/icu #6 total=4 free=4 through=1 except=0 => Inconsistent Exceptions
        2 f1 report OCIMB000011/icu #6 total=10001 free=0 through=1 => Inconsistent Beds
        # The maximum sequence number would block all later reports.
        2 f1 report OCIMB000011/icu #18446744073709551615 total=4 free=4 through=1 => OutOfBounds ReportSequence
        2 f1 report OCIMB000011/icu #4611686018427387904 total=4 free=4 through=1 => OutOfBounds ReportSequence
        2 f1 report OCIMB000023/card #6 total=4 free=0 through=0 => WrongKind
        2 f1 report OCIMB000023/none #6 total=4 free=0 through=0 => UnknownService
        # Four free beds, of which only one is available.
        3 f1 report OCIMB000011/icu #6 total=4 free=4 open=1 blocked=3 available=1 through=1 => ok
        ",
    );
    assert_beds(&script, "OCIMB000011/icu", 1, 0);
}

#[test]
fn beds_are_granted_only_after_capacity_is_confirmed() {
    let script = check(
        "
        1 f1 report OCIMB000011/er #1 total=6 free=3 through=0 => proposed 6
        1 d1 hold OCIMB000011/er => CapacityUnconfirmed
        2 o1 capacity OCIMB000011/er 0 => OutOfBounds Beds
        2 o1 capacity OCIMB000011/er 10001 => OutOfBounds Beds
        2 o1 capacity OCIMB000023/card 5 => WrongKind
        2 o1 capacity OCIMB000023/none 5 => UnknownService
        2 o1 capacity OCIMB000011/er 6 => ok
        2 d1 hold OCIMB000011/er => granted 0 at 0
        # A jump in capacity is flagged for an operator, and no bed is granted from it …
        3 f1 report OCIMB000011/er #2 total=60 free=40 through=1 => claim over 6
        3 d1 hold OCIMB000011/er => Taken
        # … until it is confirmed.
        4 o1 capacity OCIMB000011/er 60 => ok
        4 d1 hold OCIMB000011/er => granted 1 at 0
        # The unconfirmed beds may all be among those that the ward offers.
        5 o1 capacity OCIMB000011/er 22 => ok
        5 d1 hold OCIMB000011/er => granted 2 at 0
        5 d1 hold OCIMB000011/er => Taken
        # An import proposed nine beds; they are unconfirmed, and the ward has never reported.
        6 o1 capacity OCIMB000011/ward 9 => ok
        6 d1 hold OCIMB000011/ward => NeverReported
        ",
    );
    assert_beds(&script, "OCIMB000011/er", 0, 0);
}

#[test]
fn beds_beyond_confirmed_capacity_are_not_offered() {
    let script = check(
        "
        1 d1 book OCIMB000011/icu => granted 0 at 0
        # The ward is full and adds one bed, and then another that is free.
        2 f1 report OCIMB000011/icu #2 total=5 free=0 through=1 => claim over 4
        2 d1 hold OCIMB000011/icu => Taken
        3 f1 report OCIMB000011/icu #3 total=6 free=1 through=1 => claim over 4
        3 f1 report OCIMB000011/icu #2 total=4 free=4 through=1 => stale 3
        3 f1 heartbeat OCIMB000011 => ok
        3 d1 hold OCIMB000011/icu => Taken
        4 d1 cancel 0 => ok
        4 f1 ack OCIMB000011/icu 1 => ok
        4 d1 hold OCIMB000011/icu => Taken
        # Three beds are free, and two of the total are unconfirmed.
        5 f1 report OCIMB000011/icu #4 total=6 free=3 through=1 => claim over 4
        5 d1 hold OCIMB000011/icu => granted 1 at 0
        5 d1 hold OCIMB000011/icu => Taken
        ",
    );
    assert_beds(&script, "OCIMB000011/icu", 0, 0);
}

#[test]
fn lowering_capacity_reduces_free_beds_and_keeps_report_watermark() {
    let script = check(
        "
        1 d1 book OCIMB000011/icu => granted 0 at 0
        1 f1 report OCIMB000011/icu #5 total=4 free=3 through=1 => ok
        2 o1 capacity OCIMB000011/icu 3 => ok
        # A report in flight when the capacity was lowered is older than the ward's last report.
        2 f1 report OCIMB000011/icu #4 total=3 free=3 through=0 => stale 5
        2 f1 report OCIMB000011/icu #5 total=3 free=3 through=1 => stale 5
        2 f1 report OCIMB000011/icu #6 total=3 free=3 through=0 => WatermarkWentBack
        2 d1 hold OCIMB000011/icu + OCIMB000011/icu => granted 1 at 0,0
        2 d1 hold OCIMB000011/icu => Taken
        # Correcting a mistaken capacity makes the ward's report count again.
        4 o1 capacity OCIMB000011/icu 4 => ok
        4 d1 hold OCIMB000011/icu => granted 3 at 0
        4 d1 hold OCIMB000011/icu => Taken
        ",
    );
    assert_beds(&script, "OCIMB000011/icu", 0, 0);
}

#[test]
fn silent_ward_is_excluded_until_a_heartbeat() {
    check(
        "
        7200 d1 hold OCIMB000011/icu => granted 0 at 0
        7201 d1 hold OCIMB000011/icu => StaleFacility
        # A repeated sequence number does not refresh the ward …
        7202 f1 report OCIMB000011/icu #2 total=4 free=2 through=0 => ok
        7202 d1 hold OCIMB000011/icu => StaleFacility
        # … but a heartbeat does.
        7203 f1 heartbeat OCIMB000011 incarnation=8 => OtherIncarnation
        7203 f1 heartbeat OCIMB000099 => UnknownFacility
        7203 f3 heartbeat OCIMB000023 => NeverReported
        7203 f1 heartbeat OCIMB000011 => ok
        7203 d1 hold OCIMB000011/icu => granted 1 at 0
        ",
    );
}
