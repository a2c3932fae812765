//! Parses the commands for clinics in test tables. Slots are given by their start hours: `hours
//! SERVICE 1 2 3`. `staff=7,8` gives these hours to each of the practitioners 7 and 8.

use super::{START_SECONDS, Script, number};
use crate::Operation;
use crate::model::*;
use crate::operations::*;
use alloc::collections::BTreeMap;
use alloc::sync::Arc;
use alloc::vec::Vec;

const fn hour(hour: u64) -> Moment {
    Moment::from_seconds(START_SECONDS + 3_600 * hour)
}

pub fn operation(
    script: &Script,
    words: &[&str],
    options: &BTreeMap<&str, &str>,
) -> Option<Operation> {
    let person = options.get("person").map(|text| super::people::person(text));
    let facility = || Some(script.ledger.service(script.service(words[1]))?.facility);
    let bookings = |name: &str| {
        let ids = options.get(name).into_iter().flat_map(|list| list.split(','));
        ids.map(|id| CommitmentId(number(id))).collect()
    };
    match words[0] {
        "attend" => {
            return Some(Operation::Attend(Attend { commitment: CommitmentId(number(words[1])) }));
        }
        "modality" => {
            let named = |item: &Modality| alloc::format!("{item:?}") == words[2];
            let modality = Modality::ALL.into_iter().find(named)?;
            let commitment = CommitmentId(number(words[1]));
            return Some(Operation::SetModality(SetModality { commitment, modality }));
        }
        "cancel-series" => {
            let commitment = CommitmentId(number(words[1]));
            return Some(Operation::CancelSeries(CancelSeries { commitment }));
        }
        "move-series" => {
            let place = script.place(words[2]);
            let commitment = CommitmentId(number(words[1]));
            return Some(Operation::TransferSeries(TransferSeries { commitment, place }));
        }
        "cancel-pending" => {
            let series = CommitmentId(number(words[1]));
            let start = words.get(2).map(|word| hour(number(word)));
            return Some(Operation::CancelPendingVisits(CancelPendingVisits { series, start }));
        }
        "consult" => {
            let named = |step: &ConsultationStep| alloc::format!("{step:?}") == words[2];
            let step = ConsultationStep::ALL.into_iter().find(named)?;
            let commitment = CommitmentId(number(words[1]));
            return Some(Operation::SetConsultation(SetConsultation { commitment, step }));
        }
        "close-day" => {
            return Some(Operation::CloseDay(CloseDay {
                facility: facility()?,
                attended: bookings("came"),
                missed: bookings("missed"),
                undo: options.contains_key("undo"),
            }));
        }
        "messages" => {
            return Some(Operation::SetVisitMessages(SetVisitMessages {
                facility: facility()?,
                commitments: bookings("of"),
                import: options.get("import").map(|text| number(text) as u32),
                enabled: !options.contains_key("off"),
            }));
        }
        "offer-place" => {
            return Some(Operation::OfferPlace(OfferPlace {
                place: script.place(words[1]),
                person: person?,
            }));
        }
        _ => {}
    }
    service_operation(script, words, options)
}

/// Parses a verb whose first argument is a service. Returns `None` for any other verb.
fn service_operation(
    script: &Script,
    words: &[&str],
    options: &BTreeMap<&str, &str>,
) -> Option<Operation> {
    let option = |name: &str, default: u64| options.get(name).map_or(default, |n| number(n));
    let person = options.get("person").map(|text| super::people::person(text));
    let staff: Vec<u32> = options
        .get("staff")
        .into_iter()
        .flat_map(|list| list.split(','))
        .map(|item| number(item) as u32)
        .collect();
    let service = script.service(words[1]);
    let starts = words[2..].iter().map(|word| hour(number(word)));
    let shapes = || {
        let length = option("length", 3_600);
        let capacity = option("cap", 1) as u8;
        let slots = starts.clone().map(|start| PlannedSlot {
            start,
            end: start.plus_seconds(length),
            capacity,
        });
        // Group the slots by day, so that each day gets its own agenda shapes.
        let slots: Vec<_> = slots.collect();
        let days = slots.chunk_by(|item, next| next.start < item.start.plus_seconds(86_400));
        days.flat_map(|day| AgendaShape::from_planned_slots(day.iter().copied()))
            .collect::<Vec<_>>()
    };
    let existing = script.ledger.service(service).and_then(|existing| existing.timetable.as_ref());
    let version = Revision(option("version", existing.map_or(0, |existing| existing.version.0)));
    let until = hour(option("until", 24));
    let next = hour(option("next", 1));
    let horizon = Horizon { until, next, ..Horizon::default() };
    let schedule = Schedule { horizon_days: option("horizon", 0) as u16, ..Schedule::default() };
    let rows = shapes();
    let sessions = options.get("quotas").map(|digits| Sessions {
        list: sessions(&rows, digits, staff.first().copied()).into(),
        overbooking: option("overbook", 0) as u8,
    });
    let numbers = staff.iter().flat_map(|item| rows.iter().map(|_| *item)).collect();
    let practitioners = (!staff.is_empty()).then_some(Practitioners { numbers });
    let shapes = rows.repeat(staff.len().max(1));
    Some(match words[0] {
        "hours" => Operation::PutSchedule(PutSchedule {
            service,
            timetable: Arc::new(Timetable { schedule, horizon, version, ..Timetable::default() }),
            shapes,
            practitioners,
            sessions,
            allow_stranding: options.contains_key("strand"),
        }),
        "roll" => Operation::RollSchedule(RollSchedule {
            service,
            version,
            horizon,
            shapes,
            practitioners,
            sessions,
        }),
        "join-list" => Operation::JoinWaiting(JoinWaiting {
            service,
            person: person?,
            earliest: starts.min().unwrap_or(Moment::ZERO),
            latest: until,
            hours: options
                .contains_key("days")
                .then(|| waiting_hours(option("days", 0) as u8, option("after", 0) as u16)),
        }),
        "leave-list" => Operation::LeaveWaiting(LeaveWaiting { service, person: person? }),
        "series" => Operation::BookSeries(BookSeries {
            service,
            person,
            starts: starts.collect(),
            best_effort: options.contains_key("some"),
            options: options.contains_key("later").then(|| SeriesOptions {
                book_later: true,
                silent: options.contains_key("silent"),
                reject_second_visit: options.contains_key("only-visit"),
            }),
            practitioner: staff.first().copied(),
        }),
        _ => return None,
    })
}

/// Builds one session for each shape in `rows`. `digits` (as in `quotas=10200`) gives the walk-in,
/// desk, app, first-visit and follow-up quotas, in that order. The sessions belong to
/// `practitioner`.
fn sessions(rows: &[AgendaShape], digits: &str, practitioner: Option<u32>) -> Vec<Session> {
    let [walk_in, desk, app, first_visit, follow_up] =
        core::array::from_fn(|at| number(&digits[at..=at]) as u16);
    let session = |of: &AgendaShape| Session {
        from: of.start,
        until: of.end(),
        step_seconds: of.step_seconds,
        quotas: Quotas { walk_in, desk, app, first_visit, follow_up },
        weekly: None,
        practitioner,
    };
    rows.iter().map(session).collect()
}

/// Returns hours in Mexico City that last from `from_hour` until midnight.
fn waiting_hours(weekdays: u8, from_hour: u16) -> Arc<WaitingHours> {
    let offsets = [Offset { from: Moment::ZERO, seconds: -6 * 3_600 }].into();
    Arc::new(WaitingHours { weekdays, from_minute: from_hour * 60, until_minute: 1_440, offsets })
}
