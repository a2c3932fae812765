//! Tests of cancelling or moving a series of visits, or a group of slots, with one command.

use crate::model::CommitmentId;
use crate::tests::schedules::practitioners::check;
use crate::tests::schedules::publishing::free_slots;

#[test]
fn cancelling_a_series_ends_this_and_following_visits() {
    let script = check(
        "
        1 f3 hours CARD 10 34 58 82 106 until=200 => ok
        2 d1 series CARD 10 34 58 82 person=1 => series 0 1111
        3 d1 transfer 2 5-0 => granted 4 at 0
        4 d2 cancel-series 1 => NotYours
        4 d1 cancel-series 1 => ok
        4 d1 cancel-series 1 => AlreadyCancelled
        5 d1 book 2-0 => granted 5 at 0
        5 d1 cancel-series 5 => NotInSeries
        ",
    );
    assert_eq!(free_slots(&script), [(58, 1), (82, 1), (106, 1)]);
}

#[test]
fn series_moves_into_its_own_slots_or_not_at_all() {
    let script = check(
        "
        1 f3 hours CARD 10 34 58 82 106 until=200 => ok
        2 d1 series CARD 10 34 58 person=1 => series 0 111
        3 d1 move-series 0 4-0 => SeriesBroken
        3 d1 move-series 0 2-0 => series 3 111
        4 d1 move-series 5 1-0 => series 6 111
        5 d1 book 2-0 => Taken
        6 d1 move-series 7 4-0 => series 9 11
        ",
    );
    assert_eq!(free_slots(&script), [(34, 1), (58, 1)]);
    let rest = script.ledger.this_and_later_visits(CommitmentId(6));
    assert_eq!(rest, [6, 10, 9].map(CommitmentId));
}

#[test]
fn two_slot_visit_moves_both_slots_to_one_practitioner() {
    let script = check(
        "
        1 f3 hours CARD 1 2 3 4 staff=7,8 => ok
        2 d1 book 1-0 + 1-1 person=1 => granted 0 at 0,0
        3 d1 transfer 0 1-1 => granted 2 at 0,0
        4 d1 book 2-3 => granted 4 at 0
        4 d1 transfer 2 2-2 => SideCannotFollow
        5 d1 transfer 3 2-2 => granted 5 at 0,0
        ",
    );
    let place = |id| script.ledger.commitment(CommitmentId(id)).unwrap().place;
    assert_eq!([5, 6].map(place), ["2-1", "2-2"].map(|slot| script.place(slot)));
    let moved = script.ledger.commitment(CommitmentId(3)).unwrap();
    assert_eq!(moved.extras().successor, Some(CommitmentId(6)));
}
