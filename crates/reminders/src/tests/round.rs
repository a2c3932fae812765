//! Tests of which messages a round sends and when it retries them.

use super::fake::Agenda::*;
use super::fake::{FACILITIES, FIRST_SLOT_START, FakeRoundIo, Fault, HOUR, unavailable_error};
use crate::outbox::Outbox;
use crate::round::DeliveryCounts;
use api::v1::{CommitmentStatus as Status, Modality};
use calendar::QuietHours;
use errors::LocalError;
use ledger::model::Clues;
use notifications::channels::DeliveryError;
use std::path::PathBuf;

struct Fixture {
    fake: FakeRoundIo,
    file: PathBuf,
    quiet: QuietHours,
    _folder: tempfile::TempDir,
}

impl Fixture {
    /// Creates a test whose clock is `hours` before the first slot, with an outbox that has already
    /// read the journal.
    fn new(hours: u64) -> Self {
        let folder = tempfile::tempdir().expect("a temporary directory");
        let fake = FakeRoundIo::new(hours);
        let file = folder.path().join("outbox");
        let test = Self { fake, file, quiet: QuietHours::default(), _folder: folder };
        test.round();
        test
    }

    fn run_round_counts(&self) -> Option<DeliveryCounts> {
        self.fake.remind(&self.file, None, self.quiet)
    }

    /// Runs a round of reminders and returns the ID of each message that it tried to deliver.
    fn round(&self) -> Vec<String> {
        self.run_round_counts();
        self.fake.requests.take()
    }

    fn round_at(&mut self, hours: u64) -> Vec<String> {
        self.fake.now = FIRST_SLOT_START - hours * HOUR;
        self.round()
    }

    fn round_after(&mut self, seconds: u64) -> Vec<String> {
        self.fake.now += seconds;
        self.round()
    }

    fn inject_failures(&self, failures: impl IntoIterator<Item = DeliveryError>) {
        self.fake.faults.replace(failures.into_iter().map(Fault::Fails).map(Some).collect());
    }

    #[track_caller]
    fn assert_last(&self, expected: &str) {
        let text = self.fake.inbox.borrow().last().expect("a message").text_es.clone();
        assert!(text.starts_with(expected), "{text}");
    }
}

const NO_MESSAGES: [&str; 0] = [];

#[test]
fn each_reminder_is_sent_once() {
    let mut test = Fixture::new(100);
    test.fake.book(1, &[(Clinic, 0)]);
    assert_eq!(test.round_at(49), NO_MESSAGES);
    assert_eq!(test.round_at(48), ["1-48"]);
    test.assert_last(
        "Tienes cita el 15/01/2027 a las 09:00 (folio 1). Lugar: Reforma 12. Faltar le cuesta \
         850 pesos al sistema de salud. Para confirmar o cancelar, llama al 9515550100.",
    );
    assert_eq!(test.round_at(47), NO_MESSAGES);
    assert_eq!(test.round_at(2), ["1-3"]);
    assert_eq!(test.round_at(0), NO_MESSAGES);
    assert!(Outbox::open(&test.file, None).expect("it was saved").stored.appointments.is_empty());
}

#[test]
fn second_closure_has_a_new_id() {
    let mut test = Fixture::new(100);
    test.fake.book(1, &[(Clinic, 0)]);
    for (closed, id) in [(true, "1-closed-2"), (false, "1-stands-3"), (true, "1-closed-4")] {
        test.fake.set_closed((Clinic, 0), closed);
        assert_eq!(test.round(), [id]);
    }
    assert_eq!(test.round_at(48), ["1-48-closed"]);
}

#[test]
fn change_undone_between_rounds_sends_nothing() {
    let mut test = Fixture::new(100);
    let ids = test.fake.book(1, &[(Clinic, 0)]);
    [true, false].into_iter().for_each(|closed| test.fake.set_closed((Clinic, 0), closed));
    [Status::Cancelled, Status::Booked].into_iter().for_each(|to| test.fake.set_status(&ids, to));
    assert_eq!(test.round(), NO_MESSAGES);
}

