//! Finds the next referral for a place that has just become free.
//!
//! This does not slow down bookings: the leader's worker scans the commitments that ended since its
//! last pass, and only for places that a referral is waiting for.

use crate::geo::atlas::Atlas;
use crate::referrals::rivals::could_take;
use ledger::View;
use ledger::model::{CommitmentId, Moment, Place, ReferralId, ServiceId};
use std::collections::{BTreeMap, BTreeSet};

/// Maximum ended commitments scanned per pass, keeping the newest. The regular search covers any
/// others.
const ENDED_MAX: u64 = 1_024;

/// Maximum waiting referrals scanned per service and pass, in queue order.
const LOOKED_AT_MAX: usize = 256;

/// Maximum waiting referrals checked per pass, at a few microseconds each.
const ASKED_MAX: usize = 1_024;

/// The scan position in the queue of ended commitments. It is `None` before the first pass, which
/// considers all referrals anyway.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Freed(Option<u64>);

impl Freed {
    /// For each place freed since the last call, returns the first queued referral that could use
    /// it, skipping those already `served`.
    pub fn whose(
        &mut self,
        atlas: &Atlas,
        view: &View,
        now: Moment,
        served: &BTreeSet<ReferralId>,
    ) -> Vec<ReferralId> {
        let ended = view.ended_ever();
        let Some(seen) = self.0.replace(ended) else { return Vec::new() };
        let newest = view.ended_from(seen.max(ended.saturating_sub(ENDED_MAX)));
        let mut free: BTreeMap<ServiceId, usize> = BTreeMap::new();
        for (_, id) in newest {
            if let Some(service) = left(view, id, now) {
                *free.entry(service).or_default() += 1;
            }
        }
        let (mut next, mut asked) = (BTreeSet::new(), 0);
        for (service, places) in free {
            let waiting = view.queue_for(service, LOOKED_AT_MAX).take(ASKED_MAX - asked);
            let others = waiting.inspect(|_| asked += 1);
            let others = others.filter(|(id, _)| !next.contains(id) && !served.contains(id));
            let able = others.filter(|(id, one)| could_take(atlas, view, *id, one, service, now));
            let able: Vec<_> = able.take(places).map(|(id, _)| id).collect();
            next.extend(able);
        }
        next.into_iter().collect()
    }
}

/// Returns the service where an ended commitment freed a place, if a referral is waiting for its
/// class.
fn left(view: &View, id: CommitmentId, now: Moment) -> Option<ServiceId> {
    let place: Place = view.commitment(id)?.place;
    let (service, known) = view.service_of(place)?;
    view.queue(known.profile.kind.class()).next()?;
    view.room(place, now).ok().map(|()| service)
}
