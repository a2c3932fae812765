//! A simulated clinic that publishes its schedule and quotas, opens more weeks of slots, and
//! manages its appointments and waiting list.

use super::callers::CallerGroup;
use super::people::random_person;
use crate::cluster::clock::START_SECONDS;
use crate::cluster::country::{SLOT_CAPACITY, TELECONSULTATION_SERVICE};
use ledger::limits::WEEK_SECONDS;
use ledger::model::{
    AgendaShape, Author, Horizon, Modality, Moment, Place, PlannedSlot, Quotas, Revision, Role,
    Session, Sessions, SlotId, Timetable,
};
use ledger::operations::{
    Attend, BookSeries, Exchange, JoinWaiting, LeaveWaiting, OfferPlace, PutSchedule, RollSchedule,
    SetModality,
};
use ledger::{Operation, View};
use rand::RngExt;
use rand::seq::{IndexedRandom, IteratorRandom};
use rand_chacha::ChaCha8Rng;
use std::ops::Range;
use std::sync::Arc;

/// The simulated clients that act as the clinic's staff and send its scheduling operations.
pub const CLINIC_STAFF: CallerGroup =
    CallerGroup { client: 4_000, name: "clinic", pause_millis_max: 160, generate };

const SLOTS_PER_WEEK: u64 = 8;
const SLOT_SECONDS: u32 = 1_200;
const WEEKS_MAX: u64 = 6;

fn generate(view: &View, rng: &mut ChaCha8Rng) -> Option<(Author, Operation)> {
    let service = TELECONSULTATION_SERVICE;
    let record = view.service(TELECONSULTATION_SERVICE)?;
    let version = record.timetable.as_ref().map_or(Revision::ZERO, |hours| hours.version);
    let open = record.timetable.as_ref().map_or(Moment::ZERO, |hours| hours.horizon.until);
    let weeks = open.seconds_since(slot_start(0, 0)) / u64::from(WEEK_SECONDS);
    let horizon = |weeks| Horizon { until: slot_start(weeks, 0), ..Horizon::default() };
    let random_booking = |rng: &mut ChaCha8Rng| view.live_commitments_of(record).choose(rng);
    let operation = match rng.random_range(0..if version == Revision::ZERO { 1 } else { 14 }) {
        0 => {
            // Sometimes request fewer weeks than are already open, which must not open any week
            // twice.
            let min_weeks = if rng.random_ratio(1, 4) { 1 } else { weeks };
            let weeks = rng.random_range(1..=WEEKS_MAX / 2).max(min_weeks);
            let (shapes, sessions) = random_sessions(rng, 0..weeks);
            let allow_stranding = rng.random();
            let horizon = horizon(weeks);
            let timetable = Arc::new(Timetable { horizon, version, ..Timetable::default() });
            Operation::PutSchedule(PutSchedule {
                service,
                timetable,
                shapes,
                sessions,
                practitioners: None,
                allow_stranding,
            })
        }
        1 => {
            let next = weeks.min(WEEKS_MAX - 1);
            let (shapes, sessions) = random_sessions(rng, next..next + 1);
            let horizon = horizon(next + 1);
            Operation::RollSchedule(RollSchedule {
                service,
                version,
                horizon,
                shapes,
                sessions,
                practitioners: None,
            })
        }
        2..5 => random_series(rng, weeks),
        5 | 6 => {
            let person = random_person(rng);
            let earliest = Moment::ZERO;
            let latest = Moment::MAX;
            Operation::JoinWaiting(JoinWaiting {
                service,
                person,
                earliest,
                latest,
                hours: Default::default(),
            })
        }
        7 | 8 => {
            let agenda = *record.agendas.iter().choose(rng)?;
            let (index, ..) =
                view.agenda(agenda)?.available_slots(Moment::ZERO, Moment::MAX).choose(rng)?;
            let person = record.waiting_entries().choose(rng)?.person;
            Operation::OfferPlace(OfferPlace {
                place: Place::Slot(SlotId { agenda, index }),
                person,
            })
        }
        9 => Operation::LeaveWaiting(LeaveWaiting {
            service,
            person: record.waiting_entries().first()?.person,
        }),
        10 => Operation::Attend(Attend { commitment: random_booking(rng)? }),
        11 => {
            let modality = *Modality::ALL.choose(rng)?;
            Operation::SetModality(SetModality { commitment: random_booking(rng)?, modality })
        }
        _ => {
            Operation::Exchange(Exchange { one: random_booking(rng)?, other: random_booking(rng)? })
        }
    };
    Some((Author { principal: 4_000, role: Role::Facility }, operation))
}

/// Generates an operation that books a series of two random slots within the first `weeks` weeks.
fn random_series(rng: &mut ChaCha8Rng, weeks: u64) -> Operation {
    let all =
        (0..weeks).flat_map(|week| (0..SLOTS_PER_WEEK).map(move |slot| slot_start(week, slot)));
    let starts = all.sample(rng, 2);
    let person = Some(random_person(rng));
    let best_effort = rng.random();
    Operation::BookSeries(BookSeries {
        service: TELECONSULTATION_SERVICE,
        person,
        starts,
        best_effort,
        options: Default::default(),
        practitioner: None,
    })
}

fn slot_start(week: u64, slot: u64) -> Moment {
    let offset = week * u64::from(WEEK_SECONDS) + slot * u64::from(SLOT_SECONDS);
    Moment::from_seconds(START_SECONDS + 72_000 + offset)
}

/// Generates one consultation session for each of these weeks, with random quotas. Most sessions
/// have all their slots, some lack a few, and some have none.
fn random_sessions(
    rng: &mut ChaCha8Rng,
    weeks: Range<u64>,
) -> (Vec<AgendaShape>, Option<Sessions>) {
    let [walk_in, desk, app, first_visit, follow_up] = [(); 5].map(|()| rng.random_range(0..2));
    let quotas = Quotas { walk_in, desk, app, first_visit, follow_up };
    let mut slots = Vec::new();
    let mut list = Vec::new();
    for week in weeks {
        let sixths = *[0, 5, 6, 6, 6].choose(rng).expect("the array is not empty");
        for slot in (0..SLOTS_PER_WEEK).filter(|_| rng.random_ratio(sixths, 6)) {
            let start = slot_start(week, slot);
            let end = slot_start(week, slot + 1);
            slots.push(PlannedSlot { start, end, capacity: SLOT_CAPACITY });
        }
        let from = slot_start(week, 0);
        let until = slot_start(week, SLOTS_PER_WEEK);
        list.push(Session {
            from,
            until,
            step_seconds: SLOT_SECONDS,
            quotas,
            weekly: None,
            practitioner: None,
        });
    }
    let sessions = Sessions { list: list.into(), overbooking: 0 };
    (AgendaShape::from_planned_slots(slots), Some(sessions))
}
