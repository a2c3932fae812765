//! Undoing a mistaken booking status and its side effects.

use crate::model::{CommitmentId, Moment, Place, ReferralId, Stage, Status};
use crate::tests::check;
use crate::{EventKind, Outcome};
use alloc::format;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::sync::atomic::{AtomicU64, Ordering};

#[test]
fn slot_booking_is_restored_unless_slot_was_rebooked() {
    let script = check(
        "
        0 d1 book 0-0 => granted 0 at 0
        0 d2 book 0-1 => granted 1 at 0
        1 f3 correct 0 arrival => UpgradeUnfinished
        1 o1 level 3 => ok
        1 f3 correct 0 arrival => ok
        1 f3 correct 0 end => NotArrived
        2 f3 arrive 0 => ok
        2 f3 fulfil 0 => ok
        3 f3 correct 0 noshow => AlreadyEnded
        3 f3 correct 0 arrival => AlreadyEnded
        3 c1 correct 0 end => RoleMissing
        3 d2 correct 0 end => NotYours
        3 f3 correct 0 end => ok
        3 f3 correct 0 end => ok
        4 f3 correct 0 noshow => AlreadyArrived
        4 f3 correct 0 arrival => ok
        # The slot is taken, by this patient only.
        5 d3 book 0-0 => Taken
        6 f3 arrive 1 => ok
        6 f3 fulfil 1 => ok
        7 d3 book 0-1 => granted 2 at 0
        8 f3 correct 1 end => GivenAway
        9 d3 cancel 2 => ok
        9 f3 correct 1 end => ok
        9 f3 correct 2 noshow => AlreadyCancelled
        3600 f3 noshow 0 => ok
        3700 f3 correct 0 noshow => ok
        3700 f3 correct 7 arrival => UnknownCommitment
        3701 f3 noshow 0 => ok
        10900 f3 correct 0 noshow => ok
        10900 f3 noshow 0 => ok
        18100 f3 correct 0 noshow => Forgotten
        ",
    );
    let corrections: Vec<_> = script
        .events
        .iter()
        .filter_map(|event| match &event.kind {
            EventKind::Corrected { commitment, reason, .. } => {
                Some((commitment.0, event.author?.principal, &**reason))
            }
            _ => None,
        })
        .collect();
    assert_eq!(corrections.first(), Some(&(0, 3, "otro paciente")));
    assert_eq!(corrections.len(), 5);
}

#[test]
fn bed_booking_is_restored_according_to_ward_reports() {
    let script = check(
        "
        0 o1 level 3 => ok
        0 d1 book OCIMS000015/icu => granted 0 at 0
        1 f2 arrive 0 => ok
        # The ward has not counted the booking, so ending it frees the bed for any patient.
        2 f2 discharge 0 => ok
        3 d2 book OCIMS000015/icu => granted 1 at 0
        3 f2 correct 0 end => GivenAway
        4 d2 cancel 1 => ok
        4 f2 correct 0 end => ok
        4 d2 book OCIMS000015/icu => Taken
        # The ward has counted it, so no other patient can get the bed.
        5 f2 report OCIMS000015/icu #2 total=2 free=0 through=2 => ok
        6 f2 discharge 0 => ok
        7 f2 correct 0 end => ok
        # After a recount, the patient is among the ward's occupants.
        8 f2 discharge 0 => ok
        9 f2 report OCIMS000015/icu #3 total=2 free=0 through=2 => ok
        10 f2 correct 0 end => ok
        # A patient yet to arrive takes a free bed, with a sequence number that the ward will count.
        11 f2 correct 0 arrival => ok
        12 f2 noshow 0 => ok
        13 f2 report OCIMS000015/icu #4 total=2 free=0 through=2 => ok
        14 f2 correct 0 noshow => GivenAway
        15 f2 report OCIMS000015/icu #5 total=2 free=1 through=2 => ok
        16 f2 correct 0 noshow => ok
        16 d2 book OCIMS000015/icu => Taken
        ",
    );
    let booking = script.ledger.commitment(CommitmentId(0)).expect("the booking exists");
    assert_eq!((booking.status, booking.number), (Status::Booked, 3));
    assert!(booking.deadline < Moment::MAX, "the restored booking must have an arrival deadline");
}

/// A patient with two referrals. The first was made by a referring facility and has been accepted.
const TWO_REFERRALS: &str = "
    0 o1 level 3 => ok
    0 - register 1 registered => person 1
    1 d1 refer icu from=OCIMB000011 triage=yellow person=1 => referral 0 Searching round 0
    1 d2 refer icu triage=green person=1 => referral 1 Searching round 0
    2 - offer 0 OCIMS000015/icu => referral 0 Offered round 1 by 0
    3 f2 accept 0 1 => referral 0 Accepted round 2 by 0
";

