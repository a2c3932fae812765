//! When a bed or appointment becomes free, finds the waiting referral that is next in line for it.
//!
//! The leader's background worker does this, so it does not slow down bookings. It scans the
//! commitments that ended since its last pass, and considers only places that a referral is waiting
//! for.

use crate::geo::service_index::ServiceIndex;
use crate::referrals::competing::could_get_place;
use ledger::View;
use ledger::model::{CommitmentId, Moment, Place, ReferralId, ServiceId};
use std::collections::{BTreeMap, BTreeSet};

/// Maximum number of ended commitments (holds and bookings) scanned per pass. If more have ended,
/// only the newest are scanned; regular planning later finds the places that the older ones freed.
const COMMITMENTS_SCANNED_MAX: u64 = 1_024;

/// The maximum number of waiting referrals that one planning pass scans for each service with a
/// freed place. They are scanned in queue order.
const QUEUE_SCAN_MAX: usize = 256;

/// Maximum waiting referrals checked for a freed place in one pass, across all services. Each check
/// takes a few microseconds.
const REFERRALS_CHECKED_MAX: usize = 1_024;

/// Finds freed places by reading the ledger's queue of ended commitments (holds and bookings). The
/// field is the position up to which that queue has been read. It is `None` before the first
/// planning pass, which considers all referrals anyway.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct FreedPlaceScanner(Option<u64>);

impl FreedPlaceScanner {
    /// For each place freed since the last call, returns the first queued referral that could use
    /// it, skipping the referrals in `served`.
    pub fn next_referrals(
        &mut self,
        index: &ServiceIndex,
        view: &View,
        now: Moment,
        served: &BTreeSet<ReferralId>,
    ) -> Vec<ReferralId> {
        let ended = view.ended_commitment_total();
        let Some(seen) = self.0.replace(ended) else { return Vec::new() };
        let newest =
            view.ended_commitments_from(seen.max(ended.saturating_sub(COMMITMENTS_SCANNED_MAX)));
        let mut free: BTreeMap<ServiceId, usize> = BTreeMap::new();
        for (_, id) in newest {
            if let Some(service) = freed_service(view, id, now) {
                *free.entry(service).or_default() += 1;
            }
        }
        let mut next = BTreeSet::new();
        let mut checked = 0;
        for (service, places) in free {
            let waiting = view
                .referral_queue_for(service, QUEUE_SCAN_MAX)
                .take(REFERRALS_CHECKED_MAX - checked);
            let others = waiting
                .inspect(|_| checked += 1)
                .filter(|(id, _)| !next.contains(id) && !served.contains(id));
            let eligible: Vec<_> = others
                .filter(|(id, referral)| could_get_place(index, view, *id, referral, service, now))
                .take(places)
                .map(|(id, _)| id)
                .collect();
            next.extend(eligible);
        }
        next.into_iter().collect()
    }
}

/// Returns the service at which the ended commitment `id` freed a place, if a referral is waiting
/// for that class of service.
fn freed_service(view: &View, id: CommitmentId, now: Moment) -> Option<ServiceId> {
    let place: Place = view.commitment(id)?.place;
    let (service, record) = view.service_of(place)?;
    view.queue(record.profile.kind.class()).next()?;
    view.check_capacity(place, now).ok().map(|()| service)
}