#[test]
fn remote_visit_and_modality_changes_are_announced() {
    let mut test = Fixture::new(40);
    test.fake.book(1, &[(Specialist, 0)]);
    test.round();
    test.assert_last(
        "Tienes cita el 15/01/2027 a las 09:00, hora de la Ciudad de México (folio 1). Es por \
         videollamada: no",
    );
    for (modality, how) in [(Modality::InPerson, "presencial"), (Modality::Telephone, "por tel")] {
        test.fake.set_modality(1, modality);
        assert_eq!(test.round().len(), 1);
        let when = "15/01/2027 a las 09:00, hora de la Ciudad de México (folio 1)";
        test.assert_last(&format!("Tu cita del {when} cambió de modalidad. Es {how}"));
    }
}

#[test]
fn teleconsultation_is_one_visit_at_the_specialists_time() {
    let mut test = Fixture::new(100);
    test.fake.book(1, &[(EarlyRoom, 0), (Specialist, 0)]);
    assert_eq!(test.round_at(49), NO_MESSAGES);
    assert_eq!(test.round_at(48), ["1-48"]);
    test.assert_last(
        "Tienes cita el 15/01/2027 a las 07:00, hora de Tijuana (folio 1). Es por videollamada \
         desde tu unidad",
    );
}

#[test]
fn outboxes_of_both_participants_use_the_same_ids() {
    let mut test = Fixture::new(40);
    let both = |test: &Fixture| {
        for (index, [facility, ..]) in FACILITIES.into_iter().enumerate() {
            let file = test.file.with_extension(index.to_string());
            test.fake.remind(&file, Some(facility), test.quiet);
        }
        test.fake.requests.take()
    };
    let ids = test.fake.book(1, &[(Specialist, 0), (Room, 0)]);
    assert_eq!(both(&test), ["1-48", "1-48"]);
    test.fake.set_status(&ids, Status::Cancelled);
    assert_eq!(both(&test), ["1-cancelled-2", "1-cancelled-2"]);
}

#[test]
fn booking_after_a_cancellation_is_announced_last() {
    let mut test = Fixture::new(400);
    let ids = test.fake.book(1, &[(Clinic, 4)]);
    test.fake.set_status(&ids, Status::Cancelled);
    test.fake.book(1, &[(Clinic, 0)]);
    test.fake.book(2, &[(Clinic, 1)]);
    assert_eq!(test.round(), ["1-cancelled-2", "2-booked-3"]);
    test.assert_last("Tienes una cita nueva el 15/01/2027 a las 09:00 (folio 2).");
}

#[test]
fn booking_made_before_the_cancellation_is_confirmed_last() {
    let mut test = Fixture::new(400);
    let ids = test.fake.book(1, &[(Clinic, 0)]);
    test.fake.book(1, &[(Clinic, 4)]);
    assert_eq!(test.round(), NO_MESSAGES);
    test.fake.set_status(&ids, Status::Cancelled);
    assert_eq!(test.round(), ["1-cancelled-3", "2-stands-3"]);
}

#[test]
fn offer_that_replaces_a_booking_is_announced_last() {
    let mut test = Fixture::new(400);
    let later = test.fake.book(1, &[(Clinic, 8)])[0];
    let offer = test.fake.offer(1, (Clinic, 0));
    assert_eq!(test.round(), ["2-offer"]);
    test.fake.accept(offer, later);
    assert_eq!(test.round(), ["1-gone-3", "2-booked-3"]);
}

#[test]
fn series_cancellation_and_undo_are_sent_per_visit() {
    let mut test = Fixture::new(400);
    let ids = [0, 4].map(|index| test.fake.book(1, &[(Clinic, index)])[0]);
    test.fake.set_status(&ids, Status::Cancelled);
    assert_eq!(test.round_after(HOUR), ["1-cancelled-3", "2-cancelled-3"]);
    test.fake.set_status(&ids, Status::Booked);
    assert_eq!(test.round(), ["1-stands-4", "2-stands-4"]);
}

#[test]
fn adjacent_slots_are_one_visit_even_if_booked_separately() {
    let mut test = Fixture::new(100);
    for (person, index) in [(1, 1), (1, 0), (1, 3), (2, 2)] {
        test.fake.book(person, &[(Clinic, index)]);
    }
    assert_eq!(test.round_at(48), ["2-48"]);
    assert_eq!(test.round_at(46), ["4-48", "3-48"]);
    test.fake.set_status(&[1], Status::Cancelled);
    assert_eq!(test.round(), NO_MESSAGES, "the visit still starts at 09:00");
}

