//! Tests of statements: corrections, moves, pages, restarts and gaps.

use super::CareKind::{self, ContinuedStay, Stay, Visit};
use super::{Line, Parties};
use crate::Recorder;
use crate::tests::{DAY_MINUTES, FIRST, SLOT, UNDONE_MINUTE, at, book, feed, local_day, recorded};
use ledger::model::*;
use ledger::{EventKind, ProvidedCare};

const BED: Place = Place::Bed(ServiceId(1));
const UNRELATED: EventKind = EventKind::ServiceClosed { service: ServiceId(7) };

fn care(facility: u32, insurer: &str) -> Option<ProvidedCare> {
    Some(ProvidedCare {
        facility: FacilityId(facility),
        provider: InstitutionCode::parse("IMS").expect("a code"),
        insurer: InstitutionCode::parse(insurer),
        start: at(0),
        zone: None,
    })
}

fn end(id: u64, place: Place, ending: Ending, provided: Option<ProvidedCare>) -> EventKind {
    let commitment = CommitmentId(id);
    EventKind::Ended {
        commitment,
        place,
        number: 0,
        ending,
        person: None,
        start: at(0),
        provided,
        time: None,
    }
}

fn fulfil(id: u64, place: Place) -> EventKind {
    end(id, place, Ending::Fulfilled, care(1, "IST"))
}

fn undo(id: u64) -> EventKind {
    EventKind::Corrected {
        commitment: CommitmentId(id),
        ended: Some(Ending::Fulfilled),
        number: 0,
        deadline: Moment::MAX,
        reason: Text::default(),
    }
}

/// Moves a patient to a bed of facility 1, whose ID is `minute`.
fn transfer(minute: u64, from: u64, provided: Option<ProvidedCare>) -> Vec<(u64, EventKind)> {
    let mut command = book(minute, &[(1, 0)]);
    if let EventKind::Granted { place, transferred_from, .. } = &mut command[0].1 {
        *place = BED;
        *transferred_from = Some(CommitmentId(from));
    }
    command.push((minute, end(from, BED, Ending::Transferred, provided)));
    command
}

/// Returns the folio, kind and nights of a day's lines.
fn lines(recorder: &mut Recorder, day: u16) -> Vec<(u64, CareKind, u16)> {
    let days = Day(FIRST + day)..=Day(FIRST + day);
    let lines = recorder.care_lines(&days, |_| true, [0; 4], usize::MAX).expect("list");
    lines.iter().map(|line| (line.booking, line.kind(), line.nights())).collect()
}

#[test]
fn correction_after_midnight_removes_the_earlier_days_line() {
    let mut recorder = recorded(&[
        (DAY_MINUTES - 2, fulfil(1, SLOT)),
        (DAY_MINUTES - 1, fulfil(2, BED)),
        (DAY_MINUTES + 118, undo(2)),
        (3 * DAY_MINUTES, fulfil(2, BED)),
    ]);
    assert_eq!(lines(&mut recorder, 0), [(1, Visit, 0)]);
    assert_eq!(lines(&mut recorder, 3), [(2, Stay, 3)]);
}

#[test]
fn long_visit_has_one_line_until_all_its_slots_are_undone() {
    let mut recorder = recorded(&book(0, &[(1, 600), (1, 630)]));
    for step in [(660, fulfil(1, SLOT)), (661, fulfil(0, SLOT)), (662, undo(0))] {
        feed(&mut recorder, &[step]);
        assert_eq!(lines(&mut recorder, 0), [(0, Visit, 0)]);
    }
    feed(&mut recorder, &[(663, undo(1))]);
    assert!(lines(&mut recorder, 0).is_empty());
}

#[test]
fn nights_end_at_the_stated_time_and_follow_the_hospitals_zone() {
    const HOUR: u64 = 60;
    let tijuana = Some("America/Tijuana");
    // Minutes are Mexico City's. Each discharge is recorded on day 4, which lists its line.
    for (zone, arrived, left, nights) in [
        (None, 12 * HOUR, None, 4),
        (None, 12 * HOUR, Some(36 * HOUR), 1),
        (None, 12 * HOUR, Some(13 * HOUR), 0),
        (tijuana, 12 * HOUR, Some(25 * HOUR), 0),
        (tijuana, 25 * HOUR, Some(36 * HOUR), 1),
        (tijuana, 25 * HOUR, None, 4),
    ] {
        let mut discharge = fulfil(1, BED);
        if let EventKind::Ended { provided: Some(care), time, .. } = &mut discharge {
            care.start = at(arrived);
            care.zone = zone.map(|name| Text::new(name).expect("a short name"));
            *time = left.map(at);
        }

        let mut recorder = recorded(&[(4 * DAY_MINUTES + 12 * HOUR, discharge)]);
        assert_eq!(lines(&mut recorder, 4), [(1, Stay, nights)], "{zone:?} {arrived} {left:?}");
    }
}

