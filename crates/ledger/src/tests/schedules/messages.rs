//! Messages to patients, their links and one-time codes.

use super::publishing::check;
use crate::limits::{
    CODE_GUESSES_MAX, CODE_PERIOD_SECONDS, CODE_VALID_SECONDS, CODES_PER_PERIOD_MAX,
};
use crate::model::{
    Author, CommitmentId, Ending, Medium, Moment, PatientMessage, PersonId, ReplyKey, ReplySource,
    Role, Status, Topic,
};
use crate::operations::{
    AnswerLink, EnterCode, IssueCode, QueueMessage, RecordCall, RecordDelivery, RecordReceipt,
};
use crate::tests::recovery::restoring::assert_restore_round_trips;
use crate::tests::script::{START_SECONDS, Script};
use crate::{Command, EventKind, Limit, Operation, Outcome, Rejection, ScheduleEvent};
use alloc::format;

const BOOKING: CommitmentId = CommitmentId(0);

/// Returns a ledger with one booking, and its patient.
fn script_with_booking() -> (Script, PersonId) {
    script_at_level(9)
}

fn script_at_level(level: u16) -> (Script, PersonId) {
    let script = check(&format!(
        "
        0 o1 level {level} => ok
        0 - register 1 registered => person 1
        1 d1 book 0-0 person=1 => granted 0 at 0
        "
    ));
    let person = script.ledger.commitment(BOOKING).and_then(|booking| booking.person).unwrap();
    (script, person)
}

fn apply(script: &mut Script, seconds: u64, command: Command) -> Outcome {
    let moment = Moment::from_seconds(START_SECONDS + seconds);
    let outcome = script.ledger.apply(moment, &[command], &mut script.events).remove(0).outcome;
    assert_eq!(script.ledger.find_violation(), None);
    outcome
}

fn apply_anonymously(script: &mut Script, seconds: u64, operation: Operation) -> Outcome {
    apply(script, seconds, Command::without_request_id(operation))
}

#[test]
fn late_proposals_of_an_old_leader_change_nothing() {
    let (mut script, _) = script_with_booking();
    let queue = |sequence, topic| {
        let message = PatientMessage {
            sequence,
            topic,
            facts_hash: 1,
            lead_hours: 0,
            media: 3,
            links_revoked: None,
        };
        Operation::QueueMessage(QueueMessage { commitment: BOOKING, message })
    };
    let record = |sequence, medium, accepted| {
        Operation::RecordDelivery(RecordDelivery {
            commitment: BOOKING,
            sequence,
            medium,
            accepted,
        })
    };
    for (operation, expected) in [
        (queue(1, Topic::Booked), (Topic::Booked, 3, false)),
        (record(1, Medium::Mail, true), (Topic::Booked, 2, true)),
        (queue(1, Topic::Reminder), (Topic::Booked, 2, true)),
        (queue(2, Topic::Closed), (Topic::Closed, 3, false)),
        (record(1, Medium::Phone, true), (Topic::Closed, 3, false)),
        (record(2, Medium::Phone, false), (Topic::Closed, 1, false)),
    ] {
        apply_anonymously(&mut script, 2, operation.clone());
        let delivery = script.ledger.commitment(BOOKING).unwrap().delivery().unwrap();
        let actual = (delivery.message.topic, delivery.pending, delivery.accepted);
        assert_eq!(actual, expected, "after {operation:?}");
    }
}

