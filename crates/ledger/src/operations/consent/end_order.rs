//! End a judicial order early.

use super::enter_order::has_ended;
use crate::events::EventKind;
use crate::model::{BasisKind, OrderId};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;

/// Ends a judicial order that the court withdrew or that was entered by mistake. For bookings with
/// no other legal basis, the patient must decide whether to keep them. If the person's record was
/// erased, the order's court and case number are redacted; an order that has already expired may be
/// ended just to redact them.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct EndOrder {
    /// The order.
    pub order: OrderId,
}

impl EndOrder {
    /// Returns [`Done::Withdrawn`]. Rejections, in order: [`Rejection::RoleMissing`],
    /// [`Rejection::UnknownOrder`], [`Rejection::OrderOver`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        context.require_order_officer()?;
        let order =
            context.state.legal_bases.orders.get(self.order.0).ok_or(Rejection::UnknownOrder)?;
        let person = order.person;
        let moment = context.moment;
        let erased = context.state.people.person(person) == Err(Rejection::PersonErased);
        let needs_redaction = erased && !order.issuer.is_empty();
        if has_ended(order, moment) && !needs_redaction {
            return Err(Rejection::OrderOver);
        }

        context.state.legal_bases.orders.update(self.order.0, |order| {
            order.ended = moment;
            if erased {
                order.redact();
            }
        });
        context.emit(None, EventKind::OrderEnded { order: self.order, person });
        Ok(context.on_basis_lost(BasisKind::JudicialOrder, self.order.0, None))
    }
}