#[test]
fn cancelling_first_slot_announces_the_later_start() {
    let mut test = Fixture::new(40);
    test.fake.book(1, &[(Clinic, 0), (Clinic, 1)]);
    assert_eq!(test.round(), ["1-48"]);
    test.fake.set_status(&[1], Status::Cancelled);
    assert_eq!(test.round(), ["1-cancelled-2", "2-moved-2"]);
    test.assert_last("Tu cita cambió: ahora es el 15/01/2027 a las 09:30 (folio 2).");
}

#[test]
fn two_slot_visit_gets_one_message_per_change() {
    let mut test = Fixture::new(400);
    let ids = test.fake.book(1, &[(Clinic, 0), (Clinic, 1)]);
    let ids = test.fake.transfer(&ids, &[(OtherClinic, 4), (OtherClinic, 5)], true);
    assert_eq!(test.round(), ["3-moved-2"]);
    test.assert_last("Tu cita pasó a otra unidad: ahora es el 16/01/2027 a las 07:00 (folio 3).");
    test.fake.set_status(&ids, Status::Cancelled);
    assert_eq!(test.round_after(HOUR), ["3-cancelled-3"]);
}

#[test]
fn patients_own_change_only_corrects_a_sent_message() {
    let mut test = Fixture::new(100);
    test.fake.by_citizen = true;
    let ids = test.fake.book(1, &[(Clinic, 1)]);
    let ids = test.fake.transfer(&ids, &[(Clinic, 0)], false);
    assert_eq!(test.round(), NO_MESSAGES);
    assert_eq!(test.round_at(48), ["2-48"]);
    test.fake.set_status(&ids, Status::Cancelled);
    assert_eq!(test.round(), ["2-cancelled-3"]);
}

#[test]
fn move_between_facilities_is_announced_by_both() {
    let mut test = Fixture::new(400);
    let ids = test.fake.book(1, &[(Clinic, 0)]);
    test.fake.transfer(&ids, &[(OtherClinic, 0)], false);
    for (index, [facility, ..]) in FACILITIES.into_iter().enumerate() {
        test.fake.remind(&test.file.with_extension(index.to_string()), Some(facility), test.quiet);
    }
    assert_eq!(test.fake.requests.take(), ["1-gone-2", "2-moved-2"]);
    test.assert_last("Tu cita pasó a otra unidad");
}

#[test]
fn move_to_a_past_time_withdraws_the_later_time() {
    let mut test = Fixture::new(1);
    let ids = test.fake.book(1, &[(Clinic, 8)]);
    test.fake.transfer(&ids, &[(Clinic, 0)], false);
    assert_eq!(test.round_after(2 * HOUR), ["2-gone-2"]);
    test.assert_last("Tu cita del 17/01/2027 a las 09:00 (folio 1) se cambió.");
}

#[test]
fn change_of_time_zone_is_announced() {
    let mut test = Fixture::new(400);
    test.fake.book(1, &[(Clinic, 0)]);
    for (zone, time) in [("America/Cancun", "10:00"), ("America/Merida", "09:00")] {
        test.round();
        test.fake.set_zone(zone);
        assert_eq!(test.round().len(), 1);
        test.assert_last(&format!("Tu cita cambió: ahora es el 15/01/2027 a las {time}"));
    }
}

#[test]
fn offer_is_announced_again_after_its_slot_reopens() {
    let mut test = Fixture::new(400);
    let id = test.fake.offer(1, (Clinic, 0));
    assert_eq!(test.round(), ["1-offer"]);
    for (closed, id) in [(true, "1-closed-2"), (false, "1-offer-3")] {
        test.fake.set_closed((Clinic, 0), closed);
        assert_eq!(test.round(), [id]);
    }
    test.fake.set_status(&[id], Status::Booked);
    assert_eq!(test.round(), ["1-booked-4"]);
    assert_eq!(test.round_at(48), ["1-48"]);
}

#[test]
fn withdrawn_offer_is_announced_unless_declined() {
    for (by_citizen, expected) in [(false, &["1-closed-2"][..]), (true, &[])] {
        let mut test = Fixture::new(400);
        let id = test.fake.offer(1, (Clinic, 0));
        assert_eq!(test.round(), ["1-offer"]);
        test.fake.by_citizen = by_citizen;
        test.fake.set_status(&[id], Status::Released);
        assert_eq!(test.round(), expected);
        assert_eq!(test.round_at(48), NO_MESSAGES);
    }
}

#[test]
fn expired_offer_is_announced() {
    let mut test = Fixture::new(400);
    let id = test.fake.offer(1, (Clinic, 0));
    assert_eq!(test.round(), ["1-offer"]);
    test.fake.set_status(&[id], Status::Expired);
    assert_eq!(test.round(), ["1-closed-2"]);
}

