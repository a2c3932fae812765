//! Erase a person's identifying data.

use crate::events::EventKind;
use crate::limits::LISTED_CONFLICTS_MAX;
use crate::model::{
    BasisKind, CalendarOwner, CloseReason, CommitmentId, ConsentId, Day, Feature, JudicialOrder,
    Moment, OrderId, PersonId, PersonStatus,
};
use crate::operations::consent::enter_order::has_ended;
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;
use alloc::vec::Vec;

/// Implements the right of cancellation in Mexico's data protection law (LGPDPPSO). It removes the
/// person's identifier tokens and affiliations, revokes their consents and credential, and destroys
/// their details, case summaries, envelopes, studies, prescription lines and document pointers.
///
/// Their bookings stay, because facilities rely on them. Envelopes and summaries are destroyed
/// immediately, since nothing else attached to a booking describes the patient. The court and case
/// number of past judicial orders are redacted. An order that is still in force is redacted when an
/// officer ends it, which is possible even after it has expired. Only an unlinked random ID and the
/// hashes of the destroyed data remain, in the ledger and in the journal.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct ErasePerson {
    /// The person to erase.
    pub person: PersonId,
}

impl ErasePerson {
    /// Rejections, in order: [`Rejection::UnknownPerson`], [`Rejection::PersonErased`],
    /// [`Rejection::OtherPerson`] if a citizen does not act on their own behalf,
    /// [`Rejection::HasCommitments`] for commitments that depend on the person's consents or
    /// orders.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let (id, _) = context.state.people.person(self.person)?;
        if context.state.level.supports(Feature::OwnershipChecks) {
            context.check_may_answer_for(Some(id), core::iter::empty())?;
        }
        self.erase(context)
    }

    /// Erases the person without checking the caller's authority.
    pub(crate) fn erase(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let (id, _) = context.state.people.person(self.person)?;
        let dependents = dependent_commitments(context, id);
        if !dependents.is_empty() {
            let count = u32::try_from(dependents.len()).unwrap_or(u32::MAX);
            let named = dependents.into_iter().take(LISTED_CONFLICTS_MAX).collect();
            return Err(Rejection::HasCommitments { count, named });
        }

        let today = Day::from_moment(context.moment);
        for entry in context.state.people.people_represented_by(id, today).collect::<Vec<_>>() {
            context.revoke_consents_beyond(&entry, context.moment);
        }

        context.state.people.remove_all_links(id);
        context.revoke_links_of_representative(id);
        context.retain_representations(id, |_| false);
        context.destroy_envelopes_of(id);
        context.erase_care_of(id);
        context.leave_waiting_lists(id);
        context.state.take_death_effects(id);
        context.state.erase_identifications(id);
        for id in context.state.people.ids_of(id) {
            context.state.changes.erase(id);
            context.state.details.erase(id);
            context.state.referrals.erase_notes(id);
            context.state.sign_in_codes.erase(id);
            context.state.device_sessions.remove_of_person(id);
        }
        context.state.calendars.put(CalendarOwner::OfPerson { person: id }, None);
        context.revoke_credential(id);
        let permissions = &context.state.legal_bases;
        let active: Vec<ConsentId> = permissions
            .consents_of(id)
            .filter(|(_, c)| c.revoked == Moment::ZERO)
            .map(|(consent, _)| consent)
            .collect();
        for consent in active {
            context.revoke_consent(consent);
        }
        let orders: Vec<OrderId> = context
            .state
            .legal_bases
            .orders_of(id)
            .filter(|(_, o)| has_ended(o, context.moment))
            .map(|(order, _)| order)
            .collect();
        for order in orders {
            context.state.legal_bases.orders.update(order.0, JudicialOrder::redact);
        }
        let pending_requests: Vec<_> =
            context.state.legal_bases.consent_requests_of(id).map(|(id, _)| id).collect();
        for request in pending_requests {
            context.expire_consent_request(request);
        }
        let referrals: Vec<_> =
            context.state.referrals.open_referrals_of(id).map(|(id, _)| id).collect();
        for referral in referrals {
            context.close_referral(referral, CloseReason::Withdrawn);
        }
        context.state.people.update(id, |person| {
            person.status = PersonStatus::Erased;
            person.affiliation = None;
            person.discard_proposal();
            if person.extras.is_some() {
                person.extras_mut().affiliations.clear();
            }
        });
        context.emit(None, EventKind::PersonErased { person: id });
        Ok(Done::Empty)
    }
}

/// Returns the live commitments that depend on this person's consents, consent requests or orders.
fn dependent_commitments(context: &ApplyContext<'_>, id: PersonId) -> Vec<CommitmentId> {
    let permissions = &context.state.legal_bases;
    let consents = permissions.consents_of(id).map(|(id, _)| (BasisKind::Consent, id.0));
    let orders = permissions.orders_of(id).map(|(id, _)| (BasisKind::JudicialOrder, id.0));
    let requests =
        permissions.consent_requests_of(id).map(|(id, _)| (BasisKind::ConsentRequest, id.0));
    let bases = consents.chain(orders).chain(requests);
    let dependents =
        bases.flat_map(|(kind, number)| permissions.dependents.commitments_of(kind, number));
    dependents.collect()
}
