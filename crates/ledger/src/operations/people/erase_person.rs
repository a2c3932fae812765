//! Erase a person's identifying data.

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

/// Implements the right of cancellation (LGPDPPSO). It removes the person's identifier tokens and
/// affiliations, revokes their consents and credential, and destroys their envelopes.
///
/// Their bookings stay, because facilities rely on them. Envelopes are destroyed immediately, since
/// they are the only data beside a booking that identifies the patient. The court and case number
/// of past judicial orders are redacted; orders in force are redacted when they are ended, even
/// after expiry. Only an unlinked random ID and the hashes of the destroyed data remain, here and
/// in the journal.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct ErasePerson {
    /// The person to erase.
    pub person: PersonId,
}

impl ErasePerson {
    /// Rejections, in order: [`Refusal::UnknownPerson`], [`Refusal::PersonErased`],
    /// [`Refusal::OtherPerson`] if a citizen does not name themselves, [`Refusal::HasCommitments`]
    /// for commitments that depend on the person's consents or orders.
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

/// Returns the live commitments that depend on this person's consents, consent requests or orders.
fn resting(step: &Step<'_>, id: PersonId) -> Vec<CommitmentId> {
    let permissions = &step.state.permissions;
    let consents = permissions.consents_of(id).map(|(id, _)| (BasisKind::Consent, id.0));
    let orders = permissions.orders_of(id).map(|(id, _)| (BasisKind::JudicialOrder, id.0));
    let requests = permissions.requests_of(id).map(|(id, _)| (BasisKind::ConsentRequest, id.0));
    let rights = consents.chain(orders).chain(requests);
    let resting = rights.flat_map(|(kind, number)| permissions.resting.on(kind, number));
    resting.collect()
}
