//! The lifecycle of holds and bookings: hold, confirm, release, extend, cancel and transfer.

use crate::EventKind;
use crate::model::{CommitmentId, Ending, Status};
use crate::tests::check;

#[test]
fn place_is_granted_only_once() {
    check(
        "
        1 d1 hold OCIMS000015/icu => granted 0 at 0
        1 d2 hold OCIMS000015/icu => Taken
        2 d1 release 0 => ok
        2 d2 hold OCIMS000015/icu => granted 1 at 0
        3 d3 book 0-0 => granted 2 at 0
        3 d1 book 0-0 => Taken
        ",
    );
}

#[test]
fn first_available_candidate_is_granted() {
    check(
        "
        1 d1 hold OCIMS000015/icu | OCIMB000011/icu => granted 0 at 0
        1 d1 hold OCIMS000015/icu | OCIMB000011/icu => granted 1 at 1
        1 d1 hold OCIMS000015/icu | OCIMB000011/icu => granted 2 at 1
        1 d1 hold OCIMS000015/icu | OCIMB000011/icu => Taken
        # A full candidate is a more useful rejection than one that does not exist.
        1 d1 hold OCIMS000099/icu | OCIMB000011/icu | 9-9 => Taken
        1 d1 hold OCIMS000099/icu | 9-9 => UnknownService
        1 d1 hold 9-9 => UnknownAgenda
        1 d1 hold 0-3 => UnknownSlot
        1 d1 hold OCIMB000011/ward => CapacityUnconfirmed
        1 d1 hold OCIMB000023/card => WrongKind
        1 d1 hold => OutOfBounds Candidates
        1 d1 hold OCIMS000015/icu for=4 => OutOfBounds HoldSeconds
        1 d1 hold OCIMS000015/icu for=7201 => OutOfBounds HoldSeconds
        1 d1 hold OCIMS000015/icu arrival=604801 => OutOfBounds ArrivalSeconds
        1 d1 hold 0-0+0-0+0-0+0-0+0-0+0-0+0-0+0-0+0-0 => OutOfBounds Legs
        ",
    );
}

#[test]
fn items_are_granted_atomically() {
    let script = check(
        "
        1 d1 hold OCIMB000011/icu + OCIMS000015/icu + 0-0 => granted 0 at 0,0,0
        1 d2 hold 0-1 + OCIMS000015/icu => Taken
        1 d2 hold 0-1 + 0-1 => Taken
        1 d2 hold OCIMB000011/icu + OCIMB000011/icu => Taken
        2 d1 confirm 1 => ok
        3 d1 cancel 2 => ok
        4 d2 hold 0-1 + OCIMS000015/icu => granted 3 at 0,0
        4 d2 hold OCIMB000011/icu | 0-2 + OCIMB000011/icu | 0-2 => granted 5 at 0,0
        5 d2 release 6 => ok
        5 d1 hold OCIMB000011/icu | 0-2 + OCIMS000015/icu | 0-2 => granted 7 at 0,1
        ",
    );
    for id in 0..3 {
        let status = script.ledger.commitment(CommitmentId(id)).map(|c| c.status);
        assert_eq!(status, Some(Status::Ended(Ending::Cancelled)));
    }
}

#[test]
fn hold_ends_exactly_once() {
    let script = check(
        "
        0 d1 hold OCIMB000011/icu for=60 => granted 0 at 0
        0 d1 hold OCIMB000011/icu for=60 => granted 1 at 0
        1 d1 confirm 0 f=3 => FencingMismatch
        1 d2 confirm 0 => NotYours
        1 - confirm 0 => NotYours
        1 o9 confirm 7 => UnknownCommitment
        59 d1 confirm 0 => ok
        59 d1 confirm 0 => AlreadyBooked
        59 d1 release 0 => AlreadyBooked
        59 d1 extend 0 => AlreadyBooked
        60 d1 confirm 1 => Expired
        60 d1 release 1 => Expired
        60 d1 extend 1 => Expired
        60 d1 cancel 1 => Expired
        61 d2 hold OCIMB000011/icu => granted 2 at 0
        61 d2 cancel 2 => NotBooked
        61 d2 release 2 => ok
        61 d2 release 2 => AlreadyReleased
        61 d2 confirm 2 => AlreadyReleased
        # An ended reservation is retained for ten minutes; after that only its history has it.
        659 d1 confirm 1 => Expired
        660 d1 confirm 1 => Forgotten
        ",
    );
    let endings: alloc::vec::Vec<_> = script
        .events
        .iter()
        .filter_map(|event| match &event.kind {
            EventKind::Ended { commitment, ending, .. } => Some((commitment.0, *ending)),
            _ => None,
        })
        .collect();
    assert_eq!(endings, [(1, Ending::Expired), (2, Ending::Released)]);
}

