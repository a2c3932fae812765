//! End a judicial order before its time.

use super::enter_order::over;
use crate::events::Happening;
use crate::model::{BasisKind, OrderId};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// The court took its order back, or it was entered by mistake. Bookings that rest on it and on
/// nothing else wait for their person's word. Of somebody who was erased meanwhile court and case
/// go with it, and one that ran out may be ended for that.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct EndOrder {
    /// Which.
    pub order: OrderId,
}

impl EndOrder {
    /// Answers with [`Done::Withdrawn`]. Refusals, in order: [`Refusal::RoleMissing`],
    /// [`Refusal::UnknownOrder`], [`Refusal::OrderOver`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        step.officer()?;
        let order = step.state.permissions.orders.get(self.order.0);
        let order = order.ok_or(Refusal::UnknownOrder)?;
        let (person, moment) = (order.person, step.moment);
        let erased = step.state.people.person(person) == Err(Refusal::PersonErased);
        let names = erased && !order.issuer.is_empty();
        if over(order, moment) && !names {
            return Err(Refusal::OrderOver);
        }

        step.state.permissions.orders.update(self.order.0, |order| {
            order.ended = moment;
            if erased {
                order.redact();
            }
        });
        step.happened(None, Happening::OrderEnded { order: self.order, person });
        Ok(step.lose(BasisKind::JudicialOrder, self.order.0, None))
    }
}
