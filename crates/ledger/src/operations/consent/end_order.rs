//! End a judicial order early.

use super::enter_order::over;
use crate::events::Happening;
use crate::model::{BasisKind, OrderId};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Ends an order that the court withdrew or that was entered by mistake. Bookings with no other
/// basis await the patient's decision. If the person was erased, the court and case number are
/// redacted; an expired order may be ended for that purpose.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct EndOrder {
    /// The order.
    pub order: OrderId,
}

impl EndOrder {
    /// Returns [`Done::Withdrawn`]. Rejections, in order: [`Refusal::RoleMissing`],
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