#[test]
fn extension_issues_a_new_fencing_token() {
    let script = check(
        "
        0 d1 hold OCIMB000011/icu + 0-0 for=60 => granted 0 at 0,0
        50 d1 extend 1 for=60 => granted 0 at 0,0
        50 d1 extend 1 for=3 => OutOfBounds HoldSeconds
        60 d1 confirm 0 f=18 => FencingMismatch
        109 d1 confirm 0 => ok
        # Extensions cannot make a hold last longer in total than the maximum for one hold.
        200 d2 hold OCIMB000011/icu for=60 => granted 2 at 0
        230 d2 extend 2 for=7170 => granted 2 at 0
        7000 d2 extend 2 for=401 => OutOfBounds HoldSeconds
        7000 d2 extend 2 for=400 => granted 2 at 0
        7399 d2 extend 2 for=5 => OutOfBounds HoldSeconds
        7400 d2 confirm 2 => Expired
        ",
    );
    let fencings = script.ledger.commitments_from(CommitmentId(0)).map(|(_, c)| c.fencing.0);
    assert_eq!(fencings.take(2).collect::<alloc::vec::Vec<_>>(), [20, 20]);
}

#[test]
fn bed_booking_goes_through_arrival_and_discharge() {
    check(
        "
        0 d1 book OCIMB000011/icu arrival=100 => granted 0 at 0
        0 d1 discharge 0 => NotArrived
        0 d1 fulfil 0 => WrongKind
        0 f1 arrive 0 => ok
        0 d2 arrive 0 => NotYours
        0 d1 cancel 0 => AlreadyArrived
        0 f1 noshow 0 => AlreadyArrived
        9 f1 discharge 0 => ok
        9 f1 fulfil 0 => AlreadyEnded
        9 f1 arrive 0 => AlreadyEnded
        ",
    );
}

#[test]
fn status_updates_are_idempotent() {
    let script = check(
        "
        0 d1 book OCIMB000011/icu => granted 0 at 0
        0 d1 book OCIMB000011/icu => granted 1 at 0
        1 f1 arrive 0 => ok
        1 f1 dispute 0 unknown-to-us => ok
        # A facility was disconnected before it got the response.
        9 f1 arrive 0 => ok
        9 f1 dispute 0 unknown-to-us => ok
        9 f1 discharge 0 => ok
        9 f1 noshow 1 => ok
        99 f1 discharge 0 => ok
        99 f1 noshow 1 => ok
        99 f1 noshow 0 => AlreadyEnded
        99 f1 discharge 1 => AlreadyEnded
        99 f1 arrive 0 => AlreadyEnded
        # A caller that does not own the booking learns nothing.
        99 d2 discharge 0 => NotYours
        # The details are evicted by then, but the booking is still known to have ended.
        609 f1 discharge 0 => Forgotten
        ",
    );
    let is_status_event = |event: &&crate::Event| {
        use EventKind::{Arrived, Disputed, Ended};
        matches!(event.kind, Arrived { .. } | Disputed { .. } | Ended { .. })
    };
    assert_eq!(
        script.events.iter().filter(is_status_event).count(),
        4,
        "each event must be emitted once"
    );
}

#[test]
fn overdue_bed_booking_still_uses_capacity() {
    let script = check(
        "
        0 d1 book OCIMS000015/icu arrival=100 => granted 0 at 0
        100 d2 hold OCIMS000015/icu => Taken
        7000 d2 hold OCIMS000015/icu => Taken
        7000 f2 arrive 0 => ok
        7001 d1 book OCIMB000011/icu arrival=100 => granted 1 at 0
        7101 f1 noshow 1 => ok
        ",
    );
    let overdue = |event: &&crate::Event| matches!(event.kind, EventKind::Overdue { .. });
    assert_eq!(script.events.iter().filter(overdue).count(), 2);
}

