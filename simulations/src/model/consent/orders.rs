//! Judicial orders, which take effect once a second officer countersigns them.

use crate::model::Model;
use ledger::limits::{ORDERS_KEPT_PER_PERSON_MAX, ORDERS_PER_PERSON_MAX};
use ledger::model::{Author, BasisKind, Moment, Order, OrderId, Standing};
use ledger::operations::{CountersignOrder, EndOrder, EnterOrder};
use ledger::{Bound, Done, Refusal};

impl Model {
    fn officer(&self) -> Result<Author, Refusal> {
        let roles = self.policies.last().map_or(0, |policy| policy.order_roles.0);
        let officer = self.author.filter(|author| roles >> author.role as u8 & 1 == 1);
        officer.ok_or(Refusal::RoleMissing)
    }

    fn is_over(&self, order: &Order) -> bool {
        order.ended != Moment::ZERO || order.scope.until <= self.moment
    }

    pub(crate) fn enter_order(&mut self, act: &EnterOrder) -> Result<Done, Refusal> {
        let entered = self.officer()?;
        if act.issuer.is_empty() || act.case.is_empty() {
            return Err(Refusal::ReasonMissing);
        }
        let person = self.who(act.person)?;
        self.sensible(&act.scope)?;
        let about = || self.orders.values().filter(|order| order.person == person);
        let live = about().filter(|order| !self.is_over(order)).count();
        if live >= ORDERS_PER_PERSON_MAX || about().count() >= ORDERS_KEPT_PER_PERSON_MAX {
            return Err(Refusal::OutOfBounds { bound: Bound::Orders });
        }

        let id = OrderId(self.next_order);
        self.next_order += 1;
        let order = Order {
            person,
            scope: act.scope.clone(),
            issuer: act.issuer.clone(),
            case: act.case.clone(),
            entered,
            countersigned: None,
            ended: Moment::ZERO,
        };
        self.orders.insert(id, order);
        Ok(Done::Order(id))
    }

    /// Returns the calling officer and an order that has not ended.
    fn order_in_force(&self, id: OrderId) -> Result<(Author, &Order), Refusal> {
        let officer = self.officer()?;
        let order = self.orders.get(&id).ok_or(Refusal::UnknownOrder)?;
        if self.is_over(order) { Err(Refusal::OrderOver) } else { Ok((officer, order)) }
    }

    pub(crate) fn countersign_order(&mut self, act: &CountersignOrder) -> Result<Done, Refusal> {
        let (officer, order) = self.order_in_force(act.order)?;
        if order.entered.principal == officer.principal {
            return Err(Refusal::SameOfficer);
        }

        if let Some(order) = self.orders.get_mut(&act.order) {
            order.countersigned.get_or_insert(officer);
        }
        Ok(Done::Plain)
    }

    pub(crate) fn end_order(&mut self, act: &EndOrder) -> Result<Done, Refusal> {
        self.officer()?;
        let order = self.orders.get_mut(&act.order).ok_or(Refusal::UnknownOrder)?;
        let erased = self.people[&order.person].standing == Standing::Erased;
        let ended = order.ended != Moment::ZERO;
        // An expired order still links a court to a person, so it can be ended to erase that.
        let nothing_left = !erased || order.case.is_empty();
        if ended || order.scope.until <= self.moment && nothing_left {
            return Err(Refusal::OrderOver);
        }

        order.ended = self.moment;
        if erased {
            (order.issuer, order.case) = Default::default();
        }
        Ok(self.lose(BasisKind::JudicialOrder, act.order.0, None))
    }
}
