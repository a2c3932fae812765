//! Checks that a slot is rejected as taken only if it had no free capacity, counting pending
//! invitations. Requests with bed candidates are not checked, because only the ward knows its beds.
//! The check is skipped if the log's time may have followed fast clocks, because a slot with free
//! capacity may then be rejected for having already started.

use crate::cluster::country::SLOT_CAPACITY;
use crate::cluster::record::RecordedRequest;
use ledger::model::{CommitmentId, OfferKind, Place, ReferralId, SlotId};
use ledger::{Event, EventKind, Operation, Outcome, ReferralEvent, Rejection};
use std::collections::BTreeMap;

pub fn check(events: &[Event], requests: &[RecordedRequest], clocks_skewed: bool) -> Vec<String> {
    if clocks_skewed {
        return Vec::new();
    }
    let mut rejected: Vec<(u64, &RecordedRequest)> = requests
        .iter()
        .filter_map(|request| {
            let (_, applied) = request.response.as_ref()?;
            let taken = applied.outcome == Outcome::Rejected(Rejection::Taken);
            taken.then_some((applied.revision.0, request))
        })
        .collect();
    rejected.sort_unstable_by_key(|(revision, _)| *revision);
    let mut slots = SlotUsage::default();
    let mut events = events.iter().peekable();
    let mut violations = Vec::new();
    for (revision, request) in rejected {
        // Include the events of the request's own revision, because holds that expire at that
        // revision do so before the request is evaluated.
        while let Some(event) = events.next_if(|event| event.revision.0 <= revision) {
            slots.apply(event);
        }
        let Operation::Hold(hold) = &request.operation else { continue };
        let items = u32::try_from(hold.items.len()).unwrap_or(u32::MAX);
        let has_capacity = |place: &Place| match place {
            Place::Slot(slot) => slots.used_capacity(*slot) + items <= u32::from(SLOT_CAPACITY),
            Place::Bed(_) => false,
        };
        if hold.items.iter().all(|item| item.candidates.iter().any(has_capacity)) {
            let client = request.client;
            violations.push(format!(
                "client {client} got Taken at revision {revision} despite free capacity: {hold:?}"
            ));
        }
    }
    violations
}

/// How much of each slot's capacity is used by holds, bookings and pending invitations (referral
/// offers for which no place is held).
#[derive(Default)]
struct SlotUsage {
    invited: BTreeMap<(ReferralId, u32), SlotId>,
    live: BTreeMap<CommitmentId, SlotId>,
    taken: BTreeMap<SlotId, u32>,
}

impl SlotUsage {
    fn used_capacity(&self, slot: SlotId) -> u32 {
        let invited = self.invited.values().filter(|other| **other == slot).map(|_| 1);
        self.taken.get(&slot).copied().unwrap_or(0) + invited.sum::<u32>()
    }

    fn apply(&mut self, event: &Event) {
        match event.kind {
            EventKind::Referral { referral, ref event, .. } => match *event {
                ReferralEvent::Offered {
                    offer,
                    place: Place::Slot(slot),
                    kind: OfferKind::Invited,
                    ..
                } => {
                    self.invited.insert((referral, offer), slot);
                }
                ReferralEvent::Refused { offer, .. }
                | ReferralEvent::Accepted { offer, .. }
                | ReferralEvent::OfferEnded { offer, .. } => {
                    self.invited.remove(&(referral, offer));
                }
                _ => {}
            },
            EventKind::Granted { commitment, place: Place::Slot(slot), .. } => {
                self.live.insert(commitment, slot);
                *self.taken.entry(slot).or_default() += 1;
            }
            EventKind::Ended { commitment, .. } => {
                if let Some(slot) = self.live.remove(&commitment) {
                    self.taken.entry(slot).and_modify(|taken| *taken = taken.saturating_sub(1));
                }
            }
            _ => {}
        }
    }
}
