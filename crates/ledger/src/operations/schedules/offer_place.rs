//! Offer a slot to a patient on a waiting list.

use crate::limits::{WAITER_HOLD_SECONDS, WAITERS_TRIED_MAX};
use crate::model::{Feature, PersonId, Place, Waiter};
use crate::operations::{Hold, Terms};
use crate::state::Step;
use crate::{Done, Refusal, Scheduled};
use alloc::vec;
use alloc::vec::Vec;

/// Holds a slot for a waiting patient, in the name of the entry's author. It is an ordinary hold,
/// which is confirmed, is released or expires. The same slot is never offered to a patient twice.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct OfferPlace {
    /// The slot.
    pub place: Place,
    /// The waiting patient.
    pub person: PersonId,
}

impl OfferPlace {
    /// Rejections, in order: [`Refusal::NotWaiting`] for this place, then those of a [`Hold`].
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

    /// Offers a slot that was just freed to the first suitable waiting patient, before another
    /// caller can book it. Patients who ignored their last offer are skipped: they may be asleep,
    /// and the ledger does not know the local time.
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
