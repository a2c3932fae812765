//! Enter a judicial order.

use crate::bound::Bound;
use crate::events::Happening;
use crate::limits::{
    ORDERS_KEPT_PER_PERSON_MAX, ORDERS_MAX, ORDERS_PER_PERSON_MAX, REFERENCE_BYTES_MAX,
};
use crate::model::{Author, Moment, Order, OrderId, PersonId, Scope, Text};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::{Paper, Step};

/// Enters a duly justified judicial order. It permits nothing until a second officer has
/// countersigned it.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct EnterOrder {
    /// The person that the order concerns.
    pub person: PersonId,
    /// The purposes, institutions and period that it covers.
    pub scope: Scope,
    /// The issuing court.
    pub issuer: Text<REFERENCE_BYTES_MAX>,
    /// The court's case number.
    pub case: Text<REFERENCE_BYTES_MAX>,
}

impl EnterOrder {
    /// Returns the order's ID. Rejections, in order: [`Refusal::RoleMissing`],
    /// [`Refusal::ReasonMissing`] without a court or case, [`Refusal::UnknownPerson`],
    /// [`Refusal::PersonErased`], [`Refusal::OutOfBounds`], [`Refusal::UnknownInstitution`],
    /// [`Refusal::CatalogueFull`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let entered = step.officer()?;
        if self.issuer.is_empty() || self.case.is_empty() {
            return Err(Refusal::ReasonMissing);
        }
        let (person, _) = step.state.people.person(self.person)?;
        step.judge_scope(&self.scope)?;
        let permissions = &step.state.permissions;
        let live = permissions.orders_of(person).filter(|(_, o)| !over(o, step.moment));
        if live.count() >= ORDERS_PER_PERSON_MAX
            || permissions.orders_of(person).count() >= ORDERS_KEPT_PER_PERSON_MAX
        {
            return Err(Refusal::OutOfBounds { bound: Bound::Orders });
        }
        if permissions.orders.len() >= ORDERS_MAX {
            return Err(Refusal::CatalogueFull { bound: Bound::Orders });
        }

        let id = OrderId(permissions.next_order);
        step.state.permissions.next_order += 1;
        step.state.permissions.papers.insert(person, Paper::Order(id));
        let order = Order {
            person,
            scope: self.scope.clone(),
            issuer: self.issuer.clone(),
            case: self.case.clone(),
            entered,
            countersigned: None,
            ended: Moment::ZERO,
        };
        step.state.permissions.orders.insert(id.0, order);
        step.happened(None, Happening::OrderEntered { order: id, person });
        Ok(Done::Order(id))
    }
}

impl Step<'_> {
    /// Returns the caller if the policy lets their role enter and countersign judicial orders.
    pub(crate) fn officer(&self) -> Result<Author, Refusal> {
        let policy = self.state.permissions.policy();
        let may =
            |author: &Author| policy.is_some_and(|(_, policy)| policy.order_roles.has(author.role));
        self.author.filter(may).ok_or(Refusal::RoleMissing)
    }
}

/// Whether an order was ended or has expired.
pub(crate) fn over(order: &Order, now: Moment) -> bool {
    order.ended > Moment::ZERO || order.scope.until <= now
}
