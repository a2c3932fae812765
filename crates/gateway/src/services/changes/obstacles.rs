//! Finds the appointments that keep an undo from restoring a clinic.

use crate::rehearsal::apply_to_copy;
use crate::schedules::{shifted_appointments, slots_for_undo};
use crate::search::slots::service_zone;
use api::{names, time, v1};
use ledger::limits::LISTED_CONFLICTS_MAX;
use ledger::model::{Revision, UndoSubject};
use ledger::{Command, Operation, Rejection, View};
use std::collections::BTreeSet;

/// Returns some of the appointments in time order, and the number of all. Returns `None` if the
/// clinic's slots cannot be generated.
pub(super) fn blocking_appointments(
    view: &View,
    id: Revision,
    subject: UndoSubject,
) -> Option<(Vec<v1::BlockingAppointment>, u32)> {
    let now = view.moment();
    let (service, schedule) = view.undo_schedule(id, subject)?;
    let zone = service_zone(view, view.service(service)?).ok()?;

    // Appointments that would lose their local time stop the undo before the ledger sees it.
    let mut ids = Vec::from_iter(shifted_appointments(view, view, service, zone, now).into_keys());
    let mut count = u32::try_from(ids.len()).ok()?;
    if let Some(put) = slots_for_undo(view, service, schedule, false, now).ok()? {
        let command = Command::without_request_id(Operation::PutSchedule(put));
        let result = apply_to_copy(&mut view.clone(), &command, now, &mut Vec::new());
        let Err(Rejection::WouldStrand { count: stranded, named }) = result else { return None };
        (ids, count) = (named, stranded);
    }

    let by_time: BTreeSet<_> = ids
        .into_iter()
        .filter_map(|id| Some((view.slot_start_of(view.commitment(id)?.place), id)))
        .collect();
    let first = by_time.into_iter().take(LISTED_CONFLICTS_MAX);
    let listed = first.map(|(start, id)| v1::BlockingAppointment {
        name: names::booking_name(id),
        slot_start_time: time::timestamp(start),
        time_zone: zone.name().to_owned(),
    });
    Some((listed.collect(), count))
}
