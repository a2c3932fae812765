//! Finds who is next for a place that has just become free.
//!
//! This does not slow down bookings: the leader's worker looks at the commitments that ended since
//! its last pass, and only at places that somebody waits for.

use crate::geo::atlas::Atlas;
use crate::referrals::rivals::could_take;
use ledger::View;
use ledger::model::{CommitmentId, Moment, Place, ReferralId, ServiceId};
use std::collections::{BTreeMap, BTreeSet};

/// Ended commitments looked at in one pass, the newest. If more end between two passes, the regular
/// search finds who is next for the others.
const ENDED_MAX: u64 = 1_024;

/// Waiting referrals looked at for a service in one pass, in the order of the queue.
const LOOKED_AT_MAX: usize = 256;

/// Waiting referrals checked in one pass, at some microseconds each.
const ASKED_MAX: usize = 1_024;

/// Up to where ended commitments were looked at; none at first, when all referrals are considered
/// anyway.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Freed(Option<u64>);

impl Freed {
    /// For each place that became free since the last call: the referral that could use it and has
    /// waited longest, except those already `served`.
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

/// The service where an ended commitment left room, if somebody is waiting for its kind.
fn left(view: &View, id: CommitmentId, now: Moment) -> Option<ServiceId> {
    let place: Place = view.commitment(id)?.place;
    let (service, known) = view.service_of(place)?;
    view.queue(known.profile.kind.class()).next()?;
    view.room(place, now).ok().map(|()| service)
}
