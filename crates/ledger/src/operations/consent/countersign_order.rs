//! Countersign a judicial order.

use super::enter_order::over;
use crate::events::Happening;
use crate::model::OrderId;
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Records a second officer's confirmation of an order, which makes the order effective.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct CountersignOrder {
    /// The order.
    pub order: OrderId,
}

impl CountersignOrder {
    /// Rejections, in order: [`Refusal::RoleMissing`], [`Refusal::UnknownOrder`],
    /// [`Refusal::OrderOver`], [`Refusal::SameOfficer`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let officer = step.officer()?;
        let order = step.state.permissions.orders.get(self.order.0);
        let order = order.ok_or(Refusal::UnknownOrder)?;
        if over(order, step.moment) {
            return Err(Refusal::OrderOver);
        }
        if order.entered.principal == officer.principal {
            return Err(Refusal::SameOfficer);
        }
        if order.countersigned.is_some() {
            return Ok(Done::Plain);
        }

        let person = order.person;
        step.state.permissions.orders.update(self.order.0, |order| {
            order.countersigned = Some(officer);
        });
        step.happened(None, Happening::OrderCountersigned { order: self.order, person });
        Ok(Done::Plain)
    }
}
