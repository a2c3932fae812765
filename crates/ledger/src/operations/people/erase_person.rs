//! Take away everything that leads to a person.

use crate::events::Happening;
use crate::limits::NAMED_COMMITMENTS_MAX;
use crate::model::{
    BasisKind, CalendarOwner, CloseReason, CommitmentId, ConsentId, Day, Feature, Moment, Order,
    OrderId, PersonId, Standing,
};
use crate::operations::consent::enter_order::over;
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;
use alloc::vec::Vec;

/// The right of cancellation (LGPDPPSO): nothing leads to the person any more, their affiliations
/// and permissions are gone, their credential is void, and every envelope that identifies them is
/// destroyed at once. Their bookings stay, as care that was promised to a number and that a
/// facility counts on: an envelope is the one thing kept beside a booking that says who it is for,
/// and to wait until the booking has ended would be to keep it against their word. Of judicial
/// orders that are over the court and its case go as well; those in force lose them as they are
/// ended, in time or after they ran out. What remains, here and in the journal, is a random number
/// that belongs to nobody, and the hashes of what was destroyed.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct ErasePerson {
    /// Who.
    pub person: PersonId,
}

impl ErasePerson {
    /// Refusals, in order: [`Refusal::UnknownPerson`], [`Refusal::PersonErased`],
    /// [`Refusal::OtherPerson`] where a citizen does not name themself, [`Refusal::HasCommitments`]
    /// that rest on their permission or on an order about them.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let (id, _) = step.state.people.person(self.person)?;
        if step.state.level.supports(Feature::OwnershipChecks) {
            step.judge_word(Some(id), core::iter::empty())?;
        }
        let resting = resting(step, id);
        if !resting.is_empty() {
            let count = u32::try_from(resting.len()).unwrap_or(u32::MAX);
            let named = resting.into_iter().take(NAMED_COMMITMENTS_MAX).collect();
            return Err(Refusal::HasCommitments { count, named });
        }

        step.state.people.unlink(id);
        step.state.people.retain_representations(id, Day::of(step.moment), |_| false);
        step.shred_all(id);
        step.state.calendars.put(CalendarOwner::OfPerson { person: id }, None);
        step.void_credential(id);
        let permissions = &step.state.permissions;
        let standing = permissions.consents_of(id).filter(|(_, c)| c.revoked == Moment::ZERO);
        let standing: Vec<ConsentId> = standing.map(|(consent, _)| consent).collect();
        for consent in standing {
            step.revoke(consent);
        }
        let orders = step.state.permissions.orders_of(id).filter(|(_, o)| over(o, step.moment));
        let orders: Vec<OrderId> = orders.map(|(order, _)| order).collect();
        for order in orders {
            step.state.permissions.orders.update(order.0, Order::redact);
        }
        let asked: Vec<_> = step.state.permissions.requests_of(id).map(|(id, _)| id).collect();
        for request in asked {
            step.request_over(request);
        }
        let referrals: Vec<_> = step.state.referrals.of(id).map(|(id, _)| id).collect();
        for referral in referrals {
            step.close_referral(referral, CloseReason::Withdrawn);
        }
        step.state.people.update(id, |person| {
            person.standing = Standing::Erased;
            person.affiliation = None;
            if person.rare.is_some() {
                person.rare_mut().affiliations.clear();
            }
        });
        step.happened(None, Happening::PersonErased { person: id });
        Ok(Done::Plain)
    }
}

/// Live commitments that rest on what this person permitted, was asked or was ordered.
fn resting(step: &Step<'_>, id: PersonId) -> Vec<CommitmentId> {
    let permissions = &step.state.permissions;
    let consents = permissions.consents_of(id).map(|(id, _)| (BasisKind::Consent, id.0));
    let orders = permissions.orders_of(id).map(|(id, _)| (BasisKind::JudicialOrder, id.0));
    let requests = permissions.requests_of(id).map(|(id, _)| (BasisKind::ConsentRequest, id.0));
    let rights = consents.chain(orders).chain(requests);
    let resting = rights.flat_map(|(kind, number)| permissions.resting.on(kind, number));
    resting.collect()
}
