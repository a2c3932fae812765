//! Journal replay onto an older copy of the state. Replay is checked after every test table, and in
//! a dedicated test.

use crate::model::{AgendaId, CommitmentId, Place, Status};
use crate::tests::check;
use crate::{Event, EventKind, Ledger};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;

/// Checks that replaying `events` onto `copy` recovers every live commitment exactly once and
/// leaves a consistent, working ledger. Commitments are exempt if their place cannot be rebuilt
/// from the journal, such as a bed in a newly registered facility.
pub fn check_replay(copy: &Ledger, events: &[Event], original: &Ledger) {
    let mut replayed = copy.clone();
    let skipped = replayed.replay(events, original.revision());
    assert_eq!(replayed.find_violation(), None);
    assert_eq!(replayed.digest(), replayed.recomputed_digest());
    assert_eq!(replayed.revision(), original.revision());
    let lost: BTreeSet<_> = skipped
        .iter()
        .filter(|event| matches!(event.kind, EventKind::Granted { .. }))
        .filter_map(|event| event.kind.commitment())
        .collect();
    let live = |ledger: &Ledger| -> Vec<_> {
        let all = ledger.commitments_from(CommitmentId(0));
        let live = all.filter(|(id, commitment)| commitment.status.is_live() && !lost.contains(id));
        let same = live.map(|(id, commitment)| {
            (
                id,
                commitment.place,
                commitment.number,
                commitment.status,
                commitment.fencing,
                commitment.person,
                commitment.author,
                commitment.sender(),
                commitment.agreed(),
                commitment.visit_flags(),
            )
        });
        same.collect()
    };
    assert_eq!(live(&replayed), live(original));
    for _ in 0..3 {
        let Some(due) = replayed.next_timer_deadline() else { break };
        let tick = [crate::Command::without_request_id(crate::Operation::Tick)];
        replayed.apply(due.max(replayed.moment()), &tick, &mut Vec::new());
        assert_eq!(replayed.find_violation(), None);
    }
}

#[test]
fn replay_accepts_the_offer_whose_hold_was_booked() {
    const OFFERED: &str = "
        1 d1 refer icu triage=green => referral 0 Searching round 0
        2 - offer 0 OCIMS000015/icu => referral 0 Offered round 1 by 0
    ";
    let copy = check(OFFERED);
    let script = check(&[OFFERED, "3 f2 accept 0 1 => referral 0 Accepted round 2 by 0"].concat());

    check_replay(&copy.ledger, &script.events[copy.events.len()..], &script.ledger);
}

#[test]
fn replay_reports_events_that_it_cannot_apply() {
    let script = check(
        "
        1 o1 facility OCIMS000099 icu:beds=2! => facility 3
        2 f4 report OCIMS000099/icu #1 total=2 free=2 through=0 => ok
        3 d1 book OCIMS000099/icu => granted 0 at 0
        4 d1 book OCIMS000015/icu => granted 1 at 0
        5 f3 publish OCIMB000023/card start=90000 step=3600 cols=3 cap=1 => agenda 1
        6 d1 hold 1-0 => granted 2 at 0
        7 d1 confirm 2 => ok
        8 d1 book 0-1 => granted 3 at 0
        9 d1 cancel 3 => ok
        ",
    );
    let mut copy = check("").ledger;
    let base_events = check("").events.len();
    let skipped = copy.replay(&script.events[base_events..], script.ledger.revision());
    let skipped_ids = skipped.iter().filter_map(|event| event.kind.commitment());
    assert_eq!(skipped_ids.collect::<Vec<_>>(), [CommitmentId(0)]);
    assert!(copy.commitment(CommitmentId(0)).is_none(), "its facility is not in the copy");
    let booked = copy.commitment(CommitmentId(2)).expect("its agenda was replayed");
    assert_eq!(booked.status, Status::Booked);
    assert!(matches!(booked.place, Place::Slot(slot) if slot.agenda == AgendaId(1)));
    assert!(copy.commitment(CommitmentId(1)).is_some());
}
