//! Keeps lower-priority requests from taking a free place for which a referral has an open
//! invitation. An invitation asks a facility to take a patient, without holding a place.

use crate::model::{Model, ModelMutant};
use ledger::Rejection;
use ledger::model::{
    Moment, Offer, OfferKind, PersonId, Place, QueuePriority, Referral, ReferralId, Role, Triage,
};

impl Model {
    /// Checks that `place` would still have room for this request if all higher-priority referrals
    /// with an open invitation (an offer without a hold) for it were accepted. For a request
    /// without a referral, the priority is computed from `triage` and `requested_at`.
    pub(crate) fn check_invitations(
        &self,
        place: Place,
        together: &[Place],
        (referral, person): (Option<ReferralId>, Option<PersonId>),
        (triage, requested_at): (Option<Triage>, Moment),
    ) -> Result<(), Rejection> {
        let by_ward = self.author.map(|author| author.role);
        let by_ward =
            matches!(by_ward, Some(Role::Facility | Role::Operator)) && referral.is_none();
        if self.level.0 < 2 || by_ward || self.has_mutant(ModelMutant::InvitedOvertaken) {
            return Ok(());
        }
        let priority = |other: &Referral| {
            QueuePriority::new(self.urgency(other).unwrap_or(Triage::Blue), other.requested)
        };
        let own = referral
            .map(|id| priority(&self.referrals[&id]))
            .unwrap_or_else(|| QueuePriority::new(triage.unwrap_or(Triage::Blue), requested_at));
        let open = |offer: &Offer| {
            let waits = offer.answer.is_open() && offer.deadline > self.moment;
            waits && offer.kind == OfferKind::Invited && offer.place == place
        };
        let invited: Vec<_> =
            self.referrals.iter().filter(|(_, other)| other.offers.iter().any(open)).collect();
        if invited.iter().any(|(id, _)| Some(**id) == referral) {
            return Ok(());
        }
        let person = person.map(|person| self.resolve_person(person).unwrap_or(person));
        let ahead = invited
            .iter()
            .filter(|(_, other)| {
                priority(other) < own && (other.person.is_none() || other.person != person)
            })
            .count();
        let in_command = together.iter().filter(|taken| **taken == place).count();
        let free = match place {
            Place::Bed(service) => self.free_beds_and_excess(service).0 as usize,
            Place::Slot(slot) => {
                let capacity = self.agendas[&slot.agenda].slot_capacity(slot.index);
                capacity.saturating_sub(self.live_count_at(place))
            }
        };
        if ahead > 0 && free <= ahead + in_command { Err(Rejection::Taken) } else { Ok(()) }
    }
}