#[test]
fn receipts_may_be_early_late_or_repeated() {
    use crate::model::Provider::{Kannel, WhatsApp};
    use crate::model::ReceiptStatus::{Accepted, Delivered, Undelivered};
    let pending = (2, false, false);
    let accepted = (0, true, false);
    let delivered = (0, true, true);
    let bounce = (1, WhatsApp, Undelivered);
    for (receipts, expected) in [
        (&[(1, WhatsApp, Accepted)][..], accepted),
        (&[(1, WhatsApp, Accepted), bounce], pending),
        (&[bounce, (1, WhatsApp, Accepted)], pending),
        (&[(1, WhatsApp, Accepted), bounce, (1, Kannel, Accepted), bounce], accepted),
        (&[(1, WhatsApp, Delivered), (1, WhatsApp, Accepted), bounce], delivered),
        (&[(1, Kannel, Accepted), (2, Kannel, Delivered)], accepted),
    ] {
        let (mut script, _) = script_at_level(10);
        let message = PatientMessage {
            sequence: 1,
            topic: Topic::Booked,
            facts_hash: 1,
            lead_hours: 0,
            media: 2,
            links_revoked: None,
        };
        let queue = QueueMessage { commitment: BOOKING, message };
        apply_anonymously(&mut script, 2, Operation::QueueMessage(queue));
        for &(sequence, provider, status) in receipts {
            let receipt = RecordReceipt { commitment: BOOKING, sequence, provider, status };
            apply_anonymously(&mut script, 2, Operation::RecordReceipt(receipt));
        }
        let delivery = script.ledger.commitment(BOOKING).unwrap().delivery().unwrap();
        let actual = (delivery.pending, delivery.accepted, delivery.receipts.unwrap().delivered);
        assert_eq!(actual, expected, "after {receipts:?}");
    }
}

#[test]
fn opt_out_survives_a_restore_to_an_earlier_time() {
    let (mut earlier, _) = script_at_level(10);
    let (mut script, _) = script_at_level(10);
    let phone = crate::model::Encrypted::new(&[1, 7]).unwrap();
    let opt_out =
        crate::operations::PutOptOut { remove: [].into(), add: Some(phone.clone()), reply: None };
    script.events.clear();
    for _ in 0..2 {
        apply_anonymously(&mut script, 2, Operation::PutOptOut(opt_out.clone()));
    }
    assert_eq!(script.events.len(), 1);
    earlier.ledger.reapply_withdrawal(&script.events[0], &script.ledger, script.ledger.moment());
    assert!(earlier.ledger.has_opted_out(&phone));
}

#[test]
fn reply_via_message_link_is_journalled_once_before_its_effects() {
    let (mut script, person) = script_with_booking();
    let answered =
        EventKind::Schedule(ScheduleEvent::LinkAnswered { commitment: BOOKING, reply: None });
    for (confirms, event_count) in [(true, 2), (true, 0), (false, 2)] {
        let operation =
            Operation::AnswerLink(AnswerLink { commitment: BOOKING, confirms, reply: None });
        let mut command = Command::without_request_id(operation);
        command.author = Some(Author { principal: 0, role: Role::Citizen });
        command.caller.person = Some(person);
        script.events.clear();
        assert!(matches!(apply(&mut script, 2, command), Outcome::Done(_)));
        assert_eq!(script.events.len(), event_count);
        assert!(script.events.first().is_none_or(|first| first.kind == answered));
    }
    assert_eq!(script.ledger.commitment(BOOKING).unwrap().status, Status::Ended(Ending::Cancelled));
}

#[test]
fn code_is_void_after_one_use_too_many_guesses_or_its_expiry() {
    for (wrong_guesses, delay, is_accepted) in [
        (CODE_GUESSES_MAX - 1, CODE_VALID_SECONDS - 1, true),
        (CODE_GUESSES_MAX, 0, false),
        (0, CODE_VALID_SECONDS, false),
    ] {
        let (mut script, person) = script_with_booking();
        let enter = |hash, request| {
            Operation::EnterCode(EnterCode { person, hash: [hash; 16], request: [request; 16] })
        };
        apply_anonymously(
            &mut script,
            2,
            Operation::IssueCode(IssueCode { person, hash: [7; 16] }),
        );
        (0..wrong_guesses).for_each(|_| drop(apply_anonymously(&mut script, 2, enter(8, 1))));
        apply_anonymously(&mut script, 2 + delay, enter(7, 2));
        apply_anonymously(&mut script, 2 + delay, enter(7, 3));
        let used_by = script.ledger.one_time_code(person).unwrap().used_by;
        assert_eq!(used_by, is_accepted.then_some([2; 16]), "{wrong_guesses} {delay}");
    }
}