#[test]
fn change_of_ward_adds_nights_but_no_stay() {
    let last = DAY_MINUTES + 1;
    let mut journal = transfer(DAY_MINUTES, 1, care(1, "IST"));
    journal.extend(transfer(last, DAY_MINUTES, None));
    journal.push((2 * DAY_MINUTES, fulfil(last, BED)));
    journal.push((2 * DAY_MINUTES + 1, undo(last)));
    journal.push((5 * DAY_MINUTES, fulfil(last, BED)));

    let mut recorder = recorded(&journal);
    assert_eq!(lines(&mut recorder, 1), [(1, Stay, 1)]);
    assert_eq!(lines(&mut recorder, 5), [(last, ContinuedStay, 4)]);
    let totals = recorder.care_totals(&(Day(FIRST)..=Day(FIRST + 5))).expect("add up");
    assert!(totals.values().map(|it| [it.visits, it.stays, it.nights]).eq([[0, 1, 5]]));
}

#[test]
fn change_of_hospital_starts_another_stay() {
    let exchanged = EventKind::Exchanged {
        commitment: CommitmentId(1),
        person: None,
        place: BED,
        number: 1,
        with: CommitmentId(2),
        provided: care(2, "IST"),
    };
    let mut recorder = recorded(&[(DAY_MINUTES, exchanged), (3 * DAY_MINUTES, fulfil(1, BED))]);
    assert_eq!(lines(&mut recorder, 1), [(1, Stay, 1)]);
    assert_eq!(lines(&mut recorder, 3), [(1, Stay, 2)]);

    let mut journal = transfer(5, 1, care(2, "IST"));
    journal.push((9, fulfil(5, BED)));
    assert_eq!(lines(&mut recorded(&journal), 0), [(1, Stay, 0), (5, Stay, 0)]);
}

#[test]
fn pages_are_the_same_in_memory_on_disk_and_after_a_recount() {
    let visit = |id| end(id, SLOT, Ending::Fulfilled, care(1, ["IST", "IMB"][id as usize % 2]));
    let mut journal: Vec<_> = (0..5_000_u64).map(|id| (id / 40, visit(id))).collect();
    let days = Day(FIRST)..=Day(FIRST);
    let list = |recorder: &mut Recorder| {
        let is_wanted = |parties: Parties| parties.insurer == InstitutionCode::parse("IST");
        let mut folios = Vec::new();
        let mut next = Some([0; 4]);
        while let Some(from) = next {
            let page = recorder.care_lines(&days, is_wanted, from, 701).expect("list");
            next = page.get(700).map(Line::key);
            folios.extend(page.iter().take(700).map(|line| line.booking));
        }
        folios
    };
    let expected: Vec<u64> = (0..5_000).step_by(2).collect();
    assert_eq!(list(&mut recorded(&journal)), expected);

    let directory = tempfile::tempdir().expect("create a directory");
    let open = || Recorder::open(Some(directory.path().into()), local_day).expect("open");
    journal.push((DAY_MINUTES, UNRELATED));
    feed(&mut open(), &journal);
    let mut restarted = open();
    assert_eq!(list(&mut restarted), expected);

    let file = directory.path().join(format!("{}.care", at(0).seconds() / 3_600));
    std::fs::remove_file(&file).expect("remove");
    assert!(restarted.care_totals(&days).is_err());
    feed(&mut restarted, &journal);
    assert_eq!(list(&mut restarted), expected);

    restarted.prune(Revision(DAY_MINUTES)).expect("prune");
    assert!(!file.exists());
}

#[test]
fn days_that_the_journal_cannot_vouch_for_are_incomplete() {
    let incomplete = |journal: &[(u64, EventKind)], first_retained| {
        let recorder = recorded(journal);
        [0, 1, 2].map(|day| recorder.may_lack_care(Day(FIRST + day), Revision(first_retained)))
    };
    let raised = || (DAY_MINUTES, EventKind::LevelRaised { level: FeatureLevel::NEWEST });
    let unrecorded = end(1, SLOT, Ending::Fulfilled, None);
    let restored = [UNDONE_MINUTE - 1, UNDONE_MINUTE, DAY_MINUTES].map(|it| (it, UNRELATED));

    assert_eq!(incomplete(&[(0, UNRELATED), raised()], 1), [false; 3]);
    assert_eq!(incomplete(&[(0, unrecorded), raised()], 1), [true, false, false]);
    assert_eq!(incomplete(&[raised()], DAY_MINUTES), [true, true, false]);
    assert_eq!(incomplete(&restored, 1), [true, true, false]);
}