#[test]
fn death_sends_no_cancellation_until_it_is_undone() {
    let mut test = Fixture::new(40);
    test.fake.book(1, &[(Clinic, 0)]);
    assert_eq!(test.round(), ["1-48"]);
    test.fake.record_death(1);
    assert_eq!(test.round(), NO_MESSAGES);
    test.fake.undo_death(1);
    assert_eq!(test.round(), ["1-cancelled-3"]);
}

#[test]
fn change_notice_waits_for_quiet_hours_to_end() {
    let mut test = Fixture::new(106);
    test.quiet = input::values::parse_quiet_hours("21:00-8:00").expect("valid hours");
    let ids = test.fake.book(1, &[(Clinic, 0)]);
    test.fake.set_status(&ids, Status::Cancelled);
    assert_eq!(test.round(), NO_MESSAGES);
    assert_eq!(test.round_at(97), ["1-cancelled-2"]);
}

#[test]
fn closure_delivered_before_a_crash_is_withdrawn() {
    let mut test = Fixture::new(400);
    test.fake.book(1, &[(Clinic, 0)]);
    test.fake.set_closed((Clinic, 0), true);
    test.fake.faults.replace([Some(Fault::Crashes), Some(Fault::Crashes)].into());
    assert_eq!([test.round(), test.round()], [["1-closed-2"]; 2], "a retry has the same id");
    test.fake.set_closed((Clinic, 0), false);
    assert_eq!(test.round(), ["1-stands-3"]);
}

#[test]
fn lost_outbox_retracts_a_possibly_sent_closure() {
    let mut test = Fixture::new(400);
    test.fake.book(1, &[(Clinic, 0)]);
    test.fake.set_closed((Clinic, 0), true);
    test.round();
    std::fs::remove_file(&test.file).expect("it was saved");
    test.fake.set_closed((Clinic, 0), false);
    assert_eq!(test.round(), ["1-stands-3"]);
}

#[test]
fn rejected_message_is_not_retried_but_next_is_sent() {
    let mut test = Fixture::new(40);
    test.fake.book(1, &[(Clinic, 0)]);
    test.fake.book(2, &[(Clinic, 1)]);
    let person = uuid::Uuid::from_u128(1);
    test.inject_failures([DeliveryError::Rejected {
        detail: format!("SMTP 550 no user {person}"),
    }]);
    assert_eq!(test.run_round_counts(), Some(DeliveryCounts { sent: 1, unsent: 1 }));
    let warning =
        "reminder 1-48 was not delivered (SMTP 550 no user {person}); it will not be retried";
    assert_eq!(test.fake.warnings.take(), [warning]);
    assert_eq!(test.round_at(10), ["1-48", "2-48"], "the two requests of the first round");
    assert_eq!(test.round_at(3), ["1-3"]);
}

#[test]
fn deferred_message_does_not_delay_other_patients() {
    let mut test = Fixture::new(40);
    test.fake.book(1, &[(Clinic, 0)]);
    test.inject_failures(vec![
        DeliveryError::Deferred {
            detail: String::new(),
            misconfigured: false
        };
        3
    ]);
    let requests = [0, 0, 59, 1, 119].map(|seconds| test.round_after(seconds).len());
    assert_eq!(requests, [1, 1, 0, 1, 0]);
    test.fake.book(2, &[(Clinic, 1)]);
    assert_eq!([test.round(), test.round_after(1)], [["2-48"], ["1-48"]]);
}

#[test]
fn retry_after_pauses_the_channel() {
    let mut test = Fixture::new(40);
    (1..=2).for_each(|person| drop(test.fake.book(person, &[(Clinic, 0)])));
    test.inject_failures([unavailable_error(false, Some(500))]);
    assert_eq!([0, 499, 1].map(|seconds| test.round_after(seconds).len()), [1, 0, 2]);
}

#[test]
fn delayed_change_notice_keeps_its_id() {
    let mut test = Fixture::new(400);
    (1..=2).for_each(|person| drop(test.fake.book(person, &[(Clinic, 0)])));
    test.fake.set_closed((Clinic, 0), true);
    test.inject_failures([unavailable_error(false, None)]);
    assert_eq!(test.round(), ["1-closed-3"]);
    assert_eq!(test.round(), ["2-closed-3", "1-closed-3"]);
}