#[test]
fn policy_ends_long_overdue_bookings() {
    let script = check(
        "
        0 d1 book OCIMS000015/icu arrival=100 => granted 0 at 0
        1 o1 policy overdue=60 => policy 1
        1 d1 book OCIMB000011/icu arrival=100 => granted 1 at 0
        1 d1 book OCIMB000011/icu arrival=100 => granted 2 at 0
        110 f1 arrive 1 => ok
        169 d2 hold OCIMS000015/icu => Taken
        170 d2 hold OCIMS000015/icu => granted 3 at 0
        ",
    );
    let endings = script.events.iter().filter_map(|event| match event.kind {
        EventKind::Ended { commitment, ending, .. } => Some((commitment.0, ending, event.author)),
        _ => None,
    });
    assert!(endings.eq([(0, Ending::NoShow, None), (2, Ending::NoShow, None)]));
}

#[test]
fn new_policy_ends_bookings_that_were_already_overdue() {
    let script = check(
        "
        0 d1 book OCIMS000015/icu arrival=100 => granted 0 at 0
        0 d1 book OCIMB000011/icu arrival=100 => granted 1 at 0
        0 d1 book OCIMB000011/icu arrival=100 => granted 2 at 0
        500 o1 policy => policy 1
        600 f1 arrive 1 => ok
        900 d2 hold OCIMS000015/icu => Taken
        # The full period runs from now, because the original start is no longer known.
        1000 o1 policy overdue=60 replaces=1 => policy 2
        1000 - tick => ok
        1059 d2 hold OCIMS000015/icu => Taken
        1060 d2 hold OCIMS000015/icu => granted 3 at 0
        1060 f1 discharge 1 => ok
        ",
    );
    let status = |id| script.ledger.commitment(CommitmentId(id)).map(|booking| booking.status);
    assert_eq!(status(2), Some(Status::Ended(Ending::NoShow)));
}

#[test]
fn transfer_moves_a_booking_atomically() {
    let script = check(
        "
        0 d1 book OCIMS000015/icu => granted 0 at 0
        1 f2 arrive 0 => ok
        2 d2 transfer 0 OCIMB000011/icu => NotYours
        2 f2 transfer 0 OCIMS000015/icu => Taken
        2 f2 transfer 0 => OutOfBounds Candidates
        2 f2 transfer 0 OCIMS000015/icu | OCIMB000011/icu => granted 1 at 1
        3 d2 hold OCIMS000015/icu => granted 2 at 0
        3 f2 transfer 0 OCIMB000011/icu => AlreadyEnded
        3 d2 transfer 2 OCIMB000011/icu => NotBooked
        ",
    );
    let moved = script.ledger.commitment(CommitmentId(1)).expect("the new booking exists");
    let from = moved.extras().transferred_from;
    assert_eq!((from, moved.status), (Some(CommitmentId(0)), Status::Booked));
}

#[test]
fn transfer_does_not_split_a_group() {
    check(
        "
        0 d1 book OCIMS000015/icu + 0-0 => granted 0 at 0,0
        1 d1 transfer 0 OCIMB000011/icu => GrantedTogether
        1 d1 transfer 1 OCIMB000011/icu => GrantedTogether
        # An arrived patient may be transferred; the visit is independent from then on.
        2 f2 arrive 0 => ok
        3 f2 transfer 0 OCIMB000011/icu => granted 2 at 0
        4 d1 cancel 1 => ok
        4 f1 arrive 2 => ok
        # A booking that can no longer be cancelled is moved: the patient arrived at the other place.
        5 d1 book OCIMS000015/icu + 0-1 => granted 3 at 0,0
        6 f2 arrive 3 => ok
        7 d1 cancel 4 => AlreadyArrived
        7 d1 transfer 4 0-2 => granted 5 at 0
        ",
    );
}

