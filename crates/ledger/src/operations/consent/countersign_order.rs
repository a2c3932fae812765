//! Countersign a judicial order.

use super::enter_order::has_ended;
use crate::events::EventKind;
use crate::model::OrderId;
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;

/// Records a second officer's confirmation of an order, which makes the order effective.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct CountersignOrder {
    /// The order.
    pub order: OrderId,
}

impl CountersignOrder {
    /// Rejections, in order: [`Rejection::RoleMissing`], [`Rejection::UnknownOrder`],
    /// [`Rejection::OrderOver`], [`Rejection::SameOfficer`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let officer = context.require_order_officer()?;
        let order =
            context.state.legal_bases.orders.get(self.order.0).ok_or(Rejection::UnknownOrder)?;
        if has_ended(order, context.moment) {
            return Err(Rejection::OrderOver);
        }
        if context.state.may_be_same_person(order.entered_by, officer) {
            return Err(Rejection::SameOfficer);
        }
        if order.countersigned_by.is_some() {
            return Ok(Done::Empty);
        }

        let person = order.person;
        context.state.legal_bases.orders.update(self.order.0, |order| {
            order.countersigned_by = Some(officer);
        });
        context.emit(None, EventKind::OrderCountersigned { order: self.order, person });
        Ok(Done::Empty)
    }
}
