//! After any sequence of changes, failed deliveries and crashes, a patient's last message states
//! the true time, place and modality.

use super::fake::{self as fake, Agenda, FACILITIES, FakeRoundIo, Fault, HOUR, SLOTS_A_DAY, Slot};
use crate::payload::Reminder;
use crate::round::DeliveryCounts;
use api::v1::{CommitmentStatus as Status, Modality};
use calendar::QuietHours;
use calendar::rfc3339;
use notifications::channels::DeliveryError;
use notifications::timing::parse_zone_or_default;
use rand::rngs::StdRng;
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use std::path::PathBuf;

const SEED_COUNT: u64 = 60;
/// Further seeds that have found a bug.
const REGRESSION_SEEDS: [u64; 1] = [271];
const STEPS_PER_RUN: usize = 120;
const PATIENT_COUNT: usize = 6;

/// The kinds of visit: each booking's agenda, and how many slots later than the first it is.
const VISIT_KINDS: [&[(Agenda, u32)]; 6] = [
    &[(Agenda::Clinic, 0)],
    &[(Agenda::OtherClinic, 0)],
    &[(Agenda::Clinic, 0), (Agenda::Clinic, 1)],
    &[(Agenda::Specialist, 0)],
    &[(Agenda::Specialist, 0), (Agenda::Room, 0)],
    &[(Agenda::EarlyRoom, 0), (Agenda::Specialist, 0)],
];

/// The true state of a visit, which the patient must end up knowing.
#[derive(Clone, Debug, PartialEq, Eq)]
enum VisitState {
    Cancelled,
    Closed { start: String },
    Booked { start: String, facility: String, modality: &'static str, from_home: bool },
}

struct Patient {
    person: u128,
    shape: usize,
    /// The bookings of the patient's newest visit.
    ids: Vec<u64>,
    /// The state of the visit when the patient last booked or changed it themselves.
    seen: VisitState,
}

struct World {
    fake: FakeRoundIo,
    rng: StdRng,
    patients: Vec<Patient>,
    /// The path of each outbox file, and the facility that it serves (`None` for all).
    outboxes: Vec<(PathBuf, Option<&'static str>)>,
    log: Vec<String>,
}

impl World {
    fn slots(&mut self, shape: usize) -> Vec<Slot> {
        let first = self.rng.random_range(0..2) * SLOTS_A_DAY + self.rng.random_range(0..3);
        VISIT_KINDS[shape].iter().map(|(agenda, later)| (*agenda, first + later)).collect()
    }

    fn book(&mut self, person: u128) -> Patient {
        let shape = self.rng.random_range(0..VISIT_KINDS.len());
        let slots = self.slots(shape);
        self.open(&slots);
        let ids = self.fake.book(person, &slots);
        Patient { person, shape, seen: self.actual_state(&ids), ids }
    }

    /// Reopens any of these slots that are closed, so that they can be booked.
    fn open(&mut self, slots: &[Slot]) {
        for slot in slots {
            if self.fake.closed.contains(slot) {
                self.fake.set_closed(*slot, false);
            }
        }
    }

    /// Makes one random change to a patient's visit.
    fn change(&mut self, index: usize) {
        let Patient { person, shape, ref ids, .. } = self.patients[index];
        let ids = ids.clone();
        let is_single = self.outboxes.len() == 1;
        let is_booked = self.fake.bookings[&ids[0]].status == Status::Booked;
        let action = self.rng.random_range(0..8);
        self.fake.by_citizen = action < 3 && is_booked && self.rng.random_bool(0.3);
        match action {
            // Book a new visit only if there is a single outbox, because separate outboxes cannot
            // order their messages about different visits.
            0..3 if !is_booked && is_single => self.patients[index] = self.book(person),
            _ if !is_booked => self.fake.set_status(&ids, Status::Booked),
            0 => self.fake.set_status(&ids, Status::Cancelled),
            1 | 2 => {
                let single = *[0, 1, 3].choose(&mut self.rng).expect("three shapes");
                let shape = if ids.len() == 1 && is_single { single } else { shape };
                let slots = self.slots(shape);
                let ends_first = self.rng.random();
                self.open(&slots);
                self.patients[index].ids = self.fake.transfer(&ids, &slots, ends_first);
                self.patients[index].shape = shape;
            }
            3 | 4 if let Some(specialist) = self.fake.participants(ids[0]).first() => {
                let all = [Modality::Video, Modality::Telephone, Modality::InPerson];
                self.fake.set_modality(*specialist, all[self.rng.random_range(0..3)]);
            }
            _ => {
                let slot = self.fake.bookings
                    [ids.choose(&mut self.rng).expect("a visit has at least one booking")]
                .slot;
                self.fake.set_closed(slot, !self.fake.closed.contains(&slot));
            }
        }
        let truth = self.actual_state(&self.patients[index].ids);
        let revision = self.fake.revision;
        let citizen = self.fake.by_citizen;
        let ids = &self.patients[index].ids;
        self.log.push(format!("r{revision} person {person} citizen {citizen} {ids:?} {truth:?}"));
        if std::mem::take(&mut self.fake.by_citizen) {
            self.patients[index].seen = truth;
        }
    }

    /// Runs a round of one outbox, in which deliveries fail at random.
    fn unreliable_round(&mut self) {
        let deferred = DeliveryError::Deferred { detail: String::new(), misconfigured: false };
        let faults = [
            Fault::Fails(deferred),
            Fault::Fails(fake::unavailable_error(true, None)),
            Fault::TimesOut,
            Fault::Crashes,
        ];
        let mut generate = |_| faults.get(self.rng.random_range(0..12)).cloned();
        self.fake.faults.replace((0..2 * PATIENT_COUNT).map(&mut generate).collect());
        let outbox = self.rng.random_range(0..self.outboxes.len());
        self.round(outbox);
        self.fake.faults.take();
    }

