//! Reserves capacity for open invitations, which are referral offers that hold no place. A
//! lower-priority request can take only the capacity that is left over.

use crate::model::{
    Feature, Moment, Offer, OfferKind, PersonId, Place, QueuePriority, Referral, ReferralId, Role,
};
use crate::rejection::Rejection;
use crate::state::{ApplyContext, State};

/// A request for a place, with its queue priority.
#[derive(Clone, Copy, Debug)]
pub(crate) struct QueuedRequester {
    /// The patient, if known.
    pub person: Option<PersonId>,
    /// The request's queue priority.
    pub priority: QueuePriority,
    /// The referral that makes the request, if any.
    pub referral: Option<ReferralId>,
}

impl State {
    /// Rejects `place` if it has no free capacity left after setting some aside for open
    /// invitations of higher-priority referrals, and for the `taken` places that the current
    /// command already takes there.
    pub fn check_invitation_reserve(
        &self,
        place: Place,
        now: Moment,
        taken: usize,
        requester: &QueuedRequester,
    ) -> Result<(), Rejection> {
        let invited = self.count_invitations_ahead(place, now, requester);
        let free = || match place {
            Place::Bed(id) => {
                let service = self.services.get(u64::from(id.0));
                let ward = service.and_then(|service| service.ward.as_ref());
                ward.map_or(0, |ward| ward.available() as usize)
            }
            Place::Slot(slot) => self
                .agenda_of(slot)
                .map_or(0, |agenda| agenda.free_places_ignoring_busy(slot.index).into()),
        };
        if invited == 0 || free() > taken + invited { Ok(()) } else { Err(Rejection::Taken) }
    }

    /// Counts the open invitations to a place that belong to referrals of higher priority than the
    /// requester. Returns zero if the requester's own referral also has an invitation there,
    /// because the ward then chooses among those patients.
    fn count_invitations_ahead(
        &self,
        place: Place,
        now: Moment,
        requester: &QueuedRequester,
    ) -> usize {
        if !self.level.supports(Feature::PlaceProtection)
            || self.referrals.by_offered_service.is_empty()
        {
            return 0;
        }
        let Ok(service) = self.service_id_of(place) else { return 0 };
        let from = self.referrals.by_offered_service.range((service, ReferralId(0))..);
        let offered = from
            .take_while(|(other, _)| *other == service)
            .filter_map(|(_, id)| Some((*id, self.referrals.records.get(id.0)?)));
        let open = |offer: &Offer| {
            offer.kind == OfferKind::Invited && offer.place == place && offer.deadline > now
        };
        let mut ahead = 0;
        for (id, other) in offered.filter(|(_, other)| other.open_offers().any(open)) {
            if requester.referral == Some(id) {
                return 0;
            }
            let same_person = other.person.is_some() && other.person == requester.person;
            ahead += usize::from(!same_person && other.queue_priority() < requester.priority);
        }
        ahead
    }
}

impl ApplyContext<'_> {
    /// Builds the `QueuedRequester` for `check_invitation_reserve`, with the referral's priority or
    /// else `default_priority`. Returns `None` for a facility or operator acting without a
    /// referral. These callers are exempt from that check, since a facility knows which invitations
    /// it has received.
    pub fn queued_requester(
        &self,
        referral: Option<ReferralId>,
        person: Option<PersonId>,
        default_priority: QueuePriority,
    ) -> Option<QueuedRequester> {
        let record = referral.and_then(|id| self.state.referrals.records.get(id.0));
        let is_exempt = |role| matches!(role, Role::Facility | Role::Operator);
        if record.is_none() && self.author.is_some_and(|author| is_exempt(author.role)) {
            return None;
        }
        let now = |id| self.state.people.person(id).map_or(id, |(now, _)| now);
        Some(QueuedRequester {
            person: person.map(now),
            priority: record.map_or(default_priority, Referral::queue_priority),
            referral,
        })
    }
}
