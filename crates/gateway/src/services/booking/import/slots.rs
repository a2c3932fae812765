//! Finds the slots for a time that need not be on the schedule's grid.

use crate::limits::IMPORT_OFF_HOURS_SECONDS_MAX;
use crate::services::booking::visit_problem::day_problem;
use api::v1::VisitProblem;
use calendar::Zone;
use i18n::{Message, t};
use ledger::View;
use ledger::limits::CANDIDATES_MAX;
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
    let mut nearby = Vec::new();
    for &id in service.agendas.iter() {
        let Some(agenda) = view.agenda(id) else { continue };
        let reach = IMPORT_OFF_HOURS_SECONDS_MAX + u64::from(agenda.shape.length_seconds);
        let from = Moment::from_seconds(time.seconds().saturating_sub(reach));
        let before = time.plus_seconds(IMPORT_OFF_HOURS_SECONDS_MAX + 1);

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

struct NearbySlot {
    place: Place,
    /// The seconds between the time and the slot; 0 if the slot contains it.
    distance: u64,
    is_blocked: bool,
    is_dropped: bool,
}
