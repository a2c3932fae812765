//! Checks that no grant exceeds the capacity that the journal shows for its place at that revision.
//! The confirmed beds may change meanwhile. Emergency patients may be sent to a full ward, up to
//! the policy's limit, until the ward has free beds again. A service's slots with the same start
//! time count as one place, whichever agenda they are in.

use crate::cluster::clients::people::BEYOND;
use crate::cluster::nation::SLOT_CAPACITY;
use ledger::model::{AgendaId, AgendaShape, CommitmentId, Moment, Place, ServiceId};
use ledger::{Event, Happening};
use std::collections::BTreeMap;

/// A service, and the start time of a slot (`None` for beds).
type Spot = (ServiceId, Option<Moment>);

pub fn judge(events: &[Event]) -> Vec<String> {
    let mut live: BTreeMap<CommitmentId, Spot> = BTreeMap::new();
    let mut taken: BTreeMap<Spot, u32> = BTreeMap::new();
    let mut agendas: BTreeMap<AgendaId, (ServiceId, AgendaShape)> = BTreeMap::new();
    let mut beds: BTreeMap<ServiceId, u32> = BTreeMap::new();
    let mut beyond: BTreeMap<CommitmentId, Place> = BTreeMap::new();
    let mut found = Vec::new();
    for event in events {
        let revision = event.revision.0;
        match event.happening {
            Happening::CapacityConfirmed { service, beds: registered } => {
                beds.insert(service, registered);
            }
            Happening::AgendaPublished { service, agenda, shape, .. } => {
                agendas.insert(agenda, (service, shape));
            }
            Happening::Granted { commitment, place, overcapacity, .. } => {
                let spot = match place {
                    Place::Bed(service) => Some((service, None)),
                    Place::Slot(slot) => agendas.get(&slot.agenda).and_then(|(service, shape)| {
                        let is_there = u32::from(slot.index) < shape.slots();
                        is_there.then(|| (*service, Some(shape.slot_start(slot.index))))
                    }),
                };
                let Some(spot) = spot else {
                    found.push(format!(
                        "revision {revision} grants {place:?}, which was never published"
                    ));
                    continue;
                };
                if live.insert(commitment, spot).is_some() {
                    found.push(format!("revision {revision} grants {commitment:?} again"));
                }
                let taken = taken.entry(spot).or_default();
                *taken += 1;
                let room = match place {
                    Place::Bed(service) => beds.get(&service).copied().unwrap_or(0),
                    Place::Slot(_) => u32::from(SLOT_CAPACITY),
                };
                if overcapacity {
                    beyond.insert(commitment, place);
                    let sent = beyond.values().filter(|other| **other == place).count();
                    if sent > BEYOND as usize {
                        found.push(format!(
                            "revision {revision}: {sent} over capacity at {place:?}"
                        ));
                    }
                } else if *taken > room {
                    found.push(format!(
                        "revision {revision}: {taken} commitments at {place:?} with capacity \
                         {room}"
                    ));
                }
            }
            Happening::BedsChanged { service, available: 1.., .. } => {
                beyond.retain(|_, place| *place != Place::Bed(service));
            }
            Happening::Ended { commitment, .. } => {
                beyond.remove(&commitment);
                match live.remove(&commitment) {
                    Some(spot) => *taken.entry(spot).or_default() -= 1,
                    None => found.push(format!("revision {revision} ends {commitment:?} again")),
                }
            }
            Happening::Booked { commitment, .. } | Happening::Arrived { commitment, .. }
                if !live.contains_key(&commitment) =>
            {
                found
                    .push(format!("revision {revision} changes {commitment:?}, which is not live"));
            }
            _ => {}
        }
    }
    found
}
