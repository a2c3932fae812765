//! Checks that a slot is rejected as taken only if it had no free capacity, counting pending
//! invitations. Requests with bed candidates are not checked, because only the ward knows its beds.
//! The check is skipped if the log's time may have followed fast clocks, because slots may then
//! have begun.

use crate::cluster::nation::SLOT_CAPACITY;
use crate::cluster::record::Asked;
use ledger::model::{CommitmentId, OfferKind, Place, ReferralId, SlotId};
use ledger::{Act, Event, Happening, Outcome, Referred, Refusal};
use std::collections::BTreeMap;

pub fn judge(events: &[Event], asked: &[Asked], misled: bool) -> Vec<String> {
    if misled {
        return Vec::new();
    }
    let mut refused: Vec<(u64, &Asked)> = asked
        .iter()
        .filter_map(|one| {
            let (_, applied) = one.answer.as_ref()?;
            let taken = applied.outcome == Outcome::Refused(Refusal::Taken);
            taken.then_some((applied.revision.0, one))
        })
        .collect();
    refused.sort_unstable_by_key(|(revision, _)| *revision);
    let mut slots = Slots::default();
    let mut events = events.iter().peekable();
    let mut found = Vec::new();
    for (revision, one) in refused {
        // Expirations at the same revision happened before the request was evaluated.
        while let Some(event) = events.next_if(|event| event.revision.0 <= revision) {
            slots.note(event);
        }
        let Act::Hold(hold) = &one.act else { continue };
        let legs = u32::try_from(hold.legs.len()).unwrap_or(u32::MAX);
        let has_room = |place: &Place| match place {
            Place::Slot(slot) => slots.taken(*slot) + legs <= u32::from(SLOT_CAPACITY),
            Place::Bed(_) => false,
        };
        if hold.legs.iter().all(|leg| leg.candidates.iter().any(has_room)) {
            let client = one.client;
            found.push(format!(
                "client {client} got Taken at revision {revision} despite free capacity: {hold:?}"
            ));
        }
    }
    found
}

/// The number of commitments and pending invitations for each slot.
#[derive(Default)]
struct Slots {
    invited: BTreeMap<(ReferralId, u32), SlotId>,
    live: BTreeMap<CommitmentId, SlotId>,
    taken: BTreeMap<SlotId, u32>,
}

impl Slots {
    fn taken(&self, slot: SlotId) -> u32 {
        let invited = self.invited.values().filter(|other| **other == slot).map(|_| 1);
        self.taken.get(&slot).copied().unwrap_or(0) + invited.sum::<u32>()
    }

    fn note(&mut self, event: &Event) {
        match event.happening {
            Happening::Referral { referral, ref step, .. } => match *step {
                Referred::Offered {
                    offer,
                    place: Place::Slot(slot),
                    kind: OfferKind::Invited,
                    ..
                } => {
                    self.invited.insert((referral, offer), slot);
                }
                Referred::Refused { offer, .. }
                | Referred::Accepted { offer, .. }
                | Referred::OfferEnded { offer, .. } => {
                    self.invited.remove(&(referral, offer));
                }
                _ => {}
            },
            Happening::Granted { commitment, place: Place::Slot(slot), .. } => {
                self.live.insert(commitment, slot);
                *self.taken.entry(slot).or_default() += 1;
            }
            Happening::Ended { commitment, .. } => {
                if let Some(slot) = self.live.remove(&commitment) {
                    self.taken.entry(slot).and_modify(|taken| *taken = taken.saturating_sub(1));
                }
            }
            _ => {}
        }
    }
}
