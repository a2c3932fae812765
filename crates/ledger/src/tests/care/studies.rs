//! Studies and their results.

use crate::limits::STUDIES_PER_PERSON_MAX;
use crate::model::{CommitmentId, DocumentRequestId, FacilityId, StudyId, StudyStatus};
use crate::tests::script::Script;
use alloc::format;

/// Study 1 has booking 1 and consultation 0. Its result is due between slots 2-0 and 2-1.
const BOOKED: &str = "
    0 - register 1 registered => person 1
    0 o1 facility OCIMB000035 lab:lab card:slots => facility 3
    0 o1 key 3 1 => ok
    0 o1 publish OCIMB000035/lab start=600 step=600 cols=3 => agenda 1
    0 o1 publish OCIMB000035/card start=30000 step=12000 cols=3 => agenda 2
    1 o1 study 1-0 2-2 result=36000 => recorded 1
";

const RECEIVED: &str = "
    600 o1 arrive 1 => ok
    601 o1 fulfil 1 => ok
    602 f1 send-document 1 => ok
    603 f1 fetch-document 1 => ok
";

#[track_caller]
fn check(level: u16, table: &str) -> Script {
    crate::tests::check(&format!("0 o1 level {level} => ok{BOOKED}{table}"))
}

fn status(script: &Script) -> Option<StudyStatus> {
    let study = script.ledger.studies().get(StudyId(1))?;
    Some(script.ledger.study_status(study, script.ledger.moment()))
}

/// Applies each line, and checks the study's status and the result's superseded versions after it.
#[track_caller]
fn follow(script: &mut Script, steps: &[(&str, StudyStatus, u16)]) {
    for (line, expected, superseded) in steps {
        let (command, outcome) = line.split_once(" => ").unwrap_or((line, "ok"));
        assert_eq!(script.line(command), outcome, "{line}");
        assert_eq!(status(script), Some(*expected), "{line}");
        let result = script.ledger.document_requests().get(DocumentRequestId(1));
        assert_eq!(result.map_or(0, |it| it.history().superseded), *superseded, "{line}");
    }
}

#[test]
fn result_is_corrected_and_retracted_after_closing() {
    let mut script = check(10, RECEIVED);
    follow(
        &mut script,
        &[
            ("604 f1 close-document", StudyStatus::ResultReceived, 0),
            ("604 f1 fetch-document 1 => DocumentNotSent", StudyStatus::ResultReceived, 0),
            ("605 f1 send-document 2", StudyStatus::ResultReady, 1),
            ("606 f1 send-document 3", StudyStatus::ResultReady, 1),
            ("607 f1 close-document => CorrectionNotFetched", StudyStatus::ResultReady, 1),
            ("608 f1 fetch-document 3", StudyStatus::ResultReceived, 1),
            ("700000 - tick", StudyStatus::ResultReceived, 1),
            ("3000000 f1 decline-document", StudyStatus::ResultDeclined, 2),
            ("3000001 f1 close-document", StudyStatus::ResultDeclined, 2),
        ],
    );
    script.line("6000000 - tick");
    assert_eq!(status(&script), None);
}

#[test]
fn undone_completion_takes_the_result_back() {
    follow(
        &mut check(10, RECEIVED),
        &[
            ("604 o1 correct 1 end", StudyStatus::ResultDeclined, 1),
            ("605 o1 fulfil 1", StudyStatus::ResultOwed, 1),
        ],
    );
    follow(
        &mut check(10, "600 o1 arrive 1 => ok"),
        &[
            ("601 o1 fulfil 1", StudyStatus::ResultOwed, 0),
            ("602 f1 close-document", StudyStatus::ResultClosed, 0),
            ("603 f1 send-document 1", StudyStatus::ResultReady, 0),
            ("604 o1 correct 1 end", StudyStatus::Booked, 0),
        ],
    );
}

#[test]
fn restore_does_not_bring_back_a_corrected_version() {
    let mut restored = check(10, RECEIVED);
    let latest = check(10, &format!("{RECEIVED}604 f1 send-document 2 => ok"));
    let lost = &latest.events[restored.events.len()..];
    for event in lost.iter().filter(|it| crate::Withdrawal::from_event(&it.kind).is_some()) {
        restored.ledger.reapply_withdrawal(event, &latest.ledger, crate::model::Moment::MAX);
    }
    follow(
        &mut restored,
        &[("605 f1 fetch-document 1 => DocumentNotSent", StudyStatus::ResultOwed, 1)],
    );
}

#[test]
fn cancelled_study_is_kept_and_can_be_restored() {
    let mut script = check(10, "2 o1 cancel-study 1 => ok");
    assert_eq!(script.ledger.study_of(CommitmentId(0)), None);
    follow(
        &mut script,
        &[
            ("2 o1 cancel-study 1 => UnknownStudy", StudyStatus::Cancelled, 0),
            ("3 o1 correct 1 cancel", StudyStatus::Booked, 0),
            ("4 o1 cancel 0", StudyStatus::VisitMissing, 0),
            ("5 o1 correct 0 cancel", StudyStatus::Booked, 0),
            ("6 o1 cancel-study 1", StudyStatus::Cancelled, 0),
            ("7 o1 study 1-1 2-2 result=1 replaces=1 => recorded 1", StudyStatus::Booked, 0),
            ("8 o1 cancel-study 1", StudyStatus::Cancelled, 0),
        ],
    );
    script.line("700000 - tick");
    assert_eq!(status(&script), None);
}