#[test]
fn overcapacity_needs_an_author_and_a_reason() {
    let script = check(
        "
        0 d1 book OCIMS000015/icu => granted 0 at 0
        0 d1 book OCIMS000015/icu => Taken
        0 - book OCIMS000015/icu over=accident => ReasonMissing
        0 d1 book OCIMS000015/icu over= => ReasonMissing
        0 d1 book OCIMS000015/icu over=accident => granted 1 at 0
        0 d1 book 0-0 + 0-0 over=outbreak => granted 2 at 0,0
        0 d1 book OCIMB000011/ward over=accident => CapacityUnconfirmed
        ",
    );
    let (_, service) =
        script.ledger.service_of(script.place("OCIMS000015/icu")).expect("the service exists");
    assert_eq!(service.ward.as_ref().map(|ward| ward.overcommitted_beds()), Some(1));
    let reasons = script.events.iter().filter_map(|event| match &event.kind {
        EventKind::Granted { reason, .. } => reason.as_deref(),
        _ => None,
    });
    assert!(reasons.eq(["accident", "outbreak", "outbreak"]), "the journal must record the reason");
}

#[test]
fn facility_can_dispute_a_commitment() {
    let script = check(
        "
        0 d1 book OCIMS000015/icu => granted 0 at 0
        1 d2 dispute 0 unknown-to-us => NotYours
        1 f2 dispute 0 unknown-to-us => ok
        1 d2 hold OCIMS000015/icu => Taken
        ",
    );
    let disputed = script.ledger.commitment(CommitmentId(0)).unwrap().extras();
    let stored_reason = disputed.dispute.as_deref();
    assert_eq!(stored_reason, Some("unknown-to-us"));
    let event_reason = script.events.iter().find_map(|event| match &event.kind {
        EventKind::Disputed { reason, .. } => reason.as_deref(),
        _ => None,
    });
    assert_eq!(event_reason, stored_reason, "the event must carry the dispute's reason");
}

#[test]
fn mass_expiry_is_spread_over_several_entries() {
    use crate::model::{AgendaId, AgendaShape, Moment, Place, SlotId};
    use crate::operations::{Hold, HoldItem, HoldOrBook, PublishAgenda};
    use crate::tests::script::format_outcome;
    use crate::{Command, Operation, limits};
    let mut script = check("");
    let shape = AgendaShape {
        start: Moment::from_seconds(crate::tests::script::START_SECONDS + 90_000),
        step_seconds: 60,
        length_seconds: 60,
        columns: 60,
        row_seconds: 3_600,
        rows: 60,
        capacity: 1,
    };
    let service = script.service("OCIMB000023/tele");
    let publish =
        Command::without_request_id(Operation::PublishAgenda(PublishAgenda { service, shape }));
    let at = |seconds| Moment::from_seconds(crate::tests::script::START_SECONDS + seconds);
    let ledger = &mut script.ledger;
    let events = &mut script.events;
    assert_eq!(format_outcome(&ledger.apply(at(1), &[publish], events)[0].outcome), "agenda 1");
    let hold = |index| {
        let slot = Place::Slot(SlotId { agenda: AgendaId(1), index });
        let items = [HoldItem::new([slot])].into();
        let terms = HoldOrBook::Hold { seconds: 60 };
        Command::without_request_id(Operation::Hold(Hold {
            items,
            terms,
            arrival_seconds: 0,
            person: None,
            triage: None,
            request_consent: false,
            allow_conflict: None,
            overcapacity: None,
            agreed: None,
            visit: None,
            summary: None,
        }))
    };
    let holds: alloc::vec::Vec<_> = (0..3_600).map(hold).collect();
    assert!(ledger.apply(at(2), &holds, events).iter().all(|a| a.outcome.granted().is_some()));
    let mut entries = 0;
    while ledger.next_timer_deadline().is_some_and(|due| due <= at(62)) {
        events.clear();
        ledger.apply(at(62), &[Command::without_request_id(Operation::Tick)], events);
        assert!(events.len() <= limits::EXPIRIES_PER_ENTRY_MAX);
        entries += 1;
    }
    assert_eq!((entries, ledger.live_commitment_count(), ledger.find_violation()), (4, 0, None));
}

#[test]
fn move_to_the_own_slot_says_so_from_level_twelve() {
    for (level, expected) in [(11, "Taken"), (12, "SameSlot")] {
        check(&alloc::format!(
            "0 o1 level {level} => ok
            0 f3 publish OCIMB000023/card start=500000 cols=6 cap=1 => agenda 1
            1 d1 book 1-0 => granted 0 at 0
            1 d1 book 1-1 => granted 1 at 0
            2 d1 transfer 0 1-0 => {expected}
            2 d1 transfer 0 1-1|1-0 => Taken"
        ));
    }
}
