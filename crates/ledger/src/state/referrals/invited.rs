//! Whose a place is while its ward thinks an invitation over: who comes after gets what is left
//! beside it.

use crate::model::{
    Feature, Moment, Offer, OfferKind, PersonId, Place, Referral, ReferralId, Role, Turn,
};
use crate::refusal::Refusal;
use crate::state::{State, Step};

/// Somebody who wants a place, by whose turn it is.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Comer {
    /// For whom.
    pub person: Option<PersonId>,
    /// Their turn.
    pub turn: Turn,
    /// The referral that looks for it, if one does.
    pub referral: Option<ReferralId>,
}

impl State {
    /// Refuses a place of which no more is left, beside `taken` that the same command takes, than
    /// those were invited to who go before.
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

    /// How many others have an open invitation to a place and go before. None for who was invited
    /// there too: among these its ward decides.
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
    /// Who wants a place for a referral, or `otherwise` by a turn of their own. None for a facility
    /// that takes one itself: it knows whom it was asked for.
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
