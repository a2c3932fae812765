//! Hold a place for somebody on a waiting list.

use super::{Hold, Terms};
use crate::limits::WAITER_HOLD_SECONDS;
use crate::state::Step;
use crate::words::{PersonId, Place};
use crate::{Done, Refusal, Scheduled};
use alloc::vec;

/// Holds a slot for somebody who waits for it, in the name of who entered them. It is a hold like
/// any other: they confirm it, release it, or let it expire. No slot is offered to them twice.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct OfferPlace {
    /// Which.
    pub place: Place,
    /// To whom.
    pub person: PersonId,
}

impl OfferPlace {
    /// Refusals, in order: [`Refusal::NotWaiting`] for this place, then those of a [`Hold`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let (Self { place, person }, now) = (self.clone(), step.moment);
        let (service, known) = step.state.service_of(place).map_err(|_| Refusal::NotWaiting)?;
        let waiter = step.state.waiter(known, person).filter(|waiter| {
            (waiter.wants_from(now)..waiter.latest).contains(&step.state.start_of(place))
                && !waiter.offered.contains(&place)
                && !waiter.is_spent(now)
                && step.state.held_for(waiter, now).is_none()
        });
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