#[test]
fn many_deferrals_stop_the_round() {
    let mut test = Fixture::new(40);
    (1..=20).for_each(|person| drop(test.fake.book(person, &[(Clinic, 0)])));
    test.inject_failures(vec![
        DeliveryError::Deferred {
            detail: String::new(),
            misconfigured: false
        };
        10
    ]);
    assert_eq!([0, 0, 0, 60].map(|seconds| test.round_after(seconds).len()), [5, 5, 0, 20]);
}

#[test]
fn bad_password_holds_messages_until_secret_changes() {
    let mut test = Fixture::new(40);
    (1..=3).for_each(|person| drop(test.fake.book(person, &[(Clinic, 0)])));
    test.inject_failures(vec![unavailable_error(true, None); 2]);
    assert_eq!([0, 899, 1, 60].map(|seconds| test.round_after(seconds).len()), [1, 0, 1, 0]);
    assert_eq!(test.run_round_counts(), Some(DeliveryCounts { sent: 0, unsent: 3 }));
    let mut outbox = Outbox::open(&test.file, None).expect("it was saved");
    outbox.set_channel_hash(7);
    outbox.save().expect("it is writable");
    drop(outbox);
    assert_eq!(test.run_round_counts(), Some(DeliveryCounts { sent: 3, unsent: 0 }));
}

#[test]
fn legacy_outbox_resends_nothing_and_keeps_pending() {
    let mut test = Fixture::new(40);
    let slots = [(1, 0), (1, 1), (2, 2), (3, 3)];
    slots.into_iter().for_each(|(person, index)| drop(test.fake.book(person, &[(Clinic, index)])));
    test.fake.set_closed((Clinic, 2), true);
    test.fake.transfer(&[4], &[(Clinic, 4)], false);
    let entry = |id: u64, offset: u64, known: &str, rest: &str| {
        format!(
            r#""{id}":{{"start":{},"zone":"America/Mexico_City","booked":true,"slot":"0-{}",
            "facility":"facilities/OCIMB000011","known":"2027-01-{known}:00-06:00",
            "ended":false,{rest}}}"#,
            FIRST_SLOT_START + offset,
            id - 1,
        )
    };
    let sent = r#""sent":48,"news":false,"moved_from":null,"left":null,"closed":"#;
    let moved = r#""sent":null,"news":true,"moved_from":"2027-01-15T10:30:00-06:00",
        "left":"facilities/OCIMB000011","closed":false"#;
    let entries = [
        entry(1, 0, "15T09:00", &format!("{sent}false")),
        entry(2, 1_800, "15T09:30", &format!("{sent}false")),
        entry(3, HOUR, "15T10:00", &format!("{sent}true")),
        entry(5, 24 * HOUR, "16T09:00", moved),
    ];
    let text = format!(r#"{{"facility":"","next":7,"appointments":{{{}}}}}"#, entries.join(","));
    std::fs::write(&test.file, text).expect("it is writable");
    assert_eq!(test.round(), ["5-moved-6"]);
    test.assert_last("Tu cita cambió: ahora es el 16/01/2027 a las 09:00 (folio 5).");
    test.fake.set_closed((Clinic, 2), false);
    assert_eq!(test.round(), ["3-stands-7"]);
    assert_eq!(test.round_at(1), ["1-3", "3-3", "5-48"]);
}

#[test]
fn outbox_of_the_first_release_resends_nothing() {
    let mut test = Fixture::new(40);
    test.fake.book(1, &[(Clinic, 0)]);
    let text = r#"{"facility":"","next":2,"appointments":{"1":{"start":1800025200,
        "zone":"America/Mexico_City","booked":true,"sent":48,"slot":"0-0","news":false}}}"#;
    std::fs::write(&test.file, text).expect("it is writable");
    assert_eq!(test.round(), NO_MESSAGES);
    assert_eq!(test.round_at(2), ["1-3"]);
}

#[test]
fn outbox_belongs_to_one_process_and_one_facility() {
    let test = Fixture::new(40);
    let outbox = Outbox::open(&test.file, None).expect("it was saved");
    assert!(matches!(Outbox::open(&test.file, None), Err(LocalError::ImpossibleAction { .. })));
    drop(outbox);
    let other = Outbox::open(&test.file, Clues::parse("OCIMB000011").ok());
    assert!(matches!(other, Err(LocalError::InvalidFile { .. })));
}