#[test]
fn person_gets_a_limited_number_of_codes_a_day() {
    let (mut script, person) = script_with_booking();
    let mut issue = |seconds| {
        apply_anonymously(
            &mut script,
            seconds,
            Operation::IssueCode(IssueCode { person, hash: [7; 16] }),
        )
    };
    for _ in 0..CODES_PER_PERIOD_MAX {
        assert!(matches!(issue(2), Outcome::Done(_)));
    }
    let limited = Outcome::Rejected(Rejection::OutOfBounds { bound: Limit::Codes });
    assert_eq!(issue(1 + CODE_PERIOD_SECONDS), limited);
    assert!(matches!(issue(2 + CODE_PERIOD_SECONDS), Outcome::Done(_)));
}

#[test]
fn cancelled_visit_is_retained_until_its_start_unless_the_patient_knows() {
    let mut script = super::practitioners::check(
        "
        0 o1 level 10 => ok
        1 f3 hours CARD 10 11 12 => ok
        1 d1 book 1-0 person=1 => granted 0 at 0
        1 d1 book 1-1 person=2 => granted 1 at 0
        1 d1 book 1-2 person=3 => granted 2 at 0
        2 f3 cancel 0 => ok
        2 f3 cancel 1 => ok
        2 c3 cancel 2 named=3 => ok
        3 o1 close-service CARD => ok
        ",
    );
    let call = Operation::RecordCall(RecordCall { commitment: CommitmentId(1), reached: true });
    let author = Some(Author { principal: 3, role: Role::Facility });
    apply(&mut script, 4, Command { author, ..Command::without_request_id(call) });
    let facility = script.ledger.service(script.service("OCIMB000023/card")).unwrap().facility;

    assert_eq!(script.line("35999 f3 correct 0 cancel"), "Forgotten");
    assert_eq!(script.ledger.cancelled_visits(facility), [BOOKING]);
    assert_restore_round_trips(&script.ledger);
    apply_anonymously(&mut script, 36_000, Operation::Tick);
    assert_eq!(script.ledger.commitments_from(BOOKING).count(), 0);
}

#[test]
fn links_are_revoked_however_a_representation_ends() {
    for (change, is_revoked) in [
        ("5 d1 represent 2 1 parent 20", false),
        ("5 d1 dismiss 2 1", true),
        ("5 o1 erase 2", true),
        ("5 o1 died 2", true),
        ("900000 - register 3 registered", true),
        ("900000 d1 represent 2 1 parent 20", true),
    ] {
        let (mut script, person) = script_with_booking();
        for line in ["2 o1 level 10", "2 - register 2 registered", "2 d1 represent 2 1 parent 10"] {
            script.line(line);
        }
        script.line(change);
        let revoked = script.ledger.links_revoked(person, script.ledger.moment());
        assert_eq!(revoked.is_some(), is_revoked, "{change}");
    }
}

fn answer_as_patient(script: &mut Script, seconds: u64, answer: AnswerLink) {
    let person = script.ledger.commitment(answer.commitment).unwrap().person;
    let mut command = Command::without_request_id(Operation::AnswerLink(answer));
    command.author = Some(Author { principal: 0, role: Role::Citizen });
    command.caller.person = person;
    assert!(matches!(apply(script, seconds, command), Outcome::Done(_)));
}

fn is_booked(script: &Script, id: u64) -> bool {
    script.ledger.commitment(CommitmentId(id)).unwrap().status == Status::Booked
}

#[test]
fn answer_cancels_one_long_visit_and_the_other_can_move() {
    for (level, other_stands) in [(10, false), (11, true)] {
        let mut script = check(&format!(
            "
            0 o1 level {level} => ok
            0 - register 1 registered => person 1
            0 f3 publish CARD start=90000 step=1800 cols=9 => agenda 1
            1 d1 book 1-0 + 1-4 + 1-1 + 1-5 person=1 => granted 0 at 0,0,0,0
            "
        ));
        let answer = AnswerLink { commitment: BOOKING, confirms: false, reply: None };
        answer_as_patient(&mut script, 2, answer);

        let booked = [0, 1, 2, 3].map(|id| is_booked(&script, id));
        assert_eq!(booked, [false, other_stands, false, other_stands]);
        if other_stands {
            script.line("3 d1 transfer 1 1-7");
            assert_eq!([1, 3, 4, 5].map(|id| is_booked(&script, id)), [false, false, true, true]);
            assert_eq!(script.ledger.find_violation(), None);
        }
    }
}

