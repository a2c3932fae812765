//! Finds the slots for a time that need not be on the schedule's grid.

use crate::bookings::visit_problem::day_problem;
use api::limits::IMPORT_OFF_HOURS_MINUTES_MAX;
use api::v1::VisitProblem;
use calendar::Zone;
use i18n::{Message, t};
use ledger::View;
use ledger::limits::{CANDIDATES_MAX, HOLD_ITEMS_MAX};
use ledger::model::{Moment, Place, Service, SlotId};

/// Returns the open slots that contain a time or, just outside the hours, are nearest to it.
/// Otherwise returns the reason that there are none.
pub(super) fn candidates(
    view: &View,
    service: &Service,
    practitioner: Option<u32>,
    zone: Zone,
    time: Moment,
) -> Result<Vec<Place>, Message> {
    let margin = u64::from(IMPORT_OFF_HOURS_MINUTES_MAX) * 60;
    let mut nearby = Vec::new();
    for &id in service.agendas.iter() {
        let Some(agenda) = view.agenda(id) else { continue };
        let reach = margin + u64::from(agenda.shape.length_seconds);
        let from = Moment::from_seconds(time.seconds().saturating_sub(reach));
        let before = time.plus_seconds(margin + 1);

        for index in agenda.slots_between(from, before) {
            if practitioner.is_none() || agenda.practitioner(index) == practitioner {
                let start = agenda.shape.slot_start(index).seconds();
                let last = agenda.shape.slot_end(index).seconds() - 1;
                nearby.push(NearbySlot {
                    place: Place::Slot(SlotId { agenda: id, index }),
                    distance: time.seconds().abs_diff(time.seconds().clamp(start, last)),
                    is_blocked: agenda.is_blocked(index),
                    is_dropped: agenda.is_dropped(index),
                });
            }
        }
    }

    let nearest = nearby.iter().map(|slot| slot.distance).min();
    nearby.retain(|slot| Some(slot.distance) == nearest && !slot.is_dropped);
    let open: Vec<_> = nearby
        .iter()
        .filter(|slot| !slot.is_blocked)
        .map(|slot| slot.place)
        .take(CANDIDATES_MAX)
        .collect();
    if nearest == Some(0) && !open.is_empty() {
        return Ok(open);
    }

    match day_problem(view, service, zone, time) {
        VisitProblem::BeyondHorizon => Err(t!("import-visit-beyond-horizon")),
        VisitProblem::Closed => Err(t!("import-visit-closed")),
        _ if !open.is_empty() => Ok(open),
        _ if !nearby.is_empty() => Err(t!("import-visit-closed")),
        VisitProblem::Holiday => Err(t!("import-visit-holiday")),
        _ => Err(t!("import-visit-no-hours")),
    }
}

/// Returns the slots of a long visit from `start` to the one that contains `last`. It starts at one
/// of `candidates`, and at one whose slots are all free if there is any.
pub(super) fn long_visit(
    view: &View,
    candidates: &[Place],
    start: Moment,
    last: Moment,
) -> Option<Vec<Place>> {
    let runs = candidates.iter().filter_map(|place| {
        let Place::Slot(first) = *place else { return None };
        let agenda = view.agenda(first.agenda)?;
        let shape = &agenda.shape;
        let indexes = agenda.slots_between(start, last.plus_seconds(1));
        let indexes = Vec::from_iter(indexes.into_iter().take(HOLD_ITEMS_MAX + 1));

        let is_usable = |index: &u16| {
            !agenda.is_blocked(*index)
                && !agenda.is_dropped(*index)
                && agenda.practitioner(*index) == agenda.practitioner(first.index)
        };
        let is_whole = indexes.first() == Some(&first.index)
            && shape.slot_start(first.index) == start
            && indexes.len() <= HOLD_ITEMS_MAX
            && shape.slot_end(*indexes.last()?) > last
            && indexes.iter().all(is_usable);

        let is_full = indexes.iter().any(|index| agenda.free_places(*index) == 0);
        let slots = indexes.into_iter().map(|index| Place::Slot(SlotId { index, ..first }));
        is_whole.then(|| (is_full, slots.collect()))
    });
    runs.min_by_key(|(is_full, _)| *is_full).map(|(_, slots)| slots)
}

struct NearbySlot {
    place: Place,
    /// The seconds between the time and the slot; 0 if the slot contains it.
    distance: u64,
    is_blocked: bool,
    is_dropped: bool,
}