    fn round(&mut self, outbox: usize) -> Option<DeliveryCounts> {
        let (file, facility) = &self.outboxes[outbox];
        let counts = self.fake.remind(file, *facility, QuietHours::default());
        self.log.push(format!("outbox {outbox}: {counts:?} {:?}", self.fake.requests.take()));
        counts
    }

    /// Advances the clock past every backoff and delivers all pending messages. Then checks that
    /// each patient's last message matches the true state of their visit.
    fn check(&mut self, seed: u64) {
        self.fake.now += HOUR;
        for outbox in 0..self.outboxes.len() {
            assert_eq!(self.round(outbox).map(|counts| counts.unsent), Some(0), "seed {seed}");
            let again = self.round(outbox);
            assert_eq!(
                again,
                Some(DeliveryCounts::default()),
                "seed {seed}\n{}",
                self.log.join("\n")
            );
        }
        for Patient { person, ids, seen, .. } in &self.patients {
            let last = self.fake.last_message(*person);
            let believed = last.as_ref().map_or(seen.clone(), reported_state);
            let context =
                || format!("seed {seed}, person {person}, {last:?}\n{}", self.log.join("\n"));
            assert_eq!(believed, self.actual_state(ids), "{}", context());
        }
    }

    fn actual_state(&self, ids: &[u64]) -> VisitState {
        let first = &self.fake.bookings[&ids[0]];
        let participants = self.fake.participants(ids[0]);
        let specialist = participants.first().map(|id| &self.fake.bookings[id]);
        let has_room = participants.len() > 1;
        let (modality, from_home, at_room) = match specialist.map(|booking| booking.modality) {
            Some(Modality::Video) => ("video", !has_room, has_room),
            Some(Modality::Telephone) => ("telephone", true, has_room),
            _ => ("in_person", false, false),
        };
        let slot = specialist.unwrap_or(first).slot;
        let [facility, time_zone, _] =
            if at_room { FACILITIES[1] } else { fake::slot_facility(slot) };
        let start =
            rfc3339::format_local(fake::slot_start_of(slot), parse_zone_or_default(time_zone));
        if first.status == Status::Cancelled {
            VisitState::Cancelled
        } else if ids.iter().any(|id| self.fake.has_closed_slot(*id)) {
            VisitState::Closed { start }
        } else {
            VisitState::Booked { start, facility: facility.into(), modality, from_home }
        }
    }
}

/// Returns the state that a message reports, and checks that its text agrees with its fields.
fn reported_state(message: &Reminder) -> VisitState {
    let start = message.start_time.clone();
    let text = &message.text_en;
    if message.kind == "cancelled" {
        assert!(text.contains("was cancelled"), "{text}");
        return VisitState::Cancelled;
    }
    assert!(text.contains(&format!("{} at {}", &start[..10], &start[11..16])), "{message:?}");
    if message.kind == "closed" {
        return VisitState::Closed { start };
    }
    let facility = message.facility.clone();
    let from_home = message.from_home;
    let modality = message.modality.unwrap_or_default();
    assert_eq!(text.contains("video call"), modality == "video", "{message:?}");
    assert_eq!(text.contains("telephone call"), modality == "telephone", "{message:?}");
    assert_eq!(text.contains("Place: Reforma 12."), !from_home, "{message:?}");
    assert_eq!(text.contains("do not go"), from_home, "{message:?}");
    assert!(
        FACILITIES.iter().any(|entry| entry[0] == facility && text.contains(entry[2])),
        "{text}"
    );
    VisitState::Booked { start, facility, modality, from_home }
}

/// Runs random histories with one outbox for each of these facilities, and returns the kinds of
/// message that patients received.
fn simulate(facilities: &[Option<&'static str>]) -> Vec<&'static str> {
    let mut kinds = std::collections::BTreeSet::new();
    for seed in (0..SEED_COUNT).chain(REGRESSION_SEEDS) {
        let folder = tempfile::tempdir().expect("a temporary directory");
        let outboxes = facilities
            .iter()
            .enumerate()
            .map(|(index, facility)| (folder.path().join(index.to_string()), *facility));
        let mut world = World {
            // Choose the start so that some runs pass the time of the first reminder, but none
            // reaches the first slot.
            fake: FakeRoundIo::new(40 + seed % 60),
            rng: StdRng::seed_from_u64(seed),
            patients: Vec::new(),
            outboxes: outboxes.collect(),
            log: Vec::new(),
        };
        world.patients = (1..=PATIENT_COUNT as u128).map(|person| world.book(person)).collect();
        for _ in 0..STEPS_PER_RUN {
            let patient = world.rng.random_range(0..PATIENT_COUNT);
            match world.rng.random_range(0..20) {
                0 => world.check(seed),
                1..3 => world.fake.now += world.rng.random_range(1..HOUR / 2),
                3..7 => world.unreliable_round(),
                _ => world.change(patient),
            }
        }
        world.check(seed);
        kinds.extend(world.fake.inbox.borrow().iter().map(|message| message.kind));
    }
    Vec::from_iter(kinds)
}

#[test]
#[ignore = "suite: stress"]
fn last_message_matches_booking_after_any_changes() {
    assert_eq!(simulate(&[None]), ["booked", "cancelled", "closed", "moved", "reminder", "stands"]);
}

#[test]
#[ignore = "suite: stress"]
fn last_message_matches_booking_with_per_facility_outboxes() {
    let kinds = simulate(&FACILITIES.map(|facility| Some(facility[0])));
    assert_eq!(kinds, ["cancelled", "closed", "moved", "reminder", "stands"]);
}
