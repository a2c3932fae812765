//! A simulated clinic that publishes its schedule and quotas, opens more weeks, and manages its
//! appointments and waiting list. None of this enters the log until the feature level is raised.

use super::callers::Callers;
use super::people::somebody;
use crate::cluster::clock::START_SECONDS;
use crate::cluster::nation::{REMOTE, SLOT_CAPACITY};
use ledger::limits::WEEK_SECONDS;
use ledger::model::{
    Added, AgendaShape, Author, Horizon, Modality, Moment, Opening, Place, Quotas, Revision, Role,
    Session, Sessions, SlotId, Timetable,
};
use ledger::operations::{
    Attend, BookSeries, Exchange, JoinWaiting, LeaveWaiting, OfferPlace, PutSchedule, RollSchedule,
    SetModality,
};
use ledger::{Act, View};
use rand::Rng;
use rand::seq::{IndexedRandom, IteratorRandom};
use rand_chacha::ChaCha8Rng;
use std::ops::Range;
use std::sync::Arc;

/// The clinic's staff.
pub const CLINIC: Callers = Callers { client: 4_000, name: "clinic", pause_millis_max: 160, wish };

const SLOTS: u64 = 8;
const SLOT_SECONDS: u32 = 1_200;
const WEEKS_MAX: u64 = 6;

fn wish(view: &View, chance: &mut ChaCha8Rng) -> Option<(Author, Act)> {
    let (service, known) = (REMOTE, view.service(REMOTE)?);
    let version = known.timetable.0.as_ref().map_or(Revision::ZERO, |hours| hours.version);
    let open = known.timetable.0.as_ref().map_or(Moment::ZERO, |hours| hours.horizon.until);
    let weeks = open.seconds_since(start(0, 0)) / u64::from(WEEK_SECONDS);
    let horizon = |weeks| Horizon { until: start(weeks, 0), ..Horizon::default() };
    let booked = |chance: &mut ChaCha8Rng| view.live_of(known).choose(chance);
    let act = match chance.random_range(0..if version == Revision::ZERO { 1 } else { 14 }) {
        0 => {
            // Sometimes request fewer weeks than are already open, which must not open any week
            // twice.
            let least = if chance.random_ratio(1, 4) { 1 } else { weeks };
            let weeks = chance.random_range(1..=WEEKS_MAX / 2).max(least);
            let ((shapes, sessions), strands) = (hours(chance, 0..weeks), chance.random());
            let horizon = horizon(weeks);
            let timetable = Arc::new(Timetable { horizon, version, ..Timetable::default() });
            Act::PutSchedule(PutSchedule {
                service,
                timetable,
                shapes,
                sessions,
                practitioners: Added(None),
                strands,
            })
        }
        1 => {
            let next = weeks.min(WEEKS_MAX - 1);
            let ((shapes, sessions), horizon) = (hours(chance, next..next + 1), horizon(next + 1));
            Act::RollSchedule(RollSchedule {
                service,
                version,
                horizon,
                shapes,
                sessions,
                practitioners: Added(None),
            })
        }
        2..5 => {
            let all = (0..weeks).flat_map(|week| (0..SLOTS).map(move |slot| start(week, slot)));
            let starts = all.choose_multiple(chance, 2);
            let (person, best_effort) = (Some(somebody(chance)), chance.random());
            Act::BookSeries(BookSeries {
                service,
                person,
                starts,
                best_effort,
                practitioner: Added(None),
            })
        }
        5 | 6 => {
            let (person, earliest, latest) = (somebody(chance), Moment::ZERO, Moment::MAX);
            Act::JoinWaiting(JoinWaiting { service, person, earliest, latest })
        }
        7 | 8 => {
            let agenda = *known.agendas.iter().choose(chance)?;
            let (index, ..) =
                view.agenda(agenda)?.open(Moment::ZERO, Moment::MAX).choose(chance)?;
            let person = known.waiters().choose(chance)?.person;
            Act::OfferPlace(OfferPlace { place: Place::Slot(SlotId { agenda, index }), person })
        }
        9 => Act::LeaveWaiting(LeaveWaiting { service, person: known.waiters().first()?.person }),
        10 => Act::Attend(Attend { commitment: booked(chance)? }),
        11 => {
            let modality = *Modality::ALL.choose(chance)?;
            Act::SetModality(SetModality { commitment: booked(chance)?, modality })
        }
        _ => Act::Exchange(Exchange { one: booked(chance)?, other: booked(chance)? }),
    };
    Some((Author { principal: 4_000, role: Role::Facility }, act))
}

fn start(week: u64, slot: u64) -> Moment {
    let later = week * u64::from(WEEK_SECONDS) + slot * u64::from(SLOT_SECONDS);
    Moment::from_seconds(START_SECONDS + 72_000 + later)
}

/// Generates one session per week, usually complete and sometimes closed, with quotas on the first
/// slots.
fn hours(chance: &mut ChaCha8Rng, weeks: Range<u64>) -> (Vec<AgendaShape>, Added<Sessions>) {
    let [walk_in, desk, app, first_visit, follow_up] = [(); 5].map(|()| chance.random_range(0..2));
    let quotas = Quotas { walk_in, desk, app, first_visit, follow_up };
    let (mut slots, mut list) = (Vec::new(), Vec::new());
    for week in weeks {
        let sixths = *[0, 5, 6, 6, 6].choose(chance).expect("the array is not empty");
        for slot in (0..SLOTS).filter(|_| chance.random_ratio(sixths, 6)) {
            let (start, end) = (start(week, slot), start(week, slot + 1));
            slots.push(Opening { start, end, capacity: SLOT_CAPACITY });
        }
        let (from, until) = (start(week, 0), start(week, SLOTS));
        list.push(Session {
            from,
            until,
            step_seconds: SLOT_SECONDS,
            quotas,
            weekly: Added(None),
            practitioner: Added(None),
        });
    }
    (AgendaShape::of(slots), Added(Some(Sessions { list, overbooking: 0 })))
}