#[test]
fn cancelled_studies_make_room_for_new_ones() {
    let mut script = check(10, "");
    for id in 1..=STUDIES_PER_PERSON_MAX {
        assert_eq!(script.line(&format!("2 o1 cancel-study {id}")), "ok");
        let outcome = script.line("2 o1 study 1-0 2-2 result=1");
        assert_eq!(outcome, format!("recorded {}", id + 1));
    }
    assert_eq!(status(&script), None);
}

#[test]
fn level_nine_deletes_cancelled_and_closed_studies() {
    assert_eq!(status(&check(9, "2 o1 cancel-study 1 => ok")), None);
    assert_eq!(status(&check(9, &format!("{RECEIVED}604 f1 close-document => ok"))), None);
}

#[test]
fn move_is_followed_or_flagged() {
    for (target, expected) in [
        ("1 1-1", StudyStatus::Booked),
        ("0 2-1", StudyStatus::Booked),
        ("0 2-0", StudyStatus::TooLate),
        ("1 0-0", StudyStatus::StudyMissing),
    ] {
        let script = check(10, &format!("2 o1 transfer {target} => granted 2 at 0"));
        assert_eq!(status(&script), Some(expected), "{target}");
    }
}

#[test]
fn waiting_list_offers_no_consultation_before_the_result() {
    let script = check(
        10,
        "
        2 o1 book 2-0 => granted 2 at 0
        2 o1 book 2-1 => granted 3 at 0
        3 o1 join-list OCIMB000035/card person=1 => ok
        4 o1 cancel 2 => ok
        4 o1 book 2-0 => granted 4 at 0
        5 o1 cancel 3 => ok
        6 o1 confirm 5 => ok
        ",
    );
    assert_eq!(script.ledger.study_of(CommitmentId(5)), Some((StudyId(1), false)));
}

#[test]
fn consultation_service_outlasts_its_booking() {
    let script = check(10, &format!("{RECEIVED}604 o1 cancel 0 => ok\n200000 - tick => ok"));
    assert_eq!(script.ledger.commitment(CommitmentId(0)), None);
    let study = script.ledger.studies().get(StudyId(1)).unwrap();
    assert_eq!(script.ledger.visit_service_of(study), Some(script.service("OCIMB000035/card")));
}

#[test]
fn death_undone_weeks_later_keeps_the_study() {
    let script = check(
        10,
        "
        2 o1 publish OCIMB000035/lab start=2000000 step=600 => agenda 3
        2 o1 publish OCIMB000035/card start=2100000 step=600 => agenda 4
        3 o1 study 3-0 4-0 replaces=1 => recorded 1
        4 o1 died 1 => person 1
        700000 - tick => ok
        1400000 - tick => ok
        1400001 o1 died 1 mistake=namesake => restored 2 lost 0 and 0 referrals
        ",
    );
    assert_eq!(status(&script), Some(StudyStatus::Booked));
}

#[test]
fn former_reader_learns_that_its_copy_is_outdated() {
    for change in ["f1 send-document 2", "f1 decline-document", "o1 correct 1 end"] {
        let mut script = check(10, RECEIVED);
        script.lines(
            "
            604 o1 facility OCIMB000042 card:slots => facility 4
            604 o1 key 4 1 => ok
            604 o1 publish OCIMB000042/card start=60000 step=600 => agenda 3
            605 o1 transfer 0 3-0 => granted 2 at 0
            ",
        );
        let former = FacilityId(3);
        let is_outdated = |script: &Script| {
            let result = script.ledger.document_requests().get(DocumentRequestId(1)).unwrap();
            result.outdated_readers().any(|facility| facility == former)
        };
        assert!(!is_outdated(&script));
        assert_eq!(script.line(&format!("606 {change}")), "ok");
        assert!(is_outdated(&script), "{change}");
    }
}

const DECLINED: &str = "
    600 o1 arrive 1 => ok
    601 o1 fulfil 1 => ok
    602 f1 decline-document => ok
";

fn needs_rebooking(script: &Script) -> bool {
    let study = script.ledger.studies().get(StudyId(1)).unwrap();
    script.ledger.study_needs_rebooking(study, script.ledger.moment())
}

#[test]
fn unusable_study_is_repeated_once_for_its_consultation() {
    let mut script = check(11, DECLINED);
    assert_eq!(script.ledger.study_of(CommitmentId(0)), Some((StudyId(1), true)));

    script.lines(
        "
        603 o1 study 1-1 2-2 replaces=1 => recorded 2
        604 o1 study 1-2 2-2 replaces=1 => StudyCompleted
        ",
    );
    assert_eq!(script.ledger.study_of(CommitmentId(0)), Some((StudyId(2), false)));
    assert!(!needs_rebooking(&script));
}