fn text(id: u64, written: Option<u64>) -> Option<ReplySource> {
    let written = written.map(|seconds| Moment::from_seconds(START_SECONDS + seconds));
    Some(ReplySource { key: ReplyKey { subject: 0, id }, written })
}

#[test]
fn only_a_new_reply_cancels_a_restored_appointment() {
    let (mut script, _) = script_at_level(11);
    let cancel = |reply| AnswerLink { commitment: BOOKING, confirms: false, reply };
    answer_as_patient(&mut script, 2, cancel(text(1, None)));
    answer_as_patient(&mut script, 3, cancel(text(2, None)));
    let ended = Some(Ending::Cancelled);
    let reason = crate::model::Text::new("mistake").unwrap();
    let undo = crate::operations::Correct { commitment: BOOKING, ended, reason };
    let mut command = Command::without_request_id(Operation::Correct(undo));
    command.author = Some(Author { principal: 1, role: Role::Operator });
    apply(&mut script, 10, command);

    for (reply, stands) in [
        (text(1, None), true),
        (text(2, None), true),
        (text(3, Some(9)), true),
        (text(4, Some(11)), false),
    ] {
        answer_as_patient(&mut script, 20, cancel(reply));
        assert_eq!(is_booked(&script, 0), stands, "{reply:?}");
    }
}

#[test]
fn replayed_journal_remembers_replies_that_changed_nothing_too() {
    let (mut script, _) = script_at_level(11);
    let (mut restored, _) = script_at_level(11);
    let cancel = |id| AnswerLink { commitment: BOOKING, confirms: false, reply: text(id, None) };
    answer_as_patient(&mut script, 2, cancel(1));
    answer_as_patient(&mut script, 3, cancel(2));
    script.lines("4 o1 correct 0 cancel => ok");

    restored.ledger.replay(&script.events[restored.events.len()..], script.ledger.revision());
    assert!(restored.ledger.handled_replies().eq(script.ledger.handled_replies()));
    for id in [1, 2] {
        answer_as_patient(&mut restored, 20, cancel(id));
        assert!(is_booked(&restored, 0), "reply {id}");
    }
}

#[test]
fn cancellation_counts_only_if_written_after_the_confirmation() {
    for (confirmation, cancelled_at, stands) in [
        (text(1, Some(5)), 4, true),
        (text(1, Some(5)), 6, false),
        (text(1, Some(9_999)), 11, false),
        (None, 9, true),
    ] {
        let (mut script, _) = script_at_level(11);
        let answer = |confirms, reply| AnswerLink { commitment: BOOKING, confirms, reply };
        answer_as_patient(&mut script, 10, answer(true, confirmation));
        answer_as_patient(&mut script, 20, answer(false, text(2, Some(cancelled_at))));
        assert_eq!(is_booked(&script, 0), stands, "{confirmation:?} {cancelled_at}");
    }
}

#[test]
fn late_opt_in_does_not_end_an_opt_out() {
    let (mut script, _) = script_at_level(11);
    let phone = crate::model::Encrypted::new(&[1, 7]).unwrap();
    let expired = crate::limits::HANDLED_REPLY_SECONDS + 10;

    for (now, reply, opts_out) in [
        (9, text(1, Some(5)), true),
        (9, text(2, Some(4)), false),
        (expired, text(3, Some(6)), false),
    ] {
        let add = opts_out.then(|| phone.clone());
        let put = crate::operations::PutOptOut { remove: [phone.clone()].into(), add, reply };
        apply_anonymously(&mut script, now, Operation::PutOptOut(put));
        assert!(script.ledger.has_opted_out(&phone), "{reply:?}");
    }
    assert_eq!(script.ledger.handled_replies().count(), 1);
}
