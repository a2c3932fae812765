//! Checks that no grant exceeds the capacity that the journal shows for its place at that revision.
//! A ward's number of confirmed beds may change during the run. Emergency patients may be sent to a
//! full ward, up to the policy's limit; that count is reset when the ward has free beds again. A
//! service's slots with the same start time count as one place, whichever agenda they are in.

use crate::cluster::clients::people::OVERCAPACITY_MAX;
use crate::cluster::country::SLOT_CAPACITY;
use ledger::model::{AgendaId, AgendaShape, CommitmentId, Moment, Place, ServiceId};
use ledger::{Event, EventKind};
use std::collections::BTreeMap;

/// A service, and the start time of a slot (`None` for beds).
type PlaceKey = (ServiceId, Option<Moment>);

pub fn check(events: &[Event]) -> Vec<String> {
    let mut live: BTreeMap<CommitmentId, PlaceKey> = BTreeMap::new();
    let mut taken: BTreeMap<PlaceKey, u32> = BTreeMap::new();
    let mut agendas: BTreeMap<AgendaId, (ServiceId, AgendaShape)> = BTreeMap::new();
    let mut beds: BTreeMap<ServiceId, u32> = BTreeMap::new();
    let mut over_capacity: BTreeMap<CommitmentId, Place> = BTreeMap::new();
    let mut violations = Vec::new();
    for event in events {
        let revision = event.revision.0;
        match event.kind {
            EventKind::CapacityConfirmed { service, beds: registered } => {
                beds.insert(service, registered);
            }
            EventKind::AgendaPublished { service, agenda, shape, .. } => {
                agendas.insert(agenda, (service, shape));
            }
            EventKind::Granted { commitment, place, overcapacity, .. } => {
                let Some(key) = place_key(place, &agendas) else {
                    violations.push(format!(
                        "revision {revision} grants {place:?}, which was never published"
                    ));
                    continue;
                };
                if live.insert(commitment, key).is_some() {
                    violations.push(format!("revision {revision} grants {commitment:?} again"));
                }
                let taken = taken.entry(key).or_default();
                *taken += 1;
                let capacity = match place {
                    Place::Bed(service) => beds.get(&service).copied().unwrap_or(0),
                    Place::Slot(_) => u32::from(SLOT_CAPACITY),
                };
                if overcapacity {
                    over_capacity.insert(commitment, place);
                    let sent = over_capacity.values().filter(|other| **other == place).count();
                    if sent > OVERCAPACITY_MAX as usize {
                        violations.push(format!(
                            "revision {revision}: {sent} over capacity at {place:?}"
                        ));
                    }
                } else if *taken > capacity {
                    violations.push(format!(
                        "revision {revision}: {taken} commitments at {place:?} with capacity \
                         {capacity}"
                    ));
                }
            }
            EventKind::BedsChanged { service, available: 1.., .. } => {
                over_capacity.retain(|_, place| *place != Place::Bed(service));
            }
            EventKind::Ended { commitment, .. } => {
                over_capacity.remove(&commitment);
                match live.remove(&commitment) {
                    Some(key) => *taken.entry(key).or_default() -= 1,
                    None => {
                        violations.push(format!("revision {revision} ends {commitment:?} again"))
                    }
                }
            }
            EventKind::Booked { commitment, .. } | EventKind::Arrived { commitment, .. }
                if !live.contains_key(&commitment) =>
            {
                violations
                    .push(format!("revision {revision} changes {commitment:?}, which is not live"));
            }
            _ => {}
        }
    }
    violations
}

/// Returns `None` for a slot that was never published.
fn place_key(
    place: Place,
    agendas: &BTreeMap<AgendaId, (ServiceId, AgendaShape)>,
) -> Option<PlaceKey> {
    match place {
        Place::Bed(service) => Some((service, None)),
        Place::Slot(slot) => agendas.get(&slot.agenda).and_then(|(service, shape)| {
            let exists = u32::from(slot.index) < shape.slot_count();
            exists.then(|| (*service, Some(shape.slot_start(slot.index))))
        }),
    }
}