#[test]
fn repetition_keeps_the_warning_of_a_retracted_result() {
    follow(
        &mut check(11, RECEIVED),
        &[
            ("604 o1 study 1-1 2-2 replaces=1 => StudyCompleted", StudyStatus::ResultReceived, 0),
            ("605 f1 decline-document", StudyStatus::ResultDeclined, 1),
            ("606 o1 study 1-1 2-1 replaces=1 => recorded 2", StudyStatus::ResultDeclined, 1),
            ("1400000 - tick", StudyStatus::ResultDeclined, 1),
        ],
    );
}

#[test]
fn study_is_repeated_during_its_consultation() {
    check(11, DECLINED).lines(
        "
        54000 o1 arrive 0 => ok
        54001 o1 publish OCIMB000035/lab start=90000 step=600 => agenda 3
        54001 o1 publish OCIMB000035/card start=200000 step=600 => agenda 4
        54002 o1 study 3-0 4-0 replaces=1 => recorded 2
        54003 o1 fulfil 0 => ok
        ",
    );
}

#[test]
fn declined_study_is_flagged_while_it_needs_repeating() {
    for (level, line, expected) in [
        (11, "f1 close-document => ok", true),
        (11, "o1 cancel-study 1 => ok", false),
        (11, "f1 send-document 1 => ok", false),
        (11, "o1 correct 1 end => ok", false),
        (11, "o1 died 1 => person 1", false),
        (10, "o1 study 1-1 2-2 replaces=1 => StudyCompleted", false),
        (10, "o1 cancel-study 1 => StudyCompleted", false),
    ] {
        let script = check(level, &format!("{DECLINED}603 {line}"));
        assert_eq!(needs_rebooking(&script), expected, "{line}");
    }
}

#[test]
fn closed_consultation_does_not_flag_the_study_booking() {
    for (slots, expected) in [("2 2 1", [true, false]), ("1 0 1", [true, true])] {
        let mut script = check(10, "");
        script.line(&format!("2 o1 block {slots}"));
        let flags = [0, 1].map(|id| script.ledger.study_of(CommitmentId(id)).unwrap().1);
        assert_eq!(flags, expected, "{slots}");
    }
}

#[test]
fn cancelled_study_spares_a_consultation_of_its_group() {
    let together = "1 o1 book 2-2 + 1-0 person=1 => granted 0 at 0,0\n1 o1 study";
    for (level, stands) in [(10, false), (11, true)] {
        let booked = BOOKED.replace("1 o1 study", together);
        let table = format!("0 o1 level {level} => ok{booked}2 o1 cancel-study 1 => ok");
        let script = crate::tests::check(&table);
        assert_eq!(script.ledger.commitment(CommitmentId(0)).unwrap().status.is_live(), stands);
    }
}

/// Study 2 has booking 2, and no consultation.
const ALONE: &str = "
    2 f1 study 1-1 => RoleMissing
    2 c1 study 1-1 named=1 => RoleMissing
    2 f1 study 1-1 office=OCIMB000035 => recorded 2
";

fn status_of_second(script: &Script) -> StudyStatus {
    let study = script.ledger.studies().get(StudyId(2)).unwrap();
    assert_eq!((study.consultation(), study.orderer), (None, FacilityId(3)));
    script.ledger.study_status(study, script.ledger.moment())
}

#[test]
fn study_without_a_consultation_never_asks_for_one() {
    check(11, "2 f1 study 1-1 office=OCIMB000035 => UpgradeUnfinished");

    let mut script = check(12, ALONE);
    for (line, expected) in [
        ("3 - tick => ok", StudyStatus::Booked),
        ("4 o1 transfer 2 1-2 => granted 3 at 0", StudyStatus::Booked),
        ("5 o1 block 1 2 1 => ok", StudyStatus::SlotClosed),
        ("6 o1 study 1-1 replaces=2 => recorded 2", StudyStatus::Booked),
        ("7 o1 cancel 4 => ok", StudyStatus::Cancelled),
        ("8 o1 correct 4 cancel => ok", StudyStatus::Booked),
        ("1200 o1 arrive 4 => ok", StudyStatus::Booked),
        ("1201 o1 fulfil 4 => ok", StudyStatus::ResultOwed),
        ("1202 f1 send-document 1 => ok", StudyStatus::ResultReady),
    ] {
        script.lines(line);
        assert_eq!(status_of_second(&script), expected, "{line}");
    }
}

#[test]
fn consultation_can_be_added_to_a_study_later() {
    let script = check(12, &format!("{ALONE}3 o1 study 1-1 2-1 replaces=2 => recorded 2"));
    let study = script.ledger.studies().get(StudyId(2)).unwrap();
    assert_eq!((study.booking, study.consultation()), (CommitmentId(2), Some(CommitmentId(3))));
}