#[track_caller]
fn check_stages(table: &str, stages: [Stage; 2]) {
    let script = check(&alloc::format!("{TWO_REFERRALS}\n{table}"));
    let actual = script.ledger.referrals_from(ReferralId(0)).map(|(_, referral)| referral.stage);
    assert_eq!(actual.collect::<Vec<_>>(), stages);
}

#[test]
fn correction_undoes_referral_side_effects() {
    use Stage::{Accepted, Arrived, Searching};
    let elsewhere = Stage::Closed(crate::model::CloseReason::TakenElsewhere);
    check_stages("4 f2 arrive 0 => ok", [Arrived, elsewhere]);
    check_stages("4 f2 arrive 0 => ok\n 5 f2 correct 0 arrival => ok", [Accepted, Searching]);
    let discharged = "4 f2 arrive 0 => ok\n 5 f2 discharge 0 => ok";
    check_stages(discharged, [Stage::ReturnOwed, elsewhere]);
    check_stages(&alloc::format!("{discharged}\n 6 f2 correct 0 end => ok"), [Arrived, elsewhere]);
    check_stages("4 f2 noshow 0 => ok\n 5 f2 correct 0 noshow => ok", [Accepted, Searching]);
}

#[test]
fn correction_is_rejected_after_another_acceptance() {
    check_stages(
        "
        4 f2 noshow 0 => ok
        5 - offer 0 OCIMB000011/icu round=3 => referral 0 Offered round 4 by 1
        6 f1 accept 0 2 => referral 0 Accepted round 5 by 1
        7 f2 correct 0 noshow => WrongStage
        ",
        [Stage::Accepted, Stage::Searching],
    );
    // Undoing the no-show succeeds while the newer offer is still unanswered, and ends that offer.
    check_stages(
        "
        4 f2 noshow 0 => ok
        5 - offer 0 OCIMB000011/icu round=3 => referral 0 Offered round 4 by 1
        7 f2 correct 0 noshow => ok
        8 f1 accept 0 2 => OfferOver
        ",
        [Stage::Accepted, Stage::Searching],
    );
}

#[test]
fn correcting_an_unrecorded_status_is_rejected() {
    check(
        "
        0 o1 level 4 => ok
        0 d1 book 0-0 => granted 0 at 0
        1 f3 correct 0 arrival => NotRecorded
        1 f3 correct 0 noshow => NotRecorded
        2 f3 arrive 0 => ok
        3 f3 correct 0 end => NotRecorded
        3 f3 correct 0 arrival => ok
        3 f3 correct 0 arrival => NotRecorded
        ",
    );
}

#[test]
fn undone_discharge_takes_the_bed_that_a_report_has_freed() {
    check(
        "
        0 o1 level 12 => ok
        1 d1 book OCIMS000015/icu => granted 0 at 0
        2 f2 arrive 0 => ok
        3 f2 discharge 0 => ok
        4 f2 report OCIMS000015/icu #2 total=2 free=1 through=1 => ok
        5 f2 correct 0 end => ok
        6 d1 book OCIMS000015/icu => Taken
        7 f2 report OCIMS000015/icu #3 total=2 free=1 through=2 => ok
        8 d1 book OCIMS000015/icu => granted 1 at 0
        ",
    );
}

#[test]
fn colleague_undoes_a_discharge_but_another_facility_cannot() {
    check(
        "
        0 o1 level 10 => ok
        1 d1 book OCIMB000011/icu person=1 => granted 0 at 0
        2 f1 arrive 0 office=OCIMB000011 => ok
        3 f1 discharge 0 office=OCIMB000011 => ok
        4 f2 correct 0 end office=OCIMS000015 => NotYours
        4 f9 correct 0 end office=OCIMB000011 => ok
        ",
    );
}

#[test]
fn work_with_an_ended_booking_does_not_follow_the_other_ended_ones() {
    let counter = Arc::new(AtomicU64::new(0));
    crate::count_visits(Arc::clone(&counter));
    let visits = |others: u64| {
        let mut script = check("0 o1 level 12 => ok");
        for id in 0..others {
            script.line("0 d1 book OCIMB000011/icu");
            script.lines(&format!("0 d1 cancel {id} => ok"));
        }
        script.line("1 d1 book 0-0");
        script.lines(&format!("1 d1 cancel {others} => ok"));
        let Place::Slot(slot) = script.place("0-0") else { panic!("it is a slot") };
        let (moment, undo) = script.parse_line(&format!("2 d1 correct {others} cancel"));

        counter.store(0, Ordering::Relaxed);
        let correctable = script.ledger.state().correctable_slots(&[slot.agenda].into());
        let outcome = script.ledger.apply(moment, &[undo], &mut Vec::new()).remove(0).outcome;
        let visits = counter.load(Ordering::Relaxed);

        assert_eq!(correctable, [slot].into());
        assert!(matches!(outcome, Outcome::Done(_)), "{outcome:?}");
        visits
    };

    let (small, large) = (visits(30), visits(300));
    assert!(small > 0 && large < small * 3 / 2, "{small} and {large} records");
}
