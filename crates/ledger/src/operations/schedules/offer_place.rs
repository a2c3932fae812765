//! Hold a place for somebody on a waiting list.

use crate::limits::{WAITER_HOLD_SECONDS, WAITERS_TRIED_MAX};
use crate::model::{Feature, PersonId, Place, Waiter};
use crate::operations::{Hold, Terms};
use crate::state::Step;
use crate::{Done, Refusal, Scheduled};
use alloc::vec;
use alloc::vec::Vec;

/// Holds a slot for somebody who waits for it, in the name of who entered them. It is a hold like
/// any other: they confirm it, release it, or let it expire. No slot is offered to them twice.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct OfferPlace {
    /// Which.
    pub place: Place,
    /// To whom.
    pub person: PersonId,
}

impl OfferPlace {
    /// Refusals, in order: [`Refusal::NotWaiting`] for this place, then those of a [`Hold`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let Self { place, person } = self.clone();
        let (service, known) = step.state.service_of(place).map_err(|_| Refusal::NotWaiting)?;
        let waiter = step.state.waiter(known, person).filter(|one| step.waits_for(one, place));
        let mut waiter = waiter.ok_or(Refusal::NotWaiting)?.clone();
        let hold =
            Hold::plain(vec![place], Terms::Hold { seconds: WAITER_HOLD_SECONDS }, Some(person));
        let asks = step.author.replace(waiter.author);
        let granted = hold.grant(step, None);
        step.author = asks;
        let granted = granted?;

        waiter.offered.push(place);
        waiter.hold = Some(granted.first);
        step.scheduled(Scheduled::PlaceOffered { service, waiter });
        Ok(Done::Granted(granted))
    }
}

impl Step<'_> {
    fn waits_for(&self, waiter: &Waiter, place: Place) -> bool {
        let start = self.state.start_of(place);
        let is_sooner = |service| start < self.state.wanted_until(service, waiter);
        (waiter.wants_from(self.moment)..waiter.latest).contains(&start)
            && !waiter.offered.contains(&place)
            && !waiter.is_spent(self.moment)
            && self.state.held_for(waiter, self.moment).is_none()
            && self.state.service_at(place).is_ok_and(is_sooner)
    }

    /// Offers a slot that was just given up to the first who waits for it, before anybody else can
    /// book it. Who left their last offer unanswered may be asleep, which only a clock can tell.
    pub(crate) fn pass_on(&mut self, place: Place) {
        if !self.state.level.supports(Feature::ImmediateOffers) || matches!(place, Place::Bed(_)) {
            return;
        }
        let Ok((_, service)) = self.state.service_of(place) else { return };
        let suited = service.waiters().iter().filter(|one| self.waits_for(one, place));
        let awake = suited.filter(|one| !self.state.was_silent(one)).take(WAITERS_TRIED_MAX);
        let people: Vec<_> = awake.map(|one| one.person).collect();
        let presence = core::mem::take(&mut self.presence);
        for person in people {
            if (OfferPlace { place, person }).apply(self).is_ok() {
                break;
            }
        }
        self.presence = presence;
    }
}
