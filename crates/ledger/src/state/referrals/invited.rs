//! Reserves capacity for pending invitations. Lower-priority requests get only the remainder.

use crate::model::{
    Feature, Moment, Offer, OfferKind, PersonId, Place, Referral, ReferralId, Role, Turn,
};
use crate::refusal::Refusal;
use crate::state::{State, Step};

/// A request for a place, with its queue priority.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Comer {
    /// The patient, if known.
    pub person: Option<PersonId>,
    /// The request's queue priority.
    pub turn: Turn,
    /// The referral that makes the request, if any.
    pub referral: Option<ReferralId>,
}

impl State {
    /// Rejects a place if its free capacity is needed for higher-priority invitations and the
    /// `taken` places of the current command.
    pub fn beyond_invited(
        &self,
        place: Place,
        now: Moment,
        taken: usize,
        comer: &Comer,
    ) -> Result<(), Refusal> {
        let invited = self.invited_before(place, now, comer);
        let free = || match place {
            Place::Bed(id) => {
                let service = self.services.get(u64::from(id.0));
                let ward = service.and_then(|service| service.ward.as_ref());
                ward.map_or(0, |ward| ward.available() as usize)
            }
            Place::Slot(slot) => {
                self.agenda_of(slot).map_or(0, |agenda| agenda.untaken(slot.index).into())
            }
        };
        if invited == 0 || free() > taken + invited { Ok(()) } else { Err(Refusal::Taken) }
    }

    /// Counts the open invitations to a place that have higher priority. Returns zero if the
    /// requester is invited too, because the ward then chooses among them.
    fn invited_before(&self, place: Place, now: Moment, comer: &Comer) -> usize {
        if !self.level.supports(Feature::PlaceProtection) || self.referrals.asked.is_empty() {
            return 0;
        }
        let Ok(service) = self.service_at(place) else { return 0 };
        let from = self.referrals.asked.range((service, ReferralId(0))..);
        let asked = from.take_while(|(other, _)| *other == service);
        let asked = asked.filter_map(|(_, id)| Some((*id, self.referrals.records.get(id.0)?)));
        let open = |offer: &Offer| {
            offer.kind == OfferKind::Invited && offer.place == place && offer.deadline > now
        };
        let mut before = 0;
        for (id, other) in asked.filter(|(_, other)| other.open_offers().any(open)) {
            if comer.referral == Some(id) {
                return 0;
            }
            let same = other.person.is_some() && other.person == comer.person;
            before += usize::from(!same && other.turn() < comer.turn);
        }
        before
    }
}

impl Step<'_> {
    /// Returns the requester, with the referral's priority or else `otherwise`. Returns `None` for
    /// a facility or operator acting without a referral, since a facility knows its own
    /// invitations.
    pub fn comer(
        &self,
        referral: Option<ReferralId>,
        person: Option<PersonId>,
        otherwise: Turn,
    ) -> Option<Comer> {
        let known = referral.and_then(|id| self.state.referrals.records.get(id.0));
        let own = |role| matches!(role, Role::Facility | Role::Operator);
        if known.is_none() && self.author.is_some_and(|author| own(author.role)) {
            return None;
        }
        let now = |id| self.state.people.person(id).map_or(id, |(now, _)| now);
        Some(Comer {
            person: person.map(now),
            turn: known.map_or(otherwise, Referral::turn),
            referral,
        })
    }
}
